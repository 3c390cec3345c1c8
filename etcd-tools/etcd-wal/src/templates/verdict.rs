//! The text that says how the logs differ, and which members are removed or missing.
use super::{Text, and_list, append_sentence, members_args, names, or_list, with_entry_count};
use crate::advice::UncommittedTail;
use crate::member::Member;
use crate::verdict::{Difference, Group, Verdict};
use bilingual::Args;
use catalogues::logs::wal_verdict as templates;

impl Verdict<'_> {
    pub(crate) fn text(&self) -> Text {
        match self {
            Self::SingleMember(member) if member.damage.is_some() => {
                templates::SINGLE_DAMAGED_MEMBER.format_both(
                    &Args::new().text("member", &member.name).text("last", member.last().index),
                )
            }
            Self::SingleMember(member) => templates::SINGLE_MEMBER.format_both(
                &Args::new()
                    .text("member", &member.name)
                    .text("last", member.last().index)
                    .text("commit", member.state.commit),
            ),
            Self::Identical(members) => templates::IDENTICAL.format_both(&members_args(members)),
            Self::Different { newest, others } => {
                let first = templates::NEWEST.format_both(&members_args(newest));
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
                templates::DIFFERENT_ORIGIN,
                args.localized("restored", and_list(&names(restored)))
                    .localized("original", and_list(&names(original))),
            ),
            // A member whose log was not read to its end is not necessarily behind.
            Difference::Behind { .. } if self.members.iter().any(is_partly_read) => {
                (templates::READABLE_UP_TO, args.text("last", self.members[0].last().index))
            }
            Difference::Behind { entries } => (templates::BEHIND, with_entry_count(args, *entries)),
            Difference::Forked { index, newest } => {
                (templates::FORKED, args.text("index", index).text("newest", &newest.name))
            }
            Difference::Incomparable { entries } => {
                (templates::INCOMPARABLE, with_entry_count(args, *entries))
            }
            Difference::Overwritten { entries, newest } => (
                templates::OVERWRITTEN,
                with_entry_count(args, *entries).text("newest", &newest.name),
            ),
            Difference::Conflicting { entries } => {
                (templates::CONFLICTING, with_entry_count(args, *entries))
            }
            Difference::Uncommitted { entries, is_exclusive } => (
                if *is_exclusive {
                    templates::UNCOMMITTED_EXCLUSIVE
                } else {
                    templates::UNCOMMITTED_SHARED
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
        templates::UNCOMMITTED_TAIL
            .format_both(&args.localized("any_member", or_list(&names(&self.members))))
    }
}

/// Qualifies `summary` if the copies of some members might be `incomplete`.
pub(crate) fn with_incomplete_copies(summary: Text, incomplete: &[&Member]) -> Text {
    if incomplete.is_empty() {
        return summary;
    }
    append_sentence(summary, templates::INCOMPLETE_COPIES.format_both(&members_args(incomplete)))
}

/// Returns the note about members that were removed from the cluster.
pub(crate) fn removed_members(members: &[&Member]) -> Text {
    templates::REMOVED_MEMBERS.format_both(&members_args(members))
}

/// Returns the note about members whose data directories were not read.
pub(crate) fn absent_members(names: &[String]) -> Text {
    let count = names.len() as u64;
    templates::ABSENT_MEMBERS.format_both(&Args::new().counted("members", and_list(names), count))
}
