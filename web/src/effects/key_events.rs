//! Listens for key presses, dispatches their actions, and manages the focus so that shortcuts keep
//! working.

use crate::components::widgets::focus::{focus_without_scrolling, focused_element, is_text_input};
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use model::action::Action;
use model::keyboard::{self, Focus, Modifiers};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget, HtmlElement, KeyboardEvent};
use yew::NodeRef;

/// The panels' fields for free text. A field for numbers has an `inputmode`, and gets keys only
/// while it has the focus, so that the shortcuts work beside it.
const PANEL_FIELDS: &str = ":is(.panel, .library) \
    :is(input:not([type]), [type=text], [type=search], textarea):not([inputmode], [readonly])";

/// Moves the focus from a field to the element around it, so that shortcuts work again and Tab
/// continues from there.
fn leave_field(field: &Element) {
    let Some(around) = field.parent_element() else {
        return;
    };
    if !around.has_attribute("tabindex") {
        let _ = around.set_attribute("tabindex", "-1");
    }
    focus_without_scrolling(&around);
}

/// Which key presses the app receives.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum KeyScope {
    /// All of them, because the app is the whole page.
    Document,
    /// Only those made while the focus is inside the embed.
    Embed,
}

/// Installs the key listeners. `dispatch` applies an action and returns whether it was applicable.
///
/// An embed sees its keys before any listener of the host page, which then receives only the keys
/// that the embed did not use.
pub(crate) fn listen(
    root: &NodeRef,
    scope: KeyScope,
    dispatch: impl Fn(Action) -> bool + 'static,
) -> Vec<EventListener> {
    let (root, document) = (root.cast::<Element>(), super::document());
    let (Some(root), Some(document), Some(window)) = (root, document, web_sys::window()) else {
        return Vec::new();
    };
    let is_used = Rc::new(Cell::new(false));
    let (target, phase) = match scope {
        KeyScope::Document => (EventTarget::from(document), EventListenerPhase::Bubble),
        KeyScope::Embed => (window.into(), EventListenerPhase::Capture),
    };
    let options = EventListenerOptions { passive: false, phase };
    let (app_root, used) = (root.clone(), is_used.clone());
    let keydown = EventListener::new_with_options(&target, "keydown", options, move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else {
            return;
        };
        // Use the composed path, because outside a shadow root the event's target is the shadow
        // host.
        let path = event.composed_path();
        if scope == KeyScope::Embed && !path.includes(&app_root, 0) {
            return;
        }
        let target = path.get(0).dyn_into::<Element>().ok();
        let mut outcome = handle_key(&app_root, event, target.clone(), &dispatch);
        if scope == KeyScope::Embed && outcome == KeyOutcome::Unhandled && event.key() == "Escape" {
            return_focus_to_host(target);
            outcome = KeyOutcome::Dispatched;
        }
        used.set(outcome != KeyOutcome::Unhandled);
        if outcome == KeyOutcome::Dispatched && scope == KeyScope::Embed {
            event.stop_immediate_propagation();
        }
    });
    let mut listeners = vec![keydown];
    if let Some(outside) = root.parent_element().filter(|_| scope == KeyScope::Embed) {
        let stop_if_used = |kind: &'static str| {
            let used = is_used.clone();
            EventListener::new(&outside, kind, move |event| {
                if used.get() || event.default_prevented() {
                    event.stop_propagation();
                }
            })
        };
        listeners.extend(["keydown", "keypress", "keyup"].map(stop_if_used));
    }
    listeners
}

/// Lets the host page have the next keys.
fn return_focus_to_host(focused: Option<Element>) -> Option<()> {
    focused?.unchecked_ref::<HtmlElement>().blur().ok()?;
    let is_frame_of_embed = super::document()?.query_selector(".raftglass-frame").ok()?.is_some();
    if is_frame_of_embed {
        web_sys::window()?.parent().ok()??.focus().ok()?;
    }
    Some(())
}

/// Who handled a key press.
#[derive(Clone, Copy, PartialEq, Eq)]
enum KeyOutcome {
    /// The app dispatched the key's action.
    Dispatched,
    /// The focused element handles the key itself.
    HandledByElement,
    Unhandled,
}

