//! Practice sets: one short run for each question, and a result at the end.
use super::{Predictor, Reply};
use crate::store::run::RunState;
use crate::store::run::setup::{Setup, Source};
use crate::store::study::attempt::{OpenAttempt, offer_to_start_again};
use activity::PracticeLink;
use predict::PracticeSet;
use std::rc::Rc;

/// The practice set that the run belongs to.
#[derive(Clone, Debug)]
pub struct Practice {
    pub set: Rc<PracticeSet>,
    /// The link to the set, with the answers so far.
    pub link: PracticeLink,
    /// The same answers, as the progress stores them.
    pub(crate) attempt: OpenAttempt,
    /// The index of the current question. It equals the number of questions once the result is
    /// shown.
    pub index: usize,
    pub pass: Pass,
}

/// Why a question of a practice set is on screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pass {
    /// The question is asked for the first time, and the answer counts towards the score.
    First,
    /// The learner has opened the question's feedback from the result card.
    Review,
    /// The learner tries the missed questions again, without a score.
    Retry,
}

impl Practice {
    /// Generates the set, and starts at its first unanswered question or else at its result.
    pub(in crate::store) fn new(link: PracticeLink, attempt: OpenAttempt) -> Self {
        Practice {
            set: Rc::new(link.to_set()),
            pass: Pass::First,
            index: link.answers.len(),
            attempt,
            link,
        }
    }

    /// Returns the run of the current question, before the deciding step. The result is shown
    /// beside the last question's run, after that step.
    pub(in crate::store) fn start_run(&self) -> Option<RunState> {
        let items = &self.set.items;
        let item = items.get(self.index).or(items.last())?;
        let mut setup = Setup::of_script(Source::Custom(item.script.clone()));
        let mut timeline = setup.start().ok()?;
        timeline.seek(item.step - usize::from(!self.is_finished()));
        let mut run = RunState::new(setup, timeline);
        run.user.has_moved = true;
        Some(run)
    }

    /// Copies the answers into the attempt.
    fn update_attempt(&mut self) {
        let current = self.link.to_attempt();
        for answer in current.answers() {
            self.attempt.record(answer.clone());
        }
        self.attempt.attempt.is_complete = current.is_complete;
    }

    /// Returns the indexes of the questions that were answered wrongly or revealed.
    pub fn missed(&self) -> Vec<usize> {
        let answered = self.set.items.iter().zip(&self.link.answers).enumerate();
        let missed = answered
            .filter(|(_, (item, given))| !given.is_some_and(|it| item.question.is_right(it)));
        missed.map(|(index, _)| index).collect()
    }

    pub fn is_finished(&self) -> bool {
        self.index == self.set.items.len()
    }
}

impl Predictor<'_> {
    /// Copies the answers of the set into its attempt and, except in a presentation, into the
    /// progress. Returns whether the stored attempt had different answers, which are now shown
    /// instead.
    pub(in crate::store) fn update_attempt(&mut self) -> bool {
        let Some(practice) = self.study.practice.as_mut().filter(|it| !it.attempt.is_linked) else {
            return false;
        };
        practice.update_attempt();
        let progress = &mut self.study.lesson_progress;
        if !self.player.offers.study.records_attempts || !practice.attempt.reconcile(progress) {
            return false;
        }
        practice.link.restore(&practice.attempt.attempt);
        let index = practice.index.min(practice.link.answers.len());
        self.show_practice_item(index);
        true
    }

    /// Begins the next attempt at the set.
    pub(in crate::store) fn start_again(&mut self) {
        if let Some(practice) = &mut self.study.practice {
            practice.attempt.start_again(&mut self.study.lesson_progress);
            self.show_new_attempt();
        }
    }

    /// Shows the first question after the set's attempt was replaced.
    pub(in crate::store) fn show_new_attempt(&mut self) {
        if let Some(practice) = &mut self.study.practice {
            practice.link.restore(&practice.attempt.attempt);
            self.show_practice_item(0);
        }
    }

    /// Continues the stored attempt at the set that has just been opened, if there is one.
    pub(in crate::store) fn resume_practice(&mut self) {
        let is_resumed = self.update_attempt();
        let Some(practice) = &self.study.practice else {
            return;
        };
        let (answered, is_complete) = (practice.link.answers.len(), practice.link.is_complete());
        if is_resumed && answered > 0 {
            self.show_practice_item(answered);
            if !is_complete {
                offer_to_start_again(self.player.notices, answered + 1);
            }
        }
    }

    /// Shows the feedback on a question of a finished set.
    pub(in crate::store) fn review(&mut self, index: usize) {
        if self.study.practice.as_ref().is_some_and(|it| index < it.link.answers.len()) {
            self.show_item(index, Pass::Review);
        }
    }

    /// Repeats the first missed question at or after the index `start`, or else shows the result.
    pub(in crate::store) fn retry_from(&mut self, start: usize) {
        let Some(practice) = self.study.practice.as_ref().filter(|it| it.link.is_complete()) else {
            return;
        };
        match practice.missed().into_iter().find(|index| *index >= start) {
            Some(index) => self.show_item(index, Pass::Retry),
            None => self.show_practice_item(practice.set.items.len()),
        }
    }

    /// Shows the question with this index, or the result after the last one.
    pub(in crate::store) fn show_practice_item(&mut self, index: usize) {
        self.show_item(index, Pass::First);
    }

    fn show_item(&mut self, index: usize, pass: Pass) {
        let Some(practice) = self.study.practice.clone() else {
            return;
        };
        let practice = Practice { index, pass, ..practice };
        let Some(mut run) = practice.start_run() else {
            return;
        };
        // Undo and the list of saved runs treat the whole set as one run.
        run.save_state = self.player.run.save_state.clone();
        *self.player.run = run;
        (self.study.practice, self.study.question) = (Some(practice), None);
        self.player.playback.pause();
        self.player.show_position();
        self.show_practice_card();
    }

    pub(in crate::store) fn show_practice_card(&mut self) {
        *self.player.panel = None;
        self.player.playback.seek_target = Some(self.player.run.position());
        let Some(practice) = self.study.practice.clone() else {
            return;
        };
        if let Some(item) = practice.set.items.get(practice.index) {
            self.open_card(vec![item.question.clone()], None);
        }
        let recorded = practice.link.answers.get(practice.index);
        if let Some(answer) = recorded.filter(|_| practice.pass != Pass::Retry) {
            self.show_feedback(answer.map_or(Reply::Revealed, Reply::Given));
        }
    }
}
