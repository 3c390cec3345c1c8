//! Blurs a control after a click, so that a clicker or the space bar does not activate it again. A
//! control that is activated by keyboard keeps the focus.

use crate::components::widgets::focus::{focus_without_scrolling, is_text_input};
use gloo_events::{EventListener, EventListenerOptions};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Window};
use yew::TargetCast;

/// Watches the clicks in one app until it is dropped.
pub(super) struct PointerFocus {
    is_in_use: Rc<Cell<bool>>,
    _listeners: [EventListener; 4],
}

impl PointerFocus {
    /// Call this before installing the key listeners, because an embed hides the keys that it uses
    /// from later listeners.
    pub(super) fn new(root: &Element, window: &Window) -> Self {
        let is_in_use = Rc::new(Cell::new(false));
        let set_on = |kind: &'static str, is_pointer: bool| {
            let is_in_use = is_in_use.clone();
            let capture = EventListenerOptions::run_in_capture_phase();
            EventListener::new_with_options(window, kind, capture, move |_| {
                is_in_use.set(is_pointer);
            })
        };
        let release = |kind: &'static str, controls: &'static str| {
            let is_in_use = is_in_use.clone();
            EventListener::new(root, kind, move |event| {
                let target = event.target_dyn_into::<Element>();
                let control = target.and_then(|target| target.closest(controls).ok().flatten());
                let control = control.filter(|control| !is_text_input(control));
                if let Some(control) = control.filter(|_| is_in_use.get()) {
                    blur_control(&control);
                }
            })
        };
        let _listeners = [
            set_on("pointerdown", true),
            set_on("keydown", false),
            release("click", "a, button, summary, input, [role=option], [role=button], .field-row"),
            // Blurring a `<select>` on `click` would close it again.
            release("change", "select"),
        ];
        PointerFocus { is_in_use, _listeners }
    }

    /// Returns whether the latest input came from a mouse or a finger, and not from a key.
    pub(super) fn is_in_use(&self) -> bool {
        self.is_in_use.get()
    }
}

/// Removes the focus from a control. Tab and a screen reader then continue from the control. In an
/// embed the focus moves to the root element, because an embed only receives keys while it has the
/// focus.
fn blur_control(control: &Element) {
    match control.closest(".raftglass.part") {
        Ok(Some(embed)) => focus_without_scrolling(&embed),
        _ => drop(control.unchecked_ref::<HtmlElement>().blur()),
    }
}
