//! The ruler, and a lane: a node with its role and term (leader, down, cut off), and its entries.

use super::columns::{Columns, GUTTER, Span};
use super::frame::{CellText, GAP, RULER};
use super::{BlockVm, CellVm, FoldVm, Frame, HeadVm, LaneVm, RailKind, RailVm, RulerVm, TickVm};
use super::{beliefs, dots, outcome, speech};
use crate::action::Hover;
use crate::i18n::args;
use crate::view_model::mark::{RoleMark, hue, text_width};
use crate::view_model::moment::Moment;
use crate::view_model::pins::Pin;
use crate::view_model::words;
use cluster::event::{Event, MachineEvent, NodeEvent};
use cluster::view::{CellView, NodeView};
use raft_core::{Index, StateType};

pub(super) fn ruler(moment: &Moment, columns: &Columns) -> RulerVm {
    let lit = lit_index(moment);
    let label_width = text_width(&columns.last().to_string(), 12) + 6;
    let stride = ((label_width + columns.cell - 1) / columns.cell).max(1) as Index;
    let ticks = columns
        .shown()
        .flat_map(|span| span.first..=span.last)
        .filter(|index| index.is_multiple_of(stride) || lit == Some(*index));
    let ticks = ticks.map(|index| TickVm {
        x: columns.centre(index),
        text: index.to_string(),
        lit: lit == Some(index),
    });
    let folds = columns.folded().map(|span| {
        let count = span.last - span.first + 1;
        let text = moment.fill("picture.logs.fold", args![count]);
        (span.x + span.width / 2, text)
    });
    RulerVm {
        height: RULER,
        ticks: ticks.collect(),
        folds: folds.collect(),
        band: band(moment, columns),
        pins: moment
            .pins
            .columns
            .iter()
            .filter(|(index, _)| columns.shows(*index))
            .map(|(index, pin)| (columns.centre(*index), *pin))
            .collect(),
    }
}

/// The highlighted index: the one under the pointer, or the one that a rejection compared.
fn lit_index(moment: &Moment) -> Option<Index> {
    match moment.hovered {
        Some(Hover::Cell { index, .. }) => Some(index),
        _ => outcome::compared(moment),
    }
}

fn band(moment: &Moment, columns: &Columns) -> Option<(i32, i32)> {
    lit_index(moment)
        .filter(|index| columns.shows(*index))
        .map(|index| (columns.left(index), columns.cell))
}

pub(super) fn lane(moment: &Moment, node: &NodeView, columns: &Columns, frame: &Frame) -> LaneVm {
    let cells = columns
        .shown()
        .flat_map(|span| moment.entries.cells(node.id, span.first..=span.last));
    let cells: Vec<CellView> = cells.collect();
    LaneVm {
        id: node.id,
        head: head(moment, node, frame),
        selected: moment.selected == Some(node.id),
        band: band(moment, columns),
        pins: moment
            .pins
            .places(node.id)
            .filter(|(index, _)| columns.shows(*index))
            // The frame of an answer around nothing would look like an entry.
            .filter(|(index, pin)| *pin == Pin::Look || *index <= node.log.last)
            .map(|(index, pin)| (columns.left(index), pin))
            .collect(),
        asks_index: moment.pins.asks_index,
        column: columns.cell,
        snapshot: snapshot(moment, node, columns),
        folds: columns
            .folded()
            .filter_map(|span| fold(moment, node, span, columns))
            .collect(),
        cells: cells
            .iter()
            .map(|cell| cell_vm(moment, node, cell, columns, frame))
            .collect(),
        rails: rails(moment, node, columns),
        dots: dots::dots(moment, node, columns),
        waiting: waiting(moment, node, columns).filter(|(x, width, ..)| x + width <= frame.width),
        belief: beliefs::belief(moment, node, columns, frame),
        rejection: outcome::rejection(moment, node, columns),
        search: outcome::search(moment, node, columns),
        ghosts: outcome::ghosts(moment, node, columns, frame),
        sentence: speech::sentence(moment, node),
        facts: std::rc::Rc::new(speech::facts(moment, node, &cells)),
    }
}

