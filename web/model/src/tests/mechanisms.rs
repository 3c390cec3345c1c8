//! Finds each mechanism of etcd's raft with the inspector's search, and checks the call or field
//! that shows it.
use crate::action::{Code, Time};
use crate::store::Store;
use crate::store::base::prefs::StopAt;
use causes::calls::SourceTarget;
use etcd_map::fields::Value;
use raft_core::{MessageType, NodeId};

/// One run with every mechanism. Each mark starts a scene.
const SCRIPT: &str = "cluster nodes=3 seed=1 clock=off
mark election
tick 1 20
stabilize
mark write
propose 2 x=1
stabilize
mark read
get 2 x read=index
stabilize
isolate 1
propose 1 a=1
propose 1 b=1
stabilize
campaign 2
stabilize
propose 2 c=1
stabilize
campaign 3
stabilize
mark repair
heal
tick 3
stabilize
mark restart
crash 2
restart 2
stabilize
mark snapshot
snapshot 3
stabilize
add-node
propose-conf-change 3 v4
stabilize
tick 3
stabilize
";

/// What the inspector shows at a step.
#[derive(Clone, Copy, Debug)]
enum Shown {
    /// The Calls tab has a call that contains this text.
    Call(&'static str),
    /// The Node tab has a field at this path whose value contains this text.
    Field(&'static str, &'static str),
}
use Shown::{Call, Field};

/// A mechanism, the mark from which to search, the function and node to search for, and what is
/// shown.
type Mechanism = (&'static str, &'static str, &'static str, NodeId, &'static [Shown]);

#[rustfmt::skip]
const MECHANISMS: [Mechanism; 25] = [
    ("tickElection, campaign", "election", "campaign", 1, &[Call("tickElection"), Call("becomeCandidate"), Field("raft.Term", "1")]),
    ("MsgProp forwarding", "write", "stepFollower", 2, &[Call("send(MsgProp from n2 to n1"), Field("raft.msgs", "MsgProp")]),
    ("appendEntry into unstable", "write", "appendEntry", 1, &[Call("truncateAndAppend([2"), Field("raftLog.unstable.entries", "[2")]),
    ("bcastAppend, optimistic Next", "write", "bcastAppend", 1, &[Call("SentEntries(1"), Field("trk.Progress.3.Next", "3"), Field("trk.Progress.3.Match", "1")]),
    ("Inflights", "write", "Inflights.Add", 1, &[Call("Inflights.Add(2"), Field("trk.Progress.3.Inflights.count", "1")]),
    ("fields of Ready", "write", "Ready", 1, &[Field("Ready.Entries", "[2"), Field("Ready.MustSync", "true"), Field("Ready.HardState", "nil")]),
    ("order of the Ready loop", "write", "raftStorage.Append", 1, &[Field("host.WalSync", "Done"), Field("host.StorageAppend", "Done"), Field("host.Send", "Next"), Field("host.Advance", "Pending")]),
    ("WAL records, fsync", "write", "wal.Save", 1, &[Field("WAL", "Unsynced(2)"), Call("wal.Save(")]),
    ("Advance, stableTo", "write", "stableTo", 1, &[Call("Advance"), Field("raftLog.unstable.offset", "3")]),
    ("fields of MsgApp", "write", "handleAppendEntries", 3, &[Call("Index 1 LogTerm 1 Commit 1 [2..2]")]),
    ("maybeAppend, matchTerm", "write", "maybeAppend", 3, &[Call("matchTerm("), Call("findConflict([2")]),
    ("messages waiting for the disk", "write", "maybeAppend", 3, &[Field("raft.msgsAfterAppend", "MsgAppResp")]),
    ("maybeCommit", "write", "commitTo", 1, &[Call("raftLog.maybeCommit("), Field("raftLog.committed", "2")]),
    ("ReadIndex, readStates", "read", "addRequest", 1, &[Field("readOnly.unconfirmedReads", "1"), Call("bcastHeartbeat")]),
    ("Reject, RejectHint", "repair", "findConflictByTerm", 1, &[Call("RejectHint 4 LogTerm 1")]),
    ("MaybeDecrTo", "repair", "MaybeDecrTo", 3, &[Call("MaybeDecrTo(4, 2) = true"), Field("trk.Progress.1.Next", "3")]),
    ("Probe, Replicate, Snapshot", "repair", "BecomeReplicate", 3, &[Field("trk.Progress.1.State", "Replicate")]),
    ("conflict, truncateAndAppend", "repair", "truncateAndAppend", 1, &[Call("findConflict([3")]),
    ("commitTo(min(commit, lastnewi))", "repair", "truncateAndAppend", 1, &[Call("commitTo(5)")]),
    ("unstable.offset", "repair", "truncateAndAppend", 1, &[Field("raftLog.unstable.offset", "3")]),
    ("WAL replay", "restart", "replayWAL", 2, &[Call("newRaft"), Field("replayWAL.ents", "[1")]),
    ("snapshot, compaction", "snapshot", "raftStorage.Compact", 3, &[Field("raftLog.Storage.snapshot", "5")]),
    ("MemoryStorage.ents, dummy entry, firstIndex", "snapshot", "raftStorage.Compact", 3, &[Field("raftLog.Storage.ents.dummy", "5"), Field("raftLog.firstIndex", "6")]),
    ("pendingConfIndex", "snapshot", "ProposeConfChange", 3, &[Field("raft.pendingConfIndex", "6")]),
    ("MsgSnap", "snapshot", "maybeSendSnapshot", 3, &[Call("send(MsgSnap"), Field("trk.Progress.4.State", "Snapshot")]),
];

/// Opens the script at a mark.
fn store_at(mark: &str) -> Store {
    let mut store = Store::with_options(&[("depth", "etcd")]);
    store.open_script_text(SCRIPT);
    assert_eq!(store.view.script.error, None);
    let position = store.run.timeline.named(mark).expect("the mark exists");
    store.reduce(Time::Seek(position));
    store
}

/// Returns `None` if the step shows what is expected, and otherwise a description of the mismatch.
fn mismatch(store: &Store, expected: Shown) -> Option<String> {
    let (found, text) = match expected {
        Call(text) => {
            let step = store.run.step_calls();
            let calls = step.calls.iter().map(etcd_map::text::signature);
            (Vec::from_iter(calls).join("; "), text)
        }
        Field(path, text) => {
            let node = store.screen().inspected_node().expect("the cluster has nodes");
            let mut fields =
                etcd_map::fields::tree(store.lab(), node, store.screen().depth()).into_iter();
            let value = match fields.find(|field| field.path == path).map(|it| it.value) {
                Some(Value::Code(code)) => code,
                Some(Value::Status(status)) => format!("{status:?}"),
                None => String::new(),
            };
            (value, text)
        }
    };
    (!found.contains(text)).then(|| format!("expected {expected:?}, found {found:?}"))
}

#[test]
fn every_mechanism_is_shown_in_the_step_where_it_happens() {
    let mut failures = Vec::new();
    for (name, mark, function, node, shown) in MECHANISMS {
        let mut store = store_at(mark);
        store.search_for(&format!("{function} n{node}"));
        let search = store.run.panels.calls.search.as_ref().expect("the search is open");
        let Some(hit) = search.tallies()[0].next.as_ref() else {
            failures.push(format!("{name}: {function} does not run"));
            continue;
        };
        let (position, subject) = (hit.position, SourceTarget::Call(hit.index));
        store.reduce(Code::Open { position, subject });
        let mismatches = shown.iter().filter_map(|shown| mismatch(&store, *shown));
        failures.extend(mismatches.map(|mismatch| format!("{name}: {mismatch}")));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn the_default_step_stops_at_a_snapshot_in_flight() {
    let mut store = store_at("snapshot");
    store.view.prefs.stop = StopAt::Headline;
    let is_in_flight = |store: &Store| {
        let messages = store.lab().messages();
        messages.iter().any(|it| it.kind == MessageType::MsgSnap)
    };
    while !is_in_flight(&store) {
        assert!(store.position() < store.run.timeline.len(), "it was skipped");
        store.reduce(Time::Step);
    }
    let headline = store.run.describe_step(store.screen().depth()).headline_text(store.locale());
    assert_eq!(headline, "n3 sends a snapshot (MsgSnap) to n4.");
}
