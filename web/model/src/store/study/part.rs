//! The cards that a learner works through in one piece: a whole lesson, or an excerpt of it.
use super::path::PathStep;
use crate::store::base::catalogue;
use activity::Attempt;

/// A lesson, or the cards that a step of a path selects from it.
pub(crate) struct Part<'a> {
    /// The ID of the lesson, and the ranges of an excerpt.
    pub(super) step: PathStep,
    pub(super) cards: Vec<PartCard<'a>>,
}

/// A card of a [`Part`].
pub(super) struct PartCard<'a> {
    pub name: &'a str,
    pub has_question: bool,
    pub index_in_lesson: usize,
}

impl<'a> Part<'a> {
    /// Selects `ranges` from the cards of the lesson `id`, which are given by their names and by
    /// whether they have a question. Without valid ranges, the part is the whole lesson.
    pub(super) fn new(id: &str, ranges: Vec<String>, all: &[(&'a str, bool)]) -> Self {
        let step = PathStep { target: id.to_owned(), cards: ranges };
        let names = Vec::from_iter(all.iter().map(|(name, _)| *name));
        let shown = step.shown_cards(id, &names).unwrap_or(vec![true; all.len()]);
        let cards = (0..all.len()).filter(|at| shown[*at]).map(|index_in_lesson| {
            let (name, has_question) = all[index_in_lesson];
            PartCard { name, has_question, index_in_lesson }
        });
        Part { step, cards: cards.collect() }
    }

    /// Returns the part of a built-in lesson that a step shows.
    pub(crate) fn of_step(step: &PathStep) -> Option<Self> {
        let entry = catalogue::lesson(&step.target)?;
        Some(Self::new(entry.id, step.cards.clone(), entry.cards))
    }

    /// Returns all cards of a built-in lesson or challenge.
    pub(crate) fn whole(entry: &catalogue::CatalogueEntry) -> Self {
        Self::new(entry.id, Vec::new(), entry.cards)
    }

    /// Returns the ID of the lesson.
    pub(super) fn lesson(&self) -> &str {
        &self.step.target
    }

    /// Returns the names of the cards that have a question.
    pub(crate) fn questions(&self) -> impl Iterator<Item = &'a str> {
        self.cards.iter().filter(|card| card.has_question).map(|card| card.name)
    }

    /// Returns the index of the first card whose question has no answer in `attempt`.
    pub(crate) fn first_open_question(&self, attempt: Option<&Attempt>) -> Option<usize> {
        let answer = |name| attempt?.answer(self.lesson(), name);
        self.cards.iter().position(|card| card.has_question && answer(card.name).is_none())
    }
}
