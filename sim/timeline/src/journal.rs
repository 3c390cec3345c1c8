//! The facts of a run that its later states no longer show: who voted, who had acknowledged an
//! entry when it was committed, why a leader stepped down, which appends were rejected, which
//! entries were removed, and why a `Progress` is in its state.
//!
//! Each node has a list of facts for each [`Topic`]. A reader finds the latest election or repair
//! at the end of such a list, so its cost does not grow with the run.
#![allow(missing_docs, reason = "a name that explains itself needs no comment")]
mod elections;
mod leadership;
mod progress;
mod repairs;
mod scopes;

use crate::is_key_step;
use crate::lab::Lab;
use crate::step_summaries::partition_point;
use cluster::event::{ClientEvent, Event, LogEvent, NetworkEvent, NodeEvent, TruncateReason};
use cluster::input::{Input, MessageInput, NodeInput};
use cluster::view::{EntryView, HostStage, MessageView};
use imbl::Vector;
use litemap::LiteMap;
use raft_core::{ConfState, EntryId, Index, NodeId, ProbeStrategy, Term};
use std::sync::Arc;

pub use elections::RoleEnd;
pub use progress::{Transition, TransitionCause};
pub use scopes::{LogsAtProbe, Mismatch, RepairScope};

/// The subject of a list of facts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    /// The campaigns of this candidate.
    Election(NodeId),
    /// The campaigns of all nodes that have ended without a win.
    FailedCampaign,
    /// Each node that has become a leader, or has stopped being one.
    Leadership,
    /// The expiries of this node's election timer.
    Timer(NodeId),
    /// The commits of this node as a leader.
    Commit(NodeId),
    /// The heartbeat rounds in which this leader confirms reads.
    Read(NodeId),
    /// The periods after which this leader checks its quorum.
    QuorumCheck(NodeId),
    /// The searches for the last entry of this follower that matches its leader's log.
    Repair(NodeId),
    /// The entries that were removed from this node's log.
    Removal(NodeId),
    /// The transitions of this leader's `Progress` for this follower.
    Progress { leader: NodeId, follower: NodeId },
    /// The [key steps](is_key_step).
    KeyStep,
    /// The steps in which an entry was appended, fsynced or acknowledged.
    Replication,
    /// The end of each client request.
    RequestEnd,
    /// The steps in which a user or a script did more than let the cluster run.
    Action,
    /// The steps in which a steady write failed or timed out.
    SteadyWriteFailure,
}

/// Something that happened. Its [`Topic`] says to which node.
#[derive(Clone, Debug, PartialEq)]
pub enum Fact {
    /// The topic itself says what happened.
    Occurred,
    /// A candidate asks for votes in `term`. A pre-candidate's own term is one less.
    Campaigned {
        term: Term,
        is_pre_vote: bool,
        config: Arc<ConfState>,
    },
    /// A leader has sent the heartbeats that confirm its reads up to `number`.
    ReadStarted {
        term: Term,
        number: u64,
        index: Index,
    },
    /// A leader begins to wait for responses, until it next checks its quorum.
    CheckStarted,
    /// A node has sent its response to the latest request for votes or for a confirmation.
    Responded {
        node: NodeId,
        is_granted: bool,
    },
    /// The candidate or the leader has counted the response of a node.
    Counted {
        node: NodeId,
        is_granted: bool,
    },
    /// The latest campaign has ended.
    ElectionEnded {
        is_won: bool,
    },
    RoleEnded {
        node: NodeId,
        end: RoleEnd,
    },
    /// A quorum of `config` has confirmed the latest read.
    ReadConfirmed {
        config: Arc<ConfState>,
    },
    /// The leader has applied a membership change, and assumes that new members are active.
    Reconfigured,
    /// The leader of `term` has stepped down, because no quorum of `config` had responded.
    CheckFailed {
        term: Term,
        config: Arc<ConfState>,
    },
    Committed(Arc<Commit>),
    /// The next tick ends a timeout of this many ticks. The expiry then picks a new timeout.
    TimerDue {
        timeout: u64,
    },
    /// The timers of the running voters, other than leaders, when the node's own has expired.
    TimerExpired(Arc<[Timer]>),
    Rejected(Arc<Rejection>),
    /// The leader has handled a rejection.
    BackedOff(Arc<Backoff>),
    /// The follower has accepted an append whose previous entry is at `index`.
    Matched {
        index: Index,
    },
    /// The leader has learned of the match.
    Acknowledged,
    /// Another leader or a snapshot has taken the place of the repair.
    Superseded,
    Removed(Arc<Removal>),
    /// A restart has truncated the torn record of the latest removal.
    TornRecordCut,
    Transition(Arc<Transition>),
    /// The follower has left the configuration, or the leader has won a later election.
    ProgressDiscarded,
}

