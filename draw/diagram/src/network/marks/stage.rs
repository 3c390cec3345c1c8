//! Draws the messages and the election timers at any virtual time.
use super::links;
use crate::content::message_look::{MarkerKind, MessageStyle};
use crate::context::traffic::MessageState;
use crate::geometry::vector::Vector;
use crate::geometry::{Point, Rect};
use crate::marks::mark::{Group, Role, Shape, Target, Text};
use crate::marks::symbol::Symbol;
use crate::network::content::Network;
use crate::network::content::chip::{Chip, Sign};
use crate::network::content::faults::Direction;
use crate::network::content::movement::{Flight, Movement};
use crate::network::layout::{ARROW_LENGTH, ChipWays, Ring, Way, nearest};
use font::Font;
use sorting::SortWithKey;

const CHIP_FONT: Font = Font::TITLE;
const CHIP_HALF_HEIGHT: i32 = 10;
const CHIP_PADDING: i32 = 5;
const SIGN_WIDTH: i32 = 12;
/// `network.css` has the same number.
const TIMER_WIDTH: i32 = 4;
const HALF_ARROWHEAD: f64 = 5.0;
/// The width of the outline around the narrated chip.
const HALO: i32 = 3;
/// The radius of a heartbeat's dot, and of the dot of a message that has no room for its chip.
const DOT_RADII: (i32, i32) = (3, 5);
/// A click this close to a dot's centre selects its message.
const DOT_REACH: i32 = 8;
/// The chip of a lost message can be this far from its cross.
const LOSS_REACH: i32 = 36;

/// Everything about the drawing that the messages have to know.
#[derive(Clone, Debug, PartialEq)]
pub struct Stage {
    pub(super) ring: Ring,
    /// The boxes of the labels, which no chip covers.
    labels: Vec<Rect>,
    links_on_demand: Vec<Direction>,
    /// The legs of the line of a partition.
    border: Vec<Way>,
    /// The directions that lose their messages, each with the way up to its cut.
    cuts: Vec<(Direction, Way)>,
    /// The directions from a voter to the candidate that has counted its vote.
    votes: Vec<Direction>,
    narrated: Option<u64>,
}

/// The messages and the timers at one moment.
pub struct Frame {
    /// From back to front.
    pub groups: Vec<Group>,
    /// From front to back.
    pub spots: Vec<Spot>,
}

/// Where a message is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spot {
    pub id: u64,
    /// The ends of its way.
    pub start: Point,
    pub end: Point,
    /// The area in which a click selects it.
    pub area: Rect,
}

impl Spot {
    pub fn is_at(&self, point: Point) -> bool {
        self.area.overlaps(Rect::around(point, 1, 1))
    }
}

pub(super) fn timer_radius(ring: &Ring) -> i32 {
    ring.reach() - TIMER_WIDTH / 2
}

impl Stage {
    pub(super) fn new(network: &Network, ring: Ring, labels: Vec<Rect>) -> Self {
        let narrated = network.movement.flights.iter().find(|it| it.is_narrated);
        let cut = |it: &Direction| Some((*it, links::way_to_cut(network, &ring, *it)?));
        let granted = network.ballots.iter().filter(|ballot| ballot.is_granted);
        Stage {
            border: links::border(network, &ring),
            votes: granted.map(|ballot| (ballot.voter, ballot.candidate)).collect(),
            cuts: network.faults.severed.iter().filter_map(cut).collect(),
            ring,
            labels,
            links_on_demand: network.links_on_demand(),
            narrated: narrated.map(|it| it.id),
        }
    }

    /// Draws `movement`, which can be of a later step than the stage. Of two chips that would
    /// overlap, the less important one becomes a dot.
    pub fn draw(&self, movement: &Movement, at_ms: f64) -> Frame {
        let mut flights = Vec::from_iter(&movement.flights);
        flights.sort_with_key(|it| self.rank(it));
        let (mut trails, mut dots, mut chips) = (Vec::new(), Vec::new(), Vec::new());
        let (mut spots, mut taken) = (Vec::new(), self.labels.clone());
        for flight in flights {
            let Some(link) = self.ring.link((flight.from, flight.to)) else { continue };
            let is_narrated = Some(flight.id) == self.narrated;
            let (cut, is_on_arrow) = (self.way_to_cut(flight), self.is_counted_vote(flight));
            let is_minor = if flight.is_lost() {
                !self.is_named_loss(flight, movement)
            } else {
                flight.chip.is_routine || cut.is_some()
            };
            let half = (is_narrated || !is_minor).then(|| half_size(&flight.chip, is_narrated));
            let only = |way| ChipWays { chip: way, dot: way };
            let ways = if is_on_arrow {
                only(Way { start: link.point(0.5), end: link.point(0.5) })
            } else {
                cut.map(only)
                    .or_else(|| self.ring.chip_ways(link, half?, &self.labels))
                    .unwrap_or_else(|| only(self.ring.dot_way(link)))
            };
            let progress = flight.progress(at_ms);
            let (wanted, at) = (ways.chip.point(progress), ways.dot.point(progress));
            let place = half.and_then(|(x, y)| {
                self.place_chip(flight, Rect::around(wanted, x, y), link, &taken)
            });
            // If a chip has had to move, a dot still shows how far its message has come.
            let has_dot = place.is_none_or(|area| area.centre() != wanted);
            let way = if has_dot { ways.dot } else { ways.chip };
            if has_dot {
                dots.push(dot(flight, at));
            }
            if let Some(area) = place {
                taken.extend([area, arrowhead_box(area, link)]);
                if !is_on_arrow {
                    trails.push(self.trail(flight, link, area, is_narrated));
                }
                chips.push(chip(flight, area, is_narrated));
            }
            let area = place.unwrap_or(Rect::around(at, DOT_REACH, DOT_REACH));
            spots.push(Spot { id: flight.id, start: way.start, end: way.end, area });
        }
        dots.reverse();
        let layers =
            [self.links_in_use(movement), self.timers(movement, at_ms), trails, dots, chips];
        Frame { groups: layers.into_iter().flatten().collect(), spots }
    }

