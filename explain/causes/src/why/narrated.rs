//! The headlines that say what a value is waiting for.

use super::watch::Watch;
use i18n::keys;
use narration::{Matter, StepReports};
use timeline::Variable;

/// Returns whether the headline of `step` says that the watched value is waiting.
pub(super) fn is_about_wait(step: &StepReports, watch: Watch) -> bool {
    let headlines: &[_] = match watch.variable {
        Variable::Committed => &[
            keys::TOLD_UNDER_WAY,
            keys::TOLD_STUCK,
            keys::TOLD_DISKS_STALLED,
            keys::TOLD_WAITS_COMMIT,
            keys::TOLD_WAITS_LINK,
        ],
        Variable::Applied | Variable::LastApplied => &[keys::TOLD_WAITS_APPLY],
        Variable::Role => &[keys::TOLD_COUNTS, keys::TOLD_PRE_COUNTS],
        Variable::Match(_) | Variable::Next(_) | Variable::State(_) => &[
            keys::TOLD_WAITS_ACK,
            keys::TOLD_WAITS_LINK,
            keys::TOLD_WINDOW,
            keys::TOLD_WINDOW_BYTES,
            keys::TOLD_PROBE_PAUSES,
            keys::TOLD_WAITS_PROBING,
            keys::TOLD_WAITS_SNAPSHOT,
        ],
        Variable::Term | Variable::Entry(_) => &[],
    };
    let is_about_watched = match step.subject.matter {
        Matter::Election { candidate: node, .. } | Matter::Log(node) => {
            node == watch.follower().unwrap_or(watch.node)
        }
        _ => true,
    };
    step.keys().next().is_some_and(|headline| headlines.contains(&headline)) && is_about_watched
}
