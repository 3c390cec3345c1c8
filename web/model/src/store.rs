//! The state of the app and the reducer that changes it.
//!
//! The store uses no browser API. Time arrives as an `Elapsed` action and sizes as `Resized`. Work
//! that needs a browser is returned as an [`Effect`].
//!
//! The store has eight parts, and each uses only those before it: [`base`], [`run`],
//! [`inspector`], [`study`], [`lectures`], [`screen`], [`storage`] and `reducer`.
//!
//! A type has all its methods in one part. An operation on several pieces of state goes through a
//! struct that borrows only those pieces, such as [`run::player::Player`]. Such a struct cannot
//! replace the run, so it returns the action that opens another run.

pub mod base;
pub mod effect;
#[cfg(any(test, feature = "fixtures"))]
pub mod fixture;
pub mod inspector;
pub mod lectures;
mod reducer;
pub mod run;
pub mod screen;
pub mod storage;
pub mod study;
#[cfg(test)]
mod tests;

use crate::action::{Action, Code, Hover, Lecture, Run, Select, Study, Time, View, Why};
use crate::i18n::{Key, Locale, keys};
use crate::store::effect::Effect;
use activity::ResultLink;
use base::options::Options;
use base::pending::PendingStart;
use base::prefs::{Motion, Prefs};
use lectures::{Lectures, OpenLecture, StepRequest};
use reducer::history::History;
use reducer::restore::PendingRestore;
use run::RunState;
use run::client::ClientState;
use run::playback::Playback;
use run::selection::Selection;
use screen::sizes::Sizes;
use screen::state::ScreenState;
use screen::view::ViewState;
use storage::Storage;
use storage::saved_run::SavedRun;
use study::StudyState;
use study::attempt::ActivityResult;
use study::lesson_progress::LessonProgress;
use study::predict::{PredictState, QuestionCard};
use timeline::lab::Lab;

/// The number of steps that one call of [`Store::prepare_step_back`] reads.
const STEPS_PER_PREPARATION: usize = 20;

/// The complete state of one app instance. Everything on screen is derived from it.
pub struct Store {
    /// The current run, including the simulator at the current position.
    pub run: RunState,
    pub playback: Playback,
    pub selection: Selection,
    /// The proposal and the request that the user is typing.
    pub client: ClientState,
    /// The open lesson and the user's progress through all lessons.
    pub study: StudyState,
    pub lectures: Lectures,
    pub view: ViewState,
    /// The runs before and after the current one, for undo and redo.
    history: History,
    /// Where to start in a lesson or script that is still being fetched.
    pub pending: Option<PendingStart>,
    /// Set while a long saved run is being replayed. The app then shows only a progress bar.
    pub pending_restore: Option<PendingRestore>,
    /// Saved runs, newest first. They are reloaded whenever the library opens.
    pub saved_runs: Vec<SavedRun>,
    /// Incremented whenever the app has to be redrawn.
    pub revision: u64,
    /// Effects that are waiting for [`Store::take_effects`].
    effects: Vec<Effect>,
}

impl Store {
    /// Creates the store of a new app instance. Call [`Store::take_effects`] next, because the
    /// options may name a lesson or script to fetch.
    pub fn new(options: Options, prefs: Prefs, motion: Motion) -> Self {
        let run = RunState::open(&options);
        let earlier_run = run.of_earlier_url(&options);
        let (is_earlier, run) = (earlier_run.is_some(), earlier_run.unwrap_or(run));
        let mut store = Store {
            playback: Playback::paused_at(run.timeline.lab().now_ms(), &options, motion),
            selection: Selection::of_leader(&run),
            run,
            client: ClientState::default(),
            study: StudyState::default(),
            lectures: Lectures::default(),
            view: ViewState::new(&options, prefs),
            history: History::default(),
            pending: None,
            pending_restore: None,
            saved_runs: Vec::new(),
            revision: 0,
            effects: Vec::new(),
        };
        store.study.predict = PredictState::new(options.predict);
        store.player().record_step();
        let result = options.link.as_ref().map(ResultLink::from);
        let linked = result.as_ref().and_then(study::attempt::opening_action);
        if let (Some(link), None) = (&options.link, &linked) {
            store.open_link(link);
            store.predictor().ask_linked_question(options.skipped_questions);
        }
        if let Some(practice) = options.practice {
            store.open_linked_practice(practice);
            return store;
        }
        let mut path = None;
        if let Some(link) = options.path.filter(|_| linked.is_none()) {
            let Some(steps) = store.open_linked_lecture(link, options.slide, &options.state) else {
                return store;
            };
            path = Some(Study::OpenPath { path: steps, step: None });
        }
        let lesson = path.or(options.lesson.map(Study::Open)).map(Action::Study);
        let source = options.src.map(|url| Run::OpenSource(url).into());
        let screen = options.link.as_ref().map(ScreenState::lines_of).unwrap_or_default();
        let has_linked_position = options.link.is_some_and(|link| link.position.is_some());
        let pending = PendingStart {
            start: options.start,
            autoplay: options.autoplay,
            opens_inspection: true,
            may_open_presentation: !has_linked_position && options.inspection.call.is_none(),
            screen,
            seed: options.given_seed,
            probe: options.given_probe,
            state: options.state.or(result.filter(ResultLink::has_lesson_work)),
            ..PendingStart::default()
        };
        match linked.or(lesson).or(source) {
            // The start position can only be applied once the fetch has finished.
            Some(fetch) => {
                store.pending = Some(pending);
                store.apply(fetch);
            }
            None => store.apply_start(pending),
        }
        if is_earlier {
            store.report_earlier_version();
        }
        store
    }

