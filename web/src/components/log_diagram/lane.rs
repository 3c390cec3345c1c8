//! A lane, which consists of the head and the log. It is only redrawn when its view model changes.

use super::cells::{cell, fold, slots, snapshot, stale_entry, struck_entries};
use super::head::{HeadProps, head};
use super::hops::hops;
use super::label::label;
use super::progress::carets;
use super::rejection::{outline, pointer};
use super::watch::{attribute, clicked, clicked_watch};
use crate::components::deferred::{Part, Redraw};
use crate::components::handlers::{filter_map_event, on_hover};
use crate::components::memo::memo;
use crate::components::px::{px, view_box};
use diagram::style::hue_class;
use diagram::{
    BarMetrics, BracketVm, CELL_GAP, CellVm, Emphasis, Extent, Geometry, HighlightVm, LaneVm,
    PrefixBarVm, PrefixKind, QuorumCount, QuorumDotsVm,
};
use model::action::{Action, Hover, Select, Study, Why};
use model::tenths::Tenths;
use model::view_model::why::{Variable, Watch};
use std::rc::Rc;
use yew::prelude::*;

/// The length of the ends of a bracket.
const BRACKET_DEPTH: i32 = 3;
/// The space between a bracket and the cells.
const BRACKET_GAP: i32 = 3;
/// How far the outline of inspected entries extends above and below them.
const INSPECTED_MARGIN: i32 = 4;
/// The distance between two quorum dots if there is enough room.
const DOT_PITCH: f64 = 10.0;
/// The radius of a quorum dot if there is enough room.
const DOT_RADIUS: f64 = 3.5;
/// The maximum radius of a quorum dot, relative to the distance between dots.
const DOT_RADIUS_RATIO: f64 = 0.36;
/// The distance from the top of the commit bar to the centre of the dots.
const DOT_GAP: i32 = 2;

#[derive(Clone, PartialEq)]
struct LogProps {
    lane: Rc<LaneVm>,
    geometry: Geometry,
    dispatch: Callback<Action>,
}

/// The entries of a lane. They are most of its markup, and change less often than its labels.
struct CellsProps {
    lane: Rc<LaneVm>,
    geometry: Geometry,
}

impl PartialEq for CellsProps {
    fn eq(&self, other: &Self) -> bool {
        self.geometry == other.geometry
            && self.lane.slots == other.lane.slots
            && self.lane.cells == other.lane.cells
    }
}

/// Renders a lane. Its log is memoized separately, because the head changes with the timer.
pub(super) fn lane((props, redraw): &(HeadProps, Redraw)) -> Html {
    let lane = &props.lane;
    let classes = classes!(
        "lane",
        lane.head.role.class(),
        hue_class(lane.head.hue),
        lane.selected.then_some("is-selected"),
        lane.is_cut_off.then_some("is-cut-off"),
        match lane.emphasis {
            Emphasis::Normal => None,
            Emphasis::Focus => Some("is-focus"),
            Emphasis::Quiet => Some("is-quiet"),
        },
    );
    html! {
        <div class={classes}>
            { redraw.part(Part::Heads, memo(props.clone(), head)) }
            { memo(LogProps { lane: lane.clone(), geometry: props.geometry, dispatch: props.dispatch.clone() }, log) }
        </div>
    }
}

fn log(LogProps { lane, geometry, dispatch }: &LogProps) -> Html {
    let clickable_class = (lane.asks_index || lane.offers_why).then_some("lane__log--clickable");
    html! {
        <svg class={classes!("lane__log", clickable_class)} width={px(geometry.width)} height={px(lane.height)} viewBox={view_box(lane.geometry.width, lane.geometry.lane_height)} preserveAspectRatio="xMinYMid" aria-hidden="true"
            onclick={on_log_click(lane, dispatch)} onpointermove={on_entry_hover(lane, dispatch)}
            onpointerleave={on_hover(dispatch, None)}>
            { log_svg(lane, &lane.geometry) }
        </svg>
    }
}

