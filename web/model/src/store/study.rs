//! Lessons, paths, Predict and practice sets, and the learner's progress through them.

pub mod attempt;
pub mod lesson;
pub mod lesson_progress;
pub mod part;
pub mod path;
pub mod predict;

use crate::action::Deletion;
use crate::store::base::prefs::Depth;
use crate::store::run::RunState;
use crate::store::run::task::Task;
use course::lesson::LEAVES_OUT;
use lesson::Lesson;
use lesson_progress::LessonProgress;
use path::PathPosition;
use predict::{Practice, PredictState, QuestionCard};

/// The open activity and the learner's progress.
#[derive(Default)]
pub struct StudyState {
    pub lesson: Option<Lesson>,
    /// The question that Predict is asking.
    pub question: Option<QuestionCard>,
    pub practice: Option<Practice>,
    /// The slide that is shown in place of a card, if the lecturer has created that slide.
    pub(crate) own_slide: Option<OwnSlide>,
    /// The lesson that was closed last, so that the learner can return to it.
    pub(super) left_lesson: Option<Lesson>,
    pub lesson_progress: LessonProgress,
    /// Whether the browser has stored [items](crate::store::storage::items) of work.
    pub has_stored_items: bool,
    pub predict: PredictState,
    /// The current step and card on a path. A lesson opened on its own counts as a path with one
    /// step.
    pub path_position: Option<PathPosition>,
    /// The deletion that has been requested but not yet confirmed.
    pub unconfirmed_deletion: Option<Deletion>,
}

/// The part of [`StudyState`] that belongs to one run. It is swapped out when that run is replaced.
#[derive(Default)]
pub(super) struct OpenActivity {
    pub lesson: Option<Lesson>,
    pub question: Option<QuestionCard>,
    pub practice: Option<Practice>,
}

/// The slide on screen, if it is not a lesson's card: a title slide, a placeholder for a missing
/// card, or a step of the lecturer's own run.
#[derive(Clone, Copy, Default)]
pub(crate) struct OwnSlide {
    pub index: usize,
    /// The slide's position in the current run. `None` if the slide has no diagram and hides the
    /// run.
    pub position: Option<usize>,
    /// The view (Paper or etcd) in which the step was added as a slide, until the user chooses
    /// another view.
    pub depth: Option<Depth>,
}

impl StudyState {
    /// Switches to the activity of another run, and returns the activity that was open.
    pub(super) fn replace_activity(&mut self, new: OpenActivity) -> OpenActivity {
        self.own_slide = None;
        OpenActivity {
            lesson: std::mem::replace(&mut self.lesson, new.lesson),
            question: std::mem::replace(&mut self.question, new.question),
            practice: std::mem::replace(&mut self.practice, new.practice),
        }
    }

    /// Returns the lesson's task, if the goal card is shown and the run is the learner's.
    pub(super) fn shown_task(&mut self) -> Option<&mut Task> {
        let lesson = self.lesson.as_mut().filter(|lesson| lesson.is_on_goal_card())?;
        lesson.verdict.is_none().then_some(&mut lesson.task)
    }

    /// Returns whether the lesson is waiting for a click on a node as an answer.
    pub(super) fn asks_for_node(&self) -> bool {
        let lesson = self.lesson.as_ref();
        lesson.is_some_and(|lesson| lesson.asks_for_node())
    }

    /// Returns whether a slide without a diagram hides the run.
    pub fn shows_title_slide(&self) -> bool {
        self.own_slide.is_some_and(|own| own.position.is_none())
    }

    /// Returns whether the user has stepped or applied a command since the current card appeared,
    /// so that its text may no longer describe the diagram.
    pub fn has_left_card(&self, run: &RunState) -> bool {
        if self.own_slide.is_some() {
            return self.has_left_own_slide(run);
        }
        let timeline = &run.timeline;
        self.lesson.as_ref().is_some_and(|lesson| {
            let may_deviate = lesson.is_on_goal_card() || lesson.anchor().name == LEAVES_OUT;
            let has_moved =
                lesson.pending_card.is_none() && timeline.position() != lesson.pictured().position;
            !may_deviate && (*timeline.branch_name() != lesson.branch || has_moved)
        })
    }

    /// Returns whether the user has stepped or applied a command on a captioned step.
    fn has_left_own_slide(&self, run: &RunState) -> bool {
        let Some(OwnSlide { position: Some(position), .. }) = self.own_slide else {
            return false;
        };
        !run.reaches(position) || run.position() != position
    }

    /// Returns whether the run has left the state that the current card or slide illustrates.
    /// Unlike `has_left_card`, this includes working on a goal.
    pub(crate) fn shows_what_if(&self, run: &RunState) -> bool {
        let is_solving = |it: &Lesson| it.is_on_goal_card() && it.query(&run.timeline).is_none();
        self.has_left_card(run) || self.lesson.as_ref().is_some_and(is_solving)
    }
}
