//! A rejected append, from the follower's failed check and its hint to the leader's search.
use super::caption::{Anchor, Caption};
use super::deleted::Deleted;
use super::progress::Progress;
use crate::content::labels;
use crate::content::labels::caret_names;
use crate::content::message_label::hint_wording;
use crate::context::Context;
use crate::demand::index_set::Span;
use crate::request::inspected::Target;
use crate::request::layers::Layer;
use causes::evidence::{self, BackoffPart, Rejection, Repair};
use cluster::event::LogEvent;
use cluster::view::{MessageView, NodeView};
use i18n::{args, keys};
use raft_core::{EntryId, Index, MessageType, NodeId, ProgressState};

/// The checks in a follower's log, and the moves of `Next` that they have caused.
#[derive(Default)]
pub(crate) struct Probes {
    /// Oldest first. There is at least one.
    pub rejected: Vec<Index>,
    /// Those of `rejected` at which the log still is as the check has found it.
    pub failed: Vec<Index>,
    /// The index that is checked next, or at which the logs have agreed.
    pub end: Option<Index>,
    pub has_agreed: bool,
    /// Whether a caption counts the rejections.
    has_total: bool,
    /// `Next` before and after each rejection, oldest first.
    pub moves: Vec<(Index, Index)>,
    /// The same for a snapshot that has followed the last rejection at once.
    pub snapshot_move: Option<(Index, Index)>,
}

/// The entries that a node has skipped in its own log, on its way to one that can match.
pub(crate) struct Search {
    pub skipped: Span,
    /// A follower's search leads to its hint, and a leader's starts there.
    pub part: BackoffPart,
}

