//! Recognizes etcd's fatal messages by their text, because journald and people who paste a line
//! often drop its level.
use super::errors::contains;

/// The starts of messages after which etcd always exits. A few of them are logged as warnings.
const FATAL_STARTS: [&str; 22] = [
    "WAL error (",
    "cannot access data directory: ",
    "cannot fetch cluster info from peer urls: ",
    "cannot open database at ",
    "cannot write to member directory: ",
    "create snapshot directory error: ",
    "create wal error: ",
    "database file (",
    "error listing data dir: ",
    "error setting up initial cluster: ",
    "error validating peerURLs ",
    "error verifying flags, ",
    "failed to raft save state and entries ",
    "failed to read WAL, cannot be repaired",
    "failed to recover v3 backend from snapshot",
    "failed to save Raft hard state and entries",
    "failed to verify flags",
    "freepages: failed to get all reachable pages",
    "open wal error: ",
    "read wal error (",
    "recovered store from snapshot error: ",
    "recovering backend from snapshot error: ",
];

/// Package names, source paths and prefixes that appear in etcd's fatal lines and stack traces, but
/// not in those of its clients.
const SERVER_MARKERS: [&str; 32] = [
    " C | ",
    " C \\| ",
    " etcd: ",
    "\"local-member-id\"",
    "\"logger\":\"raft\"",
    "(etcd)",
    "/bbolt",
    "auth/store.go",
    "backend/backend.go",
    "backend/batch_tx.go",
    "coreos/etcd/raft",
    "embed/etcd.go",
    "etcd/mvcc",
    "etcd/raft",
    "etcd/server/",
    "etcd[",
    "etcdmain",
    "etcdserver/",
    "go.etcd.io/raft",
    "lease/lessor.go",
    "membership/",
    "mvcc/kvstore",
    "raft/log.go",
    "raft/raft.go",
    "rafthttp/",
    "schedule/schedule.go",
    "snap/snapshotter.go",
    "tocommit(",
    "v3alarm/",
    "v3rpc/",
    "wal/wal.go",
    "walpb: ",
];

/// Returns whether etcd always exits after this message.
pub(super) fn is_fatal_message(text: &[u8]) -> bool {
    let starts_with = |start: &&str| text.starts_with(start.as_bytes());
    FATAL_STARTS.iter().any(starts_with)
        || (text.starts_with(b"member ") && text.ends_with(b" has already been bootstrapped"))
}

/// Returns whether a fatal line, or a line of the stack trace after it, shows that the failed
/// program is etcd.
pub(crate) fn identifies_etcd(line: &[u8]) -> bool {
    let mut phrases = SERVER_MARKERS.iter().chain(&FATAL_STARTS);
    phrases.any(|phrase| contains(line, phrase))
        || contains(line, " has already been bootstrapped")
        || (contains(line, "state.commit ") && contains(line, " is out of range"))
}

/// Returns whether a line names code that only the etcd server runs. Unlike [`identifies_etcd`],
/// this rules out programs that share libraries with etcd, such as bbolt.
pub(crate) fn is_server_code(line: &[u8]) -> bool {
    let packages = ["etcdmain", "etcd/etcdserver.", "etcd/server/"];
    packages.iter().any(|package| contains(line, package))
}

/// Returns whether a message says that a port could not be opened, which etcd never survives.
pub(crate) fn is_bind_error(text: &[u8]) -> bool {
    text.starts_with(b"listen tcp ") && contains(text, ": bind: ")
}

/// Returns whether systemd reports that etcd exited with status 1, as it does after a fatal
/// message.
pub(crate) fn is_service_failure(text: &[u8]) -> bool {
    let units = ["etcd.service: ", "etcd-member.service: ", "etcd@"];
    units.iter().any(|unit| text.starts_with(unit.as_bytes()))
        && contains(text, "process exited, code=exited, status=1/")
}
