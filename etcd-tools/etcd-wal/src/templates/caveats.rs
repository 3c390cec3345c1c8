//! The text about earlier recoveries, and about input that the comparison does not model.
use super::{Text, members_args};
use crate::caveat::Caveat;
use crate::cluster::Cluster;
use bilingual::Args;

bilingual::templates! {
    const FORCED = {
        en: "{member}’s log shows a start with --force-new-cluster at index {index}.",
        zh: "{member} 的日志表明，在索引 {index} 处曾用 --force-new-cluster 启动。",
    };
    const RESTORED = {
        en: "The {members|log|logs} of {members} {members|starts|start} from a restored backup. The WAL does not show which keys the backup contained.",
        zh: "{members} 的日志始于一次备份恢复。WAL 无法显示备份中包含哪些键。",
    };
    const UNVERIFIED_ORIGIN = {
        en: "The {members|log|logs} of {members} {members|was|were} compacted, so {members|it|they} might predate the restore. Start {members} only if {members|it|they} joined the restored cluster.",
        zh: "{members} 的日志已被压缩，可能来自恢复之前的集群。只有确认 {members} 加入的是恢复后的集群，才可以启动。",
    };
    const LOG_ENDS_EARLY = {
        en: "{member}’s log ends at index {last}, but its files suggest that it had more entries. Check that you copied every file in member/wal and member/snap completely.",
        zh: "{member} 的日志止于索引 {last}，但它的文件表明可能还有更多条目。请确认已完整复制 member/wal 和 member/snap 中的所有文件。",
    };
    const QUORUM_ENTRIES_MISSING = {
        en: "Entry {index} is committed, so a quorum had it, but the {members|log|logs} of {members} {members|ends|end} before it. {members|This copy is|At least one of these copies is} incomplete or older than the others. Stop the members and copy their data directories again before you act. If the original files are the same, they have lost committed entries.",
        zh: "条目 {index} 已经提交，说明法定人数（quorum）的成员曾拥有它，但 {members} 的日志在它之前就结束了。其中至少有一份副本不完整，或比其他副本更旧。请先停止成员并重新复制数据目录，再采取行动。如果原文件也是如此，说明它们丢失了已提交的条目。",
    };
    const NOT_PREALLOCATED = {
        en: "The last WAL {members|file|files} of {members} {members|lacks|lack} the zeros that etcd preallocates, so later entries might have been cut off. Compare the file sizes with the originals before you act. etcd also removes these zeros when it repairs a partial write, and then keeps the former file with the suffix .broken.",
        zh: "{members} 的最后一个 WAL 文件末尾没有 etcd 预分配的零字节，后面的条目可能被截掉了。请先与原文件比较大小，再采取行动。etcd 修复未写完的记录时也会去掉这些零字节，并把修复前的文件以 .broken 后缀保留。",
    };
    const UNKNOWN_REQUESTS = {
        en: "{member}’s log has entries that Raftglass cannot decode, starting at index {index}. They are compared, but any change that they make to keys or members is not shown.",
        zh: "{member} 的日志中有 Raftglass 无法解析的条目，第一个位于索引 {index}。这些条目参与比较，但它们对键或成员的修改无法显示。",
    };
    const UNKNOWN_MEMBERSHIP = {
        en: "These files do not show the cluster’s membership, so a member with a newer log might be missing. Add the .snap files from member/snap.",
        zh: "这些文件没有记录集群的成员配置，因此可能缺少日志更新的成员。请补充 member/snap 中的 .snap 文件。",
    };
    const ASSUMED_LEARNER_LIMIT = {
        en: "The learner {member} is not counted as a member, because etcd rejects a second learner unless --max-learners allows it.",
        zh: "学习者（Learner）{member} 未计入成员，因为除非 --max-learners 允许，etcd 会拒绝第二个学习者。",
    };
}

impl Caveat<'_> {
    pub(crate) fn text(&self, cluster: &Cluster) -> Text {
        let about = |name: &str| Args::new().text("member", name);
        let (template, args) = match self {
            Self::Forced { member, index } => (FORCED, about(&member.name).text("index", index)),
            Self::Restored(members) => (RESTORED, members_args(members)),
            Self::UnverifiedOrigin(members) => (UNVERIFIED_ORIGIN, members_args(members)),
            Self::LogEndsEarly(member) => {
                (LOG_ENDS_EARLY, about(&member.name).text("last", member.last().index))
            }
            Self::NotPreallocated(members) => (NOT_PREALLOCATED, members_args(members)),
            Self::QuorumEntriesMissing { members, commit } => {
                (QUORUM_ENTRIES_MISSING, members_args(members).text("index", commit))
            }
            Self::UnknownRequests { member, first } => {
                (UNKNOWN_REQUESTS, about(&member.name).text("index", first))
            }
            Self::UnknownMembership => (UNKNOWN_MEMBERSHIP, Args::new()),
            Self::AssumedLearnerLimit(id) => (ASSUMED_LEARNER_LIMIT, about(&cluster.name(*id))),
        };
        template.format_both(&args)
    }
}
