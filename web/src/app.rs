//! The root component. It owns the store, dispatches actions from the user, the clock and the host
//! page, and renders the app.

mod autosave;
mod export;
mod frames;
mod handout;
mod layout;
pub(crate) mod mailbox;
mod paper;
mod pending_fetch;
mod perform;
mod redraw_throttle;
mod slide_export;
mod staged_redraw;
mod typing;
mod unload;

use crate::animation::VirtualClock;
use crate::clock::Clock;
use crate::components::widgets::deferred::Redraw;
use crate::crash_report;
use crate::effects::dropped::Dropped;
use crate::effects::focus_keeper::FocusKeeper;
use crate::effects::key_events::{self, KeyScope};
use crate::effects::speaker::{SpeakerRequest, SpeakerWindow};
use crate::effects::storage::{self, WebStorage};
use crate::effects::{self};
use crate::frame_turns::FrameTurn;
use crate::host::api::{self, ApiError, Call};
use crate::host::events::HostEvents;
use crate::traffic_feed::TrafficFeed;
use autosave::Autosave;
use diagram::Marks;
use gloo_events::EventListener;
use handout::Handout;
use js_sys::Function;
use mailbox::Mailbox;
use model::action::{Action, Code, Lecture, Study, Time, View};
use model::store::Store;
use model::store::base::options::Options;
use model::store::base::prefs::{Motion, Prefs};
use model::store::effect::Effect;
use model::store::storage::{progress, saved_runs};
use model::view_model::page::header;
use model::view_model::page::main_pane::main_pane;
use model::{assets, keyboard};
use pending_fetch::PendingFetch;
use redraw_throttle::RedrawThrottle;
use slide_export::{Job, SlideExport};
use staged_redraw::StagedRedraw;
use std::pin::pin;
use std::task::{self, Waker};
use wasm_bindgen::JsValue;
use yew::html::Scope;
use yew::prelude::*;

/// The properties of the root component.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct AppProps {
    pub options: Options,
    /// The preferences from the last visit.
    pub prefs: Prefs,
    pub motion: Motion,
    /// The host page's callback, which receives each event's name and detail.
    pub on_event: Option<Function>,
    /// Delivers messages from the host page.
    pub mailbox: Mailbox,
}

/// Resolves the promise of a host API call.
pub(crate) type Reply = Box<dyn FnOnce(Result<JsValue, ApiError>)>;

/// A message to the root component.
pub(crate) enum Msg {
    Dispatch(Action),
    /// The fetch with this request number has finished. `action` opens the result or reports the
    /// failure.
    Fetched {
        request: u32,
        action: Action,
    },
    /// An action from a key or from a button in the speaker window.
    Key(Action),
    /// An animation frame, with its timestamp in milliseconds.
    AnimationFrame(f64),
    /// Files were dropped or chosen.
    Dropped(Dropped),
    /// The speaker window sent a request.
    SpeakerRequest(SpeakerRequest),
    /// The autosave delay has expired.
    Save,
    /// Typing in a lecture's form has paused, or the page is being left.
    SaveTyped,
    /// Another tab has written to the storage.
    StorageChanged,
    /// The browser starts or has finished printing.
    Printing(bool),
    /// The host page called the API.
    Call(Call, Reply),
    /// The app became hidden or visible. Playback is suspended while it is hidden.
    VisibilityChanged {
        is_hidden: bool,
    },
}

/// The root component of one app instance.
pub(crate) struct App {
    store: Store,
    redraw_throttle: RedrawThrottle,
    staged_redraw: StagedRedraw,
    /// How the result of the latest message is drawn, unless playback has prepared the page.
    redraw: Redraw,
    clock: Clock,
    virtual_clock: VirtualClock,
    traffic_feed: TrafficFeed,
    dispatch: Callback<Action>,
    frame_turn: FrameTurn,
    root: NodeRef,
    /// Dropping these removes the keyboard listeners.
    keys: Vec<EventListener>,
    focus_keeper: Option<FocusKeeper>,
    _back_button: Option<EventListener>,
    _page_hide: Option<EventListener>,
    _before_unload: Option<EventListener>,
    _printing: Option<[EventListener; 2]>,
    /// The size of the logs while they are drawn for paper.
    printed_logs: Option<diagram::PaneSize>,
    autosave: Autosave,
    speaker: Option<SpeakerWindow>,
    host_events: HostEvents,
    pending_fetch: PendingFetch,
    /// The running export of pictures or printed pages.
    slide_job: Option<Job>,
    /// The number of exports so far. As a key, it gives each export a new component.
    slide_job_count: u32,
    pending_save: Option<typing::PendingSave>,
    is_hidden: bool,
}

