//! The names of the user's actions, for Undo, the branches and the narration.
use crate::i18n::{Key, Locale, args, keys};
use cluster::input::{Input, InputKind, MessageInput, NetworkInput, NodeInput, Request};
use raft_core::NodeId;

/// A noun for an action, and the node that the action is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ActionName {
    noun: Key,
    node: Option<NodeId>,
}

impl ActionName {
    pub(crate) const fn new(noun: Key) -> Self {
        ActionName { noun, node: None }
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    pub(crate) fn of_input(input: &Input) -> Self {
        match input.kind() {
            InputKind::Node(node, input) => ActionName { noun: on_node(input), node: Some(node) },
            InputKind::Network(input) => Self::of_network_input(input),
            InputKind::Message(_, input) => Self::new(on_message(input)),
            InputKind::Next | InputKind::Wait { .. } => Self::new(keys::ACTION_WAIT),
            InputKind::AddNode => Self::new(keys::ACTION_NEW_NODE),
            InputKind::Set(_) | InputKind::AsyncWrites { .. } | InputKind::SetClock { .. } => {
                Self::new(keys::ACTION_SETTING)
            }
            InputKind::Load { .. } => Self::new(keys::ACTION_LOAD),
            _ => unreachable!("every kind has an arm"),
        }
    }

    fn of_network_input(input: &NetworkInput) -> Self {
        match *input {
            NetworkInput::Isolate { node } => {
                ActionName { noun: keys::ACTION_ISOLATION, node: Some(node) }
            }
            NetworkInput::Cut { .. } => Self::new(keys::ACTION_CUT),
            NetworkInput::Uncut { .. } | NetworkInput::Heal => Self::new(keys::ACTION_RECONNECTION),
            NetworkInput::Partition { .. } => Self::new(keys::ACTION_PARTITION),
            NetworkInput::HoldLink { on: true, .. } => Self::new(keys::ACTION_HOLD),
            NetworkInput::HoldLink { .. } => Self::new(keys::ACTION_RELEASE),
        }
    }

    /// Returns the noun alone, such as `crash`.
    pub(crate) fn noun(self, locale: Locale) -> String {
        locale.get(self.noun).into_owned()
    }

    /// Returns the noun with its node, such as `crash (n2)`.
    pub(crate) fn text(self, locale: Locale) -> String {
        let action = self.noun(locale);
        match self.node {
            Some(node) => locale.format(keys::ACTION_ON_NODE, args![action, node]),
            None => action,
        }
    }
}

fn on_node(input: &NodeInput) -> Key {
    match input {
        NodeInput::Tick => keys::ACTION_TICK,
        NodeInput::Stage | NodeInput::ThreadStage { .. } => keys::ACTION_STAGE,
        NodeInput::Campaign => keys::ACTION_TIMEOUT,
        NodeInput::Ask { request: Request::Get { .. } } => keys::ACTION_READ,
        NodeInput::Propose { .. } | NodeInput::Ask { .. } => keys::ACTION_PROPOSAL,
        NodeInput::ProposeConfChange { .. } => keys::ACTION_CHANGE,
        NodeInput::Crash | NodeInput::CrashAfter { .. } => keys::ACTION_CRASH,
        NodeInput::Restart => keys::ACTION_RESTART,
        NodeInput::Pause => keys::ACTION_PAUSE,
        NodeInput::Resume | NodeInput::StallDisk { on: false } => keys::ACTION_RESUMPTION,
        NodeInput::LoseDisk => keys::ACTION_DISK_LOSS,
        NodeInput::StallDisk { on: true } => keys::ACTION_DISK_STALL,
        NodeInput::TransferLeader { .. } => keys::ACTION_TRANSFER,
        NodeInput::ForgetLeader => keys::ACTION_FORGET,
        NodeInput::ReportUnreachable { .. } => keys::ACTION_REPORT,
        NodeInput::TakeSnapshot => keys::ACTION_SNAPSHOT,
    }
}

fn on_message(input: MessageInput) -> Key {
    match input {
        MessageInput::Deliver => keys::ACTION_DELIVERY,
        MessageInput::Drop => keys::ACTION_DROP,
        MessageInput::Hold => keys::ACTION_HOLD,
        MessageInput::Release => keys::ACTION_RELEASE,
        MessageInput::Duplicate => keys::ACTION_DUPLICATION,
        MessageInput::Delay { .. } => keys::ACTION_DELAY,
    }
}
