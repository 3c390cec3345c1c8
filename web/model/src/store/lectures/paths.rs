//! Moves from step to step of a path, and to a lecture's own slides between those steps.

use super::Lectures;
use crate::action::{Action, Direction, Panel, Run, Study};
use crate::store::base::catalogue;
use crate::store::base::options::Start;
use crate::store::base::pending::PendingStart;
use crate::store::run::player::Player;
use crate::store::run::setup::origin::PathSpan;
use crate::store::study::StudyState;
use crate::store::study::part::Part;
use crate::store::study::path::{PathPosition, attempt, names, next_step};
use activity::path::{PathStep, is_script_url};
use activity::{Coursework, ResultLink};
use narration::format::Depth;
use timeline::{Stop, Timeline};

/// A script step continues past its last command if the cluster becomes quiet within this many
/// events, as it does after the repair in Figure 7.
const MAX_EVENTS_UNTIL_QUIET: usize = 300;

/// Returns the first position from the end of `timeline` on at which the cluster is quiet or has no
/// more events, or `None` if there is none soon.
pub(crate) fn settled_position(timeline: &Timeline, depth: Depth) -> Option<usize> {
    let mut ahead = timeline.clone();
    ahead.seek(timeline.len());
    (0..MAX_EVENTS_UNTIL_QUIET).find_map(|_| {
        let here = ahead.position();
        let is_quiet = narration::describe_step(ahead.lab(), ahead.events(), depth).is_quiet();
        (is_quiet || !ahead.step_until(Stop::Event)).then_some(here)
    })
}

/// Moves between the steps of a path. Each step has a separate run, so the methods return the
/// action that opens the step.
pub(in crate::store) struct Paths<'a> {
    pub player: Player<'a>,
    pub study: &'a mut StudyState,
    pub lectures: &'a mut Lectures,
    pub pending: &'a mut Option<PendingStart>,
}

