//! Decides the fate of every write and membership change, step by step.
//!
//! A step's events name the writes that might have lost a copy. Only those are looked for, so the
//! cost of a step does not grow with the number of undecided writes.

mod blocked;
mod entries;
mod losses;

use super::History;
use super::copies::Owners;
use super::happening::Happening;
use super::operation::{
    Content, Fate, Loss, Milestone, Operation, OperationId, Verdict, Whereabouts,
};
use super::replay::Step;
use cluster::Cluster;
use cluster::event::{ClientEvent, Event, LogEvent, NodeEvent};
use cluster::input::{Input, NodeInput, Request};
use imbl::{OrdMap, OrdSet};
use raft_core::{EntryId, Index, NodeId, StateType, Term};
use status::DropCause;

/// What the verdicts on later steps depend on.
#[derive(Clone, Default)]
pub(super) struct Fates {
    pub owners: Owners,
    /// Each undecided write, with the reason why no copy is left if none is.
    undecided: OrdMap<OperationId, Option<Loss>>,
    /// The undecided writes whose entries have left every log. Any step can end their last copy.
    strays: OrdSet<OperationId>,
    /// The committed writes that only a message still has.
    orphans: OrdSet<OperationId>,
    /// The write in each entry that a log has had.
    writes_by_entry: OrdMap<(Index, Term), OperationId>,
    /// The committed entries with their writes. Only a broken Raft has two at one index.
    committed: OrdSet<(Index, Term, Option<OperationId>)>,
    /// The committed writes, each with an index at which another entry was committed later.
    replaced: OrdSet<(OperationId, Index)>,
    /// The last committed entry.
    frontier: EntryId,
    /// The write that was committed last.
    last_write: Option<OperationId>,
}

impl Fates {
    pub(super) fn write_in(&self, entry: EntryId) -> Option<OperationId> {
        self.writes_by_entry.get(&(entry.index, entry.term)).copied()
    }

    pub(super) fn is_committed(&self, entry: EntryId) -> bool {
        self.committed.contains(&(entry.index, entry.term, self.write_in(entry)))
    }

    pub(super) fn read(&mut self, step: &Step, history: &mut History, news: &mut Vec<Happening>) {
        let Some(cluster) = step.lab.cluster() else {
            return;
        };
        let mut judge = Judge { fates: self, history, news, step, cluster, suspects: Vec::new() };
        judge.register_operation();
        step.events.iter().for_each(|event| judge.follow_attempt(event));
        step.events.iter().for_each(|event| judge.follow_blocked(event));
        step.events.iter().for_each(|event| judge.follow_entries(event));
        step.events.iter().for_each(|event| judge.find_suspects(event));
        judge.decide();
        judge.revoke_lost_commits();
    }
}

/// Judges one step.
struct Judge<'a> {
    fates: &'a mut Fates,
    history: &'a mut History,
    news: &'a mut Vec<Happening>,
    step: &'a Step<'a>,
    cluster: &'a Cluster,
    /// The writes to look for, each with the reason if it turns out to be gone. With `None`, only a
    /// commit that rules it out or its client's giving up can have changed its fate.
    suspects: Vec<(OperationId, Option<Loss>)>,
}

