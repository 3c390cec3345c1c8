//! Moves the focus to a nearby element whenever the focused one can no longer hold it. The browser
//! would drop it to `<body>`, where a keyboard user has lost their place and an embed gets no keys.

use super::pointer_focus::PointerFocus;
use crate::components::widgets::focus::{focus_without_scrolling, focused_element};
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlElement, MutationObserver, MutationObserverInit};
use yew::TargetCast;

/// The attributes whose change can disable or hide an element, or make it unfocusable.
const ATTRIBUTES: [&str; 3] = ["class", "disabled", "tabindex"];
/// The texts that say what a part of the page now shows.
const HEADINGS: &str = "[data-name=card-title], [data-name=headline]";

/// Watches one app until it is dropped.
pub(crate) struct FocusKeeper {
    observer: MutationObserver,
    _on_change: Closure<dyn Fn()>,
    _listeners: [EventListener; 4],
}

impl FocusKeeper {
    pub(crate) fn new(root: Element) -> Option<Self> {
        let window = web_sys::window()?;
        let pointer = PointerFocus::new(&root, &window);
        let place = Rc::new(Place { root: root.clone(), pointer, path: RefCell::default() });
        let check = {
            let place = place.clone();
            move || place.keep_focus()
        };
        let on_change = Closure::<dyn Fn()>::new(check.clone());
        let observer = MutationObserver::new(on_change.as_ref().unchecked_ref()).ok()?;
        let options = MutationObserverInit::new();
        options.set_subtree(true);
        options.set_child_list(true);
        options.set_attribute_filter(&js_sys::Array::from_iter(ATTRIBUTES.map(JsValue::from)));
        observer.observe_with_options(&root, &options).ok()?;
        let check_on = |kind| {
            let check = check.clone();
            EventListener::new(&window, kind, move |_| check())
        };
        let (on_resize, on_return) = (check_on("resize"), check_on("focus"));
        let capture = EventListenerOptions::run_in_capture_phase();
        let on_focus = EventListener::new_with_options(&root, "focus", capture, move |event| {
            let path =
                std::iter::successors(event.target_dyn_into(), |it: &Element| it.parent_element());
            place.path.replace(path.collect());
        });
        // Some browsers also report a blur just before they remove the element, so decide later.
        let on_blur = EventListener::new_with_options(&root, "blur", capture, move |_| {
            Timeout::new(0, check.clone()).forget();
        });
        let _listeners = [on_resize, on_return, on_focus, on_blur];
        Some(FocusKeeper { observer, _on_change: on_change, _listeners })
    }
}

impl Drop for FocusKeeper {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// The place of the focus in an app.
struct Place {
    root: Element,
    pointer: PointerFocus,
    /// The element that last got the focus, followed by its ancestors at that time. It is empty if
    /// the user has moved the focus out of the app.
    path: RefCell<Vec<Element>>,
}

impl Place {
    /// Moves the focus on if its element can no longer hold it.
    fn keep_focus(&self) {
        let Some(last) = self.path.borrow().first().cloned() else {
            return;
        };
        let focused = focused_element(&self.root);
        let is_focused = focused.as_ref() == Some(&last);
        if is_focused && is_usable(&last) {
            return;
        }
        let is_elsewhere = focused.is_some() && !is_focused;
        let was_left = !is_focused && is_usable(&last) && is_focusable(&last);
        if is_elsewhere || was_left {
            self.path.take();
        } else if is_window_focused() {
            self.move_focus(&self.path.take());
        }
    }

    /// Focuses the first successor that accepts the focus, or else the app. After a click that is
    /// always the app, because the space bar must not press a button that the user never chose.
    fn move_focus(&self, path: &[Element]) {
        let successors =
            if self.pointer.is_in_use() { Vec::new() } else { successors(&self.root, path) };
        for candidate in successors.iter().chain([&self.root]) {
            focus_without_scrolling(candidate);
            if focused_element(&self.root).as_ref() == Some(candidate) {
                return;
            }
        }
    }
}

/// Returns the elements that can take over from the first one of `path`, the best first: the same
/// control in a new layout, a button beside a lost button, and the nearest heading.
fn successors(root: &Element, path: &[Element]) -> Vec<Element> {
    let nearest = |css: &str| {
        let mut remaining = path.iter().filter(|it| root.contains(Some(it)));
        remaining.find_map(|ancestor| find(ancestor, css))
    };
    let heading = nearest(HEADINGS);
    // A card continues at its heading, because its buttons answer or give up a question.
    if path.iter().any(|it| matches(it, ".card")) {
        return Vec::from_iter(heading);
    }
    let name = path.first().and_then(|lost| lost.get_attribute("data-name"));
    let same_control = name.and_then(|name| nearest(&format!("[data-name='{name}']")));
    let neighbour = match path {
        [lost, group, ..] if matches(lost, "button") => find(group, ":scope > button:enabled"),
        _ => None,
    };
    [same_control, neighbour, heading].into_iter().flatten().filter(is_usable).collect()
}

/// Returns whether an element is on the page, visible and enabled.
fn is_usable(element: &Element) -> bool {
    let bounds = element.get_bounding_client_rect();
    let style = web_sys::window().and_then(|window| window.get_computed_style(element).ok()?);
    let visibility = style.and_then(|style| style.get_property_value("visibility").ok());
    let is_visible = visibility.as_deref() == Some("visible");
    is_visible && bounds.width() + bounds.height() > 0.0 && !matches(element, ":disabled")
}

fn is_focusable(element: &Element) -> bool {
    element.has_attribute("tabindex") || element.unchecked_ref::<HtmlElement>().tab_index() >= 0
}

/// An app in an iframe must not take the focus back while the user works in the page around it.
fn is_window_focused() -> bool {
    super::document().is_some_and(|document| document.has_focus().unwrap_or(true))
}

fn find(parent: &Element, css: &str) -> Option<Element> {
    parent.query_selector(css).ok().flatten()
}

fn matches(element: &Element, css: &str) -> bool {
    element.matches(css).unwrap_or(false)
}
