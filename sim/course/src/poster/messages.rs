//! Draws the messages in flight, each halfway along the curve of its link.

use super::{GUTTER, LANE_HEIGHT, lane_top, shortened, term_class, xml_text};
use cluster::view::{MessageView, NodeView};
use timeline::lab::Lab;

/// The least and the most distance between the apex of a curve and the nodes.
const REACH: (u64, u64) = (34, 76);
/// The size of a marker with a value.
const MARKER: (u64, u64) = (46, 18);
/// The distance from the centre of a node to where a curve leaves it.
const PORT: u64 = 6;

/// Returns the markup of the first message on each link. Heartbeats are left out.
pub(super) fn draw(lab: &Lab, nodes: &[NodeView]) -> String {
    let mut messages = lab.messages();
    messages.retain(|message| !message.kind.is_heartbeat());
    messages.sort_by_cached_key(|message| (message.from, message.to));
    messages.dedup_by_key(|message| (message.from, message.to));
    let (curves, markers): (String, String) =
        messages.iter().filter_map(|message| flight(message, nodes)).unzip();
    curves + &markers
}

/// Returns the curve of a message, which is solid up to the marker, and the marker.
fn flight(message: &MessageView, nodes: &[NodeView]) -> Option<(String, String)> {
    let row = |id| nodes.iter().position(|node| node.id == id).map(|row| row as u64);
    let (from, to) = (row(message.from)?, row(message.to)?);
    let centre = |row| lane_top(row) + LANE_HEIGHT / 2;
    let (start, end) = (centre(from) + PORT, centre(to) - PORT);
    let outwardness = 2 * from.abs_diff(to).checked_sub(1)? + u64::from(from < to);
    let x = GUTTER - REACH.0 - (REACH.1 - REACH.0) * outwardness / (2 * nodes.len() as u64 - 3);
    let (y, class) = (start.midpoint(end), term_class(message.term));
    let curve = format!(
        r#"<g class="flight {class}"><path d="M{GUTTER} {start}Q{x} {start} {x} {y}"/><path class="ahead" d="M{x} {y}Q{x} {end} {GUTTER} {end}"/></g>"#
    );
    let marker = match message.text.entries().first().filter(|entry| !entry.text.is_empty()) {
        Some(entry) => format!(
            r#"<rect x="{}" y="{}" width="{}" height="{}" rx="6"/><text x="{x}" y="{}">{}</text>"#,
            x - MARKER.0 / 2,
            y - MARKER.1 / 2,
            MARKER.0,
            MARKER.1,
            y + 4,
            xml_text(&shortened(&entry.text))
        ),
        None => format!(r#"<rect x="{}" y="{}" width="10" height="10" rx="5"/>"#, x - 5, y - 5),
    };
    Some((curve, format!("<g class=\"marker {class}\">{marker}</g>\n")))
}
