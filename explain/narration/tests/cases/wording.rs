//! Tests that counts, quorums and batches are worded correctly in both languages.

use crate::requests::{assert_narrates, transcript};
use narration::format::Depth;
use narration::i18n::Locale;

const ELECTED: &str = "campaign 1\nrun until quiet";

#[test]
fn a_leader_whose_responses_are_cut_still_reaches_a_quorum() {
    let script = |cuts| format!("cluster nodes=3\n{ELECTED}\n{cuts}\nput 1 x=1\nrun 200ms");
    let (alone, heard) = ("cannot exchange messages with a quorum.", "still reach a quorum");
    assert_narrates(
        &script("cut 2->1\ncut 3->1"),
        &[alone, heard, "x=1 is on a quorum"],
        &["cannot reach", "can reach"],
    );
    assert_narrates(&script("cut 1->2\ncut 1->3"), &[alone], &[heard, "x=1 is on a quorum"]);
}

#[test]
fn a_count_in_a_joint_configuration_names_the_half_that_is_short() {
    let joint = format!(
        "cluster nodes=3\n{ELECTED}\nadd-node\nadd-node
        propose-conf-change 1 v4 v5 r2 r3 transition=explicit\nrun until quiet"
    );
    for (crashed, expected) in [
        (
            "crash 4\ncrash 5",
            "1 of the new voters (n1, n4, n5) and 3 of the old (n1, n2, n3), so the new voters",
        ),
        (
            "crash 2\ncrash 3",
            "3 of the new voters (n1, n4, n5) and 1 of the old (n1, n2, n3), so the old voters",
        ),
    ] {
        let script = format!("{joint}\n{crashed}\npropose 1 x=1");
        assert_narrates(&script, &["appends x=1", "3 of 5 voters", expected], &[]);
        let chinese = transcript(&script, Locale::ZH, Depth::Etcd);
        assert!(chinese.contains("需要新投票者中的 2 个和旧投票者中的 2 个。"), "{chinese}");
    }
}

#[test]
fn a_commit_in_a_joint_configuration_counts_each_half() {
    assert_narrates(
        include_str!("../../../../sim/scenarios/joint-auto-leave.raft"),
        &["no node knows that yet. The data is on the disks of", "That includes a majority of"],
        &["lost: 2 of 4"],
    );
}

#[test]
fn a_batch_commit_names_all_of_its_entries() {
    assert_narrates(
        &format!(
            "cluster nodes=3\n{ELECTED}
            isolate 1\npropose 1 x=1\npropose 1 x=2\npropose 1 x=3\nrun 50ms\nheal\nrun until quiet"
        ),
        &[
            "Entries 2–4 are on a quorum of disks in the leader’s term and can no longer be lost, but",
            "n1 knows that entries 2–4 are committed. 2 of 3 voters have acknowledged them",
            "learns that entries 2–4 are committed.",
        ],
        &["x=3 is committed"],
    );
}

/// With the rule `quorum-size` off, a quorum is not a majority.
#[test]
fn chinese_says_majority_only_where_english_does() {
    for key in Locale::EN.texts().keys().filter(|key| key.starts_with("told.")) {
        let [english, chinese] = [Locale::EN, Locale::ZH].map(|it| &it.texts()[key]);
        let without_quorums = chinese.replace("多数派", "");
        assert!(!without_quorums.contains("多数") || english.contains("majorit"), "{chinese}");
    }
    let narration = |options| {
        let script = format!(
            "cluster nodes=5 checkquorum=true {options}\n{ELECTED}\npropose 1 x=1\nrun until quiet
            isolate 1\nrun 3s"
        );
        transcript(&script, Locale::ZH, Depth::Etcd)
    };
    let (usual, small) = (narration(""), narration("rules-off=quorum-size"));
    assert!(usual.contains("多数派") && !usual.contains("法定人数"), "{usual}");
    assert!(small.contains("法定人数") && !small.contains("多数"), "{small}");
}

#[test]
fn a_cluster_of_one_node_is_described_in_the_singular() {
    assert_narrates(
        &format!("cluster nodes=1\n{ELECTED}\npropose 1 x=1\nrun until quiet\ncrash 1"),
        &["with 1 of 1 vote.", "1 of 1 voter has", "It was the leader in term 1."],
        &["1 voters", "other nodes"],
    );
}

#[test]
fn an_armed_crash_says_what_the_stage_does() {
    assert_narrates(
        "cluster nodes=3\ncrash 2 at=snap-saved",
        &["n2 is set to crash right after it next writes a received snapshot to a file."],
        &[],
    );
}

#[test]
fn a_chinese_phrase_has_no_spaces_around_it() {
    let script = &format!(
        "cluster nodes=3\n{ELECTED}\npropose 1 x=1\nrun until committed(1) == 2
        isolate 1\nrun 50ms\nheal\nrun 300ms"
    );
    let paper = transcript(script, Locale::ZH, Depth::Paper);
    assert!(paper.contains("n1 的心跳中 leaderCommit"), "{paper}");
    assert!(paper.contains("开始持久化空条目"), "{paper}");
    let etcd = transcript(script, Locale::ZH, Depth::Etcd);
    assert!(etcd.contains("n1 的 MsgHeartbeat 中 Commit"), "{etcd}");
}

#[test]
fn a_lasting_fault_does_not_repeat_its_lost_messages() {
    let losses = |fault: &str, locale, phrase| {
        let script = format!("cluster nodes=3\n{ELECTED}\n{fault}\npropose 1 x=1\nrun 10s");
        let text = transcript(&script, locale, Depth::Paper);
        let lines = text.lines().filter(|line| line.contains(phrase));
        Vec::from_iter(lines.map(str::to_owned))
    };
    assert_eq!(
        losses("isolate 3", Locale::EN, "does not reach"),
        ["n1’s AppendEntries does not reach n3. The link is cut."]
    );
    assert_eq!(
        losses("crash 3", Locale::EN, "does not reach"),
        ["n1’s AppendEntries does not reach n3. n3 is down."]
    );
    assert_eq!(
        losses("isolate 1", Locale::EN, "n1’s AppendEntries does"),
        ["n1’s AppendEntries does not reach n2, n3. The links are cut."]
    );
    assert_eq!(losses("isolate 1", Locale::ZH, "n3。 链路已切断").len(), 1);
}

#[test]
fn a_snapshot_is_narrated_after_its_cause_and_with_the_next_index_that_the_diagram_shows() {
    let script = include_str!("../../../../sim/scenarios/follower-into-snapshot.raft");
    assert_narrates(
        script,
        &[
            "n3 rejected the MsgApp, so n1 falls back to sending a snapshot.",
            "n1 sets Next to 2, but it has compacted the entries before index 4. Next moves to 4, \
             just after the stored snapshot at index 3.",
        ],
        &["moves Next back to 2", "n1 falls back to sending a snapshot to n3"],
    );
    let chinese = transcript(script, Locale::ZH, Depth::Etcd);
    assert!(chinese.contains("Next 移到 4"), "{chinese}");
}

#[test]
fn an_entry_that_a_resumed_leader_loses_in_the_same_step_keeps_its_name() {
    let script = "cluster nodes=3 clock=off\ncampaign 1\nstabilize\npause 1\npropose 2 x=1\nstabilize\n\
        campaign 2\nstabilize\nresume 1";
    assert_narrates(
        script,
        &["n1 appends x=1"],
        &["n1 appends the no-op entry of term 2 to its log"],
    );
}
