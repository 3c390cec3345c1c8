//! Draws the timeline with a small, fixed number of SVG paths, however long the run is.
mod markers;

use super::axis::{Axis, MIN_HEIGHT_FOR_NAMES};
use super::requests::{self, ClientLane};
use super::{
    BandVm, ClientLaneVm, DrawingVm, LaneVm, MessageLabelVm, MessageTarget, PathVm, TimelineOptions,
};
use crate::i18n::{Locale, args, keys};
use crate::store::base::prefs::Depth;
use diagram::palette::Palette;
use diagram::style::{RoleStyle, hue};
use markers::{filtered_markers, markers};
use raft_core::{MessageType, NodeId, StateType};
use std::fmt::Write;
use timeline::{Chronicle, EventFilter, Flight, MessageOutcome, Timeline};

/// Maximum number of messages to draw. Above it, heartbeats are omitted first, then responses that
/// are not rejections, and then the rest is sampled.
const MAX_MESSAGES: usize = 420;
/// How many of the messages sent before the window are examined. Older messages are assumed to be
/// no longer in flight.
const MAX_PENDING: usize = 4_000;
/// Maximum distance between lanes.
const MAX_PITCH: i32 = 96;
/// Maximum height of the lane of client requests.
const MAX_CLIENT_HEIGHT: i32 = 36;
/// Minimum distance between lanes.
const MIN_PITCH: i32 = 4;
/// Minimum height of a leader's band.
const MIN_BAND_HEIGHT: i32 = 2;
/// Maximum height of a leader's band.
const MAX_BAND_HEIGHT: i32 = 8;
/// Messages have labels only if the lanes are at least this far apart.
const MIN_PITCH_FOR_LABELS: i32 = 34;
/// Messages have labels only if there are at most this many.
const MAX_LABELLED_MESSAGES: usize = 60;
/// The width of a character in a label.
const LABEL_CHAR_WIDTH: i32 = 8;
/// The height of a label.
pub(super) const LABEL_HEIGHT: i32 = 13;
/// The space between a label and its line or the next label.
const LABEL_GAP: i32 = 4;
/// How far a label may extend beyond the axis.
const LABEL_OVERHANG: i32 = 6;
/// How far along its line a label is placed.
const LABEL_POSITION_PERCENT: i32 = 30;
/// The space between the last lane and the overview.
const OVERVIEW_GAP: i32 = 3;
/// The height that a lane's name needs.
const NAME_HEIGHT: i32 = 12;
/// With more nodes than this, the small timeline draws only rejected appends, because the lines of
/// other messages would hide them.
const MAX_NODES_WITH_MESSAGES: usize = 4;
/// The space above the first lane, for the handle of the cursor.
const TOP_MARGIN: i32 = 13;

/// Draws the part of a run that `axis` shows.
pub(super) fn draw(
    timeline: &Timeline,
    axis: &Axis,
    (width, height): (i32, i32),
    locale: Locale,
    options: TimelineOptions,
) -> DrawingVm {
    let event_filter = options.event_filter;
    let chronicle = timeline.chronicle();
    let bottom = axis.overview_top.map_or(height, |top| top - OVERVIEW_GAP);
    let rows = LaneLayout::new(chronicle, bottom, options.tall);
    let (flights, omission_note) = visible_messages(chronicle, axis, locale, options);
    let (messages, mut targets) = message_lines(&flights, axis, &rows, options.depth);
    let mut lanes =
        Vec::from_iter((0..rows.ids.len()).map(|row| lane(chronicle, row, axis, &rows)));
    let mut overview = axis.overview_top.map_or_else(Vec::new, |_| overview_bands(timeline, axis));
    // From the ninth term on, the log diagram can give a term a hue other than its usual one.
    let palette = Palette::of_lab(timeline.lab());
    for band in lanes.iter_mut().flat_map(|lane| &mut lane.bands).chain(&mut overview) {
        band.hue = palette.chosen_hue(band.term).unwrap_or(band.hue);
    }
    let term_labels = super::terms::labels(&lanes, options.tall);
    for target in &mut targets {
        let is_clear = |label: &_| !term_labels.iter().any(|term| term.overlaps(label));
        target.label = target.label.filter(is_clear);
    }
    let client = rows.client_lane;
    DrawingVm {
        width,
        height,
        term_labels,
        lanes,
        messages,
        message_labels: targets.iter().filter_map(|target| target.label).collect(),
        message_targets: if options.tall { targets } else { Vec::new() },
        requests: client.map_or_else(Vec::new, |lane| requests::paths(chronicle, axis, lane)),
        client_lane: client.map(|lane| ClientLaneVm {
            name: locale.get(keys::TIME_CLIENT).into_owned(),
            y: lane.y,
        }),
        markers: match event_filter.and_then(EventFilter::kinds) {
            Some(kinds) => filtered_markers(timeline, axis, &rows, kinds),
            None if event_filter.is_some() => Vec::new(),
            None => markers(timeline, axis, &rows),
        },
        overview_bands: overview,
        omission_note,
        axis: axis.clone(),
    }
}

