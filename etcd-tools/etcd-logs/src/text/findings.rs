//! The templates for each kind of finding.
//!
//! [`Placeholder`](crate::placeholder::Placeholder) describes the values that they insert.
//! `subject` is the affected member at the start of a sentence, and `members` is the size of
//! the cluster. These flags are empty values that select an optional part:
//!
//! | Flag | Present if |
//! |---|---|
//! | `likely` | the finding is not proved |
//! | `has-log`, `no-log` | the affected member's log is among the files, or is not |
//! | `has-late` | the evidence is a late heartbeat without a slow sync |
//! | `no-witness` | no other log shows whether the cluster had a leader |
//! | `no-pre-vote` | pre-vote is off |
use crate::finding::FindingKind;
use bilingual::Localized;
use catalogues::logs::findings;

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

/// Gathers the templates of one finding from its group in the catalogue.
macro_rules! templates {
    ($group:ident) => {
        FindingTemplates {
            headline: findings::$group::HEADLINE,
            why: findings::$group::WHY,
            alternatives: findings::$group::ALTERNATIVES,
            advice: findings::$group::ADVICE,
        }
    };
}

/// Returns the templates for a kind of finding.
pub(crate) fn finding_templates(kind: FindingKind) -> FindingTemplates {
    match kind {
        FindingKind::SlowDisk => templates!(slow_disk),
        FindingKind::SlowWrites => templates!(slow_writes),
        FindingKind::StoodStill => templates!(stood_still),
        FindingKind::AllStoodStill => templates!(all_stood_still),
        FindingKind::LateHeartbeats => templates!(late_heartbeats),
        FindingKind::DiskFull => templates!(disk_full),
        FindingKind::DamagedLog => templates!(damaged_log),
        FindingKind::SpaceExceeded => templates!(space_exceeded),
        FindingKind::Defragmented => templates!(defragmented),
        FindingKind::Killed => templates!(killed),
        FindingKind::OutOfMemory => templates!(out_of_memory),
        FindingKind::Failed => templates!(failed),
        FindingKind::Stopped => templates!(stopped),
        FindingKind::NoLeaderYet => templates!(no_leader_yet),
        FindingKind::EverybodyStopped => templates!(everybody_stopped),
        FindingKind::AllCrashed => templates!(all_crashed),
        FindingKind::Network => templates!(network),
        FindingKind::DisruptiveMember => templates!(disruptive_member),
        FindingKind::NeverReachable => templates!(never_reachable),
        FindingKind::Certificates => templates!(certificates),
        FindingKind::LostContact => templates!(lost_contact),
        FindingKind::Unheard => templates!(unheard),
        FindingKind::Mute => templates!(mute),
        FindingKind::FarBehind => templates!(far_behind),
        FindingKind::ClocksDiffer => templates!(clocks_differ),
        FindingKind::QuorumLost => templates!(quorum_lost),
        FindingKind::WrongCluster => templates!(wrong_cluster),
        FindingKind::Removed => templates!(removed),
        FindingKind::HandedOver => templates!(handed_over),
        FindingKind::Unknown => templates!(unknown),
    }
}
