//! A rejected append, from the follower's failed check to the leader's backoff.

use super::label::{Align, Draft, LabelStyle, LabelVm};
use super::notes::{Note, POINTER_INSET};
use super::progress::ShownProgress;
use super::{Layout, OutlineKind, OutlineVm, carets};
use crate::context::DiagramContext;
use crate::labels::range;
use crate::transit::narrated_message;
use cluster::event::LogEvent;
use cluster::view::{MessageView, NodeView};
use i18n::{args, keys};
use raft_core::{Index, MessageType, ProgressState, Term};

/// The minimum width of an outline, whose index might be in a folded range.
const MIN_OUTLINE_WIDTH: i32 = 10;

/// What a lane shows of a rejection.
#[derive(Default)]
pub(super) struct Annotations {
    pub outlines: Vec<OutlineVm>,
    pub notes: Vec<Note>,
    /// The words above the entries that the leader has skipped.
    pub caption: Option<LabelVm>,
}

/// Returns the index that a rejection compared in this step. Its column is highlighted in all
/// lanes.
pub(super) fn compared_index(context: &DiagramContext) -> Option<Index> {
    context.log_events().rev().find_map(|event| match event {
        LogEvent::AppRejected { index, .. } => Some(*index),
        LogEvent::RejectHandled { rejected, stale: false, .. } => Some(*rejected),
        _ => None,
    })
}

/// Builds the annotations in one node's lane.
struct Annotator<'m> {
    layout: &'m Layout<'m>,
    node: &'m NodeView,
    annotations: Annotations,
}

/// Returns the annotations of a rejection in the lane of `node`, which can be the follower or the
/// leader.
pub(super) fn annotations(
    layout: &Layout,
    node: &NodeView,
    progress: Option<&ShownProgress>,
) -> Annotations {
    let mut annotator = Annotator { layout, node, annotations: Annotations::default() };
    if !annotator.annotate_this_step()
        && !annotator.annotate_response()
        && let Some(progress) = progress
    {
        annotator.annotate_backoff(progress);
    }
    annotator.annotate_next_check(progress);
    let mut annotations = annotator.annotations;
    if !layout.has_words(node.id) {
        annotations.outlines.retain(|it| it.kind == OutlineKind::Rejected);
        annotations.caption = None;
    }
    // A stale leader has the carets of another one in that place.
    annotations.caption.take_if(|_| progress.is_some());
    annotations
}

