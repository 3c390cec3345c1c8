//! The text about damaged or unreadable files, and about input that does not form a cluster.
use super::Text;
use crate::defect::{Defect, InputError, SkipReason, SkippedFile};
use crate::member::{Corruption, Member};
use bilingual::{Args, Language};
use etcd_archive::Error;
use std::fmt;

bilingual::templates! {
    const CORRUPT_WAL = {
        en: "The WAL of {member} is damaged ({position}). Only the entries before the damage are shown.",
        zh: "{member} 的 WAL 已损坏（{position}）。这里只显示损坏位置之前的条目。",
    };
    const HOLE_IN_WAL = {
        en: "The WAL of {member} is damaged in the middle ({position}). Do not start {member} with this data directory: etcd can mistake the damage for a partial write, and discard entries {first} to {last}, including committed ones.",
        zh: "{member} 的 WAL 中间已损坏（{position}）。不要用这个数据目录启动 {member}：etcd 可能把损坏误认为未写完的记录，并丢弃条目 {first} 至 {last}，其中包括已提交的条目。",
    };
    const INCOMPLETE_WAL = {
        en: "This copy of {member}’s WAL is incomplete ({position}), so the member might have more entries. Copy it again before you act.",
        zh: "{member} 的这份 WAL 副本不完整（{position}），该成员可能还有更多条目。请重新复制后再采取行动。",
    };
    const TORN_WAL = {
        en: "The WAL of {member} ends in a partial write ({position}). This is normal after a crash, or in a copy of a running member. etcd drops the record when it starts.",
        zh: "{member} 的 WAL 末尾有一条未写完的记录（{position}）。崩溃之后，或复制运行中的成员时，这是正常现象。etcd 启动时会丢弃这条记录。",
    };
    const TORN_OR_TRUNCATED_WAL = {
        en: "The WAL of {member} ends in a partial write ({position}), or this copy is incomplete. If the original file is the same, etcd drops the record when it starts.",
        zh: "{member} 的 WAL 末尾有一条未写完的记录（{position}），也可能是这份副本不完整。如果原文件也是如此，etcd 启动时会丢弃这条记录。",
    };
    const FILE_POSITION = { en: "{file}, byte {offset}[: {reason}]", zh: "{file}，第 {offset} 字节[：{reason}]" };
    const NO_METADATA = {
        en: "{path} is empty or damaged at its start, so it was skipped. If the original file is the same, etcd cannot read it either.",
        zh: "{path} 是空文件或开头已损坏，已跳过。如果原文件也是如此，etcd 同样无法读取。",
    };
    const SNAPSHOT_TOO_LARGE = {
        en: "{path} is too large to read, so it was skipped. The comparison does not use this snapshot.",
        zh: "{path} 过大，无法读取，已跳过。比较时不会使用这个快照。",
    };
    const UNREADABLE_FILE = {
        en: "{path} cannot be read to its end: {reason}. Copy it again, or extract it first.",
        zh: "{path} 无法读完（{reason}）。请重新复制，或先解压。",
    };
    const TRUNCATED = { en: "it is truncated", zh: "文件被截断" };
    const CORRUPT = { en: "it is corrupt", zh: "文件已损坏" };
    const UNSUPPORTED_ZIP = {
        en: "it is encrypted or uses an unsupported compression method",
        zh: "已加密，或使用了不支持的压缩方法",
    };
    const UNSUPPORTED_FORMAT = {
        en: "only gz, tar and zip are supported",
        zh: "只支持 gz、tar 和 zip",
    };
    const TOO_DEEP = { en: "it has too many levels of nested compression", zh: "压缩嵌套层数过多" };
    const TOO_MANY_ENTRIES = { en: "it contains too many files", zh: "其中的文件过多" };

    const NO_MEMBERS = {
        en: "no etcd WAL found; expected files such as m1/member/wal/0000000000000000-0000000000000000.wal",
        zh: "没有找到 etcd 的 WAL；需要 m1/member/wal/0000000000000000-0000000000000000.wal 这样的文件",
    };
    const TOO_MANY_MEMBERS = {
        en: "{found} members, expected at most {max}",
        zh: "有 {found} 个成员，最多 {max} 个",
    };
    const DUPLICATE_MEMBER = {
        en: "{first} and {second} are the same member, {id}; expected one data directory per member",
        zh: "{first} 和 {second} 是同一个成员 {id}；每个成员只需一份",
    };
    const DIFFERENT_CLUSTERS = {
        en: "{first} belongs to cluster {first_cluster}, {second} to {second_cluster}; expected one cluster. A restore can change the cluster ID, so compare the members of each cluster separately",
        zh: "{first} 属于集群 {first_cluster}，{second} 属于 {second_cluster}；应来自同一个集群。恢复备份可能改变集群 ID，请分别比较每个集群的成员",
    };
}

