//! Draws the scenarios of practice sets: reachable logs, followed by one of four endings.
//!
//! **The output of this file must not change**, for the reason given in `generate.rs`.
use crate::{Kind, Misconception};
use puzzle::Term;
use puzzle::exercise::{Random, random_logs};

/// The most entries on a disk. An ending adds up to four, and ten still fit the diagram.
const LONGEST_LOG: usize = 6;

/// The last term in which `random_logs` can have had a leader.
const LAST_TERM: Term = 5;

/// Returns a scenario with an ending that can reveal `wanted`.
pub(super) fn draw(random: &mut Random, wanted: Misconception, is_varied: bool) -> String {
    let nodes = if random.one_in(3) { 5 } else { 3 };
    let logs = short_logs(random, nodes);
    let size_limit = if random.one_in(2) { "0" } else { "unlimited" };
    let mut script = format!(
        "cluster nodes={nodes} seed=1 simulator=3 clock=off inflight=2 \
         max-size-per-msg={size_limit}\n"
    );
    // Some logs need a term after that of their last entry, which version 1 does not allow for.
    let last_entry_term = logs.iter().map(|log| rank(log).0).max().unwrap_or(0);
    let term = if is_varied { LAST_TERM } else { last_entry_term };
    for (node, log) in logs.iter().enumerate() {
        script += &format!("disk {}{} term={term}\n", node + 1, entries(log));
    }
    let leader = winner(random, &logs);
    let other = (leader + 1 + random.below(nodes - 1)) % nodes;
    if is_varied && wanted.kind() == Kind::Crash {
        let crash = super::variety::crash(random, leader + 1);
        return format!("{script}campaign {}\nstabilize\n{crash}", leader + 1);
    }
    script + &ending(random, wanted, leader + 1, other + 1)
}

fn short_logs(random: &mut Random, nodes: usize) -> Vec<Vec<Term>> {
    loop {
        let logs = random_logs(random, nodes);
        if logs.iter().all(|log| log.len() <= LONGEST_LOG) {
            return logs;
        }
    }
}

/// Writes the entries of a `disk` line. As in etcd, each term starts with a no-op entry.
fn entries(log: &[Term]) -> String {
    let mut text = String::new();
    for (at, term) in log.iter().enumerate() {
        text += &format!(" {term}:");
        if at > 0 && log[at - 1] == *term {
            text += &format!("a={}", at + 1);
        }
    }
    text
}

/// Returns the key by which logs are more or less up to date.
fn rank(log: &[Term]) -> (Term, usize) {
    (log.last().copied().unwrap_or(0), log.len())
}

/// Draws the position of a log whose node can win an election.
fn winner(random: &mut Random, logs: &[Vec<Term>]) -> usize {
    loop {
        let node = random.below(logs.len());
        let voters = logs.iter().filter(|log| rank(log) <= rank(&logs[node]));
        if voters.count() > logs.len() / 2 {
            return node;
        }
    }
}

fn ending(random: &mut Random, wanted: Misconception, leader: usize, other: usize) -> String {
    let election = format!("campaign {leader}\nstabilize\n");
    let first_proposal = format!("propose {leader} x=1\nstabilize {leader}\n");
    match (wanted.kind(), wanted) {
        (Kind::Vote, _) => format!("campaign {other}\n{election}"),
        // `Inflights` fills up, and a copy of the first `MsgApp` arrives last.
        (Kind::Send, _) | (_, Misconception::AlwaysTruncates) => format!(
            "{election}{first_proposal}duplicate to={other}\nhold to={other} last\n\
             propose {leader} y=2\npropose {leader} z=3\nstabilize {leader}\nstabilize {other}\n\
             stabilize {leader}\nrelease all\nstabilize\n"
        ),
        // The leader's last three entries are fsynced, in a `Ready`, and only in memory.
        (Kind::Crash, _) => {
            let stage = ["ready-taken", "wal-saved", "wal-synced"][random.below(3)];
            format!(
                "{election}{first_proposal}propose {leader} y=2\nstage {leader} to={stage}\n\
                 propose {leader} z=3\ncrash {leader}\nrestart {leader}\n"
            )
        }
        _ => election,
    }
}
