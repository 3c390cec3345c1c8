//! Draws the strip with few paths, however long the run is.
use super::axis::{Axis, LOW};
use super::requests;
use super::{LaneVm, Look, PaintingVm};
use crate::i18n::{Locale, args};
use crate::view_model::mark::{Hue, RoleMark, hue};
use raft_core::{MessageType, NodeId, StateType};
use std::fmt::Write;
use timeline::{Chronicle, Fate, Flight, Kind, Kinds, Timeline};

/// Maximum number of drawn messages. Beyond it heartbeats are left out first, then replies, with a remark.
const MAX_MESSAGES: usize = 420;
/// Messages that were sent more than this many messages before the window are assumed to have ended.
const MAX_PENDING: usize = 4_000;
/// Maximum distance between lanes.
const MAX_PITCH: i32 = 96;
/// Maximum height of the lane of requests.
const MAX_CLIENT_HEIGHT: i32 = 36;
/// Messages have labels if lanes are at least this far apart, and there are at most this many messages.
const LABELLED: (i32, usize) = (34, 60);
/// The size of a letter of a label.
const LETTER: (i32, i32) = (7, 13);
/// The height of a lane's name, slightly reduced.
const NAME: i32 = 11;
/// Space above the first lane for the handle of the cursor.
const TOP: i32 = 13;

pub(super) fn paint(
    timeline: &Timeline,
    axis: &Axis,
    (width, height): (i32, i32),
    (locale, look): (Locale, Look),
) -> PaintingVm {
    let event_filter = look.event_filter;
    let chronicle = timeline.chronicle();
    let bottom = axis.overview_top.map_or(height, |top| top - 3);
    let rows = Rows::new(chronicle, bottom, look.tall);
    let (flights, names, thinned) = flights(chronicle, axis, &rows, (locale, event_filter));
    let lanes = (0..rows.ids.len()).map(|row| lane(chronicle, row, axis, &rows));
    let client = rows.client;
    PaintingVm {
        width,
        height,
        lanes: lanes.collect(),
        flights,
        names,
        requests: client.map_or_else(Vec::new, |lane| requests::paths(chronicle, axis, lane)),
        client: client.map(|(y, _)| (locale.text("time.client").into_owned(), y)),
        marks: match event_filter.and_then(Kind::kinds) {
            Some(kinds) => filtered_marks(timeline, axis, &rows, kinds),
            None if event_filter.is_some() => Vec::new(),
            None => marks(timeline, axis, &rows),
        },
        overview_bands: axis
            .overview_top
            .map_or_else(Vec::new, |_| overview(timeline, axis)),
        thinned,
        axis: axis.clone(),
    }
}

/// The positions of the lanes.
struct Rows {
    ids: Vec<NodeId>,
    pitch: i32,
    band: i32,
    has_names: bool,
    /// If lanes are close, only every n-th has a name.
    every: usize,
    /// The centre and height of the lane of requests, if there are any.
    client: Option<(i32, i32)>,
}

impl Rows {
    fn new(chronicle: &Chronicle, bottom: i32, tall: bool) -> Self {
        let ids: Vec<NodeId> = chronicle.nodes().collect();
        let has_requests = tall && chronicle.asked().next().is_some();
        let lanes = ids.len() as i32 + i32::from(has_requests);
        let pitch = ((bottom - TOP) / lanes.max(1)).clamp(4, MAX_PITCH);
        let client = TOP + ids.len() as i32 * pitch + pitch / 2;
        Rows {
            client: has_requests.then_some((client, pitch.min(MAX_CLIENT_HEIGHT))),
            ids,
            pitch,
            band: (pitch * 3 / 4).clamp(2, 8),
            has_names: bottom >= LOW,
            every: (NAME / pitch) as usize + 1,
        }
    }

