//! One backoff under all probe strategies, stacked. The style sheet reveals one round trip at a
//! time in all of them together.

use super::Props;
use crate::components::widgets::button::Button;
use diagram::style::hue_class;
use model::action::{Command, Run};
use model::i18n::keys;
use model::view_model::compare::strategies::{
    ArcVm, BackoffVm, BlockVm, LogRowVm, Span, StrategiesVm, StrategyVm, WIDTH,
};
use yew::prelude::*;

/// The height of the ruler above the leader's log, in SVG units.
const RULER_HEIGHT: u64 = 18;
/// The height of the arcs and their numbers above the follower's log.
const ARCS_HEIGHT: u64 = 27;
/// How far the control point of an arc is above the log. The arc rises half as far.
const ARC_PULL: u64 = 22;
const CELL_HEIGHT: u64 = 20;
/// The distance from the top of a cell to the baseline of its text.
const BASELINE: u64 = 14;
/// The room around a cell for its outline.
const CELL_MARGIN: u64 = 2;

/// Renders the section about probe strategies.
pub(super) fn section(vm: &StrategiesVm, props: &Props) -> Html {
    let replay = Button::new(
        "compare-strategies",
        props.text(keys::COMPARE_REPLAY),
        "",
        Run::CompareStrategies,
    );
    let cause = Button::new(
        "compare-cause",
        props.text(keys::REJECTION_CAUSE),
        "",
        Command::CauseRejection,
    );
    html! {
        <>
            <h3>{ props.text(keys::COMPARE_STRATEGIES) }</h3>
            <p class="note" data-name="compare-summary">{ vm.summary.clone() }</p>
            <div>{ for vm.backoff.iter().map(|vm| backoff(vm, props)) }</div>
            if let Some(remark) = &vm.remark {
                <p class="note">{ remark.clone() }</p>
            }
            <div class="deeds">
                if vm.backoff.is_some() { { replay.render(&props.dispatch) } }
                if vm.offers_rejection { { cause.render(&props.dispatch) } }
            </div>
        </>
    }
}

fn backoff(vm: &BackoffVm, props: &Props) -> Html {
    let baseline = (BASELINE - CELL_MARGIN).to_string();
    let index = |(x, index): &(u64, u64)| {
        html! { <text class="replay__index" x={x.to_string()} y={baseline.clone()}>{ index }</text> }
    };
    html! {
        <div key={vm.replay_count} class="replay" data-name="repairs">
            <svg viewBox={view_box(RULER_HEIGHT)} aria-hidden="true">
                <text class="replay__name" y={baseline.clone()}>{ props.text(keys::COMPARE_INDEX) }</text>
                { for vm.ruler.iter().map(index) }
                { log_row(&vm.leader, RULER_HEIGHT) }
            </svg>
            { for vm.strategies.iter().map(|it| strategy(it, &vm.follower, props)) }
        </div>
    }
}

/// Renders the counts of one strategy and its probes in the follower's log.
fn strategy(vm: &StrategyVm, follower: &LogRowVm, props: &Props) -> Html {
    html! {
        <div class="replay__strategy" data-name="strategy">
            <p>
                <b>{ vm.name.clone() }</b>
                if vm.is_actual { <span>{ props.text(keys::COMPARE_IN_USE) }</span> }
                <span>{ vm.outcome.clone() }</span>
            </p>
            <div class="replay__counts">
                <span>{ props.text(keys::COMPARE_REJECTIONS) }{ " " }<b data-name="rejections">{ vm.rejections }</b></span>
                <span>{ props.text(keys::COMPARE_ROUND_TRIPS) }{ " " }<b data-name="round-trips">{ vm.round_trips }</b></span>
            </div>
            <svg viewBox={view_box(ARCS_HEIGHT)} aria-hidden="true">
                { log_row(follower, ARCS_HEIGHT) }
                <g>
                    { for vm.arcs.iter().map(rejection) }
                    if let Some(span) = vm.accepted {
                        <g class="replay__probe is-accepted">{ cell(span, ARCS_HEIGHT) }</g>
                    }
                </g>
            </svg>
        </div>
    }
}

/// Renders the outline of a rejected column and the arc of `Next`.
fn rejection(arc: &ArcVm) -> Html {
    let (from, to, y) = (arc.from.centre(), arc.to.centre(), ARCS_HEIGHT - CELL_MARGIN);
    let (middle, top) = (from.midpoint(to), y - ARC_PULL);
    html! {
        <g class="replay__probe">
            { cell(arc.rejected, ARCS_HEIGHT) }
            <path d={format!("M{from} {y}Q{middle} {top} {to} {y}m2 -6l-2 6l6 1")} />
            if let Some(number) = arc.number {
                <text x={middle.to_string()} y={(ARC_PULL / 2).to_string()}>{ number }</text>
            }
        </g>
    }
}

/// Renders a node's name and entries, with their top edge at `y`.
fn log_row(vm: &LogRowVm, y: u64) -> Html {
    let baseline = (y + BASELINE).to_string();
    let block = |block: &BlockVm| {
        html! {
            <g class={classes!("mini-log-cell", hue_class(block.hue))}>
                { cell(block.span, y) }
                if let Some(term) = block.term {
                    <text x={block.span.centre().to_string()} y={baseline.clone()}>{ term }</text>
                }
            </g>
        }
    };
    html! {
        <>
            <text class="replay__name" y={baseline.clone()}>{ vm.node.clone() }</text>
            { for vm.blocks.iter().map(block) }
        </>
    }
}

fn cell(span: Span, y: u64) -> Html {
    let width = span.width.saturating_sub(2 * CELL_MARGIN).max(1);
    html! {
        <rect x={(span.x + CELL_MARGIN).to_string()} y={y.to_string()} width={width.to_string()} height={CELL_HEIGHT.to_string()} rx="3" />
    }
}

/// Returns the `viewBox` of a drawing whose log starts at `y`.
fn view_box(y: u64) -> String {
    format!("0 0 {WIDTH} {}", y + CELL_HEIGHT + CELL_MARGIN)
}
