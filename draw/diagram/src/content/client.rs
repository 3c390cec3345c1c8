//! The client that contacts a node. It is shown if its request is pending, has just ended, or is
//! named by a card.
use super::labels;
use super::style::Tone;
use crate::context::Context;
use crate::request::inspected::Target;
use crate::request::layers::Layer;
use cluster::event::{ClientEvent, Event};
use cluster::input::{ReadMode, Request};
use cluster::kv::Reply;
use cluster::observe::escape_control_chars;
use cluster::view::{NodeView, RequestOutcome, RequestView};
use i18n::{args, keys};
use narration::events::{reply_text, request_text};
use raft_core::{NodeId, StateType};

pub(crate) struct Client {
    /// Alternative texts for the request, used if the client is drawn under its node. Longest
    /// first.
    pub sent: Vec<String>,
    /// Like `sent`, but naming the node, for a client that is drawn elsewhere.
    pub sent_to: Vec<String>,
    /// Alternative texts for the response, or a text that says that the client is waiting.
    pub result: Vec<String>,
    pub tone: Tone,
    /// Whether the result is highlighted, because a card or its answer is about it.
    pub is_lit: bool,
    /// Whether the node has responded. A client that gives up has no response.
    pub has_response: bool,
    /// When the client sent the request, as a number that orders it among all requests.
    pub called: u64,
    /// The tooltip, and the text for screen readers.
    pub description: String,
}

impl Client {
    pub(crate) fn new(context: &Context, node: NodeId) -> Option<Self> {
        if context.run.evidence.history.is_some() || !context.shows(Layer::Clients) {
            return None;
        }
        let view = shown_request(context, node)?;
        let (request, node) = (request_label(view), labels::node(node));
        let fill = |key| context.fill(key, args![request = request, node = node]);
        let response = response_wordings(context, view);
        let spoken = request_text(context.locale, &view.request.to_string());
        let description = match response.first() {
            Some(response) => {
                context.fill(keys::SPOKEN_CLIENT_ENDED, args![node, request = spoken, response])
            }
            None => context.fill(keys::SPOKEN_CLIENT_WAITS, args![node, request = spoken]),
        };
        let outcome = view.ending.as_ref().map(|ending| &ending.outcome);
        Some(Client {
            sent: [keys::PICTURE_CLIENT_SENT, keys::PICTURE_CLIENT_SENT_SHORT].map(fill).to_vec(),
            sent_to: [
                keys::PICTURE_CLIENT_SENT_TO,
                keys::PICTURE_CLIENT_SENT_TO_SHORT,
                keys::PICTURE_CLIENT_TO,
            ]
            .map(fill)
            .to_vec(),
            result: match outcome {
                Some(_) => response,
                None => vec![context.text(keys::PICTURE_CLIENT_WAITING)],
            },
            tone: match outcome {
                _ if !context.disclosure.verdicts => Tone::Neutral,
                Some(RequestOutcome::Failed) => Tone::Bad,
                _ if is_stale(context, view) => Tone::Bad,
                _ => Tone::Neutral,
            },
            is_lit: context.highlights.named.has(view.node, Target::Response),
            has_response: outcome.is_some_and(|it| !matches!(it, RequestOutcome::Unknown { .. })),
            called: view.called,
            description,
        })
    }
}

/// Returns whether `node` is a leader that has served the shown request as a lease read, without
/// confirming its leadership. Always false while a question or a lesson hides that.
pub(super) fn has_read_by_lease(context: &Context, node: &NodeView) -> bool {
    let is_lease_read = |view: &RequestView| {
        let outcome = view.ending.as_ref().map(|ending| &ending.outcome);
        matches!(view.request, Request::Get { mode: ReadMode::Lease, .. })
            && matches!(outcome, Some(RequestOutcome::Answered { .. }))
    };
    let disclosure = context.disclosure;
    let is_leader = node.up && node.role == StateType::Leader;
    is_leader
        && disclosure.verdicts
        && context.shows(Layer::Clients)
        && shown_request(context, node.id).is_some_and(is_lease_read)
}

