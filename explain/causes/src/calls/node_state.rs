//! The nodes as one call finds them and as it leaves them.
//!
//! The simulator has only the states before and after a step. So this starts from the earlier one,
//! and repeats what the recorded calls have written.

use super::{Calls, Change, Reach};
use crate::function;
use crate::function::is_method_of_progress;
use crate::origin::message_argument;
use cluster::view::{
    EntryView, MessageText, NodeView, PlacesView, ProgressView, RunView, StorageView,
};
use raft_core::calls::{Call, Note, Value};
use raft_core::{EntryId, Index, Message, NodeId, ProgressState, StateType};
use std::ops::RangeInclusive;
use timeline::lab::Lab;

/// A node in the middle of a step. Its timers are those from before the step.
#[derive(Clone)]
pub struct NodeState<'a> {
    pub view: NodeView,
    pub storage: Option<StorageView>,
    /// The simulator whose copy of this node has the entries before `appended`.
    pub source: &'a Lab,
    /// The entries that the step has appended so far. They end the log.
    appended: Vec<EntryView>,
}

/// One call's view of a step.
pub struct AtCall<'a> {
    /// All nodes when the call starts, in order of ID.
    pub found: Vec<NodeState<'a>>,
    /// The call's own node when it returns.
    pub left: NodeState<'a>,
    /// The call's own node after one of its lines, if the view is of that line.
    pub reached: Option<NodeState<'a>>,
}

impl<'a> AtCall<'a> {
    /// `before` and `after` are the simulator around the step that has made `calls`. Returns `None`
    /// if the call belongs to no node that existed before it.
    pub fn new(calls: &Calls, index: usize, [before, after]: [&'a Lab; 2]) -> Option<Self> {
        let (found, left) = Replay::up_to(calls, index, None, [before, after])?;
        Some(AtCall { found, left, reached: None })
    }

    /// Like [`new`](Self::new), for the view after a line of the call.
    pub fn within(calls: &Calls, reach: Reach, labs: [&'a Lab; 2]) -> Option<Self> {
        let limit = (!reach.has_returned).then_some(reach);
        let (_, reached) = Replay::up_to(calls, reach.call, limit, labs)?;
        Some(AtCall { reached: Some(reached), ..AtCall::new(calls, reach.call, labs)? })
    }

    /// Returns a node as the call finds it.
    pub fn node(&self, id: NodeId) -> Option<&NodeState<'a>> {
        self.found.iter().find(|it| it.view.id == id)
    }

    /// Returns a node as it is at the line, or without a line as the call finds it.
    pub fn shown(&self, id: NodeId) -> Option<&NodeState<'a>> {
        self.reached.as_ref().filter(|it| it.view.id == id).or_else(|| self.node(id))
    }
}

impl<'a> NodeState<'a> {
    fn new(view: NodeView, source: &'a Lab) -> Self {
        NodeState { storage: source.storage(view.id), view, source, appended: Vec::new() }
    }

    /// Returns the entries of the log within `range`.
    pub fn entries(&self, range: RangeInclusive<Index>) -> Vec<EntryView> {
        let log = &self.view.log;
        let last_kept = self.appended.first().map_or(log.last, |it| it.index - 1);
        let kept = log.first.max(*range.start())..=last_kept.min(*range.end());
        let mut entries = self.source.entries(self.view.id, kept);
        entries.extend(self.appended.iter().filter(|it| range.contains(&it.index)).cloned());
        entries
    }

    /// Returns `unstable`, `Storage` and the WAL with their entries within `range`, if the node has
    /// a WAL.
    pub fn places(&self, range: RangeInclusive<Index>) -> Option<PlacesView> {
        let mut places = self.source.cluster()?.places(self.view.id, range.clone())?;
        let log = &self.view.log;
        if self.view.up {
            places.unstable = RunView {
                follows_snapshot: log.snapshot.0 >= places.storage.first,
                first: log.unstable_offset,
                last: log.last.max(log.unstable_offset - 1),
                entries: self.entries(log.unstable_offset.max(*range.start())..=*range.end()),
            };
        }
        Some(places)
    }

