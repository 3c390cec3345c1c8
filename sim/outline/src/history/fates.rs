//! Decides the fate of every write, step by step.
//!
//! A step's events name the writes that might have lost a copy. Only those are looked for, so the
//! cost of a step does not grow with the number of undecided writes.

use super::History;
use super::copies::{Copies, Owners, Trail, id_of};
use super::happening::Happening;
use super::operation::{Fate, Loss, Operation, OperationId, Verdict, Whereabouts};
use super::replay::Step;
use cluster::Cluster;
use cluster::event::{
    ClientEvent, Event, LabEvent, LogEvent, MachineEvent, NetworkEvent, NodeEvent,
};
use cluster::input::{Input, NodeInput, RequestId};
use cluster::view::{HostStage, MessageView, RequestWait};
use imbl::{OrdMap, OrdSet};
use raft_core::{EntryId, Index, MessageType, NodeId, StateType, Term};
use std::ops::RangeInclusive;
use story::format::Depth;

/// What the verdicts on later steps depend on.
#[derive(Clone, Default)]
pub(super) struct Fates {
    owners: Owners,
    undecided: OrdMap<OperationId, Trail>,
    /// The undecided writes whose entries have left every log. Any step can end their last copy.
    strays: OrdSet<OperationId>,
    /// The write in each entry that a log has had.
    writes_by_entry: OrdMap<(Index, Term), OperationId>,
    /// The committed entries with their writes. Only a broken Raft has two at one index.
    committed: OrdSet<(Index, Term, Option<OperationId>)>,
    /// The last committed entry.
    frontier: EntryId,
}

impl Fates {
    pub(super) fn write_in(&self, index: Index, term: Term) -> Option<OperationId> {
        self.writes_by_entry.get(&(index, term)).copied()
    }

    pub(super) fn read(&mut self, step: &Step, history: &mut History) {
        let Some(cluster) = step.lab.cluster() else {
            return;
        };
        let mut judge = Judge { fates: self, history, step, cluster, suspects: Vec::new() };
        judge.register_operation();
        step.events.iter().for_each(|event| judge.follow_entries(event));
        step.events.iter().for_each(|event| judge.find_suspects(event));
        judge.decide();
    }
}

/// Judges one step.
struct Judge<'a> {
    fates: &'a mut Fates,
    history: &'a mut History,
    step: &'a Step<'a>,
    cluster: &'a Cluster,
    /// The writes to look for, each with the reason if it turns out to be gone. `None` stands for a
    /// commit that rules it out.
    suspects: Vec<(OperationId, Option<Loss>)>,
}

