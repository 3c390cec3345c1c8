//! The picture of one call: the nodes as it finds them or at one of its lines, its variables, and a
//! line that says what it changes.
use super::context::{DiagramContext, EntrySource, Narrated};
use super::inspected::{Inspected, Target};
use super::labels::{self, progress_state};
use super::progress::caret_names;
use super::subject::Diagram;
use super::values::index_names;
use super::variables::Variables;
use causes::calls::{AtCall, Calls, NodeState, Reach};
use causes::evidence::Evidence;
use cluster::event::{Event, NetworkEvent};
use cluster::view::{EntryView, NodeView, PlacesView, ProgressView, StorageView};
use i18n::{args, keys};
use narration::format::node_or_none;
use raft_core::{ConfChangeV2, Index, NodeId};
use std::ops::RangeInclusive;

/// What the selected call changes on its node.
#[derive(Clone, Debug, Default)]
pub struct CallChanges {
    pub node: NodeId,
    /// A phrase for each change, such as `committed 2 → 7`, most important first.
    pub phrases: Vec<String>,
    /// The values that those phrases name.
    values: Inspected,
}

impl<'a> DiagramContext<'a> {
    /// Replaces the state after the step with the one at a call, and adds its variables as far as
    /// `reach`. `entries` get an outline. Whatever the step or an earlier one has done is left out.
    pub fn show_call(
        &mut self,
        calls: &Calls,
        reach: Reach,
        at_call: &'a AtCall<'a>,
        mut entries: Inspected,
    ) {
        let message = calls.handled_message(reach.call);
        let is_its_delivery = |event: &&Event| matches!(event, Event::Network(NetworkEvent::Delivered { message: it }) if Some(it.text.message()) == message);
        let delivery = self.run.events.iter().find(is_its_delivery);
        let id = at_call.left.view.id;
        self.narrated = Narrated { nodes: vec![id], is_leading: true, ..Narrated::default() };
        if let Some(Event::Network(NetworkEvent::Delivered { message })) = delivery {
            self.narrated.message = Some(message.id);
        }
        let run = &mut self.run;
        run.nodes = at_call
            .found
            .iter()
            .filter_map(|it| Some(at_call.shown(it.view.id)?.view.clone()))
            .collect();
        run.entries = at_call;
        run.events = delivery.map_or(&[], std::slice::from_ref);
        run.evidence = Evidence::default();
        run.recent = std::mem::take(&mut run.recent).without_marks();
        (run.messages, run.requests, run.deliveries) = Default::default();
        (run.logs_before, run.traffic.losses) = Default::default();
        self.lesson.named = Inspected::default();
        (self.selection.node, self.selection.preferred_leader) = (Some(id), Some(id));
        let changed = at_call.reached.as_ref().unwrap_or(&at_call.left);
        self.selection.call = at_call.node(id).map(|it| CallChanges::new(self, it, changed));
        self.selection.variables = Variables::new(calls, reach, at_call);
        if causes::function::works_on_unstable_or_storage(&calls[reach.call]) {
            (self.subject.diagram, self.subject.focus) = (Diagram::Storage, vec![id]);
        }
        // These values can still be the old ones, which a yellow highlight would deny.
        entries.0.extend(self.selection.call.iter().flat_map(|it| &it.values.0));
        self.selection.inspected = entries;
    }
}

impl EntrySource for AtCall<'_> {
    fn in_range(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<EntryView> {
        self.shown(node).map(|it| it.entries(range)).unwrap_or_default()
    }

    fn storage(&self, node: NodeId) -> Option<StorageView> {
        self.shown(node)?.storage.clone()
    }

    fn places(&self, node: NodeId, range: RangeInclusive<Index>) -> Option<PlacesView> {
        self.shown(node)?.places(range)
    }

    fn conf_change(&self, node: NodeId, index: Index) -> Option<ConfChangeV2> {
        self.shown(node)?.source.conf_change(node, index)
    }
}

impl CallChanges {
    fn new(context: &DiagramContext, found: &NodeState, left: &NodeState) -> Self {
        let mut changes = CallChanges { node: left.view.id, ..CallChanges::default() };
        changes.compare_logs(context, found, left);
        changes.compare_values(context, [&found.view, &left.view]);
        for new in left.view.progress.iter().filter(|it| it.follower != left.view.id) {
            if let Some(old) = DiagramContext::progress_of(&found.view, new.follower) {
                changes.compare_progress(context, [old, new]);
            }
        }
        changes
    }

    fn compare_logs(&mut self, context: &DiagramContext, found: &NodeState, left: &NodeState) {
        let (old, new) = (found.view.log, left.view.log);
        if let Some((first, last)) = left.appended_since(found) {
            if first <= old.last {
                let range = labels::range((first, old.last));
                self.phrases.push(context.fill(keys::PICTURE_CALL_DISCARDS, args![range]));
            }
            let range = labels::range((first, last));
            self.phrases.push(context.fill(keys::PICTURE_CALL_APPENDS, args![range]));
            self.values.add(self.node, Target::Unstable);
        } else if old.snapshot != new.snapshot && found.view.up {
            let index = new.snapshot.0;
            self.phrases.push(context.fill(keys::PICTURE_CALL_SNAPSHOT, args![index]));
        } else if old.unstable_offset != new.unstable_offset && context.is_etcd_view() {
            let offsets = [old, new].map(|it| it.unstable_offset.to_string());
            self.add(self.node, Target::Unstable, "unstable.offset", offsets);
        }
        if context.is_etcd_view()
            && let (Some(old), Some(new)) = (&found.storage, &left.storage)
        {
            let text = |it: &StorageView| {
                if it.first <= it.last {
                    format!("{}–{}", it.first, it.last)
                } else {
                    context.text(keys::PICTURE_VALUE_EMPTY)
                }
            };
            self.add(self.node, Target::Storage, "Storage", [old, new].map(text));
        }
    }

    fn compare_values(&mut self, context: &DiagramContext, views: [&NodeView; 2]) {
        let (id, [committed, applied]) = (self.node, index_names(context.depth));
        let applied_index = |it: &NodeView| {
            if context.is_etcd_view() { it.log.applied } else { it.log.machine }
        };
        self.add(id, Target::Role, "", views.map(|it| context.text(causes::role::role_key(it))));
        self.add(id, Target::Term, "Term", views.map(|it| it.term.to_string()));
        self.add(id, Target::Vote, "Vote", views.map(|it| node_or_none(it.vote)));
        self.add(id, Target::Committed, committed, views.map(|it| it.log.committed.to_string()));
        self.add(id, Target::Applied, applied, views.map(|it| applied_index(it).to_string()));
    }

    fn compare_progress(&mut self, context: &DiagramContext, rows: [&ProgressView; 2]) {
        let (id, [matched, next]) = (rows[0].follower, caret_names(context.depth));
        let first = self.phrases.len();
        self.add(id, Target::Match, matched, rows.map(|it| it.matched.to_string()));
        self.add(id, Target::Next, next, rows.map(|it| it.next.to_string()));
        if context.is_etcd_view() {
            let state = |it: &ProgressView| {
                if it.paused {
                    context.fill(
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
            *text = context.fill(keys::WORD_LABELLED, args![name = labels::node(id), text = text]);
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
    pub(super) fn wordings(&self) -> Vec<String> {
        let wording = |count| {
            let rest = if count < self.phrases.len() { " · …" } else { "" };
            self.phrases[..count].join(" · ") + rest
        };
        (1..=self.phrases.len()).rev().map(wording).collect()
    }
}
