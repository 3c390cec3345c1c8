//! Asks Why about every value that a step has changed, and about every value that is waiting.

use crate::audit::Report;
use crate::oracle::Oracle;
use cluster::view::NodeView;
use narration::format::Depth;
use narration::why::{Step, Waiting, explain_waiting};
use raft_core::StateType;
use timeline::lab::Lab;
use timeline::{Timeline, Variable};

/// Returns the explanations of the values that the oracle's last step has changed. `before` is the
/// simulator before that step.
pub(crate) fn explanations(oracle: &Oracle, before: &Lab, depth: Depth) -> Vec<Report> {
    let step = Step { before, after: &oracle.lab, events: &oracle.events, depth };
    let mut reports = Vec::new();
    for node in &oracle.nodes {
        let old = oracle.node_before(node.id);
        for variable in old.map_or(Vec::new(), |old| changed_variables(old, node)) {
            let explanation = step.explain_value(node.id, variable);
            reports.push(Report::new(&explanation.report));
            reports.extend(explanation.condition.as_ref().map(Report::new));
        }
    }
    reports
}

fn changed_variables(old: &NodeView, new: &NodeView) -> Vec<Variable> {
    // A restart restores values without changing the view, which shows the disk of a crashed node.
    let is_restart = new.up && !old.up;
    let mut variables = vec![
        (Variable::Role, (old.up, old.role) != (new.up, new.role)),
        (Variable::Term, old.term != new.term),
        (Variable::Committed, old.log.committed != new.log.committed),
        (Variable::Applied, old.log.applied != new.log.applied),
        (Variable::LastApplied, old.log.machine != new.log.machine),
        (Variable::Entry(new.log.last), old.log.last < new.log.last),
    ];
    for row in &new.progress {
        let id = row.follower;
        let was = old.progress.iter().find(|it| it.follower == id);
        variables.extend([
            (Variable::Match(id), was.is_none_or(|it| it.matched != row.matched)),
            (Variable::Next(id), was.is_none_or(|it| it.next != row.next)),
            (Variable::State(id), was.is_none_or(|it| it.state != row.state)),
        ]);
    }
    variables.retain(|(variable, has_changed)| {
        (*has_changed || is_restart) && *variable != Variable::Entry(0)
    });
    variables.into_iter().map(|(variable, _)| variable).collect()
}

/// Returns the answers to "why not yet?". The error names a waiting value that has no answer.
pub(crate) fn waits(
    oracle: &Oracle,
    timeline: &Timeline,
    depth: Depth,
) -> Vec<Result<Waiting, String>> {
    let nodes = &oracle.history.nodes;
    let mut answers = Vec::new();
    for (id, node) in nodes.iter().filter(|(_, node)| !node.is_down) {
        let has_successor = nodes.values().any(|it| it.leads() && it.term > node.term);
        let is_behind = node.commit < oracle.last_index(*id);
        let is_campaigning = matches!(node.role, StateType::Candidate | StateType::PreCandidate);
        let paused = node.rows.values().filter(|it| it.paused && it.follower != *id);
        let mut waiting = Vec::from_iter(paused.map(|row| Variable::State(row.follower)));
        let leader = nodes.values().filter(|it| it.leads()).max_by_key(|it| it.term);
        let lags = leader.is_some_and(|it| it.term >= node.term && it.commit > node.commit);
        waiting.extend((is_behind || lags && !node.leads()).then_some(Variable::Committed));
        let advanced = oracle.node(*id).map_or(0, |it| it.log.applied);
        waiting.extend((advanced < node.commit).then_some(Variable::Applied));
        waiting.extend((node.applied < node.commit).then_some(Variable::LastApplied));
        let is_transferring = oracle.node(*id).is_some_and(|it| it.lead_transferee != 0);
        let is_learner = node.config.learners.contains(id) && !node.leads();
        waiting.extend((is_learner || is_transferring).then_some(Variable::Role));
        waiting.extend((is_campaigning || node.leads() && has_successor).then_some(Variable::Role));
        answers.extend(waiting.into_iter().map(|variable| {
            let missing = || format!("No answer to why not yet: {variable:?}");
            explain_waiting(timeline, *id, variable, depth).ok_or_else(missing)
        }));
    }
    answers
}