impl Judge<'_> {
    fn register_operation(&mut self) {
        let id = self.history.operations.len();
        let (node, text, request, is_write) = match (self.step.input, self.step.events.first()) {
            (Input::Node(node, NodeInput::Propose { data }), _) => {
                (*node, data.clone(), None, true)
            }
            (
                Input::Node(_, NodeInput::Ask { request: asked }),
                Some(Event::Client(ClientEvent::RequestSent { request, node, text })),
            ) => (*node, text.clone(), Some(*request), asked.command().is_some()),
            _ => return,
        };
        let position = self.step.position;
        self.history.operations.push_back(Operation {
            text,
            node,
            position,
            request,
            verdicts: Vec::new(),
        });
        if let Some(request) = request {
            self.fates.owners.requests.insert(request, id);
        }
        if !is_write {
            return self.history.add(position, Happening::Read(id));
        }
        self.history.add(position, Happening::Proposal { id, node });
        self.fates.undecided.insert(id, Trail::default());
        self.set_fate(id, Fate::Undecided(Whereabouts::Transit));
        let is_proposed = |it: &Event| matches!(it, Event::Node(NodeEvent::Proposed { .. }));
        match self.cluster.raft(node) {
            Some(raft) if self.step.events.iter().any(is_proposed) => {
                let entry = match raft.state() {
                    StateType::Leader => self.cluster.entry(node, raft.log().last_index()),
                    _ => raft.outgoing().last().and_then(|it| it.entries.last()),
                };
                if let (Some(entry), None) = (entry, request) {
                    self.fates.owners.add_proposal(entry, id);
                }
            }
            Some(_) => self.suspects.push((id, Some(Loss::Dropped(node)))),
            None => self.suspects.push((id, Some(Loss::NodeDown(node)))),
        }
    }

    /// Notes where entries go, and which are committed.
    fn follow_entries(&mut self, event: &Event) {
        match *event {
            Event::Log(LogEvent::Appended { node, first, last }) => self.append(node, first..=last),
            Event::Log(LogEvent::Committed { node, from, to }) => self.commit(node, from + 1..=to),
            Event::Node(NodeEvent::StageDone { node, stage: HostStage::WalSync, ref work })
                if self.step.depth == Depth::Paper && !self.fates.undecided.is_empty() =>
            {
                let unknown = work.entries.filter(|(_, last)| *last > self.fates.frontier.index);
                if let Some(last) =
                    unknown.and_then(|it| story::last_committed_by_fsync(self.step.lab, node, it))
                {
                    self.commit(node, self.fates.frontier.index + 1..=last);
                }
            }
            Event::Network(NetworkEvent::Sent { ref message }) => {
                for id in self.writes_in(message) {
                    if let Some(trail) = self.fates.undecided.get_mut(&id) {
                        trail.is_held_back = false;
                    }
                }
            }
            _ => {}
        }
    }

    fn append(&mut self, node: NodeId, indexes: RangeInclusive<Index>) {
        for entry in indexes.filter_map(|index| self.cluster.entry(node, index)) {
            let Some(id) = self.fates.owners.of(entry) else { continue };
            self.fates.writes_by_entry.insert((entry.index, entry.term), id);
            let Some(trail) = self.fates.undecided.get_mut(&id) else { continue };
            trail.holders.insert(node);
            if !trail.entries.contains(&id_of(entry)) {
                trail.is_held_back =
                    trail.entries.is_empty() && holds_back(self.cluster, node, entry.index);
                trail.entries.push(id_of(entry));
                trail.loss = None;
                self.suspects.push((id, None));
            }
        }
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
            let (index, write) = (entry.index, self.fates.owners.of(entry));
            if self.fates.committed.insert((index, entry.term, write)).is_some() {
                continue;
            }
            let at_index = self.fates.committed.range((index, 0, None)..(index + 1, 0, None));
            for rival in
                Vec::from_iter(at_index.filter_map(|it| it.2).filter(|it| Some(*it) != write))
            {
                if matches!(self.fate(rival), Some(Fate::Committed { indexes, .. }) if *indexes == [index])
                {
                    self.set_fate(rival, Fate::Never(Loss::Revoked(index)));
                }
            }
            if let Some(id) = write {
                let indexes = match self.fate(id) {
                    Some(Fate::Committed { indexes, .. }) => [indexes, &[index][..]].concat(),
                    _ => vec![index],
                };
                self.set_fate(
                    id,
                    Fate::Committed { indexes, is_inherited: entry.term < last.term },
                );
            }
        }
        let frontier = self.fates.frontier;
        if (last.term, last.index) > (frontier.term, frontier.index) {
            self.fates.frontier = id_of(last);
        }
        if last.term > frontier.term {
            self.suspect_all(None);
        }
    }

    fn find_suspects(&mut self, event: &Event) {
        match *event {
            Event::Network(NetworkEvent::Lost { ref message, .. }) => {
                self.suspect_message(message, Loss::MessageLost)
            }
            Event::Network(NetworkEvent::Delivered { ref message }) => {
                let loss = if message.kind == MessageType::MsgProp {
                    Loss::Dropped
                } else {
                    Loss::NotAccepted
                };
                self.suspect_message(message, loss(message.to));
            }
            Event::Machine(MachineEvent::Crashed { node, .. }) => {
                self.suspect_all(Some(Loss::Crash(node)))
            }
            Event::Machine(MachineEvent::DiskLost { node }) => {
                self.suspect_all(Some(Loss::DiskLost(node)))
            }
            Event::Log(LogEvent::Truncated { .. }) => self.suspect_all(Some(Loss::Overwritten)),
            Event::Client(
                ClientEvent::RequestRetried { request, node, .. }
                | ClientEvent::RequestFailed { request, node, .. }
                | ClientEvent::RequestUnknown { request, node, .. },
            ) => {
                let id = self.fates.owners.requests.get(&request);
                self.suspects.extend(id.map(|id| (*id, Some(Loss::Dropped(node)))));
            }
            Event::Lab(LabEvent::ClientSet { .. }) => self.reopen_requests(),
            _ => {}
        }
    }

    fn suspect_message(&mut self, message: &MessageView, loss: Loss) {
        let writes = self.writes_in(message).into_iter();
        self.suspects.extend(writes.map(|id| (id, Some(loss.clone()))));
    }

    fn suspect_all(&mut self, loss: Option<Loss>) {
        self.suspects.extend(self.fates.undecided.keys().map(|id| (*id, loss.clone())));
    }

    fn writes_in(&self, message: &MessageView) -> Vec<OperationId> {
        message.text.message().entries.iter().filter_map(|it| self.fates.owners.of(it)).collect()
    }

    /// A new retry limit can give a waiting client another attempt, or take its last one.
    fn reopen_requests(&mut self) {
        for request in self.cluster.open_requests() {
            if let Some(&id) = self.fates.owners.requests.get(&request.id)
                && let Some(Fate::Never(loss)) = self.fate(id)
            {
                let trail = Trail { loss: Some(loss.clone()), ..Trail::default() };
                self.fates.undecided.insert(id, trail);
            }
        }
        self.suspect_all(None);
    }

    fn decide(&mut self) {
        self.suspects.extend(self.fates.strays.iter().map(|id| (*id, Some(Loss::Overwritten))));
        // No event names a queued request that its node drops when it resumes.
        if let Input::Node(node, NodeInput::Resume) = *self.step.input {
            self.suspect_all(Some(Loss::Dropped(node)));
        }
        let owners = self.fates.owners.clone();
        let copies = Copies::new(self.cluster, &owners, self.fates.frontier);
        for (id, cause) in std::mem::take(&mut self.suspects) {
            let Some(trail) = self.fates.undecided.get_mut(&id) else { continue };
            let request = self.history.operations[id].request;
            let found = copies.find(id, request, trail);
            if found == Some(Whereabouts::Transit) && !trail.entries.is_empty() {
                self.fates.strays.insert(id);
            } else {
                self.fates.strays.remove(&id);
            }
            let earlier_loss = trail.loss.take();
            let fate = found.map(Fate::Undecided).unwrap_or_else(|| {
                let loss = earlier_loss.or(cause).or_else(|| copies.superseded(trail));
                let loss = trail.loss.insert(loss.unwrap_or(Loss::Overwritten));
                if request.is_some_and(|it| can_retry(self.cluster, it)) {
                    Fate::Undecided(Whereabouts::Retry)
                } else {
                    Fate::Never(loss.clone())
                }
            });
            self.set_fate(id, fate);
        }
    }

    fn fate(&self, id: OperationId) -> Option<&Fate> {
        Some(&self.history.operations[id].verdicts.last()?.fate)
    }

    fn set_fate(&mut self, id: OperationId, fate: Fate) {
        if !matches!(fate, Fate::Undecided(_)) {
            self.fates.undecided.remove(&id);
            self.fates.strays.remove(&id);
        }
        if self.fate(id) != Some(&fate) {
            self.history.add_verdict(id, Verdict { position: self.step.position, fate });
        }
    }
}

