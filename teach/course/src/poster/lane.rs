//! Draws the lane of one node: its head and its values on the left, then its log and its state
//! machine.

use super::cell::{self, CellSize};
use super::columns::Columns;
use super::text::{self, FONT_SIZE, Words};
use super::{Contents, GAP, GUTTER, Layout, SIDE, term_class};
use cluster::view::{Durability, EntryView, NodeView};
use i18n::Depth;
use raft_core::{Index, StateType};
use timeline::lab::Lab;

const NODE_RADIUS: u64 = 17;

/// The left edge of the role and the term.
pub(super) const HEAD_X: u64 = GUTTER + 2 * NODE_RADIUS + 8;

/// The distance from the top of a lane to its cells, and to the centre of its node.
const CELLS_Y: u64 = 16;
pub(super) const NODE_Y: u64 = CELLS_Y + 16;

const LINE_HEIGHT: u64 = 14;

/// The distance from the middle of a line of text to its baseline.
const BASELINE: u64 = 4;

/// The width of the symbol before a value, and of the space after it.
const KEY_WIDTH: u64 = 11;
const KEY_GAP: u64 = 5;

const MACHINE_LINES: usize = 3;
const MACHINE_PADDING: u64 = 4;

pub(super) fn height(size: CellSize) -> u64 {
    CELLS_Y + size.height() + 3 * LINE_HEIGHT
}

/// What a value's symbol and its shape on the log stand for.
#[derive(Clone, Copy)]
enum Mark {
    /// The shelf under the entries from the first to the last index.
    Storage(Index, Index),
    Unstable,
    Committed(Index),
    Applied(Index),
}

impl Mark {
    /// Returns the middle of the mark's line of text. A bar is at the same height.
    fn y(self, size: CellSize) -> u64 {
        let below_cells = CELLS_Y + size.height();
        match self {
            Mark::Storage(..) => below_cells - 6 - LINE_HEIGHT,
            Mark::Unstable => below_cells - 6,
            Mark::Committed(_) => below_cells + 12,
            Mark::Applied(_) => below_cells + 12 + LINE_HEIGHT,
        }
    }
}

pub(super) struct Lane<'a> {
    lab: &'a Lab,
    node: &'a NodeView,
    view: Depth,
    values: Vec<(Mark, Words)>,
}

impl<'a> Lane<'a> {
    pub(super) fn new(lab: &'a Lab, node: &'a NodeView, contents: &Contents) -> Self {
        let mut values = match (contents.view, node.up) {
            (Depth::Paper, true) => paper_values(node),
            // The paper does not persist either of its values.
            (Depth::Paper, false) => Vec::new(),
            (Depth::Etcd, true) => etcd_values(lab, node),
            (Depth::Etcd, false) => values_on_disk(node),
        };
        values.retain(|(mark, _)| match mark {
            Mark::Committed(_) => contents.shows("committed"),
            Mark::Applied(_) => contents.shows("applied"),
            Mark::Storage(..) | Mark::Unstable => true,
        });
        Lane { lab, node, view: contents.view, values }
    }

    pub(super) fn head_width(&self) -> u64 {
        // The role is bold, which makes it up to a sixth wider.
        (self.role().width() * 7 / 6).max(self.term().width())
    }

    pub(super) fn values_width(&self) -> u64 {
        let widths = self.values.iter().map(|(_, words)| KEY_WIDTH + KEY_GAP + words.width());
        widths.max().unwrap_or(0)
    }

