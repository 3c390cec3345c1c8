//! The marks of a drawing. A group has all the marks that show one thing, such as a cell.
use super::symbol::Symbol;
use crate::content::meaning::Named;
use crate::content::style::{Hue, Tone, hue_class};
use crate::geometry::curve::Curve;
use crate::geometry::{Point, Rect};
use causes::why::Watch;
use font::Font;
use raft_core::{Index, NodeId};

/// The number of boxes that cover a curve.
const CURVE_PIECES: i32 = 24;

/// The part of the diagram that a group shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Node,
    /// A role, a term or a status.
    Head,
    Value,
    Cell,
    DeletedCell,
    /// A cell or a fold in the strip of a call's slice.
    Slice,
    /// The caret of a call's index with its label, or the name of a slice.
    Variable,
    Fold,
    Snapshot,
    Shelf,
    Bar,
    /// The outline around the entries that the inspector's open tab refers to.
    Outline,
    /// The shading over the entries in `Storage` and the WAL that `unstable` overrides.
    Shadow,
    /// The boxes for the memory and for the disk.
    Box,
    /// The names of those boxes, and the texts around the rows in them.
    Disk,
    /// The arrow from one row of an opened lane to another, and its label.
    Move,
    /// The background of a `Progress`.
    Strip,
    /// A field of a `Progress`, such as `Match`.
    Progress,
    Caret,
    /// An element of `Inflights`, or a pending snapshot.
    Block,
    /// A move of `Next` after a rejection.
    Backoff,
    /// The cross or the check mark of a consistency check.
    Check,
    /// The letter of a part of a backoff.
    Letter,
    Search,
    /// The dot on the entry that a hint names.
    Hint,
    /// A button in the Backoff diagram.
    Choice,
    Caption,
    Client,
    Ready,
    Index,
    /// A text that explains how to read the picture.
    Key,
    Heading,
    Voter,
    Result,
    Timer,
    Machine,
    Route,
    MessageLabel,
    Border,
    Partition,
    History,
    /// A message in the sequence diagram.
    Arrow,
    ArrowLabel,
    /// The line between two nodes of the network, with the signs of its faults.
    Link,
    LinkLabel,
    /// The ground of a side of a partition that has no quorum.
    Shade,
    /// A vote or a denial that a candidate has counted.
    Ballot,
    /// The place for one of the votes that a candidate needs.
    Slot,
    /// The words that are attached to a node of the network.
    Tag,
    /// The term of a node whose disc has no room for it.
    TermBadge,
    /// The line from a chip's sender, and the arrowhead towards its receiver.
    Trail,
    /// A message in the network that has no chip.
    Dot,
    Chip,
    /// The letter of a node's side in the partition editor.
    Side,
    /// A part of a drawing that is not a diagram of the main pane, such as the chart.
    Part,
}

impl Role {
    /// Returns the CSS class of the group.
    pub fn class(self) -> &'static str {
        match self {
            Role::Node => "badge",
            Role::Head => "head-word",
            Role::Value => "log-value",
            Role::Cell => "cell",
            Role::DeletedCell => "deleted-cell",
            Role::Slice => "slice-cell",
            Role::Variable => "call-variable",
            Role::Fold => "fold",
            Role::Snapshot => "snapshot",
            Role::Shelf => "shelf",
            Role::Bar => "prefix-bar",
            Role::Outline => "inspected",
            Role::Shadow => "shadow",
            Role::Box => "place-boxes",
            Role::Disk => "disk",
            Role::Move => "move",
            Role::Strip => "strip",
            Role::Progress => "strip-word",
            Role::Caret => "caret",
            Role::Block => "inflight",
            Role::Backoff => "backoff",
            Role::Check => "log-check",
            Role::Letter => "letter",
            Role::Search => "log-search",
            Role::Hint => "log-hint",
            Role::Choice => "drawn-button",
            Role::Caption => "lane-caption",
            Role::Client => "exchange",
            Role::Ready => "pending-ready",
            Role::Index => "ruler__index",
            Role::Key => "picture-key",
            Role::Heading => "side-heading",
            Role::Voter => "voter",
            Role::Result => "count-result",
            Role::Timer => "side-timer",
            Role::Machine => "machine",
            Role::Route => "message-route",
            Role::MessageLabel => "message-label",
            Role::Border => "picture-rule",
            Role::Partition => "logs__divider",
            Role::History => "history",
            Role::Arrow => "arrow",
            Role::ArrowLabel => "arrow-label",
            Role::Link => "network-link",
            Role::LinkLabel => "link-label",
            Role::Shade => "side-shade",
            Role::Ballot => "ballot",
            Role::Slot => "vote-slot",
            Role::Tag => "node-tag",
            Role::TermBadge => "term-badge",
            Role::Trail => "trail",
            Role::Dot => "message-dot",
            Role::Chip => "message-chip",
            Role::Side => "partition-side",
            Role::Part => "drawn-part",
        }
    }

    /// Returns whether the group is a band along the log that stays readable under a small sign.
    pub(crate) fn is_band(self) -> bool {
        matches!(self, Role::Bar | Role::Shelf | Role::Block | Role::Search) || self.is_ground()
    }

    /// Returns whether the group is a ground: other groups may write text inside its shapes.
    pub(crate) fn is_ground(self) -> bool {
        matches!(self, Role::Strip | Role::Outline | Role::Shadow | Role::Box)
    }
}