    fn y(&self, node: NodeId) -> Option<i32> {
        let row = self.ids.iter().position(|id| *id == node)?;
        Some(TOP + row as i32 * self.pitch + self.pitch / 2)
    }
}

fn lane(chronicle: &Chronicle, row: usize, axis: &Axis, rows: &Rows) -> LaneVm {
    let id = rows.ids[row];
    let (from, to) = axis.covers();
    let spans = chronicle.spans(id);
    let begun = |position| spans.partition_point(|span| span.from <= position);
    let mut bands: Vec<(i32, i32, RoleMark, Hue)> = Vec::new();
    for place in begun(from).saturating_sub(1)..begun(to) {
        let span = &spans[place];
        let end = spans.get(place + 1).map_or(to, |next| next.from.min(to));
        let (a, b) = (axis.x(span.from), axis.x(end));
        let look = (RoleMark::of(span.up, span.role), hue(span.term));
        match bands.last_mut() {
            Some(last) if (last.2, last.3) == look => last.1 = b,
            _ if b > a => bands.push((a, b, look.0, look.1)),
            _ => {}
        }
    }
    LaneVm {
        y: rows.y(id).unwrap_or(TOP),
        height: rows.band,
        name: if rows.has_names && row.is_multiple_of(rows.every) {
            format!("n{id}")
        } else {
            String::new()
        },
        bands,
    }
}

