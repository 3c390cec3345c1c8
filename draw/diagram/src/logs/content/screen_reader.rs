//! The picture as text, for screen readers: the nodes, their logs index by index, and the messages.
//! It uses the longest version of every text, and includes texts that do not fit in the picture.
mod notes;

use super::lane::Lane;
use super::picture::Picture;
use crate::content::entries::{self, snapshot_index, term_runs};
use crate::content::head;
use crate::content::labels;
use crate::content::message_fields::fields;
use crate::content::message_label::{effect, effect_text};
use crate::content::message_look::state_key;
use crate::content::side::Panel;
use crate::context::Context;
use crate::context::traffic::MessageState;
use crate::context::traffic::Transit;
use crate::demand::index_set::Span;
use cluster::view::{Durability, EntryView, MessageView, NodeView};
use i18n::{Key, args, keys};
use raft_core::NodeId;
use sorting::SortWithKey;
use std::rc::Rc;

/// The most messages that are listed. The Network tab has more.
const MAX_MESSAGES: usize = 20;
/// The most terms that are listed for a folded range.
const MAX_TERMS: usize = 8;

#[derive(Clone, Debug, PartialEq)]
pub struct DiagramTextVm {
    /// A row for each node.
    pub nodes: Rc<TableVm>,
    /// A row for each index, and a column for each node.
    pub entries: Rc<TableVm>,
    /// Describes the counts, the timers and the history. Evidence that is drawn in a lane is in
    /// `nodes`.
    pub evidence: Vec<String>,
    /// Says how many messages are in flight.
    pub messages_title: String,
    pub messages: Vec<String>,
}

/// A table whose first column contains the row headers.
#[derive(Clone, Debug, PartialEq)]
pub struct TableVm {
    pub caption: String,
    pub columns: Vec<String>,
    pub rows: Vec<Vec<String>>,
}

/// Returns each lane with its node.
fn lanes<'a>(picture: &'a Picture) -> impl Iterator<Item = (&'a Lane, &'a NodeView)> + Clone {
    let members = picture.lanes.iter().flat_map(Lane::members);
    members.filter_map(|lane| Some((lane, picture.context.run.node(lane.node)?)))
}

/// Summarizes a node, its faults, its log and its values in a few sentences.
pub(crate) fn summary(picture: &Picture, lane: &Lane) -> String {
    let context = picture.context;
    let (first, last) = (if lane.snapshot.is_some() { 1 } else { lane.log.0 }, lane.log.1);
    let args = args![node = lane.node, role = lane.head.role.text, term = lane.head.current_term];
    let mut sentences = vec![context.fill(keys::PICTURE_LANE_SENTENCE, args)];
    sentences
        .extend(context.run.node(lane.node).into_iter().flat_map(|it| notes::faults(context, it)));
    let key = if last < first { keys::PICTURE_LANE_EMPTY } else { keys::PICTURE_LANE_EXTENT };
    sentences.push(context.fill(key, args![first, last]));
    let values = &lane.values;
    if values.words[2].is_some() {
        sentences
            .push(context.fill(keys::PICTURE_LANE_COMMITTED, args![index = values.committed_bar]));
    }
    if values.words[3].is_some() {
        sentences.push(context.fill(keys::PICTURE_LANE_APPLIED, args![index = values.applied_bar]));
    }
    if let Some(thin) = &lane.thin
        && thin.opens
    {
        let key = if thin.others.is_empty() { keys::SPOKEN_THIN } else { keys::SPOKEN_THIN_SHARED };
        sentences.push(context.fill(key, args![nodes = thin.name]));
    }
    sentences.join(" ")
}

