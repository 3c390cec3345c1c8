//! Moves the focus into panels that open and back when they close, and to the heading of a card that comes.
use js_sys::Reflect;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, FocusOptions, HtmlElement};
use yew::prelude::*;

/// Focuses an element without scrolling, which could also move the page around.
pub fn focus_quietly(element: &Element) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let _ = element
        .unchecked_ref::<HtmlElement>()
        .focus_with_options(&options);
}

/// Moves the focus to the page.
pub fn focus_page(element: &HtmlElement) {
    if let Some(page) = around(element, ".raftglass") {
        let _ = page.focus();
    }
}

/// Focuses the heading of a text when another `shown` one comes, and when the focused control has vanished with the old one: a screen reader
/// reads on there, and keys go on working. A focus outside of the page stays where it is.
#[hook]
pub fn use_focused_heading<T: Clone + PartialEq + 'static>(heading: NodeRef, shown: T) {
    // Before this rendering replaces the old text.
    let had_focus = heading.cast().as_ref().map(focus_of) == Some(FocusedPlace::Inside);
    let before = use_mut_ref(|| None);
    use_effect(move || {
        let Some(heading) = heading.cast::<Element>() else {
            return;
        };
        let old = before.replace(Some(shown.clone()));
        let focus = focus_of(&heading);
        let is_lost = focus == FocusedPlace::None;
        // Keys reach a page that stands alone without any focus. When it opens, nobody has pressed one.
        let gets_keys = match focus {
            FocusedPlace::Inside => true,
            FocusedPlace::None => old.is_some() && around(&heading, ".part").is_none(),
            FocusedPlace::Outside => false,
        };
        if had_focus && is_lost || gets_keys && old != Some(shown) {
            focus_quietly(&heading);
        }
    });
}

#[derive(Clone, Copy, PartialEq)]
enum FocusedPlace {
    /// In the page that contains the element.
    Inside,
    Outside,
    /// Nowhere in the element's document or shadow root.
    None,
}

fn focus_of(element: &Element) -> FocusedPlace {
    let root = element.get_root_node();
    let focused = Reflect::get(&root, &"activeElement".into());
    let focused: Option<Element> = focused.ok().and_then(|focused| focused.dyn_into().ok());
    match (focused, around(element, ".raftglass")) {
        (Some(focused), Some(page)) if page.contains(Some(&focused)) => FocusedPlace::Inside,
        (Some(focused), _) if !is_document(&focused) => FocusedPlace::Outside,
        _ => FocusedPlace::None,
    }
}

#[derive(Properties, PartialEq)]
struct FocusedProps {
    place: NodeRef,
    children: Html,
}

/// Draws markup in which `place` gets the focus when it appears. When it disappears, the previous focus is restored, or the page focused.
pub fn focused(name: &'static str, place: NodeRef, children: Html) -> Html {
    html! { <Focused key={name} {place}>{ children }</Focused> }
}

#[component]
fn Focused(props: &FocusedProps) -> Html {
    let place = props.place.clone();
    use_effect_with((), move |()| {
        let restore = place.cast().and_then(take_focus);
        move || restore.map_or((), |restore| restore())
    });
    props.children.clone()
}

/// Focuses an element. Returns what gives the focus back, unless a person has moved it out of the panel by then.
fn take_focus(element: Element) -> Option<impl FnOnce()> {
    let document = element.owner_document()?;
    let before = focus_in(&document);
    let (panel, page) = (around(&element, ".panel"), around(&element, ".raftglass"));
    focus_quietly(&element);
    Some(move || {
        let is_in_panel = |now: HtmlElement| panel.is_some_and(|panel| panel.contains(Some(&now)));
        let back = before.filter(|element| element.is_connected()).or(page);
        if let Some(back) = back.filter(|_| focus_in(&document).is_none_or(is_in_panel)) {
            let _ = back.focus();
        }
    })
}

/// The focused element, unless it is the whole document.
fn focus_in(document: &Document) -> Option<HtmlElement> {
    let element = document.active_element()?;
    let element = Some(element).filter(|element| !is_document(element));
    element?.dyn_into().ok()
}

/// Whether an element stands for the whole document, when nothing in it has the focus.
fn is_document(element: &Element) -> bool {
    element.tag_name().eq_ignore_ascii_case("body")
}

fn around(element: &Element, selector: &str) -> Option<HtmlElement> {
    element.closest(selector).ok().flatten()?.dyn_into().ok()
}
