//! Judges the sentences that are told at one step about another: the stops of Follow, the
//! conditions of Why, and the earlier steps in an answer to "why not yet?".

use crate::audit::{Audit, Report};
use crate::judge::{Judge, Verdict};
use crate::oracle::Oracle;
use crate::{obstacles, questions, random_run};
use causes::follow::{Happening, Journey, Reach, Target};
use causes::why::{Answer, Relevance, Watch};
use cluster::event::{Event, LogEvent, NodeEvent};
use i18n::keys::*;
use narration::format::Depth;
use narration::why::Step;
use std::collections::{BTreeMap, BTreeSet};
use test_support::sweep;
use timeline::{Timeline, Variable};

/// The number of random runs in a full sweep.
const RUNS: u64 = 500;
/// The runs in which two leaders of one term append different entries at the same index.
const WITH_TWO_LEADERS: [u64; 2] = [1_373, 3_539];
/// The number of inputs of a random run that are used.
const RUN_LENGTH: usize = 500;
/// The number of entries and elections of a run that are followed, at most.
const JOURNEYS_PER_RUN: usize = 6;
/// How often the nodes are asked what they are waiting for.
const STEPS_BETWEEN_WAITS: usize = 23;

/// The reports that are to be judged at each position. `None` is a stop without a sentence.
type Due = BTreeMap<usize, Vec<Option<Report>>>;

/// Calls `explain` with the step that leads to `position`.
fn at_step<T>(run: &Timeline, position: usize, explain: impl FnOnce(Step) -> T) -> T {
    let mut run = run.clone();
    run.seek(position);
    let before = run.previous_lab().expect("a step leads there");
    explain(Step { before: &before, after: run.lab(), events: run.events(), depth: Depth::Etcd })
}

/// Follows an entry or a proposal from the run's position, and adds the reports of its stops.
fn follow(run: &Timeline, target: &Target, due: &mut Due) {
    let Some(journey) = Journey::of(run, target, Reach::Until(run.len())) else {
        return;
    };
    for stop in &journey.stops {
        let report = at_step(run, stop.position, |step| journey.explain(stop, step));
        due.entry(stop.position).or_default().push(report.as_ref().map(Report::new));
    }
}

/// Asks Why about a node's commit index, and adds the reports of its conditions.
fn ask_why(run: &Timeline, node: u64, due: &mut Due) {
    let watch = Watch { node, variable: Variable::Committed };
    let mut answer = Answer::new(run, watch, Some(run.position()), false);
    while !answer.is_finished() {
        answer.advance();
    }
    for row in &answer.rows {
        let report = at_step(run, row.effect.position, |step| match row.relevance {
            Relevance::EndOfFault(it) => step.explain_link(it.kind, it.from, it.to),
            Relevance::FirstAppend(index) => step.explain_creation(row.effect.node, index),
            _ => None,
        });
        due.entry(row.effect.position).or_default().extend(report.map(|it| Some(Report::new(&it))));
    }
}

/// Returns the reports of some proposals and elections, and of some entries that are chosen on a
/// follower.
fn stops(mut run: Timeline) -> Due {
    let (mut due, mut targets) = (Due::new(), Vec::new());
    run.seek(0);
    while run.position() < run.len() && run.step() {
        let target = run.events().iter().find_map(|event| match *event {
            Event::Node(
                NodeEvent::Proposed { .. }
                | NodeEvent::ProposalDropped { .. }
                | NodeEvent::ProposalBlocked { .. }
                | NodeEvent::RoleChanged { to: raft_core::StateType::Candidate, .. },
            ) => Target::of_step(&run),
            Event::Log(LogEvent::Appended { node, last, .. }) => {
                Target::on_node(run.lab(), node, last)
            }
            _ => None,
        });
        targets.extend(target.map(|it| (run.position(), it)));
    }
    for (position, target) in targets.iter().step_by(targets.len() / JOURNEYS_PER_RUN + 1) {
        run.seek(*position);
        follow(&run, target, &mut due);
    }
    run.seek(run.len());
    ask_why(&run, 1, &mut due);
    due
}

