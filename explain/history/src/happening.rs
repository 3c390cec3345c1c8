//! The actions and outcomes that the history lists.

use super::History;
use super::operation::{Effect, Fate, OperationId};
use super::repairs::{CatchUp, Discard};
use super::replay::Step;
use super::transfers::TransferEnd;
use cluster::event::{
    ClientEvent, Event, LabEvent, LogEvent, MachineEvent, NetworkEvent, RetryReason, UnknownReason,
};
use cluster::input::{Input, MessageInput, NetworkInput, NodeInput};
use cluster::kv::Reply;
use cluster::view::Stale;
use i18n::keys::{self, Key};
use narration::format::Depth;
use raft_core::{ConfState, EntryId, Index, MessageType, NONE, NodeId};
use sentences::claims::ClaimChecker;
use sentences::step_context::StepContext;
use sentences::typed_args;
use status::slowness::SlowPart;
use std::sync::Arc;
use timeline::journal::RoleEnd;

#[derive(Clone)]
pub(super) struct Note {
    pub position: usize,
    pub at_ms: u64,
    pub happening: Happening,
}

#[derive(Clone)]
pub(super) enum Happening {
    /// The first attempt of an operation.
    Sent {
        id: OperationId,
        node: NodeId,
        is_write: bool,
    },
    /// An action on a node, with its text for any number of nodes.
    OnNode(Key, NodeId),
    /// A crash, with the commit index in memory and on disk if those differ.
    Crash(NodeId, Option<(Index, Index)>),
    Partition(Vec<Vec<NodeId>>),
    Heal,
    /// The last link of an isolated node is restored, as the event describes.
    Reconnect(NodeId, Arc<Event>),
    /// The rate and the node of the steady writes, or `None` if they stop.
    Load(Option<(u64, NodeId)>),
    /// The bad period with this number has its first write.
    BadPeriod(usize),
    /// A follower no longer keeps up with the steady writes.
    FallsBehind {
        node: NodeId,
        leader: NodeId,
        parts: Vec<SlowPart>,
    },
    /// A follower gets one snapshot after another.
    SnapshotAgain {
        leader: NodeId,
        node: NodeId,
        /// The sentence that says what has become of the previous one, if the leader knows.
        reason: Option<Key>,
    },
    MessageDrop,
    Delivery {
        kind: MessageType,
        from: NodeId,
        to: NodeId,
    },
    /// Any other action, with the event that describes it.
    Action(Arc<Event>),
    RoleEnded(NodeId, RoleEnd),
    /// The attempt on the node `previous` has ended for this reason.
    Retry {
        id: OperationId,
        node: NodeId,
        previous: NodeId,
        reason: RetryReason,
        is_write: bool,
    },
    Verdict {
        id: OperationId,
        fate: Fate,
        overturns: bool,
    },
    /// A further copy of a request is committed.
    Skipped(OperationId),
    /// The last of these entries of a plain proposal is committed, after another write or not.
    Repeated {
        id: OperationId,
        after: Option<OperationId>,
        entries: Vec<EntryId>,
    },
    Effect(OperationId, Effect),
    /// A crash has taken these writes from a node's log.
    Unsynced(NodeId, Vec<OperationId>),
    Discard(NodeId, Discard),
    CaughtUp(Box<CatchUp>),
    /// A repair has ended while newer steady writes are in flight.
    KeepsUp(Box<CatchUp>),
    ReadEnded {
        id: OperationId,
        node: NodeId,
        end: ReadEnd,
    },
    TransferEnded(NodeId, TransferEnd),
    Violation(&'static str),
    /// The first node has applied a membership change.
    Members(Arc<ConfState>),
    /// Any other outcome, with the event that describes it.
    Outcome(Arc<Event>),
}

#[derive(Clone)]
pub(super) enum ReadEnd {
    Answered { value: Option<Arc<str>>, stale: Option<Stale> },
    TimedOut,
    Dropped,
    Crashed,
}

impl Happening {
    /// Returns the action of a step, unless it is an operation or has changed nothing.
    pub(super) fn of_action(step: &Step) -> Option<Self> {
        // This is the only action without an event.
        if let Input::Load { .. } = step.input {
            return Some(Happening::Load(step.lab.cluster()?.load()));
        }
        let event = step.events.first()?;
        let described = || Happening::Action(Arc::new(event.clone()));
        Some(match *step.input {
            // While the clock is off, a delivery is only how time passes.
            Input::Message(_, MessageInput::Deliver) if step.lab.config()?.clock => {
                let Event::Network(
                    NetworkEvent::Delivered { message }
                    | NetworkEvent::Queued { message }
                    | NetworkEvent::Lost { message, .. },
                ) = event
                else {
                    return None;
                };
                Happening::Delivery { kind: message.kind, from: message.from, to: message.to }
            }
            _ if !step.is_action => return None,
            Input::Node(
                _,
                NodeInput::Propose { .. }
                | NodeInput::Ask { .. }
                | NodeInput::ProposeConfChange { .. },
            )
            | Input::SetClock { .. } => return None,
            Input::Node(node, NodeInput::Crash) => Happening::Crash(node, lost_commit(step, event)),
            Input::Node(node, ref input) => {
                text_of(input).map_or_else(described, |it| Happening::OnNode(it, node))
            }
            Input::Network(NetworkInput::Isolate { node }) => {
                Happening::OnNode(keys::ROW_ISOLATE, node)
            }
            Input::Network(NetworkInput::Partition { ref groups })
                if groups.len() == 1 && step.lab.cuts().is_empty() =>
            {
                Happening::Heal
            }
            Input::Network(NetworkInput::Partition { ref groups }) => {
                Happening::Partition(groups.clone())
            }
            Input::Network(NetworkInput::Heal) => Happening::Heal,
            Input::Network(NetworkInput::Uncut { from, to }) => {
                let node = step.lab.cluster().and_then(|it| it.reconnected_by(from, to));
                node.map_or_else(described, |it| Happening::Reconnect(it, event.clone().into()))
            }
            Input::Message(_, MessageInput::Drop) => Happening::MessageDrop,
            _ => described(),
        })
    }

