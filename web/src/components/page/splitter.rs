//! The handle between the diagram and the side panel, which changes the panel's width.
use crate::components::widgets::handlers::filter_map_event;
use crate::components::widgets::props::Props;
use crate::components::widgets::px::px;
use model::action::{Action, View};
use model::i18n::keys;
use model::store::screen::sizes::PanelWidth;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// How much an arrow key changes the width, in CSS pixels.
const KEY_STEP: u16 = 32;

/// How far the pointer may move during a click, in CSS pixels.
const CLICK_TOLERANCE: i32 = 2;

/// Renders the handle and applies the width to its parent, the side panel.
#[component]
pub(crate) fn Splitter(props: &Props<PanelWidth>) -> Html {
    let (width, dispatch) = (*props.vm, &props.dispatch);
    let handle = use_node_ref();
    use_effect_with(width.now, {
        let handle = handle.clone();
        // The content security policy forbids a style attribute in markup, but allows the CSSOM.
        move |width| {
            if let Some(panel) = handle.cast::<Element>().and_then(|handle| handle.parent_element())
            {
                let style = panel.unchecked_ref::<HtmlElement>().style();
                let _ = style.set_property("--panel-width", &format!("{width}px"));
            }
        }
    });
    let pressed_at = use_mut_ref(|| 0);
    let onclick = filter_map_event(dispatch, {
        let pressed_at = pressed_at.clone();
        move |event: MouseEvent| {
            let is_drag = (event.client_x() - *pressed_at.borrow()).abs() > CLICK_TOLERANCE;
            (!is_drag).then(|| View::ResizePanel(Some(width.next_preset())).into())
        }
    });
    let onpointerdown = Callback::from(move |event: PointerEvent| {
        pressed_at.replace(event.client_x());
        let _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    });
    // Dragging must not select text or take the focus, because the arrow keys should still step.
    let onmousedown = Callback::from(|event: MouseEvent| event.prevent_default());
    let ondblclick = dispatch.reform(|_| View::ResizePanel(None).into());
    let onkeydown = filter_map_event(dispatch, move |event| on_key(&event, width.now));
    html! {
        <div ref={handle} class="splitter" data-name="splitter" role="separator" aria-orientation="vertical" tabindex="0"
            title={props.text(keys::TAB_RESIZE)}
            aria-valuenow={px(width.now)} aria-valuemin={px(width.min)} aria-valuemax={px(width.max)}
            {onclick} {onpointerdown} {onmousedown} {ondblclick} {onkeydown} onpointermove={filter_map_event(dispatch, on_drag)}></div>
    }
}

/// Resizes the panel so that the middle of the handle is under the pointer.
fn on_drag(event: PointerEvent) -> Option<Action> {
    let handle = event.target_dyn_into::<Element>();
    let handle = handle.filter(|handle| handle.has_pointer_capture(event.pointer_id()))?;
    let right = handle.parent_element()?.get_bounding_client_rect().right();
    let left = f64::from(event.client_x()) - f64::from(handle.client_width()) / 2.0;
    Some(View::ResizePanel(Some((right - left) as u16)).into())
}

fn on_key(event: &KeyboardEvent, width: u16) -> Option<Action> {
    let width = match event.key().as_str() {
        "ArrowLeft" => Some(width.saturating_add(KEY_STEP)),
        "ArrowRight" => Some(width.saturating_sub(KEY_STEP)),
        "Home" => None,
        "End" => Some(u16::MAX),
        _ => return None,
    };
    event.prevent_default();
    Some(View::ResizePanel(width).into())
}
