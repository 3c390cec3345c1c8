//! Fits a function into the source pane. Only the browser knows how its lines wrap, so this works
//! on the DOM, with attributes that Yew does not manage.

use crate::components::measured::SizeObserver;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

const STRETCH: &str = ".source__stretch";
/// Marks a stretch that shows its summary in place of its lines.
const COLLAPSED: &str = "data-collapsed";
/// Marks a stretch that the user has asked to see.
const EXPANDED: &str = "data-expanded";
/// The height of `.source__above`.
const NOTE_HEIGHT: f64 = 24.0;

fn all(parent: &Element, selector: &str) -> Vec<Element> {
    let list = parent.query_selector_all(selector);
    let nodes = list.iter().flat_map(|list| (0..list.length()).filter_map(|at| list.get(at)));
    nodes.map(JsCast::unchecked_into).collect()
}

/// Shows another function from its first line.
pub(super) fn start_over(pane: &Element) {
    pane.set_scroll_top(0);
    for stretch in all(pane, STRETCH) {
        let _ = stretch.remove_attribute(EXPANDED);
    }
}

/// Fits the function now, and whenever the pane changes its size until the observer is dropped.
pub(super) fn keep_fitted(pane: &NodeRef) -> Option<SizeObserver> {
    let pane = pane.cast::<Element>()?;
    fit(&pane);
    let on_resize = Callback::from({
        let pane = pane.clone();
        move |_| fit(&pane)
    });
    SizeObserver::new(&[pane], on_resize)
}

/// Collapses the longest stretches until the rest fits, or none is left.
fn fit(pane: &Element) {
    let (scroll_top, mut stretches) = (pane.scroll_top(), all(pane, STRETCH));
    for stretch in &stretches {
        let _ = stretch.remove_attribute(COLLAPSED);
    }
    stretches.retain(|stretch| !stretch.has_attribute(EXPANDED));
    while pane.scroll_height() > pane.client_height()
        && let Some(longest) = (0..stretches.len()).max_by_key(|at| stretches[*at].client_height())
    {
        let _ = stretches.swap_remove(longest).set_attribute(COLLAPSED, "");
    }
    pane.set_scroll_top(scroll_top);
}

/// Shows the stretch whose summary was clicked.
pub(super) fn expand(event: MouseEvent) {
    if let Ok(Some(stretch)) = event.target_unchecked_into::<Element>().closest(STRETCH) {
        let _ = stretch.remove_attribute(COLLAPSED);
        let _ = stretch.set_attribute(EXPANDED, "");
    }
}

/// Counts the lines that have scrolled under the signature, or under the note that says so. The
/// lines of a collapsed stretch count too.
pub(super) fn count_above(pane: &NodeRef) -> Option<usize> {
    let pane = pane.cast::<Element>().filter(|pane| pane.scroll_top() > 0)?;
    let lines = all(&pane, ".source__line:not(.is-summary)");
    let (signature, lines) = lines.split_first()?;
    let edge = signature.get_bounding_client_rect().bottom() + NOTE_HEIGHT / 2.0;
    lines.iter().position(|line| line.get_bounding_client_rect().top() >= edge)
}
