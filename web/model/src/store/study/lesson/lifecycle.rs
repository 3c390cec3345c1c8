//! Begins, resumes, restarts and leaves a lesson, an exam or a challenge.
use super::{Lesson, Lessons};
use crate::action::Study;
use crate::i18n::keys;
use crate::store::base::notice::Offer;
use crate::store::study::attempt::{OpenAttempt, offer_to_start_again, reject_state};
use activity::{ChallengeRun, ResultLink};
use course::lesson::GOAL;
use timeline::Timeline;

impl Lessons<'_> {
    /// Shows the first card of a lesson whose run has just been opened.
    pub(in crate::store) fn begin(&mut self, mut lesson: Lesson) {
        self.player.run.user.has_moved = true;
        let (path_position, step) = self.study.path_step_for(&lesson.id).unzip();
        lesson.path_position = path_position;
        lesson.confirms_answers = self.player.offers.study.is_graded_by_host;
        if let Some(step) = step {
            lesson.retain_cards(&step);
        }
        self.study.lesson = Some(lesson);
        self.show_card(0);
    }

    /// Continues the open lesson at the card that an earlier visit has reached, if any, and shows a
    /// notice with a button that goes to the first card.
    pub(in crate::store) fn resume(&mut self) {
        let study = &*self.study;
        let card = study.lesson.as_ref().and_then(|lesson| {
            study.lesson_progress.card_to_resume(&lesson.part(), study.current_attempt())
        });
        if let Some(card) = card {
            self.show_card(card);
            offer_to_start_again(self.player.notices, card + 1);
        }
    }

    /// Resumes the challenge that has just started from a host page's `state`: shows the goal card,
    /// and returns the saved run, which the caller must replay. Shows a notice and returns `None`
    /// if the state does not belong to this challenge.
    #[must_use]
    pub(in crate::store) fn resume_challenge(&mut self, state: ResultLink) -> Option<Timeline> {
        let run = self.take_challenge_state(state);
        if run.is_none() {
            reject_state(self.player.notices);
        }
        run
    }

    /// Works like [`Self::resume_challenge`], but shows no notice.
    pub(in crate::store) fn take_challenge_state(&mut self, state: ResultLink) -> Option<Timeline> {
        let ResultLink::Challenge(ChallengeRun { id, link, is_shown }) = state else {
            return None;
        };
        let is_named = |it: &&mut Lesson| id == it.id || id.is_empty() && it.custom_files.is_some();
        let lesson = self.study.lesson.as_mut().filter(is_named)?;
        let mut timeline = course::lesson::run(&link.script).ok()?.timeline;
        if timeline.origin() != self.player.run.timeline.origin() {
            return None;
        }
        lesson.task.solution_shown = is_shown;
        let goal = lesson.find_card(GOAL).unwrap_or(0);
        self.show_card(goal);
        timeline.seek(link.position.unwrap_or(usize::MAX));
        Some(timeline)
    }

    /// Begins the next attempt, at the first card. On an unfinished path, keeps the answers and
    /// only returns to the first card of the current lesson. Returns the path if the caller must
    /// open its first step.
    #[must_use]
    pub(in crate::store) fn start_again(&mut self) -> Option<String> {
        let study = &mut *self.study;
        let lesson = study.lesson.as_mut()?;
        let path = lesson.path_position.clone();
        let restarts = |open: &&mut OpenAttempt| path.is_none() || open.attempt.is_complete;
        let Some(open) = lesson.attempt.as_mut().filter(restarts) else {
            self.show_card(0);
            return None;
        };
        open.start_again(&mut study.lesson_progress);
        self.show_new_attempt();
        Some(path.filter(|it| it.step_index > 0)?.path)
    }

    /// Shows the first card after the lesson's attempt was replaced. That is not recorded as work.
    pub(in crate::store) fn show_new_attempt(&mut self) {
        let answers = self.study.current_attempt().map(|it| it.answers().to_vec());
        let Some(lesson) = &mut self.study.lesson else {
            return;
        };
        lesson.restore_answers(&answers.unwrap_or_default());
        (lesson.task.result, lesson.task.solution_shown) = (None, false);
        lesson.card_index = 0;
        lesson.recorded_place = Some(lesson.place());
        self.show_card(0);
    }

    /// Closes the lesson but keeps its run, and shows a notice with a button that returns to the
    /// lesson.
    pub(in crate::store) fn leave(&mut self) {
        self.study.left_lesson = self.study.lesson.take();
        let back = Offer::new(keys::NOTICE_RETURN, Study::Return);
        self.player.notices.show_offer(keys::NOTICE_LEFT_LESSON, Vec::new(), back);
    }

    pub(in crate::store) fn return_to_left_lesson(&mut self) {
        self.study.lesson = self.study.left_lesson.take();
        self.player.notices.remove_offers();
        self.show_current_card();
    }
}
