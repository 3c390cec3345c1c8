//! Tests the replay against scripts that have the other setting written into them.

use super::Change;
use crate::action::Run;
use crate::i18n::keys;
use crate::store::Store;
use timeline::Timeline;

fn compared(script: &str, change: Change) -> Store {
    let mut store = Store::fresh();
    store.open_script_text(script);
    store.complete(Run::CompareSetting(Some(change)));
    store
}

fn other_run(store: &Store) -> &Timeline {
    &store.run.panels.comparison.setting.as_ref().unwrap().1.as_ref().unwrap().run
}

fn play(script: &str) -> Timeline {
    script::open(script, &Default::default()).unwrap()
}

#[test]
fn a_setting_is_replaced_in_the_cluster_and_in_every_set() {
    let script = |first, later| {
        format!(
            "cluster nodes=3 seed=1 {first}\ncampaign 1\nrun 900ms\nload 10/s\nrun 500ms\nset {later}\nrun 500ms"
        )
    };
    for (change, own, other) in [
        (Change::Loss(50), "loss=1%", "loss=5%"),
        (Change::Delay((1, 5)), "delay=30ms", "delay=1ms..5ms"),
        (Change::Fsync((100, 100)), "fsync=7ms", "fsync=100ms"),
        (Change::Inflight(1), "inflight=4", "inflight=1"),
        (Change::MaxSizePerMsg(0), "max-size-per-msg=99", "max-size-per-msg=0"),
        (Change::PreVote(true), "prevote=false", "prevote=true"),
        (Change::CheckQuorum(false), "checkquorum=true", "checkquorum=false"),
        (Change::AsyncWrites(true), "async-writes=false", "async-writes=true group-commit=true"),
    ] {
        let store = compared(&script("", own), change);
        assert!(other_run(&store).lab() == play(&script(other, other)).lab(), "{other}");
    }
}

#[test]
fn the_other_host_gets_the_same_actions() {
    let script = |host| format!("cluster bootstrap=true host={host}\nrun 3s\nload 10/s\nrun 1s");
    let store = compared(&script("raftexample"), Change::Host(cluster::HostKind::EtcdServer));
    assert!(other_run(&store).lab() == play(&script("etcdserver")).lab());
}

#[test]
fn faults_hit_the_other_runs_leader_and_repairs_follow_their_faults() {
    let first_leader = |seed| {
        play(&format!("cluster nodes=5 seed={seed}\nrun 3s"))
            .lab()
            .cluster()
            .unwrap()
            .leader()
            .unwrap()
    };
    let script = |seed| {
        let first = first_leader(seed);
        format!(
            "cluster nodes=5 seed={seed}\nrun 3s\nload 2/s\nset fsync=40ms node=leader\ncrash leader\nrun 4s\nrestart {first}\nisolate leader\nrun 4s\nset fsync=5ms..15ms node={first}\nrun 100ms"
        )
    };
    assert!((2..6).any(|seed| first_leader(seed) != first_leader(1)));
    for seed in 2..6 {
        let store = compared(&script(1), Change::Seed(seed));
        assert_eq!(script::write(other_run(&store)), script::write(&play(&script(seed))));
    }
}

#[test]
fn a_slow_disk_stays_slow_and_returns_to_the_other_value() {
    let script = "cluster nodes=3\nset fsync=300ms node=2\nset fsync=300ms node=3\nrun 10ms\nset fsync=5ms..15ms node=3";
    let store = compared(script, Change::Fsync((100, 100)));
    let cluster = other_run(&store).lab().cluster().unwrap();
    assert_eq!([1, 2, 3].map(|id| cluster.fsync_ms(id).unwrap().0), [100, 300, 100]);
}

#[test]
fn a_run_that_cannot_be_replayed_says_why() {
    for (script, reason) in [
        ("cluster nodes=3 clock=off\ncampaign 1", keys::COMPARE_CLOCK_OFF),
        ("cluster nodes=3\ncampaign 1\nrun 25ms\ndrop to=2", keys::COMPARE_SINGLE_MESSAGES),
        ("cluster nodes=3 checkquorum=true lease-reads=true", keys::COMPARE_INVALID),
    ] {
        let (_, result) =
            compared(script, Change::CheckQuorum(false)).run.panels.comparison.setting.unwrap();
        assert_eq!(result.err(), Some(reason));
    }
}

#[test]
fn the_other_run_opens_and_undo_returns_to_the_first() {
    let mut store = compared("cluster nodes=3 seed=1\nrun 2s\nload 5/s\nrun 1s", Change::Seed(9));
    let (own, other) = (store.lab().clone(), other_run(&store).lab().clone());
    store.reduce(Run::OpenCompared);
    assert!(*store.lab() == other);
    assert!(
        crate::view_model::page::header::title(store.scene(), &store.study)
            .starts_with("Replay with ")
    );
    store.reduce(Run::Undo);
    assert!(*store.lab() == own);
}
