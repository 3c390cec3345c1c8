//! The templates for findings about processes that start, stop or crash.

finding_table! {
    KILLED {
        headline: {
            en: "{subject} was [{likely}probably ]killed or crashed.[ It exited this way {ends} times.]",
            zh: "{subject}[{likely}很可能]被强制终止或崩溃了。[它已这样退出 {ends} 次。]",
        },
        why: {
            en: "[{has-log}Its log shows neither a shutdown signal nor a fatal error.][{no-log}Its peers' connections to it were reset or refused.][ It exited at some point in the {gap} before it restarted.][ The other members elected **{next}**.]",
            zh: "[{has-log}它的日志中既没有停止信号，也没有致命错误。][{no-log}其他成员与它的连接被重置或拒绝。][退出发生在它重启之前的 {gap}内。][其他成员选出了 **{next}**。]",
        },
        alternatives: {
            en: "`kill -9`, the OOM killer and a host failure look the same in etcd's log. A panic can also be missing from the log if stderr is not captured.",
            zh: "`kill -9`、OOM killer 和主机故障在 etcd 日志中表现相同。如果没有收集 stderr，panic 也不会出现在日志中。",
        },
        advice: {
            en: "Check the kernel log and the exit code (137 means SIGKILL), then the memory limit and the liveness probe. If the member is still down, restart it with its existing data directory.",
            zh: "查看内核日志和退出码（137 表示 SIGKILL），再检查内存限制和存活探针。如果该成员仍未运行，用原有的数据目录重启它。",
        },
    }
    OUT_OF_MEMORY {
        headline: {
            en: "{subject} ran out of memory.",
            zh: "{subject}因内存不足而终止。",
        },
        why: {
            en: "The log reports that the process was terminated for lack of memory.[ The other members elected **{next}**.]",
            zh: "日志显示该进程因内存不足被终止。[其他成员选出了 **{next}**。]",
        },
        alternatives: {
            en: "Another process on the host might have used up the memory.",
            zh: "内存也可能是被主机上的其他进程耗尽的。",
        },
        advice: {
            en: "Raise its memory limit and restart it with its existing data directory. Then look for large range requests.",
            zh: "调高它的内存限制，用原有的数据目录重启，再检查是否有大范围查询。",
        },
    }
    FAILED {
        headline: {
            en: "{subject} exited with a fatal error[: “{words}”].[ It exited this way {ends} times.]",
            zh: "{subject}因致命错误退出[：“{words}”]。[它已这样退出 {ends} 次。]",
        },
        why: {
            en: "etcd logged the error just before it exited.[ The other members elected **{next}**.]",
            zh: "etcd 在退出之前记录了这个错误。[其他成员选出了 **{next}**。]",
        },
        alternatives: {
            en: "",
            zh: "",
        },
        advice: {
            en: "Keep its data directory, and back up all of it before you change any file in it. If the error names a permission, a port or a flag, fix that and restart the member. Otherwise search etcd's issues for the message[ (this was etcd {version})].",
            zh: "保留它的数据目录，改动其中任何文件之前先完整备份。如果错误指出了权限、端口或参数的问题，修正后重启该成员；否则在 etcd 的 issue 中搜索这条消息[（当时是 etcd {version}）]。",
        },
    }
    STOPPED {
        headline: {
            en: "{subject} was [{no-log}probably ]shut down.",
            zh: "{subject}[{no-log}很可能]被停止了。",
        },
        why: {
            en: "[{has-log}It received a shutdown signal][{no-log}Its peers saw it close its connections], and no leadership transfer completed.[ **{next}** was elected later.]",
            zh: "[{has-log}它收到了停止信号][{no-log}其他成员发现它关闭了连接]，且没有完成领导权转移。[之后 **{next}** 当选。]",
        },
        alternatives: {
            en: "[{no-log}A killed process can also close its connections cleanly.]",
            zh: "[{no-log}被强制终止的进程也可能正常关闭连接。]",
        },
        advice: {
            en: "If the shutdown was not planned, check the liveness probe and the service manager. For maintenance, stop one member at a time, and move leadership away first with `ETCDCTL_API=3 etcdctl --endpoints LEADER_URL move-leader MEMBER_ID`.",
            zh: "如果不是计划内的停止，检查存活探针和服务管理器。维护时一次只停一个成员，并先用 `ETCDCTL_API=3 etcdctl --endpoints LEADER_URL move-leader MEMBER_ID` 转移领导权。",
        },
    }
    NO_LEADER_YET {
        headline: {
            en: "The cluster was starting up.",
            zh: "集群正在启动。",
        },
        why: {
            en: "[It took {waited} until a quorum of members was running. ]Members wait for up to two election timeouts before they start the first election.[ **{next}** was elected.]",
            zh: "[过了 {waited}才有多数成员在运行。]成员最多等待两个选举超时，才会发起第一次选举。[随后 **{next}** 当选。]",
        },
        alternatives: {
            en: "If startup takes much longer, the members might be unable to reach each other.",
            zh: "如果启动耗时长得多，可能是成员之间无法连通。",
        },
        advice: {
            en: "No action is needed.",
            zh: "无需处理。",
        },
    }
    EVERYBODY_STOPPED {
        headline: {
            en: "The cluster was shut down.",
            zh: "集群已停止。",
        },
        why: {
            en: "{members|Its only member received a shutdown signal.|The members exited within seconds of each other. Elections during a shutdown are normal.}",
            zh: "{members|唯一的成员收到了停止信号。|各成员在几秒内相继退出。停止过程中出现选举是正常的。}",
        },
        alternatives: {
            en: "",
            zh: "",
        },
        advice: {
            en: "If the shutdown was not planned, check what sent the signals, such as a host reboot or a rollout.",
            zh: "如果不是计划内的停止，检查信号的来源，例如主机重启或滚动发布。",
        },
    }
    ALL_CRASHED {
        headline: {
            en: "{members|The only member|All members} went down unexpectedly.",
            zh: "{members|唯一的成员|所有成员都}意外停止。",
        },
        why: {
            en: "{members|It|They exited at about the same time, and at least half of them} logged no shutdown signal.[ This happened at some point in the {gap} before the restart.][ After the restart, **{next}** was elected.]",
            zh: "{members|它|它们几乎同时退出，且至少一半成员}的日志中没有停止信号。[这发生在重启之前的 {gap}内。][重启之后，**{next}** 当选。]",
        },
        alternatives: {
            en: "The lines about a clean shutdown might be missing from these files.",
            zh: "也可能是这些文件缺少了正常停止的记录。",
        },
        advice: {
            en: "Restart any member that is still down with its existing data directory. {members|Check the kernel log of its host for a reboot or the OOM killer.|Check what the members share, such as power, a host or storage, and run them in separate failure domains.}",
            zh: "用原有的数据目录重启仍未运行的成员。{members|查看主机的内核日志，确认是否发生过重启或 OOM。|检查成员共用的电源、主机或存储，并把它们部署到不同的故障域。}",
        },
    }
}