/// Returns whether the timeline is too small for the messages of all nodes.
pub(super) fn is_crowded(chronicle: &Chronicle, options: TimelineOptions) -> bool {
    !options.tall && chronicle.nodes().count() > MAX_NODES_WITH_MESSAGES
}

/// The vertical layout of the lanes.
struct LaneLayout {
    ids: Vec<NodeId>,
    /// The distance between the centres of two lanes.
    pitch: i32,
    /// The height of a leader's band.
    band_height: i32,
    has_names: bool,
    /// The lane of client requests, if it is shown.
    client_lane: Option<ClientLane>,
}

impl LaneLayout {
    /// Spreads the lanes down to the y coordinate `bottom`. A `tall` timeline also gets a lane for
    /// client requests, if the run has any.
    fn new(chronicle: &Chronicle, bottom: i32, tall: bool) -> Self {
        let ids: Vec<NodeId> = chronicle.nodes().collect();
        let has_requests = tall && chronicle.requests().next().is_some();
        let lanes = ids.len() as i32 + i32::from(has_requests);
        let pitch = ((bottom - TOP_MARGIN) / lanes.max(1)).clamp(MIN_PITCH, MAX_PITCH);
        let client = TOP_MARGIN + ids.len() as i32 * pitch + pitch / 2;
        LaneLayout {
            client_lane: has_requests
                .then_some(ClientLane { y: client, height: pitch.min(MAX_CLIENT_HEIGHT) }),
            ids,
            pitch,
            band_height: (pitch * 3 / 4).clamp(MIN_BAND_HEIGHT, MAX_BAND_HEIGHT),
            has_names: bottom >= MIN_HEIGHT_FOR_NAMES,
        }
    }

    /// Returns the vertical centre of a node's lane.
    fn y(&self, node: NodeId) -> Option<i32> {
        let row = self.ids.iter().position(|id| *id == node)?;
        Some(TOP_MARGIN + row as i32 * self.pitch + self.pitch / 2)
    }
}

/// Returns a node's lane, with a band for each period in which its role and term did not change.
fn lane(chronicle: &Chronicle, row: usize, axis: &Axis, rows: &LaneLayout) -> LaneVm {
    let id = rows.ids[row];
    let (from, to) = axis.position_range();
    let spans = chronicle.spans(id);
    let started_by = |position| spans.partition_point(|span| span.from <= position);
    let mut bands: Vec<BandVm> = Vec::new();
    for at in started_by(from).saturating_sub(1)..started_by(to) {
        let span = &spans[at];
        let end = spans.get(at + 1).map_or(to, |next| next.from.min(to));
        let (left, right) = (axis.x(span.from), axis.x(end));
        let (role, hue) = (RoleStyle::new(span.up, span.role), hue(span.term));
        match bands.last_mut() {
            Some(last) if (last.role, last.term) == (role, span.term) => last.right = right,
            _ if right > left => bands.push(BandVm { left, right, role, hue, term: span.term }),
            _ => {}
        }
    }
    // If the lanes are less than a line of text apart, only every second lane shows its name.
    let has_room = rows.pitch >= NAME_HEIGHT || row.is_multiple_of(2);
    LaneVm {
        y: rows.y(id).unwrap_or(TOP_MARGIN),
        height: rows.band_height,
        name: if rows.has_names && has_room { format!("n{id}") } else { String::new() },
        bands,
    }
}