/// The backoff, hints and captions that a lane shows about rejected appends.
#[derive(Default)]
pub(super) struct Rejections {
    pub backoff: Option<Probes>,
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
        context: &Context,
        node: &NodeView,
        progress: Option<&Progress>,
        deleted: Option<&Deleted>,
    ) -> Self {
        let repair = context.run.repair(node.id);
        // Once the logs have agreed, a headline is no longer about the backoff.
        if let Some(repair) = repair
            && repair.matched.is_some()
            && !context.run.evidence.is_summary
        {
            return Rejections::of_agreement(context, repair, progress);
        }
        let mut rejections = Rejections::default();
        let is_narrated = context.narrated.nodes.contains(&node.id);
        let latest = repair.and_then(Repair::handled_rejection);
        // The block for a pending snapshot replaces the backoff that led to it, after their step.
        let has_slab = progress.is_some_and(|it| it.pending_snapshot.is_some());
        if let Some(repair) = repair
            && (!has_slab || latest.is_some_and(|it| is_told(context, it)))
        {
            rejections.add_backoff(context, node, repair, progress);
        }
        let is_hint_unused = repair
            .and_then(|it| it.backoffs.last())
            .is_some_and(|it| it.state == ProgressState::Replicate);
        if !is_hint_unused && (repair.is_some() || is_narrated || !context.narrated.is_leading) {
            rejections.add_hint(context, node, repair, deleted);
        }
        if let Some(repair) = repair {
            rejections.hints.extend(repair.rejections.iter().map(|it| it.hint.index));
        }
        if context.disclosure.verdicts {
            rejections.add_move(context, latest);
        }
        // A rejected probe has a caption until `Next` moves. Any other has one only in free play or
        // on a card that is about `Progress`.
        let is_subject = match repair {
            Some(repair) => repair.matched.is_none() && latest.is_none(),
            None => {
                !context.details.is_about_subject || context.subject.layers.has(Layer::Progress)
            }
        };
        if let Some(progress) = progress
            && is_subject
        {
            rejections.add_probe(context, node, progress);
        }
        rejections.captions.extend(repair.and_then(|it| agreement(context, it)));
        rejections.add_search(context, node);
        rejections.add_letters(context, node);
        rejections
    }

    /// Marks only the check that has passed. Beside a later `Match`, that would seem to be current.
    fn of_agreement(context: &Context, repair: &Repair, progress: Option<&Progress>) -> Self {
        if progress.is_some_and(|it| Some(it.matched) > repair.matched) {
            return Rejections::default();
        }
        let backoff = Probes {
            rejected: repair.rejections.iter().map(|it| it.index).collect(),
            end: repair.end(),
            has_agreed: true,
            ..Probes::default()
        };
        let captions = Vec::from_iter(agreement(context, repair));
        Rejections { backoff: Some(backoff), captions, ..Rejections::default() }
    }

    fn add_letters(&mut self, context: &Context, node: &NodeView) {
        let backoff = context.run.evidence.repairs.first().and_then(Repair::handled_rejection);
        if context.narrated.has_letters
            && let Some(backoff) = backoff
            && [backoff.follower, backoff.rejection.leader].contains(&node.id)
        {
            for (letter, part) in backoff.parts() {
                let captions = self.captions.iter_mut().filter(|it| it.part == Some(part));
                captions.for_each(|caption| caption.letter = Some(letter));
            }
        }
    }

    /// Labels the last arc, unless a caption counts the arcs of a finished repair.
    fn add_move(&mut self, context: &Context, latest: Option<evidence::HandledRejection>) {
        let arcs = self.backoff.as_ref().filter(|it| !it.has_total);
        let Some(&(before, after)) = arcs.and_then(|it| it.moves.last()) else {
            return;
        };
        let [_, name] = caret_names(context.look.depth);
        let wordings = vec![format!("{name} {before} → {after}"), format!("{before} → {after}")];
        self.captions
            .push(Caption::at(Anchor::Track(before), wordings).of_part(BackoffPart::Next).bad());
        if let Some(next) = latest.and_then(|it| it.backoff.next_after_snapshot) {
            let wording =
                context.fill(keys::PICTURE_REJECT_SNAPSHOT, args![next = format!("{name} {next}")]);
            self.captions.push(
                Caption::at(Anchor::Track(next), vec![wording]).of_part(BackoffPart::Snapshot),
            );
        }
    }

    fn add_hint(
        &mut self,
        context: &Context,
        node: &NodeView,
        repair: Option<&Repair>,
        deleted: Option<&Deleted>,
    ) {
        let disclosure = context.disclosure;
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
            let mut wordings = vec![wording.clone()];
            if context.is_etcd_view() {
                wordings.push(format!("RejectHint {}", hint.index));
            }
            wordings.push(context.fill(keys::PICTURE_HOPS_HINT_SHORT, args![index = hint.index]));
            let mut caption = Caption::at(anchor, wordings).of_part(BackoffPart::Hint);
            // A card about a finished repair shows which kind of hint it has used.
            if context.details.is_about_subject && !matches!(anchor, Anchor::Hint(_)) {
                caption = caption.or_elsewhere(vec![wording]);
            }
            self.captions.push(caption);
            if let (Anchor::Hint(_), Some(repair)) = (anchor, repair)
                && repair.last().hint == hint
                && repair.matched.is_none()
                && disclosure.verdicts
            {
                self.search = repair
                    .skipped_by_follower()
                    .map(|skipped| Search { skipped, part: BackoffPart::Hint });
            }
            match anchor {
                Anchor::DeletedEntry(index) => self.named_deleted = Some(index),
                Anchor::Hint(index) => self.named.push(index),
                _ => {}
            }
            self.hints.push(hint.index);
        } else if compares_repairs(context) {
            let wording = context.text(keys::PICTURE_HOPS_NO_HINT);
            self.captions.push(Caption::movable(Anchor::Deleted, vec![wording]));
        }
    }

    fn add_backoff(
        &mut self,
        context: &Context,
        node: &NodeView,
        repair: &Repair,
        progress: Option<&Progress>,
    ) {
        let rejected = Vec::from_iter(repair.rejections.iter().map(|it| it.index));
        let has_agreed = repair.matched.is_some();
        let still_fails = |rejection: &&Rejection| {
            !has_agreed
                && match rejection.terms {
                    Some((own, _)) => context.run.term_at(node.id, rejection.index) == Some(own),
                    None => node.log.last < rejection.index,
                }
        };
        let failed = repair.rejections.iter().map(|it| &**it).filter(still_fails);
        let mut moves =
            Vec::from_iter(repair.backoffs.iter().map(|it| (it.next_before, it.next_after)));
        if still_fails(&repair.last()) {
            self.captions.extend(reason(context, repair.last()));
        }
        let count = rejected.len();
        let has_total = context.disclosure.verdicts
            && has_agreed
            && (count > 1 || moves.is_empty() || compares_repairs(context));
        if has_total {
            let total = context.fill(keys::PICTURE_HOPS_TOTAL, args![count]);
            let start = moves.first().map_or(rejected[0], |(before, _)| *before);
            self.captions.push(Caption::movable(Anchor::Track(start), vec![total]).bad());
        }
        // Once `Next` has moved on, a single arc would start at `Match`, as if that had moved back.
        let last_move = moves.last().zip(progress);
        let has_moved_on =
            last_move.is_some_and(|((_, after), progress)| progress.matched >= *after);
        if has_moved_on && !has_total && !context.run.evidence.is_summary {
            moves.clear();
        }
        let backoff = repair.handled_rejection().map(|it| it.backoff);
        self.backoff = Some(Probes {
            rejected,
            failed: failed.map(|it| it.index).collect(),
            end: repair.end(),
            has_agreed,
            has_total,
            moves,
            snapshot_move: backoff.and_then(|it| Some((it.next_after, it.next_after_snapshot?))),
        });
    }

    fn add_probe(&mut self, context: &Context, node: &NodeView, progress: &Progress) {
        let Some(index @ 1..) = progress.probed else {
            return;
        };
        // A follower checks no entry before its commit index.
        if index < node.log.committed || progress.needs_snapshot {
            return;
        }
        let named = &context.subject.values.0;
        let names_other = !named.is_empty() && named.iter().all(|(_, it)| *it != Target::Next);
        if !context.disclosure.forecasts || context.is_at_subject() && names_other {
            return;
        }
        let checks = context.fill(keys::PICTURE_REJECT_CHECK, args![index]);
        let name = format!("{} {}", caret_names(context.look.depth)[1], progress.next);
        let whole = context.fill(keys::WORD_LABELLED, args![name, text = checks]);
        self.captions.push(Caption::at(Anchor::Track(progress.next), vec![whole]));
    }

    /// Adds the leader's search from the hinted index back to its last entry whose term is at most
    /// the hinted term.
    fn add_search(&mut self, context: &Context, node: &NodeView) {
        let mut backoffs =
            context.run.evidence.repairs.iter().filter_map(Repair::handled_rejection);
        if let Some(backoff) =
            backoffs.find(|it| it.rejection.leader == node.id && is_told(context, *it))
            && let Some(skipped) = backoff.skipped_by_leader()
        {
            let args = args![skipped = labels::range(skipped), term = backoff.backoff.hint.term];
            let keys = [keys::PICTURE_REJECT_SKIPPED, keys::PICTURE_REJECT_SKIPPED_SHORT];
            let wordings = keys.map(|key| context.fill(key, args)).to_vec();
            self.captions.push(Caption::at(Anchor::Search, wordings).of_part(BackoffPart::Search));
            self.search = Some(Search { skipped, part: BackoffPart::Search });
            self.named.push(backoff.backoff.search);
        }
    }
}