/// What a click on a group does.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Target {
    Why(Watch),
    /// Opens the definition of a value in the Why panel.
    Define(Named),
    /// Unfolds as much of this folded range as fits.
    Expand(Index, Index),
    /// Answers the question with this index.
    Answer(Index),
    /// Shows the backoff of this follower.
    Follower(NodeId),
    CauseRejection,
    Message(u64),
    Node(NodeId),
    /// Opens the controls of the link between two nodes.
    Link(NodeId, NodeId),
}

/// The marks that show one thing, such as a cell with its term and its command.
#[derive(Clone, Debug, PartialEq)]
pub struct Group {
    pub role: Role,
    /// Identifies the group among those with the same role, so that the next step reuses its SVG
    /// elements. For example, a cell uses its index.
    pub id: u64,
    /// The row within an opened lane, needed because several rows can have the same index. In other
    /// lanes it is 0.
    pub row: usize,
    /// An additional CSS class.
    pub variant: &'static str,
    pub hue: Option<Hue>,
    /// The tooltip, if it is not empty.
    pub title: String,
    pub target: Option<Target>,
    /// From back to front.
    pub marks: Vec<Mark>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Mark {
    /// The CSS classes, which have their paint in the table of [`crate::paint`].
    pub class: &'static str,
    pub shape: Shape,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    Rect {
        area: Rect,
        radius: i32,
        is_hatched: bool,
    },
    Circle {
        centre: Point,
        radius: i32,
    },
    /// A part of a circle, clockwise from its top.
    Arc {
        centre: Point,
        radius: i32,
        degrees: i32,
    },
    Line(Vec<Point>),
    /// A smooth line that swings towards each of these points in turn.
    Wave(Vec<Point>),
    /// A long slanted line, beside which texts can stand.
    Slope(Point, Point),
    /// The control points of a cubic Bézier curve.
    Curve([Point; 4]),
    /// The stroke through a deleted cell, which runs under that cell's texts.
    Strike(Point, Point),
    Symbol {
        symbol: Symbol,
        at: Point,
        degrees: i32,
    },
    Text(Text),
    /// The data of an SVG path, which can have thousands of small shapes. It has no box, so texts
    /// do not avoid it.
    Path(String),
}

/// One line of text.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    pub words: String,
    pub font: Font,
    /// The box of the glyphs.
    pub area: Rect,
    /// Whether the browser centres the text in its box, which matters if a glyph is narrower than
    /// it was measured.
    pub is_centred: bool,
}

impl Text {
    /// Returns a text whose centre line starts at `at`.
    pub fn start(words: impl Into<String>, font: Font, at: Point) -> Self {
        let words = words.into();
        let top = at.y + font.baseline_drop() - font.ascent();
        let area = Rect::new(at.x, top, font.width(&words), font.ascent() + font.descent());
        Text { words, font, area, is_centred: false }
    }

    pub fn centred(words: impl Into<String>, font: Font, at: Point) -> Self {
        let mut text = Text { is_centred: true, ..Text::start(words, font, at) };
        text.area.x -= text.area.width / 2;
        text
    }

    /// Returns a text whose centre line ends at `at`.
    pub fn end(words: impl Into<String>, font: Font, at: Point) -> Self {
        let mut text = Text::start(words, font, at);
        text.area.x -= text.area.width;
        text
    }

    pub fn baseline(&self) -> i32 {
        self.area.y + self.font.ascent()
    }
}

/// The CSS classes of the colours of a text.
pub mod ink {
    pub const STRONG: &str = "ink-strong";
    pub const SOFT: &str = "ink-soft";
    pub const FAINT: &str = "ink-faint";
    pub(crate) const BAD: &str = "ink-bad";
    pub(crate) const COMMITTED: &str = "ink-committed";
    pub(crate) const APPLIED: &str = "ink-applied";
}

/// Returns the CSS colour class for a text with this tone.
pub(crate) fn ink_of(tone: Tone) -> &'static str {
    match tone {
        Tone::Good => ink::COMMITTED,
        Tone::Bad => ink::BAD,
        Tone::Neutral => ink::STRONG,
    }
}

impl Shape {
    /// The greatest height of the boxes that cover a slope.
    pub(crate) const SLOPE_PIECE: i32 = 3;

