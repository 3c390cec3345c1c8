//! The templates that say how an operator recovered the cluster, and how the logs end.

bilingual::templates! {
    pub(crate) const RESTORED = {
        en: "The cluster was restored from a backup at {restored}, so its terms start again.",
        zh: "集群于 {restored} 从备份恢复，因此任期重新开始计数。",
    };
    pub(crate) const RECREATED = {
        en: "The cluster was created again from empty data directories at {recreated}, so it has none of its earlier data.",
        zh: "集群于 {recreated} 用空的数据目录重新创建，因此不包含之前的任何数据。",
    };
    pub(crate) const FORCED = {
        en: "**{forced-member}** was started with `--force-new-cluster` at {forced}, which made it the only member.",
        zh: "**{forced-member}** 于 {forced} 以 `--force-new-cluster` 启动，成为唯一的成员。",
    };
    pub(crate) const WHY_RECOVERY_MATTERS = {
        en: "This bypasses Raft's guarantee that acknowledged writes survive.",
        zh: "此操作绕过了 Raft 对已确认写入不会丢失的保证。",
    };
    pub(crate) const AFTER_RESTORE = {
        en: "Any writes that are not in the backup are lost. Keep the old data directories, which might hold the only copy of those writes. Restart clients that watch or cache keys, such as the Kubernetes API server, because the revision might have gone back.",
        zh: "备份中没有的写入已经丢失。保留旧的数据目录，其中可能有这些写入仅存的副本。由于 revision 可能回退，请重启监听或缓存键的客户端，例如 Kubernetes API server。",
    };
    pub(crate) const AFTER_RECREATION = {
        en: "If you need the earlier data, keep every backup and old data directory that is left: they hold the only copies.",
        zh: "如果还需要之前的数据，请保留所有备份和旧的数据目录：它们是仅存的副本。",
    };
    pub(crate) const AFTER_FORCED_START = {
        en: "Remove the `force-new-cluster` setting from **{forced-member}**, or its next start will remove the other members again. Acknowledged writes that it had not recorded as committed can be lost, so check the most recent writes. Before etcd 3.5.22 and 3.6.1, such writes can survive on this member alone, so check that `etcdctl endpoint hashkv --cluster` shows equal hashes while no client writes. Keep the data directories of the former members, but do not start etcd on them.",
        zh: "从 **{forced-member}** 的配置中去掉 `force-new-cluster`，否则它下次启动时会再次移除其他成员。已确认但它尚未记录为已提交的写入可能已经丢失，请检查最近的写入。在 etcd 3.5.22 和 3.6.1 之前，这类写入可能只保留在该成员上，因此请在没有客户端写入时确认 `etcdctl endpoint hashkv --cluster` 显示的哈希值一致。保留原有成员的数据目录，但不要用它们启动 etcd。",
    };
    pub(crate) const SUPERSEDED = {
        en: "The cluster was recovered after this, so do not repeat the recovery. Keep the old data directory until you have checked the data.",
        zh: "此后集群已经恢复，不要重复恢复操作。在核对完数据之前，保留旧的数据目录。",
    };
    pub(crate) const REPLACED = {
        en: "**{member}** has since rejoined under the new id {replacement}.",
        zh: "**{member}** 此后已用新的 ID {replacement} 重新加入。",
    };
    pub(crate) const AFTER_REPLACEMENT = {
        en: "The member has already been replaced, so this needs no further action. If you added it as a learner, check with `etcdctl member list` that it has been promoted.",
        zh: "该成员已被替换，无需再做处理。如果它是作为学习者（Learner）加入的，请用 `etcdctl member list` 确认它已被提升。",
    };
    pub(crate) const DISARMED = {
        en: "The alarm has since been disarmed.",
        zh: "此后告警已解除。",
    };
    pub(crate) const AFTER_DISARM = {
        en: "Retry the writes that were rejected. To keep the database from filling up again, set `--auto-compaction-retention` or raise `--quota-backend-bytes`.",
        zh: "重试被拒绝的写入。为避免数据库再次写满，请设置 `--auto-compaction-retention` 或调大 `--quota-backend-bytes`。",
    };
    pub(crate) const NEVER_JOINED = {
        en: "**{never-joined}** was added as a voter but never connected, so it could not help to form a quorum.",
        zh: "**{never-joined}** 已被添加为投票成员，但从未连接，因此无法参与构成多数派（quorum）。",
    };
    pub(crate) const ADDED_MEMBER_RESTORES_QUORUM = {
        en: "Starting the new member at the peer URL that it was added with restores the quorum and loses no data. In future, add members with `--learner`, because a learner does not count toward the quorum.",
        zh: "在添加时指定的 peer URL 上启动新成员，即可恢复多数派，且不会丢失数据。以后请用 `--learner` 添加成员，因为学习者不计入多数派。",
    };
    pub(crate) const ENDS_WITH_LEADER = {
        en: "**{leader}** is the leader when the logs end.",
        zh: "日志结束时，**{leader}** 是领导者。",
    };
    pub(crate) const ENDS_WITH_SHUTDOWN = {
        en: "**{leader}** was the last leader before all members were stopped.",
        zh: "所有成员停止之前，最后的领导者是 **{leader}**。",
    };
}
