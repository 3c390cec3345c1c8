//! The templates for findings about communication between members.

finding_table! {
    NETWORK {
        headline: {
            en: "{subject} was running but [{likely}probably ]cut off from the other members.",
            zh: "{subject}仍在运行，但[{likely}很可能]与其他成员的网络不通。",
        },
        why: {
            en: "It kept logging, but its peer connections timed out or it stopped hearing from a quorum.[ The other members elected **{next}**.]",
            zh: "它仍在输出日志，但成员间的连接超时，或者它收不到多数成员的响应。[其他成员选出了 **{next}**。]",
        },
        alternatives: {
            en: "An overloaded link or stalled peers can look like a network partition.",
            zh: "链路过载或其他成员卡顿，也可能表现得像网络分区。",
        },
        advice: {
            en: "Check the interfaces, firewalls and overlay network between the members on the peer port (2380 by default).[{no-pre-vote} Enable `--pre-vote` (etcd 3.4 and later) so that a rejoining member does not depose a healthy leader.]",
            zh: "检查成员之间的网卡、防火墙和 overlay 网络（peer 端口，默认 2380）。[{no-pre-vote}开启 `--pre-vote`（etcd 3.4 起支持），避免重新连通的成员迫使正常的领导者退位。]",
        },
    }
    DISRUPTIVE_MEMBER {
        headline: {
            en: "{subject} [{likely}probably ]rejoined with a higher term and forced **{leader}** to step down.",
            zh: "{subject}[{likely}很可能]带着更高的任期重新连通，迫使 **{leader}** 退位。",
        },
        why: {
            en: "It had lost contact with the leader and incremented its term[ in {count} failed elections]. A leader steps down when it sees a higher term, even if it is healthy.",
            zh: "它与领导者失去联系后[发起了 {count} 次失败的选举，]增加了任期。领导者看到更高的任期就会退位，即使它本身一切正常。",
        },
        alternatives: {
            en: "The member might have lost contact because of its network or because it was stalled.",
            zh: "该成员失去联系的原因可能是网络故障，也可能是自身卡顿。",
        },
        advice: {
            en: "Find out why **{member}** lost contact.[{no-pre-vote} Enable `--pre-vote` (available since etcd 3.4, the default since 3.5) so that an isolated member does not increment its term.]",
            zh: "查明 **{member}** 失去联系的原因。[{no-pre-vote}开启 `--pre-vote`（etcd 3.4 起支持，3.5 起默认开启），被隔离的成员就不会增加任期。]",
        },
    }
    NEVER_REACHABLE {
        headline: {
            en: "[**{asker}** started {count} elections without success. ]Too few members are reachable to elect a leader[ (no response from {peers})].",
            zh: "[**{asker}** 发起了 {count} 次选举，均未成功。]可连通的成员太少，无法选出领导者[（{peers} 没有响应）]。",
        },
        why: {
            en: "These logs show no contact with a quorum since startup.",
            zh: "这些日志显示，启动以来从未连通多数成员。",
        },
        alternatives: {
            en: "The other members might be running behind a firewall, or at different addresses.",
            zh: "其他成员也可能在运行，只是被防火墙阻挡或使用了其他地址。",
        },
        advice: {
            en: "Start the other members, open the peer port (2380 by default) between them, and check the names and URLs in `--initial-cluster`.",
            zh: "启动其他成员，开放它们之间的 peer 端口（默认 2380），并检查 `--initial-cluster` 中的名称和 URL。",
        },
    }
    CERTIFICATES {
        headline: {
            en: "TLS certificates were [{likely}probably ]rejected between members[: “{words}”]. [**{member}** had no leader {took}, while the other members followed **{leader}**.][**{lone}** had no leader {took}. Its log does not show whether the other members had a leader.]",
            zh: "成员之间的 TLS 证书[{likely}很可能]被拒绝[：“{words}”]。[**{member}** 与领导者失去联系{took}，其他成员仍跟随 **{leader}**。][**{lone}** 与领导者失去联系{took}。它的日志无法说明其他成员当时是否有领导者。]",
        },
        why: {
            en: "Certificates are checked only when a connection is opened, so the problem can stay hidden until a member restarts or reconnects.",
            zh: "证书只在建立连接时校验，因此问题可能直到成员重启或重连时才暴露。",
        },
        alternatives: {
            en: "[{likely}The rejected connection might come from a client or a health check. Compare its address with those of the members.]",
            zh: "[{likely}被拒绝的连接也可能来自客户端或健康检查。请把它的地址与各成员的地址比对。]",
        },
        advice: {
            en: "Inspect each peer certificate with `openssl x509 -noout -text -in FILE`. It must be within its validity period, list the member's address in its SANs, and be signed by a CA in `--peer-trusted-ca-file`. Reissue any that is not.",
            zh: "用 `openssl x509 -noout -text -in FILE` 检查每个 peer 证书：证书必须在有效期内，SAN 包含该成员的地址，且由 `--peer-trusted-ca-file` 中的 CA 签发。重新签发不符合要求的证书。",
        },
    }
    LOST_CONTACT {
        headline: {
            en: "{subject} had no leader {took}[, while the other members followed **{leader}**].[{no-witness} Its log does not show whether the other members had a leader.]",
            zh: "{subject}与领导者失去联系{took}[，其他成员仍跟随 **{leader}**]。[{no-witness}它的日志无法说明其他成员当时是否有领导者。]",
        },
        why: {
            en: "A member without a leader cannot serve writes or linearizable reads.[ Its connections to {silent} timed out.]",
            zh: "没有领导者的成员无法处理写入和线性一致读。[它与 {silent} 的连接超时。]",
        },
        alternatives: {
            en: "A network fault, a stall of this member and an outage of the other members look the same in its log.",
            zh: "网络故障、该成员自身卡顿和其他成员停机，在它的日志中表现相同。",
        },
        advice: {
            en: "[Check that the peers of **{lone}** are running, and add their logs for the same period. ]Check this member's network on the peer port (2380 by default), then its disk and CPU.",
            zh: "[确认 **{lone}** 以外的成员是否在运行，并补充它们同一时段的日志。]检查该成员的网络（peer 端口，默认 2380），再检查磁盘和 CPU。",
        },
    }
    UNHEARD {
        headline: {
            en: "The followers stopped hearing from **{member}**.",
            zh: "跟随者收不到 **{member}** 的消息。",
        },
        why: {
            en: "The followers' logs show that they lost the leader, but not why.[ They elected **{next}**.]",
            zh: "跟随者的日志只能说明它们失去了领导者，不能说明原因。[它们选出了 **{next}**。]",
        },
        alternatives: {
            en: "A network fault, a hung disk, a paused process and a host failure look the same to the followers.",
            zh: "在跟随者看来，网络故障、磁盘卡住、进程暂停和主机故障表现相同。",
        },
        advice: {
            en: "Add the log of **{member}** for this period (`kubectl logs -n NAMESPACE POD --previous` if its container restarted). Check that its host was up and reachable on the peer port (2380 by default).",
            zh: "补充 **{member}** 这段时间的日志（容器重启过时用 `kubectl logs -n NAMESPACE POD --previous`）。确认它的主机当时在运行，且 peer 端口（默认 2380）可以连通。",
        },
    }
    MUTE {
        headline: {
            en: "{subject} was running, but its messages did not reach the other members[ for at least {least}].",
            zh: "{subject}仍在运行，但它的消息[至少有 {least}]没有到达其他成员。",
        },
        why: {
            en: "It logged their vote requests as soon as they were sent, so it was not paused. Either a hung disk write held back its messages, or the network dropped them.[ The other members elected **{next}**.]",
            zh: "其他成员的投票请求一发出，它就有记录，所以它没有暂停。要么是磁盘写入卡住导致消息发不出去，要么是网络丢弃了这些消息。[其他成员选出了 **{next}**。]",
        },
        alternatives: {
            en: "",
            zh: "",
        },
        advice: {
            en: "Check `dmesg` for I/O errors, and whether a backup or a volume snapshot was running. Then check for outbound packet loss.",
            zh: "用 `dmesg` 检查 I/O 错误，并确认当时是否在做备份或卷快照，再检查出方向是否丢包。",
        },
    }
    FAR_BEHIND {
        headline: {
            en: "{subject} needed a snapshot[ of {size}] to catch up.",
            zh: "{subject}需要通过快照[（{size}）]追上进度。",
        },
        why: {
            en: "The leader had already discarded the log entries that the member needed.",
            zh: "领导者已经丢弃了该成员需要的日志条目。",
        },
        alternatives: {
            en: "This is normal for a member that has just been added or was down for a while.",
            zh: "对于刚加入或停机过一段时间的成员，这是正常现象。",
        },
        advice: {
            en: "A single snapshot needs no action. If it keeps happening, check this member's disk, its network to the leader, and the size of the database.",
            zh: "偶尔一次无需处理。如果反复出现，检查该成员的磁盘、它与领导者之间的网络，以及数据库的大小。",
        },
    }
    CLOCKS_DIFFER {
        headline: {
            en: "The clock of [**{member}** differs from its peers'][**{peer}** differs] by {took}.",
            zh: "[**{member}** 的时钟与其他成员][**{peer}** 的时钟]相差 {took}。",
        },
        why: {
            en: "Raft does not depend on synchronized clocks, but a difference makes logs harder to compare.",
            zh: "Raft 不依赖时钟同步，但时钟偏差会让日志难以比对。",
        },
        alternatives: {
            en: "A stalled process or a slow network can make etcd report a difference that does not exist.",
            zh: "进程卡顿或网络缓慢时，etcd 也可能报告并不存在的时钟偏差。",
        },
        advice: {
            en: "Synchronize the clocks with NTP, because certificate checks depend on them.",
            zh: "用 NTP 同步时钟，因为证书校验依赖它。",
        },
    }
}
