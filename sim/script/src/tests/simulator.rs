//! Tests the passing of time, waits for the disk, compaction and the simulator's versions.
use super::*;
use cluster::event::{Event, NodeEvent};
use cluster::input::{Input, InputError};

/// A cluster in which n1 is the leader and nothing is left to do.
fn with_leader(settings: &str, commands: &str) -> String {
    format!("cluster {settings}\ncampaign 1\nrun until quiet\n{commands}")
}

pub(super) fn assert_replays_when_saved(timeline: &Timeline) {
    let saved = write(timeline);
    let again = open_ok(&saved);
    assert_eq!(again.inputs(), timeline.inputs(), "{saved}");
    assert_eq!(again.lab(), timeline.lab(), "{saved}");
    assert_eq!(again.names(), timeline.names(), "{saved}");
}

/// Counts the ticks of n1 after the mark `start`.
fn count_ticks(source: &str) -> usize {
    let mut timeline = open_ok(source);
    timeline.seek(timeline.named("start").expect("the script sets the mark"));
    let mut ticks = 0;
    while timeline.position() < timeline.len() && timeline.step() {
        let tick = Event::Node(NodeEvent::Ticked { node: 1 });
        ticks += usize::from(timeline.events().contains(&tick));
    }
    ticks
}

#[test]
fn run_lets_exactly_its_duration_pass() {
    let timeline = open_ok(
        "cluster\nrun 10ms\nexpect now == 10ms\nmark early\nrun 7ms\nexpect now == 17ms\n\
         run 200ms\nexpect now == 217ms\nrepeat 100 run 1ms\nexpect now == 317ms\n\
         expect up(1) for=3ms\nexpect now == 320ms && at(early,now) == 10ms\n\
         crash 1\ncrash 2\ncrash 3\nrun 5s\nexpect now == 5320ms\n\
         restart 1\nstep\nrun 1ms\nclock off\nmark off\nrun 1s\nexpect now == at(off,now)",
    );
    assert_replays_when_saved(&timeline);
    assert_eq!(timeline.inputs().interventions().count(), 5);
}

#[test]
fn an_input_after_run_happens_at_the_end_of_the_duration() {
    play_ok(
        "cluster delay=20ms fsync=5ms\nrun 10ms\ncampaign 1\n\
         run until term(2) == 1\nexpect now == 38ms",
    );
}

#[test]
fn a_wait_cannot_skip_scheduled_work_or_overflow_the_clock() {
    let mut timeline = open_ok("cluster");
    let due_ms = timeline.lab().peek().expect("a tick is scheduled");
    for ms in [0, due_ms, u64::MAX] {
        assert!(timeline.push(Input::Wait { ms }).is_err(), "{ms}");
    }
    assert_eq!(timeline.push(Input::Wait { ms: due_ms - 1 }), Ok(()));
    let stopped = run_without_clock("").push(Input::Wait { ms: 1 });
    assert_eq!(stopped, Err(InputError::ClockOff));
    let all_down = open_ok("cluster nodes=1\ncrash 1\nrun 1s");
    assert!(all_down.lab().check(&Input::Wait { ms: u64::MAX }).is_err());
}

#[test]
fn a_leader_that_hangs_in_an_fsync_does_not_check_its_quorum() {
    let timeline = open_ok(&with_leader(
        "prevote=true checkquorum=true",
        "stall-disk 1 on\nput 1 x=1\nisolate 1\nrun until leader == 2 || leader == 3 max=5s\n\
         expect role(1) == leader for=5s\nstall-disk 1 off\nrun until role(1) == follower max=3s",
    ));
    assert_replays_when_saved(&timeline);
}

#[test]
fn only_a_main_loop_that_waits_for_the_disk_misses_ticks() {
    let ticks = |settings: &str, commands: &str| {
        let commands = format!("isolate 1\n{commands}\nmark start\nrun 1s");
        count_ticks(&with_leader(settings, &commands))
    };
    let stall = "stall-disk 1 on\nput 1 x=1\nrun 5ms";
    assert_eq!(ticks("", stall), 0);
    assert_eq!(ticks("simulator=1", stall), 10);
    assert_eq!(ticks("async-writes=true", stall), 10);
    assert_eq!(ticks("", "stall-disk 1 on"), 10, "nothing is written");
    assert_eq!(ticks("", &format!("{stall}\nstall-disk 1 off")), 10);
    assert_eq!(ticks("", "put 1 x=1"), 10, "a short fsync delays no tick");
    let slow = "set fsync=900ms node=1\nput 1 x=1\nrun until stage(1) == wal-sync";
    assert_eq!(ticks("", slow), 2, "one is buffered, and one follows");
    assert_eq!(ticks("", &format!("{slow}\nstage 1")), 10);
}

