//! Headline rules that describe the state of the cluster when no event is worth a headline.

use super::*;
use crate::step_context::running_nodes_by_term;
use cluster::view::NodeView;
use raft_core::StateType;

/// A rule that drafts a headline from the cluster's state, or returns `None` if it does not apply.
pub(super) type StateRule = fn(&StepContext) -> Option<Draft>;

/// The state rules, most important first. The last rule always applies.
pub(super) const STATE_RULES: &[StateRule] = &[
    script_or_trace,
    stalled_disks,
    election_in_progress,
    leader_without_quorum,
    leaders::two_leaders,
    has_leader,
    too_few_running,
    leaderless,
];

/// Describes an etcd test script or a trace, which the user can only play.
fn script_or_trace(step: &StepContext) -> Option<Draft> {
    match step.lab {
        Lab::Cluster(_) => None,
        Lab::Interaction(_) => {
            Some(Draft::new("told.script", &[]).suggest_step("told.script_next"))
        }
        Lab::Recording(_) => Some(Draft::new("told.trace", &[]).suggest_step("told.trace_next")),
    }
}

/// Describes stalled disks that leave too few voters for a quorum.
fn stalled_disks(step: &StepContext) -> Option<Draft> {
    let stalls = |node: &NodeView| node.up && node.host.disk_stalled;
    let stalled = step.node_ids_where(&stalls);
    let working = step.count_voters(
        step.best_informed_node()?,
        &step.node_ids_where(&|node| !stalls(node)),
    );
    (!stalled.is_empty() && !working.is_quorum).then(|| {
        Draft::new("told.disks_stalled", typed_args![nodes = Nodes(stalled)])
            .with_count(working)
            .reason("told.disks_stalled_why")
            .suggest("told.disks_stalled_next")
    })
}

/// Describes a candidate that can win and is waiting for votes.
fn election_in_progress(step: &StepContext) -> Option<Draft> {
    let candidate =
        *running_nodes_by_term(&step.nodes, |role| role == StateType::Candidate).first()?;
    let is_newest = step
        .leaders()
        .iter()
        .all(|leader| leader.term < candidate.term);
    let can_win = is_newest && step.reachable_voters(candidate).is_quorum;
    can_win.then(|| elections::vote_count(step, candidate).suggest_step("told.votes_next"))
}

/// Describes a leader that cannot reach a quorum. The headline's claim checks that condition.
fn leader_without_quorum(step: &StepContext) -> Option<Draft> {
    let leader = *step.leaders().first()?;
    let value = Arg::entry_at(step, leader.id, leader.log.last);
    let draft = Draft::new("told.stuck", typed_args![leader = Node(leader.id), value]);
    let draft = draft
        .with_count(step.reachable_voters(leader))
        .reason("told.stuck_why");
    Some(draft.suggest("told.stuck_next").suggest("told.play_next"))
}

/// Describes a cluster with a leader: idle, replicating an entry, or waiting for a follower.
fn has_leader(step: &StepContext) -> Option<Draft> {
    let leader = *step.leaders().first()?;
    let log = leader.log;
    let is_behind = |node: &&NodeView| {
        let own = (node.log.last, node.log.last_term, node.log.machine);
        !node.up || own != (log.last, log.last_term, log.last)
    };
    let members = leader.progress.iter();
    let members = members.filter_map(|row| step.node(row.follower));
    let behind: Vec<&NodeView> = members.filter(is_behind).collect();
    let args = typed_args![leader = Node(leader.id), term = leader.term];
    if let ([], [violation, ..]) = (&behind[..], step.lab.violations()) {
        let rule = Arg::word(format!("check.{}", violation.invariant));
        let draft =
            Draft::new("told.quiet_broken", typed_args![rule]).suggest("told.quiet_broken_next");
        return Some(Draft {
            is_violation: true,
            ..draft
        });
    }
    Some(match step.entry_at(leader.id, log.last) {
        _ if behind.is_empty() => Draft::new("told.quiet", args)
            .reason("told.quiet_why")
            .suggest("told.quiet_next"),
        Some(entry) if log.last > log.committed => Draft::new("told.under_way", args)
            .with_args(typed_args![value = Arg::entry(&entry)])
            .with_count(step.count_voters(leader, &step.durable_holders(&entry)))
            .reason("told.under_way_why")
            .suggest_step("told.forward"),
        _ if behind.iter().all(|node| !node.up) => {
            Draft::new("told.quiet_running", args).suggest("told.restart_any_next")
        }
        _ => Draft::new("told.leads", args).suggest_step("told.forward"),
    })
}

/// Describes a cluster in which too few voters are running to elect a leader.
fn too_few_running(step: &StepContext) -> Option<Draft> {
    let running = step.count_voters(
        step.best_informed_node()?,
        &step.node_ids_where(&|node| node.up),
    );
    let down = step.nodes.iter().find(|node| !node.up)?;
    let draft = Draft::new("told.too_few", typed_args![node = Node(down.id)]).with_count(running);
    (!running.is_quorum).then(|| {
        draft
            .reason("told.too_few_why")
            .suggest("told.restart_next")
    })
}

/// Describes a cluster without a leader.
fn leaderless(_: &StepContext) -> Option<Draft> {
    let draft = Draft::new("told.nobody", &[]).reason("told.nobody_why");
    Some(draft.suggest("told.play_next").suggest("told.stuck_next"))
}
