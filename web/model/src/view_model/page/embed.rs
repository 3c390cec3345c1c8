//! The line of narration and the *Reset* button in an embed that shows a run.
#[cfg(test)]
mod tests;

use crate::store::Store;
use crate::view_model::narration::NarrationVm;
use narration::rich_text::{RichText, Segment};

/// The row under the diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct SentenceVm {
    pub headline: RichText,
    /// The sentences of the explanation. The row shows as many as fit.
    pub explanation: Vec<RichText>,
    pub is_violation: bool,
}

pub fn sentence(store: &Store, narration: &NarrationVm) -> SentenceVm {
    let has_explanation = store.offers().page.has_explanation;
    let explanation =
        if has_explanation { split_sentences(&narration.explanation) } else { Vec::new() };
    SentenceVm {
        headline: narration.headline.clone(),
        explanation,
        is_violation: narration.is_violation,
    }
}

/// Returns whether *Reset* has anything to discard, or `None` if there is no such button.
pub fn can_reset(store: &Store) -> Option<bool> {
    store.screen().has_reset().then(|| store.run.has_left_opening())
}

/// Splits a text after each full stop that is not part of a number or of a value.
pub fn split_sentences(text: &[Segment]) -> Vec<RichText> {
    let (mut sentences, mut current) = (Vec::new(), RichText::new());
    for segment in text {
        let Segment::Plain(words) = segment else {
            current.push(segment.clone());
            continue;
        };
        for part in words.split_inclusive(". ").flat_map(|it| it.split_inclusive('。')) {
            current.push(Segment::Plain(part.to_owned()));
            if part.trim_end().ends_with(['.', '。']) {
                sentences.push(std::mem::take(&mut current));
            }
        }
    }
    if !current.is_empty() {
        sentences.push(current);
    }
    sentences
}
