//! How the host's types appear in recorded calls.
use super::job::{Job, Source};
use super::node::{Answer, Case, Data, Msg, Node};
use super::raft_node::RaftNode;
use super::startup::NodeConfig;
use super::{Host, HttpRequest, Membership, Response, Write};
use crate::kv::{Command, parse_plain_proposal};
use crate::log_tail::LogTail;
use crate::observe::payload_text;
use crate::storage::HostStorage;
use crate::view::HostStage;
use raft_core::calls::{OnNode, ToValue, Value};
use raft_core::{ConfState, NodeId};

impl OnNode for Host {
    fn node(&self) -> NodeId {
        self.id
    }
}

impl OnNode for RaftNode<'_> {
    fn node(&self) -> NodeId {
        self.id
    }
}

impl OnNode for Node<'_> {
    fn node(&self) -> NodeId {
        self.raw.node()
    }
}

fn name(text: &str) -> Value {
    Value::Text(text.to_owned())
}

impl ToValue for HostStage {
    fn to_value(&self) -> Value {
        Value::Text(format!("{self:?}"))
    }
}

impl ToValue for LogTail {
    fn to_value(&self) -> Value {
        Value::Entries(self.first()..=self.last())
    }
}

impl ToValue for HostStorage {
    fn to_value(&self) -> Value {
        Value::Struct(vec![
            ("hardState", self.hard_state.to_value()),
            ("snapshot", Value::Index(self.snapshot_index())),
            ("ents", self.log.to_value()),
        ])
    }
}

impl ToValue for NodeConfig {
    /// Lists the fields that raftexample sets.
    fn to_value(&self) -> Value {
        let config = &self.0;
        Value::Struct(vec![
            ("ID", Value::Node(config.id)),
            ("ElectionTick", config.election_tick.to_value()),
            ("HeartbeatTick", config.heartbeat_tick.to_value()),
            ("MaxSizePerMsg", config.max_size_per_msg.to_value()),
            ("MaxInflightMsgs", config.max_inflight_msgs.to_value()),
        ])
    }
}

fn membership(state: &ConfState) -> Value {
    let sets = [
        ("Voters", &state.voters),
        ("VotersOutgoing", &state.voters_outgoing),
        ("Learners", &state.learners),
    ];
    let nodes = |ids: &[NodeId]| Value::Tuple(ids.iter().copied().map(Value::Node).collect());
    let sets = sets.into_iter().filter(|(_, ids)| !ids.is_empty());
    Value::Struct(sets.map(|(name, ids)| (name, nodes(ids))).collect())
}

impl ToValue for Membership {
    fn to_value(&self) -> Value {
        membership(&self.0)
    }
}

impl ToValue for Job {
    /// Shows a Ready as it was taken, even after a stage has moved some of its contents out.
    fn to_value(&self) -> Value {
        let mut value = match &self.source {
            Source::Ready(ready) => ready.to_value(),
            Source::Message(message) => message.to_value(),
            Source::ToApply(ap) => Value::Struct(vec![match &ap.snapshot {
                Some(snapshot) => ("snapshot", snapshot.to_value()),
                None => ("entries", ap.entries.to_value()),
            }]),
            Source::Empty => ().to_value(),
        };
        if let Value::Struct(fields) = &mut value {
            let is_earlier = |name| matches!(name, "HardState" | "Snapshot" | "Entries");
            let mut at = fields.iter().filter(|(name, _)| is_earlier(*name)).count();
            if let Some((first, last)) = self.applied {
                fields.insert(at, ("CommittedEntries", Value::Entries(first..=last)));
            }
            at += usize::from(self.applied.is_some() || !self.committed_entries().is_empty());
            if !self.sent.is_empty() {
                fields.insert(at, ("Messages", self.sent.len().to_value()));
            }
        }
        value
    }
}

impl ToValue for Case {
    /// Names the channel. The arm of the case shows the value that it carries.
    fn to_value(&self) -> Value {
        name(match self {
            Self::Propc(_) => "propc",
            Self::Recvc(_) => "recvc",
            Self::Confc(_) => "confc",
            Self::Tickc => "tickc",
            Self::Readyc => "readyc",
            Self::Advancec(_) => "advancec",
        })
    }
}

impl ToValue for Msg {
    fn to_value(&self) -> Value {
        let msg_type = self.msg_type().to_value();
        match self {
            Self::Received(message) => message.to_value(),
            Self::Prop(data) => Value::Struct(vec![("Type", msg_type), ("Data", data.to_value())]),
            _ => msg_type,
        }
    }
}

impl ToValue for Data {
    fn to_value(&self) -> Value {
        payload_text(&self.0).to_value()
    }
}

impl ToValue for Answer {
    fn to_value(&self) -> Value {
        match self {
            Self::None => ().to_value(),
            Self::Blocked => name("Blocked"),
            Self::Stepped(Ok(())) => name("Ok"),
            Self::Stepped(Err(error)) => error.to_value(),
            Self::ConfState(Ok(state)) => membership(state),
            Self::ConfState(Err(error)) => error.to_value(),
            Self::Ready(ready) => ready.to_value(),
        }
    }
}

impl ToValue for HttpRequest {
    fn to_value(&self) -> Value {
        match self {
            Self::Put(write) => Value::Struct(vec![("PUT", write.text().to_value())]),
            Self::Get(key) => Value::Struct(vec![("GET", key.to_value())]),
            Self::ReadIndex(_) => name("ReadIndex"),
        }
    }
}

impl ToValue for Write {
    fn to_value(&self) -> Value {
        match self {
            Self::Plain(text) => {
                let (key, value) = parse_plain_proposal(text.as_bytes());
                Command::Put { key, value }.to_value()
            }
            Self::Tagged(command, _) => command.to_value(),
        }
    }
}

impl ToValue for Response {
    fn to_value(&self) -> Value {
        match self {
            Self::Accepted => name("Accepted"),
            Self::Blocked => name("Blocked"),
            Self::Dropped => name("Dropped"),
            Self::Value(value) => value.to_value(),
        }
    }
}
