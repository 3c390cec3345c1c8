//! The attempt that a browser tab shows, and how it relates to the attempt that is stored.
//!
//! The stored attempt is the learner's own, and all tabs add to it. A tab can also show an
//! attempt that a second tab has since replaced. That is not modified, so that its link stays
//! valid, and a new answer goes to the stored attempt. An attempt from a result link is never
//! stored.
use crate::store::study::lesson_progress::LessonProgress;
use activity::{Attempt, Coursework, GivenAnswer};

/// The attempt that a lesson or a practice set on screen belongs to.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct OpenAttempt {
    pub attempt: Attempt,
    /// Whether the attempt is from a result link, so that it might be somebody else's.
    pub(crate) is_linked: bool,
    /// How often the progress had been reset when it last had this attempt.
    pub(super) resets: u64,
    /// The answers that were given in this tab and are not in the progress yet. It is `None` if
    /// there is nothing to store.
    unsaved: Option<Vec<GivenAnswer>>,
}

impl OpenAttempt {
    pub(in crate::store) fn new(attempt: Attempt) -> Self {
        Self { attempt, is_linked: false, resets: 0, unsaved: None }
    }

    /// Returns the stored attempt at `subject`, or else a new attempt with the number 1.
    pub(super) fn stored(subject: Coursework, progress: &LessonProgress) -> Self {
        let stored = progress.attempt(&subject).cloned();
        let attempt = stored.unwrap_or_else(|| Attempt::new(subject, 1));
        Self { resets: progress.resets(), ..Self::new(attempt) }
    }

    /// Switches to the stored attempt if a reset of `progress` has deleted this one. Returns
    /// whether it has.
    pub(in crate::store) fn drop_if_deleted(&mut self, progress: &LessonProgress) -> bool {
        let is_older = std::mem::replace(&mut self.resets, progress.resets()) < progress.resets();
        let is_deleted = is_older && !self.is_linked && !self.attempt.is_blank();
        if is_deleted {
            *self = Self::stored(self.attempt.subject.clone(), progress);
        }
        is_deleted
    }

    /// Records an answer, unless its question is already answered.
    pub(in crate::store) fn record(&mut self, answer: GivenAnswer) {
        if self.attempt.answer(&answer.lesson, &answer.card).is_none() {
            self.unsaved.get_or_insert_default().push(answer.clone());
            self.attempt.record(answer);
        }
    }

    /// Makes the next [`Self::reconcile`] treat all answers so far as given in this tab.
    pub(in crate::store) fn mark_unsaved(&mut self) {
        self.unsaved = Some(self.attempt.answers().to_vec());
    }

    /// Returns whether the attempt in `progress` is this one, possibly with more answers.
    pub(crate) fn is_stored(&self, progress: &LessonProgress) -> bool {
        let stored = progress.attempt(&self.attempt.subject);
        stored.is_some_and(|stored| stored.continues(&self.attempt))
    }

    /// Stores the new answers and the current card in `progress`, and adopts the answers from other
    /// browser tabs. Returns whether this attempt's answers or number have changed as a result.
    pub(in crate::store) fn reconcile(&mut self, progress: &mut LessonProgress) -> bool {
        let (shown, unsaved) = (&self.attempt, self.unsaved.take());
        let mut next = match progress.attempt(&shown.subject) {
            Some(stored) if shown.is_blank() || stored.continues(shown) => stored.clone(),
            _ if unsaved.is_none() => return false,
            Some(stored) if !shown.continues(stored) => stored.clone(),
            _ => shown.clone(),
        };
        for answer in unsaved.into_iter().flatten() {
            next.record(answer);
        }
        (next.step, next.card) = (shown.step, shown.card.clone());
        next.is_complete |= shown.is_complete && next.continues(shown);
        if next.continues(shown) {
            next.adopt_goals(shown);
        }
        progress.record_attempt(&next);
        let is_same = next.continues(shown) && shown.continues(&next);
        (self.attempt, self.resets) = (next, progress.resets());
        !is_same
    }

    /// Starts a new attempt with the next number, which follows the stored attempt. The number
    /// does not increase if neither this attempt nor the stored one has an answer.
    pub(in crate::store) fn start_again(&mut self, progress: &mut LessonProgress) {
        let subject = self.attempt.subject.clone();
        let stored = progress.attempt(&subject);
        let next_number =
            |it: &Attempt| it.number.saturating_add((!it.answers().is_empty()).into());
        let number = next_number(&self.attempt).max(stored.map_or(1, next_number));
        *self = Self::new(Attempt::new(subject, number));
        if number > 1 {
            progress.record_attempt(&self.attempt);
        }
    }
}
