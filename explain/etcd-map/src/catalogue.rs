//! Every traced function, with its topic and the place of its original in etcd's Go source.

/// The commit of etcd-io/raft that `raft-core` is a port of.
const RAFT_URL: &str =
    "https://github.com/etcd-io/raft/blob/cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2";
/// The release of etcd whose raftexample the simulated host follows.
const CONTRIB_URL: &str = "https://github.com/etcd-io/etcd/blob/v3.6.0/contrib";
const SERVER_URL: &str = "https://github.com/etcd-io/etcd/blob/v3.6.0/server";

const RAFT: &str = "raft.go";
const RAW_NODE: &str = "rawnode.go";
const LOG: &str = "log.go";
const UNSTABLE: &str = "log_unstable.go";
const PROGRESS: &str = "tracker/progress.go";
const INFLIGHTS: &str = "tracker/inflights.go";
const TRACKER: &str = "tracker/tracker.go";
const READ_ONLY: &str = "read_only.go";
const STORAGE: &str = "storage.go";
const BOOTSTRAP: &str = "bootstrap.go";
const CONFCHANGE: &str = "confchange/confchange.go";
const NODE: &str = "node.go";
const RAFTEXAMPLE: &str = "raftexample/raft.go";
const KVSTORE: &str = "raftexample/kvstore.go";
const HTTP_API: &str = "raftexample/httpapi.go";
const SERVER_RAFT: &str = "etcdserver/raft.go";
const SERVER: &str = "etcdserver/server.go";

/// The topic of a function.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
    /// Ticks, and passing messages in and out.
    Dispatch,
    /// Elections, roles and leadership transfer.
    Election,
    /// Proposals, appends and heartbeats.
    Replication,
    /// `raftLog`, `unstable` and `Storage`.
    Log,
    /// The leader's `Progress` for a follower.
    Progress,
    /// Snapshots and compaction.
    Snapshot,
    /// Membership changes.
    Membership,
    /// ReadIndex.
    Read,
    /// Starting a node, and raft's side of the Ready loop.
    Ready,
    /// The simulator's versions of `node.go`, raftexample and etcd's server.
    Host,
}

/// A traced function.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GoFunction {
    /// The name in etcd or, for one of the [`PARTS`], in Rust.
    pub name: &'static str,
    /// The topic.
    pub group: Group,
    /// The Go file, relative to etcd-io/raft or to etcd's `contrib` or `server` directory.
    pub file: &'static str,
    /// The line in the Go file.
    pub line: u16,
}

impl GoFunction {
    /// Returns the URL of the Go source on GitHub.
    pub fn url(&self) -> String {
        let root = match self.file {
            RAFTEXAMPLE | KVSTORE | HTTP_API => CONTRIB_URL,
            SERVER_RAFT | SERVER => SERVER_URL,
            _ => RAFT_URL,
        };
        format!("{root}/{}#L{}", self.file, self.line)
    }
}

const fn function(name: &'static str, group: Group, file: &'static str, line: u16) -> GoFunction {
    GoFunction { name, group, file, line }
}

