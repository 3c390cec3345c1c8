//! The state of one node as a tree of fields, with the names that etcd's source gives them.
//!
//! The tree is a flat list in display order. It has no text in any language: values are written as
//! in Go, and anything that needs words is a [`Status`].
mod builder;
mod changes;
mod disk;
mod host;
mod log;
mod paper;
mod raft;
mod tracker;

pub use builder::entry_label;
pub use changes::mark_changes;
pub use host::SYNC_STAGES;
pub use host::stage_name;

use builder::Tree;
use cluster::view::HostStage;
use i18n::Depth;
use raft_core::{Index, NodeId};
use timeline::lab::Lab;

/// One row of the tree.
#[derive(Clone, Debug, PartialEq)]
pub struct Field {
    /// The names from the root to this field, joined with dots: `raftLog.unstable.offset`. It has
    /// only letters, digits and dots.
    pub path: String,
    /// The key of the field's explanation, such as `Progress.Match`.
    pub explanation: String,
    /// The number of ancestors.
    pub depth: usize,
    /// The name as it is shown.
    pub name: String,
    /// A remark after the name, such as a type. It is often empty.
    pub detail: String,
    /// The value, or a summary of the children.
    pub value: Value,
    /// What the value means.
    pub kind: Kind,
    /// Whether the children are shown until the user hides them.
    pub starts_expanded: bool,
    /// The part of the diagram that shows the field.
    pub target: Option<Target>,
    /// How the last step changed the field; see [`mark_changes`].
    pub change: Change,
}

impl Field {
    /// Returns whether the field at `path` is a descendant of this one.
    pub(crate) fn is_ancestor_of(&self, path: &str) -> bool {
        let rest = path.strip_prefix(self.path.as_str());
        rest.is_some_and(|rest| rest.starts_with('.'))
    }
}

/// What the value of a field means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// It is the value of a variable, so it can be compared with an earlier one.
    Variable,
    /// It summarizes a struct or an element of a list.
    Summary,
    /// It is the status of this stage of the Ready loop.
    Stage(HostStage),
}

/// The value of a field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    /// Text that is the same in every language, such as `[3–7]` or `nil`.
    Code(String),
    /// A state that needs words.
    Status(Status),
}

/// A value that is shown in the user's language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// There is no Ready, or a thread has no work.
    Idle,
    /// The Ready is the one that `Ready()` would return now.
    NotTaken,
    /// The host has taken the Ready and has not finished it.
    Taken,
    /// A loop will run this stage next.
    NextStage(HostStage),
    /// The stage has run.
    Done,
    /// The stage ran in the last step.
    JustRan,
    /// The stage runs next.
    Next,
    /// The stage runs later.
    Pending,
    /// The current work does not need the stage.
    Skipped,
    /// The WAL record is written but not fsynced.
    Written,
    /// The WAL record is fsynced.
    Fsynced,
    /// The WAL record is incomplete.
    Torn,
    /// This many WAL records are not fsynced.
    Unsynced(usize),
    /// A restart would load this snapshot file.
    LoadedAtRestart,
    /// This many elements of a list are not shown.
    Omitted(usize),
    /// The commit index after a restart is lower than it was before the crash.
    CommitLost {
        /// The commit index before the crash.
        before: Index,
        /// The commit index after the restart.
        after: Index,
    },
}

/// The part of the diagram that shows a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// The node's `committed` marker.
    Committed,
    /// The node's `applied` marker.
    Applied,
    /// The node's `unstable` bracket.
    Unstable,
    /// The node's `Storage` bracket.
    Storage,
    /// The entries of the node's log from the first index to the second, inclusive.
    Entries(Index, Index),
    /// The `Match` caret in this follower's lane.
    Match(NodeId),
    /// The `Next` caret in this follower's lane.
    Next(NodeId),
    /// The `Inflights` label in this follower's lane.
    Inflights(NodeId),
}

/// How a step changed a field.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Change {
    /// Neither the field nor any of its descendants changed.
    #[default]
    None,
    /// Only descendants changed.
    Inside,
    /// The field is new, or its previous value says nothing about the new one.
    New,
    /// The field had this value before.
    From(Value),
}

/// Returns the fields of a node in display order, or nothing if the node does not exist.
///
/// A crashed node has only its disk, an etcd test script has no WAL, and a trace has only the
/// fields that its records reveal.
pub fn tree(lab: &Lab, node: NodeId, view: Depth) -> Vec<Field> {
    let Some(node) = lab.nodes().into_iter().find(|other| other.id == node) else {
        return Vec::new();
    };
    let mut tree = Tree::default();
    if view == Depth::Paper {
        paper::state(&mut tree, lab, &node);
    } else if lab.recording().is_some() {
        raft::recorded(&mut tree, &node);
        log::recorded(&mut tree, lab, &node);
        tracker::recorded(&mut tree, &node);
    } else {
        if let Some(replay) = lab.cluster().and_then(|cluster| cluster.replay(node.id)) {
            disk::replay(&mut tree, &node, &replay);
        }
        let internals = lab.internals(node.id);
        if let Some(internals) = &internals {
            raft::raft(&mut tree, &node, internals);
            log::raft_log(&mut tree, &node, internals);
            host::ready(&mut tree, internals.ready.as_ref());
            host::ready_loop(&mut tree, lab, &node, internals);
            tracker::tracker(&mut tree, &node, &internals.tracker);
            raft::read_only(&mut tree, &node, &internals.read_only);
        }
        if lab.cluster().is_some() {
            disk::wal(&mut tree, lab, &node);
        }
        if let Some(data) = internals.and_then(|internals| internals.applied_data) {
            disk::applied_data(&mut tree, &data);
        }
    }
    if node.up && !lab.is_script() {
        disk::kv_store(&mut tree, &node);
    }
    tree.finish()
}

/// Returns the path of every field of a node, including those that have children.
pub fn paths(lab: &Lab, node: NodeId, view: Depth) -> Vec<String> {
    let fields = tree(lab, node, view).into_iter();
    fields.map(|field| field.path).collect()
}
