//! Shows a slide, and moves from slide to slide.
use super::OwnSlide;
use crate::action::{Action, Direction, Lecture, Panel, Study, Time};
use crate::i18n::keys;
use crate::store::embedding::Start;
use crate::store::notice::{NoticeKind, NoticeText};
use crate::store::prefs::Depth;
use crate::store::setup::{Setup, Source, simulator_version};
use crate::store::{PendingStart, RunState, Store, StudyState, path};
use activity::lecture::{Mark, Run, Slide};
use timeline::Timeline;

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

impl StudyState {
    /// Returns the action that shows the adjacent slide, if that is not on the lecture's path.
    pub(crate) fn adjacent_own_slide(
        &self,
        run: &RunState,
        direction: Direction,
    ) -> Option<Action> {
        let (lecture, index) = self.current_slide(run)?;
        let index = adjacent(index, direction)?;
        lecture.outline.steps.get(index)?.is_none().then(|| Lecture::Show(index).into())
    }

    /// Returns whether the user has stepped or applied a command on a captioned step.
    pub(in crate::store) fn has_left_own_slide(&self, run: &RunState) -> bool {
        let Some(OwnSlide { position: Some(position), is_arriving, .. }) =
            self.lectures.own_slide()
        else {
            return false;
        };
        !run.reaches(position) || run.position() != position && !is_arriving
    }
}

impl RunState {
    /// Returns whether the current branch follows the script up to `position`.
    fn reaches(&self, position: usize) -> bool {
        !self.lab().is_interactive() || position <= self.setup.notes_valid_until
    }
}

impl Store {
    /// Handles the actions whose meaning a lecture changes. Returns whether this is one.
    pub(in crate::store) fn take_on_slide(&mut self, action: &Action) -> bool {
        let Some((lecture, index)) = self.current_slide() else {
            return false;
        };
        let (last, is_own) = (lecture.slides().len() - 1, lecture.own_slide.is_some());
        let is_title = self.study.shows_title_slide();
        let moves_by_slide = is_title || self.view.presentation.presenting;
        match *action {
            Action::Time(Time::Home) if moves_by_slide => self.jump_to_slide(0),
            Action::Time(Time::End) if moves_by_slide => self.jump_to_slide(last),
            // A script has a card only for the lecturer's own words.
            Action::Study(Study::TurnCard(direction)) if self.run.path_span.is_some() => {
                self.turn_slide(index, direction)
            }
            _ if !is_own => return false,
            Action::Time(Time::Clicker(_)) if self.view.panel.is_some() => return false,
            // With Predict on, the class first predicts what a command leads to.
            Action::Time(Time::Clicker(Direction::Next)) if self.player().is_predicting() => {
                self.player().step_by_preference();
            }
            Action::Time(Time::Clicker(_)) if self.study.has_left_own_slide(&self.run) => {
                self.jump_to_slide(index);
            }
            Action::Study(Study::ReturnToCard) => self.jump_to_slide(index),
            Action::Time(Time::Clicker(direction)) | Action::Study(Study::TurnCard(direction)) => {
                self.turn_slide(index, direction);
            }
            Action::Time(Time::Step) if is_title => self.turn_slide(index, Direction::Next),
            Action::Time(Time::Back) if is_title => self.turn_slide(index, Direction::Previous),
            _ => return false,
        }
        true
    }

    fn turn_slide(&mut self, index: usize, direction: Direction) {
        if let Some(index) = adjacent(index, direction) {
            self.jump_to_slide(index);
        }
    }

    /// Shows a slide at the user's request.
    pub(super) fn jump_to_slide(&mut self, index: usize) {
        // The lesson that is being fetched would replace the slide.
        if self.pending.is_some() {
            return;
        }
        self.prepare_jump();
        self.show_slide(index);
    }

    pub(super) fn jump_to_card(&mut self, index: usize) {
        if self.study.lesson.as_ref().is_some_and(|lesson| lesson.may_open(index)) {
            self.prepare_jump();
            self.lessons().show_card(index);
        } else {
            self.view.notices.inform(keys::LECTURE_CARD_LOCKED, Vec::new());
        }
    }

    /// Expires the notices, and closes the slide list unless it has room of its own.
    fn prepare_jump(&mut self) {
        let view = &self.view;
        if view.presentation.presenting || view.embed.is_embedded || view.is_small() {
            self.view.panel.take_if(|panel| *panel == Panel::SlideList);
        }
        self.view.notices.expire();
    }

    /// Shows the slide on screen as it is after an edit, unless that would end a what-if.
    pub(super) fn stay_on_slide(&mut self, index: usize) {
        let is_exploring = self.screen().shows_what_if() || self.run.path_span.is_some();
        if is_exploring {
            self.move_to_edited_path(index);
        }
        if !is_exploring || self.current_slide().is_none_or(|(_, shown)| shown != index) {
            self.show_slide(index);
        }
    }

    /// Makes the open lesson or script a step of the edited path, if that has the same step.
    fn move_to_edited_path(&mut self, index: usize) -> Option<()> {
        let outline = &self.study.lectures.open.as_ref()?.outline;
        let (step_index, position) = (outline.steps[index]?, self.study.path_position.as_mut()?);
        let step = |path: &str, index| path::steps(path).ok()?.into_iter().nth(index);
        if step(&position.path, position.step_index)? == step(&outline.path, step_index)? {
            (position.path, position.step_index) = (outline.path.clone(), step_index);
            self.study.lesson.as_mut()?.path_position = Some(position.clone());
        }
        Some(())
    }

