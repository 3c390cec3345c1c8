//! Saves and restores the state of Predict: the toggle, the open question and the practice set.
use super::{SavedText, Work};
use crate::store::study::predict::Pass;
use activity::{PracticeLink, ResultLink};
use std::fmt::Write;

/// Appends the header lines.
pub(super) fn write(work: &Work, text: &mut String) {
    let predict = &work.study.predict;
    if predict.is_on {
        let _ = writeln!(text, "predict {}", predict.kinds);
    }
    if let Some(practice) = &work.study.practice {
        let _ = writeln!(text, "practice {}", practice.link);
        // The user starts a review or a retry from the result, so a reload returns to the result.
        let index = match practice.pass {
            Pass::First => practice.index,
            Pass::Review | Pass::Retry => practice.set.items.len(),
        };
        let _ = writeln!(text, "question {index}");
    }
    if let Some(card) = work.study.shown_question(work.run).filter(|it| it.reply.is_none()) {
        let _ = writeln!(text, "asking {}", card.typed);
    }
}

impl SavedText<'_> {
    /// Returns the saved practice set with its answers.
    pub(crate) fn practice(&self) -> Option<PracticeLink> {
        match ResultLink::parse(self.value("practice")?) {
            Ok(ResultLink::Practice(link)) => Some(link),
            _ => None,
        }
    }
}