/// Returns the messages in the window that pass the filter, reduced to [`MAX_MESSAGES`]. If
/// more than heartbeats had to be omitted, it also returns a note that says so.
fn visible_messages(
    chronicle: &Chronicle,
    axis: &Axis,
    locale: Locale,
    options: TimelineOptions,
) -> (Vec<Flight>, Option<String>) {
    let is_crowded = is_crowded(chronicle, options);
    let (from, to) = axis.position_range();
    let flights = chronicle.flights();
    let end_index = flights.partition_point(|flight| flight.sent <= to);
    let begin = flights.partition_point(|flight| flight.sent < from).saturating_sub(MAX_PENDING);
    let is_visible = |flight: &Flight| {
        flight.end.is_none_or(|(end, _)| end >= from)
            && match options.event_filter {
                Some(filter) => matches_filter(filter, flight),
                None => !is_crowded || flight.reject && flight.kind == MessageType::MsgAppResp,
            }
    };
    let mut shown: Vec<Flight> = flights.range(begin..end_index).filter(is_visible).collect();
    let is_not_heartbeat = |flight: &Flight| !flight.kind.is_heartbeat();
    if shown.len() > MAX_MESSAGES && shown.iter().any(is_not_heartbeat) {
        shown.retain(is_not_heartbeat);
    }
    let all = shown.len();
    if shown.len() > MAX_MESSAGES {
        shown.retain(|flight| !is_response(flight.kind) || flight.reject);
    }
    if shown.len() > MAX_MESSAGES {
        let stride = shown.len().div_ceil(MAX_MESSAGES);
        shown = shown.into_iter().skip(stride - 1).step_by(stride).collect();
    }
    let omission_note = (shown.len() < all)
        .then(|| locale.format(keys::PICTURE_STRIP_THINNED, args![shown = shown.len(), all]));
    (shown, omission_note)
}

/// Draws a line for each message, and labels the lines if there is room. The line of a lost
/// message stops halfway.
fn message_lines(
    flights: &[Flight],
    axis: &Axis,
    rows: &LaneLayout,
    depth: Depth,
) -> (Vec<PathVm>, Vec<MessageTarget>) {
    let (from, to) = axis.position_range();
    let labelled = flights.iter().filter(|flight| !flight.kind.is_heartbeat());
    let has_labels =
        rows.pitch >= MIN_PITCH_FOR_LABELS && labelled.count() <= MAX_LABELLED_MESSAGES;
    let mut paths = Vec::new();
    let mut targets: Vec<MessageTarget> = Vec::new();
    for flight in flights {
        let end = flight.end.map_or(to, |(end, _)| end.min(to));
        let (Some(y1), Some(y2)) = (rows.y(flight.from), rows.y(flight.to)) else {
            continue;
        };
        let (x1, x2) = (axis.x(flight.sent.max(from)), axis.x(end));
        let y2 = if is_lost(flight) { (y1 + y2) / 2 } else { y2 };
        let path = path_for_class(&mut paths, message_class(flight));
        let _ = write!(path, "M{x1} {y1}L{x2} {y2}");
        let mut target = MessageTarget {
            id: flight.id.0,
            sent: flight.sent,
            start: (x1, y1),
            end: (x2, y2),
            label: None,
        };
        if has_labels && !flight.kind.is_heartbeat() {
            let along = |from: i32, to: i32| from + (to - from) * LABEL_POSITION_PERCENT / 100;
            let label = MessageLabelVm {
                x: along(x1, x2) + LABEL_GAP,
                y: along(y1, y2),
                text: label_text(depth, flight.kind),
            };
            let fits = label_right(&label) <= axis.max_right + LABEL_OVERHANG;
            let mut labels = targets.iter().filter_map(|other| other.label);
            if fits
                && !label.text.is_empty()
                && labels.all(|other| labels_are_apart(&label, &other))
            {
                target.label = Some(label);
            }
        }
        targets.push(target);
    }
    (paths, targets)
}

fn is_lost(flight: &Flight) -> bool {
    matches!(flight.end, Some((_, MessageOutcome::Lost(_))))
}

/// Returns the right edge of a label, including the gap after it.
pub(super) fn label_right(label: &MessageLabelVm) -> i32 {
    label.x + label.text.len() as i32 * LABEL_CHAR_WIDTH + LABEL_GAP
}

/// Returns whether two labels do not overlap.
fn labels_are_apart(a: &MessageLabelVm, b: &MessageLabelVm) -> bool {
    (a.y - b.y).abs() >= LABEL_HEIGHT || label_right(a) <= b.x || label_right(b) <= a.x
}

