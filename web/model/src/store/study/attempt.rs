//! Keeps the learner's attempt at a lesson, an exam, a path or a practice set, and resumes one from
//! this browser's progress, from a link, or from the `state` of a host page.
mod open;
mod result;
#[cfg(test)]
mod tests;

pub(crate) use open::OpenAttempt;
pub use result::{ActivityResult, Score};

use super::StudyState;
use super::lesson::{Lesson, LessonFiles};
use super::lesson_progress::LessonProgress;
use super::path::PathPosition;
use crate::action::{Action, Study};
use crate::i18n::keys;
use crate::mode::StudyOffers;
use crate::store::base::catalogue;
use crate::store::base::notice::{NoticeKind, Notices, Offer};
use crate::store::base::options::Start;
use crate::store::base::pending::PendingStart;
use crate::store::run::task::GoalResult;
use activity::{Attempt, Bundle, Coursework, GivenAnswer, ResultLink};
use course::lesson::Kind;
use course::link::Link;

impl StudyState {
    /// Returns the attempt at the open lesson or its path.
    pub(crate) fn current_attempt(&self) -> Option<&Attempt> {
        Some(&self.lesson.as_ref()?.attempt.as_ref()?.attempt)
    }

    /// Returns whether the open activity shows a result from a link. It then stores nothing.
    pub(crate) fn shows_linked_result(&self) -> bool {
        self.lesson.as_ref().is_some_and(Lesson::is_linked)
            || self.practice.as_ref().is_some_and(|practice| practice.attempt.is_linked)
    }

    /// Drops the attempt on screen if a reset of the progress has deleted it, so that it is not
    /// stored again. Returns whether it has.
    pub(in crate::store) fn drop_deleted_attempt(&mut self) -> bool {
        let of_lesson = self.lesson.as_mut().and_then(|it| it.attempt.as_mut());
        let open = of_lesson.or(self.practice.as_mut().map(|it| &mut it.attempt));
        open.is_some_and(|open| open.drop_if_deleted(&self.lesson_progress))
    }

    /// Merges in the progress that any browser tab has stored. Stored answers take precedence over
    /// this tab's, because they were given first.
    pub(in crate::store) fn take_stored_progress(&mut self, mut stored: LessonProgress) {
        stored.merge_copy(&self.lesson_progress);
        self.lesson_progress = stored;
    }
}

impl Lesson {
    /// Returns the lesson or path that an attempt is recorded for. Returns `None` for a challenge
    /// outside a path, because its result is a run instead of answers.
    fn subject(&self) -> Option<Coursework> {
        match (&self.path_position, self.kind) {
            (Some(position), _) => Some(Coursework::Path(position.path.clone())),
            (None, Kind::Lesson) => Some(Coursework::Lesson(self.id.clone())),
            (None, Kind::Challenge) => None,
        }
    }

    /// Returns whether the lesson shows a result from a link.
    pub(in crate::store) fn is_linked(&self) -> bool {
        self.verdict.is_some() || self.attempt.as_ref().is_some_and(|open| open.is_linked)
    }

    fn step_index(&self) -> usize {
        self.path_position.as_ref().map_or(0, |it| it.step_index)
    }

    /// Returns whether the lesson is at its last card, and no other lesson follows on its path.
    pub(crate) fn is_on_last_card_of_activity(&self) -> bool {
        let has_later_lesson = |it: &PathPosition| it.last_lesson_step() > Some(it.step_index);
        self.is_on_last_card()
            && !self.has_open_question()
            && !self.path_position.as_ref().is_some_and(has_later_lesson)
    }

    /// Returns whether the card shows the result, which it does once every question is answered.
    pub(crate) fn is_at_end_of_activity(&self) -> bool {
        // An earlier release could finish an attempt without all answers.
        let has_result = |it: &Attempt| it.is_complete || self.open_questions(it) == 0;
        self.is_on_last_card_of_activity()
            && self.attempt.as_ref().is_none_or(|open| has_result(&open.attempt))
    }