    /// Returns the way of a message that a cut ends. One that has arrived passed before the cut.
    fn way_to_cut(&self, flight: &Flight) -> Option<Way> {
        let (_, way) = self.cuts.iter().find(|(it, _)| *it == (flight.from, flight.to))?;
        (flight.state != MessageState::Delivered).then_some(*way)
    }

    /// Returns whether a lost message says so in words. In a large drawing, one on each link does.
    fn is_named_loss(&self, flight: &Flight, movement: &Movement) -> bool {
        let is_alike = |it: &&Flight| it.is_lost() && (it.from, it.to) == (flight.from, flight.to);
        self.ring.has_heads()
            && movement.flights.iter().find(is_alike).is_some_and(|it| it.id == flight.id)
    }

    /// Returns whether a message is a vote that has just become an arrow.
    fn is_counted_vote(&self, flight: &Flight) -> bool {
        flight.state == MessageState::Delivered
            && flight.chip.signs == [Sign::Yes]
            && self.votes.contains(&(flight.from, flight.to))
    }

    /// Orders the messages by importance. The ID breaks a tie, so that no two chips take turns.
    /// Dots with the same look are together, which makes them faster to paint.
    fn rank(&self, flight: &Flight) -> (u8, u64) {
        let rank = match flight.chip.style {
            _ if Some(flight.id) == self.narrated => 0,
            MessageStyle::Request if flight.chip.is_routine => 4,
            _ if flight.chip.is_routine => 5,
            MessageStyle::Rejected => 1,
            MessageStyle::Request => 2,
            MessageStyle::Response | MessageStyle::Lost => 3,
        };
        (rank, flight.id)
    }

    /// Returns the box of a chip, if there is room for it. Only the narrated chip and that of a
    /// lost message leave their way to find room.
    fn place_chip(&self, flight: &Flight, wanted: Rect, link: Way, taken: &[Rect]) -> Option<Rect> {
        let is_free = |area: Rect| self.ring.is_free(area, taken);
        let has_arrow = |area: Rect| {
            let arrowhead = arrowhead_box(area, link);
            let is_clear = !taken.iter().any(|it| it.overlaps(arrowhead));
            is_clear && self.ring.is_free(Rect::around(arrowhead.centre(), 0, 0), &[])
        };
        let fits = |area: Rect| is_free(area) && has_arrow(area);
        let is_narrated = Some(flight.id) == self.narrated;
        if !is_narrated && !flight.is_lost() {
            return fits(wanted).then_some(wanted);
        }
        let is_off_border = |area: Rect| {
            !self
                .border
                .iter()
                .flat_map(|leg| leg.samples())
                .any(|it| it.grown(4, 4).overlaps(area))
        };
        let is_on_own_side = |area: Rect| {
            let trail = Way { start: link.start, end: area.centre() };
            is_off_border(area) && self.border.iter().all(|leg| trail.crossing(*leg).is_none())
        };
        if !is_narrated {
            return nearest(wanted, LOSS_REACH, |area| is_free(area) && is_on_own_side(area));
        }
        let limit = self.ring.area.width;
        nearest(wanted, limit, |area| fits(area) && is_on_own_side(area))
            .or_else(|| nearest(wanted, limit, |area| is_free(area) && is_on_own_side(area)))
            .or_else(|| nearest(wanted, limit, |area| is_free(area) && is_off_border(area)))
            .or_else(|| nearest(wanted, limit, is_free))
            .or_else(|| self.any_place(wanted, is_free))
    }