    /// Returns the indexes of the entries that have been appended since an earlier state.
    pub fn appended_since(&self, earlier: &NodeState) -> Option<(Index, Index)> {
        let mut new = self.appended.iter().skip_while(|it| earlier.appended.contains(it));
        Some((new.next()?.index, self.view.log.last))
    }

    fn append(&mut self, entries: Vec<EntryView>) {
        let (Some(first), Some(last)) = (entries.first(), entries.last()) else { return };
        (self.view.log.last, self.view.log.last_term) = (last.index, last.term);
        self.appended.retain(|it| it.index < first.index);
        self.appended.extend(entries);
    }

    fn restore(&mut self, EntryId { index, term }: EntryId) {
        let log = &mut self.view.log;
        (log.snapshot, log.first, log.last, log.last_term) =
            ((index, term), index + 1, index, term);
        self.appended.clear();
    }

    /// A new leader starts to probe each member at the end of its own log.
    fn reset_progress(&mut self, members: &[ProgressView]) {
        let (id, last) = (self.view.id, self.view.log.last);
        self.view.progress = members.to_vec();
        for row in &mut self.view.progress {
            (row.state, row.paused, row.pending_snapshot) = (ProgressState::Probe, false, 0);
            (row.matched, row.next) = (if row.follower == id { last } else { 0 }, last + 1);
            row.inflights.slots.clear();
        }
    }

    fn progress(&mut self, peer: Option<NodeId>) -> Option<&mut ProgressView> {
        self.view.progress.iter_mut().find(|it| Some(it.follower) == peer)
    }
}

struct Replay<'c, 'a> {
    calls: &'c Calls,
    /// The call that is asked about.
    index: usize,
    /// Set if the replay ends within that call.
    limit: Option<Reach>,
    after: &'a Lab,
    nodes: Vec<NodeState<'a>>,
    found: Option<Vec<NodeState<'a>>>,
}

