//! The text of the recovery advice, and of the warnings about writes that can be lost.
use super::{Text, and_list, append_sentence, members_args, names, or_list};
use crate::advice::{Advice, Quorum, quorum_size};
use crate::cluster::Cluster;
use crate::member::Member;
use crate::writes::Writes;
use bilingual::procedure::{
    self, BACK_UP_DIRECTORIES, CHECK_AND_BACK_UP, CHOOSE_FILE, CONNECT, FORCE_NEW_CLUSTER,
    Procedure, REPLACE_MEMBERS, RESTORE, SNAPSHOT_AFTER_FORCE, START_ADDED_MEMBER,
};
use bilingual::{Args, Localized};
use raft_core::NodeId;

/// The largest number of writes that a warning lists. It says where to find the others.
const MAX_LISTED_WRITES: usize = 1000;

bilingual::templates! {
    const CHOOSE_ONE_HISTORY = {
        en: "Do not start these members together. First back up the data directory of every member. Then choose one history, normally the one that clients use now, and run only the members that have it.",
        zh: "不要同时启动这些成员。先备份每个成员的数据目录，再选定一份历史（通常是客户端正在使用的那份），只运行拥有这份历史的成员。",
    };
    const FORCE_HISTORY = {
        en: "Force a new cluster from one of those members only if they are too few for a quorum.",
        zh: "仅当这些成员凑不够法定人数（quorum）时，才用其中一个强制建立新集群。",
    };
    const HISTORY_AT_RISK = {
        en: "If you discard the history of {members}, or force a new cluster, these writes can be lost: {writes}.",
        zh: "如果放弃 {members} 的历史，或强制建立新集群，以下写入可能丢失：{writes}。",
    };
    const CONFLICTING_WRITES = {
        en: "The newest log lacks the following writes of {members}, although clients may have received an acknowledgement. Back up every data directory, then check these writes and redo any that were lost: {writes}.",
        zh: "最新的日志中没有 {members} 的以下写入，而客户端可能已收到成功的响应。请备份每个数据目录，然后检查这些写入，并重做其中丢失的部分：{writes}。",
    };
    const START_ONLY_VOTER = {
        en: "First back up the data directory of every member. {member} is the only voter, so start it alone, without --force-new-cluster.",
        zh: "先备份每个成员的数据目录。{member} 是唯一的投票成员，单独启动它即可，不需要 --force-new-cluster。",
    };
    const REPLACE_OTHERS = {
        en: "Once the cluster is healthy, replace the other members.",
        zh: "集群恢复健康后，替换其他成员。",
    };
    const RESTART = {
        en: "If the cluster is down, start all members[ except {except}] with their existing data directories. Once a quorum is running ({quorum} of {voters} voters), it elects a leader and keeps every acknowledged write.",
        zh: "如果集群已停止，请用现有的数据目录启动[除 {except} 以外的]所有成员。只要运行的投票成员达到法定人数（{voters} 个中的 {quorum} 个），就能选出领导者，已确认的写入都会保留。",
    };
    const RESTART_IF_COMPLETE = {
        en: "If the cluster is down, first make sure that the original data {incomplete|directory|directories} of {incomplete} {incomplete|is|are} complete, because starting a member that has lost entries can lose acknowledged writes. Then start all members[ except {except}] with their existing data directories. A leader needs {quorum} of {voters} voters.",
        zh: "如果集群已停止，请先确认 {incomplete} 的原始数据目录是完整的，因为启动丢失了条目的成员可能丢失已确认的写入。然后用现有的数据目录启动[除 {except} 以外的]所有成员。选出领导者需要 {voters} 个投票成员中的 {quorum} 个。",
    };
    const START_ADDED_VOTERS = {
        en: "{members} {members|was added as a voter|were added as voters} and {members|counts|count} toward the quorum, but never joined in these logs. If that is still so, start {members|it|each}, which loses nothing. If a member was added by mistake, remove it once the cluster has a leader.",
        zh: "{members} 已被添加为投票成员并计入法定人数（quorum），但在这些日志中从未加入集群。如果现在仍是如此，请将其启动，这不会丢失数据。如果是误加的成员，等集群有了领导者再将其移除。",
    };
    const REPLACE = {
        en: "Do not start {members}. Back up {members|its data directory|their data directories} first, then replace {members|it|them} while the other members are running.",
        zh: "不要启动 {members}。先备份其数据目录，再在其他成员运行时进行替换。",
    };
    const KEEP_DAMAGED = {
        en: "Do not start, remove or wipe {members}: {members|it|they} might hold the only copy of some writes. Back up {members|its whole data directory|their whole data directories} first.",
        zh: "不要启动、移除或清空 {members}：某些写入可能只存在于其中。请先完整备份其数据目录。",
    };
    const RESTORE_DATABASE = {
        en: "[Look for the data of {absent} first, and continue only if it is lost for good. ]No voter here has an intact WAL. If the original files are damaged too, and not only these copies, restore the cluster from a database or a snapshot.",
        zh: "[请先寻找 {absent} 的数据，确认已永久丢失后再继续。]这里没有任何投票成员的 WAL 是完好的。如果损坏的不只是这些副本，原文件也是如此，请用数据库或快照恢复集群。",
    };
    const DATABASE_LOSS = {
        en: "After a crash, the database can lack the last acknowledged writes. Raftglass does not read the database, so it cannot tell how many.[ After the restore, check the last writes that are readable in the WAL, newest first, and redo any that are lost: {writes}.]",
        zh: "崩溃之后，数据库可能缺少最后几次已确认的写入。Raftglass 不读取数据库，因此无法判断缺少多少。[恢复后，请检查 WAL 中可读出的最后这些写入（从新到旧），并重做丢失的写入：{writes}。]",
    };

    const QUORUM_INTACT = {
        en: "The WALs of a quorum are intact, so nothing here calls for --force-new-cluster. If you ever have to recover from a single member, first stop all members and back up every data directory. Of the intact voters, {candidates} would lose the least.",
        zh: "法定人数（quorum）成员的 WAL 完好，因此这里没有理由使用 --force-new-cluster。万一只能从单个成员恢复，请先停止所有成员并备份每个数据目录。在完好的投票成员中，从 {candidates} 恢复损失最小。",
    };
    const QUORUM_UNKNOWN = {
        en: "Force a new cluster only if so many voters are lost for good that no quorum can start.",
        zh: "只有在永久丢失的投票成员多到凑不够法定人数（quorum）时，才可以强制建立新集群。",
    };
    const QUORUM_LOST = {
        en: "Too many WALs are damaged for a quorum to start. If you have no intact copy of them, force a new cluster.",
        zh: "损坏的 WAL 太多，凑不够法定人数（quorum）。如果没有它们的完好副本，就需要强制建立新集群。",
    };
    const CHOOSE_MEMBER = {
        en: "Restoring a backup instead loses every write since that backup, and restoring member/snap/db can lose the last writes before a crash. To force a new cluster, choose {candidates}.",
        zh: "如果改为恢复备份，会丢失备份之后的所有写入；用 member/snap/db 恢复，则可能丢失崩溃前的最后几次写入。强制建立新集群时，请选择 {candidates}。",
    };
    const UNKNOWN_LOSS = {
        en: "Forcing a new cluster can lose any writes that only {members} {members|has|have}. Raftglass cannot list those, because {members|that WAL is|those WALs are} missing here, damaged or possibly incomplete.",
        zh: "如果有写入只存在于 {members}，强制建立新集群可能丢失这些写入。相应的 WAL 未提供、已损坏或可能不完整，因此 Raftglass 无法列出它们。",
    };
    const POSSIBLE_LOSS = {
        en: "Forcing {candidates} can lose the following writes, although clients may have received an acknowledgement. After a forced start, check these writes and redo any that were lost: {writes}.",
        zh: "强制启动 {candidates} 可能丢失以下写入，而客户端可能已收到成功的响应。强制启动后，请检查这些写入，并重做其中丢失的部分：{writes}。",
    };

    const WRITE_SEPARATOR = { en: "; ", zh: "；" };
    const COMPACTED_WRITES = {
        en: "any writes in entries {first} to {last}, whose keys are unknown because the entries were compacted",
        zh: "条目 {first} 至 {last} 中的写入（这些条目已被压缩，无法得知其中的键）",
    };
    const MORE_WRITES = {
        en: "and {count} more (“raftglass wal DIRS --format json” lists them, from index {index} on)",
        zh: "以及另外 {count} 项（可用“raftglass wal DIRS --format json”查看，从索引 {index} 起）",
    };
}

