//! The line that says what a call changes.
use crate::content::labels::{self, Depth, caret_names, index_names, progress_state};
use crate::request::inspected::{Inspected, Target};
use causes::calls::{AtCall, NodeState};
use cluster::view::{NodeView, ProgressView, StorageView};
use i18n::{Locale, args, keys};
use narration::format::node_or_none;
use raft_core::NodeId;

/// What the selected call changes on its node.
pub(crate) struct CallChanges {
    pub node: NodeId,
    /// A phrase for each change, such as `committed 2 → 7`, most important first.
    pub phrases: Vec<String>,
    /// The values that those phrases name.
    pub values: Inspected,
    locale: Locale,
    depth: Depth,
}

impl CallChanges {
    /// Compares the node that a call finds with that node at the point that the call has reached.
    pub(crate) fn new(call: &AtCall, locale: Locale, depth: Depth) -> Option<Self> {
        let (node, left) = (call.left.view.id, call.reached.as_ref().unwrap_or(&call.left));
        let found = call.node(node)?;
        let (phrases, values) = Default::default();
        let mut changes = CallChanges { node, phrases, values, locale, depth };
        changes.compare_logs(found, left);
        changes.compare_values([&found.view, &left.view]);
        for new in left.view.progress.iter().filter(|it| it.follower != node) {
            if let Some(old) = found.view.progress.iter().find(|it| it.follower == new.follower) {
                changes.compare_progress([old, new]);
            }
        }
        Some(changes)
    }

    fn compare_logs(&mut self, found: &NodeState, left: &NodeState) {
        let (locale, depth) = (self.locale, self.depth);
        let (old, new) = (found.view.log, left.view.log);
        if let Some((first, last)) = left.appended_since(found) {
            if first <= old.last {
                let range = labels::range((first, old.last));
                self.phrases.push(locale.format(keys::PICTURE_CALL_DISCARDS, args![range]));
            }
            let range = labels::range((first, last));
            self.phrases.push(locale.format(keys::PICTURE_CALL_APPENDS, args![range]));
            self.values.add(self.node, Target::Unstable);
        } else if old.snapshot != new.snapshot && found.view.up {
            let index = new.snapshot.0;
            self.phrases.push(locale.format(keys::PICTURE_CALL_SNAPSHOT, args![index]));
        } else if old.unstable_offset != new.unstable_offset && depth == Depth::Etcd {
            let offsets = [old, new].map(|it| it.unstable_offset.to_string());
            self.add(self.node, Target::Unstable, "unstable.offset", offsets);
        }
        if depth == Depth::Etcd
            && let (Some(old), Some(new)) = (&found.storage, &left.storage)
        {
            let text = |it: &StorageView| {
                if it.first <= it.last {
                    format!("{}–{}", it.first, it.last)
                } else {
                    locale.get(keys::PICTURE_VALUE_EMPTY).into_owned()
                }
            };
            self.add(self.node, Target::Storage, "Storage", [old, new].map(text));
        }
    }

    fn compare_values(&mut self, views: [&NodeView; 2]) {
        let (locale, depth) = (self.locale, self.depth);
        let (id, [committed, applied]) = (self.node, index_names(depth));
        let applied_index = |it: &NodeView| {
            if depth == Depth::Etcd { it.log.applied } else { it.log.machine }
        };
        self.add(
            id,
            Target::Role,
            "",
            views.map(|it| locale.get(causes::role::role_key(it)).into_owned()),
        );
        self.add(id, Target::Term, "Term", views.map(|it| it.term.to_string()));
        self.add(id, Target::Vote, "Vote", views.map(|it| node_or_none(it.vote)));
        self.add(id, Target::Committed, committed, views.map(|it| it.log.committed.to_string()));
        self.add(id, Target::Applied, applied, views.map(|it| applied_index(it).to_string()));
    }

    fn compare_progress(&mut self, rows: [&ProgressView; 2]) {
        let (locale, depth) = (self.locale, self.depth);
        let (id, [matched, next]) = (rows[0].follower, caret_names(depth));
        let first = self.phrases.len();
        self.add(id, Target::Match, matched, rows.map(|it| it.matched.to_string()));
        self.add(id, Target::Next, next, rows.map(|it| it.next.to_string()));
        if depth == Depth::Etcd {
            let state = |it: &ProgressView| {
                if it.paused {
                    locale.format(
                        keys::PICTURE_PROGRESS_PAUSED,
                        args![state = progress_state(it.state)],
                    )
                } else {
                    progress_state(it.state).to_owned()
                }
            };
            self.add(id, Target::State, "", rows.map(state));
            let counts = rows.map(|it| it.inflights.slots.len().to_string());
            self.add(id, Target::Inflights, "Inflights", counts);
        }
        if let Some(text) = self.phrases.get_mut(first) {
            *text = locale.format(keys::WORD_LABELLED, args![name = labels::node(id), text = text]);
        }
    }

    /// Adds a value in the lane of `node`, if it changes.
    fn add(&mut self, node: NodeId, target: Target, name: &str, [old, new]: [String; 2]) {
        if old != new {
            self.phrases.push(format!("{name} {old} → {new}").trim_start().to_owned());
            self.values.add(node, target);
        }
    }

    /// Returns ever shorter texts for the line in the node's lane. They leave out the last changes.
    pub(crate) fn wordings(&self) -> Vec<String> {
        let wording = |count| {
            let rest = if count < self.phrases.len() { " · …" } else { "" };
            self.phrases[..count].join(" · ") + rest
        };
        (1..=self.phrases.len()).rev().map(wording).collect()
    }
}
