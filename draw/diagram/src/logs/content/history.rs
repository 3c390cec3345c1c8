//! The clients' history: a bar for each request, in the order of the events.
use crate::content::client::{request_label, response_wordings};
use crate::content::labels;
use crate::content::style::Tone;
use crate::context::Context;
use causes::evidence::{self, Bar};
use cluster::event::UnknownReason;
use cluster::input::{ReadMode, Request};
use cluster::observe::escape_control_chars;
use cluster::view::{RequestOutcome, RequestView};
use i18n::{args, keys};
use sorting::SortWithKey;
use std::sync::Arc;

/// The clients' requests on a time axis, on which each event has one slot.
pub(crate) struct History {
    pub slots: usize,
    pub requests: Vec<HistoryRequest>,
    /// The position in `requests` of a request that proves a later read stale, because it had
    /// already written or read a newer value, and a text that says so.
    pub witness: Option<(usize, String)>,
    /// The successive values that a single copy of the data would have, each with its first slot.
    pub copy: Vec<(usize, String)>,
}

pub(crate) struct HistoryRequest {
    /// The client's name, which is a letter.
    pub client: String,
    /// Alternative texts that name the node to which the client sent the request, longest first.
    pub asks: Vec<String>,
    pub request: String,
    pub result: Vec<String>,
    pub tone: Tone,
    pub start: usize,
    pub end: Option<usize>,
    /// The slot of the linearization point.
    pub point: Option<usize>,
    node: String,
}

impl History {
    pub(super) fn new(context: &Context) -> Option<Self> {
        let found = context.run.evidence.history.as_ref()?;
        let request = |(name, bar): (char, &Bar)| HistoryRequest::new(context, name, bar);
        let mut history = History {
            slots: found.slots,
            requests: ('A'..='Z').zip(&found.bars).map(request).collect(),
            witness: None,
            copy: Vec::new(),
        };
        if context.disclosure.verdicts {
            history.witness = witness(context, found);
            let key = found.bars.first().map(key).unwrap_or_default();
            let value = |(slot, value): &(usize, Option<Arc<str>>)| {
                (*slot, format!("{key}={}", value_text(context, value.as_ref())))
            };
            history.copy = found.copy.iter().map(value).collect();
        }
        Some(history)
    }

    /// Lists the calls, responses and linearization points in order, for screen readers.
    pub(super) fn describe(&self, context: &Context) -> Vec<String> {
        let mut events = Vec::new();
        for (row, it) in self.requests.iter().enumerate() {
            let args = args![
                client = it.client,
                node = it.node,
                request = it.request,
                result = it.result[0]
            ];
            events.push((it.start, context.fill(keys::SPOKEN_HISTORY_CALL, args)));
            let mut end = context.fill(keys::SPOKEN_HISTORY_RESULT, args);
            if let Some((_, text)) = self.witness.as_ref().filter(|(at, _)| *at == row) {
                end = format!("{end} {}", context.sentence(std::slice::from_ref(text)));
            }
            events.push((it.end.unwrap_or(self.slots), end));
            events.extend(
                it.point.map(|slot| (slot, context.fill(keys::SPOKEN_HISTORY_POINT, args))),
            );
        }
        events.sort_with_key(|(slot, _)| *slot);
        events.into_iter().map(|(_, sentence)| sentence).collect()
    }
}

impl HistoryRequest {
    fn new(context: &Context, name: char, bar: &Bar) -> Self {
        let is_judged = context.disclosure.verdicts;
        let outcome = bar.request.ending.as_ref().map(|it| &it.outcome);
        HistoryRequest {
            client: name.to_string(),
            asks: asks(context, &bar.request),
            request: request_text(context, bar),
            result: result(context, &bar.request),
            tone: match outcome {
                Some(_) if is_judged && bar.is_stale() => Tone::Bad,
                Some(RequestOutcome::Answered { .. }) if is_judged => Tone::Good,
                _ => Tone::Neutral,
            },
            start: bar.start,
            end: bar.end,
            point: if is_judged { bar.point } else { None },
            node: labels::node(bar.request.node),
        }
    }
}

fn key(bar: &Bar) -> String {
    escape_control_chars(bar.request.request.key().clone()).to_string()
}

/// Returns the text of a request. A write gets a verb, because a bare `x=1` would look like one of
/// the values in `History::copy`.
fn request_text(context: &Context, bar: &Bar) -> String {
    let request = request_label(&bar.request);
    match bar.request.request {
        Request::Put { .. } => context.fill(keys::PICTURE_HISTORY_SET, args![request]),
        Request::Get { .. } => context.fill(keys::PICTURE_HISTORY_READ, args![key = key(bar)]),
        _ => request,
    }
}

fn value_text(context: &Context, value: Option<&Arc<str>>) -> String {
    let text = value.map(|value| escape_control_chars(value.clone()).to_string());
    text.unwrap_or_else(|| context.text(keys::REQUESTS_NO_VALUE))
}

/// Returns alternative texts that name the contacted node and the kind of read. The kind is left
/// out during a question, because it could give away the result.
fn asks(context: &Context, request: &RequestView) -> Vec<String> {
    let node = labels::node(request.node);
    let mode = match request.request {
        _ if !context.disclosure.verdicts => None,
        Request::Get { mode: ReadMode::Local, .. } => Some(keys::PICTURE_HISTORY_LOCAL),
        Request::Get { mode: ReadMode::Lease, .. } => Some(keys::PICTURE_HISTORY_LEASE),
        _ => None,
    };
    let keys = mode.into_iter().chain([keys::PICTURE_HISTORY_ASKS]);
    keys.map(|key| context.fill(key, args![node = node])).chain([node.clone()]).collect()
}

fn result(context: &Context, request: &RequestView) -> Vec<String> {
    let key = match request.ending.as_ref().map(|ending| &ending.outcome) {
        None => keys::PICTURE_HISTORY_OPEN,
        Some(RequestOutcome::Unknown { reason: UnknownReason::Crashed }) => {
            keys::PICTURE_HISTORY_CRASHED
        }
        Some(RequestOutcome::Unknown { reason: UnknownReason::TimedOut }) => {
            keys::PICTURE_HISTORY_TIMED_OUT
        }
        Some(_) => return response_wordings(context, request),
    };
    let whole = context.fill(key, args![node = labels::node(request.node)]);
    vec![whole, context.text(keys::PICTURE_CLIENT_UNKNOWN)]
}

fn witness(context: &Context, history: &evidence::History) -> Option<(usize, String)> {
    let witness = history.witness.as_ref()?;
    let (key, value) =
        (key(&history.bars[witness.bar]), value_text(context, witness.value.as_ref()));
    Some((witness.bar, context.fill(keys::PICTURE_HISTORY_BY_NOW, args![key, value])))
}