    /// Returns a violation, an installed snapshot, or a crash or a start that no action has caused.
    pub(super) fn of_event(step: &Step, event: &Event) -> Option<Self> {
        let described = || Happening::Outcome(Arc::new(event.clone()));
        Some(match *event {
            Event::Lab(LabEvent::Violated { ref violation }) => {
                Happening::Violation(violation.invariant)
            }
            Event::Log(LogEvent::SnapshotInstalled { .. })
            | Event::Machine(MachineEvent::Panicked { .. }) => described(),
            Event::Machine(MachineEvent::Crashed { .. } | MachineEvent::Restarted { .. })
                if !step.is_action =>
            {
                described()
            }
            _ => return None,
        })
    }

    /// Returns the end of a request, which the caller knows to be a read.
    pub(super) fn of_read(id: OperationId, event: &ClientEvent) -> Option<Self> {
        let (node, end) = match *event {
            ClientEvent::RequestAnswered {
                node,
                reply: Reply::Value(ref value),
                ref stale,
                ..
            } => (node, ReadEnd::Answered { value: value.clone(), stale: stale.clone() }),
            ClientEvent::RequestFailed { node, .. } => (node, ReadEnd::Dropped),
            ClientEvent::RequestUnknown { node, reason, .. } => match reason {
                UnknownReason::TimedOut => (node, ReadEnd::TimedOut),
                UnknownReason::Crashed => (node, ReadEnd::Crashed),
            },
            _ => return None,
        };
        Some(Happening::ReadEnded { id, node, end })
    }

