//! The actions that appear beside the marker of the selected message.
use super::actions;
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::view_model::labels;
use crate::view_model::toolbar::node::ActionVm;
use cluster::view::MessageView;
use diagram::{DiagramVm, Role};
use std::ops::Range;

/// The number of actions beside the marker. The others are only in the Network tab.
const ACTION_COUNT: usize = 3;
/// The height of the buttons with their margin, in CSS pixels.
pub(super) const HEIGHT: i32 = 40;
/// An upper bound for the width of the buttons, in CSS pixels.
const MAX_WIDTH: i32 = 320;
/// The largest radius of a node's disc with its ring, in the diagram's units.
const DISC_REACH: i32 = 20;

#[derive(Clone, Debug, PartialEq)]
pub struct MarkerActionsVm {
    /// The accessible name of the group.
    pub label: String,
    /// The distances from the left and from the top of the logs, in CSS pixels.
    pub left: i32,
    pub top: i32,
    pub actions: Vec<ActionVm>,
}

/// Builds the actions. Returns `None` during playback, or if no selected message has a marker.
pub fn marker_actions(store: &Store, logs: &DiagramVm) -> Option<MarkerActionsVm> {
    let (scene, id) = (store.scene(), store.selection.message?);
    if !scene.accepts_input || store.playback.is_playing() {
        return None;
    }
    let message = scene.lab().messages().into_iter().find(|it| it.id.0 == id)?;
    let marker = logs.messages.messages.iter().find(|it| it.id == id)?.area();
    let pixels = |length: i32| logs.scale.to_hundredths_of_pixel(length) / 100;
    let in_pixels = |span: Range<i32>| pixels(span.start)..pixels(span.end);
    // Within the gutter, the buttons would cover other markers.
    let left = pixels(logs.messages.area.right().max(marker.right()) + 4);
    let kept = Vec::from_iter(spans_to_keep(logs, &message).map(in_pixels));
    let texts = Vec::from_iter(spans_of_texts(logs, left + MAX_WIDTH).map(in_pixels));
    let beside = pixels(marker.centre().y) - HEIGHT / 2;
    let top = nearest_free_top(beside, &kept, &texts, pixels(logs.overlay.height));
    let mut actions = actions(scene, &store.selection, &message);
    actions.truncate(ACTION_COUNT);
    let label = labels::message_label(scene.locale, scene.depth, &message);
    Some(MarkerActionsVm {
        label: scene.fill(keys::MESSAGES_ACTIONS, args![label]),
        left,
        top: pixels(logs.ruler.height) + top,
        actions,
    })
}

/// Returns the vertical spans that have to stay in view: the discs of the message's two nodes, and
/// its label, which shows the result of an action.
fn spans_to_keep(logs: &DiagramVm, message: &MessageView) -> impl Iterator<Item = Range<i32>> {
    let lanes = logs.lanes.iter().filter(|it| [message.from, message.to].contains(&it.head.node));
    let discs = lanes.map(|it| it.top + it.head.disc.y).map(|y| y - DISC_REACH..y + DISC_REACH);
    let labels = logs.overlay.groups.iter().filter(|it| it.role == Role::MessageLabel);
    discs.chain(labels.flat_map(|it| it.texts()).map(|it| it.area.y - 2..it.area.bottom() + 2))
}

/// Returns the vertical spans of the lanes' texts that start before `right`, which is in pixels.
fn spans_of_texts(logs: &DiagramVm, right: i32) -> impl Iterator<Item = Range<i32>> {
    logs.lanes.iter().flat_map(move |lane| {
        let areas = lane.drawing.groups.iter().flat_map(|it| it.texts()).map(|it| it.area);
        let near = areas.filter(move |it| logs.scale.to_hundredths_of_pixel(it.x) / 100 < right);
        near.map(|it| lane.top + it.y..lane.top + it.bottom())
    })
}

/// Returns the buttons' vertical position. It covers as few of the `kept` spans as possible, then
/// avoids the `texts` if it can, and then is as near to `wanted` as possible.
fn nearest_free_top(
    wanted: i32,
    kept: &[Range<i32>],
    texts: &[Range<i32>],
    pane_height: i32,
) -> i32 {
    let adjacent = kept.iter().flat_map(|span| [span.end, span.start - HEIGHT]);
    let tops = adjacent.chain([wanted]).map(|top| top.min(pane_height - HEIGHT).max(0));
    let covered = |spans: &[Range<i32>], top: i32| {
        spans.iter().filter(|it| top < it.end && it.start < top + HEIGHT).count()
    };
    let cost = |&top: &i32| (covered(kept, top), covered(texts, top) > 0, (top - wanted).abs());
    tops.min_by_key(cost).unwrap_or(wanted)
}
