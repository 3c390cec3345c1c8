//! Chooses the call that says most about a step.

use super::call_name;
use raft_core::calls::{Call, Value};

/// The functions that decide what a step is about, most important first.
const RANKING: [&str; 29] = [
    "replayWAL",
    "newRaft",
    "MaybeDecrTo",
    "restore",
    "maybeSendSnapshot",
    "becomeLeader",
    "campaign",
    "switchToConfig",
    "maybeAppend",
    "raft.maybeCommit",
    "appendEntry",
    "step_vote",
    "count_vote",
    "check_quorum",
    "becomeFollower",
    "step_transfer_leader",
    "responseToReadIndexReq",
    "sendMsgReadIndexResponse",
    "MaybeUpdate",
    "stableTo",
    "raftLog.appliedTo",
    "handleAppendEntries",
    "handleHeartbeat",
    "handle_heartbeat_response",
    "bcastHeartbeat",
    "readyWithoutAccept",
    "publishEntries",
    "transport.Send",
    "step_proposal",
];

/// The ranked functions that say little if they return `false`.
const ONLY_IF_TRUE: [&str; 2] = ["raft.maybeCommit", "maybeSendSnapshot"];

/// The functions that only pass their work on to another one.
const DISPATCHERS: [&str; 5] = [
    "serveChannels",
    "Step",
    "stepLeader",
    "stepFollower",
    "stepCandidate",
];

/// Returns the index of the call that is selected unless the user chooses another, or `None` if
/// there are no calls.
pub(super) fn default_call(calls: &[Call]) -> Option<usize> {
    let rank = |call: &Call| {
        let name = call_name(call);
        let has_failed = ONLY_IF_TRUE.contains(&name) && call.result() == Some(&Value::Bool(false));
        let rank = RANKING.iter().position(|ranked| *ranked == name);
        rank.filter(|_| !has_failed)
            .unwrap_or(RANKING.len() + usize::from(DISPATCHERS.contains(&name)))
    };
    (0..calls.len()).min_by_key(|index| rank(&calls[*index]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_listed_name_is_in_the_catalogue() {
        for name in RANKING.iter().chain(&ONLY_IF_TRUE).chain(&DISPATCHERS) {
            assert!(inspector::catalogue::find(name).is_some(), "{name}");
        }
    }
}