/// Returns whether the picture is a card that compares several finished backoffs.
fn compares_repairs(context: &Context) -> bool {
    let finished = context.run.evidence.repairs.iter().filter(|it| it.matched.is_some());
    context.details.is_about_subject && finished.count() > 1
}

/// Returns the hint of a rejection that `node` has just issued, that is in its outbox or in flight,
/// or that the leader has just handled.
fn present_hint(context: &Context, node: &NodeView) -> Option<EntryId> {
    let is_rejection = |message: &&MessageView| {
        message.from == node.id && message.kind == MessageType::MsgAppResp && message.reject
    };
    let pending = node.host.outbox.iter().chain(&context.run.messages).rfind(is_rejection);
    hint_in_step(context, node.id)
        .or(pending.map(|it| EntryId { index: it.reject_hint, term: it.log_term }))
}

/// Returns the last hint of a follower that this step has sent or handled.
pub(super) fn hint_in_step(context: &Context, node: NodeId) -> Option<EntryId> {
    context.run.log_events().rev().find_map(|event| match *event {
        LogEvent::AppRejected { follower, hint, hint_term, .. }
        | LogEvent::RejectHandled { follower, hint, hint_term, stale: false, .. }
            if follower == node =>
        {
            Some(EntryId { index: hint, term: hint_term })
        }
        _ => None,
    })
}

/// Returns where the caption of a hint points: at the hinted entry, even if that is now deleted,
/// but never at an entry that has replaced it.
fn hint_anchor(
    context: &Context,
    node: &NodeView,
    hint: EntryId,
    deleted: Option<&Deleted>,
) -> Anchor {
    // A hint with only the last index has no term to compare.
    let fits = |term| hint.term == 0 || hint.term == term;
    let matched = context.run.repair(node.id).and_then(|repair| repair.matched);
    let is_replaced = matched.is_some_and(|matched| matched < hint.index);
    let mut old = deleted.iter().flat_map(|it| &it.entries);
    let is_before_log = hint.index < node.log.first;
    if !is_replaced && (is_before_log || context.run.term_at(node.id, hint.index).is_some_and(fits))
    {
        Anchor::Hint(hint.index)
    } else if old.any(|entry| entry.index == hint.index && fits(entry.term)) {
        Anchor::DeletedEntry(hint.index)
    } else {
        Anchor::Node
    }
}

/// Returns a caption for the check that has passed, if there is one.
fn agreement(context: &Context, repair: &Repair) -> Option<Caption> {
    let index = repair.matched?;
    let keys = [keys::PICTURE_HOPS_MATCH, keys::PICTURE_HOPS_MATCH_SHORT];
    let wordings = keys.map(|key| context.fill(key, args![index])).to_vec();
    context.disclosure.verdicts.then(|| Caption::at(Anchor::Check(index), wordings))
}

/// Returns a caption that says why the follower has rejected an append.
fn reason(context: &Context, rejection: &Rejection) -> Option<Caption> {
    let index = rejection.index;
    let wording = match rejection.terms {
        None => context.fill(keys::PICTURE_REJECT_LACKS, args![index]),
        // The follower of a trace can reject an append although the terms agree.
        Some((own, leader)) if own == leader => return None,
        Some((own, leader)) => context.fill(keys::PICTURE_REJECT_TERM, args![own, leader]),
    };
    Some(Caption::at(Anchor::Check(index), vec![wording]).of_part(BackoffPart::Check).bad())
}

/// Returns whether a backoff is in this step, or its explanation is still on screen.
fn is_told(context: &Context, backoff: evidence::HandledRejection) -> bool {
    let is_own = |event: &LogEvent| matches!(*event, LogEvent::RejectHandled { follower, stale: false, .. } if follower == backoff.follower);
    context.narrated.has_letters || context.run.log_events().any(is_own)
}
