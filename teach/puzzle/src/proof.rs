//! Turns the solver's answers into scripts that the simulator plays.
//!
//! Each script has English and Chinese captions, and checks its own claim with `expect` commands.
//! The node at position 0 of the puzzle is n1 in the script.
//!
//! Every function returns `None` if there is no such run, if the solver found none within its
//! limits, or if the run needs more than [`MAX_TIMEOUTS`] election timeouts.

mod replication;
mod script;
mod writer;

use crate::{EntryOutlook, History, Index, Picture, Puzzle, Reachability, Term};
use crate::{MAX_NODES, fates, reach::malformed_node, reachability, votes};
use script::{Script, format_log, names};
use writer::Writer;

/// The maximum number of election timeouts in a script. A term only rises by one at a time, so
/// this limits the terms of a puzzle that has a proof.
pub const MAX_TIMEOUTS: Term = 10_000;

/// The arguments of `cluster` that let a script stop replication after any entry.
const STEPWISE: &str = " no-op=false max-size-per-msg=0 inflight=1 clock=off";

/// Returns a run from empty logs that ends in the puzzle's logs and stated terms.
///
/// A node can end with a higher commit index than stated. If the simulator cannot give a node its
/// stated commit index, a caption says so.
pub fn origin(puzzle: &Puzzle) -> Option<String> {
    let Reachability::Reachable(history) = reachability(puzzle) else {
        return None;
    };
    from_history(puzzle, &history)
}

/// Works like [`origin`] with a known history, which must lead from empty logs to the puzzle.
///
/// # Panics
///
/// If the history has a term 0, or names a node or a prefix that does not exist.
pub fn from_history(puzzle: &Puzzle, history: &History) -> Option<String> {
    let title = ("How these logs can arise.", "这些日志是如何产生的。");
    let mut writer = Writer::empty(puzzle, header(puzzle, title, STEPWISE)?);
    writer.play(history)?;
    writer.reach_stated_terms()?;
    writer.expect_puzzle();
    Some(writer.script.finish())
}

/// Returns a run from the puzzle's logs in which the node at `candidate` wins the next election.
pub fn election(puzzle: &Puzzle, candidate: usize) -> Option<String> {
    let history = votes(puzzle).get(candidate)?.history(puzzle)?;
    let round = history.rounds.first()?;
    let name = names(&[candidate], ", ");
    let english = format!("How {name} can win the next election.");
    let chinese = format!("{name} 如何赢得下一次选举。");
    let mut writer = restarted(puzzle, (&english, &chinese))?;
    let opponents: Vec<usize> =
        (0..puzzle.nodes.len()).filter(|node| !round.voters.contains(node)).collect();
    writer.elect(round, &opponents)?;
    Some(writer.script.finish())
}

/// Returns a run from the puzzle's logs in which every node commits the entry.
pub fn committed(puzzle: &Puzzle, index: Index, term: Term) -> Option<String> {
    let history = outlook(puzzle, index, term)?.committed?;
    let english = format!("How entry {index} of term {term} can be committed.");
    let chinese = format!("任期 {term} 的条目 {index} 如何被提交。");
    let mut script = continued(puzzle, (&english, &chinese), &history)?;
    script.caption(
        &format!("Every node has committed entry {index} of term {term}."),
        &format!("所有节点都已提交任期 {term} 的条目 {index}。"),
    );
    for id in 1..=puzzle.nodes.len() {
        script
            .line(&format!("expect term-at({id},{index}) == {term} && committed({id}) >= {index}"));
    }
    Some(script.finish())
}

