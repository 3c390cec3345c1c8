//! The templates for findings about disks, databases and stalls.

finding_table! {
    SLOW_DISK {
        headline: {
            en: "{subject} was [{likely}probably ]blocked on its disk[ for {took}][ for at least {least}].",
            zh: "{subject}[{likely}很可能]被磁盘 I/O 阻塞[了 {took}][了至少 {least}]。",
        },
        why: {
            en: "A leader sends no heartbeats while it waits for a WAL write, so the followers' election timers expired.[ They elected **{next}**.]",
            zh: "领导者等待 WAL 写入时不会发送心跳，因此跟随者的选举定时器到期。[它们选出了 **{next}**。]",
        },
        alternatives: {
            en: "A paused VM also makes a write look slow, but it stops every process on the host. Very large values can block even a healthy disk.",
            zh: "虚拟机暂停也会让写入显得很慢，但主机上的所有进程都会同时停顿。很大的值也可能阻塞正常的磁盘。",
        },
        advice: {
            en: "Check `dmesg` for I/O errors, and whether a backup or a volume snapshot was running. Give etcd a dedicated local SSD, and check with `fio` that 99% of fdatasync calls take less than 10 ms.",
            zh: "用 `dmesg` 检查 I/O 错误，并确认当时是否在做备份或卷快照。为 etcd 提供独占的本地 SSD，并用 `fio` 确认 99% 的 fdatasync 耗时低于 10 毫秒。",
        },
    }
    SLOW_WRITES {
        headline: {
            en: "A WAL sync[ on **{member}**] took {took}.",
            zh: "[**{member}** 的]一次 WAL 落盘耗时 {took}。",
        },
        why: {
            en: "etcd measured this time itself. Writes wait for the sync, and a leader that is blocked for longer than the election timeout can lose its leadership.",
            zh: "这是 etcd 自己测得的耗时。写请求要等待落盘；领导者被阻塞超过选举超时，就可能失去领导权。",
        },
        alternatives: {
            en: "A paused VM also makes a sync look slow.",
            zh: "虚拟机暂停也会让落盘显得很慢。",
        },
        advice: {
            en: "Check whether other processes use the same disk. Give etcd a dedicated local SSD, and check with `fio` that 99% of fdatasync calls take less than 10 ms.",
            zh: "检查是否有其他进程使用同一块磁盘。为 etcd 提供独占的本地 SSD，并用 `fio` 确认 99% 的 fdatasync 耗时低于 10 毫秒。",
        },
    }
    STOOD_STILL {
        headline: {
            en: "{subject} was unresponsive[ for {took}][ for at least {least}].",
            zh: "{subject}无响应[ {took}][至少 {least}]。",
        },
        why: {
            en: "It sent no heartbeats for longer than the election timeout.[ The other members elected **{next}**.][{has-late} etcd blames a “slow disk” for every late heartbeat without measuring the disk. No slow WAL sync was logged for this period.]",
            zh: "它超过一个选举超时没有发送心跳。[其他成员选出了 **{next}**。][{has-late}etcd 对每次心跳延迟都会提示“slow disk”，但并没有测量磁盘。日志中没有这段时间 WAL 落盘缓慢的记录。]",
        },
        alternatives: {
            en: "A paused VM, CPU starvation, a hung disk write and a very large request look the same in etcd's log. If other processes on the host also stopped logging, the whole host was paused.",
            zh: "虚拟机暂停、CPU 不足、磁盘写入卡住和超大请求在 etcd 日志中表现相同。如果主机上的其他进程也停止了输出，说明整台主机暂停过。",
        },
        advice: {
            en: "Check the host for CPU throttling, swapping, disk stalls, and VM snapshots or migrations at that time. Then look for very large range requests.",
            zh: "检查主机当时是否有 CPU 限流、内存换页、磁盘卡顿、虚拟机快照或迁移，再检查是否有超大的范围查询。",
        },
    }
    ALL_STOOD_STILL {
        headline: {
            en: "{subject} sent no heartbeats for {took} but remained the leader.",
            zh: "{subject}有 {took}没有发送心跳，但仍是领导者。",
        },
        why: {
            en: "These logs show no election in that time. Either the followers kept receiving entries, which also reset their election timers, or they were stalled too.",
            zh: "这些日志中没有这段时间的选举记录。要么跟随者一直在收到日志条目（这也会重置选举定时器），要么它们也卡顿了。",
        },
        alternatives: {
            en: "",
            zh: "",
        },
        advice: {
            en: "Look for very large values and requests. Then check what the members share, such as a host, storage, or a job that snapshots all their VMs at once.",
            zh: "检查是否有很大的值或请求，再检查成员共用的资源，例如主机、存储，或同时为所有虚拟机做快照的任务。",
        },
    }
    LATE_HEARTBEATS {
        headline: {
            en: "{subject} sent a heartbeat[ {took}] late.",
            zh: "{subject}的心跳延迟了[ {took}]。",
        },
        why: {
            en: "These logs show no leader change that the delay caused.",
            zh: "这些日志没有显示延迟导致了领导者变更。",
        },
        alternatives: {
            en: "etcd blames a “slow disk” for every late heartbeat, but CPU starvation causes the same warning.",
            zh: "etcd 对每次心跳延迟都会提示“slow disk”，但 CPU 不足也会产生同样的警告。",
        },
        advice: {
            en: "If the warnings are frequent, check disk latency and CPU usage.",
            zh: "如果警告频繁出现，检查磁盘延迟和 CPU 使用率。",
        },
    }
    DISK_FULL {
        headline: {
            en: "{subject} ran out of disk space[: “{words}”].[ It exited this way {ends} times.]",
            zh: "{subject}的磁盘空间已耗尽[：“{words}”]。[它已这样退出 {ends} 次。]",
        },
        why: {
            en: "etcd exits when it cannot write to its data directory.[ The other members elected **{next}**.]",
            zh: "etcd 无法写入数据目录时会退出。[其他成员选出了 **{next}**。]",
        },
        alternatives: {
            en: "A file system that has run out of inodes reports the same error (`df -i`).",
            zh: "文件系统的 inode 耗尽时也会报同样的错误（`df -i`）。",
        },
        advice: {
            en: "Enlarge the volume or move unrelated files off it, then restart the member. Keep every file in its data directory, including the WAL files.",
            zh: "扩容该卷或移走无关的文件，再重启该成员。保留数据目录中的所有文件，包括 WAL 文件。",
        },
    }
    DAMAGED_LOG {
        headline: {
            en: "{subject} exited because its data is corrupt or incomplete[: “{words}”].[ It exited this way {ends} times.]",
            zh: "{subject}因数据损坏或不完整而退出[：“{words}”]。[它已这样退出 {ends} 次。]",
        },
        why: {
            en: "Its WAL, snapshot or database is unreadable, or lacks entries that the member had already acknowledged. A restart does not repair this.[ The other members elected **{next}**.]",
            zh: "它的 WAL、快照或数据库无法读取，或者缺少它已经确认过的日志条目。重启无法修复这个问题。[其他成员选出了 **{next}**。]",
        },
        alternatives: {
            en: "The data might be intact elsewhere: check that the right volume is mounted and that `--data-dir` and `--wal-dir` have not changed.",
            zh: "数据也可能完好地存放在别处：检查是否挂载了正确的卷，以及 `--data-dir` 和 `--wal-dir` 是否被改动。",
        },
        advice: {
            en: "Keep its data directory and back up all of it. These logs do not show a healthy quorum without this member, so it might hold the only copy of your data. If the cluster has other members, get them running and analyze the current logs of all members. If no other member can run, follow etcd's disaster recovery guide and work on a copy.",
            zh: "保留它的数据目录并完整备份。这些日志没有表明其余成员构成健康的多数派（quorum），它保存的可能是唯一的一份数据。如果集群还有其他成员，先让它们恢复运行，再分析所有成员的最新日志。如果没有其他成员能够运行，请按照 etcd 的灾难恢复指南在副本上操作。",
        },
    }
    SPACE_EXCEEDED {
        headline: {
            en: "The database exceeded its space quota, so etcd rejected writes.",
            zh: "数据库超出空间配额，etcd 拒绝了写入。",
        },
        why: {
            en: "etcd raises a NOSPACE alarm when a database reaches `--quota-backend-bytes`. The cluster then accepts only reads and deletes until the alarm is disarmed.",
            zh: "数据库达到 `--quota-backend-bytes` 时，etcd 会触发 NOSPACE 告警。告警解除之前，集群只接受读取和删除。",
        },
        alternatives: {
            en: "",
            zh: "",
        },
        advice: {
            en: "If `etcdctl alarm list` still shows NOSPACE, back up the cluster with `etcdctl snapshot save FILE`. Check that the disks have room, raise `--quota-backend-bytes` on one member at a time, and run `etcdctl alarm disarm`. These logs do not show a healthy quorum, so analyze the current logs of all members before you discard old revisions.",
            zh: "如果 `etcdctl alarm list` 仍显示 NOSPACE，先用 `etcdctl snapshot save FILE` 备份集群。确认磁盘空间充足后，逐个成员调大 `--quota-backend-bytes`，再执行 `etcdctl alarm disarm`。这些日志没有表明存在健康的多数派（quorum），因此丢弃历史版本之前，请先分析所有成员的最新日志。",
        },
    }
    DEFRAGMENTED {
        headline: {
            en: "{subject} took {took} to defragment its database.",
            zh: "{subject}的数据库碎片整理耗时 {took}。",
        },
        why: {
            en: "A member serves no reads or writes while it is being defragmented.",
            zh: "成员在碎片整理期间无法处理读写请求。",
        },
        alternatives: {
            en: "",
            zh: "",
        },
        advice: {
            en: "Defragment one member at a time, when the load is low.",
            zh: "在负载较低时逐个成员做碎片整理。",
        },
    }
}
