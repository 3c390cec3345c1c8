//! The state of the open lesson: the current card, the answers, and whether the goal is reached.
//!
//! The lesson's run is its script up to the goal. Each card is anchored to a position in that run.
mod answers;
mod call;
mod cards;
mod lifecycle;
mod load;
mod picture;
mod record;
mod subjects;
#[cfg(test)]
mod tests;
mod tools;
mod verdict;

pub(crate) use call::CardCall;
pub(crate) use subjects::{focused_entry, takes_nodes};
pub use tools::Tool;
pub(crate) use verdict::Verdict;

use super::StudyState;
use super::attempt::OpenAttempt;
use super::path::{PathPosition, PathStep};
use crate::i18n::{Locale, keys};
use crate::store::base::catalogue;
use crate::store::base::pending::PendingStart;
use crate::store::base::prefs::Prefs;
use crate::store::run::player::Player;
use crate::store::run::selection::Selection;
use crate::store::run::task::Task;
use activity::GivenAnswer;
use activity::lecture::Slide;
use course::challenge::count_actions;
use course::legacy_names;
use course::lesson::{self, Card, CardAnchor, GOAL, Kind, LEAVES_OUT, Text};
use litemap::LiteMap;
pub(crate) use picture::details_in_lesson;
use script::{self, AnswerKind, InspectorCue, Question};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;
use subjects::{CardSubject, Cues};
use timeline::{Inputs, Timeline};

/// Borrows the parts of the store that are needed to open a lesson and move between its cards.
pub(in crate::store) struct Lessons<'a> {
    pub(in crate::store) player: Player<'a>,
    pub(in crate::store) study: &'a mut StudyState,
    pub(in crate::store) selection: &'a mut Selection,
    /// Mutable because a card can select a tab.
    pub(in crate::store) prefs: &'a mut Prefs,
    pub(in crate::store) pending: &'a mut Option<PendingStart>,
}

/// The source files of a lesson or challenge.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonFiles {
    /// The name of the lesson's directory. If it is empty, an ID is derived when the lesson opens.
    pub id: String,
    pub kind: Kind,
    pub script: String,
    /// The language tag and the Markdown source of each translation.
    pub texts: Vec<(String, String)>,
    /// Whether the lesson is built in, which means that other translations can be fetched.
    pub is_built_in: bool,
}

/// An open lesson, exam or challenge.
#[derive(Clone, Debug)]
pub struct Lesson {
    /// The name of the lesson's directory, or an ID from [`activity::lesson_id`].
    pub id: String,
    pub kind: Kind,
    /// The number of inputs in the worked solution, not counting the passing of time.
    pub solution_inputs: usize,
    /// The controls that the worked solution needs.
    pub tools: Vec<Tool>,
    /// The parsed texts by language tag.
    texts: LiteMap<String, Rc<Text>>,
    /// The diagram settings of every card, including the cards that an excerpt leaves out.
    cues: Vec<Cues>,
    /// The subject of each card in `cues`, by language tag.
    subjects: LiteMap<String, Rc<[CardSubject]>>,
    /// The names of the buttons in a node's action bar that the worked solution uses.
    pub(crate) node_buttons: Vec<&'static str>,
    /// The source files if the lesson is not built in. They are saved to survive a reload.
    pub custom_files: Option<Rc<LessonFiles>>,
    /// The language tag of the last translation that was requested. It is cleared once the current
    /// language is available.
    requested_tag: Option<&'static str>,
    /// The name and position of each card, in order. Never empty.
    pub anchors: Vec<CardAnchor>,
    /// The path step that opened this lesson, if any.
    pub path_position: Option<PathPosition>,
    /// Whether the path step selects only some of the lesson's cards.
    pub is_excerpt: bool,
    /// The tabs, calls and fields that the script selects.
    inspector_cues: Vec<InspectorCue>,
    /// Whether the tabs are under the diagram of the current card.
    pub shows_tabs: bool,
    /// The call that the current card or its link names.
    pub(crate) call: Option<CardCall>,
    questions: Vec<Question>,
    /// The branch that the cards are anchored to.
    pub(super) branch: Arc<str>,
    /// The inputs on that branch.
    inputs: Inputs,
    /// The complete script, including the worked solution.
    pub(in crate::store) solved_script: String,
    /// The index of the current card.
    pub card_index: usize,
    /// The place that was last recorded in the progress.
    recorded_place: Option<record::Place>,
    /// The index of the card to show once playback reaches its position.
    pub pending_card: Option<usize>,
    /// Whether the diagram shows the outcome of the current question instead of the state at which
    /// the question was asked.
    shows_outcome: bool,
    /// The attempt at the lesson or its path. A challenge on its own has none.
    pub(crate) attempt: Option<OpenAttempt>,
    /// The grade of the challenge's run, if that is from a result link.
    pub(crate) verdict: Option<Verdict>,
    /// The learner's answers by card name.
    given_answers: BTreeMap<String, String>,
    /// The nodes selected so far for a question that takes a set, in ascending order.
    pub picked_nodes: Vec<u64>,
    /// Whether an answer has to be confirmed, because a host page records it.
    confirms_answers: bool,
    /// The text in the answer field, or the chosen option, which has not been submitted yet.
    pub typed_answer: String,
    /// The names of the cards whose answer was revealed instead of given by the learner.
    pub revealed_answers: BTreeSet<String>,
    /// The number of hints that have been revealed.
    pub hints_shown: usize,
    pub task: Task,
    /// The errors that `raftglass check` would report; `advice` has its warnings. Only the author
    /// sees them, after dragging the lesson's files into the app.
    pub problems: Vec<String>,
    pub advice: Vec<String>,
    /// The seed from the URL, if the challenge rejected it because the worked solution fails with
    /// it.
    pub unusable_seed: Option<u64>,
}

