//! The state of the app and the reducer that changes it.
//!
//! The store uses no browser API. Time arrives as an `Elapsed` action and sizes as `Resized`. Work
//! that needs a browser is returned as an [`Effect`].
//!
//! Each part of the state has the methods that change only that part. Work on several parts goes
//! through a struct that borrows just those, such as [`player::Player`]. `Store` itself dispatches
//! actions, and opens runs and lessons, which replaces nearly every part.
//!
//! Unless its comment says otherwise, a method of `Store` that returns `bool` returns whether the
//! app must be redrawn.

pub mod attempt;
pub mod calls;
pub mod catalogue;
pub mod client;
mod commands;
pub mod compare;
pub mod effect;
pub mod embedding;
pub mod event_filter;
mod explanation;
pub mod fields;
#[cfg(any(test, feature = "fixtures"))]
pub mod fixture;
pub mod history;
pub mod inspection;
pub mod lesson;
pub mod lesson_progress;
pub mod log_check;
pub mod notice;
mod open;
pub mod options;
pub mod partition;
mod parts;
pub mod path;
pub mod playback;
pub mod player;
pub mod predict;
pub mod prefs;
pub mod presentation;
pub mod progress_changes;
pub mod run;
pub mod saved_run;
pub mod screen;
pub mod scripts;
pub mod search;
pub mod selection;
pub mod settings;
pub mod setup;
pub mod sizes;
pub mod slides;
pub mod source;
pub mod storage;
#[cfg(test)]
mod tests;
pub mod thumbnail;
mod url;
pub mod view;
mod why;

use crate::action::{Action, Code, Command, Run, Study, Why};
use crate::i18n::{Key, Locale, keys};
use activity::ResultLink;
use client::ClientState;
use effect::Effect;
use embedding::Start;
use history::RunHistory;
use lesson::StudyState;
use lesson_progress::LessonProgress;
use notice::{NoticeKind, NoticeText};
use options::Options;
use playback::Playback;
use predict::PredictState;
use prefs::{Motion, Prefs};
use run::RunState;
use saved_run::SavedRun;
use selection::Selection;
use timeline::lab::Lab;
use view::ViewState;

/// Maximum number of steps that are simulated to reach the requested start position.
const MAX_START_STEPS: usize = 20_000;

/// How to start a run or lesson that is still being fetched.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PendingStart {
    /// The position or card that the options ask for.
    start: Option<Start>,
    autoplay: bool,
    /// Whether to open the tab, call and field of the options, which only the first run does.
    opens_inspection: bool,
    /// The saved text from which to restore a lesson after a reload.
    saved_text: Option<String>,
    /// The seed from the URL. Only challenges use it.
    seed: Option<u64>,
    /// Where to resume when the user returns to a path step: a card index for a lesson, or a
    /// position for a script. A value past the end selects the end.
    offset_in_step: Option<usize>,
    /// Whether the fetched script is a step of a path.
    is_path_script: bool,
    /// The attempt or the challenge's run to resume, from a link or a host page.
    state: Option<ResultLink>,
    /// The simulator version of the saved run that the fetched script continues.
    version: cluster::SimulatorVersion,
}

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
    pub view: ViewState,
    /// The runs before and after the current one, for undo and redo.
    history: RunHistory,
    /// Set while a lesson or script is being fetched and its start has to wait.
    pub pending: Option<PendingStart>,
    /// Saved runs, newest first. They are reloaded whenever the library opens.
    pub saved_runs: Vec<SavedRun>,
    /// Incremented by every change except the passing of displayed time, so the app is redrawn only
    /// when necessary.
    pub revision: u64,
    /// Effects that are waiting for [`Store::take_effects`].
    effects: Vec<Effect>,
}

