//! A lane: the head and the log. It is only redrawn if its values changed.

use super::beliefs::{belief, label};
use super::cells::{cell, fold, ghosts, snapshot};
use super::head;
use super::outcome::{rejection, search};
use crate::action::{Action, Hover, Select, Study};
use crate::components::handlers::{handler, hover};
use crate::components::memo::memo;
use crate::components::px::{pixels, px};
use crate::tenths::Tenths;
use crate::view_model::logs::{CellVm, DotsVm, Frame, GAP, LaneVm, RailKind, RailVm};
use crate::view_model::mark::hue_class;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub struct LaneProps {
    pub lane: Rc<LaneVm>,
    pub frame: Frame,
    /// Whether the Tab key stops at its head.
    pub is_tab_stop: bool,
    pub dispatch: Callback<Action>,
}

pub fn lane(props: &LaneProps) -> Html {
    let (lane, frame, dispatch) = (&props.lane, &props.frame, &props.dispatch);
    let classes = classes!(
        "lane",
        lane.head.role.class(),
        hue_class(lane.head.hue),
        lane.selected.then_some("is-selected"),
    );
    let asks = lane.asks_index.then_some("lane__log--asks");
    html! {
        <div class={classes}>
            { memo(head::HeadProps { id: lane.id, head: lane.head.clone(), frame: *frame, selected: lane.selected, is_tab_stop: props.is_tab_stop, sentence: lane.sentence.clone(), dispatch: dispatch.clone() }, head::head) }
            <svg class={classes!("lane__log", asks)} width={px(frame.width)} height={px(frame.lane)} viewBox={pixels(frame.width, frame.lane)} preserveAspectRatio="xMinYMid" aria-hidden="true"
                onclick={answer(lane, dispatch)} onpointermove={hover_entry(lane, dispatch)}
                onpointerleave={hover(dispatch, None)}>
                { picture(lane, frame) }
            </svg>
        </div>
    }
}

/// The index of the entry under the pointer.
fn index_at(lane: &LaneVm, x: i32) -> Option<u64> {
    let is_under = |cell: &&CellVm| (cell.x..cell.x + lane.column).contains(&x);
    lane.cells.iter().find(is_under).map(|cell| cell.index)
}

/// Hovering an entry highlights its column in all lanes.
fn hover_entry(lane: &Rc<LaneVm>, dispatch: &Callback<Action>) -> Callback<PointerEvent> {
    let lane = lane.clone();
    handler(dispatch, move |event: PointerEvent| {
        let (node, x) = (lane.id, event.offset_x());
        let hovered = match (index_at(&lane, x), lane.band) {
            (None, None) => return None,
            (Some(_), Some((from, width))) if (from..from + width).contains(&x) => return None,
            (index, _) => index.map(|index| Hover::Cell { node, index }),
        };
        Some(Select::Hover(hovered).into())
    })
}

/// While a question asks for an index, a click on an entry answers it.
fn answer(lane: &Rc<LaneVm>, dispatch: &Callback<Action>) -> Option<Callback<MouseEvent>> {
    let lane = lane.asks_index.then(|| lane.clone())?;
    Some(handler(dispatch, move |event: MouseEvent| {
        let index = index_at(&lane, event.offset_x())?;
        Some(Study::Answer(index.to_string()).into())
    }))
}

fn picture(lane: &LaneVm, frame: &Frame) -> Html {
    let inner = px(lane.column - GAP);
    html! {
        <>
            if let Some((x, width)) = lane.band {
                <rect class="lane__band" x={px(x)} y="0" width={px(width)} height={px(frame.lane)} />
            }
            <g>{ for lane.rails.iter().map(|r| rail(r, frame)) }</g>
            <g>{ for lane.dots.iter().map(|d| dots(d, lane.column - GAP, frame)) }</g>
            if let Some(block) = &lane.snapshot {
                { snapshot(block, frame) }
            }
            <g>{ for lane.folds.iter().map(|f| fold(f, frame)) }</g>
            <g>{ for lane.cells.iter().map(|c| cell(c, lane.column, frame)) }</g>
            { for lane.pins.iter().map(|(x, pin)| html! {
                <rect class={classes!("pin", pin.class())} x={px(x + GAP / 2)} y={px(frame.top)} width={inner.clone()} height={px(frame.cell)} rx="7" />
            }) }
            if let Some(gone) = &lane.ghosts {
                { ghosts(gone, lane.column, frame) }
            }
            if let Some((x, width, text, title)) = &lane.waiting {
                <g class="waiting" transform={format!("translate({x} {})", frame.top + frame.cell / 2)}>
                    <title>{ title }</title>
                    <rect y="-11" width={px(*width)} height="22" rx="6" />
                    <text x={px(*width / 2)} y="4">{ text }</text>
                </g>
            }
            { for lane.belief.iter().map(belief) }
            if let Some(refusal) = &lane.rejection {
                { rejection(refusal, frame) }
            }
            if let Some(found) = &lane.search {
                { search(found, frame) }
            }
            { for lane.belief.iter().flat_map(|belief| belief.labels.iter().map(|text| label(belief.hue, text))) }
        </>
    }
}

/// A dot for each disk that is needed.
fn dots(dots: &DotsVm, width: i32, frame: &Frame) -> Html {
    let (first, distance, _) = frame.rails();
    let row = |(row, (have, all)): (usize, (usize, usize))| {
        let step = 10.0_f64.min(f64::from(width) / all as f64);
        let y = f64::from(first + 3 + row as i32 * (distance + 3));
        let start = f64::from(dots.x) - step * (all as f64 - 1.0) / 2.0;
        (0..all).map(move |at| {
            let radius = 3.5_f64.min(step * 0.36);
            html! {
                <circle class={classes!("dot", (at < have).then_some("is-full"))} cx={px(Tenths(start + step * at as f64))} cy={px(Tenths(y))} r={px(Tenths(radius))} />
            }
        })
    };
    html! {
        <g class="dots" key={dots.x}>
            <title>{ &dots.title }</title>
            { for dots.rows.iter().copied().enumerate().flat_map(row) }
        </g>
    }
}

/// A rail grows when more is committed or applied.
fn rail(rail: &RailVm, frame: &Frame) -> Html {
    let (first, distance, thickness) = frame.rails();
    let (class, y) = match rail.kind {
        RailKind::Unknown => ("rail rail--unknown", first),
        RailKind::Committed => ("rail rail--committed", first),
        RailKind::Applied => ("rail rail--applied", first + distance),
    };
    html! {
        <g {class} key={class}>
            <title>{ &rail.title }</title>
            <rect x={px(rail.x + GAP / 2)} y={px(y)} width={px(rail.width.max(thickness))} height={px(thickness)} rx={px(thickness / 2)} />
        </g>
    }
}
