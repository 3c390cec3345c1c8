//! Puts each message on the curve of its link, with the largest marker that fits there.

mod narrated;

use super::curve::{NOSE, Track};
use super::gutter::Link;
use super::label::{Align, Draft, LabelStyle, LabelVm, Line};
use super::marker::{MarkerVm, Shape};
use super::wording::{Wording, raises_commit};
use super::{Layout, Point, Rect, Size};
use crate::context::DiagramContext;
use crate::style::{Hue, hue};
use crate::transit::{MessageState, Schedule, Transit, transits};
use cluster::event::LossReason;
use cluster::view::MessageView;
use i18n::{Key, args, keys};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The browser restyles each moving message in every frame, so more than this join the swarm.
const MAX_MOVING_MESSAGES: usize = 12;
/// The least space between two markers.
const MARKER_GAP: i32 = 2;
/// Where on its curve the delay of a link is written.
const DELAY_LABEL_PLACES: [f64; 2] = [0.78, 0.22];

/// The messages of a diagram.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MessageLayerVm {
    /// From back to front.
    pub messages: Vec<Rc<MessageVm>>,
    /// The many small markers that playback moves, which share one element.
    pub swarm: Rc<SwarmVm>,
    /// The full label of the narrated message, as a marker that has no curve and does not move.
    pub narrated: Option<Rc<MessageVm>>,
    /// The delays of the links that have their own.
    pub labels: Vec<LabelVm>,
}

/// Moving heartbeats and, while many messages travel, most of the others.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SwarmVm {
    /// The area that they stay in, from the origin of the layer.
    pub size: Size,
    /// The zoom of the pane, in percent.
    pub zoom: i32,
    /// From back to front.
    pub groups: Vec<SwarmGroupVm>,
}

/// Moving markers that look alike.
#[derive(Clone, Debug, PartialEq)]
pub struct SwarmGroupVm {
    pub shape: Shape,
    pub style: MessageStyle,
    pub hue: Hue,
    pub is_faded: bool,
    /// The dotted curves, as one SVG path.
    pub curves: String,
    pub flights: Vec<(Track, Schedule)>,
}

/// The colours of a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum MessageStyle {
    /// Filled.
    #[default]
    Request,
    /// Hollow.
    Response,
    /// Red.
    Rejection,
    /// Green, for an append that only advances the commit index.
    CommitUpdate,
    /// Black, for a request that is no append, vote, snapshot or heartbeat.
    Other,
    Heartbeat,
}

/// The drawing of a message. Its coordinates are relative to the first lane.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageVm {
    pub id: u64,
    pub state: MessageState,
    pub style: MessageStyle,
    /// Whether the lines are faint: for a heartbeat, its response, and a message beside evidence.
    pub is_routine: bool,
    /// Whether this is a heartbeat while other messages travel.
    pub is_faded: bool,
    pub hue: Hue,
    pub track: Track,
    pub progress: f64,
    /// Set if the browser moves the marker until the next redraw.
    pub schedule: Option<Schedule>,
    /// A delivered message has only an arrow.
    pub marker: Option<MarkerVm>,
    /// Whether this message draws the dotted curve, which the messages on a link share.
    pub has_curve: bool,
    /// Whether a solid line follows the marker.
    pub has_trail: bool,
    /// Where a lost message ends.
    pub cross: Option<Point>,
    pub selected: bool,
    /// The tooltip.
    pub title: String,
}

impl MessageVm {
    /// Returns a message with its smallest marker on `track`, and without a curve.
    pub fn small(context: &DiagramContext, transit: &Transit, track: Track) -> Self {
        let message = transit.message;
        let mut title = crate::labels::message_label(context.locale, context.depth, message);
        if let Some(key) = state_key(transit.state) {
            title = format!("{title}: {}", context.locale.get(key));
        }
        MessageVm {
            id: message.id.0,
            state: transit.state,
            style: style(context, message),
            is_routine: message.kind.is_heartbeat()
                || context.is_about_evidence() && !transit.is_narrated,
            is_faded: false,
            hue: hue(message.term),
            track,
            progress: transit.progress,
            schedule: transit.schedule,
            marker: Some(MarkerVm::small(Shape::of(message))),
            has_curve: false,
            has_trail: false,
            cross: None,
            selected: context.selected_message == Some(message.id.0),
            title,
        }
    }
}

/// A message whose marker can still shrink.
struct Placed<'m> {
    transit: Transit<'m>,
    /// The rows of the sender and the receiver.
    rows: (usize, usize),
    link: Link,
    /// The distance at which a lost message ends.
    cross: Option<f64>,
    /// The markers that are left to choose from, largest last.
    markers: Vec<MarkerVm>,
    is_in_swarm: bool,
}