    /// Returns a link that contains the lesson's files, unless the lesson is built in.
    pub(crate) fn bundle_link(&self) -> Option<Link> {
        let files = self.custom_files.as_deref()?.clone();
        let bundle =
            Bundle { id: files.id, kind: files.kind, script: files.script, texts: files.texts };
        Some(bundle.to_link())
    }

    /// Copies the answers, the goal and the current card into the attempt.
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
        if let Some(result) = &self.task.result
            && !self.task.solution_shown
        {
            open.attempt.record_goal(&self.id, result.inputs);
        }
        open.attempt.step = self.step_index();
        open.attempt.card.clone_from(&self.anchor().name);
        if !open.attempt.is_complete
            && self.is_on_last_card_of_activity()
            && self.open_questions(&open.attempt) == 0
        {
            open.attempt.is_complete = true;
            // Without questions, reaching the end is the result.
            if result::questions(&open.attempt, self).is_empty() {
                open.mark_unsaved();
            }
        }
        self.attempt = Some(open);
    }

    /// Returns whether each answer in `attempt` belongs to a question of this lesson, and is graded
    /// the same way here.
    fn fits(&self, attempt: &Attempt) -> bool {
        attempt.answers().iter().all(|answer| {
            let is_right = |question: &script::Question| {
                answer.given.as_ref().is_some_and(|given| question.is_right(given))
            };
            self.question_on(&answer.card).map(is_right) == Some(answer.is_right)
        })
    }
}

/// Returns the action that opens the lesson, path or challenge of a link, if it has one.
pub(in crate::store) fn opening_action(link: &ResultLink) -> Option<Action> {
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
            Coursework::Lesson(id) => Study::Open(id.clone()),
            Coursework::Path(path) => {
                Study::OpenPath { path: path.clone(), step: Some(attempt.step) }
            }
            Coursework::Practice(_) => return None,
        },
        ResultLink::Challenge(run) => Study::Open(catalogue::lesson(&run.id)?.id.to_owned()),
        _ => return None,
    };
    Some(study.into())
}

/// Chooses and keeps the attempt at the open lesson or its path.
pub(in crate::store) struct Attempts<'a> {
    pub(in crate::store) study: &'a mut StudyState,
    pub(in crate::store) notices: &'a mut Notices,
    pub(in crate::store) pending: &'a mut Option<PendingStart>,
    pub(in crate::store) offers: StudyOffers,
}

