//! Keeps the meaning of `call=` in released links, which name fewer calls than are recorded today.

use super::{call_name, stage_of};
use raft_core::calls::Call;

/// Returns the function that a name meant in a release, which ignored an unknown receiver.
pub fn meaning(name: &str) -> &str {
    match name {
        "node.Propose" | "kvstore.Propose" => "Propose",
        "node.Step" => "Step",
        _ => name,
    }
}

/// Returns whether a release recorded the last of these calls too. A link without a step opens
/// the nearest such call, so that it stays at its step.
pub fn has_last(calls: &[Call]) -> bool {
    let [earlier @ .., call] = calls else {
        return false;
    };
    match (call_name(call), stage_of(call)) {
        ("serveChannels", Some(stage)) => !matches!(stage, "TakeReady" | "Advance"),
        ("saveSnap", Some(stage)) => stage == "SnapSave",
        ("maybeTriggerSnapshot", Some(stage)) => stage == "Apply",
        ("raftStorage.ApplySnapshot", _) => !earlier.iter().any(|it| call_name(it) == "replayWAL"),
        _ => true,
    }
}
