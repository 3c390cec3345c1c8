//! Answers "why not yet?" for a node that lags behind a commit: it has not learned of the commit,
//! has not applied the entry, or is still the learner that the entry promotes.

use super::wait::Answer;
use crate::draft::Draft;
use crate::election_wait::waits_for_disk;
use crate::fact::typed_args;
use crate::headline::{applying, vocabulary};
use crate::step_context::StepContext;
use cluster::view::{HostStage, NodeView};
use i18n::keys::*;
use raft_core::{ConfChangeType, Index, NodeId, StateType};
use timeline::Variable;

/// Says why the commit index of a node that is not the leader is behind its log or its leader.
pub(super) fn for_learning(step: &StepContext, node: &NodeView) -> Option<Answer> {
    let (committed, index) = (node.log.committed, node.log.committed + 1);
    let draft = |headline| {
        let args = typed_args![node = node.id, committed, index, term = node.term];
        vocabulary::draft(step, headline, args)
    };
    let has_entry = node.up && index <= node.log.last;
    let Some(&leader) = step.leaders().first().filter(|it| it.term >= node.term) else {
        return has_entry.then(|| Answer::without_messages(draft(TOLD_WAITS_FOR_LEADER)));
    };
    let args = typed_args![leader = leader.id, known = leader.log.committed];
    if leader.log.committed < index {
        let draft = draft(TOLD_WAITS_FOR_LEADERS_COMMIT).with_args(args);
        return has_entry.then(|| Answer::without_messages(draft));
    }
    let row = step.progress(leader.id, node.id);
    let matched = row.map_or(0, |row| row.matched);
    let lacks_entry = match step.term_at(leader.id, index) {
        Some(term) => step.term_at(node.id, index) != Some(term),
        None => !has_entry,
    };
    let is_compacted = lacks_entry && index < leader.log.first;
    let reason = match row {
        None => TOLD_NOT_LEADERS_MEMBER,
        Some(_) if is_compacted => TOLD_LACKS_COMPACTED,
        Some(_) if lacks_entry => TOLD_LACKS_COMMITTED,
        Some(_) if matched < index => TOLD_HEARTBEAT_CANNOT_TELL,
        Some(_) => TOLD_NEXT_MESSAGE_TELLS,
    };
    node.up.then(|| Answer {
        draft: draft(TOLD_WAITS_TO_LEARN)
            .with_args(args)
            .with_args(typed_args![matched])
            .reason(reason),
        wait: Some(step.wait_to_learn(node, leader, index)),
    })
}

/// Says why a node has not applied the next entry. The reasons follow the entry backward through
/// the Ready loop.
pub(super) fn for_apply(step: &StepContext, node: &NodeView, variable: Variable) -> Option<Answer> {
    let log = node.log;
    let done = if variable == Variable::Applied { log.applied } else { log.machine };
    if !node.up || done >= log.committed {
        return (node.role != StateType::Leader).then(|| for_learning(step, node)).flatten();
    }
    let is_synchronous = !node.host.is_async();
    let has_ready = node.host.stage.is_some_and(|stage| stage != HostStage::TakeReady);
    let reason = match () {
        () if done < log.machine => TOLD_APPLY_UNREPORTED,
        () if done < log.snapshot.0 => TOLD_APPLY_AFTER_SNAPSHOT,
        () if done < log.applying => TOLD_APPLY_TAKEN,
        () if applying::awaits_own_write(node) => TOLD_APPLY_UNSTABLE,
        () if is_synchronous && has_ready => TOLD_APPLY_AFTER_READY,
        () => TOLD_APPLY_NEXT_READY,
    };
    let needs_disk = matches!(reason, TOLD_APPLY_AFTER_SNAPSHOT | TOLD_APPLY_UNSTABLE);
    let args = typed_args![
        node = node.id,
        committed = log.committed,
        done,
        index = done + 1,
        machine = log.machine,
        snapshot = log.snapshot.0
    ];
    let applies_in_loop = node.host.threads.is_empty();
    let is_stalled = waits_for_disk(node) && (applies_in_loop || needs_disk);
    let draft = Draft::new(TOLD_WAITS_TO_APPLY, args).reason(reason);
    Some(Answer::without_messages(draft.reason_if(is_stalled, TOLD_APPLY_STALLED)))
}

/// Says why a learner is not a voter: it has no promotion, or has not applied that entry yet.
pub(super) fn for_promotion(step: &StepContext, node: &NodeView) -> Option<Answer> {
    if !node.up || !node.is_learner {
        return None;
    }
    let mut logs = [node].into_iter().chain(step.leaders());
    let Some(change) = logs.find_map(|owner| promotion_in(step, owner, node.id, node.log.machine))
    else {
        let draft = Draft::new(TOLD_STAYS_LEARNER, typed_args![node = node.id]);
        return Some(Answer::without_messages(draft.reason(TOLD_LEARNER_RULE)));
    };
    let answer = if change <= node.log.committed {
        for_apply(step, node, Variable::LastApplied)
    } else {
        for_learning(step, node)
    };
    let draft = Draft::new(TOLD_WAITS_FOR_PROMOTION, typed_args![node = node.id, change]);
    Some(match answer {
        Some(answer) => Answer { draft: draft.because(answer.draft), ..answer },
        None => Answer::without_messages(draft),
    })
}

/// Returns the index of the first entry after `applied` in the log of `owner` that makes `learner`
/// a voter.
fn promotion_in(
    step: &StepContext,
    owner: &NodeView,
    learner: NodeId,
    applied: Index,
) -> Option<Index> {
    let cluster = step.lab.cluster()?;
    (applied + 1..=owner.log.last).find(|index| {
        let entry = cluster.entry(owner.id, *index);
        let change = entry.and_then(|entry| entry.conf_change().ok()?);
        let mut singles = change.iter().flat_map(|change| &change.changes);
        singles
            .any(|it| (it.change_type, it.node_id) == (ConfChangeType::ConfChangeAddNode, learner))
    })
}
