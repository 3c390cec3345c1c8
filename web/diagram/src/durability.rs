//! Says what is not on disk yet: the entry in focus, and a vote.

use crate::Layout;
use crate::context::DiagramContext;
use crate::label::{Align, Draft, LabelStyle};
use crate::notes::{Note, POINTER_INSET};
use cluster::view::{Durability, NodeView};
use i18n::{args, keys};

/// Says where the entry in focus is, until the node has applied it.
pub(super) fn entry_note(layout: &Layout, node: &NodeView) -> Option<Note> {
    let context = layout.context;
    let (_, index) = context.highlights.focus.filter(|(id, _)| *id == node.id)?;
    let entry = context.entries.in_range(node.id, index..=index).pop()?;
    let keys: &[_] = match entry.durability {
        _ if index <= node.log.machine || !layout.columns.shows(index) => return None,
        Durability::Unstable => &[keys::PICTURE_DURABLE_MEMORY, keys::MARKS_UNSTABLE],
        Durability::Written => {
            &[keys::PICTURE_DURABLE_WRITTEN, keys::PICTURE_DURABLE_WRITTEN_SHORT]
        }
        Durability::Stored => &[keys::PICTURE_DURABLE_SYNCED, keys::MARKS_STORED],
    };
    let (texts, x) = (keys.iter().map(|key| context.text(*key)), layout.columns.centre(index));
    let draft = Draft::new(LabelStyle::Strong, Vec::from_iter(texts));
    Some(Note::pointing_at(draft.at(Align::Start, x - POINTER_INSET), x))
}

/// Says that a node's vote is only in memory, longest text first.
pub(super) fn vote_texts(context: &DiagramContext, node: &NodeView) -> Option<[String; 2]> {
    let (term, vote, _) = node.host.synced_hard_state;
    let is_volatile = node.up && node.vote != 0 && (term, vote) != (node.term, node.vote);
    let keys = [keys::PICTURE_DURABLE_VOTE, keys::PICTURE_DURABLE_VOTE_SHORT];
    is_volatile.then(|| keys.map(|key| context.fill(key, args![vote = node.vote])))
}
