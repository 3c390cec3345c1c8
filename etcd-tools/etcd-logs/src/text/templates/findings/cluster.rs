//! The templates for findings about quorum, membership and recovery.

finding_table! {
    QUORUM_LOST {
        headline: {
            en: "Quorum was [{likely}probably ]lost[: {have} of {all} members {have|was|were} running, and {needed} are needed][: at most {most} of {all} members {most|was|were} running, and {needed} are needed][: {peers} could not be reached].",
            zh: "集群[{likely}很可能]失去了多数派（quorum）[：{all} 个成员中只有 {have} 个在运行，需要 {needed} 个][：{all} 个成员中最多只有 {most} 个在运行，需要 {needed} 个][：无法连接 {peers}]。",
        },
        why: {
            en: "Without a quorum, the cluster can neither elect a leader nor commit writes.[ Without **{member}**, too few voters were available.]",
            zh: "没有多数派，集群既不能选出领导者，也不能提交写入。[缺少 **{member}** 之后，可用的投票成员不足。]",
        },
        alternatives: {
            en: "[{likely}The unreachable members might still be running, and might have a leader, on the other side of a network partition.]",
            zh: "[{likely}无法连接的成员也可能仍在网络分区的另一侧运行，并且有领导者。]",
        },
        advice: {
            en: "Check on their own hosts whether the other members are running, and start them with their existing data directories. If one was just added, start it with the settings that `member add` printed. These logs do not show that they are gone, and rebuilding the cluster while they run would split it in two. If they are gone for good, stop the remaining members, back up their data directories, and run `raftglass wal BACKUP_DIRS` on the copies. It names the member to recover from and the writes at risk. Recovering from an older snapshot instead loses every write since that snapshot.",
            zh: "到其他成员的主机上确认它们是否在运行，并用原有的数据目录启动它们。如果某个成员刚被添加，用 `member add` 输出的配置启动它。这些日志不能说明它们已经丢失；在它们仍运行时重建集群会造成脑裂。如果确实无法找回，先停止其余成员，备份它们的数据目录，再对副本运行 `raftglass wal BACKUP_DIRS`。它会指出应从哪个成员恢复，以及哪些写入有风险。如果改用较早的快照，该快照之后的所有写入都会丢失。",
        },
    }
    WRONG_CLUSTER {
        headline: {
            en: "{subject} does not match the cluster that it tried to join.[ Its cluster ID is {theirs}, not {ours}.][ The cluster IDs are {local-cluster} and {remote-cluster}, but these logs do not show which one is wrong.][ It logged “{words}”.]",
            zh: "{subject}与它要加入的集群不匹配。[它的集群 ID 是 {theirs}，而不是 {ours}。][双方的集群 ID 分别是 {local-cluster} 和 {remote-cluster}，但这些日志无法说明哪一个是错的。][它的日志写道：“{words}”。]",
        },
        why: {
            en: "It started with another cluster's data or settings, or it started without data although the cluster already knows it.",
            zh: "它启动时使用了另一个集群的数据或配置，或者集群中已有这个成员，而它启动时却没有数据。",
        },
        alternatives: {
            en: "Its data volume might not be mounted, or the other members might be the ones that were recreated.",
            zh: "也可能是它的数据卷没有挂载，或者被重建的其实是其他成员。",
        },
        advice: {
            en: "Keep its data directory and back up all of it. These logs do not show a healthy quorum without this member, so it might hold the only copy of your data. Check `--data-dir`, and compare `--initial-cluster` with `etcdctl member list`. If both are right, analyze the current logs of all members.",
            zh: "保留它的数据目录并完整备份。这些日志没有表明其余成员构成健康的多数派（quorum），它保存的可能是唯一的一份数据。检查 `--data-dir`，并把 `--initial-cluster` 与 `etcdctl member list` 比对。如果两者都正确，再分析所有成员的最新日志。",
        },
    }
    REMOVED {
        headline: {
            en: "{subject} was removed from the cluster.",
            zh: "{subject}已被移出集群。",
        },
        why: {
            en: "A removed member exits, and cannot rejoin with its old data directory.[ It was the leader, so the other members elected **{next}**.]",
            zh: "被移除的成员会退出，且不能用原有的数据目录重新加入。[它当时是领导者，因此其他成员选出了 **{next}**。]",
        },
        alternatives: {
            en: "",
            zh: "",
        },
        advice: {
            en: "If the removal was planned, leave the member stopped. Otherwise keep its data directory and back up all of it, because these logs do not show a healthy quorum without this member. Analyze the current logs of the remaining members before you add it again.",
            zh: "如果是计划内的移除，让该成员保持停止即可。否则保留它的数据目录并完整备份，因为这些日志没有表明其余成员构成健康的多数派（quorum）。重新添加它之前，先分析其余成员的最新日志。",
        },
    }
    HANDED_OVER {
        headline: {
            en: "{subject} transferred leadership[ to **{next}**].",
            zh: "{subject}转移了领导权[，由 **{next}** 接任]。",
        },
        why: {
            en: "A leader does this when it shuts down cleanly or receives `etcdctl move-leader`.",
            zh: "领导者在正常停止或收到 `etcdctl move-leader` 时会这样做。",
        },
        alternatives: {
            en: "",
            zh: "",
        },
        advice: {
            en: "No action is needed.",
            zh: "无需处理。",
        },
    }
    UNKNOWN {
        headline: {
            en: "These logs do not show why the cluster had no leader.",
            zh: "这些日志无法说明集群为什么没有领导者。",
        },
        why: {
            en: "[The previous leader was **{member}**.]",
            zh: "[上一任领导者是 **{member}**。]",
        },
        alternatives: {
            en: "Brief packet loss or a short stall can cause an election without leaving a log line. So can an election timeout of less than ten times the round-trip time between members.",
            zh: "短暂的丢包或卡顿可能引发选举而不留下日志。选举超时小于成员间往返时间的十倍时也会如此。",
        },
        advice: {
            en: "Add the logs of all members, including rotated files. If a container restarted, use `kubectl logs -n NAMESPACE POD --previous`.",
            zh: "补充所有成员的日志，包括已轮转的文件。容器重启过时用 `kubectl logs -n NAMESPACE POD --previous`。",
        },
    }
}
