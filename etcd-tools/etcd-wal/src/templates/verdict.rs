//! The text that says how the logs differ, and which members are removed or missing.
use super::{Text, and_list, append_sentence, members_args, names, or_list, with_entry_count};
use crate::advice::UncommittedTail;
use crate::member::Member;
use crate::verdict::{Difference, Group, Verdict};
use bilingual::Args;

bilingual::templates! {
    const SINGLE_MEMBER = {
        en: "{member}’s log ends at index {last}, and its commit index is {commit}.",
        zh: "{member} 的日志止于索引 {last}，提交索引为 {commit}。",
    };
    const SINGLE_DAMAGED_MEMBER = {
        en: "{member}’s log can be read only up to index {last}.",
        zh: "{member} 的日志只能读到索引 {last}。",
    };
    const IDENTICAL = { en: "{members} have the same log.", zh: "{members} 的日志相同。" };
    const NEWEST = {
        en: "{members} {members|has|have} the newest log.",
        zh: "{members} 的日志最新。",
    };
    const DIFFERENT_ORIGIN = {
        en: "Their histories differ, because a backup was restored on {restored} but not on {original}.",
        zh: "{restored} 是从备份恢复的，而 {original} 不是，因此它们的历史不同。",
    };
    const BEHIND = {
        en: "{members} {members|is|are} {count} {count|entry|entries} behind.",
        zh: "{members} 落后 {count} 个条目。",
    };
    const READABLE_UP_TO = {
        en: "The {members|log|logs} of {members} can be read only up to index {last}.",
        zh: "{members} 的日志只能读到索引 {last}。",
    };
    const FORKED = {
        en: "{members} committed different entries than {newest}, starting at index {index}. This usually follows a restore or --force-new-cluster.",
        zh: "从索引 {index} 起，{members} 提交的条目与 {newest} 不同。这通常是恢复备份或使用 --force-new-cluster 造成的。",
    };
    const INCOMPARABLE = {
        en: "The {last_entries} of {members} cannot be compared, because the newest log was compacted past {count|it|them}.",
        zh: "{members} 的{last_entries}无法比较，因为最新日志的这一部分已被压缩。",
    };
    const OVERWRITTEN = {
        en: "The {last_entries} of {members} might have been committed, but --force-new-cluster discarded {count|it|them} from {newest}’s log.",
        zh: "{members} 的{last_entries}可能已经提交，但 --force-new-cluster 已将其从 {newest} 的日志中丢弃。",
    };
    const CONFLICTING = {
        en: "The {last_entries} of {members} {count|conflicts|conflict} with the newest log. These files do not show which log was committed.",
        zh: "{members} 的{last_entries}与最新日志冲突。从这些文件无法判断哪个日志已提交。",
    };
    const UNCOMMITTED_EXCLUSIVE = {
        en: "{members} {members|has|have} {count} {count|entry|entries} that no other member here has; {count|it was|they were} never committed.",
        zh: "{members} 有 {count} 个条目是这里其他成员都没有的，从未提交。",
    };
    const UNCOMMITTED_SHARED = {
        en: "{members} {members|has|have} {count} {count|entry that conflicts|entries that conflict} with the newest log; {count|it was|they were} never committed.",
        zh: "{members} 有 {count} 个条目与最新日志冲突，从未提交。",
    };
    const INCOMPLETE_COPIES = {
        en: "The {members|copy|copies} of {members} might be incomplete.",
        zh: "{members} 的副本可能不完整。",
    };

    const UNCOMMITTED_TAIL = {
        en: "The {last_entries} of {members} did not reach a quorum, so no client received an acknowledgement. {count|It survives|They survive} if {any_member} wins the next election. Otherwise {count|it|they} can be overwritten.",
        zh: "{members} 的{last_entries}没有复制到法定人数（quorum）的成员，因此客户端没有收到成功的响应。如果 {any_member} 赢得下次选举，这些条目会保留，否则可能被覆盖。",
    };
    const REMOVED_MEMBERS = {
        en: "{members} {members|was|were} removed from the cluster. Do not start {members|it with this data directory|them with these data directories}.",
        zh: "{members} 已被移出集群，不要再用原有的数据目录启动。",
    };
    const ABSENT_MEMBERS = {
        en: "The data {members|directory|directories} of {members} {members|is|are} missing here, and might hold newer entries. Add {members|it|them} to the comparison if you can.",
        zh: "这里缺少 {members} 的数据目录，其中可能有更新的条目。请尽量补充后再比较。",
    };
}

impl Verdict<'_> {
    pub(crate) fn text(&self) -> Text {
        match self {
            Self::SingleMember(member) if member.damage.is_some() => SINGLE_DAMAGED_MEMBER
                .format_both(
                    &Args::new().text("member", &member.name).text("last", member.last().index),
                ),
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
        let is_partly_read = |m: &&Member| m.damage.is_some() || m.may_be_incomplete();
        let (template, args) = match &self.difference {
            Difference::Origin { restored, original } => (
                DIFFERENT_ORIGIN,
                args.localized("restored", and_list(&names(restored)))
                    .localized("original", and_list(&names(original))),
            ),
            // A member whose log was not read to its end is not necessarily behind.
            Difference::Behind { .. } if self.members.iter().any(is_partly_read) => {
                (READABLE_UP_TO, args.text("last", self.members[0].last().index))
            }
            Difference::Behind { entries } => (BEHIND, with_entry_count(args, *entries)),
            Difference::Forked { index, newest } => {
                (FORKED, args.text("index", index).text("newest", &newest.name))
            }
            Difference::Incomparable { entries } => {
                (INCOMPARABLE, with_entry_count(args, *entries))
            }
            Difference::Overwritten { entries, newest } => {
                (OVERWRITTEN, with_entry_count(args, *entries).text("newest", &newest.name))
            }
            Difference::Conflicting { entries } => (CONFLICTING, with_entry_count(args, *entries)),
            Difference::Uncommitted { entries, is_exclusive } => (
                if *is_exclusive { UNCOMMITTED_EXCLUSIVE } else { UNCOMMITTED_SHARED },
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

/// Qualifies `summary` if the copies of some members might be `incomplete`.
pub(crate) fn with_incomplete_copies(summary: Text, incomplete: &[&Member]) -> Text {
    if incomplete.is_empty() {
        return summary;
    }
    append_sentence(summary, INCOMPLETE_COPIES.format_both(&members_args(incomplete)))
}

/// Returns the note about members that were removed from the cluster.
pub(crate) fn removed_members(members: &[&Member]) -> Text {
    REMOVED_MEMBERS.format_both(&members_args(members))
}

/// Returns the note about members whose data directories were not read.
pub(crate) fn absent_members(names: &[String]) -> Text {
    let count = names.len() as u64;
    ABSENT_MEMBERS.format_both(&Args::new().counted("members", and_list(names), count))
}
