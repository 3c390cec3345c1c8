//! Draws the timeline with a small, fixed number of SVG paths, however long the run is.
pub(super) mod markers;

use super::axis::{Axis, MIN_HEIGHT_FOR_NAMES, is_crowded};
use super::exchange::Exchange;
use super::requests::{self, ClientLane};
use super::{
    BandVm, ClientLaneVm, DrawingVm, LaneVm, MessageTarget, PathVm, TermLabelVm, TimelineOptions,
};
use crate::i18n::{Locale, args, keys};
use diagram::palette::Palette;
use diagram::sequence::{self, Arrow, Ending};
use diagram::style::{RoleStyle, hue};
use diagram::{MessageWords, Point, Rect, Role};
use markers::{filtered_markers, markers};
use raft_core::{MessageType, NodeId, StateType};
use sorting::SortWithKey;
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
/// A label keeps this far from the centre of a lane, which clears its bands and markers.
const LANE_CLEARANCE: i32 = 5;
/// The corner that the buttons for zooming cover.
const ZOOM_BUTTONS: Rect = Rect::new(0, 0, 52, 24);
/// The space between the last lane and the overview.
const OVERVIEW_GAP: i32 = 3;
/// The height that a lane's name needs.
const NAME_HEIGHT: i32 = 12;
/// The space above the first lane, for the handle of the cursor.
const TOP_MARGIN: i32 = 13;

/// Draws the part of a run that `axis` shows.
pub(super) fn draw(
    timeline: &Timeline,
    axis: &Axis,
    exchange: Option<&Exchange>,
    (width, height): (i32, i32),
    locale: Locale,
    options: TimelineOptions,
) -> DrawingVm {
    let event_filter = options.event_filter;
    let chronicle = timeline.chronicle();
    let bottom = axis.overview_top.map_or(height, |top| top - OVERVIEW_GAP);
    let rows = LaneLayout::new(chronicle, bottom, options.tall);
    let (flights, omission_note) = visible_messages(chronicle, axis, locale, options);
    let mut words = exchange.map(|it| it.words(timeline, locale, options)).unwrap_or_default();
    let (mut messages, mut targets) = (Vec::new(), Vec::new());
    for flight in flights.iter().filter(|it| !words.contains_key(&it.id)) {
        if let Some(target) = line(flight, axis, &rows, false) {
            path_for_class(&mut messages, message_class(flight)).push_str(&target.path());
            targets.push(target);
        }
    }
    let mut lanes =
        Vec::from_iter((0..rows.ids.len()).map(|row| lane(chronicle, row, axis, &rows)));
    let mut overview = axis.overview_top.map_or_else(Vec::new, |_| overview_bands(timeline, axis));
    // From the ninth term on, the log diagram can give a term a hue other than its usual one.
    let palette = Palette::of_lab(timeline.lab());
    for band in lanes.iter_mut().flat_map(|lane| &mut lane.bands).chain(&mut overview) {
        band.hue = palette.chosen_hue(band.term).unwrap_or(band.hue);
    }
    let term_labels = super::terms::labels(&lanes, options.tall);
    let client = rows.client_lane;
    let mut vm = DrawingVm {
        width,
        height,
        term_labels,
        lanes,
        messages,
        exchange: None,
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
    };
    if let Some(exchange) = exchange {
        let (from, to) = axis.position_range();
        let in_view = exchange
            .flights
            .iter()
            .filter(|it| it.sent <= to && it.end.is_none_or(|(end, _)| end >= from));
        let messages = in_view.filter_map(|it| Some((*it, words.remove(&it.id)?))).collect();
        let hidden_after = options.visible_to.filter(|last| *last < timeline.len());
        let last = hidden_after.unwrap_or(timeline.len());
        let playhead = (last <= to).then(|| axis.x(last));
        add_exchange(
            &mut vm,
            messages,
            &rows,
            hidden_after.map_or(width, |last| axis.x(last)),
            playhead,
        );
    }
    vm
}

/// The vertical layout of the lanes.
struct LaneLayout {
    ids: Vec<NodeId>,
    /// The distance between the centres of two lanes.
    pitch: i32,
    /// The height of a leader's band.
    band_height: i32,
    has_names: bool,
    /// The y coordinate at which the room for the lanes ends.
    bottom: i32,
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
            bottom,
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

/// Returns the line of a message. That of a lost message stops halfway, and so does that of a
/// message in flight if it `is_arrow`.
fn line(flight: &Flight, axis: &Axis, rows: &LaneLayout, is_arrow: bool) -> Option<MessageTarget> {
    let (from, to) = axis.position_range();
    let end = flight.end.map_or(to, |(end, _)| end.min(to));
    let (y1, y2) = (rows.y(flight.from)?, rows.y(flight.to)?);
    let y2 = match flight.end {
        _ if is_lost(flight) => y1.midpoint(y2),
        None if is_arrow => y2 - (y2 - y1).signum() * rows.pitch / 3,
        _ => y2,
    };
    let (start, end) = ((axis.x(flight.sent.max(from)), y1), (axis.x(end), y2));
    Some(MessageTarget { id: flight.id.0, sent: flight.sent, start, end, label: None })
}

/// Returns what the labels of an exchange must not touch: the lanes, their names and their terms.
pub(super) fn obstacles(vm: &DrawingVm) -> Vec<Rect> {
    let lanes =
        vm.lanes.iter().map(|it| Rect::new(0, it.y - LANE_CLEARANCE, vm.width, 2 * LANE_CLEARANCE));
    let client_top = vm.client_lane.as_ref().map(|it| it.y - MAX_CLIENT_HEIGHT / 2);
    let below =
        client_top.or(vm.axis.overview_top).map(|top| Rect::new(0, top, vm.width, vm.height));
    let names = Rect::new(0, 0, vm.axis.left, vm.height);
    lanes
        .chain(vm.term_labels.iter().map(TermLabelVm::area))
        .chain(below)
        .chain([names, ZOOM_BUTTONS])
        .collect()
}

/// Adds the arrows of these messages, with their labels up to the x coordinate `width`. The labels
/// keep clear of the place at which the `playhead` rests at the end of the run.
fn add_exchange(
    vm: &mut DrawingVm,
    messages: Vec<(Flight, MessageWords)>,
    rows: &LaneLayout,
    width: i32,
    playhead: Option<i32>,
) {
    let mut arrows = Vec::new();
    for (flight, words) in messages {
        let Some(target) = line(&flight, &vm.axis, rows, true) else { continue };
        let [start, end] = [target.start, target.end].map(|(x, y)| Point::new(x, y));
        let ending = match flight.end {
            None => Ending::InFlight,
            Some(_) if is_lost(&flight) => Ending::Lost,
            Some(_) => Ending::Delivered,
        };
        arrows.push(Arrow { id: target.id, start, end, ending, words });
        vm.message_targets.push(target);
    }
    let mut obstacles = obstacles(vm);
    obstacles.extend(playhead.map(|x| Rect::new(x - 1, 0, 2, vm.height)));
    let drawing = sequence::draw(&arrows, (width, vm.height), &obstacles);
    for label in drawing.groups.iter().filter(|it| it.role == Role::ArrowLabel) {
        if let Some(target) = vm.message_targets.iter_mut().rfind(|it| it.id == label.id) {
            target.label = label.marks[0].shape.boxes().pop();
        }
    }
    vm.exchange = Some(drawing);
}

fn is_lost(flight: &Flight) -> bool {
    matches!(flight.end, Some((_, MessageOutcome::Lost(_))))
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
    bands.sort_with_key(|band| band.left);
    bands
}
