//! Fits a function into the source pane or under a card's diagram. Only the browser knows how its
//! lines wrap, so this works on the DOM, with attributes that Yew does not manage.

use crate::components::widgets::measured::SizeObserver;
use std::ops::Range;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

const RANGE: &str = ".source__range";
/// Marks a range that shows its summary in place of its lines.
const COLLAPSED: &str = "data-collapsed";
/// Marks a range that the user has asked to see.
const EXPANDED: &str = "data-expanded";
/// Marks a part of an excerpt for which there is no room.
const OMITTED: &str = "data-omitted";
/// Marks the first or last line of an excerpt, if the function continues beyond it.
const CONTINUES: &str = "data-continues";
/// Marks an excerpt that needs more than its usual height.
const TALL: &str = "data-tall";
/// The CSS property for the width that the code leaves free.
const BESIDE_CODE: &str = "--beside-code";
/// The part of that width that is padding.
const MARGIN_GAP: f64 = 16.0;
/// The height of `.source__above`.
const NOTE_HEIGHT: f64 = 24.0;

fn all(parent: &Element, selector: &str) -> Vec<Element> {
    let list = parent.query_selector_all(selector);
    let nodes = list.iter().flat_map(|list| (0..list.length()).filter_map(|at| list.get(at)));
    nodes.map(JsCast::unchecked_into).collect()
}

/// Removes an attribute from all elements in `parent`.
fn unmark(parent: &Element, attribute: &str) {
    for element in all(parent, &format!("[{attribute}]")) {
        let _ = element.remove_attribute(attribute);
    }
}

fn is_too_tall(pane: &Element) -> bool {
    pane.scroll_height() > pane.client_height()
}

/// Shows another function from its first line.
pub(super) fn start_over(pane: &Element) {
    pane.set_scroll_top(0);
    unmark(pane, EXPANDED);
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

/// Collapses the longest ranges until the rest fits, or none is left.
fn fit(pane: &Element) {
    let (scroll_top, mut ranges) = (pane.scroll_top(), all(pane, RANGE));
    unmark(pane, COLLAPSED);
    ranges.retain(|range| !range.has_attribute(EXPANDED));
    while is_too_tall(pane)
        && let Some(longest) = (0..ranges.len()).max_by_key(|at| ranges[*at].client_height())
    {
        let _ = ranges.swap_remove(longest).set_attribute(COLLAPSED, "");
    }
    pane.set_scroll_top(scroll_top);
}

/// Fits the head of an excerpt into one line, and its function into the height that the style sheet
/// allows. It keeps `min_lines` lines, and asks for more height if their code needs it.
pub(super) fn fit_excerpt(excerpt: &Element, min_lines: usize) {
    let _ = excerpt.remove_attribute(TALL);
    unmark(excerpt, OMITTED);
    unmark(excerpt, CONTINUES);
    shorten_head(excerpt);
    for pane in all(excerpt, ".excerpt__lines") {
        widen_margin(&pane);
        fit(&pane);
        shorten_function(&pane, min_lines);
        let _ = excerpt.toggle_attribute_with_force(TALL, is_too_tall(&pane));
    }
}

/// Tells the style sheet how much room the code leaves for its values.
fn widen_margin(pane: &Element) {
    let style = pane.unchecked_ref::<HtmlElement>().style();
    let _ = style.remove_property(BESIDE_CODE);
    let right = |element: &Element| element.get_bounding_client_rect().right();
    let code_end = all(pane, ".has-run code").iter().map(right).fold(0.0, f64::max);
    let room = right(pane) - code_end - MARGIN_GAP;
    let _ = style.set_property(BESIDE_CODE, &format!("{}px", room as i32));
}

/// Omits the outer callers, then the arguments and then the link, until the name has room.
fn shorten_head(excerpt: &Element) -> Option<()> {
    let path = excerpt.query_selector(".excerpt__path").ok()??;
    for part in all(excerpt, ".excerpt__caller, .excerpt__arguments, .source__link") {
        if path.scroll_width() > path.client_width() {
            let _ = part.set_attribute(OMITTED, "");
        }
    }
    Some(())
}

/// Omits the lines that are farthest from the cursor, and then their values, until the rest fits.
fn shorten_function(pane: &Element, min_lines: usize) {
    let mut lines = all(pane, ".source__line");
    lines.retain(|line| line.client_height() > 0);
    let cursor = lines.iter().position(|line| line.has_attribute("aria-current")).unwrap_or(0);
    let mut shown = 0..lines.len();
    while is_too_tall(pane)
        && shown.len() > min_lines
        && let Some(at) = take_farthest(&mut shown, cursor)
    {
        let _ = lines[at].set_attribute(OMITTED, "");
    }
    if shown.start > 0 {
        let _ = lines[shown.start].set_attribute(CONTINUES, "");
    }
    if shown.end < lines.len() {
        let _ = lines[shown.end - 1].set_attribute(CONTINUES, "");
    }
    while is_too_tall(pane)
        && shown.len() > 1
        && let Some(at) = take_farthest(&mut shown, cursor)
    {
        omit_values_below(&lines[at]);
    }
}

/// Removes the end of `lines` that is farther from `cursor`, and returns it.
fn take_farthest(lines: &mut Range<usize>, cursor: usize) -> Option<usize> {
    if cursor - lines.start >= lines.end - cursor { lines.next() } else { lines.next_back() }
}

/// Omits the values of a line if they take rows of their own.
fn omit_values_below(line: &Element) {
    let height = line.client_height();
    for values in all(line, ".source__values") {
        let _ = values.set_attribute(OMITTED, "");
        let _ = values.toggle_attribute_with_force(OMITTED, line.client_height() < height);
    }
}

/// Shows the range whose summary was clicked.
pub(super) fn expand(event: MouseEvent) {
    if let Ok(Some(range)) = event.target_unchecked_into::<Element>().closest(RANGE) {
        let _ = range.remove_attribute(COLLAPSED);
        let _ = range.set_attribute(EXPANDED, "");
    }
}

/// Counts the lines that have scrolled under the signature, or under the note that says so. The
/// lines of a collapsed range count too.
pub(super) fn count_above(pane: &NodeRef) -> Option<usize> {
    let pane = pane.cast::<Element>().filter(|pane| pane.scroll_top() > 0)?;
    let lines = all(&pane, ".source__line:not(.is-summary)");
    let (signature, lines) = lines.split_first()?;
    let edge = signature.get_bounding_client_rect().bottom() + NOTE_HEIGHT / 2.0;
    lines.iter().position(|line| line.get_bounding_client_rect().top() >= edge)
}
