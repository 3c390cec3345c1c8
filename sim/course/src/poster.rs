//! Draws the simulator's state as a standalone SVG: each node with its role, its term and the tail
//! of its log, and the entries in flight. The web app shows a poster while its WebAssembly module
//! loads, so posters are small and contain no text that needs translation.
mod style;

use cluster::view::{CellView, Durability, MessageView, NodeView};
use raft_core::{Index, StateType, Term};
use std::fmt::Write;
use std::ops::Range;
use timeline::lab::Lab;

/// The CSS class of the root element, which scopes the style sheet.
const CLASS: &str = "raftglass-poster";

/// The number of term colours, after which the colours repeat.
const HUES: u64 = 8;

/// Maximum number of entries drawn from the tail of each log.
const CELLS: u64 = 10;

/// Minimum number of slots per log, so that an empty log is still recognizable.
const PLACES: u64 = 6;

/// The vertical distance between the lanes of two nodes. All lengths are in pixels.
const LANE: u64 = 62;

const CELL: u64 = 34;

/// The horizontal distance between two log slots.
const COLUMN: u64 = 62;

/// The x coordinate of the first log slot.
const LEFT: u64 = 92;

/// The height of an entry that is in flight.
const COPY: u64 = 13;

const EDGE: u64 = 20;

/// Appends a formatted line to a `String`, ignoring the result because this cannot fail.
macro_rules! put {
    ($text:expr, $($what:tt)*) => {
        let _ = writeln!($text, $($what)*);
    };
}

/// Draws the simulator's current state for both light and dark themes. `title` is for screen
/// readers.
///
/// Committed entries are underlined, and entries that are not yet durable are dashed. The small
/// number in an entry is its term.
pub fn svg(lab: &Lab, title: &str) -> String {
    let nodes = lab.nodes();
    // As in the web app, all logs start at the same index, so that equal indexes line up.
    let last = nodes.iter().map(|node| node.log.last).max().unwrap_or(0);
    let first = (last + 1).saturating_sub(CELLS).max(1);
    let places = (last + 1 - first).max(PLACES);
    let width = LEFT + COLUMN * places + EDGE;
    let height = 2 * EDGE + 16 + LANE * nodes.len().max(1) as u64;
    let name = escape(title);
    let mut picture = String::new();
    put!(
        picture,
        r#"<svg xmlns="http://www.w3.org/2000/svg" class="{CLASS}" viewBox="0 0 {width} {height}" width="{width}" height="{height}" role="img" aria-label="{name}">
<title>{name}</title>
<style>{}</style>
<rect class="paper" width="{width}" height="{height}"/>"#,
        style::sheet()
    );
    for place in 0..places {
        let x = LEFT + COLUMN * place + COLUMN / 2 - 2;
        put!(
            picture,
            r#"<text class="index" x="{x}" y="{}">{}</text>"#,
            EDGE + 4,
            first + place
        );
    }
    for (row, node) in (0..).zip(&nodes) {
        let top = EDGE + 16 + LANE * row;
        put!(
            picture,
            r#"<g transform="translate(0 {top})"><rect class="lane" x="{}" width="{}" height="{}" rx="8"/>"#,
            EDGE / 2,
            width - EDGE,
            LANE - 8
        );
        badge(&mut picture, node);
        log(&mut picture, lab, node, first, places);
        picture.push_str("</g>\n");
    }
    for message in lab.messages() {
        copies(&mut picture, &nodes, &message, first..first + places);
    }
    picture.push_str("</svg>\n");
    picture
}

/// Draws the entries of a message at the edge of the receiver's lane, each pointing at its slot.
fn copies(picture: &mut String, nodes: &[NodeView], message: &MessageView, shown: Range<Index>) {
    let row = |id| (0..).zip(nodes).find(|(_, node)| node.id == id);
    let (Some((from, _)), Some((to, _))) = (row(message.from), row(message.to)) else {
        return;
    };
    let lane: u64 = EDGE + 16 + LANE * to;
    let (y, tip) = match from < to {
        true => (lane - COPY + 5, format!("v{COPY}l-5 4l-5 -4")),
        false => (lane + LANE - COPY - 3, "l-5 -4l-5 4".to_owned()),
    };
    for entry in message.text.entries() {
        if !shown.contains(&entry.index) {
            continue;
        }
        let x = LEFT + COLUMN * (entry.index - shown.start);
        let (middle, width) = (x + COLUMN / 2 - 2, COLUMN - 4);
        put!(
            picture,
            r#"<g class="copy {}"><rect x="{x}" y="{y}" width="{width}" height="{COPY}" rx="3"/><path d="M{} {y}{tip}z"/><text x="{middle}" y="{}">{}</text></g>"#,
            term_class(entry.term),
            middle + 5,
            y + COPY - 3,
            escape(&value(&entry))
        );
    }
}