#[test]
fn compaction_keeps_exactly_the_requested_entries() {
    for (settings, first) in [
        ("snapshots=3/0", "snapshot(1) + 1"),
        ("snapshots=3/1", "snapshot(1)"),
        ("snapshots=3/0 async-writes=true", "snapshot(1) + 1"),
        ("snapshots=3/0 simulator=1", "2"),
    ] {
        let commands = format!(
            "crash 3\nrepeat 4 propose 1 a{{n}}=1\nrun 2s\n\
             expect snapshot(1) == 5 && first(1) == {first} && !violated"
        );
        play_ok(&with_leader(settings, &commands));
    }
}

#[test]
fn a_snapshot_keeps_its_transfer_time_when_it_is_rescheduled() {
    for pause in ["hold type=MsgSnap\nrelease all", "clock off\nclock on"] {
        let commands = format!(
            "isolate 3\npropose 1 x=1\nrun 1s\nsnapshot 1\nheal\n\
             run until in-flight(type=MsgSnap) == 1\n{pause}\n\
             expect in-flight(type=MsgSnap) == 1 for=500ms\nrun until snapshot(3) == 2 max=1s"
        );
        play_ok(&with_leader("snapshot-ms-per-kib=500 election=50", &commands));
    }
}

#[test]
fn prevote_can_be_on_for_some_nodes() {
    let timeline = open_ok(
        "cluster nodes=3 prevote-nodes=(2,4) clock=off\ncrash 2\nrestart 2\ncampaign 1\ncampaign 2\n\
         expect role(1) == candidate && role(2) == pre-candidate\n\
         set prevote=false\ncampaign 2\nexpect role(2) == candidate",
    );
    assert_replays_when_saved(&timeline);
    assert!(first_error("cluster\nset prevote=true node=2").contains("prevote-nodes"));
}

#[test]
fn a_leader_without_a_no_op_commits_only_with_a_proposal() {
    let timeline = open_ok(
        "cluster nodes=3 no-op=false clock=off\ndisk 1 1:x=1\ncrash 1\nrestart 1\ncampaign 1\n\
         stabilize\nexpect leader == 1 && last(1) == 1 && last(2) == 1 && committed(1) == 0\n\
         propose 1 x=2\nstabilize\nexpect last(1) == 2 && committed(3) == 2 && !violated",
    );
    assert_replays_when_saved(&timeline);
    open_ok("cluster nodes=3 no-op=true clock=off\ncampaign 1\nstabilize\nexpect last(1) == 1");
}

#[test]
fn run_until_quiet_reports_what_is_still_active() {
    for (commands, activity) in [
        ("crash 1\ncrash 2", "there is no leader"),
        ("crash 2\ncrash 3\npropose 1 x=1", "n1 has committed 1 of 2 entries"),
        ("pause 3\npropose 1 x=1", "n3 has applied 1 of 2 entries and is paused"),
        ("add-node", "n4 has applied 0 of 1 entries and is not a member"),
        (
            "propose 1 x=1\nstabilize 1\nduplicate to=2 type=MsgApp\nhold to=2 type=MsgApp last",
            "MsgApp from n1 to n2 is held",
        ),
    ] {
        let error = first_error(&with_leader("", &format!("{commands}\nrun until quiet max=1s")));
        assert!(error.ends_with(&format!("({activity})")), "{error}");
    }
}

#[test]
fn expecting_no_violation_does_not_excuse_a_later_one() {
    let is_reported = |before: &str, after: &str| {
        let source = format!(
            "cluster rules-off=quorum-size clock=off\n{before}\npartition (1) (2,3)\n\
             campaign 1\ncampaign 2\nstabilize\n{after}"
        );
        play_ok(&source).unexpected_violation().is_some()
    };
    assert!(is_reported("", ""));
    assert!(is_reported("expect !violated", ""));
    assert!(is_reported("expect violated == false", ""));
    assert!(is_reported("", "expect !violated(match-below-next)"));
    assert!(!is_reported("expect !violated", "expect violated"));
    assert!(!is_reported("expect !violated\ngoal violated", ""));
}

