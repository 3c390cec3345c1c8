//! Draws the messages in flight, each halfway along the curve of its link.

use super::lane::NODE_Y;
use super::{GUTTER, Layout};
use cluster::view::{MessageView, NodeView};
use raft_core::MessageType::{MsgPreVote, MsgPreVoteResp, MsgSnap, MsgVote, MsgVoteResp};
use sorting::SortWithKey;
use timeline::lab::Lab;

/// The least and the most distance between the apex of a curve and the nodes.
const REACH: (u64, u64) = (14, 48);
/// The distance from the centre of a node to where a curve leaves it.
const PORT: u64 = 6;

/// Draws the first message on each link. Heartbeats are left out.
pub(super) fn draw(svg: &mut String, lab: &Lab, nodes: &[NodeView], layout: &Layout) {
    let mut messages = lab.messages();
    messages.retain(|message| !message.kind.is_heartbeat());
    messages.sort_with_key(|message| (message.from, message.to));
    messages.dedup_by_key(|message| (message.from, message.to));
    let (curves, markers): (String, String) =
        messages.iter().filter_map(|message| flight(message, nodes, layout)).unzip();
    push!(svg, "{curves}{markers}");
}

/// Returns the curve of a message, which is solid up to the marker, and the marker.
fn flight(message: &MessageView, nodes: &[NodeView], layout: &Layout) -> Option<(String, String)> {
    let row = |id| nodes.iter().position(|node| node.id == id).map(|row| row as u64);
    let (from, to) = (row(message.from)?, row(message.to)?);
    let centre = |row| layout.lane_top(row) + NODE_Y;
    let (start, end) = (centre(from) + PORT, centre(to) - PORT);
    let outwardness = 2 * from.abs_diff(to).checked_sub(1)? + u64::from(from < to);
    let x = GUTTER - REACH.0 - (REACH.1 - REACH.0) * outwardness / (2 * nodes.len() as u64 - 3);
    let y = start.midpoint(end);
    let class = match (message.reject, message.kind.is_response()) {
        (true, _) => "rejection",
        (false, true) => "response",
        (false, false) => "request",
    };
    let curve = format!(
        r#"<g class="flight {class}"><path d="M{GUTTER} {start}Q{x} {start} {x} {y}"/><path class="ahead" d="M{x} {y}Q{x} {end} {GUTTER} {end}"/></g>"#
    );
    let shape = match message.kind {
        MsgVote | MsgVoteResp | MsgPreVote | MsgPreVoteResp => "m0-5l5 5-5 5-5-5z",
        MsgSnap => "m-4-5h8v1h-8zm0 4.5h8v1h-8zm0 4.5h8v1h-8z",
        _ => "m-4-4h8v8h-8z",
    };
    Some((curve, format!("<path class=\"marker {class}\" d=\"M{x} {y}{shape}\"/>\n")))
}
