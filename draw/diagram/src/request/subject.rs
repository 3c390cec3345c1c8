//! The nodes, indexes, commands and layers that a card or a question is about. The diagram gives
//! them space first.
use super::inspected::Inspected;
use cluster::view::{NodeView, RequestView};
use raft_core::{Index, NodeId};

/// The names of fields that a message's label can have, in both views.
pub const MESSAGE_FIELDS: [&str; 9] = [
    "prevLogIndex",
    "prevLogTerm",
    "leaderCommit",
    "lastLogIndex",
    "lastLogTerm",
    "Index",
    "LogTerm",
    "Commit",
    "RejectHint",
];

/// A part of the diagram, or a control beside it, that a lesson can hide.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layer {
    Committed,
    Applied,
    StateMachine,
    /// The count of votes or acknowledgements. A card can also ask for one kind of count directly.
    Voters,
    /// The running election timers.
    Election,
    /// The strips with the leader's `Progress`.
    Progress,
    /// The Ready line, with the work that a node's application has left to do.
    Ready,
    /// The three rows of a node: `unstable`, `Storage` and the WAL.
    Storage,
    Clients,
    /// The messages, apart from the one that a card labels.
    Traffic,
    Timeline,
    Legend,
    /// The controls for the playback speed and the step size.
    Pace,
    SequenceDiagram,
    /// The commands in the cells of a card.
    Commands,
    /// The drawing of the network on a card. Unlike the others, it is hidden until a card shows it.
    Network,
}

impl Layer {
    /// Returns the layer that a word of the script command `look` names.
    pub fn from_word(word: &str) -> Option<Self> {
        Some(match word {
            "committed" => Layer::Committed,
            "applied" => Layer::Applied,
            "state-machine" => Layer::StateMachine,
            "voters" => Layer::Voters,
            "election" => Layer::Election,
            "progress" => Layer::Progress,
            "ready" => Layer::Ready,
            "storage" => Layer::Storage,
            "clients" => Layer::Clients,
            "traffic" => Layer::Traffic,
            "timeline" => Layer::Timeline,
            "legend" => Layer::Legend,
            "pace" => Layer::Pace,
            "sequence-diagram" => Layer::SequenceDiagram,
            "commands" => Layer::Commands,
            "network" => Layer::Network,
            _ => return None,
        })
    }
}

/// A set of layers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Layers(u16);

impl Layers {
    pub const ALL: Self = Layers(u16::MAX);

    pub fn has(self, layer: Layer) -> bool {
        self.0 & 1 << layer as u16 != 0
    }

    pub fn insert(&mut self, layer: Layer) {
        self.0 |= 1 << layer as u16;
    }

    pub fn union(self, other: Layers) -> Self {
        Layers(self.0 | other.0)
    }

    pub fn without(self, other: Layers) -> Self {
        Layers(self.0 & !other.0)
    }
}

impl FromIterator<Layer> for Layers {
    fn from_iter<I: IntoIterator<Item = Layer>>(layers: I) -> Self {
        Layers(layers.into_iter().fold(0, |bits, layer| bits | 1 << layer as u16))
    }
}

/// The picture in the main pane.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Diagram {
    #[default]
    Logs,
    /// `unstable`, `Storage` and the WAL of a few nodes.
    Storage,
    /// One follower's backoff under each probe strategy.
    Backoff,
    Network,
}

impl Diagram {
    pub const ALL: [Self; 4] = [Self::Logs, Self::Storage, Self::Backoff, Self::Network];

    /// Returns the name that options, scripts and stored data use.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Logs => "logs",
            Self::Storage => "storage",
            Self::Backoff => "backoff",
            Self::Network => "network",
        }
    }

    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|diagram| diagram.as_str() == name)
    }
}

/// What the diagram must show.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Subject {
    /// The most important node comes first. That is the follower, if there is one.
    pub nodes: Vec<NodeId>,
    /// The follower whose `Progress` a card selects.
    pub follower: Option<NodeId>,
    /// The nodes that a card's text names. They are kept in view, but not highlighted.
    pub mentioned: Vec<NodeId>,
    /// The nodes that keep their lanes while the others become thin lines. `None` means all.
    pub featured: Option<Vec<NodeId>>,
    pub diagram: Diagram,
    /// The nodes to which the user or an author has limited the diagram. Without any, the diagram
    /// chooses its own.
    pub focus: Vec<NodeId>,
    pub indexes: Vec<Index>,
    /// The indexes at which the entry's command matters, and not only its position.
    pub entries: Vec<Index>,
    /// Commands that the card names, such as `x=1`. They need not be in any log.
    pub commands: Vec<String>,
    /// The message fields that a card's text names. A label that is shortened keeps these.
    pub message_fields: Vec<&'static str>,
    pub layers: Layers,
    /// The values that a card or its answer is about.
    pub values: Inspected,
    /// The requests whose clients a card shows instead of the latest ones.
    pub requests: Vec<RequestView>,
}

impl Subject {
    /// Returns a subject with the nodes whose role, term or log differs between two moments, and
    /// the last index of each log that has grown.
    pub fn of_changes(before: &[NodeView], after: &[NodeView]) -> Self {
        let mut subject = Subject::default();
        let state = |it: &NodeView| (it.up, it.role, it.term, it.log);
        for node in after {
            let earlier = before.iter().find(|it| it.id == node.id);
            if earlier.map(state) != Some(state(node)) {
                subject.add_nodes([node.id]);
            }
            if earlier.is_some_and(|it| it.log.last < node.log.last) {
                subject.indexes.push(node.log.last);
            }
        }
        subject
    }

    pub fn add_nodes(&mut self, nodes: impl IntoIterator<Item = NodeId>) {
        for node in nodes {
            if node != raft_core::NONE && !self.nodes.contains(&node) {
                self.nodes.push(node);
            }
        }
    }
}
