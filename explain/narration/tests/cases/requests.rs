//! The narration of client requests, proposals, membership changes and snapshots.

use narration::format::Depth;
use narration::i18n::Locale;
use narration::rich_text::plain;

/// Three nodes in which n1 is the leader in term 1 and has committed its no-op entry.
const ELECTED: &str = "campaign 1\nrun until quiet";

/// Runs a script and returns every report of every step, one per line, with its reasons.
pub(crate) fn transcript(source: &str, locale: Locale, depth: Depth) -> String {
    let mut timeline = script::open(source, &Default::default()).expect("the script runs");
    let mut text = String::new();
    for position in 1..=timeline.len() {
        timeline.seek(position);
        let description = narration::describe_step(timeline.lab(), timeline.events(), depth);
        for report in description.reports() {
            let reasons = plain(&report.render_reasons(locale));
            text += &format!("{} {reasons}\n", report.headline_text(locale));
        }
    }
    assert!(!text.contains("%{"), "a placeholder has no value:\n{text}");
    text
}

/// Asserts that the script's transcript contains `expected` in this order, and nothing of `absent`.
#[track_caller]
pub(crate) fn assert_narrates(source: &str, expected: &[&str], absent: &[&str]) {
    let text = transcript(source, Locale::EN, Depth::Etcd);
    let mut lines: Vec<&str> = text.lines().collect();
    lines.dedup();
    let shown = lines.join("\n");
    let mut rest = text.as_str();
    for part in expected {
        let found = rest.split_once(part);
        rest = found.unwrap_or_else(|| panic!("{part:?} is missing:\n{shown}")).1;
    }
    for part in absent {
        assert!(!text.contains(part), "{part:?} is present:\n{shown}");
    }
}

#[test]
fn a_write_is_not_ruled_out_while_a_retry_is_in_flight() {
    assert_narrates(
        &format!(
            "cluster nodes=3 client-timeout=2500ms client-retries=1\n{ELECTED}
            isolate 1
            put 1 x=1
            run until leader == 3 && committed(3) == 2
            link 2->3 delay=3s
            run until unknown(1)
            run until kv(3,x) == \"1\""
        ),
        &[
            "The client gives up on x=1.",
            "So the copy from term 1 can never be committed. A forwarded proposal with this write \
             is still queued or in flight.",
            "n3 appends x=1 to its log as entry 3.",
        ],
        &[],
    );
}

#[test]
fn a_write_is_not_confused_with_an_earlier_one_of_the_same_text() {
    assert_narrates(
        &format!(
            "cluster nodes=3\n{ELECTED}
            put 1 x=1
            run until quiet
            put 1 x=2
            run until quiet
            cut 2->1
            put 2 x=1
            run until unknown(3)"
        ),
        &["gives up on x=1. No attempt has returned a result. The write is not in any log."],
        &["The write is committed"],
    );
}

#[test]
fn an_entry_after_a_replaced_entry_cannot_be_committed_either() {
    assert_narrates(
        &format!(
            "cluster nodes=3 client-timeout=4s\n{ELECTED}
            isolate 1
            put 1 x=1
            put 1 x=2
            run until unknown(2) max=5s"
        ),
        &[
            "is still on n1 as entry 2 from term 1, but entry 2 is committed with term 2.",
            "is still on n1 as entry 3 from term 1, but entry 2 is committed with term 2.",
        ],
        &[],
    );
}

#[test]
fn a_committed_write_is_found_after_compaction() {
    assert_narrates(
        &format!(
            "cluster nodes=3 client-timeout=900ms\n{ELECTED}
            cut 1->2
            put 2 x=1
            run until applied(1) == 2 && applied(3) == 2
            run 100ms
            snapshot 1
            snapshot 3
            run until unknown(1)"
        ),
        &["n3 compacts its log", "The write is committed as entry 2"],
        &[],
    );
}

#[test]
fn a_dropped_last_attempt_and_the_end_of_its_request_are_both_reported() {
    assert_narrates(
        &format!(
            "cluster nodes=3 client-timeout=300ms client-retries=1 forwarding=false\n{ELECTED}
            cut 2->1
            cut 3->1
            put 1 x=1
            run 200ms
            isolate 1
            run until unknown(1)"
        ),
        &[
            "The client retries x=1 on n2. The previous attempt timed out.",
            "n2 drops x=1 because it is not the leader",
            "The client gives up on x=1.",
            "The write is on a quorum of disks as entry 2",
        ],
        &["safe to send it again"],
    );
}

#[test]
fn a_proposal_names_the_stalled_disk_that_leaves_no_quorum() {
    assert_narrates(
        &format!(
            "cluster nodes=3\n{ELECTED}\nstall-disk 2 on\nisolate 3\nput 1 x=1\nrun until unknown(1)"
        ),
        &[
            "In addition, n3 is down, paused or disconnected.",
            "The write is entry 2 on n1, n2, and no node has marked it as committed so far.",
        ],
        &[],
    );
}

