//! The kinds of lines that people paste, and what each kind means.
use bilingual::Localized;
use catalogues::logs::topics as templates;

/// A kind of line, which is recognized by any of its phrases.
pub(super) struct Topic {
    pub phrases: &'static [&'static str],
    pub meaning: Localized,
    /// Whether the phrases alone show that a line concerns etcd.
    pub is_specific_to_etcd: bool,
}

const fn specific(meaning: Localized, phrases: &'static [&'static str]) -> Topic {
    Topic { phrases, meaning, is_specific_to_etcd: true }
}

/// Creates a topic whose phrases other programs log too.
const fn generic(meaning: Localized, phrases: &'static [&'static str]) -> Topic {
    Topic { is_specific_to_etcd: false, ..specific(meaning, phrases) }
}

/// A line belongs to the first topic that matches it.
pub(super) const TOPICS: [Topic; 20] = [
    specific(
        templates::QUOTA,
        &["mvcc: database space exceeded", "etcdserver: no space", "alarm:NOSPACE"],
    ),
    specific(
        templates::CORRUPTION,
        &[
            "etcdserver: corrupt cluster",
            "alarm:CORRUPT",
            "alarm CORRUPT",
            "\"CORRUPT\"",
            "found data inconsistency with peers",
            "found different hash",
        ],
    ),
    specific(
        templates::NOT_PUBLISHED,
        &["publish error: etcdserver", "failed to publish local member"],
    ),
    specific(templates::COMPACTED, &["required revision has been compacted"]),
    specific(
        templates::SLOW_REQUEST,
        &["apply request took too long", "s) to execute", "apply entries took too long"],
    ),
    specific(
        templates::NO_QUORUM_RESPONSE,
        &[
            "waiting for ReadIndex response",
            "timed out waiting for read index",
            "etcdserver: request timed out",
        ],
    ),
    specific(
        templates::NO_LEADER,
        &["etcdserver: no leader", "no leader at term", "RAFT NO LEADER"],
    ),
    specific(templates::STEPPED_DOWN, &["since quorum is not active"]),
    specific(
        templates::ELECTION,
        &[
            "etcdserver: leader changed",
            "is starting a new election at term",
            "candidate at term",
            "became follower at term",
            "lost leader ",
            "MsgVote",
            "MsgPreVote",
        ],
    ),
    generic(templates::REJECTED_CONNECTION, &["rejected connection"]),
    specific(
        templates::PEER_CONNECTION,
        &[
            "health check for peer",
            "prober detected unhealthy status",
            "lost TCP streaming connection",
            "lost the TCP streaming connection",
            "peer became inactive",
            "failed to reach the peer",
            "cannot get the version of member",
            "since sending buffer is full",
            "'s sending buffer is full",
            " on stream M",
        ],
    ),
    specific(
        templates::OVERLOADED,
        &[
            "send out heartbeat on time",
            "slow fdatasync",
            "server is likely overloaded",
            "etcdserver: too many requests",
        ],
    ),
    specific(
        templates::PORT_IN_USE,
        &[":2379: bind: address already", ":2380: bind: address already"],
    ),
    specific(
        templates::CLIENT,
        &[
            "retrying of unary invoker failed",
            "etcd cluster is unavailable or misconfigured",
            ":2379: connect: ",
            "is unhealthy: failed to ",
        ],
    ),
    generic(templates::SIGNAL, &["received signal; shutting down", " signal, shutting down"]),
    generic(
        templates::STARTUP,
        &["etcd Version: ", "starting an etcd server", "starting etcd server", "newRaft "],
    ),
    generic(
        templates::MAINTENANCE,
        &["scheduled compaction", "compact tree index", "store.index: compact", "saved snapshot"],
    ),
    specific(
        templates::DAMAGED_FILE,
        &[
            "walpb: crc mismatch",
            "wal: crc mismatch",
            "snap: crc mismatch",
            "snap: snapshot file doesn't exist",
            "wal: file not found",
            "wal: max entry size limit exceeded",
        ],
    ),
    specific(
        templates::UNIDENTIFIED_EXIT,
        &["panic: ", "fatal error: ", "flag provided but not defined"],
    ),
    specific(
        templates::OTHER_SERVER_LINE,
        &[
            "\"caller\":\"etcdserver/",
            "\"caller\":\"etcdmain/",
            "\"caller\":\"rafthttp/",
            "etcdserver: ",
            "etcdmain: ",
            "rafthttp: ",
        ],
    ),
];