    /// Restores the lesson progress and the saved runs of earlier visits. After a reload, also
    /// restores this tab's state from `saved`. Without `saved`, a path named in the options
    /// continues where the learner stopped. Does nothing if a host page stores the state instead.
    pub fn with_saved_state(
        mut self,
        lesson_progress: LessonProgress,
        saved_runs: Vec<SavedRun>,
        saved: Option<String>,
    ) -> Self {
        if !self.offers().study.stores_progress {
            return self;
        }
        self.study.lesson_progress = lesson_progress;
        // Like a file, it is not edited yet, so typing over it leaves the saved script as it is.
        let latest_script = saved_runs.iter().find_map(SavedRun::typed_script);
        self.view.script.replace(latest_script.unwrap_or_default().to_owned());
        self.saved_runs = saved_runs;
        let has_state = self.pending.as_ref().is_none_or(|it| it.state.is_some() || it.is_slide);
        match (saved, self.study.path_position.take_if(|_| !has_state)) {
            (Some(saved), _) => {
                self.study.path_position = None;
                self.resume(&saved);
            }
            // Reopen the path, because the step to continue at depends on the progress.
            (None, Some(path_position)) => {
                self.effects.clear();
                let request = self.paths().open(&path_position.path, None);
                self.forward(request);
            }
            (None, None) => self.resume_practice(),
        }
        self
    }

    /// Applies an action and returns the effects that the browser must perform.
    pub fn reduce(&mut self, action: impl Into<Action>) -> Vec<Effect> {
        self.apply(action.into());
        self.take_effects()
    }

    /// Returns the action that continues unfinished work. The app dispatches it between frames.
    pub fn background_work(&self) -> Option<Action> {
        if self.pending_restore.is_some() {
            return Some(Run::ContinueRestore.into());
        }
        let (search, answer) =
            (self.run.panels.calls.search.as_ref(), self.run.panels.why.as_ref());
        if search.is_some_and(|search| !search.is_finished()) {
            return Some(Code::ContinueSearch.into());
        }
        if answer.is_some_and(|answer| !answer.is_finished()) {
            return Some(Why::Continue.into());
        }
        if self.playback.skip.is_some() {
            return Some(Time::ContinueSkip.into());
        }
        if self.run.panels.comparison.is_replaying() {
            return Some(Run::ContinueComparison.into());
        }
        self.run.is_history_behind(self.screen().depth()).then(|| Run::ContinueHistory.into())
    }

    /// Returns whether [`prepare_step_back`](Self::prepare_step_back) has work to do.
    pub fn can_prepare_step_back(&self) -> bool {
        // A page can have many embeds that nobody uses.
        let is_in_use = self.view.is_standalone || self.run.user.has_moved;
        is_in_use
            && !self.playback.is_playing()
            && !self
                .run
                .with_outline(self.screen().shown(), |it| it.has_read_before(self.position()))
    }

    /// Does a short piece of the work that the next step back would otherwise do. It changes
    /// nothing that is shown.
    pub fn prepare_step_back(&self) {
        let shown = self.screen().shown();
        self.run.with_outline(shown, |it| it.read_before(self.position(), STEPS_PER_PREPARATION));
    }

    /// Returns the action that loads the stored lectures into the store, if they have changed.
    /// Dispatch it before every other action and after each write to storage.
    pub fn changed_lectures(&self, storage: &impl Storage) -> Option<Lecture> {
        let has_access = self.offers().lecture.has_saved_lectures;
        let stored = has_access.then(|| storage::lectures::load_all(storage))?;
        (stored != self.lectures.collection.stored).then_some(Lecture::Stored(stored))
    }