/// A leader has advanced its commit index to `entry`.
#[derive(Clone, Debug, PartialEq)]
pub struct Commit {
    /// The leader's term.
    pub term: Term,
    pub entry: EntryId,
    pub config: ConfState,
    /// The nodes whose `Match` covered the entry. For a trace, the nodes that had the entry.
    pub counted: Vec<NodeId>,
}

/// An election timer, in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer {
    pub node: NodeId,
    pub elapsed_ms: u64,
    pub timeout_ms: u64,
}

/// A follower has rejected an append at a lower index than before in this repair.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rejection {
    pub leader: NodeId,
    pub term: Term,
    /// The index of the previous entry (`prevLogIndex`).
    pub index: Index,
    /// The last index of the follower's log, if that is less than `index`.
    pub log_end: Option<Index>,
    /// The follower's and the leader's term at `index`, if both are known.
    pub terms: Option<(Term, Term)>,
    /// The `RejectHint` and the `LogTerm` of the response.
    pub hint: EntryId,
    /// How the leader uses hints. A trace does not record that.
    pub strategy: Option<ProbeStrategy>,
}

/// What a leader has made of a rejection.
#[derive(Clone, Debug, PartialEq)]
pub struct Backoff {
    pub follower: NodeId,
    /// The `prevLogIndex` of the rejected append.
    pub rejected: Index,
    pub hint: EntryId,
    /// The state of the `Progress` before the rejection.
    pub state: raft_core::ProgressState,
    pub strategy: ProbeStrategy,
    /// The index at which the leader's search from the hint has ended.
    pub search: Index,
    pub next_before: Index,
    /// Where `MaybeDecrTo` has put `Next`.
    pub next_after: Index,
    /// Where `Next` is after that, if the leader has fallen back to a snapshot in the same step.
    pub next_after_snapshot: Option<Index>,
}

/// Entries have been removed from the end of a log.
#[derive(Clone, Debug, PartialEq)]
pub struct Removal {
    /// The first of the removed entries. There is at least one.
    pub entries: Vec<EntryView>,
    /// The index of the last removed entry.
    pub last: Index,
    pub reason: TruncateReason,
    /// Whether a part of the first entry's record has reached the disk.
    pub is_torn: bool,
    /// Whether the node has rejected an append of its present leader before.
    pub follows_rejection: bool,
}

/// A fact, and the position of the step in which it happened.
#[derive(Clone, Debug, PartialEq)]
pub struct Note {
    pub position: usize,
    pub fact: Fact,
}

/// The facts of the whole recorded run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Journal {
    notes: LiteMap<Topic, Vector<Note>>,
    /// Each change of the scope of the repairs, with its position.
    scopes: Vector<(usize, Option<Arc<RepairScope>>)>,
}

impl Journal {
    /// Iterates over the notes on a topic up to and including `position`, newest first.
    pub fn until(&self, topic: Topic, position: usize) -> impl Iterator<Item = &Note> + Clone {
        self.notes.get(&topic).into_iter().flat_map(move |notes| {
            let count = partition_point(notes, |note| note.position <= position);
            (0..count).rev().map(|at| &notes[at])
        })
    }

    /// Returns the facts on a topic that the step at `position` has added, in order.
    pub fn of_step(&self, topic: Topic, position: usize) -> Vec<&Fact> {
        let notes = self.until(topic, position).take_while(|note| note.position == position);
        let mut facts = Vec::from_iter(notes.map(|note| &note.fact));
        facts.reverse();
        facts
    }

    /// Returns the position of the latest note on a topic, up to and including `position`.
    pub fn latest(&self, topic: Topic, position: usize) -> Option<usize> {
        self.until(topic, position).next().map(|note| note.position)
    }

    /// Returns the latest step up to `position` in which a leader's `Progress` for a follower took
    /// transitions, and those transitions in order.
    pub fn latest_transitions(
        &self,
        leader: NodeId,
        follower: NodeId,
        position: usize,
    ) -> Option<(usize, Vec<Transition>)> {
        let topic = Topic::Progress { leader, follower };
        let step = self.latest(topic, position)?;
        let notes = self.until(topic, step).take_while(|note| note.position == step);
        let mut transitions = Vec::from_iter(notes.map_while(|note| match &note.fact {
            Fact::Transition(transition) => Some(**transition),
            _ => None,
        }));
        transitions.reverse();
        (!transitions.is_empty()).then_some((step, transitions))
    }

