//! The actions on a node: common faults, less common operations, and membership changes.
use crate::action::{Action, Client, Command, Shortcut};
use crate::i18n::args;
use crate::store::Store;
use crate::view_model::labels;
use cluster::input::{Input, NodeInput};
use cluster::view::NodeView;
use raft_core::{ConfChangeSingle, ConfChangeType, ConfChangeV2, StateType};

/// A button that applies an action to a node or a message.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ActionVm {
    /// The `data-name` of the button, which tests and styles use.
    pub name: &'static str,
    pub label: String,
    /// A tooltip if the label needs an explanation.
    pub title: Option<String>,
    /// The keyboard shortcut, or empty.
    pub key: &'static str,
    pub action: Action,
}

/// Builds the buttons for one node.
struct ActionBuilder<'a> {
    store: &'a Store,
    node: u64,
}

impl ActionBuilder<'_> {
    /// Returns a button whose label and tooltip are looked up by `name`.
    fn action(&self, name: &'static str, key: &'static str, action: Action) -> ActionVm {
        let locale = self.store.locale();
        let id = name.replace('-', "_");
        let tooltip = locale.text(&format!("deed_title.{id}")).into_owned();
        ActionVm {
            name,
            label: locale.text(&format!("deed.{id}")).into_owned(),
            title: (!tooltip.is_empty()).then_some(tooltip),
            key,
            action,
        }
    }

    fn input(&self, name: &'static str, input: NodeInput) -> ActionVm {
        self.input_with_shortcut(name, "", input)
    }

    fn input_with_shortcut(
        &self,
        name: &'static str,
        key: &'static str,
        input: NodeInput,
    ) -> ActionVm {
        self.action(name, key, Input::Node(self.node, input).into())
    }

    /// Returns a button that proposes a membership change through the leader.
    fn change(&self, name: &'static str, changes: Vec<ConfChangeSingle>) -> ActionVm {
        let change = ConfChangeV2 {
            changes,
            ..ConfChangeV2::default()
        };
        let node = self.store.default_via().unwrap_or(self.node);
        let input = Input::Node(node, NodeInput::ProposeConfChange { change });
        self.action(name, "", input.into())
    }

    fn single_change(&self, name: &'static str, change_type: ConfChangeType) -> ActionVm {
        let change = ConfChangeSingle {
            change_type,
            node_id: self.node,
        };
        self.change(name, vec![change])
    }
}

/// Returns the common actions that the node's state allows.
pub(super) fn primary(store: &Store, view: &NodeView) -> Vec<ActionVm> {
    let node = view.id;
    let builder = ActionBuilder { store, node };
    if !store.accepts_input() {
        return Vec::new();
    }
    if !view.up {
        return vec![builder.input_with_shortcut("restart", "R", NodeInput::Restart)];
    }
    let mut actions = vec![builder.input_with_shortcut("crash", "C", NodeInput::Crash)];
    if view.paused {
        actions.push(builder.input("resume", NodeInput::Resume));
    }
    let has_peers = store.lab().nodes().len() > 1;
    if has_peers {
        let name = if view.isolated {
            "reconnect"
        } else {
            "isolate"
        };
        actions.push(builder.action(name, "X", Command::OnSelected(Shortcut::Isolate).into()));
    }
    if view.role != StateType::Leader {
        actions.push(builder.input_with_shortcut("time-out", "T", NodeInput::Campaign));
    }
    actions
}

/// Returns the less common actions on the node's machine and on its Raft instance.
pub(super) fn secondary(store: &Store, view: &NodeView) -> Vec<ActionVm> {
    let node = view.id;
    let builder = ActionBuilder { store, node };
    let propose = Client::Propose {
        via: Some(node),
        text: store.proposal(),
    };
    let mut actions = Vec::new();
    if view.up {
        actions.push(builder.action("propose-here", "", Action::Client(propose)));
        if !view.paused {
            actions.push(builder.input("pause", NodeInput::Pause));
        }
        let on = !view.host.disk_stalled;
        let name = if on { "stall-disk" } else { "resume-disk" };
        actions.push(builder.input(name, NodeInput::StallDisk { on }));
        actions.push(builder.input("take-snapshot", NodeInput::TakeSnapshot));
        actions.push(builder.input("tick", NodeInput::Tick));
        if view.role == StateType::Follower && view.lead != 0 {
            actions.push(builder.input("forget-leader", NodeInput::ForgetLeader));
        }
        let leader = store.leader().filter(|leader| *leader != node);
        if let Some(leader) = leader {
            let input = Input::Node(leader, NodeInput::TransferLeader { to: node });
            actions.push(builder.action("transfer-here", "", input.into()));
        }
    } else {
        actions.push(builder.input("lose-disk", NodeInput::LoseDisk));
    }
    actions
}

/// Returns the possible membership changes for the node, and the action that adds a machine.
pub(super) fn membership_changes(store: &Store, view: &NodeView) -> Vec<ActionVm> {
    let builder = ActionBuilder {
        store,
        node: view.id,
    };
    let leader = store.leader().and_then(|id| store.node(id));
    let config = &leader.as_ref().unwrap_or(view).config;
    let is_voter = config.voters.contains(&view.id);
    let is_learner = config.learners.contains(&view.id);
    let mut actions = Vec::new();
    if !is_voter {
        actions.push(builder.single_change("make-voter", ConfChangeType::ConfChangeAddNode));
    }
    if !is_learner {
        actions
            .push(builder.single_change("make-learner", ConfChangeType::ConfChangeAddLearnerNode));
    }
    if is_voter || is_learner {
        actions.push(builder.single_change("remove-member", ConfChangeType::ConfChangeRemoveNode));
    }
    if !config.voters_outgoing.is_empty() {
        actions.push(builder.change("leave-joint", Vec::new()));
    }
    actions.push(builder.action("add-machine", "", Input::AddNode.into()));
    actions
}

/// Describes the node's role in the leader's configuration, or in its own if there is no leader.
pub(super) fn describe_membership(store: &Store, view: &NodeView) -> String {
    let leader = store.leader().and_then(|id| store.node(id));
    let config = &leader.as_ref().unwrap_or(view).config;
    let key = if config.voters.contains(&view.id) {
        "node.is_voter"
    } else if config.learners.contains(&view.id) {
        "node.is_learner"
    } else if config.voters_outgoing.contains(&view.id) {
        "node.is_outgoing"
    } else {
        "node.is_no_member"
    };
    store.fill(key, args![node = labels::node(view.id)])
}
