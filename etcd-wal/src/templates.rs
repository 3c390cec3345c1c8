//! All sentences of this crate in English and Chinese, and the functions that fill them in.
use crate::advice::{Advice, UncommittedTail};
use crate::cluster::Cluster;
use crate::defect::{Defect, InputError, SkipReason, SkippedFile};
use crate::member::{Corruption, Member};
use crate::verdict::{Difference, Group, Verdict};
use etcd_archive::Error;
use etcd_text::{Args, Language, Localized};
use std::fmt;

type Text = Localized<String>;

etcd_text::templates! {
    const AND = { en: "{first} and {last}", zh: "{first}、{last}" };
    const OR = { en: "{first} or {last}", zh: "{first} 或 {last}" };
    const AND_SEPARATOR = { en: ", ", zh: "、" };
    const OR_SEPARATOR = { en: ", ", zh: " 或 " };
    const LAST_ENTRIES = { en: "last {count|entry|{count} entries}", zh: "最后 {count} 个条目" };

    const SINGLE_MEMBER = {
        en: "{member}’s log ends at {last}; up to {commit} it knows it to be committed.",
        zh: "{member} 的日志止于 {last}；它知道到 {commit} 为止已提交。",
    };
    const IDENTICAL = { en: "{members} have the same log.", zh: "{members} 的日志相同。" };
    const NEWEST = {
        en: "{members} {members|has|have} the newest log.",
        zh: "{members} 的日志最新。",
    };
    const DIFFERENT_ORIGIN = {
        en: "The data of {restored} come from a backup, those of {original} do not: they do not belong together.",
        zh: "{restored} 的数据是从备份恢复的，{original} 的不是：它们不属于同一个集群。",
    };
    const BEHIND = {
        en: "{members} {members|lacks|lack} its {last_entries}.",
        zh: "{members} 缺少其中{last_entries}。",
    };
    const FORKED = {
        en: "{members} {members|has|have} other entries from {index} on, although they were committed: {newest} does not continue this log. Was a backup restored, or a new cluster forced?",
        zh: "{members} 从 {index} 起的条目不同，尽管它们已提交：{newest} 并不是这个日志的延续。是否恢复过备份，或强制建立过新集群？",
    };
    const INCOMPARABLE = {
        en: "Whether the {last_entries} of {members} {count|was|were} committed cannot be seen: the newest log begins later.",
        zh: "{members} 的{last_entries}早于最新日志的开头：无法看出它们是否已提交。",
    };
    const UNCOMMITTED_EXCLUSIVE = {
        en: "{members} {members|has|have} {count} {count|entry|entries} that nobody else has; {count|it was|they were} never committed.",
        zh: "{members} 有 {count} 个其他成员都没有的条目；它们从未提交。",
    };
    const UNCOMMITTED_SHARED = {
        en: "{members} {members|has|have} {count} {count|entry|entries} that it lacks; {count|it was|they were} never committed.",
        zh: "{members} 有 {count} 个它没有的条目；它们从未提交。",
    };

    const UNCOMMITTED_TAIL = {
        en: "The {last_entries} of {members} {count|was|were} not committed: no client was promised {count|it|them}. {count|It stays|They stay} if {any_member} wins the next election; otherwise {count|it is|they are} lost.",
        zh: "{members} 的{last_entries}尚未提交：没有向客户端承诺过。{any_member} 赢得下次选举，它们就会保留，否则就会丢失。",
    };
    const REMOVED_MEMBERS = {
        en: "{members} {members|was|were} removed from the cluster: do not start {members|it|them} again.",
        zh: "{members} 已被移出集群：不要再启动。",
    };
    const ABSENT_MEMBERS = {
        en: "The data of {members} is missing here: it may be newer.",
        zh: "这里缺少 {members} 的数据：其日志可能更新。",
    };

    const CHOOSE_ONE_LOG = {
        en: "Do not start them together. First back up the data directory of every member. Then choose one log, start that member alone, and add the others as new members, each with a new data directory. Keep their old directories, because they might hold the only copy of some writes.",
        zh: "不要一起启动它们。先备份每个成员的数据目录。然后选定一个日志，单独启动该成员，再把其他成员作为新成员加入，各自使用新的数据目录。请保留它们原有的目录，因为某些写入可能只存在于其中。",
    };
    const START_ONLY_VOTER = {
        en: "First back up the data directory of every member. {member} is the only member that is left: start it alone, and add others as new members, each with a new data directory. Keep their old directories, because they might hold the only copy of some writes.",
        zh: "先备份每个成员的数据目录。{member} 是仅剩的成员：请单独启动它，再把其他成员作为新成员加入，各自使用新的数据目录。请保留它们原有的目录，因为某些写入可能只存在于其中。",
    };
    const RESTART_ALL = {
        en: "If most of the members still start, start them all: they agree by themselves. To recover from a single one, first back up the data directory of every member, then use {candidates}.",
        zh: "如果多数成员还能启动，就全部启动：它们会自行达成一致。若只能从一个成员恢复，请先备份每个成员的数据目录，再使用 {candidates}。",
    };
    const RESTART_REMAINING = {
        en: "If most of the members still start, start all that were not removed: they agree by themselves. To recover from a single one, first back up the data directory of every member, then use {candidates}.",
        zh: "如果多数成员还能启动，就启动所有未被移除的成员：它们会自行达成一致。若只能从一个成员恢复，请先备份每个成员的数据目录，再使用 {candidates}。",
    };
    const POSSIBLE_LOSS = {
        en: "With --force-new-cluster it may lose the entries from {index} on[ (first: {request})], although clients may have been told that they are done: copy its whole folder first, look afterwards, and write again what is missing.",
        zh: "使用 --force-new-cluster 时，它可能丢失从 {index} 起的条目[（首先是 {request}）]，尽管客户端可能已得到成功的答复：请先复制整个目录，事后检查，并重新写入缺少的内容。",
    };

    const CORRUPT_WAL = {
        en: "{member} is damaged, and etcd does not start from it: {position}. What came before is shown.",
        zh: "{member} 已损坏，etcd 无法由此启动：{position}。这里显示此前的内容。",
    };
    const INCOMPLETE_WAL = {
        en: "The WAL of {member} is incomplete here, so the member might have more entries: {position}.",
        zh: "这里 {member} 的 WAL 不完整，该成员可能还有更多条目：{position}。",
    };
    const TORN_WAL = {
        en: "{member} was writing when it died: {position}. etcd drops this record.",
        zh: "{member} 在写入时终止：{position}。etcd 会丢弃这条记录。",
    };
    const FILE_POSITION = { en: "{file}, byte {offset}", zh: "{file}，第 {offset} 字节" };
    const NO_METADATA = {
        en: "{path} is empty, or damaged in its first bytes: etcd does not start from it.",
        zh: "{path} 是空的，或开头已损坏：etcd 无法由此启动。",
    };
    const SNAPSHOT_TOO_LARGE = {
        en: "{path} is too large to read, so it was skipped. The comparison does not use this snapshot.",
        zh: "{path} 过大，无法读取，已跳过。比较时不会使用这个快照。",
    };
    const UNREADABLE_FILE = {
        en: "{path} cannot be read to its end: {reason}. Copy it again, or unpack it first.",
        zh: "{path} 无法读完（{reason}）。请重新复制，或先解压。",
    };
    const TRUNCATED = { en: "it was cut off while it was copied", zh: "复制时被截断" };
    const CORRUPT = { en: "it is corrupt", zh: "文件已损坏" };
    const UNSUPPORTED_ZIP = {
        en: "it has a password or a rare compression",
        zh: "已加密，或使用了不支持的压缩方法",
    };
    const UNSUPPORTED_FORMAT = {
        en: "only gz, tar and zip are unpacked",
        zh: "只支持 gz、tar 和 zip",
    };
    const TOO_DEEP = { en: "it has too many levels of nested compression", zh: "压缩嵌套层数过多" };
    const TOO_MANY_ENTRIES = { en: "it contains too many files", zh: "其中的文件过多" };

    const NO_MEMBERS = {
        en: "no log of an etcd member; expected files such as m1/member/wal/0000000000000000-0000000000000000.wal",
        zh: "没有 etcd 成员的日志；需要 m1/member/wal/0000000000000000-0000000000000000.wal 这样的文件",
    };
    const TOO_MANY_MEMBERS = {
        en: "{found} members, expected at most {max}",
        zh: "有 {found} 个成员，最多 {max} 个",
    };
    const DUPLICATE_MEMBER = {
        en: "{first} and {second} are the same member, {id}; expected each once",
        zh: "{first} 和 {second} 是同一个成员 {id}；每个成员只需一份",
    };
    const DIFFERENT_CLUSTERS = {
        en: "{first} belongs to cluster {first_cluster}, {second} to {second_cluster}; expected one cluster",
        zh: "{first} 属于集群 {first_cluster}，{second} 属于 {second_cluster}；应来自同一个集群",
    };
}

