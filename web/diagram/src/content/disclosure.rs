//! What a lesson or a question keeps out of the picture and out of its text for screen readers.
use super::subject::{Layer, Layers};

/// Where the learner is in a lesson's question or in Predict.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Quiz {
    /// Nothing is asked.
    #[default]
    None,
    /// A lesson's question waits for its answer.
    LessonAsks,
    /// Predict is on, and can ask about the next decision.
    PredictWatches,
    PredictAsks,
    PredictExplains,
}

/// What a picture may show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Disclosure {
    /// Totals, causes and the colours of right and wrong.
    pub(crate) verdicts: bool,
    /// What no node knows or has decided yet.
    pub(crate) forecasts: bool,
    /// The result of a count that is still open.
    pub(crate) open_totals: bool,
    /// What is left over from earlier steps, which would look like the answer to Predict.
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
