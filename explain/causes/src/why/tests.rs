//! Compares the answers with the oracle's.

use super::oracle::Oracle;
use super::*;
use crate::route::{Route, crashes};
use crate::test_runs::{RUN_LENGTH, random_run, scenario};
use cluster::event::{Event, MachineEvent};
use cluster::input::{Input, NodeInput};
use cluster::prng::Prng;
use script::library;
use test_support::sweep;
use timeline::{EventKinds, Timeline};

/// Asks about `count` of the changes in a run, and checks each answer against the oracle.
fn compare_with_oracle(name: &str, mut timeline: Timeline, count: usize) {
    let oracle = Oracle::new(&timeline);
    let mut rng = Prng::new(timeline.len() as u64);
    let end = timeline.len();
    for _ in 0..count.min(oracle.changes.len()) {
        let (changed, watch) = oracle.changes[rng.below(oracle.changes.len() as u64) as usize];
        let all = oracle.changes.iter().filter(|(_, other)| *other == watch);
        let all = Vec::from_iter(all.map(|(position, _)| *position));
        let earlier = all.iter().rfind(|it| **it < changed).copied();
        let later = all.iter().find(|it| **it > changed).copied();
        let asked = changed + rng.below((later.unwrap_or(end + 1) - changed) as u64) as usize;
        timeline.seek(asked);
        // The horizon keeps the answer within the steps that the oracle knows.
        let mut answer = Answer::new(&timeline, watch, Some(end), false);
        for _ in 0..3 {
            answer.show_more();
            while !answer.is_finished() {
                answer.advance();
            }
        }
        let context = format!("{name}: {watch} at {asked}");
        let found = [&answer.earlier, &answer.change, &answer.later];
        let found = found.map(|it| it.as_ref().map(|it| it.position));
        assert_eq!(found, [earlier, Some(changed), later], "{context}");
        check_chain(&context, &oracle, &mut answer);
    }
}

fn check_chain(context: &str, oracle: &Oracle, answer: &mut Answer) {
    if answer.rows[0].relevance == Relevance::Restart {
        let restart = answer.rows.remove(0);
        let restarts = |event: &Event| {
            matches!(event, Event::Machine(MachineEvent::Restarted { node, .. })
                if *node == answer.watch.node)
        };
        assert!(restart.step.events.iter().any(restarts), "{context}");
        assert!(restart.effect.position > answer.rows[0].effect.position);
    }
    let chain = answer.rows.iter().filter(|row| row.relevance.is_chained());
    let chain = Vec::from_iter(chain.map(|row| (row.effect.position, row.effect.node)));
    let causes = |act| oracle.causes.get(act).cloned().unwrap_or_default();
    for pair in chain.windows(2) {
        let expected = causes(&pair[0]);
        assert!(
            expected.contains(&pair[1]),
            "{context}: {chain:?} should go from {:?} to one of {expected:?}",
            pair[0]
        );
    }
    let last = &answer.rows[chain.len() - 1];
    let has_crashed = last.step.events.iter().any(|it| crashes(it, last.effect.node));
    // `Advance` has several causes, but only one of them makes an entry applied.
    if let (Variable::Applied | Variable::LastApplied, Some(commit), Some(cause)) =
        (answer.watch.variable, oracle.commits.get(&chain[0]), chain.get(1))
    {
        assert_eq!(cause.0, *commit, "{context}");
    }
    // A resumed node also handles the requests that waited for it, which have no cause.
    let is_request = last.effect.call.is_some_and(|call| {
        let entry = &last.step.calls[cause::entry_point(&last.step.calls, call)];
        matches!(entry.function.etcd, "Propose" | "ReadIndex" | "stepWithWaitOption")
    });
    // No row stands for step 0.
    let missed = causes(&chain[chain.len() - 1]).first().is_some_and(|it| it.0 > 0);
    match answer.ending {
        Some(Ending::Cut) => {}
        Some(Ending::Complete) => {
            assert!(has_crashed || is_request || !missed, "{context}: {chain:?} ends early")
        }
        ending => panic!("{context}: {chain:?} ends with {ending:?}"),
    }
    for at in 1..chain.len() {
        answer.select(at - 1);
        let ends = |route: &Route| [0, route.stops.len() - 1].map(|at| route.stops[at].position);
        let expected = answer.rows[at].message.as_ref().map(|_| [chain[at].0, chain[at - 1].0]);
        assert_eq!(answer.arrival.as_ref().map(ends), expected, "{context}: {:?}", answer.arrival);
    }
}

#[test]
fn the_chains_agree_with_the_oracle_on_every_scenario() {
    sweep::for_each(sweep::sample(library::ALL), |id| {
        compare_with_oracle(id, scenario(id), 12);
    });
}

#[test]
fn the_chains_agree_with_the_oracle_on_branches() {
    for seed in sweep::seeds(6) {
        let mut timeline = random_run(seed);
        timeline.seek(timeline.len() / 2);
        timeline.branch_off();
        let _ = timeline.push(Input::Node(1, NodeInput::Campaign));
        while timeline.len() < RUN_LENGTH && timeline.step() {}
        let main = timeline.on_branch(0).expect("the run was set aside");
        compare_with_oracle(&format!("a branch of seed {seed}"), timeline, 10);
        compare_with_oracle(&format!("seed {seed}"), main, 10);
    }
}

#[test]
fn the_chains_agree_with_the_oracle_on_random_runs() {
    let kinds = sweep::map(sweep::seeds(1_000), |seed| {
        let timeline = random_run(seed);
        let kinds = timeline.summaries().iter().fold(EventKinds::empty(), |all, it| all | it.kinds);
        compare_with_oracle(&format!("seed {seed}"), timeline, 5);
        kinds
    });
    let seen = kinds.into_iter().fold(EventKinds::empty(), |all, it| all | it);
    assert!(seen.contains(EventKinds::CRASH | EventKinds::TRANSFER | EventKinds::MEMBERS));
}

#[test]
fn an_etcd_script_has_causes_too() {
    let source = "add-nodes 2 voters=(1,2) index=2\n----\n\ncampaign 1\n----\n\nstabilize\n----\n";
    let mut timeline = script::open(source, &Default::default()).expect("it runs");
    while timeline.step() {}
    compare_with_oracle("an etcd script", timeline, 40);
}

#[test]
fn a_watch_survives_the_attribute_of_the_diagram() {
    use Variable::*;
    for variable in
        [Role, Term, Entry(12), Committed, Applied, LastApplied, Match(2), Next(3), State(4)]
    {
        let watch = Watch { node: 7, variable };
        assert_eq!(watch.to_string().parse(), Ok(watch));
    }
}
