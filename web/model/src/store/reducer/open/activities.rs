//! Opens the run of a lesson, of its worked solution or of a practice set.
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::catalogue;
use crate::store::base::digest::Digest;
use crate::store::base::notice::NoticeKind;
use crate::store::base::pending::PendingStart;
use crate::store::effect::Effect;
use crate::store::run::playback::MAX_CARD_ANIMATION_MS;
use crate::store::run::setup::{Setup, Source};
use crate::store::storage::saved_run::SavedText;
use crate::store::study::OpenActivity;
use crate::store::study::attempt::{OpenAttempt, opening_action};
use crate::store::study::lesson::{Lesson, LessonFiles};
use crate::store::study::predict::Practice;
use activity::{PracticeLink, ResultLink, lesson_id};
use course::lesson::{self, Kind};

/// The number of consecutive seeds that are tried until a challenge's solution works.
const MAX_SEED_TRIES: u64 = 100;

impl Store {
    /// Opens the lesson, path or challenge of a link, with the link's answers or run. Returns
    /// `false` if it has none.
    pub(super) fn open_activity_link(&mut self, link: ResultLink) -> bool {
        let Some(action) = opening_action(&link) else {
            return false;
        };
        self.pending = Some(PendingStart {
            state: link.has_lesson_work().then_some(link),
            ..PendingStart::default()
        });
        self.apply(action);
        true
    }

    /// Replaces the run with a practice set, at its first open question or else at its result.
    pub(in crate::store) fn open_practice(&mut self, link: PracticeLink) {
        self.start_practice(link, false);
    }

    /// Opens the practice set in the options, whose answers might be somebody else's.
    pub(in crate::store) fn open_linked_practice(&mut self, link: PracticeLink) {
        let is_linked = self.attempts().is_linked_result(&link.to_attempt());
        self.start_practice(link, is_linked);
    }

    fn start_practice(&mut self, link: PracticeLink, is_linked: bool) {
        let attempt = self.attempts().open_given(link.to_attempt(), is_linked);
        let practice = Practice::new(link, attempt);
        if let Some(run) = practice.start_run() {
            run.save_state.is_linked_result.set(is_linked);
            self.switch_run(
                run,
                OpenActivity { practice: Some(practice), ..OpenActivity::default() },
            );
            self.predictor().show_practice_card();
        }
    }

    /// Continues the stored attempt at the practice set that has just been opened. The set then
    /// replaces the saved run that it continues, so that the library lists an attempt once.
    pub(in crate::store) fn resume_practice(&mut self) {
        self.predictor().resume_practice();
        let is_stored = |it: &&Practice| it.attempt.is_stored(&self.study.lesson_progress);
        let Some(practice) = self.study.practice.as_ref().filter(is_stored) else {
            return;
        };
        let open = practice.link.to_attempt();
        let is_continued = |text: &&str| {
            let saved = SavedText::parse(text).and_then(|saved| saved.practice());
            saved.is_some_and(|saved| open.continues(&saved.to_attempt()))
        };
        let mut texts = self.saved_runs.iter().map(|run| run.text.as_str());
        self.run.save_state.saved_as.set(texts.find(is_continued).map(Digest::new));
    }

    /// Requests the files of a built-in lesson or challenge.
    pub(in crate::store) fn request_lesson(&mut self, id: String) {
        match self.lessons().locate(&id) {
            Some(location) => self.effects.push(Effect::FetchLesson(location)),
            None => self.report_missing_lesson(id),
        }
    }

    pub(in crate::store) fn report_missing_lesson(&mut self, id: String) {
        self.finish_fetch();
        let args = vec![("id", id)];
        self.view.notices.report(NoticeKind::MissingLesson, keys::NOTICE_NO_LESSON, args);
    }

    /// Starts a lesson whose files have been loaded. Applies the seed from the URL to a challenge,
    /// and resumes a lesson that was left unfinished unless a start was requested.
    pub(in crate::store) fn on_lesson_loaded(&mut self, mut files: LessonFiles) {
        let is_unnamed = files.id.is_empty();
        if is_unnamed {
            files.id = lesson_id::derive(&script::unpin(&files.script), &files.texts);
        }
        files.script = self.pin_to_saved_version(files.script);
        let seed = self.seed_of_linked_run().or(self.pending.as_ref().and_then(|it| it.seed));
        let mut unusable_seed = None;
        if let Some(seed) = seed.filter(|_| files.kind == Kind::Challenge) {
            // A host page derives the seed from the student's ID. The student cannot choose another
            // seed if the solution fails, so try the following seeds.
            let tries = if self.offers().study.is_graded_by_host { MAX_SEED_TRIES } else { 1 };
            let mut seeded =
                (0..tries).map(|more| script::with_seed(&files.script, seed.wrapping_add(more)));
            match seeded.find(|script| lesson::run(script).is_ok()) {
                Some(script) => files.script = script,
                None => unusable_seed = Some(seed),
            }
        }
        let previous = self.study.lesson.as_ref().and_then(|it| it.attempt.clone());
        let previous = previous.or_else(|| self.lectures.open.as_mut()?.attempt.take());
        if self.start_lesson(&files, unusable_seed) {
            if is_unnamed {
                self.attempts().adopt_unnamed();
            }
            self.begin_attempt(previous);
            if self.pending.is_none() {
                self.lessons().resume();
            }
        }
        self.finish_fetch();
    }

