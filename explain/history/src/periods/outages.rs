//! Follows the times in which no leader can commit.

use super::{Cause, Departure};
use crate::replay::Step;
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::input::{Input, NetworkInput};
use sorting::SortWithKey;
use status::Status;
use status::faults::{Blockage, Fault};
use timeline::journal::{Fact, RoleEnd, Topic};

#[derive(Clone, Default)]
pub(super) struct Outages {
    /// Why no leader can commit, unless one can.
    pub cause: Option<Cause>,
    /// The nodes that actions have isolated.
    isolations: Vec<Fault>,
    /// Whether the previous step was read too.
    is_following: bool,
}

impl Outages {
    /// Returns whether the cause can have changed.
    pub(super) fn read(&mut self, step: &Step) -> bool {
        let is_change = |it: &Event| {
            matches!(
                it,
                Event::Node(NodeEvent::RoleChanged { .. })
                    | Event::Machine(_)
                    | Event::Log(LogEvent::ConfChanged { .. })
            )
        };
        if self.is_following && !step.is_action && !step.events.iter().any(is_change) {
            return false;
        }
        self.is_following = true;
        let (status, now_ms) = (Status::of(step.lab), step.lab.now_ms());
        let present = self.present_faults(step, &status);
        let before = match &self.cause {
            Some(Cause::Blocked(blockage, start_ms)) => Some((blockage, *start_ms)),
            _ => None,
        };
        // Of several faults at one time, none was the first.
        let named = before.filter(|(_, start_ms)| *start_ms < now_ms).map(|(it, _)| it.faults());
        self.cause = match Blockage::of(&status, &present, named.unwrap_or_default()) {
            Some(blockage) => {
                let start_ms = before.filter(|(it, _)| **it == blockage).map_or(now_ms, |it| it.1);
                Some(Cause::Blocked(blockage, start_ms))
            }
            None => {
                status.latest_leader().is_none().then(|| Cause::NoLeader(departure(step, &status)))
            }
        };
        true
    }

    /// Two isolated nodes of three isolate the third, which is then the first fault to leave out.
    fn present_faults(&mut self, step: &Step, status: &Status) -> Vec<Fault> {
        let mut faults = Fault::all(status);
        self.isolations.retain(|it| faults.contains(it));
        if let Input::Network(NetworkInput::Isolate { node }) = *step.input {
            self.isolations.push(Fault::Isolated(node));
        }
        faults.sort_with_key(|it| (matches!(it, Fault::Down(_)), self.isolations.contains(it)));
        faults
    }
}

/// Finds in the journal how the leader of the highest term has stopped being the leader. A node
/// that resumes can be elected later, with the waiting votes of an earlier term.
fn departure(step: &Step, status: &Status) -> Option<Departure> {
    let mut later: Vec<Departure> = Vec::new();
    for note in step.journal.until(Topic::Leadership, step.position) {
        let Fact::RoleEnded { node, end } = note.fact else { continue };
        match end {
            RoleEnd::Elected { term } if status.has_had_leader_after(term) => {}
            RoleEnd::Elected { .. } => return later.into_iter().rfind(|it| it.leader == node),
            _ => later.push(Departure { position: note.position, leader: node, end }),
        }
    }
    None
}
