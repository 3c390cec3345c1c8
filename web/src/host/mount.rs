//! The functions exported to JavaScript: `mount`, `needs`, `learn`, and the `Handle` that `mount`
//! returns.
use crate::app::mailbox::Mailbox;
use crate::app::{AppProps, Msg, Reply};
use crate::crash_report;
use crate::effects;
use crate::host::api::{ApiError, Argument, Call};
use crate::host::events;
use crate::host::roots::Root;
use js_sys::{Array, Function, Object, Promise, Reflect};
use model::action::Action;
use model::assets;
use model::store::base::options::{Options, RUN_OPTIONS};
use model::store::base::prefs::Prefs;
use wasm_bindgen::prelude::*;
use web_sys::Element;

/// A mounted app. Dropping the handle leaves the app in place. Call `unmount` to remove it.
#[wasm_bindgen]
pub struct Handle {
    /// `None` after the app has been unmounted.
    root: Option<Root>,
    /// The ID under which the app is registered for crash reports.
    report_id: u32,
    /// The options as they were last passed, to detect which ones change.
    entries: Vec<(String, String)>,
}

#[wasm_bindgen]
impl Handle {
    /// Removes the app with its timers and listeners. A second call does nothing.
    pub fn unmount(&mut self) {
        if let Some(root) = self.root.take() {
            root.clear();
            crash_report::unregister(self.report_id);
        }
    }

    /// Calls version 1 of the API. The promise resolves to `{ok: true, value}` or
    /// `{ok: false, error: {code, message}}`, and is never rejected.
    pub fn call(&self, name: &str, argument: JsValue) -> Promise {
        Promise::new(&mut |resolve: Function, _| {
            let reply: Reply = Box::new(move |result| {
                let _ = resolve.call1(&JsValue::NULL, &result_object(result));
            });
            let call = parse_argument(&argument).and_then(|argument| Call::parse(name, argument));
            match (&self.root, call) {
                (Some(root), Ok(call)) => root.send(Msg::Call(call, reply)),
                (None, _) => reply(Err(ApiError::new("gone", "the app was unmounted"))),
                (_, Err(error)) => reply(Err(error)),
            }
        })
    }

    /// Applies new options and returns whether they start a new run. A new run reports `ready`
    /// again. Otherwise only the appearance and the speed change.
    pub fn update(&mut self, options: &JsValue) -> bool {
        let entries = option_entries(options);
        let selects_run = |(name, _): &&(String, String)| RUN_OPTIONS.contains(&name.as_str());
        let before = self.entries.iter().filter(selects_run);
        let is_new_run = before.ne(entries.iter().filter(selects_run));
        self.entries.clone_from(&entries);
        if let Some(root) = &self.root {
            let options = Box::new(Options::parse(entries));
            root.send(Msg::Dispatch(Action::SetOptions { options, is_new_run }));
        }
        is_new_run && self.root.is_some()
    }

    /// Suspends playback while `is_hidden` is true, for example when the app is scrolled out of
    /// view.
    pub fn rest(&self, is_hidden: bool) {
        if let Some(root) = &self.root {
            root.send(Msg::VisibilityChanged { is_hidden });
        }
    }
}

/// Mounts the app in `container`, replacing its children.
///
/// `options` is an object whose values are strings, numbers or booleans. The app reports invalid
/// options and uses their defaults. `on_event` is called with the name and detail of each event.
///
/// # Errors
/// Returns the browser's exception if the app's element cannot be created.
#[wasm_bindgen]
pub fn mount(
    container: &Element,
    options: &JsValue,
    on_event: Option<Function>,
) -> Result<Handle, JsValue> {
    let entries = option_entries(options);
    let options = Options::parse(entries.clone());
    let prefs = initial_prefs(&options);
    let locale = options.locale.unwrap_or(prefs.locale);
    let props = AppProps {
        options,
        prefs,
        motion: effects::preferred_motion(),
        on_event,
        mailbox: Mailbox::default(),
    };
    let root = Root::show(container, props)?;
    Ok(Handle { root: Some(root), report_id: crash_report::register(container, locale), entries })
}

/// Returns the paths of the assets that `mount` needs for these options, such as translations and
/// scenarios. Fetch each one and pass it to `learn` before mounting.
#[wasm_bindgen]
pub fn needs(options: &JsValue) -> Vec<String> {
    let mut options = Options::parse(option_entries(options));
    let saved = effects::storage::open_tab(&mut options);
    let mut files = assets::for_options(&options, Some(initial_prefs(&options).locale));
    files.extend(saved.as_deref().map(assets::for_reload).unwrap_or_default());
    files
}

/// Stores the text of an asset that `needs` listed. Returns whether the asset is known and valid.
#[wasm_bindgen]
pub fn learn(name: &str, text: &str) -> bool {
    assets::add(name, text)
}

/// Returns the stored preferences for a standalone app, and the defaults for an embed, whose host
/// page controls its appearance.
fn initial_prefs(options: &Options) -> Prefs {
    let depth = options.default_depth();
    if options.is_standalone {
        effects::prefs::load(depth)
    } else {
        Prefs { depth, ..Prefs::default() }
    }
}

/// Converts the result of a call to `{ok, value}` or `{ok, error}`.
fn result_object(result: Result<JsValue, ApiError>) -> JsValue {
    let object = Object::new();
    let (name, value) = match &result {
        Ok(value) => ("value", value.clone()),
        Err(error) => ("error", events::to_js(error)),
    };
    let _ = Reflect::set(&object, &"ok".into(), &result.is_ok().into());
    let _ = Reflect::set(&object, &name.into(), &value);
    object.into()
}

/// Converts the argument of a call. `undefined` and `null` mean no argument.
fn parse_argument(value: &JsValue) -> Result<Option<Argument>, ApiError> {
    if value.is_undefined() || value.is_null() {
        return Ok(None);
    }
    let number = value.as_f64().map(Argument::Number);
    let argument = number.or_else(|| value.as_string().map(Argument::Text));
    let wrong = || ApiError::new("argument-wrong", "expected a string or a number");
    argument.map(Some).ok_or_else(wrong)
}

/// Returns the property names and values of an object as strings, or nothing for any other value.
fn option_entries(options: &JsValue) -> Vec<(String, String)> {
    let Some(object) = options.dyn_ref::<Object>() else {
        return Vec::new();
    };
    let entry = |pair: JsValue| {
        let pair = Array::from(&pair);
        let name = pair.get(0).as_string().unwrap_or_default();
        (name, option_text(&pair.get(1)))
    };
    Object::entries(object).into_iter().map(entry).collect()
}

/// Converts an option value to a string. Numbers and booleans are formatted as JavaScript would.
fn option_text(value: &JsValue) -> String {
    let is_plain = value.as_f64().is_some() || value.as_bool().is_some() || value.is_bigint();
    match value.as_string() {
        Some(text) => text,
        None if is_plain => value.unchecked_ref::<Object>().to_string().into(),
        None => format!("{value:?}"),
    }
}
