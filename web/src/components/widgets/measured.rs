//! A container that reports its size, so that diagrams can add or remove columns instead of scaling
//! their text.
pub(crate) use super::size_observer::SizeObserver;
use gloo_events::EventListener;
use js_sys::Reflect;
use model::action::{Action, View};
use model::store::screen::sizes::MeasuredPane;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub pane: MeasuredPane,
    pub class: &'static str,
    /// Whether the content scrolls, in which case the container has to be focusable.
    #[prop_or_default]
    pub scrolls: bool,
    pub dispatch: Callback<Action>,
    #[prop_or_default]
    pub children: Html,
}

/// Renders its children in a `div`, and dispatches `View::Resized` whenever the size changes.
#[component]
pub(crate) fn Measured(props: &Props) -> Html {
    let node = use_node_ref();
    use_effect_with((), {
        let (node, pane, dispatch) = (node.clone(), props.pane, props.dispatch.clone());
        move |()| {
            let on_resize = dispatch.reform(move |size| View::Resized(pane, size).into());
            let observer =
                node.cast::<Element>().and_then(|element| SizeObserver::new(&[element], on_resize));
            move || drop(observer)
        }
    });
    let tabindex = props.scrolls.then_some("0");
    html! { <div ref={node} class={props.class} {tabindex}>{ props.children.clone() }</div> }
}

/// Calls `fit` with the first of some elements: now, whenever one of them changes its size, and
/// whenever a font has loaded, until the result is dropped.
pub(crate) fn keep_fitted(
    elements: &[Element],
    fit: fn(&Element),
) -> Option<(SizeObserver, EventListener)> {
    let first = elements.first()?.clone();
    fit(&first);
    let fonts = Reflect::get(&first.owner_document()?.into(), &"fonts".into()).ok()?;
    let refit = Callback::from(move |()| fit(&first));
    let observer = SizeObserver::new(elements, refit.reform(drop))?;
    let listener =
        EventListener::new(fonts.unchecked_ref(), "loadingdone", move |_| refit.emit(()));
    Some((observer, listener))
}
