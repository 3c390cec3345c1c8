//! Lists every sentence of the narration once, with its claims and its importance.
//!
//! A sentence that draws a conclusion needs claims. One without claims repeats its event or a value
//! of the simulator, explains a rule, or is a phrase inside another sentence. The oracle in
//! `tests/truth/` checks all of them independently.

use super::Importance::{Detail, DetailOnce, Important, Loss, NotableOnce, Outcome, Sending};
use super::{Importance, Row, row};
use crate::claims::Claim::*;
use crate::fact::*;
use cluster::rule::Rule::{PersistBeforeSend, PersistVote, Raft};
use i18n::keys::*;
use raft_core::Rule::{
    HeartbeatCommitLimit, JointQuorum, LogMatchingCheck, OwnTermCommit, QuorumSize,
};

#[rustfmt::skip]
pub(super) const SENTENCES: &[Row] = &[
    // Elections and votes.
    row(&[
        TOLD_STANDS_ALONE, TOLD_VOTES_AGAIN, TOLD_STANDS, TOLD_STANDS_WHY, TOLD_STANDS_ASKS,
        TOLD_STANDS_TOLD, TOLD_STANDS_PRE, TOLD_STANDS_HANDED, TOLD_AGAIN, TOLD_AGAIN_WHY,
        TOLD_PRE_STANDS, TOLD_PRE_STANDS_WHY, TOLD_DECLINES, TOLD_DECLINES_TRANSFER,
        TOLD_DECLINES_NOT_VOTER, TOLD_DECLINES_SNAPSHOT, TOLD_DECLINES_CHANGE,
        TOLD_DECLINES_CAMPAIGNING, TOLD_ALREADY_LEADER, TOLD_VOTES_TWICE_WHY,
        TOLD_VOTES_UNCHECKED_WHY, TOLD_COUNTS_DENIED, TOLD_LOSES_ELECTION, TOLD_IGNORES,
        TOLD_IGNORES_LEADS, TOLD_IGNORES_WHY, TOLD_OLD_TERM, TOLD_STALE_TERM,
        TOLD_STALE_TERM_RESPONDS, TOLD_REFUSES, TOLD_REFUSES_TERM, TOLD_REFUSES_EMPTY,
        TOLD_REFUSES_SHORT, TOLD_REFUSES_VOTED, TOLD_REFUSES_SELF, TOLD_REFUSES_LEADER,
        TOLD_FOLLOWS_WHY, TOLD_FOLLOWS_AFTER_FORGETTING, TOLD_NEW_TERM, TOLD_JOINT_ELECTION_LOST,
        TOLD_LEARNER_VOTES, TOLD_COUNTED_AS_VOTER, TOLD_CAMPAIGNS, TOLD_CANDIDATE_UNKNOWN,
    ]),
    row(&[
        TOLD_STANDS_HANDED_WHY, TOLD_VOTES_PERSISTED, TOLD_WOULD_VOTE_WHY, TOLD_REFUSES_WHY,
        TOLD_REFUSES_VOTED_WHY, TOLD_VOTE_COUNTS_ONCE, TOLD_TIMEOUT_RANDOM,
    ]).rule(),
    row(&[TOLD_VOTES, TOLD_WOULD_VOTE]).routine().shared(node).importance(NotableOnce),
    row(&[TOLD_VOTES_WHY, TOLD_EQUALLY_UP_TO_DATE]).shared(node),
    row(&[TOLD_FOLLOWS]).shared(node).importance(DetailOnce),
    row(&[TOLD_COUNTS, TOLD_PRE_COUNTS]).routine().counts_voters().importance(Detail),
    row(&[TOLD_SPLIT_VOTE, TOLD_SPLIT_VOTE_EVEN]).importance(Important),
    row(&[TOLD_SPLIT_VOTE_WHY, TOLD_SPLIT_VOTE_PRE_VOTE, TOLD_OWN_VOTE_PENDING]),
    row(&[TOLD_SPLIT_VOTE_ABSENT, TOLD_SPLIT_VOTE_FOLLOWERS]),
    row(&[TOLD_QUORUM_OUT_OF_REACH]).claims(&[Not(&ReachesQuorum(node))]),
    row(&[TOLD_CANNOT_WIN]).claims(&[Not(&ReachesQuorum(node))]).counts_voters(),
    row(&[TOLD_VOTES_NEXT]).claims(&[ReachesQuorum(node)]),
    row(&[TOLD_STUCK_NEXT]).claims(&[SomeNodeIsDown, SomeLinkIsCut]),
    row(&[TOLD_RESTART_ANY_NEXT]).claims(&[SomeNodeIsDown]),
    row(&[TOLD_PLAY_NEXT]).claims(&[CanElect]),
    row(&[TOLD_REQUESTS_WAIT]).claims(&[RuleEnabled(PersistBeforeSend)]),

    // Changes of leadership.
    row(&[
        TOLD_FORWARD, TOLD_STOPS_LEADING, TOLD_ELECTED, TOLD_ELECTED_UNCOUNTED, TOLD_ELECTED_WHY,
        TOLD_ELECTED_NEXT, TOLD_TWO_LEAD_WHY, TOLD_DEPOSED, TOLD_DEPOSED_VOTE,
        TOLD_DEPOSED_ANSWER, TOLD_NO_QUORUM, TOLD_NO_QUORUM_WHY, TOLD_HANDS_OVER,
        TOLD_HANDS_OVER_WHY, TOLD_PREPARES, TOLD_PREPARES_WHY, TOLD_TRANSFER_DROPS,
        TOLD_TRANSFER_FORWARDED, TOLD_TRANSFER_IGNORED, TOLD_TRANSFER_LEARNER,
        TOLD_TRANSFER_NOT_MEMBER, TOLD_TRANSFER_REPEATED, TOLD_TRANSFER_NO_LEADER,
        TOLD_TRANSFER_STALE, TOLD_TRANSFER_ABORTED, TOLD_TRANSFER_LATE, TOLD_TRANSFER_REPLACED,
        TOLD_TRANSFER_REMOVED, TOLD_STARTS_PROBING, TOLD_QUOTA_RESTARTS,
    ]),
    row(&[TOLD_REPLY_TO_OLD_TERM]),
    row(&[TOLD_DEPOSED_VOTE_WHY, TOLD_LEASE_ONLY_VOTES]).rule(),
    row(&[TOLD_HEAL_NEXT, TOLD_TWO_LEAD_NEXT]).claims(&[SomeLinkIsCut]),
    row(&[TOLD_ELECTED_WITH]).claims(&[CommittedInView, InLog(node)]),
    row(&[TOLD_TWO_LEAD]).claims(&[IsLeader(old_leader), ReachesQuorum(new_leader), GuaranteesHold]),

    // Proposals.
    row(&[
        TOLD_REFUSED_NOT_LEADING, TOLD_TAKES, TOLD_TAKES_DUPLICATE, TOLD_TAKES_NEXT,
        TOLD_TAKES_ALONE, TOLD_FORWARDS, TOLD_REFUSED,
        TOLD_REFUSED_LEADERLESS, TOLD_REFUSED_TRANSFER, TOLD_REFUSED_QUOTA, TOLD_REFUSED_TOLD,
        TOLD_REFUSED_UNTOLD, TOLD_CHANGE, TOLD_CHANGE_REFUSED, TOLD_CHANGE_PENDING,
        TOLD_CHANGE_NOT_ADVANCED, TOLD_STILL_JOINT, TOLD_NO_JOINT, TOLD_CHANGE_UNTOLD,
        TOLD_ALSO_ABSENT, TOLD_LEADER_REMOVED, TOLD_REPLACE_LEADER, TOLD_BLOCKED,
        TOLD_BLOCKED_LEADERLESS, TOLD_BLOCKED_REMOVED, TOLD_BLOCKED_BEHIND, TOLD_UNBLOCKED,
        TOLD_CANCELLED, TOLD_STILL_BLOCKED, TOLD_IMPLIED_COMMIT, TOLD_IMPLIED_VOTERS,
        TOLD_COMMIT_LIMITED, TOLD_COMMIT_LIMITED_WHY,
    ]),
    row(&[TOLD_TAKES_STALLED, TOLD_TAKES_ALONE_WHY]).counts_voters(),
    row(&[TOLD_FORWARDS_WHY, TOLD_CHANGE_WHY, TOLD_CANCELLED_WHY, TOLD_IMPLIED_COMMIT_WHY]).rule(),
    row(&[TOLD_TAKES_WHY]).claims(&[OnlyInMemory(node)]).rule(),
    row(&[TOLD_RESPONSES_BLOCKED]).claims(&[Not(&ReachesQuorum(leader))]),
    row(&[TOLD_FORWARDS_NEXT])
        .claims(&[IsLeader(leader), CanReceive { to: leader, from: node }]),
    row(&[TOLD_FORWARDS_LOST]).claims(&[Not(&CanReceive { to: leader, from: node })]),
    row(&[TOLD_FORWARDS_DEPOSED])
        .claims(&[Not(&IsLeader(leader)), CanReceive { to: leader, from: node }]),

    // Replication.
    row(&[TOLD_WRITTEN_NEXT, TOLD_LOST_QUEUE]),
    row(&[TOLD_READY, TOLD_IN_STORAGE]).minor(),
    row(&[TOLD_LEAVES_UNSTABLE, TOLD_MOVES_APPLIED]).routine(),
    row(&[TOLD_LEAVES_UNSTABLE_WHY, TOLD_MOVES_APPLIED_WHY, TOLD_APPLIED_AHEAD_WHY]),
    row(&[TOLD_SENDS_BEFORE_FSYNC, TOLD_FOLLOW_ADVANCED_EARLY]),
    row(&[TOLD_SNAPSHOT_APPLIED]).minor(),
    row(&[TOLD_ON_DISKS]).claims(&[OnDisk(holders)]),
    row(&[TOLD_IN_STORAGE_WHY]).claims(&[OnDisk(node)]),
    row(&[TOLD_WRITTEN_WHY, TOLD_IN_MEMORY_WHY, TOLD_OLD_WRITE_WHY]).rule(),
    row(&[TOLD_COUNT_DISKS, TOLD_CONFIRMED_WHY]).claims(&[CopiesCanCommit]).counts_voters(),
    row(&[TOLD_SENDS]).routine().shared(others).importance(Sending),
    row(&[TOLD_SENDS_SEVERAL, TOLD_WINDOW_HOLDS_BACK, TOLD_ONE_PER_MESSAGE]).shared(others),
    row(&[TOLD_LOST]).routine().shared(to).importance(Loss),
    row(&[
        TOLD_LOST_CUT, TOLD_LOST_DROPPED, TOLD_LOST_NETWORK, TOLD_LOST_ALL, TOLD_LOST_SOME,
        TOLD_LOST_ENTRIES, TOLD_LOST_ONLY_COMMIT,
    ]).shared(to),
    row(&[TOLD_SENDS_DUPLICATE]).claims(&[InLog(others)]).shared(others),
    row(&[TOLD_READY_WHY]).claims(&[RuleEnabled(PersistBeforeSend)]),
    row(&[TOLD_WRITTEN]).claims(&[Written(node)]).minor(),
    row(&[TOLD_ON_DISK]).claims(&[OnDisk(node)]).routine(),
    row(&[TOLD_ON_DISK_LEADER])
        .claims(&[Uncommitted, Not(&OnQuorum(node)), CopiesCanCommit, GuaranteesHold]).rule(),
    row(&[TOLD_ON_DISK_FOLLOWER]).claims(&[OnDisk(node)]).routine().shared(node),
    row(&[TOLD_IN_MEMORY]).claims(&[OnlyInMemory(node)]).routine().shared(node),
    row(&[TOLD_CONFIRMED]).claims(&[InLog(node)]).minor(),
    row(&[TOLD_LOST_DOWN]).claims(&[Not(&IsRunning(to))]).shared(to),
    row(&[TOLD_OLD_WRITE]).claims(&[Earlier(earlier_term, term)]),
    row(&[TOLD_EARLY_ACKNOWLEDGEMENT])
        .claims(&[Not(&OnDisk(node)), Not(&RuleEnabled(PersistBeforeSend))]),
    row(&[TOLD_ALREADY_COMMITTED]).claims(&[CommittedInView]).shared(node),
    row(&[TOLD_ALREADY_ON_QUORUM]).claims(&[Committed]).shared(node),

    // Commits.
    row(&[TOLD_COMMIT_INDEX, TOLD_SURVIVED_WHY]),
    row(&[TOLD_COMMITTED_WHY, TOLD_APPLIES_COMMITTED]).rule(),
    row(&[TOLD_LEARNS_WHY]).shared(node),
    row(&[TOLD_APPLIES]).minor(),
    row(&[TOLD_KNOWS_ALL]).claims(&[Committed]).importance(Outcome),
    row(&[TOLD_COMMITTED, TOLD_COMMITTED_JOINT])
        .claims(&[Committed]).importance(Importance::OnQuorum),
    row(&[TOLD_JOINT_QUORUM])
        .claims(&[RuleEnabled(Raft(JointQuorum)), RuleEnabled(Raft(QuorumSize))]),
    row(&[TOLD_COMMIT_AWAITS_FSYNC])
        .claims(&[Uncommitted, Not(&OnDisk(leader)), ReachesQuorum(leader)]),
    row(&[TOLD_COMMITTED_NEXT]).claims(&[ReachesQuorum(leader)]),
    row(&[TOLD_OLDER]).claims(&[OnQuorum(leader), Not(&FromTermOf(leader))]).importance(Important),
    row(&[TOLD_OLD_ON_MAJORITY]).claims(&[Uncommitted, GuaranteesHold]),
    row(&[TOLD_OLDER_UNCHECKED_WHY]).claims(&[Not(&RuleEnabled(Raft(OwnTermCommit)))]),
    row(&[TOLD_OLDER_WHY]).claims(&[RuleEnabled(Raft(OwnTermCommit))]),
    row(&[TOLD_OLDER_ACKNOWLEDGED])
        .claims(&[Not(&FromTermOf(leader)), RuleEnabled(Raft(OwnTermCommit))]).routine(),
    row(&[TOLD_KNOWS]).claims(&[Committed]).routine(),
    row(&[TOLD_KNOWS_WHY]).claims(&[OnDisk(holders), OnQuorum(leader)]),
    row(&[TOLD_KNOWS_ALL_WHY]).claims(&[FromTermOf(leader)]),
    row(&[TOLD_SURVIVED])
        .claims(&[Committed, InLog(leader), InheritedBy(leader)]).importance(Outcome),
    row(&[TOLD_LEARNS]).claims(&[Committed]).routine().shared(node),
    row(&[TOLD_APPLIES_WHY]).claims(&[GuaranteesHold]).rule(),
    row(&[TOLD_SURVIVES_CRASHES]).claims(&[GuaranteesHold, OnQuorum(leader)]).rule(),
    row(&[TOLD_CAN_BE_OVERWRITTEN, TOLD_LATE_COPIES]).claims(&[OnQuorum(node), GuaranteesHold]),
    row(&[TOLD_SAFE_WITHOUT_LEADER])
        .claims(&[OnQuorum(node), GuaranteesHold]).importance(Outcome),
    row(&[TOLD_ON_MAJORITY]).claims(&[OnQuorum(node), GuaranteesHold]).importance(Important),
    row(&[TOLD_EARLIER_SURVIVED]).claims(&[GuaranteesHold]),
    row(&[TOLD_LOWER_COMMIT]).claims(&[Below(commit, committed)]).shared(node),
    row(&[TOLD_COMMIT_CAPPED]).claims(&[Below(last, commit)]),
    row(&[TOLD_HEARTBEAT_CAPPED])
        .claims(&[IsLeader(leader), Below(commit, committed)]).routine(),
    row(&[TOLD_HEARTBEAT_CAP, TOLD_HEARTBEAT_SPARES_CONFLICT])
        .claims(&[RuleEnabled(Raft(HeartbeatCommitLimit))]),

    // Applying.
    row(&[TOLD_APPLIES_NEW_TOO, TOLD_APPLY_AWAITS_FSYNC]),
    row(&[TOLD_APPLIES_AGAIN]).side_effect(),
    row(&[TOLD_APPLIES_FIRST_WHY, TOLD_APPLY_UNSTABLE]),
    row(&[TOLD_APPLIES_FIRST]).claims(&[IsLeader(leader)]).routine(),
    row(&[TOLD_HOLDS_BACK]).claims(&[Below(taken, committed)]).routine(),
    row(&[TOLD_APPLY_LIMITED, TOLD_APPLIED_FOLLOWS]),

    // The outcomes of delivered messages.
    row(&[
        TOLD_WRONG_ROLE, TOLD_SENDER_NOT_MEMBER, TOLD_APPEND_EXTENDS, TOLD_APPEND_KNOWN,
        TOLD_APPEND_EMPTY, TOLD_MATCH_RAISED, TOLD_PROBE_CONFIRMED, TOLD_NOT_COUNTED_AGAIN,
        TOLD_AWAITS_SNAPSHOT,
    ]),
    row(&[TOLD_HEARTBEAT_RESETS, TOLD_PEER_ACTIVE, TOLD_PROMPTS_RETRY]).routine(),
    row(&[
        TOLD_ONLY_CANDIDATE_COUNTS, TOLD_ONLY_LEADER_HANDLES, TOLD_ONLY_FOLLOWER_HANDLES,
        TOLD_NO_RETRY_TIMER,
    ]).rule(),
    row(&[TOLD_KEEPS_LATER]).claims(&[Below(end, last)]),
    row(&[TOLD_COMMIT_STAYS]).claims(&[Not(&Below(committed, commit))]),
    row(&[TOLD_MATCH_UNCHANGED]).claims(&[Not(&Below(matched, index))]),
    row(&[TOLD_ACKNOWLEDGED_ONLY]).claims(&[Below(matched, last)]),
    row(&[TOLD_NOTHING_TO_SEND]).claims(&[Not(&Below(matched, last))]),

    // Log repair.
    row(&[
        TOLD_DROPS, TOLD_DROPS_UNCHECKED, TOLD_REFUSES_APPEND_WHY,
        TOLD_TOO_SHORT_WHY, TOLD_HINT, TOLD_HINT_LAST, TOLD_REJECTION_SENT,
        TOLD_REJECTION_SENT_PAPER, TOLD_REJECTION_HINT, TOLD_REJECTION_HINT_INDEX,
        TOLD_REJECTION_NO_HINT, TOLD_BACK, TOLD_BACK_HINT, TOLD_BACK_SEARCHED, TOLD_BACK_NONE,
        TOLD_BACK_LIMITED, TOLD_BACK_ONE, TOLD_BACK_ONE_PAPER, TOLD_BACK_ONE_WHY, TOLD_BACK_SURE,
        TOLD_BACK_SURE_WHY, TOLD_BACK_STALE_WHY, TOLD_BACK_SNAPSHOT, TOLD_BACK_SNAPSHOT_WHY,
        TOLD_BACK_STALE_MATCHED, TOLD_NEEDS_SNAPSHOT_MOVES, TOLD_ENTERS_SNAPSHOT,
        TOLD_OLD_APPEND_WHY, TOLD_REJECTED_EMPTY, TOLD_STALE_DURING_SNAPSHOT,
        TOLD_QUEUED_EARLIER, TOLD_BACK_TO_START, TOLD_LOG_EMPTY, TOLD_HINT_ZERO,
        TOLD_QUEUED_BEFORE_BACKOFF, TOLD_REJECTS_AFTER_LOSS,
        TOLD_PAPER_BY_ONE,
    ]),
    row(&[TOLD_BACK_STALE, TOLD_TOO_SHORT, TOLD_REFUSES_APPEND]).importance(Detail),
    row(&[TOLD_DROPS_WHY, TOLD_DROPS_ALL_WHY]).claims(&[Uncommitted]),
    row(&[TOLD_MAJORITY_OVERWRITTEN]).claims(&[Uncommitted, GuaranteesHold]),
    row(&[TOLD_DROPS_WITHOUT_BACKOFF]).claims(&[RuleEnabled(Raft(LogMatchingCheck))]),
    row(&[TOLD_PROBE_BEFORE_NEXT, TOLD_PROBE_CARRIES]).shared(node),
    row(&[TOLD_PROBE_WHY]).claims(&[RuleEnabled(Raft(LogMatchingCheck))]).shared(node),
    row(&[TOLD_PROBE_SENT])
        .claims(&[RuleEnabled(Raft(LogMatchingCheck))])
        .shared(node)
        .starts_repair(),
    row(&[TOLD_REJECTION_WAITS]).claims(&[RuleEnabled(PersistBeforeSend)]),
    row(&[TOLD_REFUSES_NEXT])
        .claims(&[IsLeader(leader), CanReceive { to: leader, from: node }]),
    row(&[TOLD_BACK_NEXT]).claims(&[CanReceive { to: node, from: leader }]),
    row(&[TOLD_DROPS_COMMITTED_WHY]).claims(&[Not(&Uncommitted)]),
    row(&[TOLD_OLD_APPEND]).claims(&[Below(index, committed)]).routine(),
    row(&[TOLD_LATE_REJECTION]).claims(&[GuaranteesHold]),

    // Flow control.
    row(&[
        TOLD_UNREACHABLE, TOLD_UNREACHABLE_WHY, TOLD_SENDS_FROM,
        TOLD_SENDS_EMPTY, TOLD_PROBE_PAUSES_AGAIN, TOLD_ENTERS_PROBE, TOLD_SNAPSHOT_ARRIVED,
        TOLD_SNAPSHOT_ARRIVED_WHY, TOLD_SNAPSHOT_ACKNOWLEDGED, TOLD_PAUSED_PROBING,
        TOLD_PAUSED_FULL, TOLD_PAUSED_SNAPSHOT, TOLD_ALREADY_QUEUED,
        TOLD_FIRST_ENTERS_PROBE, TOLD_STILL_FULL, TOLD_UNREACHABLE_CHECKS,
        TOLD_UNREACHABLE_IGNORED, TOLD_STILL_PROBING,
    ]),
    row(&[TOLD_WINDOW_WHY]).shared(node),
    row(&[TOLD_WINDOW]).shared(node).importance(NotableOnce),
    row(&[TOLD_REPLICATES, TOLD_RESUMES, TOLD_REFILLS]).routine(),
    row(&[TOLD_HEARTBEAT_PROMPTS]).routine().side_effect(),
    row(&[TOLD_PROBE_PAUSES]).routine().shared(node),
    row(&[TOLD_WINDOW_BYTES_WHY, TOLD_HEARTBEAT_KEEPS_PAUSE]).rule(),
    row(&[TOLD_REPLICATES_WHY]).claims(&[GuaranteesHold]),
    row(&[TOLD_MATCH_BEHIND]).claims(&[Below(matched, last)]),
    row(&[TOLD_WINDOW_BYTES]).claims(&[Fewer(count, limit)]).shared(node),
    row(&[TOLD_SNAPSHOT_UNNECESSARY]).claims(&[Below(matched, pending)]),

    // Snapshots.
    row(&[
        TOLD_NEEDS_SNAPSHOT, TOLD_NEEDS_SNAPSHOT_WHY, TOLD_SNAPSHOT_SENT, TOLD_SNAPSHOT_IGNORED,
        TOLD_SNAPSHOT_FOREIGN, TOLD_SNAPSHOT_MATCHES, TOLD_SNAPSHOT_OUTDATED,
        TOLD_SNAPSHOT_RESTORED, TOLD_SNAPSHOT_RESTORED_WHY, TOLD_SNAPSHOT_WITHHELD,
        TOLD_SNAPSHOT_WITHHELD_WHY, TOLD_INSTALLED, TOLD_INSTALLED_WHY, TOLD_COMPACTED,
        TOLD_SNAPSHOT_LOST, TOLD_SNAPSHOT_LOST_WHY, TOLD_SNAPSHOT_DISCARDS,
        TOLD_SNAPSHOT_DISCARDS_TAIL, TOLD_SNAPSHOT_REFRESHED, TOLD_COMPACTION_STARTS_WHY,
        TOLD_COMPACTION_COVERED, TOLD_COMPACTION_KEEPS,
    ]),
    row(&[TOLD_SNAPSHOT]).shared(node),
    row(&[TOLD_COMPACTION_STARTS]).minor(),
    row(&[TOLD_SNAPSHOT_KEEPS_NEXT]).claims(&[Not(&Below(index, next))]),

    // Membership changes.
    row(&[
        TOLD_CHANGE_KEEPS_LEADER, TOLD_AUTO_LEAVE, TOLD_AUTO_LEAVE_WHY, TOLD_AUTO_LEAVE_FAILED,
        TOLD_AUTO_LEAVE_TRANSFER,
    ]),
    row(&[
        TOLD_CHANGE_APPLIED, TOLD_CHANGE_APPLIED_AT, TOLD_APPLIES_FOUNDERS, TOLD_VOTERS,
        TOLD_LEARNERS, TOLD_JOINT,
    ])
        .shared(node),
    row(&[TOLD_VOTERS_WHY, TOLD_JOINT_WHY]).rule(),
    row(&[TOLD_NEEDS_NEW_QUORUM]).claims(&[IsLeader(node)]),

    // Client requests and reads.
    row(&[
        TOLD_GAVE_UP_COMMITTED, TOLD_STALE_WHY, TOLD_STALE_NEXT, TOLD_DONE, TOLD_DONE_WHY,
        TOLD_DONE_NEXT, TOLD_NOT_SWAPPED, TOLD_NOT_SWAPPED_WHY, TOLD_READ, TOLD_READ_WHY,
        TOLD_GAVE_UP_LATE, TOLD_GAVE_UP_REPLACED, TOLD_GAVE_UP_HELD, TOLD_GAVE_UP_IN_FLIGHT,
        TOLD_GAVE_UP_FORWARDING_LOST,
        TOLD_GAVE_UP_ABSENT, TOLD_GAVE_UP_UNKNOWN, TOLD_FAILED, TOLD_FAILED_WHY, TOLD_RETRY,
        TOLD_RETRY_REFUSED, TOLD_RETRY_LATE, TOLD_RETRY_CRASHED, TOLD_REQUEST_PAUSED,
        TOLD_REQUEST_DOWN, TOLD_PENDING, TOLD_PENDING_READ_INDEX, TOLD_PENDING_APPLY,
        TOLD_PENDING_RETRY, TOLD_WAITS_DISK, TOLD_READ_ASKED, TOLD_READ_ASKED_WHY, TOLD_READ_LEASE,
        TOLD_READ_FORWARDED, TOLD_READ_ARRIVES, TOLD_READ_RETURNED, TOLD_READ_AWAITS_ROUND,
        TOLD_READ_INTERRUPTED, TOLD_READ_DISCARDED, TOLD_READ_CONFIRMED, TOLD_READ_CONFIRMED_WHY,
        TOLD_READ_KEPT, TOLD_READ_RESENT, TOLD_READ_ABORTED, TOLD_READ_NEW_LEADER,
        TOLD_READ_TIMED_OUT,
        TOLD_READ_INDEX_ARRIVES, TOLD_READ_LEADERLESS, TOLD_READ_TOO_EARLY, TOLD_READ_DEFERRED,
        TOLD_READ_SOLE_VOTER, TOLD_READ_NOT_VOTER, TOLD_READ_UNCHECKED, TOLD_WRITE_IN_APPEND,
        TOLD_COMMITTED_AFTER_ALL, TOLD_MORE_AFTER_ALL, TOLD_WRITE_ON_QUORUM,
    ]),
    row(&[TOLD_GAVE_UP, TOLD_STALE]).importance(Important),
    row(&[TOLD_DONE_IN_SNAPSHOT]),
    row(&[TOLD_READ_LOCAL, TOLD_RETRY_ONCE]).rule(),
    row(&[TOLD_PENDING_ROUND]).counts_voters(),
    row(&[TOLD_READ_ASKED_ALONE]).claims(&[Not(&ReachesQuorum(node))]).counts_voters(),
    row(&[TOLD_COMMIT_SURVIVES]).claims(&[GuaranteesHold]).rule(),

    // Crashes, restarts and disks.
    row(&[
        TOLD_CRASH_COPY, TOLD_CRASH_SAFE, TOLD_CRASH_FORGOT, TOLD_CRASH_SNAPSHOT, TOLD_CRASH_LED,
        TOLD_CRASH_LED_ALONE, TOLD_CRASH_OTHER_LEADER, TOLD_CRASH_ELECTION, TOLD_CRASH_LED_NEXT,
        TOLD_CRASH_KEPT, TOLD_RESTARTED, TOLD_RESTARTED_EMPTY, TOLD_TORN, TOLD_TORN_WHY,
        TOLD_DISK_LOST, TOLD_DISK_LOST_WHY, TOLD_DISK_LOST_NEXT, TOLD_STALLED, TOLD_STALLED_WHY,
        TOLD_PAUSED, TOLD_PAUSED_WHY, TOLD_RESUMED, TOLD_RESUMED_WHY, TOLD_PANICKED,
        TOLD_PANICKED_WHY, TOLD_CRASHES, TOLD_CRASH_TEARS, TOLD_VOTE_LOST, TOLD_DISK_GONE,
        TOLD_STILL_ON_QUORUM, TOLD_CRASH_KEPT_TERM, TOLD_RESTART_SNAPSHOT,
        TOLD_RESTART_CONFIG, TOLD_VOTER_AGAIN, TOLD_CRASH_BEFORE_SYNC, TOLD_ENTRIES_BACK,
        TOLD_MEMBERS_IN_LOG, TOLD_WAL_WITHOUT_MEMBERS,
    ]),
    row(&[TOLD_RESTART_CONFIG_WHY]).rule(),
    row(&[TOLD_NOT_STARTED, TOLD_BOOTSTRAPS, TOLD_BOOTSTRAPS_WHY, TOLD_BOOTSTRAPS_AGAIN]),
    row(&[TOLD_CRASH_LOSES, TOLD_CRASH_LOSES_WHY]).claims(&[Gone]),
    row(&[TOLD_CRASH_COPY_WHY]).claims(&[InLog(others)]),
    row(&[TOLD_CRASH_PARTLY]).claims(&[Not(&Gone)]),
    row(&[TOLD_CRASH_BLOCKS_ELECTION]).claims(&[Not(&CanElect)]),
    row(&[TOLD_HEAL_AND_RESTART]).claims(&[Not(&CanElect), SomeLinkIsCut]),
    row(&[TOLD_RESTART_NEXT]).claims(&[Not(&IsRunning(node))]),
    row(&[TOLD_RESTARTED_WHY, TOLD_RESTART_WITHOUT_LOG]).claims(&[RuleEnabled(PersistVote)]),
    row(&[TOLD_RESTARTED_FORGOT]).claims(&[Committed, InLog(node)]),
    row(&[TOLD_STALLED_BLOCKS]).claims(&[RuleEnabled(PersistBeforeSend)]),
    row(&[TOLD_PAUSED_LEADS]).claims(&[IsLeader(node)]),
    row(&[TOLD_COMMIT_BEYOND_LOG]).claims(&[RuleEnabled(Raft(HeartbeatCommitLimit))]),
    row(&[TOLD_TERM_LOST]).claims(&[Earlier(term, earlier_term)]),
    row(&[TOLD_STALLED_SENDS_FIRST]).claims(&[Not(&RuleEnabled(PersistBeforeSend))]),
    row(&[TOLD_COMMIT_FORGOTTEN]).claims(&[Below(commit, old_commit)]),
    row(&[TOLD_SENT_BEFORE_CRASH]).claims(&[Not(&IsRunning(sender))]),

    // Network faults and settings.
    row(&[
        TOLD_SPLIT, TOLD_SPLIT_WHY, TOLD_SPLIT_NONE, TOLD_LEADER_CUT_NEXT, TOLD_ISOLATED,
        TOLD_ISOLATED_WHY, TOLD_LINK_CUT, TOLD_HEALED_TWO, TOLD_HEALED_TERM, TOLD_HEALED_STEPS_DOWN,
        TOLD_HEALED_NEXT, TOLD_RULE_OFF, TOLD_RULE_OFF_WHY, TOLD_PLAIN, TOLD_SET, TOLD_RECONNECTED,
        TOLD_LINK_WHOLE, TOLD_CRASH_REPLACED, TOLD_GROUP_CONNECTED, TOLD_FORGET_LEASE,
        TOLD_LINKS_CUT,
    ]),
    row(&[TOLD_ISOLATED_NO_QUORUM]).counts_voters(),
    row(&[TOLD_SPLIT_LEADER]).claims(&[IsLeader(leader)]),
    row(&[TOLD_LEADER_CUT, TOLD_FORGET_LEADER]).claims(&[IsLeader(node)]),
    row(&[TOLD_LEADER_CUT_WHY]).claims(&[Not(&ReachesQuorum(node))]),
    row(&[TOLD_LINK_CUT_WHY]).claims(&[IsRunning(to), CanReceive { to: from, from: to }]),
    row(&[TOLD_LINK_CUT_BOTH]).claims(&[Not(&CanReceive { to: from, from: to })]),
    row(&[TOLD_HEALED]),
    row(&[TOLD_FORGET_NOTHING]).claims(&[Not(&IsLeader(node))]),

    // Violated invariants.
    row(&[
        TOLD_BROKEN, TOLD_BROKEN_CAUSE, TOLD_BROKEN_NEXT, TOLD_LOST_PROMISE, TOLD_LOST_COMMIT,
        TOLD_LOST_APPLIED, TOLD_BROKEN_DISK, TOLD_SAME_TERM, TOLD_BROKEN_START, TOLD_SAME_TERM_WHY,
        TOLD_TOO_FEW_DISKS, TOLD_TOO_FEW_DISKS_WHY, TOLD_LEADS_WITHOUT, TOLD_LEADS_WITHOUT_WHY,
        TOLD_SAME_PLACE, TOLD_SAME_PLACE_WHY, TOLD_BELIEVES, TOLD_BELIEVES_WHY, TOLD_READ_OLD,
    ]),

    // The state of the cluster.
    row(&[
        TOLD_SCRIPT, TOLD_SCRIPT_NEXT, TOLD_TRACE, TOLD_TRACE_NEXT, TOLD_QUIET, TOLD_QUIET_RUNNING,
        TOLD_QUIET_NEXT, TOLD_UNDER_WAY, TOLD_WAITS_APPLY, TOLD_WAITS_COMMIT,
        TOLD_WAITS_ACK, TOLD_WAITS_LINK, TOLD_WAITS_PAUSED, TOLD_TICKS_STOPPED,
        TOLD_TICKS_STOPPED_LEADS, TOLD_WAITS_TIMER, TOLD_TOO_FEW_WHY, TOLD_NOBODY,
        TOLD_QUIET_BROKEN, TOLD_QUIET_BROKEN_NEXT, TOLD_DISKS_STALLED, TOLD_DISKS_STALLED_NEXT,
        TOLD_WAITS_PROBING, TOLD_WAITS_SNAPSHOT, TOLD_WAITS_UNSENT, TOLD_PROPOSAL_TRAVELS,
        TOLD_NO_MEMBERS,
    ]),
    row(&[TOLD_DISKS_STALLED_WHY]).counts_voters(),
    row(&[TOLD_SCRIPT_LEADER, TOLD_LEADS]).claims(&[IsLeader(leader)]),
    row(&[TOLD_QUIET_WHY]).claims(&[HeardByAll(leader)]),
    row(&[TOLD_UNDER_WAY_ACKS]).claims(&[OnQuorum(leader), CopiesCanCommit]),
    row(&[TOLD_STUCK]).claims(&[Not(&ReachesQuorum(leader))]).counts_voters(),
    row(&[TOLD_STUCK_WHY]).claims(&[Uncommitted, InLog(leader)]),
    row(&[TOLD_TOO_FEW]).claims(&[Not(&CanElect)]).counts_voters(),
    row(&[TOLD_UNDER_WAY_WHY])
        .claims(&[Uncommitted, Not(&OnQuorum(leader)), CopiesCanCommit]).counts_voters(),

    // Why a value has changed.
    row(&[
        TOLD_STATE_IN_MEMORY, TOLD_PROGRESS_IN_MEMORY,
        TOLD_ROLE_NOT_STORED, TOLD_READS_COMMIT, TOLD_READS_ENTRY, TOLD_STARTS_EMPTY,
        TOLD_OWN_TERM_MESSAGE, TOLD_LEADER_COMPACTED, TOLD_NO_PREVIOUS, TOLD_ACKNOWLEDGES,
        TOLD_NEXT_FOLLOWS_MATCH, TOLD_NEXT_PASSES_QUEUED,
    ]),
    row(&[TOLD_COMMIT_NEEDS_NO_SYNC]).rule(),
    row(&[TOLD_LINK_NEEDED, TOLD_ENTRY_CREATED]),
    row(&[TOLD_QUORUM_INACTIVE]).counts_voters(),
    row(&[TOLD_APPLIED_ADVANCES]).claims(&[Below(old_index, index)]),
    row(&[TOLD_TERM_NOT_SYNCED]).claims(&[Earlier(term, earlier_term)]),
    row(&[TOLD_COMMIT_NOT_SYNCED]).claims(&[Below(commit, old_commit)]),
    row(&[TOLD_READS_TERM]).claims(&[RuleEnabled(PersistVote)]),
    row(&[TOLD_TIMER_EXPIRED]).claims(&[Not(&Fewer(elapsed, timeout))]),
    row(&[TOLD_LATER_TERM]).claims(&[Earlier(earlier_term, term)]),
    row(&[
        TOLD_VOTES_REACH_QUORUM, TOLD_MATCH_REACHES_QUORUM, TOLD_LEADER_SETS_TERM,
        TOLD_PROGRESS_STARTS,
    ]).claims(&[IsLeader(node)]),
    row(&[TOLD_SNAPSHOT_COMMITS, TOLD_SNAPSHOT_APPLIES]).claims(&[Below(old_index, last)]),
    row(&[TOLD_STATE_MACHINE_DONE]).claims(&[Not(&Below(commit, last))]),
    row(&[TOLD_APPLY_DUE]).claims(&[Below(old_index, commit)]),
    row(&[TOLD_PREVIOUS_MATCHES]).claims(&[RuleEnabled(Raft(LogMatchingCheck))]),

    // Why a value has not changed yet.
    row(&[
        TOLD_MISSES_ACKNOWLEDGEMENT, TOLD_DENIED_BY, TOLD_MISSES_VOTE,
        TOLD_MISSES_LATER_TERM, TOLD_SUCCESSOR_OMITS, TOLD_PAUSED_UNTIL_RESPONSE,
        TOLD_PAUSED_UNTIL_ACKNOWLEDGEMENT, TOLD_PAUSED_UNTIL_SNAPSHOT, TOLD_STAYS_LEARNER,
        TOLD_WAITS_FOR_LEADER, TOLD_NOT_LEADERS_MEMBER, TOLD_LACKS_COMMITTED,
        TOLD_LACKS_COMPACTED,
        TOLD_NEXT_MESSAGE_TELLS, TOLD_APPLY_UNREPORTED, TOLD_APPLY_AFTER_SNAPSHOT,
        TOLD_APPLY_TAKEN, TOLD_APPLY_AFTER_READY, TOLD_APPLY_NEXT_READY, TOLD_APPLY_STALLED,
        TOLD_WAITS_FOR_PROMOTION,
    ]),
    row(&[
        TOLD_OBSTACLE_HELD, TOLD_OBSTACLE_IN_FLIGHT, TOLD_OBSTACLE_DENIAL,
        TOLD_OBSTACLE_INBOX, TOLD_OBSTACLE_UNSENT, TOLD_OBSTACLE_CRASHED,
        TOLD_OBSTACLE_SILENT, TOLD_OBSTACLE_OWN_WRITE, TOLD_OBSTACLE_UNASKED,
        TOLD_OBSTACLE_SHORT, TOLD_OBSTACLE_REQUEST_UNSENT, TOLD_OBSTACLE_REQUEST_HELD,
        TOLD_OBSTACLE_REQUEST_IN_FLIGHT, TOLD_OBSTACLE_REQUEST_INBOX, TOLD_OBSTACLE_PAUSED,
        TOLD_OBSTACLE_STALLED, TOLD_OBSTACLE_RECIPIENT_DOWN, TOLD_OBSTACLE_REJECTION,
        TOLD_OBSTACLE_NEXT_AT_LIMIT, TOLD_OBSTACLE_GAP,
    ]),
    row(&[TOLD_OBSTACLE_FSYNC]).claims(&[RuleEnabled(PersistBeforeSend)]),
    row(&[TOLD_WAITS_FOR_TRANSFER, TOLD_TRANSFER_NEEDS_LOG, TOLD_TRANSFER_NEEDS_ELECTION])
        .claims(&[IsLeader(node)]),
    row(&[TOLD_WAITS_FOR_LEADERS_COMMIT]).claims(&[IsLeader(leader), Below(known, index)]),
    row(&[TOLD_WAITS_TO_LEARN]).claims(&[IsLeader(leader), Below(committed, known)]),
    row(&[TOLD_HEARTBEAT_CANNOT_TELL]).claims(&[RuleEnabled(Raft(HeartbeatCommitLimit))]),
    row(&[TOLD_WAITS_TO_APPLY]).claims(&[Below(done, committed)]),
    row(&[TOLD_WAITS_TO_COMMIT]).claims(&[IsLeader(node)]).counts_voters(),
    row(&[TOLD_EARLIER_ENTRIES_WAIT]).claims(&[Below(first, index)]),
    row(&[TOLD_WAITS_FOR_OWN_ENTRY, TOLD_WAITS_TO_SEND]).claims(&[IsLeader(node)]),
    row(&[TOLD_WAITS_FOR_SUCCESSOR])
        .claims(&[IsLeader(node), IsLeader(new_leader), Earlier(earlier_term, term)]),

    // What a call does with the entry that Follow is following.
    row(&[
        TOLD_FOLLOW_SERVED, TOLD_FOLLOW_TAKEN, TOLD_FOLLOW_FORWARDED, TOLD_FOLLOW_DROPPED,
        TOLD_FOLLOW_BLOCKED, TOLD_FOLLOW_CANCELLED, TOLD_FOLLOW_CRASH_ENDS_WAIT,
        TOLD_FOLLOW_APPENDED, TOLD_FOLLOW_QUEUED, TOLD_FOLLOW_CARRIED,
        TOLD_FOLLOW_NOT_CARRIED, TOLD_FOLLOW_IN_READY, TOLD_FOLLOW_SAVED,
        TOLD_FOLLOW_IN_STORAGE, TOLD_FOLLOW_SENT,
        TOLD_FOLLOW_MATCHES, TOLD_FOLLOW_HINT, TOLD_FOLLOW_ACCEPTED,
        TOLD_FOLLOW_ACKNOWLEDGED, TOLD_FOLLOW_COUNTS, TOLD_FOLLOW_APPLIED,
        TOLD_FOLLOW_STORED, TOLD_FOLLOW_KEY_KEPT, TOLD_FOLLOW_KEY_CREATED,
        TOLD_FOLLOW_KEY_DELETED, TOLD_FOLLOW_KEY_CHANGED, TOLD_FOLLOW_OVERWRITTEN,
        TOLD_FOLLOW_LOST_IN_CRASH, TOLD_FOLLOW_REPLACED, TOLD_FOLLOW_GONE,
    ]),
    row(&[
        TOLD_FOLLOW_ACK_QUEUED, TOLD_FOLLOW_TIMEOUT, TOLD_FOLLOW_HUP,
        TOLD_FOLLOW_PRE_CANDIDATE, TOLD_FOLLOW_CANDIDATE, TOLD_FOLLOW_OWN_BALLOT,
        TOLD_FOLLOW_REQUESTS_LATER,
        TOLD_FOLLOW_REQUESTS, TOLD_FOLLOW_BALLOT_SENT, TOLD_FOLLOW_GRANTS,
        TOLD_FOLLOW_DENIES, TOLD_FOLLOW_VOTE_SAVED, TOLD_FOLLOW_POLLS_OWN,
        TOLD_FOLLOW_POLLS_GRANT, TOLD_FOLLOW_POLLS_DENIAL, TOLD_FOLLOW_ELECTED,
        TOLD_FOLLOW_LOG_CURRENT, TOLD_FOLLOW_LOG_BEHIND,
    ]),
    row(&[TOLD_FOLLOW_NEVER_SENT]).claims(&[Not(&IsRunning(node))]),
    row(&[TOLD_FOLLOW_AFTER_APPEND]).claims(&[GuaranteesHold]),
    row(&[TOLD_FOLLOW_STABLE]).claims(&[Not(&Below(entry, old_index)), Below(entry, new_index)]),
    row(&[
        TOLD_FOLLOW_MATCHED, TOLD_FOLLOW_OWN_MATCH, TOLD_FOLLOW_LEARNED,
        TOLD_FOLLOW_ADVANCED,
    ]).claims(&[Below(old_index, entry), Not(&Below(new_index, entry))]),
    row(&[TOLD_FOLLOW_TOO_LOW]).claims(&[Below(index, entry)]),
    row(&[TOLD_FOLLOW_WRONG_TERM])
        .claims(&[Earlier(own, term), RuleEnabled(Raft(OwnTermCommit))]),
    row(&[TOLD_FOLLOW_COMMITS]).claims(&[Not(&Earlier(own, term))]),
    row(&[TOLD_FOLLOW_COMMITS_UNCHECKED]).claims(&[Not(&RuleEnabled(Raft(OwnTermCommit)))]),
    row(&[TOLD_FOLLOW_COMMITS_INHERITED])
        .claims(&[Earlier(entry_term, own), RuleEnabled(Raft(OwnTermCommit))]),

    // Learners.
    row(&[TOLD_LEARNER_COPY]).shared(node),
    row(&[TOLD_LEARNERS_UNCOUNTED, TOLD_LEARNERS_RUNNING]),
    row(&[TOLD_LEARNER_RULE]).rule(),

    // Phrases inside other sentences, and sentences that several topics share.
    row(&[
        TOLD_THE_EMPTY_OF, TOLD_THE_EMPTY, TOLD_THE_CHANGE_AT, TOLD_NEEDED_OF_BOTH,
        TOLD_MESSAGE_READ, TOLD_MESSAGE_ORDER, TOLD_JOINT_SHORT, TOLD_MESSAGE_VALUE,
        TOLD_MESSAGE_ANSWER, TOLD_CHANGE_TEXT, TOLD_TRACE_RUN, TOLD_FROM_START_NEXT, TOLD_ON_NEXT,
        TOLD_MESSAGE_HEARTBEAT, TOLD_CONFIG_VOTERS, TOLD_CONFIG_OLD_VOTERS,
        TOLD_CONFIG_LEARNERS, TOLD_CONFIG_AND, TOLD_CONFIG_EMPTY, TOLD_NAME_WITH_INDEX,
        TOLD_NAME_WITH_TERM, TOLD_NAME_WITH_BOTH,
    ]),
];