/// Draws the disc that shows a node's name, role and term.
fn badge(picture: &mut String, node: &NodeView) {
    let role = role_class(node.up, node.role);
    let (x, y) = (EDGE + 24, LANE / 2 - 4);
    put!(
        picture,
        r#"<g class="{role} {}"><circle class="disc" cx="{x}" cy="{y}" r="19"/>"#,
        term_class(node.term)
    );
    if role == "candidate" {
        put!(
            picture,
            r#"<circle class="inner" cx="{x}" cy="{y}" r="15"/>"#
        );
    }
    put!(
        picture,
        r#"<text class="name" x="{x}" y="{}">n{}</text></g>"#,
        y + 5,
        node.id
    );
}

/// Draws `slots` log slots starting at the index `first`, with their entries and the commit line.
fn log(picture: &mut String, lab: &Lab, node: &NodeView, first: u64, places: u64) {
    let y = (LANE - 8 - CELL) / 2 - 1;
    let x = |index: u64| LEFT + COLUMN * (index - first);
    for place in 0..places {
        put!(
            picture,
            r#"<rect class="place" x="{}" y="{y}" width="{}" height="{CELL}" rx="5"/>"#,
            x(first + place),
            COLUMN - 4
        );
    }
    let from = first.max(node.log.first);
    if from <= node.log.last {
        for entry in lab.cells(node.id, from..=node.log.last) {
            cell(picture, &entry, x(entry.index), y);
        }
    }
    // The line also covers committed entries that were compacted and are therefore not drawn.
    let committed = node.log.committed.min(first + places - 1);
    if committed >= first {
        put!(
            picture,
            r#"<path class="committed" d="M{} {}H{}"/>"#,
            x(first),
            y + CELL + 5,
            x(committed) + COLUMN - 4
        );
    }
}

/// Maximum number of characters in the label of an entry.
const VALUE: usize = 6;

/// Returns the text of an entry, shortened with an ellipsis if it does not fit.
fn value(entry: &CellView) -> String {
    let mut letters = entry.text.chars();
    let mut value: String = letters.by_ref().take(VALUE).collect();
    if letters.next().is_some() {
        value.pop();
        value.push('…');
    }
    value
}

fn cell(picture: &mut String, entry: &CellView, x: u64, y: u64) {
    let loose = match entry.durability {
        Durability::Stored => "",
        Durability::Unstable | Durability::Written => " loose",
    };
    put!(
        picture,
        r#"<g class="cell{loose} {}"><rect x="{x}" y="{y}" width="{}" height="{CELL}" rx="5"/><text class="digit" x="{}" y="{}">{}</text><text x="{}" y="{}">{}</text></g>"#,
        term_class(entry.term),
        COLUMN - 4,
        x + 4,
        y + 11,
        entry.term,
        x + COLUMN / 2,
        y + CELL - 8,
        escape(&value(entry))
    );
}

/// Returns the CSS class for the colour of a term.
fn term_class(term: Term) -> String {
    match term {
        0 => "t0".to_string(),
        term => format!("t{}", (term - 1) % HUES + 1),
    }
}

/// Returns the CSS class for a node's role, or `down` if the node is not running.
fn role_class(up: bool, role: StateType) -> &'static str {
    match (up, role) {
        (false, _) => "down",
        (true, StateType::Leader) => "leader",
        (true, StateType::Follower) => "follower",
        (true, StateType::Candidate | StateType::PreCandidate) => "candidate",
    }
}

/// Escapes text for XML. Control characters, which XML forbids, are replaced with visible symbols.
fn escape(text: &str) -> String {
    let mut safe = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '<' => safe.push_str("&lt;"),
            '>' => safe.push_str("&gt;"),
            '&' => safe.push_str("&amp;"),
            '"' => safe.push_str("&quot;"),
            '\0'..='\x1f' => safe.extend(char::from_u32(0x2400 + letter as u32)),
            '\u{7f}'..='\u{9f}' | '\u{fffe}' | '\u{ffff}' => safe.push('\u{fffd}'),
            letter => safe.push(letter),
        }
    }
    safe
}

#[cfg(test)]
mod tests {
    use super::svg;
    use script::{OpenOptions, library};

    #[test]
    fn posters_show_the_nodes_and_entries_of_scenarios() {
        for id in library::ALL {
            let source = library::source(id).expect(id);
            let run = script::play(source, &OpenOptions::default()).expect("a scenario runs");
            let lab = run.timeline.lab();
            let picture = svg(lab, id);
            for node in lab.nodes() {
                assert!(picture.contains(&format!(">n{}</text>", node.id)));
            }
            let last = lab.nodes().iter().map(|node| node.log.last).max();
            let last = last.expect("there are nodes").max(super::PLACES);
            assert!(picture.contains(&format!(">{last}</text>")), "{id}");
        }
    }

    #[test]
    fn texts_of_a_script_are_escaped() {
        let run = script::play(
            "cluster nodes=1 seed=1\nrun until leader\npropose 1 a<b&\"c\nrun 500ms\n",
            &OpenOptions::default(),
        );
        let run = run.expect("it runs");
        let picture = svg(run.timeline.lab(), "<&>\u{1b}");
        assert!(picture.contains("<title>&lt;&amp;&gt;␛</title>"));
        assert!(picture.contains(">a&lt;b&amp;&quot;c</text>"), "{picture}");
    }
}
