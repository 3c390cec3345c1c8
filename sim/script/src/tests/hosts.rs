//! Tests `bootstrap=true` and `host=etcdserver`.
use super::simulator::assert_replays_when_saved;
use super::*;
use cluster::input::{Input, RequestId};

const SERVER: &str = "cluster nodes=3 host=etcdserver clock=off\ncampaign 1\nstabilize\n";

#[test]
fn each_start_is_a_step_and_a_saved_run_has_no_more_of_them() {
    let mut timeline = open_ok("cluster nodes=3 bootstrap=true host=etcdserver");
    assert_eq!(timeline.len(), 3);
    assert_replays_when_saved(&timeline);
    timeline.seek(1);
    let running = Vec::from_iter(timeline.lab().nodes().iter().map(|it| it.up));
    assert_eq!(running, [true, false, false]);
    assert!(timeline.push(Input::AddNode).is_err());

    let elected = open_ok("cluster bootstrap=true\nrun until leader\nexpect term(leader) == 2");
    assert_replays_when_saved(&elected);
}

#[test]
fn a_restart_bootstraps_again_only_without_a_wal() {
    open_ok(
        "cluster bootstrap=true clock=off
        crash 1\nrestart 1\nexpect last(1) == 0 && count(voters(1)) == 0
        crash 1\nlose-disk 1\nrestart 1\nexpect committed(1) == 3 && stored(1) == 0",
    );
}

#[test]
fn in_version_4_a_restart_bootstraps_again_if_nothing_was_persisted() {
    open_ok(
        "cluster bootstrap=true clock=off simulator=4
        crash 1\nexpect last(1) == 0\nrestart 1\nexpect committed(1) == 3 && stored(1) == 0
        stabilize\ncrash 1\nrestart 1\nexpect last(1) == 3 && stored(1) == 3",
    );
}

#[test]
fn a_node_that_joins_learns_the_members_from_the_log() {
    let script = "cluster bootstrap=true\nrun until leader\nadd-node\n";
    let members = |script: &str| open_ok(script).lab().nodes()[3].config.voters.clone();
    assert!(members(script).is_empty());
    let joined = format!("{script}run 1s\npropose-conf-change leader v4\nrun 2s");
    assert_eq!(members(&joined), [1, 2, 3, 4]);
}

#[test]
fn a_wrong_value_or_combination_is_named() {
    for (script, named) in [
        ("cluster host=etcd", "etcdserver"),
        ("cluster bootstrap=true nodes=3 learners=(3)", "no learners with bootstrap=true"),
        ("cluster bootstrap=true\ndisk 1 1:x=1", "no `disk` with bootstrap=true"),
        ("cluster host=etcdserver async-writes=true", "async-writes=false with host=etcdserver"),
        ("cluster host=etcdserver\nset async-writes=true", "async-writes with host=etcdserver"),
    ] {
        let error = first_error(script);
        assert!(error.contains(named), "{script}: {error}");
    }
}

#[test]
fn a_server_that_leads_sends_first_and_counts_itself_after_its_fsync() {
    open_ok(&format!(
        "{SERVER}propose 1 x=1\nstage 1 to=wal-saved\nstabilize 2\ndeliver to=1
        expect stored(2) == 2 && stored(1) == 1 && progress(1,1).match == 1 && committed(1) == 1
        crash 1\nrestart 1\nexpect last(1) == 1"
    ));
}

#[test]
fn a_server_needs_one_fsync_for_a_write_but_a_slow_leader_still_delays_the_next() {
    let commit_ms = |host: &str, commands: &str| {
        let start = format!("cluster host={host} delay=1ms fsync=100ms\ncampaign 1\nrun 1s\n");
        let script = format!("{start}{commands}\nrun until kv(1,x) == \"1\"");
        open_ok(&script).lab().now_ms() - 1_000
    };
    assert!((200..230).contains(&commit_ms("raftexample", "propose 1 x=1")));
    assert!((100..130).contains(&commit_ms("etcdserver", "propose 1 x=1")));
    assert!(commit_ms("etcdserver", "set fsync=500ms node=1\npropose 1 x=1") > 500);
}

#[test]
fn a_servers_applied_can_be_ahead_or_behind_and_a_read_waits_for_the_state_machine() {
    let committed =
        format!("{SERVER}propose 1 x=1\nstage 1 to=advanced\nstabilize 2\ndeliver to=1\nstage 1\n");
    let indexes = |commands: &str| {
        let log = open_ok(&format!("{committed}{commands}")).lab().nodes()[0].log;
        (log.applied, log.machine)
    };
    assert_eq!(indexes("stage 1 thread=apply\nexpect applied(1) == 2"), (1, 2));
    assert_eq!(indexes("stage 1 to=advanced\nexpect applied(1) == 1"), (2, 1));

    let confirmed_read = format!(
        "{committed}stage 1 to=advanced\nget 1 x\nstage 1 to=advanced\nstabilize 2\ndeliver to=1
        stage 1 to=advanced\n"
    );
    let is_answered = |script: &str| {
        let timeline = open_ok(script);
        timeline.lab().cluster().unwrap().request_wait(RequestId(1)).is_none()
    };
    assert!(!is_answered(&confirmed_read));
    assert!(is_answered(&format!("{confirmed_read}stage 1 thread=apply")));
}

#[test]
fn a_server_that_follows_applies_a_membership_change_before_it_sends() {
    let script = format!(
        "{SERVER}propose-conf-change 1 l3\nstabilize 1\nstabilize 2\nstabilize 1\ndeliver to=2
        stage 2 to=sent"
    );
    assert_eq!(open_ok(&script).lab().nodes()[1].config.learners, [3]);
}

#[test]
fn an_idle_server_leaves_a_joint_configuration() {
    let timeline = open_ok(&format!("{SERVER}propose-conf-change 1 l2 l3\nstabilize"));
    let config = &timeline.lab().nodes()[0].config;
    assert_eq!((&config.voters[..], &config.voters_outgoing[..]), (&[1][..], &[][..]));
}
