//! Tests changing settings while a cluster is running.
use std::assert_matches;

use crate::support::*;
use cluster::ClusterError;
use cluster::event::{Event, LabEvent, LogEvent, SettingEffect::*};
use cluster::input::{Input, InputError, NodeInput, Setting};
use raft_core::{NodeId, ProbeStrategy};

fn tick(node: Option<NodeId>, ms: u64) -> Setting {
    Setting::Tick { node, ms }
}

fn fsync(node: Option<NodeId>, ms: (u64, u64)) -> Setting {
    Setting::Fsync { node, ms }
}

#[test]
fn a_setting_reports_when_it_takes_effect_and_nothing_when_unchanged() {
    let (mut cluster, _) = stable_cluster(3, 6);
    for (setting, effect) in [
        (Setting::PreVote(true), Now),
        (Setting::CheckQuorum(true), Now),
        (Setting::LeaseReads(true), Now),
        (Setting::AsyncWrites(true), NextStart),
        (Setting::MaxInflightMsgs(3), NextTerm),
        (Setting::MaxSizePerMsg(100), Now),
        (Setting::Snapshots { every: 9, keep: 3 }, Now),
        (fsync(Some(2), (50, 60)), Now),
        (tick(None, 200), Now),
    ] {
        let input = Input::Set(setting.clone());
        let events = cluster.apply(&input);
        assert_eq!(
            events,
            [Event::Lab(LabEvent::SettingChanged { setting, effect })]
        );
        assert_eq!(cluster.apply(&input), [], "{input:?} changes nothing");
    }
    run_for(&mut cluster, 5_000);
    assert_eq!(cluster.violations(), []);
}

#[test]
fn invalid_settings_are_rejected() {
    let (cluster, _) = stable_cluster(3, 6);
    let number = |setting| match expect_rejected(&cluster, Input::Set(setting)) {
        InputError::BadSetting(ClusterError::Number { name, .. }) => name,
        InputError::BadSetting(ClusterError::Range { name, .. }) => name,
        other => panic!("{other:?}"),
    };
    assert_eq!(number(Setting::MaxInflightMsgs(0)), "inflight");
    assert_eq!(number(tick(None, 0)), "tick");
    assert_eq!(number(fsync(Some(1), (0, 3))), "fsync");
    assert_matches!(
        expect_rejected(&cluster, Input::Set(Setting::LeaseReads(true))),
        InputError::BadSetting(ClusterError::Raft(_))
    );
    let unknown = expect_rejected(&cluster, Input::Set(tick(Some(7), 10)));
    assert_eq!(unknown, InputError::UnknownNode { node: 7 });
}

#[test]
fn a_probe_strategy_can_be_switched_and_survives_a_restart() {
    let (mut cluster, leader) = stable_cluster(3, 1);
    let strategy = ProbeStrategy::Decrement;
    let events = cluster.apply(&Input::Set(Setting::Probe(strategy)));
    assert_eq!(events, [Event::Lab(LabEvent::ProbeSet { strategy })]);
    assert_eq!(cluster.probe(), strategy);
    let behind = leader % 3 + 1;
    cluster.apply(&Input::Node(behind, NodeInput::Crash));
    for value in 0..4 {
        propose(&mut cluster, leader, &format!("x={value}"));
    }
    run_for(&mut cluster, 1_000);
    (1..=3).for_each(|id| restart(&mut cluster, id));
    let mut probes = Vec::new();
    for event in run_until_x_is(&mut cluster, 1..=3, "3") {
        if let Event::Log(LogEvent::RejectHandled {
            stale: false,
            search,
            strategy,
            ..
        }) = event
        {
            probes.push((search, strategy));
        }
    }
    assert_eq!(probes, [4, 3, 2, 1].map(|index| (index, strategy)));
}
