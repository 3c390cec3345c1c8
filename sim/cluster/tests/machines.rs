//! Tests host faults: armed crashes, pauses, stalled or lost disks, and torn tails.
use crate::support::*;
use cluster::Cluster;
use cluster::event::{Event, MachineEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, InputError, MessageInput, NodeInput};
use cluster::view::{HostStage::*, WalRecordView};

#[test]
fn an_armed_crash_happens_right_after_its_stage() {
    for stage in [TakeReady, WalSave, WalSync, StorageAppend, Send, Advance] {
        let (mut cluster, id) = stable_cluster(3, 11);
        let arm = Input::Node(id, NodeInput::CrashAfter { stage });
        let lines = apply_and_describe(&mut cluster, &arm);
        assert_eq!(lines, [format!("n{id} will crash after {stage}")]);
        assert_eq!(node(&cluster, id).host.crash_after, Some(stage));
        propose(&mut cluster, id, "x=1");
        let events = run_until(&mut cluster, "the crash", |c| !node(c, id).up);
        assert_eq!(stages_done(&events, id).pop(), Some(stage));
        cluster.apply(&Input::Node(id, NodeInput::Restart));
        assert_eq!(
            node(&cluster, id).host.crash_after,
            None,
            "a crash disarms itself"
        );
        assert_eq!(cluster.violations(), []);
    }
}

#[test]
fn arming_the_same_stage_again_disarms_the_crash() {
    let (mut cluster, id) = stable_cluster(3, 11);
    let arm = Input::Node(id, NodeInput::CrashAfter { stage: WalSync });
    cluster.apply(&arm);
    let lines = apply_and_describe(&mut cluster, &arm);
    assert_eq!(lines, [format!("n{id} will not crash after wal-synced")]);
    propose(&mut cluster, id, "x=1");
    run_until_x_is(&mut cluster, 1..=3, "1");
}

#[test]
fn a_paused_process_does_nothing_and_receives_waiting_messages_when_it_resumes() {
    let (mut cluster, leader) = stable_cluster(3, 4);
    let node = leader % 3 + 1;
    cluster.apply(&Input::Node(node, NodeInput::Pause));
    let paused = crate::support::node(&cluster, node);
    assert!(paused.paused && paused.up);
    propose(&mut cluster, leader, "x=1");
    let events = run_for(&mut cluster, 700);
    assert_eq!(count_containing(&events, &format!("n{node} ticks")), 0);
    assert_eq!(stages_done(&events, node), []);
    let waiting = crate::support::node(&cluster, node).host.inbox;
    assert!(!waiting.is_empty());
    let same = crate::support::node(&cluster, node);
    assert_eq!((same.term, same.log), (paused.term, paused.log));
    use NodeInput::{Campaign, Pause, Stage, TakeSnapshot, Tick};
    for input in [Tick, Campaign, Stage, Pause, TakeSnapshot] {
        let input = Input::Node(node, input);
        assert_eq!(
            expect_rejected(&cluster, input),
            InputError::NodePaused { node }
        );
    }
    let events = cluster.apply(&Input::Node(node, NodeInput::Resume));
    let delivered = events.iter().filter_map(|e| match e {
        Event::Network(NetworkEvent::Delivered { message }) => Some(message.clone()),
        _ => None,
    });
    assert_eq!(
        delivered.collect::<Vec<_>>(),
        waiting,
        "messages are delivered in their arrival order"
    );
    run_until_x_is(&mut cluster, [node], "1");
    assert_eq!(
        expect_rejected(&cluster, Input::Node(node, NodeInput::Resume)),
        InputError::NotPaused { node }
    );
}

#[test]
fn a_crash_of_a_paused_process_loses_its_waiting_messages() {
    let (mut cluster, leader) = stable_cluster(3, 4);
    let node = leader % 3 + 1;
    cluster.apply(&Input::Node(node, NodeInput::Pause));
    run_for(&mut cluster, 400);
    let waiting = crate::support::node(&cluster, node).host.inbox.len();
    assert!(waiting > 0);
    let events = cluster.apply(&Input::Node(node, NodeInput::Crash));
    let lost = count_containing(&events, "lost (the receiver is down)");
    assert_eq!(lost, waiting);
    cluster.apply(&Input::Node(node, NodeInput::Restart));
    assert!(!crate::support::node(&cluster, node).paused);
}

#[test]
fn a_stalled_disk_blocks_stages() {
    let (mut cluster, node) = stable_cluster(3, 9);
    cluster.apply(&Input::Node(node, NodeInput::StallDisk { on: true }));
    propose(&mut cluster, node, "x=1");
    run_for(&mut cluster, 500);
    assert_eq!(
        expect_rejected(&cluster, Input::Node(node, NodeInput::Stage)),
        InputError::DiskStalled { node }
    );
}

#[test]
fn a_machine_that_lost_its_disk_panics_as_in_etcd() {
    let (mut cluster, leader) = stable_cluster(3, 9);
    let node = leader % 3 + 1;
    cluster.apply(&Input::Node(node, NodeInput::Crash));
    let events = cluster.apply(&Input::Node(node, NodeInput::LoseDisk));
    assert_eq!(events[0], Event::Machine(MachineEvent::DiskLost { node }));
    assert_eq!(count_containing(&events, "loses 1: the disk is lost"), 1);
    cluster.apply(&Input::Node(node, NodeInput::Restart));
    let empty = crate::support::node(&cluster, node);
    assert_eq!((empty.term, empty.vote, empty.log.last), (0, 0, 0));
    let events = run_for(&mut cluster, 1_000);
    let panic = "panics, as etcd would: tocommit(1) is out of range [lastIndex(0)]";
    assert!(events.iter().any(|event| event.to_string().contains(panic)));
    assert_eq!(cluster.violations(), []);
}

