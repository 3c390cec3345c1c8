//! Headline rules for log repair: a follower rejects a `MsgApp`, and the leader searches for the
//! last index at which both logs match.

use super::*;
use cluster::event::{LogEvent, TruncateReason};
use raft_core::{ProbeStrategy, ProgressState};

/// Describes a follower that truncates entries that conflict with the leader's.
pub(super) fn replaced(_: &Moment, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Truncated {
        node,
        removed,
        reason: TruncateReason::Conflict { leader, index, .. },
    }) = event
    else {
        return None;
    };
    let (value, harmless) = match removed.len() {
        0 => (Arg::Indexes(*index, *index), "told.drops_why"),
        1 => (Arg::Entries(removed.clone()), "told.drops_why"),
        _ => (Arg::Entries(removed.clone()), "told.drops_all_why"),
    };
    let args = facts![node = Node(*node), value, leader = Node(*leader), index];
    let why = [harmless, "told.drops_committed_why"];
    let draft = Draft::new("told.drops", args).why_of(&why);
    Some(draft.otherwise("told.drops_unchecked").why_of(&why))
}

/// Describes a follower that rejects a `MsgApp`.
pub(super) fn refused(step: &Moment, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::AppRejected {
        follower,
        leader,
        index,
        leader_term,
        follower_term,
        hint,
        hint_term,
    }) = event
    else {
        return None;
    };
    let args = facts![
        node = Node(*follower),
        leader = Node(*leader),
        index,
        theirs = leader_term,
        own = follower_term.unwrap_or(0),
        last = step.node(*follower).map_or(*hint, |node| node.log.last),
        hint,
        hint_term
    ];
    let draft = match follower_term {
        Some(_) => Draft::new("told.refuses_append", args),
        None => Draft::new("told.too_short", args).why("told.too_short_why"),
    };
    let hinted = *hint_term > 0;
    Some(
        draft
            .why_if(hinted, "told.hint")
            .forward("told.refuses_next"),
    )
}

/// Describes a leader that lowers a follower's `Next` after a rejection.
pub(super) fn next_moved(_: &Moment, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::RejectHandled {
        leader,
        follower,
        hint,
        hint_term,
        search,
        state,
        next_before,
        next_after,
        strategy,
        stale: false,
        ..
    }) = event
    else {
        return None;
    };
    let args = facts![
        leader = Node(*leader),
        node = Node(*follower),
        next = next_after,
        matched = next_after.saturating_sub(1),
        hint,
        hint_term,
        search
    ];
    let by_one = next_before.saturating_sub(*next_after) == 1;
    let draft = match () {
        () if *state == ProgressState::Replicate => {
            Draft::new("told.back_sure", args).why("told.back_sure_why")
        }
        () if *strategy == ProbeStrategy::Decrement => {
            Draft::new("told.back_one", args).why("told.back_one_paper")
        }
        () if by_one => Draft::new("told.back_one", args),
        () if search < hint && *search > 0 => {
            Draft::new("told.back", args).why("told.back_searched")
        }
        () => Draft::new("told.back", args).why("told.back_hint"),
    };
    Some(draft.forward("told.back_next"))
}
