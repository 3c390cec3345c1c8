//! The templates for findings about processes that start, stop or crash.

finding_table! {
    KILLED {
        headline: {
            en: "{subject} was killed or crashed.[ It starts again and again, and ended {ends} times.]",
            zh: "{subject} 被强行终止或崩溃了。[它反复启动，已终止 {ends} 次。]",
        },
        why: {
            en: "Its process ended without a word[, at some time in the {gap} before it started again].[ The others noticed after an election timeout and elected **{next}**.]",
            zh: "它的进程突然结束，没有留下说明[，就在它再次启动之前的 {gap}内]。[其他节点过了一个选举超时才察觉，选出了 **{next}**。]",
        },
        alternatives: {
            en: "`kill -9`, a lack of memory, or a machine that went down: the kernel's log tells them apart. A crash of etcd itself leaves a reason in its last lines.",
            zh: "`kill -9`、内存不足或机器宕机：由内核日志区分。etcd 自身崩溃会在最后几行留下原因。",
        },
        advice: {
            en: "Look at the kernel's log and at the exit code (137: killed). Check memory limits, liveness probes, and the container runtime's cgroup driver.",
            zh: "查看内核日志和退出码（137 表示被强行终止）。检查内存限制、存活探针和容器运行时的 cgroup 驱动。",
        },
    }
    OUT_OF_MEMORY {
        headline: {
            en: "The kernel killed **{member}**: out of memory.",
            zh: "内存不足，内核终止了 **{member}**。",
        },
        why: {
            en: "The others noticed after an election timeout[ and elected **{next}**].",
            zh: "其他节点过了一个选举超时才察觉[，选出了 **{next}**]。",
        },
        alternatives: {
            en: "Nothing else: the kernel's log names it.",
            zh: "没有别的可能：内核日志指出了它。",
        },
        advice: {
            en: "Give it more memory, and look for large reads.",
            zh: "给它更多内存，并检查是否有大量读取。",
        },
    }
    FAILED {
        headline: {
            en: "{subject} ended by itself[: “{words}”].[ It starts again and again, and ended {ends} times.]",
            zh: "{subject} 自行退出[：“{words}”]。[它反复启动，已退出 {ends} 次。]",
        },
        why: {
            en: "That is the reason that it wrote itself.[ The others elected **{next}**.]",
            zh: "这是它自己写下的原因。[其他成员选出了 **{next}**。]",
        },
        alternatives: {
            en: "Nothing else: these are its last words.",
            zh: "没有别的可能：这是它最后写下的内容。",
        },
        advice: {
            en: "Search etcd's issues for this message, and run the latest patch release[ (this was etcd {version})]. Keep its data directory and back up all of it: these logs do not show a healthy majority without this member, so it might hold the only copy of your data. If the cluster has other members, get them running and analyze the current logs of all members.",
            zh: "在 etcd 的 issue 中搜索这条消息，并升级到最新的补丁版本[（当时是 etcd {version}）]。保留它的数据目录，并完整备份：这些日志没有表明其余成员构成健康的多数派，它保存的可能是唯一的一份数据。如果集群还有其他成员，先让它们恢复运行，再分析所有成员的最新日志。",
        },
    }
    STOPPED {
        headline: {
            en: "Somebody stopped **{member}**.",
            zh: "有人停止了 **{member}**。",
        },
        why: {
            en: "It was asked to end, and nobody could take over at once.[ **{next}** was elected later.]",
            zh: "它收到了结束信号，没有节点能立即接任。[之后 **{next}** 当选。]",
        },
        alternatives: {
            en: "A crash: but then its connections would have broken, not been closed.",
            zh: "崩溃：但那样连接会突然断开，而不是正常关闭。",
        },
        advice: {
            en: "Stop members one at a time, and wait until the others are well. If nobody did it by hand, look at probes and at the service manager.",
            zh: "一次只停一个成员，并等其他成员恢复正常。如果不是人为操作，检查探针和服务管理器。",
        },
    }
    NO_LEADER_YET {
        headline: {
            en: "The members had just started.",
            zh: "成员刚刚启动。",
        },
        why: {
            en: "[Only after {waited} enough of them ran. ]They wait for an election timeout before one of them stands.[ Then **{next}** was elected.]",
            zh: "[过了 {waited} 才有足够的成员运行。]它们先等待一个选举超时，之后才有成员参选。[随后 **{next}** 当选。]",
        },
        alternatives: {
            en: "Members that cannot reach each other, if it takes much longer.",
            zh: "如果时间长得多，就是成员之间无法连通。",
        },
        advice: {
            en: "Nothing has to be done.",
            zh: "不需要处理。",
        },
    }
    EVERYBODY_STOPPED {
        headline: {
            en: "All members stopped.",
            zh: "所有成员都已停止。",
        },
        why: {
            en: "They ended one right after the other. Elections in their last lines mean nothing.",
            zh: "它们接连结束。最后几行里的选举没有意义。",
        },
        alternatives: {
            en: "A lost majority: but then the rest would have gone on.",
            zh: "失去多数派：但那样其余成员会继续运行。",
        },
        advice: {
            en: "If nobody meant to, look at what all of them share: power, a host, an update.",
            zh: "如果不是有意为之，检查它们共用的部分：电源、主机、升级。",
        },
    }
    ALL_CRASHED {
        headline: {
            en: "All members ended without being asked.",
            zh: "所有成员都意外终止。",
        },
        why: {
            en: "None of them wrote a last word[; it happened at some time in the {gap} before they started again].[ After they had started again, they elected **{next}**.]",
            zh: "它们都没有留下说明[；事情发生在它们再次启动之前的 {gap}内]。[重新启动之后，它们选出了 **{next}**。]",
        },
        alternatives: {
            en: "An orderly stop: then each of them would have written that it got a signal.",
            zh: "正常停止：那样每个成员都会写下收到了信号。",
        },
        advice: {
            en: "Look at what they share: power, a host, its memory, its storage. Put each member on a machine of its own.",
            zh: "检查它们共用的部分：电源、主机、内存、存储。让每个成员运行在各自的机器上。",
        },
    }
}
