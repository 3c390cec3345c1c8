//! Describes everything in the diagram as text, for screen readers: the nodes, their logs index by
//! index, and the messages in flight.
mod notes;

use super::entry_text::{NO_OP, change_description};
use super::lane::{snapshot_index, term_runs};
use super::messages::state_key;
use super::{DiagramTextVm, Layout, TableVm, head, progress};
use crate::context::DiagramContext;
use crate::history;
use crate::labels;
use crate::message_fields::fields;
use crate::side::Side;
use crate::transit::{MessageState, Transit, transits};
use crate::wording::outcome;
use cluster::view::{Durability, EntryView, LogView, MessageView, NodeView};
use i18n::{Key, args, keys};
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
    let log = [notes::faults(context, node), vec![describe_range(context, &node.log)]].concat();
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

/// Builds the text of the diagram. It has the long form of each label, even if that does not fit.
pub(super) fn text(layout: &Layout) -> DiagramTextVm {
    let context = layout.context;
    let count = context.messages.len();
    let messages_title = match count {
        0 => keys::MESSAGES_NONE,
        1..=MAX_MESSAGES => keys::SPOKEN_MESSAGES,
        _ => keys::SPOKEN_MANY_MESSAGES,
    };
    // During playback the list would change before it could be read.
    let in_flight =
        context.messages.iter().take(MAX_MESSAGES).filter(|_| !context.traffic.is_moving);
    let messages = in_flight.map(|message| describe_message(context, message));
    DiagramTextVm {
        nodes: Rc::new(nodes_table(layout)),
        entries: Rc::new(entries_table(layout)),
        evidence: [Side::describe_evidence(context), history::describe(context)].concat(),
        messages_title: context.fill(messages_title, args![count, shown = MAX_MESSAGES]),
        messages: messages.chain(ended_messages(context)).collect(),
    }
}

fn nodes_table(layout: &Layout) -> TableVm {
    let context = layout.context;
    let columns = [
        keys::PICTURE_LOGS_COLUMNS_NODE,
        keys::PICTURE_LOGS_COLUMNS_ROLE,
        keys::PICTURE_LOGS_COLUMNS_TERM,
        keys::SPOKEN_MARKERS,
        keys::SPOKEN_LEADERS_VIEW,
        keys::SPOKEN_NOTES,
    ];
    let row = |node: &&NodeView| {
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
            notes::notes(layout, node).join(" "),
        ]
    };
    TableVm {
        caption: context.text(keys::SPOKEN_NODES),
        columns: columns.map(|key| context.text(key)).to_vec(),
        rows: layout.rows.nodes.iter().map(row).collect(),
    }
}

/// Names a node's role, with a candidate's votes, its place in a joint configuration and its timer.
fn describe_role(context: &DiagramContext, node: &NodeView) -> String {
    let mut parts = vec![head::role_label(context, node)];
    if node.up && !node.votes.is_empty() && context.shows_verdicts() {
        parts.push(labels::votes(context.locale, node));
    }
    parts.extend(head::joint_half(context, node).map(|[long, _]| context.text(long)));
    parts.extend(election_timer(context, node));
    parts.join(", ")
}

/// Counts in ticks, so that the text does not change in every frame as the ring does.
fn election_timer(context: &DiagramContext, node: &NodeView) -> Option<String> {
    context.election_timer_percent(node)?;
    let timeout = node.timers.randomized_election_timeout;
    let elapsed = node.timers.election_elapsed.min(timeout);
    Some(context.fill(keys::SPOKEN_TIMER, args![elapsed, timeout]))
}

fn markers(context: &DiagramContext, node: &NodeView) -> String {
    let log = &node.log;
    let mut parts = Vec::new();
    let snapshot = snapshot_index(node).max(log.snapshot.0);
    if snapshot > 0 {
        parts.push(context.fill(keys::PICTURE_LOGS_SNAPSHOT_AT, args![snapshot]));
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
        parts.push(format!("committed {}, applied {}", log.committed, log.applied));
    } else {
        parts.push(format!("commitIndex {}, lastApplied {}", log.committed, log.machine));
    }
    parts.join(", ")
}

