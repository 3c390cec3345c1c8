//! The connection to the speaker window, a separate HTML page that runs no simulator.
//!
//! The app sends the window what to show and receives its requests over a same-origin
//! `BroadcastChannel`. Either side can be reloaded, because the window keeps the channel name in
//! its URL and the app keeps it in `sessionStorage`.
use super::saved_runs::session_storage;
use gloo_events::EventListener;
use js_sys::{Date, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{BroadcastChannel, MessageEvent};
use yew::Callback;

/// The minimum time between updates during playback.
const UPDATE_INTERVAL_MS: f64 = 400.0;
/// The `sessionStorage` key of the channel name.
const KEY: &str = "raftglass.speaker.1";

/// The app's end of the channel to the speaker window.
pub(crate) struct Speaker {
    channel: BroadcastChannel,
    name: String,
    /// Whether the window has reported that it is open.
    pub is_open: bool,
    updated_at: f64,
    _listener: EventListener,
}

impl Speaker {
    /// Opens the window. `on_request` receives its requests, starting with `Opened`. Returns `None`
    /// if the browser blocks the window.
    pub(crate) fn new(ask: Callback<String>) -> Option<Self> {
        let speaker = Self::on(format!("raftglass-{}", Date::now() as u64), ask)?;
        speaker.show()?;
        if let Some(tab) = session_storage() {
            let _ = tab.set_item(KEY, &speaker.name);
        }
        Some(speaker)
    }

    /// Reconnects to a window that was opened before the app was reloaded.
    pub(crate) fn reconnect(ask: Callback<String>) -> Option<Self> {
        let name = session_storage()?.get_item(KEY).ok()??;
        let speaker = Self::on(name, ask)?;
        speaker.send("back", &true.into());
        Some(speaker)
    }

    /// Joins the channel with this name.
    fn on(name: String, ask: Callback<String>) -> Option<Self> {
        let channel = BroadcastChannel::new(&name).ok()?;
        let listener = EventListener::new(&channel, "message", move |event| {
            let data = event.dyn_ref::<MessageEvent>().map(MessageEvent::data);
            let request = data.and_then(|data| Reflect::get(&data, &"ask".into()).ok());
            if let Some(name) = request.and_then(|name| name.as_string()) {
                ask.emit(name);
            }
        });
        Some(Self {
            channel,
            name,
            is_open: false,
            updated_at: 0.0,
            _listener: listener,
        })
    }

    /// Opens the window or brings it to the front. Returns `None` if the browser blocks it.
    pub(crate) fn show(&self) -> Option<()> {
        let address = format!("speaker.html#{}", self.name);
        let features = "popup,width=960,height=720";
        let window = web_sys::window()?;
        let opened = window.open_with_url_and_target_and_features(&address, &self.name, features);
        opened.ok().flatten().map(drop)
    }

    /// Notifies the window that the app is closing. After a reload, the app reconnects.
    pub(crate) fn leave(&self) {
        self.send("gone", &true.into());
    }

    /// Returns whether the window is open and should be updated now. Updates are throttled during
    /// playback.
    pub(crate) fn is_due(&self, playing: bool) -> bool {
        self.is_open && (!playing || Date::now() - self.updated_at >= UPDATE_INTERVAL_MS)
    }

    /// Sends the window the content to show.
    pub(crate) fn update(&mut self, shown: &impl serde::Serialize) {
        self.updated_at = Date::now();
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

impl Drop for Speaker {
    fn drop(&mut self) {
        self.leave();
        self.channel.close();
    }
}