    /// Tries every place in the ring's area. The search for the nearest one can miss a small gap.
    fn any_place(&self, wanted: Rect, is_free: impl Fn(Rect) -> bool) -> Option<Rect> {
        let area = self.ring.area;
        let row = |y| (area.x..area.right()).step_by(2).map(move |x| Rect { x, y, ..wanted });
        let places = (area.y..area.bottom()).step_by(2).flat_map(row).filter(|it| is_free(*it));
        places.min_by_key(|it| (it.x - wanted.x).abs() + (it.y - wanted.y).abs())
    }

    fn trail(&self, flight: &Flight, link: Way, area: Rect, is_narrated: bool) -> Group {
        let centre = area.centre();
        let start =
            link.start.moved(Vector::towards(link.start, centre).times(self.ring.reach().into()));
        let class = if is_narrated { "trail__line is-narrated" } else { "trail__line" };
        let group = new_group(Role::Trail, flight);
        if flight.is_lost() {
            return group.line(class, vec![start, centre]);
        }
        let (at, degrees) =
            (arrowhead_box(area, link).centre(), Vector::towards(centre, link.end).degrees());
        let arrowhead = Shape::Symbol { symbol: Symbol::Arrowhead, at, degrees };
        group.line(class, vec![start, centre, at]).with("trail__tip", arrowhead)
    }

    fn links_in_use(&self, movement: &Movement) -> Vec<Group> {
        let is_in_use = |&&(a, b): &&Direction| {
            movement
                .flights
                .iter()
                .any(|it| (it.from, it.to) == (a, b) || (it.to, it.from) == (a, b))
        };
        let group = |pair: &Direction| {
            let line = links::line(self.ring.between_nodes(self.ring.link(*pair)?));
            Some(links::new_group(*pair).with("link", line))
        };
        self.links_on_demand.iter().filter(is_in_use).filter_map(group).collect()
    }

    fn timers(&self, movement: &Movement, at_ms: f64) -> Vec<Group> {
        let mut groups = Vec::new();
        for (node, timer) in &movement.timers {
            let Some(centre) = self.ring.centre(*node) else { continue };
            let degrees = (timer.elapsed_part(at_ms) * 360.0).round() as i32;
            let arc = Shape::Arc { centre, radius: timer_radius(&self.ring), degrees };
            groups.push(Group::new(Role::Timer, *node).with("badge__timer", arc));
        }
        groups
    }
}

fn new_group(role: Role, flight: &Flight) -> Group {
    let group = Group::new(role, flight.id).variant(flight.chip.style.class());
    Group { hue: flight.chip.hue, ..group }
}

fn clickable(role: Role, flight: &Flight) -> Group {
    new_group(role, flight).title(&flight.title).target(Some(Target::Message(flight.id)))
}

/// Returns half the width and half the height of a chip, with the outline of the narrated one.
fn half_size(chip: &Chip, is_narrated: bool) -> (i32, i32) {
    let content = CHIP_FONT.width(&chip.words) + SIGN_WIDTH * chip.signs.len() as i32;
    let halo = if is_narrated { HALO } else { 0 };
    ((content + 1) / 2 + CHIP_PADDING + halo, CHIP_HALF_HEIGHT + halo)
}

/// Returns the box of the arrowhead between a chip and its receiver.
fn arrowhead_box(chip: Rect, link: Way) -> Rect {
    let ahead = Vector::towards(chip.centre(), link.end);
    let distance =
        ahead.way_out_of(chip.width / 2, chip.height / 2) + ARROW_LENGTH - HALF_ARROWHEAD;
    Symbol::Arrowhead.area(chip.centre().moved(ahead.times(distance)))
}

fn dot(flight: &Flight, at: Point) -> Group {
    let group = clickable(Role::Dot, flight);
    match flight.state {
        MessageState::Lost(_) => group.symbol("dot__cross", Symbol::Cross, at),
        MessageState::Held => group.symbol("dot__body", Symbol::Marker(MarkerKind::Held), at),
        _ if flight.chip.is_routine => group.circle("dot__body is-routine", at, DOT_RADII.0),
        _ => group.circle("dot__body", at, DOT_RADII.1),
    }
}

fn chip(flight: &Flight, mut area: Rect, is_narrated: bool) -> Group {
    let mut group = clickable(Role::Chip, flight);
    if is_narrated {
        group = group.rect("chip__halo", area, 8);
        area = area.grown(-HALO, -HALO);
    }
    group = group.rect("chip__box", area, 5);
    let mut at = Point::new(area.x + CHIP_PADDING, area.centre().y);
    for sign in &flight.chip.signs {
        let (class, symbol) = match sign {
            Sign::Held => ("chip__bars", Symbol::Marker(MarkerKind::Held)),
            Sign::Yes => ("chip__sign", Symbol::CheckMark),
            Sign::No => ("chip__sign", Symbol::Cross),
        };
        group = group.symbol(class, symbol, Point::new(at.x + SIGN_WIDTH / 2 - 1, at.y));
        at.x += SIGN_WIDTH;
    }
    group.text("chip__text", Text::start(&flight.chip.words, CHIP_FONT, at))
}
