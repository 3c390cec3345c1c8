//! Finds the entries that a result or a slide names, so that the diagram shows them.
use crate::store::Store;
use crate::subject::Subject;
use causes::evidence::Struck;
use cluster::view::NodeView;
use history::Conclusion;
use i18n::rich_text::Segment;
use raft_core::{Index, NodeId, StateType};
use sorting::SortWithKey;
use timeline::journal::{Fact, Topic};
use timeline::lab::Lab;

/// How many entries at the end of each log are searched for a command.
const MAX_SEARCHED: Index = 64;
/// A phone has room for this many narrow cells between two folds.
const MAX_UNFOLDED_WRITES: Index = 12;

/// Returns the leader whose `Progress` the diagram shows unless the user selects another.
pub(super) fn newest_leader(store: &Store) -> Option<NodeId> {
    let nodes = store.lab().node_summaries();
    narration::running_nodes_by_term(&nodes, |role| role == StateType::Leader)
        .first()
        .map(|it| it.id)
}

/// Returns the latest removal of a write that a slide's text names and that no log has any more.
pub(super) fn removal_on_slide(store: &Store, subject: &Subject) -> Option<Struck> {
    let (lab, nodes) = (store.lab(), &store.lab().node_summaries());
    let mut gone = Vec::from_iter(&subject.commands);
    gone.retain(|command| find_command(lab, nodes, command).is_none());
    if gone.is_empty() {
        return None;
    }
    let latest = |node: &NodeView| {
        let mut notes =
            store.run.timeline.journal().until(Topic::Removal(node.id), store.position());
        notes.find_map(|note| {
            let Fact::Removed(removal) = &note.fact else { return None };
            let is_named =
                removal.entries.iter().any(|it| gone.iter().any(|text| *it.text == **text));
            is_named.then(|| (note.position, Struck { node: node.id, removal: removal.clone() }))
        })
    };
    let (_, struck) = nodes.iter().filter_map(latest).max_by_key(|(position, _)| *position)?;
    Some(struck)
}

/// Returns the indexes of the writes that a result names, or only the first and the last of many.
pub(super) fn named_writes(lab: &Lab, result: &Conclusion) -> Vec<Index> {
    let texts = [&result.headline, &result.explanation];
    let quoted = texts.into_iter().flat_map(|text| quoted_entries(lab, text));
    let indexes = Vec::from_iter(quoted.map(|(_, index)| index));
    match indexes.iter().min().zip(indexes.iter().max()) {
        Some((&first, &last)) if last - first < MAX_UNFOLDED_WRITES => (first..=last).collect(),
        Some((&first, &last)) => vec![first, last],
        None => Vec::new(),
    }
}

/// Finds each command that `text` quotes, preferably in a leader's log. A write can be left in a
/// single log, where nothing else would name it.
pub(super) fn quoted_entries(lab: &Lab, text: &[Segment]) -> Vec<(NodeId, Index)> {
    let mut nodes = lab.node_summaries();
    nodes.sort_with_key(|node| node.role != StateType::Leader);
    let entries = text.iter().filter_map(|segment| match segment {
        Segment::Code(command) => find_command(lab, &nodes, command),
        _ => None,
    });
    entries.collect()
}

/// Returns the first of `nodes` that has a command near the end of its log, and its index there.
fn find_command(lab: &Lab, nodes: &[NodeView], command: &str) -> Option<(NodeId, Index)> {
    nodes.iter().find_map(|node| {
        let first = node.log.last.saturating_sub(MAX_SEARCHED - 1).max(node.log.first);
        let tail = lab.entries(node.id, first..=node.log.last);
        let copy = tail.iter().rfind(|entry| *entry.text == *command)?;
        Some((node.id, copy.index))
    })
}
