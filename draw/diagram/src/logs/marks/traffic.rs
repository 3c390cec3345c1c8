//! The messages: their routes through the gutter, their markers, and the label of the narrated one.
use crate::content::message_label::MessageLabel;
use crate::content::message_look::{MarkerKind, MessageLook, MessageStyle};
use crate::content::style::Hue;
use crate::context::traffic::MessageState;
use crate::context::traffic::Schedule;
use crate::context::traffic::Transit;
use crate::geometry::curve::Track;
use crate::geometry::scale::Scale;
use crate::geometry::{Point, Rect};
use crate::logs::content::picture::Picture;
use crate::logs::layout::Layout;
use crate::logs::layout::rows::LABEL_REACH;
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Shape, Target, Text};
use crate::marks::symbol::Symbol;
use cluster::event::LossReason;
use font::Font;
use sorting::SortWithKey;
use std::rc::Rc;

/// With more messages than this, not counting heartbeats, moving markers are drawn on one canvas
/// (`MessageLayerVm::swarm`). Otherwise the browser would restyle each of them in every frame.
const MAX_MOVING_MARKERS: usize = 12;
/// The space on each side of a label's text.
const LABEL_PADDING: i32 = 5;
/// An arrowhead points in the direction of this last part of its route.
const ARROW_LENGTH: f64 = 7.0;
/// A cut link is drawn up to here, so that its cross is on the side of its sender.
const CUT_ROUTE_PART: f64 = 0.4;

/// The markers of a diagram.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MessageLayerVm {
    pub scale: Scale,
    /// The area that the markers stay in, from the origin of the layer.
    pub area: Rect,
    /// From back to front.
    pub messages: Vec<Rc<MessageVm>>,
    /// The markers that playback moves on one canvas: heartbeats and, while many messages travel,
    /// all but the narrated one.
    pub swarm: Rc<Vec<SwarmGroupVm>>,
}

/// Moving markers that look alike.
#[derive(Clone, Debug, PartialEq)]
pub struct SwarmGroupVm {
    pub kind: MarkerKind,
    pub style: MessageStyle,
    pub hue: Option<Hue>,
    pub flights: Vec<(Track, Schedule)>,
}

/// The marker of a message.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageVm {
    pub id: u64,
    pub state: MessageState,
    pub look: MessageLook,
    pub track: Track,
    pub progress: f64,
    /// Set if the browser moves the marker until the next redraw.
    pub schedule: Option<Schedule>,
    /// The message that a click selects. `None` clears the selection.
    pub selects: Option<u64>,
}

impl MessageVm {
    /// The size of a marker's element, which is larger than its shape so that it is easy to click.
    pub const SIZE: i32 = 14;

    fn new(look: MessageLook, transit: &Transit, track: Track) -> Self {
        let Transit { message, state, progress, schedule, .. } = *transit;
        let id = message.id.0;
        MessageVm { id, state, look, track, progress, schedule, selects: Some(id) }
    }

    pub fn area(&self) -> Rect {
        Symbol::Marker(self.look.kind).area(self.track.point(self.progress))
    }

    /// Makes a click on the selected marker select the next marker in its pile, or clear the
    /// selection if it is alone. A pile is a set of markers that overlap directly or through
    /// others, so repeated clicks cycle through all of them.
    fn link_pile(markers: &mut [MessageVm]) {
        let Some(selected) = markers.iter().position(|it| it.look.is_selected) else {
            return;
        };
        let (mut pile, mut unvisited) = (Vec::new(), vec![&markers[selected]]);
        let own = markers[selected].id;
        while let Some(marker) = unvisited.pop() {
            for other in markers.iter().filter(|it| it.id != own && it.shares_clicks(marker)) {
                if !pile.contains(&other.id) {
                    pile.push(other.id);
                    unvisited.push(other);
                }
            }
        }
        markers[selected].selects = pile.into_iter().min_by_key(|id| (*id < own, *id));
    }

    fn shares_clicks(&self, other: &MessageVm) -> bool {
        let [a, b] = [self, other].map(|it| it.track.point(it.progress));
        (a.x - b.x).abs().max((a.y - b.y).abs()) < Self::SIZE
    }
}

/// Returns the `Track` of each message. It ends where the message was lost, or will be.
pub(super) fn tracks(picture: &Picture, layout: &Layout) -> Vec<Track> {
    let mut links: Vec<((usize, usize, bool), Track)> = Vec::new();
    let track = |transit: &Transit| {
        let message = transit.message;
        let [from, to] = [message.from, message.to].map(|node| picture.row_of(node).unwrap_or(0));
        let link = (from, to, message.kind.is_response());
        let known = links.iter().find(|(other, _)| *other == link).map(|(_, track)| track.clone());
        let mut track = known.unwrap_or_else(|| {
            let track = layout.track(from, to, link.2);
            links.push((link, track.clone()));
            track
        });
        if let Some(loss) = picture.loss_of(transit) {
            let end = loss_distance(picture, layout, &track, (from, to), loss);
            track.ends.1 = end.clamp(track.ends.0, track.ends.1.max(track.ends.0));
        }
        track
    };
    picture.transits.iter().map(track).collect()
}