/// Returns the log index of the cell at `x`, or `None` if there is no cell.
fn index_at(lane: &LaneVm, x: i32) -> Option<u64> {
    let is_under = |cell: &&CellVm| (cell.x..cell.x + cell.width).contains(&x);
    lane.cells.iter().find(is_under).map(|cell| cell.index)
}

/// Returns a handler that highlights the hovered entry's column in all lanes.
fn on_entry_hover(lane: &Rc<LaneVm>, dispatch: &Callback<Action>) -> Callback<PointerEvent> {
    let lane = lane.clone();
    filter_map_event(dispatch, move |event: PointerEvent| {
        let (node, x) = (lane.id, event.offset_x());
        let hovered = match (index_at(&lane, x), lane.highlighted_column) {
            (None, None) => return None,
            (Some(_), Some(column)) if column.contains(x) => return None,
            (index, _) => index.map(|index| Hover::Cell { node, index }),
        };
        Some(Select::Hover(hovered).into())
    })
}

/// Returns a handler that expands a clicked range. It submits any other clicked index if a question
/// asks for one, and otherwise asks why the clicked entry or marker has its value.
fn on_log_click(lane: &Rc<LaneVm>, dispatch: &Callback<Action>) -> Callback<MouseEvent> {
    let lane = lane.clone();
    filter_map_event(dispatch, move |event: MouseEvent| {
        let x = event.offset_x();
        let fold = lane.folds.iter().find(|it| (it.x..it.x + it.width).contains(&x));
        if let Some((fold, _)) = fold.zip(clicked(&event, ".fold")) {
            return Some(Select::Expand(fold.range.clone()).into());
        }
        let index = index_at(&lane, x);
        if lane.asks_index {
            return Some(Study::Answer(index?.to_string()).into());
        }
        let entry = || {
            let variable = clicked(&event, ".cell").and(index.map(Variable::Entry))?;
            Some(Watch { node: lane.id, variable })
        };
        Some(Why::Ask(clicked_watch(&event).or_else(entry)?).into())
    })
}

/// Renders the content of a log's `svg` element, from back to front. Each list has its own group,
/// because Yew would otherwise rebuild the neighbours of a list whose length changes.
fn log_svg(lane: &Rc<LaneVm>, geometry: &Geometry) -> Html {
    html! {
        <>
            if let Some(Extent { x, width }) = lane.highlighted_column {
                <rect class="column-highlight" x={px(x)} y="0" width={px(width)} height={px(geometry.lane_height)} />
            }
            <g>{ for lane.inspected.iter().map(|extent| inspected_entries(*extent, geometry)) }</g>
            <g>{ for lane.highlights.iter().map(|it| highlight(it, geometry)) }</g>
            <g>{ for lane.prefix_bars.iter().map(|bar| prefix_bar(bar, geometry)) }</g>
            <g>{ for lane.dots.iter().map(|group| quorum_dots(group, lane.column_width - CELL_GAP, geometry)) }</g>
            if let Some(block) = &lane.snapshot {
                { snapshot(block, geometry) }
            }
            <g>{ for lane.folds.iter().map(|range| fold(range, geometry)) }</g>
            { memo(CellsProps { lane: lane.clone(), geometry: *geometry }, cells) }
            if let Some(struck) = &lane.struck {
                { struck_entries(struck, geometry) }
            }
            if let Some(repair) = &lane.hops {
                { hops(repair, geometry.bands.brackets.top) }
            }
            <g>{ for lane.brackets.iter().map(|it| bracket(it, geometry)) }</g>
            if !lane.stale.is_empty() {
                <g>{ for lane.stale.iter().map(|entry| stale_entry(entry, geometry)) }</g>
            }
            <g>{ for lane.outlines.iter().map(|it| outline(it, geometry)) }</g>
            <g>{ for lane.pointers.iter().map(|it| pointer(it, geometry)) }</g>
            if let Some(progress) = &lane.carets {
                { carets(progress, geometry) }
            }
            <g>{ for lane.table.iter().chain(&lane.labels).map(label) }</g>
        </>
    }
}

