//! Encodes the current logs as short strings, one per node, from which the library draws a
//! thumbnail.
//!
//! The first character is the role: `*` leader, `o` follower, `?` candidate or `x` crashed. `[`
//! follows if the log was compacted. Then each entry has one character for the hue of its term: a
//! digit if it is persisted, or a letter if not.

use cluster::view::{Durability, NodeView};
use diagram::style::hue;
use raft_core::StateType;
use std::collections::BTreeSet;
use timeline::lab::Lab;

/// Maximum number of entries in a row. A longer log shows its last entries.
const MAX_ENTRIES: u64 = 14;
const MAX_ROWS: usize = 4;

/// Returns one row per node. With more than [`MAX_ROWS`] nodes, returns only the first [`MAX_ROWS`]
/// rows with distinct logs.
pub fn rows(lab: &Lab) -> Vec<String> {
    let mut rows: Vec<String> = lab.nodes().iter().map(|node| row(lab, node)).collect();
    if rows.len() > MAX_ROWS {
        let mut seen = BTreeSet::new();
        rows.retain(|row| seen.insert(row[1..].to_owned()));
        rows.truncate(MAX_ROWS);
    }
    rows
}

/// Encodes the role and the log of one node.
fn row(lab: &Lab, node: &NodeView) -> String {
    let role = match node.role {
        _ if !node.up => 'x',
        StateType::Leader => '*',
        StateType::Follower => 'o',
        StateType::Candidate | StateType::PreCandidate => '?',
    };
    let snapshot = node.log.first > 1;
    let first = node.log.first.max((node.log.last + 1).saturating_sub(MAX_ENTRIES));
    let encode_entry = |term: u64, is_persisted: bool| {
        let base = if is_persisted { b'0' } else { b'a' - 1 };
        char::from(base + hue(term))
    };
    let entries = lab.entries(node.id, first..=node.log.last).into_iter();
    let entries =
        entries.map(|entry| encode_entry(entry.term, entry.durability == Durability::Stored));
    std::iter::once(role).chain(snapshot.then_some('[')).chain(entries).collect()
}
