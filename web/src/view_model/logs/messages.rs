//! Lays out the messages in the logs pane.
//!
//! A message is drawn as a marker next to the place that it will change, so that a still image
//! shows its sender, its receiver and its content. The marker is in the lane of the follower or
//! voter, on the side that faces the other node, so markers never pile up at the leader. A
//! connector joins the marker to the leader's entry on the right, or to the candidate's disc on the
//! left.

use super::columns::Columns;
use super::geometry::{CELL_GAP, DIVIDER_HEIGHT, Geometry};
use super::lane::display_value;
use super::{
    ConnectorVm, MessageLayerVm, MessageMarkerVm, MessageStyle, Point, RejectHintVm, Size, TagVm,
};
use crate::i18n::{Key, args, keys};
use crate::view_model::diagram_context::DiagramContext;
use crate::view_model::network_diagram::partition_sides;
use crate::view_model::style::{hue, text_width};
use cluster::event::{Event, LossReason, NetworkEvent};
use cluster::view::{MessageView, NodeView};
use raft_core::{Index, MessageType, NodeId, StateType};

/// Maximum number of markers, because more would be illegible.
const MAX_MARKERS: usize = 60;
/// The width of a tag next to a node's disc.
const TAG_WIDTH: i32 = 74;
/// The width of a tag next to a node's disc in a narrow pane.
const TAG_WIDTH_NARROW: i32 = 36;
/// The horizontal gap between tags at the same disc.
const TAG_SPACING: i32 = 4;
/// The vertical gap between a tag and the rim of a disc.
const TAG_DISC_GAP: i32 = 2;
/// The minimum width of a tag next to a log.
const MIN_TAG_WIDTH: i32 = 8;
/// The minimum height of a tag next to a log.
const MIN_TAG_HEIGHT: i32 = 3;
/// A tag may reach into the neighbouring lane to get this height.
const LEGIBLE_TAG_HEIGHT: i32 = 16;
/// The maximum height of a tag next to a log.
const MAX_TAG_HEIGHT: i32 = 32;
/// The maximum height of the marker for a commit index update.
const MAX_COMMIT_UPDATE_HEIGHT: i32 = 12;
/// The maximum vertical distance between a tag and its log.
const MAX_TAG_GAP: i32 = 24;
/// The space that tags leave above the cells.
const CELL_CLEARANCE: i32 = 3;
/// The total vertical margin of a tag within its lane.
const TAG_MARGIN: i32 = 4;
/// The approximate font size of a tag.
const TAG_FONT_SIZE: i32 = 13;
/// The total horizontal padding of the text in a tag.
const TAG_PADDING: i32 = 2;
/// The space above the cells that the Match and Next carets need.
const CARET_HEIGHT: i32 = 12;
/// The distance from a partition's divider to the near edge of a tag that cannot cross it.
const DIVIDER_NEAR: i32 = 7;
/// The distance from a partition's divider to the far edge of a tag that cannot cross it.
const DIVIDER_FAR: i32 = 30;
/// The diameter of a heartbeat's dot.
pub(crate) const HEARTBEAT_SIZE: i32 = 9;
/// How far a heartbeat's dot moves when it appears.
const HEARTBEAT_TRAVEL: i32 = 14;
/// How far a connector bulges to the right of the last column.
const CONNECTOR_REACH: i32 = 9;
/// How far a connector bulges if another column follows.
const CONNECTOR_REACH_BETWEEN_CELLS: i32 = 2;
/// The distance between the connectors of two candidates, and from the left edge.
const CONNECTOR_SPACING: i32 = 5;
/// The minimum distance that a connector bulges to the left of a disc.
const MIN_DISC_CONNECTOR_REACH: i32 = 3;
/// The maximum distance that a connector bulges to the left of a disc.
const MAX_DISC_CONNECTOR_REACH: i32 = 12;
/// The radius of a connector's corners.
const CONNECTOR_CORNER_RADIUS: i32 = 6;

/// Everything needed to place messages. The origin is the top left corner of the first lane.
pub(super) struct MessageLayout<'p> {
    pub context: &'p DiagramContext<'p>,
    /// The nodes from top to bottom.
    pub nodes: &'p [&'p NodeView],
    /// The first row of the second side of a partitioned network.
    pub divider: Option<usize>,
    pub columns: &'p Columns,
    pub geometry: &'p Geometry,
}