impl Store {
    /// Creates the store of a new app instance. Call [`Store::take_effects`] next, because the
    /// options may name a lesson or script to fetch.
    pub fn new(options: Options, prefs: Prefs, motion: Motion) -> Self {
        let run = RunState::open(&options);
        let mut store = Store {
            playback: Playback::paused_at(run.timeline.lab().now_ms(), &options, motion),
            run,
            selection: Selection::default(),
            client: ClientState::default(),
            study: StudyState::default(),
            view: ViewState::new(&options, prefs),
            history: RunHistory::default(),
            pending: None,
            saved_runs: Vec::new(),
            revision: 0,
            effects: Vec::new(),
        };
        store.study.predict = PredictState::new(options.predict);
        store.selection.select_leader(&store.run);
        store.player().record_step();
        let result = options.link.as_ref().map(ResultLink::from);
        let linked = result.as_ref().and_then(attempt::opening_action);
        if let (Some(link), None) = (&options.link, &linked) {
            store.open_link(link);
        }
        if let Some(practice) = options.practice {
            store.open_practice(practice);
            return store;
        }
        let path = options
            .path
            .map(|path| Study::OpenPath { path, step: None });
        let lesson = path.or(options.lesson.map(Study::Open)).map(Action::Study);
        let source = options.src.map(|url| Run::OpenSource(url).into());
        let pending = PendingStart {
            start: options.start,
            autoplay: options.autoplay,
            opens_inspection: true,
            seed: options.given_seed,
            state: (options.state).or(result.filter(|it| matches!(it, ResultLink::Attempt(..)))),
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
        store
    }

    /// Restores the lesson progress and the saved runs of earlier visits and, after a reload, the
    /// `saved` text of this tab. Without that text, reopens the path from the options at the step
    /// that the progress selects. A host page that keeps the state gets none of this.
    pub fn with_saved_state(
        mut self,
        lesson_progress: LessonProgress,
        saved_runs: Vec<SavedRun>,
        saved: Option<String>,
    ) -> Self {
        if self.view.embed.has_host_state {
            return self;
        }
        self.study.lesson_progress = lesson_progress;
        self.saved_runs = saved_runs;
        let has_state = (self.pending.as_ref()).is_none_or(|it| it.state.is_some());
        match (saved, self.study.path_position.take_if(|_| !has_state)) {
            (Some(saved), _) => {
                self.study.path_position = None;
                self.resume(&saved);
            }
            // Reopen the path, because the step to continue at depends on the progress.
            (None, Some(path_position)) => {
                self.effects.clear();
                self.open_path(&path_position.path, None);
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
        let (search, answer) = (self.run.calls.search.as_ref(), self.run.why.as_ref());
        if search.is_some_and(|search| !search.is_finished()) {
            return Some(Code::ContinueSearch.into());
        }
        let is_answering = answer.is_some_and(|answer| !answer.is_finished());
        is_answering.then(|| Why::Continue.into())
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

    /// Shows an informational notice. Always returns `true`.
    fn notify(&mut self, key: Key, args: notice::Args) -> bool {
        self.view.notices.inform(key, args);
        true
    }

    /// Shows a notice that is also reported to the host page. Always returns `true`.
    fn notify_error(&mut self, kind: NoticeKind, key: Key, args: notice::Args) -> bool {
        self.view.notices.show(NoticeText::new(kind, key, args));
        true
    }

    /// Applies an action, increments the revision if the state changed, and leaves the effects in
    /// the queue. Also requests the open lesson's translation if it is missing.
    pub(super) fn apply(&mut self, action: Action) {
        let changed = self.reduce_on_card(&action).unwrap_or_else(|| {
            let departure = self.departure(&action);
            self.dispatch(action) | self.follow_run(departure)
        });
        self.revision += u64::from(changed);
        if changed && self.study.lesson.is_none() && self.run.card.is_none() {
            self.selection.follow_newer_leader(&self.run);
        }
        if changed && self.update_attempt() {
            self.notify(keys::NOTICE_FIRST_ANSWERS, Vec::new());
        }
        self.request_translation();
        if self.run.comparison.is_pending() {
            self.refresh_comparison();
        }
    }

    /// Passes an action to the reducer of its group.
    fn dispatch(&mut self, action: Action) -> bool {
        match action {
            Action::Time(time) => self.reduce_time(time),
            Action::Select(select) => self.reduce_selection(select),
            Action::Code(code) => self.reduce_code(code),
            Action::Why(why) => self.reduce_why(why),
            Action::Client(action) => {
                let (client, mut commands) = self.client_and_commands();
                client.reduce(&mut commands, action);
                true
            }
            Action::Command(Command::Start(_)) if !self.screen().has_start_actions() => false,
            Action::Command(command) => {
                self.commands().reduce(command);
                true
            }
            Action::Run(run) => self.reduce_run(run),
            Action::Study(study) => self.reduce_study(study),
            Action::Predict(action) => self.reduce_predict(action),
            Action::View(view) => self.reduce_view(view),
            Action::Export(export) => self.queue_effect(Effect::Export(export)),
            Action::SetOptions {
                options,
                is_new_run,
            } => self.set_options(*options, is_new_run),
        }
    }

    /// Queues an effect. Always returns `false`, because nothing visible changes.
    pub(crate) fn queue_effect(&mut self, effect: Effect) -> bool {
        self.effects.push(effect);
        false
    }

    /// Restores a saved lesson if `pending` has one. Otherwise seeks to the requested start,
    /// prepares a path's script, opens the requested tab, and begins playback if autoplay is on and
    /// motion is not reduced.
    fn apply_start(&mut self, pending: PendingStart) {
        if let Some(saved) = pending.saved_text {
            return self.resume_lesson(&saved);
        }
        if let Some(start) = pending.start {
            self.seek_to_start(&start);
        }
        match (&self.study.lesson, pending.offset_in_step) {
            (Some(lesson), Some(card)) => {
                self.show_card(card.min(lesson.card_count() - 1));
            }
            (None, position) if pending.is_path_script => self.begin_path_script(position),
            _ => {}
        }
        if pending.opens_inspection {
            self.open_requested_inspection();
        }
        if pending.autoplay && !self.playback.has_reduced_motion() && !self.playback.playing {
            let has_user_moved = self.run.has_user_moved;
            self.player().toggle_play();
            self.run.has_user_moved = has_user_moved;
        }
    }

    /// Applies the pending start after a fetch has succeeded or failed.
    fn finish_fetch(&mut self) {
        if let Some(pending) = self.pending.take() {
            self.apply_start(pending);
        }
    }

    /// Seeks to a position or lesson card. Shows a notice if the mark or card does not exist. A
    /// position past the recorded end is simulated first, up to [`MAX_START_STEPS`].
    pub fn seek_to_start(&mut self, start: &Start) {
        let found = match (start, &self.study.lesson) {
            (Start::Mark(name), Some(lesson)) => lesson.find_card(name),
            (Start::Step(number), Some(lesson)) => {
                number.checked_sub(1).filter(|at| *at < lesson.card_count())
            }
            (Start::Mark(name), None) => self.run.timeline.named(name),
            (Start::Step(position), None) => Some(*position),
        };
        match (found, self.study.lesson.is_some()) {
            (Some(card), true) => {
                self.show_card(card);
            }
            (Some(position), false) => {
                // The position may not be recorded yet. For example, an etcd test script opens at
                // position 0.
                while self.run.timeline.len() < position.min(MAX_START_STEPS)
                    && self.run.timeline.step()
                {}
                self.run.timeline.seek(position);
                self.player().show_position();
            }
            (None, _) => {
                let value = match start {
                    Start::Mark(name) => notice::excerpt(name),
                    Start::Step(number) => number.to_string(),
                };
                self.notify_error(
                    NoticeKind::InvalidOption,
                    keys::OPTION_START,
                    vec![("value", value)],
                );
            }
        }
    }

    /// Applies new options from the host page. If `is_new_run` is set, replaces the whole store,
    /// including the undo history, but keeps the lesson progress and the measured sizes. Otherwise
    /// changes only the appearance, the speed and the inspected tab, call and field.
    fn set_options(&mut self, options: Options, is_new_run: bool) -> bool {
        let stored = self.view.prefs_without_options();
        if !is_new_run {
            self.view.set_appearance(&options, stored);
            if let Some(speed) = options.speed {
                self.playback.speed = speed;
            }
            // An unchanged request must not replace what the reader has opened since.
            if replace(&mut self.view.requested_inspection, options.inspection) {
                self.open_requested_inspection();
            }
            return true;
        }
        let before = std::mem::replace(self, Store::new(options, stored, self.playback.motion));
        self.effects
            .extend(before.work().run_to_save().map(Effect::SavePrevious));
        if !self.view.embed.has_host_state {
            self.study.lesson_progress = before.study.lesson_progress;
            self.resume_practice();
        }
        self.view.sizes = before.view.sizes;
        self.view.is_standalone = before.view.is_standalone;
        self.view.has_packager = before.view.has_packager;
        self.revision = before.revision;
        true
    }
}

/// Flips a flag. Always returns `true`, because the state always changes.
fn toggle(on: &mut bool) -> bool {
    *on = !*on;
    true
}

/// Stores `value` in `slot` and returns whether it differs from the previous value.
fn replace<T: PartialEq>(slot: &mut T, value: T) -> bool {
    let changed = *slot != value;
    *slot = value;
    changed
}
