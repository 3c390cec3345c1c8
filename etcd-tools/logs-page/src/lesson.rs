//! Maps each kind of finding to the lesson that explains its background.
use bilingual::Localized;
use catalogues::logs::page as templates;
use etcd_logs::FindingKind;

/// A link to a built-in lesson.
pub(crate) struct Lesson {
    /// The name of the lesson's directory in `lessons/`.
    pub directory: &'static str,
    /// The duration that the lesson announces.
    pub minutes: u8,
    /// The background of the finding, in two sentences.
    pub summary: Localized,
}

/// Returns the lesson for a kind of finding, or `None` if the finding does not involve Raft.
pub(crate) fn lesson_for(kind: FindingKind) -> Option<Lesson> {
    let (directory, minutes, summary) = match kind {
        FindingKind::NoLeaderYet
        | FindingKind::NeverReachable
        | FindingKind::Killed
        | FindingKind::OutOfMemory => ("02-an-election", 8, templates::LESSON_ELECTION),
        FindingKind::SlowDisk => ("05-the-ready-loop", 9, templates::LESSON_READY_LOOP),
        FindingKind::FarBehind => ("11-snapshots-and-compaction", 10, templates::LESSON_SNAPSHOTS),
        FindingKind::DamagedLog | FindingKind::DiskFull => {
            ("12-restart-from-the-wal", 9, templates::LESSON_RESTART)
        }
        FindingKind::DisruptiveMember => {
            ("15-a-node-that-comes-back", 9, templates::LESSON_RETURNING_NODE)
        }
        FindingKind::WrongCluster | FindingKind::Removed => {
            ("22-changing-the-members", 11, templates::LESSON_MEMBERSHIP)
        }
        FindingKind::HandedOver | FindingKind::Stopped => {
            ("23-handing-over", 8, templates::LESSON_TRANSFER)
        }
        FindingKind::Failed
        | FindingKind::SpaceExceeded
        | FindingKind::Certificates
        | FindingKind::ClocksDiffer => {
            return None;
        }
        _ => ("14-a-leader-that-is-cut-off", 7, templates::LESSON_ISOLATED_LEADER),
    };
    Some(Lesson { directory, minutes, summary })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lessons_exist_and_take_as_long_as_announced() {
        for kind in [
            FindingKind::Killed,
            FindingKind::SlowDisk,
            FindingKind::FarBehind,
            FindingKind::DamagedLog,
            FindingKind::DisruptiveMember,
            FindingKind::Removed,
            FindingKind::Stopped,
            FindingKind::Network,
        ] {
            let lesson = lesson_for(kind).expect("the finding has a lesson");
            let lessons = concat!(env!("CARGO_MANIFEST_DIR"), "/../../lessons");
            let text = std::fs::read_to_string(format!("{lessons}/{}/en.md", lesson.directory));
            let minutes = format!("\nminutes: {}\n", lesson.minutes);
            assert!(text.expect("the lesson exists").contains(&minutes), "{kind:?}");
        }
    }
}
