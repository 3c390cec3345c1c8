//! The text of the recovery advice, and of the warnings about writes that can be lost.
use super::{Text, and_list, append_sentence, members_args, names, or_list};
use crate::advice::{Advice, Quorum, quorum_size};
use crate::cluster::Cluster;
use crate::member::Member;
use crate::writes::Writes;
use bilingual::{Args, Localized};
use catalogues::logs::wal_advice as templates;
use catalogues::procedure::{
    self, BACK_UP_DIRECTORIES, CHECK_AND_BACK_UP, CHOOSE_FILE, CONNECT, FORCE_NEW_CLUSTER,
    Procedure, REPLACE_MEMBERS, RESTORE, SNAPSHOT_AFTER_FORCE, START_ADDED_MEMBER,
};
use raft_core::NodeId;

/// The largest number of writes that a warning lists. It says where to find the others.
const MAX_LISTED_WRITES: usize = 1000;

impl Advice<'_> {
    /// Returns the text of this step, in one or more paragraphs.
    pub(crate) fn paragraphs(&self, cluster: &Cluster) -> Vec<Text> {
        let none = Args::new();
        let paragraph = match self {
            Self::ChooseOneHistory => {
                let mut paragraphs = vec![
                    templates::CHOOSE_ONE_HISTORY.format_both(&none),
                    steps(&[&[templates::FORCE_HISTORY], BACK_UP_DIRECTORIES, FORCE_NEW_CLUSTER]),
                ];
                paragraphs.extend(after_lone_start(true, true));
                return paragraphs;
            }
            Self::HistoryAtRisk { members, writes } => templates::HISTORY_AT_RISK
                .format_both(&members_args(members).localized("writes", write_list(writes))),
            Self::ConflictingWrites { members, writes } => templates::CONFLICTING_WRITES
                .format_both(&members_args(members).localized("writes", write_list(writes))),
            Self::StartOnlyVoter { member, has_removed_members } => {
                let start =
                    templates::START_ONLY_VOTER.format_both(&none.text("member", &member.name));
                let mut changes = member.conf_changes.iter();
                let was_forced = changes.any(|change| member.is_forced_entry(change.index));
                return [vec![start], after_lone_start(was_forced, *has_removed_members)].concat();
            }
            Self::Restart { voters, except, incomplete } => {
                let args = none.text("voters", voters);
                let args = args.text("quorum", quorum_size(*voters));
                let args = with_list(args, "except", &names(except));
                if incomplete.is_empty() {
                    templates::RESTART.format_both(&args)
                } else {
                    let args = with_list(args, "incomplete", &names(incomplete));
                    templates::RESTART_IF_COMPLETE.format_both(&args)
                }
            }
            Self::StartAddedVoters(ids) => {
                let args = with_list(none, "members", &id_names(cluster, ids));
                let reason = templates::START_ADDED_VOTERS.format_both(&args);
                append_sentence(reason, steps(&[START_ADDED_MEMBER]))
            }
            Self::Replace(members) => {
                return vec![
                    templates::REPLACE.format_both(&members_args(members)),
                    steps(&[CONNECT, CHECK_AND_BACK_UP]),
                    steps(&[REPLACE_MEMBERS]),
                ];
            }
            Self::KeepDamaged(members) => {
                templates::KEEP_DAMAGED.format_both(&members_args(members))
            }
            Self::RestoreDatabase { absent, latest } => {
                let mut args = with_list(none, "absent", &id_names(cluster, absent));
                if !latest.is_empty() {
                    args = args.localized("writes", write_list(latest));
                }
                return vec![
                    templates::RESTORE_DATABASE.format_both(&args),
                    steps(&[BACK_UP_DIRECTORIES, CHOOSE_FILE]),
                    steps(&[RESTORE]),
                    templates::DATABASE_LOSS.format_both(&args),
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
        let choice = append_sentence(
            precondition.format_both(&args),
            templates::CHOOSE_MEMBER.format_both(&args),
        );
        let start = steps(&[BACK_UP_DIRECTORIES, FORCE_NEW_CLUSTER]);
        [vec![choice, start], after_lone_start(may_have_applied_more, true)].concat()
    };
    let mut paragraphs = match quorum {
        Quorum::Intact => vec![templates::QUORUM_INTACT.format_both(&args)],
        Quorum::Unknown => procedure(templates::QUORUM_UNKNOWN),
        Quorum::Lost => procedure(templates::QUORUM_LOST),
    };
    if !unknown.is_empty() {
        paragraphs.push(templates::UNKNOWN_LOSS.format_both(&with_list(
            Args::new(),
            "members",
            unknown,
        )));
    }
    if !loss.is_empty() {
        paragraphs.push(
            templates::POSSIBLE_LOSS.format_both(&args.localized("writes", write_list(loss))),
        );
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
        paragraphs.push(steps(&[&[templates::REPLACE_OTHERS], REPLACE_MEMBERS]));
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
            templates::COMPACTED_WRITES.format(language, &args.text("last", range.end()))
        });
        let more = writes.first_index.filter(|_| unlisted > 0).map(|index| {
            let args = Args::new().text("count", unlisted).text("index", index);
            templates::MORE_WRITES.format(language, &args)
        });
        let listed = writes.descriptions.iter().take(MAX_LISTED_WRITES).cloned();
        let items: Vec<String> = compacted.into_iter().chain(listed).chain(more).collect();
        items.join(templates::WRITE_SEPARATOR.get(language))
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
