//! Keeps the learner's attempt at a lesson, an exam, a path or a practice set, and resumes one from
//! this browser's progress, from a link, or from the `state` of a host page.
mod open;
mod result;
#[cfg(test)]
mod tests;

pub use open::OpenAttempt;
pub use result::{ActivityResult, Score};

use super::embedding::Start;
use super::lesson::{Lesson, LessonFiles};
use super::lesson_progress::LessonProgress;
use super::notice::{NoticeKind, Offer};
use super::path::{self, PathPosition};
use super::predict::Practice;
use super::{PendingStart, Store, StudyState};
use crate::action::{Action, Study};
use crate::i18n::keys;
use activity::{Attempt, Bundle, ChallengeRun, GivenAnswer, ResultLink, Subject};
use course::lesson::{GOAL, Kind};
use course::link::Link;

impl StudyState {
    /// Returns the attempt at the open lesson or its path.
    pub fn current_attempt(&self) -> Option<&Attempt> {
        Some(&self.lesson.as_ref()?.attempt.as_ref()?.attempt)
    }
}

impl Lesson {
    /// Returns what the lesson counts towards. A challenge on its own has no questions, and its run
    /// is its result.
    fn subject(&self) -> Option<Subject> {
        match (&self.path_position, self.kind) {
            (Some(position), _) => Some(Subject::Path(position.path.clone())),
            (None, Kind::Lesson) => Some(Subject::Lesson(self.id.clone())),
            (None, Kind::Challenge) => None,
        }
    }

    fn step_index(&self) -> usize {
        self.path_position.as_ref().map_or(0, |it| it.step_index)
    }

    /// Returns whether the lesson is at its last card, and no other lesson follows on its path.
    pub(crate) fn is_at_end_of_activity(&self) -> bool {
        let has_later_lesson = |it: &PathPosition| it.last_lesson_step() > Some(it.step_index);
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

    /// Copies the answers and the current card into the attempt.
    fn update_attempt(&mut self) {
        let Some(mut open) = self.attempt.take() else {
            return;
        };
        for answer in self.answers() {
            let is_given = !self.revealed_answers.contains(answer.card);
            open.record(GivenAnswer {
                lesson: self.id.clone(),
                card: answer.card.to_owned(),
                given: is_given.then(|| answer.given.to_owned()),
                is_right: is_given && answer.is_right,
            });
        }
        open.attempt.step = self.step_index();
        open.attempt.card.clone_from(&self.anchor().name);
        if !open.attempt.is_complete && self.is_at_end_of_activity() {
            open.attempt.is_complete = true;
            // Without questions, reaching the end is the result.
            if result::questions(&open.attempt, self).is_empty() {
                open.mark_unsaved();
            }
        }
        self.attempt = Some(open);
    }

    /// Returns whether the answers in an attempt can have been given in this lesson.
    fn fits(&self, attempt: &Attempt) -> bool {
        attempt.answers().iter().all(|answer| {
            let is_right = |question: &script::Question| {
                (answer.given.as_ref()).is_some_and(|given| question.is_right(given))
            };
            self.question_on(&answer.card).map(is_right) == Some(answer.is_right)
        })
    }
}

impl Practice {
    /// Copies the answers into the attempt.
    fn update_attempt(&mut self) {
        let current = self.link.to_attempt();
        for answer in current.answers() {
            self.attempt.record(answer.clone());
        }
        self.attempt.attempt.is_complete = current.is_complete;
    }
}

/// Returns the action that opens the lesson or path in a link, if it has one.
pub(super) fn opening_action(link: &ResultLink) -> Option<Action> {
    let study = match link {
        ResultLink::Lesson(bundle) | ResultLink::Attempt(_, Some(bundle)) => {
            Study::OpenLinked(Box::new(LessonFiles {
                id: bundle.id.clone(),
                kind: bundle.kind,
                script: bundle.script.clone(),
                texts: bundle.texts.clone(),
                is_built_in: false,
            }))
        }
        ResultLink::Attempt(attempt, None) => match &attempt.subject {
            Subject::Lesson(id) => Study::Open(id.clone()),
            Subject::Path(path) => Study::OpenPath {
                path: path.clone(),
                step: Some(attempt.step),
            },
            Subject::Practice(_) => return None,
        },
        _ => return None,
    };
    Some(study.into())
}

impl Store {
    /// Opens the lesson or path in a link, with the link's answers. Returns whether it has one.
    pub(super) fn open_activity_link(&mut self, link: ResultLink) -> bool {
        let Some(action) = opening_action(&link) else {
            return false;
        };
        self.pending = Some(PendingStart {
            state: matches!(link, ResultLink::Attempt(..)).then_some(link),
            ..PendingStart::default()
        });
        self.apply(action);
        true
    }

