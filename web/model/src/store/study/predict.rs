//! Predict: stops a run before a node's decision, and asks the learner to make it.
//!
//! The run moves as usual. Afterwards, the steps that it has passed are searched for a question,
//! and the run returns to the position before the first one.
mod answers;
mod card;
mod practice;
#[cfg(test)]
mod tests;

pub use card::{QuestionCard, Reply};
pub use practice::{Pass, Practice};

use super::StudyState;
use crate::action::{Action, Direction, Predict, Time};
use crate::i18n::keys;
use crate::store::base::notice::Offer;
use crate::store::base::prefs::Depth;
use crate::store::run::RunState;
use crate::store::run::playback::Playback;
use crate::store::run::player::Player;
use crate::store::run::selection::Selection;
use crate::store::run::undo::Cursor;
use predict::{Kind, Kinds, Misconception, Question};
use timeline::{SEARCH_LIMIT, Stop};

/// The state of Predict that outlasts a run.
#[derive(Clone, Debug, PartialEq)]
pub struct PredictState {
    pub is_on: bool,
    /// The kinds of question to ask.
    pub kinds: Kinds,
    /// The topics of the questions that the learner has solved or revealed.
    known: Vec<Topic>,
    /// Every answer since the page was opened, oldest first.
    pub outcomes: Vec<Outcome>,
}

/// What a question tests: its kind, and the misconceptions that apply to it.
type Topic = (Kind, Vec<Misconception>);

/// An answered question.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    pub kind: Kind,
    /// The learner's answer, or the right one if it was revealed.
    pub answer: predict::Answer,
    /// Whether the learner gave a right answer.
    pub is_right: bool,
    pub is_revealed: bool,
    pub is_practice: bool,
}

impl PredictState {
    /// Creates the state from the `predict` option.
    pub(in crate::store) fn new(kinds: Option<Kinds>) -> Self {
        PredictState {
            is_on: kinds.is_some(),
            kinds: kinds.unwrap_or(Kinds::ALL),
            known: Vec::new(),
            outcomes: Vec::new(),
        }
    }

    fn wants(&self, question: &Question) -> bool {
        self.kinds.contains(question.kind) && !self.known.contains(&topic(question))
    }
}

impl Default for PredictState {
    fn default() -> Self {
        Self::new(None)
    }
}

fn topic(question: &Question) -> Topic {
    let applying = question.misconceptions.iter().map(|(it, _)| *it);
    (question.kind, applying.collect())
}

/// The state before an action that can move the run past a node's decision.
pub(in crate::store) enum Departure {
    /// Stepping or playback, which can pass several decisions.
    Playing(Cursor, Box<Playback>),
    /// A command. Predict asks only about its last step, and skips the preparatory steps of a
    /// command such as *Cause a rejection*.
    Acting(Cursor),
}

/// Asks the questions of a run or a practice set, and handles the learner's answers.
pub(in crate::store) struct Predictor<'a> {
    pub(in crate::store) player: Player<'a>,
    pub(in crate::store) selection: &'a mut Selection,
    pub(in crate::store) study: &'a mut StudyState,
}

