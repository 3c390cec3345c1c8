//! The three actions of the start page. Each first returns to the position at which the start
//! scenario opens, so they work in any order and after anything that the user has done.
#[cfg(test)]
mod tests;

use super::Commands;
use super::rehearsal::{Rehearsal, has_acknowledged_all};
use crate::action::StartAction;
use crate::i18n::keys;
use crate::store::base::prefs::Depth;
use crate::store::base::scenarios::START_SCENARIO;
use crate::store::run::RunState;
use crate::store::run::action_name::ActionName;
use crate::store::run::playback::Focus;
use crate::store::run::setup::Source;
use cluster::input::{Input, NetworkInput, NodeInput};
use cluster::view::Durability;
use diagram::meaning::Meaning;
use raft_core::{Index, NodeId};
use timeline::lab::Lab;

/// The leader at the opening of the start scenario.
const LEADER: NodeId = 1;
const CONNECTED_FOLLOWER: NodeId = 2;
/// The partitioned follower with the stale tail.
const STALE_FOLLOWER: NodeId = 3;
/// The index of `x=1`, which the leader has just appended.
const PROPOSAL_INDEX: Index = 7;

impl RunState {
    /// Returns whether the current run is that of the start scenario.
    pub(crate) fn is_start_run(&self) -> bool {
        matches!(&self.setup.source, Source::BuiltIn(id) if id == START_SCENARIO)
    }

    /// Returns the start action whose playback ends at the current position.
    pub(crate) fn finished_start_action(&self) -> Option<StartAction> {
        let (action, end) = self.user.start_action?;
        (end == self.position()).then_some(action)
    }

    /// Returns the marker that *Watch x=1 commit* is defining: the last one that has moved for the
    /// first time. The Paper view has no `unstable` and no `Storage`.
    pub(crate) fn demonstrated_marker(&self, depth: Depth) -> Option<Meaning> {
        let (StartAction::FollowProposal, end) = self.user.start_action? else {
            return None;
        };
        if !(self.setup.notes.inputs.len()..end).contains(&self.position()) {
            return None;
        }
        let (lab, log) = (self.lab(), self.node(LEADER)?.log);
        let copies = lab.entries(CONNECTED_FOLLOWER, PROPOSAL_INDEX..=PROPOSAL_INDEX);
        let is_on_follower_disk = copies.iter().any(|it| it.durability == Durability::Stored);
        let is_etcd = depth == Depth::Etcd;
        let applied = if is_etcd { log.applied } else { log.machine };
        let has_moved = [
            (applied >= PROPOSAL_INDEX, Meaning::Applied),
            (log.committed >= PROPOSAL_INDEX, Meaning::Committed),
            (is_on_follower_disk, Meaning::Wal),
            (is_etcd && lab.storage(LEADER)?.last >= PROPOSAL_INDEX, Meaning::Storage),
            (is_etcd, Meaning::Unstable),
        ];
        has_moved.into_iter().find(|(has_moved, _)| *has_moved).map(|(_, marker)| marker)
    }
}

impl Commands<'_> {
    /// Returns to the position at which the scenario opens, applies the action's inputs as one
    /// undoable command, and plays until the action has had its effect. Any other inputs after that
    /// position are kept on a branch.
    pub(super) fn play_start_action(&mut self, action: StartAction) {
        let (before, branches) =
            (self.player.run.cursor(), self.player.run.timeline.branches().len());
        self.return_to_opening();
        self.selection.select_leader(self.player.run);
        let inputs = start_inputs(action, self.player.run.lab());
        self.player.push_rehearsed(&inputs);
        if !inputs.is_empty() || self.player.run.timeline.branches().len() > branches {
            self.player.after_input(before, branches);
            self.player.run.undo_stack.name_last(ActionName::new(keys::ACTION_DEMONSTRATION));
        }
        // The buttons say that they return to the start, so a new branch needs no notice.
        self.player.notices.expire();
        self.play_to_end_of(action);
    }

    /// Pauses at the position at which the scenario ends, replaying it if the user has branched off
    /// earlier.
    fn return_to_opening(&mut self) {
        self.player.playback.pause();
        let notes = self.player.run.setup.notes.clone();
        let shared = notes.inputs.common_prefix(self.player.run.timeline.inputs());
        self.player.run.timeline.seek(shared);
        let missing: Vec<Input> = notes.inputs.iter().skip(shared).collect();
        self.player.push_accepted(&missing);
    }

    /// Closes the open panel and plays until the action has had its effect.
    fn play_to_end_of(&mut self, action: StartAction) {
        *self.player.panel = None;
        let focus = match action {
            StartAction::Reconnect => Focus::Repairs,
            StartAction::FollowProposal | StartAction::CrashLeader => Focus::Everything,
        };
        let mut rehearsal = Rehearsal::new(self.player.run.lab());
        rehearsal.run_until(&|lab| match action {
            StartAction::FollowProposal => is_proposal_applied(lab),
            StartAction::Reconnect => has_acknowledged_all(lab, STALE_FOLLOWER),
            StartAction::CrashLeader => status::leader(&lab.nodes()).is_some(),
        });
        let end =
            self.player.play_guided(focus, self.player.run.position() + rehearsal.inputs.len());
        self.player.run.user.start_action = Some((action, end));
        self.player.hold_for_definition();
    }
}

/// Returns the inputs that lead from the `opening` to the point at which an action starts to play.
fn start_inputs(action: StartAction, opening: &Lab) -> Vec<Input> {
    let heal = Input::Network(NetworkInput::Heal);
    match action {
        StartAction::FollowProposal => Vec::new(),
        // Finish replicating the proposal first, so that only the rejection is on screen.
        StartAction::Reconnect => {
            let mut rehearsal = Rehearsal::new(opening);
            rehearsal.run_until(&is_proposal_applied);
            rehearsal.apply(heal);
            rehearsal.inputs
        }
        // Without the partitioned follower, the remaining node would have no quorum.
        StartAction::CrashLeader => vec![heal, Input::Node(LEADER, NodeInput::Crash)],
    }
}

/// Returns whether all nodes outside the partition have applied the proposal.
fn is_proposal_applied(lab: &Lab) -> bool {
    let nodes = lab.nodes();
    let mut connected = nodes.iter().filter(|node| node.id != STALE_FOLLOWER);
    connected.all(|node| node.log.applied >= PROPOSAL_INDEX)
}
