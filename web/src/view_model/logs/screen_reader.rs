//! Describes the logs as text, for screen readers.
use super::{LaneVm, TableVm, lane, progress};
use crate::i18n::{Locale, args};
use crate::view_model::diagram_context::DiagramContext;
use crate::view_model::labels;
use cluster::view::{CellView, Durability, LogView, NodeView};
use raft_core::Index;
use std::rc::Rc;

/// Returns the locale key that describes an entry's durability.
pub(super) fn durability_key(durability: Durability) -> &'static str {
    match durability {
        Durability::Unstable => "picture.cell.unstable",
        Durability::Written => "picture.cell.written",
        Durability::Stored => "picture.cell.stored",
    }
}

/// Summarizes a node and its log in a few sentences.
pub(super) fn summary(context: &DiagramContext, node: &NodeView) -> String {
    let role = labels::role(context.locale, node);
    let log = describe_range(context, &node.log);
    let (committed, applied) = (node.log.committed, node.log.machine);
    let (term, node) = (node.term, node.id);
    let args = args![node, role, term, log, committed, applied];
    context.fill("picture.lane.sentence", args)
}

fn describe_range(context: &DiagramContext, log: &LogView) -> String {
    if log.last < log.first && log.snapshot.0 == 0 {
        return context.text("picture.lane.empty");
    }
    let first = if log.snapshot.0 > 0 { 1 } else { log.first };
    context.fill("picture.lane.extent", args![first, last = log.last])
}

/// Returns a node's row in the table: name, role, term and vote, entries, commit and applied
/// indexes, and each leader's `Progress` for it.
pub(super) fn table_row(
    context: &DiagramContext,
    node: &NodeView,
    cells: &[CellView],
) -> Vec<String> {
    let vote = match node.vote {
        0 => context.fill("picture.head.no_vote", args![term = node.term]),
        vote => context.fill("picture.head.vote", args![term = node.term, vote]),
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
        describe_entries(context, node, cells),
        context.fill(
            "picture.lane.prefixes",
            args![committed = node.log.committed, applied = node.log.machine],
        ),
        progress_texts.collect::<Vec<_>>().join(" "),
    ]
}

/// Lists a node's snapshot, its visible `cells` and the folded ranges between them.
fn describe_entries(context: &DiagramContext, node: &NodeView, cells: &[CellView]) -> String {
    let mut parts = Vec::new();
    if node.log.snapshot.0 > 0 {
        let (index, term) = node.log.snapshot;
        parts.push(context.fill("picture.logs.snapshot", args![index, term]));
    }
    let mut expected: Index = node.log.first;
    for cell in cells {
        if cell.index > expected {
            parts.push(context.fill(
                "picture.logs.fold_title",
                args![first = expected, last = cell.index - 1],
            ));
        }
        let value = lane::display_value(cell);
        let state = context.text(durability_key(cell.durability));
        parts.push(context.fill(
            "picture.lane.entry",
            args![index = cell.index, term = cell.term, value, state],
        ));
        expected = cell.index + 1;
    }
    parts.join("; ")
}

/// Builds the table that presents all logs to a screen reader.
pub(super) fn table(locale: Locale, lanes: &[Rc<LaneVm>]) -> TableVm {
    const COLUMNS: [&str; 6] = [
        "picture.logs.columns.node",
        "picture.logs.columns.role",
        "picture.logs.columns.term",
        "picture.logs.columns.entries",
        "picture.logs.columns.prefixes",
        "picture.logs.columns.beliefs",
    ];
    TableVm {
        caption: locale.text("picture.logs.caption").into_owned(),
        columns: COLUMNS.map(|key| locale.text(key).into_owned()).to_vec(),
        rows: lanes.iter().map(|lane| lane.table_row.clone()).collect(),
    }
}