/// A recorded answer to the question on a card.
pub struct Answer<'a> {
    /// The name of the card.
    pub card: &'a str,
    pub given: &'a str,
    pub is_right: bool,
}

impl Lesson {
    /// Returns whether a saved timeline contains the branch and the inputs that the cards are
    /// anchored to. It does unless the lesson has changed since the timeline was saved.
    pub(in crate::store) fn has_cards_on(&self, saved: &Timeline) -> bool {
        let mut branches = saved.branches().iter();
        let switched = branches.position(|branch| branch.name == self.branch);
        let switched = switched.and_then(|index| saved.on_branch(index));
        let saved = switched.as_ref().unwrap_or(saved);
        *saved.branch_name() == self.branch
            && saved.inputs().common_prefix(&self.inputs) == self.inputs.len()
    }

    pub fn card_count(&self) -> usize {
        self.anchors.len()
    }

    /// Returns the name and position of the current card.
    pub fn anchor(&self) -> &CardAnchor {
        &self.anchors[self.card_index.min(self.anchors.len() - 1)]
    }

    /// Returns a card as a slide. Returns `None` for a custom lesson, because a lecture's link can
    /// name only the cards of built-in lessons.
    pub(crate) fn slide(&self, index: usize) -> Option<Slide> {
        let name = self.anchors.get(index)?.name.clone();
        self.custom_files.is_none().then(|| Slide::Card { lesson: self.id.clone(), name })
    }

    /// Returns the index of the card with this name or former name.
    pub fn find_card(&self, name: &str) -> Option<usize> {
        let named = |name| self.anchors.iter().position(|anchor| anchor.name == name);
        named(name).or_else(|| named(legacy_names::card(&self.id, name)?))
    }

    /// Keeps only the cards that a path step shows, and marks the lesson as an excerpt if the step
    /// lists cards. An invalid list keeps all cards; the error was reported when the path opened.
    fn retain_cards(&mut self, step: &PathStep) {
        let names = Vec::from_iter(self.anchors.iter().map(|anchor| anchor.name.as_str()));
        if let Ok(shown) = step.shown_cards(&self.id, &names) {
            let mut shown = shown.into_iter();
            self.anchors.retain(|_| shown.next() == Some(true));
            self.is_excerpt = !step.cards.is_empty();
        }
        // The summary must not show the result of cards that are left out.
        if let [.., previous, summary] = &mut self.anchors[..]
            && summary.name == LEAVES_OUT
            && let Some(cues) = self.cues.last_mut()
        {
            summary.position = previous.position;
            cues.anchor.position = previous.position;
        }
    }