impl Component for App {
    type Message = Msg;
    type Properties = AppProps;

    fn create(ctx: &Context<Self>) -> Self {
        let AppProps { mut options, prefs, motion, on_event, mailbox } = ctx.props().clone();
        mailbox.connect(ctx.link());
        if options.app_url.is_empty() {
            options.app_url = effects::url().unwrap_or_default();
        }
        let saved = storage::open_tab(&mut options);
        let local = WebStorage::local();
        let runs = if options.is_standalone {
            saved_runs::load_all(&local, storage::now_ms())
        } else {
            Vec::new()
        };
        let mut store = Store::new(options, prefs, motion);
        store.view.has_packager = effects::packager::is_available();
        let store = store.with_saved_state(progress::load(&local), runs, saved);
        let mut app = App {
            redraw_throttle: RedrawThrottle::new(store.revision),
            staged_redraw: StagedRedraw::default(),
            redraw: Redraw::AtOnce,
            clock: Clock::default(),
            virtual_clock: VirtualClock::default(),
            traffic_feed: TrafficFeed::default(),
            dispatch: Callback::from({
                let link = ctx.link().clone();
                move |action| send_before_next_event(&link, Msg::Dispatch(action))
            }),
            frame_turn: FrameTurn::default(),
            root: NodeRef::default(),
            keys: Vec::new(),
            focus_keeper: None,
            _back_button: Self::listen_for_back_button(ctx, &store),
            _page_hide: Self::listen_for_page_hide(ctx, &store),
            _before_unload: Self::listen_for_before_unload(ctx, &store),
            _printing: Self::listen_for_printing(ctx),
            printed_logs: None,
            autosave: Autosave::new(&store, ctx.link().clone()),
            speaker: Self::reconnect_speaker(ctx, &store),
            host_events: HostEvents::new(on_event, &store),
            pending_fetch: PendingFetch::default(),
            slide_job: None,
            slide_job_count: 0,
            pending_save: None,
            is_hidden: false,
            store,
        };
        let effects = app.store.take_effects();
        app.perform_all(ctx, effects);
        app.read_lectures(ctx);
        app.update_clock(ctx);
        app
    }

