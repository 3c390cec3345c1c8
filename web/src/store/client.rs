//! Requests of clients and proposals: their drafts, what is suggested, and who gets them.
use super::commands::refusal_notice;
use super::selection::leader_of;
use super::{Store, replace};
use crate::action::Client;
use cluster::input::{Input, NodeInput, ReadMode, Refusal, Request};
use raft_core::StateType;

/// Upper limit for keys and values in the fields. Larger than what the simulator accepts, so that its refusal can be shown.
const MAX_FIELD_CHARS: usize = 4_000;

/// The kinds of requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Operation {
    #[default]
    Put,
    Get,
    /// Compare-and-set.
    Cas,
    Delete,
}

impl Operation {
    pub const ALL: [Self; 4] = [Self::Put, Self::Get, Self::Cas, Self::Delete];

    /// The name in attributes and keys.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Put => "put",
            Self::Get => "get",
            Self::Cas => "cas",
            Self::Delete => "delete",
        }
    }
}

/// An edit of one field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    Operation(Operation),
    /// The guarantee of a read.
    Mode(ReadMode),
    Key(String),
    Value(String),
    /// The value that a compare-and-set expects; empty: the key must not exist.
    Expected(String),
    /// `None`: the leader, or else the first node that runs.
    Via(Option<u64>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestDraft {
    pub operation: Operation,
    pub mode: ReadMode,
    pub key: String,
    pub value: String,
    pub expected: String,
    /// `None`: the leader, or else the first node that runs.
    pub via: Option<u64>,
}

impl Default for RequestDraft {
    fn default() -> Self {
        Self {
            operation: Operation::Put,
            mode: ReadMode::Index,
            key: "x".to_owned(),
            value: "1".to_owned(),
            expected: String::new(),
            via: None,
        }
    }
}

impl RequestDraft {
    pub fn request(&self) -> Request {
        let key = self.key.trim().into();
        let value = self.value.as_str().into();
        match self.operation {
            Operation::Put => Request::Put { key, value },
            Operation::Get => Request::Get {
                key,
                mode: self.mode,
            },
            Operation::Delete => Request::Delete { key },
            Operation::Cas => Request::Cas {
                key,
                expected: (!self.expected.is_empty()).then(|| self.expected.as_str().into()),
                value,
            },
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClientState {
    /// The proposal; empty: the suggestion.
    pub draft: String,
    pub request: RequestDraft,
}

/// Upper limit for the proposal, larger than what the simulator accepts, so that its refusal can be shown.
const MAX_DRAFT_CHARS: usize = 20_000;

impl Store {
    pub(super) fn reduce_client(&mut self, client: Client) -> bool {
        match client {
            Client::Draft(text) => {
                let short = text.chars().take(MAX_DRAFT_CHARS).collect();
                replace(&mut self.client.draft, short)
            }
            Client::ProposeDraft => self.propose(None, self.proposal()),
            Client::Propose { via, text } => self.propose(via, text),
            Client::Edit(edit) => self.edit_request(edit),
            Client::Ask => self.ask(),
        }
    }

    /// The proposal if nothing was drafted: `x=1`, then `x=2`, ...
    pub fn suggestion(&self) -> String {
        let nodes = self.lab().nodes();
        let values = nodes.iter().flat_map(|node| node.kv.iter());
        let numbers =
            values.filter_map(|(key, value)| (&**key == "x").then(|| value.parse().ok())?);
        let last = numbers.max().unwrap_or(0).max(self.run.proposals);
        format!("x={}", last + 1)
    }

    /// The node that gets a request if none is chosen: the leader, or else the first that runs.
    pub fn default_via(&self) -> Option<u64> {
        let nodes = self.lab().nodes();
        let mut running = nodes.iter().filter(|node| node.up);
        let mut leaders = running
            .clone()
            .filter(|node| node.role == StateType::Leader);
        let selected = leaders.find(|node| Some(node.id) == self.selection.node);
        Some(selected.or(leader_of(&nodes)).or(running.next())?.id)
    }

    /// The drafted proposal, or else the suggestion.
    pub fn proposal(&self) -> String {
        match self.client.draft.as_str() {
            "" => self.suggestion(),
            draft => draft.to_owned(),
        }
    }

    /// Sends the text `x=1` as a put request; without `=` it is a key with an empty value.
    pub(super) fn propose(&mut self, via: Option<u64>, text: String) -> bool {
        let Some(node) = via.or_else(|| self.default_via()) else {
            return self.notify("notice.nobody_up", Vec::new());
        };
        let text = text.trim();
        if text.is_empty() {
            let (key, args) = refusal_notice(&Refusal::EmptyProposal);
            return self.notify(key, args);
        }
        let (key, value) = text.split_once('=').unwrap_or((text, ""));
        let request = Request::Put {
            key: key.into(),
            value: value.into(),
        };
        if self.push_all([Input::Node(node, NodeInput::Ask { request })]) {
            self.run.proposals += 1;
            self.client.draft.clear();
        }
        true
    }

    pub(super) fn edit_request(&mut self, edit: Edit) -> bool {
        let short = |text: String| text.chars().take(MAX_FIELD_CHARS).collect();
        let request = &mut self.client.request;
        match edit {
            Edit::Operation(operation) => replace(&mut request.operation, operation),
            Edit::Mode(mode) => replace(&mut request.mode, mode),
            Edit::Key(text) => replace(&mut request.key, short(text)),
            Edit::Value(text) => replace(&mut request.value, short(text)),
            Edit::Expected(text) => replace(&mut request.expected, short(text)),
            Edit::Via(node) => replace(&mut request.via, node),
        }
    }

    /// Sends the request through the chosen node, or through the leader.
    pub(super) fn ask(&mut self) -> bool {
        let Some(node) = self.client.request.via.or_else(|| self.default_via()) else {
            return self.notify("notice.nobody_up", Vec::new());
        };
        let request = self.client.request.request();
        self.push(Input::Node(node, NodeInput::Ask { request }))
    }
}
