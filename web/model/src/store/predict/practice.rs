//! Practice sets: one short run for each question, and a result at the end.
use super::Reply;
use crate::store::attempt::OpenAttempt;
use crate::store::setup::{Setup, Source};
use crate::store::{RunState, Store};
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
    /// The index of the current question. It equals their number once the result is shown.
    pub index: usize,
}

impl Practice {
    pub fn is_finished(&self) -> bool {
        self.index == self.set.items.len()
    }
}

impl Store {
    /// Replaces the run with a practice set, at its first open question or else at its result.
    pub(in crate::store) fn open_practice(&mut self, link: PracticeLink) {
        let practice = Practice {
            set: Rc::new(PracticeSet::new(link.seed, link.kinds)),
            index: link.answers.len(),
            attempt: self.open_given_attempt(link.to_attempt()),
            link,
        };
        if let Some(run) = self.run.for_practice(practice) {
            self.switch_run(run);
            self.show_practice_card();
        }
    }

    /// Continues the stored attempt at the set that has just been opened, if there is one.
    pub(in crate::store) fn resume_practice(&mut self) {
        if self.run.practice.is_none() {
            return;
        }
        let is_resumed = self.update_attempt();
        let Some(practice) = &self.run.practice else {
            return;
        };
        let (answered, is_complete) = (practice.link.answers.len(), practice.link.is_complete());
        if practice.attempt.is_stored(&self.study.lesson_progress) {
            self.continue_saved_practice();
        }
        if is_resumed && answered > 0 {
            self.show_practice_item(answered);
            if !is_complete {
                self.offer_to_start_again(answered + 1);
            }
        }
    }

    /// Shows the question with this index, or the result after the last one.
    pub(in crate::store) fn show_practice_item(&mut self, index: usize) -> bool {
        let practice = self.run.practice.clone();
        let run = practice.and_then(|it| self.run.for_practice(Practice { index, ..it }));
        let Some(mut run) = run else {
            return false;
        };
        // The whole set is one run for undo and among the saved runs.
        run.save_state = self.run.save_state.clone();
        self.run = run;
        self.playback.pause();
        self.player().show_position();
        self.show_practice_card();
        true
    }

    fn show_practice_card(&mut self) {
        self.view.panel = None;
        self.playback.seek_target = Some(self.position());
        let Some(practice) = self.run.practice.clone() else {
            return;
        };
        if let Some(item) = practice.set.items.get(practice.index) {
            self.open_card(vec![item.question.clone()], None);
        }
        if let Some(answer) = practice.link.answers.get(practice.index) {
            self.show_feedback(answer.map_or(Reply::Revealed, Reply::Given));
        }
    }
}

impl RunState {
    /// Returns the run of a set's current question, before the deciding step. The result is shown
    /// beside the last question's run, after that step.
    fn for_practice(&self, practice: Practice) -> Option<RunState> {
        let items = &practice.set.items;
        let item = items.get(practice.index).or(items.last())?;
        let mut setup = Setup {
            source: Source::Custom(item.script.clone()),
            uses_script_seed: true,
            ..self.setup.clone()
        };
        let mut timeline = setup.start().ok()?;
        timeline.seek(item.step - usize::from(!practice.is_finished()));
        let mut run = RunState::new(setup, timeline);
        run.has_user_moved = true;
        run.practice = Some(practice);
        Some(run)
    }
}