/// The numbers that English text spells out.
const NUMBER_NAMES: [&str; 10] = [
    "no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine",
];

impl Verdict<'_> {
    pub(crate) fn text(&self) -> Text {
        match self {
            Self::SingleMember(member) => SINGLE_MEMBER.format_both(
                &Args::new()
                    .text("member", &member.name)
                    .text("last", member.last().index)
                    .text("commit", member.state.commit),
            ),
            Self::Identical(members) => IDENTICAL.format_both(&members_args(members)),
            Self::Different { newest, others } => {
                let first = NEWEST.format_both(&members_args(newest));
                others.iter().map(Group::text).fold(first, append_sentence)
            }
        }
    }
}

impl Group<'_> {
    fn text(&self) -> Text {
        let args = members_args(&self.members);
        let (template, args) = match &self.difference {
            Difference::Origin { restored, original } => (
                DIFFERENT_ORIGIN,
                args.localized("restored", and_list(&names(restored)))
                    .localized("original", and_list(&names(original))),
            ),
            Difference::Behind { entries } => (BEHIND, with_entry_count(args, *entries)),
            Difference::Forked { index, newest } => (
                FORKED,
                args.text("index", index).text("newest", &newest.name),
            ),
            Difference::Incomparable { entries } => {
                (INCOMPARABLE, with_entry_count(args, *entries))
            }
            Difference::Uncommitted {
                entries,
                is_exclusive,
            } => (
                if *is_exclusive {
                    UNCOMMITTED_EXCLUSIVE
                } else {
                    UNCOMMITTED_SHARED
                },
                with_entry_count(args, *entries),
            ),
        };
        template.format_both(&args)
    }
}

