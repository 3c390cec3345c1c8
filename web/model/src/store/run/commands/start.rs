//! The three actions of the start page. Each first returns to the position at which the start
//! scenario opens, so they work in any order and after anything that the user has done.
#[cfg(test)]
mod tests;

use super::Commands;
use crate::action::StartAction;
use crate::i18n::{Locale, keys};
use crate::store::base::prefs::Depth;
use crate::store::base::scenarios::START_SCENARIO;
use crate::store::run::RunState;
use crate::store::run::demonstrations::PlayedStartAction;
use crate::store::run::playback::Focus;
use crate::store::run::setup::Source;
use crate::store::run::undo::action_name::ActionName;
use cluster::input::{Input, NetworkInput, NodeInput};
use diagram::meaning::Meaning;
use narration::StepReports;
use raft_core::{Index, NodeId};
use timeline::lab::Lab;
use what_if::rehearsal::{Rehearsal, has_acknowledged_all};

/// The leader at the opening of the start scenario.
const LEADER: NodeId = 1;
/// The follower that the leader can reach.
const FOLLOWER: NodeId = 2;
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
        let played = self.user.demonstrations.start_action?;
        (played.end == self.position() && self.is_start_run()).then_some(played.action)
    }

    /// Returns the start action that is being shown at the current position.
    pub(crate) fn demonstration(&self) -> Option<StartAction> {
        let played = self.user.demonstrations.start_action?;
        (played.start..played.end).contains(&self.position()).then_some(played.action)
    }

    /// Returns the nodes that Storage opens throughout the current demonstration, if there is one.
    pub(crate) fn demonstrated_nodes(&self) -> Vec<NodeId> {
        self.demonstration().map_or_default(|_| vec![LEADER, FOLLOWER])
    }

    /// Defines the word that a `step` of a demonstration is the first to be about.
    pub(crate) fn definition(
        &self,
        step: &StepReports,
        locale: Locale,
        depth: Depth,
    ) -> Option<String> {
        use StartAction::{CrashLeader, FollowProposal, Reconnect};
        let (action, headline) = (self.demonstration()?, step.keys().next()?);
        let is_about_leader = step.subject.nodes.first() == Some(&LEADER);
        let of_marker = |marker: Meaning| Some(marker.text(locale, depth));
        match (action, headline, depth) {
            (Reconnect, keys::TOLD_REJECTION_SENT, Depth::Etcd) => {
                Some(locale.get(keys::MEANING_REJECT_HINT).into_owned())
            }
            _ if !is_about_leader => None,
            (FollowProposal, keys::TOLD_TAKES, Depth::Etcd) => of_marker(Meaning::Unstable),
            (FollowProposal, keys::TOLD_ON_DISK, Depth::Etcd) => of_marker(Meaning::Wal),
            (FollowProposal, keys::TOLD_IN_STORAGE, Depth::Etcd) => of_marker(Meaning::Storage),
            (FollowProposal, keys::TOLD_LEAVES_UNSTABLE, Depth::Etcd) => {
                Some(locale.get(keys::MEANING_IN_BOTH).into_owned())
            }
            (FollowProposal, keys::TOLD_KNOWS, _) => of_marker(Meaning::Committed),
            (FollowProposal, keys::TOLD_MOVES_APPLIED, Depth::Etcd)
            | (FollowProposal, keys::TOLD_APPLIES, Depth::Paper) => of_marker(Meaning::Applied),
            (CrashLeader, keys::TOLD_CRASH_LOSES, Depth::Etcd) => {
                Some(locale.get(keys::MEANING_CRASH).into_owned())
            }
            _ => None,
        }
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
        let start = self.player.run.setup.notes.inputs.len();
        let demonstrations = &mut self.player.run.user.demonstrations;
        demonstrations.start_action = Some(PlayedStartAction { action, start, end });
        demonstrations.is_watched = true;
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
