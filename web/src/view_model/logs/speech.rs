//! The content of a lane as text, for screen readers.
use super::{LaneVm, TableVm, beliefs, lane};
use crate::i18n::{Locale, args};
use crate::view_model::moment::Moment;
use crate::view_model::words;
use cluster::view::{CellView, Durability, LogView, NodeView};
use raft_core::Index;
use std::rc::Rc;

pub(super) fn durability_key(durability: Durability) -> &'static str {
    match durability {
        Durability::Unstable => "picture.cell.unstable",
        Durability::Written => "picture.cell.written",
        Durability::Stored => "picture.cell.stored",
    }
}

/// A node in a sentence or two.
pub(super) fn sentence(moment: &Moment, node: &NodeView) -> String {
    let role = words::role(moment.locale, node);
    let log = extent(moment, &node.log);
    let (committed, applied) = (node.log.committed, node.log.machine);
    let (term, node) = (node.term, node.id);
    let args = args![node, role, term, log, committed, applied];
    moment.fill("picture.lane.sentence", args)
}

fn extent(moment: &Moment, log: &LogView) -> String {
    if log.last < log.first && log.snapshot.0 == 0 {
        return moment.text("picture.lane.empty");
    }
    let first = if log.snapshot.0 > 0 { 1 } else { log.first };
    moment.fill("picture.lane.extent", args![first, last = log.last])
}

/// The node's row in the table: node, role, term and vote, entries, prefixes, Progress.
pub(super) fn facts(moment: &Moment, node: &NodeView, cells: &[CellView]) -> Vec<String> {
    let vote = match node.vote {
        0 => moment.fill("picture.head.no_vote", args![term = node.term]),
        vote => moment.fill("picture.head.vote", args![term = node.term, vote]),
    };
    let beliefs = moment.leaders().into_iter().filter_map(|leader| {
        let progress = Moment::belief(leader, node.id).filter(|_| leader.id != node.id)?;
        Some(beliefs::progress_text(moment, leader, progress))
    });
    vec![
        format!("n{}", node.id),
        words::role(moment.locale, node),
        vote,
        entries(moment, node, cells),
        moment.fill(
            "picture.lane.prefixes",
            args![committed = node.log.committed, applied = node.log.machine],
        ),
        beliefs.collect::<Vec<_>>().join(" "),
    ]
}

fn entries(moment: &Moment, node: &NodeView, cells: &[CellView]) -> String {
    let mut parts = Vec::new();
    if node.log.snapshot.0 > 0 {
        let (index, term) = node.log.snapshot;
        parts.push(moment.fill("picture.logs.snapshot", args![index, term]));
    }
    let mut expected: Index = node.log.first;
    for cell in cells {
        if cell.index > expected {
            parts.push(moment.fill(
                "picture.logs.fold_title",
                args![first = expected, last = cell.index - 1],
            ));
        }
        let value = lane::value_of(cell);
        let state = moment.text(durability_key(cell.durability));
        parts.push(moment.fill(
            "picture.lane.entry",
            args![index = cell.index, term = cell.term, value, state],
        ));
        expected = cell.index + 1;
    }
    parts.join("; ")
}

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
        rows: lanes.iter().map(|lane| lane.facts.clone()).collect(),
    }
}
