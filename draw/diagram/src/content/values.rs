//! A log's four values: `Storage`, `unstable`, `committed` and `applied`. The Paper view has only
//! the last two, as `commitIndex` and `lastApplied`.
use super::labels;
use super::labels::index_names;
use super::meaning::{Meaning, Named};
use crate::context::Context;
use crate::demand::index_set::Span;
use crate::request::inspected::Target;
use crate::request::layers::Layer;
use causes::why::{Variable, Watch};
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::view::{HostStage, NodeView, StorageView};
use i18n::{Key, args, keys};
use narration::format::Depth;
use raft_core::{Index, NodeId};

/// A name with its value, such as `committed 7`.
#[derive(Clone, Debug, Default)]
pub(crate) struct Value {
    pub text: String,
    /// Whether the value is highlighted, because it has changed in this step or a card names it.
    pub is_lit: bool,
    pub is_inspected: bool,
    /// The query that a click opens in the Why panel.
    pub watch: Option<Watch>,
    /// What a click opens instead, if the panel cannot find the value's causes.
    pub named: Option<Named>,
    pub definition: String,
}

impl Value {
    /// Creates a value of `node` whose causes the Why panel can find.
    pub(crate) fn with_causes(context: &Context, node: NodeId, variable: Variable) -> Self {
        let view = context.run.nodes.iter().find(|it| it.id == node);
        let definition =
            Meaning::of(variable, view).text(context.locale, depth_of(context, variable));
        Value { watch: context.watch(node, variable), definition, ..Value::default() }
    }

    /// Creates a value in the lane of `node` that the Why panel only defines.
    pub(crate) fn without_causes(context: &Context, node: NodeId, meaning: Meaning) -> Self {
        Value {
            named: context.selection.offers_why.then_some(Named { node, meaning }),
            definition: meaning.text(context.locale, context.look.depth),
            ..Value::default()
        }
    }
}

/// Returns the view whose name a lane uses for a variable.
fn depth_of(context: &Context, variable: Variable) -> Depth {
    match variable {
        Variable::Committed | Variable::LastApplied if !has_etcd_values(context) => Depth::Paper,
        Variable::Committed | Variable::Applied => Depth::Etcd,
        _ => context.look.depth,
    }
}

#[derive(Default)]
pub(crate) struct Values {
    /// The labels for `Storage`, `unstable`, `committed` and `applied`. `None` if one is not shown.
    pub words: [Option<Value>; 4],
    /// Longer texts for `Storage` and `unstable` with a snapshot or an offset, longest first.
    pub details: [Vec<String>; 2],
    /// The text "on disk", which follows the commit index of a node that is down.
    pub on_disk: Option<String>,
    /// The entries in `Storage`.
    pub shelf: Option<Span>,
    /// The ends of the bars, or 0 for no bar.
    pub committed_bar: Index,
    pub applied_bar: Index,
    /// The last index and the tooltip of each bar's dashed continuation. It covers entries that are
    /// committed, or applied, although the node's own index has not reached them yet.
    pub dashed_bars: [Option<(Index, Key)>; 2],
}

