//! Browser APIs for what the store cannot do itself: storing preferences, reading the environment, reading files. Storage may be forbidden
//! (a frame from another site, a private window); then nothing is stored and nothing fails.
pub mod dropped;
pub mod files;
pub mod keys;
pub mod lesson_progress;
pub mod lessons;
pub mod picture;
pub mod saved_runs;
pub mod speaker;

use crate::i18n::Locale;
use crate::store::prefs::{self, Depth, Prefs, StopAt, Theme};
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlInputElement, Storage, Window};

const KEY: &str = "raftglass.prefs.1";
/// Stored for larger type.
const BIG: &str = "big";

/// The preferences of the last visit; without a stored language, the browser's.
pub fn load_prefs() -> Prefs {
    let stored = storage()
        .and_then(|storage| storage.get_item(KEY).ok().flatten())
        .unwrap_or_default();
    let mut words = stored.split(' ');
    let mut next = || words.next().unwrap_or_default();
    Prefs {
        theme: prefs::find_by_name(&Theme::ALL, Theme::as_str, next()).unwrap_or_default(),
        locale: Locale::from_tag(next())
            .or_else(page_locale)
            .unwrap_or_default(),
        // A first visit starts with the paper's level of detail.
        depth: prefs::find_by_name(&Depth::ALL, Depth::as_str, next()).unwrap_or(Depth::Paper),
        stop: prefs::find_by_name(&StopAt::ALL, StopAt::as_str, next()).unwrap_or_default(),
        big: next() == BIG,
    }
}

/// Stores the preferences, where storage is allowed.
pub fn save_prefs(prefs: Prefs) {
    let words = [
        prefs.theme.as_str(),
        prefs.locale.tag(),
        prefs.depth.as_str(),
        prefs.stop.as_str(),
        if prefs.big { BIG } else { "usual" },
    ];
    if let Some(storage) = storage() {
        let _ = storage.set_item(KEY, &words.join(" "));
    }
}

/// The system setting for reduced motion.
pub fn reduced_motion() -> bool {
    let query = window().and_then(|window| {
        window
            .match_media("(prefers-reduced-motion: reduce)")
            .ok()
            .flatten()
    });
    query.is_some_and(|query| query.matches())
}

/// Focuses the field for a proposal; `false` if there is none.
pub fn focus_value(root: Option<Element>) -> bool {
    let field = root.and_then(|root| root.query_selector("[data-name=value]").ok().flatten());
    let Some(field) = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) else {
        return false;
    };
    field.select();
    field.focus().is_ok()
}

pub fn open_window(address: &str) {
    if let Some(window) = window() {
        let _ = window.open_with_url_and_target_and_features(address, "_blank", "noopener");
    }
}

/// The address of the page without query and fragment.
pub fn address() -> Option<String> {
    let href = window()?.location().href().ok()?;
    href.split(['?', '#']).next().map(str::to_owned)
}

pub fn document() -> Option<Document> {
    window()?.document()
}

fn page_locale() -> Option<Locale> {
    let window = window()?;
    window
        .navigator()
        .language()
        .as_deref()
        .and_then(Locale::from_tag)
}

fn storage() -> Option<Storage> {
    window()?.local_storage().ok().flatten()
}

fn window() -> Option<Window> {
    web_sys::window()
}
