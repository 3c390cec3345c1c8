//! The legend, which shows each mark of the diagram with a short explanation.
use super::log_diagram::drawing::svg;
use super::props::Props;
use diagram::Drawing;
use diagram::legend::LegendItems;
use model::i18n::keys;
use yew::prelude::*;

pub(crate) fn panel(props: &Props<LegendItems>) -> Html {
    let item = |(sample, text): &(Drawing, String)| {
        html! { <li>{ svg("term-0", sample) }<span>{ text }</span></li> }
    };
    let body = html! { <ul class="legend">{ for props.vm.iter().map(item) }</ul> };
    props.panel("", "marks-dialog", keys::MARKS_TITLE, body)
}
