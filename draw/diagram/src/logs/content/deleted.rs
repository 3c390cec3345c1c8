//! The entries that were removed from a log, with the cause.
use super::caption::{Anchor, Caption};
use crate::content::entries::Entry;
use crate::content::labels;
use crate::context::Context;
use crate::demand::index_set::Span;
use crate::request::layers::Layer;
use causes::evidence::Removal;
use cluster::event::TruncateReason;
use cluster::view::{EntryView, NodeView, StorageView};
use i18n::{args, keys};
use raft_core::Index;

/// The most stale entries that are read from the end of `Storage`. No pane has more columns than
/// this after its last fold.
const MAX_STALE_AT_END: Index = 32;

pub(crate) struct Deleted {
    /// The first few removed entries and, if `is_stale`, also the last few. Never empty.
    pub entries: Vec<Entry>,
    /// The index range of all removed entries.
    pub span: Span,
    /// Whether the entries are gone from the log but still in `Storage`.
    pub is_stale: bool,
    /// Whether the entries were lost in a crash or with the disk, and not removed by raft.
    pub is_lost: bool,
    /// Whether no entries have replaced these, so that they are drawn in the log's own row.
    pub is_in_place: bool,
    /// Whether the first entry is a torn record, which reached the disk only in part.
    pub is_torn: bool,
    pub captions: Vec<Caption>,
}

impl Deleted {
    pub(crate) fn new(context: &Context, node: &NodeView) -> Option<Self> {
        let has_storage = context.is_etcd_view() && !context.hides(Layer::Storage);
        let stale = if has_storage { stale_entries(context, node) } else { Vec::new() };
        let removal = context.run.struck(node.id).map(|it| &*it.removal);
        // A conflict replaces everything after it, so the stale entries end where `Storage` ends.
        let (views, last): (&[EntryView], _) = match &stale[..] {
            [] => (&removal?.entries, removal?.last),
            stale => (stale, context.run.storage(node).last),
        };
        let is_loss =
            |it: &Removal| matches!(it.reason, TruncateReason::Crash | TruncateReason::DiskLost);
        let span = (views.first()?.index, last);
        let mut deleted = Deleted {
            entries: views.iter().map(|view| Entry::plain(context, node.id, view)).collect(),
            span,
            is_stale: !stale.is_empty(),
            is_lost: stale.is_empty() && removal.is_some_and(is_loss),
            is_in_place: span.0 > node.log.last,
            is_torn: stale.is_empty() && removal.is_some_and(|it| it.is_torn),
            captions: Vec::new(),
        };
        if deleted.is_stale {
            let keys = [keys::PICTURE_STRUCK_STALE, keys::PICTURE_STRUCK_STALE_SHORT];
            let wordings = keys.map(|key| context.text(key)).to_vec();
            deleted.captions.push(deleted.caption(context, wordings));
        } else if let Some(removal) = removal
            && context.disclosure.verdicts
        {
            deleted.explain(context, node, removal);
        }
        if let Some(wording) = removal.and_then(|it| replaced(context, it))
            && let Some(caption) = deleted.captions.last_mut()
        {
            caption.elsewhere = vec![wording];
            // The shelf ends before stale entries, although the value `Storage` includes them.
            if deleted.is_stale {
                let (range, fate) = (labels::range(span), &caption.beside[0]);
                let stale = context.fill(keys::PICTURE_STRUCK_RANGE, args![range, fate]);
                caption.elsewhere.insert(0, stale);
            }
        }
        Some(deleted)
    }

    fn explain(&mut self, context: &Context, node: &NodeView, removal: &Removal) {
        let (first, last) = self.span;
        if self.is_torn {
            let keys = [keys::PICTURE_STRUCK_TORN, keys::PICTURE_STRUCK_TORN_SHORT];
            let wordings = keys.map(|key| context.text(key)).to_vec();
            self.captions.push(Caption::movable(Anchor::DeletedEntry(first), wordings).bad());
        }
        if self.is_torn && first == last {
            return;
        }
        // A backoff already shows the conflict.
        let wordings = if context.run.repair(node.id).is_some() && !self.is_lost {
            let count = last - first + 1;
            let keys = [keys::PICTURE_STRUCK_OLD, keys::PICTURE_STRUCK_DELETED];
            keys.map(|key| context.fill(key, args![count])).to_vec()
        } else {
            cause(context, removal)
        };
        self.captions.push(self.caption(context, wordings).bad());
    }