impl Advice<'_> {
    /// Returns the text of this step, in one or more paragraphs.
    pub(crate) fn paragraphs(&self, cluster: &Cluster) -> Vec<Text> {
        let none = Args::new();
        let paragraph = match self {
            Self::ChooseOneHistory => {
                let mut paragraphs = vec![
                    CHOOSE_ONE_HISTORY.format_both(&none),
                    steps(&[&[FORCE_HISTORY], BACK_UP_DIRECTORIES, FORCE_NEW_CLUSTER]),
                ];
                paragraphs.extend(after_lone_start(true, true));
                return paragraphs;
            }
            Self::HistoryAtRisk { members, writes } => HISTORY_AT_RISK
                .format_both(&members_args(members).localized("writes", write_list(writes))),
            Self::ConflictingWrites { members, writes } => CONFLICTING_WRITES
                .format_both(&members_args(members).localized("writes", write_list(writes))),
            Self::StartOnlyVoter { member, has_removed_members } => {
                let start = START_ONLY_VOTER.format_both(&none.text("member", &member.name));
                let mut changes = member.conf_changes.iter();
                let was_forced = changes.any(|change| member.is_forced_entry(change.index));
                return [vec![start], after_lone_start(was_forced, *has_removed_members)].concat();
            }
            Self::Restart { voters, except, incomplete } => {
                let args = none.text("voters", voters);
                let args = args.text("quorum", quorum_size(*voters));
                let args = with_list(args, "except", &names(except));
                if incomplete.is_empty() {
                    RESTART.format_both(&args)
                } else {
                    let args = with_list(args, "incomplete", &names(incomplete));
                    RESTART_IF_COMPLETE.format_both(&args)
                }
            }
            Self::StartAddedVoters(ids) => {
                let args = with_list(none, "members", &id_names(cluster, ids));
                let reason = START_ADDED_VOTERS.format_both(&args);
                append_sentence(reason, steps(&[START_ADDED_MEMBER]))
            }
            Self::Replace(members) => {
                return vec![
                    REPLACE.format_both(&members_args(members)),
                    steps(&[CONNECT, CHECK_AND_BACK_UP]),
                    steps(&[REPLACE_MEMBERS]),
                ];
            }
            Self::KeepDamaged(members) => KEEP_DAMAGED.format_both(&members_args(members)),
            Self::RestoreDatabase { absent, latest } => {
                let mut args = with_list(none, "absent", &id_names(cluster, absent));
                if !latest.is_empty() {
                    args = args.localized("writes", write_list(latest));
                }
                return vec![
                    RESTORE_DATABASE.format_both(&args),
                    steps(&[BACK_UP_DIRECTORIES, CHOOSE_FILE]),
                    steps(&[RESTORE]),
                    DATABASE_LOSS.format_both(&args),
                ];
            }
            Self::Force { candidates, quorum, unknown, loss } => {
                return force(candidates, *quorum, &id_names(cluster, unknown), loss);
            }
        };
        vec![paragraph]
    }
}

