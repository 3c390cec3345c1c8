//! Collects the notes and the remarks of a lane, most important first.

use crate::bands::ProgressLayout;
use crate::columns::LEFT_MARGIN;
use crate::head::{compact_work_texts, shows_ready, unpersisted};
use crate::label::{Align, Draft, LabelStyle};
use crate::lane::snapshot_index;
use crate::log_evidence::LogEvidence;
use crate::markers::Markers;
use crate::notes::{Note, Notes, POINTER_INSET};
use crate::progress::ShownProgress;
use crate::side::Side;
use crate::subject::Layer;
use crate::{Layout, RemovedEntryVm, client, dots, durability};
use analysis::evidence::Decision;
use cluster::view::NodeView;
use i18n::{args, keys};

pub(super) struct Words<'w> {
    pub layout: &'w Layout<'w>,
    pub row: usize,
    pub markers: &'w Markers,
    pub progress: Option<&'w ShownProgress<'w>>,
    pub evidence: &'w LogEvidence,
}

impl Words<'_> {
    fn node(&self) -> &NodeView {
        self.layout.rows.nodes[self.row]
    }

    pub(super) fn notes(&self, rejection: Vec<Note>, stale: &[RemovedEntryVm]) -> Notes {
        let (layout, node) = (self.layout, self.node());
        let machine = Side::remark(layout, node).map(Note::anywhere);
        let is_machine_named = layout.context.subject.layers.has(Layer::StateMachine);
        let named_machine = machine.clone().filter(|_| is_machine_named);
        let vote = durability::vote_texts(layout.context, node).map(|texts| {
            Note::anywhere(Draft::new(LabelStyle::Strong, texts).at(Align::Start, LEFT_MARGIN))
        });
        if !layout.has_words(node.id) {
            return Notes { notes: Vec::from_iter(named_machine), ..Notes::default() };
        }
        // The values that the subject names come before everything else.
        let (mut notes, mut remarks) = self.markers.values_without_labels(layout, node);
        let carets = self.evidence.carets.as_ref();
        let values = self.progress.iter().flat_map(|it| it.named_values(layout, carets));
        notes.extend(values.map(|(draft, x)| Note::at(draft.at(Align::Centre, x), x)));
        remarks.splice(0..0, named_machine);
        notes.extend(rejection);
        notes.extend(durability::entry_note(layout, node));
        notes.extend(vote);
        notes.extend(self.stale(stale));
        notes.extend(self.evidence.notes.iter().cloned());
        remarks.extend(self.evidence.remarks.iter().cloned());
        remarks.extend(client::remark(layout, node.id).map(Note::anywhere));
        remarks.extend(self.joint_voters().into_iter().chain(self.snapshot()));
        let ready = self.ready();
        if notes.is_empty() && remarks.is_empty() { &mut notes } else { &mut remarks }
            .extend(ready);
        remarks.extend(self.partition());
        remarks.extend(machine.filter(|_| !is_machine_named && layout.geometry.table().is_none()));
        Notes { message: None, notes, remarks }
    }

    fn stale(&self, stale: &[RemovedEntryVm]) -> Option<Note> {
        let x = stale.last().map(|last| last.x + last.width)?;
        let keys = [keys::PICTURE_MARKER_STALE_LONG, keys::PICTURE_MARKER_STALE];
        let texts = keys.map(|key| self.layout.context.text(key));
        Some(Note::anywhere(Draft::new(LabelStyle::Caption, texts).at(Align::Start, x)))
    }

    /// Names the voters of a joint configuration, unless a count shows them.
    fn joint_voters(&self) -> Option<Note> {
        let (layout, node) = (self.layout, self.node());
        let is_own = |it| matches!(it, Decision::Commit { leader, .. } if leader == node.id);
        let texts =
            dots::joint_texts(layout.context, node).filter(|_| !layout.side.counts(is_own))?;
        Some(Note::anywhere(Draft::new(LabelStyle::Value, texts).at(Align::Start, LEFT_MARGIN)))
    }

    /// Marks a snapshot that covers more than the compacted entries.
    fn snapshot(&self) -> Option<Note> {
        let (layout, node) = (self.layout, self.node());
        let snapshot = Some(snapshot_index(node)).filter(|it| *it > node.log.snapshot.0)?;
        let text = layout.context.fill(keys::PICTURE_LOGS_SNAPSHOT_AT, args![snapshot]);
        let x = layout.columns.right(snapshot);
        Some(Note::at(Draft::new(LabelStyle::Caption, [format!("{text} ↑")]).at(Align::End, x), x))
    }

    /// Describes a Ready that has messages, unless the head lists it.
    fn ready(&self) -> Option<Note> {
        let (layout, context, node) = (self.layout, self.layout.context, self.node());
        let is_in_head = self.progress.is_none() && shows_ready(layout, node);
        if !context.shows_ready() || is_in_head {
            return None;
        }
        let texts = compact_work_texts(context, node)?
            .map(|text| context.fill(keys::WORD_LABELLED, args![name = "Ready", text]));
        let draft = Draft::new(LabelStyle::Caption, texts);
        // Among the labels of the bars there is no room for a pointer.
        let note = if layout.geometry.table().is_some() { Note::pointing_at } else { Note::at };
        Some(match unpersisted(context, node).filter(|_| node.host.threads.is_empty()) {
            Some((_, last)) => {
                let x = layout.columns.centre(last);
                note(draft.at(Align::Start, x - POINTER_INSET), x)
            }
            None => Note::anywhere(draft.at(Align::End, layout.right() - 1)),
        })
    }

    /// Names the side of a partition, unless a wide head already says that the node is isolated.
    fn partition(&self) -> Option<Note> {
        let layout = self.layout;
        let is_in_head = self.node().isolated && layout.geometry.progress == ProgressLayout::Block;
        let texts =
            layout.rows.partition_texts(layout.context, self.row).filter(|_| !is_in_head)?;
        Some(Note::anywhere(Draft::new(LabelStyle::Caption, texts).at(Align::End, layout.right())))
    }
}
