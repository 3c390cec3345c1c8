//! Keeps the learner's attempt at a lesson, an exam or a path, and resumes one from this browser's
//! progress, from a link, or from the `state` of a host page.
mod result;
#[cfg(test)]
mod tests;

pub use result::{ActivityResult, Score};

use super::embedding::Start;
use super::lesson::{Lesson, LessonFiles};
use super::notice::{NoticeKind, Offer};
use super::path::{self, PathPosition};
use super::{PendingStart, Store, StudyState};
use crate::action::{Action, Study};
use crate::i18n::keys;
use activity::{Attempt, Bundle, GivenAnswer, Subject};
use course::challenge::challenge_id;
use course::lesson::{GOAL, Kind};
use course::link::Link;

/// Follows the challenge's ID in the view of a state in which the solution was shown.
const SHOWN: &str = ";shown";

/// The attempt that the open lesson or path belongs to.
#[derive(Clone, Debug, PartialEq)]
pub struct OpenAttempt {
    pub attempt: Attempt,
    /// Whether it belongs in this browser's progress. One from a link might be somebody else's.
    is_own: bool,
}

impl StudyState {
    /// Returns what the open lesson counts towards. A challenge on its own has no questions, and
    /// its run is its result.
    fn subject(&self) -> Option<Subject> {
        let lesson = self.lesson.as_ref()?;
        match (&lesson.path_position, lesson.kind) {
            (Some(position), _) => Some(Subject::Path(position.path.clone())),
            (None, Kind::Lesson) => Some(Subject::Lesson(lesson.id.clone())),
            (None, Kind::Challenge) => None,
        }
    }

    /// Returns the attempt at the open lesson or its path.
    pub fn current_attempt(&self) -> Option<&Attempt> {
        let attempt = &self.attempt.as_ref()?.attempt;
        (self.subject().as_ref() == Some(&attempt.subject)).then_some(attempt)
    }

    /// Copies the open lesson's answers and card into its attempt. Unless `is_private` is set, also
    /// copies the attempt into the progress.
    pub(super) fn update_attempt(&mut self, is_private: bool) {
        let is_current = self.current_attempt().is_some();
        let (Some(lesson), Some(open), true) = (&self.lesson, &mut self.attempt, is_current) else {
            return;
        };
        let attempt = &mut open.attempt;
        for answer in lesson.answers() {
            let is_given = !lesson.revealed_answers.contains(answer.card);
            attempt.record(GivenAnswer {
                lesson: lesson.id.clone(),
                card: answer.card.to_owned(),
                given: is_given.then(|| answer.given.to_owned()),
                is_right: is_given && answer.is_right,
            });
        }
        attempt.step = (lesson.path_position.as_ref()).map_or(0, |it| it.step_index);
        attempt.card.clone_from(&lesson.anchor().name);
        attempt.is_complete |= lesson.is_at_end_of_activity();
        if open.is_own && !is_private {
            self.lesson_progress.record_attempt(attempt);
        }
    }

    /// Opens the next attempt at `subject`.
    fn start_attempt(&mut self, subject: Subject) {
        let current = self.current_attempt();
        let last = current.or(self.lesson_progress.attempt(&subject));
        let attempt = Attempt::new(subject, last.map_or(1, |it| it.number.saturating_add(1)));
        self.attempt = Some(OpenAttempt {
            attempt,
            is_own: true,
        });
    }
}

impl Lesson {
    /// Returns whether the lesson is at its last card, and no other lesson follows on its path.
    pub(crate) fn is_at_end_of_activity(&self) -> bool {
        let has_later_lesson = |position: &PathPosition| {
            let steps = path::steps(&position.path).unwrap_or_default();
            (steps.iter().skip(position.step_index + 1)).any(|step| step.lesson_id().is_some())
        };
        self.is_on_last_card()
            && !self.has_open_question()
            && !self.path_position.as_ref().is_some_and(has_later_lesson)
    }

    /// Returns the link that contains the lesson, unless it is built in.
    pub(crate) fn bundle_link(&self) -> Option<Link> {
        let files = self.custom_files.as_deref()?.clone();
        let bundle = Bundle {
            id: files.id,
            kind: files.kind,
            script: files.script,
            texts: files.texts,
        };
        Some(bundle.to_link())
    }
}

/// Returns the action that opens the lesson or path in a link, if it has one.
pub(super) fn opening_action(link: &Link) -> Option<Action> {
    let attempt = Attempt::from_link(link).map(|it| (it.subject, it.step));
    let study = match (Bundle::from_link(link), attempt) {
        (Some(bundle), _) => Study::OpenLinked(Box::new(LessonFiles {
            id: bundle.id,
            kind: bundle.kind,
            script: bundle.script,
            texts: bundle.texts,
            is_built_in: false,
        })),
        (None, Some((Subject::Lesson(id), _))) => Study::Open(id),
        (None, Some((Subject::Path(path), step))) => Study::OpenPath {
            path,
            step: Some(step),
        },
        (None, None) => return None,
    };
    Some(study.into())
}

impl Store {
    /// Opens the lesson or path in a link, with the link's answers. Returns whether it has one.
    pub(super) fn open_activity_link(&mut self, link: &Link) -> bool {
        let Some(action) = opening_action(link) else {
            return false;
        };
        self.pending = Some(PendingStart {
            state: Attempt::from_link(link).map(|_| link.clone()),
            ..PendingStart::default()
        });
        self.apply(action);
        true
    }