/// The functions that have a name in etcd, ordered by group.
#[rustfmt::skip]
pub const FUNCTIONS: &[GoFunction] = &[
    function("Step", Group::Dispatch, RAFT, 1089),
    function("stepLeader", Group::Dispatch, RAFT, 1275),
    function("stepFollower", Group::Dispatch, RAFT, 1718),
    function("stepCandidate", Group::Dispatch, RAFT, 1673),
    function("send", Group::Dispatch, RAFT, 514),
    function("tickElection", Group::Dispatch, RAFT, 850),
    function("tickHeartbeat", Group::Dispatch, RAFT, 862),
    function("Campaign", Group::Election, RAW_NODE, 83),
    function("hup", Group::Election, RAFT, 973),
    function("campaign", Group::Election, RAFT, 1025),
    function("poll", Group::Election, RAFT, 1075),
    function("TallyVotes", Group::Election, TRACKER, 260),
    function("isUpToDate", Group::Election, LOG, 442),
    function("becomeFollower", Group::Election, RAFT, 891),
    function("becomePreCandidate", Group::Election, RAFT, 917),
    function("becomeCandidate", Group::Election, RAFT, 902),
    function("becomeLeader", Group::Election, RAFT, 933),
    function("reset", Group::Election, RAFT, 781),
    function("QuorumActive", Group::Election, TRACKER, 208),
    function("TransferLeader", Group::Election, RAW_NODE, 541),
    function("sendTimeoutNow", Group::Election, RAFT, 2057),
    function("abortLeaderTransfer", Group::Election, RAFT, 2061),
    function("ForgetLeader", Group::Election, RAW_NODE, 547),
    function("Propose", Group::Replication, RAW_NODE, 90),
    function("appendEntry", Group::Replication, RAFT, 812),
    function("increaseUncommittedSize", Group::Replication, RAFT, 2098),
    function("reduceUncommittedSize", Group::Replication, RAFT, 2116),
    function("bcastAppend", Group::Replication, RAFT, 714),
    function("sendAppend", Group::Replication, RAFT, 605),
    function("maybeSendAppend", Group::Replication, RAFT, 618),
    function("handleAppendEntries", Group::Replication, RAFT, 1791),
    function("raft.maybeCommit", Group::Replication, RAFT, 775),
    function("Committed", Group::Replication, TRACKER, 179),
    function("bcastHeartbeat", Group::Replication, RAFT, 724),
    function("sendHeartbeat", Group::Replication, RAFT, 694),
    function("handleHeartbeat", Group::Replication, RAFT, 1835),
    function("newLog", Group::Log, LOG, 69),
    function("firstIndex", Group::Log, LOG, 300),
    function("lastIndex", Group::Log, LOG, 311),
    function("term", Group::Log, LOG, 387),
    function("maybeAppend", Group::Log, LOG, 109),
    function("matchTerm", Group::Log, LOG, 447),
    function("findConflict", Group::Log, LOG, 154),
    function("findConflictByTerm", Group::Log, LOG, 182),
    function("append", Group::Log, LOG, 133),
    function("truncateAndAppend", Group::Log, UNSTABLE, 191),
    function("raftLog.maybeCommit", Group::Log, LOG, 455),
    function("commitTo", Group::Log, LOG, 322),
    function("nextCommittedEnts", Group::Log, LOG, 220),
    function("acceptInProgress", Group::Log, UNSTABLE, 122),
    function("acceptApplying", Group::Log, LOG, 347),
    function("stableTo", Group::Log, UNSTABLE, 138),
    function("appliedTo", Group::Log, RAFT, 737),
    function("raftLog.appliedTo", Group::Log, LOG, 332),
    function("MemoryStorage.Append", Group::Log, STORAGE, 293),
    function("MaybeUpdate", Group::Progress, PROGRESS, 205),
    function("MaybeDecrTo", Group::Progress, PROGRESS, 226),
    function("SentEntries", Group::Progress, PROGRESS, 165),
    function("BecomeProbe", Group::Progress, PROGRESS, 130),
    function("BecomeReplicate", Group::Progress, PROGRESS, 146),
    function("BecomeSnapshot", Group::Progress, PROGRESS, 153),
    function("ResetState", Group::Progress, PROGRESS, 121),
    function("Inflights.Add", Group::Progress, INFLIGHTS, 65),
    function("Inflights.FreeLE", Group::Progress, INFLIGHTS, 98),
    function("ReportUnreachable", Group::Progress, RAW_NODE, 529),
    function("maybeSendSnapshot", Group::Snapshot, RAFT, 666),
    function("handleSnapshot", Group::Snapshot, RAFT, 1840),
    function("restore", Group::Snapshot, RAFT, 1860),
    function("raftLog.restore", Group::Snapshot, LOG, 466),
    function("unstable.restore", Group::Snapshot, UNSTABLE, 183),
    function("appliedSnap", Group::Snapshot, RAFT, 766),
    function("stableSnapTo", Group::Snapshot, UNSTABLE, 176),
    function("ReportSnapshot", Group::Snapshot, RAW_NODE, 534),
    function("MemoryStorage.CreateSnapshot", Group::Snapshot, STORAGE, 243),
    function("MemoryStorage.ApplySnapshot", Group::Snapshot, STORAGE, 218),
    function("MemoryStorage.Compact", Group::Snapshot, STORAGE, 268),
    function("ProposeConfChange", Group::Membership, RAW_NODE, 100),
    function("hasUnappliedConfChanges", Group::Membership, RAFT, 995),
    function("applyConfChange", Group::Membership, RAFT, 1951),
    function("Simple", Group::Membership, CONFCHANGE, 128),
    function("EnterJoint", Group::Membership, CONFCHANGE, 51),
    function("LeaveJoint", Group::Membership, CONFCHANGE, 94),
    function("switchToConfig", Group::Membership, RAFT, 1979),
    function("Bootstrap", Group::Membership, BOOTSTRAP, 32),
    function("ReadIndex", Group::Read, RAW_NODE, 555),
    function("committedEntryInCurrentTerm", Group::Read, RAFT, 2066),
    function("sendMsgReadIndexResponse", Group::Read, RAFT, 2146),
    function("addRequest", Group::Read, READ_ONLY, 60),
    function("recvAck", Group::Read, READ_ONLY, 65),
    function("maybeAdvance", Group::Read, READ_ONLY, 79),
    function("responseToReadIndexReq", Group::Read, RAFT, 2074),
    function("releasePendingReadIndexMessages", Group::Read, RAFT, 2127),
    function("Ready", Group::Ready, RAW_NODE, 131),
    function("readyWithoutAccept", Group::Ready, RAW_NODE, 139),
    function("MustSync", Group::Ready, RAW_NODE, 191),
    function("acceptReady", Group::Ready, RAW_NODE, 400),
    function("Advance", Group::Ready, RAW_NODE, 477),
    function("newStorageAppendMsg", Group::Ready, RAW_NODE, 223),
    function("newStorageAppendRespMsg", Group::Ready, RAW_NODE, 266),
    function("newStorageApplyMsg", Group::Ready, RAW_NODE, 372),
    function("newStorageApplyRespMsg", Group::Ready, RAW_NODE, 387),
    function("newRaft", Group::Ready, RAFT, 439),
    function("loadState", Group::Ready, RAFT, 2037),
    function("saveSnap", Group::Host, RAFTEXAMPLE, 119),
    function("wal.Save", Group::Host, RAFTEXAMPLE, 461),
    function("publishSnapshot", Group::Host, RAFTEXAMPLE, 344),
    function("raftStorage.Append", Group::Host, RAFTEXAMPLE, 466),
    function("transport.Send", Group::Host, RAFTEXAMPLE, 467),
    function("publishEntries", Group::Host, RAFTEXAMPLE, 153),
    function("maybeTriggerSnapshot", Group::Host, RAFTEXAMPLE, 364),
    function("replayWAL", Group::Host, RAFTEXAMPLE, 247),
    function("serveChannels", Group::Host, RAFTEXAMPLE, 406),
    function("wal.sync", Group::Host, RAFTEXAMPLE, 461),
    function("snapshotter.SaveSnap", Group::Host, RAFTEXAMPLE, 128),
    function("wal.SaveSnapshot", Group::Host, RAFTEXAMPLE, 131),
    function("raftStorage.ApplySnapshot", Group::Host, RAFTEXAMPLE, 463),
    function("raftStorage.CreateSnapshot", Group::Host, RAFTEXAMPLE, 383),
    function("raftStorage.Compact", Group::Host, RAFTEXAMPLE, 395),
    function("processMessages", Group::Host, RAFTEXAMPLE, 490),
    function("entriesToApply", Group::Host, RAFTEXAMPLE, 137),
    function("startRaft", Group::Host, RAFTEXAMPLE, 275),
    function("loadSnapshot", Group::Host, RAFTEXAMPLE, 204),
    function("wal.ReadAll", Group::Host, RAFTEXAMPLE, 251),
    function("raftStorage.SetHardState", Group::Host, RAFTEXAMPLE, 259),
    function("Process", Group::Host, RAFTEXAMPLE, 519),
    function("ServeHTTP", Group::Host, HTTP_API, 32),
    function("kvstore.Propose", Group::Host, KVSTORE, 67),
    function("readCommits", Group::Host, KVSTORE, 75),
    function("Lookup", Group::Host, KVSTORE, 60),
    function("raftNode.start", Group::Host, SERVER_RAFT, 173),
    function("applyAll", Group::Host, SERVER, 977),
    function("StartNode", Group::Host, NODE, 271),
    function("RestartNode", Group::Host, NODE, 281),
    function("node.run", Group::Host, NODE, 343),
    function("node.Propose", Group::Host, NODE, 471),
    function("node.Step", Group::Host, NODE, 475),
    function("stepWait", Group::Host, NODE, 508),
    function("stepWithWaitOption", Group::Host, NODE, 514),
];