/// Whether the node that got a vote still needs it, or has just won with it.
fn is_candidate(moment: &Moment, voter: &NodeView) -> bool {
    let mut nodes = moment.nodes.iter().filter(|node| node.id == voter.vote);
    nodes.any(|node| node.up && node.term == voter.term && node.role != StateType::Follower)
}

/// As the leader sees it: a node that is down may never have heard of it.
fn is_removed(moment: &Moment, node: &NodeView) -> bool {
    moment.leaders().first().is_some_and(|leader| {
        let config = &leader.config;
        let members = [&config.voters, &config.voters_outgoing, &config.learners];
        !config.voters.is_empty() && !members.iter().any(|some| some.contains(&node.id))
    })
}

fn head(moment: &Moment, node: &NodeView, frame: &Frame) -> HeadVm {
    let locale = moment.locale;
    let role = RoleMark::of(node.up, node.role);
    let term = moment.fill("picture.head.term", args![term = node.term]);
    let meta = match role {
        _ if !node.up && is_removed(moment, node) => moment.text("picture.head.outside"),
        _ if node.up && node.host.disk_stalled => moment.text("picture.head.stalled"),
        RoleMark::Candidate | RoleMark::PreCandidate => words::votes(locale, node),
        RoleMark::Follower if node.lead == 0 && is_candidate(moment, node) => {
            moment.fill("picture.head.voted", args![vote = node.vote])
        }
        _ if node.isolated && node.up && frame.head >= 160 => {
            moment.fill("picture.head.isolated", args![term])
        }
        _ => term,
    };
    let changed = |node_of: fn(&Event) -> Option<u64>| {
        let mut nodes = moment.events.iter().filter_map(node_of);
        nodes.any(|id| id == node.id)
    };
    HeadVm {
        name: format!("n{}", node.id),
        role,
        role_word: words::role(locale, node),
        hue: hue(node.term),
        meta,
        timer: moment.timer(node),
        chip: beliefs::chip(moment, node).filter(|_| frame.chips),
        pin: moment.pins.node(node.id),
        lit_role: changed(|event| match event {
            Event::Node(NodeEvent::RoleChanged { node, .. })
            | Event::Machine(MachineEvent::Crashed { node, .. })
            | Event::Machine(MachineEvent::Restarted { node, .. }) => Some(*node),
            _ => None,
        }),
        lit_meta: changed(|event| match event {
            Event::Node(NodeEvent::TermChanged { node, .. }) => Some(*node),
            _ => None,
        }),
        title: moment.fill("picture.head.title", args![node = node.id]),
    }
}

fn snapshot(moment: &Moment, node: &NodeView, columns: &Columns) -> Option<BlockVm> {
    let (index, term) = node.log.snapshot;
    if index == 0 {
        return None;
    }
    let (x, width) = (GUTTER, columns.right(index) - GUTTER);
    let args = args![index, term];
    let title = moment.fill("picture.logs.snapshot", args);
    let short = moment.fill("picture.logs.snapshot_short", args);
    let room = width - GAP - 4;
    let text = [title.clone(), short]
        .into_iter()
        .find(|text| text_width(text, 12) <= room);
    Some(BlockVm {
        x,
        width,
        text: text.unwrap_or_default(),
        title,
    })
}

/// Messages that wait for the disk, beside the newest entry.
fn waiting(
    moment: &Moment,
    node: &NodeView,
    columns: &Columns,
) -> Option<(i32, i32, String, String)> {
    let waiting = &node.host.outbox;
    if !moment.is_deep() || waiting.is_empty() {
        return None;
    }
    let count = waiting.len();
    let text = moment.fill("picture.ring.waiting", args![count]);
    let mut title = moment.fill("picture.ring.outbox", args![node = node.id, count]);
    for message in waiting.iter().take(6) {
        title.push_str(&format!("\n{}", message.text));
    }
    let width = text_width(&text, 12) + 14;
    Some((columns.right(node.log.last) + 4, width, text, title))
}

/// Maximum number of terms that are distinguished within a fold.
const MAX_RUNS_PER_FOLD: usize = 8;

