//! Chooses the call that says most about a step.

use super::{Calls, is_host_call};
use crate::function::{self, Name};
use raft_core::StateType;
use raft_core::calls::{Call, Value};

/// The functions that decide what a step is about, most important first.
const RANKING: [Name; 26] = [
    function::newRaft,
    function::MaybeDecrTo,
    function::restore,
    function::maybeSendSnapshot,
    function::becomeLeader,
    function::campaign,
    function::switchToConfig,
    function::maybeAppend,
    function::raft::maybeCommit,
    function::appendEntry,
    function::step_vote,
    function::count_vote,
    function::check_quorum,
    function::becomeFollower,
    function::step_transfer_leader,
    function::responseToReadIndexReq,
    function::sendMsgReadIndexResponse,
    function::MaybeUpdate,
    function::stableTo,
    function::raftLog::appliedTo,
    function::handleAppendEntries,
    function::handleHeartbeat,
    function::handle_heartbeat_response,
    function::bcastHeartbeat,
    function::readyWithoutAccept,
    function::step_proposal,
];

/// The ranked functions that say little if they return `false`.
const ONLY_IF_TRUE: [Name; 2] = [function::raft::maybeCommit, function::maybeSendSnapshot];

/// The functions that only pass their work on to another one.
const DISPATCHERS: [Name; 4] =
    [function::Step, function::stepLeader, function::stepFollower, function::stepCandidate];

pub fn is_dispatcher(name: Name) -> bool {
    DISPATCHERS.contains(&name)
}

/// Returns the index of the call that gives a node this role.
pub(super) fn call_that_sets(calls: &Calls, role: StateType) -> Option<usize> {
    let name = match role {
        StateType::Follower => function::becomeFollower,
        StateType::PreCandidate => function::becomePreCandidate,
        StateType::Candidate => function::becomeCandidate,
        StateType::Leader => function::becomeLeader,
    };
    calls.named(name).next()
}

/// Returns the index of the call that is selected unless the user chooses another, or `None` if
/// only the host's functions ran.
pub(super) fn default_call(calls: &Calls) -> Option<usize> {
    let rank = |call: &Call| {
        let name = call.name();
        let has_failed = ONLY_IF_TRUE.contains(&name) && call.result() == Some(&Value::Bool(false));
        let rank = RANKING.iter().position(|ranked| *ranked == name);
        rank.filter(|_| !has_failed).unwrap_or(RANKING.len() + usize::from(is_dispatcher(name)))
    };
    let ported = calls.listed().filter(|at| !is_host_call(&calls[*at]));
    ported.min_by_key(|index| rank(&calls[*index]))
}