impl<'a> Replay<'_, 'a> {
    /// Returns all nodes at the start of a call, and its own node at `limit` or at its return.
    fn up_to(
        calls: &Calls,
        index: usize,
        limit: Option<Reach>,
        [before, after]: [&'a Lab; 2],
    ) -> Option<(Vec<NodeState<'a>>, NodeState<'a>)> {
        let nodes = before.nodes().into_iter().map(|view| NodeState::new(view, before)).collect();
        let mut replay = Replay { calls, index, limit, after, nodes, found: None };
        let mut outermost = (0..calls.len()).filter(|at| calls[*at].depth == 0);
        let left = outermost.find_map(|at| replay.run(at))?;
        Some((replay.found?, left))
    }

    /// Repeats the writes of a call and its callees. Stops when the call that is asked about has
    /// returned, and returns its node.
    fn run(&mut self, at: usize) -> Option<NodeState<'a>> {
        let (calls, call) = (self.calls, &self.calls[at]);
        if at == self.index {
            self.found = Some(self.nodes.clone());
        }
        let limit = self.limit.filter(|_| at == self.index);
        if let Some(limit) = limit.filter(|_| has_unrecorded_writes(call)) {
            return self.run_recorded_part(at, &call.notes[..limit.notes]);
        }
        self.enter(at);
        let (notes, end) =
            limit.map_or((call.notes.len(), calls.len()), |it| (it.notes, it.callees_end));
        let mut changes = Change::all(&call.notes[..notes]).peekable();
        for callee in calls.callees(at).take_while(|callee| *callee < end) {
            let line = calls[callee].details().site.map_or(0, |site| site.name.line);
            while let Some(change) = changes.next_if(|it| it.after.line < line) {
                self.assign(at, change);
            }
            if let Some(left) = self.run(callee) {
                return Some(left);
            }
        }
        for change in changes {
            self.assign(at, change);
        }
        if at == self.index { self.node(call.node).cloned() } else { None }
    }

    /// Repeats the assignments among the notes of a call that has not returned, and the removal of
    /// the entries that `truncateAndAppend` replaces.
    fn run_recorded_part(&mut self, at: usize, notes: &[Note]) -> Option<NodeState<'a>> {
        for change in Change::all(notes) {
            self.assign(at, change);
        }
        let call = &self.calls[at];
        let mut node = self.node(call.node)?.clone();
        let mut slices = notes.iter().filter_map(|note| match &note.value {
            Value::Entries(range) => Some(*range.start()),
            _ => None,
        });
        if call.name() == function::truncateAndAppend
            && let (Some(appended), Some(_removed)) = (slices.next(), slices.next())
        {
            let log = &mut node.view.log;
            log.last = log.last.min(appended.max(log.unstable_offset) - 1);
        }
        Some(node)
    }

    fn node(&mut self, id: NodeId) -> Option<&mut NodeState<'a>> {
        self.nodes.iter_mut().find(|it| it.view.id == id)
    }

    /// Repeats what a call writes other than by an assignment.
    fn enter(&mut self, at: usize) -> Option<()> {
        let (calls, call, after) = (self.calls, &self.calls[at], self.after);
        // A node that crashes at the end of the step has nothing left to copy.
        let end = || after.nodes().into_iter().find(|it| it.id == call.node && it.up);
        let node = self.node(call.node)?;
        match (call.name(), call.arguments().next()) {
            (function::truncateAndAppend, Some(Value::Entries(range))) => {
                let mut entries = match calls.handled_message(at) {
                    Some(message) if message.msg_type == raft_core::MessageType::MsgApp => {
                        MessageText::new(message.clone()).entries()
                    }
                    _ => after.entries(call.node, range.clone()),
                };
                entries.retain(|it| range.contains(&it.index));
                node.append(entries);
                // That has the replaced entries which `Storage` still holds.
                node.storage = after.storage(call.node).or(node.storage.take());
            }
            (function::unstable::restore, Some(Value::Snapshot(id))) => node.restore(*id),
            (function::becomeLeader, _) => node.reset_progress(&end()?.progress),
            (function::switchToConfig, _) => {
                let end = end()?;
                let known = std::mem::take(&mut node.view.progress);
                node.reset_progress(&end.progress);
                for row in &mut node.view.progress {
                    match known.iter().find(|it| it.follower == row.follower) {
                        Some(old) => {
                            *row = ProgressView { is_learner: row.is_learner, ..old.clone() }
                        }
                        // etcd probes a new member one entry earlier.
                        None => row.next = (row.next - 1).max(1),
                    }
                }
                (node.view.config, node.view.is_learner) = (end.config, end.is_learner);
            }
            (function::reset, _) => node.view.votes.clear(),
            (function::poll, _) => node.view.votes = end()?.votes,
            (function::ResetState, _) => node.progress(calls.peer(at))?.inflights.slots.clear(),
            (function::Inflights::Add, Some(index)) => {
                node.progress(calls.peer(at))?.inflights.slots.push(index.number()?);
            }
            (function::Inflights::FreeLE, Some(index)) => {
                let slots = &mut node.progress(calls.peer(at))?.inflights.slots;
                slots.retain(|it| Some(*it) > index.number());
            }
            (function::newLog, _) => {
                let mut view = end()?;
                (view.term, view.vote, view.log.committed) = (0, 0, view.log.snapshot.0);
                // Only `Bootstrap` gives a new node unstable entries.
                if view.log.unstable_offset <= view.log.last {
                    (view.log.last, view.log.last_term) = (0, 0);
                }
                *node = NodeState::new(view, after);
            }
            (name, _) if node.view.up && WRITES_OF_HOST.contains(&name) => {
                let end = end()?;
                (node.view.log.snapshot, node.view.log.first) = (end.log.snapshot, end.log.first);
                (node.view.log.machine, node.view.kv) = (end.log.machine, end.kv);
                (node.view.host, node.storage) = (end.host, after.storage(call.node));
                node.source = after;
            }
            _ => {}
        }
        Some(())
    }

    fn assign(&mut self, at: usize, Change { after, .. }: Change) -> Option<()> {
        let (calls, call) = (self.calls, &self.calls[at]);
        let (target, value) = (call.target(after)?, &after.value);
        let node = self.node(call.node)?;
        if target.starts_with("pr.") || is_method_of_progress(call) {
            let (_, field) = target.split_once('.')?;
            return assign_to_progress(node.progress(calls.peer(at))?, field, value);
        }
        let view = &mut node.view;
        match target {
            "self.term" => view.term = value.number()?,
            "self.vote" => view.vote = value.number()?,
            "self.lead" => view.lead = value.number()?,
            "self.lead_transferee" => view.lead_transferee = value.number()?,
            "self.committed" | "self.log.committed" | "self.raft.log.committed" => {
                view.log.committed = value.number()?
            }
            "self.applied" => view.log.applied = value.number()?,
            "self.offset" => view.log.unstable_offset = value.number()?,
            "self.state" => {
                use StateType::{Candidate, Follower, Leader, PreCandidate};
                view.role = variant([Follower, PreCandidate, Candidate, Leader], value)?;
            }
            _ => {}
        }
        Some(())
    }
}

