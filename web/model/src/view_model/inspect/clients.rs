//! The requests panel: the draft of the next client request, and recent requests with their
//! outcomes.
use crate::action::{Action, Client};
use crate::i18n::{Key, args, keys};
use crate::store::run::client::{ClientState, Operation, RequestEdit};
use crate::store::run::selection::Selection;
use crate::view_model::Scene;
use crate::view_model::labels;
use crate::view_model::labels::Choice;
use crate::view_model::toolbar::propose;
use cluster::event::UnknownReason;
use cluster::input::ReadMode;
use cluster::kv::Reply;
use cluster::observe::escape_control_chars;
use cluster::view::{RequestOutcome, RequestView};
use sentences::arg::isolate;
use sorting::SortWithKey;

/// Maximum number of requests in the list.
const MAX_LISTED: usize = 12;

/// The content of the requests panel.
#[derive(Clone, Debug, PartialEq)]
pub struct RequestsVm {
    /// Whether the user can send requests. False for an etcd test script, a trace or a read-only
    /// embed.
    pub accepts_input: bool,
    pub operations: Vec<Choice>,
    /// The nodes to choose from.
    pub via: Vec<Choice>,
    /// The read modes to choose from; empty for a write.
    pub modes: Vec<Choice>,
    /// The guarantee of the selected read mode; empty for a write.
    pub guarantee: String,
    pub key: String,
    /// `None` if the operation has no value.
    pub value: Option<String>,
    /// The expected value of a compare-and-swap; `None` for other operations.
    pub expected: Option<String>,
    /// The draft as it appears on the submit button.
    pub request_text: String,
    /// The recent requests, newest first.
    pub list: Vec<RequestVm>,
    /// A note that counts the responses that were not checked for linearizability.
    pub unchecked_note: Option<String>,
}

/// A client request.
#[derive(Clone, Debug, PartialEq)]
pub struct RequestVm {
    pub id: u64,
    /// The request and the node that received it.
    pub text: String,
    pub outcome: String,
    pub status: Status,
    /// The duration and the number of attempts, if they are worth showing.
    pub timing: String,
}

/// The state of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    Pending,
    Answered,
    /// The response has a stale value or is not linearizable.
    Stale,
    /// The request definitely had no effect.
    Failed,
    /// The client does not know whether the request took effect.
    Unknown,
}

/// Builds the requests panel.
pub fn requests(scene: Scene, selection: &Selection, client: &ClientState) -> RequestsVm {
    let draft = &client.request;
    let operation = draft.operation;
    let lab = scene.lab();
    let mut list = lab.finished_requests(MAX_LISTED);
    list.extend(lab.open_requests());
    list.sort_with_key(|request| request.id);
    list.reverse();
    list.truncate(MAX_LISTED);
    let writes = matches!(operation, Operation::Put | Operation::Cas);
    let (modes, guarantee) = match operation {
        Operation::Get => (read_mode_choices(scene, client), scene.text(guarantee_key(draft.mode))),
        _ => Default::default(),
    };
    RequestsVm {
        accepts_input: scene.accepts_input,
        operations: operation_choices(scene, client),
        via: propose::target_node_choices(scene, selection, client),
        modes,
        guarantee,
        key: draft.key.clone(),
        value: writes.then(|| draft.value.clone()),
        expected: (operation == Operation::Cas).then(|| draft.expected.clone()),
        request_text: draft.request().to_string(),
        list: list.iter().map(|request| row(scene, request)).collect(),
        unchecked_note: unchecked_note(scene),
    }
}

pub(crate) fn unchecked_note(scene: Scene) -> Option<String> {
    let count = scene.lab().unchecked_answers();
    (count > 0).then(|| scene.fill(keys::REQUESTS_NOT_JUDGED, args![count]))
}

fn operation_choices(scene: Scene, client: &ClientState) -> Vec<Choice> {
    let choice = |operation: Operation| Choice {
        label: scene.text(operation_key(operation)),
        selected: operation == client.request.operation,
        action: Client::Edit(RequestEdit::Operation(operation)).into(),
    };
    Operation::ALL.map(choice).to_vec()
}

fn read_mode_choices(scene: Scene, client: &ClientState) -> Vec<Choice> {
    [ReadMode::Index, ReadMode::Lease, ReadMode::Local]
        .map(|mode| Choice {
            label: scene.text(read_mode_key(mode)),
            selected: mode == client.request.mode,
            action: Action::Client(Client::Edit(RequestEdit::Mode(mode))),
        })
        .to_vec()
}

/// Returns the key of an operation's label.
fn operation_key(operation: Operation) -> Key {
    match operation {
        Operation::Put => keys::REQUESTS_PUT,
        Operation::Get => keys::REQUESTS_GET,
        Operation::Cas => keys::REQUESTS_CAS,
        Operation::Delete => keys::REQUESTS_DELETE,
    }
}

/// Returns the key of a read mode's label.
fn read_mode_key(mode: ReadMode) -> Key {
    match mode {
        ReadMode::Index => keys::REQUESTS_READ_INDEX,
        ReadMode::Lease => keys::REQUESTS_READ_LEASE,
        ReadMode::Local => keys::REQUESTS_READ_LOCAL,
    }
}

/// Returns the key of the text that says what a read mode guarantees.
fn guarantee_key(mode: ReadMode) -> Key {
    match mode {
        ReadMode::Index => keys::REQUESTS_PROMISE_INDEX,
        ReadMode::Lease => keys::REQUESTS_PROMISE_LEASE,
        ReadMode::Local => keys::REQUESTS_PROMISE_LOCAL,
    }
}