    /// Returns the next lesson or script to prefetch for the open lecture. Returns `None` while
    /// another fetch is pending, so that the requested slide loads first.
    pub fn next_step_request(&mut self) -> Option<StepRequest> {
        if self.pending.is_some() {
            return None;
        }
        self.lectures.next_request(self.view.prefs.locale)
    }

    /// Removes and returns the queued effects.
    pub fn take_effects(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.effects)
    }

    /// Returns the simulator at the current position.
    pub fn lab(&self) -> &Lab {
        self.run.timeline.lab()
    }

    /// Returns the current position: the number of inputs applied so far.
    pub fn position(&self) -> usize {
        self.run.timeline.position()
    }

    /// Returns the open lecture and the index of the slide on screen, if a slide is shown.
    pub(crate) fn current_slide(&self) -> Option<(&OpenLecture, usize)> {
        self.lectures.current_slide(&self.study, &self.run)
    }

    /// Returns the card of Predict's question, if the run is at the question's position.
    pub(crate) fn shown_question(&self) -> Option<&QuestionCard> {
        self.study.shown_question(&self.run)
    }

    /// Returns whether the run has moved away from a question to which the user can return.
    pub fn has_left_question(&self) -> bool {
        self.study.has_left_question(&self.run)
    }

    /// Returns the result of the open activity, if there is one.
    pub fn activity_result(&self) -> Option<ActivityResult> {
        self.study.activity_result(&self.run)
    }

    pub fn locale(&self) -> Locale {
        self.view.prefs.locale
    }

    /// Returns the text for `key` in the current language.
    pub fn text(&self, key: Key) -> String {
        self.locale().get(key).into_owned()
    }

    /// Returns the text for `key` in the current language, with its placeholders filled in.
    pub fn fill(&self, key: Key, args: &[(&str, String)]) -> String {
        self.locale().format(key, args)
    }

    /// Applies an action, leaving its effects in the queue, and then updates the derived state.
    pub(super) fn apply(&mut self, action: Action) {
        // The browser shows a keystroke in the text field, so nothing has to be updated or redrawn.
        if let Action::Lecture(key @ Lecture::Type(..)) = action {
            return self.reduce_lecture(key);
        }
        let before = is_status_update(&action).then(|| self.drawn_status());
        if before.is_none() {
            self.selection.menu = None;
        }
        self.route(action);
        if self.run.user.demonstrations.is_watched {
            self.run.user.demonstrations.is_watched = self.offers().page.is_demonstrating;
        }
        self.settle();
        self.lecture_actions().refresh();
        if before != Some(self.drawn_status()) {
            self.revision += 1;
            if self.study.lesson.is_none() && self.study.question.is_none() {
                self.selection.follow_newer_leader(&self.run);
            }
            self.update_attempt();
            self.study.record_card();
            self.lessons().follow_answer();
        }
        let (locale, lesson) = (self.locale(), self.study.lesson.as_mut());
        if let Some(location) = lesson.and_then(|lesson| lesson.request_translation(locale)) {
            let (id, tag) = (location.id, locale.tag());
            let file = format!("{}/{id}/{tag}.txt", location.directory);
            self.effects.push(Effect::FetchTranslation { id, file, tag });
        }
    }

    /// Records new work on the lesson in the progress, and clears outdated redo history. Every
    /// action does this already, so call it only after using [`Store::player`] directly.
    pub fn settle(&mut self) {
        self.follow_progress_reset();
        self.study.record_card();
        self.study.record_solution(self.run.setup.seed);
        self.clear_outdated_redo();
    }

    /// Returns the visible state that a [status update](is_status_update) can change. It omits the
    /// displayed time, because the browser animates the messages between two steps.
    fn drawn_status(&self) -> (usize, bool, Option<Hover>, Sizes) {
        let (playing, hovered) = (self.playback.is_playing(), self.selection.hovered);
        (self.position(), playing, hovered, self.view.sizes)
    }

    /// Copies the learner's work into the open attempt. Shows a notice if another tab has already
    /// given different answers.
    fn update_attempt(&mut self) {
        let has_other_answers = match self.study.practice {
            Some(_) => self.predictor().update_attempt(),
            None => self.attempts().update(),
        };
        if has_other_answers {
            self.view.notices.inform(keys::NOTICE_FIRST_ANSWERS, Vec::new());
        }
    }
}

/// Returns whether an action only reports the time, the pointer, a size or the stored progress.
/// Such an action redraws only if it changes something visible. Every other action always redraws.
fn is_status_update(action: &Action) -> bool {
    matches!(
        action,
        Action::Time(Time::Elapsed(_))
            | Action::Select(Select::Hover(_))
            | Action::View(View::Resized(..))
            | Action::Study(Study::ProgressLoaded(_))
    )
}
