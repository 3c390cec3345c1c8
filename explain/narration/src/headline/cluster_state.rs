//! Headline rules that describe the state of the cluster when no event is worth a headline: what
//! it is waiting for.

use super::{commits, elections, progress, restarts, vocabulary};
use crate::arg::Arg;
use crate::draft::Draft;
use crate::election_wait::{first_to_time_out, ticks_wait_for_disk, waits_for_disk};
use crate::fact::typed_args;
use crate::format::Depth;
use crate::step_context::{StepContext, running_nodes_by_term};
use cluster::view::{NodeView, ProgressView};
use i18n::keys::*;
use raft_core::{MessageType, ProgressState, StateType};
use status::works;
use timeline::lab::Lab;

/// Describes a node that is paused or waits for a stalled disk. Returns `None` for any other node.
fn blocked(node: &NodeView) -> Option<Draft> {
    let args = typed_args![node = node.id];
    if node.paused {
        return Some(Draft::new(TOLD_WAITS_PAUSED, args).awaiting(node.id).reason(TOLD_PAUSED_WHY));
    }
    waits_for_disk(node).then(|| {
        let draft = Draft::new(TOLD_WAITS_DISK, args).awaiting(node.id).reason(TOLD_STALLED_WHY);
        with_stopped_ticks(draft, node).suggest(TOLD_DISKS_STALLED_NEXT)
    })
}

/// Adds that a node gets no ticks, if it hangs in a synchronous write.
pub(super) fn with_stopped_ticks(draft: Draft, node: &NodeView) -> Draft {
    if !ticks_wait_for_disk(node) {
        return draft;
    }
    draft
        .with_args(typed_args![blocked = node.id])
        .reason(TOLD_TICKS_STOPPED)
        .reason_if(node.role == StateType::Leader, TOLD_TICKS_STOPPED_LEADS)
}

/// Adds the election timer that expires first among the voters that hear no leader, if any.
fn with_election_timer(step: &StepContext, draft: Draft) -> Draft {
    let Some(node) = first_to_time_out(step.lab, &step.nodes) else {
        return draft;
    };
    let args = typed_args![
        waiting = node.id,
        elapsed = node.timers.election_elapsed,
        timeout = node.timers.randomized_election_timeout
    ];
    draft.with_args(args).reason(TOLD_WAITS_TIMER)
}

/// Describes a cluster in which a member has yet to start for the first time.
pub(super) fn not_started(step: &StepContext) -> Option<Draft> {
    let node = step.lab.cluster()?.next_to_start()?;
    Some(Draft::new(TOLD_NOT_STARTED, typed_args![node]).suggest_step(TOLD_FORWARD))
}

/// Describes an etcd test script or a trace, which the user can only play.
pub(super) fn script_or_trace(step: &StepContext) -> Option<Draft> {
    match step.lab {
        Lab::Cluster(_) => None,
        Lab::Interaction(_) if step.nodes.is_empty() => {
            Some(Draft::new(TOLD_SCRIPT, &[]).suggest_step(TOLD_SCRIPT_NEXT))
        }
        Lab::Interaction(_) => election_in_progress(step).or_else(|| Some(script_leader(step))),
        Lab::Recording(_) => Some(Draft::new(TOLD_TRACE, &[]).suggest_step(TOLD_TRACE_NEXT)),
    }
}

/// Describes the leader in an etcd test script, where one command can run a whole election. The
/// other state rules do not apply, because a script has no clock and takes no input.
fn script_leader(step: &StepContext) -> Draft {
    let draft = match step.leaders().first() {
        Some(leader) => {
            let (term, committed) = (leader.term, leader.log.committed);
            let args = typed_args![leader = leader.id, term, committed];
            Draft::new(TOLD_SCRIPT_LEADER, args).about(&[leader.id])
        }
        None => Draft::new(TOLD_NOBODY, &[]),
    };
    draft.suggest_step(TOLD_FORWARD)
}

/// Describes stalled disks that leave too few voters for a quorum.
pub(super) fn stalled_disks(step: &StepContext) -> Option<Draft> {
    let stalls = |node: &NodeView| node.up && node.host.disk_stalled;
    let stalled = step.node_ids_where(&stalls);
    let working =
        step.count_voters(step.best_informed_node()?, &step.node_ids_where(&|node| !stalls(node)));
    (!stalled.is_empty() && !working.is_quorum).then(|| {
        Draft::new(TOLD_DISKS_STALLED, typed_args![nodes = stalled])
            .with_count(working)
            .reason(TOLD_DISKS_STALLED_WHY)
            .suggest(TOLD_DISKS_STALLED_NEXT)
    })
}

/// Describes a candidate or pre-candidate that can reach a quorum and is waiting for votes.
pub(super) fn election_in_progress(step: &StepContext) -> Option<Draft> {
    let candidate = *running_nodes_by_term(&step.nodes, campaigns).first()?;
    let leaders = step.leaders();
    let is_newest = leaders.iter().all(|leader| leader.term < candidate.term);
    (is_newest && step.reachable_voters(candidate).is_quorum).then(|| {
        blocked(candidate).unwrap_or_else(|| tally(step, candidate).suggest_step(TOLD_VOTES_NEXT))
    })
}

