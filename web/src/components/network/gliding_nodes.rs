//! Lets the nodes of a drawing glide to their new places when a partition changes their order.
use crate::animation::{Animation, Keyframes};
use diagram::Point;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

const DURATION_MS: f64 = 400.0;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The ID and the place of each node, in the order of the drawing.
    pub places: Vec<(u64, Point)>,
    /// The selector of a node's elements, in which `#` stands for its ID.
    pub selector: &'static str,
    pub is_animated: bool,
}

/// Animates the nodes within its parent element, and shows nothing itself.
#[component]
pub(crate) fn GlidingNodes(props: &Props) -> Html {
    let (anchor, shown) = (use_node_ref(), use_mut_ref(Vec::new));
    use_effect_with(props.places.clone(), {
        let (anchor, selector, is_animated) = (anchor.clone(), props.selector, props.is_animated);
        move |places| {
            let before = shown.replace(places.clone());
            let is_reordered = before.iter().zip(places).any(|(old, new)| old.0 != new.0);
            let drawing = anchor.cast::<Element>().and_then(|it| it.parent_element());
            let glide = |&(node, to): &(u64, Point)| {
                let (_, from) = before.iter().find(|it| it.0 == node && it.1 != to)?;
                let own = selector.replace('#', &node.to_string());
                let parts = drawing.as_ref()?.query_selector_all(&own).ok()?;
                let count = parts.length();
                let offset = format!("translate({}px, {}px)", from.x - to.x, from.y - to.y);
                let values = vec![offset, "none".to_owned()];
                let start = move |at| {
                    let element = parts.item(at)?.dyn_into().ok()?;
                    let keyframes = Keyframes { element, values: values.clone() };
                    Some(Animation::start(&keyframes, DURATION_MS))
                };
                Some((0..count).filter_map(start))
            };
            let mut animations = Vec::new();
            if is_animated && is_reordered {
                animations.extend(places.iter().filter_map(glide).flatten());
            }
            move || drop(animations)
        }
    });
    html! { <span ref={anchor} hidden=true /> }
}
