//! The texts of an entry: the text in its cell, and its description.
use super::labels;
use crate::context::Context;
use crate::context::entry_source::EntrySource;
use crate::demand::index_set::Span;
use crate::request::layers::Layer;
use causes::first_where;
use causes::why::{Variable, Watch};
use cluster::view::{Durability, EntryView, NodeView};
use i18n::{Locale, args, keys};
use narration::events::change_text;
use raft_core::{ConfChangeSingle, ConfChangeType, ConfChangeV2, Index, NodeId, Term};

pub(crate) const NO_OP: &str = "no-op";
/// How many entries at the end of each log are searched for a command that a card names.
const MAX_SEARCHED: Index = 24;

#[derive(Default)]
pub(crate) struct Entry {
    pub index: Index,
    pub term: Term,
    /// The command, `no-op`, or the name of a membership change.
    pub command: String,
    /// What the cell says if the command does not fit.
    pub kind: String,
    pub is_no_op: bool,
    /// Whether the entry is in `unstable` or, in the Paper view, only in memory.
    pub is_hatched: bool,
    pub is_synced: bool,
    /// Whether the entry of a log is fsynced, but has not left `unstable` yet.
    pub is_still_unstable: bool,
    /// The query that a click opens in the Why panel.
    pub watch: Option<Watch>,
    /// The tooltip.
    pub title: String,
}

/// Returns the entries of a node's log within `span`.
pub(crate) fn in_log(context: &Context, node: NodeId, (first, last): Span) -> Vec<Entry> {
    let offset = context.run.node(node).map_or(0, |it| it.log.unstable_offset);
    let is_marked = !context.hides(Layer::Unstable);
    let entry = |view: &EntryView| {
        let is_in_unstable = context.is_etcd_view() && view.index >= offset;
        let state = match view.durability {
            Durability::Unstable => keys::PICTURE_CELL_UNSTABLE,
            Durability::Written => keys::PICTURE_CELL_WRITTEN,
            Durability::Stored if is_in_unstable => keys::PICTURE_CELL_STILL_UNSTABLE,
            Durability::Stored => keys::PICTURE_CELL_STORED,
        };
        let (index, term, value) = (view.index, view.term, describe(context, node, view));
        let args = args![node, index, term, value, state = context.text(state)];
        Entry {
            is_hatched: is_marked && (is_in_unstable || view.durability == Durability::Unstable),
            is_synced: !is_marked || view.durability == Durability::Stored,
            is_still_unstable: is_marked && is_in_unstable && view.durability == Durability::Stored,
            watch: context.watch(node, Variable::Entry(index)),
            title: context.fill(keys::PICTURE_CELL_TITLE, args),
            ..Entry::plain(context, node, view)
        }
    };
    context.run.entries.in_range(node, first..=last).iter().map(entry).collect()
}

impl Entry {
    /// Returns an entry with only its term and its command.
    pub(crate) fn plain(context: &Context, node: NodeId, view: &EntryView) -> Self {
        let kind = match view.text.split_once(' ') {
            _ if view.conf_change => context.text(keys::PICTURE_CELL_KIND_CHANGE),
            Some((verb @ ("cas" | "del"), _)) => verb.to_owned(),
            _ => context.text(keys::PICTURE_CELL_KIND_WRITE),
        };
        Entry {
            index: view.index,
            term: view.term,
            command: command(context, node, view),
            kind,
            is_no_op: view.text.is_empty() && !view.conf_change,
            is_hatched: false,
            is_synced: true,
            is_still_unstable: false,
            watch: None,
            title: String::new(),
        }
    }
}

/// Returns the text for an entry's cell: its command, `no-op`, or the name of its membership
/// change.
pub(crate) fn command(context: &Context, node: NodeId, entry: &EntryView) -> String {
    match change(context, node, entry) {
        Some(change) if is_joint(&change) => context.text(keys::PICTURE_CHANGE_ENTER),
        Some(change) => change_label(context.locale, &change),
        None if entry.conf_change => context.text(keys::PICTURE_CELL_KIND_CHANGE),
        None if entry.text.is_empty() => NO_OP.to_owned(),
        None => entry.text.to_string(),
    }
}

