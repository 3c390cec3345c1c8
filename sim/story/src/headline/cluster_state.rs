//! Headline rules that describe the state of the cluster when no event is worth a headline.

use super::elections;
use crate::arg::Arg::{self, Node, Nodes};
use crate::arg::{IntoArg, typed_args};
use crate::draft::Draft;
use crate::keys::Sentence;
use crate::step_context::{StepContext, running_nodes_by_term};
use cluster::view::NodeView;
use raft_core::StateType;
use timeline::lab::Lab;

/// Describes an etcd test script or a trace, which the user can only play.
pub(super) fn script_or_trace(step: &StepContext) -> Option<Draft> {
    match step.lab {
        Lab::Cluster(_) => None,
        Lab::Interaction(_) => {
            Some(Draft::new(Sentence::Script, &[]).suggest_step(Sentence::ScriptNext))
        }
        Lab::Recording(_) => {
            Some(Draft::new(Sentence::Trace, &[]).suggest_step(Sentence::TraceNext))
        }
    }
}

/// Describes stalled disks that leave too few voters for a quorum.
pub(super) fn stalled_disks(step: &StepContext) -> Option<Draft> {
    let stalls = |node: &NodeView| node.up && node.host.disk_stalled;
    let stalled = step.node_ids_where(&stalls);
    let working = step.count_voters(
        step.best_informed_node()?,
        &step.node_ids_where(&|node| !stalls(node)),
    );
    (!stalled.is_empty() && !working.is_quorum).then(|| {
        Draft::new(Sentence::DisksStalled, typed_args![nodes = Nodes(stalled)])
            .with_count(working)
            .reason(Sentence::DisksStalledWhy)
            .suggest(Sentence::DisksStalledNext)
    })
}

/// Describes a candidate that can win and is waiting for votes.
pub(super) fn election_in_progress(step: &StepContext) -> Option<Draft> {
    let candidate =
        *running_nodes_by_term(&step.nodes, |role| role == StateType::Candidate).first()?;
    let is_newest = step
        .leaders()
        .iter()
        .all(|leader| leader.term < candidate.term);
    let can_win = is_newest && step.reachable_voters(candidate).is_quorum;
    can_win.then(|| elections::vote_count_draft(step, candidate).suggest_step(Sentence::VotesNext))
}

/// Describes a leader that cannot reach a quorum. The headline's claim checks that condition.
pub(super) fn leader_without_quorum(step: &StepContext) -> Option<Draft> {
    let leader = *step.leaders().first()?;
    let value = Arg::entry_at(step, leader.id, leader.log.last);
    let draft = Draft::new(
        Sentence::Stuck,
        typed_args![leader = Node(leader.id), value],
    );
    let draft = draft
        .with_count(step.reachable_voters(leader))
        .reason(Sentence::StuckWhy);
    Some(
        draft
            .suggest(Sentence::StuckNext)
            .suggest(Sentence::PlayNext),
    )
}

/// Describes a cluster with a leader: idle, replicating an entry, or waiting for a follower. If the
/// cluster is idle after a violation, reports the first violated invariant instead.
pub(super) fn cluster_with_leader(step: &StepContext) -> Option<Draft> {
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
        let rule = Arg::invariant(violation.invariant);
        let draft =
            Draft::new(Sentence::QuietBroken, typed_args![rule]).suggest(Sentence::QuietBrokenNext);
        return Some(Draft {
            is_violation: true,
            ..draft
        });
    }
    Some(match step.entry_at(leader.id, log.last) {
        _ if behind.is_empty() => Draft::new(Sentence::Quiet, args)
            .reason(Sentence::QuietWhy)
            .suggest(Sentence::QuietNext),
        Some(entry) if log.last > log.committed => Draft::new(Sentence::UnderWay, args)
            .with_args(typed_args![value = Arg::entry(&entry)])
            .with_count(step.count_voters(leader, &step.durable_holders(&entry)))
            .reason(Sentence::UnderWayWhy)
            .suggest_step(Sentence::Forward),
        _ if behind.iter().all(|node| !node.up) => {
            Draft::new(Sentence::QuietRunning, args).suggest(Sentence::RestartAnyNext)
        }
        _ => Draft::new(Sentence::Leads, args).suggest_step(Sentence::Forward),
    })
}

/// Describes a cluster in which too few voters are running to elect a leader.
pub(super) fn too_few_running(step: &StepContext) -> Option<Draft> {
    let running = step.count_voters(
        step.best_informed_node()?,
        &step.node_ids_where(&|node| node.up),
    );
    let down = step.nodes.iter().find(|node| !node.up)?;
    let draft = Draft::new(Sentence::TooFew, typed_args![node = Node(down.id)]).with_count(running);
    (!running.is_quorum).then(|| {
        draft
            .reason(Sentence::TooFewWhy)
            .suggest(Sentence::RestartNext)
    })
}

/// Describes a cluster without a leader.
pub(super) fn leaderless(_: &StepContext) -> Option<Draft> {
    let draft = Draft::new(Sentence::Nobody, &[]).reason(Sentence::NobodyWhy);
    Some(
        draft
            .suggest(Sentence::PlayNext)
            .suggest(Sentence::StuckNext),
    )
}
