//! Decides which slide an action leads to. `navigator.rs` then shows that slide.
use super::{LectureActions, Lectures};
use crate::action::{Action, Direction, Lecture, Study, Time};
use crate::i18n::keys;
use crate::store::base::catalogue;
use crate::store::base::notice::{NoticeKind, NoticeText};
use crate::store::run::RunState;
use crate::store::run::setup::simulator_version;
use crate::store::study::StudyState;
use activity::lecture::Run;

/// The effect of a navigation action, such as a clicker button, while a slide is shown.
pub(in crate::store) enum SlideMove {
    To(usize),
    /// Step the run instead of turning the slide, so that Predict can ask about a command's
    /// effects.
    PredictedStep,
    /// Do nothing, because there is no slide before the first.
    Stay,
}

/// Returns the script of a lecture's run, pinned to the simulator version that recorded it.
pub(super) fn pinned_script(run: &Run) -> String {
    script::pin_to_version(&run.script, simulator_version(run.simulator))
}

fn adjacent(index: usize, direction: Direction) -> Option<usize> {
    match direction {
        Direction::Next => Some(index + 1),
        Direction::Previous => index.checked_sub(1),
    }
}

impl Lectures {
    /// After an edit, moves the open lesson or script to the lecture's new path without reopening
    /// it. Does nothing unless slide `index` has the same path step as before.
    pub(super) fn move_to_edited_path(&self, study: &mut StudyState, index: usize) -> Option<()> {
        let outline = &self.open.as_ref()?.outline;
        let (step_index, position) = (outline.steps[index]?, study.path_position.as_mut()?);
        let step = |path: &str, index| catalogue::path_steps(path).ok()?.into_iter().nth(index);
        if step(&position.path, position.step_index)? == step(&outline.path, step_index)? {
            (position.path, position.step_index) = (outline.path.clone(), step_index);
            study.lesson.as_mut()?.path_position = Some(position.clone());
        }
        Some(())
    }

    /// Returns whether the current slide is the first slide on the path, and own slides precede it.
    pub(in crate::store) fn follows_opening_slides(
        &self,
        study: &StudyState,
        run: &RunState,
    ) -> bool {
        self.current_slide(study, run).is_some_and(|(lecture, index)| {
            index > 0 && lecture.outline.steps[..index].iter().all(Option::is_none)
        })
    }

    /// Returns the action that shows the adjacent slide, if that is an own slide and not a path
    /// step.
    pub(crate) fn adjacent_own_slide(
        &self,
        study: &StudyState,
        run: &RunState,
        direction: Direction,
    ) -> Option<Action> {
        let (lecture, index) = self.current_slide(study, run)?;
        let index = adjacent(index, direction)?;
        lecture.outline.steps.get(index)?.is_none().then(|| Lecture::Show(index).into())
    }

    /// Returns the slide to show for the index in a URL. If a lesson that is not fetched yet will
    /// change the numbers, records the index and returns the first slide.
    pub(in crate::store) fn resolve_linked_slide(
        &mut self,
        index: usize,
    ) -> Result<usize, NoticeText> {
        let Some(lecture) = &mut self.open else {
            return Ok(index);
        };
        let mut earlier = lecture.slides().iter().take(index);
        let is_awaited = earlier.any(|slide| self.files.will_expand(slide));
        lecture.awaited_slide = is_awaited.then_some(index);
        let count = lecture.slides().len();
        if is_awaited {
            Ok(0)
        } else if index < count {
            Ok(index)
        } else {
            let args = vec![("number", (index + 1).to_string()), ("count", count.to_string())];
            Err(NoticeText::new(NoticeKind::InvalidOption, keys::LECTURE_NO_SLIDE, args))
        }
    }
}

impl LectureActions<'_> {
    /// Returns the move for an action that has a special meaning on the current slide, or `None` if
    /// the action should be handled as usual.
    pub(in crate::store) fn slide_move(
        &self,
        action: &Action,
        is_predicting: bool,
    ) -> Option<SlideMove> {
        let (lecture, index) = self.lectures.current_slide(self.study, self.run)?;
        let is_title = self.study.shows_title_slide();
        let moves_by_slide = self.offers.lecture.moves_by_slide;
        let turn = |direction| adjacent(index, direction).map_or(SlideMove::Stay, SlideMove::To);
        Some(match *action {
            Action::Time(Time::Home) if moves_by_slide => SlideMove::To(0),
            Action::Time(Time::End) if moves_by_slide => SlideMove::To(lecture.slides().len() - 1),
            // A script step shows a card only if the lecturer has written text for it.
            Action::Study(Study::TurnCard(direction)) if self.run.origin.path_span.is_some() => {
                turn(direction)
            }
            _ if self.study.own_slide.is_none() => return None,
            Action::Time(Time::Clicker(_)) if self.panel.is_some() => return None,
            Action::Time(Time::Clicker(Direction::Next)) if is_predicting => {
                SlideMove::PredictedStep
            }
            Action::Time(Time::Clicker(_)) if self.study.has_left_card(self.run) => {
                SlideMove::To(index)
            }
            Action::Study(Study::ReturnToCard) => SlideMove::To(index),
            Action::Time(Time::Clicker(direction)) | Action::Study(Study::TurnCard(direction)) => {
                turn(direction)
            }
            Action::Time(Time::Step) if is_title => turn(Direction::Next),
            Action::Time(Time::Back) if is_title => turn(Direction::Previous),
            _ => return None,
        })
    }
}