/// Describes an entry's data in words, for tooltips and screen readers.
pub(crate) fn describe(context: &Context, node: NodeId, entry: &EntryView) -> String {
    if !entry.conf_change {
        return command(context, node, entry);
    }
    let text = match change(context, node, entry) {
        Some(change) => {
            format!("{} ({})", command(context, node, entry), change_text(context.locale, &change))
        }
        None => entry.text.to_string(),
    };
    context.fill(keys::PICTURE_CELL_CONF, args![text]).trim_end().to_owned()
}

/// Returns the membership change in a node's entry, if it has one whose data is known.
pub(crate) fn change(context: &Context, node: NodeId, entry: &EntryView) -> Option<ConfChangeV2> {
    // The entry might have been replaced by another at the same index.
    if !entry.conf_change || context.run.term_at(node, entry.index) != Some(entry.term) {
        return None;
    }
    context.run.entries.conf_change(node, entry.index)
}

/// Returns whether a change enters a joint configuration whose voters differ. etcd makes several
/// new learners a joint change too, but they add no voter.
pub(crate) fn is_joint(change: &ConfChangeV2) -> bool {
    let is_learner =
        |it: &ConfChangeSingle| it.change_type == ConfChangeType::ConfChangeAddLearnerNode;
    change.enter_joint().is_some() && !change.changes.iter().all(is_learner)
}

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

/// Returns, for each command that the card names, the last index at which it occurs in a node's
/// log.
pub(crate) fn named_commands(context: &Context, node: &NodeView) -> Vec<Index> {
    let commands = &context.subject.commands;
    if commands.is_empty() {
        return Vec::new();
    }
    let first = node.log.last.saturating_sub(MAX_SEARCHED - 1).max(node.log.first);
    let entries = context.run.entries.in_range(node.id, first..=node.log.last);
    let latest = |command: &String| entries.iter().rfind(|entry| *entry.text == **command);
    commands.iter().filter_map(latest).map(|entry| entry.index).collect()
}

/// Returns the indexes of the commands that the card names, in all logs.
pub(crate) fn indexes_of_commands(context: &Context) -> Vec<Index> {
    context.run.nodes.iter().flat_map(|node| named_commands(context, node)).collect()
}

/// Returns the runs of entries with the same term within `span`, newest first. A binary search
/// finds them, because terms never decrease along a log.
pub(crate) fn term_runs(
    entries: &dyn EntrySource,
    node: NodeId,
    (first, mut last): Span,
) -> impl Iterator<Item = (Span, Term)> {
    let term_at = move |index| entries.in_range(node, index..=index).pop().map(|it| it.term);
    std::iter::from_fn(move || {
        if last < first.max(1) {
            return None;
        }
        let term = term_at(last)?;
        let start = first_where(first, last, |index| term_at(index) == Some(term));
        let run = (start, last);
        last = start - 1;
        Some((run, term))
    })
}

/// The block that is drawn in place of a log's compacted entries.
pub(crate) struct Snapshot {
    /// The last compacted index.
    pub index: Index,
    /// Longest first.
    pub wordings: Vec<String>,
    /// Whether it is in `unstable`.
    pub is_hatched: bool,
}

impl Snapshot {
    pub(crate) fn new(context: &Context, node: &NodeView) -> Option<Self> {
        let index = node.log.snapshot.0;
        if index == 0 {
            return None;
        }
        let is_hatched = context.is_etcd_view() && context.run.has_unstable_snapshot(node);
        Some(Snapshot::covering(context, index, snapshot_index(node), is_hatched))
    }

    /// Returns the block for the compacted entries up to `index`. `snapshot` is the index of the
    /// snapshot, which can be higher.
    pub(crate) fn covering(
        context: &Context,
        index: Index,
        snapshot: Index,
        is_hatched: bool,
    ) -> Self {
        let keys = if snapshot > index {
            [keys::PICTURE_LOGS_COMPACTED, keys::PICTURE_LOGS_COMPACTED_SHORT]
        } else {
            [keys::PICTURE_LOGS_SNAPSHOT_AT, keys::PICTURE_LOGS_SNAPSHOT_SHORT]
        };
        let wordings = keys.map(|key| context.fill(key, args![index, snapshot]));
        Snapshot { index, wordings: wordings.to_vec(), is_hatched }
    }
}

/// Returns the index of a node's latest snapshot. It can be above the last compacted index, because
/// the node keeps some covered entries for followers that are slightly behind.
pub(crate) fn snapshot_index(node: &NodeView) -> Index {
    let files = node.host.snapshots.iter().map(|file| file.index);
    files.filter(|file| *file <= node.log.machine).fold(node.log.snapshot.0, Index::max)
}