impl Values {
    pub(crate) fn new(context: &Context, node: &NodeView) -> Self {
        let log = &node.log;
        let depth = if has_etcd_values(context) { Depth::Etcd } else { Depth::Paper };
        let changes = Changes::new(context, node);
        let value = |text, target, has_changed, explained: Value| Value {
            text,
            is_lit: context.is_lit(node.id, target, has_changed),
            is_inspected: context.inspected.has(node.id, target),
            ..explained
        };
        let with_causes = |variable| Value::with_causes(context, node.id, variable);
        let without_causes = |meaning| Value::without_causes(context, node.id, meaning);
        let mut values = Values::default();
        let [has_storage, has_unstable, ..] = slots_with_room(context);
        if has_storage {
            let storage = context.run.storage(node);
            let (text, details) = storage_text(context, node, &storage);
            values.details[0] = details;
            let place = without_causes(if node.up { Meaning::Storage } else { Meaning::Wal });
            values.words[0] = Some(value(text, Target::Storage, changes.storage, place));
            if storage.first <= storage.last {
                values.shelf = Some((storage.first, storage.last));
            }
        }
        if has_unstable && node.up {
            let (text, details) = unstable_text(context, node);
            values.details[1] = details;
            let place = without_causes(Meaning::Unstable);
            values.words[1] = Some(value(text, Target::Unstable, changes.unstable, place));
        }
        let [committed, applied] = index_names(depth);
        // etcd persists the commit index, but in the paper it is lost in a crash. The words that
        // say so need the place of `applied`.
        let is_on_disk = depth == Depth::Etcd && !context.hides(Layer::Applied);
        if context.shows(Layer::Committed) && (node.up || is_on_disk) {
            let (text, variable) = (format!("{committed} {}", log.committed), Variable::Committed);
            values.words[2] =
                Some(value(text, Target::Committed, changes.committed, with_causes(variable)));
            values.committed_bar = log.committed;
            if !node.up {
                values.on_disk = Some(context.text(keys::PICTURE_VALUE_ON_DISK));
            } else if context.details.has_unknown_commits
                && context.subject.layers.has(Layer::Committed)
            {
                values.dashed_bars[0] = unknowingly_committed(context, node);
            }
        }
        if context.shows(Layer::Applied) && node.up {
            let (index, variable) = match depth {
                Depth::Etcd => (log.applied, Variable::Applied),
                Depth::Paper => (log.machine, Variable::LastApplied),
            };
            let text = format!("{applied} {index}");
            values.words[3] =
                Some(value(text, Target::Applied, changes.applied, with_causes(variable)));
            values.applied_bar = index;
            if index < log.machine && context.disclosure.forecasts {
                values.dashed_bars[1] = Some((log.machine, keys::PICTURE_RAIL_UNREPORTED));
            }
        }
        values
    }

    /// Returns the values for an opened lane. Its row shows what `unstable` contains, so the text
    /// gives the `offset` instead.
    pub(crate) fn with_offset(context: &Context, node: &NodeView) -> Self {
        let mut values = Values::new(context, node);
        values.details[1] = vec![format!("unstable, offset {}", node.log.unstable_offset)];
        values
    }

    /// Returns the values for the opened lane of a node that is down. `Storage` and `unstable` are
    /// empty, because they were in memory, and the WAL's row shows what remains.
    pub(crate) fn of_lost_memory(context: &Context, node: NodeId) -> Self {
        let none = context.text(keys::PICTURE_VALUE_EMPTY);
        let value = |meaning: Meaning| {
            let text = format!("{} {none}", meaning.name(context.look.depth));
            Some(Value { text, ..Value::without_causes(context, node, meaning) })
        };
        let words = [value(Meaning::Storage), value(Meaning::Unstable), None, None];
        Values { words, ..Values::default() }
    }
}

/// Returns the end and the tooltip of the dashed commit bar. The etcd view calls an entry
/// "committed" only once some node's `committed` has reached it.
fn unknowingly_committed(context: &Context, node: &NodeView) -> Option<(Index, Key)> {
    match context.last_unknowingly_committed_index(node) {
        0 => None,
        index if context.is_etcd_view() && index > context.run.entries.committed() => {
            Some((index, keys::PICTURE_RAIL_ON_QUORUM))
        }
        index => Some((index, keys::PICTURE_RAIL_UNKNOWN)),
    }
}

/// Returns whether the lanes show etcd's four values. Otherwise they have the paper's two.
pub(crate) fn has_etcd_values(context: &Context) -> bool {
    if !context.details.keeps_paper_values {
        return context.is_etcd_view();
    }
    let mut named = context.highlights.named.0.iter();
    named.any(|(_, it)| matches!(it, Target::Storage | Target::Unstable))
        || context.run.nodes.iter().any(|node| context.is_opened(node))
}

/// Returns for each of the four values whether the lanes have room for it. An opened lane needs
/// `Storage` and `unstable` as the names of its rows.
pub(crate) fn slots_with_room(context: &Context) -> [bool; 4] {
    let has_marker = |layer| {
        let has_rows = || context.run.nodes.iter().any(|node| context.is_opened(node));
        has_etcd_values(context) && (!context.hides(layer) || has_rows())
    };
    let [committed, applied] = [Layer::Committed, Layer::Applied].map(|it| !context.hides(it));
    [has_marker(Layer::Storage), has_marker(Layer::Unstable), committed, applied]
}

