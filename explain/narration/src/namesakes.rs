//! Tells apart entries that would have the same name, such as two writes of `x=1`.

use crate::arg::{Arg, MAX_VALUE_CHARS};
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent};
use cluster::view::EntryView;
use i18n::keys::{
    Key, TOLD_NAME_WITH_BOTH, TOLD_NAME_WITH_INDEX, TOLD_NAME_WITH_TERM, TOLD_TAKES,
    TOLD_TAKES_ALONE,
};
use raft_core::Index;

/// How far from an entry to look for its namesakes. The limit keeps each step cheap.
const SEARCH_DISTANCE: Index = 64;

/// Adds the index or the term to a value that names an entry ambiguously.
pub(crate) fn qualify(step: &StepContext, headline: Key, value: &mut Arg) {
    // These headlines give the index themselves.
    if [TOLD_TAKES, TOLD_TAKES_ALONE].contains(&headline) {
        return;
    }
    if let Arg::Entries(entries) = value
        && let [entry] = &entries[..]
        && let Some(qualifier) = qualifier(step, entry)
    {
        *value = Arg::Namesake(entry.clone(), qualifier);
    }
}

/// Returns the text that tells `entry` from its namesakes, or `None` if it has none.
fn qualifier(step: &StepContext, entry: &EntryView) -> Option<Key> {
    let mut others = neighbours(step, entry.index);
    others.retain(|it| (it.index, it.term) != (entry.index, entry.term) && fits(entry, it));
    let differs_in_index = others.iter().any(|other| other.index != entry.index);
    let shares_index = others.iter().any(|other| other.index == entry.index);
    match (differs_in_index, shares_index) {
        (false, false) => None,
        (true, false) => Some(TOLD_NAME_WITH_INDEX),
        (false, true) => Some(TOLD_NAME_WITH_TERM),
        (true, true) => Some(TOLD_NAME_WITH_BOTH),
    }
}

/// Returns whether the name of `entry` could also mean `other`.
fn fits(entry: &EntryView, other: &EntryView) -> bool {
    if entry.conf_change || other.conf_change {
        entry.conf_change == other.conf_change && entry.index == other.index
    } else if entry.text.is_empty() {
        // The name of the very first no-op entry has no term.
        other.text.is_empty() && (entry.term == other.term || (entry.index, entry.term) == (1, 1))
    } else {
        let (own, others) = (entry.text.chars(), other.text.chars());
        own.take(MAX_VALUE_CHARS).eq(others.take(MAX_VALUE_CHARS))
    }
}

/// Returns the entries near `index` that are in a log, or that the step has removed from one.
fn neighbours(step: &StepContext, index: Index) -> Vec<EntryView> {
    let (from, to) = (index.saturating_sub(SEARCH_DISTANCE), index + SEARCH_DISTANCE);
    let mut entries = Vec::new();
    // All logs agree on their committed entries, so those are read only once.
    let mut seen = from..from;
    for node in &step.nodes {
        let start = if seen.contains(&node.log.first.max(from)) {
            seen.end.min(node.log.committed + 1).max(from)
        } else {
            seen = node.log.first.max(from)..node.log.committed + 1;
            from
        };
        entries.extend(step.lab.entries(node.id, start..=to));
    }
    for event in step.events {
        if let Event::Log(LogEvent::Truncated { removed, .. }) = event {
            entries.extend(removed.iter().cloned());
        }
    }
    entries
}