/// Handles a key press on `target` within the app whose root element is `root`. Usually this
/// dispatches the key's action and prevents the browser's default. A key that is meant as text
/// instead focuses the field that it belongs to.
fn handle_key(
    root: &Element,
    event: &KeyboardEvent,
    target: Option<Element>,
    dispatch: &impl Fn(Action) -> bool,
) -> KeyOutcome {
    let is_own_key = target.as_ref().is_some_and(|target| navigates_within(target, &event.key()));
    if event.default_prevented() || event.is_composing() || is_own_key {
        return KeyOutcome::HandledByElement;
    }
    let modifiers = Modifiers {
        ctrl_or_meta: event.ctrl_key() || event.meta_key(),
        alt: event.alt_key(),
        shift: event.shift_key(),
    };
    let name = keyboard::key_name(&event.key(), modifiers);
    let is_browser_shortcut = name.is_none();
    let key = name.unwrap_or_else(|| event.key());
    let focus = target.as_ref().map_or(Focus::Other, focus_kind);
    let is_character = key.chars().count() == 1 && key != " ";
    let is_typed = matches!(focus, Focus::Field | Focus::TextArea);
    let is_text = is_character || matches!(&*key, "Backspace" | "Delete");
    if is_text && !is_typed && !is_browser_shortcut && focus_field_of_panel(root) {
        return KeyOutcome::HandledByElement;
    }
    if is_character && root.matches(".no-character-keys").unwrap_or(false) {
        return KeyOutcome::Unhandled;
    }
    if key.parse::<u8>().is_ok() && !is_browser_shortcut && !is_typed {
        // Outside presentation mode a digit answers the open question, so it must be meant for it.
        let find = |css| root.query_selector(css).ok().flatten();
        let is_asking = find(".raftglass:not(.presenting) .card.is-asking").is_some();
        let is_elsewhere = |it: &Element| matches!(it.closest("header, footer"), Ok(Some(bar)) if root.contains(Some(&bar)));
        if is_asking && target.as_ref().is_some_and(is_elsewhere) {
            return KeyOutcome::Unhandled;
        }
        if let Some(field) = find("[data-name=answer]").filter(|_| is_asking) {
            let _ = field.unchecked_into::<HtmlElement>().focus();
            return KeyOutcome::HandledByElement;
        }
    }
    let is_used = !is_browser_shortcut && keyboard::action(&key, focus).is_some_and(dispatch);
    if is_used {
        event.prevent_default();
        if let Some(field) = target.filter(|_| is_typed) {
            leave_field(&field);
        }
        return KeyOutcome::Dispatched;
    }
    if !is_browser_shortcut && keyboard::is_handled_by_focus(&key, focus) {
        KeyOutcome::HandledByElement
    } else {
        KeyOutcome::Unhandled
    }
}

/// Focuses the open panel's first visible field for free text, so that the current key is typed
/// there. Returns whether there is such a field.
fn focus_field_of_panel(root: &Element) -> bool {
    let Ok(fields) = root.query_selector_all(PANEL_FIELDS) else {
        return false;
    };
    (0..fields.length()).filter_map(|index| fields.get(index)).any(|field| {
        let field: HtmlElement = field.unchecked_into();
        // The browser does not focus a field that is hidden, or in a closed fold.
        field.focus().is_ok() && focused_element(root).as_ref() == Some(&field)
    })
}

/// Returns whether the key moves within the focused widget or scrolls its pane. An embed's listener
/// runs before the widget's, so it cannot wait for the widget to prevent the default.
fn navigates_within(element: &Element, key: &str) -> bool {
    let is_horizontal = matches!(key, "ArrowLeft" | "ArrowRight");
    let is_vertical = matches!(key, "ArrowUp" | "ArrowDown");
    let is_jump = matches!(key, "Home" | "End");
    let can_scroll = || {
        let pane = element.closest(".scrolls, .logs-pane").ok().flatten();
        pane.is_some_and(|pane| pane.scroll_height() > pane.client_height())
    };
    match element.get_attribute("role").as_deref() {
        Some("tab" | "separator") => is_horizontal || is_jump,
        Some("option" | "slider") => is_vertical,
        // Only the tree of calls takes the focus as a whole. While the source is open, its arrow
        // keys are the app's.
        Some("tree") => {
            is_jump || key == "Enter" || is_vertical && element.class_name().contains("is-summary")
        }
        Some("treeitem") => is_horizontal || is_vertical || is_jump || matches!(key, "Enter" | " "),
        _ => is_vertical && (can_scroll() || element.matches(".slide-row *").unwrap_or(false)),
    }
}

/// Classifies an element by the keys that it handles itself.
fn focus_kind(element: &Element) -> Focus {
    match element.tag_name().to_ascii_lowercase().as_str() {
        // An answered option keeps the focus but has no use for Enter, which goes to the next card.
        _ if element.matches(".answer.is-given").unwrap_or(false) => Focus::Other,
        "input" if !is_text_input(element) => Focus::Button,
        "input" | "select" => Focus::Field,
        "textarea" => Focus::TextArea,
        "button" | "a" | "summary" => Focus::Button,
        _ if element.has_attribute("contenteditable") => Focus::Field,
        _ => match element.get_attribute("role").as_deref() {
            Some("button" | "option") => Focus::Button,
            _ => Focus::Other,
        },
    }
}
