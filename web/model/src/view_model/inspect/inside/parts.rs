//! The boxes of the drawing, and how far the loop has got with each.

use super::contents::Content;
use super::node::Node;
use cluster::view::HostStage;

/// A box.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// `Term` and `Vote`.
    Vote,
    /// A leader's `Match` values, or a candidate's votes.
    Tracker,
    /// `committed` and `applied`.
    Indexes,
    Unstable,
    Msgs,
    MsgsAfterAppend,
    /// The committed entries that no Ready has had yet.
    ToApply,
    /// The confirmed reads that no Ready has had yet.
    ConfirmedReads,
    StepsOnAdvance,
    SoftState,
    Snapshot,
    HardState,
    Entries,
    /// The messages for other nodes.
    Messages,
    /// The Ready's `MsgStorageAppend`, with the responses that wait in it.
    StorageAppend,
    ReadStates,
    CommittedEntries,
    Wal,
    SnapshotFile,
    Storage,
    Transport,
    StateMachine,
    Advance,
    AppendThread,
    ApplyThread,
    /// The data that waits for the apply thread of etcd's server.
    Applyc,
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

/// Returns the boxes that a node has now, column by column. A box that an ordinary write does not
/// need is there only with some content.
pub(super) fn of(node: &Node) -> Vec<Part> {
    use Part::*;
    let mut parts = Vec::new();
    if node.view.up {
        parts.extend([Vote, Tracker, Indexes, Unstable, Msgs, MsgsAfterAppend, ToApply]);
        parts.extend(node.has_reads.then_some(ConfirmedReads));
    }
    if let Some(ready) = &node.ready {
        parts.extend([
            SoftState,
            Snapshot,
            HardState,
            Entries,
            Messages,
            StorageAppend,
            ReadStates,
        ]);
        // raft holds back committed entries while a snapshot is unstable.
        parts.extend(ready.snapshot.is_none().then_some(CommittedEntries));
    }
    parts.extend([SnapshotFile, Wal]);
    if node.view.up {
        parts.extend([Storage, Transport, StateMachine]);
        parts.extend(if node.is_async() {
            [AppendThread, ApplyThread]
        } else {
            [Advance, StepsOnAdvance]
        });
        parts.extend(node.is_server().then_some(Applyc));
    }
    let is_optional = |part| {
        matches!(part, Tracker | SoftState | Snapshot | StorageAppend | ReadStates | SnapshotFile)
    };
    let is_used =
        |part: Part| node.content(part) != Content::Empty || !part.planned_stages(node).is_empty();
    parts.retain(|part| !is_optional(*part) || is_used(*part));
    parts
}

impl Part {
    /// Returns the stages that write to the box.
    pub(super) fn stages(self, node: &Node) -> &'static [HostStage] {
        use HostStage::*;
        match self {
            Part::SnapshotFile => &[SnapSave, SnapTake],
            Part::Wal => &[SnapMark, WalSave, WalSync, SnapRecord],
            Part::Storage => &[SnapInstall, StorageAppend, Compact],
            Part::Transport => &[Send],
            Part::StateMachine if node.is_server() => &[Apply],
            Part::StateMachine => &[SnapInstall, Apply],
            Part::Advance => &[Advance],
            _ => &[],
        }
    }

    /// Returns the box's stages that the current work needs, each with whether it has run.
    pub(super) fn planned_stages(self, node: &Node) -> Vec<(HostStage, bool)> {
        // An asynchronous Ready can have messages only for the storage threads.
        if self == Part::Transport && node.content(Part::Messages) == Content::Empty {
            return Vec::new();
        }
        let stages = node.jobs().flat_map(|job| {
            job.stages.iter().enumerate().map(move |(at, stage)| (*stage, at < job.done))
        });
        stages.filter(|(stage, _)| self.stages(node).contains(stage)).collect()
    }

    pub(super) fn status(self, node: &Node) -> Status {
        let planned = self.planned_stages(node);
        if planned.is_empty() {
            // A storage thread plans its stages only when it gets the work.
            let has_own_thread = node.is_async() || node.is_server() && self == Part::StateMachine;
            let is_all_planned = node.ready.is_some() && !has_own_thread;
            let is_stage = !self.stages(node).is_empty();
            // A read needs no stage, but it does need the state machine.
            let is_read =
                self == Part::StateMachine && node.content(Part::ReadStates) != Content::Empty;
            return if is_stage && is_all_planned && !is_read {
                Status::NotNeeded
            } else {
                Status::Plain
            };
        }
        let mut next_stages = node.jobs().filter_map(|job| job.stages.get(job.done));
        let needs_disk =
            next_stages.any(|next| next.uses_disk() && self.stages(node).contains(next));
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
        let mut order = match node.ready.as_ref().and_then(|ready| ready.snapshot) {
            Some(_) => vec![SnapshotFile, Wal, Storage, StateMachine, Transport, Advance],
            None => vec![Wal, Storage, Transport, StateMachine, Advance],
        };
        if node.sends_first() {
            order.retain(|part| *part != Transport);
            order.insert(0, Transport);
        }
        if node.is_server() {
            order.retain(|part| *part != StateMachine);
            order.insert(0, Applyc);
        }
        Some(order.iter().position(|part| *part == self)? + 1)
    }

    /// Returns the path of the box's row in the Node tab. The row of a stage can crash the node.
    pub(super) fn field(self, node: &Node) -> &'static str {
        match self {
            Part::Vote => "raft.Term",
            Part::Tracker if node.view.progress.is_empty() => "trk.Votes",
            Part::Tracker => "trk.Progress",
            Part::Indexes => "raftLog.committed",
            Part::Unstable => "raftLog.unstable",
            Part::Msgs => "raft.msgs",
            Part::MsgsAfterAppend => "raft.msgsAfterAppend",
            Part::ToApply => "raftLog.applying",
            Part::ConfirmedReads => "raft.readStates",
            Part::StepsOnAdvance => "host.stepsOnAdvance",
            Part::HardState => "Ready.HardState",
            Part::SoftState => "Ready.SoftState",
            Part::Snapshot => "Ready.Snapshot",
            Part::ReadStates => "Ready.ReadStates",
            Part::Entries => "Ready.Entries",
            Part::Messages | Part::StorageAppend => "Ready.Messages",
            Part::CommittedEntries => "Ready.CommittedEntries",
            Part::Wal if !node.view.up => "WAL",
            Part::Wal if node.is_async() => "host.appendThread.WalSave",
            Part::Wal => "host.WalSave",
            Part::SnapshotFile => "WAL.snapshots",
            Part::Storage if node.is_async() => "host.appendThread.StorageAppend",
            Part::Storage => "host.StorageAppend",
            Part::Transport => "host.Send",
            Part::StateMachine if node.is_async() || node.is_server() => "host.applyThread.Apply",
            Part::StateMachine => "host.Apply",
            Part::Advance => "host.Advance",
            Part::AppendThread => "host.appendThread",
            Part::ApplyThread | Part::Applyc => "host.applyThread",
        }
    }
}