impl History {
    fn add_verdict(&mut self, id: OperationId, verdict: Verdict) {
        let Verdict { position, fate } = verdict.clone();
        let mut counts = self.counts_at(position);
        let earlier = self.operations[id].verdicts.last().map(|it| &it.fate);
        let overturns = matches!(
            (earlier, &fate),
            (Some(Fate::Never(_)), _) | (Some(Fate::Committed { .. }), Fate::Never(_))
        );
        if let Some(earlier) = earlier {
            *counts.of(earlier) -= 1;
        }
        *counts.of(&fate) += 1;
        self.counts.push_back((position, counts));
        self.operations[id].verdicts.push(verdict);
        if overturns || !matches!(fate, Fate::Undecided(_)) {
            self.add(position, Happening::Verdict { id, fate, overturns });
        }
    }
}

/// A client that has attempts left can retry even while the clock is off, once that is turned on.
fn can_retry(cluster: &Cluster, id: RequestId) -> bool {
    let (_, retries) = cluster.retry_policy();
    match cluster.request_wait(id) {
        None => false,
        Some(RequestWait::Retry(_)) => true,
        Some(_) => cluster.request(id).is_some_and(|it| it.attempts <= retries),
    }
}

/// Returns whether a leader cannot send its entry at `index`, because every window is full.
fn holds_back(cluster: &Cluster, leader: NodeId, index: Index) -> bool {
    let rows = &cluster.node_summaries()[leader as usize - 1].progress;
    let mut followers = rows.iter().filter(|row| row.follower != leader);
    rows.len() > 1 && followers.all(|row| row.inflights.full && row.next <= index)
}
