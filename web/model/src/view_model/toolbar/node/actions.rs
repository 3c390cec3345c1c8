//! The actions on a node: common faults, less common operations, and membership changes.
use super::buttons::{self, ButtonInfo};
use crate::action::{Action, Client, Command, Panel, Shortcut, View, Why};
use crate::i18n::{args, keys};
use crate::store::run::client::ClientState;
use crate::store::run::selection::Selection;
use crate::store::screen::Screen;
use crate::view_model::toolbar::contents::Contents;
use crate::view_model::{Scene, labels};
use causes::why::{Variable, Watch};
use cluster::input::{Input, NodeInput};
use cluster::view::NodeView;
use etcd_map::fields::{SYNC_STAGES, stage_name};
use raft_core::{ConfChangeSingle, ConfChangeType, ConfChangeV2, StateType};

/// A button that applies an action to a node or a message.
#[derive(Clone, Debug, PartialEq)]
pub struct ActionVm {
    /// The `data-name` of the button, which tests and styles use.
    pub name: &'static str,
    pub label: String,
    /// A tooltip if the label needs an explanation.
    pub title: Option<String>,
    /// The keyboard shortcut, or empty.
    pub shortcut: &'static str,
    pub action: Action,
}

/// Builds the buttons for one node.
struct ActionBuilder<'a> {
    scene: Scene<'a>,
    node: u64,
    /// The node through which membership changes are proposed, if any is running.
    via: Option<u64>,
}

impl ActionBuilder<'_> {
    /// Returns a button that dispatches `action`.
    fn action(&self, button: &ButtonInfo, action: Action) -> ActionVm {
        let tooltip = button.tooltip.map(|key| self.scene.text(key));
        ActionVm {
            name: button.name,
            label: self.scene.text(button.label),
            title: tooltip.filter(|tooltip| !tooltip.is_empty()),
            shortcut: button.shortcut,
            action,
        }
    }

    /// Returns a button that applies `input` to the node.
    fn input(&self, button: &ButtonInfo, input: NodeInput) -> ActionVm {
        self.action(button, Input::Node(self.node, input).into())
    }

    /// Returns a button that proposes a membership change through the leader, or through a running
    /// node if there is no leader. An empty list of `changes` leaves the joint configuration.
    fn membership_change(&self, button: &ButtonInfo, changes: Vec<ConfChangeSingle>) -> ActionVm {
        let change = ConfChangeV2 { changes, ..ConfChangeV2::default() };
        let node = self.via.unwrap_or(self.node);
        let input = Input::Node(node, NodeInput::ProposeConfChange { change });
        self.action(button, input.into())
    }

    /// Returns a button that proposes one change to this node's membership.
    fn single_change(&self, button: &ButtonInfo, change_type: ConfChangeType) -> ActionVm {
        let change = ConfChangeSingle { change_type, node_id: self.node };
        self.membership_change(button, vec![change])
    }
}

/// Returns the common actions. Each keeps its position whatever the node's state is, so that, for
/// example, *Restart* appears under the pointer after a click on *Crash*.
pub(super) fn primary(scene: Scene, screen: Screen, view: &NodeView) -> Vec<ActionVm> {
    let builder = ActionBuilder { scene, node: view.id, via: None };
    if !scene.accepts_input {
        return Vec::new();
    }
    let mut actions = vec![match scene.lab().config() {
        _ if !view.up => builder.input(&buttons::RESTART, NodeInput::Restart),
        Some(config) if config.torn_tail => builder.input(&buttons::CRASH_TORN, NodeInput::Crash),
        _ => builder.input(&buttons::CRASH, NodeInput::Crash),
    }];
    let (has_peers, has_panels) = (scene.lab().nodes().len() > 1, screen.offers.actions.has_panels);
    let button = if view.isolated { &buttons::RECONNECT } else { &buttons::ISOLATE };
    let isolate =
        has_peers.then(|| builder.action(button, Command::OnSelected(Shortcut::Isolate).into()));
    let partition = (has_peers && has_panels)
        .then(|| builder.action(&buttons::PARTITION, View::Open(Panel::Network).into()));
    // *Resume* is normally in the *More* panel. Without panels, the node could not be resumed.
    let resume =
        (view.paused && !has_panels).then(|| builder.input(&buttons::RESUME, NodeInput::Resume));
    let time_out = Some(builder.input(&buttons::TIME_OUT, NodeInput::Campaign));
    let others = if Contents::of(screen).is_about_elections {
        [time_out, partition, resume, isolate]
    } else {
        [isolate, partition, resume, time_out]
    };
    actions.extend(others.into_iter().flatten());
    actions
}

