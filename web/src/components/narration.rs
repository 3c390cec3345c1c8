//! The narration: the headline with its explanation and suggestion, and the network faults.

use super::button::Button;
use super::props::Props;
use super::rich_text::rich_text;
use model::action::{Action, Command, Run, Time};
use model::i18n::{Locale, keys};
use model::view_model::narration::{NarrationVm, Offer};
use model::view_model::rich_text::{Segment, plain};
use yew::prelude::*;

/// Renders the headline, its explanation and a suggestion.
pub(crate) fn narration(props: &Props<NarrationVm>) -> Html {
    let vm = &*props.vm;
    html! {
        <section class={classes!("narration", vm.is_violation.then_some("is-bad"))} aria-label={props.text(keys::STORY_TITLE)}>
            <h2 class="hidden">{ props.text(keys::STORY_TITLE) }</h2>
            { for vm.cause.iter().map(|report| html! { <p class="why is-cause" data-name="before">{ rich_text(report) }</p> }) }
            { headline(vm) }
            if !vm.explanation.is_empty() {
                <p class="why" data-name="why">{ rich_text(&vm.explanation) }</p>
            }
            { for vm.after.iter().map(|report| html! { <p class="why" data-name="also">{ rich_text(report) }</p> }) }
            { for disclosure(props) }
            if let Some(caption) = &vm.caption { <p class="why scenario-caption" data-name="caption">{ caption.clone() }</p> }
            if !vm.next.is_empty() {
                <p class={classes!("try", vm.next.iter().any(|segment| matches!(segment, Segment::Key(_))).then_some("has-shortcut"))} data-name="try">{ rich_text(&vm.next) }</p>
            }
            if let Some(repeats) = &vm.next_input_note { <p class="next-input">{ repeats.clone() }</p> }
        </section>
    }
}

/// Renders what else has happened in the step, and the rules that earlier steps have stated.
fn disclosure(props: &Props<NarrationVm>) -> Option<Html> {
    let vm = &*props.vm;
    if vm.more.is_empty() && vm.rules.is_empty() {
        return None;
    }
    let label = if vm.more.is_empty() { keys::STORY_RULE } else { keys::STORY_MORE };
    let texts = vm.more.iter().chain([&vm.rules]).filter(|text| !text.is_empty());
    Some(html! {
        <details class="why is-more" data-name="more-of-step">
            <summary>{ props.text(label) }</summary>
            { for texts.map(|text| html! { <p>{ rich_text(text) }</p> }) }
        </details>
    })
}

fn headline(vm: &NarrationVm) -> Html {
    let class = classes!("say", vm.is_authored.then_some("is-authored"),);
    html! { <p {class} data-name="headline" tabindex="-1">{ rich_text(&vm.headline) }</p> }
}

/// Renders the earlier headlines.
pub(crate) fn earlier(props: &Props<NarrationVm>) -> Html {
    html! {
        <ol class="earlier" data-name="earlier" aria-label={props.text(keys::STORY_EARLIER)}>
            { for props.vm.earlier.iter().map(|headline| html! { <li>{ rich_text(headline) }</li> }) }
        </ol>
    }
}

/// Renders the one button below the narration.
pub(crate) fn offer(offer: Offer, locale: Locale, dispatch: &Callback<Action>) -> Html {
    let button = match offer {
        Offer::Fork => Button::new("part", locale.get(keys::STORY_PART), "A", Run::Fork),
        Offer::Compare => Button::new(
            "compare-rejection",
            locale.get(keys::COMPARE_OFFER),
            "›",
            Run::CompareStrategies,
        ),
        Offer::CauseRejection => Button::new(
            "offer-rejection",
            locale.get(keys::REJECTION_CAUSE),
            "›",
            Command::CauseRejection,
        ),
        Offer::SkipToRejection => Button::new(
            "skip-to-rejection",
            locale.get(keys::REJECTION_SKIP),
            "›",
            Time::SkipToRejection,
        ),
        Offer::ShowBackoff(position) => show_backoff(position, locale),
        Offer::Heal => Button::new("heal", locale.get(keys::DEED_HEAL), "H", Command::Heal),
    };
    let is_first = matches!(offer, Offer::ShowBackoff(_));
    let class = classes!("next-actions", is_first.then_some("is-first"));
    html! { <div {class}>{ button.render(dispatch) }</div> }
}

/// Returns the button that goes back to the backoff at `position`.
pub(crate) fn show_backoff(position: usize, locale: Locale) -> Button {
    Button::new("show-backoff", locale.get(keys::REJECTION_RETURN), "", Time::Seek(position))
}

/// Renders a line that lists the network faults.
pub(crate) fn faults(props: &Props<String>) -> Html {
    html! { <p class="faults-line" data-name="cuts"><b>{ props.text(keys::APP_NETWORK) }</b>{ " " }<span>{ (*props.vm).clone() }</span></p> }
}

/// Renders the headline in large type, optionally followed by an explanation and a button. A
/// headline of more than `room` letters gets smaller type, because a higher caption would resize
/// the logs.
pub(crate) fn caption(
    vm: &NarrationVm,
    room: usize,
    explanation: Option<String>,
    button: Option<Button>,
    dispatch: &Callback<Action>,
) -> Html {
    let is_long = length(&plain(&vm.headline)) > room;
    html! {
        <div class={classes!("caption", vm.is_violation.then_some("is-bad"), is_long.then_some("is-long"))}>
            { headline(vm) }
            if let Some(explanation) = explanation {
                <p class="author-caption" data-name="why">{ explanation }</p>
            }
            { for button.map(|button| button.primary(true).render(dispatch)) }
        </div>
    }
}

/// Returns the length of a text in Latin letters. A Chinese character is as wide as two.
fn length(text: &str) -> usize {
    text.chars().map(|letter| if letter >= '\u{2e80}' { 2 } else { 1 }).sum()
}
