//! Describes the logs as text, for screen readers.
use super::{LaneVm, TableVm, progress};
use crate::i18n::{Key, Locale, args, keys};
use crate::view_model::diagram_context::DiagramContext;
use crate::view_model::labels;
use cluster::view::{Durability, EntryView, LogView, NodeView};
use raft_core::Index;
use std::rc::Rc;

/// Returns the locale key that describes an entry's durability.
pub(super) fn durability_key(durability: Durability) -> Key {
    match durability {
        Durability::Unstable => keys::PICTURE_CELL_UNSTABLE,
        Durability::Written => keys::PICTURE_CELL_WRITTEN,
        Durability::Stored => keys::PICTURE_CELL_STORED,
    }
}

/// Summarizes a node and its log in a few sentences.
pub(super) fn summary(context: &DiagramContext, node: &NodeView) -> String {
    let role = labels::role(context.locale, node);
    let log = describe_range(context, &node.log);
    let (committed, applied) = (node.log.committed, node.log.machine);
    let (term, node) = (node.term, node.id);
    let args = args![node, role, term, log, committed, applied];
    context.fill(keys::PICTURE_LANE_SENTENCE, args)
}

/// Describes the first and last index of a log, counting a snapshot as part of it, or says that the
/// log is empty.
fn describe_range(context: &DiagramContext, log: &LogView) -> String {
    if log.last < log.first && log.snapshot.0 == 0 {
        return context.text(keys::PICTURE_LANE_EMPTY);
    }
    let first = if log.snapshot.0 > 0 { 1 } else { log.first };
    context.fill(keys::PICTURE_LANE_EXTENT, args![first, last = log.last])
}

/// Returns a node's row in the table: name, role, term and vote, entries, commit and applied
/// indexes, and each leader's `Progress` for it.
pub(super) fn table_row(
    context: &DiagramContext,
    node: &NodeView,
    entries: &[EntryView],
) -> Vec<String> {
    let vote = match node.vote {
        0 => context.fill(keys::PICTURE_HEAD_NO_VOTE, args![term = node.term]),
        vote => context.fill(keys::PICTURE_HEAD_VOTE, args![term = node.term, vote]),
    };
    let progress_texts = context.leaders().into_iter().filter_map(|leader| {
        let progress =
            DiagramContext::progress_of(leader, node.id).filter(|_| leader.id != node.id)?;
        Some(progress::progress_text(context, leader, progress))
    });
    vec![
        format!("n{}", node.id),
        labels::role(context.locale, node),
        vote,
        describe_entries(context, node, entries),
        context.fill(
            keys::PICTURE_LANE_PREFIXES,
            args![committed = node.log.committed, applied = node.log.machine],
        ),
        progress_texts.collect::<Vec<_>>().join(" "),
    ]
}

/// Lists a node's snapshot, its visible `entries` and the folded ranges between them.
fn describe_entries(context: &DiagramContext, node: &NodeView, entries: &[EntryView]) -> String {
    let mut parts = Vec::new();
    if node.log.snapshot.0 > 0 {
        let (index, term) = node.log.snapshot;
        parts.push(context.fill(keys::PICTURE_LOGS_SNAPSHOT, args![index, term]));
    }
    let mut expected: Index = node.log.first;
    for entry in entries {
        if entry.index > expected {
            parts.push(context.fill(
                keys::PICTURE_LOGS_FOLD_TITLE,
                args![first = expected, last = entry.index - 1],
            ));
        }
        let value = inspector::fields::entry_label(entry);
        let state = context.text(durability_key(entry.durability));
        parts.push(context.fill(
            keys::PICTURE_LANE_ENTRY,
            args![index = entry.index, term = entry.term, value, state],
        ));
        expected = entry.index + 1;
    }
    parts.join("; ")
}

/// Builds the table that presents all logs to a screen reader.
pub(super) fn table(locale: Locale, lanes: &[Rc<LaneVm>]) -> TableVm {
    const COLUMNS: [Key; 6] = [
        keys::PICTURE_LOGS_COLUMNS_NODE,
        keys::PICTURE_LOGS_COLUMNS_ROLE,
        keys::PICTURE_LOGS_COLUMNS_TERM,
        keys::PICTURE_LOGS_COLUMNS_ENTRIES,
        keys::PICTURE_LOGS_COLUMNS_PREFIXES,
        keys::PICTURE_LOGS_COLUMNS_BELIEFS,
    ];
    TableVm {
        caption: locale.get(keys::PICTURE_LOGS_CAPTION).into_owned(),
        columns: COLUMNS.map(|key| locale.get(key).into_owned()).to_vec(),
        rows: lanes.iter().map(|lane| lane.table_row.clone()).collect(),
    }
}