    /// Returns whether a `later` happening can share a row that starts with this one.
    pub(super) fn is_like(&self, later: &Self) -> bool {
        use Happening::{
            CaughtUp, Discard, MessageDrop, OnNode, Retry, RoleEnded, Sent, Skipped, Verdict,
            Violation,
        };
        match (self, later) {
            (Sent { node, is_write: true, .. }, Sent { node: other, is_write: true, .. }) => {
                node == other
            }
            (
                Retry { node, previous, reason, is_write: true, .. },
                Retry {
                    node: other,
                    previous: its_previous,
                    reason: its_reason,
                    is_write: true,
                    ..
                },
            ) => (node, previous, reason) == (other, its_previous, its_reason),
            (OnNode(text, _), OnNode(other, _)) => text == other,
            (MessageDrop, MessageDrop)
            | (Happening::Crash(..), Happening::Crash(..))
            | (Skipped(_), Skipped(_)) => true,
            (Happening::Action(_) | Happening::Reconnect(..), _) => {
                self.cuts_link().is_some() && self.cuts_link() == later.cuts_link()
            }
            (RoleEnded(_, RoleEnd::Elected { .. } | RoleEnd::SteppedDown(_)), _) => false,
            (RoleEnded(_, end), RoleEnded(_, other)) => end == other,
            (Verdict { fate, overturns, .. }, Verdict { fate: next, overturns: other, .. }) => {
                fate.is_like(next) && overturns == other
            }
            (Happening::Effect(_, Effect::OutsideWindow), Happening::Effect(_, effect)) => {
                *effect == Effect::OutsideWindow
            }
            (Violation(name), Violation(other)) => name == other,
            (
                Happening::SnapshotAgain { node, reason, .. },
                Happening::SnapshotAgain { node: other, reason: same, .. },
            ) => (node, reason) == (other, same),
            (Discard(_, discard), Discard(_, other)) => discard == other,
            (Happening::KeepsUp(repair), Happening::KeepsUp(other)) => {
                repair.reason() == other.reason()
            }
            (CaughtUp(repair), CaughtUp(other)) => {
                (repair.rejections, repair.reason()) == (other.rejections, other.reason())
            }
            _ => false,
        }
    }

    /// Returns whether the claims of its row hold for some nodes after a step. A row that only
    /// repeats an event has none.
    pub(super) fn holds_after(&self, step: &Step, nodes: &[NodeId]) -> bool {
        let (sentence, leader) = match *self {
            Happening::CaughtUp(_) => (keys::ROW_CATCHES_UP, NONE),
            Happening::KeepsUp(_) => (keys::ROW_KEEPS_UP, NONE),
            Happening::RoleEnded(_, RoleEnd::PreVoteEnded { leader }) => {
                (keys::ROW_PRE_VOTE_ENDS, leader)
            }
            Happening::FallsBehind { leader, .. } => (keys::ROW_FALLS_BEHIND, leader),
            _ => return true,
        };
        let args = typed_args![nodes = nodes.to_vec(), leader];
        ClaimChecker { step: &StepContext::for_logs(step.lab), args }.all_claims_hold(sentence)
    }

    /// Returns the node that a shared row lists for this happening.
    pub(super) fn node(&self) -> Option<NodeId> {
        match *self {
            Happening::OnNode(_, node)
            | Happening::Crash(node, _)
            | Happening::RoleEnded(node, _)
            | Happening::FallsBehind { node, .. }
            | Happening::Unsynced(node, _)
            | Happening::Discard(node, _) => Some(node),
            _ => self.repair().map(|repair| repair.follower),
        }
    }

    pub(super) fn repair(&self) -> Option<&CatchUp> {
        match self {
            Happening::CaughtUp(repair) | Happening::KeepsUp(repair) => Some(repair),
            _ => None,
        }
    }

    pub(super) fn operation(&self) -> Option<OperationId> {
        match *self {
            Happening::Sent { id, .. }
            | Happening::Retry { id, .. }
            | Happening::Verdict { id, .. }
            | Happening::Skipped(id)
            | Happening::Repeated { id, .. }
            | Happening::Effect(id, _)
            | Happening::ReadEnded { id, .. } => Some(id),
            _ => None,
        }
    }

