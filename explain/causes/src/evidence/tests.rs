//! Checks the evidence of random runs against an oracle, and that of known runs by example.
mod oracle;

use super::*;
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::input::{Input, NodeInput};
use cluster::prng::Prng;
use oracle::Oracle;
use std::collections::BTreeSet;
use swarm::RandomRun;
use test_support::sweep;
use timeline::lab::Lab;

const RUN_LENGTH: usize = 600;
/// One in this many steps is checked even if it is no key step.
const SAMPLE_GAP: u64 = 25;

/// Asks for every kind, so that no limit hides any.
fn everything(since: usize) -> Query {
    Query { since, is_summary: true, shown: Kind::AUTOMATIC.to_vec(), ..Query::default() }
}

/// Panics if the evidence lacks a rejection, a removal, an election or a commit of the last step.
fn assert_has_step(run: &Timeline, evidence: &Evidence) {
    let decides = |id| {
        let mut counts = evidence.counts.iter().filter(|it| it.outcome == Outcome::Reached);
        counts.any(|it| it.decision.owner().is_some_and(|(owner, _)| owner == id))
    };
    let nodes = run.lab().node_summaries();
    let leads = |id| nodes.iter().any(|it| it.id == id && it.up && it.role == StateType::Leader);
    for event in run.events() {
        let is_shown = match *event {
            Event::Log(LogEvent::AppRejected { follower, .. }) => {
                evidence.repair(follower).is_some()
            }
            Event::Log(LogEvent::Truncated { node, .. }) => evidence.struck(node).is_some(),
            Event::Log(LogEvent::Committed { node, .. }) => !leads(node) || decides(node),
            Event::Node(NodeEvent::RoleChanged { node, to: StateType::Leader, .. }) => {
                decides(node)
            }
            _ => true,
        };
        assert!(is_shown, "{event} is not in {evidence:?}");
    }
}

fn names(evidence: &Evidence) -> impl Iterator<Item = String> {
    let joint = evidence.counts.iter().filter(|it| it.sets.len() == 2).map(|_| "joint".to_owned());
    evidence.kinds.iter().map(|kind| format!("{kind:?}")).chain(joint)
}

#[test]
fn the_oracle_confirms_the_evidence_of_random_runs_also_after_a_seek() {
    let seen = sweep::map(sweep::seeds(500), |seed| {
        let mut seen = BTreeSet::new();
        let mut random = RandomRun::on_any_host(seed);
        let mut run = Timeline::new(Lab::Cluster(random.cluster().clone()));
        let (mut oracle, mut rng, mut found) =
            (Oracle::default(), Prng::stream(seed, 0), Vec::new());
        oracle.record(&run);
        random.play(RUN_LENGTH);
        for input in random.inputs() {
            if run.push(input.clone()).is_err() {
                continue;
            }
            oracle.record(&run);
            if let [only] = &deliveries(run.lab(), run.events())[..] {
                oracle.confirm_effect(only, run.lab());
            }
            if !timeline::is_key_step(run.lab(), run.events()) && rng.below(SAMPLE_GAP) > 0 {
                continue;
            }
            let all = Evidence::find(&run, &everything(rng.below(run.position() as u64) as usize));
            let of_step = Evidence::find(&run, &of_headline(&run));
            oracle.confirm(&all, run.lab());
            oracle.confirm(&of_step, run.lab());
            assert_has_step(&run, &all);
            assert!(BTreeSet::from_iter(of_step.kinds.iter().map(|it| it.group())).len() <= 2);
            seen.extend(names(&all));
            found.push((run.position(), of_step));
        }
        for (position, played) in found.into_iter().rev().step_by(10) {
            run.seek(position);
            assert_eq!(Evidence::find(&run, &of_headline(&run)), played, "at {position}");
        }
        seen
    });
    let seen = BTreeSet::from_iter(seen.into_iter().flatten());
    let expected = Kind::AUTOMATIC.map(|kind| format!("{kind:?}"));
    let has_all = expected.iter().all(|name| seen.contains(name)) && seen.contains("joint");
    assert!(has_all || !sweep::has_known_coverage(), "{seen:?}");
}

