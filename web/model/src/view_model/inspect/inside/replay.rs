//! Finds what a box holds in the middle of a step. The simulator has only the states before and
//! after it, so a box changes from one to the other at the calls that write to it.

use super::Part;
use super::contents::Content;
use super::node::Node;
use causes::calls::{Calls, Change, Interval, Moment, is_host_call, stage_of};
use causes::function;
use causes::origin::{queued_by, sender};
use cluster::view::HostStage;
use raft_core::NONE;
use raft_core::calls::{Call, Value};

/// The start of a call, as a line.
const START: u32 = 0;
/// The commit index, as `Bootstrap` names it.
const BOOTSTRAP_COMMIT: &str = "self.raft.log.committed";

/// One step of a node.
pub(super) struct Replay<'a> {
    pub calls: &'a Calls,
    pub before: &'a Node<'a>,
    pub after: &'a Node<'a>,
}

/// A line of a call that changes a box.
struct Write<'a> {
    call: usize,
    line: u32,
    /// The target in the source and its new value, if the line is an assignment.
    assignment: Option<(&'static str, &'a Value)>,
}

impl<'a> Replay<'a> {
    /// Returns the node whose boxes, stages and channels are drawn at a moment.
    pub(super) fn node_at(&self, moment: &Moment) -> &'a Node<'a> {
        let writes =
            Vec::from_iter(super::parts::of(self.after).into_iter().flat_map(|it| self.writes(it)));
        // A restart has all boxes from its start, so that they are seen to fill.
        let has_begun = !self.before.view.up
            || writes.is_empty()
            || writes.iter().any(|it| moment.has_run(it.call, it.line));
        if has_begun { self.after } else { self.before }
    }

    /// Returns the node whose role is shown at a moment.
    pub(super) fn role_at(&self, moment: &Moment) -> &'a Node<'a> {
        let mut changes = self.own_calls().filter(|(_, call)| sets_role(call));
        let is_pending = changes.any(|(at, _)| !moment.has_run(at, START));
        if is_pending && self.before.view.up { self.before } else { self.node_at(moment) }
    }

    pub(super) fn is_written_in(&self, part: Part, interval: &Interval) -> bool {
        self.writes(part).iter().any(|it| interval.contains(it.call, it.line))
    }

    pub(super) fn content_at(&self, part: Part, moment: &Moment) -> Content {
        let writes = self.writes(part);
        let (done, pending): (Vec<_>, Vec<_>) =
            writes.iter().partition(|it| moment.has_run(it.call, it.line));
        match (&done[..], &pending[..]) {
            ([], []) => self.node_at(moment).content(part),
            (_, []) => self.after.content(part),
            _ => done
                .iter()
                .fold(self.before.content(part), |content, it| self.apply(part, content, it)),
        }
    }

    fn own_calls(&self) -> impl Iterator<Item = (usize, &'a Call)> {
        self.calls.iter().enumerate().filter(|(_, call)| call.node == self.after.view.id)
    }

