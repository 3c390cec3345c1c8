//! The narration: the headline with its explanation and suggestion, and the network faults.

use super::button::{Button, on_click};
use super::props::Props;
use super::rich_text::rich_text;
use model::action::{Action, Command, Panel, Run, View};
use model::i18n::keys;
use model::view_model::narration::NarrationVm;
use model::view_model::rich_text::Segment;
use yew::prelude::*;

/// Renders the headline, its explanation and a suggestion.
pub(crate) fn narration(props: &Props<NarrationVm>) -> Html {
    let vm = &*props.vm;
    html! {
        <section class={classes!("narration", vm.is_violation.then_some("is-bad"))} aria-label={props.text(keys::STORY_TITLE)}>
            <h2 class="hidden">{ props.text(keys::STORY_TITLE) }</h2>
            <p class="say" data-name="headline">{ rich_text(&vm.headline) }</p>
            if !vm.explanation.is_empty() {
                <p class="why" data-name="why">{ rich_text(&vm.explanation) }</p>
            }
            { for vm.also.iter().map(|report| html! { <p class="why" data-name="also">{ rich_text(report) }</p> }) }
            if !vm.next.is_empty() {
                <p class={classes!("try", vm.next.iter().any(|segment| matches!(segment, Segment::Key(_))).then_some("has-shortcut"))} data-name="try">{ rich_text(&vm.next) }</p>
            }
            if let Some(repeats) = &vm.next_input_note {
                <p class="next-input"><span>{ repeats.clone() }</span>
                    { Button::new("part", props.locale.get(keys::STORY_PART), "A", Run::Fork).render(&props.dispatch) }
                </p>
            }
        </section>
    }
}

/// Renders a line that lists the network faults, with a button that heals them.
pub(crate) fn faults(props: &Props<String>) -> Html {
    html! {
        <div class="faults-line">
            <button type="button" class="faults-line__text" data-name="cuts" onclick={on_click(&props.dispatch, View::Open(Panel::Network))}>
                <b>{ props.text(keys::APP_NETWORK) }</b>{ " " }<span>{ (*props.vm).clone() }</span>
            </button>
            { Button::new("heal", props.text(keys::DEED_HEAL), "H", Command::Heal).render(&props.dispatch) }
        </div>
    }
}

/// Renders the headline in large type, optionally followed by an explanation and a button.
pub(crate) fn caption(
    vm: &NarrationVm,
    explanation: Option<String>,
    button: Option<Button>,
    dispatch: &Callback<Action>,
) -> Html {
    html! {
        <div class={classes!("caption", vm.is_violation.then_some("is-bad"))}>
            <p class="say" data-name="headline">{ rich_text(&vm.headline) }</p>
            if let Some(explanation) = explanation {
                <p class="author-caption" data-name="why">{ explanation }</p>
            }
            { for button.map(|button| button.primary(true).render(dispatch)) }
        </div>
    }
}
