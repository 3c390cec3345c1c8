//! Focus management. The focus moves into a panel when it opens and back when it closes, and to the
//! heading of each new lesson card.
use diagram::meaning::Named;
use js_sys::Reflect;
use model::action::Panel;
use model::view_model::inspect::why::Watch;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, FocusOptions, HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// Focuses an element without the browser's scrolling, which could also move the host page. In a
/// window so small that the whole app scrolls, the app scrolls to the start of the element.
pub(crate) fn focus_without_scrolling(element: &Element) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let _ = element.unchecked_ref::<HtmlElement>().focus_with_options(&options);
    if let Some(app) = closest(element, ".reflows") {
        reveal_in(&app, element, REVEALED_HEIGHT / 2.0);
    }
}

/// Scrolls `pane` by as little as shows `element` and `extra` pixels after it. If that does not
/// fit, it shows the start of the element.
pub(crate) fn reveal_in(pane: &Element, element: &Element, extra: f64) {
    let (outer, inner) = (pane.get_bounding_client_rect(), element.get_bounding_client_rect());
    let below = inner.bottom() + extra - outer.bottom();
    let distance = below.max(0.0).min(inner.top() - outer.top());
    pane.set_scroll_top(pane.scroll_top() + distance.round() as i32);
}

/// Returns whether an element has the focus from the keyboard, and not from a click.
fn is_focus_visible(element: &Element) -> bool {
    element.matches(":focus-visible").unwrap_or(true)
}

/// Returns the focused element, or `None` if nothing has the focus. It looks into the shadow root
/// that contains `near`, where the document only knows the shadow host.
pub(crate) fn focused_element(near: &Element) -> Option<Element> {
    let in_same_root = Reflect::get(&near.get_root_node(), &"activeElement".into()).ok();
    let in_same_root = in_same_root.and_then(|focused| focused.dyn_into().ok());
    let focused = in_same_root.or_else(|| near.owner_document()?.active_element());
    focused.filter(|it| !it.tag_name().eq_ignore_ascii_case("body"))
}

/// Returns whether the element is an `<input>` that the user types into.
pub(crate) fn is_text_input(element: &Element) -> bool {
    let clicked = ["checkbox", "radio", "button", "file"];
    let input = element.dyn_ref::<HtmlInputElement>();
    input.is_some_and(|input| !clicked.contains(&input.type_().as_str()))
}

/// Moves the focus to the root element of the app that contains `element`.
pub(crate) fn focus_page(element: &HtmlElement) {
    if let Some(page) = closest(element, ".raftglass") {
        let _ = page.focus();
    }
}

/// Focuses `heading` when `shown` changes, so that a screen reader continues from the heading.
/// Focus outside the app is left alone.
#[hook]
pub(crate) fn use_focused_heading<T: PartialEq + 'static>(heading: NodeRef, shown: T) {
    let is_first = use_mut_ref(|| true);
    use_effect_with(shown, move |_| {
        let is_first = is_first.replace(false);
        let Some(heading) = heading.cast::<Element>() else {
            return;
        };
        // A standalone page receives keys even if nothing has the focus, but an embed does not. A
        // page that has only loaded leaves the focus at its start.
        let gets_keys = match focused_element(&heading) {
            // The slide list keeps the focus while the user edits or browses in it.
            Some(focused) if closest(&focused, ".slide-list").is_some() => false,
            // The rest of what the user is typing would become shortcuts.
            Some(focused) if is_text_input(&focused) && closest(&focused, ".card").is_none() => {
                false
            }
            Some(focused) => contains(closest(&heading, ".raftglass"), &focused),
            None => (!is_first || has_user_acted()) && closest(&heading, ".part").is_none(),
        };
        if gets_keys {
            focus_without_scrolling(&heading);
        }
    });
}

/// Returns whether the user has clicked or pressed a key since the page loaded.
fn has_user_acted() -> bool {
    let property = |of: JsValue, name: &str| Reflect::get(&of, &name.into()).unwrap_or_default();
    let path = ["navigator", "userActivation", "hasBeenActive"];
    path.into_iter().fold(js_sys::global().into(), property).is_truthy()
}

/// How much of what follows a [`Reveal`] is scrolled into view, in CSS pixels.
const REVEALED_HEIGHT: f64 = 300.0;