/// Describes the votes of a candidate. The Paper view has no count until a vote has arrived,
/// because a candidate there has its own vote from the start.
fn tally(step: &StepContext, candidate: &NodeView) -> Draft {
    if step.depth == Depth::Etcd || !candidate.votes.is_empty() {
        return elections::vote_count_draft(step, candidate);
    }
    with_campaign(Draft::new(TOLD_CAMPAIGNS, &[]), candidate).awaiting(candidate.id)
}

fn with_campaign(draft: Draft, candidate: &NodeView) -> Draft {
    let role = Arg::Localized(vocabulary::role_phrase(candidate.role));
    draft.with_args(typed_args![node = candidate.id, role, term = candidate.term])
}

fn campaigns(role: StateType) -> bool {
    matches!(role, StateType::Candidate | StateType::PreCandidate)
}

/// Adds what a candidate is missing if it cannot reach a quorum, or else the next election timer.
fn with_stranded_candidate(step: &StepContext, draft: Draft) -> Draft {
    let mut candidates = running_nodes_by_term(&step.nodes, campaigns).into_iter();
    let Some(candidate) = candidates.find(|it| !step.reachable_voters(it).is_quorum) else {
        return with_election_timer(step, draft);
    };
    with_campaign(draft, candidate)
        .with_count(step.reachable_voters(candidate))
        .reason(TOLD_CAMPAIGNS)
        .reason(TOLD_CANNOT_WIN)
        .suggest(TOLD_HEAL_NEXT)
}

/// Describes a leader that cannot reach a quorum. The headline's claim checks that condition.
///
/// It does not say that nothing can be committed, because acknowledgements can be in flight.
pub(super) fn leader_without_quorum(step: &StepContext) -> Option<Draft> {
    let leader = *step.leaders().first()?;
    let value = Arg::entry_at(step, leader.id, leader.log.last);
    let is_heard =
        |it: &&NodeView| it.id != leader.id && it.up && step.links.reaches(it.id, leader.id);
    let other_count = step.nodes.iter().filter(is_heard).count();
    let args = typed_args![leader = leader.id, value, other_count];
    let draft = Draft::new(TOLD_STUCK, args)
        .about(&[leader.id])
        .with_count(step.reachable_voters(leader))
        .reason_if(step.is_heard_by_quorum(leader), TOLD_RESPONSES_BLOCKED)
        .reason_if(leader.log.committed < leader.log.last, TOLD_STUCK_WHY)
        .suggest(TOLD_PLAY_NEXT)
        .suggest_recovery();
    (!leader.paused).then(|| with_election_timer(step, with_stopped_ticks(draft, leader)))
}

/// Describes a cluster with a leader: idle, replicating an entry, or waiting for a node. If the
/// cluster is idle after a violation, reports the first violated invariant instead.
pub(super) fn cluster_with_leader(step: &StepContext) -> Option<Draft> {
    let leader = *step.leaders().first()?;
    if let Some(draft) = blocked(leader) {
        return Some(with_election_timer(step, draft));
    }
    let log = leader.log;
    let behind = Vec::from_iter(step.members(leader).filter(|it| !status::is_level(it, leader)));
    let args = typed_args![leader = leader.id, term = leader.term];
    let is_level = step.are_running_members_level(leader);
    if is_level && let Some(message) = step.next_disturbance() {
        return Some(match message.kind {
            MessageType::MsgProp => {
                let ends = typed_args![from = message.from, to = message.to];
                Draft::new(TOLD_PROPOSAL_TRAVELS, ends)
                    .about(&[message.from, message.to])
                    .suggest_step(TOLD_FORWARD)
            }
            _ => Draft::new(TOLD_LEADS, args).about(&[leader.id]).suggest_step(TOLD_FORWARD),
        });
    }
    if is_level && let [violation, ..] = step.lab.violations() {
        let rule = Arg::invariant(violation.invariant);
        let draft = Draft::new(TOLD_QUIET_BROKEN, typed_args![rule])
            .reason_if(super::violations::has_initial_logs(step), TOLD_BROKEN_START)
            .suggest(TOLD_QUIET_BROKEN_NEXT);
        return Some(Draft { is_violation: true, ..draft });
    }
    // A node that is making progress is the more immediate wait.
    let running = behind.iter().filter(|node| node.up);
    let awaited = running.min_by_key(|node| !works(node) || !step.can_respond(node, leader));
    Some(match (step.entry_at(leader.id, log.last), awaited) {
        _ if behind.is_empty() && step.progress(leader.id, leader.id).is_none() => {
            Draft::new(TOLD_QUIET, args)
                .with_args(typed_args![node = leader.id])
                .reason(TOLD_LEADER_REMOVED)
                .reason(TOLD_REPLACE_LEADER)
        }
        _ if behind.is_empty() => {
            let draft =
                Draft::new(TOLD_QUIET, args).reason_if(leader.progress.len() > 1, TOLD_QUIET_WHY);
            with_stranded_candidate(step, draft).suggest(TOLD_QUIET_NEXT)
        }
        (Some(entry), _) if log.last > log.committed => {
            let draft = commits::with_disks(step, Draft::new(TOLD_UNDER_WAY, args), &entry)
                .with_args(typed_args![value = Arg::entry(&entry)])
                .with_count(step.count_voters(leader, &step.durable_holders(&entry)))
                .first_true_reason(&[TOLD_UNDER_WAY_WHY, TOLD_UNDER_WAY_ACKS])
                .suggest_step(TOLD_FORWARD);
            let draft = commits::with_own_fsync(step, draft, leader, &entry);
            commits::with_own_term_rule(draft, leader, &entry)
        }
        (_, Some(node)) => blocked(node).unwrap_or_else(|| catching_up(step, leader, node)),
        (_, None) => Draft::new(TOLD_QUIET_RUNNING, args).suggest(TOLD_RESTART_ANY_NEXT),
    })
}