/// Builds the text. `columns` lists each index that is drawn, and each folded range.
pub(crate) fn text(picture: &Picture, columns: &[Span]) -> DiagramTextVm {
    let context = picture.context;
    let is_waiting =
        |it: &&Transit| matches!(it.state, MessageState::InFlight | MessageState::Held);
    let mut waiting =
        Vec::from_iter(picture.transits.iter().filter(is_waiting).map(|it| it.message));
    waiting.sort_with_key(|message| message.id);
    let count =
        if waiting.len() > MAX_MESSAGES { context.run.messages.len() } else { waiting.len() };
    let messages_title = match count {
        // A card can leave out the messages, which is not the same as there being none.
        0 if !context.run.messages.is_empty() => String::new(),
        0 => context.text(keys::MESSAGES_NONE),
        1..=MAX_MESSAGES => context.fill(keys::SPOKEN_MESSAGES, args![count]),
        _ => context.fill(keys::SPOKEN_MANY_MESSAGES, args![count, shown = MAX_MESSAGES]),
    };
    // During playback the list would change before it could be read.
    waiting.truncate(if context.run.traffic.is_moving { 0 } else { MAX_MESSAGES });
    let in_flight = waiting.into_iter().map(|message| describe_message(context, message));
    let ended = picture.transits.iter().filter_map(|it| describe_end(context, it));
    DiagramTextVm {
        nodes: Rc::new(nodes_table(picture)),
        entries: Rc::new(entries_table(picture, columns)),
        evidence: evidence(picture),
        messages_title,
        messages: in_flight.chain(ended.take(MAX_MESSAGES)).collect(),
    }
}

fn evidence(picture: &Picture) -> Vec<String> {
    let mut sentences = Vec::new();
    for panel in &picture.side {
        sentences.extend(panel.counts().iter().map(|column| column.description.clone()));
        if let Panel::Timers(timers) = panel {
            sentences.extend(timers.description.clone());
        }
    }
    sentences.extend(picture.history.iter().flat_map(|it| it.describe(picture.context)));
    sentences
}

fn nodes_table(picture: &Picture) -> TableVm {
    let context = picture.context;
    let columns = [
        keys::PICTURE_LOGS_COLUMNS_NODE,
        keys::PICTURE_LOGS_COLUMNS_ROLE,
        keys::PICTURE_LOGS_COLUMNS_TERM,
        keys::SPOKEN_MARKERS,
        keys::SPOKEN_LEADERS_VIEW,
        keys::SPOKEN_NOTES,
    ];
    let row = |(lane, node): (&Lane, &NodeView)| {
        let vote =
            if node.vote == 0 { keys::PICTURE_HEAD_NO_VOTE } else { keys::PICTURE_HEAD_VOTE };
        vec![
            lane.head.name.clone(),
            describe_role(context, lane, node),
            context.fill(vote, args![term = node.term, vote = node.vote]),
            describe_values(context, lane, node),
            describe_progress(picture, node.id).unwrap_or_default(),
            notes::notes(picture, lane, node).join(" "),
        ]
    };
    TableVm {
        caption: context.text(keys::SPOKEN_NODES),
        columns: columns.map(|key| context.text(key)).to_vec(),
        rows: lanes(picture).map(row).collect(),
    }
}

/// Describes the strip of a node, or the `Match` on the thin line that it is part of.
fn describe_progress(picture: &Picture, node: NodeId) -> Option<String> {
    let lane = &picture.lanes[picture.row_of(node)?];
    match &lane.thin {
        Some(thin) => thin.matched.clone(),
        None => Some(lane.progress.as_ref()?.description.clone()),
    }
}

/// Names a node's role, with a candidate's votes, its half of a joint configuration and its timer.
fn describe_role(context: &Context, lane: &Lane, node: &NodeView) -> String {
    let mut parts = vec![lane.head.role.text.clone()];
    if node.up && !node.votes.is_empty() && context.disclosure.verdicts {
        parts.push(labels::votes(context.locale, context.look.depth, node));
    }
    parts.extend(head::membership(context, node).into_iter().flatten().next());
    // The text counts in ticks, so that it does not change in every frame as the ring does.
    if lane.head.timer.is_some() {
        let timeout = node.timers.randomized_election_timeout;
        let elapsed = node.timers.election_elapsed.min(timeout);
        parts.push(context.fill(keys::SPOKEN_TIMER, args![elapsed, timeout]));
    }
    parts.join(", ")
}

fn describe_values(context: &Context, lane: &Lane, node: &NodeView) -> String {
    let mut parts = Vec::new();
    let snapshot = snapshot_index(node);
    if snapshot > 0 {
        parts.push(context.fill(keys::PICTURE_LOGS_SNAPSHOT_AT, args![snapshot]));
    }
    for (slot, value) in lane.values.words.iter().enumerate() {
        let longest = lane.values.details.get(slot).and_then(|details| details.first());
        parts.extend(longest.or(value.as_ref().map(|it| &it.text)).cloned());
    }
    let text = parts.join(", ");
    match &lane.values.on_disk {
        Some(on_disk) => format!("{text} {on_disk}"),
        None => text,
    }
}

