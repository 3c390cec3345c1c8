//! Highlights of a lesson in the picture: what a card is about, and the answers to its question.
use crate::store::Store;
use raft_core::{Index, NodeId};
use script::{AnswerKind, Datum};

/// The kinds of highlights.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pin {
    /// The card is about it.
    Look,
    Right,
    /// The given answer, if it is wrong.
    Wrong,
}

impl Pin {
    pub fn class(self) -> &'static str {
        match self {
            Self::Look => "pin--look",
            Self::Right => "pin--right",
            Self::Wrong => "pin--wrong",
        }
    }

    /// A sign, so that nothing depends on colour alone.
    pub fn sign(self) -> &'static str {
        match self {
            Self::Look => "",
            Self::Right => "✓",
            Self::Wrong => "✗",
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Pins {
    /// Whether a click on a column answers the question with its index.
    pub asks_index: bool,
    /// Highlighted indexes in all logs.
    pub columns: Vec<(Index, Pin)>,
    nodes: Vec<(NodeId, Pin)>,
    /// The entry that the card is about.
    look: Option<(NodeId, Index)>,
}

impl Pins {
    /// The highlights of the shown card.
    pub fn of(store: &Store) -> Self {
        let mut pins = Pins::default();
        let Some(lesson) = &store.study.lesson else {
            return pins;
        };
        pins.look = lesson
            .place()
            .look
            .and_then(|look| Some((look.node, look.index?)));
        let Some(ask) = lesson.ask() else {
            return pins;
        };
        let Some(given) = lesson.given() else {
            pins.asks_index = ask.kind == AnswerKind::Index;
            return pins;
        };
        let right = match &ask.right {
            Some(Datum::Node(number) | Datum::Number(number)) => Some(*number),
            _ => None,
        };
        let given = given.strip_prefix('n').unwrap_or(given).parse().ok();
        let wrong = given.filter(|given| right != Some(*given));
        let mut answers = Vec::from_iter(right.zip(Some(Pin::Right)));
        answers.extend(wrong.zip(Some(Pin::Wrong)));
        match ask.kind {
            AnswerKind::Index => pins.columns = answers,
            AnswerKind::Node => pins.nodes = answers,
            _ => {}
        }
        pins
    }

    pub fn node(&self, node: NodeId) -> Option<Pin> {
        let of = |(id, pin): &(NodeId, Pin)| (*id == node).then_some(*pin);
        self.nodes.iter().find_map(of)
    }

    /// The highlighted indexes in a node's log.
    pub fn places(&self, node: NodeId) -> impl Iterator<Item = (Index, Pin)> + '_ {
        let look = self.look.filter(|(id, _)| *id == node);
        let look = look.map(|(_, index)| (index, Pin::Look));
        look.into_iter().chain(self.columns.iter().copied())
    }
}