/// Returns how far along its curve a message was lost: at the partition that stopped it, or else at
/// the point that it had reached, or else halfway.
fn loss_distance(
    picture: &Picture,
    layout: &Layout,
    track: &Track,
    (from, to): (usize, usize),
    loss: (LossReason, Option<f64>),
) -> f64 {
    let mut borders =
        (from.min(to) + 1..=from.max(to)).filter(|row| picture.lanes[*row].starts_side);
    let first_border = if from < to { borders.next() } else { borders.next_back() };
    let is_across = picture.lanes[from].side != picture.lanes[to].side;
    match (loss, first_border) {
        ((LossReason::Cut, _), Some(row)) if is_across => {
            track.curve.find(|point| (point.y < layout.lanes[row].top) == (to < from))
        }
        ((_, Some(progress)), _) => track.ends.0 + (track.ends.1 - track.ends.0) * progress,
        _ => track.curve.length() / 2.0,
    }
}

/// Draws a faint line for each route in use, and a strong one for the narrated message.
pub(super) fn draw_routes(
    canvas: &mut Canvas,
    picture: &Picture,
    layout: &Layout,
    tracks: &[Track],
) {
    let (mut faint, mut narrated) = (Group::new(Role::Route, 0), Group::new(Role::Route, 1));
    for (transit, track) in picture.transits.iter().zip(tracks) {
        let (curve, length) = (&track.curve, track.curve.length());
        let is_lost = picture.loss_of(transit).is_some();
        let shape = Shape::Curve(curve.until(if is_lost { track.ends.1 } else { length }));
        match &picture.label {
            Some(label) if label.ids.contains(&transit.message.id.0) => {
                narrated = narrated.variant(label.style.class()).with("route--narrated", shape);
                if !is_lost {
                    let tip = Point { x: layout.words.gutter + 1, ..curve.point(length) };
                    narrated = narrated.arrowhead(
                        "route__tip",
                        tip,
                        curve.degrees(length - ARROW_LENGTH, length),
                    );
                }
            }
            _ if faint.marks.iter().any(|mark| mark.shape == shape) => {}
            _ => {
                faint = faint.with(
                    if transit.message.reject { "route--rejected" } else { "route--faint" },
                    shape,
                )
            }
        }
    }
    canvas.add(faint);
    canvas.add(narrated);
}

/// Draws each cut link as the first part of its route, which ends in a cross.
pub(super) fn draw_cuts(canvas: &mut Canvas, picture: &Picture, layout: &Layout) {
    let mut group = Group::new(Role::Route, 2);
    for (from, to) in picture.cuts_in_gutter() {
        let curve = layout.track(from, to, false).curve;
        let end = curve.length() * CUT_ROUTE_PART;
        group = group.with("link--cut", Shape::Curve(curve.until(end))).symbol(
            "cross__sign",
            Symbol::Cross,
            curve.point(end),
        );
    }
    if !group.marks.is_empty() {
        canvas.add(group);
    }
}

/// Returns the label and its box, using the longest wording whose box passes `is_free`. The box has
/// a `margin` above and below the text.
fn label_at(
    label: &MessageLabel,
    at: Point,
    margin: i32,
    is_free: impl Fn(Rect) -> bool,
) -> Option<(Group, Rect)> {
    let (text, area) = label.wordings.iter().find_map(|words| {
        let text = Text::start(words, Font::BOLD, Point::new(at.x + LABEL_PADDING, at.y));
        let area = Rect {
            y: text.area.y - 1,
            height: text.area.height + 1,
            ..text.area.grown(LABEL_PADDING, 0)
        };
        let area = area.grown(0, margin);
        is_free(area).then_some((text, area))
    })?;
    let group = Group::new(Role::MessageLabel, 0)
        .variant(label.style.class())
        .title(&label.wordings[0])
        .target(Some(Target::Message(label.ids[0])))
        .rect("message-label__box", area, 3)
        .text("message-label__text", text);
    Some((group, area))
}

/// Draws the label on a line of the ruler. Returns the x coordinate at which it ends, or 0.
pub(super) fn draw_ruler_label(canvas: &mut Canvas, picture: &Picture, at: Point, end: i32) -> i32 {
    let label =
        picture.label.as_ref().and_then(|it| label_at(it, at, 0, |area| area.right() <= end - 2));
    let Some((group, area)) = label else { return 0 };
    canvas.add(group);
    area.right()
}

