//! What a step moves between the rows of an opened lane.
use super::{Row, STORAGE, State, UNSTABLE};
use crate::content::labels;
use crate::context::Context;
use crate::demand::index_set::Span;
use cluster::event::{Event, MachineEvent, NodeEvent};
use cluster::view::{HostStage, NodeView};
use i18n::{Key, args, keys};
use raft_core::Index;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MoveKind {
    /// To the WAL, but not yet safe from a crash.
    Write,
    Fsync,
    /// Into `Storage`.
    Copy,
}

pub(crate) struct Move {
    pub kind: MoveKind,
    /// `None` if that row no longer has the entries, because a new leader has replaced them.
    pub from: Option<usize>,
    pub to: usize,
    /// The indexes of the entries. It is empty for a snapshot.
    pub span: Span,
    /// Longest first.
    pub wordings: Vec<String>,
}

/// The entries or the snapshot that a step has handled.
#[derive(Clone, Copy)]
enum Load {
    Entries(Span),
    Snapshot(Index),
}

impl Move {
    /// Returns the last move that the step has made between the rows of a node.
    pub(super) fn of_step(context: &Context, node: &NodeView, rows: &[Row]) -> Option<Self> {
        let wal = rows.len() - 1;
        let of_event = |event: &Event| {
            let (kind, key, load) = action(event, node, rows[STORAGE].span)?;
            let from = if key == keys::PICTURE_MOVE_REPLAY { wal } else { UNSTABLE };
            Some((kind, key, load, from))
        };
        let (kind, key, load, from) = context.run.events.iter().rev().find_map(of_event)?;
        let to = if kind == MoveKind::Copy { STORAGE } else { wal };
        let (span, what, has_source) = match load {
            Load::Entries((first, last)) => {
                let is_current = rows[to].tail.last().is_some_and(|it| it.1 == State::Current);
                let is_in_source = (rows[from].span.0..=rows[from].span.1).contains(&last);
                let what = labels::entries(context.locale, first, last);
                ((first, last), what, is_current && is_in_source)
            }
            Load::Snapshot(index) => {
                let what = context.fill(keys::PICTURE_MOVE_SNAPSHOT, args![index]);
                let source = rows[from].snapshot.as_ref();
                ((index + 1, index), what, source.is_some_and(|it| it.index == index))
            }
        };
        let wording = |what: &str| context.fill(key, args![what]).trim_end().to_owned();
        // The arrow points at the end of its row.
        (node.up && rows[to].span.1 == span.1).then(|| Move {
            kind,
            from: has_source.then_some(from),
            to,
            span,
            wordings: vec![wording(&what), wording("")],
        })
    }

    /// Returns whether the entry at `index` in a row is at one end of the move.
    pub(crate) fn has(&self, row: usize, index: Index) -> bool {
        let is_at_end = row == self.to || Some(row) == self.from;
        is_at_end && (self.span.0..=self.span.1).contains(&index)
    }
}

/// Returns the kind, the text and the load of the move that an event reports for a node. `stored`
/// is the range of its `Storage`, which a restart has just filled.
fn action(event: &Event, node: &NodeView, stored: Span) -> Option<(MoveKind, Key, Load)> {
    match event {
        Event::Node(NodeEvent::StageDone { node: id, stage, work }) if *id == node.id => {
            let (kind, key) = match stage {
                HostStage::WalSave => (MoveKind::Write, keys::PICTURE_MOVE_WRITE),
                HostStage::WalSync | HostStage::SnapMark => {
                    (MoveKind::Fsync, keys::PICTURE_MOVE_FSYNC)
                }
                HostStage::StorageAppend => (MoveKind::Copy, keys::PICTURE_MOVE_APPEND),
                HostStage::SnapInstall => (MoveKind::Copy, keys::PICTURE_MOVE_INSTALL),
                _ => return None,
            };
            let load = work.entries.map(Load::Entries).or(work.snapshot.map(Load::Snapshot))?;
            Some((kind, key, load))
        }
        Event::Machine(MachineEvent::Restarted { node: id, .. })
            if *id == node.id && stored.0 <= stored.1 =>
        {
            Some((MoveKind::Copy, keys::PICTURE_MOVE_REPLAY, Load::Entries(stored)))
        }
        _ => None,
    }
}
