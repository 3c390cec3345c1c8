//! Client requests and proposals: their drafts, the suggested value, and the node that receives
//! them.
use super::RunState;
use super::commands::{Commands, rejection_notice};
use super::selection::Selection;
use crate::action::Client;
use crate::i18n::keys;
use cluster::input::{Input, InputError, NodeInput, ReadMode, Request};
use raft_core::StateType;

/// Maximum length of a key or value field. It exceeds the simulator's limit so that the user can
/// see the simulator reject the request.
const MAX_FIELD_CHARS: usize = 4_000;

/// The type of a client request.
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
}

/// A change to one field of the [`RequestDraft`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RequestEdit {
    Operation(Operation),
    /// The consistency guarantee of a read.
    Mode(ReadMode),
    Key(String),
    Value(String),
    /// The value that a compare-and-set expects. Empty means that the key must not exist.
    Expected(String),
    /// The node that receives the request. `None` means [`Selection::default_via`].
    Via(Option<u64>),
}

/// The request that is being edited in the client panel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestDraft {
    pub operation: Operation,
    pub mode: ReadMode,
    pub key: String,
    pub value: String,
    pub expected: String,
    /// The node that receives the request. `None` means [`Selection::default_via`].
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
    fn edit(&mut self, edit: RequestEdit) {
        let truncate = |text: String| text.chars().take(MAX_FIELD_CHARS).collect();
        match edit {
            RequestEdit::Operation(operation) => self.operation = operation,
            RequestEdit::Mode(mode) => self.mode = mode,
            RequestEdit::Key(text) => self.key = truncate(text),
            RequestEdit::Value(text) => self.value = truncate(text),
            RequestEdit::Expected(text) => self.expected = truncate(text),
            RequestEdit::Via(node) => self.via = node,
        }
    }

    /// Builds the request, using only the fields that its operation needs.
    pub fn request(&self) -> Request {
        let key = self.key.trim().into();
        let value = self.value.as_str().into();
        match self.operation {
            Operation::Put => Request::Put { key, value },
            Operation::Get => Request::Get { key, mode: self.mode },
            Operation::Delete => Request::Delete { key },
            Operation::Cas => Request::Cas {
                key,
                expected: (!self.expected.is_empty()).then(|| self.expected.as_str().into()),
                value,
            },
        }
    }
}

/// What the user has typed but not yet sent.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClientState {
    /// The text of the proposal field. If it is empty, the suggested value is proposed.
    pub draft: String,
    pub request: RequestDraft,
    /// The text of the field for several membership changes, such as `v4 r3`.
    pub membership_changes: String,
}

/// Maximum length of the proposal field. It exceeds the simulator's limit so that the user can see
/// the simulator reject the proposal.
const MAX_DRAFT_CHARS: usize = 20_000;

impl ClientState {
    pub(in crate::store) fn reduce(&mut self, commands: &mut Commands, client: Client) {
        commands.player.run.user.has_typed |=
            matches!(client, Client::Draft(_) | Client::Edit(_) | Client::DraftChanges(_));
        match client {
            Client::DraftChanges(text) => {
                self.membership_changes = text.chars().take(MAX_FIELD_CHARS).collect();
            }
            Client::Draft(text) => self.draft = text.chars().take(MAX_DRAFT_CHARS).collect(),
            Client::ProposeDraft => {
                self.propose(commands, None, self.proposal(commands.player.run))
            }
            Client::Propose { via, text } => self.propose(commands, via, text),
            Client::Edit(edit) => self.request.edit(edit),
            Client::SendRequest => self.send_request(commands),
        }
    }

    /// Returns the drafted proposal, or the suggested one if the draft is empty.
    pub fn proposal(&self, run: &RunState) -> String {
        match self.draft.as_str() {
            "" => run.suggested_proposal(),
            draft => draft.to_owned(),
        }
    }

    /// Sends text such as `x=1` as a put request to `via`, or else to [`Selection::default_via`].
    /// Text without `=` is a key with an empty value. If the request is accepted, counts it and
    /// clears the draft. Otherwise shows a notice.
    pub(super) fn propose(&mut self, commands: &mut Commands, via: Option<u64>, text: String) {
        let Some(node) = via.or_else(|| commands.selection.default_via(commands.player.run)) else {
            return commands.decline(keys::NOTICE_NOBODY_UP, Vec::new());
        };
        let text = text.trim();
        if text.is_empty() {
            return commands.player.notices.show(rejection_notice(&InputError::EmptyProposal));
        }
        let (key, value) = script::typed_write(text);
        let request = Request::Put { key: key.into(), value: value.unwrap_or_default().into() };
        if commands.player.try_apply_inputs([Input::Node(node, NodeInput::Ask { request })]) {
            commands.player.run.user.proposal_count += 1;
            self.draft.clear();
        }
    }

    /// Sends the drafted request to the chosen node, or to the default one. Shows a notice if the
    /// request is rejected or no node is running.
    pub(super) fn send_request(&mut self, commands: &mut Commands) {
        let Some(node) =
            self.request.via.or_else(|| commands.selection.default_via(commands.player.run))
        else {
            return commands.decline(keys::NOTICE_NOBODY_UP, Vec::new());
        };
        let request = self.request.request();
        commands.player.apply_input(Input::Node(node, NodeInput::Ask { request }));
    }
}

impl RunState {
    /// Returns the value to propose when the draft is empty: `x=1`, then `x=2`, and so on.
    pub(crate) fn suggested_proposal(&self) -> String {
        let nodes = self.lab().nodes();
        let values = nodes.iter().flat_map(|node| node.kv.iter());
        let numbers =
            values.filter_map(|(key, value)| (&**key == "x").then(|| value.parse().ok())?);
        // The start scenario has already proposed `x=1`.
        let proposed = self.user.proposal_count + u64::from(self.is_start_run());
        let last = numbers.max().unwrap_or(0).max(proposed);
        format!("x={}", last + 1)
    }
}

impl Selection {
    /// Returns the node that receives a request unless the user chooses one: the selected node if
    /// it is a leader, else the current leader, else the first running node.
    pub(crate) fn default_via(&self, run: &RunState) -> Option<u64> {
        let nodes = run.lab().nodes();
        let mut running = nodes.iter().filter(|node| node.up);
        let mut leaders = running.clone().filter(|node| node.role == StateType::Leader);
        let selected = leaders.find(|node| Some(node.id) == self.node);
        Some(selected.or(status::leader(&nodes)).or(running.next())?.id)
    }
}
