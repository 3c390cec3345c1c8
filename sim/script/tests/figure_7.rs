//! Tests with Figure 7 of the Raft paper. The logs match the figure, and every probe strategy
//! repairs them, each with a different number of rejections.
use cluster::event::{Event, LogEvent};
use expect_test::expect;
use raft_core::{NodeId, ProbeStrategy, ProgressState, StateType};
use script::{OpenOptions, open};
use test_support::sweep;
use timeline::Timeline;

fn figure_7(probe: ProbeStrategy, seed: Option<u64>) -> Timeline {
    let options = OpenOptions { probe: Some(probe), seed, ..OpenOptions::default() };
    let source = include_str!("../../scenarios/figure-7.raft");
    open(source, &options).unwrap_or_else(|error| panic!("{error}"))
}

/// Returns the terms of a node's log entries, separated by spaces.
fn terms(timeline: &Timeline, node: NodeId) -> String {
    let cells = timeline.lab().entries(node, 1..=100);
    let terms: Vec<_> = cells.iter().map(|cell| cell.term.to_string()).collect();
    terms.join(" ")
}

#[test]
fn logs_match_the_paper() {
    for probe in ProbeStrategy::ALL {
        let timeline = figure_7(probe, None);
        let logs = (1..=7).map(|node| format!("n{node}: {}\n", terms(&timeline, node)));
        expect![[r#"
            n1: 1 1 1 4 4 5 5 6 6 6 8
            n2: 1 1 1 4 4 5 5 6 6
            n3: 1 1 1 4
            n4: 1 1 1 4 4 5 5 6 6 6 6
            n5: 1 1 1 4 4 5 5 6 6 6 7 7
            n6: 1 1 1 4 4 4 4
            n7: 1 1 1 2 2 2 3 3 3 3 3
        "#]]
        .assert_eq(&logs.collect::<String>());
        let leader = &timeline.lab().nodes()[0];
        assert_eq!((leader.role, leader.term), (StateType::Leader, 8));
        let mut followers = leader.progress.iter().filter(|p| p.follower != 1);
        assert!(followers.all(|p| p.state == ProgressState::Probe));
        assert!(timeline.lab().violations().is_empty());
        assert_eq!(timeline.named("elected"), Some(timeline.position()));
    }
}

/// The work that the leader n1 needs to make all logs equal.
#[derive(Default)]
struct Cost {
    /// The number of rejections from each of n2 to n7.
    rejections: [u64; 6],
    /// The number of entries that the followers truncated.
    truncated: usize,
}

/// Runs the scenario for ten seconds, asserts that all logs are repaired, and returns the cost.
fn repair(probe: ProbeStrategy, seed: Option<u64>) -> Cost {
    let mut timeline = figure_7(probe, seed);
    let mut repair = Cost::default();
    while timeline.lab().now_ms() < 10_000 {
        assert!(timeline.step());
        for event in timeline.events() {
            match event {
                Event::Log(LogEvent::RejectHandled { leader: 1, follower, rejections, .. }) => {
                    repair.rejections[*follower as usize - 2] = *rejections;
                }
                Event::Log(LogEvent::Truncated { removed, .. }) => {
                    repair.truncated += removed.len()
                }
                _ => {}
            }
        }
    }
    for node in timeline.lab().nodes() {
        assert_eq!(terms(&timeline, node.id), "1 1 1 4 4 5 5 6 6 6 8");
        assert_eq!((node.log.applied, node.lead), (11, 1));
        for p in node.progress {
            assert_eq!((p.state, p.matched), (ProgressState::Replicate, 11));
        }
    }
    assert!(timeline.lab().violations().is_empty());
    repair
}

#[test]
fn every_strategy_repairs_all_logs_with_different_numbers_of_rejections() {
    for (probe, rejections) in [
        (ProbeStrategy::Decrement, [1, 6, 0, 0, 5, 7]),
        (ProbeStrategy::LastIndex, [1, 1, 0, 0, 3, 7]),
        (ProbeStrategy::TermHint, [1, 1, 0, 0, 1, 1]),
    ] {
        let repair = repair(probe, None);
        assert_eq!(repair.rejections, rejections, "{probe}");
        // n4 loses 1 entry, n5 2, n6 2 and n7 8.
        assert_eq!(repair.truncated, 1 + 2 + 2 + 8);
    }
}

/// The seed only affects delays, so it must not change the number of rejections.
#[test]
fn the_number_of_rejections_does_not_depend_on_the_seed() {
    for seed in 1..=sweep::size(40) {
        let total = |probe| repair(probe, Some(seed)).rejections.iter().sum::<u64>();
        assert_eq!(ProbeStrategy::ALL.map(total), [19, 12, 4], "seed {seed}");
    }
}

#[test]
fn a_matching_probe_starts_replication_and_next_follows_the_hint() {
    let mut timeline = figure_7(ProbeStrategy::TermHint, None);
    let (mut jump, mut replicating) = (None, Vec::new());
    while timeline.lab().now_ms() < 3_000 && timeline.step() {
        for event in timeline.events() {
            match event {
                Event::Log(LogEvent::RejectHandled {
                    follower: 7,
                    hint,
                    hint_term,
                    next_before,
                    next_after,
                    ..
                }) => {
                    jump = Some((*hint, *hint_term, *next_before, *next_after));
                }
                Event::Log(LogEvent::ProgressChanged { follower, before, after, .. })
                    if before.state == ProgressState::Probe
                        && after.state == ProgressState::Replicate =>
                {
                    replicating.push(*follower);
                }
                _ => {}
            }
        }
    }
    // The leader probes at index 10, term 6. n7 responds with a hint for its entry 10, which has
    // term 3. The leader's last entry with a term of at most 3 has index 3.
    assert_eq!(jump, Some((10, 3, 11, 4)));
    replicating.sort_unstable();
    assert_eq!(replicating, [2, 3, 4, 5, 6, 7]);
}
