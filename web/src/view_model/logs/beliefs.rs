//! A leader's Progress of a follower next to the follower's log: its state, and the carets of Match and Next. With several leaders, only
//! one is shown.

use super::columns::Columns;
use super::{BeliefVm, ChipVm, Frame, LabelVm};
use crate::i18n::args;
use crate::view_model::mark::hue;
use crate::view_model::moment::Moment;
use crate::view_model::words::progress_state;
use cluster::event::LogEvent;
use cluster::view::{NodeView, ProgressView};
use raft_core::ProgressState;

/// The shown leader and its Progress of a node: the selected leader, or else the latest.
fn shown_progress<'m>(
    moment: &'m Moment,
    node: &NodeView,
) -> Option<(&'m NodeView, &'m ProgressView)> {
    let leaders = moment.leaders();
    let selected = leaders
        .iter()
        .find(|leader| moment.selected == Some(leader.id));
    let leader = *selected.or(leaders.first())?;
    let belief = Moment::belief(leader, node.id).filter(|_| leader.id != node.id)?;
    Some((leader, belief))
}

pub(super) fn chip(moment: &Moment, node: &NodeView) -> Option<ChipVm> {
    let (leader, progress) = shown_progress(moment, node)?;
    let changed = moment.log_events().any(|event| {
matches!(event, LogEvent::ProgressChanged { leader: id, before, after, .. }
            if *id == leader.id && after.follower == progress.follower && before.state != after.state)
});
    Some(ChipVm {
        text: progress_state(progress.state),
        hue: hue(leader.term),
        paused: progress.paused,
        lit: changed,
        title: progress_text(moment, leader, progress),
    })
}

/// Why a leader has paused sending to a follower.
fn cause(moment: &Moment, progress: &ProgressView) -> String {
    let key = match progress.state {
        ProgressState::Probe => "picture.paused.probe",
        ProgressState::Replicate if progress.inflights.full => "picture.paused.full",
        ProgressState::Replicate => "picture.paused.replicate",
        ProgressState::Snapshot => "picture.paused.snapshot",
    };
    let (limit, index) = (progress.inflights.limit, progress.pending_snapshot);
    moment.fill(key, args![limit, index])
}

pub(super) fn progress_text(moment: &Moment, leader: &NodeView, progress: &ProgressView) -> String {
    let mut text = moment.fill(
        "picture.belief.title",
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
        text.push_str(&moment.fill("picture.belief.inflights", args![count, limit]));
    }
    if progress.paused {
        let cause = cause(moment, progress);
        text.push_str(&moment.fill("picture.belief.paused", args![cause]));
    }
    text
}

/// The carets above a log.
pub(super) fn belief(
    moment: &Moment,
    node: &NodeView,
    columns: &Columns,
    frame: &Frame,
) -> Option<BeliefVm> {
    let (leader, progress) = shown_progress(moment, node).filter(|_| moment.is_deep())?;
    let matched = columns.centre(progress.matched);
    let next = columns.centre(progress.next);
    let is_rejection = |event: &LogEvent| matches!(event, LogEvent::RejectHandled { follower, .. } if *follower == node.id);
    let has_labels = frame.labels_carets()
        || moment.selected == Some(node.id)
        || moment.log_events().any(is_rejection);
    Some(BeliefVm {
        hue: hue(leader.term),
        y: frame.caret_line(),
        matched,
        next,
        labels: match has_labels {
            true => labels(moment, frame, (matched, next)),
            false => Vec::new(),
        },
        title: progress_text(moment, leader, progress),
    })
}

/// The labels of the carets: above them if lanes are high, else next to them on the outside.
fn labels(moment: &Moment, frame: &Frame, (matched, next): (i32, i32)) -> Vec<LabelVm> {
    let y = frame.caret_line();
    let label = |key: &str, x: i32, y: i32, anchor| LabelVm {
        x,
        y,
        anchor,
        text: moment.text(key),
    };
    let is_close = next - matched < 46;
    if frame.labels_carets() && !is_close && matched > 20 {
        return vec![
            label("picture.caret.match", matched, y - 14, "middle"),
            label("picture.caret.next", next, y - 14, "middle"),
        ];
    }
    let is_at_edge = next + 44 > frame.width;
    vec![
        label("picture.caret.match", matched - 9, y, "end"),
        match (is_at_edge, is_close) {
            (true, true) => label("picture.caret.next", frame.width - 2, y - 11, "end"),
            (true, false) => label("picture.caret.next", next - 9, y, "end"),
            (false, _) => label("picture.caret.next", next + 9, y, "start"),
        },
    ]
}
