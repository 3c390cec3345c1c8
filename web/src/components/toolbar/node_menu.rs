//! The context menu of a node. Its position is set through the DOM API, because the content
//! security policy forbids `style` attributes.

use crate::components::widgets::button::{on_click, shortcut_hint};
use crate::components::widgets::focus::with_focus;
use crate::components::widgets::handlers::filter_map_event;
use crate::components::widgets::props::Props;
use diagram::Point;
use model::action::{Action, Select};
use model::view_model::toolbar::node::{ActionVm, NodeMenuVm};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Opens the menu of the node under the pointer, in the logs or in the network.
pub(crate) fn open(event: MouseEvent) -> Option<Action> {
    let target = event.target_dyn_into::<Element>()?;
    let holder = target.closest("[data-lane], [data-ring-node]").ok()??;
    let node = holder.get_attribute("data-lane").or(holder.get_attribute("data-ring-node"))?;
    let app = target.closest(".raftglass").ok()??.get_bounding_client_rect();
    event.prevent_default();
    let at = Point::new(event.client_x() - app.left() as i32, event.client_y() - app.top() as i32);
    Some(Select::OpenMenu(node.parse().ok()?, at).into())
}

#[component]
pub(crate) fn NodeMenu(props: &Props<NodeMenuVm>) -> Html {
    let (vm, dispatch, menu) = (&*props.vm, &props.dispatch, use_node_ref());
    use_effect_with(vm.at, {
        let menu = menu.clone();
        move |at| _ = menu.cast().and_then(|menu| place(&menu, *at))
    });
    let item = |vm: &ActionVm| {
        html! {
            <button type="button" role="menuitem" data-name={format!("{}-in-menu", vm.name)} onclick={on_click(dispatch, vm.action.clone())}>
                { vm.label.clone() }{ shortcut_hint(vm.shortcut) }
            </button>
        }
    };
    // Safari does not focus a clicked button, so the menu would close before the click.
    let keep_focus = |event: MouseEvent| event.prevent_default();
    let content = html! {
        <div ref={menu.clone()} class="node-menu" role="menu" tabindex="-1" aria-label={vm.name.clone()} onmousedown={keep_focus}
            onkeydown={filter_map_event(dispatch, on_key)} onfocusout={filter_map_event(dispatch, close_if_left)}>
            <b aria-hidden="true">{ vm.name.clone() }</b>
            { for vm.actions.iter().map(item) }
        </div>
    };
    with_focus("node-menu", menu, content)
}

/// Puts the menu's corner at the pointer, as far as the menu stays within the app.
fn place(menu: &HtmlElement, at: Point) -> Option<()> {
    let app = menu.closest(".raftglass").ok()??;
    let left = at.x.min(app.client_width() - menu.offset_width()).max(0);
    let top = at.y.min(app.client_height() - menu.offset_height()).max(0);
    menu.style().set_property("translate", &format!("{left}px {top}px")).ok()
}

fn on_key(event: KeyboardEvent) -> Option<Action> {
    let focused = event.target_dyn_into::<Element>()?;
    let menu = focused.closest(".node-menu").ok()??;
    let as_item = |it: Option<Element>| it.filter(|it| it.has_attribute("data-name"));
    let next = match &*event.key() {
        "ArrowDown" => {
            as_item(focused.next_element_sibling()).or(menu.query_selector("button").ok()?)
        }
        "ArrowUp" => as_item(focused.previous_element_sibling()).or(menu.last_element_child()),
        "Escape" => None,
        _ => return None,
    };
    event.prevent_default();
    event.stop_propagation();
    match next {
        Some(item) => _ = item.unchecked_ref::<HtmlElement>().focus(),
        None => return Some(Select::CloseMenu.into()),
    }
    None
}

fn close_if_left(event: FocusEvent) -> Option<Action> {
    let menu = event.target_dyn_into::<Element>()?.closest(".node-menu").ok()??;
    let is_inside = event.related_target().is_some_and(|it| menu.contains(it.dyn_ref()));
    (!is_inside).then(|| Select::CloseMenu.into())
}
