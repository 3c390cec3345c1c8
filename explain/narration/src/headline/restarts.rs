//! The report about a restart: what the node restores from its disk, and what it has forgotten.

use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::step_context::StepContext;
use cluster::event::{Event, MachineEvent};
use cluster::view::NodeView;
use i18n::keys::*;
use raft_core::Index;
use status::voters;

/// Describes the restart of `node`, whose disk has the commit index `commit`.
pub(super) fn restart_draft(step: &StepContext, node: &NodeView, commit: Index) -> Draft {
    let last = node.log.last;
    if has_bootstrapped(step, node) {
        let has_crashed = step.lab.cluster().is_some_and(|it| it.replay(node.id).is_some());
        return Draft::new(TOLD_BOOTSTRAPS, typed_args![node = node.id, last])
            .at(&[1, last])
            .reason_if(has_crashed, TOLD_BOOTSTRAPS_AGAIN)
            .reason(TOLD_BOOTSTRAPS_WHY);
    }
    let known = step.lab.committed().unwrap_or(0).min(last);
    let value = Arg::entry_at(step, node.id, known);
    let args = typed_args![node = node.id, last, value, commit];
    let is_cut = |event: &Event| matches!(event, Event::Machine(MachineEvent::TornTailCut { .. }));
    let draft = if step.any_event(is_cut) {
        with_snapshot(step, Draft::new(TOLD_TORN, args).reason(TOLD_TORN_WHY), node)
    } else {
        let draft = with_snapshot(step, Draft::new(TOLD_RESTARTED, args), node);
        draft.reason(match (last, node.term) {
            (0, 0) => TOLD_RESTARTED_EMPTY,
            _ if last < node.log.first => TOLD_RESTART_WITHOUT_LOG,
            _ => TOLD_RESTARTED_WHY,
        })
    };
    let draft = with_revived_entries(step, draft, node).at(&[last]);
    let forgotten: &[Key] = if known > node.log.committed {
        &[TOLD_COMMIT_FORGOTTEN, TOLD_RESTARTED_FORGOT]
    } else {
        &[TOLD_COMMIT_FORGOTTEN]
    };
    let has_lost_state = step.lab.cluster().is_some_and(|it| it.applied_before_crash(node.id) > 0);
    let draft = draft.reason_if(has_lost_state && node.log.machine == 0, TOLD_STARTS_EMPTY);
    let draft = with_commit_at_crash(step, draft, node).first_true_reason(forgotten);
    with_lost_term(step, with_changed_config(step, draft, node), node)
}

/// Returns whether `node`, which has just started, has entries that are not from its disk.
pub(super) fn has_bootstrapped(step: &StepContext, node: &NodeView) -> bool {
    step.lab.cluster().is_some() && node.log.unstable_offset <= node.log.last
}

/// Adds the entries that `node` had discarded, and that its last crash has brought back.
pub(super) fn with_revived_entries(step: &StepContext, draft: Draft, node: &NodeView) -> Draft {
    let Some(first) = step.lab.cluster().and_then(|it| it.first_revived(node.id)) else {
        return draft;
    };
    let revived = Arg::Indexes(first, node.log.last);
    draft.with_args(typed_args![revived]).reason(TOLD_ENTRIES_BACK)
}

/// Adds the snapshot that a restart restores, if there is one.
pub(super) fn with_snapshot(step: &StepContext, draft: Draft, node: &NodeView) -> Draft {
    let replay = step.lab.cluster().and_then(|it| it.replay(node.id));
    let snapshot = replay.map_or(0, |replay| replay.snapshot.index);
    draft.with_args(typed_args![snapshot]).reason_if(snapshot > 0, TOLD_RESTART_SNAPSHOT)
}

/// Adds the argument `old_commit`. It is 0 if the node has lost more than its memory.
pub(super) fn with_commit_at_crash(step: &StepContext, draft: Draft, node: &NodeView) -> Draft {
    let replay = step.lab.cluster().and_then(|it| it.replay(node.id));
    let old_commit = replay.filter(|_| node.term > 0).map_or(0, |it| it.committed_at_crash);
    draft.with_args(typed_args![old_commit])
}

/// Adds the node's configuration if it differs from the one before the crash.
fn with_changed_config(step: &StepContext, draft: Draft, node: &NodeView) -> Draft {
    let before = step.lab.cluster().and_then(|it| it.config_at_crash(node.id));
    let Some(before) = before.filter(|before| !before.is_equivalent(&node.config)) else {
        return draft;
    };
    let was_voter = before.voters.contains(&node.id) || before.voters_outgoing.contains(&node.id);
    // A bootstrapped cluster has no initial configuration, so its log starts with the members.
    let awaits_members =
        voters(node).is_empty() && step.entry_at(node.id, 1).is_some_and(|it| it.conf_change);
    draft
        .with_args(typed_args![
            config = Arg::Config(Box::new(node.config.clone())),
            old_config = Arg::Config(Box::new(before.clone()))
        ])
        .reason(TOLD_RESTART_CONFIG)
        .reason_if(!was_voter && voters(node).contains(&node.id), TOLD_VOTER_AGAIN)
        .reason(match () {
            () if has_no_members(node) => TOLD_WAL_WITHOUT_MEMBERS,
            () if awaits_members => TOLD_MEMBERS_IN_LOG,
            () => TOLD_RESTART_CONFIG_WHY,
        })
}

/// Returns whether a node has no voters in its configuration, and no entry that could add one.
pub(super) fn has_no_members(node: &NodeView) -> bool {
    node.log.last == 0 && voters(node).is_empty()
}

/// Adds a term and a vote that the crash has lost. The simulator reports such a loss at the crash,
/// but a trace shows it only now.
fn with_lost_term(step: &StepContext, draft: Draft, node: &NodeView) -> Draft {
    let before = step.lab.recording().and_then(|_| step.node_before(node.id));
    let Some(before) = before.filter(|before| before.term > node.term) else {
        return draft;
    };
    draft
        .with_args(typed_args![
            earlier_term = before.term,
            term = node.term,
            candidate = before.vote
        ])
        .reason(TOLD_TERM_LOST)
        .reason_if(before.vote != 0, TOLD_VOTE_LOST)
}
