//! The script keywords for roles, `Progress` states, host stages and other enums.
use cluster::view::{Durability, HostStage, HostThread};
use raft_core::{ConfChangeTransition, ProgressState};

pub(super) const ROLES: [&str; 4] = ["follower", "candidate", "leader", "pre-candidate"];

/// The keywords for the states of a `Progress`.
pub(super) const STATES: [&str; 3] = ["probe", "replicate", "snapshot"];

pub(super) const DURABILITIES: [&str; 3] = ["unstable", "written", "stored"];

pub(super) fn durability(durability: Durability) -> &'static str {
    match durability {
        Durability::Unstable => "unstable",
        Durability::Written => "written",
        Durability::Stored => "stored",
    }
}

/// `idle`, followed by the keyword for each stage in the order of `HostStage::ALL`.
pub(super) const NEXT_STAGES: [&str; 15] = [
    "idle",
    "take-ready",
    "snap-save",
    "snap-mark",
    "wal-save",
    "wal-sync",
    "snap-install",
    "storage-append",
    "send",
    "apply",
    "snap-take",
    "snap-record",
    "compact",
    "respond",
    "advance",
];

/// The keywords for the threads of asynchronous storage writes.
pub(super) const THREADS: [&str; 2] = ["append", "apply"];

pub(super) fn thread(thread: HostThread) -> &'static str {
    match thread {
        HostThread::Append => "append",
        HostThread::Apply => "apply",
    }
}

/// Parses one of [`THREADS`]. Any other word yields the append thread.
pub(super) fn parse_thread(word: &str) -> HostThread {
    match word {
        "apply" => HostThread::Apply,
        _ => HostThread::Append,
    }
}

/// The keywords for the transitions of a membership change.
pub(super) const TRANSITIONS: [&str; 3] = ["auto", "implicit", "explicit"];

pub(super) fn state(state: ProgressState) -> &'static str {
    match state {
        ProgressState::Probe => "probe",
        ProgressState::Replicate => "replicate",
        ProgressState::Snapshot => "snapshot",
    }
}

/// Returns the keyword for the stage that a host runs next, or `idle` for `None`.
pub(super) fn next_stage(stage: Option<HostStage>) -> &'static str {
    stage.map_or("idle", |stage| NEXT_STAGES[stage_index(stage) + 1])
}

/// Parses the name of a completed stage, such as `wal-saved`.
pub(super) fn parse_stage(done: &str) -> Option<HostStage> {
    let index = HostStage::DONE.iter().position(|word| *word == done)?;
    Some(HostStage::ALL[index])
}

fn stage_index(stage: HostStage) -> usize {
    let index = HostStage::ALL.iter().position(|other| *other == stage);
    index.unwrap_or(0)
}

/// Parses one of [`TRANSITIONS`]. Any other word yields the automatic transition.
pub(super) fn parse_transition(word: &str) -> ConfChangeTransition {
    match word {
        "implicit" => ConfChangeTransition::ConfChangeTransitionJointImplicit,
        "explicit" => ConfChangeTransition::ConfChangeTransitionJointExplicit,
        _ => ConfChangeTransition::ConfChangeTransitionAuto,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_stage_has_its_keywords() {
        for (index, stage) in HostStage::ALL.into_iter().enumerate() {
            assert_eq!(parse_stage(&stage.to_string()), Some(stage));
            assert_eq!(next_stage(Some(stage)), NEXT_STAGES[index + 1]);
        }
    }
}