    /// Returns the step at which the path continues according to the pending state or the stored
    /// attempt. A finished path opens at its start, which offers the result. During the first
    /// attempt at a listed path, the library decides, because it knows which lessons are done.
    pub(super) fn attempted_step(&self, path: &str) -> Option<usize> {
        let subject = Subject::Path(path.to_owned());
        if let Some(ResultLink::Attempt(given, _)) = self.pending.as_ref()?.state.as_ref() {
            return (given.subject == subject).then_some(given.step);
        }
        let stored = self.study.lesson_progress.attempt(&subject);
        let stored = stored.filter(|_| !self.view.presentation.presenting)?;
        if stored.is_complete {
            return Some(0);
        }
        let is_listed = path::names().any(|name| name == path);
        (stored.number > 1 || !is_listed).then_some(stored.step)
    }

    /// Chooses the attempt of the lesson that has just started, and restores its answers. A path
    /// continues the attempt of its `previous` lesson. A lecture always starts afresh.
    pub(super) fn begin_attempt(&mut self, previous: Option<OpenAttempt>) {
        let state = self.pending.as_mut().and_then(|it| it.state.take());
        let Some(lesson) = &self.study.lesson else {
            return;
        };
        let Some(subject) = lesson.subject() else {
            return state.map_or((), |state| self.resume_challenge(state));
        };
        let given = match &state {
            Some(ResultLink::Attempt(attempt, _)) => Some(attempt.clone()),
            _ => None,
        };
        let given = given.map(|attempt| match lesson.custom_files {
            Some(_) => attempt.with_lesson_id(&lesson.id),
            None => attempt,
        });
        let given = given.filter(|attempt| attempt.subject == subject);
        if state.is_some() && given.is_none() {
            self.reject_state();
        }
        let is_same_path =
            |it: &OpenAttempt| matches!(subject, Subject::Path(_)) && it.attempt.subject == subject;
        let open = match (given, previous.filter(is_same_path)) {
            (Some(given), _) => {
                self.resume_at_attempt(&given, true);
                self.open_given_attempt(given)
            }
            (None, Some(previous)) => previous,
            _ if self.view.presentation.presenting => OpenAttempt::new(Attempt::new(subject, 1)),
            _ => {
                let stored = OpenAttempt::stored(subject, &self.study.lesson_progress);
                if !stored.attempt.is_complete {
                    self.resume_at_attempt(&stored.attempt, false);
                }
                stored
            }
        };
        if let Some(lesson) = &mut self.study.lesson {
            lesson.restore_answers(open.attempt.answers());
            lesson.attempt = Some(open);
        }
    }

    /// Opens an attempt from a link, a reload or a host page.
    pub(super) fn open_given_attempt(&mut self, attempt: Attempt) -> OpenAttempt {
        let mut open = OpenAttempt::new(attempt);
        // These answers are the learner's own, although the progress lacks them.
        let is_own = self.view.embed.has_host_state || self.view.presentation.presenting;
        if is_own && !open.attempt.answers().is_empty() {
            open.mark_unsaved();
        }
        open
    }

    /// Makes the attempt's card the pending start, unless the options name a card. Says so if the
    /// attempt is from the progress, because the learner might expect the first card.
    fn resume_at_attempt(&mut self, attempt: &Attempt, is_given: bool) {
        let (Some(pending), Some(lesson)) = (&mut self.pending, &self.study.lesson) else {
            return;
        };
        let card = lesson.find_card(&attempt.card);
        let card = card.filter(|_| lesson.step_index() == attempt.step);
        let is_open = pending.opens_inspection && pending.start.is_none();
        let Some(card) = card.filter(|_| is_given || is_open && pending.saved_text.is_none())
        else {
            return;
        };
        pending.start = Some(Start::Step(card + 1));
        if !is_given && card > 0 {
            self.offer_to_start_again(card + 1);
        }
    }

    /// Continues the attempt that an earlier release stored without an ID, if it fits the lesson
    /// that has just started. That release had one such attempt for all lessons without an ID.
    pub(super) fn adopt_unnamed_attempt(&mut self) {
        let (progress, unnamed) = (
            &mut self.study.lesson_progress,
            Subject::Lesson(String::new()),
        );
        let (Some(lesson), Some(attempt)) = (&self.study.lesson, progress.attempt(&unnamed)) else {
            return;
        };
        let attempt = attempt.clone().with_lesson_id(&lesson.id);
        if lesson.fits(&attempt) && progress.attempt(&attempt.subject).is_none() {
            progress.record_attempt(&attempt);
        }
    }