    fn update(&mut self, ctx: &Context<Self>, message: Msg) -> bool {
        self.redraw = match message {
            // A step forward is animated, so only a step back has to draw another step right away.
            Msg::Dispatch(Action::Time(Time::Back)) | Msg::Key(Action::Time(Time::Back)) => {
                self.unless_speaker_is_open(Redraw::TextFirst)
            }
            Msg::Dispatch(Action::Time(Time::Step)) | Msg::Key(Action::Time(Time::Step))
                if self.store.playback.motion == Motion::Full =>
            {
                self.unless_speaker_is_open(Redraw::NetworkLast)
            }
            _ => Redraw::AtOnce,
        };
        match message {
            Msg::Fetched { request, action } => {
                self.pending_fetch.end(request) && self.apply(ctx, action)
            }
            // While the screen is black, a key only brings the app back.
            Msg::Key(_) if self.store.view.presentation.black_screen => {
                self.apply(ctx, View::ToggleBlackScreen)
            }
            Msg::Dispatch(action) | Msg::Key(action) => self.apply_with(ctx, action, Store::act),
            Msg::AnimationFrame(_) if self.store.background_work().is_some() => {
                self.work_for_a_frame(ctx)
            }
            Msg::AnimationFrame(_) if self.store.can_prepare_step_back() => self.prepare(ctx),
            Msg::AnimationFrame(at_ms) => self.on_animation_frame(ctx, at_ms),
            Msg::Dropped(dropped) => self.open_dropped(ctx, dropped),
            Msg::SpeakerRequest(request) => self.on_speaker_request(ctx, request),
            Msg::Save => {
                self.autosave.on_timeout(&self.store);
                false
            }
            Msg::Printing(is_printing) => self.set_printing(is_printing),
            Msg::SaveTyped => self.save_typed(ctx, None),
            Msg::StorageChanged => {
                let before = self.store.revision;
                self.catch_up_with_other_tabs(ctx);
                self.after_update(ctx, before, Vec::new())
            }
            Msg::Call(call, reply) => match self.pending_fetch.defer(call, reply) {
                Some((call, reply)) => {
                    let before = self.store.revision;
                    self.catch_up_with_other_tabs(ctx);
                    let result = api::execute(&mut self.store, call);
                    self.reply(result, reply);
                    let effects = self.store.take_effects();
                    self.after_update(ctx, before, effects)
                }
                None => false,
            },
            Msg::VisibilityChanged { is_hidden } => {
                self.is_hidden = is_hidden;
                self.update_clock(ctx);
                false
            }
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let prepared = self.staged_redraw.take_page();
        let page = prepared.unwrap_or_else(|| self.render(ctx, self.diagram(), self.redraw));
        let (job, is_print) = (self.slide_job.as_ref(), self.store.view.slides.is_print());
        html! {
            <>
                // The pages come first. A diagram uses the first hatch pattern with its ID, and
                // that of the app is hidden in print.
                if let Some(job) = job.filter(|_| is_print) { <Handout key={self.slide_job_count} ..job.clone() /> }
                <ContextProvider<VirtualClock> context={self.virtual_clock.clone()}>
                    <ContextProvider<TrafficFeed> context={self.traffic_feed.clone()}>{ page }</ContextProvider<TrafficFeed>>
                </ContextProvider<VirtualClock>>
                if let Some(job) = job.filter(|_| !is_print) { <SlideExport key={self.slide_job_count} ..job.clone() /> }
            </>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if first {
            self.focus_keeper = self.root.cast().and_then(FocusKeeper::new);
            let link = ctx.link().clone();
            let dispatch = move |action: Action| {
                let applicable = link.get_component().and_then(|app| {
                    let action = keyboard::in_context(&app.store, action);
                    keyboard::is_applicable(&app.store, &action).then_some(action)
                });
                applicable.map(|action| send_before_next_event(&link, Msg::Key(action))).is_some()
            };
            let scope =
                if self.store.view.is_standalone { KeyScope::Document } else { KeyScope::Embed };
            self.keys = key_events::listen(&self.root, scope, dispatch);
            self.host_events.report(&self.store);
        }
        if self.store.view.is_standalone {
            let store = &self.store;
            let is_printing = self.slide_job.is_some() && store.view.slides.is_print();
            let title =
                header::page_title(store.scene(), store.screen(), &store.study, is_printing);
            effects::describe_page(&title, &self.store.locale().lang());
            effects::back_button::update(store.run.origin.example.is_some());
        }
        self.autosave.update(&self.store);
        self.update_speaker();
    }
}

impl App {
    fn listen_for_back_button(ctx: &Context<Self>, store: &Store) -> Option<EventListener> {
        if !store.view.is_standalone {
            return None;
        }
        let link = ctx.link().clone();
        effects::back_button::listen(move || {
            let has_example =
                link.get_component().is_some_and(|app| app.store.run.origin.example.is_some());
            send_before_next_event(&link, Msg::Dispatch(Code::LeaveExample.into()));
            has_example
        })
    }

    /// Lays out the main pane for the current step.
    fn diagram(&self) -> Marks {
        main_pane(&self.store, self.printed_logs.unwrap_or(self.store.view.sizes.logs))
    }

    /// The speaker window copies the diagram right after a redraw, so it has to be complete.
    fn unless_speaker_is_open(&self, redraw: Redraw) -> Redraw {
        match &self.speaker {
            Some(window) if window.is_open => Redraw::AtOnce,
            _ => redraw,
        }
    }

    /// Renders the app around `diagram`.
    fn render(&self, ctx: &Context<Self>, diagram: Marks, redraw: Redraw) -> Html {
        let dropped = ctx.link().callback(Msg::Dropped);
        layout::render(&self.store, diagram, redraw, &self.dispatch, &self.root, dropped)
    }

    /// Applies an action and performs its effects, and returns whether to redraw. If the action
    /// needs an asset that is missing, only starts the fetch, which dispatches the action again.
    /// Options that start a new run cancel any fetch of a run.
    fn apply(&mut self, ctx: &Context<Self>, action: impl Into<Action>) -> bool {
        self.apply_with(ctx, action.into(), Store::reduce)
    }

    fn apply_with(
        &mut self,
        ctx: &Context<Self>,
        action: Action,
        reduce: fn(&mut Store, Action) -> Vec<Effect>,
    ) -> bool {
        let has_saved = self.save_typed(ctx, Some(&action));
        if matches!(action, Action::Lecture(Lecture::Type(..))) {
            self.hold_key(ctx, action);
            return has_saved;
        }
        if let Some(file) = assets::missing_file(&action, &self.store) {
            self.fetch_then_apply(ctx, file, action);
            return has_saved;
        }
        crash_report::record_action(&action);
        let is_new_run = is_new_run(&action);
        if is_new_run {
            self.pending_fetch.cancel();
        }
        let before = self.store.revision;
        self.catch_up_with_other_tabs(ctx);
        let effects = reduce(&mut self.store, action);
        if is_new_run {
            self.host_events.restart(&self.store);
        }
        self.after_update(ctx, before, effects) || has_saved
    }

    /// Gives the store the answers that other tabs have recorded, which count before its own, and
    /// their changes to the lectures.
    fn catch_up_with_other_tabs(&mut self, ctx: &Context<Self>) {
        if let Some(stored) = self.autosave.changed_progress(&self.store) {
            self.store.reduce(Study::ProgressLoaded(stored));
        }
        self.read_lectures(ctx);
    }

    fn read_lectures(&mut self, ctx: &Context<Self>) {
        if let Some(action) = self.store.changed_lectures(&WebStorage::local()) {
            let effects = self.store.reduce(action);
            self.perform_all(ctx, effects);
        }
    }

    /// Performs the effects of a store update, starts or stops the clock, reports events to the
    /// host page, and resends the API calls that waited for a fetch. Returns whether the store
    /// changed since revision `before`.
    fn after_update(&mut self, ctx: &Context<Self>, before: u64, effects: Vec<Effect>) -> bool {
        self.perform_all(ctx, effects);
        self.update_clock(ctx);
        self.virtual_clock.advance(0.0, self.store.playback.display_ms);
        let changed = self.store.revision != before;
        if changed {
            self.staged_redraw.cancel();
            self.traffic_feed.clear();
            self.redraw_throttle.record_immediate(self.store.revision);
        }
        self.host_events.report(&self.store);
        ctx.link().send_message_batch(self.pending_fetch.take_deferred());
        changed
    }
}

/// Sends a message, and completes its update, redraw and effects before the browser delivers the
/// next event.
///
/// After slow work, Yew's scheduler continues from a timer, which a key press overtakes. A letter
/// that was meant for a field would then arrive before the field has the focus, and act as a
/// shortcut.
fn send_before_next_event(link: &Scope<App>, message: Msg) {
    link.send_message(message);
    wasm_bindgen_futures::spawn_local(async { flush_messages() });
}

fn flush_messages() {
    // The first poll does all the work. Awaiting would hang the page, because two waiting
    // flushes wake each other forever, so that the timer they wait for never fires.
    let _ = pin!(yew::scheduler::flush()).poll(&mut task::Context::from_waker(Waker::noop()));
}

/// Returns whether the action is a change of options that starts a new run.
fn is_new_run(action: &Action) -> bool {
    matches!(action, Action::SetOptions { is_new_run: true, .. })
}
