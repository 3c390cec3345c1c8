//! The selected call: its source with the lines that ran, its explanation and its link to etcd.

use super::scroller::{Target, use_scroller};
use crate::components::button::Button;
use crate::components::props::Props;
use model::action::{Table, View};
use model::i18n::keys;
use model::view_model::calls::SelectedCallVm;
use model::view_model::calls::source::{LineState, LineVm, ValueVm};
use model::view_model::calls::syntax::{TokenKind, tokens};
use web_sys::Element;
use yew::prelude::*;

const LINE_IN_FOCUS: Target = Target {
    selector: ".is-focus",
    margin: 20.0,
};

#[derive(Properties, PartialEq)]
pub(super) struct SelectedCallProps {
    pub call: Props<SelectedCallVm>,
    /// Whether the source fills the tab.
    pub is_enlarged: UseStateHandle<bool>,
}

/// Renders the selected call.
#[component]
pub(super) fn SelectedCall(all: &SelectedCallProps) -> Html {
    let (props, state, is_enlarged) = (&all.call, all.is_enlarged.clone(), *all.is_enlarged);
    let onclick = move |_| state.set(!is_enlarged);
    let vm = &*props.vm;
    let Some(source) = &vm.source else {
        let retry = Button::new(
            "load-source",
            props.text(keys::CALLS_LOAD),
            "",
            View::LoadTexts(Table::Source),
        );
        return html! { <div class="source source--missing">{ retry.render(&props.dispatch) }</div> };
    };
    let lines = source.lines.iter().enumerate();
    let lines = lines.map(|(index, it)| line(it, index == source.focus));
    html! {
        <section class="source" data-name="source" aria-label={props.text(keys::CALLS_SOURCE)}>
            <p class="source__head">
                <b title={source.file}>{ source.name }</b>
                if let Some((label, url)) = &vm.link {
                    <a href={url.clone()} target="_blank" rel="noopener" data-name="go-source" title={props.text(keys::CALLS_GO)}>{ format!("{label} ↗") }</a>
                }
                <button type="button" class="button" data-name="enlarge-source" aria-pressed={is_enlarged.to_string()} {onclick}>{ props.text(keys::CALLS_ENLARGE) }</button>
            </p>
            <Lines label={source.name} {is_enlarged}>{ for lines }</Lines>
            <p class="source__about" data-name="call-explanation" aria-live="polite">
                { vm.explanation.unwrap_or_default() }
                if let Some(highlights) = &vm.highlights {
                    { " " }<span data-name="call-highlights">{ highlights.clone() }</span>
                }
            </p>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct LinesProps {
    label: &'static str,
    /// A change of size renders the lines again, so that a larger pane starts at the first line.
    is_enlarged: bool,
    children: Html,
}

/// Renders the lines, scrolled as little as is necessary to show the line in focus.
#[component]
fn Lines(props: &LinesProps) -> Html {
    let scroller = use_scroller();
    use_effect({
        let scroller = scroller.clone();
        move || {
            if let Some(pane) = scroller.pane.cast::<Element>() {
                pane.set_scroll_top(0);
            }
            scroller.reveal(LINE_IN_FOCUS);
        }
    });
    html! {
        <div ref={scroller.pane} class="source__lines scrolls" tabindex="0" role="group" aria-label={props.label}>
            <div>{ props.children.clone() }</div>
        </div>
    }
}

fn line(line: &LineVm, is_focus: bool) -> Html {
    let state = match line.state {
        LineState::Skipped => "is-skipped",
        LineState::Ran => "has-run",
        LineState::Changed => "has-run has-changed",
    };
    let value = |value: &ValueVm| {
        html! { <>{ " " }<span class={classes!("source__value", value.is_change.then_some("is-change"))}>{ value.text.clone() }</span></> }
    };
    html! {
        <div class={classes!("source__line", state, is_focus.then_some("is-focus"))}>
            <span class="code-indent">{ str::repeat("  ", line.level) }</span>
            <span class="source__code">
                { for tokens(line.code).into_iter().map(token) }
                <span class="source__values">{ for line.values.iter().map(value) }</span>
            </span>
        </div>
    }
}

fn token((kind, text): (TokenKind, &'static str)) -> Html {
    let class = match kind {
        // A long line may wrap after these, so that names are not broken.
        TokenKind::Plain if text.ends_with(['.', '(', ':']) => {
            return html! { <>{ text }<wbr /></> };
        }
        TokenKind::Plain => return html! { text },
        TokenKind::Keyword => "token--keyword",
        TokenKind::Type => "token--type",
        TokenKind::Function => "token--function",
        TokenKind::Literal => "token--literal",
        TokenKind::Comment => "token--comment",
    };
    html! { <span {class}>{ text }</span> }
}
