//! A node's state machine, with as many of its values as fit.

use crate::context::DiagramContext;
use crate::label::{Align, Draft, LabelStyle, LabelVm, Line, shortenings};
use crate::style::text_width;
use crate::{Extent, Layout, Rect};
use cluster::event::LogEvent;
use cluster::observe::escape_control_chars;
use cluster::view::NodeView;
use i18n::{args, keys};
use raft_core::{Index, NodeId};
use std::cmp::Reverse;

pub(super) const MIN_WIDTH: i32 = 44;
/// The space between the outline and the values.
const PADDING: i32 = 4;
/// The most values that are drawn, and the most entries that are searched for the latest keys.
const MAX_VALUES: usize = 4;
/// The most values in the tooltip and for screen readers. The Node tab has all.
const MAX_DESCRIBED: usize = 12;

#[derive(Clone, Debug, PartialEq)]
pub struct MachineVm {
    pub node: NodeId,
    pub area: Rect,
    /// The values, and how many more there are if they do not all fit.
    pub labels: Vec<LabelVm>,
    /// Whether a command was applied in this step.
    pub changed: bool,
    /// Whether the state machine was lost with its process.
    pub is_lost: bool,
    /// The tooltip.
    pub title: String,
}

pub(super) fn heading(context: &DiagramContext) -> Vec<String> {
    [keys::PICTURE_MACHINE, keys::PICTURE_MACHINE_SHORT].map(|key| context.text(key)).to_vec()
}

pub(super) fn machine(layout: &Layout, row: usize, extent: Extent) -> MachineVm {
    let (context, geometry, node) = (layout.context, layout.geometry, layout.rows.nodes[row]);
    let cells = layout.frames[row].cells;
    let area = Rect { x: extent.x, y: cells.top, width: extent.width, height: cells.height };
    let is_command = |event: &LogEvent| matches!(event, LogEvent::Applied { node: id, text, .. } if *id == node.id && !text.to_string().is_empty());
    MachineVm {
        node: node.id,
        area,
        labels: value_labels(latest_values(context, node), node.kv.len(), area, geometry.font),
        changed: context.log_events().any(is_command),
        is_lost: !node.up,
        title: describe(context, node).unwrap_or_default(),
    }
}

/// Returns a node's latest values as a remark in its lane, with fewer of them in each text.
pub(super) fn remark(layout: &Layout, node: &NodeView) -> Option<Draft> {
    let (names, values) = (heading(layout.context), latest_values(layout.context, node));
    let text = |name: &String, count: usize| {
        let mut shown = Vec::from_iter(values[..count].iter().map(|it| shortenings(it).remove(0)));
        shown.sort_unstable();
        shown.extend((count < node.kv.len()).then(|| format!("+{}", node.kv.len() - count)));
        layout.context.fill(keys::WORD_LABELLED, args![name, text = shown.join(" ")])
    };
    let mut texts = Vec::from_iter((1..=values.len()).rev().map(|count| text(&names[0], count)));
    texts.extend(values.first().map(|_| text(&names[1], 1)));
    (!texts.is_empty())
        .then(|| Draft::new(LabelStyle::Caption, texts).at(Align::End, layout.right()))
}

/// Returns up to [`MAX_VALUES`] values as `KEY=VALUE`: those of the subject's keys, and then those
/// that were written last. All replicas with one state read the same log, so they agree.
fn latest_values(context: &DiagramContext, node: &NodeView) -> Vec<String> {
    let replicas = context.nodes.iter().filter(|other| other.kv == node.kv);
    let source = replicas.max_by_key(|it| (it.log.machine, Reverse(it.log.first))).unwrap_or(node);
    let applied = source.log.machine;
    let first = applied.saturating_sub(MAX_VALUES as Index - 1).max(source.log.first);
    let entries = (node.kv.len() > 1).then(|| context.entries.in_range(source.id, first..=applied));
    let named = context.subject.commands.iter().map(String::as_str);
    let commands = named.chain(entries.iter().flatten().rev().map(|entry| &*entry.text));
    let written = commands.filter_map(|command| {
        let (key, _) = command.split_once('=')?;
        node.kv.binary_search_by(|(other, _)| (**other).cmp(key)).ok()
    });
    let mut chosen = Vec::new();
    for at in written.chain(0..node.kv.len().min(MAX_VALUES)) {
        if !chosen.contains(&at) {
            chosen.push(at);
        }
    }
    chosen.into_iter().take(MAX_VALUES).map(|at| pair(node, at)).collect()
}

fn pair(node: &NodeView, at: usize) -> String {
    let (key, value) = node.kv[at].clone();
    format!("{}={}", escape_control_chars(key), escape_control_chars(value))
}

/// Arranges the first of `values` in a grid, in the order of their keys. `count` is the number of
/// all values.
fn value_labels(mut values: Vec<String>, count: usize, area: Rect, font: i32) -> Vec<LabelVm> {
    let (width, line_height) = (area.width - 2 * PADDING, font + 1);
    let rows = ((area.height - PADDING) / line_height).clamp(1, 2) as usize;
    let are_short = values.iter().all(|value| text_width(value, font) + PADDING <= width / 2);
    let columns = if count > rows && are_short { 2 } else { 1 };
    let places = rows * columns;
    let has_counter = count > places && places > 1;
    values.truncate(places - usize::from(has_counter));
    values.sort_unstable();
    let hidden = count - values.len();
    values.extend(has_counter.then(|| format!("+{hidden}")));
    let used_rows = values.len().div_ceil(columns) as i32;
    let label = |(at, value): (usize, &String)| {
        let (row, column, width) =
            ((at / columns) as i32, (at % columns) as i32, width / columns as i32);
        let left = area.x + PADDING + column * width;
        let y = area.y + (area.height + (2 * row + 1 - used_rows) * line_height) / 2;
        let draft = Draft { padding: 0, ..Draft::new(LabelStyle::Applied, shortenings(value)) };
        Line { left, right: left + width, y, font, gap: 0 }
            .pack(&[draft.at(Align::Centre, left + width / 2)])
    };
    values.iter().enumerate().flat_map(label).collect()
}

/// Describes a node's state machine, if the run has one that is known.
pub(super) fn describe(context: &DiagramContext, node: &NodeView) -> Option<String> {
    let count = node.kv.len();
    let key = match count {
        _ if !context.run_size.has_state_machines || context.is_trace && count == 0 => return None,
        _ if !node.up => keys::SPOKEN_MACHINE_LOST,
        0 => keys::SPOKEN_MACHINE_EMPTY,
        1..=MAX_DESCRIBED => keys::SPOKEN_MACHINE,
        _ => keys::SPOKEN_MACHINE_MANY,
    };
    let values = Vec::from_iter((0..count.min(MAX_DESCRIBED)).map(|at| pair(node, at)));
    Some(context.fill(key, args![count, values = values.join(&context.text(keys::WORD_LIST))]))
}