    fn writes(&self, part: Part) -> Vec<Write<'a>> {
        let mut writes = Vec::new();
        for (at, call) in self.own_calls() {
            let line = if self.before.view.up {
                self.writing_line(part, at)
            } else {
                self.line_of_restart(part, at)
            };
            writes.extend(line.map(|line| Write { call: at, line, assignment: None }));
            if !is_host_call(call) {
                writes.extend(Change::among(&call.notes).filter_map(|Change { after, .. }| {
                    let target = call.target(after).filter(|it| variables(part).contains(it))?;
                    Some(Write {
                        call: at,
                        line: after.line,
                        assignment: Some((target, &after.value)),
                    })
                }));
            }
        }
        writes
    }

    /// Returns the line at which a call changes a box other than by one of its [`variables`].
    fn writing_line(&self, part: Part, at: usize) -> Option<u32> {
        use Part::*;
        let call = &self.calls[at];
        let queues =
            |waits| queued_by(call).is_some_and(|it| self.after.waits_for_append(it.kind) == waits);
        let is_at_start = match (part, call.name()) {
            (StepsOnAdvance | Advance, function::Advance) => return Some(Moment::RETURN),
            (Transport | AppendThread | ApplyThread, function::serveChannels) => {
                stage_of(call) == Some(HostStage::Respond)
            }
            (Applyc, function::raftNode::start) if stage_of(call) == Some(HostStage::TakeReady) => {
                return Some(Moment::RETURN);
            }
            (Applyc, function::applyAll) => true,
            (Tracker, function::MaybeUpdate) => call.result() == Some(&Value::Bool(true)),
            (Tracker, function::poll | function::switchToConfig) => true,
            (Tracker, _) => sets_role(call),
            (
                Unstable,
                function::truncateAndAppend | function::stableSnapTo | function::unstable::restore,
            ) => true,
            (Msgs, function::send) => queues(false),
            (MsgsAfterAppend, function::send) => queues(true),
            (
                SoftState | Snapshot | HardState | Entries | Messages | StorageAppend | ReadStates
                | CommittedEntries,
                function::readyWithoutAccept,
            ) => true,
            (Msgs | MsgsAfterAppend | ConfirmedReads | StepsOnAdvance, function::acceptReady) => {
                true
            }
            (ToApply, function::acceptApplying) => true,
            (ConfirmedReads, function::step_read_index_resp) => true,
            (ConfirmedReads, function::responseToReadIndexReq) => {
                !self.calls.inside(at).any(|it| self.calls[it].name() == function::send)
            }
            (SnapshotFile, function::snapshotter::SaveSnap) => true,
            (Wal, function::wal::Save | function::wal::sync | function::wal::SaveSnapshot) => true,
            (
                Storage,
                function::raftStorage::Append
                | function::raftStorage::ApplySnapshot
                | function::raftStorage::CreateSnapshot
                | function::raftStorage::Compact,
            ) => true,
            (Transport | AppendThread | ApplyThread, function::transport::Send) => true,
            (StateMachine, function::readCommits | function::publishSnapshot) => true,
            // Entries without a command only move the applied index.
            (StateMachine, function::publishEntries) => {
                !self.calls.inside(at).any(|it| self.calls[it].name() == function::readCommits)
            }
            _ => false,
        };
        is_at_start.then_some(START)
    }

    /// Like [`writing_line`](Self::writing_line), while the process is being rebuilt from the disk.
    fn line_of_restart(&self, part: Part, at: usize) -> Option<u32> {
        let last_calling_line = || {
            let callee = self.calls.callees(at).last()?;
            Some(self.calls[callee].details().site?.name.line)
        };
        match (part, self.calls[at].name()) {
            (Part::Storage, function::raftStorage::ApplySnapshot) => Some(START),
            // The entries follow the HardState, and the state machine precedes `RestartNode`.
            (Part::Storage, function::replayWAL) => Some(last_calling_line()? + 1),
            (Part::StateMachine, function::startRaft) => Some(last_calling_line()? - 1),
            (Part::Unstable, function::truncateAndAppend) => Some(START),
            (Part::Indexes, function::newLog) | (Part::Vote, function::newRaft) => Some(START),
            _ => None,
        }
    }

    /// Returns the content of a box after one of several writes.
    fn apply(&self, part: Part, mut content: Content, write: &Write) -> Content {
        let call = &self.calls[write.call];
        let assigned = write.assignment.and_then(|(target, value)| Some((target, value.number()?)));
        let argument = |at: usize| call.arguments().nth(at);
        match (&mut content, assigned, call.name()) {
            (Content::Vote { term: field, .. }, Some(("self.term", value)), _)
            | (Content::Vote { vote: field, .. }, Some(("self.vote", value)), _)
            | (
                Content::Indexes { committed: field, .. },
                Some(("self.committed" | "self.log.committed" | BOOTSTRAP_COMMIT, value)),
                _,
            )
            | (Content::Indexes { applied: field, .. }, Some(("self.applied", value)), _) => {
                *field = value
            }
            (Content::Matches(rows), _, function::MaybeUpdate) => {
                let row =
                    rows.iter_mut().find(|(id, _)| Some(*id) == sender(self.calls, write.call));
                if let Some(((_, matched), index)) = row.zip(argument(0).and_then(Value::number)) {
                    *matched = index;
                }
            }
            (Content::Granted(voters), _, function::poll) => {
                let voter = sender(self.calls, write.call).filter(|it| !voters.contains(it));
                if argument(2) == Some(&Value::Bool(true)) {
                    voters.extend(voter);
                    voters.sort_unstable();
                }
            }
            (_, _, function::newLog) => {
                let index = self.after.view.log.snapshot.0;
                return Content::Indexes { committed: index, applied: index };
            }
            (_, _, function::newRaft) if part == Part::Vote => {
                return Content::Vote { term: 0, vote: NONE };
            }
            (_, _, function::raftStorage::ApplySnapshot) if !self.before.view.up => {
                return Content::log(Some(self.after.view.log.snapshot.0), None, &[]);
            }
            (Content::Messages(queue), _, function::send) => queue.extend(queued_by(call)),
            (_, _, function::send) => return Content::messages(queued_by(call).as_slice()),
            (_, Some(("self.committed", committed)), _) => {
                let log = self.before.view.log;
                return self.after.committed((log.first.max(log.applying + 1), committed));
            }
            (Content::Log { snapshot, span, .. }, Some(("self.offset", offset)), _) => {
                return Content::log(*snapshot, span.map(|(_, last)| (offset, last)), &[]);
            }
            (_, None, function::truncateAndAppend)
                if let Some(Value::Entries(added)) = argument(0) =>
            {
                let (snapshot, first) = match content {
                    Content::Log { snapshot, span, .. } => (snapshot, span.map(|(first, _)| first)),
                    _ => (None, None),
                };
                let first = first.map_or(*added.start(), |first| first.min(*added.start()));
                return Content::log(snapshot, Some((first, *added.end())), &[]);
            }
            _ => return self.after.content(part),
        }
        content
    }
}

/// Returns the fields of raft's structs that a box shows, as its source names them.
fn variables(part: Part) -> &'static [&'static str] {
    match part {
        Part::Vote => &["self.term", "self.vote"],
        Part::Indexes => {
            &["self.committed", "self.log.committed", BOOTSTRAP_COMMIT, "self.applied"]
        }
        Part::ToApply => &["self.committed", "self.log.committed", BOOTSTRAP_COMMIT],
        Part::Unstable => &["self.offset"],
        _ => &[],
    }
}

fn sets_role(call: &Call) -> bool {
    use function::{becomeCandidate, becomeFollower, becomeLeader, becomePreCandidate};
    [becomeFollower, becomePreCandidate, becomeCandidate, becomeLeader].contains(&call.name())
}
