//! Headline rules for entries that become committed, or are known to be committed.

use super::action::Action;
use super::{clients, replication, vocabulary};
use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::view::{Durability, EntryView, HostStage, MessageView, NodeView};
use i18n::keys::*;
use raft_core::{Index, MessageType, NodeId, StateType};
use status::voters;

/// Describes the fsync that makes entries durable on a quorum, before the leader knows it.
///
/// The reason promises that every later leader has the entry. This is the paper's Leader
/// Completeness property: each later leader needs the vote of a node that persisted the entry in
/// the entry's own term, and that node denies its vote to any log without it.
pub(super) fn durable_on_quorum(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Node(NodeEvent::StageDone { node, stage: HostStage::WalSync, work }) = event else {
        return None;
    };
    let (first, last) = work.entries?;
    // The voters of a leader with a commit limit might be outdated.
    let leader = *step.leaders().first().filter(|it| commit_limit(step, it.id).is_none())?;
    let count_of = |entry: &EntryView| step.count_voters(leader, &step.durable_holders(entry));
    // The last entries of a batch can have too few copies while an inherited one has enough.
    let batch = step.lab.entries(*node, first..=last);
    let is_inherited = |entry: &EntryView| entry.term < leader.term && !entry.conf_change;
    let mut candidates = batch.iter().filter(|it| it.index == last || is_inherited(it));
    let entry = candidates.rfind(|it| count_of(it).is_quorum)?;
    // An entry of the leader's own term commits the inherited ones before it.
    let commits = |it: &&EntryView| it.term >= leader.term && count_of(it).is_quorum;
    let entry =
        if is_inherited(entry) { batch.iter().rfind(commits).unwrap_or(entry) } else { entry };
    let (count, last) = (count_of(entry), entry.index);
    let is_new = |entry: &EntryView| {
        let mut others = step.durable_holders(entry);
        others.retain(|id| id != node);
        leader.log.committed < entry.index && !step.count_voters(leader, &others).is_quorum
    };
    if !is_new(entry) {
        return None;
    }
    let (old, term) = (entry.term, leader.term);
    // Only entries of the leader's term are committed by counting their replicas.
    let mut entries = step.lab.entries(*node, first..=last);
    entries.retain(|it| it.index == last || it.term >= term && is_new(it));
    let (entry_count, value) = (entries.len(), Arg::Entries(entries));
    let args =
        typed_args![value, entry_count, leader = leader.id, index = last, earlier_term = old, term];
    let mut draft = Draft::new(TOLD_COMMITTED, args)
        .with_count(count.clone())
        .with_args(typed_args![holders = step.durable_holders(entry)])
        .etcd_reason(step, TOLD_ON_DISKS);
    // In a joint configuration, a quorum can be half of all voters or fewer.
    if let Some([incoming, outgoing]) = &count.halves {
        draft = draft.with_headline(TOLD_COMMITTED_JOINT).with_args(typed_args![
            have_new = incoming.have,
            all_new = incoming.voters.len(),
            have_old = outgoing.have,
            all_old = outgoing.voters.len()
        ]);
    }
    let draft = with_joint_reason(draft, leader);
    if old >= term {
        let draft = draft.reason(TOLD_COMMITTED_WHY);
        return Some(draft.suggest_step(TOLD_COMMITTED_NEXT));
    }
    // Whether a membership change is committed depends on the configuration its own leader used.
    (!entry.conf_change).then(|| {
        draft
            .fall_back_to(TOLD_OLDER)
            .about(&[leader.id, *node])
            .reason(TOLD_ON_DISKS)
            .reason(TOLD_OLD_ON_MAJORITY)
            .first_true_reason(&[TOLD_OLDER_WHY, TOLD_OLDER_UNCHECKED_WHY])
    })
}

fn commit_limit(step: &StepContext, leader: NodeId) -> Option<Index> {
    step.lab.cluster()?.raft(leader)?.commit_limit()
}

/// Describes a new leader that commits only up to the last but one membership change in its log.
pub(super) fn commit_limited(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Committed { node, .. }) = *event else {
        return None;
    };
    at_commit_limit(step, step.node(node)?)
}

/// Says that `leader` has reached its commit limit, if it has.
pub(super) fn at_commit_limit(step: &StepContext, leader: &NodeView) -> Option<Draft> {
    let index = commit_limit(step, leader.id).filter(|it| *it == leader.log.committed)?;
    let draft = Draft::new(TOLD_COMMIT_LIMITED, typed_args![node = leader.id, index]);
    Some(draft.at(&[index]).reason(TOLD_COMMIT_LIMITED_WHY))
}

/// Adds the nodes that have persisted `entry`. A headline does not count them, because the side
/// panel beside it counts acknowledgements.
pub(super) fn with_disks(step: &StepContext, draft: Draft, entry: &EntryView) -> Draft {
    draft.with_args(typed_args![holders = step.durable_holders(entry)]).reason(TOLD_ON_DISKS)
}

