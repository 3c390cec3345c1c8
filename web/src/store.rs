//! The state of a page and the only function that changes it. Free of browser APIs: time arrives as `Elapsed`, sizes as `Resized`, and what
//! only a browser can do is returned as an [`Effect`].

mod address;
pub mod catalogue;
pub mod causes;
pub mod client;
mod commands;
pub mod compare;
pub mod effect;
pub mod event_filter;
#[cfg(test)]
pub mod fixture;
pub mod frame;
pub mod history;
pub mod layout;
pub mod lesson;
pub mod lesson_progress;
pub mod notice;
pub mod options;
pub mod partition;
pub mod path;
pub mod playback;
pub mod prefs;
pub mod presentation;
pub mod recent;
pub mod run;
pub mod saved_run;
pub mod scripts;
pub mod selection;
pub mod settings;
pub mod setup;
#[cfg(test)]
mod tests;
pub mod thumbnail;
pub mod view;

use crate::action::{Action, Run, Study, Time};
use crate::i18n::Locale;
use client::ClientState;
use effect::Effect;
use frame::Start;
use history::History;
use lesson::StudyState;
use lesson_progress::LessonProgress;
use options::Options;
use playback::Playback;
use prefs::Prefs;
use run::RunState;
use saved_run::SavedRun;
use selection::Selection;
use timeline::lab::Lab;
use view::ViewState;

/// Upper limit of steps played to reach the requested start.
const START_STEPS: usize = 20_000;

/// How to begin a run or lesson that is still being fetched.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PendingStart {
    start: Option<Start>,
    autoplay: bool,
    /// The saved text of a reloaded lesson.
    saved: Option<String>,
    /// The seed of the address, for a challenge that begins.
    seed: Option<u64>,
    /// For a step of a path that one returns to: the card, or the position in its script. Its end, if it has fewer.
    within_step: Option<usize>,
    is_script_of_path: bool,
}

/// Everything on the page is a function of this.
pub struct Store {
    /// The run, with the laboratory at the current position.
    pub run: RunState,
    pub playback: Playback,
    pub selection: Selection,
    /// The drafts of the client panel.
    pub client: ClientState,
    pub study: StudyState,
    pub view: ViewState,
    /// The runs before and after this one, for undo and redo.
    history: History,
    pub pending: Option<PendingStart>,
    /// Saved runs, newest first; loaded when the library opens.
    pub saved_runs: Vec<SavedRun>,
    /// Changes with everything but the shown time, so that what does not depend on time is redrawn only when needed.
    pub revision: u64,
    effects: Vec<Effect>,
}

impl Store {
    /// The store of a new page. Its [`effects`](Store::take_effects) include what has to be fetched first.
    pub fn new(options: Options, prefs: Prefs, reduced_motion: bool) -> Self {
        let run = RunState::open(&options);
        let mut store = Store {
            playback: Playback::at(run.timeline.lab().now_ms(), &options, reduced_motion),
            run,
            selection: Selection::default(),
            client: ClientState::default(),
            study: StudyState::default(),
            view: ViewState::new(&options, prefs),
            history: History::default(),
            pending: None,
            saved_runs: Vec::new(),
            revision: 0,
            effects: Vec::new(),
        };
        store.select_leader();
        store.record_step();
        if let Some(link) = &options.link {
            store.open_link(link);
        }
        let path = options.path.map(|path| Study::Follow(path, None));
        let lesson = path.or(options.lesson.map(Study::Open)).map(Action::Study);
        let source = options.src.map(|address| Run::OpenSource(address).into());
        let pending = PendingStart {
            start: options.start,
            autoplay: options.autoplay,
            seed: Some(options.seed).filter(|seed| *seed != script::library::DEFAULT_SEED),
            ..PendingStart::default()
        };
        match lesson.or(source) {
            // Its start has to wait until it is fetched.
            Some(fetch) => {
                store.pending = Some(pending);
                store.apply(fetch);
            }
            None => store.apply_start(pending),
        }
        store
    }

    /// Restores the learning progress of earlier visits, and what the page showed before it was reloaded.
    pub fn resuming(mut self, lesson_progress: LessonProgress, saved: Option<String>) -> Self {
        self.study.lesson_progress = lesson_progress;
        match (saved, self.study.plan.take()) {
            (Some(saved), _) => {
                self.resume(&saved);
            }
            // Where a path goes on is known only now.
            (None, Some(plan)) => {
                self.effects.clear();
                self.follow(&plan.path, None);
            }
            (None, None) => {}
        }
        self
    }

    /// Applies an action, and returns the effects for the browser to perform.
    pub fn reduce(&mut self, action: impl Into<Action>) -> Vec<Effect> {
        self.apply(action.into());
        self.take_effects()
    }

