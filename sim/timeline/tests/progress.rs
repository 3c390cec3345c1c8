//! Compares the journal's transitions of `Progress` with the recorded calls of each step.
use crate::support::run_script;
use raft_core::NodeId;
use raft_core::ProgressState::{self, Probe, Replicate, Snapshot};
use raft_core::calls::{self, Call, Value};
use std::collections::{BTreeMap, BTreeSet};
use swarm::{RandomRun, Recipe};
use test_support::sweep;
use timeline::Timeline;
use timeline::journal::TransitionCause;

type Arrow = (ProgressState, ProgressState);
/// A leader and its follower.
type Pair = (NodeId, NodeId);

fn states(timeline: &Timeline) -> BTreeMap<Pair, ProgressState> {
    let mut states = BTreeMap::new();
    for node in timeline.lab().node_summaries() {
        let rows = node.progress.iter().filter(|row| row.follower != node.id);
        states.extend(rows.map(|row| ((node.id, row.follower), row.state)));
    }
    states
}

/// Returns the follower that a call sends to, or whose message it handles.
fn peer(call: &Call) -> Option<NodeId> {
    match (call.function.etcd, call.arguments().next()?) {
        ("maybeSendAppend", to) => to.number(),
        ("stepLeader", Value::Message(message)) => Some(message.from),
        _ => None,
    }
}

/// Returns the arrows that `calls` take from `states`.
fn called_arrows(
    calls: &[Call],
    mut states: BTreeMap<Pair, ProgressState>,
) -> BTreeMap<Pair, Vec<Arrow>> {
    let (mut arrows, mut stack) = (BTreeMap::<Pair, Vec<Arrow>>::new(), Vec::new());
    for call in calls {
        stack.truncate(call.depth);
        stack.push(call);
        let Some(follower) = stack.iter().rev().find_map(|it| peer(it)) else { continue };
        let Some(state) = states.get_mut(&(call.node, follower)) else { continue };
        let to = match call.function.etcd {
            "BecomeProbe" => Probe,
            "BecomeReplicate" => Replicate,
            "BecomeSnapshot" => Snapshot,
            "MaybeDecrTo" if *state == Probe && call.result() == Some(&Value::Bool(true)) => Probe,
            _ => continue,
        };
        arrows.entry((call.node, follower)).or_default().push((*state, to));
        *state = to;
    }
    arrows
}

/// Checks every step of a run, and returns the arrows that each step has taken for a follower.
fn check(mut timeline: Timeline, name: &str) -> BTreeSet<String> {
    let mut paths = BTreeSet::new();
    timeline.seek(0);
    while timeline.position() < timeline.len() {
        let before = states(&timeline);
        let mut called = called_arrows(&calls::record(|| timeline.step()).1, before);
        let position = timeline.position();
        for ((leader, follower), state) in states(&timeline) {
            let place = format!("{name} at {position}: n{leader}'s Progress for n{follower}");
            let latest = timeline.journal().latest_transitions(leader, follower, position);
            let (step, transitions) = latest.unwrap_or_else(|| panic!("{place} has no record"));
            assert_eq!(transitions.last().map(|it| it.to), Some(state), "{place}");

            let new = if step == position { transitions } else { Vec::new() };
            let arrows = Vec::from_iter(new.iter().filter_map(|it| Some((it.from?, it.to))));
            assert_eq!(arrows, called.remove(&(leader, follower)).unwrap_or_default(), "{place}");
            for transition in new {
                if let TransitionCause::Compacted { index } = transition.cause {
                    assert_eq!(timeline.lab().entries(leader, index..=index), [], "{place}");
                }
            }
            if let Some((first, _)) = arrows.first() {
                let rest = arrows.iter().map(|(_, to)| format!(" {to}"));
                paths.insert(format!("{first}{}", String::from_iter(rest)).replace("State", ""));
            }
        }
    }
    paths
}

#[test]
fn one_scenario_takes_all_six_arrows() {
    let id = "progress-transitions";
    let paths = check(run_script(script::library::source(id).unwrap()), id);
    let arrows = [
        "Probe Probe",
        "Probe Replicate",
        "Probe Snapshot",
        "Replicate Probe",
        "Replicate Snapshot",
        "Snapshot Probe",
    ];
    assert_eq!(Vec::from_iter(paths), arrows);
}

#[test]
fn the_transitions_of_random_runs_are_those_of_their_calls() {
    let mut paths = BTreeSet::new();
    for seed in sweep::seeds(300) {
        let mut run = RandomRun::new(seed, Recipe::Everything, None);
        run.play(1_500);
        let timeline = run_script(&swarm::script(run.config(), run.inputs()));
        paths.extend(check(timeline, &format!("seed {seed}")));
    }
    if sweep::has_known_coverage() {
        let with_two_arrows = Vec::from_iter(paths.iter().filter(|it| it.split(' ').count() > 2));
        let expected = [
            "Probe Probe Snapshot",
            "Probe Replicate Snapshot",
            "Replicate Probe Snapshot",
            "Snapshot Probe Replicate",
        ];
        assert_eq!(with_two_arrows, expected);
    }
}
