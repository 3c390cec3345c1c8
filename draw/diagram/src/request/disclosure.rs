//! What a lesson or a question hides, both in the picture and in the text for screen readers.
use super::subject::{Layer, Layers};

/// Where the learner is in a lesson's question or in Predict.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Quiz {
    /// Nothing is asked.
    #[default]
    None,
    /// A lesson's question waits for its answer.
    LessonAsks,
    /// Predict is on but has no open question. It might ask about the next decision.
    PredictWatches,
    PredictAsks,
    PredictExplains,
}

/// What a picture may show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Disclosure {
    /// Whether to show totals, causes, and the colours for right and wrong.
    pub(crate) verdicts: bool,
    /// Whether to show facts that no node knows yet, and decisions that no node has made yet.
    pub(crate) forecasts: bool,
    /// Whether to show the total of a count that is still undecided.
    pub(crate) open_totals: bool,
    /// Whether to show what remains from earlier steps, such as an old hint. In Predict, that would
    /// look like the answer.
    pub(crate) leftovers: bool,
    layers: Layers,
}

impl Disclosure {
    pub fn new(quiz: Quiz, layers: Layers) -> Self {
        Disclosure {
            verdicts: !matches!(quiz, Quiz::LessonAsks | Quiz::PredictAsks),
            forecasts: quiz == Quiz::None,
            open_totals: matches!(quiz, Quiz::None | Quiz::PredictExplains),
            leftovers: !matches!(quiz, Quiz::PredictAsks | Quiz::PredictExplains),
            layers,
        }
    }

    pub(crate) fn shows(self, layer: Layer) -> bool {
        self.layers.has(layer)
    }
}