    pub fn take_effects(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.effects)
    }

    /// The laboratory at the current position.
    pub fn lab(&self) -> &Lab {
        self.run.timeline.lab()
    }

    pub fn position(&self) -> usize {
        self.run.timeline.position()
    }

    pub fn locale(&self) -> Locale {
        self.view.prefs.locale
    }

    /// A text in the language of the page.
    pub fn text(&self, key: &str) -> String {
        self.locale().text(key).into_owned()
    }

    pub fn fill(&self, key: &str, args: &[(&str, String)]) -> String {
        self.locale().fill(key, args)
    }

    /// Shows a notice. Returns `true`, because that always changes the page.
    fn notify(&mut self, key: &'static str, args: notice::Args) -> bool {
        self.view.notices.show(key, args)
    }

    /// Whether the laboratory accepts input.
    pub fn may_act(&self) -> bool {
        self.lab().is_open() && !self.view.frame.readonly
    }

    pub(super) fn apply(&mut self, action: Action) {
        let changed = match action {
            Action::Time(Time::Elapsed(ms)) => {
                let position = self.position();
                self.elapsed(ms);
                position != self.position()
            }
            Action::Time(time) => self.reduce_time(time),
            Action::Select(select) => self.reduce_selection(select),
            Action::Client(client) => self.reduce_client(client),
            Action::Command(deed) => self.reduce_command(deed),
            Action::Run(run) => self.reduce_run(run),
            Action::Study(study) => self.reduce_study(study),
            Action::View(view) => self.reduce_view(view),
            Action::Export(export) => self.effect(Effect::Export(export)),
            Action::Options(options, is_new_run) => self.set_options(*options, is_new_run),
        };
        self.revision += u64::from(changed);
        self.translate_lesson();
    }

    /// Queues an effect. Returns `false`, because the state does not change.
    pub fn effect(&mut self, effect: Effect) -> bool {
        self.effects.push(effect);
        false
    }

    /// Seeks to the requested start, and plays if requested.
    fn apply_start(&mut self, pending: PendingStart) {
        if let Some(saved) = pending.saved {
            return self.resume_lesson(&saved);
        }
        if let Some(start) = pending.start {
            self.start_at(&start);
        }
        match (&self.study.lesson, pending.within_step) {
            (Some(lesson), Some(card)) => {
                self.show_card(card.min(lesson.count() - 1));
            }
            (None, position) if pending.is_script_of_path => self.begin_script(position),
            _ => {}
        }
        if pending.autoplay && !self.playback.reduced_motion && !self.playback.playing {
            let touched = self.run.touched;
            self.toggle_play();
            self.run.touched = touched;
        }
    }

    /// A fetch ended, successfully or not.
    fn fetch_ended(&mut self) {
        if let Some(pending) = self.pending.take() {
            self.apply_start(pending);
        }
    }

    /// Seeks to the requested start; shows a notice if the name is unknown.
    pub fn start_at(&mut self, start: &Start) {
        let found = match (start, &self.study.lesson) {
            (Start::Mark(name), Some(lesson)) => lesson.card_named(name),
            (Start::Step(number), Some(lesson)) => {
                number.checked_sub(1).filter(|at| *at < lesson.count())
            }
            (Start::Mark(name), None) => self.run.timeline.named(name),
            (Start::Step(position), None) => Some(*position),
        };
        match (found, self.study.lesson.is_some()) {
            (Some(card), true) => {
                self.show_card(card);
            }
            (Some(position), false) => {
                // Steps that are not recorded yet may still come: a script of etcd's opens at position 0.
                while self.run.timeline.len() < position.min(START_STEPS)
                    && self.run.timeline.step()
                {}
                self.run.timeline.seek(position);
                self.show_position();
            }
            (None, _) => {
                let value = match start {
                    Start::Mark(name) => name.chars().take(40).collect(),
                    Start::Step(number) => number.to_string(),
                };
                self.notify("option.start", vec![("value", value)]);
            }
        }
    }

    /// Applies new options of the host page: another run, or other looks of this one.
    fn set_options(&mut self, options: Options, is_new_run: bool) -> bool {
        let stored = match self.view.page_keys {
            true => self.view.prefs,
            false => Prefs::default(),
        };
        if !is_new_run {
            self.view.set_appearance(&options, stored);
            if let Some(speed) = options.speed {
                self.playback.speed = speed;
            }
            return true;
        }
        let before = std::mem::replace(
            self,
            Store::new(options, stored, self.playback.reduced_motion),
        );
        self.study.lesson_progress = before.study.lesson_progress;
        self.view.sizes = before.view.sizes;
        self.view.page_keys = before.view.page_keys;
        self.revision = before.revision;
        true
    }

    /// Records the events of the step that led here.
    fn record_step(&mut self) {
        let timeline = &self.run.timeline;
        let (position, events) = (timeline.position(), timeline.events());
        let depth = self.depth();
        self.run.recent.record(timeline, depth);
        self.run.causes.record(position, events);
        self.sync_comparison();
        self.check_goal();
    }
}

/// Toggles a flag. Returns `true`, because that always changes the state.
fn toggle(on: &mut bool) -> bool {
    *on = !*on;
    true
}

/// Sets a value. Returns whether it changed.
fn replace<T: PartialEq>(slot: &mut T, value: T) -> bool {
    let changed = *slot != value;
    *slot = value;
    changed
}
