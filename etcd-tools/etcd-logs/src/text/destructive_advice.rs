//! The advice that can lose data. Each text states its precondition, and continues with shared
//! procedures that start with a backup.
use bilingual::Localized;
use catalogues::logs::destructive_advice as templates;
use catalogues::procedure::{
    self, BACK_UP_DIRECTORIES, CHECK_AND_BACK_UP, CHOOSE_FILE, CONNECT, REPLACE_MEMBERS, RESTORE,
    paragraph,
};
use std::sync::LazyLock;

/// A template that is joined from several parts when it is first used.
pub(crate) type Advice = LazyLock<Localized<String>>;

/// Requires a healthy quorum without the member.
pub(crate) static REPLACE_DAMAGED: Advice = Advice::new(|| replace(templates::DAMAGED));
/// Requires a healthy quorum without the member, which might still be the one with the data.
pub(crate) static REPLACE_FOREIGN: Advice = Advice::new(|| replace(templates::FOREIGN));
/// Requires a healthy quorum without the member.
pub(crate) static ADD_AGAIN: Advice = Advice::new(|| replace(templates::REMOVED));
/// Requires a healthy quorum.
pub(crate) static COMPACT: Advice =
    Advice::new(|| paragraph(&[&[templates::CLUSTER_HEALTHY], CONNECT, procedure::COMPACT]));
/// Requires that the damaged member is the cluster's only voter.
pub(crate) static RESTORE_ONLY_MEMBER: Advice = Advice::new(|| {
    paragraph(&[
        &[templates::ONLY_VOTER],
        BACK_UP_DIRECTORIES,
        CHOOSE_FILE,
        RESTORE,
        &[templates::LIST_LAST_WRITES],
    ])
});
/// Requires that too many voters are known to be down when the logs end. Only the data directories
/// show which member to force, so `raftglass wal` prints that procedure.
pub(crate) static REBUILD_CLUSTER: Advice = Advice::new(|| {
    paragraph(&[
        &[templates::START_OR_REBUILD],
        BACK_UP_DIRECTORIES,
        &[templates::FORCE_OR_RESTORE],
        RESTORE,
    ])
});

fn replace(reason: Localized) -> Localized<String> {
    paragraph(&[&[reason, templates::OTHERS_HEALTHY], CONNECT, CHECK_AND_BACK_UP, REPLACE_MEMBERS])
}