impl Attempts<'_> {
    /// Chooses the attempt for the lesson that has just started, and restores its answers. On a
    /// path, the attempt of the `previous` lesson continues. A presentation ignores the stored
    /// attempt. A challenge outside a path has no attempt, and leaves the pending `state` option
    /// unused.
    pub(in crate::store) fn begin(&mut self, previous: Option<OpenAttempt>) {
        let lesson = self.study.lesson.as_ref();
        let Some((lesson, subject)) = lesson.zip(lesson.and_then(Lesson::subject)) else {
            return;
        };
        let state = self.pending.as_mut().and_then(|it| it.state.take());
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
            reject_state(self.notices);
        }
        // Only the cards' own buttons, which set a pending start, move on within a linked result.
        let is_turning = self.pending.is_some();
        let is_same_path = |it: &OpenAttempt| {
            let is_path = matches!(subject, Coursework::Path(_));
            is_path && it.attempt.subject == subject && (is_turning || !it.is_linked)
        };
        let open = match (given, previous.filter(is_same_path)) {
            (Some(given), _) => {
                self.resume_at_attempt(&given, true);
                let is_reload = self.pending.as_ref().is_some_and(|it| it.saved_text.is_some());
                let is_linked = !is_reload && self.is_linked_result(&given);
                self.open_given(given, is_linked)
            }
            (None, Some(previous)) => previous,
            _ if !self.offers.records_attempts => OpenAttempt::new(Attempt::new(subject, 1)),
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
            let inputs = open.attempt.goal(&lesson.id);
            lesson.task.result = inputs.map(|inputs| GoalResult { inputs, link: None });
            lesson.attempt = Some(open);
        }
    }

    /// Returns whether an attempt from the options is a result to view. With a host page's `state`,
    /// it is the learner's own work instead.
    pub(in crate::store) fn is_linked_result(&self, attempt: &Attempt) -> bool {
        !self.offers.resumes_own_work && !attempt.is_blank()
    }

    /// Opens an attempt from a link, a reload or a host page.
    pub(in crate::store) fn open_given(
        &mut self,
        attempt: Attempt,
        is_linked: bool,
    ) -> OpenAttempt {
        let mut open = OpenAttempt::new(attempt);
        open.is_linked = is_linked;
        // With a host page's `state`, the answers are the learner's own, so they must be added to
        // the progress.
        let is_own = !self.offers.counts_attempts;
        if is_own && !open.attempt.answers().is_empty() {
            open.mark_unsaved();
        }
        // A reloaded attempt that the progress lacks is from before the last reset, if any.
        let progress = &self.study.lesson_progress;
        if is_own || progress.attempt(&open.attempt.subject).is_some() {
            open.resets = progress.resets();
        }
        open
    }

    /// Makes the lesson open at the attempt's card. `is_given` means that the attempt is from a
    /// link or a host page. Otherwise it is from the progress: a card in the options or a reloaded
    /// run then takes precedence, and a notice says that the lesson has resumed, because the
    /// learner might expect the first card.
    fn resume_at_attempt(&mut self, attempt: &Attempt, is_given: bool) {
        let (Some(pending), Some(lesson)) = (self.pending.as_mut(), &self.study.lesson) else {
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
            offer_to_start_again(self.notices, card + 1);
        }
    }

    /// Continues the attempt that an earlier release stored under an empty lesson ID, if its
    /// answers fit the lesson that has just started. That release shared one attempt among all
    /// lessons without an ID.
    pub(in crate::store) fn adopt_unnamed(&mut self) {
        let (progress, unnamed) =
            (&mut self.study.lesson_progress, Coursework::Lesson(String::new()));
        let (Some(lesson), Some(attempt)) = (&self.study.lesson, progress.attempt(&unnamed)) else {
            return;
        };
        let attempt = attempt.clone().with_lesson_id(&lesson.id);
        if lesson.fits(&attempt) && progress.attempt(&attempt.subject).is_none() {
            progress.record_attempt(&attempt);
        }
    }

    /// Copies the learner's work on the lesson into its attempt and, except in a presentation, into
    /// the progress. Returns whether the stored attempt had different answers, which are now shown
    /// instead.
    pub(in crate::store) fn update(&mut self) -> bool {
        let Some(lesson) = self.study.lesson.as_mut().filter(|it| !it.is_linked()) else {
            return false;
        };
        lesson.update_attempt();
        let (Some(open), true) = (&mut lesson.attempt, self.offers.records_attempts) else {
            return false;
        };
        let has_changed = open.reconcile(&mut self.study.lesson_progress);
        if has_changed {
            let answers = open.attempt.answers().to_vec();
            lesson.restore_answers(&answers);
            // Those answers might be the last ones that were missing.
            self.update();
        }
        has_changed
    }
}

/// Shows a notice that the activity has resumed at the one-based `card`, with a button that starts
/// it again.
pub(super) fn offer_to_start_again(notices: &mut Notices, card: usize) {
    let offer = Offer::new(keys::NOTICE_FROM_START, Study::StartAgain);
    let args = vec![("card", card.to_string())];
    notices.show_offer(keys::NOTICE_GOES_ON, args, offer);
}

/// Shows a notice that the `state` option belongs to another activity.
pub(super) fn reject_state(notices: &mut Notices) {
    notices.report(NoticeKind::InvalidOption, keys::OPTION_STATE, Vec::new());
}