/// A message that is assigned to the lane in which it is drawn.
struct PlacedMessage<'m> {
    message: &'m MessageView,
    /// Why the message was lost in this step; `None` if it is in flight.
    lost: Option<LossReason>,
    /// The number of identical messages that this one represents.
    count: usize,
    /// The row in which the message is drawn.
    row: usize,
    /// The row of the node at the other end, usually the leader or candidate.
    peer_row: usize,
    is_response: bool,
}

impl PlacedMessage<'_> {
    fn peer_is_above(&self) -> bool {
        self.peer_row < self.row
    }
}

/// The vertical space of a tag.
struct TagBand {
    top: i32,
    height: i32,
}

/// Lays out the messages in flight and those lost in this step, up to [`MAX_MARKERS`]. Identical
/// messages share a marker, and heartbeat responses have none.
pub(super) fn message_layer(layout: &MessageLayout) -> MessageLayerVm {
    let mut placed_messages: Vec<PlacedMessage> = Vec::new();
    let context = layout.context;
    let lost = context.events.iter().filter_map(|event| match event {
        Event::Network(NetworkEvent::Lost { message, reason }) => Some((message, Some(*reason))),
        _ => None,
    });
    let in_flight = context.messages.iter().map(|message| (message, None));
    for (message, lost) in lost.chain(in_flight) {
        let same = |placed: &&mut PlacedMessage| {
            is_duplicate(placed.message, message) && placed.lost == lost
        };
        match placed_messages.iter_mut().find(same) {
            Some(placed) => placed.count += 1,
            None => placed_messages.extend(layout.place_message(message, lost)),
        }
    }
    placed_messages.truncate(MAX_MARKERS);
    let mut layer = MessageLayerVm {
        link_path: layout.link_path(),
        ..MessageLayerVm::default()
    };
    let mut occupied_slots = Vec::new();
    for placed in &placed_messages {
        let (marker, connector) = match placed.message.kind {
            MessageType::MsgApp if layout.is_heartbeat(placed) => layout.marker_at_disc(placed, 0),
            MessageType::MsgApp
            | MessageType::MsgAppResp
            | MessageType::MsgSnap
            | MessageType::MsgProp => layout.marker_at_log(placed),
            _ => {
                let side = (placed.row, placed.peer_is_above());
                occupied_slots.push(side);
                let slot = occupied_slots.iter().filter(|slot| **slot == side).count() - 1;
                layout.marker_at_disc(placed, slot as i32)
            }
        };
        layer.markers.push(marker);
        layer.connectors.extend(connector.map(|path| ConnectorVm {
            hue: hue(placed.message.term),
            lost: placed.lost.is_some(),
            path,
        }));
    }
    layer
}

fn tag(x: i32, width: i32, term: u64, text: String) -> TagVm {
    TagVm {
        x,
        width,
        hue: hue(term),
        text,
    }
}

/// Returns whether two messages can share a marker, because they have the same type, sender,
/// receiver, term, indexes and flags.
fn is_duplicate(a: &MessageView, b: &MessageView) -> bool {
    (a.kind, a.from, a.to, a.term, a.index, a.entries, a.commit)
        == (b.kind, b.from, b.to, b.term, b.index, b.entries, b.commit)
        && (a.reject, a.held) == (b.reject, b.held)
}