/// What a [`Reveal`] follows.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum RevealTarget {
    /// The selected message.
    Message(Option<u64>),
    /// The value that the Why panel explains, with or without its causes.
    Why(Option<Watch>, Option<Named>),
    /// What the side panel shows.
    SidePanel { panel: Option<Panel>, is_start_page: bool, is_told_by_marks: bool },
}

#[derive(Properties, PartialEq)]
pub(crate) struct RevealProps {
    pub subject: RevealTarget,
}

/// An empty marker that scrolls the content after it into view when it appears and when its subject
/// changes. Unlike `scrollIntoView`, it never scrolls the host page.
#[component]
pub(crate) fn Reveal(props: &RevealProps) -> Html {
    let marker = use_node_ref();
    use_effect_with(props.subject, {
        let marker = marker.clone();
        move |_| {
            let Some(marker) = marker.cast::<Element>() else {
                return;
            };
            if let Some(pane) = closest(&marker, ".bench") {
                let (top, pane_box) =
                    (marker.get_bounding_client_rect().top(), pane.get_bounding_client_rect());
                let hidden = top + REVEALED_HEIGHT.min(pane_box.height()) - pane_box.bottom();
                let distance = hidden.max(0.0).min(top - pane_box.top());
                pane.set_scroll_top(pane.scroll_top() + distance as i32);
            }
        }
    });
    html! { <div ref={marker}></div> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct RevealLaneProps {
    /// Most important first.
    pub nodes: Vec<u64>,
    /// The height of the pane, because a change can hide the lane again.
    pub height: f64,
}

/// An empty marker in the logs pane that scrolls the pane by as little as shows the first lane,
/// and the others as far as they fit.
#[component]
pub(crate) fn RevealLane(props: &RevealLaneProps) -> Html {
    let marker = use_node_ref();
    use_effect_with((props.nodes.clone(), props.height), {
        let marker = marker.clone();
        move |(nodes, _)| {
            if let Some(marker) = marker.cast::<Element>() {
                for node in nodes.iter().rev() {
                    scroll_to_lane(&marker, *node);
                }
            }
        }
    });
    html! { <div ref={marker}></div> }
}

fn scroll_to_lane(marker: &Element, node: u64) -> Option<()> {
    let pane = closest(marker, ".logs-pane")?;
    let find =
        |selector: &str| Some(pane.query_selector(selector).ok()??.get_bounding_client_rect());
    let (lane, ruler) = (find(&format!("[data-lane='{node}']"))?, find(".logs__ruler")?);
    let below = lane.bottom() - pane.get_bounding_client_rect().bottom();
    let distance = below.max(0.0).min(lane.top() - ruler.bottom());
    pane.set_scroll_top(pane.scroll_top() + distance.round() as i32);
    Some(())
}

#[derive(Properties, PartialEq)]
struct FocusedProps {
    target: NodeRef,
    children: Html,
}

/// Renders `children` and focuses `target` when they appear. When they disappear, the focus returns
/// to its previous element or to the app.
pub(crate) fn with_focus(name: &'static str, target: NodeRef, children: Html) -> Html {
    html! { <Focused key={name} {target}>{ children }</Focused> }
}

#[component]
fn Focused(props: &FocusedProps) -> Html {
    let target = props.target.clone();
    use_effect_with((), move |()| {
        let restore = target.cast().and_then(take_focus);
        move || restore.map_or((), |restore| restore())
    });
    props.children.clone()
}

/// Focuses an element. Returns a function that restores the previous focus, unless the user has
/// moved the focus out of the panel in the meantime.
fn take_focus(element: Element) -> Option<impl FnOnce()> {
    let page = closest(&element, ".raftglass")?;
    let panel = closest(&element, ".panel, .library");
    // A clicked button must not get the focus back, or the space bar would press it again.
    let before = focused_element(&page).filter(is_focus_visible);
    focus_without_scrolling(&element);
    // On a short page the whole column scrolls, and keeps its position from the previous content.
    if let Some(column) = closest(&element, ".column") {
        column.set_scroll_top(0);
    }
    Some(move || {
        if focused_element(&page).is_none_or(|focused| contains(panel, &focused)) {
            let _ = before.map_or(page, JsCast::unchecked_into).focus();
        }
    })
}

fn contains(ancestor: Option<HtmlElement>, element: &Element) -> bool {
    ancestor.is_some_and(|ancestor| ancestor.contains(Some(element)))
}

fn closest(element: &Element, selector: &str) -> Option<HtmlElement> {
    element.closest(selector).ok().flatten()?.dyn_into().ok()
}
