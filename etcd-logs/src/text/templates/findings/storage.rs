//! The templates for findings about disks, databases and stalls.

finding_table! {
    SLOW_DISK {
        headline: {
            en: "{subject} waited for its disk[ for {took}][ for at least {least}].",
            zh: "{subject} 等待磁盘[ {took}][至少 {least}]。",
        },
        why: {
            en: "While it waits, it sends no heartbeats. The others heard no leader[ and elected **{next}**].",
            zh: "等待期间它不发送心跳。其他节点收不到领导者的消息[，选出了 **{next}**]。",
        },
        alternatives: {
            en: "A paused machine: then its other programs wrote nothing at that time either. Very large values keep it as busy as a slow disk.",
            zh: "机器暂停：那样的话，同一时间这台机器上的其他程序也没有输出。很大的值也会像磁盘缓慢一样拖住它。",
        },
        advice: {
            en: "Was a snapshot or a backup freezing the disk? Look for I/O errors in `dmesg`. Give etcd a local SSD of its own, or a separate `--wal-dir`. Measure with fio: 99 of 100 syncs should take less than 10 ms.",
            zh: "当时是否有快照或备份冻结了磁盘？在 `dmesg` 中查找 I/O 错误。给 etcd 单独的本地 SSD，或单独设置 `--wal-dir`。用 fio 测量：100 次同步中 99 次应少于 10 毫秒。",
        },
    }
    SLOW_WRITES {
        headline: {
            en: "The disk[ of **{member}**] was slow: {took} for one write.",
            zh: "[**{member}** 的]磁盘缓慢：一次写入用了 {took}。",
        },
        why: {
            en: "Requests wait meanwhile. A leader that waits for longer than an election timeout is replaced.",
            zh: "期间请求都要等待。领导者等待超过一个选举超时，就会被取代。",
        },
        alternatives: {
            en: "Nothing else: etcd measured it.",
            zh: "没有别的可能：这是 etcd 测得的。",
        },
        advice: {
            en: "Give etcd a local SSD of its own, or a separate `--wal-dir`. Measure with fio: 99 of 100 syncs should take less than 10 ms.",
            zh: "给 etcd 单独的本地 SSD，或单独设置 `--wal-dir`。用 fio 测量：100 次同步中 99 次应少于 10 毫秒。",
        },
    }
    STOOD_STILL {
        headline: {
            en: "{subject} did nothing[ for {took}][ for at least {least}].",
            zh: "{subject} 停住了[ {took}][至少 {least}]。",
        },
        why: {
            en: "The others heard no heartbeat for an election timeout[ and elected **{next}**].[ After {late} etcd wrote “likely from slow disk”. It always guesses that, and never looks at the disk. A slow disk also leaves a line `slow fdatasync`; here there is none.]",
            zh: "其他节点在一个选举超时内没有收到心跳[，选出了 **{next}**]。[{late}之后 etcd 写下“likely from slow disk”。这只是它一贯的猜测，它并不检查磁盘。磁盘缓慢还会留下 `slow fdatasync` 的记录，这里没有。]",
        },
        alternatives: {
            en: "A paused machine, a full CPU or a huge request: they look alike here. If other programs on the machine wrote nothing either, the machine stood still.",
            zh: "机器暂停、CPU 占满或巨大的请求：它们在这里看起来一样。如果这台机器上的其他程序也没有输出，停住的就是整台机器。",
        },
        advice: {
            en: "Give it more CPU, or CPU of its own. Do not snapshot or migrate its virtual machine while it runs. Look for huge list requests.",
            zh: "分配更多 CPU，或让它独占 CPU。运行时不要对它的虚拟机做快照或迁移。检查是否有巨大的列表请求。",
        },
    }
    ALL_STOOD_STILL {
        headline: {
            en: "{subject} sent no heartbeat for {took}, and stayed the leader.",
            zh: "{subject} 有 {took}没有发送心跳，但仍是领导者。",
        },
        why: {
            en: "Nobody stood for election meanwhile: either it sent entries all the time, which count as heartbeats, or the others stood still, too. Requests had to wait.",
            zh: "期间没有成员参选：要么它一直在发送条目，这也算心跳；要么其他成员也停住了。请求只能等待。",
        },
        alternatives: {
            en: "A fault of this member alone: but then the others would have elected a new leader.",
            zh: "仅是这个成员的故障：但那样其他成员会选出新的领导者。",
        },
        advice: {
            en: "Look for very large values and requests. Then look at what the members share: a host, its storage, or a snapshot of all their virtual machines at once.",
            zh: "检查是否有很大的值和请求。再检查成员共用的部分：主机、存储，或同时给所有虚拟机做快照。",
        },
    }
    LATE_HEARTBEATS {
        headline: {
            en: "[**{member}** sent heartbeats late,] [by {took} at first.]",
            zh: "[**{member}** 的心跳发送迟了][，最初为 {took}。]",
        },
        why: {
            en: "That is harmless: nobody stood for election because of it.",
            zh: "这没有害处：没有节点因此参选。",
        },
        alternatives: {
            en: "A slow disk, as etcd writes here. That is always its guess; it never looks at the disk.",
            zh: "磁盘缓慢，etcd 在这里就是这样写的。这只是它一贯的猜测，它并不检查磁盘。",
        },
        advice: {
            en: "If there are many, look at the disk and the CPU before it gets worse.",
            zh: "如果很多，趁还没有恶化，检查磁盘和 CPU。",
        },
    }
    DISK_FULL {
        headline: {
            en: "The disk of **{member}** is full[: “{words}”].[ It starts again and again, and ended {ends} times.]",
            zh: "**{member}** 的磁盘已满[：“{words}”]。[它反复启动，已退出 {ends} 次。]",
        },
        why: {
            en: "It cannot write, so its process ended.[ The others elected **{next}**.]",
            zh: "它无法写入，进程因此退出。[其他节点选出了 **{next}**。]",
        },
        alternatives: {
            en: "A database that reached its quota: but then etcd goes on running, and refuses writes.",
            zh: "数据库达到配额：但那样 etcd 仍会运行，只是拒绝写入。",
        },
        advice: {
            en: "Enlarge its disk or move unrelated files off it, then start the member again. Keep every file in its data directory, including the WAL files.",
            zh: "扩容它的磁盘，或移走无关的文件，再重新启动该成员。保留数据目录中的所有文件，包括 WAL 文件。",
        },
    }
    DAMAGED_LOG {
        headline: {
            en: "{subject} lost data that it had confirmed, and cannot go on[: “{words}”].[ It starts again and again, and ended {ends} times.]",
            zh: "{subject} 丢失了它确认过的数据，无法继续运行[：“{words}”]。[它反复启动，已退出 {ends} 次。]",
        },
        why: {
            en: "Raft counts on disks. Its log or its database is damaged, or shorter than what it had confirmed, so its process ends rather than go on.",
            zh: "Raft 依赖磁盘。它的日志或数据库已损坏，或比它确认过的短，所以进程退出，不再继续。",
        },
        alternatives: {
            en: "A process that was killed: but that one would start again without trouble.",
            zh: "被强行终止：但那样的进程可以正常重启。",
        },
        advice: {
            en: "Keep its data directory and back up all of it: these logs do not show a healthy majority without this member, so it might hold the only copy of your data. If the cluster has other members, get them running and analyze the current logs of all members. If no healthy member is left, run `etcdutl snapshot restore` (`etcdctl` before etcd 3.5) to restore your latest snapshot into a new directory. Without a snapshot, use a copy of the file `member/snap/db` and add `--skip-hash-check`. Either way, recent writes might be missing.",
            zh: "保留它的数据目录，并完整备份：这些日志没有表明其余成员构成健康的多数派，它保存的可能是唯一的一份数据。如果集群还有其他成员，先让它们恢复运行，再分析所有成员的最新日志。如果已没有健康的成员，用 `etcdutl snapshot restore`（etcd 3.5 之前用 `etcdctl`）把最新的快照恢复到新目录。没有快照时，改用 `member/snap/db` 文件的副本，并加上 `--skip-hash-check`。两种方式都可能缺少最近的写入。",
        },
    }
    SPACE_EXCEEDED {
        headline: {
            en: "The database is full: writes are refused.",
            zh: "数据库已满：写入被拒绝。",
        },
        why: {
            en: "There is a leader. Etcd has reached the quota that was set for it.",
            zh: "领导者仍在，但 etcd 达到了为它设置的配额。",
        },
        alternatives: {
            en: "A full disk: but then the process would have ended.",
            zh: "磁盘本身已满：但那样进程会退出。",
        },
        advice: {
            en: "Back up the database with `etcdctl snapshot save`. Then raise `--quota-backend-bytes`, defragment, and run `alarm disarm`. These logs do not show a healthy majority, so analyze the current logs of all members before you discard old revisions.",
            zh: "先用 `etcdctl snapshot save` 备份数据库。然后调大 `--quota-backend-bytes`，整理碎片，再执行 `alarm disarm`。这些日志没有表明存在健康的多数派，因此丢弃旧版本之前，请先分析所有成员的最新日志。",
        },
    }
    DEFRAGMENTED {
        headline: {
            en: "{subject} was being defragmented for {took}.",
            zh: "{subject} 整理碎片用了 {took}。",
        },
        why: {
            en: "Its requests wait meanwhile. Whether a leader can be lost by it is disputed.",
            zh: "期间它的请求都要等待。是否会因此失去领导者尚有争议。",
        },
        alternatives: {
            en: "Nothing else: etcd writes when it begins and ends.",
            zh: "没有别的可能：etcd 会记录它的开始和结束。",
        },
        advice: {
            en: "Defragment followers first, one at a time, and the leader last.",
            zh: "先逐个整理跟随者，最后整理领导者。",
        },
    }
}
