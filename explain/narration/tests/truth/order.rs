//! Judges the order of a step's reports: causes come before their effects.

use crate::audit::Report;
use crate::judge::{Judge, Verdict};
use crate::oracle::{Oracle, is_input};
use cluster::event::{Event, MachineEvent};
use i18n::keys::*;

const NEW_TERM: &[Key] = &[TOLD_NEW_TERM, TOLD_FOLLOWS, TOLD_DEPOSED, TOLD_DEPOSED_VOTE];
const DENIALS: &[Key] = &[TOLD_REFUSES_EMPTY, TOLD_REFUSES_SHORT, TOLD_REFUSES_TERM];
const REJECTIONS: &[Key] = &[TOLD_REFUSES_APPEND, TOLD_TOO_SHORT];
const LOG_CHANGES: &[Key] =
    &[TOLD_DROPS, TOLD_IN_MEMORY, TOLD_SNAPSHOT_IGNORED, TOLD_SNAPSHOT_RESTORED];
const BACKOFFS: &[Key] = &[TOLD_BACK, TOLD_BACK_NONE, TOLD_BACK_ONE, TOLD_BACK_SURE];
const RESUMPTIONS: &[Key] = &[TOLD_RESUMES, TOLD_HEARTBEAT_PROMPTS, TOLD_REPLICATES];
const COMMITS: &[Key] = &[TOLD_KNOWS, TOLD_KNOWS_ALL, TOLD_SURVIVED];
const PAUSES: &[Key] = &[TOLD_PROBE_PAUSES, TOLD_WINDOW_BYTES, TOLD_WINDOW];
const PROPOSALS: &[Key] = &[TOLD_TAKES, TOLD_TAKES_ALONE, TOLD_CHANGE];
const CRASHES: &[Key] = &[TOLD_CRASH_SAFE, TOLD_CRASH_COPY, TOLD_CRASH_LOSES];

/// Pairs of headlines of which the first causes the second, if one input leads to both.
const CAUSES_AND_EFFECTS: &[(&[Key], &[Key])] = &[
    (NEW_TERM, DENIALS),
    (NEW_TERM, REJECTIONS),
    (NEW_TERM, LOG_CHANGES),
    (NEW_TERM, &[TOLD_VOTES, TOLD_LEARNS]),
    (&[TOLD_DROPS], &[TOLD_IN_MEMORY]),
    (LOG_CHANGES, &[TOLD_LEARNS]),
    (BACKOFFS, &[TOLD_RESUMES, TOLD_ENTERS_PROBE]),
    (RESUMPTIONS, COMMITS),
    (RESUMPTIONS, &[TOLD_NEEDS_SNAPSHOT]),
    (COMMITS, &[TOLD_HANDS_OVER]),
    (PROPOSALS, PAUSES),
    (PROPOSALS, &[TOLD_NEEDS_SNAPSHOT, TOLD_SNAPSHOT_WITHHELD]),
    (&[TOLD_LOST], &[TOLD_UNREACHABLE, TOLD_SNAPSHOT_LOST]),
    (&[TOLD_ELECTED], &[TOLD_TWO_LEAD]),
    (&[TOLD_CHANGE_APPLIED], &[TOLD_STOPS_LEADING, TOLD_TRANSFER_ABORTED]),
    (&[TOLD_SNAPSHOT], &[TOLD_COMPACTED, TOLD_COMPACTION_STARTS]),
    (&[TOLD_PANICKED], CRASHES),
    (CRASHES, &[TOLD_GAVE_UP, TOLD_FAILED]),
];

/// The reasons for a fallback to a snapshot, in the order in which the leader takes these steps.
const FALLBACK_STEPS: &[&[Key]] = &[
    &[TOLD_ENTERS_PROBE, TOLD_FIRST_ENTERS_PROBE, TOLD_RESUMES],
    &[TOLD_BACK_SNAPSHOT_WHY, TOLD_NEEDS_SNAPSHOT_WHY],
    &[TOLD_NEEDS_SNAPSHOT_MOVES, TOLD_ENTERS_SNAPSHOT],
];

/// Returns what is wrong with the order of `reports`, which are those of the oracle's last step.
pub(crate) fn faults(oracle: &mut Oracle, reports: &[Report]) -> Vec<String> {
    let mut faults = faults_between(oracle, reports);
    faults.extend(reports.iter().filter_map(fault_within));
    faults
}

/// Judges the order of the sentences in one report.
fn fault_within(report: &Report) -> Option<String> {
    let step_of = |key| FALLBACK_STEPS.iter().position(|keys| keys.contains(key));
    let is_in_order = report.sentences.iter().filter_map(step_of).is_sorted();
    (!is_in_order).then(|| format!("Reasons out of order: {:?}", report.sentences[0]))
}

/// Judges the order of the reports by their headlines.
fn faults_between(oracle: &mut Oracle, reports: &[Report]) -> Vec<String> {
    let is_resumption =
        matches!(oracle.events.first(), Some(Event::Machine(MachineEvent::ProcessResumed { .. })));
    if is_resumption && oracle.handles_several_inputs {
        return Vec::from_iter(fault_in_batch(oracle, reports));
    }
    let first = |keys: &[Key]| reports.iter().position(|it| keys.contains(&it.sentences[0]));
    let reversed = CAUSES_AND_EFFECTS.iter().filter_map(|(causes, effects)| {
        let (cause, effect) = (first(causes)?, first(effects)?);
        let [cause_key, effect_key] = [cause, effect].map(|at| reports[at].sentences[0]);
        (effect < cause).then(|| format!("{effect_key:?} precedes its cause {cause_key:?}"))
    });
    reversed.collect()
}

/// Judges a step in which a node handles several inputs. Each headline must be true of a single
/// input, and those inputs must be in order.
fn fault_in_batch(oracle: &mut Oracle, reports: &[Report]) -> Option<String> {
    let events = std::mem::take(&mut oracle.events);
    let mut inputs = events.chunk_by(|_, next| !is_input(next)).peekable();
    let unmatched = reports.iter().find(|report| {
        while let Some(input) = inputs.peek() {
            oracle.events = input.to_vec();
            if Judge::new(oracle, &report.args).verdict(report.sentences[0]) == Verdict::True {
                return false;
            }
            inputs.next();
        }
        true
    });
    oracle.events = events;
    unmatched.map(|report| format!("Out of order in a batch: {:?}", report.sentences[0]))
}