#[test]
fn two_lost_disks_can_elect_a_leader_without_committed_entries() {
    let (mut cluster, leader) = stable_cluster(3, 9);
    propose(&mut cluster, leader, "x=1");
    run_until(&mut cluster, "x=1 everywhere", |c| applied_everywhere(c, 2));
    for node in 1..=3 {
        cluster.apply(&Input::Node(node, NodeInput::Crash));
    }
    // Drop the old leader's messages. They carry its commit index, which would make a node with an
    // empty log panic, as in etcd.
    for message in cluster.messages() {
        cluster.apply(&Input::Message(message.id, MessageInput::Drop));
    }
    for node in (1..=3).filter(|node| *node != leader) {
        cluster.apply(&Input::Node(node, NodeInput::LoseDisk));
        cluster.apply(&Input::Node(node, NodeInput::Restart));
    }
    run_until(&mut cluster, "a violation", |c| !c.violations().is_empty());
    let found = &cluster.violations()[0];
    assert!(
        ["election-safety", "leader-completeness"].contains(&found.invariant),
        "{found:?}"
    );
}

/// Proposes an entry, and runs until the leader has written it but not fsynced it.
fn write_without_fsync(cluster: &mut Cluster, leader: u64) {
    propose(cluster, leader, "x=1");
    run_until(cluster, "a written entry", |c| {
        let host = node(c, leader).host;
        host.wal_synced < host.wal_last
    });
}

/// Crashes a leader that has an unsynced entry, for each of 40 seeds. Returns how often the entry
/// survived and how often a record was torn.
fn crash_with_unsynced_entry(torn_tail: bool) -> (usize, usize) {
    let (mut survived, mut torn) = (0, 0);
    for seed in 0..40 {
        let (mut cluster, leader) = cluster_with_leader(seed, |c| c.torn_tail = torn_tail);
        run_until(&mut cluster, "a stable leader", |c| {
            applied_everywhere(c, 1)
        });
        write_without_fsync(&mut cluster, leader);
        let before = node(&cluster, leader).host.wal_synced;
        cluster.apply(&Input::Node(leader, NodeInput::Crash));
        let down = node(&cluster, leader);
        survived += (down.log.last - before) as usize;
        let events = cluster.apply(&Input::Node(leader, NodeInput::Restart));
        let cut = events.contains(&Event::Machine(MachineEvent::TornTailCut { node: leader }));
        assert_eq!(cut, down.host.wal_torn, "a restart finds the torn record");
        assert!(
            !node(&cluster, leader).host.wal_torn,
            "the torn record is truncated"
        );
        torn += usize::from(cut);
        run_for(&mut cluster, 5_000);
        assert_eq!(cluster.violations(), [], "seed {seed}");
    }
    (survived, torn)
}

#[test]
fn a_torn_tail_keeps_some_records_and_loses_others() {
    let (survived, torn) = crash_with_unsynced_entry(true);
    assert!((5..40).contains(&survived), "{survived} of 40");
    assert!(torn > 5, "{torn} of 40");
}

#[test]
fn without_torn_tails_everything_that_is_not_fsynced_is_lost() {
    assert_eq!(crash_with_unsynced_entry(false), (0, 0));
}

#[test]
fn the_wal_view_contains_records_and_the_fsync_boundary() {
    let (mut cluster, leader) = stable_cluster(3, 6);
    write_without_fsync(&mut cluster, leader);
    let records = node(&cluster, leader).host.wal_records;
    let synced_count = records.iter().filter(|(_, synced)| *synced).count();
    assert!(records[..synced_count].iter().all(|(_, synced)| *synced));
    let term = node(&cluster, leader).term;
    assert!(records.contains(&(WalRecordView::Entry { index: 2, term }, false)));
}

#[test]
fn the_transport_reports_an_unreachable_peer_if_configured() {
    for report_unreachable in [true, false] {
        let (mut cluster, leader) =
            cluster_with_leader(6, |c| c.report_unreachable = report_unreachable);
        run_for(&mut cluster, 1_000);
        let peer = leader % 3 + 1;
        cluster.apply(&Input::Node(peer, NodeInput::Crash));
        let events = run_for(&mut cluster, 1_000);
        let expected = Event::Node(NodeEvent::UnreachableReported { node: leader, peer });
        assert_eq!(events.contains(&expected), report_unreachable);
    }
}

/// `took_over` is set for a leader that a transfer elected, but not for the winner of an ordinary
/// election. `Campaign` starts that election in place of a timeout.
#[test]
fn transferred_leadership_is_distinguished_from_an_election_timeout() {
    let (mut cluster, old) = stable_cluster(3, 11);
    assert!(!node(&cluster, old).took_over);
    let to = old % 3 + 1;
    let events = cluster.apply(&Input::Node(old, NodeInput::TransferLeader { to }));
    assert_eq!(
        events[0],
        Event::Node(NodeEvent::TransferAsked { node: old, to })
    );
    run_until(&mut cluster, "the leadership transfer", |c| {
        leader(c) == Some(to)
    });
    assert!(node(&cluster, to).took_over);
    cluster.apply(&Input::Node(old, NodeInput::Campaign));
    let term = node(&cluster, to).term;
    run_until(&mut cluster, "a leader of a later term", |c| {
        leader(c).is_some_and(|id| node(c, id).term > term)
    });
    let newest = leader(&cluster).expect("a leader exists");
    assert!(!node(&cluster, newest).took_over);
}
