//! The drawn logs pane. Coordinates are in pixels before scaling.
use super::content::screen_reader::DiagramTextVm;
use super::layout::arrangement::Arrangement;
use super::marks::traffic::MessageLayerVm;
use crate::content::style::RoleStyle;
use crate::geometry::scale::Scale;
use crate::geometry::{Point, Rect};
use crate::marks::drawing::{AnimationTiming, Drawing};
use crate::network::marks::NetworkVm;
use crate::request::composition::Composition;
use crate::request::look::Look;
use raft_core::NodeId;
use std::rc::Rc;

/// From top to bottom, the pane has the ruler, the lanes and the history.
#[derive(Clone, Debug, PartialEq)]
pub struct DiagramVm {
    pub look: Look,
    /// The Backoff diagram has none, because it has the same rows and entries in every pane.
    pub composition: Option<Composition>,
    /// The arrangement that the layout has chosen.
    pub arrangement: Arrangement,
    pub scale: Scale,
    /// The side panels' headings are part of the ruler, but extend below it, beside the first lane.
    pub ruler: Rc<Drawing>,
    /// The area of the ruler for the link to the legend, which is not part of an export.
    pub legend_link: Option<Rect>,
    /// Unchanged lanes compare equal and are not redrawn.
    pub lanes: Vec<Rc<LaneVm>>,
    /// The message routes, the label, the lane borders and the side panels. The origin is the top
    /// of the first lane.
    pub overlay: Rc<Drawing>,
    /// The election timers. They are not part of the lanes, because they change in every frame.
    pub rings: Vec<RingVm>,
    /// The column under the pointer, which is shaded in all lanes.
    pub hovered_column: Option<Rect>,
    pub history: Option<Rc<Drawing>>,
    pub messages: Rc<MessageLayerVm>,
    pub text: Rc<DiagramTextVm>,
    /// The accessible name of the pane.
    pub label: String,
    /// Whether the pane scrolls and therefore has to be focusable.
    pub scrolls: bool,
    /// The nodes to keep in view if the pane scrolls, most important first.
    pub subjects: Vec<NodeId>,
    pub timing: AnimationTiming,
    /// The drawing of the network at the same step, if it is on screen.
    pub network: Option<Rc<NetworkVm>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LaneVm {
    /// The distance from the top of the first lane.
    pub top: i32,
    pub head: HeadVm,
    pub drawing: Drawing,
}

/// The background of a lane, under its marks. A click on it selects the node.
#[derive(Clone, Debug, PartialEq)]
pub struct HeadVm {
    pub node: NodeId,
    pub role: RoleStyle,
    /// The centre of the node's disc.
    pub disc: Point,
    pub area: Rect,
    pub ground: Ground,
    pub is_selected: bool,
    /// Whether the lane is a thin line.
    pub is_thin: bool,
    /// The tooltip.
    pub title: String,
    /// The text for screen readers.
    pub summary: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ground {
    Plain,
    /// The step is about the node.
    Tinted,
    /// The node is down or cut off.
    Shaded,
}

impl Ground {
    /// Returns the CSS class of the lane, which is empty for a plain one.
    pub fn class(self) -> &'static str {
        match self {
            Ground::Plain => "",
            Ground::Tinted => "is-tinted",
            Ground::Shaded => "is-shaded",
        }
    }
}

/// The elapsed part of an election timer, on the ring around a disc.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RingVm {
    pub node: NodeId,
    /// From the top of the first lane.
    pub centre: Point,
    pub radius: i32,
    pub percent: i32,
}
