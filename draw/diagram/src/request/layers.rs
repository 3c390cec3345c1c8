//! The parts of a picture that can be left out.

/// A part of the diagram, or a control beside it, that can be hidden.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layer {
    /// The commands in the cells.
    Commands,
    /// The value `unstable`, and the marks of entries that are not persisted yet.
    Unstable,
    /// The value `Storage` with its shelf, and the three rows that a card can open for it.
    Storage,
    HardState,
    Committed,
    Applied,
    /// The strips with the leader's `Progress`.
    Progress,
    /// The Ready line, with the work that a node's application has left to do.
    Ready,
    /// The backoffs and the deleted entries of earlier steps.
    Evidence,
    /// The messages and the cut links. A lesson that withholds them keeps the labelled message.
    Traffic,
    /// The count of votes or acknowledgements. A card can also ask for one kind of count directly.
    Voters,
    /// The election timers. A lesson that withholds them keeps those that are evidence.
    Election,
    StateMachine,
    Clients,
    /// The source of a call, beside the diagram.
    Code,
    Timeline,
    Legend,
    /// The controls for the playback speed and the step size.
    Pace,
    SequenceDiagram,
    /// The drawing of the network on a card. Unlike the others, it is hidden until a card shows it.
    Network,
}

/// Each layer with its word in scripts, options and stored data, in the order of the legend.
const WORDS: [(Layer, &str); 20] = [
    (Layer::Commands, "commands"),
    (Layer::Unstable, "unstable"),
    (Layer::Storage, "storage"),
    (Layer::HardState, "hard-state"),
    (Layer::Committed, "committed"),
    (Layer::Applied, "applied"),
    (Layer::Progress, "progress"),
    (Layer::Ready, "ready"),
    (Layer::Evidence, "evidence"),
    (Layer::Traffic, "traffic"),
    (Layer::Voters, "voters"),
    (Layer::Election, "election"),
    (Layer::StateMachine, "state-machine"),
    (Layer::Clients, "clients"),
    (Layer::Code, "code"),
    (Layer::Timeline, "timeline"),
    (Layer::Legend, "legend"),
    (Layer::Pace, "pace"),
    (Layer::SequenceDiagram, "sequence-diagram"),
    (Layer::Network, "network"),
];

impl Layer {
    pub fn from_word(word: &str) -> Option<Self> {
        WORDS.iter().find(|(_, own)| *own == word).map(|(layer, _)| *layer)
    }

    pub fn word(self) -> &'static str {
        WORDS[self as usize].1
    }
}

/// A set of layers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Layers(u32);

impl Layers {
    pub const NONE: Self = Layers(0);
    pub const ALL: Self = Layers((1 << WORDS.len()) - 1);
    /// The layers that a user can hide. The others are controls, or belong to a lesson's card.
    pub const SWITCHABLE: Self = Layers((1 << Layer::Timeline as u32) - 1);

    pub fn of(layers: impl IntoIterator<Item = Layer>) -> Self {
        Layers(layers.into_iter().fold(0, |bits, layer| bits | 1 << layer as u32))
    }

    pub fn has(self, layer: Layer) -> bool {
        self.0 & 1 << layer as u32 != 0
    }

    pub fn insert(&mut self, layer: Layer) {
        self.0 |= 1 << layer as u32;
    }

    pub fn remove(&mut self, layer: Layer) {
        self.0 &= !(1 << layer as u32);
    }

    pub fn union(self, other: Layers) -> Self {
        Layers(self.0 | other.0)
    }

    pub fn intersection(self, other: Layers) -> Self {
        Layers(self.0 & other.0)
    }

    pub fn without(self, other: Layers) -> Self {
        Layers(self.0 & !other.0)
    }

    /// Iterates over the layers in the order of the legend.
    pub fn iter(self) -> impl Iterator<Item = Layer> {
        WORDS.into_iter().map(|(layer, _)| layer).filter(move |layer| self.has(*layer))
    }

    /// Returns the words of the layers, separated by commas.
    pub fn words(self) -> String {
        Vec::from_iter(self.iter().map(Layer::word)).join(",")
    }
}

impl FromIterator<Layer> for Layers {
    fn from_iter<I: IntoIterator<Item = Layer>>(layers: I) -> Self {
        Layers::of(layers)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_layer_is_read_back_from_its_word() {
        assert!(Layers::ALL.iter().all(|layer| Layer::from_word(layer.word()) == Some(layer)));
    }
}
