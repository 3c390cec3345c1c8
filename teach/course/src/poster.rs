//! Draws the simulator's state as a standalone SVG: each node with its role, its log and its state
//! machine, and the messages in flight. It is a small subset of the web app's diagram, because the
//! app shows a poster while its WebAssembly module loads.
//!
//! All lengths are in pixels.

/// Appends formatted text to a `String`, ignoring the result because this cannot fail.
macro_rules! push {
    ($text:expr, $($args:tt)*) => {{
        let _ = std::fmt::Write::write_fmt($text, format_args!($($args)*));
    }};
}

mod cell;
mod columns;
mod lane;
mod messages;
mod style;
#[cfg(test)]
mod tests;
mod text;

use bilingual::html::xml_text;
use cluster::view::NodeView;
use columns::Columns;
use i18n::Depth;
use lane::Lane;
use raft_core::Term;
use text::Words;
use timeline::lab::Lab;

/// The CSS class of the root element, which scopes the style sheet.
const CLASS: &str = "raftglass-poster";

/// The number of term colours, after which the colours repeat.
const HUES: u64 = 8;

/// The width to the left of the nodes, in which messages travel.
const GUTTER: u64 = 56;

/// The width of the column of state machines.
const SIDE: u64 = 104;

/// The web app scales a poster to fit, so a narrower one would have huge text.
const MIN_WIDTH: u64 = 600;

/// The space between two columns.
const GAP: u64 = 12;

/// The height of a line above the lanes.
const RULER_LINE: u64 = 22;

/// Which values a poster names, and what it leaves out.
#[derive(Clone, Debug)]
pub struct Contents {
    /// The vocabulary of the values.
    pub view: Depth,
    /// The words of the script command `look hide=`.
    pub hidden: Vec<&'static str>,
}

impl Contents {
    /// Returns the contents that hide nothing.
    pub fn all(view: Depth) -> Self {
        Contents { view, hidden: Vec::new() }
    }

    fn shows(&self, layer: &str) -> bool {
        !self.hidden.contains(&layer)
    }
}

/// Draws the simulator's current state for both light and dark themes. `title` is for screen
/// readers. The words are English, or Chinese if the URL of the SVG ends with `#zh`.
///
/// Bars mark the committed and the applied entries, and entries that are not yet durable are
/// hatched. The number in an entry is its term.
pub fn svg(lab: &Lab, title: &str) -> String {
    svg_with(lab, title, &Contents::all(Depth::Paper))
}

/// Works like [`svg`], and draws only these contents.
pub fn svg_with(lab: &Lab, title: &str, contents: &Contents) -> String {
    let nodes = lab.nodes();
    let lanes = Vec::from_iter(nodes.iter().map(|node| Lane::new(lab, node, contents)));
    let layout = Layout::new(&nodes, &lanes, contents);

    let mut body = String::new();
    draw_ruler(&mut body, &layout);
    for (row, lane) in (0..).zip(&lanes) {
        lane.draw(&mut body, &layout, row);
    }
    if contents.shows("traffic") {
        messages::draw(&mut body, lab, &nodes, &layout);
    }

    let (name, width, height) = (xml_text(title), layout.width, layout.height);
    let hatches = cell::hatch_patterns(&body);
    let paper = format!(r#"<rect class="paper" width="{width}" height="{height}" rx="12"/>"#);
    let body = format!("{hatches}{paper}\n{body}");
    let sheet = style::sheet(&body);
    format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" id="zh" class="{CLASS}" viewBox="0 0 {width} {height}" width="{width}" height="{height}" role="img" aria-label="{name}">
<title>{name}</title>
<style>{sheet}</style>
{body}</svg>
"#
    )
}

/// Where things go. Each column is as wide as its widest text, so no text can reach the next one.
struct Layout {
    /// The left edge of the values.
    values_x: u64,
    columns: Columns,
    /// The left edge of the state machines, if there are any.
    side_x: Option<u64>,
    ruler_height: u64,
    lane_height: u64,
    width: u64,
    height: u64,
}

impl Layout {
    fn new(nodes: &[NodeView], lanes: &[Lane], contents: &Contents) -> Self {
        let widest = |width: fn(&Lane) -> u64| lanes.iter().map(width).max().unwrap_or(0);
        let values_x = lane::HEAD_X + widest(|lane| lane.head_width()) + GAP;
        let columns = Columns::new(nodes, values_x + widest(|lane| lane.values_width()) + GAP);

        let has_machines =
            contents.shows("state-machine") && nodes.iter().any(|node| !node.kv.is_empty());
        let side_width = if has_machines { SIDE } else { 0 };
        let width = (columns.end() + GAP + side_width).max(MIN_WIDTH);

        let ruler_height = if columns.size.has_commands() { RULER_LINE } else { 2 * RULER_LINE };
        let lane_height = lane::height(columns.size);
        Layout {
            values_x,
            columns,
            side_x: has_machines.then_some(width - SIDE),
            ruler_height,
            lane_height,
            width,
            height: ruler_height + lane_height * nodes.len().max(1) as u64,
        }
    }

    fn lane_top(&self, row: u64) -> u64 {
        self.ruler_height + self.lane_height * row
    }
}

/// Draws the indexes and the headings above the lanes.
fn draw_ruler(svg: &mut String, layout: &Layout) {
    let Layout { columns, ruler_height, height, .. } = layout;
    let baseline = ruler_height - 7;
    if !columns.size.has_commands() {
        let note = Words::new("Numbers in cells are terms", "格中的数字是任期");
        note.draw(svg, "note", GAP, baseline - RULER_LINE + 3);
    }
    let labels = columns.labels();
    if !labels.is_empty() {
        Words::new("index", "索引").draw(svg, "heading", columns.start - GAP, baseline);
    }
    for (x, label) in labels {
        push!(svg, r#"<text class="index" x="{x}" y="{baseline}">{label}</text>"#);
    }
    if let Some(x) = layout.side_x {
        Words::new("state machine", "状态机").draw(svg, "caption", x + SIDE / 2, baseline);
        push!(svg, r#"<path class="rule" d="M{x} 0V{height}"/>"#);
    }
    svg.push('\n');
}

/// Returns the CSS class for the colour of a term.
fn term_class(term: Term) -> String {
    match term {
        0 => "t0".to_string(),
        term => format!("t{}", (term - 1) % HUES + 1),
    }
}
