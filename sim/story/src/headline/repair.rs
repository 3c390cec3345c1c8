//! Headline rules for log repair: a follower rejects a `MsgApp`, and the leader searches for the
//! last index at which both logs match.

use crate::arg::Arg::{self, Node};
use crate::arg::{IntoArg, typed_args};
use crate::draft::Draft;
use crate::keys::Sentence;
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, TruncateReason};
use raft_core::{ProbeStrategy, ProgressState};

/// Describes a follower that truncates entries that conflict with the leader's.
pub(super) fn conflict_truncated(_: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Truncated {
        node,
        removed,
        reason: TruncateReason::Conflict { leader, index, .. },
    }) = event
    else {
        return None;
    };
    let (value, uncommitted_reason) = match removed.len() {
        0 => (Arg::Indexes(*index, *index), Sentence::DropsWhy),
        1 => (Arg::Entries(removed.clone()), Sentence::DropsWhy),
        _ => (Arg::Entries(removed.clone()), Sentence::DropsAllWhy),
    };
    let args = typed_args![node = Node(*node), value, leader = Node(*leader), index];
    let reason = [uncommitted_reason, Sentence::DropsCommittedWhy];
    let draft = Draft::new(Sentence::Drops, args).first_true_reason(&reason);
    Some(
        draft
            .fall_back_to(Sentence::DropsUnchecked)
            .first_true_reason(&reason),
    )
}

/// Describes a follower that rejects a `MsgApp`.
pub(super) fn append_rejected(step: &StepContext, event: &Event) -> Option<Draft> {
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
    let args = typed_args![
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
        Some(_) => Draft::new(Sentence::RefusesAppend, args),
        None => Draft::new(Sentence::TooShort, args).reason(Sentence::TooShortWhy),
    };
    let hinted = *hint_term > 0;
    Some(
        draft
            .reason_if(hinted, Sentence::Hint)
            .suggest_step(Sentence::RefusesNext),
    )
}

/// Describes a leader that lowers a follower's `Next` after a rejection.
pub(super) fn next_lowered(_: &StepContext, event: &Event) -> Option<Draft> {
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
    let args = typed_args![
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
            Draft::new(Sentence::BackSure, args).reason(Sentence::BackSureWhy)
        }
        () if *strategy == ProbeStrategy::Decrement => {
            Draft::new(Sentence::BackOne, args).reason(Sentence::BackOnePaper)
        }
        () if by_one => Draft::new(Sentence::BackOne, args),
        () if search < hint && *search > 0 => {
            Draft::new(Sentence::Back, args).reason(Sentence::BackSearched)
        }
        () => Draft::new(Sentence::Back, args).reason(Sentence::BackHint),
    };
    Some(draft.suggest_step(Sentence::BackNext))
}