/// Describes the acknowledgement that gives an entry of an earlier term a quorum of `Match` values.
pub(super) fn older_entry_acknowledged(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Network(NetworkEvent::Delivered { message }) = event else {
        return None;
    };
    if message.kind != MessageType::MsgAppResp {
        return None;
    }
    let leader = step.node(message.to)?;
    let (before, after) =
        Action::containing(step, event).progress(event, leader.id, message.from)?;
    let count_at = |index| step.count_voters(leader, &replication::acknowledgers(leader, index));
    let raised = before.matched.max(leader.log.committed) + 1..=after.matched;
    let matches = leader.progress.iter().map(|row| row.matched);
    let index = matches.filter(|it| raised.contains(it) && count_at(*it).is_quorum).max()?;
    let mut others = replication::acknowledgers(leader, index);
    others.retain(|id| *id != message.from);
    if step.count_voters(leader, &others).is_quorum {
        return None;
    }
    let entry = step.entry_at(leader.id, index)?;
    let args = typed_args![leader = leader.id, from = message.from, value = Arg::entry(&entry)];
    let draft = Draft::new(TOLD_OLDER_ACKNOWLEDGED, args).with_count(count_at(index));
    Some(with_own_term_rule(draft, leader, &entry))
}

/// If `entry` is from an earlier term, adds that `leader` does not commit it by counting replicas.
pub(super) fn with_own_term_rule(draft: Draft, leader: &NodeView, entry: &EntryView) -> Draft {
    if leader.role != StateType::Leader || entry.term >= leader.term {
        return draft;
    }
    let (index, old, term) = (entry.index, entry.term, leader.term);
    draft
        .with_args(typed_args![leader = leader.id, index, earlier_term = old, term])
        .reason(TOLD_OLDER_WHY)
}

/// Adds that `entry` cannot be committed before `leader` has persisted it: the leader sends it only
/// after that, or the other voters are too few.
pub(super) fn with_own_fsync(
    step: &StepContext,
    draft: Draft,
    leader: &NodeView,
    entry: &EntryView,
) -> Draft {
    let carries = |it: &MessageView| it.entries.is_some_and(|(_, last)| last == entry.index);
    let is_unsent =
        leader.host.stage == Some(HostStage::WalSync) && leader.host.outbox.iter().any(carries);
    let others = step.node_ids_where(&|it| {
        let can_count = step.can_respond(it, leader) || step.durability_on(it, entry).is_some();
        it.id != leader.id && can_count
    });
    let waits = is_unsent || !step.count_voters(leader, &others).is_quorum;
    draft.with_args(typed_args![leader = leader.id]).reason_if(waits, TOLD_COMMIT_AWAITS_FSYNC)
}

/// If `leader` is in a joint configuration, adds why the counted voters are a quorum.
pub(super) fn with_joint_reason(draft: Draft, leader: &NodeView) -> Draft {
    let config = &leader.config;
    if config.voters_outgoing.is_empty() {
        return draft;
    }
    let args =
        typed_args![voters = config.voters.to_vec(), old_voters = config.voters_outgoing.to_vec()];
    draft.with_args(args).reason(TOLD_JOINT_QUORUM)
}

/// If `action` gives `node` a `MsgApp` with a lower commit index than its own, adds that.
pub(super) fn with_lower_commit(
    step: &StepContext,
    draft: Draft,
    action: Action,
    node: NodeId,
) -> Draft {
    let append = action.message_to(node).filter(|it| it.kind == MessageType::MsgApp);
    match append.zip(action.committed_before(node)) {
        // A trace need not record the commit index of a message.
        Some((append, committed))
            if append.commit < committed && step.lab.recording().is_none() =>
        {
            let args = typed_args![commit = append.commit, committed];
            draft.because(vocabulary::draft(step, TOLD_LOWER_COMMIT, args))
        }
        _ => draft,
    }
}

