//! The templates for each kind of finding, in one module per topic.
//!
//! [`Placeholder`](crate::placeholder::Placeholder) describes the values that they insert.
//! `{subject}` is the affected member at the start of a sentence, and `{members}` is the size of
//! the cluster. These flags are empty values that select an optional part:
//!
//! | Flag | Present if |
//! |---|---|
//! | `{likely}` | the finding is not proved |
//! | `{has-log}`, `{no-log}` | the affected member's log is among the files, or is not |
//! | `{has-late}` | the evidence is a late heartbeat without a slow sync |
//! | `{no-witness}` | no other log shows whether the cluster had a leader |
//! | `{no-pre-vote}` | pre-vote is off |
use crate::finding::FindingKind;
use bilingual::Localized;

/// The templates from which an [`Explanation`](crate::Explanation) is built.
pub(crate) struct FindingTemplates {
    /// The cause, in a sentence that also works in the summary. It must not consist of optional
    /// parts only.
    pub headline: Localized,
    /// The evidence and its consequence, or why the finding is harmless.
    pub why: Localized,
    /// Other possible causes, and how to rule them out. Empty if there are none.
    pub alternatives: Localized,
    /// The default advice. It must never discard data: such advice belongs in `destructive_advice`.
    pub advice: Localized,
}

/// Defines a constant for each row of a table, and a test that checks every template in the table.
macro_rules! finding_table {
    ($($name:ident { $($field:ident: { en: $en:literal, zh: $zh:literal, },)* })*) => {
        $(pub(super) const $name: super::FindingTemplates = super::FindingTemplates {
            $($field: bilingual::Localized { en: $en, zh: $zh },)*
        };)*

        #[cfg(test)]
        #[test]
        fn templates_have_the_same_placeholders_in_both_languages() {
            $($(assert_eq!($name.$field.check(), Ok(()), "{}", $en);)*)*
        }
    };
}

mod cluster;
mod network;
mod process;
mod storage;

/// Returns the templates for a kind of finding.
pub(crate) fn finding_templates(kind: FindingKind) -> FindingTemplates {
    match kind {
        FindingKind::SlowDisk => storage::SLOW_DISK,
        FindingKind::SlowWrites => storage::SLOW_WRITES,
        FindingKind::StoodStill => storage::STOOD_STILL,
        FindingKind::AllStoodStill => storage::ALL_STOOD_STILL,
        FindingKind::LateHeartbeats => storage::LATE_HEARTBEATS,
        FindingKind::DiskFull => storage::DISK_FULL,
        FindingKind::DamagedLog => storage::DAMAGED_LOG,
        FindingKind::SpaceExceeded => storage::SPACE_EXCEEDED,
        FindingKind::Defragmented => storage::DEFRAGMENTED,
        FindingKind::Killed => process::KILLED,
        FindingKind::OutOfMemory => process::OUT_OF_MEMORY,
        FindingKind::Failed => process::FAILED,
        FindingKind::Stopped => process::STOPPED,
        FindingKind::NoLeaderYet => process::NO_LEADER_YET,
        FindingKind::EverybodyStopped => process::EVERYBODY_STOPPED,
        FindingKind::AllCrashed => process::ALL_CRASHED,
        FindingKind::Network => network::NETWORK,
        FindingKind::DisruptiveMember => network::DISRUPTIVE_MEMBER,
        FindingKind::NeverReachable => network::NEVER_REACHABLE,
        FindingKind::Certificates => network::CERTIFICATES,
        FindingKind::LostContact => network::LOST_CONTACT,
        FindingKind::Unheard => network::UNHEARD,
        FindingKind::Mute => network::MUTE,
        FindingKind::FarBehind => network::FAR_BEHIND,
        FindingKind::ClocksDiffer => network::CLOCKS_DIFFER,
        FindingKind::QuorumLost => cluster::QUORUM_LOST,
        FindingKind::WrongCluster => cluster::WRONG_CLUSTER,
        FindingKind::Removed => cluster::REMOVED,
        FindingKind::HandedOver => cluster::HANDED_OVER,
        FindingKind::Unknown => cluster::UNKNOWN,
    }
}
