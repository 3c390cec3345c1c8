//! Saves and restores the state of Predict: the toggle, the open question and the practice set.
use super::{SavedText, Work};
use crate::store::Store;
use crate::store::predict::PracticeLink;
use std::fmt::Write;

/// Appends the header lines.
pub(super) fn write(work: &Work, text: &mut String) {
    let predict = &work.study.predict;
    if predict.is_on {
        let _ = writeln!(text, "predict {}", predict.kinds);
    }
    if let Some(practice) = &work.run.practice {
        let _ = writeln!(text, "practice {}", practice.query());
        let _ = writeln!(text, "question {}", practice.index);
    }
    if let Some(card) = work.run.shown_question().filter(|it| it.reply.is_none()) {
        let _ = writeln!(text, "asking {}", card.typed);
    }
}

impl SavedText<'_> {
    /// Returns the saved practice set with its answers.
    pub(crate) fn practice(&self) -> Option<PracticeLink> {
        PracticeLink::from_query(self.value("practice")?)
    }
}

impl Store {
    /// Restores the toggle and the question of the run that has just been restored.
    pub(super) fn restore_question(&mut self, saved: &SavedText) {
        if let Some(kinds) = saved.number("predict") {
            (self.study.predict.is_on, self.study.predict.kinds) = (true, kinds);
        }
        let typed = saved.value("asking");
        match (&self.run.practice, saved.number::<usize>("question")) {
            (Some(practice), Some(index)) => {
                self.show_practice_item(index.min(practice.index));
            }
            _ if typed.is_some() => {
                self.ask_about_next_step(None);
            }
            _ => {}
        }
        if let Some((card, typed)) = self.run.card.as_mut().zip(typed) {
            typed.clone_into(&mut card.typed);
        }
    }
}
