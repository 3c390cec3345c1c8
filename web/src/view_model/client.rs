//! The proposal field: what to propose, and the outcome of the last request.
use super::words::{self, Choice};
use crate::action::{Action, Client};
use crate::i18n::args;
use crate::store::Store;
use crate::store::client::Edit;
use cluster::input::Request;
use cluster::view::{RequestOutcome, RequestView};

#[derive(Clone, Debug, PartialEq)]
pub struct ClientVm {
    pub draft: String,
    /// Proposed if the draft is empty.
    pub suggestion: String,
    pub button: String,
    /// The outcome of the last request.
    pub answer: Option<AnswerVm>,
    /// Whether proposals are possible: not while a script of etcd's is played.
    pub open: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct AnswerVm {
    /// `x=1: confirmed`.
    pub text: String,
    /// Good or bad news; `None` while the client waits.
    pub good: Option<bool>,
}

/// The outcome of the last write.
fn answer(store: &Store) -> Option<AnswerVm> {
    let lab = store.lab();
    let is_write = |request: &&RequestView| !matches!(request.request, Request::Get { .. });
    let (open, ended) = (lab.open_requests(), lab.finished_requests(MAX_ENDED));
    let all = open.iter().chain(&ended).filter(is_write);
    let last = all.max_by_key(|request| request.id)?;
    let outcome = last.ending.as_ref().map(|ending| &ending.outcome);
    let waiting = open.iter().filter(is_write).count();
    let (key, good) = match outcome {
        None if waiting > 1 => ("client.many_wait", None),
        None => ("client.waits", None),
        Some(RequestOutcome::Answered { .. }) => ("client.confirmed", Some(true)),
        Some(RequestOutcome::Failed) => ("client.refused", Some(false)),
        Some(RequestOutcome::Unknown { .. }) => ("client.no_answer", Some(false)),
    };
    let value: String = last.request.to_string().chars().take(20).collect();
    let args = args![value, count = waiting];
    Some(AnswerVm {
        text: store.fill(key, args),
        good,
    })
}

/// Number of ended requests to search for the last write.
const MAX_ENDED: usize = 8;

pub fn client(store: &Store) -> ClientVm {
    let button = match store.default_via() {
        Some(node) => store.fill("client.propose_to", args![node = words::node(node)]),
        None => store.text("client.propose"),
    };
    ClientVm {
        draft: store.client.draft.clone(),
        suggestion: store.suggestion(),
        button,
        answer: answer(store),
        open: store.may_act(),
    }
}

/// The nodes to choose from: the leader, or one by name.
pub fn via(store: &Store) -> Vec<Choice> {
    let default = store
        .default_via()
        .map_or_else(|| "–".to_owned(), words::node);
    let key = if store.leader().is_some() {
        "client.via_leader"
    } else {
        "client.via_any"
    };
    let automatic = Choice {
        label: store.fill(key, args![node = default]),
        selected: store.client.request.via.is_none(),
        action: Action::Client(Client::Edit(Edit::Via(None))),
    };
    let nodes = store.lab().nodes();
    let each = nodes.iter().map(|node| Choice {
        label: format!(
            "{} · {}",
            words::node(node.id),
            words::role(store.locale(), node)
        ),
        selected: store.client.request.via == Some(node.id),
        action: Action::Client(Client::Edit(Edit::Via(Some(node.id)))),
    });
    std::iter::once(automatic).chain(each).collect()
}