    /// Starts a lesson from dropped files at its first card, and lists the problems that `raftglass
    /// check` would report.
    pub(in crate::store) fn on_lesson_dropped(&mut self, mut files: LessonFiles) {
        // A copy of a built-in lesson must not share that lesson's progress and grades.
        if files.id.is_empty() || catalogue::locate(&files.id).is_some() {
            files.id = lesson_id::derive(&files.script, &files.texts);
        }
        if !self.start_lesson(&files, None) {
            return;
        }
        self.begin_attempt(None);
        // Restart an unfinished attempt, so that the author sees the lesson as a new learner would.
        // Keep a finished attempt, because it has a result.
        if self.study.current_attempt().is_some_and(|attempt| !attempt.is_complete) {
            self.start_again();
        }
        let named = |(tag, text): &(String, String)| (format!("{tag}.md"), text.clone());
        let sources = Vec::from_iter(files.texts.iter().map(named));
        let report = lesson::check(files.kind, &files.script, &sources);
        if let Some(lesson) = &mut self.study.lesson {
            lesson.problems = report.problems.iter().map(ToString::to_string).collect();
            lesson.advice = report.remarks.iter().map(ToString::to_string).collect();
        }
    }

    /// Closes the open panel and starts a lesson, which has no attempt yet. If its files are
    /// invalid, shows a notice and keeps the current run. Returns whether the lesson has started.
    fn start_lesson(&mut self, files: &LessonFiles, unusable_seed: Option<u64>) -> bool {
        // Close the library, which would hide an error notice.
        self.view.close_panel_for_new_run();
        match Lesson::load(files) {
            Ok((mut lesson, setup, timeline)) => {
                lesson.unusable_seed = unusable_seed;
                self.replace_run(setup, timeline);
                self.lessons().begin(lesson);
                true
            }
            Err(why) => {
                let args = vec![("id", files.id.clone()), ("why", why)];
                self.view.notices.report(NoticeKind::InvalidLesson, keys::NOTICE_LESSON, args);
                false
            }
        }
    }

    fn begin_attempt(&mut self, previous: Option<OpenAttempt>) {
        self.attempts().begin(previous);
        if let Some(run) = self.linked_run().cloned() {
            return self.show_linked_run(run);
        }
        // If no attempt has consumed the pending state, it should be a challenge's run, so replay
        // it.
        if let Some(state) = self.pending.as_mut().and_then(|it| it.state.take())
            && let Some(run) = self.lessons().resume_challenge(state)
        {
            self.player().replay(&run, true);
        }
    }

    /// Reveals the answer if a question is open. Otherwise replaces the run with the worked
    /// solution and plays it from the current card. Reaching the goal then no longer counts as the
    /// learner's result.
    pub(in crate::store) fn show_solution(&mut self) {
        if self.study.reveal_answer() {
            return;
        }
        let Some(lesson) = &self.study.lesson else {
            return;
        };
        let position = lesson.anchor().position;
        let mut setup = Setup {
            source: Source::Custom(lesson.solved_script.clone()),
            ..self.run.setup.clone()
        };
        let Ok(timeline) = setup.start() else {
            return;
        };
        let (end, mut lesson_state) = (timeline.len(), self.study.lesson.clone());
        if let Some(lesson) = &mut lesson_state {
            lesson.task.solution_shown |= lesson.task.result.is_none();
        }
        self.replace_run(setup, timeline);
        self.study.lesson = lesson_state;
        self.run.user.has_moved = true;
        self.run.timeline.seek(position);
        self.player().show_position();
        if self.playback.has_reduced_motion() {
            self.run.timeline.seek(end);
            self.player().show_position();
        } else {
            self.player().play_until(end, MAX_CARD_ANIMATION_MS);
        }
    }
}
