//! Enlarges the text of a slide until it fills its column. Only the browser knows how the lines
//! wrap, so this works on the DOM, before the card is painted.

use crate::components::widgets::measured::{SizeObserver, keep_fitted};
use gloo_events::EventListener;
use model::view_model::learn::lesson::CardVm;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The CSS property for the number of steps above a card's smallest font size.
const GROWTH: &str = "--text-growth";
/// The attribute of a card whose text leaves no room for the network.
const CROWDED: &str = "data-crowded";
const MAX_GROWTH: i32 = 10;
/// A lecturer's own text can be longer than that of any card.
const MIN_OWN_GROWTH: i32 = -5;

/// Keeps the text of `card` fitted, if the card is in a slide's column or embedded in a slide.
#[hook]
pub(super) fn use_fitted_text(card: NodeRef, vm: Rc<CardVm>) {
    use_effect_with(vm, move |vm| {
        // A card that is leaving keeps its size, even if the steps change the controls below it.
        let watchers = if vm.is_turning { None } else { keep_slide_fitted(&card) };
        move || drop(watchers)
    });
}

fn keep_slide_fitted(card: &NodeRef) -> Option<(SizeObserver, EventListener)> {
    let card = card.cast::<Element>()?;
    card.closest(".slide-column, .part[data-theme=projector]:not(.narrow, .presenting)").ok()??;
    // Large type changes the size of the title, but not that of the card.
    let title = card.query_selector(".big-title").ok()??;
    keep_fitted(&[card, title], fit)
}

/// Fits a lesson's text, and hides its drawing of the network if there is no room for both.
fn fit(card: &Element) {
    let _ = card.remove_attribute(CROWDED);
    if !fit_text(card) && card.query_selector(".is-on-card").is_ok_and(|it| it.is_some()) {
        let _ = card.set_attribute(CROWDED, "");
        fit_text(card);
    }
}

/// Takes the largest size at which nothing scrolls, or else the smallest. Returns whether it fits.
fn fit_text(card: &Element) -> bool {
    let Ok(panes) = card.query_selector_all(".card-text, pre") else {
        return true;
    };
    let scrolls = |pane: Element| {
        pane.scroll_height() > pane.client_height() || pane.scroll_width() > pane.client_width()
    };
    let style = card.unchecked_ref::<HtmlElement>().style();
    let least = if card.has_attribute("data-own-text") { MIN_OWN_GROWTH } else { 0 };
    for growth in (least..=MAX_GROWTH).rev() {
        let _ = style.set_property(GROWTH, &growth.to_string());
        let panes = (0..panes.length()).filter_map(|at| panes.get(at));
        if !panes.map(JsCast::unchecked_into).any(scrolls) {
            return true;
        }
    }
    false
}
