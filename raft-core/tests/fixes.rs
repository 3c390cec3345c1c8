//! The fixes for bugs that are open in etcd, and the bugs without them.

use crate::cluster::*;
use raft_core::{ConfChangeTransition, ConfChangeV2, Config, Entry, EntryType};
use raft_core::{IntoConfChangeEntry, MessageType, MessageType::*, StateType::*};

/// Returns the types of the messages that n1 sends at once when it campaigns, and of those that
/// wait for its write.
fn campaign_messages(cluster: &mut Cluster) -> (Vec<MessageType>, Vec<MessageType>) {
    cluster.node_mut(1).campaign().unwrap();
    let ready = cluster.node_mut(1).ready();
    let at_once = ready.messages.iter();
    let later = at_once.clone().flat_map(|it| it.responses.iter());
    (
        at_once.map(|it| it.msg_type).collect(),
        later.map(|it| it.msg_type).collect(),
    )
}

fn with_async_writes() -> Cluster {
    Cluster::with_config(3, |config| config.async_storage_writes = true)
}

#[test]
fn vote_requests_wait_for_an_asynchronous_write() {
    let (at_once, later) = campaign_messages(&mut with_async_writes());
    assert_eq!(at_once, [MsgStorageAppend]);
    assert_eq!(later, [MsgVoteResp, MsgVote, MsgVote]);
    assert_eq!(campaign_messages(&mut Cluster::new(3)).0, [MsgVote; 2]);
}

/// Returns voters 1 to 3 of five nodes. The log of n1 adds the others, but n1 knows of no commit.
fn with_uncommitted_changes(changes: &[&str], configure: impl Fn(&mut Config)) -> Cluster {
    let entry = |(index, change): (u64, &&str)| {
        let (entry_type, data) = v2(change).into_entry();
        Entry {
            index,
            term: 1,
            ..Entry::with_type(entry_type, data)
        }
    };
    let log = Vec::from_iter((1..).zip(changes).map(entry));
    let storage = |id| storage_with_log(3, if id == 1 { &log } else { &[] }, 0);
    Cluster::from_storages((1..=5).map(|id| (id, storage(id))), configure)
}

/// Lets a node campaign while only `connected` can exchange messages.
fn campaign_among(cluster: &mut Cluster, id: u64, connected: &[u64]) {
    cluster.isolated = (1..=5).filter(|it| !connected.contains(it)).collect();
    cluster.node_mut(id).campaign().unwrap();
    cluster.run();
}

#[test]
fn two_uncommitted_changes_need_a_majority_before_and_after_the_first() {
    for (pre_vote, validates) in [(false, true), (true, true), (false, false)] {
        for (connected, wins) in [
            (&[1, 2][..], false),
            (&[1, 4, 5], false),
            (&[1, 2, 5], false),
            (&[1, 2, 3], true),
            // n1 does not know n4 as a member yet.
            (&[1, 2, 4], true),
        ] {
            let mut cluster = with_uncommitted_changes(&["v4", "v5"], |config| {
                config.pre_vote = pre_vote;
                config.disable_conf_change_validation = !validates;
            });
            campaign_among(&mut cluster, 1, connected);
            let outcome = (cluster.state(1) == Leader, cluster.committed(1));
            assert_eq!(outcome, (wins, if wins { 3 } else { 0 }), "{connected:?}");
        }
    }
}

#[test]
fn the_outdated_voters_commit_nothing_after_the_first_change() {
    let mut cluster = with_uncommitted_changes(&["v4", "v5"], |_| ());
    cluster.node_mut(1).campaign().unwrap();
    while cluster.state(1) != Leader {
        assert!(cluster.round());
    }
    cluster.node_mut(1).read_index("read");
    cluster.isolated = [3, 4, 5].into();
    cluster.run();
    assert_eq!((cluster.committed(1), cluster.reads.len()), (1, 0));

    cluster.isolated.remove(&4);
    cluster.tick(1, 1);
    cluster.run();
    assert_eq!((cluster.committed(1), cluster.reads.len()), (3, 1));
}

#[test]
fn changes_that_imply_no_other_voters_need_only_the_usual_majority() {
    for changes in [&["v4"][..], &["l4", "l5"], &["l4", "v4"]] {
        let mut cluster = with_uncommitted_changes(changes, |_| ());
        campaign_among(&mut cluster, 1, &[1, 2]);
        assert_eq!(cluster.committed(1), changes.len() as u64 + 1);
    }
}

#[test]
fn a_follower_commits_no_change_of_a_leader_without_validation_by_itself() {
    let storages = (1..=5).map(|id| (id, storage_with_log(5, &[], 0)));
    let mut cluster = Cluster::from_storages(storages, |config| {
        config.disable_conf_change_validation = config.id == 1;
    });
    cluster.elect(1);
    cluster.isolated = [3, 4, 5].into();
    cluster.propose_conf_change(1, v2("r5"));
    cluster.propose_conf_change(1, v2("r4"));
    assert_eq!(cluster.log_terms(2), [1, 1, 1]);

    campaign_among(&mut cluster, 2, &[2]);
    assert_eq!(cluster.committed(2), 1);
    campaign_among(&mut cluster, 3, &[3, 4, 5]);
    cluster.isolated.clear();
    cluster.tick(3, 1);
    cluster.run();
    assert_eq!(cluster.log_terms(2), cluster.log_terms(3));
    assert_eq!(cluster.node(2).raft().trk().voter_nodes(), [1, 2, 3, 4, 5]);
}

/// Proposes an empty change with a transition in a joint configuration, and returns the type of the
/// entry that the leader appends.
fn empty_transition(mut cluster: Cluster) -> EntryType {
    cluster.propose_conf_change(1, explicit_joint("l2 l3"));
    let change = ConfChangeV2 {
        transition: ConfChangeTransition::ConfChangeTransitionJointExplicit,
        ..ConfChangeV2::default()
    };
    cluster.node_mut(1).propose_conf_change(change).unwrap();
    cluster.node_mut(1).ready().entries[0].entry_type
}

#[test]
fn an_empty_change_with_a_transition_becomes_a_no_op() {
    let appended = empty_transition(Cluster::with_leader(3));
    assert_eq!(appended, EntryType::EntryNormal);
}

#[cfg(feature = "laboratory")]
#[test]
fn without_its_fix_a_node_has_each_bug() {
    use raft_core::Fix;
    let without = |mut cluster: Cluster, fix| {
        cluster.node_mut(1).raft_mut().set_fix(fix, false);
        cluster
    };

    let mut cluster = without(with_async_writes(), Fix::PersistBeforeCampaign);
    let (at_once, _) = campaign_messages(&mut cluster);
    assert_eq!(at_once, [MsgVote, MsgVote, MsgStorageAppend]);

    let cluster = with_uncommitted_changes(&["v4", "v5"], |_| ());
    let mut cluster = without(cluster, Fix::OneUnappliedChange);
    campaign_among(&mut cluster, 1, &[1, 2]);
    assert_eq!((cluster.state(1), cluster.committed(1)), (Leader, 3));

    let cluster = without(Cluster::with_leader(3), Fix::RefuseEmptyTransition);
    assert_eq!(empty_transition(cluster), EntryType::EntryConfChangeV2);
}