/// Judges every report at its own step. Also returns the sentences that were used.
fn audit(name: &str, mut run: Timeline) -> (Audit, BTreeSet<Key>) {
    let mut audit = Audit::default();
    let (mut due, mut used) = (stops(run.clone()), BTreeSet::new());
    // The answers at a step add reports about earlier steps, which the second pass judges.
    for asks in [true, false] {
        run.seek(0);
        let mut oracle = Oracle::new(run.lab().clone());
        while run.position() < run.len() && run.step() {
            oracle.apply(&run.last_input().expect("a step has an input"));
            let (position, mut faults) = (run.position(), Vec::new());
            let mut reports =
                if asks { Vec::new() } else { due.remove(&position).unwrap_or_default() };
            if asks && position % STEPS_BETWEEN_WAITS == 0 {
                for waiting in questions::waits(&oracle, &run, Depth::Etcd).into_iter().flatten() {
                    let example = || format!("{name}, input {position}: {waiting:?}");
                    obstacles::faults(&oracle, &waiting)
                        .into_iter()
                        .for_each(|it| audit.add(it, 1, example()));
                    for ending in &waiting.endings {
                        due.entry(ending.position)
                            .or_default()
                            .push(Some(Report::new(&ending.report)));
                    }
                    reports.push(Some(Report::new(&waiting.report)));
                }
            }
            for report in reports {
                match &report {
                    Some(report) => _ = audit.judge(&oracle, report, Depth::Etcd, &mut faults),
                    None => faults.push("A stop has no sentence".to_owned()),
                }
                let (text, sentences) =
                    report.map(|it| (it.text, it.sentences)).unwrap_or_default();
                faults
                    .drain(..)
                    .for_each(|it| audit.add(it, 1, format!("{name}, input {position}: {text}")));
                used.extend(sentences);
            }
        }
    }
    (audit, used)
}

#[test]
fn follow_and_why_not_yet_say_nothing_false_or_secondary_on_random_runs() {
    let audits = sweep::map(sweep::seeds(RUNS).chain(WITH_TWO_LEADERS), |seed| {
        let (lab, inputs) = random_run(seed, crate::random_runs::Hosts::Random);
        let mut run = Timeline::new(lab);
        run.set_checkpoint_gap(50);
        for input in inputs.into_iter().take(RUN_LENGTH) {
            let _ = run.push(input);
        }
        audit(&format!("seed {seed}"), run)
    });
    let used = BTreeSet::from_iter(audits.iter().flat_map(|(_, used)| used).copied());
    let faults = Audit::from_iter(audits.into_iter().map(|(audit, _)| audit));
    faults.assert_clean();
    if sweep::has_known_coverage() {
        faults.assert_reached(&[
            TOLD_OBSTACLE_RECIPIENT_DOWN,
            TOLD_OBSTACLE_REJECTION,
            TOLD_OBSTACLE_DENIAL,
        ]);
    }
    for sentence in [
        TOLD_FOLLOW_COMMITS,
        TOLD_FOLLOW_ADVANCED,
        TOLD_FOLLOW_ELECTED,
        TOLD_OBSTACLE_FSYNC,
        TOLD_LOST,
    ] {
        assert!(used.contains(&sentence), "{sentence:?} is never used");
    }
}

/// x=1 is from term 1, and n2 commits it in term 2.
const INHERITED: &str = "cluster nodes=3\ncampaign 1\nrun 1s\nlink 2->1 cut\nisolate 3
    propose 1 x=1\nrun 200ms\ncrash 1\nheal\ncampaign 2\nrun 2s";

#[test]
fn the_oracle_rejects_the_mistake_of_figure_8() {
    let run = script::open(INHERITED, &Default::default()).expect("the script runs");
    let target = Target::on_node(run.lab(), 2, 2).expect("n2 has x=1");
    let journey = Journey::of(&run, &target, Reach::Until(run.len())).expect("it is recorded");
    let commits = |it: &&causes::follow::Stop| matches!(&it.happening, Happening::Counted(count) if count.commits);
    let stop = journey.stops.iter().find(commits).expect("n2 commits it");
    let report = at_step(&run, stop.position, |step| journey.explain(stop, step));
    let mut report = Report::new(&report.expect("the stop has a sentence"));
    let mut oracle = Oracle::new(run.origin().clone());
    run.inputs().iter().take(stop.position).for_each(|input| oracle.apply(&input));
    let verdicts = |report: &Report| {
        Vec::from_iter(
            report.sentences.iter().map(|it| Judge::new(&oracle, &report.args).verdict(*it)),
        )
    };
    assert_eq!(
        report.sentences,
        [TOLD_FOLLOW_COUNTS, TOLD_FOLLOW_COMMITS, TOLD_FOLLOW_COMMITS_INHERITED]
    );
    assert_eq!(verdicts(&report), [Verdict::True; 3]);
    // The mistake is to say that the leader commits x=1 because a quorum has that entry.
    for (name, text) in &mut report.args {
        *text = match *name {
            "index" => "2".to_owned(),
            "own" => "1".to_owned(),
            _ => text.clone(),
        };
    }
    assert_eq!(verdicts(&report)[..2], [Verdict::False; 2]);
}
