//! Describes everything in the diagram as text, for screen readers: the nodes, their logs index by
//! index, and the messages in flight.
use super::{DiagramTextVm, LaneVm, Layout, TableVm, dots, head, progress};
use crate::i18n::{Key, args, keys};
use crate::view_model::diagram_context::DiagramContext;
use crate::view_model::message::fields::fields;
use crate::view_model::{labels, message};
use cluster::view::{Durability, LogView, MessageView, NodeView};
use inspector::fields::entry_label;
use raft_core::Index;
use std::rc::Rc;

/// Maximum number of messages that are listed. The Message tab has more.
const MAX_MESSAGES: usize = 20;

/// Returns the locale key that describes an entry's durability.
pub(super) fn durability_key(durability: Durability) -> Key {
    match durability {
        Durability::Unstable => keys::PICTURE_CELL_UNSTABLE,
        Durability::Written => keys::PICTURE_CELL_WRITTEN,
        Durability::Stored => keys::PICTURE_CELL_STORED,
    }
}

/// Summarizes a node, its faults and its log in a few sentences.
pub(super) fn summary(context: &DiagramContext, node: &NodeView) -> String {
    let role = head::role_label(context, node);
    let log = [
        faults(context, node),
        vec![describe_range(context, &node.log)],
    ]
    .concat();
    let (committed, applied) = (node.log.committed, node.log.machine);
    let (term, node) = (node.term, node.id);
    let args = args![node, role, term, log = log.join(" "), committed, applied];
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

/// Returns a sentence for each fault of a node's links and its machine.
fn faults(context: &DiagramContext, node: &NodeView) -> Vec<String> {
    let links = [
        ((true, true), keys::SPOKEN_CUT_OFF),
        ((true, false), keys::SPOKEN_CANNOT_SEND),
        ((false, true), keys::SPOKEN_CANNOT_RECEIVE),
    ];
    let is_cut = |from, to| context.cuts.contains(&(from, to));
    let links = links.into_iter().filter_map(|(cut, key)| {
        let others = context.nodes.iter().map(|other| other.id);
        let ids =
            Vec::from_iter(others.filter(|id| (is_cut(node.id, *id), is_cut(*id, node.id)) == cut));
        (!ids.is_empty())
            .then(|| context.fill(key, args![nodes = labels::nodes(context.locale, &ids)]))
    });
    let machine = [
        (node.paused, keys::SPOKEN_PAUSED),
        (node.host.disk_stalled, keys::SPOKEN_STALLED),
    ];
    let machine = machine
        .into_iter()
        .filter(|(applies, _)| node.up && *applies);
    (links.chain(machine.map(|(_, key)| context.text(key)))).collect()
}

/// Builds the text of the diagram whose lanes are `lanes`.
pub(super) fn text(layout: &Layout, lanes: &[Rc<LaneVm>]) -> DiagramTextVm {
    let context = layout.context;
    let count = context.messages.len();
    let messages_title = match count {
        0 => keys::MESSAGES_NONE,
        1..=MAX_MESSAGES => keys::SPOKEN_MESSAGES,
        _ => keys::SPOKEN_MANY_MESSAGES,
    };
    let messages = context.messages.iter().take(MAX_MESSAGES);
    DiagramTextVm {
        nodes: nodes_table(layout, lanes),
        entries: entries_table(layout),
        messages_title: context.fill(messages_title, args![count, shown = MAX_MESSAGES]),
        messages: messages.map(|it| describe_message(context, it)).collect(),
    }
}

fn nodes_table(layout: &Layout, lanes: &[Rc<LaneVm>]) -> TableVm {
    let context = layout.context;
    let columns = [
        keys::PICTURE_LOGS_COLUMNS_NODE,
        keys::PICTURE_LOGS_COLUMNS_ROLE,
        keys::PICTURE_LOGS_COLUMNS_TERM,
        keys::SPOKEN_MARKERS,
        keys::SPOKEN_LEADERS_VIEW,
        keys::SPOKEN_NOTES,
    ];
    let row = |(node, lane): (&&NodeView, &Rc<LaneVm>)| {
        let vote = match node.vote {
            0 => keys::PICTURE_HEAD_NO_VOTE,
            _ => keys::PICTURE_HEAD_VOTE,
        };
        vec![
            labels::node(node.id),
            describe_role(context, node),
            context.fill(vote, args![term = node.term, vote = node.vote]),
            markers(context, node),
            leaders_view(context, node),
            notes(context, node, lane).join(" "),
        ]
    };
    TableVm {
        caption: context.text(keys::SPOKEN_NODES),
        columns: columns.map(|key| context.text(key)).to_vec(),
        rows: layout.rows.nodes.iter().zip(lanes).map(row).collect(),
    }
}

/// Names a node's role, with a candidate's votes and its place in a joint configuration.
fn describe_role(context: &DiagramContext, node: &NodeView) -> String {
    let mut parts = vec![head::role_label(context, node)];
    if node.up && !node.votes.is_empty() {
        parts.push(labels::votes(context.locale, node));
    }
    parts.extend(head::joint_half(context, node).map(|[long, _]| context.text(long)));
    parts.join(", ")
}

fn markers(context: &DiagramContext, node: &NodeView) -> String {
    let log = &node.log;
    let mut parts = Vec::new();
    if log.snapshot.0 > 0 {
        parts.push(context.fill(
            keys::PICTURE_LOGS_SNAPSHOT_AT,
            args![snapshot = log.snapshot.0],
        ));
    }
    if context.is_etcd_view() {
        let storage = context.storage(node);
        let range = |first, last| {
            if first <= last {
                labels::range((first, last))
            } else {
                context.text(keys::PREDICT_NONE)
            }
        };
        parts.push(format!("Storage {}", range(storage.first, storage.last)));
        parts.push(format!("unstable {}", range(log.unstable_offset, log.last)));
        parts.push(format!(
            "committed {}, applied {}",
            log.committed, log.applied
        ));
    } else {
        parts.push(format!(
            "commitIndex {}, lastApplied {}",
            log.committed, log.machine
        ));
    }
    parts.join(", ")
}

/// Describes what each leader knows about a follower.
fn leaders_view(context: &DiagramContext, node: &NodeView) -> String {
    let leaders = context.leaders().into_iter().filter(|it| it.id != node.id);
    let texts = leaders.filter_map(|leader| {
        let progress = DiagramContext::progress_of(leader, node.id)?;
        let args = args![
            leader = leader.id,
            matched = progress.matched,
            next = progress.next
        ];
        Some(if context.is_etcd_view() {
            progress::progress_text(context, leader, progress)
        } else {
            context.fill(keys::SPOKEN_PAPER_PROGRESS, args)
        })
    });
    texts.collect::<Vec<_>>().join(" ")
}

/// Returns a node's faults, its acknowledgement dots, and the other notes in its lane.
fn notes(context: &DiagramContext, node: &NodeView, lane: &LaneVm) -> Vec<String> {
    let mut notes = faults(context, node);
    notes.extend(lane.dots.iter().map(|dots| dots.title.clone()));
    let joint = dots::joint_texts(context, node).and_then(|texts| texts.into_iter().next());
    let drawn = lane
        .notes
        .iter()
        .filter(|note| Some(*note) != joint.as_ref());
    notes.extend(joint.iter().chain(drawn).map(|note| format!("{note}.")));
    let index = context.last_unknowingly_committed_index(node);
    if index > 0 {
        notes.push(context.fill(keys::SPOKEN_COMMITTED_ELSEWHERE, args![index]));
    }
    notes
}

/// Returns a table with a row for each index that is drawn and a column for each node, so that the
/// logs can be compared. A collapsed range has one row.
fn entries_table(layout: &Layout) -> TableVm {
    let (context, nodes) = (layout.context, &layout.rows.nodes);
    let last = nodes.iter().map(|node| node.log.last).max().unwrap_or(0);
    let mut rows = Vec::new();
    let mut first = 1;
    let drawn = layout
        .columns
        .expanded()
        .flat_map(|span| span.first..=span.last);
    for index in drawn
        .filter(|index| (1..=last).contains(index))
        .chain([last + 1])
    {
        let ranges = [(first, index - 1), (index, index.min(last))];
        for (first, last) in ranges.into_iter().filter(|(first, last)| first <= last) {
            let cells = nodes
                .iter()
                .map(|node| describe_entries(context, node, first, last));
            rows.push(Vec::from_iter(
                std::iter::once(labels::range((first, last))).chain(cells),
            ));
        }
        first = index + 1;
    }
    let names = nodes.iter().map(|node| labels::node(node.id));
    TableVm {
        caption: context.text(keys::PICTURE_LOGS_CAPTION),
        columns: std::iter::once(context.text(keys::PICTURE_LOGS_INDEX))
            .chain(names)
            .collect(),
        rows,
    }
}

/// Describes one entry, or says which part of a collapsed range a node has. Durability is mentioned
/// only if the entry is not persisted.
fn describe_entries(
    context: &DiagramContext,
    node: &NodeView,
    first: Index,
    last: Index,
) -> String {
    let log = &node.log;
    if first > log.last {
        return context.text(keys::SPOKEN_NO_ENTRY);
    }
    if last < log.first {
        return context.text(keys::SPOKEN_COMPACTED);
    }
    let entries = (first == last).then(|| context.entries.in_range(node.id, first..=last));
    let Some(entry) = entries.as_ref().and_then(|entries| entries.first()) else {
        let args = args![first = first.max(log.first), last = last.min(log.last)];
        return context.fill(keys::PICTURE_LOGS_FOLD_TITLE, args);
    };
    let key = match entry.durability {
        Durability::Stored => keys::SPOKEN_ENTRY,
        Durability::Written => keys::SPOKEN_ENTRY_WRITTEN,
        Durability::Unstable => keys::SPOKEN_ENTRY_IN_MEMORY,
    };
    let value = match entry_label(entry) {
        "∅" => super::lane::NO_OP,
        value => value,
    };
    context.fill(key, args![term = entry.term, value])
}

fn describe_message(context: &DiagramContext, message: &MessageView) -> String {
    // The first two fields are the type and the route.
    let fields = fields(context.locale, context.depth, message)
        .into_iter()
        .skip(2);
    let mut parts = vec![message::spoken_label(
        context.locale,
        context.depth,
        message,
    )];
    parts.extend(message.held.then(|| context.text(keys::MESSAGES_HELD)));
    parts.extend(fields.map(|field| format!("{} {}", field.name, field.value)));
    parts.join(", ")
}
