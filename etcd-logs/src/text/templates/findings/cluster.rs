//! The templates for findings about quorum, membership and recovery.

finding_table! {
    QUORUM_LOST {
        headline: {
            en: "[{have} of {all} members ran; {needed} are needed.][At most {most} of {all} members ran; {needed} are needed.][Too few members run: {peers} cannot be reached.]",
            zh: "[{all} 个成员中只有 {have} 个在运行，需要 {needed} 个。][{all} 个成员中最多只有 {most} 个在运行，需要 {needed} 个。][运行的成员太少：无法连接 {peers}。]",
        },
        why: {
            en: "Without a majority nobody can be elected, however often the rest try.[ There was none any more without **{member}**.]",
            zh: "没有多数派就无法选出领导者，无论其余成员尝试多少次。[缺了 **{member}**，就不再有多数派。]",
        },
        alternatives: {
            en: "A broken network: but then enough processes would run, and not hear each other.",
            zh: "网络中断：但那样运行的进程足够多，只是彼此收不到消息。",
        },
        advice: {
            en: "Bring the members back with their existing data directories. If they are gone for good, first back up every data directory that is left, and keep the originals unchanged. Then restore a snapshot into a new directory, or start one member with `--force-new-cluster` on a copy of its data directory. Either way, recent writes might be missing; `raftglass wal` shows which member to recover from. Add further members one at a time, as learners.",
            zh: "让成员使用原有的数据目录恢复运行。如果它们无法恢复，先备份现存的每个数据目录，并保持原目录不变。然后把快照恢复到新目录，或在某个成员数据目录的副本上用 `--force-new-cluster` 启动它。两种方式都可能缺少最近的写入；`raftglass wal` 会指出应从哪个成员恢复。之后一次只添加一个成员，先作为学习者。",
        },
    }
    WRONG_CLUSTER {
        headline: {
            en: "{subject} does not fit into this cluster.[ It belongs to cluster {theirs}, not to {ours}.][ It said: “{words}”.]",
            zh: "{subject} 与这个集群不符。[它属于集群 {theirs}，而不是 {ours}。][它写道：“{words}”。]",
        },
        why: {
            en: "It was started with the settings or the data of another cluster, or as a new member that the others already know. So it follows nobody.",
            zh: "它启动时用了另一个集群的设置或数据，或者作为新成员启动，而其他成员早已认识它。因此它没有领导者可跟随。",
        },
        alternatives: {
            en: "A broken network or a firewall: but here the connections work, and what they carry is refused.",
            zh: "网络中断或防火墙：但这里连接是通的，被拒绝的是内容。",
        },
        advice: {
            en: "Keep its data directory and back up all of it: these logs do not show a healthy majority without this member, so it might hold the only copy of your data. Check that `--data-dir`, `--initial-cluster` and `--initial-cluster-token` belong to this cluster. Then get the other members running and analyze the current logs of all members.",
            zh: "保留它的数据目录，并完整备份：这些日志没有表明其余成员构成健康的多数派，它保存的可能是唯一的一份数据。检查 `--data-dir`、`--initial-cluster` 和 `--initial-cluster-token` 是否属于这个集群。然后让其他成员恢复运行，再分析所有成员的最新日志。",
        },
    }
    REMOVED {
        headline: {
            en: "{subject} was removed from the cluster.",
            zh: "{subject} 已被移出集群。",
        },
        why: {
            en: "A member that is removed ends by itself.[ It led, so the others elected **{next}**.]",
            zh: "被移除的成员会自行退出。[它曾是领导者，其他节点随后选出了 **{next}**。]",
        },
        alternatives: {
            en: "A member of another cluster: but the cluster ids are equal.",
            zh: "别的集群的成员：但集群 ID 相同。",
        },
        advice: {
            en: "Keep its data directory and back up all of it: these logs do not show a healthy majority without this member, so it might hold the only copy of your data. Before you add the member again, get the remaining members running and analyze their current logs. In future, transfer leadership before you remove a leader.",
            zh: "保留它的数据目录，并完整备份：这些日志没有表明其余成员构成健康的多数派，它保存的可能是唯一的一份数据。重新添加该成员之前，先让其余成员恢复运行，并分析它们的最新日志。以后移除领导者之前，先转移领导权。",
        },
    }
    HANDED_OVER {
        headline: {
            en: "{subject} handed over[ to **{next}**].",
            zh: "{subject} 移交了领导权[给 **{next}**]。",
        },
        why: {
            en: "That is how a change should be: nobody led for a moment only.",
            zh: "更换领导者本该如此：只有片刻没有领导者。",
        },
        alternatives: {
            en: "Part of an orderly stop, if it was asked to end just before. Otherwise a person or a tool asked for it.",
            zh: "如果它之前收到过结束信号，这就是正常停止的一部分；否则是人或工具要求的。",
        },
        advice: {
            en: "Nothing has to be done.",
            zh: "不需要处理。",
        },
    }
    UNKNOWN {
        headline: {
            en: "Nobody led, and these files do not tell why.",
            zh: "没有领导者，这些文件没有说明原因。",
        },
        why: {
            en: "[The last leader was **{member}**.]",
            zh: "[上一个领导者是 **{member}**。]",
        },
        alternatives: {
            en: "Any other fault at the same time. If there was none, compare the round trip between members with the election timeout.",
            zh: "同一时间的任何其他故障。如果没有，把成员之间的往返时间与选举超时作比较。",
        },
        advice: {
            en: "Add the logs of all members, with the older and rotated ones; for a container that restarted, `kubectl logs --previous`.",
            zh: "补上所有成员的日志，包括较旧的和轮转的；容器重启过时用 `kubectl logs --previous`。",
        },
    }
}
