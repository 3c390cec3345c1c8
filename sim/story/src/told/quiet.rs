//! Headline rules that describe the state of the cluster when no event is worth a headline.

use super::*;
use crate::moment::latest;
use cluster::view::NodeView;
use raft_core::StateType;

/// A rule that drafts a headline from the cluster's state, or returns `None` if it does not apply.
pub(super) type Teller = fn(&Moment) -> Option<Draft>;

/// The state rules, most important first. The last rule always applies.
pub(super) const TELLERS: &[Teller] = &[
    recorded,
    stalled_disks,
    election,
    stuck,
    leaders::two_lead,
    led,
    too_few,
    leaderless,
];

/// Describes an etcd test script or a trace, which the user can only play.
fn recorded(step: &Moment) -> Option<Draft> {
    match step.lab {
        Lab::Cluster(_) => None,
        Lab::Interaction(_) => Some(Draft::new("told.script", &[]).forward("told.script_next")),
        Lab::Recording(_) => Some(Draft::new("told.trace", &[]).forward("told.trace_next")),
    }
}

/// Describes stalled disks that leave too few voters for a quorum.
fn stalled_disks(step: &Moment) -> Option<Draft> {
    let stalls = |node: &NodeView| node.up && node.host.disk_stalled;
    let stalled = step.those(&stalls);
    let working = step.count(step.best_informed()?, &step.those(&|node| !stalls(node)));
    (!stalled.is_empty() && !working.is_enough).then(|| {
        Draft::new("told.disks_stalled", facts![nodes = Nodes(stalled)])
            .count(working)
            .why("told.disks_stalled_why")
            .next("told.disks_stalled_next")
    })
}

/// Describes a candidate that can win and is waiting for votes.
fn election(step: &Moment) -> Option<Draft> {
    let candidate = *latest(&step.nodes, |role| role == StateType::Candidate).first()?;
    let is_newest = step.leaders().iter().all(|one| one.term < candidate.term);
    let can_win = is_newest && step.reach(candidate).is_enough;
    can_win.then(|| elections::counts(step, candidate).forward("told.votes_next"))
}

/// Describes a leader that cannot reach a quorum. The headline's claim checks that condition.
fn stuck(step: &Moment) -> Option<Draft> {
    let leader = *step.leaders().first()?;
    let value = Arg::at(step, leader.id, leader.log.last);
    let draft = Draft::new("told.stuck", facts![leader = Node(leader.id), value]);
    let draft = draft.count(step.reach(leader)).why("told.stuck_why");
    Some(draft.next("told.stuck_next").next("told.play_next"))
}

/// Describes a cluster with a leader: idle, replicating an entry, or waiting for a follower.
fn led(step: &Moment) -> Option<Draft> {
    let leader = *step.leaders().first()?;
    let log = leader.log;
    let is_behind = |node: &&NodeView| {
        let own = (node.log.last, node.log.last_term, node.log.machine);
        !node.up || own != (log.last, log.last_term, log.last)
    };
    let members = leader.progress.iter();
    let members = members.filter_map(|row| step.node(row.follower));
    let behind: Vec<&NodeView> = members.filter(is_behind).collect();
    let args = facts![leader = Node(leader.id), term = leader.term];
    if let ([], [violation, ..]) = (&behind[..], step.lab.violations()) {
        let rule = Arg::word(format!("check.{}", violation.invariant));
        let draft = Draft::new("told.quiet_broken", facts![rule]).next("told.quiet_broken_next");
        return Some(Draft { bad: true, ..draft });
    }
    Some(match step.cell(leader.id, log.last) {
        _ if behind.is_empty() => Draft::new("told.quiet", args)
            .why("told.quiet_why")
            .next("told.quiet_next"),
        Some(entry) if log.last > log.committed => Draft::new("told.under_way", args)
            .with(facts![value = Arg::entry(&entry)])
            .count(step.count(leader, &step.holders(&entry)))
            .why("told.under_way_why")
            .forward("told.forward"),
        _ if behind.iter().all(|node| !node.up) => {
            Draft::new("told.quiet_running", args).next("told.restart_any_next")
        }
        _ => Draft::new("told.leads", args).forward("told.forward"),
    })
}

/// Describes a cluster in which too few voters are running to elect a leader.
fn too_few(step: &Moment) -> Option<Draft> {
    let running = step.count(step.best_informed()?, &step.those(&|node| node.up));
    let down = step.nodes.iter().find(|node| !node.up)?;
    let draft = Draft::new("told.too_few", facts![node = Node(down.id)]).count(running);
    (!running.is_enough).then(|| draft.why("told.too_few_why").next("told.restart_next"))
}

/// Describes a cluster without a leader.
fn leaderless(_: &Moment) -> Option<Draft> {
    let draft = Draft::new("told.nobody", &[]).why("told.nobody_why");
    Some(draft.next("told.play_next").next("told.stuck_next"))
}
