//! The templates for findings about communication between members.

finding_table! {
    NETWORK {
        headline: {
            en: "{subject} was running, but cut off from the others.",
            zh: "{subject} 仍在运行，但与其他成员断开了。",
        },
        why: {
            en: "The network between them was gone or too slow.[ The others elected **{next}**.]",
            zh: "它们之间的网络中断或过慢。[其他节点选出了 **{next}**。]",
        },
        alternatives: {
            en: "A process that died: but then its connections would have broken at once. Here they fell silent, and were given up after five seconds.",
            zh: "进程终止：但那样连接会立即断开。这里连接只是没有了数据，五秒后才被放弃。",
        },
        advice: {
            en: "Check network cards, switches, firewalls and overlays between the members, for port 2380.[{no-pre-vote} Turn on `--pre-vote`, so that a member that comes back cannot end a healthy leader.]",
            zh: "检查成员之间的网卡、交换机、防火墙和 overlay 网络（端口 2380）。[{no-pre-vote}开启 `--pre-vote`，恢复连接的成员就不会让正常的领导者退位。]",
        },
    }
    DISRUPTIVE_MEMBER {
        headline: {
            en: "{subject} came back with a later term, and **{leader}** had to give way.",
            zh: "{subject} 带着更高的任期回来，**{leader}** 只能退位。",
        },
        why: {
            en: "**{leader}** was healthy. **{member}** had heard nobody and stood for election[ {count} times]. A term is the number of an election, and a leader obeys a higher one.",
            zh: "**{leader}** 没有故障。**{member}** 收不到任何消息，参选了[ {count} 次]。任期就是选举的编号，领导者必须服从更高的任期。",
        },
        alternatives: {
            en: "The deeper cause is why it had heard nobody: its network, or it stood still.",
            zh: "更深的原因是它为什么收不到消息：网络问题，或者它停住过。",
        },
        advice: {
            en: "[{no-pre-vote}Turn on `--pre-vote` (the default since etcd 3.5): a member then asks whether it could win before it begins a new term. ]Find out why **{member}** was alone.",
            zh: "[{no-pre-vote}开启 `--pre-vote`（etcd 3.5 起默认开启）：成员会先询问自己能否当选，再进入新的任期。]查明 **{member}** 为什么与其他节点断开。",
        },
    }
    NEVER_REACHABLE {
        headline: {
            en: "[**{asker}** has asked for votes {count} times. ]Nobody answers[: {peers}].",
            zh: "[**{asker}** 已请求投票 {count} 次。]没有节点应答[：{peers}]。",
        },
        why: {
            en: "Too few members could be reached since the start.",
            zh: "启动以来能连上的成员太少。",
        },
        alternatives: {
            en: "A majority that was lost later: but then the log would hold more than the list of members.",
            zh: "后来才失去多数派：但那样日志里就不会只有成员列表。",
        },
        advice: {
            en: "Start the other members, open port 2380 between them, and check the names and addresses in `--initial-cluster`.",
            zh: "启动其他成员，开放它们之间的端口 2380，并检查 `--initial-cluster` 中的名称和地址。",
        },
    }
    CERTIFICATES {
        headline: {
            en: "Members refuse each other's certificates[: “{words}”]. [**{member}** had no leader {took}, while **{leader}** led the others.][**{lone}** lost contact {took}; its file cannot tell whether the others had a leader.]",
            zh: "成员之间的证书被拒绝[：“{words}”]。[**{member}** 与领导者断开{took}，而其他成员一直由 **{leader}** 领导。][**{lone}** 失去联系{took}；它的日志无法说明其他成员当时是否有领导者。]",
        },
        why: {
            en: "Connections that stand go on. New ones fail, so it shows at the next restart.",
            zh: "已有的连接继续工作，新的连接会失败，因此下次重启时才会显现。",
        },
        alternatives: {
            en: "Certificates of clients: but these do not touch the members.",
            zh: "客户端的证书：但它们不影响成员之间的通信。",
        },
        advice: {
            en: "Check how long the peer certificates are valid, their names and addresses, and that all come from the same authority.",
            zh: "检查成员证书的有效期、名称和地址，以及是否由同一机构签发。",
        },
    }
    LOST_CONTACT {
        headline: {
            en: "[**{member}** had no leader {took}, while **{leader}** led the others.][**{lone}** lost contact {took}; its file cannot tell whether the others had a leader.]",
            zh: "[**{member}** 与领导者断开{took}，而其他成员一直由 **{leader}** 领导。][**{lone}** 失去联系{took}；它的日志无法说明其他成员当时是否有领导者。]",
        },
        why: {
            en: "Requests to it failed meanwhile, also those of a Kubernetes API server beside it.[ Its connections to {silent} carried nothing any more.]",
            zh: "期间发给它的请求失败了，包括同一台机器上 Kubernetes API 服务器的请求。[它与 {silent} 的连接不再有数据。]",
        },
        alternatives: {
            en: "Its own network, a pause of its machine, or others that were down: they look alike from here.",
            zh: "它自己的网络、机器暂停，或其他成员停止运行：从这里看都一样。",
        },
        advice: {
            en: "Check its network first (port 2380), then its disk and its CPU.[ To know more than **{lone}** could see, add the logs of the others for the same minutes.]",
            zh: "先检查它的网络（端口 2380），再检查磁盘和 CPU。[要知道 **{lone}** 看不到的情况，请补上其他成员同一时间的日志。]",
        },
    }
    UNHEARD {
        headline: {
            en: "The others no longer heard **{member}**.",
            zh: "其他成员收不到 **{member}** 的消息。",
        },
        why: {
            en: "Its network, its disk, its process or its machine stopped: only its own log tells which.[ The others elected **{next}**.]",
            zh: "可能是它的网络、磁盘、进程或机器停住了：只有它自己的日志能说明。[其他成员选出了 **{next}**。]",
        },
        alternatives: {
            en: "A fault of the others: then their logs show one.",
            zh: "其他成员的故障：那样它们的日志会有说明。",
        },
        advice: {
            en: "Get the log of **{member}** for these minutes; for a container that restarted, `kubectl logs --previous`. Was its machine up, and could the others reach it at port 2380?",
            zh: "取得 **{member}** 这几分钟的日志；容器重启过时用 `kubectl logs --previous`。当时它的机器是否在运行，其他成员能否连接它的端口 2380？",
        },
    }
    MUTE {
        headline: {
            en: "{subject} was running, but the others heard nothing from it[ for at least {least}].",
            zh: "{subject} 仍在运行，但其他成员收不到它的消息[，至少 {least}]。",
        },
        why: {
            en: "It answered at once when they asked for votes, so it did not stand still. Either its disk hung, which keeps back what it sends, or its network lost it.[ The others elected **{next}**.]",
            zh: "其他成员请求投票时它立即有反应，所以它没有停住。要么它的磁盘卡住，消息发不出去；要么网络丢失了它的消息。[其他成员选出了 **{next}**。]",
        },
        alternatives: {
            en: "A paused machine: but then it would have answered late.",
            zh: "机器暂停：但那样它的反应会迟到。",
        },
        advice: {
            en: "Was a snapshot or a backup freezing its disk? Look for I/O errors in `dmesg`, and for dropped packets on its network card.",
            zh: "当时是否有快照或备份冻结了它的磁盘？在 `dmesg` 中查找 I/O 错误，并检查网卡是否丢包。",
        },
    }
    FAR_BEHIND {
        headline: {
            en: "{subject} was too far behind, and got a snapshot[ of {size}].",
            zh: "{subject} 落后太多，收到了一份快照[（{size}）]。",
        },
        why: {
            en: "What it needed was no longer in the leader's log. It has no part in decisions until it is back.",
            zh: "它需要的条目已不在领导者的日志里。赶上之前，它不参与决定。",
        },
        alternatives: {
            en: "A slow disk of its own: then its log says so, too.",
            zh: "它自己的磁盘缓慢：那样它的日志也会说明。",
        },
        advice: {
            en: "A single snapshot is harmless. If it keeps happening, check the network between this member and the leader, and the size of the database.",
            zh: "偶尔一次没有关系。如果反复出现，检查该成员与领导者之间的网络，以及数据库的大小。",
        },
    }
    CLOCKS_DIFFER {
        headline: {
            en: "[The clock of **{member}** differs by {took}.]",
            zh: "[**{member}** 的时钟相差 {took}。]",
        },
        why: {
            en: "Raft does not use it. Times here are aligned by the votes.",
            zh: "Raft 不使用时钟。这里的时间已按投票对齐。",
        },
        alternatives: {
            en: "A process that stood still: it reports a difference that was never there.",
            zh: "停住过的进程：它会报告并不存在的时钟差。",
        },
        advice: {
            en: "Set it right with NTP all the same: certificates and leases depend on it.",
            zh: "仍应使用 NTP 校准：证书和租约依赖它。",
        },
    }
}
