//! Renders a rejection: the compared index and the move of Next in the follower's lane, and the
//! search in the leader's lane.

use crate::components::px::px;
use crate::view_model::logs::{ArcVm, CELL_GAP, Extent, Geometry, RejectionVm, SearchVm};
use yew::prelude::*;

/// How far an outline extends beyond its cell.
const OUTLINE_GAP: i32 = 1;
/// The distance from the cells down to the baseline of the compared terms.
const TEXT_BELOW_CELLS: i32 = 14;
/// The distance from the cells up to the ends of the arc.
const ARC_ABOVE_CELLS: i32 = 16;
/// How far the control points of the arc are above its ends.
const ARC_HEIGHT: i32 = 14;
/// The highest position of the arc's control points within the lane.
const MIN_ARC_Y: i32 = 3;
/// The minimum horizontal distance from an end of the arc to its control point.
const MIN_ARC_BEND: i32 = 4;
/// The maximum horizontal distance from an end of the arc to its control point.
const MAX_ARC_BEND: i32 = 30;
/// The distance from the old Next caret to the start of the arc.
const ARC_START_INSET: i32 = 6;
/// The distance from the new Next caret to the end of the arc.
const ARC_END_INSET: i32 = 4;
/// The distance from the cells up to the arrow that spans a searched range.
const BRACKET_ABOVE_CELLS: i32 = 13;
/// The space between the cells and the start of the search arrow.
const BRACKET_GAP: i32 = 3;
/// The distance from the cells up to the point where the search arrow's line ends.
const BRACKET_END_ABOVE_CELLS: i32 = 6;
/// The distance from the cells up to the base of the search arrow's head.
const ARROWHEAD_ABOVE_CELLS: i32 = 9;
/// The distance from the search arrow up to the baseline of its label.
const LABEL_ABOVE_BRACKET: i32 = 7;
/// The search arrow is omitted if it would be closer than this to the top of the lane.
const MIN_BRACKET_Y: i32 = 3;
/// The search label is omitted if its baseline would be closer than this to the top of the lane.
const MIN_LABEL_Y: i32 = 10;

/// Renders an outline around the cell in a column.
fn outline(class: &'static str, Extent { x, width }: Extent, geometry: &Geometry) -> Html {
    html! {
        <rect {class} x={px(x + CELL_GAP / 2 - OUTLINE_GAP)} y={px(geometry.cell_top - OUTLINE_GAP)} width={px(width - CELL_GAP + 2 * OUTLINE_GAP)} height={px(geometry.cell_height + 2 * OUTLINE_GAP)} rx="7" />
    }
}

/// Renders the compared column with the compared terms, and an arc from the old Next to the new
/// one.
pub(super) fn rejection(rejection: &RejectionVm, geometry: &Geometry) -> Html {
    let below = geometry.cell_top + geometry.cell_height + TEXT_BELOW_CELLS;
    html! {
        <g class={classes!("rejection", rejection.in_flight.then_some("is-in-flight"))}>
            { outline("rejection__outline", rejection.compared, geometry) }
            if below <= geometry.lane_height {
                <text class="diagram-label rejection__text" x={px(rejection.compared.centre())} y={px(below)} text-anchor="middle">{ &rejection.text }</text>
            }
            if let Some(ArcVm { from, to }) = rejection.arc {
                { arc(from, to, geometry) }
            }
        </g>
    }
}

/// Renders a dashed caret at the old Next and an arrow to the new one.
fn arc(from: i32, to: i32, geometry: &Geometry) -> Html {
    let y = geometry.cell_top - ARC_ABOVE_CELLS;
    let top = (y - ARC_HEIGHT).max(MIN_ARC_Y);
    let bend = ((from - to) / 3).clamp(MIN_ARC_BEND, MAX_ARC_BEND);
    html! {
        <>
            <path class="rejection__from" d="M-5.5 -8h11l-5.5 8z" transform={format!("translate({from} {})", geometry.caret_y())} />
            <path class="rejection__arc" pathLength="1" d={format!("M{} {y}C{} {top} {} {top} {} {}", from - ARC_START_INSET, from - bend, to + bend + ARC_END_INSET, to + ARC_END_INSET, y - 1)} />
            <path class="rejection__head" d={format!("M{} {}L{} {y}l11 3z", to + 11, y - 9, to + 2)} />
        </>
    }
}

/// Renders the range that the leader searched, as an arrow from the hinted index to the result.
pub(super) fn search(search: &SearchVm, geometry: &Geometry) -> Html {
    let (from, to) = (search.from.centre(), search.to.centre());
    let bracket_y = geometry.cell_top - BRACKET_ABOVE_CELLS;
    let label_y = bracket_y - LABEL_ABOVE_BRACKET;
    html! {
        <g class="search">
            { outline("search__outline", search.from, geometry) }
            { outline("search__outline", search.to, geometry) }
            if bracket_y >= MIN_BRACKET_Y {
                <path class="search__arrow" d={format!("M{from} {}V{bracket_y}H{to}V{}", geometry.cell_top - BRACKET_GAP, geometry.cell_top - BRACKET_END_ABOVE_CELLS)} />
                <path class="search__head" d={format!("M{} {}h10l-5 7z", to - 5, geometry.cell_top - ARROWHEAD_ABOVE_CELLS)} />
            }
            if label_y >= MIN_LABEL_Y {
                <text class="diagram-label" x={px((from + to) / 2)} y={px(label_y)} text-anchor="middle">{ &search.text }</text>
            }
        </g>
    }
}