impl Paths<'_> {
    /// Opens the step of a path with this index. With `None`, a built-in path continues at its
    /// [`next_step`]. In any other case without a valid index, the first step opens. Does
    /// nothing if the path is invalid.
    #[must_use]
    pub(in crate::store) fn open(
        &mut self,
        path: &str,
        step_index: Option<usize>,
    ) -> Option<Action> {
        let steps = catalogue::path_steps(path).ok()?;
        self.open_as_lecture(path);
        let step_index = step_index.or_else(|| self.attempted_step(path));
        let progress = &self.study.lesson_progress;
        let is_built_in = names().any(|name| name == path);
        let next = match step_index {
            None if is_built_in => next_step(progress, path, &steps),
            _ => step_index,
        };
        let opened_index = next.filter(|at| *at < steps.len()).unwrap_or(0);
        if is_built_in
            && step_index.is_none()
            && let Some(pending) = self.pending.as_mut()
            && let Some(part) = Part::of_step(&steps[opened_index])
        {
            let card = progress.card_to_resume(&part, attempt(progress, path));
            pending.start = card.map(|card| Start::Step(card + 1));
        }
        self.study.path_position =
            Some(PathPosition { path: path.to_owned(), step_index: opened_index, card: None });
        Some(self.open_step(&steps[opened_index]))
    }

    /// Makes `path` the open lecture, unless it is a library path opened for self-study.
    pub(in crate::store) fn open_as_lecture(&mut self, path: &str) {
        let Player { notices, locale, offers, .. } = &mut self.player;
        if self.lectures.follow_path(path, offers.lecture.opens_as_slides, *locale, notices) {
            self.study.own_slide = None;
        }
    }

    /// Returns the step at which the path continues, according to the pending state or the stored
    /// attempt. A finished path opens at step 0, which offers the result. Returns `None` during the
    /// first attempt at a built-in path, because the lesson progress then selects the step.
    fn attempted_step(&self, path: &str) -> Option<usize> {
        let subject = Coursework::Path(path.to_owned());
        if let Some(ResultLink::Attempt(given, _)) = self.pending.as_ref()?.state.as_ref() {
            return (given.subject == subject).then_some(given.step);
        }
        if !self.player.offers.study.records_attempts {
            return None;
        }
        let stored = self.study.lesson_progress.attempt(&subject)?;
        if stored.is_complete {
            return Some(0);
        }
        let is_listed = names().any(|name| name == path);
        (stored.number > 1 || !is_listed).then_some(stored.step)
    }

    /// Requests the lesson or script of a step. For a URL, also makes the step's first card or mark
    /// the pending start, unless there already is one.
    fn open_step(&mut self, step: &PathStep) -> Action {
        let at_once = self.lectures.files.opening_action(&step.target);
        if let Some(location) = catalogue::locate(&step.target) {
            return at_once.unwrap_or_else(|| Study::Open(location.id.to_owned()).into());
        }
        let first = step.first_card().filter(|first| !first.is_empty());
        let pending = self.pending.get_or_insert_default();
        pending.is_path_script = is_script_url(&step.target);
        pending.start = pending.start.take().or(first.map(|first| Start::Mark(first.to_owned())));
        at_once.unwrap_or_else(|| Run::OpenSource(step.target.clone()).into())
    }

    /// Reopens a step. `offset` is a card index for a lesson, or a position for a script.
    #[must_use]
    pub(in crate::store) fn return_to_step(
        &mut self,
        path: &str,
        step_index: usize,
        offset: usize,
    ) -> Option<Action> {
        *self.pending =
            Some(PendingStart { offset_in_step: Some(offset), ..PendingStart::default() });
        self.open(path, Some(step_index))
    }

    /// Opens the previous slide if it is a title or a captioned step, or else the end of the
    /// previous path step. Does nothing if there is neither or a fetch is pending.
    #[must_use]
    pub(in crate::store) fn open_previous_step(&mut self) -> Option<Action> {
        let current = self.study.path_position.clone();
        let current = current.filter(|_| self.pending.is_none())?;
        let own =
            self.lectures.adjacent_own_slide(self.study, self.player.run, Direction::Previous);
        if own.is_some() {
            return own;
        }
        let previous = current.step_index.checked_sub(1)?;
        self.return_to_step(&current.path, previous, usize::MAX)
    }

    /// Opens the next slide, path step or lesson. After the last one, opens the library if the
    /// mode offers it.
    #[must_use]
    pub(in crate::store) fn open_next_lesson(&mut self) -> Option<Action> {
        // The next lesson is already being fetched.
        if self.pending.is_some() {
            return None;
        }
        let study = &*self.study;
        if let Some(own) = self.lectures.adjacent_own_slide(study, self.player.run, Direction::Next)
        {
            return Some(own);
        }
        let next = match study.next_path_step(false) {
            Some((next, _)) => {
                Some(Study::OpenPath { path: next.path, step: Some(next.step_index) })
            }
            // A host page records the score of only one activity, so do not open another.
            None if self.player.offers.study.is_graded_by_host => return None,
            None => study.lesson.as_ref()?.next_lesson_id().map(|id| Study::Open(id.to_owned())),
        };
        if next.is_some() {
            // A pending start makes the lesson open at its first card, even if the learner has
            // read it before.
            *self.pending = Some(PendingStart::default());
        } else if self.player.offers.panels.offered.has(Panel::Library) {
            *self.player.panel = Some(Panel::Library);
        }
        next.map(Action::Study)
    }

    /// Records which positions of the fetched script the current path step covers, and seeks to
    /// `position` if given. The range ends at the step's last mark, or else where the cluster
    /// becomes quiet. If the step names no first mark and the script opens at the end of the range,
    /// starts a tour from the beginning.
    pub(in crate::store) fn begin_script(&mut self, position: Option<usize>) {
        let Some(step) = self.study.path_position.as_ref().and_then(PathPosition::step) else {
            return;
        };
        let timeline = &self.player.run.timeline;
        let last = step.last_card().and_then(|last| timeline.named(last));
        let settled = || settled_position(timeline, self.player.depth);
        let end = last.or_else(settled).unwrap_or(timeline.len());
        if step.first_card().is_none_or(str::is_empty) && self.player.run.position() >= end {
            self.player.start_tour();
        }
        self.player.run.origin.path_span =
            Some(PathSpan { start: self.player.run.position(), end });
        if let Some(position) = position {
            self.player.start_at(position.min(end));
        }
    }

    /// Handles the clicker's back button outside a lesson. It steps back, or opens the previous
    /// step at the start of a script.
    #[must_use]
    pub(in crate::store) fn rewind(&mut self) -> Option<Action> {
        let run = &*self.player.run;
        if run.origin.path_span.is_some_and(|it| run.position() <= it.start)
            && let Some(request) = self.open_previous_step()
        {
            return Some(request);
        }
        self.player.step(Direction::Previous);
        None
    }

    /// Handles the clicker's forward button outside a lesson. Without a path, it steps. In a run
    /// that is not part of the path, it returns to the step that the user left.
    #[must_use]
    pub(in crate::store) fn advance(&mut self) -> Option<Action> {
        let current = self.study.path_position.clone();
        let step = current.as_ref().and_then(PathPosition::step);
        let Some((current, step)) = current.zip(step) else {
            self.player.step(Direction::Next);
            return None;
        };
        if let Some(PathSpan { end, .. }) = self.player.run.origin.path_span {
            return self.advance_script(end);
        }
        *self.pending =
            Some(PendingStart { start: current.card.map(Start::Mark), ..PendingStart::default() });
        Some(self.open_step(&step))
    }

    /// Handles the clicker's forward button in a script step. Undoes the user's commands if there
    /// are any. Otherwise steps forward or, at `end`, opens the next slide or path step.
    fn advance_script(&mut self, end: usize) -> Option<Action> {
        let player = &mut self.player;
        // With Predict on, the class first predicts what the command leads to.
        if !self.study.is_predicting(player.run, player.depth) {
            if self.pending.is_some() || player.undo_all() {
                return None;
            }
            let own = self.lectures.adjacent_own_slide(self.study, player.run, Direction::Next);
            if own.is_some() && player.run.position() >= end {
                return own;
            }
            let next = self.study.next_path_step(false);
            if let Some((next, _)) = next.filter(|_| player.run.position() >= end) {
                *self.pending = Some(PendingStart::default());
                return self.open(&next.path, Some(next.step_index));
            }
        }
        player.step(Direction::Next);
        None
    }
}
