//! The narration column: the headline with its explanation and suggestion, earlier steps, and
//! collapsible sections.

use super::button::{Button, on_click};
use super::node::fields;
use super::props::Props;
use super::rich_text::rich_text;
use crate::action::{Action, Client, Command, Panel, Run, View};
use crate::i18n::{Key, Locale, keys};
use crate::view_model::narration::{FactsVm, NarrationVm};
use crate::view_model::rich_text::Segment;
use crate::view_model::sections::SectionVm;
use crate::view_model::source::SourceVm;
use web_sys::Element;
use yew::prelude::*;

/// Renders the headline, its explanation, a suggestion and the earlier steps.
pub(crate) fn narration(props: &Props<NarrationVm>) -> Html {
    let vm = &*props.vm;
    html! {
        <section class={classes!("narration", vm.is_violation.then_some("is-bad"))} aria-label={props.text(keys::STORY_TITLE)}>
            <h2>{ props.text(keys::STORY_TITLE) }</h2>
            <p class="say" data-name="headline">{ rich_text(&vm.headline) }</p>
            if !vm.explanation.is_empty() {
                <p class="why" data-name="why">{ rich_text(&vm.explanation) }</p>
            }
            if !vm.next.is_empty() {
                <p class={classes!("try", vm.next.iter().any(|segment| matches!(segment, Segment::Key(_))).then_some("has-shortcut"))} data-name="try">{ rich_text(&vm.next) }</p>
            }
            if let Some(repeats) = &vm.next_input_note {
                <p class="next-input"><span>{ repeats.clone() }</span>
                    { Button::new("part", props.locale.get(keys::STORY_PART), "A", Run::Fork).render(&props.dispatch) }
                </p>
            }
            if !vm.past.is_empty() {
                <ol class="recent-steps">{ for vm.past.iter().map(|past| html! {
                    <li><button type="button" onclick={on_click(&props.dispatch, past.action.clone())}><time>{ past.time.clone() }</time>{ past.text.clone() }</button></li>
                }) }</ol>
            }
        </section>
    }
}

/// Renders a line that lists the network faults, with a button that heals them.
pub(crate) fn faults(faults: &str, locale: Locale, dispatch: &Callback<Action>) -> Html {
    let text = |key: Key| locale.get(key).into_owned();
    html! {
        <div class="collapsible faults-line">
            <button type="button" class="collapsible__header" data-name="cuts" onclick={on_click(dispatch, View::Open(Panel::Network))}>
                <i aria-hidden="true">{ "›" }</i><b>{ text(keys::APP_NETWORK) }</b><span>{ faults }</span>
            </button>
            { Button::new("heal", text(keys::DEED_HEAL), "H", Command::Heal).render(dispatch) }
        </div>
    }
}

/// Renders the summary line of a collapsible section, followed by `content` if there is any.
pub(crate) fn section(vm: &SectionVm, content: Option<Html>, dispatch: &Callback<Action>) -> Html {
    let tone = vm.tone.class();
    let name = vm.section.data_name();
    html! {
        <div class="collapsible" key={vm.title.clone()}>
            <button type="button" class="collapsible__header" data-name={name} aria-expanded={vm.open.to_string()} onclick={on_click(dispatch, View::ToggleSection(vm.section))}>
                <i aria-hidden="true">{ "›" }</i><b>{ vm.title.clone() }</b><span class={tone}>{ vm.summary.clone() }</span>
            </button>
            if let Some(content) = content {
                <div class="collapsible__body">{ content }</div>
            }
        </div>
    }
}

/// Renders the details behind the headline: the step's events, their fields, the section of the
/// paper and the source code.
pub(crate) fn facts(vm: &FactsVm) -> Html {
    html! {
        <div class="facts" data-name="facts">
            <ul>{ for vm.others.iter().map(|other| html! { <li>{ other.clone() }</li> }) }</ul>
            { fields(&vm.fields) }
            if let Some(section) = &vm.section {
                <p class="note">{ section.clone() }</p>
            }
            if let Some(source) = vm.source {
                <SourceCode key={source.name} {source} />
            }
        </div>
    }
}

#[derive(Clone, Properties, PartialEq)]
struct SourceCodeProps {
    source: SourceVm,
}

/// Shows the source of a function. The text enters the DOM only while the element is open.
#[component]
fn SourceCode(props: &SourceCodeProps) -> Html {
    let source = &props.source;
    let open = use_state(|| false);
    let ontoggle = {
        let open = open.clone();
        Callback::from(move |event: Event| {
            let details = event.target_dyn_into::<Element>();
            open.set(details.is_some_and(|details| details.has_attribute("open")));
        })
    };
    html! {
        <details class="code" data-name="source" {ontoggle}>
            <summary><code>{ source.name }</code></summary>
            <p class="note">{ source.file }</p>
            if *open {
                <pre tabindex="0" aria-label={source.name}>{ source.text }</pre>
            }
        </details>
    }
}

/// Renders the headline in large type. A presentation adds the scenario author's caption, and an
/// embed adds a button labelled `propose`.
pub(crate) fn caption(
    vm: &NarrationVm,
    author_caption: Option<String>,
    propose: Option<String>,
    dispatch: &Callback<Action>,
) -> Html {
    html! {
        <div class={classes!("caption", vm.is_violation.then_some("is-bad"))}>
            <p class="say" data-name="headline">{ rich_text(&vm.headline) }</p>
            if let Some(author_caption) = author_caption {
                <p class="author-caption" data-name="why">{ author_caption }</p>
            }
            if let Some(text) = propose {
                { Button::new("propose", text, "P", Client::ProposeDraft).primary(true).render(dispatch) }
            }
        </div>
    }
}
