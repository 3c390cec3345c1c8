//! The legend, which explains each mark of the diagram and switches its layers.
use super::drawing::{scaled, svg};
use super::focus_sign::CORNERS;
use crate::components::widgets::button::{Button, on_click};
use crate::components::widgets::props::Props;
use diagram::legend::{LayerSwitch, Legend};
use diagram::{Drawing, Point, Scale};
use model::action::{Panel, Select, View};
use model::i18n::{args, keys};
use model::view_model::playback::timeline::marker_samples;
use web_sys::HtmlElement;
use yew::prelude::*;

pub(crate) fn panel(props: &Props<Legend>) -> Html {
    let Legend { switches, marks } = &*props.vm;
    let button = |name, label, action| {
        Button::new(name, props.text(label), "", action).render(&props.dispatch)
    };
    let mark = |(sample, text): &(Drawing, String)| {
        html! { <li>{ svg("term-0", sample) }<span>{ text }</span></li> }
    };
    let sign = |class: &'static str, d: String, meaning| {
        html! { <li><svg viewBox="-6 0 36 24" width="36" height="24" aria-hidden="true"><path {class} {d} /></svg><span>{ props.text(meaning) }</span></li> }
    };
    let body = html! {
        <>
            if !switches.is_empty() {
                <div class="legend-buttons">
                    { button("only-subject", keys::MARKS_ONLY_SUBJECT, Select::OnlySubject) }
                    { button("every-layer", keys::MARKS_EVERY_LAYER, Select::EveryLayer) }
                </div>
                <ul class="legend" aria-label={props.text(keys::MARKS_LAYERS)}>{ for switches.iter().map(|it| switch(props, it)) }</ul>
                <h3>{ props.text(keys::MARKS_OTHERS) }</h3>
            }
            <ul class="legend">
                { for marks.iter().map(mark) }
                { sign("focus-sample", CORNERS.to_owned(), keys::MARKS_FOCUS) }
                { for marker_samples(12, 12).map(|(path, meaning)| sign(path.class, path.data, meaning)) }
            </ul>
        </>
    };
    props.panel("", "marks-dialog", keys::MARKS_TITLE, body)
}

fn switch(props: &Props<Legend>, vm: &LayerSwitch) -> Html {
    let onclick = on_click(&props.dispatch, Select::Layer(vm.layer, !vm.is_shown));
    html! {
        <li key={vm.layer.word()}>
            <label>
                <input type="checkbox" data-name={format!("layer-{}", vm.layer.word())} checked={vm.is_shown} {onclick} />
                { svg("term-0", &vm.sample) }
                <span><b>{ &vm.name }</b>{ " " }{ &vm.meaning }</span>
            </label>
        </li>
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) struct LinkVm {
    /// The middle of its left edge, before scaling.
    pub start: Point,
    pub scale: Scale,
    pub hidden_count: usize,
}

/// The link to the legend, in a free area of the diagram. Its position is set through the DOM API,
/// because the content security policy forbids `style` attributes.
#[component]
pub(crate) fn LegendLink(props: &Props<LinkVm>) -> Html {
    let link = use_node_ref();
    use_effect_with(*props.vm, {
        let link = link.clone();
        move |&LinkVm { start, scale, .. }| {
            let [x, y] = [start.x, start.y].map(|it| scaled(it, scale));
            if let Some(link) = link.cast::<HtmlElement>() {
                let _ = link.style().set_property("translate", &format!("{x}px calc({y}px - 50%)"));
            }
        }
    });
    let count = props.vm.hidden_count;
    let label = (count > 0).then(|| props.locale.format(keys::MARKS_HIDDEN, args![count]));
    html! {
        <button ref={link} type="button" class="legend-link" data-name="legend-link" title={label.clone()} aria-label={label}
            onclick={on_click(&props.dispatch, View::Open(Panel::Legend))}>
            { props.text(keys::MARKS_ALL) }
            if count > 0 { { format!(" +{count}") } }
        </button>
    }
}
