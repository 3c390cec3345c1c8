//! Tests that replication decisions are reported with the values that decided them, and that causes
//! are reported before their effects.

use i18n::keys::*;
use narration::Key;
use narration::format::Depth;
use narration::i18n::Locale;
use timeline::Timeline;
use timeline::lab::Lab;

/// A sentence, and its placeholders with their English values in the form `name=value`.
type Told = (Key, Vec<String>);

/// A sentence, and some of its values in the form `name=value; name=value`.
type Expected = (Key, &'static str);

/// Returns the sentences about every event of `timeline`, in reading order.
fn narrate(mut timeline: Timeline, depth: Depth) -> Vec<Told> {
    let mut told = Vec::new();
    for position in 1..=timeline.len() {
        timeline.seek(position);
        let step = narration::explain_step(&timeline, depth);
        for report in step.reports_in_order().filter(|it| it.is_event) {
            let mut values = report.values(Locale::EN);
            // Of several values with the same name, the first one is shown.
            values.sort_by_key(|(name, _)| *name);
            values.dedup_by_key(|(name, _)| *name);
            let values = Vec::from_iter(values.iter().map(|(name, it)| format!("{name}={it}")));
            told.extend(report.keys().map(|key| (key, values.clone())));
        }
    }
    told
}

/// Elects n1 in a cluster with `options` and no clock, then runs `commands`, separated by `; `.
fn play(options: &str, commands: &str) -> Timeline {
    let source = format!("cluster clock=off {options}; campaign 1; stabilize; {commands}");
    script::open(&source.replace("; ", "\n"), &Default::default()).expect("the script runs")
}

fn run(options: &str, commands: &str) -> Vec<Told> {
    narrate(play(options, commands), Depth::Etcd)
}

/// Narrates the records of a trace of three nodes.
fn trace(records: &[&str]) -> Vec<Told> {
    let header = r#"{"trace":"raftglass","version":1,"nodes":[{"node":1},{"node":2},{"node":3}]}"#;
    let text = format!("{header}\n{}\n", records.join("\n"));
    let recording = trace::recording::Recording::open(&text).expect("the trace is valid");
    let mut timeline = Timeline::new(Lab::Recording(recording));
    while timeline.step() {}
    narrate(timeline, Depth::Etcd)
}

/// Asserts that `told` has the `expected` sentences in this order.
#[track_caller]
fn assert_tells(told: &[Told], expected: &[Expected]) {
    let mut rest = told.iter();
    for (key, wanted) in expected {
        let has_values = |values: &[String]| {
            let mut wanted = wanted.split_terminator("; ");
            wanted.all(|value| values.iter().any(|it| it == value))
        };
        assert!(
            rest.any(|(found, values)| found == key && has_values(values)),
            "{key:?} with {wanted:?} is missing or too early. Its occurrences: {:?}",
            Vec::from_iter(told.iter().filter(|(found, _)| found == key))
        );
    }
}

fn count(told: &[Told], key: Key) -> usize {
    told.iter().filter(|(found, _)| *found == key).count()
}

const PROBE: &str = "crash 3; report-unreachable 1 3; propose 1 a=1; stabilize; propose 1 b=2; \
    stabilize; restart 3; tick 1; stabilize";

const BYTE_LIMIT: &str = "nodes=3 inflight=8 max-size-per-msg=20 max-inflight-bytes=20";

const LARGE_WRITES: &str = "repeat 3 propose 1 a=123456789012; stabilize 1 2; drop to=3; tick 1; \
    stabilize";

const LATE_SNAPSHOT: &str = "propose 1 a=1; propose 1 b=2; stabilize 1; stabilize 3; drop from=3; \
    stabilize 1 2; drop to=3; snapshot 1; report-unreachable 1 3; propose 1 c=3; stabilize 1; \
    deliver to=3 type=MsgSnap; stabilize 3; stabilize";

#[test]
fn probe_pauses_until_a_heartbeat_response() {
    let expected = [
        (TOLD_PROBE_PAUSES, "leader=n1; node=n3"),
        (TOLD_HEARTBEAT_KEEPS_PAUSE, "node=n3"),
        (TOLD_PAUSED_PROBING, "value=b=2; probed=n3"),
        (TOLD_HEARTBEAT_PROMPTS, "node=n3; message=MsgHeartbeatResp"),
        (TOLD_MATCH_BEHIND, "matched=1; last=3"),
        (TOLD_STILL_PROBING, "first=2"),
        (TOLD_IN_MEMORY, "node=n3; value=entries 2–3"),
        (TOLD_LEARNS, "node=n3; value=entries 2–3"),
    ];
    assert_tells(&run("nodes=3", PROBE), &expected);
}

#[test]
fn a_heartbeat_response_causes_an_empty_append() {
    let commands = "put 1 a=1; stabilize 1; stabilize 2 3; drop type=MsgAppResp; tick 1; stabilize";
    let expected = [
        (TOLD_HEARTBEAT_PROMPTS, "node=n2"),
        (TOLD_MATCH_BEHIND, "matched=1; last=2"),
        (TOLD_SENDS_EMPTY, "index=2"),
        (TOLD_KNOWS, "value=a=1"),
    ];
    assert_tells(&run("nodes=3", commands), &expected);
}

#[test]
fn an_old_append_is_answered_with_the_commit_index() {
    let commands = "propose 1 a=1; stabilize 1; duplicate to=3 type=MsgApp; hold to=3 last; \
        stabilize; propose 1 b=2; stabilize; snapshot 3; release all; stabilize";
    let expected = [(TOLD_OLD_APPEND, "node=n3; index=1"), (TOLD_OLD_APPEND_WHY, "committed=3")];
    assert_tells(&run("nodes=3", commands), &expected);
}

#[test]
fn a_snapshot_discards_the_entries_beyond_its_index() {
    let commands = "isolate 1; repeat 5 propose 1 old{n}=1; stabilize; crash 1; campaign 2; \
        stabilize; propose 2 new=1; stabilize; snapshot 2; heal; restart 1; clock on; \
        run until snapshot(1) == 3";
    let expected = [
        (TOLD_SNAPSHOT_DISCARDS, "index=3; discarded=entries 1–6"),
        (TOLD_SNAPSHOT_DISCARDS_TAIL, "tail=entries 4–6"),
    ];
    assert_tells(&run("nodes=3", commands), &expected);
}

#[test]
fn a_voter_updates_its_term_first_and_ignores_its_write_of_the_old_term() {
    let commands = "stall-disk 5 on; propose 1 a=1; stabilize 1; drop to=(2,3,4); stabilize 5; \
        crash 1; campaign 2; stabilize; stall-disk 5 off; stabilize";
    let expected = [
        (TOLD_NEW_TERM, "node=n5; term=2"),
        (TOLD_REFUSES_SHORT, "node=n5"),
        (TOLD_OLD_WRITE, "node=n5; old=1; term=2"),
    ];
    assert_tells(&run("nodes=5 async-writes=true", commands), &expected);
}

#[test]
fn the_byte_limit_pauses_before_the_message_limit() {
    let told = run(BYTE_LIMIT, LARGE_WRITES);
    let expected = [
        (TOLD_WINDOW_BYTES, "node=n2; bytes=28; count=2; limit=8"),
        (TOLD_PAUSED_FULL, "full=n2, n3"),
        (TOLD_RESUMES, "node=n2; message=MsgAppResp"),
    ];
    assert_tells(&told, &expected);
    assert_eq!(count(&told, TOLD_WINDOW), 0);
}

#[test]
fn a_leader_sends_its_current_state_to_a_member_that_its_snapshot_lacks() {
    let commands = "propose 1 a=1; stabilize; snapshot 1; add-node; propose-conf-change 1 l3; \
        clock on; run until quiet";
    let expected = [
        (TOLD_PAUSED_PROBING, "probed=n3"),
        (TOLD_ALREADY_QUEUED, "queued=n3"),
        (TOLD_BACK_SNAPSHOT_WHY, "next=1"),
        (TOLD_NEEDS_SNAPSHOT_MOVES, "stored=2; after=3"),
        (TOLD_ENTERS_SNAPSHOT, "node=n3"),
        (TOLD_SNAPSHOT_REFRESHED, "index=3"),
        (TOLD_SNAPSHOT_KEEPS_NEXT, "next=3"),
    ];
    assert_tells(&run("voters=(1,2)", commands), &expected);
}

#[test]
fn a_rejection_moves_a_progress_through_probe_to_snapshot() {
    let commands = "crash 3; propose 1 a=1; stabilize; snapshot 1; restart 3; tick 1; stabilize";
    let expected = [
        (TOLD_BACK_SNAPSHOT, "node=n3"),
        (TOLD_FIRST_ENTERS_PROBE, "node=n3"),
        (TOLD_BACK_SNAPSHOT_WHY, "next=2"),
        (TOLD_ENTERS_SNAPSHOT, "node=n3"),
    ];
    assert_tells(&run("nodes=3", commands), &expected);
}

#[test]
fn an_acknowledgement_before_the_fsync_explains_the_panic() {
    let commands = "rule persist-before-send off; stall-disk 3 on; propose 1 a=1; stabilize; \
        crash 3; stall-disk 3 off; restart 3; tick 1; stabilize";
    let expected = [
        (TOLD_STALLED_SENDS_FIRST, "node=n3"),
        (TOLD_EARLY_ACKNOWLEDGEMENT, "node=n3; value=a=1"),
        (TOLD_COMMIT_BEYOND_LOG, "node=n3; commit=2"),
    ];
    let told = run("nodes=3", commands);
    assert_tells(&told, &expected);
    assert_eq!(count(&told, TOLD_STALLED_BLOCKS), 0);
}

#[test]
fn an_acknowledgement_that_was_sent_early_is_not_announced_after_the_fsync() {
    let stalled = "rule persist-before-send off; stall-disk 3 on; propose 1 a=1; stabilize";
    for rule in ["off", "on"] {
        let commands =
            format!("{stalled}; rule persist-before-send {rule}; stall-disk 3 off; stabilize");
        let expected = [
            (TOLD_EARLY_ACKNOWLEDGEMENT, "node=n3; value=a=1"),
            (TOLD_ON_DISK, "node=n3; value=a=1"),
        ];
        assert_tells(&run("nodes=3", &commands), &expected);
    }
}

#[test]
fn an_entry_survives_a_power_cut_because_of_the_fsync() {
    let election = "campaign 2; stabilize";
    let commands = format!(
        "propose 1 a=1; stabilize; crash 1; crash 2; crash 3; restart 2; restart 3; {election}"
    );
    let expected = [(TOLD_SURVIVES_CRASHES, "value=a=1; leader=n2")];
    assert_tells(&run("nodes=3", &commands), &expected);
    let told = run("nodes=3", &format!("propose 1 a=1; stabilize; {election}"));
    assert_tells(&told, &[(TOLD_SURVIVED, "value=a=1")]);
    assert_eq!(count(&told, TOLD_SURVIVES_CRASHES), 0);
}

#[test]
fn a_message_from_a_crashed_leader_was_already_in_flight() {
    let told = run("nodes=3", "propose 1 a=1; stabilize 1; crash 1; stabilize");
    let expected = [
        (TOLD_SENT_BEFORE_CRASH, "node=n2; sender=n1"),
        (TOLD_SENT_BEFORE_CRASH, "node=n3; sender=n1"),
    ];
    assert_tells(&told, &expected);
    assert_eq!(count(&told, TOLD_SENT_BEFORE_CRASH), 2);
}

#[test]
fn a_pause_does_not_hold_back_a_queued_append() {
    let commands = "report-unreachable 1 3; propose 1 a=1; propose 1 b=2; stabilize 1; \
        propose 1 c=3";
    let told = run("nodes=3", commands);
    assert_tells(&told, &[(TOLD_ALREADY_QUEUED, "value=b=2; queued=n3")]);
    assert_eq!(count(&told, TOLD_PAUSED_PROBING), 2);
    assert_eq!(count(&told, TOLD_ALREADY_QUEUED), 1);
}

#[test]
fn a_new_leader_counts_uncommitted_bytes_from_zero() {
    let commands = "propose 1 a=111111; stabilize 1 2; drop all; campaign 2; stabilize";
    let told = run("nodes=5 max-uncommitted-size=16", commands);
    assert_tells(&told, &[(TOLD_QUOTA_RESTARTS, "node=n2")]);
    assert_eq!(count(&told, TOLD_QUOTA_RESTARTS), 1);
}

#[test]
fn a_late_snapshot_commits_entries_and_its_report_moves_the_progress_to_probe() {
    let expected = [
        (TOLD_ENTERS_SNAPSHOT, "node=n3"),
        (TOLD_SNAPSHOT_IGNORED, "node=n3; index=3"),
        (TOLD_LEARNS, "node=n3; value=entries 2–3"),
        (TOLD_SNAPSHOT_ARRIVED_WHY, "node=n3; next=4"),
        (TOLD_REPLICATES, "node=n3; matched=3"),
    ];
    assert_tells(&run("nodes=3", LATE_SNAPSHOT), &expected);
}

#[test]
fn a_message_is_lost_before_the_transport_reports_it() {
    let commands = "isolate 3; propose 1 x=1; stabilize";
    let told = run("nodes=3 report-unreachable=true", commands);
    let expected = [
        (TOLD_SENDS, "value=x=1; others=n2, n3"),
        (TOLD_LOST, "to=n3"),
        (TOLD_UNREACHABLE, "node=n3"),
    ];
    assert_tells(&told, &expected);
}

#[test]
fn a_leader_that_steps_down_in_the_same_step_still_reports_its_probe() {
    let commands = "crash 3; report-unreachable 1 3; propose 1 a=1; stabilize; restart 3; tick 1; \
        stabilize 1; pause 1; stabilize 2 3; deliver to=1; campaign 2; stabilize; resume 1";
    let expected = [
        (TOLD_RESUMED, "node=n1"),
        (TOLD_HEARTBEAT_PROMPTS, "leader=n1; node=n3"),
        (TOLD_DEPOSED_VOTE, "old=n1"),
    ];
    assert_tells(&run("nodes=3", commands), &expected);
}

#[test]
fn a_stalled_disk_holds_back_vote_requests() {
    let told = run("nodes=3", "stall-disk 3 on; campaign 3; stabilize");
    assert_tells(&told, &[(TOLD_REQUESTS_WAIT, "node=n3")]);
}

#[test]
fn a_stalled_disk_is_not_blamed_alone() {
    for fault in ["crash 2", "pause 2"] {
        let commands = format!("{fault}; stall-disk 3 on; propose 1 x=1");
        let expected = [(TOLD_TAKES_STALLED, "nodes=n3; have=1"), (TOLD_ALSO_ABSENT, "absent=n2")];
        assert_tells(&run("nodes=3", &commands), &expected);
    }
}

#[test]
fn a_write_that_no_log_has_is_still_in_flight() {
    let commands = "clock on; run until quiet; put 1 x=1; run 3ms; crash 1; run until quiet";
    let expected = [(TOLD_CRASH_LED_ALONE, "node=n1; term=1"), (TOLD_WRITE_IN_APPEND, "value=x=1")];
    let told = run("nodes=3 async-writes=true fsync=50ms", commands);
    assert_tells(&told, &expected);
}

#[test]
fn one_denial_leaves_the_new_voters_without_a_quorum() {
    let commands = "propose-conf-change 1 l3 transition=explicit; stabilize; isolate 3; \
        propose 1 x=1; stabilize; heal; campaign 3; stabilize 3 1";
    let expected = (TOLD_JOINT_ELECTION_LOST, "deniers=n1; half=the new voters");
    assert_tells(&run("nodes=3", commands), &[expected]);
}

#[test]
fn the_hint_is_unused_in_replicate() {
    let commands = "propose 1 a=1; propose 1 b=2; stabilize 1; stabilize 3; drop from=3; \
        propose 1 c=3; stabilize 1; drop to=3; propose 1 d=4; stabilize 1; stabilize 3; stabilize";
    let expected =
        [(TOLD_BACK_SURE_WHY, "node=n3; hint=3; matched=1"), (TOLD_ENTERS_PROBE, "node=n3")];
    assert_tells(&run("nodes=3", commands), &expected);
}

#[test]
fn a_late_rejection_names_the_append_that_it_responds_to() {
    let commands = "isolate 3; propose 1 a=1; propose 1 b=2; stabilize 1; hold to=2; \
        deliver to=2 type=MsgApp last; stabilize 2; hold from=2; release to=2; stabilize 2; \
        deliver from=2 last; report-unreachable 1 2; deliver from=2 type=MsgAppResp; stabilize";
    let expected = [
        (TOLD_TOO_SHORT_WHY, "index=2"),
        (TOLD_LATE_REJECTION, "index=2"),
        (TOLD_PROBE_SENT, "node=n2; index=3"),
        (TOLD_REJECTED_EMPTY, "node=n2; index=3"),
        (TOLD_BACK_STALE_WHY, "index=3; matched=2"),
    ];
    assert_tells(&run("nodes=3", commands), &expected);
}

#[test]
fn a_partition_with_one_side_restores_the_links() {
    let told = run("nodes=3", "isolate 1; partition (1,2,3)");
    assert_tells(&told, &[(TOLD_HEALED, "")]);
}

#[test]
fn a_torn_log_is_not_called_intact() {
    let told = run("nodes=3 torn-tail=true seed=5", "crash 2; restart 2");
    assert_tells(&told, &[(TOLD_CRASH_TEARS, "node=n2"), (TOLD_TORN, "")]);
    assert_eq!(count(&told, TOLD_CRASH_SAFE), 0);
}

#[test]
fn a_second_crash_point_replaces_the_first() {
    let told = run("nodes=3", "crash 2 at=applied; crash 2 at=snap-saved");
    assert_eq!(count(&told, TOLD_CRASH_REPLACED), 1);
}

#[test]
fn an_ignored_request_to_forget_the_leader_has_a_reason() {
    let options = "nodes=3 checkquorum=true lease-reads=true";
    let expected = [
        (TOLD_FORGET_LEASE, "text=n2 is asked to forget its leader."),
        (TOLD_FORGET_LEADER, "text=n1 is asked to forget its leader."),
    ];
    assert_tells(&run(options, "forget-leader 2; forget-leader 1"), &expected);
}

#[test]
fn a_trace_shows_a_lost_vote_only_at_the_restart() {
    let told = trace(&[
        r#"{"node":3,"term":1,"what":"vote","candidate":1}"#,
        r#"{"node":3,"term":1,"what":"crash"}"#,
        r#"{"node":3,"term":0,"what":"start","commit":0,"last":0}"#,
    ]);
    let expected = [
        (TOLD_CRASHES, "node=n3"),
        (TOLD_TERM_LOST, "old=1; term=0"),
        (TOLD_VOTE_LOST, "candidate=n1"),
    ];
    assert_tells(&told, &expected);
    assert_eq!(count(&told, TOLD_CRASH_KEPT), 0);
}

#[test]
fn a_leader_in_a_trace_does_not_follow_itself() {
    let told = trace(&[r#"{"node":1,"term":1,"what":"role","role":"StateLeader"}"#]);
    assert_eq!(told.len(), 1, "{told:?}");
    assert_eq!(count(&told, TOLD_FOLLOWS), 0);
}

#[test]
fn the_paper_view_has_none_of_etcds_terms_for_flow_control() {
    let etcd_terms = ["Probe", "Progress", "Inflight", "paused", "MsgApp", "Match"];
    let is_flow_control = |(key, _): &Told| {
        // The Paper view leaves out what is between these marks.
        let text = String::from_iter(Locale::EN.get(*key).split(['‹', '›']).step_by(2));
        let is_prompt = [TOLD_HEARTBEAT_PROMPTS, TOLD_SENDS_FROM].contains(key);
        is_prompt || etcd_terms.iter().any(|term| text.contains(term))
    };
    for (options, commands) in
        [("nodes=3", PROBE), ("nodes=3", LATE_SNAPSHOT), (BYTE_LIMIT, LARGE_WRITES)]
    {
        assert!(run(options, commands).iter().any(is_flow_control));
        let told = narrate(play(options, commands), Depth::Paper);
        assert_eq!(told.into_iter().find(is_flow_control), None);
    }
}