    /// Returns the step at which the path continues according to the pending state or, for a path
    /// that the library does not track, the unfinished attempt in the progress.
    pub(super) fn attempted_step(&self, path: &str) -> Option<usize> {
        let subject = Subject::Path(path.to_owned());
        let state = self.pending.as_ref()?.state.as_ref();
        let given = state.and_then(Attempt::from_link);
        let is_listed = path::names().any(|name| name == path);
        let stored = self.resumable_attempt(&subject).filter(|_| !is_listed);
        let attempt = given.as_ref().or(stored);
        attempt.filter(|it| it.subject == subject).map(|it| it.step)
    }

    /// Returns the unfinished attempt in the progress. A lecture always starts afresh.
    fn resumable_attempt(&self, subject: &Subject) -> Option<&Attempt> {
        let stored = self.study.lesson_progress.attempt(subject);
        stored.filter(|it| !it.is_complete && !self.view.presentation.presenting)
    }

    /// Chooses the attempt of the lesson that has just started, and restores its answers. If the
    /// lesson was opened without a card, also makes the attempt's card the pending start.
    pub(super) fn begin_attempt(&mut self) {
        let state = self.pending.as_mut().and_then(|it| it.state.take());
        let Some(subject) = self.study.subject() else {
            return state.map_or((), |state| self.resume_challenge(&state));
        };
        let given = state.as_ref().and_then(Attempt::from_link);
        let given = given.filter(|attempt| attempt.subject == subject);
        if state.is_some() && given.is_none() {
            self.reject_state();
        }
        let is_given = given.is_some();
        let is_same_path =
            matches!(subject, Subject::Path(_)) && self.study.current_attempt().is_some();
        match given.or_else(|| self.resumable_attempt(&subject).cloned()) {
            _ if is_same_path && !is_given => {}
            Some(attempt) => {
                let is_reload = (self.pending.as_ref()).is_some_and(|it| it.saved_text.is_some());
                let stored = self.study.lesson_progress.attempt(&subject);
                let is_own = !is_given || is_reload && stored.is_some_and(|it| *it == attempt);
                self.resume_at_attempt(&attempt, is_given);
                self.study.attempt = Some(OpenAttempt { attempt, is_own });
            }
            None => {
                self.study.attempt = None;
                self.study.start_attempt(subject);
            }
        }
        if let (Some(lesson), Some(open)) = (&mut self.study.lesson, &self.study.attempt) {
            lesson.restore_answers(open.attempt.answers());
        }
    }

    /// Makes the attempt's card the pending start, unless the options name a card. Says so if the
    /// attempt is from the progress, because the learner might expect the first card.
    fn resume_at_attempt(&mut self, attempt: &Attempt, is_given: bool) {
        let (Some(pending), Some(lesson)) = (&mut self.pending, &self.study.lesson) else {
            return;
        };
        let step = (lesson.path_position.as_ref()).map_or(0, |it| it.step_index);
        let card = lesson
            .find_card(&attempt.card)
            .filter(|_| step == attempt.step);
        let is_open = pending.opens_inspection && pending.start.is_none();
        let Some(card) = card.filter(|_| is_given || is_open && pending.saved_text.is_none())
        else {
            return;
        };
        pending.start = Some(Start::Step(card + 1));
        if !is_given && card > 0 {
            self.offer_first_card(card + 1);
        }
    }

    /// Says at which one-based card the lesson has resumed, with a button that starts it again.
    pub(super) fn offer_first_card(&mut self, card: usize) {
        let first = Offer::new(keys::NOTICE_FROM_START, Study::FirstCard);
        let args = vec![("card", card.to_string())];
        (self.view.notices).show_offer(keys::NOTICE_GOES_ON, args, first);
    }

    /// Shows the first card. A lesson on its own begins a new attempt. A path keeps its answers.
    pub(super) fn restart_lesson(&mut self) -> bool {
        let attempt = self.study.current_attempt();
        let has_answers = attempt.is_some_and(|it| !it.answers().is_empty());
        if let Some(subject @ Subject::Lesson(_)) = self.study.subject().filter(|_| has_answers) {
            self.study.start_attempt(subject);
            if let Some(lesson) = &mut self.study.lesson {
                lesson.restore_answers(&[]);
            }
        }
        self.show_card(0)
    }

    /// Replays the run in a host page's state on the challenge that has just started.
    fn resume_challenge(&mut self, state: &Link) {
        let lesson = self.study.lesson.as_mut();
        let lesson = lesson.filter(|lesson| challenge_id(state) == Some(&lesson.id));
        let run = course::lesson::run(&state.script).ok();
        let run = run.filter(|run| run.timeline.origin() == self.run.timeline.origin());
        let (Some(lesson), Some(mut run)) = (lesson, run) else {
            return self.reject_state();
        };
        lesson.solution_shown = state.view.ends_with(SHOWN);
        let goal = lesson.find_card(GOAL).unwrap_or(0);
        run.timeline.seek(state.position.unwrap_or(usize::MAX));
        self.show_card(goal);
        self.player().replay(&run.timeline, true);
    }

    fn reject_state(&mut self) {
        self.notify_error(NoticeKind::InvalidOption, keys::OPTION_STATE, Vec::new());
    }
}