    /// Returns whether it cuts a link, or else restores one. Anything else has `None`.
    pub(super) fn cuts_link(&self) -> Option<bool> {
        self.link().map(|(_, is_cut)| is_cut)
    }

    /// Returns the link that it cuts or restores, and whether it cuts it.
    pub(super) fn link(&self) -> Option<((NodeId, NodeId), bool)> {
        let (Happening::Action(event) | Happening::Reconnect(_, event)) = self else {
            return None;
        };
        match **event {
            Event::Network(NetworkEvent::LinkCut { from, to }) => Some(((from, to), true)),
            Event::Network(NetworkEvent::LinkRestored { from, to }) => Some(((from, to), false)),
            _ => None,
        }
    }

    /// Returns whether it is an action other than a request.
    fn is_fault_or_repair(&self) -> bool {
        use Happening::{Action, Crash, Delivery, Heal, Load, MessageDrop, OnNode, Partition};
        matches!(
            self,
            Crash(..)
                | OnNode(..)
                | Partition(_)
                | Heal
                | Happening::Reconnect(..)
                | Load(_)
                | MessageDrop
                | Delivery { .. }
                | Action(_)
        )
    }

    pub(super) fn is_action(&self) -> bool {
        self.is_fault_or_repair() || matches!(self, Happening::Sent { .. })
    }

    /// Returns whether it has no row of its own, like the start or the end of a steady write. The
    /// crash of a leader has the row of any crash.
    pub(super) fn is_routine(&self, history: &History) -> bool {
        if matches!(self, Happening::RoleEnded(_, RoleEnd::LeaderCrashed)) {
            return true;
        }
        self.operation().is_some_and(|id| history.operation(id).is_steady_write())
            && matches!(
                self,
                Happening::Sent { .. }
                    | Happening::Skipped(_)
                    | Happening::Verdict { fate: Fate::Never(_), .. }
                    | Happening::Verdict { fate: Fate::Committed { .. }, overturns: false, .. }
            )
    }

    /// Returns whether it is alarming, or a stale read.
    pub(super) fn is_bad_news(&self) -> bool {
        self.is_alarming()
            || matches!(
                self,
                Happening::ReadEnded { end: ReadEnd::Answered { stale: Some(_), .. }, .. }
            )
    }

    /// Returns whether Raft's guarantees have failed.
    pub(super) fn is_alarming(&self) -> bool {
        matches!(self, Happening::Violation(_) | Happening::Verdict { fate: Fate::Revoked(_), .. })
    }
}

/// Only the etcd view shows the commit index of a node that is down.
fn lost_commit(step: &Step, crash: &Event) -> Option<(Index, Index)> {
    let Event::Machine(MachineEvent::Crashed { node, was, .. }) = crash else {
        return None;
    };
    let on_disk = step.lab.node_summaries().iter().find(|it| it.id == *node)?.log.committed;
    let is_shown = step.depth == Depth::Etcd && step.lab.cluster().is_some();
    (is_shown && on_disk < was.commit).then_some((was.commit, on_disk))
}

fn text_of(input: &NodeInput) -> Option<Key> {
    Some(match input {
        NodeInput::Restart => keys::ROW_RESTART,
        NodeInput::Pause => keys::ROW_PAUSE,
        NodeInput::Resume => keys::ROW_RESUME,
        NodeInput::Campaign => keys::ROW_CAMPAIGN,
        NodeInput::StallDisk { on: true } => keys::ROW_STALL,
        NodeInput::StallDisk { on: false } => keys::ROW_RESUME_DISK,
        NodeInput::LoseDisk => keys::ROW_LOSE_DISK,
        NodeInput::TakeSnapshot => keys::ROW_SNAPSHOT,
        _ => return None,
    })
}
