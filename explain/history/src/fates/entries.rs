//! Notes where the entries of each write go, and which are committed.

use super::Judge;
use crate::copies::id_of;
use crate::operation::{Fate, Milestone, OperationId, Revocation};
use cluster::Cluster;
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, NodeInput};
use cluster::view::{HostStage, MessageView};
use narration::format::Depth;
use raft_core::{Entry, Index, MessageType, NodeId, Term};
use status::Status;
use std::ops::RangeInclusive;

impl Judge<'_> {
    pub(super) fn follow_entries(&mut self, event: &Event) {
        match *event {
            Event::Log(LogEvent::Appended { node, first, last }) => {
                let cluster = self.cluster;
                for entry in (first..=last).filter_map(|index| cluster.entry(node, index)) {
                    self.append(node, entry);
                }
            }
            // The messages of a leader that resumes can have entries that it has lost again.
            Event::Log(LogEvent::Truncated { node, .. })
                if *self.step.input == Input::Node(node, NodeInput::Resume) =>
            {
                let appends = self.cluster.outgoing(node).iter();
                let appends = appends.filter(|it| it.msg_type == MessageType::MsgApp);
                appends.flat_map(|it| it.entries.iter()).for_each(|it| self.append(node, it));
            }
            Event::Log(LogEvent::Committed { node, from, to }) => self.commit(node, from + 1..=to),
            Event::Node(NodeEvent::StageDone { node, stage: HostStage::WalSync, ref work })
                if !self.fates.undecided.is_empty() =>
            {
                let is_open = |(_, last): &(Index, Index)| *last > self.fates.frontier.index;
                if let Some(entries) = work.entries.filter(is_open) {
                    self.persist(node, entries);
                }
            }
            Event::Network(NetworkEvent::Sent { ref message }) => {
                for id in self.writes_in(message) {
                    if self.history.operations[id].held_back_by(self.step.position).is_some() {
                        self.add_milestone(id, Milestone::Sent);
                    }
                }
            }
            _ => {}
        }
    }

    /// Leaves out the committed entries of the latest leader, which can resend its whole log after
    /// every heartbeat.
    pub(super) fn writes_in(&self, message: &MessageView) -> Vec<OperationId> {
        let (entries, frontier) = (&message.text.message().entries, self.fates.frontier);
        let is_latest = message.kind == MessageType::MsgApp
            && message.term == frontier.term
            && status::guarantees_hold(self.step.lab);
        let committed = entries.partition_point(|it| is_latest && it.index <= frontier.index);
        entries[committed..].iter().filter_map(|it| self.fates.owners.of(it)).collect()
    }

    /// A write can still spread after it is doomed, so this follows every write.
    fn append(&mut self, node: NodeId, entry: &Entry) {
        let now = self.step.position;
        let Some(id) = self.fates.owners.of(entry) else { return };
        let write = &self.history.operations[id];
        let is_new_holder = write.holders(now).all(|it| it != node);
        let is_first_entry = write.entries(now).next().is_none();
        if write.entries(now).all(|it| it != id_of(entry)) {
            self.fates.writes_by_entry.insert((entry.index, entry.term), id);
            self.add_milestone(id, Milestone::Entry(id_of(entry)));
            if is_first_entry && holds_back(self.cluster, node, entry.index) {
                self.add_milestone(id, Milestone::HeldBack(node));
            }
            if let Some(loss) = self.fates.undecided.get_mut(&id) {
                *loss = None;
                self.suspects.push((id, None));
            }
        }
        if is_new_holder {
            self.add_milestone(id, Milestone::Reached(node));
        }
    }

    fn persist(&mut self, node: NodeId, (first, last): (Index, Index)) {
        // Without the guarantees, another write can be committed with the same index and term.
        if self.step.depth == Depth::Paper
            && status::guarantees_hold(self.step.lab)
            && let Some(last) =
                narration::last_committed_by_fsync(self.step.lab, node, (first, last))
        {
            self.commit(node, self.fates.frontier.index + 1..=last);
        }
        let Some(term) = self.cluster.raft(node).map(|raft| raft.term()) else {
            return;
        };
        let entries = (first..=last).filter_map(|index| self.cluster.synced_entry(node, index));
        for entry in entries.filter(|it| it.term < term) {
            if let Some(id) = self.fates.owners.of(entry)
                && self.fates.undecided.contains_key(&id)
                && self.is_on_quorum(node, entry)
            {
                self.add_milestone(id, Milestone::LateQuorum);
            }
        }
    }

    fn is_on_quorum(&self, observer: NodeId, entry: &Entry) -> bool {
        let status = Status::of(self.step.lab);
        let holders = status.node_ids_where(&|node| {
            self.cluster.synced_entry(node.id, entry.index).is_some_and(|it| it.term == entry.term)
        });
        status.node(observer).is_some_and(|it| status.count_voters(it, &holders).is_quorum)
    }

    fn commit(&mut self, node: NodeId, indexes: RangeInclusive<Index>) {
        // A node that crashed in this step has told nobody, and its disk can have other entries.
        let (Some(raft), Some(last)) =
            (self.cluster.raft(node), self.cluster.entry(node, *indexes.end()))
        else {
            return;
        };
        let indexes = raft.log().first_index().max(*indexes.start())..=last.index;
        for entry in indexes.filter_map(|index| self.cluster.entry(node, index)) {
            self.commit_entry(entry, last.term);
        }
        let frontier = self.fates.frontier;
        if (last.term, last.index) > (frontier.term, frontier.index) {
            self.fates.frontier = id_of(last);
        }
        if last.term > frontier.term {
            self.suspect_all(None);
        }
    }

    /// Commits `entry` together with a last entry of the term `last_term`.
    fn commit_entry(&mut self, entry: &Entry, last_term: Term) {
        let (index, write) = (entry.index, self.fates.owners.of(entry));
        if self.fates.committed.insert((index, entry.term, write)).is_some() {
            return;
        }
        let at_index = self.fates.committed.range((index, 0, None)..(index + 1, 0, None));
        let rivals = at_index.filter_map(|it| it.2).filter(|it| Some(*it) != write);
        for rival in Vec::from_iter(rivals) {
            self.fates.replaced.insert((rival, index));
            if let Some(Fate::Committed { entries, .. }) = self.fate(rival)
                && entries.iter().all(|it| self.fates.replaced.contains(&(rival, it.index)))
            {
                self.set_fate(rival, Fate::Revoked(Revocation::Replaced(index)));
            }
        }
        let Some(id) = write else {
            return;
        };
        let mut entries = match self.fate(id) {
            Some(Fate::Committed { entries, .. }) => entries.clone(),
            _ => Vec::new(),
        };
        entries.push(id_of(entry));
        let later_term = (entry.term < last_term).then_some(last_term);
        self.set_fate(id, Fate::Committed { entries, later_term });
        if self.history.operations[id].command().is_some() {
            self.fates.last_write = Some(id);
        }
    }
}

/// Returns whether a leader cannot send its entry at `index`, because every window is full.
fn holds_back(cluster: &Cluster, leader: NodeId, index: Index) -> bool {
    let rows = &cluster.node_summaries()[leader as usize - 1].progress;
    let mut followers = rows.iter().filter(|row| row.follower != leader);
    rows.len() > 1 && followers.all(|row| row.inflights.full && row.next <= index)
}