/// Returns whether a message is of the type that the filter selects, or can lead to the kind of
/// event that the filter selects.
fn matches_filter(filter: EventFilter, flight: &Flight) -> bool {
    use MessageType as M;
    match filter {
        EventFilter::Message(only) => flight.kind == only,
        EventFilter::Election => matches!(
            flight.kind,
            M::MsgVote | M::MsgVoteResp | M::MsgPreVote | M::MsgPreVoteResp | M::MsgTimeoutNow
        ),
        EventFilter::Commit | EventFilter::Client => {
            matches!(flight.kind, M::MsgApp | M::MsgProp)
                || flight.kind == M::MsgAppResp && !flight.reject
        }
        EventFilter::Rejection => flight.reject,
        EventFilter::Truncation => flight.kind == M::MsgApp || flight.reject,
        EventFilter::Snapshot => flight.kind == M::MsgSnap,
        EventFilter::Fault => is_lost(flight),
        EventFilter::Membership
        | EventFilter::Crash
        | EventFilter::Restart
        | EventFilter::Violation => false,
    }
}

/// Returns the name of a message type, or nothing for an unlabelled type. The paper does not name
/// responses, so the Paper view leaves them unlabelled.
fn label_text(depth: Depth, kind: MessageType) -> &'static str {
    match (depth, kind) {
        (Depth::Paper, MessageType::MsgApp) => "AppendEntries",
        (Depth::Paper, _) if kind.is_response() => "",
        (Depth::Paper, MessageType::MsgVote) => "RequestVote",
        (Depth::Paper, MessageType::MsgSnap) => "InstallSnapshot",
        (Depth::Paper, MessageType::MsgPreVote) => "PreVote",
        (Depth::Paper, MessageType::MsgReadIndex) => "ReadIndex",
        (Depth::Paper, MessageType::MsgTimeoutNow) => "TimeoutNow",
        (Depth::Paper, _) => "",
        (_, MessageType::MsgApp) => "MsgApp",
        (_, MessageType::MsgAppResp) => "MsgAppResp",
        (_, MessageType::MsgVote) => "MsgVote",
        (_, MessageType::MsgVoteResp) => "MsgVoteResp",
        (_, MessageType::MsgPreVote) => "MsgPreVote",
        (_, MessageType::MsgPreVoteResp) => "MsgPreVoteResp",
        (_, MessageType::MsgSnap) => "MsgSnap",
        (_, MessageType::MsgProp) => "MsgProp",
        (_, MessageType::MsgReadIndex) => "MsgReadIndex",
        (_, MessageType::MsgReadIndexResp) => "MsgReadIndexResp",
        (_, MessageType::MsgTimeoutNow) => "MsgTimeoutNow",
        (_, MessageType::MsgTransferLeader) => "MsgTransferLeader",
        _ => "",
    }
}

/// Returns the data of the path with this class, adding an empty path if there is none.
fn path_for_class<'p>(paths: &'p mut Vec<PathVm>, class: &'static str) -> &'p mut String {
    let at = paths.iter().take_while(|path| path.class != class).count();
    if at == paths.len() {
        paths.push(PathVm::empty(class));
    }
    &mut paths[at].data
}

/// Returns whether a message responds to an append, a vote or a pre-vote.
fn is_response(kind: MessageType) -> bool {
    matches!(kind, MessageType::MsgAppResp | MessageType::MsgVoteResp | MessageType::MsgPreVoteResp)
}

fn message_class(flight: &Flight) -> &'static str {
    match flight.kind {
        MessageType::MsgAppResp if flight.reject => "timeline-line timeline-line--reject",
        _ if is_lost(flight) => "timeline-line timeline-line--lost",
        kind if kind.is_heartbeat() => "timeline-line timeline-line--heartbeat",
        MessageType::MsgVote | MessageType::MsgPreVote => "timeline-line timeline-line--vote",
        kind if is_response(kind) => "timeline-line timeline-line--response",
        _ => "timeline-line timeline-line--append",
    }
}

/// Returns a band for each period of leadership in the whole run.
fn overview_bands(timeline: &Timeline, axis: &Axis) -> Vec<BandVm> {
    let chronicle = timeline.chronicle();
    let summaries = timeline.summaries();
    let end = timeline.len();
    let x = |position: usize| axis.overview_x(summaries.at(position.min(end)).ordinal);
    let mut bands = Vec::new();
    for id in chronicle.nodes() {
        let spans = chronicle.spans(id);
        for (at, span) in spans.iter().enumerate() {
            if span.up && span.role == StateType::Leader {
                let to = spans.get(at + 1).map_or(end, |next| next.from);
                let left = x(span.from);
                bands.push(BandVm {
                    left,
                    right: x(to).max(left + 1),
                    role: RoleStyle::Leader,
                    hue: hue(span.term),
                    term: span.term,
                });
            }
        }
    }
    bands.sort_unstable_by_key(|band| (band.left, band.right, band.hue));
    bands
}
