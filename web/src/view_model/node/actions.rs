//! The actions on a node: the usual ones, those on its machine, and membership changes.
use crate::action::{Action, Client, Command, Verb};
use crate::i18n::args;
use crate::store::Store;
use crate::view_model::words;
use cluster::input::{Input, NodeInput};
use cluster::view::NodeView;
use raft_core::{ConfChangeSingle, ConfChangeType, ConfChangeV2, StateType};

#[derive(Clone, Debug, PartialEq)]
pub struct ActionVm {
    /// For tests and styles.
    pub name: &'static str,
    pub label: String,
    /// A tooltip if the label needs an explanation.
    pub title: Option<String>,
    /// The keyboard shortcut, or empty.
    pub key: &'static str,
    pub action: Action,
}

struct Builder<'a> {
    store: &'a Store,
    node: u64,
}

impl Builder<'_> {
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
        self.keyed(name, "", input)
    }

    fn keyed(&self, name: &'static str, key: &'static str, input: NodeInput) -> ActionVm {
        self.action(name, key, Input::Node(self.node, input).into())
    }

    /// A membership change, proposed through the leader.
    fn change(&self, name: &'static str, changes: Vec<ConfChangeSingle>) -> ActionVm {
        let change = ConfChangeV2 {
            changes,
            ..ConfChangeV2::default()
        };
        let node = self.store.default_via().unwrap_or(self.node);
        let input = Input::Node(node, NodeInput::ProposeConfChange { change });
        self.action(name, "", input.into())
    }

    fn single(&self, name: &'static str, change_type: ConfChangeType) -> ActionVm {
        let change = ConfChangeSingle {
            change_type,
            node_id: self.node,
        };
        self.change(name, vec![change])
    }
}

/// The usual actions that are possible now.
pub(super) fn usual(store: &Store, view: &NodeView) -> Vec<ActionVm> {
    let node = view.id;
    let make = Builder { store, node };
    if !store.may_act() {
        return Vec::new();
    }
    if !view.up {
        return vec![make.keyed("restart", "R", NodeInput::Restart)];
    }
    let mut actions = vec![make.keyed("crash", "C", NodeInput::Crash)];
    if view.paused {
        actions.push(make.input("resume", NodeInput::Resume));
    }
    let others = store.lab().nodes().len() > 1;
    if others {
        let name = if view.isolated {
            "reconnect"
        } else {
            "isolate"
        };
        actions.push(make.action(name, "X", Command::OnSelected(Verb::Isolate).into()));
    }
    if view.role != StateType::Leader {
        actions.push(make.keyed("time-out", "T", NodeInput::Campaign));
    }
    actions
}

/// Further actions on the machine and on raft.
pub(super) fn more(store: &Store, view: &NodeView) -> Vec<ActionVm> {
    let node = view.id;
    let make = Builder { store, node };
    let propose = Client::Propose {
        via: Some(node),
        text: store.proposal(),
    };
    let mut actions = Vec::new();
    if view.up {
        actions.push(make.action("propose-here", "", Action::Client(propose)));
        if !view.paused {
            actions.push(make.input("pause", NodeInput::Pause));
        }
        let on = !view.host.disk_stalled;
        let name = if on { "stall-disk" } else { "resume-disk" };
        actions.push(make.input(name, NodeInput::StallDisk { on }));
        actions.push(make.input("take-snapshot", NodeInput::TakeSnapshot));
        actions.push(make.input("tick", NodeInput::Tick));
        if view.role == StateType::Follower && view.lead != 0 {
            actions.push(make.input("forget-leader", NodeInput::ForgetLeader));
        }
        let leader = store.leader().filter(|leader| *leader != node);
        if let Some(leader) = leader {
            let input = Input::Node(leader, NodeInput::TransferLeader { to: node });
            actions.push(make.action("transfer-here", "", input.into()));
        }
    } else {
        actions.push(make.input("lose-disk", NodeInput::LoseDisk));
    }
    actions
}

/// Membership changes for the node, and adding a machine.
pub(super) fn members(store: &Store, view: &NodeView) -> Vec<ActionVm> {
    let make = Builder {
        store,
        node: view.id,
    };
    let leader = store.leader().and_then(|id| store.node(id));
    let config = &leader.as_ref().unwrap_or(view).config;
    let is_voter = config.voters.contains(&view.id);
    let is_learner = config.learners.contains(&view.id);
    let mut actions = Vec::new();
    if !is_voter {
        actions.push(make.single("make-voter", ConfChangeType::ConfChangeAddNode));
    }
    if !is_learner {
        actions.push(make.single("make-learner", ConfChangeType::ConfChangeAddLearnerNode));
    }
    if is_voter || is_learner {
        actions.push(make.single("remove-member", ConfChangeType::ConfChangeRemoveNode));
    }
    if !config.voters_outgoing.is_empty() {
        actions.push(make.change("leave-joint", Vec::new()));
    }
    actions.push(make.action("add-machine", "", Input::AddNode.into()));
    actions
}

/// The role of a node in the leader's configuration.
pub(super) fn membership(store: &Store, view: &NodeView) -> String {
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
    store.fill(key, args![node = words::node(view.id)])
}
