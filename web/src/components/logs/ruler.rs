//! The ruler, which shows the indexes above the columns.

use super::label::label;
use crate::components::px::{px, view_box};
use model::action::{Action, Study};
use model::view_model::logs::{Extent, FoldLabelVm, Geometry, RulerVm};
use std::rc::Rc;
use yew::prelude::*;

/// The distance from the bottom of the ruler up to the baseline of the indexes.
const BASELINE_ABOVE_BOTTOM: i32 = 8;
/// The distance from the centre of an index to the symbol of a lesson highlight.
const SYMBOL_OFFSET: i32 = 11;
/// The radius of the top corners of the highlighted column.
const CORNER_RADIUS: i32 = 6;

#[derive(Clone, PartialEq)]
pub(super) struct RulerProps {
    pub ruler: Rc<RulerVm>,
    pub geometry: Geometry,
    /// Receives a clicked index as the answer to a question; `None` unless a question asks for one.
    pub answer: Option<Callback<Action>>,
}

/// Renders the ruler.
pub(super) fn ruler(props: &RulerProps) -> Html {
    let ruler = &*props.ruler;
    let geometry = &props.geometry;
    let (width, height) = (geometry.lane_width(), geometry.ruler_height);
    let y = px(height - BASELINE_ABOVE_BOTTOM);
    html! {
        <div class="logs__ruler" aria-hidden="true">
            <svg class={classes!("ruler", props.answer.is_some().then_some("ruler--clickable"))} width={px(width)} height={px(height)} viewBox={view_box(width, height)} preserveAspectRatio="xMinYMid">
                { for ruler.headings.iter().map(label) }
                <g transform={format!("translate({} 0)", geometry.head_width)}>
                    if let Some(Extent { x, width }) = ruler.highlighted_column {
                        <path class="column-highlight" d={format!("M{x} {0}v-{1}q0 -{r} {r} -{r}h{2}q{r} 0 {r} {r}v{1}z", height, height - 2 * CORNER_RADIUS, width - 2 * CORNER_RADIUS, r = CORNER_RADIUS)} />
                    }
                    { for ruler.ticks.iter().map(|tick| html! {
                        <text key={tick.text.clone()} class={classes!("ruler__index", tick.highlighted.then_some("is-highlighted"))}
                            x={px(tick.x)} y={y.clone()} onclick={on_answer_click(props, &tick.text)}>{ &tick.text }</text>
                    }) }
                    { for ruler.highlights.iter().map(|highlight| html! {
                        <text class={classes!("highlight__symbol", highlight.kind.class())} x={px(highlight.x + SYMBOL_OFFSET)} y={y.clone()}>{ highlight.kind.symbol() }</text>
                    }) }
                    { for ruler.folds.iter().map(|FoldLabelVm { x, text }| html! {
                        <text class="ruler__index" x={px(*x)} y={y.clone()}>{ text }</text>
                    }) }
                </g>
            </svg>
        </div>
    }
}

/// Returns a handler that submits `index` as the answer, if a question asks for an index.
fn on_answer_click(props: &RulerProps, index: &str) -> Option<Callback<MouseEvent>> {
    let (answer, index) = (props.answer.clone()?, index.to_owned());
    Some(answer.reform(move |_| Action::Study(Study::Answer(index.clone()))))
}
