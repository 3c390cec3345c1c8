//! Links to the puzzle page, and the warning about initial logs that Raft cannot produce.
#[cfg(test)]
mod tests;

use crate::i18n::{args, keys};
use crate::store::screen::view::ViewState;
use crate::store::study::StudyState;
use crate::view_model::Scene;
use ::script::InitialLogs;
use cluster::view::NodeView;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use raft_core::{Index, Term};
use std::cmp::Ordering;
use timeline::lab::Lab;

/// The characters that are percent-encoded when logs are put into a URL.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b':').remove(b'-');

/// The longest log that the solver accepts.
const MAX_ENTRIES: usize = 64;
/// The longest text that the puzzle page accepts.
const MAX_BYTES: usize = 1 << 16;

/// The warning about initial logs that Raft cannot produce.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WarningVm {
    /// Why the logs are impossible and, if an invariant is violated, a note that Raft is not at
    /// fault.
    pub text: String,
    /// The URL of the initial logs on the puzzle page.
    pub url: Option<String>,
}

/// Returns the warning, if it is known that Raft cannot produce the initial logs.
pub fn warning(scene: Scene, study: &StudyState, view: &ViewState) -> Option<WarningVm> {
    let check = &scene.run.log_check;
    let has_violation = !scene.lab().violations().is_empty();
    // Until an invariant is violated, lessons and practice sets show no warning. A lesson can ask
    // whether its logs are possible, and the warning would give the answer away. In a practice set,
    // the learner has not chosen the logs.
    if (study.lesson.is_some() || scene.practice.is_some()) && !has_violation {
        return None;
    }
    let (mut text, url) = match &check.logs {
        InitialLogs::Empty | InitialLogs::Unsupported => return None,
        InitialLogs::Puzzle(logs) => (check.reason.clone()?, url(scene, view, logs)),
        InitialLogs::DifferentCommands { nodes, index, term } => {
            let args = args![a = nodes[0], b = nodes[1], index, term];
            (scene.fill(keys::PUZZLE_DIFFERENT_COMMANDS, args), None)
        }
    };
    if has_violation {
        text = scene.fill(keys::PUZZLE_NOT_RAFT, args![reason = text]);
    }
    Some(WarningVm { text, url })
}

/// The link that opens the current logs in the editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EditLink {
    Url(String),
    /// A puzzle cannot represent the logs.
    Unavailable,
}

/// Returns the link to the editor. Lessons and embeds have none.
pub fn edit_link(scene: Scene, study: &StudyState, view: &ViewState) -> Option<EditLink> {
    if study.lesson.is_some() || !scene.offers.page.has_puzzle_page {
        return None;
    }
    match current_logs(scene) {
        Some(logs) => url(scene, view, &logs).map(EditLink::Url),
        None => Some(EditLink::Unavailable),
    }
}

/// Returns the URL that opens the text of the script panel as a puzzle, if it looks like logs.
pub(crate) fn draft_url(scene: Scene, view: &ViewState) -> Option<String> {
    let text = &view.script.text;
    url(scene, view, looks_like_logs(text).then_some(text)?)
}

/// Formats the voters' logs as a puzzle. The nodes' current terms and commit indexes are omitted,
/// because most edits of the logs would contradict them.
///
/// If a log is too long or its earliest terms are unknown, all logs start at a later index. Returns
/// `None` if the logs do not all have the same entry at that index, because the omitted entries
/// could then change the solver's verdict.
fn current_logs(scene: Scene) -> Option<String> {
    let lab = scene.lab();
    let mut nodes = lab.nodes();
    let voters = Vec::from_iter(nodes.iter().flat_map(|it| &it.config.voters).copied());
    // A trace need not record the membership.
    nodes.retain(|node| voters.is_empty() || voters.contains(&node.id));
    let logs = Vec::from_iter(nodes.iter().map(|node| known_terms(lab, node)));
    let first = logs.iter().map(|(start, _)| *start).max().unwrap_or(1);
    let mut rows = Vec::new();
    for (start, terms) in &logs {
        rows.push(terms.get(usize::try_from(first - start).ok()?..)?);
    }
    let mut text = String::new();
    if first > 1 {
        // By Log Matching, logs that share an entry also share the entries that are left out.
        let shared = rows.first()?.first()?;
        if rows.iter().any(|terms| terms.first() != Some(shared)) {
            return None;
        }
        text = scene.fill(keys::PUZZLE_SHORTENED, args![index = first]) + "\n";
    }
    for (node, terms) in nodes.iter().zip(rows) {
        text += &::script::puzzle_row(node.id, terms);
        text.push('\n');
    }
    Some(text)
}

/// Returns the start index and the terms of the longest suffix of a node's log that is known and
/// fits in a puzzle. The terms of compacted entries are usually known, because a snapshot covers
/// only committed entries, which the simulator records.
fn known_terms(lab: &Lab, node: &NodeView) -> (Index, Vec<Term>) {
    let (snapshot_index, snapshot_term) = node.log.snapshot;
    let committed_term = |index| lab.committed_entry(index).map(|(term, _)| term);
    let is_committed = committed_term(snapshot_index) == Some(snapshot_term);
    let term_at = |index: Index| match index.cmp(&snapshot_index) {
        Ordering::Greater => lab.entries(node.id, index..=index).pop().map(|entry| entry.term),
        Ordering::Equal => Some(snapshot_term),
        Ordering::Less if is_committed => committed_term(index),
        Ordering::Less => None,
    };
    let mut terms = Vec::from_iter((1..=node.log.last).rev().take(MAX_ENTRIES).map_while(term_at));
    terms.reverse();
    (node.log.last - terms.len() as Index + 1, terms)
}

/// Returns whether a text is neither a script nor a trace, and at least half of its words contain
/// a digit. The puzzle page does the parsing, and reports any error.
fn looks_like_logs(text: &str) -> bool {
    let is_etcd_syntax = |line: &str| line.trim() == "----" || line.starts_with("add-nodes");
    if text.len() > MAX_BYTES
        || ::script::is_scenario(text)
        || ::trace::is_trace(text)
        || text.lines().any(is_etcd_syntax)
    {
        return false;
    }
    let (mut words, mut numbers) = (0, 0);
    for line in text.lines() {
        let content = line.split('#').next().unwrap_or_default();
        let is_digit = |c: char| matches!(c, '0'..='9' | '０'..='９');
        for word in content.split(|c: char| !c.is_ascii_alphabetic() && !is_digit(c)) {
            words += usize::from(!word.is_empty());
            numbers += usize::from(word.contains(is_digit));
        }
    }
    numbers >= 2 && 2 * numbers >= words
}

/// Returns the relative URL of a puzzle, if there is a puzzle page.
fn url(scene: Scene, view: &ViewState, logs: &str) -> Option<String> {
    let logs = utf8_percent_encode(logs.trim_end(), ESCAPED);
    Some(format!("{}#logs={logs}", page_url(scene, view)?))
}

/// Returns the relative URL of the puzzle page, if there is one.
pub fn page_url(scene: Scene, view: &ViewState) -> Option<String> {
    if !scene.offers.page.has_puzzle_page {
        return None;
    }
    let (locale, theme) = (scene.locale.tag(), view.prefs.theme.as_str());
    // The puzzle page passes `depth` back to the app when the user runs the logs there.
    let depth = scene.depth.as_str();
    Some(format!("puzzle.html?locale={locale}&theme={theme}&depth={depth}"))
}
