//! The source pane and its toolbar.

pub(crate) mod excerpt;
mod fit;
mod lines;

use super::calls::host_tag;
use super::load_texts::LoadTexts;
use crate::components::widgets::button::{Button, on_click};
use crate::components::widgets::props::Props;
use crate::components::widgets::scroller::{Target, use_scroller};
use model::action::Stride;
use model::action::{Action, Code, Direction, Table, View};
use model::i18n::{Locale, args, keys};
use model::view_model::inspect::source::follow::FollowVm;
use model::view_model::inspect::source::{Body, LineVm, SkippedRangeVm, SourceVm};
use web_sys::Element;
use yew::prelude::*;

/// The margin keeps the line clear of the sticky signature.
const CURSOR: Target = Target { selector: ".is-cursor", margin: 72.0 };

/// Renders the three pairs of buttons that move the cursor.
pub(crate) fn strides(locale: Locale, dispatch: &Callback<Action>) -> Html {
    let text = |key| locale.get(key).into_owned();
    let pair = |stride,
                name: &str,
                [label, back, next]: [_; 3],
                [back_key, next_key]: [&str; 2]| {
        let onclick = |direction| on_click(dispatch, Code::Move(stride, direction));
        html! {
            <span class="stride">
                <button type="button" data-name={format!("{name}-back")} aria-label={text(back)} title={format!("{} ({back_key})", text(back))} onclick={onclick(Direction::Previous)}>{ "‹" }</button>
                <button type="button" data-name={format!("{name}-next")} title={format!("{} ({next_key})", text(next))} onclick={onclick(Direction::Next)}>
                    { text(label) }<span aria-hidden="true">{ "›" }</span>
                </button>
            </span>
        }
    };
    html! {
        <>
            { pair(Stride::Into, "into", [keys::SOURCE_INTO, keys::SOURCE_INTO_BACK, keys::SOURCE_INTO_NEXT], ["↑", "↓"]) }
            { pair(Stride::Over, "over", [keys::SOURCE_OVER, keys::SOURCE_OVER_BACK, keys::SOURCE_OVER_NEXT], ["Shift+↑", "Shift+↓"]) }
            { pair(Stride::Out, "out", [keys::SOURCE_OUT, keys::SOURCE_OUT_BACK, keys::SOURCE_OUT_NEXT], ["Shift+←", "Shift+→"]) }
        </>
    }
}

/// Renders the pair of buttons that follow an entry. One that leads nowhere keeps the focus.
pub(crate) fn follow(props: &Props<FollowVm>) -> Html {
    let (vm, back) = (&*props.vm, props.text(keys::FOLLOW_BACK));
    let onclick = |direction| on_click(&props.dispatch, Code::Follow(direction));
    html! {
        <span class="stride is-follow">
            <button type="button" data-name="follow-back" aria-label={back.clone()} title={format!("{back} (,)")} aria-disabled={vm.is_at_first.then_some("true")} onclick={onclick(Direction::Previous)}>{ "‹" }</button>
            <button type="button" data-name="follow-next" title={format!("{} (Y)", props.text(keys::FOLLOW_NEXT))} aria-disabled={vm.is_at_last.then_some("true")} onclick={onclick(Direction::Next)}>
                { vm.label.clone() }<span aria-hidden="true">{ "›" }</span>
            </button>
        </span>
    }
}

