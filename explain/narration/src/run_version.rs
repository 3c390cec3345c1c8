//! Tells quickly whether what is known of a run still holds.

use crate::format::Depth;
use cluster::input::Input;
use std::sync::Arc;
use timeline::Timeline;

/// What can change the stops or the history. Merely recording more steps does not.
#[derive(PartialEq)]
pub struct RunVersion {
    /// The view in which the run is told.
    pub depth: Depth,
    branch: Arc<str>,
    marks: usize,
    actions: usize,
    last_action: Option<(usize, Input)>,
}

impl RunVersion {
    /// Returns the version of the run as it is now.
    pub fn of(run: &Timeline, depth: Depth) -> Self {
        RunVersion {
            depth,
            branch: run.branch_name().clone(),
            marks: run.names().len(),
            actions: run.inputs().actions().len(),
            last_action: run.inputs().actions().next_back().map(|(at, it)| (at, it.clone())),
        }
    }
}
