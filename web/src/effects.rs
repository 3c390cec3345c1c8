//! Wrappers around the browser APIs that the store cannot use: storage, files, the network and the
//! keyboard.
pub(crate) mod back_button;
pub(crate) mod dropped;
pub(crate) mod files;
pub(crate) mod focus_keeper;
pub(crate) mod fonts;
pub(crate) mod image;
pub(crate) mod key_events;
pub(crate) mod lessons;
pub(crate) mod packager;
mod pointer_focus;
pub(crate) mod prefs;
pub(crate) mod print;
pub(crate) mod solver;
pub(crate) mod speaker;
pub(crate) mod storage;

use model::store::base::prefs::Motion;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlInputElement, Window};

/// Returns whether the system asks for reduced motion.
pub(crate) fn preferred_motion() -> Motion {
    let query = window()
        .and_then(|window| window.match_media("(prefers-reduced-motion: reduce)").ok().flatten());
    if query.is_some_and(|query| query.matches()) { Motion::Reduced } else { Motion::Full }
}

/// Focuses the proposal field, if it is shown, and selects its text.
pub(crate) fn focus_proposal(root: Option<Element>) {
    let field = root.and_then(|root| root.query_selector("[data-name=value]").ok().flatten());
    if let Some(field) = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) {
        field.select();
        let _ = field.focus();
    }
}

/// Sets the title and the language of the HTML page.
pub(crate) fn describe_page(title: &str, lang: &str) -> Option<()> {
    let document = document()?;
    let page = document.document_element()?;
    // Setting an unchanged title would make some screen readers read it again.
    if document.title() != title {
        document.set_title(title);
    }
    if page.get_attribute("lang").as_deref() != Some(lang) {
        page.set_attribute("lang", lang).ok()?;
    }
    Some(())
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

/// Changes the address without loading the page or adding to its history.
pub(crate) fn replace_url(url: &str) -> Option<()> {
    // Going back to an address with another fragment would load the page again.
    if back_button::is_in_example() {
        return None;
    }
    let history = window()?.history().ok()?;
    history.replace_state_with_url(&history.state().ok()?, "", Some(url)).ok()
}

/// Returns the elements inside `root` that a CSS selector matches.
fn find_all(root: &Element, selector: &str) -> Vec<Element> {
    let Ok(found) = root.query_selector_all(selector) else {
        return Vec::new();
    };
    let elements = (0..found.length()).filter_map(|at| found.get(at)?.dyn_into().ok());
    elements.collect()
}