impl Judge<'_> {
    fn register_operation(&mut self) {
        let (&node, content, request) = match (self.step.input, self.step.events.first()) {
            (Input::Node(node, NodeInput::Propose { data }), _) => {
                (node, Content::Write(data.clone()), None)
            }
            (Input::Node(node, NodeInput::ProposeConfChange { change }), _) => {
                (node, Content::Change(Box::new(change.clone())), None)
            }
            (input, Some(Event::Client(ClientEvent::RequestSent { request, node, text }))) => {
                let is_read = matches!(
                    input,
                    Input::Node(_, NodeInput::Ask { request: Request::Get { .. } })
                );
                let content = if is_read { Content::Read } else { Content::Write };
                (node, content(text.clone()), Some(*request))
            }
            _ => return,
        };
        let (id, position) = (self.history.operations.len(), self.step.position);
        let milestones = vec![(position, Milestone::Attempt(node))];
        let operation = Operation { content, position, request, verdicts: Vec::new(), milestones };
        let (is_read, is_write) = (operation.is_read(), operation.command().is_some());
        self.history.operations.push_back(operation);
        if let Some(request) = request {
            self.fates.owners.requests.insert(request, id);
        }
        self.news.push(Happening::Sent { id, node, is_write });
        if is_read {
            return;
        }
        self.fates.undecided.insert(id, None);
        self.set_fate(id, Fate::Undecided(Whereabouts::Transit));
        if request.is_none() {
            self.identify_proposal(id, node);
        }
        self.suspect_attempt(id, node);
    }

    /// Remembers the entry that `node` has just made of a proposal, unless it has dropped that.
    fn identify_proposal(&mut self, id: OperationId, node: NodeId) {
        if let Some(Event::Node(NodeEvent::ProposalBlocked { proposal, .. })) =
            self.step.events.first()
        {
            return self.fates.owners.add_proposal(&proposal.entry, id);
        }
        let is_dropped = self.step.events.iter().any(|event| {
            matches!(
                event,
                Event::Node(NodeEvent::ProposalDropped { .. })
                    | Event::Log(LogEvent::ConfChangeDropped { .. })
            )
        });
        let entry = match self.cluster.raft(node) {
            Some(_) if is_dropped => None,
            Some(raft) if raft.state() == StateType::Leader => {
                self.cluster.entry(node, raft.log().last_index())
            }
            Some(raft) => raft.outgoing().last().and_then(|it| it.entries.last()),
            None => None,
        };
        if let Some(entry) = entry {
            self.fates.owners.add_proposal(entry, id);
        }
    }

    fn follow_attempt(&mut self, event: &Event) {
        let Event::Client(ClientEvent::RequestRetried { request, node, reason, .. }) = *event
        else {
            return;
        };
        let Some(&id) = self.fates.owners.requests.get(&request) else {
            return;
        };
        let operation = &self.history.operations[id];
        let previous = operation.attempts(self.step.position).pop().unwrap_or(node);
        let is_write = operation.command().is_some();
        self.news.push(Happening::Retry { id, node, previous, reason, is_write });
        self.add_milestone(id, Milestone::Attempt(node));
        self.suspect_attempt(id, node);
    }

    /// An attempt leaves no copy if its node is down or drops it.
    fn suspect_attempt(&mut self, id: OperationId, node: NodeId) {
        let loss = match self.cluster.raft(node) {
            Some(_) => Loss::Dropped(node, DropCause::of(self.step.lab, self.step.events, node)),
            None => Loss::NodeDown(node),
        };
        self.suspects.push((id, Some(loss)));
    }

    fn add_milestone(&mut self, id: OperationId, milestone: Milestone) {
        self.history.operations[id].milestones.push((self.step.position, milestone));
    }

    fn fate(&self, id: OperationId) -> Option<&Fate> {
        Some(&self.history.operations[id].verdicts.last()?.fate)
    }

    fn set_fate(&mut self, id: OperationId, fate: Fate) {
        if !matches!(fate, Fate::Undecided(_)) {
            self.fates.undecided.remove(&id);
            self.fates.strays.remove(&id);
        }
        let earlier = self.fate(id).cloned();
        if earlier.as_ref() == Some(&fate) {
            return;
        }
        self.count(id, earlier.as_ref(), &fate);
        self.news.extend(self.happening(id, earlier.as_ref(), &fate));
        self.history.operations[id].verdicts.push(Verdict { position: self.step.position, fate });
    }

    fn count(&mut self, id: OperationId, earlier: Option<&Fate>, fate: &Fate) {
        let (operation, position) = (&self.history.operations[id], self.step.position);
        let before = self.history.counts_at(position);
        let mut counts = before;
        if let Some(count) = earlier.and_then(|it| counts.of(operation, it)) {
            *count -= 1;
        }
        if let Some(count) = counts.of(operation, fate) {
            *count += 1;
        }
        if counts != before {
            self.history.counts.push(position, counts);
        }
    }

    /// Returns what the history lists of a new fate. The commit of a membership change has no row,
    /// because the new configuration has one.
    fn happening(&self, id: OperationId, earlier: Option<&Fate>, fate: &Fate) -> Option<Happening> {
        let operation = &self.history.operations[id];
        let overturns = matches!(earlier, Some(Fate::Never(_) | Fate::Revoked(_)));
        match fate {
            Fate::Committed { .. } if operation.command().is_none() => None,
            Fate::Committed { entries, .. } if entries.len() > 1 && operation.request.is_some() => {
                Some(Happening::Skipped(id))
            }
            Fate::Committed { entries, .. } if entries.len() > 1 => {
                let after = self.fates.last_write.filter(|it| *it != id);
                Some(Happening::Repeated { id, after, entries: entries.clone() })
            }
            Fate::Undecided(_) if !overturns => None,
            _ => Some(Happening::Verdict { id, fate: fate.clone(), overturns }),
        }
    }
}