/// The Rust functions that are parts of a longer function in etcd, such as a case of `stepLeader`.
pub const PARTS: &[GoFunction] = &[
    function("step_higher_term", Group::Dispatch, RAFT, 1100),
    function("step_lower_term", Group::Dispatch, RAFT, 1133),
    function("step_storage_apply_resp", Group::Ready, RAFT, 1205),
    function("step_vote", Group::Election, RAFT, 1212),
    function("check_quorum", Group::Election, RAFT, 1281),
    function("step_proposal", Group::Replication, RAFT, 1294),
    function("check_conf_changes", Group::Membership, RAFT, 1325),
    function("step_read_index", Group::Read, RAFT, 1354),
    function("handle_append_rejection", Group::Replication, RAFT, 1390),
    function("handle_append_acceptance", Group::Replication, RAFT, 1527),
    function("handle_heartbeat_response", Group::Replication, RAFT, 1579),
    function("handle_snap_status", Group::Snapshot, RAFT, 1611),
    function("handle_unreachable", Group::Progress, RAFT, 1629),
    function("step_transfer_leader", Group::Election, RAFT, 1636),
    function("count_vote", Group::Election, RAFT, 1696),
    function("forward_proposal", Group::Replication, RAFT, 1720),
    function("forget_leader", Group::Election, RAFT, 1749),
    function("step_read_index_resp", Group::Read, RAFT, 1771),
    function("snapshot_now", Group::Host, RAFTEXAMPLE, 383),
    function("compact_to", Group::Host, RAFTEXAMPLE, 395),
];