impl Placed<'_> {
    fn track(&self) -> Track {
        let size = self.markers.last().map(|marker| marker.size).unwrap_or_default();
        match self.cross {
            Some(cross) => self.link.track_to(cross, size),
            None => self.link.track(size),
        }
    }

    fn area(&self) -> Option<Rect> {
        self.markers.last().map(|_| self.track().marker(self.transit.progress))
    }

    /// The label stays at the sender until the message is delivered.
    fn label_row(&self) -> usize {
        if self.transit.state == MessageState::Delivered { self.rows.1 } else { self.rows.0 }
    }

    fn is_heartbeat(&self) -> bool {
        self.transit.message.kind.is_heartbeat()
    }

    fn can_shrink(&self) -> bool {
        self.markers.len() > 1
    }
}

/// The messages of a step.
pub(super) struct Messages {
    pub layer: MessageLayerVm,
    /// If the gutter has no room for the narrated message's label, the row that shows it instead.
    pub one_line: Option<(usize, Draft)>,
}

/// Lays out the messages. Their markers shrink instead of covering an `obstacle`.
pub(super) fn messages<'m>(layout: &Layout<'m>, obstacles: &[Rect]) -> Messages {
    let (transits, mut links) = (transits(layout.context), BTreeMap::new());
    let visible = transits.iter().filter(|it| !transits.iter().any(|later| hides(later, it)));
    let visible = Vec::from_iter(visible.copied());
    let notable = transits.iter().filter(|it| !it.message.kind.is_heartbeat());
    let is_busy = notable.count() > MAX_MOVING_MESSAGES;
    let place = |transit: Transit<'m>| {
        let message = transit.message;
        let rows = layout.rows.row_of(message.from).zip(layout.rows.row_of(message.to));
        let (from, to) = rows.filter(|(from, to)| from != to)?;
        let link = links.entry((from, to)).or_insert_with(|| Link::new(layout, from, to)).clone();
        let is_in_swarm = !layout.context.traffic.is_one_step && joins_swarm(&transit, is_busy);
        let markers = if is_in_swarm || transits.iter().any(|other| hides(&transit, other)) {
            vec![MarkerVm::small(Shape::of(message))]
        } else {
            fitting_markers(layout, &transit, &link)
        };
        let cross = cross(layout, &transit, &link, (from, to));
        Some(Placed { transit, rows: (from, to), link, cross, markers, is_in_swarm })
    };
    let mut placed = Vec::from_iter(visible.into_iter().filter_map(place));
    let (narrated, one_line) = match placed.iter().find(|it| it.transit.is_narrated) {
        Some(it) => match narrated::full_label(layout, it, &placed) {
            Some(label) => (Some(Rc::new(label)), None),
            None => (None, Some(narrated::one_line_label(layout, it))),
        },
        None => (None, None),
    };
    let label_area = narrated.iter().map(|it| it.track.marker(it.progress));
    let obstacles = Vec::from_iter(obstacles.iter().copied().chain(label_area));
    let mut taken = shrink_until_apart(&mut placed, &obstacles);
    taken.extend(obstacles);
    let labels = delay_labels(layout, &placed, taken);
    let (messages, swarm) = draw(layout, &placed);
    Messages {
        layer: MessageLayerVm { messages, swarm: Rc::new(swarm), narrated, labels },
        one_line,
    }
}

/// A rejection and a snapshot are rare and have more than an outline, so they never join.
fn joins_swarm(transit: &Transit, is_busy: bool) -> bool {
    let is_plain = !transit.message.reject && Shape::of(transit.message) != Shape::Stack;
    transit.schedule.is_some()
        && transit.state == MessageState::InFlight
        && !transit.is_narrated
        && (transit.message.kind.is_heartbeat() || is_busy && is_plain)
}

/// Returns whether a message travels exactly on top of an earlier one of the same look. A leader
/// that gets many proposals at once sends dozens of those, which need only one marker.
fn hides(later: &Transit, earlier: &Transit) -> bool {
    let journey = |it: &Transit| (it.progress, it.message.sent_ms, it.message.due_ms);
    later.message.id > earlier.message.id
        && earlier.state == MessageState::InFlight
        && !earlier.is_narrated
        && journey(later) == journey(earlier)
        && looks_like(later, earlier)
}