    pub(super) fn draw(&self, svg: &mut String, layout: &Layout, row: u64) {
        push!(svg, r#"<g class="lane" transform="translate(0 {})">"#, layout.lane_top(row));
        let rule_x = if row == 0 { 0 } else { GUTTER };
        push!(svg, r#"<path class="rule" d="M{rule_x} 0H{}"/>"#, layout.width);
        self.draw_head(svg);
        for (mark, words) in &self.values {
            draw_value(svg, *mark, words, layout);
            draw_mark(svg, *mark, &layout.columns);
        }
        self.draw_log(svg, &layout.columns);
        // A crash loses the state machine.
        if let Some(x) = layout.side_x
            && self.node.up
        {
            self.draw_machine(svg, x);
        }
        svg.push_str("</g>\n");
    }

    fn role(&self) -> Words {
        match self.node.role {
            _ if !self.node.up => Words::new("Down", "已宕机"),
            StateType::Leader => Words::new("Leader", "领导者"),
            StateType::Candidate => Words::new("Candidate", "候选人"),
            StateType::PreCandidate => Words::new("Pre-candidate", "预候选人"),
            StateType::Follower if self.node.is_learner => Words::new("Learner", "学习者"),
            StateType::Follower => Words::new("Follower", "跟随者"),
        }
    }

    fn term(&self) -> Words {
        let term = self.node.term;
        Words::new(format!("term {term}"), format!("任期 {term}"))
    }

    fn draw_head(&self, svg: &mut String) {
        let role = match self.node.role {
            _ if !self.node.up => "down",
            StateType::Leader => "leader",
            StateType::Follower => "follower",
            StateType::Candidate | StateType::PreCandidate => "candidate",
        };
        let (hue, x) = (term_class(self.node.term), GUTTER + NODE_RADIUS);
        push!(
            svg,
            r#"<g class="{role} {hue}"><circle class="disc" cx="{x}" cy="{NODE_Y}" r="{NODE_RADIUS}"/><text class="name" x="{x}" y="{}">n{}</text></g>"#,
            NODE_Y + BASELINE,
            self.node.id
        );
        self.role().draw(svg, "role", HEAD_X, NODE_Y - 4);
        self.term().draw(svg, "note", HEAD_X, NODE_Y + 12);
    }

    fn draw_log(&self, svg: &mut String, columns: &Columns) {
        let log = self.node.log;
        if columns.folded > 0 && log.last > 0 {
            let (x, y) = (columns.fold_centre() - 8, CELLS_Y + columns.size.height() / 2);
            push!(svg, r#"<path class="fold" d="M{x} {y}h.1m7.9 0h.1m7.9 0h.1"/>"#);
        }
        if log.first > columns.folded + 1 {
            draw_snapshot(svg, columns, log.first - 1);
        }
        let first = log.first.max(columns.folded + 1);
        if first <= log.last {
            for entry in self.lab.entries(self.node.id, first..=log.last) {
                let corner = (columns.left(entry.index), CELLS_Y);
                cell::draw(svg, &entry, columns.size, self.is_unstable(&entry), corner);
            }
        }
    }

    /// In the etcd view, an entry that is on disk stays in `unstable` until the next Advance.
    fn is_unstable(&self, entry: &EntryView) -> bool {
        let is_in_unstable = self.node.up && entry.index >= self.node.log.unstable_offset;
        entry.durability != Durability::Stored || (self.view == Depth::Etcd && is_in_unstable)
    }

    fn draw_machine(&self, svg: &mut String, side_x: u64) {
        let (x, width) = (side_x + GAP / 2, SIDE - GAP);
        let (y, height) = (CELLS_Y - 4, 4 * LINE_HEIGHT - MACHINE_PADDING);
        push!(
            svg,
            r#"<g class="machine"><rect x="{x}" y="{y}" width="{width}" height="{height}" rx="8"/>"#
        );
        let lines = machine_lines(self.node, width - 2 * MACHINE_PADDING);
        let first_y = y + (height + LINE_HEIGHT - LINE_HEIGHT * lines.len() as u64) / 2;
        for (row, line) in (0..).zip(lines) {
            line.draw(svg, "pairs", x + width / 2, first_y + LINE_HEIGHT * row + BASELINE);
        }
        svg.push_str("</g>");
    }
}

fn paper_values(node: &NodeView) -> Vec<(Mark, Words)> {
    let (committed, applied) = (node.log.committed, node.log.machine);
    vec![
        (Mark::Committed(committed), Words::untranslated(format!("commitIndex {committed}"))),
        (Mark::Applied(applied), Words::untranslated(format!("lastApplied {applied}"))),
    ]
}

fn etcd_values(lab: &Lab, node: &NodeView) -> Vec<(Mark, Words)> {
    let log = node.log;
    let (first, last) =
        lab.storage(node.id).map_or((log.first, log.last), |it| (it.first, it.last));
    let unstable = match log.unstable_offset {
        from if from > log.last => Words::new("unstable none", "unstable 无"),
        from => Words::new(format!("unstable from {from}"), format!("unstable 从 {from} 起")),
    };
    vec![
        (Mark::Storage(first, last), named_range("Storage", "Storage", first, last)),
        (Mark::Unstable, unstable),
        (
            Mark::Committed(log.committed),
            Words::untranslated(format!("committed {}", log.committed)),
        ),
        (Mark::Applied(log.applied), Words::untranslated(format!("applied {}", log.applied))),
    ]
}

fn values_on_disk(node: &NodeView) -> Vec<(Mark, Words)> {
    let (first, last, committed) = (node.log.first, node.log.last, node.log.committed);
    let en = format!("committed {committed} on disk");
    let zh = format!("committed {committed}（磁盘上）");
    vec![
        (Mark::Storage(first, last), named_range("on disk", "磁盘上", first, last)),
        (Mark::Committed(committed), Words::new(en, zh)),
    ]
}

fn named_range(en: &str, zh: &str, first: Index, last: Index) -> Words {
    if first > last {
        return Words::new(format!("{en} none"), format!("{zh} 无"));
    }
    let range = if first == last { first.to_string() } else { format!("{first}–{last}") };
    Words::new(format!("{en} {range}"), format!("{zh} {range}"))
}

/// Draws the words of a value, after a small copy of its mark.
fn draw_value(svg: &mut String, mark: Mark, words: &Words, layout: &Layout) {
    let (x, y) = (layout.values_x, mark.y(layout.columns.size));
    let class = match mark {
        Mark::Storage(..) => {
            draw_shelf(svg, x, x + KEY_WIDTH, y + 3);
            "value"
        }
        Mark::Unstable => {
            let (style, y) = (cell::hatch_style(0), y - 5);
            push!(
                svg,
                r#"<rect class="key" style="{style}" x="{x}" y="{y}" width="{KEY_WIDTH}" height="10" rx="2"/>"#
            );
            "value"
        }
        Mark::Committed(_) => {
            draw_bar(svg, "committed", x, x + KEY_WIDTH, y);
            "value of-committed"
        }
        Mark::Applied(_) => {
            draw_bar(svg, "applied", x, x + KEY_WIDTH, y);
            "value of-applied"
        }
    };
    words.draw(svg, class, x + KEY_WIDTH + KEY_GAP, y + BASELINE);
}

/// Draws a value's shape under the log. The bars also cover compacted entries.
fn draw_mark(svg: &mut String, mark: Mark, columns: &Columns) {
    let (start, y) = (columns.start, mark.y(columns.size));
    match mark {
        Mark::Storage(first, last) if first <= last => {
            let y = CELLS_Y + columns.size.height() + 3;
            draw_shelf(svg, columns.left(first) - 2, columns.right(last) + 2, y);
        }
        Mark::Committed(index @ 1..) => draw_bar(svg, "committed", start, columns.right(index), y),
        Mark::Applied(index @ 1..) => draw_bar(svg, "applied", start, columns.right(index), y),
        _ => {}
    }
}

fn draw_shelf(svg: &mut String, left: u64, right: u64, y: u64) {
    push!(svg, r#"<path class="shelf" d="M{left} {}V{y}H{right}v-5"/>"#, y - 5);
}

fn draw_bar(svg: &mut String, class: &str, left: u64, right: u64, y: u64) {
    // The round ends reach 2 further.
    push!(svg, r#"<path class="bar {class}" d="M{} {y}H{}"/>"#, left + 2, right - 2);
}

/// Draws one block in place of the compacted entries up to `last`.
fn draw_snapshot(svg: &mut String, columns: &Columns, last: Index) {
    let x = columns.left(columns.folded + 1);
    let (width, height) = (columns.right(last) - x, columns.size.height());
    push!(
        svg,
        r#"<rect class="snapshot" x="{x}" y="{CELLS_Y}" width="{width}" height="{height}" rx="5"/>"#
    );
    let name = Words::new("snapshot", "快照");
    if name.width() < width {
        name.draw(svg, "caption", x + width / 2, CELLS_Y + height / 2 + BASELINE);
    }
}

/// Returns the lines of a state machine. If some keys do not fit, the last line counts them.
fn machine_lines(node: &NodeView, width: u64) -> Vec<Words> {
    let pairs = node.kv.iter().map(|(key, value)| format!("{key}={value}"));
    let fitting = Vec::from_iter(pairs.filter(|pair| text::width(pair, FONT_SIZE) <= width));
    let mut lines: Vec<Vec<&str>> = Vec::new();
    for pair in &fitting {
        let has_room = |line: &[&str]| {
            text::width(&format!("{}, {pair}", line.join(", ")), FONT_SIZE) <= width
        };
        match lines.last_mut() {
            Some(line) if has_room(line) => line.push(pair),
            _ => lines.push(vec![pair]),
        }
    }
    if lines.len() > MACHINE_LINES || fitting.len() < node.kv.len() {
        lines.truncate(MACHINE_LINES - 1);
    }
    let mut words = Vec::from_iter(lines.iter().map(|line| Words::untranslated(line.join(", "))));
    let left_out = node.kv.len() - lines.iter().map(Vec::len).sum::<usize>();
    if left_out > 0 {
        let keys = if left_out == 1 { "key" } else { "keys" };
        words.push(Words::new(format!("+{left_out} {keys}"), format!("+{left_out} 个键")));
    }
    words
}
