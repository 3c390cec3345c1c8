//! The network: nodes on a ring, and the links between them. Messages are drawn at the logs, and here only where there are none.
mod places;
mod sides;
pub use sides::groups;
#[cfg(test)]
mod tests;

use super::logs::{FlightVm, FlightsVm, Look, Tempo};
use super::mark::{Hue, RoleMark, hue};
use super::moment::Moment;
use crate::action::Action;
use crate::i18n::args;
use crate::store::Store;
use crate::store::frame::Pane;
use crate::store::layout::Size;
use crate::tenths::Tenths;
use crate::view_model::words;
use cluster::view::NodeView;
use places::Places;
use raft_core::NodeId;
use std::fmt;
use std::rc::Rc;

/// A point in the pane, in pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

impl Point {
    fn new(x: f64, y: f64) -> Self {
        Point { x, y }
    }

    /// Moved in the direction of a unit vector, and to the right of that.
    fn moved(self, unit: Point, ahead: f64, right: f64) -> Self {
        Point {
            x: self.x + unit.x * ahead - unit.y * right,
            y: self.y + unit.y * ahead + unit.x * right,
        }
    }
}

/// Formatted for SVG paths and transforms.
impl fmt::Display for Point {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", Tenths(self.x), Tenths(self.y))
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct RingVm {
    pub width: i32,
    pub height: i32,
    pub links: Rc<LinksVm>,
    /// The sides of a partitioned network, or empty.
    pub sides: Vec<SideVm>,
    /// The line between two sides, as a path.
    pub cut: Option<String>,
    pub nodes: Vec<Rc<NodeVm>>,
    /// Messages, if no logs are shown.
    pub flights: Rc<FlightsVm>,
    pub tempo: Tempo,
    /// For screen readers.
    pub label: String,
}

/// Nodes that are cut off from all others.
#[derive(Clone, Debug, PartialEq)]
pub struct SideVm {
    /// A path through the nodes.
    pub outline: String,
    /// The stroke width with which the path surrounds them.
    pub width: f64,
    pub title: String,
}

/// The links. They change only with cuts and heals.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LinksVm {
    /// Links that work in both directions.
    pub whole: Vec<(Point, Point)>,
    /// Both directions of links with a cut.
    pub directions: Vec<DirectionVm>,
    /// The clickable directions; empty if no input is possible.
    pub targets: Vec<DirectionVm>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DirectionVm {
    /// At the edge of the sender.
    pub start: Point,
    /// At the edge of the receiver.
    pub end: Point,
    pub middle: Point,
    /// Clockwise from the right.
    pub degrees: i32,
    pub cut: bool,
    /// The tooltip: its state, and what a click does.
    pub title: String,
    /// Cuts or restores it.
    pub toggle: Action,
}

#[derive(Clone, Debug, PartialEq)]
pub struct NodeVm {
    pub id: u64,
    /// The centre.
    pub at: Point,
    pub radius: f64,
    pub role: RoleMark,
    pub hue: Hue,
    /// `n1`.
    pub name: String,
    /// `term 6`.
    pub term: String,
    /// The election timer in percent; `None` without one.
    pub timer: Option<i32>,
    pub selected: bool,
    /// Whether the pointer rests on it, here or in another pane.
    pub hovered: bool,
    /// The tooltip.
    pub title: String,
}

/// The network of a page for a pane of this size.
pub fn ring(store: &Store, size: Size) -> RingVm {
    let moment = Moment::of(store);
    let mut vm = of_moment(&moment, size);
    if !store.view.frame.shows(Pane::Logs) {
        vm.flights = Rc::new(flights(&moment, size));
        vm.tempo = Tempo::of(store);
    }
    vm
}

pub fn of_moment(moment: &Moment, size: Size) -> RingVm {
    let places = Places::new(moment.nodes.len(), size.width, size.height, moment.big);
    let nodes = moment.nodes.iter().enumerate();
    let nodes = nodes.map(|(place, node)| Rc::new(node_vm(moment, node, place, &places)));
    RingVm {
        width: size.width as i32,
        height: size.height as i32,
        links: Rc::new(links(moment, &places)),
        sides: sides::sides(moment, &places),
        cut: sides::cut(moment, &places),
        nodes: nodes.collect(),
        flights: Rc::default(),
        tempo: Tempo::default(),
        label: moment.text("picture.ring.label"),
    }
}

/// A dot for each message, in front of its receiver.
fn flights(moment: &Moment, size: Size) -> FlightsVm {
    let places = Places::new(moment.nodes.len(), size.width, size.height, moment.big);
    let place = |id: NodeId| moment.nodes.iter().position(|node| node.id == id);
    let corner = |at: Point| (at.x as i32 - 4, at.y as i32 - 4);
    let flights = moment.messages.iter().filter_map(|message| {
        let lane = places.lane(place(message.from)?, place(message.to)?)?;
        Some(FlightVm {
            id: message.id.0,
            look: Look::Beat,
            hue: hue(message.term),
            at: corner(lane.point(0.8)),
            from: corner(lane.start),
            to: corner(lane.end),
            size: (9, 9),
            selected: moment.message == Some(message.id.0),
            title: message.text.to_string(),
            ..FlightVm::default()
        })
    });
    FlightsVm {
        list: flights.collect(),
        ..FlightsVm::default()
    }
}

fn node_vm(moment: &Moment, node: &NodeView, place: usize, places: &Places) -> NodeVm {
    let (role, term) = (words::role(moment.locale, node), node.term);
    NodeVm {
        id: node.id,
        at: places.at[place.min(8)],
        radius: places.radius,
        role: RoleMark::of(node.up, node.role),
        hue: hue(node.term),
        name: format!("n{}", node.id),
        term: moment.fill("picture.head.term", args![term]),
        timer: moment.timer(node),
        selected: moment.selected == Some(node.id),
        hovered: matches!(moment.hovered, Some(crate::action::Hover::Node(id)) if id == node.id),
        title: moment.fill("picture.ring.node", args![node = node.id, role, term]),
    }
}

fn links(moment: &Moment, places: &Places) -> LinksVm {
    let mut links = LinksVm::default();
    let sides = groups(moment);
    let side_of = |place| sides.iter().position(|side| side.contains(&place));
    for a in 0..moment.nodes.len() {
        for b in a + 1..moment.nodes.len() {
            let pair = [(a, b), (b, a)].map(|ends| direction(moment, places, ends));
            let pair = pair.into_iter().flatten();
            if side_of(a) != side_of(b) {
                // Between two sides no line is drawn.
            } else if pair.clone().any(|direction| direction.cut) {
                links.directions.extend(pair.clone());
            } else if let Some(end) = places.at.get(b) {
                links.whole.push((places.at[a], *end));
            }
            if !moment.scripted {
                links.targets.extend(pair);
            }
        }
    }
    links
}

fn direction(moment: &Moment, places: &Places, (a, b): (usize, usize)) -> Option<DirectionVm> {
    let lane = places.lane(a, b)?;
    let (from, to) = (moment.nodes[a].id, moment.nodes[b].id);
    let cut = moment.cuts.contains(&(from, to));
    let key = if cut {
        "picture.ring.restore"
    } else {
        "picture.ring.cut"
    };
    Some(DirectionVm {
        toggle: super::network::cut(from, to, !cut),
        start: lane.start,
        end: lane.end,
        middle: lane.point(0.5),
        degrees: lane.degrees(),
        cut,
        title: moment.fill(key, args![from, to]),
    })
}
