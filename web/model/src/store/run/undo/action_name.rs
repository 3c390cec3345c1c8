//! The names of the user's actions, for Undo, the branches and the narration.
use crate::i18n::{Key, Locale, args, keys};
use cluster::input::{Input, MessageInput, NetworkInput, NodeInput, Request};
use raft_core::NodeId;

/// The nouns of the commands within a run, each with the word that saved runs have for it.
const NOUNS: &[(&str, Key)] = &[
    ("isolation", keys::ACTION_ISOLATION),
    ("cut", keys::ACTION_CUT),
    ("reconnection", keys::ACTION_RECONNECTION),
    ("partition", keys::ACTION_PARTITION),
    ("hold", keys::ACTION_HOLD),
    ("release", keys::ACTION_RELEASE),
    ("wait", keys::ACTION_WAIT),
    ("new-node", keys::ACTION_NEW_NODE),
    ("setting", keys::ACTION_SETTING),
    ("tick", keys::ACTION_TICK),
    ("stage", keys::ACTION_STAGE),
    ("timeout", keys::ACTION_TIMEOUT),
    ("read", keys::ACTION_READ),
    ("proposal", keys::ACTION_PROPOSAL),
    ("change", keys::ACTION_CHANGE),
    ("crash", keys::ACTION_CRASH),
    ("restart", keys::ACTION_RESTART),
    ("pause", keys::ACTION_PAUSE),
    ("resumption", keys::ACTION_RESUMPTION),
    ("disk-loss", keys::ACTION_DISK_LOSS),
    ("disk-stall", keys::ACTION_DISK_STALL),
    ("transfer", keys::ACTION_TRANSFER),
    ("forget", keys::ACTION_FORGET),
    ("report", keys::ACTION_REPORT),
    ("snapshot", keys::ACTION_SNAPSHOT),
    ("delivery", keys::ACTION_DELIVERY),
    ("drop", keys::ACTION_DROP),
    ("duplication", keys::ACTION_DUPLICATION),
    ("delay", keys::ACTION_DELAY),
    ("rejection", keys::ACTION_REJECTION),
    ("split-vote", keys::ACTION_SPLIT_VOTE),
    ("demonstration", keys::ACTION_DEMONSTRATION),
    ("branch", keys::ACTION_BRANCH),
    ("switch", keys::ACTION_SWITCH),
    ("load", keys::ACTION_LOAD),
];

/// A noun for an action, and the node that the action is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ActionName {
    noun: Key,
    node: Option<NodeId>,
}

impl ActionName {
    pub(crate) const fn new(noun: Key) -> Self {
        ActionName { noun, node: None }
    }

    pub(crate) fn of_input(input: &Input) -> Self {
        match *input {
            Input::Node(node, ref input) => ActionName { noun: on_node(input), node: Some(node) },
            Input::Network(ref input) => Self::of_network_input(input),
            Input::Message(_, input) => Self::new(on_message(input)),
            Input::Next | Input::Wait { .. } => Self::new(keys::ACTION_WAIT),
            Input::AddNode => Self::new(keys::ACTION_NEW_NODE),
            Input::Set(_) | Input::AsyncWrites { .. } | Input::SetClock { .. } => {
                Self::new(keys::ACTION_SETTING)
            }
            Input::Load { .. } => Self::new(keys::ACTION_LOAD),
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

    pub(super) fn is_proposal(self) -> bool {
        self.noun == keys::ACTION_PROPOSAL
    }

    /// Returns whether one command can have an input of this name and then one named `next`. It
    /// takes an input for each link that it cuts or restores.
    pub(super) fn continues_in(self, next: Self) -> bool {
        self == next && [keys::ACTION_CUT, keys::ACTION_RECONNECTION].contains(&self.noun)
    }

    /// Returns the stored form, such as `crash 2`.
    pub(super) fn write(self) -> String {
        let known = NOUNS.iter().find(|(_, noun)| *noun == self.noun);
        let (word, _) = known.expect("every command within a run has a word");
        self.node.map_or_else(|| (*word).to_owned(), |node| format!("{word} {node}"))
    }

    pub(super) fn read(text: &str) -> Option<Self> {
        let (word, node) = text.split_once(' ').unwrap_or((text, ""));
        let (_, noun) = NOUNS.iter().find(|(known, _)| *known == word)?;
        Some(ActionName { noun: *noun, node: node.parse().ok() })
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
