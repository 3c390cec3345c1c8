//! The templates for each kind of finding.
//!
//! [`Placeholder`](crate::placeholder::Placeholder) describes the values that they insert. There
//! are two more: `{subject}` is the affected member at the start of a sentence, and `{no-pre-vote}`
//! is an empty value that is present only if pre-vote is off.
use crate::finding::FindingKind;
use etcd_text::Localized;

/// The templates from which an [`Explanation`](crate::Explanation) is built.
pub(crate) struct FindingTemplates {
    /// What happened.
    pub headline: Localized,
    /// Why there was no leader, or why the finding is harmless.
    pub why: Localized,
    /// Other possible causes, and how to rule them out.
    pub alternatives: Localized,
    /// The default advice. It must never discard data: such advice belongs in `destructive_advice`.
    pub advice: Localized,
}

/// Defines `finding_templates` from a table, and a test that checks every template in the table.
macro_rules! finding_table {
    ($($kind:ident { $($field:ident: { en: $en:literal, zh: $zh:literal, },)* })*) => {
        /// Returns the templates for a kind of finding.
        pub(crate) fn finding_templates(kind: FindingKind) -> FindingTemplates {
            match kind {
                $(FindingKind::$kind => FindingTemplates {
                    $($field: Localized { en: $en, zh: $zh },)*
                },)*
            }
        }

        #[cfg(test)]
        #[test]
        fn templates_have_the_same_placeholders_in_both_languages() {
            $($(
                let template = finding_templates(FindingKind::$kind).$field;
                assert_eq!(template.check(), Ok(()), "{}", template.en);
            )*)*
        }
    };
}

finding_table! {
    SlowDisk {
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
    StoodStill {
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
    Killed {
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
    Stopped {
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
    Network {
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
    HandedOver {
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
    DisruptiveMember {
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
    QuorumLost {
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
    NeverReachable {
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
    WrongCluster {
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
    DamagedLog {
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
    Removed {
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
    NoLeaderYet {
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
    EverybodyStopped {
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
    Unknown {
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
    DiskFull {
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
    OutOfMemory {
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
    FarBehind {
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
    SpaceExceeded {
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
    Certificates {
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
    Defragmented {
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
    ClocksDiffer {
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
    LateHeartbeats {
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
    AllStoodStill {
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
    LostContact {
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
    Unheard {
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
    SlowWrites {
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
    Mute {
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
    Failed {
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
    AllCrashed {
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
