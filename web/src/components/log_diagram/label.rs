//! Renders the labels of the logs pane.

use super::watch::attribute;
use crate::components::message_layer::style_class;
use crate::components::px::{SMALL_TEXT_BASELINE, px};
use diagram::style::hue_class;
use diagram::{Align, LABEL_PADDING, LabelStyle, LabelVm};
use yew::prelude::*;

/// The height of the highlight behind a label that changed.
const HIGHLIGHT_HEIGHT: i32 = 16;
/// The height of the background that hides a bar behind a label. It must not reach the cells.
const BACKDROP_HEIGHT: i32 = 10;
/// The height of the label of a message.
const MESSAGE_HEIGHT: i32 = 15;
/// The height of a pill.
const PILL_HEIGHT: i32 = 20;

/// Returns the CSS classes that give an element the font and the colour of a label style.
pub(super) fn style_classes(style: LabelStyle) -> Classes {
    match style {
        LabelStyle::Value => classes!("label--value"),
        LabelStyle::Caption => classes!("label--caption"),
        LabelStyle::Committed => classes!("label--committed"),
        LabelStyle::Applied => classes!("label--applied"),
        LabelStyle::Leader(hue) => classes!("label--leader", hue_class(hue)),
        LabelStyle::SolidPill(hue) => classes!("label--leader", "is-solid", hue_class(hue)),
        LabelStyle::HollowPill(hue) => classes!("label--leader", "is-hollow", hue_class(hue)),
        LabelStyle::Rejection => classes!("label--rejection"),
        LabelStyle::Total => classes!("label--total"),
        LabelStyle::Correct => classes!("label--correct"),
        LabelStyle::Strong => classes!("label--strong"),
        LabelStyle::Message(style, hue) => {
            classes!("label--message", hue_class(hue), style_class(style))
        }
    }
}

/// Renders a label. Most have no background, which keeps the DOM small.
pub(crate) fn label(label: &LabelVm) -> Html {
    let is_pill = matches!(label.style, LabelStyle::SolidPill(_) | LabelStyle::HollowPill(_));
    let is_message = matches!(label.style, LabelStyle::Message(..));
    let extent = label.extent;
    let (x, anchor) = match label.align {
        Align::Start if !is_pill && !is_message => (extent.x + LABEL_PADDING, None),
        Align::End if !is_pill => (extent.right() - LABEL_PADDING, Some("end")),
        _ => (extent.centre(), Some("middle")),
    };
    let (height, radius) = if is_pill {
        (PILL_HEIGHT, PILL_HEIGHT / 2)
    } else if is_message {
        (MESSAGE_HEIGHT, 2)
    } else if label.has_backdrop && !label.changed && !label.is_inspected {
        (BACKDROP_HEIGHT, 0)
    } else {
        (HIGHLIGHT_HEIGHT, 4)
    };
    html! {
        <g class={classes!("label", style_classes(label.style), label.changed.then_some("is-changed"), label.is_inspected.then_some("is-inspected"))} data-why={attribute(label.watch)}>
            if is_pill || is_message || label.changed || label.is_inspected || label.has_backdrop {
                <rect x={px(extent.x)} y={px(label.y - height / 2)} width={px(extent.width)} height={px(height)} rx={px(radius)} />
            }
            <text x={px(x)} y={px(label.y + SMALL_TEXT_BASELINE)} text-anchor={anchor}>{ &label.text }</text>
        </g>
    }
}