/// The functions with which the application changes its disk, `Storage` or its state machine. A
/// step has one stage, so after the first of them these are as at its end.
const WRITES_OF_HOST: [function::Name; 8] = [
    function::wal::Save,
    function::wal::sync,
    function::raftStorage::Append,
    function::raftStorage::ApplySnapshot,
    function::raftStorage::Compact,
    function::compact_to,
    function::publishEntries,
    function::publishSnapshot,
];

/// Returns whether a function changes the log, the disk or a window at a line that is not known.
/// That change is shown only when it returns.
fn has_unrecorded_writes(call: &Call) -> bool {
    const OF_RAFT: [function::Name; 4] = [
        function::truncateAndAppend,
        function::unstable::restore,
        function::Inflights::Add,
        function::Inflights::FreeLE,
    ];
    OF_RAFT.contains(&call.name()) || WRITES_OF_HOST.contains(&call.name())
}

fn assign_to_progress(row: &mut ProgressView, field: &str, value: &Value) -> Option<()> {
    match field {
        "matched" => row.matched = value.number()?,
        "next" => row.next = value.number()?,
        "pending_snapshot" => row.pending_snapshot = value.number()?,
        "msg_app_flow_paused" => {
            row.paused = *value == Value::Bool(true) || row.state == ProgressState::Snapshot;
        }
        "state" => {
            use ProgressState::{Probe, Replicate, Snapshot};
            row.state = variant([Probe, Replicate, Snapshot], value)?;
            // `ResetState` has just cleared the flag.
            row.paused = row.state == Snapshot;
        }
        _ => {}
    }
    Some(())
}

fn variant<T: raft_core::calls::ToValue, const N: usize>(all: [T; N], value: &Value) -> Option<T> {
    all.into_iter().find(|it| it.to_value() == *value)
}

impl Calls {
    /// Returns the message that raft is stepping during a call.
    pub fn handled_message(&self, index: usize) -> Option<&Message> {
        let mut enclosing = [index].into_iter().chain(self.callers(index));
        enclosing.find_map(|at| message_argument(&self[at], function::Step))
    }

    /// Returns the node whose `Progress` or message a call works with.
    pub fn peer(&self, index: usize) -> Option<NodeId> {
        let named_by = |call: &Call| {
            if call.name() == function::becomeLeader {
                return Some(call.node);
            }
            call.arguments().find_map(|value| match value {
                Value::Node(node) => Some(*node),
                Value::Message(message) if call.name() != function::send => Some(message.from),
                _ => None,
            })
        };
        [index].into_iter().chain(self.callers(index)).find_map(|at| named_by(&self[at]))
    }
}
