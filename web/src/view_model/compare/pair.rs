//! The logs of a node in two runs, one above the other on the same columns, with their differences.
use crate::view_model::mark::{Hue, hue};
use cluster::view::{CellView, Durability, NodeView};
use timeline::lab::Lab;

/// Maximum number of columns: the last ones.
pub const MAX_COLUMNS: u64 = 10;

/// The columns that all logs of both runs share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Window {
    pub first: u64,
    pub last: u64,
}

impl Window {
    /// The last columns of the longest log.
    pub fn of<'a>(nodes: impl Iterator<Item = &'a NodeView>) -> Self {
        let last = nodes.map(|node| node.log.last).max().unwrap_or(0).max(1);
        Self {
            first: last.saturating_sub(MAX_COLUMNS - 1).max(1),
            last,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct LineVm {
    pub cells: Vec<PairCell>,
    /// Number of committed columns, from the first of the window.
    pub committed: u64,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PairCell {
    /// From 0.
    pub column: u64,
    pub term: String,
    pub hue: Hue,
    pub unstable: bool,
    /// Whether the other run has a different entry or none at this index.
    pub differs: bool,
}

pub fn pair(runs: [(&Lab, Option<&NodeView>); 2], window: Window) -> [LineVm; 2] {
    let logs = runs.map(|(lab, node)| match node {
        Some(node) => lab.cells(node.id, window.first..=window.last),
        None => Vec::new(),
    });
    [(0, 1), (1, 0)].map(|(own, other)| {
        let cell = |cell| cell_vm(cell, &logs[other], window);
        let uncommitted = runs[own].1.map_or(0, |node| node.log.committed + 1);
        LineVm {
            cells: logs[own].iter().map(cell).collect(),
            committed: uncommitted.saturating_sub(window.first).min(MAX_COLUMNS),
        }
    })
}

fn cell_vm(cell: &CellView, other: &[CellView], window: Window) -> PairCell {
    let same = other.iter().any(|other_cell| {
        (other_cell.index, other_cell.term, &other_cell.text) == (cell.index, cell.term, &cell.text)
    });
    PairCell {
        column: cell.index - window.first,
        term: cell.term.to_string(),
        hue: hue(cell.term),
        unstable: cell.durability != Durability::Stored,
        differs: !same,
    }
}
