//! The current lesson: which card is shown, what was answered, whether the goal is reached. Its run is the script up to the goal, and cards
//! are positions in it.
mod cards;
mod study;
#[cfg(test)]
mod tests;
pub use study::StudyState;

use super::catalogue;
use super::path::Plan;
use crate::i18n::Locale;
use course::challenge::count_actions;
use course::earlier;
use course::lesson::{self, Card, GOAL, Kind, Place, Text};
use script::{self, AnswerKind, Ask, Datum, Goal};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;
use timeline::{Inputs, Timeline};

/// The fetched files of a lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct Files {
    /// The name of its folder.
    pub id: String,
    pub kind: Kind,
    pub script: String,
    /// By the tag of their language.
    pub texts: Vec<(String, String)>,
    /// Whether it is a lesson of this build, whose other languages can be fetched.
    pub is_built_in: bool,
}

#[derive(Clone, Debug)]
pub struct Lesson {
    /// The name of its folder.
    pub id: String,
    pub kind: Kind,
    /// Inputs of the worked solution, not counting the passing of time.
    pub par: usize,
    texts: BTreeMap<String, Rc<Text>>,
    /// Its files, if they do not come with the page.
    pub own_files: Option<Rc<Files>>,
    /// The language that was asked for, until the page has one whose texts are there.
    translation: Option<&'static str>,
    /// The cards in order; never empty.
    pub places: Vec<Place>,
    /// The step of a path that it is.
    pub plan: Option<Plan>,
    /// Whether the step has only some of its cards.
    pub is_part: bool,
    asks: Vec<Ask>,
    goal: Option<Goal>,
    /// The branch of the cards, and its inputs.
    line: Arc<str>,
    inputs: Inputs,
    /// The script including the solution.
    solved_script: String,
    /// The index of the shown card.
    pub at: usize,
    /// The next card, while the picture moves to its position.
    pub next_card: Option<usize>,
    /// Answers by question.
    given: BTreeMap<String, String>,
    /// Questions whose answer was shown, not given.
    pub shown_answers: BTreeSet<String>,
    /// Number of hints shown.
    pub hints: usize,
    pub reached: Option<Reached>,
    /// Whether the solution was played before the goal was reached; then the result does not count.
    pub solution_shown: bool,
    /// The command of an input that the challenge forbids.
    pub forbidden: Option<String>,
}

/// The result at the goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reached {
    /// Inputs used, not counting the passing of time.
    pub inputs: usize,
    /// The result of a challenge as the fragment of an address; `None` for a lesson, or if the run is too long.
    pub link: Option<String>,
}

impl Lesson {
    pub fn count(&self) -> usize {
        self.places.len()
    }

    /// The shown card's name and position.
    pub fn place(&self) -> &Place {
        &self.places[self.at.min(self.places.len() - 1)]
    }

    /// Its index by its name, or by an earlier one.
    pub fn card_named(&self, name: &str) -> Option<usize> {
        let named = |name| self.places.iter().position(|place| place.name == name);
        named(name).or_else(|| named(earlier::card(&self.id, name)?))
    }

    /// Keeps the cards of these ranges: `start..committed`.
    ///
    /// # Errors
    /// The name of a card that does not exist.
    fn keep(&mut self, ranges: &[String]) -> Result<(), String> {
        let mut kept = BTreeSet::new();
        for range in ranges {
            let (first, last) = range.split_once("..").unwrap_or((range, range));
            let find = |name: &str, end| match name {
                "" => Ok(end),
                _ => self.card_named(name).ok_or_else(|| name.to_owned()),
            };
            kept.extend(find(first, 0)?..=find(last, self.places.len() - 1)?);
        }
        self.is_part = !kept.is_empty();
        if self.is_part {
            let places = kept.into_iter().map(|at| self.places[at].clone());
            self.places = places.collect();
        }
        Ok(())
    }