fn fold(moment: &Moment, node: &NodeView, span: &Span, columns: &Columns) -> Option<FoldVm> {
    let (first, last) = (span.first.max(node.log.first), span.last.min(node.log.last));
    if first > last {
        return None;
    }
    let mut runs = Vec::new();
    let mut at = first;
    while at <= last && runs.len() < MAX_RUNS_PER_FOLD {
        let term = moment.term_at(node.id, at)?;
        let to = if runs.len() + 1 == MAX_RUNS_PER_FOLD {
            last
        } else {
            run_end(moment, node.id, at, last, term)
        };
        let (x, width) = columns.extent(at, to);
        runs.push((x, width, hue(term)));
        at = to + 1;
    }
    let (x, width) = columns.extent(first, last);
    Some(FoldVm {
        x,
        width,
        runs,
        text: count_or_dots(last - first + 1, width),
        title: moment.fill("picture.logs.fold_title", args![first, last]),
    })
}

/// The number of hidden entries if it fits.
fn count_or_dots(count: Index, width: i32) -> String {
    let text = format!("…{count}…");
    if text_width(&text, 12) <= width {
        text
    } else {
        "…".to_owned()
    }
}

/// The last index of a run of one term that starts at `first`. Terms never decrease along a log.
fn run_end(moment: &Moment, node: u64, first: Index, last: Index, term: u64) -> Index {
    let (mut low, mut high) = (first, last);
    while low < high {
        let middle = high - (high - low) / 2;
        if moment.term_at(node, middle) == Some(term) {
            low = middle;
        } else {
            high = middle - 1;
        }
    }
    low
}

/// The value of an entry in pictures: `∅` for an empty one.
pub(super) fn value_of(cell: &CellView) -> &str {
    match (&*cell.text, cell.conf_change) {
        ("", true) => "conf",
        ("", false) => "∅",
        (text, _) => text,
    }
}

/// The part of a value that fits into a cell.
pub(super) fn value_text(cell: &CellView, columns: &Columns, frame: &Frame) -> String {
    let value = value_of(cell).lines().next().unwrap_or_default();
    let room = (frame.value_room(columns.cell) / frame.letter()).max(0) as usize;
    match value.chars().count() {
        _ if frame.text == CellText::Digit || room == 0 => String::new(),
        count if count <= room => value.to_owned(),
        _ if frame.text == CellText::Side => String::new(),
        _ => value.chars().take(room - 1).chain(['…']).collect(),
    }
}

fn cell_vm(
    moment: &Moment,
    node: &NodeView,
    cell: &CellView,
    columns: &Columns,
    frame: &Frame,
) -> CellVm {
    let value = match (cell.text.is_empty(), cell.conf_change) {
        (_, true) => moment.fill("picture.cell.conf", args![text = cell.text]),
        (true, false) => moment.text("picture.cell.empty"),
        (false, false) => cell.text.to_string(),
    };
    CellVm {
        index: cell.index,
        x: columns.left(cell.index),
        term: cell.term.to_string(),
        hue: hue(cell.term),
        text: value_text(cell, columns, frame),
        durability: cell.durability,
        lit: outcome::cell_changed(moment, node.id, cell.index),
        title: moment.fill(
            "picture.cell.title",
            args![
                node = node.id,
                index = cell.index,
                term = cell.term,
                value = value,
                state = moment.text(speech::durability_key(cell.durability))
            ],
        ),
    }
}

fn rails(moment: &Moment, node: &NodeView, columns: &Columns) -> Vec<RailVm> {
    use RailKind::{Applied, Committed, Unknown};
    let mut rails = Vec::new();
    let mut add = |kind, after: Index, index: Index, key| {
        if index > after {
            rails.push(RailVm {
                kind,
                x: columns.right(after),
                width: columns.right(index) - columns.right(after) - GAP,
                title: moment.fill(key, args![index]),
            });
        }
    };
    // The dots of a leader say how far it is.
    if !node.up || node.role != StateType::Leader {
        let actual = moment.holds_committed_to(node);
        add(Unknown, node.log.committed, actual, "picture.rail.unknown");
    }
    add(Committed, 0, node.log.committed, "picture.rail.committed");
    add(Applied, 0, node.log.machine, "picture.rail.applied");
    rails
}