fn cells(CellsProps { lane, geometry }: &CellsProps) -> Html {
    html! {
        <>
            { slots(&lane.slots, geometry) }
            <g>{ for lane.cells.iter().map(|entry| cell(entry, geometry)) }</g>
        </>
    }
}

/// Renders a highlight behind an entry and clear of its border, which shows its durability.
fn highlight(HighlightVm { extent, kind }: &HighlightVm, geometry: &Geometry) -> Html {
    html! {
        <rect class={classes!("highlight", kind.class())} x={px(extent.x - 1)} y={px(geometry.cell_top - INSPECTED_MARGIN)} width={px(extent.width + 1)} height={px(geometry.cell_height + 2 * INSPECTED_MARGIN)} rx="9" />
    }
}

/// Renders an outline around the entries that the open tab refers to.
fn inspected_entries(extent: Extent, geometry: &Geometry) -> Html {
    html! {
        <rect class="inspected" x={px(extent.x - 1)} y={px(geometry.cell_top - INSPECTED_MARGIN)} width={px(extent.width + 2)} height={px(geometry.cell_height + 2 * INSPECTED_MARGIN)} rx="9" />
    }
}

/// Renders a bracket above a range of entries.
fn bracket(bracket: &BracketVm, geometry: &Geometry) -> Html {
    let (left, right) =
        (bracket.extent.x + CELL_GAP / 2 + 1, bracket.extent.right() - CELL_GAP / 2 - 2);
    let gap = if bracket.is_lowered { 0 } else { BRACKET_GAP };
    let path =
        format!("M{left} {}v-{BRACKET_DEPTH}H{right}v{BRACKET_DEPTH}", geometry.cell_top - gap);
    let class = classes!(
        "bracket",
        bracket.is_unstable.then_some("bracket--unstable"),
        bracket.is_lowered.then_some("bracket--lowered"),
    );
    html! { <path {class} d={path} /> }
}

/// Renders a dot for each node that a majority needs, in a column `width` pixels wide.
fn quorum_dots(dots: &QuorumDotsVm, width: i32, geometry: &Geometry) -> Html {
    let BarMetrics { top, thickness, .. } = geometry.bar_metrics();
    let QuorumCount { have, needed } = dots.count;
    let step = DOT_PITCH.min(f64::from(width) / needed as f64);
    let start = f64::from(dots.x) - step * (needed as f64 - 1.0) / 2.0;
    let y = top + DOT_GAP.max(thickness / 2);
    let radius =
        DOT_RADIUS.min(step * DOT_RADIUS_RATIO).min(f64::from(y - geometry.bands.bars.top) - 1.0);
    html! {
        <g class="dots">
            <title>{ &dots.title }</title>
            for at in 0..needed {
                <circle class={classes!("dot", (at < have).then_some("is-full"))} cx={px(Tenths(start + step * at as f64))} cy={px(y)} r={px(Tenths(radius))} />
            }
        </g>
    }
}

/// Renders the bar under a prefix of the log. It grows as more entries are committed or applied.
fn prefix_bar(prefix_bar: &PrefixBarVm, geometry: &Geometry) -> Html {
    let BarMetrics { top, spacing, thickness } = geometry.bar_metrics();
    let (class, y) = match prefix_bar.kind {
        PrefixKind::CommittedElsewhere => ("prefix-bar prefix-bar--committed-elsewhere", top),
        PrefixKind::Committed => ("prefix-bar prefix-bar--committed", top),
        PrefixKind::Applied => ("prefix-bar prefix-bar--applied", top + spacing),
    };
    html! {
        <g {class} key={class} data-why={attribute(prefix_bar.watch)}>
            <title>{ &prefix_bar.title }</title>
            <rect x={px(prefix_bar.x + CELL_GAP / 2)} y={px(y)} width={px(prefix_bar.width.max(thickness))} height={px(thickness)} rx={px(thickness / 2)} />
        </g>
    }
}
