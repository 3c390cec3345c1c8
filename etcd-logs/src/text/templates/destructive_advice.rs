//! The advice that can lose data. Every template states its precondition and starts with a backup.
//!
//! The steps follow etcd's operations guide: "Data Corruption" and "Runtime reconfiguration" for
//! replacing a member, "Disaster recovery" for a lost quorum, and "Maintenance" for the quota.

etcd_text::templates! {
    /// Requires a healthy quorum without the member.
    pub(crate) const REPLACE_DAMAGED = {
        en: "Replace the member. The other members form a healthy quorum at the end of these logs. Confirm that they still do with `etcdctl endpoint health --cluster`, and do not continue otherwise. Back up the cluster with `etcdctl snapshot save`, stop this member, and move its data directory to a safe place. Then run `etcdctl member remove` and `etcdctl member add`, and start the member with an empty data directory and the settings that `member add` prints.",
        zh: "替换该成员。在这些日志的末尾，其余成员构成健康的多数派（quorum）。先用 `etcdctl endpoint health --cluster` 确认现在仍然如此，否则不要继续。用 `etcdctl snapshot save` 备份集群，停止该成员，并把它的数据目录移到安全的位置。然后执行 `etcdctl member remove` 和 `etcdctl member add`，再用空的数据目录和 `member add` 输出的配置启动该成员。",
    };
    /// Requires a healthy quorum without the member, which might still be the one with the data.
    pub(crate) const REPLACE_FOREIGN = {
        en: "Check `--data-dir`, and compare `--initial-cluster` with `etcdctl member list`. If both are right, check that the other members have the keys that you expect, because this member might hold the original data. If they do, replace it. The other members form a healthy quorum at the end of these logs. Confirm that they still do with `etcdctl endpoint health --cluster`, and do not continue otherwise. Back up the cluster with `etcdctl snapshot save`, stop this member, and move its data directory to a safe place. Then run `etcdctl member remove` (if it is listed) and `etcdctl member add`, and start the member with an empty data directory and the settings that `member add` prints.",
        zh: "检查 `--data-dir`，并把 `--initial-cluster` 与 `etcdctl member list` 比对。如果两者都正确，确认其他成员保存着你预期的键，因为原始数据可能在该成员上。确认之后再替换它。在这些日志的末尾，其余成员构成健康的多数派（quorum）。先用 `etcdctl endpoint health --cluster` 确认现在仍然如此，否则不要继续。用 `etcdctl snapshot save` 备份集群，停止该成员，并把它的数据目录移到安全的位置。然后执行 `etcdctl member remove`（如果它在列表中）和 `etcdctl member add`，再用空的数据目录和 `member add` 输出的配置启动该成员。",
    };
    /// Requires a healthy quorum without the member.
    pub(crate) const ADD_AGAIN = {
        en: "If the removal was planned, leave the member stopped. If you still need it, add it as a new member. The other members form a healthy quorum at the end of these logs. Confirm that they still do with `etcdctl endpoint health --cluster`, and do not continue otherwise. Back up the cluster with `etcdctl snapshot save`, stop this member, and move its data directory to a safe place. Then run `etcdctl member add --learner`, and start the member with an empty data directory and the settings that `member add` prints. Run `etcdctl member promote` when it has caught up. Before etcd 3.4, omit `--learner` and the promotion.",
        zh: "如果是计划内的移除，让该成员保持停止即可。如果仍需要它，把它作为新成员添加。在这些日志的末尾，其余成员构成健康的多数派（quorum）。先用 `etcdctl endpoint health --cluster` 确认现在仍然如此，否则不要继续。用 `etcdctl snapshot save` 备份集群，停止该成员，并把它的数据目录移到安全的位置。然后执行 `etcdctl member add --learner`，再用空的数据目录和 `member add` 输出的配置启动该成员。它追上进度后执行 `etcdctl member promote`。etcd 3.4 之前的版本请省略 `--learner` 和提升步骤。",
    };
    /// Requires a healthy quorum.
    pub(crate) const COMPACT = {
        en: "The cluster has a healthy quorum at the end of these logs. If `etcdctl alarm list` still shows NOSPACE, back up the cluster with `etcdctl snapshot save`. Then run `etcdctl compact` with the current revision, which discards the history of every key. Run `etcdctl defrag` on one member at a time, and finally `etcdctl alarm disarm`. If the database is still too large, raise `--quota-backend-bytes`.",
        zh: "在这些日志的末尾，集群有健康的多数派（quorum）。如果 `etcdctl alarm list` 仍显示 NOSPACE，先用 `etcdctl snapshot save` 备份集群。然后以当前 revision 执行 `etcdctl compact`，这会丢弃所有键的历史版本。再逐个成员执行 `etcdctl defrag`，最后执行 `etcdctl alarm disarm`。如果数据库仍然过大，调大 `--quota-backend-bytes`。",
    };
    /// Requires that the damaged member is the cluster's only voter.
    pub(crate) const RESTORE_ONLY_MEMBER = {
        en: "These logs show no other voting member, so its data directory might be the only copy of your data. Stop the member and back up the whole directory. Run `etcdutl snapshot status` (`etcdctl` before etcd 3.5) on a copy of `member/snap/db` and on your latest snapshot, and choose the readable file with the higher revision. Run `etcdutl snapshot restore` on it with the member's `--name`, `--initial-cluster` and `--initial-advertise-peer-urls`, and a new directory as `--data-dir`. The `db` file also needs `--skip-hash-check`. For Kubernetes, add `--bump-revision 1000000000 --mark-compacted` if your version has these flags. Start the member on the new directory. Writes newer than that file are lost, even acknowledged ones; `raftglass wal` on the backup lists the last writes that are readable in the WAL.",
        zh: "这些日志中没有其他投票成员，它的数据目录可能是唯一的一份数据。停止该成员并备份整个目录。对 `member/snap/db` 的副本和最新的快照分别执行 `etcdutl snapshot status`（etcd 3.5 之前用 `etcdctl`），选择可读且 revision 较高的文件。对它执行 `etcdutl snapshot restore`，带上该成员的 `--name`、`--initial-cluster` 和 `--initial-advertise-peer-urls`，并用 `--data-dir` 指定一个新目录。使用 `db` 文件时还需加上 `--skip-hash-check`。用于 Kubernetes 时，如果版本支持，再加上 `--bump-revision 1000000000 --mark-compacted`。然后用新目录启动该成员。比该文件更新的写入即使已经确认也会丢失；对备份运行 `raftglass wal` 可以列出 WAL 中仍可读的最后几次写入。",
    };
    /// Requires that too many voters are known to be down when the logs end.
    pub(crate) const REBUILD_CLUSTER = {
        en: "Start the missing members with their existing data directories, which loses no data. If one was just added, start it with the settings that `member add` printed. Rebuild the cluster only if a quorum can never return, because acknowledged writes can be lost. In that case, stop all members, back up every data directory, and run `raftglass wal` on the copies to see which member to keep and which writes are at risk. Start that member once with `--force-new-cluster` on a copy of its directory, then remove the flag. Never start the other members with their old data again. Finish the steps that `raftglass wal` prints, then add new members one at a time. If no data directory is usable, restore your latest snapshot into a new directory instead, which loses every write since that snapshot.",
        zh: "用原有的数据目录启动缺失的成员，这样不会丢失数据。如果某个成员刚被添加，用 `member add` 输出的配置启动它。只有在多数派永远无法恢复时才重建集群，因为已确认的写入可能丢失。此时先停止所有成员，备份每个数据目录，并对副本运行 `raftglass wal`，查看应保留哪个成员、哪些写入有风险。在该成员数据目录的副本上用 `--force-new-cluster` 启动一次，随后去掉这个参数。不要再用旧数据启动其他成员。完成 `raftglass wal` 给出的步骤后，再逐个添加新成员。如果没有可用的数据目录，改为把最新的快照恢复到新目录，该快照之后的所有写入都会丢失。",
    };
}
