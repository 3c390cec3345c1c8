//! Tests seeking in a run with many checkpoints.
use crate::support::*;
use cluster::input::{Input, NodeInput};
use cluster::prng::Prng;

/// The run is long enough for many checkpoints, and for a restart that applies more than a thousand
/// entries in one stage.
#[test]
fn seeking_in_a_long_run_restores_the_recorded_states() {
    let mut timeline = unstarted(4);
    let mut draws = Prng::new(4);
    let mut seen = Vec::new();
    let mut longest = 0;
    while timeline.len() < 24_000 {
        let node = 1 + draws.below(3);
        let input = match (draws.below(8), timeline.len()) {
            (0, _) => Input::Node(
                node,
                NodeInput::Propose {
                    data: format!("k{}={}", draws.below(60), timeline.len()).into(),
                },
            ),
            (1, 16_000..) if draws.below(60) == 0 => Input::Node(node, NodeInput::Crash),
            (2, 16_000..) => Input::Node(node, NodeInput::Restart),
            _ => Input::Next,
        };
        let _refused = timeline.push(input);
        let events = timeline.events().len();
        longest = longest.max(events);
        if events > 500 || draws.below(300) == 0 {
            seen.push((timeline.position(), moment(&timeline)));
        }
    }
    assert!(longest > 1_000, "no expensive step occurred: {longest}");
    for round in 0..2 * seen.len() {
        let (position, then) = &seen[draws.below(seen.len() as u64) as usize];
        timeline.seek(*position);
        assert!(moment(&timeline) == *then, "at {position}, round {round}");
    }
}
