//! Tells quickly whether what is known of a run still holds.

use cluster::input::Input;
use std::sync::Arc;
use story::format::Depth;
use timeline::Timeline;

/// What can change the stops or the history. Merely recording more steps does not.
#[derive(PartialEq)]
pub(crate) struct Version {
    pub depth: Depth,
    branch: Arc<str>,
    marks: usize,
    actions: usize,
    last_action: Option<(usize, Input)>,
}

impl Version {
    pub(crate) fn of(run: &Timeline, depth: Depth) -> Self {
        Version {
            depth,
            branch: run.branch_name().clone(),
            marks: run.names().len(),
            actions: run.inputs().actions().len(),
            last_action: run.inputs().actions().next_back().map(|(at, it)| (at, it.clone())),
        }
    }
}