#[test]
fn a_lease_serves_a_read_index_request_without_a_heartbeat_round() {
    assert_narrates(
        &format!(
            "cluster nodes=3 checkquorum=true lease-reads=true\n{ELECTED}
            get 1 x
            run until answered(1)
            isolate 1
            get 1 x
            run until answered(2)"
        ),
        &["n1 relies on its lease", "n1 relies on its lease"],
        &["starts a heartbeat round", "A quorum confirms"],
    );
}

#[test]
fn a_read_on_a_follower_is_narrated_from_request_to_response() {
    let source = format!("cluster nodes=3\n{ELECTED}\nget 2 x\nrun until answered(1)");
    assert_narrates(
        &source,
        &[
            "n2 asks n1 for a read index (MsgReadIndex).",
            "n1 records its commit index, 1, as the read index, and starts a heartbeat round",
            "So far 1 of 3 voters has confirmed n1’s leadership. The read needs 2.",
            "A quorum confirms n1’s leadership for a read.",
            "n2 receives the read index 1 from n1.",
            "n2 serves a ReadIndex read of x from its state machine",
        ],
        &[],
    );
    assert_eq!(
        transcript(&source, Locale::EN, Depth::Etcd).matches("A quorum confirms").count(),
        1
    );
}

#[test]
fn a_new_leader_defers_a_read_and_a_node_without_a_leader_drops_it() {
    assert_narrates(
        "cluster nodes=3\nget 2 x\ncampaign 1\nrun until leader == 1\nget 1 x",
        &[
            "n2 drops the read because it knows of no leader.",
            "n1 defers the read until it has committed an entry in its own term.",
        ],
        &[],
    );
}

#[test]
fn a_removed_leader_keeps_leading_and_takes_no_proposals() {
    let script = |version| {
        format!(
            "cluster nodes=3 simulator={version}\n{ELECTED}
            propose-conf-change 1 r1
            run until voters(2) == (2,3) && voters(3) == (2,3)
            put 1 x=1
            put 2 y=1
            run until unknown(2)"
        )
    };
    assert_narrates(
        &script(5),
        &[
            "The proposal x=1 waits at n1. n1 has applied its own removal",
            "The proposal y=1 waits at n1.",
            "The client gives up on y=1.",
            "A proposal with this write still waits at n1.",
        ],
        &["drops"],
    );
    assert_narrates(
        &script(4),
        &[
            "n1 is no longer a voter but remains the leader",
            "n1 is still the leader, but it drops x=1 because it is no longer a member",
            "The client reports that x=1 failed.",
            "n1 is still the leader, but it drops y=1 because it is no longer a member",
            "the caller gets no error",
        ],
        &[],
    );
}

#[test]
fn a_removed_leader_reads_without_a_round_only_before_the_fixes() {
    let script = |version| {
        format!(
            "cluster nodes=2 {version}\n{ELECTED}
            propose-conf-change 1 r1
            run until voters(2) == 2
            isolate 1
            get 1 x read=index"
        )
    };
    let (shortcut, round) =
        (["n2 is the only voter", "etcd has since fixed"], ["starts a heartbeat round"]);
    assert_narrates(&script("simulator=3"), &shortcut, &round);
    assert_narrates(&script(""), &round, &shortcut);
}

#[test]
fn dropped_changes_auto_leave_and_learners_are_reported() {
    assert_narrates(
        "cluster nodes=3 clock=off
        campaign 1
        stabilize
        add-node
        add-node
        propose-conf-change 1 v4 r3
        propose-conf-change 2 v5
        stabilize
        propose-conf-change 1 l5
        stabilize",
        &[
            "and appends a no-op as entry 3 instead. Only one membership change can be pending. \
             Entry 2",
            "Its configuration is now joint",
            "n1 appends entry 4 to leave the joint configuration.",
            "Voters in its new configuration: n1, n2, n4",
            "Learners, which do not count toward a quorum: n5.",
        ],
        &[],
    );
}

#[test]
fn an_unnecessary_snapshot_is_explained_by_next_and_then_ignored() {
    assert_narrates(
        "cluster nodes=3 clock=off
        campaign 1
        stabilize
        propose 1 x=1
        stabilize 1
        stabilize 2 3
        drop from=3
        stabilize 1 2
        drop to=3
        snapshot 1
        report-unreachable 1 3
        tick 1
        stabilize",
        &[
            "n1 compacts its log and discards entries 1–2.",
            "Its Next for n3 was 2, but it has compacted the entries before index 3.",
            "n3 ignores a snapshot at index 2. Its log already contains the snapshot’s last entry",
        ],
        &["installs the snapshot"],
    );
}