/// Class and path data.
type Paths = Vec<(&'static str, String)>;

/// Paths of messages, labels, and a remark if some are left out.
type Flights = (Paths, Vec<(i32, i32, &'static str)>, Option<String>);

fn flights(
    chronicle: &Chronicle,
    axis: &Axis,
    rows: &Rows,
    (locale, event_filter): (Locale, Option<Kind>),
) -> Flights {
    let (from, to) = axis.covers();
    let flights = chronicle.flights();
    let beyond = flights.partition_point(|flight| flight.sent <= to);
    let begin = flights
        .partition_point(|flight| flight.sent < from)
        .saturating_sub(MAX_PENDING);
    let seen = |flight: &Flight| {
        flight.end.is_none_or(|(end, _)| end >= from)
            && event_filter.is_none_or(|kind| concerns(kind, flight))
    };
    let mut shown: Vec<Flight> = flights.range(begin..beyond).filter(seen).collect();
    let is_other = |flight: &Flight| !is_heartbeat(flight.kind);
    if shown.len() > MAX_MESSAGES && shown.iter().any(is_other) {
        shown.retain(is_other);
    }
    let all = shown.len();
    if shown.len() > MAX_MESSAGES {
        shown.retain(|flight| !is_reply(flight.kind) || flight.reject);
    }
    if shown.len() > MAX_MESSAGES {
        let every = shown.len().div_ceil(MAX_MESSAGES);
        shown = shown.into_iter().skip(every - 1).step_by(every).collect();
    }
    let thinned = (shown.len() < all)
        .then(|| locale.fill("picture.strip.thinned", args![shown = shown.len(), all]));
    let mut paths: Paths = Vec::new();
    let others = shown.iter().filter(|flight| is_other(flight)).count();
    let has_names = rows.pitch >= LABELLED.0 && others <= LABELLED.1;
    let mut names = Vec::new();
    for flight in shown {
        let end = flight.end.map_or(to, |(end, _)| end.min(to));
        let (Some(y1), Some(y2)) = (rows.y(flight.from), rows.y(flight.to)) else {
            continue;
        };
        let (x1, x2) = (axis.x(flight.sent.max(from)), axis.x(end));
        let (y2, lost) = match flight.end {
            Some((_, Fate::Lost(_))) => ((y1 + y2) / 2, true),
            _ => (y2, false),
        };
        let path = path_of(&mut paths, class_of(&flight, lost));
        let _ = write!(path, "M{x1} {y1}L{x2} {y2}");
        if has_names && !is_heartbeat(flight.kind) {
            let part = |from: i32, to: i32| from + (to - from) * 3 / 10;
            let name = (part(x1, x2) + 4, part(y1, y2), short(flight.kind));
            let fits = name.0 + label_width(name.2) <= axis.max_right + 6;
            if fits && names.iter().all(|other| apart(&name, other)) {
                names.push(name);
            }
        }
    }
    (paths, names, thinned)
}

fn label_width(name: &str) -> i32 {
    name.len() as i32 * LETTER.0 + 4
}

/// Whether two labels do not overlap.
fn apart(a: &(i32, i32, &str), b: &(i32, i32, &str)) -> bool {
    (a.1 - b.1).abs() >= LETTER.1 || a.0 + label_width(a.2) <= b.0 || b.0 + label_width(b.2) <= a.0
}

/// Whether a message is relevant for a filter: messages of that type, or those that lead to such events.
fn concerns(kind: Kind, flight: &Flight) -> bool {
    use MessageType as M;
    match kind {
        Kind::Message(only) => flight.kind == only,
        Kind::Election => matches!(
            flight.kind,
            M::MsgVote | M::MsgVoteResp | M::MsgPreVote | M::MsgPreVoteResp | M::MsgTimeoutNow
        ),
        Kind::Commit | Kind::Client => {
            matches!(flight.kind, M::MsgApp | M::MsgProp)
                || flight.kind == M::MsgAppResp && !flight.reject
        }
        Kind::Rejection => flight.reject,
        Kind::Truncation => flight.kind == M::MsgApp || flight.reject,
        Kind::Snapshot => flight.kind == M::MsgSnap,
        Kind::Fault => matches!(flight.end, Some((_, Fate::Lost(_)))),
        Kind::Membership | Kind::Crash | Kind::Restart | Kind::Violation => false,
    }
}

/// The short name of a message: etcd's without `Msg`.
fn short(kind: MessageType) -> &'static str {
    match kind {
        MessageType::MsgApp => "App",
        MessageType::MsgAppResp => "AppResp",
        MessageType::MsgVote => "Vote",
        MessageType::MsgVoteResp => "VoteResp",
        MessageType::MsgPreVote => "PreVote",
        MessageType::MsgPreVoteResp => "PreVoteResp",
        MessageType::MsgSnap => "Snap",
        MessageType::MsgProp => "Prop",
        MessageType::MsgReadIndex => "ReadIndex",
        MessageType::MsgReadIndexResp => "ReadIndexResp",
        MessageType::MsgTimeoutNow => "TimeoutNow",
        MessageType::MsgTransferLeader => "TransferLeader",
        _ => "",
    }
}

fn path_of<'p>(paths: &'p mut Paths, class: &'static str) -> &'p mut String {
    let at = paths.iter().take_while(|path| path.0 != class).count();
    if at == paths.len() {
        paths.push((class, String::new()));
    }
    &mut paths[at].1
}

fn is_heartbeat(kind: MessageType) -> bool {
    matches!(
        kind,
        MessageType::MsgHeartbeat | MessageType::MsgHeartbeatResp
    )
}

fn is_reply(kind: MessageType) -> bool {
    matches!(
        kind,
        MessageType::MsgAppResp | MessageType::MsgVoteResp | MessageType::MsgPreVoteResp
    )
}

fn class_of(flight: &Flight, lost: bool) -> &'static str {
    match flight.kind {
        MessageType::MsgAppResp if flight.reject => "strip-line strip-line--reject",
        _ if lost => "strip-line strip-line--lost",
        kind if is_heartbeat(kind) => "strip-line strip-line--heartbeat",
        MessageType::MsgVote | MessageType::MsgPreVote => "strip-line strip-line--vote",
        kind if is_reply(kind) => "strip-line strip-line--reply",
        _ => "strip-line strip-line--app",
    }
}

/// Marks for important events, at the lane of their node.
fn marks(timeline: &Timeline, axis: &Axis, rows: &Rows) -> Paths {
    let (from, to) = axis.covers();
    let mut paths = Paths::new();
    let mut last_marks = LastMarks::default();
    for (at, mark) in timeline.marks().range(from..to + 1).enumerate() {
        let x = axis.x(from + at);
        let y = rows.y(mark.node).unwrap_or(TOP);
        for (kind, class, shape) in MARKS {
            if mark.kinds.intersects(*kind) && last_marks.first(class, x, y) {
                shape(path_of(&mut paths, class), x, y);
            }
        }
    }
    paths
}

/// A tall tick for each step that the filter matches, and all violations.
fn filtered_marks(timeline: &Timeline, axis: &Axis, rows: &Rows, kinds: Kinds) -> Paths {
    let (from, to) = axis.covers();
    let (mut matches, mut violations) = (String::new(), String::new());
    let mut last_marks = LastMarks::default();
    for (at, mark) in timeline.marks().range(from..to + 1).enumerate() {
        let x = axis.x(from + at);
        let y = rows.y(mark.node).unwrap_or(TOP);
        if mark.kinds.intersects(kinds) && last_marks.first("sought", x, y) {
            tick(&mut matches, x, y, rows.pitch - 8);
        }
        if mark.kinds.intersects(Kinds::VIOLATION) {
            pole(&mut violations, x, y);
        }
    }
    let mut paths = vec![
        ("strip-mark strip-mark--sought", matches),
        ("strip-mark strip-mark--violation", violations),
    ];
    paths.retain(|(_, path)| !path.is_empty());
    paths
}

/// The marks at the last x coordinate, so that a pixel gets only one of a class. Marks are drawn from left to right.
#[derive(Default)]
struct LastMarks(Vec<(&'static str, i32, i32)>);

impl LastMarks {
    fn first(&mut self, class: &'static str, x: i32, y: i32) -> bool {
        self.0.retain(|mark| mark.1 == x);
        let is_new = !self.0.contains(&(class, x, y));
        if is_new {
            self.0.push((class, x, y));
        }
        is_new
    }
}

type Mark = (Kinds, &'static str, fn(&mut String, i32, i32));

const MARKS: &[Mark] = &[
    (Kinds::CRASH, "strip-mark strip-mark--crash", cross),
    (Kinds::RESTART, "strip-mark strip-mark--restart", ring),
    (Kinds::VIOLATION, "strip-mark strip-mark--violation", pole),
];

fn tick(path: &mut String, x: i32, y: i32, band: i32) {
    let _ = write!(path, "M{x} {}v{}", y - band / 2 - 3, band + 6);
}

fn ring(path: &mut String, x: i32, y: i32) {
    let _ = write!(path, "M{} {y}a4 4 0 1 0 8 0a4 4 0 1 0 -8 0", x - 4);
}

fn cross(path: &mut String, x: i32, y: i32) {
    let _ = write!(path, "M{} {}l8 8M{} {}l8 -8", x - 4, y - 4, x - 4, y + 4);
}

fn pole(path: &mut String, x: i32, _: i32) {
    let _ = write!(path, "M{x} 0V400");
}

/// The leaders over the whole run.
fn overview(timeline: &Timeline, axis: &Axis) -> Vec<(i32, i32, Hue)> {
    let chronicle = timeline.chronicle();
    let marks = timeline.marks();
    let end = timeline.len();
    let x = |position: usize| axis.overview_x(marks.at(position.min(end)).ordinal);
    let mut bands = Vec::new();
    for id in chronicle.nodes() {
        let spans = chronicle.spans(id);
        for (place, span) in spans.iter().enumerate() {
            if span.up && span.role == StateType::Leader {
                let to = spans.get(place + 1).map_or(end, |next| next.from);
                bands.push((x(span.from), x(to).max(x(span.from) + 1), hue(span.term)));
            }
        }
    }
    bands.sort_unstable();
    bands
}
