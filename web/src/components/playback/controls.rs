//! The playback controls, and the playback panel that the step counter opens.

use crate::components::widgets::button::{Button, on_click};
use crate::components::widgets::handlers::filter_map_event;
use crate::components::widgets::picker::{Picker, picker};
use crate::components::widgets::props::Props;
use model::action::{Action, Panel, Predict, Time, View};
use model::i18n::{Key, Locale, keys};
use model::view_model::playback::controls::{PaceVm, PlaybackControlsVm, PlaybackPanelVm};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// Renders the back, play and step buttons, the step counter, and whether actions wait.
pub(crate) fn playback_controls(props: &Props<PlaybackControlsVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let control = |name: &'static str, key: Key, class, icon: Html, action: Time, enabled: bool| {
        html! {
            <button type="button" class={classes!("control", class)} data-name={name} aria-label={props.text(key)} title={props.text(key)} disabled={!enabled}
                onclick={on_click(dispatch, action)}><svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true">{ icon }</svg></button>
        }
    };
    let line = |path: &'static str| html! { <path class="control__line" d={path} /> };
    let (play, icon) = if vm.playing {
        (keys::TIME_PAUSE, html! { <path d="M4 2.5h3v11H4zM9 2.5h3v11H9z" /> })
    } else {
        (keys::TIME_PLAY, html! { <path d="M4.5 2v12l9-6z" /> })
    };
    html! {
        <div class={classes!("transport", vm.actions_wait.then_some("is-waiting"))} role="group" aria-label={props.text(keys::TIME_LABEL)}>
            { control("back", keys::TIME_BACK, None, line("M11 2 4 8l7 6"), Time::Back, vm.can_go_back) }
            { control("play", play, Some("play"), icon, Time::TogglePlay, true) }
            { control("step", keys::TIME_STEP, vm.step_is_primary.then_some("go"), line("m5 2 7 6-7 6"), Time::Step, true) }
            <div class="transport__state">
                if vm.shows_counter {
                    <button type="button" class="when" data-name="pace" title={vm.title.clone()} onclick={on_click(dispatch, View::Open(Panel::Playback))}>
                        <span data-name="position">{ vm.position.clone() }<i aria-hidden="true">{ " ▾" }</i></span>
                    </button>
                }
                <div role="status">
                    if vm.actions_wait {
                        <p class="actions-wait" data-name="actions-wait" title={props.text(keys::TIME_ACTIONS_WAIT_TITLE)}>{ props.text(keys::TIME_ACTIONS_WAIT) }</p>
                    }
                </div>
            </div>
        </div>
    }
}

pub(crate) fn speed(props: &Props<PaceVm>) -> Html {
    let label = props.text(keys::TIME_SPEED);
    picker(Picker {
        title: Some(label.clone()),
        is_label_hidden: true,
        ..Picker::new("speed", label, &props.vm.speeds, &props.dispatch)
    })
}

/// Renders the controls for speed, Predict and the sequence diagram.
pub(crate) fn pace(props: &Props<PaceVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    html! {
        <>
            <div class="pace-controls">
                if vm.has_pace { { speed(props) } }
            </div>
            <div class="time-toggles">
                if vm.has_legend {
                    { Button::new("card-legend", props.text(keys::MARKS_ALL), "L", View::Open(Panel::Legend)).render(dispatch) }
                }
                if vm.is_predicting { { predict_toggle(true, props.locale, dispatch) } }
                if let Some(is_open) = vm.shows_sequence_diagram {
                    <button type="button" class="button sequence-toggle" data-name="sequence-diagram" aria-pressed={is_open.to_string()}
                        onclick={on_click(dispatch, View::ToggleTallTimeline)}>{ props.text(keys::TIME_SEQUENCE) }<kbd aria-hidden="true">{ "Z" }</kbd></button>
                }
            </div>
        </>
    }
}

/// Renders the button that turns Predict on and off.
pub(crate) fn predict_toggle(is_on: bool, locale: Locale, dispatch: &Callback<Action>) -> Html {
    html! {
        <button type="button" class="button predict-toggle" data-name="predict" aria-pressed={is_on.to_string()} title={locale.get(keys::PREDICT_TOGGLE_HELP).into_owned()}
            onclick={on_click(dispatch, Predict::Toggle)}><i aria-hidden="true">{ if is_on { "✓" } else { "?" } }</i>{ locale.get(keys::PREDICT_TOGGLE).into_owned() }</button>
    }
}

/// Renders the field for a step number. It keeps its text, so that a mistake can be corrected.
fn step_field(props: &Props<PlaybackPanelVm>) -> Html {
    let onsubmit = filter_map_event(&props.dispatch, |event: SubmitEvent| {
        event.prevent_default();
        let field = event.target_unchecked_into::<Element>().query_selector("input").ok()??;
        Some(Time::SeekText(field.unchecked_into::<HtmlInputElement>().value()).into())
    });
    html! {
        <form class="step-field" {onsubmit}>
            <label class="picker">
                { props.text(keys::TIME_STEP_FIELD) }
                <input data-name="step-number" inputmode="numeric" autocomplete="off" size="8" placeholder={props.vm.steps.clone()} />
            </label>
            <button class="button" data-name="go-to-step">{ props.text(keys::TIME_GO) }</button>
        </form>
    }
}

/// Renders the playback panel: the step field, the virtual time, the step size, the event filter
/// and the branches.
pub(crate) fn playback_panel(props: &Props<PlaybackPanelVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let seek_button = |name, key: Key, hint, action: Time| {
        Button::new(name, props.text(key), hint, action).render(dispatch)
    };
    let body = html! {
        <>
            { step_field(props) }
            <p data-name="now">{ vm.time.clone() }</p>
            { picker(Picker::new("step-size", props.text(keys::STOP_LABEL), &vm.step_sizes, dispatch)) }
            { picker(Picker { title: Some(props.text(keys::SOUGHT_HELP)), ..Picker::new("sought", props.text(keys::SOUGHT_LABEL), &vm.event_filter, dispatch) }) }
            <div class="deeds">
                { seek_button("prev", keys::TIME_PREV, "[", Time::PrevMatch) }
                { seek_button("next", keys::TIME_NEXT, "]", Time::NextMatch) }
                { seek_button("home", keys::TIME_HOME, "Home", Time::Home) }
                { seek_button("end", keys::TIME_END, "End", Time::End) }
                if vm.offers_sequence_diagram {
                    { Button::new("sequence-diagram", props.text(keys::TIME_SEQUENCE), "Z", View::ToggleTallTimeline).render(dispatch) }
                }
            </div>
            if !vm.branches.is_empty() {
                { picker(Picker { placeholder: Some(props.text(keys::TIME_BRANCH_PICK)), ..Picker::new("branch", props.text(keys::TIME_BRANCHES), &vm.branches, dispatch) }) }
            }
        </>
    };
    props.panel("pace", "pace-dialog", keys::TIME_PACE, body)
}
