//! The recovery procedures that `raftglass logs`, `raftglass wal` and `docs/own-etcd.md` share.
//!
//! A command or a group of flags is enclosed in backticks and must work as printed, once its
//! placeholders, which are in capitals, are filled in. Each tool states its own preconditions.
//!
//! `etcdctl` gets its endpoints from the environment, because it rejects `--endpoints` if
//! `ETCDCTL_ENDPOINTS` is set too.
use crate::logs::steps;
use bilingual::Localized;

/// The steps of a procedure, in order.
pub type Procedure = &'static [Localized];

/// Prepares the shell for every later `etcdctl` command.
pub const CONNECT: Procedure = &[steps::SET_ENDPOINT];
/// Backs up a cluster that is about to be rebuilt.
pub const BACK_UP_DIRECTORIES: Procedure = &[steps::STOP_AND_COPY];
/// Confirms that a quorum works without the members that are to be replaced, and backs it up.
/// The check does not use `--cluster`, which would include those members and so always fail.
pub const CHECK_AND_BACK_UP: Procedure = &[steps::CHECK_HEALTH, steps::SAVE_SNAPSHOT];
/// Brings members back as new members. Requires a healthy quorum without them.
///
/// All removals come first, because etcd adds no member while a voter is unreachable. A member
/// joins as a learner, because a voter would count toward the quorum before it has started.
pub const REPLACE_MEMBERS: Procedure =
    &[steps::REMOVE, steps::ADD_LEARNER, steps::START_EMPTY, steps::PROMOTE];
/// Starts a member that was added but never joined.
pub const START_ADDED_MEMBER: Procedure = &[steps::START_EMPTY];
/// Makes one voter the only member.
pub const FORCE_NEW_CLUSTER: Procedure = &[steps::START_FORCED];
/// Produces the file to restore if a forced member's database might be ahead of its WAL.
pub const SNAPSHOT_AFTER_FORCE: Procedure = &[steps::SAVE_FORCED];
/// Finds the file to restore if no WAL is usable.
pub const CHOOSE_FILE: Procedure = &[steps::COMPARE_FILES];
/// Creates a new cluster from a snapshot or a database. etcd derives the cluster ID and the member
/// IDs from the token and the peer URLs.
pub const RESTORE: Procedure = &[steps::RESTORE_FILE, steps::BUMP_REVISION, steps::START_RESTORED];
/// Frees space after the quota was exceeded. Requires a healthy quorum. Without `--physical`, the
/// compaction would return before the space is free.
pub const COMPACT: Procedure =
    &[steps::CHECK_ALARM, steps::SAVE_SNAPSHOT, steps::DISCARD_HISTORY, steps::DEFRAGMENT];

/// Joins the steps of `procedures` into one paragraph.
pub fn paragraph(procedures: &[&[Localized]]) -> Localized<String> {
    Localized::from_fn(|language| {
        let steps = procedures.iter().copied().flatten();
        let steps: Vec<&str> = steps.map(|step| *step.get(language)).collect();
        steps.join(language.sentence_separator())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Only the English commands are run against etcd.
    #[test]
    fn both_languages_have_the_same_commands() {
        let all = paragraph(&[
            CONNECT,
            BACK_UP_DIRECTORIES,
            CHECK_AND_BACK_UP,
            REPLACE_MEMBERS,
            START_ADDED_MEMBER,
            FORCE_NEW_CLUSTER,
            SNAPSHOT_AFTER_FORCE,
            CHOOSE_FILE,
            RESTORE,
            COMPACT,
        ]);
        let [english, chinese] =
            [&all.en, &all.zh].map(|text| Vec::from_iter(text.split('`').skip(1).step_by(2)));
        assert_eq!(english, chinese);
    }
}
