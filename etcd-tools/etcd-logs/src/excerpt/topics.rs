//! The kinds of lines that people paste, and what each kind means.
use bilingual::Localized;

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
    specific(QUOTA, &["mvcc: database space exceeded", "etcdserver: no space", "alarm:NOSPACE"]),
    specific(
        CORRUPTION,
        &[
            "etcdserver: corrupt cluster",
            "alarm:CORRUPT",
            "alarm CORRUPT",
            "\"CORRUPT\"",
            "found data inconsistency with peers",
            "found different hash",
        ],
    ),
    specific(NOT_PUBLISHED, &["publish error: etcdserver", "failed to publish local member"]),
    specific(COMPACTED, &["required revision has been compacted"]),
    specific(
        SLOW_REQUEST,
        &["apply request took too long", "s) to execute", "apply entries took too long"],
    ),
    specific(
        NO_QUORUM_RESPONSE,
        &[
            "waiting for ReadIndex response",
            "timed out waiting for read index",
            "etcdserver: request timed out",
        ],
    ),
    specific(NO_LEADER, &["etcdserver: no leader", "no leader at term", "RAFT NO LEADER"]),
    specific(STEPPED_DOWN, &["since quorum is not active"]),
    specific(
        ELECTION,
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
    generic(REJECTED_CONNECTION, &["rejected connection"]),
    specific(
        PEER_CONNECTION,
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
        OVERLOADED,
        &[
            "send out heartbeat on time",
            "slow fdatasync",
            "server is likely overloaded",
            "etcdserver: too many requests",
        ],
    ),
    specific(PORT_IN_USE, &[":2379: bind: address already", ":2380: bind: address already"]),
    specific(
        CLIENT,
        &[
            "retrying of unary invoker failed",
            "etcd cluster is unavailable or misconfigured",
            ":2379: connect: ",
            "is unhealthy: failed to ",
        ],
    ),
    generic(SIGNAL, &["received signal; shutting down", " signal, shutting down"]),
    generic(
        STARTUP,
        &["etcd Version: ", "starting an etcd server", "starting etcd server", "newRaft "],
    ),
    generic(
        MAINTENANCE,
        &["scheduled compaction", "compact tree index", "store.index: compact", "saved snapshot"],
    ),
    specific(
        DAMAGED_FILE,
        &[
            "walpb: crc mismatch",
            "wal: crc mismatch",
            "snap: crc mismatch",
            "snap: snapshot file doesn't exist",
            "wal: file not found",
            "wal: max entry size limit exceeded",
        ],
    ),
    specific(UNIDENTIFIED_EXIT, &["panic: ", "fatal error: ", "flag provided but not defined"]),
    specific(
        OTHER_SERVER_LINE,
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

bilingual::templates! {
    pub(super) const NOTE = { en: "[{line}: ]{text}", zh: "[{line}：]{text}" };
    pub(super) const NOTHING_RECOGNIZED = {
        en: "These lines are in etcd’s log format, but none of them was recognized as an election \
             or a failure of etcd.",
        zh: "这些行符合 etcd 的日志格式，但其中没有识别出选举或 etcd 故障。",
    };
    pub(super) const NEEDED_LINES = {
        en: "These lines are not enough to find a cause. Add the logs of all members at level \
             `info`, from a few minutes before the problem. If a member exits, include its last \
             lines (`kubectl logs -n NAMESPACE POD --previous`).",
        zh: "仅凭这些行无法确定原因。请补充所有成员从问题发生前几分钟开始的 `info` 级别日志。\
             如果有成员退出，请包含它的最后几行日志（`kubectl logs -n NAMESPACE POD --previous`）。",
    };
    const QUOTA = {
        en: "The database reached its quota, so etcd rejects writes. Check `etcdctl alarm list` \
             and the database sizes in `etcdctl endpoint status --cluster`.",
        zh: "数据库已达到配额，etcd 因此拒绝写入。请查看 `etcdctl alarm list`，\
             并用 `etcdctl endpoint status --cluster` 查看数据库大小。",
    };
    const CORRUPTION = {
        en: "etcd found that the members’ data differs. Back up every data directory, then compare \
             the members with `etcdctl endpoint hashkv --cluster`.",
        zh: "etcd 发现各成员的数据不一致。请先备份所有数据目录，\
             再用 `etcdctl endpoint hashkv --cluster` 比较各成员。",
    };
    const NOT_PUBLISHED = {
        en: "A starting member could not commit its first proposal, so it does not serve clients \
             yet. Usually it cannot reach a quorum. Check that the other members are running and \
             that their peer URLs are reachable.",
        zh: "正在启动的成员无法提交第一个提案，因此还不能为客户端提供服务。\
             通常是因为它连不上多数派。请检查其他成员是否在运行，以及它们的 peer URL 是否可达。",
    };
    const COMPACTED = {
        en: "A request asked for a revision that has been compacted. This is not a cluster \
             failure: the client must read the current revision instead.",
        zh: "请求的修订版本已被压缩。这不是集群故障：客户端需要改为读取当前的修订版本。",
    };
    const SLOW_REQUEST = {
        en: "A request was slow. The usual causes are a slow disk, too little CPU, a large \
             response or a missing leader. Check `etcd_disk_wal_fsync_duration_seconds` and \
             `etcd_disk_backend_commit_duration_seconds`.",
        zh: "有请求处理缓慢。常见原因是磁盘慢、CPU 不足、响应过大或没有领导者。请查看 \
             `etcd_disk_wal_fsync_duration_seconds` 和 `etcd_disk_backend_commit_duration_seconds`。",
    };
    const NO_QUORUM_RESPONSE = {
        en: "A request waited too long for the leader or a quorum. This happens during an \
             election, after a loss of quorum, and when a disk or the network is slow.",
        zh: "请求等待领导者或多数派的时间过长。选举期间、失去多数派之后，以及磁盘或网络缓慢时都会出现。",
    };
    const NO_LEADER = {
        en: "A member had no leader. The other members might still have had one.",
        zh: "某个成员当时没有领导者，但其他成员可能仍有领导者。",
    };
    const ELECTION = {
        en: "A member started or an election was in progress. The lines do not show who won.",
        zh: "有成员启动，或正在进行选举。这些行没有显示谁当选。",
    };
    const REJECTED_CONNECTION = {
        en: "A TLS handshake failed. Unless the line names the endpoint, the remote address can be \
             a client or a peer. The error `EOF` usually comes from a port probe. For a \
             certificate error, check the expiry date, names and CA of both sides’ certificates.",
        zh: "TLS 握手失败。除非该行注明了端点，否则远端地址可能是客户端，也可能是其他成员。\
             `EOF` 错误通常来自端口探测。如果是证书错误，请检查双方证书的有效期、名称和 CA。",
    };
    const PEER_CONNECTION = {
        en: "A member could not exchange messages with a peer. The peer’s own log shows whether it \
             was down, overloaded or cut off.",
        zh: "某个成员无法与另一个成员交换消息。对方自己的日志可以说明它是已停止、过载还是网络不通。",
    };
    const OVERLOADED = {
        en: "A member could not keep up with its work. Check its disk latency and CPU.",
        zh: "某个成员处理不过来。请检查它的磁盘延迟和 CPU。",
    };
    const PORT_IN_USE = {
        en: "etcd could not listen on its port because another process, often another etcd, uses \
             it. Find that process with `ss -ltnp`.",
        zh: "端口已被其他进程（通常是另一个 etcd）占用，etcd 无法监听。请用 `ss -ltnp` 查找该进程。",
    };
    const CLIENT = {
        en: "A client’s request to etcd failed. A client’s log does not show the state of the \
             cluster.",
        zh: "客户端对 etcd 的请求失败。客户端的日志无法说明集群的状态。",
    };
    const SIGNAL = {
        en: "The process received a signal to stop. The log of systemd, the kubelet or the \
             container runtime shows why, for example a failed liveness probe.",
        zh: "进程收到了停止信号。systemd、kubelet 或容器运行时的日志会说明原因，例如存活探针失败。",
    };
    const STEPPED_DOWN = {
        en: "A leader stepped down because it had not heard from a quorum for an election timeout. \
             The other members were down, stalled or unreachable.",
        zh: "领导者在一个选举超时内没有收到多数派的消息，因此退位。其他成员当时已停止、卡顿或不可达。",
    };
    const DAMAGED_FILE = {
        en: "A WAL or snapshot file is corrupt or missing. Back up the whole data directory before \
             you change any file in it.",
        zh: "WAL 或快照文件已损坏或缺失。改动任何文件之前，请先备份整个数据目录。",
    };
    const UNIDENTIFIED_EXIT = {
        en: "A program exited with an error, but nothing shows that it was etcd. Include the lines \
             before it and the stack trace.",
        zh: "有程序因错误退出，但无法确定它是否是 etcd。请附上之前的日志和调用栈。",
    };
    pub(super) const OTHER_SERVER_LINE = {
        en: "This message comes from etcd, but it is cut off or was not recognized as an election \
             or a failure.",
        zh: "这条消息来自 etcd，但它被截断了，或未被识别为选举或故障。",
    };
    pub(super) const NO_TIMESTAMPS = {
        en: "These lines have no timestamps, so they do not show when or why there was no leader.",
        zh: "这些行没有时间戳，因此无法说明何时、为何没有领导者。",
    };
    const STARTUP = { en: "A member started.", zh: "有成员启动。" };
    const MAINTENANCE = {
        en: "etcd compacted its history or saved a snapshot. This is routine.",
        zh: "etcd 压缩了历史版本或保存了快照。这是例行操作。",
    };
}
