//! The connection to the speaker window, a separate HTML page that runs no simulator.
//!
//! The app sends the window what to show and receives its requests over a same-origin
//! `BroadcastChannel`. Either side can be reloaded, because the window keeps the channel name in
//! its URL and the app keeps it in `sessionStorage`. A window whose app has closed puts the name in
//! `localStorage`, where the next tab finds it.
use super::storage::WebStorage;
use gloo_events::EventListener;
use js_sys::{Date, Reflect};
use model::store::storage::Storage;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{BroadcastChannel, MessageEvent};
use yew::Callback;

/// The minimum time between updates during playback.
const UPDATE_INTERVAL_MS: f64 = 400.0;
/// The key of the channel name in both storages. `speaker.js` has it too.
const KEY: &str = "raftglass.speaker.1";

/// A message from the speaker window.
#[derive(PartialEq, Eq)]
pub(crate) enum SpeakerRequest {
    /// The window has loaded.
    Opened,
    /// The window is closing or reloading.
    Closed,
    /// The speaker clicked the button with this name.
    Action(String),
}

impl SpeakerRequest {
    fn parse(name: String) -> Self {
        match name.as_str() {
            "hello" => Self::Opened,
            "bye" => Self::Closed,
            _ => Self::Action(name),
        }
    }
}

/// The app's end of the channel to the speaker window.
pub(crate) struct SpeakerWindow {
    channel: BroadcastChannel,
    name: String,
    /// Whether the window has reported that it is open.
    pub is_open: bool,
    updated_at_ms: f64,
    _listener: EventListener,
}

impl SpeakerWindow {
    /// Opens the window. `on_request` receives its requests, starting with `Opened`. Returns `None`
    /// if the browser blocks the window.
    pub(crate) fn new(on_request: Callback<SpeakerRequest>) -> Option<Self> {
        let speaker = Self::connect(format!("raftglass-{}", Date::now() as u64), on_request)?;
        speaker.show()?;
        let _ = WebStorage::session().set(KEY, &speaker.name);
        Some(speaker)
    }

    /// Reconnects to a window that this tab opened before a reload, or that has lost its tab.
    pub(crate) fn reconnect(on_request: Callback<SpeakerRequest>) -> Option<Self> {
        let session = WebStorage::session();
        let name = session.get(KEY).or_else(|| WebStorage::local().get(KEY))?;
        let _ = session.set(KEY, &name);
        let speaker = Self::connect(name, on_request)?;
        speaker.send("back", &true.into());
        Some(speaker)
    }

    /// Joins the channel with this name.
    fn connect(name: String, on_request: Callback<SpeakerRequest>) -> Option<Self> {
        let channel = BroadcastChannel::new(&name).ok()?;
        let listener = EventListener::new(&channel, "message", move |event| {
            let data = event.dyn_ref::<MessageEvent>().map(MessageEvent::data);
            let request = data.and_then(|data| Reflect::get(&data, &"ask".into()).ok());
            if let Some(name) = request.and_then(|name| name.as_string()) {
                on_request.emit(SpeakerRequest::parse(name));
            }
        });
        Some(Self { channel, name, is_open: false, updated_at_ms: 0.0, _listener: listener })
    }

    /// Opens the window or brings it to the front. Returns `None` if the browser blocks it.
    pub(crate) fn show(&self) -> Option<()> {
        let url = format!("speaker.html#{}", self.name);
        let features = "popup,width=960,height=720";
        let window = web_sys::window()?;
        let opened = window.open_with_url_and_target_and_features(&url, &self.name, features);
        opened.ok().flatten().map(drop)
    }

    /// Notifies the window that the app is closing. After a reload, the app reconnects.
    pub(crate) fn notify_closing(&self) {
        self.send("gone", &true.into());
    }

    /// Returns whether the window is open and should be updated now. Updates are throttled during
    /// playback.
    pub(crate) fn needs_update(&self, playing: bool) -> bool {
        self.is_open && (!playing || Date::now() - self.updated_at_ms >= UPDATE_INTERVAL_MS)
    }

    /// Sends the window the content to show.
    pub(crate) fn update(&mut self, shown: &impl serde::Serialize) {
        self.updated_at_ms = Date::now();
        if let Ok(value) = serde_wasm_bindgen::to_value(shown) {
            self.send("show", &value);
        }
    }

    /// Posts the message `{name: value}`.
    fn send(&self, name: &str, value: &JsValue) {
        let message = js_sys::Object::new();
        let _ = Reflect::set(&message, &name.into(), value);
        let _ = self.channel.post_message(&JsValue::from(message));
    }
}

impl Drop for SpeakerWindow {
    fn drop(&mut self) {
        self.notify_closing();
        self.channel.close();
    }
}