impl Predictor<'_> {
    /// Intercepts an action that behaves differently while there is a question card, such as a
    /// step. Returns whether the action was handled.
    pub(in crate::store) fn take_on_card(&mut self, action: &Action) -> bool {
        if let Action::Study(study) = action {
            return self.take_card_control(study);
        }
        let is_clicker = matches!(action, Action::Time(Time::Clicker(_)));
        let is_practice = self.study.practice.is_some();
        let Some(card) = &self.study.question else {
            return is_practice && is_clicker;
        };
        let (is_open, has_left) =
            (card.reply.is_none(), self.study.has_left_question(self.player.run));
        match action {
            _ if has_left && is_clicker => self.return_to_question(),
            _ if has_left || is_clicker && self.player.panel.is_some() => return false,
            Action::Time(Time::Clicker(Direction::Next)) if !is_open => self.leave_question(),
            Action::Time(Time::Clicker(Direction::Next))
                if self.player.offers.study.has_show_of_hands =>
            {
                self.reply(Reply::Revealed);
            }
            Action::Time(Time::Step | Time::TogglePlay) if !is_open && !is_practice => {
                self.leave_question();
            }
            Action::Select(select) if is_open => return self.take_selection(select),
            _ if is_open && card::would_skip_question(action, is_practice) => self.ask_for_answer(),
            _ => return false,
        }
        true
    }

    /// Toggles Predict. If it is turned on while the run is paused, shows a notice with a button
    /// that runs to the next question.
    pub(in crate::store) fn toggle(&mut self) {
        self.study.question = None;
        self.study.predict.is_on ^= true;
        self.player.notices.remove(keys::PREDICT_TURNED_ON);
        if self.study.predict.is_on && !self.player.playback.is_playing() {
            let offer = Offer::new(keys::PREDICT_GO, Predict::SeekQuestion);
            self.player.notices.show_offer(keys::PREDICT_TURNED_ON, Vec::new(), offer);
        }
    }

    /// Runs to the next question, or shows a notice that none comes up without the user's input.
    pub(in crate::store) fn seek_question(&mut self) {
        self.player.notices.remove(keys::PREDICT_TURNED_ON);
        let (state, depth) = (&self.study.predict, self.player.depth);
        let mut ahead = self.player.run.timeline.clone();
        let end = ahead.len() + SEARCH_LIMIT;
        while ahead.position() < end && ahead.step() {
            if predict::questions(&ahead, depth).iter().any(|it| state.wants(it)) {
                let timeline = &mut self.player.run.timeline;
                while timeline.position() < ahead.position() && timeline.step() {}
                self.player.playback.pause();
                self.player.on_timeline_changed();
                let step = ahead.position();
                return self.ask_first_question(step..=step, None);
            }
        }
        self.player.notices.inform(keys::PREDICT_NONE_AHEAD, Vec::new());
    }

    /// Opens the question at which a link was shared. `skipped` is the number of earlier questions
    /// about the same step.
    pub(in crate::store) fn ask_linked_question(&mut self, skipped: usize) {
        if self.study.predict.is_on {
            self.ask_about_next_step(None);
        }
        let Some(card) = self.study.question.as_mut() else {
            return;
        };
        if (1..=card.later.len()).contains(&skipped) {
            let questions = card.later.split_off(skipped - 1);
            self.open_card(questions, None);
        }
    }

    /// Shows a notice that the open question must be answered first.
    fn ask_for_answer(&mut self) {
        self.player.notices.inform(keys::PREDICT_ANSWER_FIRST, Vec::new());
    }

    /// Returns the state before `action`, for `follow_run` to find the steps that the action
    /// passes. Returns `None` if Predict does not ask about this action.
    pub(in crate::store) fn departure(&self, action: &Action) -> Option<Departure> {
        let is_free_run = self.study.lesson.is_none() && self.study.practice.is_none();
        if !self.study.predict.is_on
            || !is_free_run
            || self.study.has_left_question(self.player.run)
        {
            return None;
        }
        let cursor = self.player.run.cursor();
        match action {
            Action::Time(
                Time::Elapsed(_)
                | Time::Step
                | Time::Clicker(Direction::Next)
                | Time::RunToStage { .. },
            ) => Some(Departure::Playing(cursor, Box::new(self.player.playback.clone()))),
            Action::Command(_) | Action::Client(_) => Some(Departure::Acting(cursor)),
            _ => None,
        }
    }

    /// Closes the question card if the run has left its position, and opens a new card if the
    /// action has passed a decision.
    pub(in crate::store) fn follow_run(&mut self, departure: Option<Departure>) {
        let (cursor, depth) = (self.player.run.cursor(), self.player.depth);
        let is_stale = |card: &mut QuestionCard| card.cursor != cursor && !card.is_kept;
        self.study.question.take_if(is_stale);
        // The two views ask different questions.
        let has_other_view = |card: &mut QuestionCard| card.depth != depth && card.reply.is_none();
        if let Some(card) = self.study.question.take_if(has_other_view) {
            self.ask_about_next_step(card.resumed);
            return;
        }
        let (first, playback) = match departure {
            Some(Departure::Playing(from, playback)) if from.branch == cursor.branch => {
                (from.position + 1, *playback)
            }
            Some(Departure::Acting(from)) if from != cursor => {
                (cursor.position, self.player.playback.clone())
            }
            _ => return,
        };
        self.ask_first_question(first..=cursor.position, Some(playback));
    }

    /// Opens the card for the step after the current position, if that has a question.
    pub(in crate::store) fn ask_about_next_step(&mut self, playback: Option<Playback>) {
        let step = self.player.run.position() + 1;
        if step <= self.player.run.timeline.len() {
            self.ask_first_question(step..=step, playback);
        }
    }

    /// Returns to the position before the first of the recorded `steps` that has a question, and
    /// opens its card.
    fn ask_first_question(
        &mut self,
        steps: std::ops::RangeInclusive<usize>,
        playback: Option<Playback>,
    ) {
        let depth = self.player.depth;
        let Some((step, questions)) =
            find_questions(self.player.run, steps, depth, &self.study.predict)
        else {
            return;
        };
        self.player.seek(step - 1);
        self.open_card(questions, playback.filter(Playback::is_playing_on));
    }
}

impl StudyState {
    /// Returns the card of the question, if the run is at its position.
    pub(crate) fn shown_question(&self, run: &RunState) -> Option<&QuestionCard> {
        self.question.as_ref().filter(|card| card.cursor == run.cursor())
    }

    /// Returns how many questions of the chosen kinds come before the shown question in the same
    /// step.
    pub(in crate::store) fn questions_before_shown(&self, run: &RunState) -> Option<usize> {
        let card = self.shown_question(run)?;
        let mut after = run.timeline.clone();
        after.step();
        let all = predict::questions(&after, card.depth).into_iter();
        let mut asked = all.filter(|it| self.predict.kinds.contains(it.kind));
        asked.position(|it| it == card.question)
    }

    /// Returns whether the run has moved away from a card to which the user can return.
    pub fn has_left_question(&self, run: &RunState) -> bool {
        self.question.is_some() && self.shown_question(run).is_none()
    }

    /// Returns whether Predict might still ask a question: it is on, the user has acted, and the
    /// cluster has not yet come to rest.
    pub(in crate::store) fn is_predicting(&self, run: &RunState, depth: Depth) -> bool {
        self.predict.is_on && run.undo_stack.has_commands() && !run.describe_step(depth).is_quiet()
    }
}

/// Returns the first of the recorded `steps` that has questions to ask, and those questions.
fn find_questions(
    run: &RunState,
    steps: std::ops::RangeInclusive<usize>,
    depth: Depth,
    state: &PredictState,
) -> Option<(usize, Vec<Question>)> {
    let mut copy = None;
    let mut events = steps.filter(|step| Stop::Event.matches(&run.timeline.summary_at(*step)));
    events.find_map(|step| {
        let timeline = copy.get_or_insert_with(|| run.timeline.clone());
        timeline.seek(step);
        let mut questions = predict::questions(timeline, depth);
        questions.retain(|question| state.wants(question));
        (!questions.is_empty()).then_some((step, questions))
    })
}
