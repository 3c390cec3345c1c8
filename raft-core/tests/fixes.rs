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

#[test]
fn a_node_applies_all_but_its_last_change_before_it_campaigns() {
    let mut cluster = with_uncommitted_changes(&["v4", "v5"], |_| ());
    cluster.node_mut(1).campaign().unwrap();
    assert_eq!((cluster.state(1), cluster.committed(1)), (Follower, 1));
    cluster.run();
    let voters = cluster.node(1).raft().trk().config().to_string();
    assert_eq!(voters, "voters=(1 2 3 4)");
    // n1 has the longest log, so the cluster would stall if n1 never campaigned.
    cluster.elect(1);
    assert_eq!(cluster.state(1), Leader);
}

#[test]
fn one_change_or_changes_without_validation_imply_no_commit() {
    let unvalidated = |config: &mut Config| config.disable_conf_change_validation = true;
    for mut cluster in [
        with_uncommitted_changes(&["v4"], |_| ()),
        with_uncommitted_changes(&["v4", "v5"], unvalidated),
    ] {
        cluster.node_mut(1).campaign().unwrap();
        assert_eq!((cluster.state(1), cluster.committed(1)), (Candidate, 0));
    }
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
    cluster.node_mut(1).campaign().unwrap();
    assert_eq!((cluster.state(1), cluster.committed(1)), (Candidate, 0));

    let cluster = without(Cluster::with_leader(3), Fix::RefuseEmptyTransition);
    assert_eq!(empty_transition(cluster), EntryType::EntryConfChangeV2);
}
