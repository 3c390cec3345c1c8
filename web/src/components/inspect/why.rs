//! The Why panel: the meaning of a value, its reason, and on request the chain of its causes.

use super::calls::host_tag;
use super::load_texts::LoadTexts;
use crate::components::network::route::route;
use crate::components::widgets::button::{Button, on_click};
use crate::components::widgets::focus::with_focus;
use crate::components::widgets::picker::{Picker, picker};
use diagram::style::hue_class;
use model::action::{Code, Direction, Table, Why};
use model::i18n::keys;
use model::view_model::inspect::why::{AdjacentVm, HeadingVm, MessageVm, ReasonVm, RowVm, WhyVm};
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<WhyVm>;

/// Renders the panel, which takes the focus when it opens. `causes` follow the definition.
pub(crate) fn panel(
    props: &crate::components::widgets::props::Props<HeadingVm>,
    causes: Option<Html>,
) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let close = Button::new("close-why", props.text(keys::APP_CLOSE), "Esc", Why::Close);
    let values = Picker {
        is_label_hidden: true,
        placeholder: Some(props.text(keys::WHY_VALUE)),
        ..Picker::new("why-value", props.text(keys::WHY_VALUE), &vm.values, dispatch)
    };
    let focus_target = NodeRef::default();
    let panel = html! {
        <section ref={focus_target.clone()} tabindex="-1" class="panel causes" data-name="why" aria-label={vm.title.clone()}>
            <div class="panel-head"><h2 data-name="why-title" aria-live="polite">{ vm.title.clone() }</h2>{ close.render(dispatch) }</div>
            <div class="causes__meaning">
                if !vm.values.is_empty() { { picker(values) } }
                <p data-name="why-meaning" aria-live="polite">{ vm.definition.clone() }</p>
            </div>
            { for causes }
        </section>
    };
    with_focus("why", focus_target, panel)
}

pub(crate) fn causes(props: &Props) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let wait = vm.wait.as_ref().map(|wait| html! {
        <p class="causes__wait" data-name="why-wait">
            <b>{ props.text(keys::WHY_NOT_YET) }</b>{ reason(wait) }
            { for vm.endings.iter().map(|it| html! { <span class="cause__reason">{ it.clone() }{ " " }</span> }) }
        </p>
    });
    let (wait_before, wait_after) = if vm.is_wait_first { (wait, None) } else { (None, wait) };
    let follow = vm.follow.clone().map(|label| {
        Button::new("why-follow", label, "Y", Code::Follow(Direction::Next)).render(dispatch)
    });
    let unchanged = vm.note.as_ref().filter(|_| vm.change.is_none());
    html! {
        <>
            { for wait_before }
            if let Some(change) = &vm.change { <p class="causes__answer" data-name="why-answer">{ reason(change) }</p> }
            if let Some(note) = unchanged { <p class="note" data-name="why-note">{ note.clone() }</p> }
            { for wait_after }
            <div class="causes__bar">
                <span>{ vm.owner.clone() }</span>
                { adjacent(props, "why-earlier", &vm.earlier) }
                { adjacent(props, "why-later", &vm.later) }
                <button type="button" class="button" data-name="why-chain" aria-expanded={vm.shows_chain.to_string()}
                    onclick={on_click(dispatch, Why::ToggleChain)}>{ props.text(keys::WHY_CHAIN) }</button>
                { for follow }
            </div>
            if vm.shows_chain { { chain(props) } }
            if let Some(progress) = &vm.progress { <p class="note" data-name="why-progress">{ progress.clone() }</p> }
        </>
    }
}

/// Renders the steps that have led to the value, each with its code.
fn chain(props: &Props) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    html! {
        <>
            <LoadTexts table={Table::Source} locale={props.locale} dispatch={dispatch.clone()} />
            <ol class="causes__rows" data-name="causes" aria-label={props.text(keys::WHY_CAUSES)}>
                { for vm.chain.iter().map(|it| row(props, it, None)) }
                if vm.has_more {
                    <li class="cause"><button type="button" class="button cause__more" data-name="why-more" onclick={on_click(dispatch, Why::More)}>{ props.text(keys::WHY_MORE) }</button></li>
                }
                { for vm.conditions.iter().map(|it| row(props, it, Some("is-condition"))) }
            </ol>
            if let Some(note) = vm.note.as_ref().filter(|_| vm.change.is_some()) { <p class="note" data-name="why-note">{ note.clone() }</p> }
            if let Some(next) = &vm.next {
                <div class="causes__next" data-name="why-next">
                    <h3>{ props.text(keys::WHY_NEXT) }</h3>
                    { message(props, next) }
                </div>
            }
        </>
    }
}

/// Renders Earlier or Later. It is never `disabled`, which would take the focus from it.
fn adjacent(props: &Props, name: &'static str, vm: &AdjacentVm) -> Html {
    html! {
        <button type="button" class={classes!("button", name)} data-name={name} aria-disabled={vm.action.is_none().to_string()}
            onclick={vm.action.clone().map(|action| on_click(&props.dispatch, action))}>{ vm.label.clone() }</button>
    }
}

fn row(props: &Props, vm: &RowVm, class: Option<&'static str>) -> Html {
    html! {
        <li class={classes!("cause", class)}>
            <button type="button" class="cause__step" aria-current={vm.is_selected.then_some("step")} onclick={on_click(&props.dispatch, vm.action.clone())}>
                if let Some(node) = &vm.node {
                    <b class={classes!("cause__node", hue_class(node.hue), node.is_leader.then_some("is-solid"))}>{ node.name.clone() }</b>
                } else {
                    <svg class="cause__node is-action" viewBox="0 0 22 22" aria-hidden="true"><path d="M8 5l8 7h-4l2 4-2 1-2-4-2 3z" /></svg>
                }
                <span class="cause__text">
                    <span class="cause__time">{ " " }{ vm.time.clone() }{ " " }</span>
                    { for vm.text.iter().map(reason) }
                    if let Some(function) = vm.function {
                        <span class="cause__function">
                            <code>{ function }</code>{ " " }
                            if vm.is_host { { host_tag(props.locale) } }
                            if let Some(line) = &vm.line { { line.place.clone() } }
                        </span>
                    }
                    if let Some(line) = &vm.line {
                        <span class="cause__line"><code>{ " " }{ line.code }{ " " }</code><span class="code-value is-change">{ line.change.clone() }</span></span>
                    }
                </span>
            </button>
            if let Some(it) = &vm.message { <div class="cause__message">{ message(props, it) }</div> }
        </li>
    }
}

fn reason(vm: &ReasonVm) -> Html {
    html! {
        <>
            <span class="cause__sentence">{ " " }{ vm.sentence.clone() }{ " " }</span>
            if !vm.reason.is_empty() { <span class="cause__reason">{ vm.reason.clone() }{ " " }</span> }
        </>
    }
}

fn message(props: &Props, vm: &MessageVm) -> Html {
    html! {
        <>
            <code class={classes!("message-tag", vm.style.class())}>{ vm.text.clone() }</code>
            { for vm.route.iter().map(|it| route(it, props.locale, &props.dispatch)) }
        </>
    }
}