#[test]
fn the_seed_and_the_version_are_changed_in_every_spelling_of_cluster() {
    for header in [
        "Cluster Seed=7",
        "  cluster\tseed=7",
        "# cluster seed=1\r\nCLUSTER \\\r\n  nodes=5 \\\r\n  seed=7 # simulator=2",
        "cluster seed＝7",
    ] {
        let script = format!("{header}\nrun 10ms\n");
        let setup = |script: &str| {
            let lab = open_ok(script).lab().clone();
            (lab.cluster().unwrap().seed(), lab.version() as u64)
        };
        let (pinned, seeded) = (
            crate::pin_to_version(&script, cluster::SimulatorVersion::V1),
            crate::with_seed(&script, 8),
        );
        assert_eq!(
            [setup(&pinned), setup(&crate::pin_to_version(&seeded, cluster::SimulatorVersion::V1))],
            [(7, 1), (8, 1)],
            "{header}"
        );
        assert_eq!(seeded.lines().count(), script.lines().count());
        assert_eq!(unpin(&pinned), script);
        assert!(crate::names_seed(&script), "{header}");
    }
    assert!(!crate::names_seed("# seed=7\ncluster # seed=7\n"));
}

#[test]
fn a_scenario_is_pinned_once_and_stays_pinned_when_saved() {
    let pinned = crate::pin_to_version(
        "# cluster\n  cluster nodes=3\nrun 10ms\nexpect now == 0ms\n",
        cluster::SimulatorVersion::V1,
    );
    assert!(pinned.starts_with("# cluster\n  cluster simulator=1 nodes=3\n"));
    assert_eq!(unpin(&pinned), pinned.replace(" simulator=1", ""));
    assert_eq!(crate::pin_to_version(&pinned, cluster::SimulatorVersion::V1), pinned);
    assert_replays_when_saved(&open_ok(&pinned));
    let etcd_script = "add-nodes 1\n----\ncluster\n";
    assert_eq!(crate::pin_to_version(etcd_script, cluster::SimulatorVersion::V1), etcd_script);
    assert!(first_error("cluster simulator=7").contains("a version from 1 to 6"));
}

#[test]
fn only_a_condition_that_asks_for_a_violation_names_it() {
    let is_listed = |before: &str, after: &str| {
        let run = play_ok(&format!(
            "cluster rules-off=quorum-size clock=off\n{before}\npartition (1) (2,3)\n\
             campaign 1\ncampaign 2\nstabilize\n{after}"
        ));
        let unnamed = run.unnamed_violations();
        unnamed.iter().any(|it| it.invariant == "election-safety")
    };
    assert!(is_listed("", "expect violated"));
    assert!(is_listed("", "expect violated(committed-is-durable)"));
    assert!(is_listed("expect !violated(election-safety)", ""));
    assert!(is_listed("expect !(up(1) && violated(election-safety))", ""));
    assert!(is_listed("expect violated(election-safety) == false", ""));
    assert!(!is_listed("", "expect up(1) && violated(election-safety)"));
    assert!(!is_listed("", "expect violated(election-safety) != false"));
    assert!(!is_listed("goal violated(election-safety)", ""));
}

#[test]
fn a_paused_node_handles_client_requests_when_it_resumes() {
    let requests = "campaign 1\nrun until quiet\npause 1\nput 1 x=1\nget 1 x\nget 1 x read=local\n\
        run 100ms\nresume 1\nrun 3s\n";
    for (version, expected) in [
        ("", "answered(1) && answered(2) && answered(3) && kv(2,x) == \"1\""),
        ("simulator=2", "!answered(1) && !answered(2) && !answered(3) && last(1) == 1"),
    ] {
        play_ok(&format!("cluster nodes=3 {version}\n{requests}expect {expected}\n"));
    }
}

#[test]
fn a_queued_write_takes_effect_after_its_client_gave_up_unless_the_node_crashes() {
    let start = "cluster nodes=1 client-timeout=500ms\ncampaign 1\nrun until quiet\npause 1\n\
        put 1 x=1\nrun 1s\nexpect !answered(1) && !refused(1)\n";
    play_ok(&format!("{start}resume 1\nrun 1s\nexpect kv(1,x) == \"1\" && !answered(1)\n"));
    play_ok(&format!(
        "{start}crash 1\nrestart 1\nrun 5s\npause 1\nresume 1\nrun 1s\nexpect last(1) == 2\n"
    ));
}

