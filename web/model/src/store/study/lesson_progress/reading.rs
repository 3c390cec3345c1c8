//! The rule for a tick: a lesson or an excerpt is finished when each of its cards was shown and
//! each of its questions has an answer in an attempt, wherever the learner met them.
use super::{LessonProgress, LessonRecord};
use crate::store::base::catalogue::{CHALLENGES, CatalogueEntry};
use crate::store::study::part::{Part, PartCard};
use activity::Attempt;

/// How far the learner has come in a [`Part`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Reading {
    /// The one-based number of the furthest card that was reached without skipping a card or a
    /// question. It is 0 if the first card was never shown.
    pub card: usize,
    pub card_count: usize,
    pub is_finished: bool,
}

impl Reading {
    /// Returns whether the part is begun and not finished.
    pub(crate) fn is_under_way(self) -> bool {
        self.card > 0 && !self.is_finished
    }
}

impl LessonProgress {
    /// Returns how far the learner has come in a lesson or an excerpt.
    pub(crate) fn reading(&self, part: &Part) -> Reading {
        let card_count = part.cards.len();
        let (of_lesson, of_part) = (self.get(part.lesson()), self.get(&record_name(part)));
        if of_lesson.into_iter().chain(of_part).any(LessonRecord::is_finished) {
            return Reading { card: card_count, card_count, is_finished: true };
        }
        let furthest = |record: Option<&LessonRecord>| record.map_or(0, |it| it.furthest_card);
        let shown = self.shown_cards.get(part.lesson());
        let is_answered = |card: &PartCard| {
            self.is_answered(part.lesson(), card.name)
                || of_lesson.is_some_and(|record| record.answers.contains_key(card.name))
        };
        for (at, card) in part.cards.iter().enumerate() {
            let was_shown = shown.is_some_and(|names| names.contains(card.name))
                || card.index_in_lesson < furthest(of_lesson)
                || at < furthest(of_part);
            if !was_shown || card.has_question && !is_answered(card) {
                return Reading {
                    card: at + usize::from(was_shown),
                    card_count,
                    is_finished: false,
                };
            }
        }
        Reading { card: card_count, card_count, is_finished: true }
    }

    /// Returns whether a built-in lesson is finished, or a built-in challenge is solved.
    pub(crate) fn is_done(&self, entry: &CatalogueEntry) -> bool {
        if CHALLENGES.iter().any(|it| it.id == entry.id) {
            return self.get(entry.id).is_some_and(|record| record.fewest_inputs.is_some());
        }
        self.reading(&Part::whole(entry)).is_finished
    }

    /// Returns the index of the card at which to continue an unfinished part, unless that is the
    /// first one. It is never past a question that is open in `attempt`.
    pub(in crate::store) fn card_to_resume(
        &self,
        part: &Part,
        attempt: Option<&Attempt>,
    ) -> Option<usize> {
        let furthest = Some(self.reading(part)).filter(|it| it.is_under_way())?.card - 1;
        let open = part.first_open_question(attempt);
        Some(open.map_or(furthest, |open| open.min(furthest))).filter(|card| *card > 0)
    }

    /// Records that the card with this index was shown. A part that is then finished stays so, even
    /// if a later release gives it more cards.
    pub(in crate::store) fn record_card(&mut self, part: &Part, index: usize) {
        let shown = self.shown_cards.entry(part.lesson().to_owned()).or_default();
        shown.extend(part.cards.get(index).map(|card| card.name.to_owned()));
        if let Reading { card_count, is_finished: true, .. } = self.reading(part) {
            let record = self.records.entry(record_name(part)).or_default();
            (record.furthest_card, record.card_count) = (card_count, card_count);
        }
    }
}

/// Returns the ID under which a part has its [`LessonRecord`].
fn record_name(part: &Part) -> String {
    if part.step.cards.is_empty() {
        part.lesson().to_owned()
    } else {
        format!("excerpt-{}", part.step)
    }
}
