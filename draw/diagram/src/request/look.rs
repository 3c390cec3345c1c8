//! What the user or an author has chosen to see.
use narration::format::Depth;
use raft_core::NodeId;

/// The choices that stay from step to step.
#[derive(Clone, Debug, PartialEq)]
pub struct Look {
    pub diagram: Diagram,
    pub depth: Depth,
    /// The nodes to which the diagram is limited. Without any, the diagram chooses its own.
    pub focus: Vec<NodeId>,
    pub hidden: Layers,
}

impl Look {
    /// Returns the look of the logs in a view, with all nodes and all layers.
    pub fn of_logs(depth: Depth) -> Self {
        Look { diagram: Diagram::Logs, depth, focus: Vec::new(), hidden: Layers::default() }
    }
}

/// A part of the diagram, or a control beside it, that can be hidden.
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
