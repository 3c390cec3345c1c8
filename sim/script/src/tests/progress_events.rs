//! Tests that views and events of a `Progress` have the leader's own values.
use crate::OpenOptions;
use cluster::event::{Event, LogEvent};
use cluster::view::ProgressView;
use raft_core::NodeId;
use std::collections::BTreeMap;
use timeline::lab::Lab;

const SCRIPT: &str = "cluster
campaign 1
run until quiet
isolate 3
propose 1 x=123456
run 300ms
heal
propose 1 y=1
run 1s
";

/// `sentCommit` and the bytes in flight.
type Values = (u64, u64);

fn shown(view: &ProgressView) -> Values {
    (view.sent_commit, view.inflights.bytes)
}

/// Returns the values that the raft of n1 has for each member.
fn actual(lab: &Lab) -> BTreeMap<NodeId, Values> {
    let raft = lab.cluster().and_then(|cluster| cluster.raft(1)).expect("n1 is running");
    let members = raft.trk().progress().iter();
    members.map(|(id, it)| (id, (it.sent_commit, it.inflights.bytes()))).collect()
}

#[test]
fn sent_commit_and_the_bytes_in_flight_are_those_of_the_leader() {
    let run = crate::play(SCRIPT, &OpenOptions::default());
    let mut timeline = run.expect("the script runs").timeline;
    let mut reported = Vec::new();
    for position in 0..timeline.len() {
        timeline.seek(position);
        let mut values = actual(timeline.lab());
        timeline.seek(position + 1);
        let now = actual(timeline.lab());
        let mut last_reported = BTreeMap::new();
        for event in timeline.events() {
            if let Event::Log(LogEvent::ProgressChanged { follower, before, after, .. }) = event {
                assert_eq!(shown(before), values[follower], "{event:?}");
                values.insert(*follower, shown(after));
                last_reported.insert(*follower, shown(after));
            }
        }
        for (follower, after) in last_reported {
            assert_eq!(after, now[&follower], "n{follower} after step {position}");
            reported.push(after);
        }
        let leader = timeline.lab().cluster().expect("it is a scenario").nodes().swap_remove(0);
        for view in &leader.progress {
            assert_eq!(shown(view), now[&view.follower], "{view:?} after step {position}");
        }
    }
    assert!(reported.iter().any(|(commit, bytes)| *commit > 0 && *bytes > 0), "{reported:?}");
}