impl UncommittedTail<'_> {
    pub(crate) fn text(&self) -> Text {
        let args = with_entry_count(members_args(&self.members), self.entries);
        UNCOMMITTED_TAIL.format_both(&args.localized("any_member", or_list(&names(&self.members))))
    }
}

impl Advice<'_> {
    pub(crate) fn text(&self, cluster: &Cluster) -> Text {
        match self {
            Self::ChooseOneLog => CHOOSE_ONE_LOG.format_both(&Args::new()),
            Self::StartOnlyVoter(id) => {
                START_ONLY_VOTER.format_both(&Args::new().text("member", cluster.name(*id)))
            }
            Self::Restart {
                candidates,
                has_removed_members,
                loss,
            } => {
                let template = if *has_removed_members {
                    RESTART_REMAINING
                } else {
                    RESTART_ALL
                };
                let args = Args::new().localized("candidates", or_list(&names(candidates)));
                let restart = template.format_both(&args);
                let Some(loss) = loss else {
                    return restart;
                };
                let mut args = Args::new().text("index", loss.first_index);
                if let Some(request) = &loss.first_request {
                    args = args.text("request", request);
                }
                append_sentence(restart, POSSIBLE_LOSS.format_both(&args))
            }
        }
    }
}

/// Returns the note about members that were removed from the cluster.
pub(crate) fn removed_members(members: &[&Member]) -> Text {
    REMOVED_MEMBERS.format_both(&members_args(members))
}

/// Returns the note about members whose data directories were not read.
pub(crate) fn absent_members(names: &[String]) -> Text {
    ABSENT_MEMBERS.format_both(&Args::new().localized("members", and_list(names)))
}

/// Returns the note about a WAL that cannot be read to its end.
pub(crate) fn corrupt_wal(member: &Member, corruption: &Corruption) -> Text {
    let template = if member.is_incomplete_copy {
        INCOMPLETE_WAL
    } else {
        CORRUPT_WAL
    };
    template.format_both(&corruption_args(member, corruption))
}