/// Returns the paragraphs about `--force-new-cluster`. The list of writes comes last, because it
/// can be long.
fn force(candidates: &[&Member], quorum: Quorum, unknown: &[String], loss: &Writes) -> Vec<Text> {
    let args = Args::new().localized("candidates", or_list(&names(candidates)));
    // etcd does not sync a new commit index, so the database can be ahead of the one in the WAL.
    let may_have_applied_more =
        candidates.iter().any(|member| member.last().index > member.last_committed_index());
    let procedure = |precondition: Localized| {
        let choice =
            append_sentence(precondition.format_both(&args), CHOOSE_MEMBER.format_both(&args));
        let start = steps(&[BACK_UP_DIRECTORIES, FORCE_NEW_CLUSTER]);
        [vec![choice, start], after_lone_start(may_have_applied_more, true)].concat()
    };
    let mut paragraphs = match quorum {
        Quorum::Intact => vec![QUORUM_INTACT.format_both(&args)],
        Quorum::Unknown => procedure(QUORUM_UNKNOWN),
        Quorum::Lost => procedure(QUORUM_LOST),
    };
    if !unknown.is_empty() {
        paragraphs.push(UNKNOWN_LOSS.format_both(&with_list(Args::new(), "members", unknown)));
    }
    if !loss.is_empty() {
        paragraphs.push(POSSIBLE_LOSS.format_both(&args.localized("writes", write_list(loss))));
    }
    paragraphs
}