impl Annotator<'_> {
    /// Outlines a rejection that the node issued, or that a leader handled, in this step. Returns
    /// whether there is one.
    fn annotate_this_step(&mut self) -> bool {
        let (context, id) = (self.layout.context, self.node.id);
        for event in context.log_events().rev() {
            match *event {
                LogEvent::AppRejected { follower, index, leader_term, hint, .. }
                    if follower == id =>
                {
                    self.mismatch(index, leader_term);
                    let start = index.min(self.node.log.last);
                    if context.shows_hints() && hint < start {
                        self.outline(OutlineKind::Skipped, hint + 1, start);
                    }
                    self.hint(hint, Some(search_text(hint)));
                }
                LogEvent::RejectHandled {
                    leader, follower, rejected, hint, stale: false, ..
                } if follower == id => {
                    self.mismatch(rejected, context.term_at(leader, rejected).unwrap_or(0));
                    self.hint(hint, None);
                }
                LogEvent::RejectHandled {
                    leader,
                    hint,
                    hint_term,
                    search,
                    state: ProgressState::Probe,
                    stale: false,
                    ..
                } if leader == id && hint_term > 0 => {
                    self.search(hint, hint_term, search);
                }
                _ => continue,
            }
            return true;
        }
        false
    }

    /// Outlines a rejection that is in the node's outbox or in flight. Returns whether there is
    /// one.
    fn annotate_response(&mut self) -> bool {
        let id = self.node.id;
        let is_rejection = |message: &&MessageView| {
            message.from == id && message.kind == MessageType::MsgAppResp && message.reject
        };
        let (context, node) = (self.layout.context, self.node);
        let Some(message) = node.host.outbox.iter().chain(&context.messages).rfind(is_rejection)
        else {
            return false;
        };
        // Either log can have changed since the check.
        match context.term_at(message.to, message.index) {
            Some(term) if context.term_at(id, message.index) != Some(term) => {
                self.mismatch(message.index, term)
            }
            _ => self.outline(OutlineKind::Rejected, message.index, message.index),
        }
        self.hint(message.reject_hint, Some(search_text(message.reject_hint)));
        true
    }

    /// Keeps the last hint outlined until the follower has accepted the leader's entries.
    fn annotate_backoff(&mut self, progress: &ShownProgress) {
        let context = self.layout.context;
        let is_probing = progress.now.state == ProgressState::Probe && !context.is_predicting;
        let repair = context.evidence.repair(self.node.id);
        if let Some(repair) = repair.filter(|it| is_probing && it.matched.is_none()) {
            self.hint(repair.last().hint.index, None);
        }
    }

    /// Outlines the entry that a probing append in flight will make the node compare.
    fn annotate_next_check(&mut self, progress: Option<&ShownProgress>) {
        let is_append = |message: &&MessageView| {
            message.to == self.node.id && message.kind == MessageType::MsgApp
        };
        let Some(message) = self.layout.context.messages.iter().find(is_append) else {
            return;
        };
        let is_probing =
            progress.is_some_and(|progress| progress.now.state == ProgressState::Probe);
        let context = self.layout.context;
        let subject = &context.subject.nodes;
        let is_narrated = context.selected == Some(self.node.id)
            || subject.first() == Some(&self.node.id)
            || !context.is_about_evidence() && subject.contains(&self.node.id);
        if is_probing && is_narrated && !context.holds_back_answers && !context.is_predicting {
            let (index, term) = (message.index, message.log_term);
            self.outline(OutlineKind::Compared, index, index);
            // Of several probes at once, the words go with the one that is drawn in full.
            let narrated = narrated_message(context);
            let is_other = |it: &MessageView| {
                Some(it.id.0) == narrated && it.kind == MessageType::MsgApp && it.to != message.to
            };
            if index > 0 && !context.messages.iter().any(is_other) {
                let columns = self.layout.columns;
                let texts = [keys::PICTURE_REJECT_CHECK, keys::PICTURE_REJECT_CHECK_SHORT];
                let texts = texts.map(|key| context.fill(key, args![index, term]));
                let draft =
                    Draft::new(LabelStyle::Caption, texts).at(Align::Start, columns.left(index));
                self.annotations.notes.push(Note::pointing_at(draft, columns.centre(index)));
            }
        }
    }

    fn outline(&mut self, kind: OutlineKind, first: Index, last: Index) {
        if first > 0 {
            let mut extent = self.layout.columns.extent(first, last);
            extent.width = extent.width.max(MIN_OUTLINE_WIDTH);
            self.annotations.outlines.push(OutlineVm { kind, extent });
        }
    }

    /// Outlines the index at which the check failed, and says why it failed.
    fn mismatch(&mut self, index: Index, leader: Term) {
        let context = self.layout.context;
        let texts = match context.term_at(self.node.id, index) {
            Some(own) => [
                context.fill(keys::PICTURE_REJECT_TERM, args![own, leader]),
                format!("{own} ≠ {leader}"),
            ],
            None => [
                context.fill(keys::PICTURE_REJECT_MISSING_AT, args![index]),
                context.text(keys::PICTURE_REJECT_MISSING),
            ],
        };
        self.outline(OutlineKind::Rejected, index, index);
        let x = self.layout.columns.centre(index);
        let draft = Draft::new(LabelStyle::Rejection, texts).at(Align::Start, x - POINTER_INSET);
        self.annotations.notes.push(Note::pointing_at(draft, x));
    }

    /// Outlines and labels the hinted entry. `long_text` is used if there is room for it.
    fn hint(&mut self, hint: Index, long_text: Option<String>) {
        if !self.layout.context.shows_hints() {
            return;
        }
        self.outline(OutlineKind::Found, hint, hint);
        let columns = self.layout.columns;
        let texts = long_text.into_iter().chain([format!("RejectHint {hint}")]);
        // The label ends at the hint, because the rejected index and its label are further right.
        let draft = Draft::new(LabelStyle::Strong, Vec::from_iter(texts))
            .at(Align::End, columns.centre(hint) + POINTER_INSET);
        self.annotations.notes.push(Note::pointing_at(draft, columns.centre(hint)));
    }

    /// Outlines the leader's search from `hint` back to `found`, the last entry of at most `term`.
    fn search(&mut self, hint: Index, term: Term, found: Index) {
        let context = self.layout.context;
        let stop = context.fill(keys::PICTURE_REJECT_STOPS, args![found]);
        let mut texts = vec![stop, format!("findConflictByTerm → {found}")];
        if found < hint {
            self.outline(OutlineKind::Skipped, found + 1, hint);
            let skipped = range((found + 1, hint));
            if self.layout.geometry.table().is_some() {
                let text = context.fill(keys::PICTURE_REJECT_SKIPPED, args![skipped, term]);
                let x = self.layout.columns.extent(found + 1, hint).centre();
                let draft = Draft::new(LabelStyle::Strong, [text]).at(Align::Centre, x);
                self.annotations.caption = carets::line(self.layout).pack(&[draft]).pop();
            } else {
                texts.insert(
                    0,
                    context.fill(keys::PICTURE_REJECT_SKIPS, args![skipped, term, found]),
                );
            }
        }
        if !context.is_etcd_view() {
            texts =
                vec![context.fill(keys::PICTURE_REJECT_SEARCH, args![leader = self.node.id, term])];
        }
        self.outline(OutlineKind::Found, found, found);
        let columns = self.layout.columns;
        let draft = Draft::new(LabelStyle::Strong, texts).at(Align::Start, columns.left(found));
        self.annotations.notes.push(Note::pointing_at(draft, columns.centre(found)));
    }
}

fn search_text(hint: Index) -> String {
    format!("findConflictByTerm → RejectHint {hint}")
}