/// Draws the label on a lane's border, with a line to its route. Returns the position of the lane
/// under that border, and the x coordinate at which the label ends.
pub(super) fn draw_border_label(
    canvas: &mut Canvas,
    picture: &Picture,
    layout: &Layout,
    tracks: &[Track],
    lanes: &[Canvas],
) -> Option<(usize, i32)> {
    let (label, row) = (picture.label.as_ref()?, picture.label_border()?);
    let (above, below) = (&layout.lanes[row - 1], &layout.lanes[row]);
    if !below.rows.has_label_room {
        return None;
    }
    let at = Point::new(layout.words.gutter, below.top + (LABEL_REACH.1 - LABEL_REACH.0) / 2);
    let is_free = |area: Rect| {
        let meets =
            |row: usize, top: i32| lanes[row].has_marks_in(Rect { y: area.y - top, ..area });
        area.right() <= layout.side_x() - 2 && !meets(row - 1, above.top) && !meets(row, below.top)
    };
    let (group, area) = label_at(label, at, layout.gap / 4, is_free)?;
    if !picture.has_gutter() {
        canvas.add(group);
        return Some((row, area.right()));
    }
    let narrated = picture.transits.iter().position(|it| it.is_narrated)?;
    let (curve, is_downward) = (&tracks[narrated].curve, picture.row_of(label.from)? < row);
    let distance = curve.find(|point| (point.y >= at.y) == is_downward);
    let on_route = curve.point(distance);
    let stem = [Point { y: at.y, ..on_route }, at];
    // Omit the connecting line if a stationary marker is on it, because the marker then links the
    // route to the label.
    let transit = &picture.transits[narrated];
    let marker = MessageVm::new(picture.look(transit), transit, tracks[narrated].clone());
    let is_at_rest = transit.state != MessageState::Delivered && transit.schedule.is_none();
    let is_lost_earlier =
        matches!(transit.state, MessageState::Lost(_)) && tracks[narrated].ends.1 < distance;
    if is_lost_earlier
        || is_at_rest && marker.area().overlaps(Rect::between(stem[0], stem[1]).grown(0, 2))
    {
        canvas.add(group);
    } else {
        canvas.add(group.line("route--narrated", stem.to_vec()));
    }
    Some((row, area.right()))
}

/// Returns the markers. Of several that would overlap, only one is kept, unless they move apart.
pub(super) fn markers(picture: &Picture, layout: &Layout, tracks: Vec<Track>) -> MessageLayerVm {
    let notable = picture.transits.iter().filter(|it| !it.message.kind.is_heartbeat());
    let is_busy = notable.count() > MAX_MOVING_MARKERS;
    let mut travelling = Vec::from_iter(picture.transits.iter().zip(tracks));
    travelling.retain(|(transit, _)| transit.state != MessageState::Delivered);
    travelling.sort_with_key(|(it, _)| (!it.is_narrated, !it.message.reject));
    let (mut markers, mut swarm) = (Vec::new(), Vec::new());
    for (transit, track) in travelling {
        let is_routine = is_busy || transit.message.kind.is_heartbeat();
        match transit.schedule {
            Some(schedule) if is_routine && !transit.is_narrated => {
                join_swarm(&mut swarm, picture, transit, (track, schedule));
            }
            _ => markers.push(MessageVm::new(picture.look(transit), transit, track)),
        }
    }
    MessageVm::link_pile(&mut markers);
    // The next click has to reach the selected marker, so no other one may cover it.
    if let Some(selected) = markers.iter().position(|it| it.look.is_selected) {
        markers[..=selected].rotate_right(1);
    }
    let mut messages = Vec::new();
    for marker in markers {
        if !messages.iter().any(|other| covers(other, &marker)) {
            messages.push(marker);
        }
    }
    // A stable order keeps the elements, and their animations, in place between two redraws.
    messages.sort_with_key(|message| message.id);
    MessageLayerVm {
        scale: layout.scale,
        area: Rect::new(0, 0, layout.words.gutter, layout.lanes_height()),
        messages: messages.into_iter().map(Rc::new).collect(),
        swarm: Rc::new(swarm),
    }
}

fn covers(front: &MessageVm, back: &MessageVm) -> bool {
    match back.schedule {
        Some(_) => (front.schedule, &front.track) == (back.schedule, &back.track),
        None => front.schedule.is_none() && front.area().overlaps(back.area()),
    }
}

fn join_swarm(
    swarm: &mut Vec<SwarmGroupVm>,
    picture: &Picture,
    transit: &Transit,
    flight: (Track, Schedule),
) {
    let kind = MarkerKind::of(transit.message, transit.state);
    let style = MessageStyle::of(transit.message, transit.state);
    let hue = style.hue(transit.message, &picture.palette);
    match swarm.iter_mut().find(|it| (it.kind, it.style, it.hue) == (kind, style, hue)) {
        Some(group) => group.flights.push(flight),
        None => swarm.push(SwarmGroupVm { kind, style, hue, flights: vec![flight] }),
    }
}
