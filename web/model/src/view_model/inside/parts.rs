//! The boxes of the drawing, and how far the loop has got with each.

use super::contents::Node;
use cluster::rule::Rule;
use cluster::view::HostStage;

/// A box.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// `committed` and `applied`.
    Indexes,
    Unstable,
    Msgs,
    MsgsAfterAppend,
    /// The committed entries that no Ready has had yet.
    ToApply,
    StepsOnAdvance,
    HardState,
    Entries,
    Messages,
    CommittedEntries,
    Wal,
    SnapshotFile,
    Storage,
    Transport,
    StateMachine,
    Advance,
    AppendThread,
    ApplyThread,
}

/// The progress of a box's stages in the current Ready, or in the job of a storage thread.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The box has no stages, there is no work, or a stage is still to come.
    Plain,
    Done,
    NotNeeded,
    Stalled,
}

/// Returns the boxes that a node has now, column by column.
pub(super) fn of(node: &Node) -> Vec<Part> {
    use Part::*;
    if !node.view.up {
        return vec![Wal, SnapshotFile];
    }
    let mut parts = vec![Indexes, Unstable, Msgs, MsgsAfterAppend, ToApply];
    if node.taken_ready().is_some() {
        parts.extend([HardState, Entries, Messages, CommittedEntries]);
    }
    parts.extend([Wal, Storage, Transport, StateMachine]);
    parts.extend(if node.is_async() {
        [AppendThread, ApplyThread]
    } else {
        [Advance, StepsOnAdvance]
    });
    parts
}

impl Part {
    pub(super) fn stages(self) -> &'static [HostStage] {
        use HostStage::*;
        match self {
            Part::Wal => &[SnapSave, SnapMark, WalSave, WalSync],
            Part::Storage => &[SnapInstall, StorageAppend],
            Part::Transport => &[Send],
            Part::StateMachine => &[Apply, SnapTake, SnapRecord, Compact],
            Part::Advance => &[Advance],
            _ => &[],
        }
    }

    /// Returns the box's stages that the current work needs, each with whether it has run.
    pub(super) fn planned_stages(self, node: &Node) -> Vec<(HostStage, bool)> {
        let stages = node.jobs().flat_map(|(stages, done)| {
            stages.iter().enumerate().map(move |(at, stage)| (*stage, at < done))
        });
        stages.filter(|(stage, _)| self.stages().contains(stage)).collect()
    }

    pub(super) fn status(self, node: &Node) -> Status {
        let planned = self.planned_stages(node);
        if planned.is_empty() {
            // A storage thread plans its stages only when it gets the work.
            let is_all_planned = node.taken_ready().is_some() && !node.is_async();
            let is_stage = !self.stages().is_empty();
            return if is_stage && is_all_planned { Status::NotNeeded } else { Status::Plain };
        }
        let mut next_stages = node.jobs().filter_map(|(stages, done)| stages.get(done));
        let needs_disk = next_stages.any(|next| next.uses_disk() && self.stages().contains(next));
        if needs_disk && node.view.host.disk_stalled {
            Status::Stalled
        } else if planned.iter().all(|(_, is_done)| *is_done) {
            Status::Done
        } else {
            Status::Plain
        }
    }

    /// Returns the place of a stage in the loop. Storage threads run in no fixed order.
    pub(super) fn number(self, node: &Node) -> Option<usize> {
        use Part::*;
        if node.is_async() || !node.view.up {
            return None;
        }
        let order = if node.lab.rules().holds(Rule::PersistBeforeSend) {
            [Wal, Storage, Transport, StateMachine, Advance]
        } else {
            [Transport, Wal, Storage, StateMachine, Advance]
        };
        Some(order.iter().position(|part| *part == self)? + 1)
    }

    /// Returns the path of the box's row in the Node tab. The row of a stage can crash the node.
    pub(super) fn field(self, node: &Node) -> &'static str {
        match self {
            Part::Indexes => "raftLog.committed",
            Part::Unstable => "raftLog.unstable",
            Part::Msgs => "raft.msgs",
            Part::MsgsAfterAppend => "raft.msgsAfterAppend",
            Part::ToApply => "raftLog.applying",
            Part::StepsOnAdvance => "host.stepsOnAdvance",
            Part::HardState => "Ready.HardState",
            Part::Entries if node.content(self).has_snapshot() => "Ready.Snapshot",
            Part::Entries => "Ready.Entries",
            Part::Messages => "Ready.Messages",
            Part::CommittedEntries => "Ready.CommittedEntries",
            Part::Wal if !node.view.up => "WAL",
            Part::Wal if node.is_async() => "host.appendThread.WalSave",
            Part::Wal => "host.WalSave",
            Part::SnapshotFile => "WAL.snapshots",
            Part::Storage if node.is_async() => "host.appendThread.StorageAppend",
            Part::Storage => "host.StorageAppend",
            Part::Transport => "host.Send",
            Part::StateMachine if node.is_async() => "host.applyThread.Apply",
            Part::StateMachine => "host.Apply",
            Part::Advance => "host.Advance",
            Part::AppendThread => "host.appendThread",
            Part::ApplyThread => "host.applyThread",
        }
    }
}
