//! Looks for the copies of the writes that a step might have lost.

use super::Judge;
use crate::copies::Copies;
use crate::operation::{Fate, Loss, Revocation, Whereabouts};
use cluster::Cluster;
use cluster::event::{
    ClientEvent, Event, LabEvent, LogEvent, MachineEvent, NetworkEvent, TruncateReason,
};
use cluster::input::{Input, NodeInput, RequestId};
use cluster::view::{MessageView, RequestWait};
use raft_core::{EntryId, MessageType, NodeId};
use status::DropCause;

impl Judge<'_> {
    pub(super) fn find_suspects(&mut self, event: &Event) {
        match *event {
            Event::Network(NetworkEvent::Lost { ref message, .. }) => {
                let loss = if message.kind == MessageType::MsgProp {
                    Loss::ForwardingLost { from: message.from, to: message.to }
                } else {
                    Loss::MessageLost
                };
                self.suspect_message(message, loss);
            }
            Event::Network(NetworkEvent::Delivered { ref message }) => {
                let loss = if message.kind == MessageType::MsgProp {
                    self.dropped_by(message.to)
                } else {
                    Loss::NotAccepted(message.to)
                };
                self.suspect_message(message, loss);
            }
            Event::Machine(MachineEvent::Crashed { node, .. }) => {
                self.suspect_all(Some(Loss::Crash(node)))
            }
            Event::Machine(MachineEvent::DiskLost { node }) => {
                self.suspect_all(Some(Loss::DiskLost(node)))
            }
            Event::Log(LogEvent::Truncated {
                ref removed,
                reason: TruncateReason::Conflict { .. } | TruncateReason::Snapshot { .. },
                ..
            }) => {
                let entries = removed.iter().map(|it| EntryId { index: it.index, term: it.term });
                let writes = entries.filter_map(|it| self.fates.write_in(it));
                self.suspects.extend(writes.map(|id| (id, Some(Loss::Overwritten))));
            }
            Event::Client(
                ClientEvent::RequestFailed { request, .. }
                | ClientEvent::RequestUnknown { request, .. },
            ) => {
                let id = self.fates.owners.requests.get(&request);
                self.suspects.extend(id.map(|id| (*id, None)));
            }
            Event::Lab(LabEvent::ClientSet { .. }) => self.reopen_requests(),
            _ => {}
        }
    }

    fn dropped_by(&self, node: NodeId) -> Loss {
        // A leader that resumes can append it, and then find a later leader's entries in its inbox.
        let truncates = |it: &Event| matches!(it, Event::Log(LogEvent::Truncated { .. }));
        match DropCause::of(self.step.lab, self.step.events, node) {
            None if self.step.events.iter().any(truncates) => Loss::Overwritten,
            cause => Loss::Dropped(node, cause),
        }
    }

    fn suspect_message(&mut self, message: &MessageView, loss: Loss) {
        let writes = self.writes_in(message).into_iter();
        self.suspects.extend(writes.map(|id| (id, Some(loss))));
    }

    pub(super) fn suspect_all(&mut self, loss: Option<Loss>) {
        self.suspects.extend(self.fates.undecided.keys().map(|id| (*id, loss)));
    }

    /// A new retry limit can give a waiting client another attempt, or take its last one.
    fn reopen_requests(&mut self) {
        for request in self.cluster.open_requests() {
            if !request.id.is_steady_write()
                && let Some(&id) = self.fates.owners.requests.get(&request.id)
                && let Some(&Fate::Never(loss)) = self.fate(id)
            {
                self.fates.undecided.insert(id, Some(loss));
            }
        }
        self.suspect_all(None);
    }

    pub(super) fn decide(&mut self) {
        // No event names a queued request that its node drops when it resumes.
        if let Input::Node(node, NodeInput::Resume) = *self.step.input {
            self.suspect_all(Some(self.dropped_by(node)));
        }
        self.suspects.extend(self.fates.strays.iter().map(|id| (*id, Some(Loss::Overwritten))));
        if self.suspects.is_empty() {
            return;
        }
        let owners = self.fates.owners.clone();
        let frontier = status::guarantees_hold(self.step.lab).then_some(self.fates.frontier);
        let copies = Copies::new(self.cluster, &owners, frontier);
        let (with_cause, others): (Vec<_>, Vec<_>) =
            self.suspects.drain(..).partition(|(_, cause)| cause.is_some());
        for (id, cause) in with_cause.into_iter().chain(others) {
            let Some(&earlier_loss) = self.fates.undecided.get(&id) else { continue };
            let write = &self.history.operations[id];
            let found = copies.find(id, write);
            if found == Some(Whereabouts::Transit) && write.entries(usize::MAX).next().is_some() {
                self.fates.strays.insert(id);
            } else {
                self.fates.strays.remove(&id);
            }
            if let Some(place) = found {
                self.fates.undecided.insert(id, None);
                self.set_fate(id, Fate::Undecided(place));
                continue;
            }
            // While a doomed copy is left, no other one has been the last.
            let last_copy = if copies.is_left(id, write) { None } else { earlier_loss.or(cause) };
            let loss = last_copy.or_else(|| copies.superseded(write)).unwrap_or(Loss::Overwritten);
            if write.request.is_some_and(|it| can_retry(self.cluster, it)) {
                self.fates.undecided.insert(id, Some(loss));
                self.set_fate(id, Fate::Undecided(Whereabouts::Retry));
            } else {
                self.set_fate(id, Fate::Never(loss));
            }
        }
    }

    /// Finds the committed writes whose last copy is gone.
    pub(super) fn revoke_lost_commits(&mut self) {
        let cause = self.step.events.iter().find_map(|event| match *event {
            Event::Machine(MachineEvent::DiskLost { node }) => Some(Revocation::DiskLost(node)),
            Event::Machine(MachineEvent::Crashed { .. }) => Some(Revocation::Vanished),
            _ => None,
        });
        let is_possible = cause.is_some() || !self.fates.orphans.is_empty();
        if !is_possible || status::guarantees_hold(self.step.lab) {
            return;
        }
        let nodes = self.cluster.node_summaries();
        let in_snapshot = nodes.iter().map(|node| node.log.snapshot.0).max().unwrap_or(0);
        let mut suspects = std::mem::take(&mut self.fates.orphans);
        if cause.is_some() {
            let beyond_snapshot = self.fates.committed.range((in_snapshot + 1, 0, None)..);
            suspects.extend(beyond_snapshot.filter_map(|it| it.2));
        }
        let owners = self.fates.owners.clone();
        let copies = Copies::new(self.cluster, &owners, None);
        for id in suspects {
            let write = &self.history.operations[id];
            let is_exposed = matches!(self.fate(id), Some(Fate::Committed { entries, .. })
                if entries.iter().all(|it| it.index > in_snapshot));
            if !is_exposed || copies.is_on_node(id, write) {
                continue;
            }
            if copies.is_left(id, write) || copies.is_snapshot_in_flight() {
                self.fates.orphans.insert(id);
            } else {
                self.set_fate(id, Fate::Revoked(cause.unwrap_or(Revocation::Vanished)));
            }
        }
    }
}

/// A client that has attempts left can retry even while the clock is off, once that is turned on.
fn can_retry(cluster: &Cluster, id: RequestId) -> bool {
    let (_, retries) = cluster.retry_policy();
    match cluster.request_wait(id) {
        None => false,
        Some(_) if id.is_steady_write() => false,
        Some(RequestWait::Retry(_)) => true,
        Some(_) => cluster.request(id).is_some_and(|it| it.attempts <= retries),
    }
}
