//! The ruler, which shows the indexes above the columns.

use super::label::label;
use crate::components::button::on_click;
use crate::components::handlers::on_activation_key;
use crate::components::px::{SMALL_TEXT_BASELINE, px, view_box};
use diagram::{Extent, FoldLabelVm, Geometry, RulerVm};
use model::action::{Action, Select, Study};
use std::rc::Rc;
use yew::prelude::*;

/// The distance from the centre of an index to the symbol of a lesson highlight.
const SYMBOL_OFFSET: i32 = 11;
/// The radius of the top corners of the highlighted column.
const CORNER_RADIUS: i32 = 6;

#[derive(Clone, PartialEq)]
pub(super) struct RulerProps {
    pub ruler: Rc<RulerVm>,
    pub geometry: Geometry,
    /// Whether a clicked index answers a question.
    pub asks_index: bool,
    pub dispatch: Callback<Action>,
}

/// Renders the ruler.
pub(super) fn ruler(props: &RulerProps) -> Html {
    let ruler = &*props.ruler;
    let geometry = &props.geometry;
    let (width, height) = (geometry.lane_width(), geometry.ruler_height);
    let y = px(geometry.ruler_line(0) + SMALL_TEXT_BASELINE);
    // Beside a table, the label of a message can reach up into the ruler.
    let left = geometry.table().map_or(0, |_| geometry.gutter);
    html! {
        <div class="logs__ruler">
            <svg class={classes!("ruler", props.asks_index.then_some("ruler--clickable"))} aria-hidden="true" width={px(width)} height={px(height)} viewBox={view_box(width, height)} preserveAspectRatio="xMinYMid">
                <rect class="ruler__background" x={px(left)} width={px(width - left)} height={px(height)} />
                { for ruler.headings.iter().map(label) }
                <g transform={format!("translate({} 0)", geometry.head_width)}>
                    if let Some(Extent { x, width }) = ruler.highlighted_column {
                        <path class="column-highlight" d={format!("M{x} {0}v-{1}q0 -{r} {r} -{r}h{2}q{r} 0 {r} {r}v{1}z", height, height - 2 * CORNER_RADIUS, width - 2 * CORNER_RADIUS, r = CORNER_RADIUS)} />
                    }
                    { for ruler.ticks.iter().map(|tick| html! {
                        <text key={tick.text.clone()} class={classes!("ruler__index", tick.highlighted.then_some("is-highlighted"))}
                            x={px(tick.x)} y={y.clone()} onclick={on_answer_click(props, &tick.text)}>{ &tick.text }</text>
                    }) }
                    { for ruler.highlights.iter().map(|highlight| {
                        let (x, y) = symbol_place(highlight.extent, geometry);
                        html! {
                            <text class={classes!("highlight__symbol", highlight.kind.class())} x={px(x)} y={px(y)}>{ highlight.kind.symbol() }</text>
                        }
                    }) }
                </g>
            </svg>
            <svg class="ruler__ranges" role="none" width={px(width)} height={px(height)} viewBox={view_box(width, height)} preserveAspectRatio="xMinYMid">
                { for ruler.folds.iter().map(|fold| range_button(fold, props)) }
            </svg>
        </div>
    }
}

/// Puts a highlight's symbol after its index, or above it where it would cover the next index.
fn symbol_place(column: Extent, geometry: &Geometry) -> (i32, i32) {
    let is_above = column.width < 3 * SYMBOL_OFFSET && geometry.ruler_line(1) >= geometry.font / 2;
    let (offset, line) = if is_above { (-SYMBOL_OFFSET / 2, 1) } else { (SYMBOL_OFFSET, 0) };
    (column.centre() + offset, geometry.ruler_line(line) + SMALL_TEXT_BASELINE)
}

/// Renders the label of a collapsed range as a button that expands it.
fn range_button(fold: &FoldLabelVm, props: &RulerProps) -> Html {
    let (geometry, Extent { x, width }) = (&props.geometry, fold.extent);
    let action = Action::from(Select::Expand(fold.range.clone()));
    let height = geometry.ruler_height;
    html! {
        <g class="ruler__range" role="button" tabindex="0" aria-label={format!("{}: {}", fold.text, fold.action_label)} data-name="expand" transform={format!("translate({} 0)", geometry.head_width + x)}
            onclick={on_click(&props.dispatch, action.clone())} onkeydown={on_activation_key(&props.dispatch, action)}>
            <rect width={px(width)} height={px(height)} rx="5" />
            <text class="ruler__index" x={px(width / 2)} y={px(geometry.ruler_line(0) + SMALL_TEXT_BASELINE)}>{ &fold.text }</text>
        </g>
    }
}

/// Returns a handler that submits `index` as the answer, if a question asks for an index.
fn on_answer_click(props: &RulerProps, index: &str) -> Option<Callback<MouseEvent>> {
    let answer = || on_click(&props.dispatch, Study::Answer(index.to_owned()));
    props.asks_index.then(answer)
}
