//! The advice for a problem that is over when the logs end, and so must not be repaired again.

bilingual::templates! {
    /// The cluster elected a leader after it had lost quorum.
    pub(crate) const QUORUM_RETURNED = {
        en: "This outage is over, so it needs no recovery. Find out why the members were unavailable at the same time. During maintenance, stop or add one member at a time, and wait until `etcdctl endpoint health --cluster` passes.",
        zh: "这次中断已经结束，无需恢复操作。请查明这些成员为什么同时不可用。维护时一次只停止或添加一个成员，并等待 `etcdctl endpoint health --cluster` 通过。",
    };
    /// The member had a leader again after it had failed or been excluded.
    pub(crate) const MEMBER_RETURNED = {
        en: "**{member}** was running with a leader again later in these logs, so keep its current data directory. Confirm with `etcdctl endpoint status --cluster` that every member is listed and that their Raft indexes are close.",
        zh: "在这些日志的后面，**{member}** 已恢复运行并有了领导者，请保留它现在的数据目录。用 `etcdctl endpoint status --cluster` 确认所有成员都在列表中，且 Raft 索引相近。",
    };
}
