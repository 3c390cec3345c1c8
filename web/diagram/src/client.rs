//! The clients, each beside the node that it contacts. A request and a response take no virtual
//! time, so they are drawn as delivered: a solid arrow without a marker.

use super::label::{Align, Draft, LabelStyle, LabelVm, Line, shortenings};
use super::{Layout, MessageLayerVm, Point, Rect};
use crate::context::DiagramContext;
use crate::labels;
use crate::subject::Layer;
use cluster::event::{ClientEvent, Event};
use cluster::input::Request;
use cluster::kv::Reply;
use cluster::observe::escape_control_chars;
use cluster::view::{RequestOutcome, RequestView};
use i18n::{args, keys};
use raft_core::NodeId;
use story::narration::{reply_text, request_text};

/// A narrower gutter has a small client without words, and a remark in the lane says the rest.
const MIN_GUTTER_FOR_WORDS: i32 = 110;
/// Half the width of the client's screen, with and without words.
const HALF_WIDTHS: (i32, i32) = (13, 6);
/// A lower lane has no room for a second line under the client.
const MIN_LANE_FOR_STATUS: i32 = 88;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientState {
    /// The request was sent in this step.
    Asking,
    Waiting,
    Answered,
    /// The request has ended while a question is open, so its result has no colour.
    Unjudged,
    /// The request has failed, a read is stale, or the client has given up.
    Failed,
}

/// A client and its arrow, relative to the first lane.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientVm {
    pub node: NodeId,
    pub state: ClientState,
    /// The centre of the client's screen.
    pub at: Point,
    pub half_width: i32,
    /// The x coordinates of the arrow's ends, at the client and at the node.
    pub arrow: (i32, i32),
    pub labels: Vec<LabelVm>,
    /// The tooltip.
    pub title: String,
}

/// What a client has last sent to a node or received from it.
pub(super) struct Exchange<'m> {
    request: &'m RequestView,
    /// The number of earlier requests to the node that are still open.
    others: usize,
}

impl<'m> Exchange<'m> {
    /// Returns the newest request to a node. A response stays while its step is in the interval of
    /// the evidence, unless there is a later request or the node crashes.
    pub(super) fn with(context: &'m DiagramContext, node: NodeId) -> Option<Self> {
        let requests = context.requests.iter().filter(|it| it.node == node);
        let open = requests.clone().filter(|it| it.ending.is_none());
        let is_latest = |moment: u64| context.requests.iter().all(|other| other.called < moment);
        let ended =
            requests.clone().find(|it| it.ending.as_ref().is_some_and(|end| is_latest(end.moment)));
        let newest = open.clone().max_by_key(|it| it.called);
        let has_just_ended = |request: &&RequestView| is_in_step(context, request);
        let is_up = context.nodes.iter().any(|it| it.id == node && it.up);
        let recent = ended.filter(|_| is_up && context.evidence.has_ended_request);
        let request = ended.filter(has_just_ended).or(newest).or(recent);
        let request = request.filter(|_| {
            context.evidence.history.is_none() && context.shown_layers.has(Layer::Clients)
        })?;
        Some(Exchange { request, others: open.filter(|it| it.id != request.id).count() })
    }

    fn state(&self, context: &DiagramContext) -> ClientState {
        match self.request.ending.as_ref().map(|ending| &ending.outcome) {
            None if is_in_step(context, self.request) => ClientState::Asking,
            None => ClientState::Waiting,
            Some(_) if !context.shows_verdicts() => ClientState::Unjudged,
            Some(RequestOutcome::Answered { stale: None, .. }) => ClientState::Answered,
            Some(_) => ClientState::Failed,
        }
    }

    /// Describes the exchange in full, for the tooltip and for screen readers.
    pub(super) fn describe(&self, context: &DiagramContext) -> String {
        let request = request_text(context.locale, &self.request.request.to_string());
        let node = labels::node(self.request.node);
        match response_label(context, self.request) {
            Some(response) => {
                context.fill(keys::SPOKEN_CLIENT_ENDED, args![node, request, response])
            }
            None => context.fill(keys::SPOKEN_CLIENT_WAITS, args![node, request]),
        }
    }
}

pub(super) fn request_label(view: &RequestView) -> String {
    match &view.request {
        Request::Get { key, .. } => format!("get {}", escape_control_chars(key.clone())),
        request => request.to_string(),
    }
}

fn response_label(context: &DiagramContext, view: &RequestView) -> Option<String> {
    Some(match &view.ending.as_ref()?.outcome {
        RequestOutcome::Answered { reply: Reply::Put, .. } => context.text(keys::PICTURE_CLIENT_OK),
        RequestOutcome::Answered { reply, stale: Some(_), .. } if context.shows_verdicts() => {
            context
                .fill(keys::PICTURE_CLIENT_STALE, args![reply = reply_text(context.locale, reply)])
        }
        RequestOutcome::Answered { reply, .. } => reply_text(context.locale, reply),
        RequestOutcome::Failed => context.text(keys::PICTURE_CLIENT_FAILED),
        RequestOutcome::Unknown { .. } => context.text(keys::PICTURE_CLIENT_UNKNOWN),
    })
}