/// Returns the note about a WAL that cannot be read to its end.
pub(crate) fn corrupt_wal(member: &Member, corruption: &Corruption) -> Text {
    let args = corruption_args(member, corruption, member.damage_reason.as_ref());
    if let Some(Defect::Hole { first, last }) = member.damage_reason {
        return HOLE_IN_WAL.format_both(&args.text("first", first).text("last", last));
    }
    let template = if member.is_incomplete_copy { INCOMPLETE_WAL } else { CORRUPT_WAL };
    template.format_both(&args)
}

/// Returns the note about a WAL whose last record is torn.
pub(crate) fn torn_wal(member: &Member, corruption: &Corruption) -> Text {
    let template = if member.ends_early { TORN_OR_TRUNCATED_WAL } else { TORN_WAL };
    template.format_both(&corruption_args(member, corruption, None))
}

fn corruption_args(member: &Member, corruption: &Corruption, defect: Option<&Defect>) -> Args {
    let mut args = file_args(corruption);
    if let Some(defect) = defect {
        args = args.localized("reason", defect.text());
    }
    Args::new().text("member", &member.name).localized("position", FILE_POSITION.format_both(&args))
}

fn file_args(corruption: &Corruption) -> Args {
    Args::new().text("file", &corruption.file).text("offset", corruption.at)
}

impl fmt::Display for Corruption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let args = file_args(self).text("reason", &self.why);
        f.write_str(&FILE_POSITION.format(Language::English, &args))
    }
}

impl SkippedFile {
    pub(crate) fn text(&self) -> Text {
        let args = Args::new().text("path", &self.path);
        match &self.reason {
            SkipReason::NoMetadata => NO_METADATA.format_both(&args),
            SkipReason::SnapshotTooLarge => SNAPSHOT_TOO_LARGE.format_both(&args),
            SkipReason::Io(message) => UNREADABLE_FILE.format_both(&args.text("reason", message)),
            SkipReason::Archive(error) => {
                let reason = match error {
                    Error::Truncated => TRUNCATED,
                    Error::Corrupt => CORRUPT,
                    Error::Encrypted | Error::UnsupportedZipMethod => UNSUPPORTED_ZIP,
                    Error::Unsupported(_) => UNSUPPORTED_FORMAT,
                    Error::TooDeep => TOO_DEEP,
                    Error::TooManyEntries => TOO_MANY_ENTRIES,
                };
                UNREADABLE_FILE.format_both(&args.localized("reason", reason))
            }
        }
    }
}

impl InputError {
    pub(crate) fn text(&self) -> Text {
        let pair =
            |[first, second]: &[String; 2]| Args::new().text("first", first).text("second", second);
        match self {
            Self::NoMembers(Some(skipped)) => skipped.text(),
            Self::NoMembers(None) => NO_MEMBERS.format_both(&Args::new()),
            Self::TooManyMembers { found, max } => {
                TOO_MANY_MEMBERS.format_both(&Args::new().text("found", found).text("max", max))
            }
            Self::DuplicateMember { names, id } => {
                DUPLICATE_MEMBER.format_both(&pair(names).text("id", format_args!("{id:x}")))
            }
            Self::DifferentClusters { names, cluster_ids } => DIFFERENT_CLUSTERS.format_both(
                &pair(names)
                    .text("first_cluster", format_args!("{:x}", cluster_ids[0]))
                    .text("second_cluster", format_args!("{:x}", cluster_ids[1])),
            ),
        }
    }
}