    /// Shows the slide that a URL names, or else the first one together with a notice.
    pub(in crate::store) fn show_linked_slide(&mut self, index: usize) {
        let lectures = &mut self.study.lectures;
        let Some(lecture) = &mut lectures.open else {
            return;
        };
        let mut earlier = lecture.slides().iter().take(index);
        let is_awaited = earlier.any(|slide| lectures.files.will_expand(slide));
        lecture.awaited_slide = is_awaited.then_some(index);
        let count = lecture.slides().len();
        let is_unknown = index >= count && !is_awaited;
        self.show_slide(if is_unknown || is_awaited { 0 } else { index });
        if is_unknown {
            let args = vec![("number", (index + 1).to_string()), ("count", count.to_string())];
            let text = NoticeText::new(NoticeKind::InvalidOption, keys::LECTURE_NO_SLIDE, args);
            self.view.notices.show_combined(vec![text]);
        }
    }

    /// Goes back to the slides before the first card, if a path has just opened at that card.
    pub(in crate::store) fn show_opening_slide(&mut self) {
        if let Some((lecture, index @ 1..)) = self.current_slide()
            && lecture.outline.steps[..index].iter().all(Option::is_none)
        {
            self.show_slide(0);
        }
    }

    /// Shows a slide of the open lecture, or starts to fetch it. Does nothing if there is none.
    pub(crate) fn show_slide(&mut self, index: usize) {
        let Some(lecture) = &self.study.lectures.open else {
            return;
        };
        let Some(slide) = lecture.slides().get(index).cloned() else {
            return;
        };
        let (path, step) = (lecture.outline.path.clone(), lecture.outline.steps[index]);
        match (slide, step) {
            (Slide::Card { name, .. }, Some(step)) => self.show_path_step(&path, step, Some(name)),
            (_, Some(step)) => self.show_path_step(&path, step, None),
            (Slide::Step(run, mark), None) => self.show_captioned_step(index, &run, &mark),
            (_, None) => self.cover_run(index),
        }
    }

    fn show_path_step(&mut self, path: &str, step: usize, card: Option<String>) {
        let lesson = self.study.lesson.as_ref().filter(|lesson| {
            let position = lesson.path_position.as_ref();
            position.is_some_and(|it| it.path == path && it.step_index == step)
        });
        if let Some(card) = lesson.and_then(|lesson| lesson.find_card(card.as_ref()?)) {
            return self.lessons().show_card(card);
        }
        let start = card.map(Start::Mark);
        self.pending = Some(PendingStart { start, is_slide: true, ..PendingStart::default() });
        let request = self.paths().open(path, Some(step));
        self.forward(request);
    }

    /// Shows a slide that has no diagram. The run stays, so that its attempt and result do too.
    fn cover_run(&mut self, index: usize) {
        // This ends an animation, which would go on to show its card.
        if let Some(card) = self.study.lesson.as_ref().map(|lesson| lesson.card_index) {
            self.lessons().show_card(card);
        }
        self.playback.pause();
        self.selection.source.is_open = false;
        self.set_own_slide(OwnSlide { index, ..OwnSlide::default() });
    }

    fn set_own_slide(&mut self, own: OwnSlide) {
        if let Some(lecture) = &mut self.study.lectures.open {
            lecture.own_slide = Some(own);
        }
    }

    /// Shows a step of a run. From the slide before it, the steps in between are animated.
    fn show_captioned_step(&mut self, index: usize, run: &Run, mark: &Mark) {
        let source = Source::Custom(pinned_script(run));
        let is_open = self.study.lesson.is_none()
            && self.run.setup.source == source
            && !self.run.has_user_input
            && self.run.reaches(mark.position);
        let follows = |own: OwnSlide| own.index + 1 == index && own.position.is_some();
        let is_arriving = is_open
            && self.study.lectures.own_slide().is_some_and(follows)
            && self.run.position() < mark.position;
        if !is_open {
            let mut setup = Setup { source, uses_script_seed: true, ..self.run.setup.clone() };
            match setup.start() {
                Ok(timeline) => self.open_lecture_run(setup, timeline),
                Err(error) => {
                    let args = vec![("why", error.to_string())];
                    let notices = &mut self.view.notices;
                    notices.report(NoticeKind::StartFailed, keys::NOTICE_CANNOT_START, args);
                    return self.cover_run(index);
                }
            }
        }
        let slides = self.study.lectures.open.iter().flat_map(|lecture| lecture.slides());
        let marks = slides.filter_map(|slide| match slide {
            Slide::Step(other, mark) if **other == *run => Some(mark),
            _ => None,
        });
        self.run.replace_marks(marks.map(|mark| (mark.position, &*mark.caption)).collect());
        self.selection.is_user_selected = false;
        self.player().go_to_mark(mark.position, is_arriving);
        let depth = Some(if run.is_etcd_view { Depth::Etcd } else { Depth::Paper });
        let position = Some(self.playback.target_position().unwrap_or(self.position()));
        self.set_own_slide(OwnSlide { index, position, depth, is_arriving });
    }

    fn open_lecture_run(&mut self, setup: Setup, timeline: Timeline) {
        if let (Some(lesson), Some(lecture)) = (&self.study.lesson, &mut self.study.lectures.open) {
            lecture.attempt.clone_from(&lesson.attempt);
        }
        self.replace_run(setup, timeline);
    }
}
