//! A model of Raft that shares no code with the crate or with `raft-core`'s decisions.
//!
//! It computes each decision from the state before a step. The events tell it only what the node
//! was given, never what the node did.
mod follower;
mod leader;
mod node;

use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, NodeInput};
use node::Node;
use raft_core::{Index, Message, MessageType, NodeId};
use std::fmt;
use std::ops::Range;
use timeline::lab::Lab;

/// A decision in the etcd view. Answers are written as in links.
#[derive(Clone, Debug)]
pub(crate) struct Decision {
    pub kind: &'static str,
    pub node: NodeId,
    pub peer: Option<NodeId>,
    pub answer: String,
    /// The name and answer of each misconception whose answer is wrong.
    pub mistakes: Vec<(&'static str, String)>,
    /// The facts of the explanation, as in `too-short index=5 last=4`.
    pub facts: Vec<String>,
    /// The facts of the explanation in the Paper view, if those differ.
    paper_facts: Vec<String>,
    /// For a rejection that lowers `Next`, the values that the paper allows.
    pub paper_next: Range<Index>,
}

impl Decision {
    fn new(kind: &'static str, node: &Node, peer: Option<NodeId>, answer: impl ToString) -> Self {
        Self {
            kind,
            node: node.view.id,
            peer,
            answer: answer.to_string(),
            mistakes: Vec::new(),
            facts: Vec::new(),
            paper_facts: Vec::new(),
            paper_next: 0..0,
        }
    }

    fn mistake(&mut self, name: &'static str, answer: impl ToString) {
        let answer = answer.to_string();
        if answer != self.answer {
            self.mistakes.push((name, answer));
        }
    }

    fn fact(&mut self, text: impl ToString) {
        self.facts.push(text.to_string());
    }

    /// Returns the decision as the Paper view asks it, if it does.
    pub(crate) fn in_paper(&self) -> Option<Self> {
        match self.kind {
            "hint" | "send" => None,
            "next" if self.paper_next.is_empty() => None,
            "next" => Some(Self {
                answer: self.answer.replace("probe", ""),
                mistakes: Vec::new(),
                facts: self.paper_facts.clone(),
                ..self.clone()
            }),
            _ => Some(self.clone()),
        }
    }
}

/// Uses the form of [`describe`](crate::support::describe).
impl fmt::Display for Decision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} n{}", self.kind, self.node)?;
        if let Some(peer) = self.peer {
            write!(f, " with n{peer}")?;
        }
        write!(f, ": {}", self.answer)?;
        for (name, answer) in &self.mistakes {
            write!(f, ", {name} {answer}")?;
        }
        Ok(())
    }
}

/// Something that a host passes to raft.
enum Stimulus<'a> {
    Message(&'a Message),
    Proposal(NodeId),
    Report(NodeId),
}

impl<'a> Stimulus<'a> {
    fn of(event: &'a Event) -> Option<Self> {
        match event {
            Event::Network(NetworkEvent::Delivered { message }) => {
                Some(Self::Message(message.text.message()))
            }
            Event::Node(NodeEvent::Proposed { node, .. })
            | Event::Log(LogEvent::ConfChangeProposed { node, .. }) => Some(Self::Proposal(*node)),
            Event::Node(
                NodeEvent::UnreachableReported { node, .. }
                | NodeEvent::SnapshotReported { node, .. },
            ) => Some(Self::Report(*node)),
            _ => None,
        }
    }

    fn node(&self) -> NodeId {
        match self {
            Self::Message(message) => message.to,
            Self::Proposal(node) | Self::Report(node) => *node,
        }
    }
}

/// Returns the decisions of the step in which `input` leads from `before` to `after`.
pub(crate) fn decisions(
    before: &Lab,
    input: &Input,
    events: &[Event],
    after: &Lab,
) -> Vec<Decision> {
    let is_excluded = |event: &Event| {
        matches!(
            event,
            Event::Node(NodeEvent::StageDone { .. })
                | Event::Machine(MachineEvent::Panicked { .. })
        )
    };
    if before.rules().off().count() > 0 || events.iter().any(is_excluded) {
        return Vec::new();
    }
    if let Input::Node(id, NodeInput::Crash) = input {
        return Vec::from_iter(crash(&Node::new(before, *id), after));
    }
    let stimuli = Vec::from_iter(events.iter().filter_map(Stimulus::of));
    let Some(first) = stimuli.first() else {
        return Vec::new();
    };
    if stimuli.iter().filter(|it| it.node() == first.node()).count() > 1 {
        return Vec::new();
    }
    let node = Node::new(before, first.node());
    match first {
        Stimulus::Message(message) => match message.msg_type {
            MessageType::MsgVote => Vec::from_iter(follower::vote(&node, message)),
            MessageType::MsgApp => follower::append(&node, message),
            MessageType::MsgAppResp => leader::response(&node, message),
            MessageType::MsgProp => leader::proposal(&node, after),
            _ => Vec::new(),
        },
        Stimulus::Proposal(_) => leader::proposal(&node, after),
        Stimulus::Report(_) => Vec::new(),
    }
}

fn crash(node: &Node, after: &Lab) -> Option<Decision> {
    let (id, host) = (node.view.id, &node.view.host);
    if node.config().torn_tail || node.internals().unstable.snapshot.is_some() {
        return None;
    }
    if host.wal_synced == 0 && after.cluster()?.config().bootstrap {
        return None;
    }
    // The question is about the log after a restart, which the crashed node's view only suggests.
    let mut restarted = after.clone();
    restarted.apply(&Input::Node(id, NodeInput::Restart));
    let restarted = Node::new(&restarted, id);
    assert_eq!(restarted.last(), host.wal_synced);

    let storage = node.lab.storage(id).expect("the node is running");
    let mut decision = Decision::new("crash", node, None, host.wal_synced);
    decision.mistake("memory-survives", node.last());
    decision.mistake("written-is-durable", host.wal_last);
    decision.mistake("storage-is-disk", storage.last);
    decision.mistake("only-committed", node.committed());
    decision.fact(match restarted.last() {
        0 => "nothing-synced".to_owned(),
        last => format!("synced synced={last}"),
    });
    let mut entries = node.terms.range(restarted.view.log.first.max(node.view.log.first)..);
    if let Some((first, _)) = entries.find(|(at, term)| restarted.terms.get(at) != Some(term)) {
        decision.fact(format!("not-synced entries={first}..{}", node.last()));
    }
    Some(decision)
}