/// Returns whether two messages have the same curve, shape and colour.
fn looks_like(one: &Transit, other: &Transit) -> bool {
    let look = |it: &Transit| {
        let MessageView { from, to, kind, term, reject, .. } = *it.message;
        (it.state, from, to, kind, term, reject)
    };
    look(one) == look(other)
}

/// Returns the markers that fit the curve of a message, smallest first.
fn fitting_markers(layout: &Layout, transit: &Transit, link: &Link) -> Vec<MarkerVm> {
    if transit.state == MessageState::Delivered {
        return Vec::new();
    }
    let shape = Shape::of(transit.message);
    // The count of an election does not show which candidate a message is for.
    let is_plain = shape == Shape::Dot
        || shape != Shape::Diamond && layout.context.is_about_evidence() && !transit.is_narrated;
    let fits = |marker: &MarkerVm| {
        marker.size.width / 2 + MARKER_GAP <= link.reach && link.has_room_for(marker.size)
    };
    let with_payload = (!is_plain).then(|| Wording::new(layout, transit).short()).flatten();
    [MarkerVm::small(shape)].into_iter().chain(with_payload.filter(fits)).collect()
}

/// Returns the distance at which a lost message ends: at the partition that it cannot cross, else
/// where it was when it was lost, else halfway.
fn cross(
    layout: &Layout,
    transit: &Transit,
    link: &Link,
    (from, to): (usize, usize),
) -> Option<f64> {
    let MessageState::Lost(reason) = transit.state else {
        return None;
    };
    let (curve, flight) = (&link.curve, link.track(Size::default()));
    let mut borders = (from.min(to) + 1..=from.max(to)).filter(|row| layout.rows.starts_side(*row));
    let first = if from < to { borders.next() } else { borders.next_back() };
    Some(match (first.filter(|_| reason == LossReason::Cut), transit.lost_after) {
        (Some(row), _) => {
            curve.find(curve.length(), |it| (it.y < layout.lane_top(row)) == (to < from))
        }
        (None, Some(progress)) => {
            (flight.distance(progress) + 2.0 * NOSE).min(flight.line_end - NOSE / 2.0)
        }
        (None, None) => curve.length() / 2.0,
    })
}

/// Of two markers that overlap, shrinks the larger, or the other if it cannot. No marker moves.
/// Returns the areas that the markers take.
fn shrink_until_apart(placed: &mut [Placed], obstacles: &[Rect]) -> Vec<Rect> {
    let mut areas = Vec::from_iter(placed.iter().map(Placed::area));
    loop {
        let collides = |at: usize, area: Rect| {
            let others = areas.iter().enumerate().filter(|(other, _)| *other != at);
            let mut others = others.filter_map(|(_, area)| area.as_ref()).chain(obstacles);
            others.any(|other| area.grown(MARKER_GAP).overlaps(*other))
        };
        let shrinkable = (0..placed.len()).filter(|at| placed[*at].can_shrink());
        let colliding =
            shrinkable.filter_map(|at| Some((areas[at].filter(|it| collides(at, *it))?, at)));
        let Some((_, largest)) = colliding.max_by_key(|(area, _)| area.width * area.height) else {
            return areas.into_iter().flatten().collect();
        };
        placed[largest].markers.pop();
        areas[largest] = placed[largest].area();
    }
}

/// Returns whether the trail of `behind` would lie under that of a similar message ahead of it.
fn covers_trail(ahead: &Placed, behind: &Placed) -> bool {
    let rank = |it: &Transit| (it.progress, it.message.id);
    let (ahead, behind) = (&ahead.transit, &behind.transit);
    behind.state == MessageState::InFlight
        && looks_like(ahead, behind)
        && rank(ahead) > rank(behind)
}

fn draw(layout: &Layout, placed: &[Placed]) -> (Vec<Rc<MessageVm>>, SwarmVm) {
    let notable = placed.iter().filter(|it| !it.is_heartbeat());
    let has_traffic = notable.clone().any(|it| it.transit.state == MessageState::InFlight);
    let has_trail = |it: &Placed| match it.transit.schedule {
        Some(_) => !it.is_heartbeat(),
        None => it.transit.is_narrated || !placed.iter().any(|other| covers_trail(other, it)),
    };
    let (mut messages, mut groups) = (Vec::new(), Vec::new());
    for (at, it) in placed.iter().enumerate() {
        let has_curve = placed[..at].iter().all(|earlier| earlier.rows != it.rows);
        let is_faded = it.is_heartbeat() && !it.transit.is_narrated && has_traffic;
        match it.transit.schedule.filter(|_| it.is_in_swarm) {
            Some(schedule) => {
                let message = it.transit.message;
                let look = (Shape::of(message), style(layout.context, message), hue(message.term));
                add_to_swarm(&mut groups, look, is_faded, (it.track(), schedule), has_curve);
            }
            None => messages.push(Rc::new(MessageVm {
                marker: it.markers.last().cloned(),
                has_curve,
                has_trail: has_trail(it),
                is_faded,
                cross: it.cross.map(|distance| it.link.curve.point(distance)),
                ..MessageVm::small(layout.context, &it.transit, it.track())
            })),
        }
    }
    // A stable order keeps the elements, and their animations, in place between two redraws.
    messages.sort_by_cached_key(|message| (!message.is_routine, message.id));
    groups.sort_by_cached_key(|group| group.shape != Shape::Dot);
    let geometry = layout.geometry;
    let size = Size { width: geometry.gutter, height: layout.lane_top(layout.frames.len()) };
    (messages, SwarmVm { size, zoom: geometry.zoom, groups })
}