/// Returns a table with a row for each index that is drawn and a column for each node, so that the
/// logs can be compared. A folded range has one row.
fn entries_table(picture: &Picture, columns: &[Span]) -> TableVm {
    let context = picture.context;
    let longest = picture.lanes.iter().map(|lane| lane.log.1).max().unwrap_or(0);
    let row = |span: &Span| {
        let cells = lanes(picture).map(|(_, node)| describe_entries(context, node, *span));
        std::iter::once(labels::range(*span)).chain(cells).collect()
    };
    let names = lanes(picture).map(|(lane, _)| lane.head.name.clone());
    TableVm {
        caption: context.text(keys::PICTURE_LOGS_CAPTION),
        columns: std::iter::once(context.text(keys::PICTURE_LOGS_INDEX)).chain(names).collect(),
        rows: columns.iter().filter(|(first, _)| *first <= longest).map(row).collect(),
    }
}

/// Describes one entry or a folded range. Durability is mentioned only if the entry is not
/// persisted.
fn describe_entries(context: &Context, node: &NodeView, (first, last): Span) -> String {
    let log = &node.log;
    if first > log.last {
        return context.text(keys::SPOKEN_NO_ENTRY);
    }
    if last < log.first {
        return context.text(keys::SPOKEN_COMPACTED);
    }
    match context.run.entry(node.id, first) {
        Some(entry) if first == last => {
            let key = match entry.durability {
                Durability::Stored => keys::SPOKEN_ENTRY,
                Durability::Written => keys::SPOKEN_ENTRY_WRITTEN,
                Durability::Unstable => keys::SPOKEN_ENTRY_IN_MEMORY,
            };
            describe_entry(context, key, node.id, &entry)
        }
        _ => describe_terms(context, node.id, (first.max(log.first), last.min(log.last))),
    }
}

/// Lists the latest terms in a folded range.
fn describe_terms(context: &Context, node: NodeId, span: Span) -> String {
    let runs = Vec::from_iter(term_runs(context.run.entries, node, span).take(MAX_TERMS));
    let listed_from = runs.last().map_or(span.1 + 1, |((first, _), _)| *first);
    let describe = |(run, term): (Span, u64)| {
        context.fill(keys::PREDICT_ENTRIES_OF_TERM, args![range = labels::range(run), term])
    };
    let listed = Vec::from_iter(runs.into_iter().rev().map(describe)).join(", ");
    if span.0 >= listed_from {
        return listed;
    }
    let unlisted = args![first = span.0, last = listed_from - 1];
    format!("{} {listed}", context.fill(keys::PICTURE_LOGS_FOLD_TITLE, unlisted))
}

/// Fills the text `key` with the index, the term and the value of an entry.
fn describe_entry(context: &Context, key: Key, node: NodeId, entry: &EntryView) -> String {
    let value = entries::describe(context, node, entry);
    context.fill(key, args![index = entry.index, term = entry.term, value])
}

fn describe_message(context: &Context, message: &MessageView) -> String {
    // The first two fields are the type and the route.
    let fields = fields(context.locale, context.look.depth, message).into_iter().skip(2);
    let mut parts = vec![labels::spoken_message_label(context.locale, context.look.depth, message)];
    if message.held {
        parts.push(context.text(keys::MESSAGES_HELD));
    }
    parts.extend(fields.map(|field| format!("{} {}", field.name, field.value)));
    parts.join(", ")
}

/// Describes a message that is drawn as delivered or lost.
fn describe_end(context: &Context, transit: &Transit) -> Option<String> {
    let state = match (transit.state, effect(context, transit)) {
        (MessageState::Held, _) => return None,
        (_, Some(effect)) if transit.is_narrated => {
            effect_text(context.locale, context.look.depth, transit.message, effect)
        }
        (state, _) => context.text(state_key(state)?),
    };
    let label = if transit.is_narrated {
        describe_message(context, transit.message)
    } else {
        labels::spoken_message_label(context.locale, context.look.depth, transit.message)
    };
    Some(format!("{label}, {state}"))
}
