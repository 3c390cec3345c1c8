//! What an entry says: its label in a cell, and its description in words.

use super::cell_size::MIN_VALUE_COLUMN;
use super::geometry::{CELL_GAP, Geometry};
use crate::context::DiagramContext;
use crate::labels;
use crate::plan::MAX_SEARCHED;
use crate::style::proportional_width;
use cluster::view::{EntryView, NodeView};
use i18n::{Locale, args, keys};
use raft_core::{ConfChangeSingle, ConfChangeType, ConfChangeV2, Index, NodeId};
use story::narration::change_text;

/// The label of a no-op entry in a cell that is wide enough for it.
pub const NO_OP: &str = "no-op";
/// From this height on, the label of a membership change has two lines.
const MIN_TWO_LINE_HEIGHT: i32 = 27;
/// The width that the term and the padding take in the cell of a membership change.
const CHANGE_PADDING: i32 = 21;
/// The font size of a cell's name. `pictures.css` has the same number.
const NAME_FONT: i32 = 12;

/// Says what a membership change does, such as `learner n4` or `joint +n5 −n2`.
pub fn change_label(locale: Locale, change: &ConfChangeV2) -> String {
    use ConfChangeType::{ConfChangeAddLearnerNode, ConfChangeRemoveNode, ConfChangeUpdateNode};
    let node = |single: &ConfChangeSingle| labels::node(single.node_id);
    let words = |key, nodes: String| locale.format(key, args![nodes]);
    let all = |text: &dyn Fn(&ConfChangeSingle) -> String| {
        Vec::from_iter(change.changes.iter().map(text)).join(" ")
    };
    match &change.changes[..] {
        _ if change.leave_joint() => locale.get(keys::PICTURE_CHANGE_LEAVE).into_owned(),
        // etcd makes these changes joint too if there are several, but they add no voter.
        changes @ [_, ..]
            if changes.iter().all(|it| it.change_type == ConfChangeAddLearnerNode) =>
        {
            words(keys::PICTURE_CHANGE_LEARNER, all(&node))
        }
        [single] if change.enter_joint().is_none() => match single.change_type {
            ConfChangeRemoveNode => words(keys::PICTURE_CHANGE_REMOVE, node(single)),
            ConfChangeUpdateNode => words(keys::PICTURE_CHANGE_UPDATE, node(single)),
            _ => words(keys::PICTURE_CHANGE_VOTER, node(single)),
        },
        _ => {
            let part = |single: &ConfChangeSingle| match single.change_type {
                ConfChangeRemoveNode => format!("−{}", node(single)),
                ConfChangeAddLearnerNode => words(keys::PICTURE_CHANGE_LEARNER, node(single)),
                ConfChangeUpdateNode => words(keys::PICTURE_CHANGE_UPDATE, node(single)),
                _ => format!("+{}", node(single)),
            };
            words(keys::PICTURE_CHANGE_JOINT, all(&part))
        }
    }
}

/// Returns the label of a membership change as its cell shows it, and the column that this needs.
fn change_cell(label: &str, geometry: &Geometry) -> (String, i32) {
    let breaks = usize::from(geometry.cell_height >= MIN_TWO_LINE_HEIGHT);
    let text = label.replacen(' ', "\n", breaks);
    let width = text.lines().map(|line| proportional_width(line, NAME_FONT)).max().unwrap_or(0);
    (text, width + CHANGE_PADDING + CELL_GAP)
}

/// The index of an entry, and the width of the column that shows its whole label.
pub(super) type WideColumn = (Index, i32);

/// Returns the columns that the commands and the membership changes need which any card names, and
/// those that the run's other membership changes need.
pub(super) fn planned_wide_columns(
    context: &DiagramContext,
    geometry: &Geometry,
) -> (Vec<WideColumn>, Vec<WideColumn>) {
    let (plan, subject) = (&context.run_plan, &context.lesson_plan.subject);
    let pending = plan.pending.as_ref().filter(|_| !context.in_lesson);
    let mut named = Vec::from_iter(subject.entries.iter().map(|it| (*it, MIN_VALUE_COLUMN)));
    let mut changes = Vec::new();
    for (index, commands) in &plan.commands {
        for command in commands {
            if subject.commands.contains(command) || pending == Some(command) {
                let width = geometry.column_width_for(command.chars().count());
                named.push((*index, width.max(MIN_VALUE_COLUMN)));
            }
        }
    }
    for (index, at_index) in &plan.changes {
        let widths = at_index.iter().map(|it| (*index, change_width(context, geometry, it)));
        if subject.entries.contains(index) { &mut named } else { &mut changes }.extend(widths);
    }
    (named, changes)
}

/// Returns the columns of the membership changes that the user has added to the run.
pub(super) fn present_changes(context: &DiagramContext, geometry: &Geometry) -> Vec<WideColumn> {
    let longest = context.nodes.iter().max_by_key(|node| (node.log.last_term, node.log.last));
    let Some(node) = longest else {
        return Vec::new();
    };
    let column = |entry: &EntryView| {
        Some((entry.index, change_width(context, geometry, &change(context, node.id, entry)?)))
    };
    last_entries(context, node).iter().filter_map(column).collect()
}

/// Returns the index at which each log last has each of the subject's commands.
pub(super) fn indexes_of_commands(context: &DiagramContext) -> Vec<Index> {
    let (commands, mut indexes) = (&context.subject.commands, Vec::new());
    for node in context.nodes.iter().filter(|_| !commands.is_empty()) {
        let entries = last_entries(context, node);
        let latest = |command: &String| entries.iter().rfind(|entry| *entry.text == **command);
        indexes.extend(commands.iter().filter_map(latest).map(|entry| entry.index));
    }
    indexes
}

fn last_entries(context: &DiagramContext, node: &NodeView) -> Vec<EntryView> {
    let first = node.log.last.saturating_sub(MAX_SEARCHED - 1).max(node.log.first);
    context.entries.in_range(node.id, first..=node.log.last)
}

fn change_width(context: &DiagramContext, geometry: &Geometry, change: &ConfChangeV2) -> i32 {
    change_cell(&change_label(context.locale, change), geometry).1
}

/// Returns the membership change in a node's entry, if it has one whose data is known.
fn change(context: &DiagramContext, node: NodeId, entry: &EntryView) -> Option<ConfChangeV2> {
    // The entry might have been replaced by another at the same index.
    if !entry.conf_change || context.term_at(node, entry.index) != Some(entry.term) {
        return None;
    }
    context.entries.conf_change(node, entry.index)
}

/// Returns the label of a membership change, or its first word, if that fits a column of this
/// width. A part of a word would mislead, so it is never cut off like a value.
pub(super) fn fitting_change(
    context: &DiagramContext,
    node: NodeId,
    entry: &EntryView,
    geometry: &Geometry,
    width: i32,
) -> Option<String> {
    let label = change_label(context.locale, &change(context, node, entry)?);
    let cells = [&label, label.split(' ').next()?].map(|text| change_cell(text, geometry));
    cells.into_iter().find(|(_, needed)| *needed <= width).map(|(text, _)| text)
}

/// Describes the membership change in a node's entry in words, for tooltips and screen readers.
pub(super) fn change_description(
    context: &DiagramContext,
    node: NodeId,
    entry: &EntryView,
) -> String {
    let text = change(context, node, entry).map_or_else(
        || entry.text.to_string(),
        |it| {
            format!("{} ({})", change_label(context.locale, &it), change_text(context.locale, &it))
        },
    );
    let description = context.fill(keys::PICTURE_CELL_CONF, args![text]);
    description.trim_end().to_owned()
}