/// Returns the short text for `Storage`, which always fits, and any longer alternatives.
fn storage_text(
    context: &Context,
    node: &NodeView,
    storage: &StorageView,
) -> (String, Vec<String>) {
    let name = if node.up { "Storage".into() } else { context.text(keys::PICTURE_VALUE_ON_DISK) };
    if storage.first <= storage.last {
        // Always print a range, because `Storage 3` would read as a count of entries.
        (format!("{name} {}–{}", storage.first, storage.last), Vec::new())
    } else if storage.first > 1 {
        // The short text gives the snapshot's index, which says more than the word "snapshot".
        let (_, details) = snapshot_text(context, &name, storage.first - 1, None);
        (format!("{name} …{}", storage.first - 1), details)
    } else if !node.up {
        (context.text(keys::PICTURE_VALUE_EMPTY_DISK), Vec::new())
    } else {
        (format!("{name} {}", context.text(keys::PICTURE_VALUE_EMPTY)), Vec::new())
    }
}

/// Like [`storage_text`], for `unstable`.
fn unstable_text(context: &Context, node: &NodeView) -> (String, Vec<String>) {
    let (first, last) = (node.log.unstable_offset.max(node.log.first), node.log.last);
    let entries = (first <= last).then_some((first, last));
    if context.run.has_unstable_snapshot(node) {
        return snapshot_text(context, "unstable", node.log.snapshot.0, entries);
    }
    let value = match entries {
        Some(_) => context.fill(keys::PICTURE_VALUE_FROM, args![index = first]),
        None => context.text(keys::PICTURE_VALUE_EMPTY),
    };
    (format!("unstable {value}"), Vec::new())
}

/// Returns the short and the longer texts for `Storage` or `unstable` if it contains the snapshot
/// at `index`, and possibly some entries after it.
fn snapshot_text(
    context: &Context,
    name: &str,
    index: Index,
    entries: Option<Span>,
) -> (String, Vec<String>) {
    let [long, short] = [keys::PICTURE_LOGS_SNAPSHOT_SHORT, keys::PICTURE_VALUE_SNAPSHOT]
        .map(|key| format!("{name} {}", context.text(key)));
    match entries.map(labels::range) {
        Some(range) => (
            format!("{short}, …"),
            vec![format!("{long} {index}, {range}"), format!("{short}, {range}")],
        ),
        None => (short.clone(), vec![format!("{long} {index}"), format!("{short} {index}")]),
    }
}

/// Which values have changed in this step.
#[derive(Default)]
struct Changes {
    storage: bool,
    unstable: bool,
    committed: bool,
    applied: bool,
}

impl Changes {
    fn new(context: &Context, node: &NodeView) -> Self {
        let mut changes = Changes::default();
        if let Some((_, before)) = context.run.logs_before.iter().find(|(id, _)| *id == node.id) {
            changes.unstable = before.unstable_offset != node.log.unstable_offset;
            changes.applied = context.is_etcd_view() && before.applied != node.log.applied;
        }
        for event in context.run.events {
            match *event {
                Event::Node(NodeEvent::StageDone {
                    node: id,
                    stage: HostStage::StorageAppend | HostStage::SnapInstall,
                    ref work,
                }) if id == node.id => {
                    changes.storage |= work.entries.is_some() || work.snapshot.is_some();
                }
                Event::Log(LogEvent::Compacted { node: id, .. }) if id == node.id => {
                    changes.storage = true;
                }
                Event::Log(
                    LogEvent::Appended { node: id, .. } | LogEvent::Truncated { node: id, .. },
                ) if id == node.id => changes.unstable = true,
                Event::Log(LogEvent::Committed { node: id, .. }) if id == node.id => {
                    changes.committed = true;
                }
                // In the etcd view, `applied` moves only at Advance.
                Event::Log(LogEvent::Applied { node: id, index, .. }) if id == node.id => {
                    changes.applied |= !context.is_etcd_view() || index <= node.log.applied;
                }
                _ => {}
            }
        }
        changes
    }
}