    /// Returns a caption for the removed entries. If it has to move away from them, it names their
    /// index range, followed by the shortest of `wordings` or by a note that they were lost.
    fn caption(&self, context: &Context, wordings: Vec<String>) -> Caption {
        let (range, fate) = (labels::range(self.span), &wordings[wordings.len() - 1]);
        let entries = labels::entries(context.locale, self.span.0, self.span.1);
        // The text calls the entries "old" only if raft has replaced them.
        let elsewhere = if self.is_in_place {
            format!("{entries} {fate}")
        } else if self.is_lost {
            context.fill(keys::PICTURE_STRUCK_LOST_EARLIER, args![entries])
        } else {
            context.fill(keys::PICTURE_STRUCK_RANGE, args![range, fate])
        };
        Caption::at(Anchor::Deleted, wordings).or_elsewhere(vec![elsewhere])
    }
}

/// Says what a conflict has removed, for a caption that is not beside the removed entries. It is
/// then near the new ones, which must not seem to be stale or deleted.
pub(super) fn replaced(context: &Context, removal: &Removal) -> Option<String> {
    let TruncateReason::Conflict { index, .. } = removal.reason else {
        return None;
    };
    let fate = context.text(keys::PICTURE_STRUCK_REPLACED);
    let shows_commands = context.shows(Layer::Commands);
    Some(match &removal.entries[..] {
        [only] if shows_commands && !only.text.is_empty() => format!("{} {fate}", only.text),
        _ => context.fill(
            keys::PICTURE_STRUCK_RANGE,
            args![range = labels::range((index, removal.last)), fate],
        ),
    })
}

/// Returns the first and the last few entries that are in `Storage` but no longer in the log.
/// `StorageView` lists only the first few, but the last ones are the least likely to be folded.
fn stale_entries(context: &Context, node: &NodeView) -> Vec<EntryView> {
    let StorageView { mut stale, last, .. } = context.run.storage(node);
    if let Some(known) = stale.last().map(|it| it.index)
        && known < last
    {
        let first = known.max(last.saturating_sub(MAX_STALE_AT_END)) + 1;
        let places = context.run.entries.places(node.id, first..=last);
        stale.extend(places.into_iter().flat_map(|it| it.storage.entries));
    }
    stale
}

/// Says why entries were removed, longest wording first.
pub(crate) fn cause(context: &Context, removal: &Removal) -> Vec<String> {
    let keys: &[_] = match removal.reason {
        // With a rule off, an append also deletes the entries that it matches.
        TruncateReason::Conflict { old_term, new_term, .. } if old_term == new_term => {
            &[keys::PICTURE_STRUCK_NO_CONFLICT, keys::PICTURE_STRUCK_DELETED]
        }
        TruncateReason::Conflict { leader, index, .. } => {
            let leader = labels::node(leader);
            let keys = [
                keys::PICTURE_STRUCK_CONFLICT,
                keys::PICTURE_STRUCK_CONFLICT_SHORT,
                keys::PICTURE_STRUCK_DELETED,
            ];
            return keys.map(|key| context.fill(key, args![leader = leader, index])).to_vec();
        }
        TruncateReason::Crash => &[keys::PICTURE_STRUCK_UNSYNCED, keys::PICTURE_FLIGHT_LOST],
        TruncateReason::DiskLost => &[keys::PICTURE_STRUCK_DISK, keys::PICTURE_FLIGHT_LOST],
        TruncateReason::Snapshot { .. } => {
            &[keys::PICTURE_STRUCK_SNAPSHOT, keys::PICTURE_STRUCK_REPLACED]
        }
        TruncateReason::Unrecorded => &[keys::PICTURE_STRUCK_DELETED],
    };
    keys.iter().map(|key| context.text(*key)).collect()
}