fn add_to_swarm(
    groups: &mut Vec<SwarmGroupVm>,
    look @ (shape, style, hue): (Shape, MessageStyle, Hue),
    is_faded: bool,
    (track, schedule): (Track, Schedule),
    has_curve: bool,
) {
    let at =
        groups.iter().position(|it| (it.shape, it.style, it.hue) == look).unwrap_or_else(|| {
            let (curves, flights) = Default::default();
            groups.push(SwarmGroupVm { shape, style, hue, is_faded, curves, flights });
            groups.len() - 1
        });
    if has_curve {
        groups[at].curves += &track.curve.path(track.line_end);
    }
    groups[at].flights.push((track, schedule));
}

/// Labels the links in use that have a delay of their own, wherever nothing else is.
fn delay_labels(layout: &Layout, placed: &[Placed], mut taken: Vec<Rect>) -> Vec<LabelVm> {
    let (context, font) = (layout.context, layout.geometry.font);
    let (mut labels, mut labelled) = (Vec::new(), Vec::new());
    for Placed { transit, link, .. } in placed {
        let route = (transit.message.from, transit.message.to);
        let Some(ms) =
            context.traffic.own_delay_ms(route.0, route.1).filter(|_| !labelled.contains(&route))
        else {
            continue;
        };
        labelled.push(route);
        let key = if ms > context.traffic.mean_delay_ms {
            keys::PICTURE_LINK_SLOW
        } else {
            keys::PICTURE_LINK_FAST
        };
        let draft =
            Draft::new(LabelStyle::Caption, [context.fill(key, args![ms]), format!("{ms} ms")]);
        let candidates = DELAY_LABEL_PLACES.into_iter().flat_map(|place| {
            let Point { x, y } = link.curve.point(link.curve.length() * place);
            let right = x - font;
            Line { left: 0, right, y, font, gap: 0 }.pack(&[draft.clone().at(Align::End, right)])
        });
        let is_free = |label: &LabelVm| !taken.iter().any(|other| other.overlaps(label.area(font)));
        if let Some(label) = Vec::from_iter(candidates).into_iter().find(is_free) {
            taken.push(label.area(font));
            labels.push(label);
        }
    }
    labels
}

fn style(context: &DiagramContext, message: &MessageView) -> MessageStyle {
    match Shape::of(message) {
        _ if message.reject => MessageStyle::Rejection,
        _ if message.kind.is_response() => MessageStyle::Response,
        _ if raises_commit(context, message) => MessageStyle::CommitUpdate,
        Shape::Dot => MessageStyle::Heartbeat,
        Shape::Triangle => MessageStyle::Other,
        _ => MessageStyle::Request,
    }
}

/// Returns the words for the state of a message that is not simply in flight.
pub(super) fn state_key(state: MessageState) -> Option<Key> {
    Some(match state {
        MessageState::InFlight => return None,
        MessageState::Held => keys::PICTURE_FLIGHT_HELD,
        MessageState::Delivered => keys::PICTURE_FLIGHT_ARRIVED,
        MessageState::Lost(LossReason::Cut) => keys::PICTURE_LOST_CUT,
        MessageState::Lost(LossReason::Down) => keys::PICTURE_LOST_DOWN,
        MessageState::Lost(LossReason::QueueFull) => keys::PICTURE_LOST_QUEUE_FULL,
        MessageState::Lost(LossReason::Dropped) => keys::PICTURE_LOST_DROPPED,
        MessageState::Lost(LossReason::Chance) => keys::PICTURE_LOST_CHANCE,
        MessageState::Lost(LossReason::Unrecorded) => keys::PICTURE_LOST_UNTOLD,
    })
}
