//! A drawing as one picture that neither moves nor takes input, for figures, exports and posters.
use super::mark::{Group, Role, Shape};
use super::symbol::Symbol;
use crate::content::message_look::MarkerKind;
use crate::geometry::PaneSize;
use crate::geometry::scale::Scale;
use crate::logs::marks::traffic::MessageVm;
use crate::logs::vm::{DiagramVm, Ground, LaneVm, RingVm};
use crate::network::marks::{NetworkVm, TrafficVm};

/// The classes of the marks that only invite a click or receive it.
const CONTROLS: [&str; 5] = ["thin__sign", "hit-area", "link-target", "term-target", "node-ground"];

/// Its lengths are in pixels before scaling.
#[derive(Clone, Debug, PartialEq)]
pub struct Still {
    pub width: i32,
    pub height: i32,
    pub scale: Scale,
    /// The CSS class that the diagram has in the app.
    pub class: &'static str,
    /// From back to front.
    pub layers: Vec<Layer>,
    /// The text for screen readers.
    pub description: String,
}

/// A lane, the ruler, or other groups that share their origin.
#[derive(Clone, Debug, PartialEq)]
pub struct Layer {
    pub top: i32,
    /// The CSS classes, on which the colours of the groups can depend.
    pub class: String,
    pub groups: Vec<Group>,
}

impl Still {
    /// Creates a picture at its own size, whose paints depend only on its layers and groups.
    pub fn new((width, height): (i32, i32), layers: Vec<Layer>, description: String) -> Self {
        Still { width, height, scale: Scale::ONE, class: "", layers, description }
    }

    /// Returns the picture at the largest scale at which it fits into `room`.
    pub fn fitted(self, room: PaneSize) -> Self {
        let percent = |room: f64, length: i32| room as i32 * 100 / length.max(1);
        let scale = percent(room.width, self.width).min(percent(room.height, self.height));
        Still { scale: Scale(scale.max(1)), ..self }
    }

    pub(crate) fn of_lanes(vm: &DiagramVm) -> Self {
        let top = vm.ruler.height;
        let bottom = top + vm.overlay.height;
        let mut layers = Vec::from_iter(vm.lanes.iter().map(|it| lane(it, top)));
        let mut overlay = vm.overlay.groups.clone();
        overlay.extend(vm.rings.iter().map(timer));
        overlay.extend(vm.messages.messages.iter().map(|it| marker(it)));
        layers.push(Layer::new(top, "", &overlay));
        layers.push(Layer::new(0, "ruler", &vm.ruler.groups));
        layers.extend(vm.history.iter().map(|it| Layer::new(bottom, "", &it.groups)));
        let summaries = Vec::from_iter(vm.lanes.iter().map(|lane| &*lane.head.summary));
        Still {
            width: vm.ruler.width.max(vm.overlay.width),
            height: bottom + vm.history.as_ref().map_or(0, |it| it.height),
            scale: vm.scale,
            class: "logs",
            layers,
            description: summaries.join(" "),
        }
    }

    /// Leaves out the messages and the timers while the clock moves them.
    pub fn of_network(vm: &NetworkVm) -> Self {
        let mut groups = vm.ground.groups.clone();
        if let TrafficVm::Still(traffic, _) = &vm.traffic {
            groups.extend_from_slice(&traffic.groups);
        }
        groups.extend_from_slice(&vm.labels.groups);
        Still {
            width: vm.ground.width,
            height: vm.ground.height,
            scale: vm.ground.scale,
            class: "ring",
            layers: vec![Layer::new(0, "", &groups)],
            description: vm.description.clone(),
        }
    }

    /// Returns the width and the height in CSS pixels.
    pub fn size(&self) -> (i32, i32) {
        let pixels = |length| (self.scale.to_hundredths_of_pixel(length) + 99) / 100;
        (pixels(self.width), pixels(self.height))
    }

    /// Ends the picture after its last mark. Grounds and borders run to the edge, and can be cut.
    pub fn trim_width(&mut self) {
        let can_be_cut =
            |role| matches!(role, Role::Shade | Role::Border | Role::Partition | Role::Strip);
        let groups = self.layers.iter().flat_map(|layer| &layer.groups);
        let marks = groups.filter(|group| !can_be_cut(group.role)).flat_map(|group| &group.marks);
        let right = |shape: &Shape| match shape {
            Shape::Path(_) => Some(self.width),
            _ => shape.boxes().iter().map(|area| area.right()).max(),
        };
        let end = marks.filter_map(|mark| right(&mark.shape)).max();
        self.width = end.map_or(self.width, |end| end.min(self.width));
    }
}

impl Layer {
    /// Creates a layer that starts at the top of its picture.
    pub fn of(class: &str, groups: Vec<Group>) -> Self {
        Layer { top: 0, class: class.to_owned(), groups }
    }

    /// Creates a layer without the tooltips, the targets and the controls of `groups`.
    fn new(top: i32, class: &str, groups: &[Group]) -> Self {
        let mut groups = groups.to_vec();
        for group in &mut groups {
            (group.title, group.target) = (String::new(), None);
            group.marks.retain(|mark| !CONTROLS.iter().any(|it| mark.class.starts_with(it)));
        }
        groups.retain(|group| !group.marks.is_empty());
        Layer { top, class: class.to_owned(), groups }
    }
}

fn lane(lane: &LaneVm, first_top: i32) -> Layer {
    let head = &lane.head;
    let class = format!("lane {} {}", head.role.class(), head.ground.class());
    let mut layer = Layer::new(first_top + lane.top, class.trim_end(), &lane.drawing.groups);
    if head.ground != Ground::Plain {
        layer.groups.insert(0, Group::new(Role::Shade, 0).rect("lane__ground", head.area, 0));
    }
    layer
}

fn timer(ring: &RingVm) -> Group {
    let degrees = ring.percent * 360 / 100;
    let arc = Shape::Arc { centre: ring.centre, radius: ring.radius, degrees };
    Group::new(Role::Node, ring.node).with("badge__timer", arc)
}

fn marker(message: &MessageVm) -> Group {
    let (look, at) = (&message.look, message.track.point(message.progress));
    let mut group = Group { hue: look.hue, ..Group::new(Role::Dot, message.id) };
    if look.kind.has_ground() {
        group = group.circle("marker__ground", at, MessageVm::SIZE / 2);
    }
    let degrees = if message.track.is_upward() { 180 } else { 0 };
    let symbol = Shape::Symbol { symbol: Symbol::Marker(look.kind), at, degrees };
    group.variant(look.style.class()).with("marker", symbol)
}

impl MarkerKind {
    /// Returns whether the marker has bars, between which its route would show and blur them.
    pub fn has_ground(self) -> bool {
        matches!(self, MarkerKind::Held | MarkerKind::Snapshot)
    }
}