/// Describes a leader or follower whose commit index advances.
pub(super) fn commit_index_advanced(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Committed { node, from, to }) = event else {
        return None;
    };
    let view = step.node(*node)?;
    let Some(entry) = step.entry_at(*node, *to) else {
        // A crash in the same step can lose the entry. Otherwise a snapshot covers it.
        let args = typed_args![node, last = to];
        return (!view.up).then(|| Draft::new(TOLD_COMMIT_INDEX, args).at(&[*to]));
    };
    let action = Action::containing(step, event);
    let first = from + 1;
    // The entries before the node's snapshot are no longer in its log.
    let entries = step.lab.entries(*node, first..=*to);
    let (entry_count, value) = (entries.len(), Arg::Entries(entries));
    let args = typed_args![node, leader = node, value, entry_count, first, last = to];
    let draft = |headline| vocabulary::draft(step, headline, args);
    let is_from_leader = |kind| matches!(kind, MessageType::MsgApp | MessageType::MsgHeartbeat);
    let draft = match action.message_to(*node) {
        Some(message) if is_from_leader(message.kind) => {
            with_commit_source(step, draft(TOLD_LEARNS), message, *to)
        }
        _ if view.role != StateType::Leader => draft(TOLD_LEARNS),
        _ if step.term_at(*node, first).is_some_and(|old| old < entry.term) => {
            // The reason is about the last entry alone.
            draft(TOLD_KNOWS_ALL)
                .with_args(typed_args![value = Arg::entry(&entry)])
                .reason(TOLD_KNOWS_ALL_WHY)
        }
        _ => {
            let mut holders = replication::acknowledgers(view, *to);
            let count = step.count_voters(view, &holders);
            let is_quorum = count.is_quorum;
            holders.retain(|id| voters(view).contains(id));
            let draft = draft(TOLD_KNOWS)
                .with_args(typed_args![holders])
                .with_count(count)
                .reason(TOLD_KNOWS_WHY);
            if is_quorum { with_joint_reason(draft, view) } else { draft }
        }
    };
    // etcd's server sends before its fsync, so the followers can commit an entry during it.
    let awaits_fsync = view.role == StateType::Leader
        && view.host.stage == Some(HostStage::WalSync)
        && entry.durability != Durability::Stored;
    let draft = draft.reason_if(awaits_fsync, TOLD_APPLY_AWAITS_FSYNC);
    let draft = clients::with_abandoned_writes(step, draft, view, first..=*to);
    // Without Raft's guarantees, a node can be wrong about what is committed.
    Some(draft.fall_back_to(TOLD_COMMIT_INDEX))
}

/// Adds the message that gave a follower the commit index `last`, and the limit that decided it.
fn with_commit_source(
    step: &StepContext,
    draft: Draft,
    message: &MessageView,
    last: Index,
) -> Draft {
    let end = message.entries.map_or(message.index, |(_, end)| end);
    let stops_at_end = message.kind == MessageType::MsgApp && end == last;
    draft
        .with_args(typed_args![
            leader = message.from,
            message = vocabulary::message_name(step, message.kind),
            commit = message.commit
        ])
        .reason_if(message.commit >= last, TOLD_LEARNS_WHY)
        .reason_if(stops_at_end, TOLD_COMMIT_CAPPED)
        .reason_if(commit_withheld_by(step, message).is_some(), TOLD_HEARTBEAT_CAP)
        .reason(TOLD_APPLIES_COMMITTED)
}

/// Describes a heartbeat that leaves a follower's commit index behind, although the follower has
/// the committed entries.
pub(super) fn heartbeat_capped(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Network(NetworkEvent::Delivered { message }) = event else {
        return None;
    };
    let committed = commit_withheld_by(step, message)?;
    let before = Action::containing(step, event).committed_before(message.to)?;
    let (leader, node) = (message.from, message.to);
    let args = typed_args![leader, node, commit = message.commit, committed];
    (before == message.commit)
        .then(|| vocabulary::draft(step, TOLD_HEARTBEAT_CAPPED, args).reason(TOLD_HEARTBEAT_CAP))
}

/// If `message` is a heartbeat whose limit, `Match`, keeps its receiver from committing a stale
/// entry, adds that.
pub(super) fn with_spared_conflict(
    step: &StepContext,
    draft: Draft,
    message: &MessageView,
) -> Draft {
    let Some(stale) = conflict_spared_by(step, message) else {
        return draft;
    };
    let args = typed_args![node = message.to, commit = message.commit, stale];
    draft.because(vocabulary::draft(step, TOLD_HEARTBEAT_SPARES_CONFLICT, args))
}

/// Returns the last stale entry that the receiver of a heartbeat has up to the leader's commit
/// index.
fn conflict_spared_by(step: &StepContext, message: &MessageView) -> Option<Index> {
    if message.kind != MessageType::MsgHeartbeat {
        return None;
    }
    let (leader, follower) = (step.node(message.from)?, step.node(message.to)?);
    let row = step.progress(leader.id, follower.id)?;
    let is_capped = (leader.term, row.matched) == (message.term, message.commit);
    let entry = step.entry_at(follower.id, follower.log.last.min(leader.log.committed))?;
    let is_open = entry.index > follower.log.committed;
    (is_capped && is_open && step.is_replaced(&entry)).then_some(entry.index)
}

/// Returns the leader's commit index if `message` is a heartbeat whose limit, `Match`, keeps its
/// receiver from committing an entry. The limit does not matter while a `MsgApp` or a response is
/// about to lift it.
fn commit_withheld_by(step: &StepContext, message: &MessageView) -> Option<Index> {
    if message.kind != MessageType::MsgHeartbeat || !step.lab.is_interactive() {
        return None;
    }
    let (leader, follower) = (step.node(message.from)?, step.node(message.to)?);
    let row = step.progress(leader.id, follower.id)?;
    let next_entry = step.entry_at(leader.id, message.commit + 1)?;
    let is_withheld = (leader.term, follower.term) == (message.term, message.term)
        && (row.matched, follower.log.committed) == (message.commit, message.commit)
        && leader.log.committed > message.commit
        && step.durability_on(follower, &next_entry) == Some(Durability::Stored);
    let is_pending = || replication::has_append_in_progress(step, leader, follower);
    (is_withheld && !is_pending()).then_some(leader.log.committed)
}
