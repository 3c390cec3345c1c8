//! The lines of a function, with their values in the margin.

use crate::components::widgets::button::on_click;
use model::action::Action;
use model::view_model::inspect::source::BranchVm;
use model::view_model::inspect::source::syntax::TokenKind;
use model::view_model::inspect::source::{LineVm, PieceVm, SkippedRangeVm, ValueVm};
use std::ops::Range;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Renders the lines from the index `first` on. Each range also has the summary that `summarize`
/// renders, and [`fit`](super::fit) decides which of the two shows.
pub(super) fn rows(
    lines: &[LineVm],
    first: usize,
    ranges: &[SkippedRangeVm],
    summarize: fn(&SkippedRangeVm) -> Html,
    dispatch: &Callback<Action>,
) -> Html {
    let plain =
        |range: Range<usize>| Html::from_iter(lines[range].iter().map(|it| line(it, dispatch)));
    let (mut rows, mut next) = (Vec::new(), first);
    for range in ranges {
        let start = &lines[range.lines.start];
        rows.push(html! {
            <>
                { plain(next..range.lines.start) }
                <div class="source__range">
                    <div class="source__line is-skipped is-summary">{ gutter(start) }{ summarize(range) }</div>
                    { plain(range.lines.clone()) }
                </div>
            </>
        });
        next = range.lines.end;
    }
    html! { <>{ for rows }{ plain(next..lines.len()) }</> }
}

pub(super) fn line(line: &LineVm, dispatch: &Callback<Action>) -> Html {
    let class = classes!(
        "source__line",
        line.ran.map(|ran| if ran { "has-run" } else { "is-skipped" }),
        line.is_cursor.then_some("is-cursor"),
        line.follows_fold.then_some("follows-fold"),
    );
    html! {
        <div {class} aria-current={line.is_cursor.then_some("step")}>
            { gutter(line) }
            <span class="source__text">
                <code>{ for line.pieces.iter().map(|it| piece(it, dispatch)) }</code>
                { for line.branches.iter().map(|it| branch(it, dispatch)) }
                if !line.values.is_empty() || line.channel.is_some() {
                    <span class="source__values">
                        { for line.values.iter().map(value) }
                        if let Some((text, action)) = &line.channel {
                            <button type="button" class="token--link source__channel" data-name="channel" onclick={on_click(dispatch, action.clone())}>{ format!("{text} ›") }</button>
                        }
                    </span>
                }
                if let Some(text) = line.difference { <span class="source__difference">{ text }</span> }
                if let Some(text) = line.history { <span class="source__difference is-history">{ text }</span> }
            </span>
        </div>
    }
}

/// Renders the number and the indentation. The code follows in a box of its own, in which it wraps.
fn gutter(line: &LineVm) -> Html {
    html! {
        <>
            <span class="source__number">{ line.number }</span>
            <span class="source__indent">{ str::repeat("  ", line.level) }</span>
        </>
    }
}

fn branch(vm: &BranchVm, dispatch: &Callback<Action>) -> Html {
    html! {
        <button type="button" class="source__example" data-name="example" aria-label={vm.description.clone()} onclick={replace_run(dispatch, vm.action.clone())}>
            { vm.label.clone() }<span aria-hidden="true">{ " ›" }</span>
        </button>
    }
}

/// Returns a click handler for a button that the action removes. The lines take over its focus.
pub(super) fn replace_run(dispatch: &Callback<Action>, action: Action) -> Callback<MouseEvent> {
    dispatch.reform(move |event: MouseEvent| {
        let source = event.target_unchecked_into::<Element>().closest(".source").ok().flatten();
        if let Some(lines) = source.and_then(|it| it.query_selector(".source__lines").ok()?) {
            let _ = lines.unchecked_ref::<HtmlElement>().focus();
        }
        action.clone()
    })
}

fn value(value: &ValueVm) -> Html {
    html! { <span class={classes!("code-value", value.is_change.then_some("is-change"))}>{ value.text.clone() }<b>{ value.outcome.clone() }</b></span> }
}

fn piece(piece: &PieceVm, dispatch: &Callback<Action>) -> Html {
    let text = piece.text.to_string();
    if let Some((callee, action)) = &piece.link {
        return html! { <button type="button" class="token--link" data-callee={*callee} title={*callee} onclick={on_click(dispatch, action.clone())}>{ text }</button> };
    }
    let class = match piece.kind {
        _ if piece.is_extra => "token--extra",
        TokenKind::Plain | TokenKind::Function => return html! { text },
        TokenKind::Keyword => "token--keyword",
        TokenKind::Type => "token--type",
        TokenKind::Literal => "token--literal",
        TokenKind::Comment => "token--comment",
    };
    html! { <span {class}>{ text }</span> }
}