    /// Returns all answers so far, including revealed ones.
    pub fn answers(&self) -> impl Iterator<Item = Answer<'_>> {
        self.given_answers.iter().map(|(name, given)| {
            let question = self.question_on(name);
            let is_right = question.is_some_and(|question| question.is_right(given));
            Answer { card: name, given, is_right }
        })
    }

    /// Returns the names of the cards that have a question.
    pub(crate) fn question_names(&self) -> impl Iterator<Item = &str> {
        let names = self.anchors.iter().map(|anchor| anchor.name.as_str());
        names.filter(|name| self.question_on(name).is_some())
    }

    /// Replaces the answers with those of an attempt that belong to this lesson.
    pub(super) fn restore_answers(&mut self, answers: &[GivenAnswer]) {
        self.given_answers.clear();
        self.revealed_answers.clear();
        for answer in answers.iter().filter(|answer| answer.lesson == self.id) {
            let question = self.question_on(&answer.card);
            let Some(right) = question.and_then(Question::right_answer) else {
                continue;
            };
            if answer.given.is_none() {
                self.revealed_answers.insert(answer.card.clone());
            }
            let given = answer.given.clone().unwrap_or(right);
            self.given_answers.insert(answer.card.clone(), given);
        }
    }

    /// Returns the lesson's text in `locale`. Falls back to English, then to any language.
    pub fn text(&self, locale: Locale) -> Option<&Rc<Text>> {
        in_language(&self.texts, locale)
    }

    fn add_text(&mut self, tag: String, text: Rc<Text>) {
        self.subjects.insert(tag.clone(), subjects::read(&self.cues, &text).into());
        self.texts.insert(tag, text);
    }

    /// Returns the text of the current card.
    pub fn card(&self, locale: Locale) -> Option<&Card> {
        self.text(locale)?.card(&self.anchor().name)
    }

    /// Returns the question on the current card, if it has one.
    pub fn question(&self) -> Option<&Question> {
        self.question_on(&self.anchor().name)
    }

    /// Returns the question on the card with this name, if it has one.
    pub(super) fn question_on(&self, card: &str) -> Option<&Question> {
        self.questions.iter().find(|question| *question.id == *card)
    }

    /// Returns whether the answer to the current question was revealed instead of given.
    pub(crate) fn is_answer_revealed(&self) -> bool {
        self.revealed_answers.contains(&self.anchor().name)
    }

    /// Returns the titles of the cards after the current one.
    pub(crate) fn upcoming_titles(&self, locale: Locale) -> impl Iterator<Item = String> {
        let text = self.text(locale).cloned();
        let next = self.anchors[self.card_index + 1..].iter();
        next.filter_map(move |anchor| Some(text.as_ref()?.card(&anchor.name)?.title.clone()))
    }

    /// Returns the answer that is recorded for the current question.
    pub(crate) fn given_answer(&self) -> Option<&str> {
        self.given_answers.get(&self.anchor().name).map(String::as_str)
    }

    /// Counts the inputs between the current card's position and the current position, not counting
    /// the passing of time.
    pub(crate) fn inputs_used(&self, timeline: &Timeline) -> usize {
        count_actions(timeline, self.anchor().position, timeline.position())
    }

    /// Returns whether the current card is the task that the learner must solve.
    pub fn is_on_goal_card(&self) -> bool {
        self.anchor().name == GOAL
    }

    /// Returns whether the current question is unanswered and expects a click on a node.
    pub(crate) fn asks_for_node(&self) -> bool {
        self.has_open_question() && self.question().is_some_and(takes_nodes)
    }

    /// Returns whether the current question is unanswered and expects a click on an index.
    pub(crate) fn asks_for_index(&self) -> bool {
        let is_index = |question: &Question| question.kind == AnswerKind::Index;
        self.has_open_question() && self.question().is_some_and(is_index)
    }

    /// Returns whether the current card has an unanswered question.
    pub(crate) fn has_open_question(&self) -> bool {
        self.question().is_some() && self.given_answer().is_none()
    }

    /// Returns whether the current card has an unanswered question, or a goal that is not reached
    /// and whose solution has not been shown.
    pub(crate) fn is_unsolved(&self) -> bool {
        let has_open_goal = self.task.result.is_none() && !self.task.solution_shown;
        self.has_open_question() || self.is_on_goal_card() && has_open_goal
    }

    /// Returns whether this is a challenge outside a path whose result a host page records as a
    /// score.
    pub(crate) fn is_graded_challenge(&self) -> bool {
        self.confirms_answers && self.kind == Kind::Challenge && self.path_position.is_none()
    }

    /// Returns whether showing the solution would fix the learner's score at 0.
    pub(in crate::store) fn has_score_at_stake(&self) -> bool {
        self.is_graded_challenge() && self.is_on_goal_card() && self.is_unsolved()
    }

    /// Returns the selected nodes or the typed answer, which have not been submitted yet.
    fn prepared_answer(&self) -> Option<String> {
        match &self.picked_nodes[..] {
            [] => Some(self.typed_answer.clone()).filter(|it| !it.trim().is_empty()),
            nodes => Some(script::format_node_set(nodes)),
        }
    }

    pub(crate) fn is_on_last_card(&self) -> bool {
        self.card_index + 1 == self.anchors.len()
    }

    /// Records an answer, unless the named card has no question.
    pub(crate) fn record_answer(&mut self, name: &str, given: &str) {
        if self.question_on(name).is_some() {
            self.given_answers.insert(name.to_owned(), given.to_owned());
        }
    }

    /// Returns the ID of the next numbered lesson. Returns `None` if this lesson is a path step.
    pub(crate) fn next_lesson_id(&self) -> Option<&'static str> {
        catalogue::next(&self.id).filter(|_| self.path_position.is_none())
    }

    /// Describes what is still needed to reach the goal. Returns `None` unless the goal card is
    /// shown.
    pub(crate) fn describe_unmet_goal(
        &self,
        timeline: &Timeline,
        locale: Locale,
    ) -> Option<String> {
        if !self.is_on_goal_card() {
            return None;
        }
        let goal = self.task.goal.as_ref()?;
        let card = self.card(locale)?;
        if lesson::describes_absent_leader(goal, card, timeline) {
            return Some(locale.get(keys::LESSON_NO_LEADER).into_owned());
        }
        lesson::unmet_condition_text(goal, card, timeline)
    }
}

/// Returns the value for `locale`. Falls back to English, then to any language.
fn in_language<T>(by_tag: &LiteMap<String, T>, locale: Locale) -> Option<&T> {
    let own = by_tag.get(locale.tag());
    own.or_else(|| by_tag.get(Locale::EN.tag())).or_else(|| by_tag.values().next())
}
