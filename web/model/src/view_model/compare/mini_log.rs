//! Miniatures of one node's log in two runs. Both use the same columns, and differing entries are
//! marked.
use cluster::view::{Durability, EntryView, NodeView};
use diagram::style::{Hue, hue};
use timeline::lab::Lab;

/// Maximum number of columns. Longer logs show only their last entries.
pub const MAX_COLUMNS: u64 = 10;

/// The inclusive range of indexes that all logs of both runs show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct IndexWindow {
    pub first: u64,
    pub last: u64,
}

impl IndexWindow {
    /// Returns the window that ends at the last entry of the longest log.
    pub(crate) fn covering<'a>(nodes: impl Iterator<Item = &'a NodeView>) -> Self {
        let last = nodes.map(|node| node.log.last).max().unwrap_or(0).max(1);
        Self { first: last.saturating_sub(MAX_COLUMNS - 1).max(1), last }
    }
}

/// The miniature of one log.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MiniLogVm {
    pub cells: Vec<MiniCellVm>,
    /// Number of committed columns, counted from the start of the window.
    pub committed: u64,
}

/// An entry in a miniature log.
#[derive(Clone, Debug, PartialEq)]
pub struct MiniCellVm {
    /// The column within the window, counted from 0.
    pub column: u64,
    pub term: String,
    pub hue: Hue,
    pub unstable: bool,
    /// Whether the other run has a different entry or none at this index.
    pub differs: bool,
}

/// Builds a node's miniature log in each run. The node is `None` in a run that does not have it.
pub(crate) fn mini_logs(
    runs: [(&Lab, Option<&NodeView>); 2],
    window: IndexWindow,
) -> [MiniLogVm; 2] {
    let logs = runs.map(|(lab, node)| match node {
        Some(node) => lab.entries(node.id, window.first..=window.last),
        None => Vec::new(),
    });
    [(0, 1), (1, 0)].map(|(run, other)| {
        let cell = |cell| cell_vm(cell, &logs[other], window);
        let uncommitted = runs[run].1.map_or(0, |node| node.log.committed + 1);
        MiniLogVm {
            cells: logs[run].iter().map(cell).collect(),
            committed: uncommitted.saturating_sub(window.first).min(MAX_COLUMNS),
        }
    })
}

fn cell_vm(cell: &EntryView, other: &[EntryView], window: IndexWindow) -> MiniCellVm {
    let same = other.iter().any(|other_cell| {
        (other_cell.index, other_cell.term, &other_cell.text) == (cell.index, cell.term, &cell.text)
    });
    MiniCellVm {
        column: cell.index - window.first,
        term: cell.term.to_string(),
        hue: hue(cell.term),
        unstable: cell.durability != Durability::Stored,
        differs: !same,
    }
}