/// Returns the less common actions on the node's machine and on its Raft instance.
pub(super) fn secondary(scene: Scene, client: &ClientState, view: &NodeView) -> Vec<ActionVm> {
    let node = view.id;
    let builder = ActionBuilder { scene, node, via: None };
    let propose = Client::Propose { via: Some(node), text: client.proposal(scene.run) };
    let mut actions = Vec::new();
    if view.up {
        actions.push(builder.action(&buttons::PROPOSE_HERE, Action::Client(propose)));
        actions.push(if view.paused {
            builder.input(&buttons::RESUME, NodeInput::Resume)
        } else {
            builder.input(&buttons::PAUSE, NodeInput::Pause)
        });
        let on = !view.host.disk_stalled;
        let button = if on { &buttons::STALL_DISK } else { &buttons::RESUME_DISK };
        actions.push(builder.input(button, NodeInput::StallDisk { on }));
        actions.push(builder.input(&buttons::TAKE_SNAPSHOT, NodeInput::TakeSnapshot));
        actions.push(builder.input(&buttons::TICK, NodeInput::Tick));
        if view.role == StateType::Follower && view.lead != 0 {
            actions.push(builder.input(&buttons::FORGET_LEADER, NodeInput::ForgetLeader));
        }
        let leader = scene.run.leader().filter(|leader| *leader != node);
        if let Some(leader) = leader {
            let input = Input::Node(leader, NodeInput::TransferLeader { to: node });
            actions.push(builder.action(&buttons::TRANSFER_HERE, input.into()));
        }
    } else {
        actions.push(builder.input(&buttons::LOSE_DISK, NodeInput::LoseDisk));
    }
    actions
}

/// Returns the action that opens the Why panel, from which the keyboard reaches every value.
pub(super) fn explain(scene: Scene, screen: Screen, node: u64) -> Option<ActionVm> {
    let ask = Why::Ask(Watch { node, variable: Variable::Role });
    let builder = ActionBuilder { scene, node, via: None };
    screen.offers_why().then(|| builder.action(&buttons::EXPLAIN, ask.into()))
}

/// Returns the actions that crash the node after a stage of its next `Ready`.
pub(super) fn crashes(scene: Scene, view: &NodeView) -> Vec<ActionVm> {
    let crash = |stage| {
        let (node, name) = (labels::node(view.id), stage_name(stage));
        ActionVm {
            name: "crash-after",
            label: scene.fill(keys::NODE_STAGE_CRASH, args![node, stage = name]),
            title: None,
            shortcut: "",
            action: Input::Node(view.id, NodeInput::CrashAfter { stage }).into(),
        }
    };
    SYNC_STAGES.iter().copied().map(crash).collect()
}

/// Returns the possible membership changes for the node, and the action that adds a machine.
pub(super) fn membership_changes(
    scene: Scene,
    selection: &Selection,
    view: &NodeView,
) -> Vec<ActionVm> {
    let builder = ActionBuilder { scene, node: view.id, via: selection.default_via(scene.run) };
    let leader = scene.run.leader().and_then(|id| scene.run.node(id));
    let config = &leader.as_ref().unwrap_or(view).config;
    let is_voter = config.voters.contains(&view.id);
    let is_learner = config.learners.contains(&view.id);
    let mut actions = Vec::new();
    if !is_voter {
        actions
            .push(builder.single_change(&buttons::MAKE_VOTER, ConfChangeType::ConfChangeAddNode));
    }
    if !is_learner {
        actions.push(
            builder.single_change(&buttons::MAKE_LEARNER, ConfChangeType::ConfChangeAddLearnerNode),
        );
    }
    if is_voter || is_learner {
        actions.push(
            builder.single_change(&buttons::REMOVE_MEMBER, ConfChangeType::ConfChangeRemoveNode),
        );
    }
    if !config.voters_outgoing.is_empty() {
        actions.push(builder.membership_change(&buttons::LEAVE_JOINT, Vec::new()));
    }
    actions.push(builder.action(&buttons::ADD_MACHINE, Input::AddNode.into()));
    actions
}

/// Describes the node's role in the leader's configuration, or in its own if there is no leader.
pub(super) fn describe_membership(scene: Scene, view: &NodeView) -> String {
    let leader = scene.run.leader().and_then(|id| scene.run.node(id));
    let config = &leader.as_ref().unwrap_or(view).config;
    let key = if config.voters.contains(&view.id) {
        keys::NODE_IS_VOTER
    } else if config.learners.contains(&view.id) {
        keys::NODE_IS_LEARNER
    } else if config.voters_outgoing.contains(&view.id) {
        keys::NODE_IS_OUTGOING
    } else {
        keys::NODE_IS_NO_MEMBER
    };
    scene.fill(key, args![node = labels::node(view.id)])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::Store;

    #[test]
    fn the_tooltip_of_crash_says_whether_unsynced_writes_can_survive() {
        for (torn_tail, expected) in [(false, "loses all data"), (true, "can survive")] {
            let mut store = Store::fresh();
            store.open_script_text(&format!("cluster nodes=3 torn-tail={torn_tail}"));
            let crash =
                primary(store.scene(), store.screen(), &store.run.node(1).expect("n1 exists"))
                    .remove(0);
            let tooltip = crash.title.expect("Crash has a tooltip");
            assert!(tooltip.contains(expected), "{tooltip}");
        }
    }
}