/// Describes what each leader knows about a follower.
fn leaders_view(context: &DiagramContext, node: &NodeView) -> String {
    let leaders = context.leaders().into_iter().filter(|it| it.id != node.id);
    let texts = leaders.filter_map(|leader| {
        let progress = DiagramContext::progress_of(leader, node.id)?;
        let args = args![leader = leader.id, matched = progress.matched, next = progress.next];
        Some(if context.is_etcd_view() {
            progress::progress_text(context, leader, progress)
        } else {
            context.fill(keys::SPOKEN_PAPER_PROGRESS, args)
        })
    });
    texts.collect::<Vec<_>>().join(" ")
}

/// Returns a table with a row for each index that is drawn and a column for each node, so that the
/// logs can be compared. A collapsed range has one row.
fn entries_table(layout: &Layout) -> TableVm {
    let (context, nodes) = (layout.context, &layout.rows.nodes);
    let last = nodes.iter().map(|node| node.log.last).max().unwrap_or(0);
    let mut rows = Vec::new();
    let mut first = 1;
    let drawn = layout.columns.expanded().flat_map(|span| span.first..=span.last);
    for index in drawn.filter(|index| (1..=last).contains(index)).chain([last + 1]) {
        let ranges = [(first, index - 1), (index, index.min(last))];
        for (first, last) in ranges.into_iter().filter(|(first, last)| first <= last) {
            let cells = nodes.iter().map(|node| describe_entries(context, node, first, last));
            rows.push(Vec::from_iter(std::iter::once(labels::range((first, last))).chain(cells)));
        }
        first = index + 1;
    }
    let names = nodes.iter().map(|node| labels::node(node.id));
    TableVm {
        caption: context.text(keys::PICTURE_LOGS_CAPTION),
        columns: std::iter::once(context.text(keys::PICTURE_LOGS_INDEX)).chain(names).collect(),
        rows,
    }
}

/// Describes one entry or a collapsed range. Durability is mentioned only if the entry is not
/// persisted.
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
        return describe_terms(context, node, first.max(log.first), last.min(log.last));
    };
    let key = match entry.durability {
        Durability::Stored => keys::SPOKEN_ENTRY,
        Durability::Written => keys::SPOKEN_ENTRY_WRITTEN,
        Durability::Unstable => keys::SPOKEN_ENTRY_IN_MEMORY,
    };
    describe_entry(context, key, node.id, entry)
}

/// Lists the terms in a collapsed range, which the diagram shows by their colours.
fn describe_terms(context: &DiagramContext, node: &NodeView, first: Index, last: Index) -> String {
    let mut parts = Vec::new();
    let mut rest = first;
    for (run, term) in term_runs(context, node.id, first, last) {
        let args = args![range = labels::range(run), term];
        parts.push(context.fill(keys::PREDICT_ENTRIES_OF_TERM, args));
        rest = run.1 + 1;
    }
    if rest <= last {
        parts.push(context.fill(keys::PICTURE_LOGS_FOLD_TITLE, args![first = rest, last]));
    }
    parts.join(", ")
}

/// Fills the text `key` with the index, the term and the value of an entry.
fn describe_entry(context: &DiagramContext, key: Key, node: u64, entry: &EntryView) -> String {
    let value = match entry_label(entry) {
        _ if entry.conf_change => change_description(context, node, entry),
        "∅" => NO_OP.to_owned(),
        value => value.to_owned(),
    };
    context.fill(key, args![index = entry.index, term = entry.term, value])
}

fn describe_message(context: &DiagramContext, message: &MessageView) -> String {
    // The first two fields are the type and the route.
    let fields = fields(context.locale, context.depth, message).into_iter().skip(2);
    let mut parts = vec![labels::spoken_message_label(context.locale, context.depth, message)];
    parts.extend(message.held.then(|| context.text(keys::MESSAGES_HELD)));
    parts.extend(fields.map(|field| format!("{} {}", field.name, field.value)));
    parts.join(", ")
}

/// Describes the messages that are drawn as delivered or lost.
fn ended_messages(context: &DiagramContext) -> Vec<String> {
    let describe = |transit: &Transit| {
        let state = state_key(transit.state).filter(|_| transit.state != MessageState::Held)?;
        let label = labels::spoken_message_label(context.locale, context.depth, transit.message);
        let outcome = outcome(context, transit).filter(|_| transit.is_narrated);
        Some(format!("{label}, {}", outcome.unwrap_or_else(|| context.text(state))))
    };
    transits(context).iter().filter_map(describe).take(MAX_MESSAGES).collect()
}
