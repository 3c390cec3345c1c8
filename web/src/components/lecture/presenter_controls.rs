//! The controls of presentation mode, which appear while the lecturer uses the pointer.
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// How long the controls stay visible after the pointer has stopped, in milliseconds.
const VISIBLE_MS: u32 = 3_000;
/// The attribute that makes the controls visible.
const AWAKE: &str = "data-awake";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub label: String,
    /// Whether the controls stay visible while the pointer rests.
    pub is_pinned: bool,
    pub children: Html,
}

/// Renders its children in a bar that is transparent while the pointer rests.
#[component]
pub(crate) fn PresenterControls(props: &Props) -> Html {
    let bar = use_node_ref();
    use_effect_with((), {
        let bar = bar.clone();
        move |()| {
            let listeners = bar.cast().and_then(wake_on_pointer);
            move || drop(listeners)
        }
    });
    html! {
        <div ref={bar} class={classes!("presenter-controls", props.is_pinned.then_some("is-pinned"))} data-name="presenter-controls"
            role="group" aria-label={props.label.clone()}>{ props.children.clone() }</div>
    }
}

/// Shows the bar for a moment after each pointer event in the app. This bypasses the store, so that
/// moving the mouse never renders the app.
fn wake_on_pointer(bar: Element) -> Option<[EventListener; 2]> {
    let app = bar.closest(".raftglass").ok()??;
    let timeout = Rc::new(Cell::new(None));
    Some(["pointermove", "pointerdown"].map(|kind| {
        let (bar, timeout) = (bar.clone(), timeout.clone());
        EventListener::new(&app, kind, move |_| {
            let _ = bar.toggle_attribute_with_force(AWAKE, true);
            let bar = bar.clone();
            // Replacing the timeout cancels the previous one.
            timeout.set(Some(Timeout::new(VISIBLE_MS, move || drop(bar.remove_attribute(AWAKE)))));
        })
    }))
}
