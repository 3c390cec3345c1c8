//! The parts of a card that only Predict uses: the values to decide by, the choice of a state, and
//! the missed questions.
use super::{CardProps, inline};
use crate::components::widgets::button::on_click;
use model::i18n::keys;
use model::view_model::learn::lesson::StateVm;
use model::view_model::learn::predict::{FactsVm, MissVm};
use yew::prelude::*;

/// Renders each group of values as a description list.
pub(super) fn facts(groups: &[FactsVm]) -> Html {
    let value = |(name, value): &(String, String)| {
        html! { <div><dt>{ name.clone() }</dt><dd>{ value.clone() }</dd></div> }
    };
    let group = |group: &FactsVm| {
        html! { <div><h3>{ group.title.clone() }</h3><dl>{ for group.values.iter().map(value) }</dl></div> }
    };
    html! { if !groups.is_empty() { <div class="card-facts" data-name="card-facts">{ for groups.iter().map(group) }</div> } }
}

/// Renders the radio buttons for the `Progress` states.
pub(super) fn states(states: &[StateVm], props: &CardProps) -> Html {
    let radio = |state: &StateVm| {
        let action = state.action.clone();
        let onchange = props.dispatch.reform(move |_| action.clone());
        html! { <label><input type="radio" name="state" value={state.label} checked={state.selected} {onchange} />{ state.label }</label> }
    };
    // The form keeps the radio buttons of several apps in one document apart.
    html! {
        <form class="card-states" role="radiogroup" aria-label={props.text(keys::PREDICT_STATE)} onsubmit={|event: SubmitEvent| event.prevent_default()}>
            <span aria-hidden="true">{ props.text(keys::PREDICT_STATE) }</span>{ for states.iter().map(radio) }
        </form>
    }
}

/// Renders the missed questions of a practice set.
pub(super) fn misses(misses: &[MissVm], props: &CardProps) -> Html {
    let miss = |miss: &MissVm| {
        html! {
            <li>
                <button type="button" class="miss" onclick={on_click(&props.dispatch, miss.action.clone())}><b>{ miss.label.clone() }</b>{ " " }{ miss.question.clone() }</button>
                <span class="note">{ for miss.mistake.iter().map(inline) }</span>
            </li>
        }
    };
    html! {
        if !misses.is_empty() {
            <p>{ props.text(keys::PRACTICE_MISSED) }</p>
            <ul class="review misses" data-name="misses">{ for misses.iter().map(miss) }</ul>
        }
    }
}