/// Returns the paragraphs that follow the start of a member as the only voter.
fn after_lone_start(database_may_be_ahead: bool, has_former_members: bool) -> Vec<Text> {
    let mut paragraphs = Vec::new();
    if database_may_be_ahead || has_former_members {
        paragraphs.push(steps(&[CONNECT]));
    }
    if database_may_be_ahead {
        paragraphs.extend([steps(&[SNAPSHOT_AFTER_FORCE]), steps(&[RESTORE])]);
    }
    if has_former_members {
        paragraphs.push(steps(&[&[REPLACE_OTHERS], REPLACE_MEMBERS]));
    }
    paragraphs
}

/// Joins procedures into one paragraph. Notes are plain text, so quotes replace the backticks.
fn steps(procedures: &[Procedure]) -> Text {
    let paragraph = procedure::paragraph(procedures);
    Localized::from_fn(|language| {
        let parts = paragraph.get(language).split('`').enumerate();
        let quoted = parts.map(|(position, part)| match position % 2 {
            0 => part.to_owned(),
            _ => format!("“{part}”"),
        });
        quoted.collect()
    })
}

/// Adds the argument `name` unless `items` is empty, so that a template can leave it out.
fn with_list(args: Args, name: &'static str, items: &[String]) -> Args {
    if items.is_empty() {
        return args;
    }
    args.counted(name, and_list(items), items.len() as u64)
}

fn id_names(cluster: &Cluster, ids: &[NodeId]) -> Vec<String> {
    let mut names: Vec<String> = ids.iter().map(|id| cluster.name(*id)).collect();
    names.sort_unstable();
    names
}

/// Formats writes as "put a; delete b".
fn write_list(writes: &Writes) -> Text {
    let unlisted = writes.descriptions.len().saturating_sub(MAX_LISTED_WRITES);
    Localized::from_fn(|language| {
        let compacted = writes.compacted.as_ref().map(|range| {
            let args = Args::new().text("first", range.start());
            COMPACTED_WRITES.format(language, &args.text("last", range.end()))
        });
        let more = writes.first_index.filter(|_| unlisted > 0).map(|index| {
            let args = Args::new().text("count", unlisted).text("index", index);
            MORE_WRITES.format(language, &args)
        });
        let listed = writes.descriptions.iter().take(MAX_LISTED_WRITES).cloned();
        let items: Vec<String> = compacted.into_iter().chain(listed).chain(more).collect();
        items.join(WRITE_SEPARATOR.get(language))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_of_writes_accounts_for_those_that_it_cannot_name() {
        let mut writes = Writes::default();
        writes.compacted = Some(5..=9);
        for index in 10..12 + MAX_LISTED_WRITES as u64 {
            for description in [&format!("put k{index}"), "put k10", "name m1", ""] {
                writes.push(index, description);
            }
        }
        let list = write_list(&writes).en;
        assert!(list.starts_with("any writes in entries 5 to 9,"), "{list}");
        assert!(list.contains("compacted; put k10; put k11; put k12;"));
        assert!(list.contains("put k1009; and 2 more ("), "{list}");
        assert!(list.ends_with("from index 10 on)"), "{list}");
    }
}
