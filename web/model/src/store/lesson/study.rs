//! Begins, resumes, restarts and leaves a lesson, an exam or a challenge.
use super::{Lesson, Lessons};
use crate::action::{Action, Panel, Study, View};
use crate::i18n::{args, keys};
use crate::store::attempt::OpenAttempt;
use crate::store::lecture::Lectures;
use crate::store::lesson_progress::LessonProgress;
use crate::store::notice::{NoticeKind, Notices, Offer};
use crate::store::path::PathPosition;
use crate::store::predict::PredictState;
use activity::{ChallengeRun, ResultLink};
use course::lesson::GOAL;

/// The open lesson and the learner's progress.
#[derive(Default)]
pub struct StudyState {
    pub lesson: Option<Lesson>,
    /// The lesson that was closed last, so that the learner can return to it.
    left_lesson: Option<Lesson>,
    pub lesson_progress: LessonProgress,
    pub lectures: Lectures,
    pub predict: PredictState,
    /// The current step and card on a path. A lesson opened on its own counts as a path with one
    /// step.
    pub path_position: Option<PathPosition>,
    /// Whether deleting the progress has been requested but not yet confirmed.
    pub is_confirming_delete: bool,
}

impl StudyState {
    /// Merges an exported progress file into the progress, and reports what it contained.
    pub(in crate::store) fn import_progress(&mut self, notices: &mut Notices, text: &str) {
        let (imported, skipped) = LessonProgress::import(text);
        if imported.is_empty() {
            let kind = NoticeKind::UnreadableFile;
            return notices.report(kind, keys::NOTICE_NO_PROGRESS, Vec::new());
        }
        self.lesson_progress.merge(&imported);
        let key = match skipped {
            0 => keys::NOTICE_IMPORTED,
            _ => keys::NOTICE_IMPORTED_PARTLY,
        };
        let library = Offer::new(keys::NOTICE_OPEN_LIBRARY, View::Open(Panel::Library));
        let args = args![skipped].to_vec();
        notices.show_offer(key, args, library);
    }
}

impl Lessons<'_> {
    /// Shows the first card of a lesson whose run has just been opened.
    pub(in crate::store) fn begin(&mut self, mut lesson: Lesson) {
        self.player.run.has_user_moved = true;
        let (path_position, step) = self.player.study.path_step_for(&lesson.id).unzip();
        lesson.path_position = path_position;
        lesson.confirms_answers = self.player.offers.study.is_graded_by_host;
        if let Some(step) = step {
            lesson.retain_cards(&step);
        }
        self.player.study.lesson = Some(lesson);
        self.show_card(0);
    }

    /// Resumes at the one-based `card` from an earlier visit, and shows a notice with a button that
    /// goes to the first card. Does nothing if the number of cards has changed since.
    pub(in crate::store) fn resume_at_card(&mut self, card: usize, earlier_count: usize) {
        let count = self.player.study.lesson.as_ref().map(Lesson::card_count);
        if count == Some(earlier_count) {
            self.show_card(card - 1);
            self.player.notices.offer_to_start_again(card);
        }
    }

    /// Replays the run in a host page's state on the challenge that has just started.
    pub(in crate::store) fn resume_challenge(&mut self, state: ResultLink) {
        let player = &mut self.player;
        let ResultLink::Challenge(ChallengeRun { id, link, is_shown }) = state else {
            return player.notices.reject_state();
        };
        let is_named = |it: &&mut Lesson| id == it.id || id.is_empty() && it.custom_files.is_some();
        let lesson = player.study.lesson.as_mut().filter(is_named);
        let run = course::lesson::run(&link.script).ok();
        let run = run.filter(|run| run.timeline.origin() == player.run.timeline.origin());
        let (Some(lesson), Some(mut run)) = (lesson, run) else {
            return player.notices.reject_state();
        };
        lesson.solution_shown = is_shown;
        let goal = lesson.find_card(GOAL).unwrap_or(0);
        run.timeline.seek(link.position.unwrap_or(usize::MAX));
        self.show_card(goal);
        self.player.replay(&run.timeline, true);
    }

    /// Begins the next attempt, at the first card. An unfinished path keeps its answers, and only
    /// returns to the first card of its lesson.
    #[must_use]
    pub(in crate::store) fn start_again(&mut self) -> Option<Action> {
        let study = &mut *self.player.study;
        let lesson = study.lesson.as_mut()?;
        let path = lesson.path_position.clone();
        let restarts = |open: &&mut OpenAttempt| path.is_none() || open.attempt.is_complete;
        let Some(open) = lesson.attempt.as_mut().filter(restarts) else {
            self.show_card(0);
            return None;
        };
        open.start_again(&mut study.lesson_progress);
        lesson.restore_answers(&[]);
        (lesson.goal_result, lesson.solution_shown) = (None, false);
        self.show_card(0);
        let position = path.filter(|it| it.step_index > 0)?;
        self.paths().return_to_step(&position.path, 0, 0)
    }

    /// Shows the last card of the activity, which has the result.
    #[must_use]
    pub(in crate::store) fn show_result(&mut self) -> Option<Action> {
        let lesson = self.player.study.lesson.as_ref()?;
        let position = lesson.path_position.clone();
        if let Some((step, path)) = position.and_then(|it| Some((it.last_lesson_step()?, it.path)))
        {
            return self.paths().return_to_step(&path, step, usize::MAX);
        }
        self.show_card(lesson.card_count() - 1);
        None
    }

    /// Closes the lesson but keeps its run, and shows a notice with a button that returns to the
    /// lesson.
    pub(in crate::store) fn leave(&mut self) {
        self.player.study.left_lesson = self.player.study.lesson.take();
        let back = Offer::new(keys::NOTICE_RETURN, Study::Return);
        self.player.notices.show_offer(keys::NOTICE_LEFT_LESSON, Vec::new(), back);
    }

    pub(in crate::store) fn return_to_left_lesson(&mut self) {
        self.player.study.lesson = self.player.study.left_lesson.take();
        self.player.notices.remove_offers();
        self.show_current_card();
    }
}
