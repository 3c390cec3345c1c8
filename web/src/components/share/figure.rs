//! A figure at one of its stops. It has the markup of a figure's file, and `static/figure.css`
//! styles both.

pub(super) mod form;

use crate::components::log_diagram::drawing::group;
use crate::components::log_diagram::hatches::hatches;
use crate::components::widgets::button::on_click;
use crate::components::widgets::handlers::input_value;
use crate::components::widgets::memo::memo;
use crate::components::widgets::px::{px, view_box};
use diagram::{Layer, Still};
use gloo_timers::callback::Timeout;
use model::action::{FigureAction, Time};
use model::i18n::{Key, keys};
use model::view_model::inspect::source::figure::{CodeLineVm, CodeVm};
use model::view_model::share::figure::file::ICONS;
use model::view_model::share::figure::{PlayerVm, StopVm};
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<PlayerVm>;

/// Renders the words of all stops, of which the hidden ones keep the height from changing.
#[component]
pub(crate) fn Figure(props: &Props) -> Html {
    let (vm, dispatch) = (&props.vm, props.dispatch.clone());
    use_effect_with((vm.stop, vm.reading_ms), move |&(_, reading_ms)| {
        let next = move || dispatch.emit(FigureAction::Continue.into());
        let timeout = reading_ms.map(|ms| Timeout::new(ms, next));
        move || drop(timeout)
    });
    let stops = vm.figure.stops.iter().enumerate();
    let bar = html! {
        <div class="figure__bar">
            { controls(props) }
            if let Some((label, url)) = &vm.link { { link(label.clone(), url) } }
        </div>
    };
    let (above, below) =
        if vm.figure.has_controls_above() { (bar, html!()) } else { (html!(), bar) };
    html! {
        <figure class="figure is-live" data-name="figure">
            { memo((), hatches) }
            if let Some(warning) = &vm.figure.warning { <p class="figure__warning">{ warning }</p> }
            { above }
            <ol class="figure__stops">{ for stops.map(|(at, it)| stop(it, at == vm.stop)) }</ol>
            { below }
            if !vm.caption.is_empty() { <figcaption class="figure__caption">{ &vm.caption }</figcaption> }
        </figure>
    }
}

fn stop(stop: &StopVm, is_shown: bool) -> Html {
    html! {
        <li hidden={!is_shown}>
            { picture(&stop.picture, is_shown) }
            { for stop.code.iter().map(code) }
            <div class="figure__words">
                <p class="figure__headline">{ &stop.headline }</p>
                if !stop.reason.is_empty() { <p class="figure__reason">{ &stop.reason }</p> }
            </div>
        </li>
    }
}

fn picture(still: &Still, is_shown: bool) -> Html {
    let layer = |layer: &Layer| {
        let groups = layer.groups.iter().map(|it| {
            // Layers join the groups of several drawings, whose keys can repeat.
            let mut tag = group(it);
            tag.key = None;
            Html::from(tag)
        });
        html! { <g class={layer.class.clone()} transform={format!("translate(0 {})", layer.top)}>{ for groups }</g> }
    };
    let (width, height) = still.size();
    html! {
        <div class={classes!("figure__picture", still.class)}>
            <svg viewBox={view_box(still.width, still.height)} width={px(width)} height={px(height)} role="img" aria-label={still.description.clone()}>
                if is_shown { { for still.layers.iter().map(layer) } }
            </svg>
        </div>
    }
}

fn code(code: &CodeVm) -> Html {
    let line = |line: &CodeLineVm| {
        html! {
            <@{if line.is_cursor { "mark" } else { "span" }} class={classes!("figure__line", line.has_run.then_some("has-run"))}>
                <code><span>{ &line.indentation }</span>{ &line.code }</code>
                if !line.values.is_empty() { <i class="figure__values">{ &line.values }</i> }
            </@>
        }
    };
    html! {
        <div class="figure__code">
            <p class="figure__function">
                <span><b>{ code.name }</b>{ " " }{ &code.origin }</span>
                { for code.go_link.iter().map(|(label, url)| link(label.clone(), url)) }
            </p>
            <pre>{ for code.lines.iter().map(line) }</pre>
        </div>
    }
}

fn link(label: String, url: &str) -> Html {
    html! { <a href={url.to_owned()} target="_blank" rel="noreferrer">{ label }</a> }
}

fn controls(props: &Props) -> Html {
    let (vm, [back, play, pause, step]) = (&props.vm, ICONS);
    let button = |name: &'static str, label: Key, icon: &'static str, action: Time| {
        html! {
            <button type="button" data-name={name} aria-label={props.text(label)} onclick={on_click(&props.dispatch, action)}>
                <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true"><path d={icon} /></svg>
            </button>
        }
    };
    let (label, icon) =
        if vm.reading_ms.is_some() { (keys::TIME_PAUSE, pause) } else { (keys::TIME_PLAY, play) };
    let show =
        |event: InputEvent| FigureAction::Show(input_value(&event).parse().unwrap_or(0)).into();
    html! {
        <div class="figure__controls">
            { button("back", keys::TIME_BACK, back, Time::Back) }
            { button("play", label, icon, Time::TogglePlay) }
            { button("step", keys::TIME_STEP, step, Time::Step) }
            <input type="range" min="0" max={px(vm.figure.stops.len() - 1)} value={px(vm.stop)} aria-label={props.text(keys::FIGURE_SLIDER)}
                aria-valuetext={vm.counter.clone()} oninput={props.dispatch.reform(show)} />
            <span class="figure__counter">{ &vm.counter }</span>
            <span class="figure__announcement" role="status">{ vm.figure.stops[vm.stop].announcement() }</span>
        </div>
    }
}
