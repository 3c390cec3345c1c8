//! The narration: the headline with its explanation and suggestion, and the network faults.

pub(crate) mod story_box;

use crate::components::widgets::button::Button;
use crate::components::widgets::rich_text::rich_text;
use model::action::{Action, Code, Command, Direction, Run, Time, View};
use model::i18n::{Locale, keys};
use model::store::base::prefs::Tab;
use model::view_model::narration::{NarrationVm, Offer};
use model::view_model::page::embed::split_sentences;
use model::view_model::rich_text::{Segment, plain};
use yew::prelude::*;

/// Renders the headline and its explanation, and a suggestion if it `may_suggest` one.
pub(crate) fn narration(vm: &NarrationVm, locale: Locale, may_suggest: bool) -> Html {
    let title = locale.get(keys::STORY_TITLE).into_owned();
    let class = classes!(
        "narration",
        vm.is_violation.then_some("is-bad"),
        vm.is_result.then_some("is-result")
    );
    let has_shortcut = vm.next.iter().any(|segment| matches!(segment, Segment::Key(_)));
    html! {
        <section {class} aria-label={title.clone()}>
            <h2 class="hidden">{ title }</h2>
            { for vm.cause.iter().map(|report| html! { <p class="why is-cause" data-name="before">{ sentences(report) }</p> }) }
            { headline(vm) }
            if !vm.parts.is_empty() {
                <ol class="why parts" data-name="why">{ for vm.parts.iter().map(|(letter, text)| html! { <li><b>{ letter }</b>{ " " }{ text.clone() }</li> }) }</ol>
            } else if !vm.explanation.is_empty() {
                <p class="why" data-name="why">{ sentences(&vm.explanation) }</p>
            }
            { for vm.after.iter().map(|report| html! { <p class="why" data-name="also">{ sentences(report) }</p> }) }
            if let Some(caption) = &vm.caption { <p class="why scenario-caption" data-name="caption">{ caption.clone() }</p> }
            if let Some(definition) = &vm.definition { <p class="why definition" data-name="definition">{ definition.clone() }</p> }
            if may_suggest && !vm.next.is_empty() {
                <p class={classes!("try", has_shortcut.then_some("has-shortcut"))} data-name="try">{ rich_text(&vm.next) }</p>
            }
            if let Some(repeats) = &vm.next_input_note { <p class="next-input">{ repeats.clone() }</p> }
        </section>
    }
}

fn sentences(text: &[Segment]) -> Html {
    split_sentences(text).iter().map(|it| html! { <span>{ rich_text(it) }</span> }).collect()
}

fn headline(vm: &NarrationVm) -> Html {
    let class = classes!("say", vm.is_authored.then_some("is-authored"),);
    html! { <p {class} data-name="headline" tabindex="-1">{ rich_text(&vm.headline) }</p> }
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
        Offer::ShowBackoff => show_backoff(locale),
        Offer::Inside => {
            Button::new("look-inside", locale.get(keys::START_INSIDE), "", View::OpenTab(Tab::Node))
        }
        Offer::Follow => Button::new(
            "follow-next",
            locale.get(keys::FOLLOW_THROUGH_SOURCE),
            "",
            Code::Follow(Direction::Next),
        ),
        Offer::Heal => Button::new("heal", locale.get(keys::DEED_HEAL), "H", Command::Heal),
    };
    // These leave the experiment or discard a part of it, so they are not recommendations.
    button.primary(!matches!(offer, Offer::Inside | Offer::Follow | Offer::Fork)).render(dispatch)
}

/// Returns the button that opens the Backoff diagram.
pub(crate) fn show_backoff(locale: Locale) -> Button {
    Button::new("show-backoff", locale.get(keys::REJECTION_RETURN), "", Run::CompareStrategies)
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
