//! Tests the scope that the journal foresees for a repair.
use cluster::event::{Event, LogEvent};
use raft_core::{Index, ProbeStrategy};
use std::collections::BTreeSet;
use timeline::Timeline;

/// n1 becomes the leader, and n3 has to discard entries of two terms.
fn repair(settings: &str, commands: &str) -> Timeline {
    let source = format!(
        "cluster {settings}\ndisk 1 1 1 4 4 5 5 6 6 6\ndisk 2 1 1 4 4 5 5 6 6 6
        disk 3 1 1 2 2 3 3 3 term=6\n{commands}\ncampaign 1\nrun 2s"
    );
    let mut run = script::open(&source, &Default::default()).expect("the script runs");
    run.seek(0);
    run
}

fn first_stops(run: &Timeline) -> Option<BTreeSet<Index>> {
    let scope = (0..=run.len()).find_map(|at| run.journal().repair_scope(at))?;
    Some(scope.logs.stops.iter().copied().collect())
}

#[test]
fn the_stops_are_those_of_the_backoff_that_follows_with_each_strategy() {
    let mut counts = Vec::new();
    for strategy in ProbeStrategy::ALL {
        let mut run = repair(&format!("probe={strategy}"), "");
        let mut seen = BTreeSet::new();
        while run.position() < run.len() && run.step() {
            for event in run.events() {
                if let Event::Log(LogEvent::RejectHandled {
                    rejected,
                    hint,
                    next_after,
                    stale: false,
                    ..
                }) = *event
                {
                    seen.extend([rejected, hint, next_after - 1]);
                }
            }
        }
        seen.remove(&0);
        counts.push(seen.len());
        assert_eq!(first_stops(&run), Some(seen), "{strategy}");
    }
    assert!(counts[0] > counts[1] && counts[1] > counts[2], "{counts:?}");
}

#[test]
fn a_follower_behind_a_held_link_is_not_being_repaired() {
    assert_eq!(first_stops(&repair("", "link 1->3 hold")), None);
}
