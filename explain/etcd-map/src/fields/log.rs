//! The fields of etcd's `raftLog`, `unstable` and `MemoryStorage` structs.
use super::Target;
use super::builder::{Tree, position, range_text, span};
use cluster::observe::MAX_LISTED_ENTRIES;
use cluster::view::{Internals, LogView, MemoryStorageView, NodeView, UnstableView};
use raft_core::Index;
use timeline::lab::Lab;

/// Adds `raftLog` with `unstable` and `Storage`.
pub(super) fn raft_log(tree: &mut Tree, node: &NodeView, internals: &Internals) {
    let log = &node.log;
    let raft_log = tree.structure("raftLog", &summary(log), &mut |tree| {
        tree.field("committed", &log.committed).shows(Target::Committed);
        tree.field("applying", &log.applying).entry(log.applying);
        tree.field("applied", &log.applied).shows(Target::Applied);
        bounds(tree, log);
        unstable(tree, log.unstable_offset, &internals.unstable);
        storage(tree, &internals.storage);
    });
    raft_log.expanded();
}

/// Adds the fields of `raftLog` that a trace reveals.
pub(super) fn recorded(tree: &mut Tree, lab: &Lab, node: &NodeView) {
    let log = &node.log;
    let raft_log = tree.structure("raftLog", &summary(log), &mut |tree| {
        tree.field("committed", &log.committed).shows(Target::Committed);
        tree.field("applied", &log.applied).shows(Target::Applied);
        tree.field("lastIndex()", &log.last).entry(log.last);
        entries(tree, "allEntries()", lab, node);
    });
    raft_log.expanded();
}

/// Adds a whole log as one list that is indexed by log index.
pub(super) fn entries(tree: &mut Tree, name: &str, lab: &Lab, node: &NodeView) {
    let LogView { first, last, .. } = node.log;
    let start = (last + 1).saturating_sub(MAX_LISTED_ENTRIES as Index);
    let entries = lab.entries(node.id, start..=last);
    tree.range(name, span(first, last));
    tree.children("Entry", &mut |tree| tree.entry_list(&entries, first, 0));
}

fn summary(log: &LogView) -> String {
    range_text(span(log.first, log.last))
}

fn bounds(tree: &mut Tree, log: &LogView) {
    tree.field("firstIndex()", &log.first).entry(log.first);
    tree.field("lastIndex()", &log.last).entry(log.last);
}

fn unstable(tree: &mut Tree, offset: Index, view: &UnstableView) {
    let range = view.last_entries.last().map(|last| (offset, last.index));
    let unstable = tree.structure("unstable", &range_text(range), &mut |tree| {
        tree.field("offset", &offset).shows(Target::Unstable);
        let end = view.offset_in_progress;
        tree.field("offsetInProgress", &end).entries(span(offset, end - 1));
        tree.range("entries", range);
        tree.children("Entry", &mut |tree| {
            tree.entry_list(&view.last_entries, offset, offset);
        });
        tree.snapshot("snapshot", view.snapshot);
        if view.snapshot.is_some() {
            tree.field("snapshotInProgress", &view.snapshot_in_progress);
        }
    });
    unstable.expanded().shows(Target::Unstable);
}

fn storage(tree: &mut Tree, view: &MemoryStorageView) {
    let dummy = view.dummy.index;
    let first = dummy + 1;
    let last = view.last_entries.last().map_or(dummy, |entry| entry.index);
    let ents = format!("dummy {dummy}, {}", range_text(span(first, last)));
    let storage = tree.structure("Storage", &ents, &mut |tree| {
        tree.field("ents", &ents).shows(Target::Storage);
        tree.children("Entry", &mut |tree| {
            let row = tree.field("dummy", &position(view.dummy));
            "[0]".clone_into(&mut row.described("dummy").summary().name);
            tree.entry_list(&view.last_entries, first, dummy);
        });
        tree.field("FirstIndex()", &first).entry(first);
        tree.field("LastIndex()", &last).entry(last);
        tree.hard_state("hardState", Some(view.hard_state));
        tree.snapshot("snapshot", Some(view.snapshot));
    });
    storage.described("MemoryStorage").shows(Target::Storage);
}