fn of_headline(run: &Timeline) -> Query {
    let step = narration::describe_step(run.lab(), run.events(), narration::format::Depth::Etcd);
    Query::of_step(run, &step.subject)
}

fn evidence_at_end(commands: &str, query: &Query) -> Evidence {
    let run = script::play(commands, &Default::default()).expect("the script runs");
    Evidence::find(&run.timeline, query)
}

const STALE_READ: &str = "cluster nodes=3 clock=off\ncampaign 1\nstabilize\nput 1 x=1\nstabilize\n\
    isolate 1\ncampaign 2\nstabilize\nput 2 x=2\nstabilize\nget 1 x read=local\nstabilize\n";

#[test]
fn a_stale_read_stands_alone_with_the_write_that_it_has_missed() {
    let evidence = evidence_at_end(STALE_READ, &Query { is_summary: true, ..Query::default() });
    assert_eq!(evidence.kinds, [Kind::History]);
    let history = evidence.history.expect("the read is stale");
    assert_eq!(Vec::from_iter(history.bars.iter().map(Bar::is_stale)), [false, true]);
    assert_eq!(history.witness, Some(Witness { bar: 0, value: Some("2".into()) }));
}

#[test]
fn hidden_evidence_gives_its_place_to_the_next_kinds() {
    let query = Query { is_summary: true, hidden: vec![Kind::History], ..Query::default() };
    assert_eq!(evidence_at_end(STALE_READ, &query).kinds, [Kind::Votes, Kind::Stored]);
}

#[test]
fn an_election_overlaps_the_commit_before_it() {
    let query = Query {
        is_summary: true,
        shown: vec![Kind::Overlap],
        hidden: vec![Kind::History],
        ..Query::default()
    };
    let evidence = evidence_at_end(STALE_READ, &query);
    let owners = evidence.counts.iter().map(|count| count.decision.owner());
    assert_eq!(Vec::from_iter(owners), [Some((1, 1)), Some((2, 2))]);
    assert_eq!(evidence.shared, [2]);
}

/// Returns the outcome of the count of running nodes, if the last step has brought that count up.
fn running_count(run: &Timeline) -> Option<Outcome> {
    let query = Query { since: run.position() - 1, ..Query::default() };
    let counts = Evidence::find(run, &query).counts;
    counts.iter().find(|count| count.decision == Decision::Running).map(|count| count.outcome)
}

fn three_nodes_after(commands: &str) -> Timeline {
    let script = format!("cluster nodes=3 clock=off\ncampaign 1\nstabilize\n{commands}");
    script::play(&script, &Default::default()).expect("the script runs").timeline
}

#[test]
fn running_nodes_are_counted_when_a_crash_or_a_pause_changes_the_quorum() {
    for (commands, expected) in [
        ("crash 2\ncrash 3", Some(Outcome::Failed)),
        ("pause 2\ncrash 3", Some(Outcome::Failed)),
        ("crash 2\npause 3", Some(Outcome::Failed)),
        ("pause 2\npause 3\nresume 2", Some(Outcome::Reached)),
        ("pause 2\ncrash 2\ncrash 3\nrestart 2", Some(Outcome::Reached)),
        ("pause 2", None),
        ("pause 2\npause 3\ncrash 3", None),
        ("pause 1\npause 2\ncrash 3\nrestart 3", None),
    ] {
        assert_eq!(running_count(&three_nodes_after(commands)), expected, "{commands}");
    }
}

#[test]
fn a_pause_on_an_abandoned_branch_does_not_count() {
    let mut run = three_nodes_after("pause 2");
    run.seek(run.position() - 1);
    run.push(Input::Node(3, NodeInput::Crash)).expect("n3 is running");
    assert_eq!(running_count(&run), None);
}