/// Returns a run from the puzzle's logs after which no node has the entry.
pub fn overwritten(puzzle: &Puzzle, index: Index, term: Term) -> Option<String> {
    let history = outlook(puzzle, index, term)?.overwritten?;
    let english = format!("How entry {index} of term {term} can be overwritten.");
    let chinese = format!("任期 {term} 的条目 {index} 如何被覆盖。");
    let mut script = continued(puzzle, (&english, &chinese), &history)?;
    script.caption(
        &format!("No node has entry {index} of term {term} any more."),
        &format!("已经没有节点拥有任期 {term} 的条目 {index}。"),
    );
    for id in 1..=puzzle.nodes.len() {
        // A comparison with a missing entry is false, so `!=` would fail on a shorter log.
        script.line(&format!("expect !(term-at({id},{index}) == {term})"));
    }
    Some(script.finish())
}

/// Returns a script that starts a cluster with default settings from the puzzle's logs, even if
/// Raft cannot produce them. It does not search, so it is quick.
///
/// Returns `None` if the simulator cannot load the logs: there are no nodes or too many, or a
/// single node contradicts itself. In the last case, [`reachability`] gives the reason.
pub fn start(puzzle: &Puzzle) -> Option<String> {
    let title = ("A run from the given logs.", "从给定日志开始的运行。");
    Some(with_disks(puzzle, title, "")?.finish())
}

/// Adds to the title of a script from this module that it assumes the picture's unknown logs.
pub fn with_assumption(script: String, picture: &Picture) -> String {
    let unknown = picture.unknown();
    match Vec::from_iter(script.splitn(3, '\n'))[..] {
        [english, chinese, rest] if !unknown.is_empty() => format!(
            "{english} This run assumes a log for each node whose log is unknown: {}.\n\
             {chinese}这次运行为日志未知的节点假设了日志：{}。\n{rest}",
            names(unknown, ", "),
            names(unknown, "、")
        ),
        _ => script,
    }
}

fn outlook(puzzle: &Puzzle, index: Index, term: Term) -> Option<EntryOutlook> {
    let mut entries = fates(puzzle).into_iter();
    entries.find(|entry| (entry.index, entry.term) == (index, term))
}

/// Starts a script with its English and Chinese title and the `cluster` command.
fn header(puzzle: &Puzzle, title: (&str, &str), settings: &str) -> Option<Script> {
    let count = puzzle.nodes.len();
    if !(1..=MAX_NODES).contains(&count) {
        return None;
    }
    let (mut english, mut chinese) = (title.0.to_owned(), title.1.to_owned());
    for (position, node) in puzzle.nodes.iter().enumerate() {
        // A line break in a label would end the comment.
        let label = node.label.replace(char::is_control, " ");
        let name = names(&[position], "");
        if label != name && !label.is_empty() {
            english += &format!(" {name} is {label}.");
            chinese += &format!("{name} 即 {label}。");
        }
    }
    let mut script = Script::default();
    script.caption(&english, &chinese);
    script.line(&format!("cluster nodes={count}{settings}"));
    Some(script)
}

/// Starts a script in which each node has its log of the puzzle on disk.
fn with_disks(puzzle: &Puzzle, title: (&str, &str), settings: &str) -> Option<Script> {
    if malformed_node(puzzle).is_some() {
        return None;
    }
    let mut script = header(puzzle, title, settings)?;
    for (id, node) in (1..).zip(&puzzle.nodes) {
        let term = node.term.unwrap_or(puzzle.highest_term());
        let commit = node.commit.map(|index| format!(" commit={index}"));
        let (entries, commit) = (format_log(&node.log), commit.unwrap_or_default());
        script.line(&format!("disk {id}{entries} term={term}{commit}"));
    }
    Some(script)
}

fn restarted<'a>(puzzle: &'a Puzzle, title: (&str, &str)) -> Option<Writer<'a>> {
    if matches!(reachability(puzzle), Reachability::Unreachable(_)) {
        return None;
    }
    Some(Writer::restarted(puzzle, with_disks(puzzle, title, STEPWISE)?))
}

fn continued(puzzle: &Puzzle, title: (&str, &str), history: &History) -> Option<Script> {
    let mut writer = restarted(puzzle, title)?;
    writer.play(history)?;
    Some(writer.script)
}