fn shown_request<'a>(context: &'a Context, node: NodeId) -> Option<&'a RequestView> {
    let named = &context.subject.requests;
    if context.is_at_subject() && !named.is_empty() {
        named.iter().rfind(|request| request.node == node)
    } else {
        newest_request(context, node)
    }
}

/// Returns the request to show for a node: one that ended in this step, or else the newest open
/// one. A request that ended earlier in the steps that the evidence covers is shown until a client
/// sends a new request or the node crashes.
fn newest_request<'a>(context: &'a Context, node: NodeId) -> Option<&'a RequestView> {
    let requests = context.run.requests.iter().filter(|it| it.node == node);
    let open = requests.clone().filter(|it| it.ending.is_none()).max_by_key(|it| it.called);
    let is_latest = |moment: u64| context.run.requests.iter().all(|other| other.called < moment);
    let ended =
        requests.clone().find(|it| it.ending.as_ref().is_some_and(|end| is_latest(end.moment)));
    let is_up = context.run.node(node).is_some_and(|it| it.up);
    match (ended, open) {
        (Some(ended), _) if ends_in_step(context, ended) => Some(ended),
        (_, Some(open)) => Some(open),
        _ if is_up && context.run.evidence.has_ended_request => ended,
        _ => None,
    }
}

fn ends_in_step(context: &Context, view: &RequestView) -> bool {
    context.run.events.iter().any(|event| {
        matches!(event, Event::Client(
            ClientEvent::RequestAnswered { request, .. }
            | ClientEvent::RequestFailed { request, .. }
            | ClientEvent::RequestUnknown { request, .. }
        ) if *request == view.id)
    })
}

/// Once nodes have committed different entries, a read can match the first of those, and still miss
/// an acknowledged write. Only the check of linearizability notices that.
fn is_stale(context: &Context, view: &RequestView) -> bool {
    match view.ending.as_ref().map(|ending| &ending.outcome) {
        Some(RequestOutcome::Answered { stale: Some(_), .. }) => true,
        Some(RequestOutcome::Answered { reply: Reply::Value(_), .. }) => {
            status::is_named_by_violation(context.run.violations, view)
        }
        _ => false,
    }
}

pub(crate) fn request_label(view: &RequestView) -> String {
    match &view.request {
        Request::Get { key, .. } => format!("get {}", escape_control_chars(key.clone())),
        request => request.to_string(),
    }
}

/// Returns alternative texts for a request's outcome, longest first. An open request has none.
pub(crate) fn response_wordings(context: &Context, view: &RequestView) -> Vec<String> {
    let Some(ending) = &view.ending else {
        return Vec::new();
    };
    let text = |key| context.text(key);
    match &ending.outcome {
        RequestOutcome::Answered { reply: Reply::Put, .. } => vec![text(keys::PICTURE_CLIENT_OK)],
        RequestOutcome::Answered { reply, .. } => {
            let reply = reply_text(context.locale, reply);
            if is_stale(context, view) && context.disclosure.verdicts {
                let whole = context.fill(keys::PICTURE_CLIENT_STALE, args![reply]);
                vec![whole, text(keys::PICTURE_CLIENT_STALE_SHORT)]
            } else {
                let whole = context.fill(keys::PICTURE_CLIENT_REPLY, args![reply]);
                vec![whole, reply, text(keys::PICTURE_CLIENT_ANSWERED)]
            }
        }
        RequestOutcome::Failed => vec![text(keys::PICTURE_CLIENT_FAILED)],
        RequestOutcome::Unknown { .. } => {
            vec![text(keys::PICTURE_CLIENT_UNKNOWN), text(keys::PICTURE_CLIENT_UNKNOWN_SHORT)]
        }
    }
}
