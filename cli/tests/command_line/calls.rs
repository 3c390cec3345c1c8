//! Tests of `raftglass calls`.
use crate::support::{TestDir, assert_like, exits, path_str, raftglass, repo_path, stdout};
use expect_test::expect;
use flate2::read::GzDecoder;
use serde_json::Value;
use std::fs::File;
use std::io;
use test_support::corpus;

const SINGLE_NODE: &str = "\
add-nodes 1 voters=(1) index=2
----

# A comment is left out.
propose 1 early
----

campaign 1
----

stabilize
----

status 1
----
";

const RESTART: &str = "\
cluster nodes=3 seed=1
run until leader
run until quiet
crash 2
restart 2
mark back
";

#[test]
#[ignore = "needs etcd's scripts: set RAFTGLASS_ETCD_SCRIPTS"]
fn the_call_trees_of_etcd_scripts_equal_the_recordings() {
    let scripts = corpus::etcd_scripts("interaction");
    let mut paths = user_files::list(repo_path("tests/recordings/calls")).expect("it exists");
    paths.retain(|path| path.extension().is_some_and(|name| name == "gz"));
    assert!(paths.len() >= 17, "{} recordings", paths.len());
    for recording in paths {
        let name = recording.file_prefix();
        let script = scripts.iter().find(|(path, _)| path.file_stem() == name);
        let (script, _) = script.unwrap_or_else(|| panic!("no script for {recording:?}"));
        let output = raftglass(&["calls", path_str(script)]);
        let file = File::open(&recording).expect("the recording can be read");
        let expected = io::read_to_string(GzDecoder::new(file)).expect("it is compressed text");
        let (actual, path) = (stdout(&output), recording.display());
        for (line, (actual, expected)) in (1..).zip(actual.lines().zip(expected.lines())) {
            assert_eq!(actual, expected, "{path}:{line}");
        }
        assert!(actual == expected, "{path}: the lengths differ");
        assert!(output.status.success(), "{path}");
    }
}