/// Describes what a running node lacks after its leader has committed its whole log.
fn catching_up(step: &StepContext, leader: &NodeView, node: &NodeView) -> Draft {
    let last = leader.log.last;
    let args = typed_args![leader = leader.id, node = node.id, term = leader.term, last];
    let of_node = |headline| Draft::new(headline, args).awaiting(node.id).at(&[last]);
    let of_both = |headline| of_node(headline).about(&[node.id, leader.id]);
    let lagging_row = step.progress(leader.id, node.id).filter(|row| row.matched < last);
    if !step.links.are_connected(leader.id, node.id) {
        let lacks_only_match = status::ends_like_leader(node, leader) && node.log.machine == last;
        let draft = match lagging_row {
            Some(row) if lacks_only_match => match_behind(step, leader, row),
            _ => of_both(TOLD_WAITS_LINK),
        };
        return with_election_timer(step, draft.suggest(TOLD_HEAL_NEXT));
    }
    let draft = match lagging_row {
        _ if node.term > leader.term => of_both(TOLD_LEADS),
        // With asynchronous writes, the followers can commit entries before their leader has
        // fsynced them.
        Some(_) if node.id == leader.id => of_node(TOLD_LEADS),
        Some(row) => match_behind(step, leader, row),
        None if node.log.committed < last => of_node(TOLD_WAITS_COMMIT),
        None if node.log.machine < last => of_node(TOLD_WAITS_APPLY),
        None => of_both(TOLD_LEADS),
    };
    draft.suggest_step(TOLD_FORWARD)
}

/// Describes why a follower's `Match` is below the leader's last index. Only in Replicate does
/// `Next` show which entries were sent, so the other states name no entry.
fn match_behind(step: &StepContext, leader: &NodeView, row: &ProgressView) -> Draft {
    let args = typed_args![leader = leader.id, node = row.follower];
    let draft = |headline| {
        Draft::new(headline, args).awaiting(row.follower).about(&[row.follower, leader.id])
    };
    match row.state {
        ProgressState::Probe => draft(TOLD_WAITS_PROBING),
        ProgressState::Snapshot => draft(TOLD_WAITS_SNAPSHOT),
        ProgressState::Replicate => {
            let last = status::exchange::last_sent(step.lab, leader, row);
            if last <= row.matched {
                return draft(TOLD_WAITS_UNSENT);
            }
            let draft = draft(TOLD_WAITS_ACK).with_args(typed_args![last]).at(&[last]);
            let unsent = progress::held_back(step, leader.id, row.follower);
            progress::with_full_window(step, draft, leader.id, unsent)
        }
    }
}

/// Describes a cluster in which too few voters are running to elect a leader.
pub(super) fn too_few_running(step: &StepContext) -> Option<Draft> {
    let running =
        step.count_voters(step.best_informed_node()?, &step.node_ids_where(&|node| node.up));
    let down = step.nodes.iter().find(|node| !node.up)?;
    let learners = step.node_ids_where(&|node| node.up && node.is_learner);
    let has_learners = !learners.is_empty();
    (!running.is_quorum).then(|| {
        Draft::new(TOLD_TOO_FEW, typed_args![node = down.id, learners])
            .awaiting(down.id)
            .with_count(running)
            .reason_if(has_learners, TOLD_LEARNERS_RUNNING)
            .reason(TOLD_TOO_FEW_WHY)
            .suggest(TOLD_STUCK_NEXT)
            .suggest(TOLD_RESTART_NEXT)
    })
}

/// Describes a cluster without a leader.
pub(super) fn leaderless(step: &StepContext) -> Option<Draft> {
    if step.nodes.iter().all(|node| node.up && restarts::has_no_members(node)) {
        return Some(Draft::new(TOLD_NO_MEMBERS, &[]));
    }
    let draft = Draft::new(TOLD_NOBODY, &[]).suggest(TOLD_PLAY_NEXT).suggest_recovery();
    if step.nodes.iter().any(|node| step.reachable_voters(node).is_quorum) {
        return Some(with_election_timer(step, draft));
    }
    Some(with_stranded_candidate(step, draft))
}