    /// Returns rectangles that together cover the shape.
    pub fn boxes(&self) -> Vec<Rect> {
        let segments = |points: &[Point]| {
            let segment = |ends: &[Point]| {
                let area = Rect::between(ends[0], ends[1]);
                Rect { width: area.width.max(1), height: area.height.max(1), ..area }
            };
            points.windows(2).map(segment).collect()
        };
        match self {
            Shape::Rect { area, .. } | Shape::Text(Text { area, .. }) => vec![*area],
            Shape::Circle { centre, radius } | Shape::Arc { centre, radius, .. } => {
                vec![Rect::around(*centre, *radius, *radius)]
            }
            Shape::Line(points) | Shape::Wave(points) => segments(points),
            Shape::Slope(from, to) => {
                let (run, rise) = (to.x - from.x, to.y - from.y);
                let pieces = rise.abs() / Shape::SLOPE_PIECE + 1;
                let point =
                    |at| Point::new(from.x + run * at / pieces, from.y + rise * at / pieces);
                segments(&Vec::from_iter((0..=pieces).map(point)))
            }
            Shape::Curve(controls) => {
                let curve = Curve::new(*controls);
                let piece = curve.length() / f64::from(CURVE_PIECES);
                segments(&Vec::from_iter(
                    (0..=CURVE_PIECES).map(|at| curve.point(piece * f64::from(at))),
                ))
            }
            Shape::Strike(from, to) => vec![Rect::between(*from, *to)],
            Shape::Symbol { symbol, at, .. } => vec![symbol.area(*at)],
            Shape::Path(_) => Vec::new(),
        }
    }
}

impl Group {
    pub(crate) fn new(role: Role, id: u64) -> Self {
        Group {
            role,
            id,
            row: 0,
            variant: "",
            hue: None,
            title: String::new(),
            target: None,
            marks: Vec::new(),
        }
    }

    /// Returns the CSS classes of the role, the variant and the hue.
    pub fn classes(&self) -> String {
        let mut classes = vec![self.role.class(), self.variant, self.hue.map_or("", hue_class)];
        classes.retain(|class| !class.is_empty());
        classes.join(" ")
    }

    /// Iterates over the group's texts.
    pub fn texts(&self) -> impl Iterator<Item = &Text> {
        self.marks.iter().filter_map(|mark| match &mark.shape {
            Shape::Text(text) => Some(text),
            _ => None,
        })
    }

    /// Creates a [`Role::Part`]. Its place in the drawing identifies it.
    pub fn part() -> Self {
        Group::new(Role::Part, 0)
    }

    pub fn variant(self, variant: &'static str) -> Self {
        Group { variant, ..self }
    }

    pub(crate) fn row(self, row: usize) -> Self {
        Group { row, ..self }
    }

    pub fn hue(self, hue: Hue) -> Self {
        Group { hue: Some(hue), ..self }
    }

    pub(crate) fn title(self, title: &str) -> Self {
        Group { title: title.to_owned(), ..self }
    }

    pub(crate) fn target(self, target: Option<Target>) -> Self {
        Group { target, ..self }
    }

    pub(crate) fn watching(self, watch: Option<Watch>) -> Self {
        self.target(watch.map(Target::Why))
    }

    pub fn with(mut self, class: &'static str, shape: Shape) -> Self {
        self.marks.push(Mark { class, shape });
        self
    }

    pub fn rect(self, class: &'static str, area: Rect, radius: i32) -> Self {
        self.with(class, Shape::Rect { area, radius, is_hatched: false })
    }

    pub fn circle(self, class: &'static str, centre: Point, radius: i32) -> Self {
        self.with(class, Shape::Circle { centre, radius })
    }

    pub fn line(self, class: &'static str, points: Vec<Point>) -> Self {
        self.with(class, Shape::Line(points))
    }

    pub fn path(self, class: &'static str, data: String) -> Self {
        self.with(class, Shape::Path(data))
    }

    pub fn symbol(self, class: &'static str, symbol: Symbol, at: Point) -> Self {
        self.with(class, Shape::Symbol { symbol, at, degrees: 0 })
    }

    /// Adds an arrowhead whose tip is about at `tip`.
    pub fn arrowhead(self, class: &'static str, tip: Point, degrees: i32) -> Self {
        let (sin, cos) = f64::from(degrees).to_radians().sin_cos();
        let back = |part: f64| (part * f64::from(Symbol::ARROWHEAD_REACH)).round() as i32;
        let at = Point::new(tip.x - back(cos), tip.y - back(sin));
        self.with(class, Shape::Symbol { symbol: Symbol::Arrowhead, at, degrees })
    }

    pub fn text(self, class: &'static str, text: Text) -> Self {
        self.with(class, Shape::Text(text))
    }

    /// Adds a text that is highlighted in bright yellow.
    pub(crate) fn lit_text(self, text: Text) -> Self {
        self.rect("lit", text.area.grown(2, 0), 3).text("ink-strong is-lit", text)
    }
}
