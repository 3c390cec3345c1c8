//! Chooses the contents and the highlights of a whole step, or of a part of it.

use super::arrows::{self, Arrow, Movement};
use super::contents::Content;
use super::node::Node;
use super::replay::Replay;
use super::{Part, parts};
use causes::calls::{Channel, Interval};
use causes::function;
use cluster::view::{HostStage, NodeView};

/// What the drawing shows, without its words.
pub(super) struct Shown<'a> {
    pub node: &'a Node<'a>,
    /// The state whose role is named.
    pub role: &'a NodeView,
    pub boxes: Vec<ShownBox>,
    pub moved: Movement,
}

pub(super) struct ShownBox {
    pub part: Part,
    pub content: Content,
    /// The content before the shown calls.
    pub earlier: Content,
    pub has_changed: bool,
}

impl<'a> Shown<'a> {
    /// Shows a state without any highlight.
    pub(super) fn at_rest(node: &'a Node<'a>) -> Self {
        let plain = |part| ShownBox {
            part,
            content: node.content(part),
            earlier: Content::Empty,
            has_changed: false,
        };
        Shown {
            node,
            role: &node.view,
            boxes: parts::of(node).into_iter().map(plain).collect(),
            moved: Movement::default(),
        }
    }

    /// Shows the end of `interval`, or of the whole step, and highlights what has happened in it.
    pub(super) fn of(replay: &Replay<'a>, interval: Option<&Interval>) -> Self {
        let Replay { calls, before, after } = *replay;
        let node = interval.map_or(after, |it| replay.node_at(&it.end));
        let is_written = |part| interval.is_none_or(|it| replay.is_written_in(part, it));
        let shown_box = |part| {
            let (earlier, content) = match interval {
                Some(it) => (replay.content_at(part, &it.start), replay.content_at(part, &it.end)),
                None => (before.content(part), after.content(part)),
            };
            let has_changed = is_written(part) && has_changed(part, after, &earlier, &content);
            ShownBox { part, content, earlier, has_changed }
        };
        let mut flows = arrows::flows_of_step(before, after);
        flows.retain(|arrow| interval.is_none_or(|it| is_used_in(replay, *arrow, it)));
        let is_shown = |at| interval.is_none_or(|it| it.end.is_running(at) || it.contains(at, 0));
        let own = (0..calls.len()).filter(|at| calls[*at].node == node.view.id && is_shown(*at));
        Shown {
            node,
            role: &interval.map_or(after, |it| replay.role_at(&it.end)).view,
            boxes: parts::of(node).into_iter().map(shown_box).collect(),
            moved: Movement {
                channels: own.filter_map(|at| Channel::of(&calls[at])).collect(),
                flows,
            },
        }
    }
}

fn has_changed(part: Part, after: &Node, old: &Content, new: &Content) -> bool {
    let has_run = after.completed.iter().any(|stage| part.stages(after).contains(stage));
    // An fsync can find everything fsynced, and a compaction can have to wait for Advance.
    let can_be_idle = matches!(after.completed[..], [HostStage::WalSync | HostStage::Compact]);
    match part {
        Part::Wal | Part::Storage if has_run && can_be_idle => old != new,
        // What these show of the disk and the loop also changes when a Ready ends.
        Part::SnapshotFile | Part::Wal | Part::Advance => has_run,
        // The entries leave at Advance, and no other box shows that.
        Part::Unstable | Part::StepsOnAdvance => old != new,
        // The content of an emptied queue is highlighted where it has arrived.
        _ => *new != Content::Empty && (has_run || old != new),
    }
}

/// Returns whether something moves along an arrow within an interval.
fn is_used_in(replay: &Replay, arrow: Arrow, interval: &Interval) -> bool {
    let is_called = |name| replay.calls.named(name).any(|at| interval.contains(at, 0));
    match arrow {
        // A restart reads the disk in one call, and fills Storage in a later one.
        Arrow::Flow(Part::SnapshotFile, Part::Storage) => {
            is_called(function::loadSnapshot) || is_called(function::raftStorage::ApplySnapshot)
        }
        Arrow::ReplayWal => {
            is_called(function::wal::ReadAll) || is_called(function::raftStorage::SetHardState)
        }
        Arrow::Flow(Part::ReadStates, _) => replay.is_written_in(Part::ReadStates, interval),
        Arrow::Flow(_, part) | Arrow::Job(part) | Arrow::Response(part) => {
            replay.is_written_in(part, interval)
        }
        _ => false,
    }
}
