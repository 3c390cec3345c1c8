//! The actions of a figure, and of the form in Share that makes one.

use super::Direction;
use raft_core::NodeId;
use std::ops::RangeInclusive;

#[derive(Clone, Debug, PartialEq)]
pub enum FigureAction {
    /// Opens the form with its preview, or closes it.
    ToggleForm,
    /// Pauses at the stop with this index.
    Show(usize),
    /// The time for reading a stop has passed during playback.
    Continue,
    /// The user has typed the number of the first or the last step.
    Type(RangeEnd, String),
    /// Moves the first or the last step to the adjacent stop.
    Move(RangeEnd, Direction),
    /// Adds a node to the focus, or removes it.
    ToggleNode(NodeId),
    Caption(String),
    /// Chooses whether the file has a link to the run.
    Link(bool),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RangeEnd {
    First,
    Last,
}

impl RangeEnd {
    pub(crate) fn of(self, steps: &RangeInclusive<usize>) -> usize {
        match self {
            RangeEnd::First => *steps.start(),
            RangeEnd::Last => *steps.end(),
        }
    }
}