    /// Records the step in which `input` has caused `events`, and has led to `lab` at `position`.
    pub(crate) fn record(&mut self, position: usize, input: &Input, events: &[Event], lab: &Lab) {
        let mut recorder = Recorder { journal: self, position, lab, cause: Cause::Other };
        for (at, event) in events.iter().enumerate() {
            recorder.follow_cause(event);
            recorder.record_role_end(event, &events[..at]);
            recorder.record_election(event);
            recorder.record_leadership(event);
            recorder.record_progress(event);
            recorder.record_repair(event, &events[at + 1..]);
            if ends_request(event) {
                recorder.add(Topic::RequestEnd, Fact::Occurred);
            }
        }
        recorder.record_confirmed_read(events);
        recorder.record_repair_scope(events);
        if events.iter().any(is_replication) {
            recorder.add(Topic::Replication, Fact::Occurred);
        }
        if is_key_step(lab, events) {
            recorder.add(Topic::KeyStep, Fact::Occurred);
        }
        if events.iter().any(is_steady_write_failure) {
            recorder.add(Topic::SteadyWriteFailure, Fact::Occurred);
        }
        if is_action(input) {
            recorder.add(Topic::Action, Fact::Occurred);
        }
    }

    /// Discards everything that happened after `position`.
    pub(crate) fn truncate(&mut self, position: usize) {
        for (_, notes) in &mut self.notes {
            notes.truncate(partition_point(notes, |note| note.position <= position));
        }
        self.scopes.truncate(partition_point(&self.scopes, |(at, _)| *at <= position));
        self.notes.retain(|_, notes| !notes.is_empty());
    }
}

/// What a node is handling while it emits an event.
#[derive(Clone, Copy)]
enum Cause<'a> {
    Tick(NodeId),
    Message(&'a MessageView),
    Other,
}

/// Turns the events of one step into facts.
struct Recorder<'a> {
    journal: &'a mut Journal,
    position: usize,
    /// The simulator after the step.
    lab: &'a Lab,
    cause: Cause<'a>,
}

impl<'a> Recorder<'a> {
    fn follow_cause(&mut self, event: &'a Event) {
        self.cause = match event {
            Event::Node(NodeEvent::Ticked { node }) => Cause::Tick(*node),
            Event::Network(NetworkEvent::Delivered { message }) => Cause::Message(message),
            _ => self.cause,
        };
    }

    fn is_trace(&self) -> bool {
        self.lab.recording().is_some()
    }

    /// Returns a node's configuration, which is empty if the node has crashed in this step.
    fn config(&self, node: NodeId) -> Arc<ConfState> {
        Arc::new(self.lab.conf_state(node).unwrap_or_default())
    }

    /// Iterates over the facts on a topic, newest first.
    fn facts(&self, topic: Topic) -> impl Iterator<Item = &Fact> + Clone {
        let notes = self.journal.notes.get(&topic).into_iter();
        notes.flat_map(|notes| (0..notes.len()).rev().map(|at| &notes[at].fact))
    }

    fn add(&mut self, topic: Topic, fact: Fact) {
        let note = Note { position: self.position, fact };
        self.journal.notes.entry(topic).or_default().push_back(note);
    }

    /// Adds a fact unless the latest election or round of heartbeats already has it.
    fn add_to_round(&mut self, topic: Topic, fact: Fact) {
        let is_known = self.facts(topic).take_while(|it| !it.starts_round()).any(|it| *it == fact);
        if !is_known {
            self.add(topic, fact);
        }
    }

    /// Returns the fact that has started the latest election or round of heartbeats.
    fn round_start(&self, topic: Topic) -> Option<&Fact> {
        self.facts(topic).find(|fact| fact.starts_round())
    }
}

impl Fact {
    /// Returns whether the fact starts an election or a round of heartbeats.
    pub fn starts_round(&self) -> bool {
        matches!(self, Self::Campaigned { .. } | Self::ReadStarted { .. } | Self::CheckStarted)
    }
}

/// While the clock is off, ticks, stages and deliveries do by hand what the clock would do.
fn is_action(input: &Input) -> bool {
    match *input {
        Input::Next
        | Input::Wait { .. }
        | Input::Node(_, NodeInput::Tick | NodeInput::Stage | NodeInput::ThreadStage { .. })
        | Input::Message(_, MessageInput::Deliver) => false,
        Input::Node(..)
        | Input::Message(..)
        | Input::Network(_)
        | Input::AddNode
        | Input::Set(_)
        | Input::AsyncWrites { .. }
        | Input::SetClock { .. }
        | Input::Load { .. } => true,
    }
}

fn ends_request(event: &Event) -> bool {
    matches!(
        event,
        Event::Client(
            ClientEvent::RequestAnswered { .. }
                | ClientEvent::RequestFailed { .. }
                | ClientEvent::RequestUnknown { .. }
        )
    )
}

fn is_steady_write_failure(event: &Event) -> bool {
    matches!(event, Event::Client(it) if it.is_failure() && it.request().is_steady_write())
}

fn is_replication(event: &Event) -> bool {
    match event {
        Event::Log(LogEvent::Appended { .. }) => true,
        Event::Log(LogEvent::ProgressChanged { before, after, .. }) => {
            before.matched < after.matched
        }
        Event::Node(NodeEvent::StageDone { stage: HostStage::WalSync, work, .. }) => {
            work.entries.is_some()
        }
        _ => false,
    }
}