fn row(scene: Scene, request: &RequestView) -> RequestVm {
    let ending = request.ending.as_ref();
    let ms = ending.map_or(scene.lab().now_ms(), |ending| ending.at_ms) - request.asked_ms;
    let (status, outcome) = status_and_outcome(scene, request);
    let mut timing = Vec::new();
    if ms > 0 {
        timing.push(scene.fill(keys::REQUESTS_TOOK, args![ms]));
    }
    if request.attempts > 1 {
        timing.push(scene.fill(keys::REQUESTS_ATTEMPTS, args![count = request.attempts]));
    }
    let name = ::narration::events::request_text(scene.locale, &request.request.to_string());
    RequestVm {
        id: request.id.0,
        text: format!("{name} · {}", labels::node(request.node)),
        outcome,
        status,
        timing: timing.join(" · "),
    }
}

pub(crate) fn status_and_outcome(scene: Scene, request: &RequestView) -> (Status, String) {
    if status::is_named_by_violation(scene.lab().violations(), request) {
        return (Status::Stale, scene.text(keys::REQUESTS_BROKEN));
    }
    let outcome = request.ending.as_ref().map(|ending| &ending.outcome);
    match outcome {
        None => (Status::Pending, scene.text(keys::REQUESTS_OPEN)),
        Some(RequestOutcome::Answered { reply, index, stale }) => {
            let reply = isolate(match reply {
                Reply::Value(Some(_)) => reply.to_string(),
                _ => ::narration::events::reply_text(scene.locale, reply),
            });
            let Some(stale) = stale else {
                let outcome = scene.fill(keys::REQUESTS_ANSWERED, args![reply, index]);
                return (Status::Answered, outcome);
            };
            let none = scene.text(keys::REPLY_NONE);
            let newest = stale.newest.clone().map(escape_control_chars);
            let newest = isolate(newest.as_deref().unwrap_or(&none).to_owned());
            let args = args![reply, index, newest, committed = stale.committed];
            (Status::Stale, scene.fill(keys::REQUESTS_STALE, args))
        }
        Some(RequestOutcome::Failed) => (Status::Failed, scene.text(keys::REQUESTS_FAILED)),
        Some(RequestOutcome::Unknown { reason }) => {
            let key = match reason {
                UnknownReason::TimedOut => keys::REQUESTS_TIMED_OUT,
                UnknownReason::Crashed => keys::REQUESTS_NODE_DIED,
            };
            (Status::Unknown, scene.text(key))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::Store;
    use cluster::input::{Input, NetworkInput};

    #[test]
    fn a_request_is_pending_and_then_answered() {
        let mut store = Store::fresh();
        store.reduce(Client::SendRequest);
        let shown = requests(store.scene(), &store.selection, &store.client);
        assert_eq!(shown.list[0].status, Status::Pending);
        for _ in 0..400 {
            store.run.timeline.step();
        }
        let shown = requests(store.scene(), &store.selection, &store.client);
        assert_eq!(shown.list[0].status, Status::Answered);
        assert!(shown.list[0].outcome.contains("done"), "{:?}", shown.list[0]);
    }

    #[test]
    fn a_local_read_on_an_isolated_node_is_stale() {
        let mut store = Store::fresh();
        let leader = store.run.leader().expect("the page opens with a leader");
        let other = (1..=3).find(|id| *id != leader).expect("three nodes");
        store.reduce(Input::Network(NetworkInput::Isolate { node: other }));
        store.reduce(Client::SendRequest);
        for _ in 0..400 {
            store.run.timeline.step();
        }
        store.reduce(Client::Edit(RequestEdit::Operation(Operation::Get)));
        store.reduce(Client::Edit(RequestEdit::Mode(ReadMode::Local)));
        store.reduce(Client::Edit(RequestEdit::Via(Some(other))));
        store.reduce(Client::SendRequest);
        let read = &requests(store.scene(), &store.selection, &store.client).list[0];
        assert_eq!(read.status, Status::Stale);
        assert!(read.outcome.starts_with("Stale read"), "{read:?}");
    }

    #[test]
    fn an_invalid_key_is_rejected_and_the_draft_is_kept() {
        let mut store = Store::fresh();
        store.reduce(Client::Edit(RequestEdit::Key("a=b".to_owned())));
        store.reduce(Client::SendRequest);
        assert!(requests(store.scene(), &store.selection, &store.client).list.is_empty());
        assert_eq!(requests(store.scene(), &store.selection, &store.client).key, "a=b");
        assert_eq!(store.notice_keys(), [keys::REFUSAL_BAD_KEY]);
    }

    #[test]
    fn only_relevant_fields_are_shown() {
        use Operation::{Cas, Get, Put};
        let mut store = Store::fresh();
        for operation in Operation::ALL {
            store.reduce(Client::Edit(RequestEdit::Operation(operation)));
            let shown = requests(store.scene(), &store.selection, &store.client);
            assert_eq!(shown.value.is_some(), matches!(operation, Put | Cas));
            assert_eq!(shown.expected.is_some(), operation == Cas);
            assert_eq!(shown.modes.is_empty(), operation != Get);
        }
    }

    #[test]
    fn a_stale_read_is_flagged_if_the_read_quorum_round_is_disabled() {
        let script = include_str!("../../../../../sim/scenarios/modified/read-quorum-round.raft");
        let mut store = Store::fresh();
        store.reduce(crate::action::Run::ScriptLoaded { text: script.to_owned(), open_now: true });
        let shown = requests(store.scene(), &store.selection, &store.client).list;
        let is_stale = |request: &RequestVm| request.status == Status::Stale;
        assert!(shown.iter().any(is_stale), "{shown:?}");
    }
}
