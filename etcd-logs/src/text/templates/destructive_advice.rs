//! The advice that discards data. Every template here must ask for a backup first.
use crate::finding::FindingKind;
use etcd_text::Localized;

etcd_text::templates! {
    const DAMAGED_LOG = {
        en: "The other members form a healthy majority at the end of these logs. Confirm that they still do with `etcdctl endpoint health --cluster`, then back up the cluster with `etcdctl snapshot save` and copy this member's data directory to a safe place. Only then run `member remove` and `member add`, and start the member with `--initial-cluster-state existing` and an empty data directory. Never start a member of a running cluster from an old copy of its data directory.",
        zh: "在这些日志的末尾，其余成员构成健康的多数派。先用 `etcdctl endpoint health --cluster` 确认现在仍然如此，再用 `etcdctl snapshot save` 备份集群，并把该成员的数据目录复制到安全的位置。完成之后再执行 `member remove` 和 `member add`，并用 `--initial-cluster-state existing` 和空的数据目录启动该成员。不要用旧的数据目录副本启动运行中集群的成员。",
    };
    const FAILED = {
        en: "Search etcd's issues for this message, and run the latest patch release[ (this was etcd {version})]. If the message names the database or the WAL, you can replace the member. The other members form a healthy majority at the end of these logs. Confirm that they still do with `etcdctl endpoint health --cluster`, then back up the cluster with `etcdctl snapshot save` and copy this member's data directory to a safe place. Only then run `member remove` and `member add`, and start the member with `--initial-cluster-state existing` and an empty data directory.",
        zh: "在 etcd 的 issue 中搜索这条消息，并升级到最新的补丁版本[（当时是 etcd {version}）]。如果消息提到数据库或 WAL，可以替换该成员。在这些日志的末尾，其余成员构成健康的多数派。先用 `etcdctl endpoint health --cluster` 确认现在仍然如此，再用 `etcdctl snapshot save` 备份集群，并把该成员的数据目录复制到安全的位置。完成之后再执行 `member remove` 和 `member add`，并用 `--initial-cluster-state existing` 和空的数据目录启动该成员。",
    };
    const WRONG_CLUSTER = {
        en: "The other members form a healthy majority at the end of these logs. Confirm that they still do with `etcdctl endpoint health --cluster`, then back up the cluster with `etcdctl snapshot save` and copy this member's data directory to a safe place. Only then run `member remove` (if the member is listed) and `member add`, and start the member with `--initial-cluster-state existing` and an empty data directory. Give each cluster its own token.",
        zh: "在这些日志的末尾，其余成员构成健康的多数派。先用 `etcdctl endpoint health --cluster` 确认现在仍然如此，再用 `etcdctl snapshot save` 备份集群，并把该成员的数据目录复制到安全的位置。完成之后再执行 `member remove`（如果它在成员列表中）和 `member add`，并用 `--initial-cluster-state existing` 和空的数据目录启动该成员。每个集群使用各自的 token。",
    };
    const REMOVED = {
        en: "If you still need this member and have not added it again, it must join as a new member. The other members form a healthy majority at the end of these logs. Confirm that they still do with `etcdctl endpoint health --cluster`, then back up the cluster with `etcdctl snapshot save` and copy this member's data directory to a safe place. Only then run `member add`, and start the member with `--initial-cluster-state existing` and an empty data directory. In future, transfer leadership before you remove a leader.",
        zh: "如果仍需要该成员且尚未重新添加，它必须作为新成员加入。在这些日志的末尾，其余成员构成健康的多数派。先用 `etcdctl endpoint health --cluster` 确认现在仍然如此，再用 `etcdctl snapshot save` 备份集群，并把该成员的数据目录复制到安全的位置。完成之后再执行 `member add`，并用 `--initial-cluster-state existing` 和空的数据目录启动该成员。以后移除领导者之前，先转移领导权。",
    };
    const FAR_BEHIND = {
        en: "A single snapshot is harmless. If it keeps happening, check the network between this member and the leader. To shrink the database, back up the cluster with `etcdctl snapshot save`, then compact (which discards old revisions) and defragment.",
        zh: "偶尔一次没有关系。如果反复出现，检查该成员与领导者之间的网络。要缩小数据库，先用 `etcdctl snapshot save` 备份集群，再压缩（会丢弃旧版本）并整理碎片。",
    };
    const SPACE_EXCEEDED = {
        en: "Back up the database with `etcdctl snapshot save`. Then compact (which discards old revisions), defragment, and run `alarm disarm`. Raise `--quota-backend-bytes` if the database needs more space.",
        zh: "先用 `etcdctl snapshot save` 备份数据库。然后压缩（会丢弃旧版本）、整理碎片，再执行 `alarm disarm`。需要更多空间时调大 `--quota-backend-bytes`。",
    };
}

/// Returns the advice that replaces the default advice if the logs show a healthy majority, for the
/// kinds that have any.
pub(crate) fn destructive_advice(kind: FindingKind) -> Option<Localized> {
    Some(match kind {
        FindingKind::DamagedLog => DAMAGED_LOG,
        FindingKind::Failed => FAILED,
        FindingKind::WrongCluster => WRONG_CLUSTER,
        FindingKind::Removed => REMOVED,
        FindingKind::FarBehind => FAR_BEHIND,
        FindingKind::SpaceExceeded => SPACE_EXCEEDED,
        _ => return None,
    })
}