/// Returns the function with this etcd name, or the part with this Rust name.
pub fn find(name: &str) -> Option<&'static GoFunction> {
    let mut all = FUNCTIONS.iter().chain(PARTS);
    all.find(|function| function.name == name)
}

/// Like [`find`], but accepts a Go name with or without its receiver, such as `unstable.stableTo`
/// or `(*raftLog).restore`. An unknown receiver is ignored, because it can be a variable, as in
/// `pr.MaybeDecrTo`. An ambiguous name such as `maybeCommit` means the first of the [`FUNCTIONS`].
pub fn resolve(name: &str) -> Option<&'static GoFunction> {
    let name = String::from_iter(name.chars().filter(|c| !matches!(c, '(' | '*' | ')')));
    let mut rest = name.as_str();
    while let (None, Some((_, shorter))) = (find(rest), rest.split_once('.')) {
        rest = shorter;
    }
    let has_method = |it: &&GoFunction| it.name.split_once('.').is_some_and(|it| it.1 == rest);
    find(rest).or_else(|| FUNCTIONS.iter().find(has_method))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_resolves_with_or_without_its_receiver() {
        for function in FUNCTIONS.iter().chain(PARTS) {
            assert_eq!(resolve(function.name), Some(function));
        }
        for (written, expected) in [
            ("maybeCommit", Some("raft.maybeCommit")),
            ("unstable.stableTo", Some("stableTo")),
            ("raft.restore", Some("restore")),
            ("(*raftLog).restore", Some("raftLog.restore")),
            ("r.raftLog.maybeCommit", Some("raftLog.maybeCommit")),
            ("pr.MaybeDecrTo", Some("MaybeDecrTo")),
            ("FreeLE", Some("Inflights.FreeLE")),
            ("raft.bogus", None),
            ("raft.", None),
        ] {
            assert_eq!(resolve(written).map(|it| it.name), expected, "{written}");
        }
    }
}