/// Returns the texts of a response, longest first. A tick stands only for a write that took
/// effect.
pub(super) fn response_texts(context: &DiagramContext, view: &RequestView) -> Option<Vec<String>> {
    let label = response_label(context, view)?;
    Some(match &view.ending.as_ref()?.outcome {
        RequestOutcome::Answered { stale: Some(_), .. } if context.shows_verdicts() => {
            vec![label, context.text(keys::PICTURE_CLIENT_STALE_SHORT)]
        }
        RequestOutcome::Answered {
            reply: Reply::Put | Reply::Deleted { existed: true } | Reply::Swapped { swapped: true },
            ..
        } => vec![label, "✓".to_owned()],
        RequestOutcome::Answered { .. } => shortenings(&label),
        RequestOutcome::Failed => vec![label, "✗".to_owned()],
        RequestOutcome::Unknown { .. } => {
            vec![label, context.text(keys::PICTURE_CLIENT_UNKNOWN_SHORT), "?".to_owned()]
        }
    })
}

/// Returns whether a request was sent or has ended in this step.
fn is_in_step(context: &DiagramContext, view: &RequestView) -> bool {
    context.events.iter().any(|event| {
        matches!(event, Event::Client(
            ClientEvent::RequestSent { request, .. }
            | ClientEvent::RequestRetried { request, .. }
            | ClientEvent::RequestAnswered { request, .. }
            | ClientEvent::RequestFailed { request, .. }
            | ClientEvent::RequestUnknown { request, .. }
        ) if *request == view.id)
    })
}

/// Returns the client of the node in `row`, if it has one.
pub(super) fn client(layout: &Layout, row: usize) -> Option<ClientVm> {
    let (context, geometry, node) = (layout.context, layout.geometry, layout.rows.nodes[row].id);
    let exchange = Exchange::with(context, node)?;
    let has_words = geometry.gutter >= MIN_GUTTER_FOR_WORDS;
    let half_width = if has_words { HALF_WIDTHS.0 } else { HALF_WIDTHS.1 };
    let at = Point { x: 2 * half_width + i32::from(has_words) * 2, y: layout.disc(row).y };
    let arrow = (at.x + half_width * 3 / 2, geometry.disc.x - geometry.radius);
    let (state, font) = (exchange.state(context), geometry.font);
    let mut labels = Vec::new();
    if has_words {
        let (request, response) =
            (request_label(exchange.request), response_texts(context, exchange.request));
        let style = match state {
            ClientState::Asking | ClientState::Unjudged => LabelStyle::Strong,
            ClientState::Waiting => LabelStyle::Caption,
            ClientState::Answered => LabelStyle::Committed,
            ClientState::Failed => LabelStyle::Rejection,
        };
        let above = Line {
            left: arrow.0 + 4,
            right: geometry.gutter - 4,
            y: at.y - font + 2,
            font,
            gap: 0,
        };
        let texts = response.clone().unwrap_or_else(|| shortenings(&request));
        labels = above.pack(&[Draft::new(style, texts)]);
        let status = match (response, exchange.others) {
            (Some(_), _) => shortenings(&request),
            (None, 0) if !context.shows_verdicts() => Vec::new(),
            (None, 0) => vec![context.text(keys::PICTURE_CLIENT_WAITING)],
            (None, others) => vec![format!("+{others}")],
        };
        let lines = [
            Draft::new(LabelStyle::Strong, [context.text(keys::PICTURE_CLIENT)]),
            Draft::new(LabelStyle::Caption, status),
        ];
        let count = if layout.frames[row].lane.height >= MIN_LANE_FOR_STATUS { 2 } else { 1 };
        let bottom = layout.lane_top(layout.frames.len());
        for (line, draft) in (0..count).zip(lines) {
            let y = at.y + half_width + font * 2 / 3 + line * (font + 2);
            let under = Line { left: 0, right: geometry.gutter * 2 / 3, y, font, gap: 0 };
            if y + font / 2 <= bottom && !draft.texts.is_empty() {
                labels.extend(under.pack(&[draft.at(Align::Centre, at.x)]));
            }
        }
    }
    Some(ClientVm { node, state, at, half_width, arrow, labels, title: exchange.describe(context) })
}

/// Returns the areas of a client that markers should not cover.
pub(super) fn areas(client: &ClientVm, font: i32) -> impl Iterator<Item = Rect> {
    client.labels.iter().map(move |label| label.area(font))
}

/// Leaves out the words that a marker covers, which only the narrated message's can.
pub(super) fn uncovered(
    mut clients: Vec<ClientVm>,
    layer: &MessageLayerVm,
    font: i32,
) -> Vec<ClientVm> {
    let labelled = layer
        .messages
        .iter()
        .chain(&layer.narrated)
        .filter(|it| it.marker.as_ref().is_some_and(|it| !it.lines.is_empty()));
    let markers = Vec::from_iter(labelled.map(|it| it.track.marker(it.progress)));
    for client in &mut clients {
        client.labels.retain(|label| !markers.iter().any(|it| it.overlaps(label.area(font))));
    }
    clients
}

/// Returns what a client without words has sent or received, as a remark in its node's lane.
pub(super) fn remark(layout: &Layout, node: NodeId) -> Option<Draft> {
    let context = layout.context;
    let exchange =
        Exchange::with(context, node).filter(|_| layout.geometry.gutter < MIN_GUTTER_FOR_WORDS)?;
    let (name, request) = (context.text(keys::PICTURE_CLIENT), request_label(exchange.request));
    let mut texts = shortenings(&request);
    if let Some(responses) = response_texts(context, exchange.request) {
        let both = format!("{} → {}", texts[0], responses[0]);
        texts = [vec![both], responses].concat();
    }
    let texts = texts.into_iter().map(|text| context.fill(keys::WORD_LABELLED, args![name, text]));
    Some(Draft::new(LabelStyle::Caption, Vec::from_iter(texts)))
}