    /// Copies the learner's work into the open attempt and, except in a lecture, into the progress.
    /// Returns whether the stored attempt had other answers, which are now shown instead.
    pub(super) fn update_attempt(&mut self) -> bool {
        let is_stored = !self.view.presentation.presenting;
        let progress = &mut self.study.lesson_progress;
        if let Some(practice) = &mut self.run.practice {
            practice.update_attempt();
            if !(is_stored && practice.attempt.reconcile(progress)) {
                return false;
            }
            practice.link.restore(&practice.attempt.attempt);
            let index = practice.index.min(practice.link.answers.len());
            return self.show_practice_item(index);
        }
        let Some(lesson) = &mut self.study.lesson else {
            return false;
        };
        lesson.update_attempt();
        let Some(open) = lesson.attempt.as_mut().filter(|_| is_stored) else {
            return false;
        };
        let has_changed = open.reconcile(progress);
        if has_changed {
            let answers = open.attempt.answers().to_vec();
            lesson.restore_answers(&answers);
        }
        has_changed
    }

    /// Merges in the progress of all tabs, whose answers came first.
    pub(super) fn take_stored_progress(&mut self, mut stored: LessonProgress) {
        stored.merge(&self.study.lesson_progress);
        self.study.lesson_progress = stored;
    }

    /// Says at which one-based card the activity has resumed, with a button that starts it again.
    pub(super) fn offer_to_start_again(&mut self, card: usize) {
        let offer = Offer::new(keys::NOTICE_FROM_START, Study::StartAgain);
        let args = vec![("card", card.to_string())];
        (self.view.notices).show_offer(keys::NOTICE_GOES_ON, args, offer);
    }

    /// Begins the next attempt, at the first card. An unfinished path keeps its answers, and only
    /// returns to the first card of its lesson.
    pub(super) fn start_again(&mut self) -> bool {
        let progress = &mut self.study.lesson_progress;
        if let Some(practice) = &mut self.run.practice {
            practice.attempt.start_again(progress);
            practice.link.restore(&practice.attempt.attempt);
            return self.show_practice_item(0);
        }
        let Some(lesson) = &mut self.study.lesson else {
            return false;
        };
        let path = lesson.path_position.clone();
        let restarts = |open: &&mut OpenAttempt| path.is_none() || open.attempt.is_complete;
        let Some(open) = lesson.attempt.as_mut().filter(restarts) else {
            return self.show_card(0);
        };
        open.start_again(progress);
        lesson.restore_answers(&[]);
        self.show_card(0);
        if let Some(position) = path.filter(|it| it.step_index > 0) {
            self.return_to_step(&position.path, 0, 0);
        }
        true
    }

    /// Shows the last card of the activity, which has the result.
    pub(super) fn show_result(&mut self) -> bool {
        let Some(lesson) = &self.study.lesson else {
            return false;
        };
        let position = lesson.path_position.clone();
        match position.and_then(|it| Some((it.last_lesson_step()?, it.path))) {
            Some((step, path)) => self.return_to_step(&path, step, usize::MAX),
            None => _ = self.show_card(lesson.card_count() - 1),
        }
        true
    }

    /// Replays the run in a host page's state on the challenge that has just started.
    fn resume_challenge(&mut self, state: ResultLink) {
        let ResultLink::Challenge(ChallengeRun { id, link, is_shown }) = state else {
            return self.reject_state();
        };
        let is_named = |it: &&mut Lesson| id == it.id || id.is_empty() && it.custom_files.is_some();
        let lesson = self.study.lesson.as_mut().filter(is_named);
        let run = course::lesson::run(&link.script).ok();
        let run = run.filter(|run| run.timeline.origin() == self.run.timeline.origin());
        let (Some(lesson), Some(mut run)) = (lesson, run) else {
            return self.reject_state();
        };
        lesson.solution_shown = is_shown;
        let goal = lesson.find_card(GOAL).unwrap_or(0);
        run.timeline.seek(link.position.unwrap_or(usize::MAX));
        self.show_card(goal);
        self.player().replay(&run.timeline, true);
    }

    fn reject_state(&mut self) {
        self.notify_error(NoticeKind::InvalidOption, keys::OPTION_STATE, Vec::new());
    }
}
