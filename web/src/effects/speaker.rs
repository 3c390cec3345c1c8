//! The speaker's window: a page without an engine. This page sends it what to show, and it sends back requests, over a channel that only
//! pages of the same site can use. Both can be reloaded: the window keeps the name of the channel in its address, this page in its session
//! storage.
use super::saved_runs::session_storage;
use gloo_events::EventListener;
use js_sys::{Date, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{BroadcastChannel, MessageEvent};
use yew::Callback;

/// Minimum time between updates while time runs.
const UPDATE_INTERVAL_MS: f64 = 400.0;
/// Key under which a tab stores the name of its channel.
const KEY: &str = "raftglass.speaker.1";

/// The channel to the window.
pub struct Speaker {
    channel: BroadcastChannel,
    name: String,
    /// Whether the window has said that it is open.
    pub is_open: bool,
    updated_at: f64,
    _listener: EventListener,
}

impl Speaker {
    /// Opens the window. `ask` gets the names of its requests, starting with `hello`. `None` if the browser forbids it.
    pub fn new(ask: Callback<String>) -> Option<Self> {
        let speaker = Self::on(format!("raftglass-{}", Date::now() as u64), ask)?;
        speaker.show()?;
        if let Some(tab) = session_storage() {
            let _ = tab.set_item(KEY, &speaker.name);
        }
        Some(speaker)
    }

    /// Reconnects to a window that was open before this page was reloaded.
    pub fn reconnect(ask: Callback<String>) -> Option<Self> {
        let name = session_storage()?.get_item(KEY).ok()??;
        let speaker = Self::on(name, ask)?;
        speaker.send("back", &true.into());
        Some(speaker)
    }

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

    /// Brings the window to the front or opens it; `None` if the browser forbids it.
    pub fn show(&self) -> Option<()> {
        let address = format!("speaker.html#{}", self.name);
        let features = "popup,width=960,height=720";
        let window = web_sys::window()?;
        let opened = window.open_with_url_and_target_and_features(&address, &self.name, features);
        opened.ok().flatten().map(drop)
    }

    /// Tells the window that this page is closing. If it is only being reloaded, it will reconnect.
    pub fn leave(&self) {
        self.send("gone", &true.into());
    }

    pub fn is_due(&self, playing: bool) -> bool {
        self.is_open && (!playing || Date::now() - self.updated_at >= UPDATE_INTERVAL_MS)
    }

    /// Sends the window what to show.
    pub fn update(&mut self, shown: &impl serde::Serialize) {
        self.updated_at = Date::now();
        if let Ok(value) = serde_wasm_bindgen::to_value(shown) {
            self.send("show", &value);
        }
    }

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
