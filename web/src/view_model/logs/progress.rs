//! A leader's `Progress` for a follower, drawn in the follower's lane as a state chip and as carets
//! for Match and Next. If there are several leaders, only one leader's `Progress` is shown.

use super::columns::Columns;
use super::{CaretLabelVm, Geometry, ProgressCaretsVm, ProgressChipVm, TextAnchor};
use crate::i18n::{Key, args, keys};
use crate::view_model::diagram_context::DiagramContext;
use crate::view_model::labels::progress_state;
use crate::view_model::style::hue;
use cluster::event::LogEvent;
use cluster::view::{NodeView, ProgressView};
use raft_core::ProgressState;

/// Carets that are closer than this cannot both have a centred label.
const MIN_CARET_DISTANCE: i32 = 46;
/// A label centred at or left of this x would overlap the head of the lane.
const MIN_CENTRED_LABEL_X: i32 = 20;
/// The space that a label needs to the right of its caret.
const LABEL_WIDTH: i32 = 44;
/// The distance from the tip of a caret up to a centred label.
const LABEL_ABOVE: i32 = 14;
/// The distance from the tip of a caret up to a label at the right edge of the lane.
const LABEL_ABOVE_AT_EDGE: i32 = 11;
/// The horizontal distance from a caret to a label next to it.
const LABEL_BESIDE: i32 = 9;
/// The space between a label and the right edge of the lane.
const EDGE_MARGIN: i32 = 2;

/// Returns the selected leader, or else the leader with the highest term, and its `Progress` for
/// `node`. Returns `None` if there is no leader, if `node` is that leader, or if the leader has no
/// `Progress` for it.
fn shown_progress<'m>(
    context: &'m DiagramContext,
    node: &NodeView,
) -> Option<(&'m NodeView, &'m ProgressView)> {
    let leaders = context.leaders();
    let selected = leaders
        .iter()
        .find(|leader| context.selected == Some(leader.id));
    let leader = *selected.or(leaders.first())?;
    let progress = DiagramContext::progress_of(leader, node.id).filter(|_| leader.id != node.id)?;
    Some((leader, progress))
}

/// Returns the chip that shows the state of the leader's `Progress` for `node`.
pub(super) fn chip(context: &DiagramContext, node: &NodeView) -> Option<ProgressChipVm> {
    let (leader, progress) = shown_progress(context, node)?;
    let changed = context.log_events().any(|event| {
matches!(event, LogEvent::ProgressChanged { leader: id, before, after, .. }
            if *id == leader.id && after.follower == progress.follower && before.state != after.state)
});
    Some(ProgressChipVm {
        text: progress_state(progress.state),
        hue: hue(leader.term),
        paused: progress.paused,
        highlighted: changed,
        title: progress_text(context, leader, progress),
    })
}

/// Explains why a leader has paused sending to a follower.
fn pause_reason(context: &DiagramContext, progress: &ProgressView) -> String {
    let key = match progress.state {
        ProgressState::Probe => keys::PICTURE_PAUSED_PROBE,
        ProgressState::Replicate if progress.inflights.full => keys::PICTURE_PAUSED_FULL,
        ProgressState::Replicate => keys::PICTURE_PAUSED_REPLICATE,
        ProgressState::Snapshot => keys::PICTURE_PAUSED_SNAPSHOT,
    };
    let (limit, index) = (progress.inflights.limit, progress.pending_snapshot);
    context.fill(key, args![limit, index])
}

/// Describes a `Progress` in full, for tooltips and screen readers.
pub(super) fn progress_text(
    context: &DiagramContext,
    leader: &NodeView,
    progress: &ProgressView,
) -> String {
    let mut text = context.fill(
        keys::PICTURE_BELIEF_TITLE,
        args![
            leader = leader.id,
            follower = progress.follower,
            state = progress_state(progress.state),
            matched = progress.matched,
            next = progress.next
        ],
    );
    if progress.state == ProgressState::Replicate {
        let (count, limit) = (progress.inflights.slots.len(), progress.inflights.limit);
        text.push_str(&context.fill(keys::PICTURE_BELIEF_INFLIGHTS, args![count, limit]));
    }
    if progress.paused {
        let cause = pause_reason(context, progress);
        text.push_str(&context.fill(keys::PICTURE_BELIEF_PAUSED, args![cause]));
    }
    text
}

/// Returns the Match and Next carets above a follower's log. Only the etcd view has them.
pub(super) fn carets(
    context: &DiagramContext,
    node: &NodeView,
    columns: &Columns,
    geometry: &Geometry,
) -> Option<ProgressCaretsVm> {
    let (leader, progress) = shown_progress(context, node).filter(|_| context.is_etcd_view())?;
    let matched = columns.centre(progress.matched);
    let next = columns.centre(progress.next);
    let is_rejection = |event: &LogEvent| matches!(event, LogEvent::RejectHandled { follower, .. } if *follower == node.id);
    let has_labels = geometry.always_labels_carets()
        || context.selected == Some(node.id)
        || context.log_events().any(is_rejection);
    Some(ProgressCaretsVm {
        hue: hue(leader.term),
        y: geometry.caret_y(),
        matched,
        next,
        labels: if has_labels {
            caret_labels(context, geometry, (matched, next))
        } else {
            Vec::new()
        },
        title: progress_text(context, leader, progress),
    })
}

/// Places the labels above the carets if there is room, or else on their outer sides.
fn caret_labels(
    context: &DiagramContext,
    geometry: &Geometry,
    (matched, next): (i32, i32),
) -> Vec<CaretLabelVm> {
    let y = geometry.caret_y();
    let label = |key: Key, x: i32, y: i32, anchor| CaretLabelVm {
        x,
        y,
        anchor,
        text: context.text(key),
    };
    let is_close = next - matched < MIN_CARET_DISTANCE;
    if geometry.always_labels_carets() && !is_close && matched > MIN_CENTRED_LABEL_X {
        return vec![
            label(
                keys::PICTURE_CARET_MATCH,
                matched,
                y - LABEL_ABOVE,
                TextAnchor::Middle,
            ),
            label(
                keys::PICTURE_CARET_NEXT,
                next,
                y - LABEL_ABOVE,
                TextAnchor::Middle,
            ),
        ];
    }
    let is_at_edge = next + LABEL_WIDTH > geometry.width;
    vec![
        label(
            keys::PICTURE_CARET_MATCH,
            matched - LABEL_BESIDE,
            y,
            TextAnchor::End,
        ),
        match (is_at_edge, is_close) {
            (true, true) => label(
                keys::PICTURE_CARET_NEXT,
                geometry.width - EDGE_MARGIN,
                y - LABEL_ABOVE_AT_EDGE,
                TextAnchor::End,
            ),
            (true, false) => label(
                keys::PICTURE_CARET_NEXT,
                next - LABEL_BESIDE,
                y,
                TextAnchor::End,
            ),
            (false, _) => label(
                keys::PICTURE_CARET_NEXT,
                next + LABEL_BESIDE,
                y,
                TextAnchor::Start,
            ),
        },
    ]
}
