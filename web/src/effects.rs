//! Browser APIs for what the store cannot do itself: storing preferences, reading the environment, reading files. Storage may be forbidden
//! (a frame from another site, a private window); then nothing is stored and nothing fails.
pub mod dropped;
pub mod files;
pub mod keys;
pub mod lesson_progress;
pub mod lessons;
pub mod picture;
pub mod prefs;
pub mod saved_runs;
pub mod speaker;

use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlInputElement, Storage, Window};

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

fn storage() -> Option<Storage> {
    window()?.local_storage().ok().flatten()
}

fn window() -> Option<Window> {
    web_sys::window()
}