#[test]
fn an_interaction_script_is_printed_in_the_format_of_the_recordings() {
    let dir = TestDir::new("calls-script");
    dir.write("single.txt", SINGLE_NODE);
    expect![[r#"
        > add-nodes 1 voters=(1) index=2
        n1 newRaft
        n1   switchToConfig(voters=(1))
        n1   becomeFollower(0, 0)
        > propose 1 early
        n1 Step(MsgProp from 1) = ErrProposalDropped
        n1   stepFollower = ErrProposalDropped
        > campaign 1
        n1 Step(MsgHup)
        n1   hup(CampaignElection)
        n1     campaign(CampaignElection)
        n1       becomeCandidate
        n1       send(MsgVoteResp to 1)
        > stabilize
        n1 Ready
        n1 Advance
        n1   Step(MsgVoteResp from 1)
        n1     stepCandidate
        n1       poll(1, MsgVoteResp, true) = 1, 0, VoteWon
        n1       becomeLeader
        n1         BecomeReplicate
        n1         appendEntry(1) = true
        n1           append([3..3]) = 3
        n1             truncateAndAppend([3..3])
        n1           send(MsgAppResp to 1, 3)
        n1       bcastAppend
        n1 Ready
        n1 Advance
        n1   Step(MsgAppResp from 1)
        n1     stepLeader
        n1       MaybeUpdate(3) = true
        n1       raft.maybeCommit = true
        n1         raftLog.maybeCommit(1/3) = true
        n1           commitTo(3)
        n1       bcastAppend
        n1   Step(MsgStorageAppendResp from AppendThread)
        n1     stableTo(1/3)
        n1 Ready
        n1 Advance
        n1   Step(MsgStorageApplyResp from ApplyThread)
        n1     appliedTo(3)
        > status 1
    "#]]
    .assert_eq(&dir.exits(0, "calls single.txt").out);
}

#[test]
fn the_storage_calls_of_an_interaction_script_belong_to_their_node() {
    let script = repo_path("sim/tests/testdata/snapshots.txt");
    let text = stdout(&raftglass(&["calls", path_str(&script), "--format", "text"]));
    assert_eq!(text.lines().find(|line| line.starts_with("n0 ")), None);
    assert_like(&text, "…\nn1 MemoryStorage.ApplySnapshot(…\nn1 newRaft\n…");
    assert_like(&text, "…\nn2 MemoryStorage.Append(…");
    assert_like(&text, "…\nn1 MemoryStorage.Compact(…");
}

#[test]
fn a_restart_shows_the_replay_of_the_wal() {
    let dir = TestDir::new("calls-restart");
    dir.write("restart.raft", RESTART);
    expect![[r#"
        > step 140 at 1415 ms: restart 2
        n2 startRaft
        n2   replayWAL = {hardState {Term 1, Vote n3, Commit 0}, snapshot 0, ents [1..1]}
        n2     loadSnapshot = Snapshot{index 0, term 0}
        n2     wal.ReadAll = {Term 1, Vote n3, Commit 0}, [1..1]
        n2     raftStorage.SetHardState({Term 1, Vote n3, Commit 0})
        n2   RestartNode({ID n2, ElectionTick 10, HeartbeatTick 1, MaxSizePerMsg MaxUint64, MaxInflightMsgs 8}, {hardState {Term 1, Vote n3, Commit 0}, snapshot 0, ents [1..1]})
        n2     newRaft
        n2       Simple(v1)
        n2       Simple(v2)
        n2       Simple(v3)
        n2       switchToConfig(voters=(1 2 3))
        n2       loadState({Term 1, Vote n3, Commit 0})
        n2       raftLog.appliedTo(0, 0)
        n2       becomeFollower(1, None)
        n2         reset(1)
        n2           abortLeaderTransfer
    "#]]
    .assert_eq(&dir.exits(0, "calls restart.raft --at back").out);
}

#[test]
fn json_has_the_calls_of_the_selected_node() {
    let json = exits(0, "calls life-of-an-entry --node n2 --format json").out;
    let steps: Vec<Value> = serde_json::from_str(&json).expect("it is a JSON array");
    let calls = |step: &Value| step["calls"].as_array().cloned().expect("it has calls");
    let calls: Vec<_> = steps.iter().flat_map(calls).collect();
    assert!(calls.iter().all(|call| call["node"] == 2));
    for name in ["Step", "Ready", "wal.Save", "transport.Send", "Advance"] {
        assert!(calls.iter().any(|call| call["name"] == name), "{name}");
    }
    let none = exits(0, "calls life-of-an-entry --at 0 --format json").out;
    assert_eq!(none, "[\n]\n");
}

#[test]
fn a_trace_an_unknown_node_and_an_unknown_mark_are_errors() {
    let dir = TestDir::new("calls-errors");
    dir.write("restart.raft", RESTART);
    dir.exits(0, "trace restart.raft --format jsonl --out run.jsonl");
    let error = |line| dir.exits(2, line).err;
    assert_like(&error("calls run.jsonl"), "run.jsonl: a trace has no calls…");
    let unknown_node = error("calls restart.raft --node 9");
    assert_like(&unknown_node, "…--node: expected one of 1, 2, 3, found 9\n");
    assert_like(&error("calls restart.raft --at x"), "…the marks are back\n");
}

#[test]
fn a_script_that_fails_prints_its_calls_and_then_the_error() {
    let dir = TestDir::new("calls-failure");
    dir.write("bad.txt", "add-nodes 1\n----\n\ncampaign 4\n----\n");
    let printed = dir.exits(1, "calls bad.txt");
    assert_like(&printed.out, "> add-nodes 1\nn1 newRaft\n…> campaign 4\n");
    assert_like(&printed.err, "bad.txt:4…");
}
