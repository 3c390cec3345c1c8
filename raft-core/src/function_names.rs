//! The names of this crate's traced functions, spelled as in etcd or, for a part, as in Rust.
//!
//! Each `#[traced]` attribute refers to its constant here, and so does the code that analyses
//! calls. A renamed function therefore fails to compile until all of them are changed.

crate::function_names! {
    abortLeaderTransfer, acceptApplying, acceptInProgress, acceptReady, addRequest, Advance,
    append, appendEntry, appliedSnap, appliedTo, applyConfChange, bcastAppend, bcastHeartbeat,
    becomeCandidate, becomeFollower, becomeLeader, becomePreCandidate, BecomeProbe,
    BecomeReplicate, BecomeSnapshot, Bootstrap, campaign, Campaign, check_conf_changes,
    check_quorum, Committed, committedEntryInCurrentTerm, commitTo, count_vote, EnterJoint,
    findConflict, findConflictByTerm, firstIndex, forget_leader, ForgetLeader, forward_proposal,
    handle_append_acceptance, handle_append_rejection, handle_heartbeat_response,
    handle_snap_status, handle_unreachable, handleAppendEntries, handleHeartbeat,
    handleSnapshot, hasUnappliedConfChanges, hup, increaseUncommittedSize, isUpToDate,
    lastIndex, LeaveJoint, loadState, matchTerm, maybeAdvance, maybeAppend, MaybeDecrTo,
    maybeSendAppend, maybeSendSnapshot, MaybeUpdate, MustSync, newLog, newRaft,
    newStorageAppendMsg, newStorageAppendRespMsg, newStorageApplyMsg, newStorageApplyRespMsg,
    nextCommittedEnts, poll, Propose, ProposeConfChange, QuorumActive, ReadIndex, Ready,
    readyWithoutAccept, recvAck, reduceUncommittedSize, releasePendingReadIndexMessages,
    ReportSnapshot, ReportUnreachable, reset, ResetState, responseToReadIndexReq, restore, send,
    sendAppend, sendHeartbeat, sendMsgReadIndexResponse, sendTimeoutNow, SentEntries, Simple,
    stableSnapTo, stableTo, Step, step_higher_term, step_lower_term, step_proposal,
    step_read_index, step_read_index_resp, step_storage_apply_resp, step_transfer_leader,
    step_vote, stepCandidate, stepFollower, stepLeader, switchToConfig, TallyVotes, term,
    tickElection, tickHeartbeat, TransferLeader, truncateAndAppend;
    Inflights { Add, FreeLE }
    MemoryStorage { Append, ApplySnapshot, Compact, CreateSnapshot }
    raft { maybeCommit }
    raftLog { appliedTo, maybeCommit, restore }
    unstable { restore }
}