impl MessageLayout<'_> {
    /// Returns the row of a node's lane, counted from the top.
    fn row_of(&self, id: NodeId) -> Option<usize> {
        self.nodes.iter().position(|node| node.id == id)
    }

    /// Assigns a message to a lane. Returns `None` for heartbeat responses, which are not drawn,
    /// and for messages from or to an unknown node.
    fn place_message<'m>(
        &self,
        message: &'m MessageView,
        lost: Option<LossReason>,
    ) -> Option<PlacedMessage<'m>> {
        let (from, to) = (self.row_of(message.from)?, self.row_of(message.to)?);
        // Messages are drawn at the follower, which also sends some requests.
        let (is_response, is_drawn_at_sender) = match message.kind {
            MessageType::MsgHeartbeatResp => return None,
            MessageType::MsgAppResp | MessageType::MsgVoteResp | MessageType::MsgPreVoteResp => {
                (true, true)
            }
            MessageType::MsgReadIndexResp => (true, false),
            MessageType::MsgReadIndex | MessageType::MsgTransferLeader => (false, true),
            _ => (false, false),
        };
        let (row, peer_row) = if is_drawn_at_sender {
            (from, to)
        } else {
            (to, from)
        };
        Some(PlacedMessage {
            message,
            lost,
            count: 1,
            row,
            peer_row,
            is_response,
        })
    }

    /// Returns whether a message is a heartbeat, or an empty append that does not advance the
    /// receiver's commit index.
    fn is_heartbeat(&self, placed: &PlacedMessage) -> bool {
        let (message, log) = (placed.message, &self.nodes[placed.row].log);
        let advances_commit = log.committed < message.commit.min(log.last);
        match message.kind {
            MessageType::MsgApp => message.entries.is_none() && !advances_commit,
            kind => kind == MessageType::MsgHeartbeat,
        }
    }

    /// Returns the y coordinate of a lane's top edge.
    fn lane_top(&self, row: usize) -> i32 {
        let divider = self.divider.is_some_and(|divider| row >= divider);
        row as i32 * self.geometry.lane_height + i32::from(divider) * DIVIDER_HEIGHT
    }

    /// Returns the y coordinate of the top edge of a lane's cells.
    fn cells_top(&self, row: usize) -> i32 {
        self.lane_top(row) + self.geometry.cell_top
    }

    /// Returns the x coordinate of a cell's left edge, measured from the left of the lane's head.
    fn cell_left(&self, index: Index) -> i32 {
        self.geometry.head_width + self.columns.left(index) + CELL_GAP / 2
    }

    /// Returns the width of the cells from `first` to `last`, inclusive.
    fn cells_width(&self, first: Index, last: Index) -> i32 {
        (self.columns.right(last) - self.columns.left(first) - CELL_GAP).max(MIN_TAG_WIDTH)
    }

    /// Returns an SVG path that joins the discs of adjacent nodes on the same side of the network.
    fn link_path(&self) -> String {
        let sides = partition_sides(self.context);
        let side = |row: usize| {
            let id = self.nodes[row].id;
            let contains_node =
                |side: &Vec<usize>| side.iter().any(|at| self.context.nodes[*at].id == id);
            sides.iter().position(contains_node)
        };
        let Point { x, y: middle } = self.geometry.disc_centre();
        let lanes = (1..self.nodes.len()).filter(|row| side(row - 1) == side(*row));
        let line = |row| {
            format!(
                "M{x} {}V{}",
                self.lane_top(row - 1) + middle,
                self.lane_top(row) + middle
            )
        };
        lanes.map(line).collect()
    }

    /// Returns the vertical space for a tag next to a log, on the side that faces the peer.
    fn tag_band(&self, placed: &PlacedMessage) -> TagBand {
        let peer_is_above = placed.peer_is_above();
        let (geometry, row) = (self.geometry, placed.row);
        let carets = if self.context.is_etcd_view() {
            CARET_HEIGHT
        } else {
            0
        };
        let occupied_height = geometry.cells_and_bars_height();
        let (mut top, mut bottom) = if peer_is_above {
            (
                self.cells_top(row - 1) + occupied_height,
                self.cells_top(row) - CELL_CLEARANCE - carets,
            )
        } else {
            (
                self.cells_top(row) + occupied_height,
                self.cells_top(row + 1) - CELL_CLEARANCE,
            )
        };
        // A message to the other side of a partition stops at the divider.
        let crossed = self
            .divider
            .filter(|divider| (row < *divider) != (placed.peer_row < *divider));
        if let Some(divider) = crossed {
            let line = self.lane_top(divider) - DIVIDER_HEIGHT / 2;
            (top, bottom) = if peer_is_above {
                (line - DIVIDER_FAR, line - DIVIDER_NEAR)
            } else {
                (line + DIVIDER_NEAR, line + DIVIDER_FAR)
            };
        }
        // The tag stays within its own lane if that leaves enough room for text.
        let own_space = if crossed.is_some() {
            bottom - top
        } else if peer_is_above {
            geometry.cell_top - CELL_CLEARANCE - carets
        } else {
            geometry.lane_height - geometry.cell_top - occupied_height
        };
        let min_height = (bottom - top - CELL_CLEARANCE).clamp(MIN_TAG_HEIGHT, LEGIBLE_TAG_HEIGHT);
        let height = (own_space - TAG_MARGIN).clamp(min_height, MAX_TAG_HEIGHT);
        let gap = ((own_space - height) / 2).clamp(1, MAX_TAG_GAP);
        let top = if peer_is_above {
            bottom - height - gap
        } else {
            top + gap
        };
        TagBand { top, height }
    }

    /// Lays out a message about entries next to the columns that it concerns. Returns its marker
    /// and the path of its connector.
    fn marker_at_log(&self, placed: &PlacedMessage) -> (MessageMarkerVm, Option<String>) {
        let (message, peer_is_above) = (placed.message, placed.peer_is_above());
        let receiver = &self.nodes[placed.row].log;
        let (style, first, last) = match (message.kind, message.entries) {
            (MessageType::MsgProp, _) => {
                (MessageStyle::Request, receiver.last + 1, receiver.last + 1)
            }
            (MessageType::MsgSnap, _) => {
                let leader = self.nodes[placed.peer_row];
                let sent = DiagramContext::progress_of(leader, message.to)
                    .map_or(0, |progress| progress.pending_snapshot);
                (
                    MessageStyle::Request,
                    1,
                    sent.max(leader.log.snapshot.0).max(1),
                )
            }
            (MessageType::MsgAppResp, _) if message.reject => {
                (MessageStyle::Rejection, message.index, message.index)
            }
            (MessageType::MsgAppResp, _) => (MessageStyle::Response, message.index, message.index),
            (_, Some((first, last))) => (MessageStyle::Request, first, last),
            // An append without entries only updates the commit index.
            _ => (
                MessageStyle::CommitUpdate,
                receiver.committed + 1,
                message.commit.min(receiver.last),
            ),
        };
        let TagBand { top: y, height } = self.tag_band(placed);
        let (x, width) = (self.cell_left(first), self.cells_width(first, last));
        let height = if style == MessageStyle::CommitUpdate {
            height.min(MAX_COMMIT_UPDATE_HEIGHT)
        } else {
            height
        };
        let tags = match (message.kind, style) {
            (MessageType::MsgApp, MessageStyle::Request) => self.entry_tags(placed, first, last),
            _ => {
                let text = match message.kind {
                    MessageType::MsgSnap => format!("≤ {last}"),
                    MessageType::MsgProp => message
                        .text
                        .entries()
                        .first()
                        .map_or_else(String::new, |cell| display_value(cell).to_owned()),
                    MessageType::MsgApp => String::new(),
                    _ if message.reject => "✗".to_owned(),
                    _ => "✓".to_owned(),
                };
                vec![tag(0, width, message.term, text)]
            }
        };
        let has_hint = message.reject && message.reject_hint != message.index;
        let (from, to) = if placed.is_response {
            (self.cells_top(placed.row), self.cells_top(placed.peer_row))
        } else {
            (self.cells_top(placed.peer_row), self.cells_top(placed.row))
        };
        let inset = (self.geometry.cell_height - height) / 2;
        let marker = MessageMarkerVm {
            at: Point { x, y },
            from: Point { x, y: from + inset },
            to: Point { x, y: to + inset },
            size: Size { width, height },
            points_down: peer_is_above != placed.is_response,
            tags,
            hint: has_hint.then(|| {
                let at = self.cell_left(message.reject_hint)
                    + self.cells_width(message.reject_hint, message.reject_hint) / 2;
                RejectHintVm {
                    x: at - x,
                    index: message.reject_hint.to_string(),
                }
            }),
            ..self.base_marker(placed, style)
        };
        let connector = self.connector_to_entry(placed, last, y + height / 2);
        (marker, Some(connector))
    }

    /// Returns a tag for each entry of an append. The entries in a folded range share one tag.
    fn entry_tags(&self, placed: &PlacedMessage, first: Index, last: Index) -> Vec<TagVm> {
        // Entries that overwrite others show their term, because that is what differs.
        let overwrites = self.nodes[placed.row].log.last >= first;
        let entries = placed.message.text.entries();
        let mut tags: Vec<TagVm> = Vec::new();
        let mut last_fold_start = 0;
        for cell in &entries {
            let index = cell.index.clamp(first, last);
            let x = self.cell_left(index) - self.cell_left(first);
            let span = self
                .columns
                .folded()
                .find(|span| (span.first..=span.last).contains(&index));
            if let Some(span) = span {
                if last_fold_start != span.first {
                    last_fold_start = span.first;
                    let width = self.cells_width(index, span.last.min(last));
                    tags.push(tag(x, width, cell.term, String::new()));
                }
                continue;
            }
            let width = self.cells_width(index, index);
            let value = display_value(cell);
            let fits = text_width(value, TAG_FONT_SIZE) <= width - TAG_PADDING;
            let text = if overwrites || !fits {
                cell.term.to_string()
            } else {
                value.to_owned()
            };
            tags.push(tag(x, width, cell.term, text));
        }
        tags
    }

    /// Lays out a heartbeat or a message about votes, leadership or reads next to a node's disc.
    /// `slot` is the number of markers already there. Returns the marker and the path of its
    /// connector, which only the first marker has, and a heartbeat never.
    fn marker_at_disc(
        &self,
        placed: &PlacedMessage,
        slot: i32,
    ) -> (MessageMarkerVm, Option<String>) {
        let (geometry, message) = (self.geometry, placed.message);
        let peer_is_above = placed.peer_is_above();
        let Point {
            x: centre,
            y: middle,
        } = geometry.disc_centre();
        let disc_y = |row: usize| self.lane_top(row) + middle;
        let is_heartbeat = self.is_heartbeat(placed);
        let clearance = geometry.disc_rim() + TAG_DISC_GAP;
        let tag_width = if geometry.is_narrow() {
            TAG_WIDTH_NARROW
        } else {
            TAG_WIDTH
        };
        let (width, height) = if is_heartbeat {
            (HEARTBEAT_SIZE, HEARTBEAT_SIZE)
        } else {
            (tag_width, geometry.tag_height_between_discs())
        };
        let tip = width.min(TAG_WIDTH_NARROW) / 2;
        let x = centre - tip + slot * (tag_width + TAG_SPACING);
        let y = if peer_is_above {
            disc_y(placed.row) - clearance - height
        } else {
            disc_y(placed.row) + clearance
        };
        let end_at = |row: usize| Point {
            x: centre - tip,
            y: disc_y(row) - height / 2,
        };
        let (peer_end, own_end) = (end_at(placed.peer_row), end_at(placed.row));
        let style = if is_heartbeat {
            MessageStyle::Heartbeat
        } else if !placed.is_response {
            MessageStyle::Request
        } else if message.reject {
            MessageStyle::Rejection
        } else {
            MessageStyle::Response
        };
        let starts_here = placed.message.from == self.nodes[placed.row].id;
        let marker = MessageMarkerVm {
            at: Point { x, y },
            from: match (is_heartbeat, starts_here) {
                (true, _) if peer_is_above => Point {
                    x,
                    y: y - HEARTBEAT_TRAVEL,
                },
                (true, _) => Point {
                    x,
                    y: y + HEARTBEAT_TRAVEL,
                },
                (_, true) => own_end,
                _ => peer_end,
            },
            to: if starts_here { peer_end } else { own_end },
            size: Size { width, height },
            tip: Some(tip),
            points_down: peer_is_above != starts_here,
            tags: if is_heartbeat {
                Vec::new()
            } else {
                vec![tag(0, width, message.term, self.disc_tag_text(placed))]
            },
            ..self.base_marker(placed, style)
        };
        let connector =
            (!is_heartbeat && slot == 0).then(|| self.connector_to_disc(placed, y + height / 2));
        (marker, connector)
    }

    /// Returns the text of a tag next to a disc.
    fn disc_tag_text(&self, placed: &PlacedMessage) -> String {
        match placed.message.kind {
            MessageType::MsgReadIndex => self.context.text(keys::PICTURE_FLIGHT_READ),
            MessageType::MsgReadIndexResp => "✓".to_owned(),
            MessageType::MsgTransferLeader | MessageType::MsgTimeoutNow => {
                self.context.text(keys::PICTURE_FLIGHT_LEAD)
            }
            _ => {
                let sign = match (placed.is_response, placed.message.reject) {
                    (false, _) => "?",
                    (true, true) => " ✗",
                    (true, false) => " ✓",
                };
                let key = if self.geometry.is_narrow() {
                    keys::PICTURE_FLIGHT_VOTE_SHORT
                } else {
                    keys::PICTURE_FLIGHT_VOTE
                };
                let candidate = self.nodes[placed.peer_row].id;
                self.context.fill(key, args![node = candidate, sign])
            }
        }
    }

    /// Returns a marker with the fields that do not depend on its position.
    fn base_marker(&self, placed: &PlacedMessage, style: MessageStyle) -> MessageMarkerVm {
        let message = placed.message;
        let locale = self.context.locale;
        let mut title = crate::view_model::message::label(self.context.depth, message);
        if let Some(reason) = placed.lost {
            title = format!("{title}: {}", locale.get(loss_key(reason)));
        }
        MessageMarkerVm {
            id: message.id.0,
            style,
            hue: hue(message.term),
            lost: placed.lost.is_some(),
            held: message.held,
            selected: self.context.selected_message == Some(message.id.0),
            // Identical responses and heartbeats are shown without a count.
            count: (placed.count > 1 && !placed.is_response && style != MessageStyle::Heartbeat)
                .then(|| format!("×{}", placed.count)),
            title,
            ..MessageMarkerVm::default()
        }
    }

    /// Returns the path from the leader's entry at `index`, along the right of its column, to a tag
    /// at height `y`.
    fn connector_to_entry(&self, placed: &PlacedMessage, index: Index, y: i32) -> String {
        let peer_is_above = placed.peer_is_above();
        let right = self.cell_left(index) + self.cells_width(index, index);
        let last = self.nodes.iter().map(|node| node.log.last).max();
        let reach = if last.is_none_or(|last| index >= last) {
            CONNECTOR_REACH
        } else {
            CONNECTOR_REACH_BETWEEN_CELLS
        };
        // The connector starts slightly off the cell's middle, towards the tag.
        let start = self.cells_top(placed.peer_row)
            + self.geometry.cell_height * if peer_is_above { 3 } else { 2 } / 5;
        bracket_path(Point { x: right, y: start }, y, reach)
    }

    /// Returns the path from the disc of the candidate or leader, along the left edge, to a tag at
    /// height `y`.
    fn connector_to_disc(&self, placed: &PlacedMessage, y: i32) -> String {
        let Point {
            x: centre,
            y: middle,
        } = self.geometry.disc_centre();
        let left = centre - self.geometry.radius;
        // Each candidate gets a different offset, so that their connectors do not overlap.
        let candidates = self.nodes.iter().enumerate();
        let mut candidates = candidates.filter(|(_, node)| node.role != StateType::Follower);
        let rank = candidates.position(|(row, _)| row == placed.peer_row);
        let offset = (rank.unwrap_or(0) as i32 + 1) * CONNECTOR_SPACING;
        let reach = (left - offset).clamp(MIN_DISC_CONNECTOR_REACH, MAX_DISC_CONNECTOR_REACH);
        let start = Point {
            x: left,
            y: self.lane_top(placed.peer_row) + middle,
        };
        bracket_path(start, y, -reach)
    }
}

/// Returns a path shaped like a square bracket from a point to height `y`. It bulges `distance`
/// pixels to the right, or to the left if `distance` is negative.
fn bracket_path(Point { x, y: start }: Point, y: i32, distance: i32) -> String {
    let radius = distance.clamp(-CONNECTOR_CORNER_RADIUS, CONNECTOR_CORNER_RADIUS);
    let vertical_radius = if y > start {
        radius.abs()
    } else {
        -radius.abs()
    };
    let straight = distance - radius;
    format!(
        "M{x} {start}h{straight}q{radius} 0 {radius} {vertical_radius}V{}q0 {vertical_radius} {} {vertical_radius}h{}",
        y - vertical_radius,
        -radius,
        -straight
    )
}

fn loss_key(reason: LossReason) -> Key {
    match reason {
        LossReason::Cut => keys::PICTURE_LOST_CUT,
        LossReason::Down | LossReason::QueueFull => keys::PICTURE_LOST_DOWN,
        LossReason::Dropped => keys::PICTURE_LOST_DROPPED,
        LossReason::Chance => keys::PICTURE_LOST_CHANCE,
        LossReason::Unrecorded => keys::PICTURE_LOST_UNTOLD,
    }
}