#[test]
fn automatic_compaction_is_reported() {
    assert_narrates(
        &format!("cluster nodes=3 snapshots=3/0\n{ELECTED}\nrepeat 4 propose 1 a{{n}}=1\nrun 2s"),
        &["n1 takes a snapshot of its state machine", "n1 compacts its log"],
        &[],
    );
}

#[test]
fn a_second_copy_of_a_request_is_told_apart_from_a_request_with_the_same_text() {
    let duplicate = "Entry 2 already holds the same request, so the state machine skips this copy.";
    let start = format!("cluster nodes=3 client-retries=1\n{ELECTED}\nput 2 x=1");
    let retried = format!("{start}\nrun until committed(1) == 2\ncrash 2\nrun 1s");
    assert_narrates(&retried, &["as entry 3", duplicate], &[]);
    let repeated = format!("{start}\nput 2 x=1\nrun 1s");
    assert_narrates(&repeated, &["as entry 3"], &["already holds"]);
}

#[test]
fn a_membership_change_without_a_quorum_says_so() {
    assert_narrates(
        &format!("cluster nodes=2\n{ELECTED}\ncrash 2\npropose-conf-change 1 r2"),
        &["“remove n2” as entry 2. It can exchange messages with 1 of 2 voters and needs 2."],
        &[],
    );
}

#[test]
fn a_client_that_gives_up_names_the_fault_of_its_node() {
    for (fault, reason) in
        [("pause 1", "n1 is paused"), ("stall-disk 1 on", "n1 is waiting for its stalled disk.")]
    {
        assert_narrates(
            &format!("cluster nodes=3\n{ELECTED}\n{fault}\nput 1 x=1\nrun until unknown(1)"),
            &[&format!("No attempt has returned a result. {reason}")],
            &[],
        );
    }
}

#[test]
fn a_stalled_disk_blocks_messages_only_with_synchronous_writes() {
    let script = |is_async| format!("cluster nodes=3 async-writes={is_async}\nstall-disk 1 on");
    assert_narrates(&script(false), &["sends no messages"], &[]);
    assert_narrates(&script(true), &["disk stalls"], &["sends no messages"]);
}

#[test]
fn a_missing_key_and_a_fixed_delay_are_named_plainly() {
    assert_narrates(
        "cluster nodes=3\nlink 1->2 delay=400ms\nget 1 x read=local",
        &["delay 400 ms", "A client reads “not found” from n1."],
        &[],
    );
}

#[test]
fn a_read_is_described_in_words() {
    for (mode, english, chinese) in [
        ("index", "a ReadIndex read of x", "响应对 x 的 ReadIndex 读请求"),
        ("lease", "a lease read of x", "响应对 x 的租约读请求"),
        ("local", "a local read of x", "响应对 x 的本地读请求"),
    ] {
        let get = format!("get 2 x read={mode}\nrun 5s");
        let source = format!(
            "cluster nodes=3 checkquorum=true lease-reads=true\n{ELECTED}\n{get}\nisolate 2\n{get}"
        );
        for (locale, expected) in [(Locale::EN, english), (Locale::ZH, chinese)] {
            let mut text = transcript(&source, locale, Depth::Paper);
            let mut timeline = script::open(&source, &Default::default()).expect("the script runs");
            while timeline.back() {
                for event in timeline.events() {
                    if matches!(event, cluster::event::Event::Client(_)) {
                        text += &narration::events::describe_event(locale, event).text;
                    }
                }
            }
            assert!(text.contains(expected) && !text.contains("read="), "{text}");
        }
    }
}

#[test]
fn every_sentence_shortens_a_long_value() {
    let long = "w".repeat(300);
    let writes = format!("put 2 k={long}\npropose 2 k={long}\nrun 100ms");
    let reads = format!("get 1 k\nget 1 {long}\nrun 1s");
    let source = format!("cluster nodes=3\n{writes}\n{ELECTED}\n{writes}\n{reads}\n");
    let text = transcript(&source, Locale::EN, Depth::Etcd);
    let cut = text.split(|it| it != 'w' && it != '…').filter(|word| word.len() > 10);
    let cut = Vec::from_iter(cut);
    assert!(cut.len() > 5, "{text}");
    assert!(cut.iter().all(|word| word.ends_with('…') && word.chars().count() <= 41), "{text}");
}

#[test]
fn a_write_waits_for_a_leader_unless_the_server_cancels_it() {
    let script = |settings| format!("cluster nodes=3 {settings}\nput 1 x=1\nrun 3s");
    assert_narrates(
        &script(""),
        &["The proposal x=1 waits at n1. n1 knows of no leader", "The proposal has waited for n1"],
        &["drops"],
    );
    assert_narrates(
        &script("host=etcdserver client-timeout=500ms"),
        &["The proposal x=1 waits at n1.", "n1 cancels the waiting proposal x=1."],
        &["has waited", "still waits"],
    );
}
