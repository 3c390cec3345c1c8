//! A rejected append, from the follower's failed check and its hint to the leader's search.
use super::caption::{Anchor, Caption};
use super::context::DiagramContext;
use super::deleted::Deleted;
use super::demand::Mode;
use super::index_set::Span;
use super::inspected::Target;
use super::labels;
use super::progress::{Progress, caret_names};
use super::subject::Layer;
use analysis::evidence::Repair;
use cluster::event::LogEvent;
use cluster::view::{MessageView, NodeView};
use i18n::{args, keys};
use raft_core::{EntryId, Index, MessageType, ProbeStrategy, ProgressState};

/// The indexes that a leader has checked in a follower's log.
pub(crate) struct Backoff {
    /// Oldest first. There is at least one.
    pub rejected: Vec<Index>,
    /// The index that is checked next, or at which the logs have agreed.
    pub end: Option<Index>,
    pub has_agreed: bool,
}

/// The entries that a leader has skipped in its own log while handling a rejection's hint.
pub(crate) struct Search {
    pub skipped: Span,
}

/// The backoff, hints and captions that a lane shows about rejected appends.
#[derive(Default)]
pub(super) struct Rejections {
    pub backoff: Option<Backoff>,
    pub hints: Vec<Index>,
    pub search: Option<Search>,
    /// The entries that the captions name.
    pub named: Vec<Index>,
    pub named_deleted: Option<Index>,
    /// Most important first.
    pub captions: Vec<Caption>,
}

impl Rejections {
    pub(super) fn new(
        context: &DiagramContext,
        node: &NodeView,
        progress: Option<&Progress>,
        deleted: Option<&Deleted>,
    ) -> Self {
        let mut rejections = Rejections::default();
        let repair = context.run.repair(node.id);
        let is_narrated = context.narrated.nodes.contains(&node.id);
        if repair.is_some() || is_narrated || !context.narrated.is_leading {
            rejections.add_hint(context, node, repair, deleted);
        }
        if let Some(repair) = repair {
            rejections.hints.extend(repair.rejections.iter().map(|it| it.hint.index));
        }
        // The block for a pending snapshot replaces the backoff that led to that snapshot.
        let has_slab = progress.is_some_and(|it| it.pending_snapshot.is_some());
        if let Some(repair) = repair
            && !has_slab
        {
            rejections.add_backoff(context, node, repair);
        }
        // A probe gets a caption during an unfinished backoff. Without a backoff, it gets one only
        // in free play or on a card that is about `Progress`.
        let is_subject = match repair {
            Some(repair) => repair.matched.is_none(),
            None => {
                context.lesson.mode != Mode::Card || context.subject.layers.has(Layer::Progress)
            }
        };
        if let Some(progress) = progress
            && is_subject
        {
            rejections.add_probe(context, node, progress);
        }
        if let Some(index) = repair.and_then(|it| it.matched)
            && context.lesson.disclosure.verdicts
        {
            let keys = [keys::PICTURE_HOPS_MATCH, keys::PICTURE_HOPS_MATCH_SHORT];
            let wordings = keys.map(|key| context.fill(key, args![index]));
            rejections.captions.push(Caption::at(Anchor::Track(index), wordings.to_vec()));
        }
        rejections.add_search(context, node);
        rejections
    }

    fn add_hint(
        &mut self,
        context: &DiagramContext,
        node: &NodeView,
        repair: Option<&Repair>,
        deleted: Option<&Deleted>,
    ) {
        let disclosure = context.lesson.disclosure;
        let remembered = repair.and_then(|repair| match repair.matched {
            None if disclosure.leftovers => Some(repair.last()),
            Some(_) if disclosure.verdicts && compares_repairs(context) => Some(repair.first()),
            Some(_) if disclosure.verdicts => Some(repair.last()),
            _ => None,
        });
        let Some(hint) = present_hint(context, node).or(remembered.map(|it| it.hint)) else {
            return;
        };
        let strategy = repair.and_then(|it| it.last().strategy).unwrap_or(context.run.probe);
        let anchor = hint_anchor(context, node, hint, deleted);
        if let Some(wording) = hint_wording(context, strategy, hint) {
            self.captions.push(Caption::movable(anchor, vec![wording]));
            match anchor {
                Anchor::DeletedEntry(index) => self.named_deleted = Some(index),
                Anchor::Entry(index) => self.named.push(index),
                _ => {}
            }
            self.hints.push(hint.index);
        } else if compares_repairs(context) {
            let wording = context.text(keys::PICTURE_HOPS_NO_HINT);
            self.captions.push(Caption::movable(Anchor::Deleted, vec![wording]));
        }
    }

