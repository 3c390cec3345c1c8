//! The oracle of the arrows and the highlights. It compares the node before and after a step, and
//! does not know which stage writes to which box.

use super::*;
use cluster::Cluster;
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::view::{HostStage, MessageView, NodeView, WalRecordView};
use raft_core::{Message, MessageType, Storage as _, is_local_msg_target};

/// One step, as one node has experienced it.
pub(super) struct Step<'a> {
    pub id: NodeId,
    pub before: &'a Cluster,
    pub after: &'a Cluster,
    pub events: &'a [Event],
}

impl Step<'_> {
    fn views(&self) -> [NodeView; 2] {
        [self.before, self.after].map(|it| it.nodes().swap_remove(self.id as usize - 1))
    }

    fn stage(&self) -> Option<HostStage> {
        self.events.iter().find_map(|event| match *event {
            Event::Node(NodeEvent::StageDone { node, stage, .. }) if node == self.id => Some(stage),
            _ => None,
        })
    }

    fn sent(&self) -> impl Iterator<Item = &MessageView> {
        self.events.iter().filter_map(|event| match event {
            Event::Network(NetworkEvent::Sent { message }) if message.from == self.id => {
                Some(message)
            }
            _ => None,
        })
    }

    /// Returns the simulator's data behind a box, or `None` if the box has none of its own.
    fn data(&self, part: Part, cluster: &Cluster, view: &NodeView) -> Option<String> {
        let raft = cluster.raft(self.id)?;
        let (log, storage) = (raft.log(), raft.log().storage());
        let (first, last) = (storage.first_index().unwrap(), storage.last_index().unwrap());
        Some(match part {
            Part::Vote => format!("{:?}", (raft.term(), raft.vote())),
            Part::Indexes => format!("{:?}", (log.committed(), log.applied())),
            Part::Unstable => {
                let snapshot = log.unstable().snapshot().map(|it| it.metadata.index);
                format!("{:?}", (log.unstable().entries(), snapshot))
            }
            Part::Msgs => format!("{:?}", raft.outgoing()),
            Part::MsgsAfterAppend => format!("{:?}", raft.msgs_after_append()),
            Part::ConfirmedReads => format!("{:?}", raft.read_states()),
            Part::Wal => format!("{:?}", view.host.wal_records),
            Part::SnapshotFile => format!("{:?}", view.host.snapshots.last().map(|it| it.index)),
            Part::Storage => {
                let snapshot = cluster.internals(self.id)?.storage.snapshot.index;
                format!("{:?}", (first, last, storage.term(last), snapshot))
            }
            Part::StateMachine => view.log.machine.to_string(),
            _ => return None,
        })
    }

    fn has_changed(&self, part: Part) -> Option<bool> {
        if part == Part::Transport {
            return Some(self.sent().next().is_some());
        }
        // A new file can take the place of one with the same index, which a restart has ignored.
        let is_taken = |it: &Event| matches!(it, Event::Log(LogEvent::SnapshotTaken { node, .. }) if *node == self.id);
        let writes_file =
            self.events.iter().any(is_taken) || self.stage() == Some(HostStage::SnapSave);
        if part == Part::SnapshotFile && writes_file {
            return Some(true);
        }
        let [old, new] = self.views();
        Some(self.data(part, self.before, &old)? != self.data(part, self.after, &new)?)
    }

    /// Returns the ways into a Ready, from what has left raft's queues.
    fn ways_into_ready(&self) -> Option<Vec<(Part, Part)>> {
        use Part::*;
        let (old, new) = (self.before.raft(self.id)?, self.after.raft(self.id)?);
        let (unstable, is_async) = (old.log().unstable(), self.after.config().async_writes);
        let is_for_peer = |it: &Message| it.to != self.id;
        let is_server = self.after.config().host == cluster::HostKind::EtcdServer;
        let has_snapshot = unstable.snapshot().is_some() && !unstable.snapshot_in_progress();
        let ways = [
            (Unstable, Entries, unstable.offset_in_progress() <= old.log().last_index()),
            (Unstable, Snapshot, has_snapshot),
            (Msgs, Messages, !old.outgoing().is_empty()),
            (
                MsgsAfterAppend,
                Messages,
                !is_async && old.msgs_after_append().iter().any(is_for_peer),
            ),
            (MsgsAfterAppend, StorageAppend, is_async && !old.msgs_after_append().is_empty()),
            (ToApply, CommittedEntries, new.log().applying() > old.log().applying()),
            (CommittedEntries, Applyc, is_server && new.log().applying() > old.log().applying()),
            (Snapshot, Applyc, is_server && has_snapshot),
            (ConfirmedReads, ReadStates, !old.read_states().is_empty()),
            (ReadStates, StateMachine, !old.read_states().is_empty()),
        ];
        Some(ways.into_iter().filter(|way| way.2).map(|(from, to, _)| (from, to)).collect())
    }

    /// Returns whether the step can have moved something from one box to another.
    fn has_moved(&self, from: Part, to: Part) -> bool {
        use Part::*;
        let [old, new] = self.views();
        let mut unsynced = new.host.wal_records.iter().filter(|(_, is_synced)| !is_synced);
        let is_response = |it: &MessageView| {
            use MessageType::{MsgAppResp, MsgPreVoteResp, MsgVote, MsgVoteResp};
            matches!(it.kind, MsgAppResp | MsgVote | MsgVoteResp | MsgPreVoteResp)
        };
        let is_installed = old.log.machine < new.log.machine && old.log.machine < new.log.first;
        match (from, to) {
            (Entries, Wal) => unsynced.any(|it| matches!(it.0, WalRecordView::Entry { .. })),
            (HardState, Wal) => unsynced.any(|it| matches!(it.0, WalRecordView::HardState { .. })),
            (SnapshotFile, Wal) => {
                matches!(new.host.wal_records.last(), Some((WalRecordView::Snapshot { .. }, _)))
            }
            (Snapshot, StateMachine) => is_installed,
            (Snapshot, Storage) => self.stage() == Some(HostStage::SnapInstall),
            (Messages, Transport) => {
                let mut taken = self.before.taken_messages(self.id);
                taken.any(|it| !is_local_msg_target(it.to))
            }
            // Only what has waited for the disk comes from the append thread.
            (AppendThread, Transport) => self.sent().all(is_response),
            (AppendThread, Wal | SnapshotFile | Storage | StateMachine)
            | (Snapshot | StateMachine, SnapshotFile)
            | (Entries, Storage)
            | (CommittedEntries | ApplyThread | Applyc, StateMachine) => true,
            _ => false,
        }
    }

    fn is_restart(&self) -> bool {
        self.before.raft(self.id).is_none() && self.after.raft(self.id).is_some()
    }

    pub(super) fn check_highlights(&self, vm: &InsideVm) -> Result<(), String> {
        for shown in &vm.boxes {
            let is_empty = shown.line.cells.is_empty() && shown.line.text == "–";
            let expected = match shown.part {
                Part::Wal | Part::SnapshotFile if self.is_restart() => Some(false),
                _ if self.is_restart() => None,
                // What leaves a queue is highlighted where it arrives.
                Part::Msgs | Part::MsgsAfterAppend | Part::ConfirmedReads if is_empty => {
                    Some(false)
                }
                part => self.has_changed(part),
            };
            if expected.is_some_and(|it| it != shown.has_changed) {
                return Err(format!("the highlight of {shown:?}"));
            }
        }
        Ok(())
    }

    pub(super) fn check_arrows(&self, vm: &InsideVm) -> Result<(), String> {
        use Part::*;
        let require =
            |holds, rule| if holds { Ok(()) } else { Err(format!("{rule}: {:?}", vm.arrows)) };
        let drawn = |part| vm.boxes.iter().find(|it| it.part == part);
        let mut bold = Vec::new();
        for arrow in &vm.arrows {
            if let Arrow::Flow(from, to) = arrow.arrow {
                require(drawn(from).is_some() && drawn(to).is_some(), "an arrow has both ends")?;
                bold.extend(arrow.is_bold.then_some((from, to)));
            }
        }
        let is_bold = |arrow| vm.arrows.iter().any(|it| it.arrow == arrow && it.is_bold);
        let takes_ready = self.stage() == Some(HostStage::TakeReady);
        require(is_bold(Arrow::ReplayWal) == self.is_restart(), "a restart replays the WAL")?;
        require(is_bold(Arrow::Readyc) == takes_ready, "a Ready comes through readyc")?;
        let advances = self.stage() == Some(HostStage::Advance);
        require(is_bold(Arrow::Advancec) == advances, "Advance goes through advancec")?;

        let [old, new] = self.views();
        if self.is_restart() {
            let has_file = self.before.replay(self.id).is_some_and(|it| it.snapshot.index > 0);
            let restored = [(SnapshotFile, Storage), (SnapshotFile, StateMachine)];
            return require(
                bold == restored[..if has_file { 2 } else { 0 }],
                "a restored snapshot",
            );
        }
        if takes_ready && let Some(mut ways) = self.ways_into_ready() {
            if drawn(HardState).is_some_and(|it| it.line.text != "–") {
                ways.extend([(Vote, HardState), (Indexes, HardState)]);
            }
            let is_same = ways.len() == bold.len() && ways.iter().all(|it| bold.contains(it));
            let is_filled = |&(_, to): &(Part, Part)| {
                to == StateMachine || drawn(to).is_some_and(|it| it.has_changed)
            };
            require(ways.iter().all(is_filled), "the parts of a new Ready are highlighted")?;
            return require(is_same, "the ways into a Ready");
        }
        for &(from, to) in &bold {
            let is_true = self.has_moved(from, to) && self.has_changed(to) == Some(true);
            require(is_true, "something has moved along a bold arrow")?;
        }
        // An fsync and a compaction change a box in place.
        let is_compaction = |it: &Event| {
            matches!(it, Event::Log(LogEvent::Compacted { .. } | LogEvent::SnapshotTaken { .. }))
        };
        if new.up && !matches!(self.stage(), Some(HostStage::WalSync | HostStage::Compact)) {
            for part in [SnapshotFile, Wal, Storage, Transport, StateMachine] {
                let has_arrow = bold.iter().any(|(_, to)| *to == part);
                let is_compacted = part == Storage && self.events.iter().any(is_compaction);
                require(
                    has_arrow || is_compacted || self.has_changed(part) != Some(true),
                    "a change has an arrow",
                )?;
            }
        }
        if !self.after.config().async_writes {
            return Ok(());
        }
        for (thread, at) in [(AppendThread, 0), (ApplyThread, 1)] {
            let [old, new] =
                [&old, &new].map(|it| it.host.threads.get(at).map_or(0, |it| it.queue.len()));
            let gets_work = new > old || thread == AppendThread && new == old && self.joins_group();
            require(is_bold(Arrow::Job(thread)) == gets_work, "a thread gets a job")?;
            require(!is_bold(Arrow::Response(thread)) || new < old, "a thread ends a job")?;
        }
        Ok(())
    }

    /// Returns whether the last job of the append thread has other data or responses than before.
    fn joins_group(&self) -> bool {
        let last_job = |cluster: &Cluster| {
            let message = cluster.internals(self.id)?.append_queue.pop()?;
            Some((message, cluster.append_responses(self.id).last()?.len()))
        };
        last_job(self.before) != last_job(self.after)
    }
}
