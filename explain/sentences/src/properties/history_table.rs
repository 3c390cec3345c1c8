//! Lists the sentences of the history, the results and the parts of a backoff, with their claims.
//!
//! A sentence without claims repeats what the history has recorded up to the step that is shown.
//! The oracle in `explain/history/tests/history/` checks all of them independently.

use super::{Row, row};
use crate::claims::Claim::*;
use crate::fact::*;
use i18n::keys::*;

#[rustfmt::skip]
pub(super) const SENTENCES: &[Row] = &[
    // Rows, whose claims are checked at their own step.
    row(&[
        ROW_CRASH, ROW_RESTART, ROW_PAUSE, ROW_RESUME, ROW_CAMPAIGN, ROW_STALL, ROW_RESUME_DISK,
        ROW_LOSE_DISK, ROW_SNAPSHOT, ROW_ISOLATE, ROW_PARTITION, ROW_HEAL, ROW_DROP, ROW_ELECTED,
        ROW_STEPS_DOWN, ROW_ELECTIONS_FAIL, ROW_MEMBERS, ROW_VIOLATION, ROW_PROPOSE, ROW_READ,
        ROW_DELIVER, ROW_EVENT, ROW_RETRY, ROW_PRE_VOTES_FAIL, ROW_COMMITTED,
        ROW_INHERITED, ROW_COMMITTED_AFTER_ALL, ROW_SKIPPED, ROW_REPEATED, ROW_REPEATED_AFTER,
        ROW_NEVER, ROW_CHANGE_IGNORED, ROW_REPLACED, ROW_WIPED, ROW_VANISHED, ROW_UNDECIDED_AGAIN,
        ROW_SWAPS, ROW_DOES_NOT_SWAP, ROW_OUTSIDE_WINDOW, ROW_LOSES, ROW_DISCARDS,
        ROW_READ_ANSWERED, ROW_STALE_READ, ROW_READ_TIMED_OUT, ROW_READ_DROPPED,
        ROW_READ_UNANSWERED, ROW_TRANSFER_TIMED_OUT, ROW_TRANSFER_NEEDLESS, ROW_TRANSFER_FAILED,
        ROW_CUT_LINKS, ROW_RESTORE_LINKS, ROW_LOAD, ROW_LOAD_OFF, ROW_SNAPSHOT_AGAIN, ROW_RECONNECT,
        ROW_JOINT,
    ]),
    row(&[ROW_CATCHES_UP, ROW_CATCHES_UP_AFTER]).claims(&[HasCaughtUp(nodes)]).shared(nodes),
    row(&[ROW_KEEPS_UP, ROW_KEEPS_UP_AFTER]).claims(&[KeepsUp(nodes)]).shared(nodes),
    row(&[ROW_PRE_VOTE_ENDS]).claims(&[Follows { node: nodes, leader }]).shared(nodes),
    row(&[ROW_FALLS_BEHIND]).claims(&[MatchLags { leader, node: nodes }]),
    row(&[CAUSE_LATER_TERM, CAUSE_CHECK_QUORUM, CAUSE_NOT_VOTER]),
    row(&[CAUSE_COMMIT_FALLS, CAUSE_INVARIANT, CAUSE_TARGET_LATE]),
    row(&[CAUSE_REPLICATION_WAITS, CAUSE_COMPACTED_MEANWHILE, CAUSE_SNAPSHOT_LOST]),

    // Fates and reasons.
    row(&[
        FATE_COMMITTED, FATE_COMMITTED_OFTEN, FATE_NEVER, FATE_UNDECIDED, FATE_WAS_REPLACED,
        FATE_WAS_LOST, FATE_HOLDERS, FATE_HELD_BACK, FATE_ON_MAJORITY, FATE_ACKNOWLEDGED,
        FATE_CRASH, FATE_DISK_LOST, FATE_NOT_ACCEPTED, FATE_NODE_DOWN, FATE_MESSAGE_LOST,
        FATE_BLOCKED, FATE_CANCELLED, FATE_FORWARDING_LOST,
        FATE_OVERWRITTEN, FATE_IN_TRANSIT, FATE_RETRY, FATE_DROPPED, FATE_DROPPED_LEADERLESS,
        FATE_DROPPED_TRANSFER, FATE_DROPPED_QUOTA, FATE_DROPPED_NOT_FORWARDING,
        FATE_DROPPED_REMOVED, FATE_CHANGE_PENDING, FATE_STILL_JOINT, FATE_NOT_JOINT,
        FATE_ATTEMPT_DROPPED, FATE_ATTEMPT_TIMED_OUT, FATE_ATTEMPT_UNANSWERED, FATE_DISCARDED_COPY,
        FATE_SKIPPED, FATE_REPEATED, FATE_NOT_SWAPPED, FATE_OUTSIDE_WINDOW, FATE_STALE,
    ]),
    row(&[FATE_REPLACED, FATE_OUTDATED, FATE_COMMITTED_COPY]).claims(&[ShowsCommit(index)]),
    row(&[FATE_REVOKED, FATE_UNSAFE]).claims(&[Not(&GuaranteesHold)]),
    row(&[FATE_IN_LOGS]).claims(&[InLog(nodes)]),

    // Results.
    row(&[
        CONCLUSION_STALE_READ, CONCLUSION_LOST_WITH, CONCLUSION_LOST_WITH_BUT_SURVIVED,
        CONCLUSION_ONLY_IN_MEMORY, CONCLUSION_NEVER, CONCLUSION_CHANGE_IGNORED,
        CONCLUSION_UNDECIDED, CONCLUSION_NOT_SWAPPED, CONCLUSION_OUTSIDE_WINDOW, CONCLUSION_SKIPPED,
        CONCLUSION_REPEATED, CONCLUSION_READ_ANSWERED, CONCLUSION_READ_TIMED_OUT,
        CONCLUSION_READ_DROPPED, CONCLUSION_READ_UNANSWERED, CONCLUSION_TRANSFER_TIMED_OUT,
        CONCLUSION_TRANSFER_NEEDLESS, CONCLUSION_TRANSFER_FAILED, CONCLUSION_MEMBERS,
        CONCLUSION_JOINT, CONCLUSION_COMMITTED_UNKNOWN, CONCLUSION_PAUSED,
        CONCLUSION_STALLED, CONCLUSION_LOSSY, CONCLUSION_LINKS_CUT,
    ]),
    row(&[
        CONCLUSION_VIOLATION, CONCLUSION_EARLIER_VIOLATION, CONCLUSION_EARLIER_LOSS,
        CONCLUSION_REPLACED, CONCLUSION_WIPED, CONCLUSION_VANISHED,
    ]).claims(&[Not(&GuaranteesHold)]),
    row(&[CONCLUSION_LEADER_LACKS]).claims(&[IsLeader(node), Not(&GuaranteesHold)]),
    row(&[CONCLUSION_WAITS, CONCLUSION_NO_QUORUM, CONCLUSION_NO_NODE_HAS_QUORUM])
        .claims(&[Not(&SomeNodeLeadsQuorum)]),
    row(&[CONCLUSION_REPEATED_AFTER]).claims(&[HasApplied(node, index)]),
    row(&[CONCLUSION_NEW_LEADER, CONCLUSION_LEADER_AGAIN, CONCLUSION_STILL_LEADS])
        .claims(&[LeadsQuorum(node)]),
    row(&[CONCLUSION_DISCARDED, CONCLUSION_RECOVERED, CONCLUSION_CAUGHT_UP])
        .claims(&[HasCaughtUp(nodes)]).shared(nodes),
    row(&[CONCLUSION_COMMITTED]).claims(&[ShowsCommit(index)]),
    row(&[CONCLUSION_APPLIED, CONCLUSION_APPLIED_EVERYWHERE])
        .claims(&[HasApplied(nodes, index)]).shared(nodes),
    row(&[CONCLUSION_DOWN]).claims(&[Not(&IsRunning(nodes))]).shared(nodes),
    row(&[CONCLUSION_LEADERS]).claims(&[LeadsQuorum(node), IsLeader(nodes)]).shared(nodes),
    row(&[CONCLUSION_CUT_OFF]).claims(&[
        Not(&CanReceive { to: nodes, from: leader }), Not(&CanReceive { to: leader, from: nodes }),
    ]).shared(nodes),
    row(&[CONCLUSION_HEARS_NOTHING])
        .claims(&[Not(&CanReceive { to: nodes, from: leader })]).shared(nodes),
    row(&[CONCLUSION_UNHEARD]).claims(&[
        CanReceive { to: nodes, from: leader }, Not(&CanReceive { to: leader, from: nodes }),
    ]).shared(nodes),
    row(&[CONCLUSION_MATCH_LAGS]).claims(&[
        CanReceive { to: nodes, from: leader }, Not(&CanReceive { to: leader, from: nodes }),
        MatchLags { leader, node: nodes },
    ]).shared(nodes),

    // The state under steady writes.
    row(&[
        CONCLUSION_LOAD_NO_LEADER, CONCLUSION_LOAD_CLIENT,
        CONCLUSION_LOAD_CLOCK_OFF, CONCLUSION_LOAD_CLIENT_TO_OTHER, CONCLUSION_LOAD_RATE,
        CONCLUSION_LOAD_UNBATCHED,
    ]),
    row(&[
        CONCLUSION_LOAD_LEADS, CONCLUSION_LOAD_COMMITS, CONCLUSION_LOAD_CLIENT_STRANDED,
    ]).claims(&[IsLeader(node)]),
    row(&[CONCLUSION_LOAD_CLIENT_TO_LEADER]).claims(&[IsLeader(peer)]),

    // The lettered parts of a backoff.
    row(&[
        BACKOFF_NO_ENTRY, BACKOFF_OTHER_TERM, BACKOFF_HINT_ZERO, BACKOFF_HINT_INDEX, BACKOFF_HINT,
        BACKOFF_LIMITED, BACKOFF_FROM_START,
    ]),
    row(&[BACKOFF_HINT_SEARCHED]).claims(&[Below(hint, index)]),
    row(&[BACKOFF_SEARCH]).claims(&[Below(search, hint)]),
    row(&[BACKOFF_TO_MATCH, BACKOFF_MOVES]).claims(&[Below(next, before)]),
    row(&[BACKOFF_BY_ONE, BACKOFF_RETRY]).claims(&[Below(previous, index)]),
    row(&[BACKOFF_SNAPSHOT]).claims(&[Below(next, after)]),
];
