//! Wrappers around the browser APIs that the store cannot use: storage, files, the network and the
//! keyboard.
pub(crate) mod dropped;
pub(crate) mod files;
pub(crate) mod image;
pub(crate) mod key_events;
pub(crate) mod lessons;
pub(crate) mod packager;
pub(crate) mod prefs;
pub(crate) mod solver;
pub(crate) mod speaker;
pub(crate) mod storage;

use model::store::prefs::Motion;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlInputElement, Window};

/// Returns whether the system asks for reduced motion.
pub(crate) fn preferred_motion() -> Motion {
    let query = window().and_then(|window| {
        window
            .match_media("(prefers-reduced-motion: reduce)")
            .ok()
            .flatten()
    });
    if query.is_some_and(|query| query.matches()) {
        Motion::Reduced
    } else {
        Motion::Full
    }
}

/// Focuses the text field with this `data-name` and returns it, if there is one that takes the
/// focus.
pub(crate) fn focus_field(root: Option<Element>, name: &str) -> Option<HtmlInputElement> {
    let field = root?
        .query_selector(&format!("[data-name={name}]"))
        .ok()??;
    let field: HtmlInputElement = field.dyn_into().ok()?;
    field.focus().ok().map(|()| field)
}

/// Opens a URL in a new tab or window.
pub(crate) fn open_window(url: &str) {
    if let Some(window) = window() {
        let _ = window.open_with_url_and_target_and_features(url, "_blank", "noopener");
    }
}

/// Returns the URL of the HTML page, without query and fragment.
pub(crate) fn url() -> Option<String> {
    let href = window()?.location().href().ok()?;
    href.split(['?', '#']).next().map(str::to_owned)
}

pub(crate) fn document() -> Option<Document> {
    window()?.document()
}

fn window() -> Option<Window> {
    web_sys::window()
}