/// Renders the source pane, and keeps the cursor in view.
#[component]
pub(crate) fn SourcePane(props: &Props<SourceVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let scroller = use_scroller();
    let lines_above = use_state_eq(|| 0);
    use_effect_with(vm.title, {
        let pane = scroller.pane.clone();
        move |_| pane.cast::<Element>().iter().for_each(fit::start_over)
    });
    let count_above = {
        let (pane, lines_above) = (scroller.pane.clone(), lines_above.setter());
        Callback::from(move |()| lines_above.set(fit::count_above(&pane).unwrap_or(0)))
    };
    // A change of `lines_above` must not scroll back to the cursor.
    use_effect_with(props.vm.clone(), {
        let (scroller, count_above) = (scroller.clone(), count_above.clone());
        move |_| {
            let observer = fit::keep_fitted(&scroller.pane);
            scroller.reveal(CURSOR);
            count_above.emit(());
            move || drop(observer)
        }
    });
    let body = match &vm.body {
        Body::Lines(lines) => code(props, lines, *lines_above, &scroller.pane),
        Body::Note(note) => html! { <p class="note">{ note.clone() }</p> },
        Body::Missing => load_button(props.locale, dispatch),
    };
    html! {
        <section class="source" data-name="source" aria-label={props.text(keys::CALLS_SOURCE)}>
            <LoadTexts table={Table::Source} locale={props.locale} dispatch={dispatch.clone()} />
            <LoadTexts table={Table::Functions} locale={props.locale} dispatch={dispatch.clone()} />
            if vm.has_examples { <LoadTexts table={Table::Examples} locale={props.locale} dispatch={dispatch.clone()} /> }
            { head(props) }
            <div ref={scroller.pane} onscroll={count_above.reform(drop)} class="source__lines" data-name="source-lines" tabindex="0" role="group" aria-label={props.text(keys::CALLS_SOURCE)}>
                <div>{ body }</div>
            </div>
            <p class="hidden" role="status">{ vm.announcement.clone() }</p>
        </section>
    }
}

fn head(props: &Props<SourceVm>) -> Html {
    let vm = &*props.vm;
    html! {
        <p class="source__head">
            if let Some(name) = vm.go_name { <b data-name="go-name">{ name }</b> }
            <b class={vm.go_name.map(|_| "source__port")} data-name="source-title">{ vm.title }</b>
            if vm.is_host { { host_tag(props.locale) } }
            <span class="source__file" title={vm.file}>{ vm.file.rsplit('/').next().unwrap_or_default() }</span>
            { for vm.ways_back.iter().map(|(name, label, action)| html! {
                <button type="button" class="button" data-name={*name} onclick={lines::replace_run(&props.dispatch, action.clone())}>{ label.clone() }</button>
            }) }
            if let Some((label, action)) = &vm.related {
                <button type="button" class="source__link" data-name="related" onclick={on_click(&props.dispatch, action.clone())}>{ label.clone() }</button>
            }
            if let Some(label) = &vm.folds {
                <button type="button" class="source__link source__folds" data-name="folds" onclick={on_click(&props.dispatch, Code::ToggleFolds)}>{ label.clone() }</button>
            }
            { for vm.go_link.iter().map(|link| go_link(link, props.locale)) }
        </p>
    }
}

fn go_link((label, url): &(String, String), locale: Locale) -> Html {
    html! { <a class="source__link" href={url.clone()} target="_blank" rel="noopener" data-name="go-source" title={locale.get(keys::CALLS_GO).into_owned()}>{ format!("{label} ↗") }</a> }
}

/// Renders the button that fetches the source again.
fn load_button(locale: Locale, dispatch: &Callback<Action>) -> Html {
    let label = locale.get(keys::CALLS_LOAD).into_owned();
    Button::new("load-source", label, "", View::LoadTexts(Table::Source)).render(dispatch)
}

/// Renders the lines under the signature, which stays in view.
fn code(props: &Props<SourceVm>, lines: &[LineVm], above: usize, pane: &NodeRef) -> Html {
    let summarize = |range: &SkippedRangeVm| {
        html! { <button type="button" class="source__collapsed" data-name="collapsed" onclick={fit::expand}>{ range.summary.clone() }</button> }
    };
    let pane = pane.clone();
    let to_top = move |_| pane.cast::<Element>().iter().for_each(|it| it.set_scroll_top(0));
    html! {
        <div class="source__code">
            <div class="source__signature">
                { lines::line(&lines[0], &props.dispatch) }
                if above > 0 {
                    <button type="button" class="source__above" data-name="lines-above" onclick={to_top}>{ props.locale.format(keys::SOURCE_ABOVE, args![count = above]) }</button>
                }
            </div>
            { lines::rows(lines, 1, &props.vm.skipped_ranges, summarize, &props.dispatch) }
        </div>
    }
}
