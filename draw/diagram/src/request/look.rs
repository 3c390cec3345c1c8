//! What the user or an author has chosen to see.
use super::layers::{Layer, Layers};
use narration::format::Depth;
use raft_core::NodeId;

/// The choices that stay from step to step.
#[derive(Clone, Debug, PartialEq)]
pub struct Look {
    pub diagram: Diagram,
    pub depth: Depth,
    /// The nodes to which the diagram is limited. Without any, the diagram chooses its own.
    pub focus: Vec<NodeId>,
    /// The layers that the user has switched off. They give up their room.
    pub hidden: Layers,
    /// The layers that are left out for now, as by a lesson that has yet to introduce them. They
    /// keep their room, so that nothing moves when they appear.
    pub withheld: Layers,
}

impl Look {
    /// Returns the look of the logs in a view, with all nodes and all layers.
    pub fn of_logs(depth: Depth) -> Self {
        let (focus, hidden, withheld) = Default::default();
        Look { diagram: Diagram::Logs, depth, focus, hidden, withheld }
    }

    pub fn shows(&self, layer: Layer) -> bool {
        !self.hidden.union(self.withheld).has(layer)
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

    /// Returns the layers that a user can switch in this diagram. The rows of Storage are the
    /// diagram itself.
    pub fn layers(self, depth: Depth) -> Layers {
        use Layer::*;
        let of_lanes = Layers::of([
            Commands,
            Committed,
            Applied,
            Progress,
            Evidence,
            Traffic,
            Voters,
            Election,
            StateMachine,
            Clients,
        ]);
        match (self, depth) {
            (Self::Logs, Depth::Paper) => of_lanes.union(Layers::of([Unstable])),
            (Self::Logs, Depth::Etcd) => of_lanes.union(Layers::of([Unstable, Storage, Ready])),
            (Self::Storage, _) => of_lanes.union(Layers::of([Ready, HardState])),
            (Self::Backoff, _) => Layers::NONE,
            (Self::Network, _) => Layers::of([Commands, Traffic, Voters, Election]),
        }
    }

    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|diagram| diagram.as_str() == name)
    }
}
