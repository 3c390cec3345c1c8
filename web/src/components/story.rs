//! The story column: what just happened, why, what to try; earlier steps; and sections that can be opened.

use super::button::{Button, press};
use super::node::fields;
use super::props::Props;
use super::prose::prose;
use crate::action::{Action, Client, Command, Dialog, Run, Study, View};
use crate::i18n::Locale;
use crate::view_model::folds::FoldVm;
use crate::view_model::prose::Piece;
use crate::view_model::source::SourceVm;
use crate::view_model::story::{FactsVm, StoryVm, WelcomeVm};
use web_sys::Element;
use yew::prelude::*;

/// The sentence, its reason and a suggestion.
pub fn story(props: &Props<StoryVm>) -> Html {
    let vm = &*props.vm;
    html! {
        <section class={classes!("told", vm.bad.then_some("is-bad"))} aria-label={props.text("story.title")}>
            <h2>{ props.text("story.title") }</h2>
            <p class="say" data-name="headline">{ prose(&vm.headline) }</p>
            if !vm.why.is_empty() {
                <p class="why" data-name="why">{ prose(&vm.why) }</p>
            }
            if !vm.next.is_empty() {
                <p class={classes!("try", vm.next.iter().any(|piece| matches!(piece, Piece::Key(_))).then_some("names-a-key"))} data-name="try">{ prose(&vm.next) }</p>
            }
            if let Some(repeats) = &vm.repeats {
                <p class="repeats"><span>{ repeats.clone() }</span>
                    { Button::new("part", props.locale.text("story.part"), "A", Run::Fork).draw(&props.dispatch) }
                </p>
            }
            if !vm.past.is_empty() {
                <ol class="past">{ for vm.past.iter().map(|past| html! {
                    <li><button type="button" onclick={press(&props.dispatch, past.action.clone())}><time>{ past.time.clone() }</time>{ past.text.clone() }</button></li>
                }) }</ol>
            }
        </section>
    }
}

/// The opening page: what this is, and a few ways to begin.
pub fn welcome(props: &Props<WelcomeVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let way = |name: &'static str, title: String, more: String, key: &str, action: Action| {
        let class = classes!("way", (!key.is_empty()).then_some("go"));
        html! {
            <button type="button" {class} data-name={name} onclick={press(dispatch, action)}>
                <span><b>{ title }</b>{ more }</span>
                if key.is_empty() { <i aria-hidden="true">{ "›" }</i> } else { <kbd aria-hidden="true">{ key }</kbd> }
            </button>
        }
    };
    html! {
        <section class="welcome" data-name="welcome" aria-label={vm.title.clone()}>
            <h2 class="big-title">{ vm.title.clone() }</h2>
            <p>{ props.text("welcome.text") }</p>
            { way("begin-propose", vm.propose.clone(), props.text("welcome.propose_more"), "P", Client::ProposeDraft.into()) }
            { way("begin-learn", vm.lesson.1.clone(), vm.lesson.2.clone(), "", Study::Follow(vm.lesson.0.clone(), None).into()) }
            if let Some((name, title)) = &vm.run {
                { way("begin-run", props.text("welcome.run"), title.clone(), "", Run::Reopen(name.clone()).into()) }
            }
            <a class="way" data-name="begin-logs" href="logs.html">
                <span><b>{ props.text("welcome.logs") }</b>{ props.text("welcome.logs_more") }</span><i aria-hidden="true">{ "›" }</i>
            </a>
        </section>
    }
}

/// What is wrong with the network, and the way to mend it.
pub fn faults(faults: &str, locale: Locale, dispatch: &Callback<Action>) -> Html {
    let text = |key: &str| locale.text(key).into_owned();
    html! {
        <div class="fold-line faults-line">
            <button type="button" class="fold-head" data-name="cuts" onclick={press(dispatch, View::Open(Dialog::Network))}>
                <i aria-hidden="true">{ "›" }</i><b>{ text("app.network") }</b><span>{ faults }</span>
            </button>
            { Button::new("heal", text("deed.heal"), "H", Command::Heal).draw(dispatch) }
        </div>
    }
}

/// A section with its content, if it is open.
pub fn fold(vm: &FoldVm, content: Option<Html>, dispatch: &Callback<Action>) -> Html {
    let tone = match vm.good {
        Some(true) => "is-good",
        Some(false) => "is-bad",
        None => "",
    };
    let name = format!("fold-{:?}", vm.fold).to_ascii_lowercase();
    html! {
        <div class="fold-line" key={vm.title.clone()}>
            <button type="button" class="fold-head" data-name={name} aria-expanded={vm.open.to_string()} onclick={press(dispatch, View::Fold(vm.fold))}>
                <i aria-hidden="true">{ "›" }</i><b>{ vm.title.clone() }</b><span class={tone}>{ vm.summary.clone() }</span>
            </button>
            if let Some(content) = content {
                <div class="fold-body">{ content }</div>
            }
        </div>
    }
}

/// The details behind the sentence: fields, section of the paper, source code, other events.
pub fn facts(vm: &FactsVm) -> Html {
    html! {
        <div class="facts" data-name="facts">
            <ul>{ for vm.others.iter().map(|other| html! { <li>{ other.clone() }</li> }) }</ul>
            { fields(&vm.fields) }
            if let Some(section) = &vm.section {
                <p class="note">{ section.clone() }</p>
            }
            if let Some(source) = vm.source {
                <Code key={source.name} {source} />
            }
        </div>
    }
}

#[derive(Clone, Properties, PartialEq)]
struct CodeProps {
    source: SourceVm,
}

/// The source of a function. Its text is inserted when it is opened.
#[component]
fn Code(props: &CodeProps) -> Html {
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

/// The sentence alone in large type: for an audience, with the remark of a scenario's author, and on embedded pages with the next action.
pub fn caption(
    vm: &StoryVm,
    remark: Option<String>,
    propose: Option<String>,
    dispatch: &Callback<Action>,
) -> Html {
    html! {
        <div class={classes!("caption", vm.bad.then_some("is-bad"))}>
            <p class="say" data-name="headline">{ prose(&vm.headline) }</p>
            if let Some(remark) = remark {
                <p class="remark" data-name="why">{ remark }</p>
            }
            if let Some(text) = propose {
                { Button::new("propose", text, "P", Client::ProposeDraft).primary(true).draw(dispatch) }
            }
        </div>
    }
}