#[test]
fn a_write_has_not_failed_if_an_earlier_attempt_timed_out() {
    let attempts = "client-retries=1 client-timeout=500ms\ncampaign 1\nrun until quiet\npause 1\n\
        put 1 x=1\nrun 100ms\nforget-leader 2\nrun 450ms\n";
    play_ok(&format!("cluster nodes=3 {attempts}expect !refused(1)\n"));
    play_ok(&format!("cluster nodes=3 simulator=2 {attempts}expect refused(1)\n"));
}

#[test]
fn a_write_that_is_forwarded_twice_does_not_cross_a_cut_link() {
    let commands = "campaign 1\nstabilize\ncut 3->2\ncampaign 3\nstabilize\ncut 1->3\n\
        propose 2 x=1\nstabilize\n";
    for (version, last) in [("", 2), ("simulator=3", 3)] {
        play_ok(&format!("cluster clock=off {version}\n{commands}expect last(3) == {last}"));
    }
}

#[test]
fn a_forwarded_transfer_uses_the_link_of_the_node_that_forwards_it() {
    for (version, cut, leader) in
        [("", "3->1", 3), ("", "2->1", 1), ("simulator=3", "3->1", 1), ("simulator=3", "2->1", 3)]
    {
        let commands = format!("cut {cut}\ntransfer-leadership from=2 to=3\nrun 500ms\n");
        play_ok(&with_leader(version, &format!("{commands}expect leader == {leader}")));
    }
}

#[test]
fn a_filter_selects_a_forwarded_message_by_the_node_that_sends_it() {
    for (version, sender) in [("", 2), ("simulator=3", 3)] {
        let timeline = open_ok(&format!(
            "cluster clock=off {version}\ncampaign 1\nstabilize\ntransfer-leadership from=2 to=3
            stabilize 2\nexpect in-flight(from={sender}, to=1) == 1
            deliver from={sender} first\nstabilize\nexpect leader == 3"
        ));
        assert_replays_when_saved(&timeline);
    }
}

#[test]
fn a_removed_leader_serves_a_stale_read_only_before_version_4() {
    let commands = "put 1 x=1\nrun 500ms\npropose-conf-change 1 r1\nrun 500ms\nisolate 1
        campaign 2\nrun 500ms\nput 2 x=2\nrun 500ms\nget 1 x\nrun 500ms\n";
    for (settings, expected) in [
        ("nodes=2", "answered(2) && !answered(3) && !violated"),
        ("nodes=2 simulator=3", "answered(3) && violated(linearizable-history)"),
    ] {
        play_ok(&with_leader(settings, &format!("{commands}expect {expected}")));
    }
}

#[test]
fn concurrent_writes_hide_a_stale_read_only_before_version_5() {
    for (version, writes, expected) in [
        ("", 7, "violated(linearizable-history) && stale-answers == 1"),
        ("", 200, "violated(linearizable-history) && stale-answers == 1"),
        ("simulator=4", 7, "!violated && stale-answers == 0 && value(10) == \"old\""),
    ] {
        play_ok(&format!(
            "cluster rules-off=read-quorum-round clock=off {version}
            campaign 1\nstabilize\nput 1 x=old\nstabilize\nisolate 1\ncampaign 2\nstabilize
            put 1 x=stuck\nrepeat {writes} put 2 x={{n}}\nstabilize
            get 1 x\nstabilize\nget 2 x\nstabilize\nexpect {expected}"
        ));
    }
}

#[test]
fn a_restarted_sole_voter_defers_a_read_that_version_3_drops() {
    let commands = "campaign 1\nstabilize\nput 1 x=1\nstabilize\ncrash 1\nrestart 1\nstabilize
        campaign 1\nstage 1 to=advanced\nexpect leader == 1\nget 1 x\nstabilize\n";
    for (version, expected) in [("", "answered(2) && !violated"), ("simulator=3", "refused(2)")] {
        play_ok(&format!("cluster nodes=1 clock=off {version}\n{commands}expect {expected}"));
    }
}

#[test]
fn a_group_commit_is_saved_and_set_needs_async_writes_with_it() {
    for (settings, commands) in [
        ("async-writes=true group-commit=true", ""),
        ("", "set group-commit=true prevote=true async-writes=true"),
    ] {
        let timeline = open_ok(&with_leader(settings, &format!("{commands}\ncrash 1\nrestart 1")));
        assert!(timeline.lab().cluster().unwrap().has_group_commit(1));
        assert_replays_when_saved(&timeline);
    }
    for rest in ["", "async-writes=false"] {
        let error = first_error(&format!("cluster\nset group-commit=true {rest}"));
        assert!(error.contains("async-writes=true with group-commit="), "{error}");
    }
}
