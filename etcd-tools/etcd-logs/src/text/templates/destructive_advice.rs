//! The advice that can lose data. Each text states its precondition, and continues with shared
//! procedures that start with a backup.
use bilingual::Localized;
use bilingual::procedure::{
    self, BACK_UP_DIRECTORIES, CHECK_AND_BACK_UP, CHOOSE_FILE, CONNECT, REPLACE_MEMBERS, RESTORE,
    paragraph,
};
use std::sync::LazyLock;

/// A template that is joined from several parts when it is first used.
pub(crate) type Advice = LazyLock<Localized<String>>;

/// Requires a healthy quorum without the member.
pub(crate) static REPLACE_DAMAGED: Advice = Advice::new(|| replace(DAMAGED));
/// Requires a healthy quorum without the member, which might still be the one with the data.
pub(crate) static REPLACE_FOREIGN: Advice = Advice::new(|| replace(FOREIGN));
/// Requires a healthy quorum without the member.
pub(crate) static ADD_AGAIN: Advice = Advice::new(|| replace(REMOVED));
/// Requires a healthy quorum.
pub(crate) static COMPACT: Advice =
    Advice::new(|| paragraph(&[&[CLUSTER_HEALTHY], CONNECT, procedure::COMPACT]));
/// Requires that the damaged member is the cluster's only voter.
pub(crate) static RESTORE_ONLY_MEMBER: Advice = Advice::new(|| {
    paragraph(&[&[ONLY_VOTER], BACK_UP_DIRECTORIES, CHOOSE_FILE, RESTORE, &[LIST_LAST_WRITES]])
});
/// Requires that too many voters are known to be down when the logs end. Only the data directories
/// show which member to force, so `raftglass wal` prints that procedure.
pub(crate) static REBUILD_CLUSTER: Advice = Advice::new(|| {
    paragraph(&[&[START_OR_REBUILD], BACK_UP_DIRECTORIES, &[FORCE_OR_RESTORE], RESTORE])
});

fn replace(reason: Localized) -> Localized<String> {
    paragraph(&[&[reason, OTHERS_HEALTHY], CONNECT, CHECK_AND_BACK_UP, REPLACE_MEMBERS])
}

bilingual::templates! {
    const DAMAGED = { en: "Replace the member.", zh: "替换该成员。" };
    const FOREIGN = {
        en: "Check `--data-dir`, and compare `--initial-cluster` with `etcdctl member list`. If both are right, check that the other members have the keys that you expect, because this member might hold the original data. If they do, replace it.",
        zh: "检查 `--data-dir`，并把 `--initial-cluster` 与 `etcdctl member list` 比对。如果两者都正确，确认其他成员保存着你预期的键，因为原始数据可能在该成员上。确认之后再替换它。",
    };
    const REMOVED = {
        en: "If the removal was planned, leave the member stopped. If you still need it, replace it with a new member.",
        zh: "如果是计划内的移除，让该成员保持停止即可。如果仍需要它，请用新成员替换它。",
    };
    const OTHERS_HEALTHY = {
        en: "The other members form a healthy quorum at the end of these logs.",
        zh: "在这些日志的末尾，其余成员构成健康的多数派（quorum）。",
    };
    const CLUSTER_HEALTHY = {
        en: "The cluster has a healthy quorum at the end of these logs.",
        zh: "在这些日志的末尾，集群有健康的多数派（quorum）。",
    };
    const ONLY_VOTER = {
        en: "These logs show no other voting member, so its data directory might be the only copy of your data.",
        zh: "这些日志中没有其他投票成员，它的数据目录可能是唯一的一份数据。",
    };
    const LIST_LAST_WRITES = {
        en: "`raftglass wal BACKUP_DIR` lists the last writes that are readable in the WAL.",
        zh: "`raftglass wal BACKUP_DIR` 可以列出 WAL 中仍可读的最后几次写入。",
    };
    const START_OR_REBUILD = {
        en: "Start the missing members with their existing data directories, which loses no data. If one was just added, start it with the settings that etcdctl printed when it added the member. Rebuild the cluster as follows only if a quorum can never return, because acknowledged writes can be lost.",
        zh: "用原有的数据目录启动缺失的成员，这样不会丢失数据。如果某个成员刚被添加，用添加时 etcdctl 输出的配置启动它。只有在多数派永远无法恢复时才按以下步骤重建集群，因为已确认的写入可能丢失。",
    };
    const FORCE_OR_RESTORE = {
        en: "Run `raftglass wal BACKUP_DIRS` on the copies, and follow its steps. It names the member to start with `--force-new-cluster` and the writes at risk. Only if no data directory is usable, restore your latest snapshot as FILE instead.",
        zh: "对副本运行 `raftglass wal BACKUP_DIRS`，并按它给出的步骤操作。它会指出应当用 `--force-new-cluster` 启动哪个成员，以及哪些写入有风险。只有在没有可用的数据目录时，才改为把最新的快照作为 FILE 恢复。",
    };
}