    fn add_backoff(&mut self, context: &DiagramContext, node: &NodeView, repair: &Repair) {
        let rejected = Vec::from_iter(repair.rejections.iter().map(|it| it.index));
        let (count, compares) = (rejected.len(), compares_repairs(context));
        if context.lesson.disclosure.verdicts && (count > 1 || compares) {
            let total = context.fill(keys::PICTURE_HOPS_TOTAL, args![count]);
            self.captions.push(Caption::movable(Anchor::Track(rejected[0]), vec![total]).bad());
        }
        if !compares {
            self.captions.extend(reason(context, node, repair));
        }
        self.backoff =
            Some(Backoff { rejected, end: repair.end(), has_agreed: repair.matched.is_some() });
    }

    fn add_probe(&mut self, context: &DiagramContext, node: &NodeView, progress: &Progress) {
        let Some(index @ 1..) = progress.probed else {
            return;
        };
        // A follower checks no entry before its commit index.
        if index < node.log.committed || progress.needs_snapshot {
            return;
        }
        let named = &context.subject.values.0;
        let names_other = !named.is_empty() && named.iter().all(|(_, it)| *it != Target::Next);
        if !context.lesson.disclosure.forecasts || context.is_at_card() && names_other {
            return;
        }
        let checks = context.fill(keys::PICTURE_REJECT_CHECK, args![index]);
        let name = format!("{} {}", caret_names(context.depth)[1], progress.next);
        let whole = context.fill(keys::WORD_LABELLED, args![name, text = checks]);
        self.captions.push(Caption::movable(Anchor::Track(progress.next), vec![whole]));
    }

    /// Adds the leader's search from the hinted index back to its last entry whose term is at most
    /// the hinted term. The search is shown only in the step in which it happens.
    fn add_search(&mut self, context: &DiagramContext, node: &NodeView) {
        let search = context.run.log_events().rev().find_map(|event| match *event {
            LogEvent::RejectHandled {
                leader,
                hint,
                hint_term: term @ 1..,
                search,
                state: ProgressState::Probe,
                stale: false,
                ..
            } if leader == node.id => Some((hint.min(node.log.last), term, search)),
            _ => None,
        });
        let Some((start, term, found)) = search else {
            return;
        };
        if found < start {
            let skipped = (found + 1, start);
            let args = args![skipped = labels::range(skipped), term];
            let wording = context.fill(keys::PICTURE_REJECT_SKIPPED, args);
            self.captions.push(Caption::movable(Anchor::Search, vec![wording]));
            self.search = Some(Search { skipped });
        }
        let stops = context.fill(keys::PICTURE_REJECT_STOPS, args![found]);
        self.captions.push(Caption::at(Anchor::Entry(found), vec![stops]));
        self.named.push(found);
    }
}

/// Returns whether the picture is a card that compares several finished backoffs.
fn compares_repairs(context: &DiagramContext) -> bool {
    let finished = context.run.evidence.repairs.iter().filter(|it| it.matched.is_some());
    context.lesson.mode == Mode::Card && finished.count() > 1
}

