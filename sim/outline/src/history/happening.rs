//! The actions and outcomes that the history lists.

use super::operation::{Fate, OperationId};
use super::repairs::Repair;
use super::replay::Step;
use cluster::event::{ClientEvent, Event, LabEvent, LogEvent, MachineEvent, NodeEvent};
use cluster::input::{Input, MessageInput, NetworkInput, NodeInput};
use cluster::kv::Reply;
use i18n::keys::{self, Key};
use raft_core::StateType::{Candidate, Follower, Leader, PreCandidate};
use raft_core::{ConfState, NodeId, Term};
use std::sync::Arc;

#[derive(Clone)]
pub(super) struct Note {
    pub position: usize,
    pub happening: Happening,
}

#[derive(Clone)]
pub(super) enum Happening {
    Proposal {
        id: OperationId,
        node: NodeId,
    },
    Read(OperationId),
    /// An action on a node, with its text for any number of nodes.
    OnNode(Key, NodeId),
    Partition(Vec<Vec<NodeId>>),
    Heal,
    MessageDrop,
    /// Any other action, with the event that describes it.
    Action(Arc<Event>),
    Elected {
        node: NodeId,
        term: Term,
    },
    SteppedDown(NodeId),
    ElectionFailed(NodeId),
    Verdict {
        id: OperationId,
        fate: Fate,
        overturns: bool,
    },
    Repair(Repair),
    ReadAnswered {
        text: Arc<str>,
        reply: Reply,
        is_stale: bool,
    },
    Violation(&'static str),
    /// The first node has applied a membership change.
    Members(Arc<ConfState>),
    /// Any other outcome, with the event that describes it.
    Outcome(Arc<Event>),
}

impl Happening {
    /// Returns the action of a step, unless it is a write or a read, or has changed nothing.
    pub(super) fn of_action(step: &Step) -> Option<Self> {
        let event = step.events.first()?;
        let described = || Happening::Action(Arc::new(event.clone()));
        Some(match step.input {
            Input::Node(_, NodeInput::Propose { .. } | NodeInput::Ask { .. })
            | Input::SetClock { .. } => return None,
            Input::Node(node, input) => {
                text_of(input).map_or_else(described, |it| Happening::OnNode(it, *node))
            }
            Input::Network(NetworkInput::Isolate { node }) => {
                Happening::OnNode(keys::HISTORY_ISOLATE, *node)
            }
            Input::Network(NetworkInput::Partition { groups }) => {
                Happening::Partition(groups.clone())
            }
            Input::Network(NetworkInput::Heal) => Happening::Heal,
            Input::Message(_, MessageInput::Drop) => Happening::MessageDrop,
            _ => described(),
        })
    }

    /// Returns the outcome that an event is by itself.
    pub(super) fn of_event(step: &Step, event: &Event) -> Option<Self> {
        let described = || Happening::Outcome(Arc::new(event.clone()));
        Some(match *event {
            Event::Node(NodeEvent::RoleChanged { node, term, from, to }) => match (from, to) {
                (_, Leader) => Happening::Elected { node, term },
                (Leader, _) => Happening::SteppedDown(node),
                (Follower, _) | (PreCandidate, Candidate) => return None,
                (PreCandidate | Candidate, _) => Happening::ElectionFailed(node),
            },
            Event::Client(ClientEvent::RequestAnswered {
                ref text,
                reply: ref reply @ Reply::Value(_),
                ref stale,
                ..
            }) => Happening::ReadAnswered {
                text: text.clone(),
                reply: reply.clone(),
                is_stale: stale.is_some(),
            },
            Event::Lab(LabEvent::Violated { ref violation }) => {
                Happening::Violation(violation.invariant)
            }
            Event::Log(LogEvent::ConfChanged { ref config, .. }) => {
                Happening::Members(Arc::new(config.clone()))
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

    /// Returns whether a `later` happening can share a row that starts with this one.
    pub(super) fn is_like(&self, later: &Self) -> bool {
        use Happening::{ElectionFailed, MessageDrop, OnNode, Proposal, Repair, Verdict};
        match (self, later) {
            (Proposal { node, .. }, Proposal { node: other, .. }) => node == other,
            (OnNode(text, _), OnNode(other, _)) => text == other,
            (MessageDrop, MessageDrop) | (ElectionFailed(_), ElectionFailed(_)) => true,
            (Verdict { fate, overturns, .. }, Verdict { fate: next, overturns: other, .. }) => {
                fate.is_like(next) && overturns == other
            }
            (Happening::Violation(name), Happening::Violation(other)) => name == other,
            (Repair(repair), Repair(other)) => repair.is_like(other),
            _ => false,
        }
    }

    pub(super) fn node(&self) -> Option<NodeId> {
        match *self {
            Happening::Proposal { node, .. }
            | Happening::OnNode(_, node)
            | Happening::Elected { node, .. }
            | Happening::SteppedDown(node)
            | Happening::ElectionFailed(node)
            | Happening::Repair(Repair { follower: node, .. }) => Some(node),
            _ => None,
        }
    }

    pub(super) fn write(&self) -> Option<OperationId> {
        match *self {
            Happening::Proposal { id, .. } | Happening::Verdict { id, .. } => Some(id),
            _ => None,
        }
    }
}

fn text_of(input: &NodeInput) -> Option<Key> {
    Some(match input {
        NodeInput::Crash => keys::HISTORY_CRASH,
        NodeInput::Restart => keys::HISTORY_RESTART,
        NodeInput::Pause => keys::HISTORY_PAUSE,
        NodeInput::Resume => keys::HISTORY_RESUME,
        NodeInput::Campaign => keys::HISTORY_CAMPAIGN,
        NodeInput::StallDisk { on: true } => keys::HISTORY_STALL,
        NodeInput::StallDisk { on: false } => keys::HISTORY_RESUME_DISK,
        NodeInput::LoseDisk => keys::HISTORY_LOSE_DISK,
        NodeInput::TakeSnapshot => keys::HISTORY_SNAPSHOT,
        _ => return None,
    })
}