/// Returns the note about a WAL whose last record is torn.
pub(crate) fn torn_wal(member: &Member, corruption: &Corruption) -> Text {
    TORN_WAL.format_both(&corruption_args(member, corruption))
}

fn corruption_args(member: &Member, corruption: &Corruption) -> Args {
    // The reason exists only in English, so the Chinese text has only the position.
    let position = Localized {
        en: corruption.to_string(),
        zh: file_position(corruption, Language::Chinese),
    };
    Args::new()
        .text("member", &member.name)
        .localized("position", position)
}

fn file_position(corruption: &Corruption, language: Language) -> String {
    let args = Args::new()
        .text("file", &corruption.file)
        .text("offset", corruption.at);
    FILE_POSITION.format(language, &args)
}

impl fmt::Display for Corruption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{}: {}",
            file_position(self, Language::English),
            self.why
        )
    }
}

impl fmt::Display for Defect {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotARecord => write!(f, "this is no record of a WAL"),
            Self::InvalidRecordData => write!(f, "the record cannot be read"),
            Self::UnknownRecordType(found) => {
                write!(f, "a record of type {found}, expected 1 to 5")
            }
            Self::ChecksumMismatch { actual, expected } => {
                write!(f, "the checksum is {actual:08x}, expected {expected:08x}")
            }
            Self::RecordTooLarge => write!(f, "the record is too large to read"),
            Self::InvalidRequest => write!(f, "the entry holds no request"),
            Self::InvalidConfChange(message) => write!(f, "{message}"),
            Self::TornLastRecord => write!(f, "the last record is incomplete"),
            Self::TornRecord => write!(f, "the record is incomplete"),
            Self::IncompleteCopy => write!(f, "the rest of the file could not be read"),
            Self::MissingFile(sequence) => write!(f, "file {sequence:016x} before it is missing"),
            Self::BrokenChecksumChain => {
                write!(
                    f,
                    "its checksum does not continue that of the file before it"
                )
            }
            Self::MissingEntries { first, last } => write!(
                f,
                "the entries {first} to {last} are missing: they are neither in a file nor in a snapshot"
            ),
            Self::OutOfMemory => write!(f, "the remaining entries do not fit in memory"),
        }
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

/// Returns the argument `members`: the list of their names, which also selects plural forms.
fn members_args(members: &[&Member]) -> Args {
    Args::new().counted("members", and_list(&names(members)), members.len() as u64)
}

/// Adds the arguments `count` ("two") and `last_entries` ("last two entries").
fn with_entry_count(args: Args, count: u64) -> Args {
    let spelled = usize::try_from(count)
        .ok()
        .and_then(|count| NUMBER_NAMES.get(count));
    let number = Localized {
        en: spelled.map_or_else(|| count.to_string(), ToString::to_string),
        zh: count.to_string(),
    };
    let args = args.counted("count", number, count);
    let last_entries = LAST_ENTRIES.format_both(&args);
    args.localized("last_entries", last_entries)
}

fn names(members: &[&Member]) -> Vec<String> {
    members.iter().map(|member| member.name.clone()).collect()
}

/// Formats a list as "a, b and c".
fn and_list(items: &[String]) -> Text {
    join_list(items, AND_SEPARATOR, AND)
}

/// Formats a list as "a, b or c".
fn or_list(items: &[String]) -> Text {
    join_list(items, OR_SEPARATOR, OR)
}

/// Joins `items` with `separator`, and attaches the last one with the template `conjunction`.
fn join_list(items: &[String], separator: Localized, conjunction: Localized) -> Text {
    Localized::from_fn(|language| match items {
        [first @ .., last] if !first.is_empty() => {
            let first = first.join(separator.get(language));
            conjunction.format(
                language,
                &Args::new().text("first", first).text("last", last),
            )
        }
        _ => items.concat(),
    })
}

fn append_sentence(text: Text, sentence: Text) -> Text {
    Localized::from_fn(|language| {
        [
            text.get(language),
            language.sentence_separator(),
            sentence.get(language),
        ]
        .concat()
    })
}