/// Returns the hint of a rejection that `node` has just issued, that is in its outbox or in flight,
/// or that the leader has just handled.
fn present_hint(context: &DiagramContext, node: &NodeView) -> Option<EntryId> {
    let in_step = context.run.log_events().rev().find_map(|event| match *event {
        LogEvent::AppRejected { follower, hint, hint_term, .. }
        | LogEvent::RejectHandled { follower, hint, hint_term, stale: false, .. }
            if follower == node.id =>
        {
            Some(EntryId { index: hint, term: hint_term })
        }
        _ => None,
    });
    let is_rejection = |message: &&MessageView| {
        message.from == node.id && message.kind == MessageType::MsgAppResp && message.reject
    };
    let pending = node.host.outbox.iter().chain(&context.run.messages).rfind(is_rejection);
    in_step.or(pending.map(|it| EntryId { index: it.reject_hint, term: it.log_term }))
}

/// Returns where the caption of a hint points: at the hinted entry, even if that is now deleted,
/// but never at an entry that has replaced it.
fn hint_anchor(
    context: &DiagramContext,
    node: &NodeView,
    hint: EntryId,
    deleted: Option<&Deleted>,
) -> Anchor {
    // A hint with only the last index has no term to compare.
    let fits = |term| hint.term == 0 || hint.term == term;
    let matched = context.run.repair(node.id).and_then(|repair| repair.matched);
    let is_replaced = matched.is_some_and(|matched| matched < hint.index);
    let mut old = deleted.iter().flat_map(|it| &it.entries);
    if !is_replaced && context.run.term_at(node.id, hint.index).is_some_and(fits) {
        Anchor::Entry(hint.index)
    } else if old.any(|entry| entry.index == hint.index && fits(entry.term)) {
        Anchor::DeletedEntry(hint.index)
    } else {
        Anchor::Node
    }
}

/// Returns the text for a rejection's hint, or `None` if the probe strategy ignores hints.
pub(super) fn hint_wording(
    context: &DiagramContext,
    strategy: ProbeStrategy,
    EntryId { index, term }: EntryId,
) -> Option<String> {
    Some(match strategy {
        ProbeStrategy::Decrement => return None,
        ProbeStrategy::LastIndex if context.is_etcd_view() => format!("RejectHint {index}"),
        _ if context.is_etcd_view() => format!("RejectHint {index}, LogTerm {term}"),
        ProbeStrategy::TermHint if term > 0 => {
            context.fill(keys::PICTURE_HOPS_TERM_HINT, args![index, term])
        }
        _ => context.fill(keys::PICTURE_HOPS_LAST_INDEX, args![index]),
    })
}

/// Returns a caption that says why the follower rejected the latest append. It uses the past tense
/// once the logs have matched or the follower's log has changed at that index.
fn reason(context: &DiagramContext, node: &NodeView, repair: &Repair) -> Option<Caption> {
    let (rejection, has_matched) = (repair.last(), repair.matched.is_some());
    let index = rejection.index;
    if rejection.log_end.is_some() {
        let is_over = has_matched || index <= node.log.last;
        let key = if is_over { keys::PICTURE_REJECT_LACKED } else { keys::PICTURE_REJECT_LACKS };
        let wording = context.fill(key, args![index]);
        return Some(Caption::movable(Anchor::Track(index), vec![wording]).bad());
    }
    // The follower of a trace can reject an append although the terms agree.
    let (own, leader) = rejection.terms.filter(|(own, leader)| own != leader)?;
    let is_over = has_matched || context.run.term_at(node.id, index) != Some(own);
    let key = if is_over { keys::PICTURE_REJECT_HAD_TERM } else { keys::PICTURE_REJECT_TERM };
    let wording = context.fill(key, args![own, leader]);
    // If `Next` has moved to the rejected index, its caret replaces the cross that marks the
    // rejection, so the caption points at the entry instead.
    let is_under_next = !is_over && repair.end() == Some(index - 1);
    let anchor = if is_under_next { Anchor::Entry(index) } else { Anchor::Track(index) };
    // Once the conflict is resolved, the caption must stay beside its anchor. Anywhere else it
    // would seem to be about a different entry.
    let elsewhere = if is_over { Vec::new() } else { vec![context.about_entry(index, &wording)] };
    Some(Caption::at(anchor, vec![wording]).or_elsewhere(elsewhere).bad())
}