    /// Every answer: the name of its card, the answer, whether it is right.
    pub fn answers(&self) -> impl Iterator<Item = (&str, &str, bool)> {
        self.given.iter().map(|(name, given)| {
            let ask = self.asks.iter().find(|ask| *ask.id == **name);
            let right = ask.is_some_and(|ask| ask.is_right(given));
            (name.as_str(), given.as_str(), right)
        })
    }

    /// Whether the learner answered a question, and rightly.
    pub fn answered_right(&self, name: &str) -> bool {
        let is_right = |(of, _, right): (&str, &str, bool)| of == name && right;
        !self.shown_answers.contains(name) && self.answers().any(is_right)
    }

    /// The texts of the lesson in a language, or else in English.
    pub fn text(&self, locale: Locale) -> Option<&Rc<Text>> {
        let own = self.texts.get(locale.tag());
        own.or_else(|| self.texts.get(Locale::EN.tag()))
            .or_else(|| self.texts.values().next())
    }

    /// The text of the shown card.
    pub fn card(&self, locale: Locale) -> Option<&Card> {
        self.text(locale)?.card(&self.place().name)
    }

    /// The question of the shown card.
    pub fn ask(&self) -> Option<&Ask> {
        let name = &self.place().name;
        self.asks.iter().find(|ask| *ask.id == **name)
    }

    /// The right answer to the question of the card, as a learner gives it.
    pub fn right_answer(&self) -> Option<String> {
        Some(match self.ask()?.right.as_ref()? {
            Datum::Truth(truth) => if *truth { "yes" } else { "no" }.to_owned(),
            Datum::Text(text) => text.to_string(),
            other => other.to_string(),
        })
    }

    /// Whether the answer of the card was shown, not given.
    pub fn was_shown(&self) -> bool {
        self.shown_answers.contains(&self.place().name)
    }

    /// The titles of the cards after the shown one.
    pub fn next_titles(&self, locale: Locale) -> impl Iterator<Item = String> {
        let text = self.text(locale).cloned();
        let next = self.places[self.at + 1..].iter();
        next.filter_map(move |place| Some(text.as_ref()?.card(&place.name)?.title.clone()))
    }

    /// The answer to the question of the card.
    pub fn given(&self) -> Option<&str> {
        self.given.get(&self.place().name).map(String::as_str)
    }

    /// Inputs since the goal's card up to the current position, not counting the passing of time.
    pub fn inputs_used(&self, timeline: &Timeline) -> usize {
        count_actions(timeline, self.place().position, timeline.position())
    }

    pub fn is_goal(&self) -> bool {
        self.place().name == GOAL
    }

    /// Whether it is about the Progress of followers.
    pub fn is_about_beliefs(&self) -> bool {
        let mut looks = self.places.iter().filter_map(|place| place.look);
        looks.any(|look| look.follower.is_some())
    }

    /// Whether the open question expects a click on a node.
    pub fn asks_for_node(&self) -> bool {
        self.is_open() && self.ask().is_some_and(|ask| ask.kind == AnswerKind::Node)
    }

    /// Whether the card has an unanswered question.
    pub fn is_open(&self) -> bool {
        self.ask().is_some() && self.given().is_none()
    }

    pub fn is_last(&self) -> bool {
        self.at + 1 == self.places.len()
    }

    /// Stores the answer to the question of a card. Returns whether it is right; `None` if there is no such question.
    pub fn take_answer(&mut self, name: &str, given: &str) -> Option<bool> {
        let ask = self.asks.iter().find(|ask| *ask.id == *name)?;
        let right = ask.is_right(given);
        self.given.insert(name.to_owned(), given.to_owned());
        Some(right)
    }

    /// The next lesson by number, unless it is a step of a path.
    pub fn after(&self) -> Option<&'static str> {
        catalogue::next(&self.id).filter(|_| self.plan.is_none())
    }

    /// What is missing to reach the goal.
    pub fn missing(&self, timeline: &Timeline, locale: Locale) -> Option<String> {
        let goal = self.goal.as_ref().filter(|_| self.is_goal())?;
        lesson::missing(goal, self.card(locale)?, timeline)
    }
}
