//! Keeps the meaning of `call=` in released links, which name fewer calls than are recorded today.

use super::stage_of;
use crate::function;
use cluster::view::HostStage::{Advance, Apply, SnapSave, TakeReady};
use raft_core::calls::Call;

/// The functions whose names a release took for another one, each with that other function.
const MEANINGS: [(function::Name, function::Name); 3] = [
    (function::node::Propose, function::Propose),
    (function::kvstore::Propose, function::Propose),
    (function::node::Step, function::Step),
];

/// Returns the function that a name meant in a release, which ignored an unknown receiver.
pub fn meaning(name: &str) -> &str {
    let found = MEANINGS.iter().find(|(written, _)| written.as_str() == name);
    found.map_or(name, |(_, meant)| meant.as_str())
}

/// Returns whether a release recorded the last of these calls too. A link without a step opens
/// the nearest such call, so that it stays at its step.
pub fn has_last(calls: &[Call]) -> bool {
    let [earlier @ .., call] = calls else {
        return false;
    };
    let stage = || calls.iter().rev().find_map(stage_of);
    match call.name() {
        function::serveChannels => !matches!(stage(), Some(TakeReady | Advance)),
        function::saveSnap => stage() == Some(SnapSave),
        function::maybeTriggerSnapshot => stage() == Some(Apply),
        function::raftStorage::ApplySnapshot => {
            !earlier.iter().any(|it| it.name() == function::replayWAL)
        }
        _ => true,
    }
}
