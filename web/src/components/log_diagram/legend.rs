//! The legend, which shows each mark of the diagram with a short explanation.
use super::drawing::{scaled, svg};
use crate::components::widgets::button::on_click;
use crate::components::widgets::props::Props;
use diagram::legend::LegendItems;
use diagram::{Drawing, Rect, Scale};
use model::action::{Panel, View};
use model::i18n::keys;
use web_sys::HtmlElement;
use yew::prelude::*;

pub(crate) fn panel(props: &Props<LegendItems>) -> Html {
    let item = |(sample, text): &(Drawing, String)| {
        html! { <li>{ svg("term-0", sample) }<span>{ text }</span></li> }
    };
    let body = html! { <ul class="legend">{ for props.vm.iter().map(item) }</ul> };
    props.panel("", "marks-dialog", keys::MARKS_TITLE, body)
}

/// The link to the legend, in a free area of the ruler. Its position is set through the DOM API,
/// because the content security policy forbids `style` attributes.
#[component]
pub(crate) fn LegendLink(props: &Props<(Rect, Scale)>) -> Html {
    let link = use_node_ref();
    use_effect_with(*props.vm, {
        let link = link.clone();
        move |&(area, scale)| {
            let [x, y] = [area.centre().x, area.centre().y].map(|it| scaled(it, scale));
            if let Some(link) = link.cast::<HtmlElement>() {
                let centred = format!("calc({x}px - 50%) calc({y}px - 50%)");
                let _ = link.style().set_property("translate", &centred);
            }
        }
    });
    html! {
        <button ref={link} type="button" class="legend-link" data-name="legend-link" onclick={on_click(&props.dispatch, View::Open(Panel::Legend))}>
            { props.text(keys::MARKS_ALL) }
        </button>
    }
}
