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
        TOLD_FOLLOWS_WHY, TOLD_FOLLOWS_AFTER_FORGETTING, TOLD_NEW_TERM, REPORT_JOINT_ELECTION_LOST,
        REPORT_LEARNER_VOTES, REPORT_COUNTED_AS_VOTER, REPORT_CAMPAIGNS, REPORT_CANDIDATE_UNKNOWN,
    ]),
    row(&[
        TOLD_STANDS_HANDED_WHY, TOLD_VOTES_PERSISTED, TOLD_WOULD_VOTE_WHY, TOLD_REFUSES_WHY,
        TOLD_REFUSES_VOTED_WHY, REPORT_VOTE_COUNTS_ONCE,
    ]).rule(),
    row(&[TOLD_VOTES, TOLD_WOULD_VOTE]).routine().shared(node).importance(NotableOnce),
    row(&[TOLD_VOTES_WHY, REPORT_EQUALLY_UP_TO_DATE]).shared(node),
    row(&[TOLD_FOLLOWS]).shared(node).importance(DetailOnce),
    row(&[TOLD_COUNTS, TOLD_PRE_COUNTS]).routine().counts_voters().importance(Detail),
    row(&[REPORT_SPLIT_VOTE, REPORT_SPLIT_VOTE_EVEN]).importance(Important),
    row(&[REPORT_SPLIT_VOTE_WHY, REPORT_SPLIT_VOTE_PRE_VOTE, REPORT_OWN_VOTE_PENDING]),
    row(&[REPORT_QUORUM_OUT_OF_REACH]).claims(&[Not(&ReachesQuorum(node))]),
    row(&[TOLD_CANNOT_WIN]).claims(&[Not(&ReachesQuorum(node))]).counts_voters(),
    row(&[TOLD_VOTES_NEXT]).claims(&[ReachesQuorum(node)]),
    row(&[TOLD_STUCK_NEXT]).claims(&[SomeNodeIsDown, SomeLinkIsCut]),
    row(&[TOLD_RESTART_ANY_NEXT]).claims(&[SomeNodeIsDown]),
    row(&[TOLD_PLAY_NEXT]).claims(&[CanElect]),
    row(&[REPORT_REQUESTS_WAIT]).claims(&[RuleEnabled(PersistBeforeSend)]),

    // Changes of leadership.
    row(&[
        TOLD_FORWARD, TOLD_STOPS_LEADING, TOLD_ELECTED, TOLD_ELECTED_UNCOUNTED, TOLD_ELECTED_WHY,
        TOLD_ELECTED_NEXT, TOLD_TWO_LEAD_WHY, TOLD_DEPOSED, TOLD_DEPOSED_VOTE,
        TOLD_DEPOSED_ANSWER, TOLD_NO_QUORUM, TOLD_NO_QUORUM_WHY, TOLD_HANDS_OVER,
        TOLD_HANDS_OVER_WHY, TOLD_PREPARES, TOLD_PREPARES_WHY, TOLD_TRANSFER_DROPS,
        TOLD_TRANSFER_FORWARDED, TOLD_TRANSFER_IGNORED, TOLD_TRANSFER_LEARNER,
        TOLD_TRANSFER_NOT_MEMBER, TOLD_TRANSFER_REPEATED, TOLD_TRANSFER_NO_LEADER,
        TOLD_TRANSFER_STALE, TOLD_TRANSFER_ABORTED, TOLD_TRANSFER_LATE, TOLD_TRANSFER_REPLACED,
        TOLD_TRANSFER_REMOVED, REPORT_STARTS_PROBING, REPORT_QUOTA_RESTARTS,
    ]),
    row(&[REPORT_REPLY_TO_OLD_TERM]),
    row(&[TOLD_DEPOSED_VOTE_WHY, REPORT_LEASE_ONLY_VOTES]).rule(),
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
        REPORT_ALSO_ABSENT, REPORT_LEADER_REMOVED, REPORT_REPLACE_LEADER,
    ]),
    row(&[TOLD_TAKES_STALLED, TOLD_TAKES_ALONE_WHY]).counts_voters(),
    row(&[TOLD_FORWARDS_WHY, TOLD_CHANGE_WHY]).rule(),
    row(&[TOLD_TAKES_WHY]).claims(&[OnlyInMemory(node)]).rule(),
    row(&[TOLD_RESPONSES_BLOCKED]).claims(&[Not(&ReachesQuorum(leader))]),
    row(&[TOLD_FORWARDS_NEXT])
        .claims(&[IsLeader(leader), CanReceive { to: leader, from: node }]),
    row(&[TOLD_FORWARDS_LOST]).claims(&[Not(&CanReceive { to: leader, from: node })]),
    row(&[TOLD_FORWARDS_DEPOSED])
        .claims(&[Not(&IsLeader(leader)), CanReceive { to: leader, from: node }]),

    // Replication.
    row(&[TOLD_WRITTEN_NEXT, TOLD_LOST_QUEUE]),
    row(&[TOLD_READY, REPORT_IN_STORAGE]).minor(),
    row(&[REPORT_LEAVES_UNSTABLE, REPORT_MOVES_APPLIED]).routine(),
    row(&[REPORT_LEAVES_UNSTABLE_WHY, REPORT_MOVES_APPLIED_WHY, REPORT_APPLIED_AHEAD_WHY]),
    row(&[REPORT_SENDS_BEFORE_FSYNC, REPORT_FOLLOW_ADVANCED_EARLY]),
    row(&[REPORT_SNAPSHOT_APPLIED]).minor(),
    row(&[REPORT_ON_DISKS]).claims(&[OnDisk(holders)]),
    row(&[REPORT_IN_STORAGE_WHY]).claims(&[OnDisk(node)]),
    row(&[TOLD_WRITTEN_WHY, TOLD_IN_MEMORY_WHY, REPORT_OLD_WRITE_WHY]).rule(),
    row(&[TOLD_COUNT_DISKS, TOLD_CONFIRMED_WHY]).claims(&[CopiesCanCommit]).counts_voters(),
    row(&[TOLD_SENDS]).routine().shared(others).importance(Sending),
    row(&[REPORT_SENDS_SEVERAL, REPORT_WINDOW_HOLDS_BACK]).shared(others),
    row(&[TOLD_LOST]).routine().shared(to).importance(Loss),
    row(&[
        TOLD_LOST_CUT, TOLD_LOST_DROPPED, TOLD_LOST_NETWORK, REPORT_LOST_ALL, REPORT_LOST_SOME,
        REPORT_LOST_ENTRIES, REPORT_LOST_COMMIT,
    ]).shared(to),
    row(&[REPORT_SENDS_DUPLICATE]).claims(&[InLog(others)]).shared(others),
    row(&[TOLD_READY_WHY]).claims(&[RuleEnabled(PersistBeforeSend)]),
    row(&[TOLD_WRITTEN]).claims(&[Written(node)]).minor(),
    row(&[TOLD_ON_DISK]).claims(&[OnDisk(node)]).routine(),
    row(&[TOLD_ON_DISK_LEADER])
        .claims(&[Uncommitted, Not(&OnQuorum(node)), CopiesCanCommit, GuaranteesHold]).rule(),
    row(&[TOLD_ON_DISK_FOLLOWER]).claims(&[OnDisk(node)]).routine().shared(node),
    row(&[TOLD_IN_MEMORY]).claims(&[OnlyInMemory(node)]).routine().shared(node),
    row(&[TOLD_CONFIRMED]).claims(&[InLog(node)]).minor(),
    row(&[TOLD_LOST_DOWN]).claims(&[Not(&IsRunning(to))]).shared(to),
    row(&[REPORT_OLD_WRITE]).claims(&[Earlier(earlier_term, term)]),
    row(&[REPORT_EARLY_ACKNOWLEDGEMENT])
        .claims(&[Not(&OnDisk(node)), Not(&RuleEnabled(PersistBeforeSend))]),
    row(&[REPORT_ALREADY_COMMITTED]).claims(&[CommittedInView]).shared(node),
    row(&[REPORT_ALREADY_ON_QUORUM]).claims(&[Committed]).shared(node),

    // Commits.
    row(&[TOLD_COMMIT_INDEX, TOLD_SURVIVED_WHY]),
    row(&[TOLD_COMMITTED_WHY, REPORT_APPLIES_COMMITTED]).rule(),
    row(&[TOLD_LEARNS_WHY]).shared(node),
    row(&[TOLD_APPLIES]).minor(),
    row(&[TOLD_KNOWS_ALL]).claims(&[Committed]).importance(Outcome),
    row(&[TOLD_COMMITTED, TOLD_COMMITTED_JOINT])
        .claims(&[Committed]).importance(Importance::OnQuorum),
    row(&[TOLD_JOINT_QUORUM])
        .claims(&[RuleEnabled(Raft(JointQuorum)), RuleEnabled(Raft(QuorumSize))]),
    row(&[TOLD_COMMITTED_NEXT]).claims(&[ReachesQuorum(leader)]),
    row(&[TOLD_OLDER]).claims(&[OnQuorum(leader), Not(&FromTermOf(leader))]).importance(Important),
    row(&[REPORT_OLD_ON_MAJORITY]).claims(&[Uncommitted, GuaranteesHold]),
    row(&[TOLD_OLDER_UNCHECKED_WHY]).claims(&[Not(&RuleEnabled(Raft(OwnTermCommit)))]),
    row(&[TOLD_OLDER_WHY]).claims(&[RuleEnabled(Raft(OwnTermCommit))]),
    row(&[REPORT_OLDER_ACKNOWLEDGED])
        .claims(&[Not(&FromTermOf(leader)), RuleEnabled(Raft(OwnTermCommit))]).routine(),
    row(&[TOLD_KNOWS]).claims(&[Committed]).routine(),
    row(&[TOLD_KNOWS_WHY]).claims(&[OnDisk(holders), OnQuorum(leader)]),
    row(&[TOLD_KNOWS_ALL_WHY]).claims(&[FromTermOf(leader)]),
    row(&[TOLD_SURVIVED])
        .claims(&[Committed, InLog(leader), InheritedBy(leader)]).importance(Outcome),
    row(&[TOLD_LEARNS]).claims(&[Committed]).routine().shared(node),
    row(&[TOLD_APPLIES_WHY]).claims(&[GuaranteesHold]).rule(),
    row(&[REPORT_SURVIVES_CRASHES]).claims(&[GuaranteesHold, OnQuorum(leader)]).rule(),
    row(&[REPORT_CAN_BE_OVERWRITTEN, REPORT_LATE_COPIES]).claims(&[OnQuorum(node), GuaranteesHold]),
    row(&[REPORT_SAFE_WITHOUT_LEADER])
        .claims(&[OnQuorum(node), GuaranteesHold]).importance(Outcome),
    row(&[REPORT_ON_MAJORITY]).claims(&[OnQuorum(node), GuaranteesHold]).importance(Important),
    row(&[REPORT_EARLIER_SURVIVED]).claims(&[GuaranteesHold]),
    row(&[REPORT_LOWER_COMMIT]).claims(&[Below(commit, committed)]).shared(node),
    row(&[REPORT_COMMIT_CAPPED]).claims(&[Below(last, commit)]),
    row(&[REPORT_HEARTBEAT_CAPPED])
        .claims(&[IsLeader(leader), Below(commit, committed)]).routine(),
    row(&[REPORT_HEARTBEAT_CAP, REPORT_HEARTBEAT_SPARES_CONFLICT])
        .claims(&[RuleEnabled(Raft(HeartbeatCommitLimit))]),

    // Applying.
    row(&[REPORT_APPLIES_NEW_TOO]),
    row(&[REPORT_APPLIES_AGAIN]).side_effect(),
    row(&[REPORT_APPLIES_FIRST_WHY, REPORT_APPLY_UNSTABLE]),
    row(&[REPORT_APPLIES_FIRST]).claims(&[IsLeader(leader)]).routine(),
    row(&[REPORT_HOLDS_BACK]).claims(&[Below(taken, committed)]).routine(),
    row(&[REPORT_APPLY_LIMITED, REPORT_APPLIED_FOLLOWS]),

    // The outcomes of delivered messages.
    row(&[
        REPORT_WRONG_ROLE, REPORT_SENDER_NOT_MEMBER, REPORT_APPEND_EXTENDS, REPORT_APPEND_KNOWN,
        REPORT_APPEND_EMPTY, REPORT_MATCH_RAISED, REPORT_PROBE_CONFIRMED, REPORT_NOT_COUNTED_AGAIN,
        REPORT_AWAITS_SNAPSHOT,
    ]),
    row(&[REPORT_HEARTBEAT_RESETS, REPORT_PEER_ACTIVE, REPORT_PROMPTS_RETRY]).routine(),
    row(&[
        REPORT_ONLY_CANDIDATE_COUNTS, REPORT_ONLY_LEADER_HANDLES, REPORT_ONLY_FOLLOWER_HANDLES,
        REPORT_NO_RETRY_TIMER,
    ]).rule(),
    row(&[REPORT_KEEPS_LATER]).claims(&[Below(end, last)]),
    row(&[REPORT_COMMIT_STAYS]).claims(&[Not(&Below(committed, commit))]),
    row(&[REPORT_MATCH_UNCHANGED]).claims(&[Not(&Below(matched, index))]),
    row(&[REPORT_ACKNOWLEDGED_ONLY]).claims(&[Below(matched, last)]),
    row(&[REPORT_NOTHING_TO_SEND]).claims(&[Not(&Below(matched, last))]),

    // Log repair.
    row(&[
        TOLD_DROPS, TOLD_DROPS_UNCHECKED, TOLD_REFUSES_APPEND_WHY, TOLD_PROBE_BEFORE_NEXT,
        TOLD_TOO_SHORT_WHY, TOLD_HINT, TOLD_HINT_LAST, TOLD_REJECTION_SENT,
        TOLD_REJECTION_SENT_PAPER, TOLD_REJECTION_HINT, TOLD_REJECTION_HINT_INDEX,
        TOLD_REJECTION_NO_HINT, TOLD_BACK, TOLD_BACK_HINT, TOLD_BACK_SEARCHED, TOLD_BACK_NONE,
        TOLD_BACK_LIMITED, TOLD_BACK_ONE, TOLD_BACK_ONE_PAPER, TOLD_BACK_ONE_WHY, TOLD_BACK_SURE,
        TOLD_BACK_SURE_WHY, TOLD_BACK_STALE_WHY, TOLD_BACK_SNAPSHOT, TOLD_BACK_SNAPSHOT_WHY,
        TOLD_BACK_STALE_MATCHED, TOLD_NEEDS_SNAPSHOT_MOVES, REPORT_ENTERS_SNAPSHOT,
        REPORT_OLD_APPEND_WHY, REPORT_REJECTED_EMPTY, REPORT_STALE_DURING_SNAPSHOT,
        REPORT_QUEUED_EARLIER, REPORT_BACK_TO_START, REPORT_LOG_EMPTY, REPORT_HINT_ZERO,
        REPORT_QUEUED_BEFORE_BACKOFF, REPORT_PROBE_CARRIES, REPORT_REJECTS_AFTER_LOSS,
        REPORT_PAPER_BY_ONE,
    ]),
    row(&[TOLD_BACK_STALE, TOLD_TOO_SHORT, TOLD_REFUSES_APPEND]).importance(Detail),
    row(&[TOLD_DROPS_WHY, TOLD_DROPS_ALL_WHY]).claims(&[Uncommitted]),
    row(&[REPORT_MAJORITY_OVERWRITTEN]).claims(&[Uncommitted, GuaranteesHold]),
    row(&[TOLD_PROBE_WHY, TOLD_DROPS_WITHOUT_BACKOFF])
        .claims(&[RuleEnabled(Raft(LogMatchingCheck))]),
    row(&[TOLD_PROBE_SENT]).claims(&[RuleEnabled(Raft(LogMatchingCheck))]).starts_repair(),
    row(&[TOLD_REJECTION_WAITS]).claims(&[RuleEnabled(PersistBeforeSend)]),
    row(&[TOLD_REFUSES_NEXT])
        .claims(&[IsLeader(leader), CanReceive { to: leader, from: node }]),
    row(&[TOLD_BACK_NEXT]).claims(&[CanReceive { to: node, from: leader }]),
    row(&[TOLD_DROPS_COMMITTED_WHY]).claims(&[Not(&Uncommitted)]),
    row(&[REPORT_OLD_APPEND]).claims(&[Below(index, committed)]).routine(),
    row(&[REPORT_LATE_REJECTION]).claims(&[GuaranteesHold]),

    // Flow control.
    row(&[
        TOLD_UNREACHABLE, TOLD_UNREACHABLE_WHY, REPORT_SENDS_FROM,
        REPORT_SENDS_EMPTY, REPORT_PROBE_PAUSES_AGAIN, REPORT_ENTERS_PROBE, REPORT_SNAPSHOT_ARRIVED,
        REPORT_SNAPSHOT_ARRIVED_WHY, REPORT_SNAPSHOT_ACKNOWLEDGED, REPORT_PAUSED_PROBING,
        REPORT_PAUSED_FULL, REPORT_PAUSED_SNAPSHOT, REPORT_ALREADY_QUEUED,
        REPORT_FIRST_ENTERS_PROBE, REPORT_STILL_FULL, REPORT_UNREACHABLE_CHECKS,
        REPORT_UNREACHABLE_IGNORED, REPORT_STILL_PROBING,
    ]),
    row(&[TOLD_WINDOW_WHY]).shared(node),
    row(&[TOLD_WINDOW]).shared(node).importance(NotableOnce),
    row(&[TOLD_REPLICATES, REPORT_RESUMES, REPORT_REFILLS]).routine(),
    row(&[REPORT_HEARTBEAT_PROMPTS]).routine().side_effect(),
    row(&[REPORT_PROBE_PAUSES]).routine().shared(node),
    row(&[REPORT_WINDOW_BYTES_WHY, REPORT_HEARTBEAT_KEEPS_PAUSE]).rule(),
    row(&[TOLD_REPLICATES_WHY]).claims(&[GuaranteesHold]),
    row(&[REPORT_MATCH_BEHIND]).claims(&[Below(matched, last)]),
    row(&[REPORT_WINDOW_BYTES]).claims(&[Fewer(count, limit)]).shared(node),
    row(&[REPORT_SNAPSHOT_UNNECESSARY]).claims(&[Below(matched, pending)]),

    // Snapshots.
    row(&[
        TOLD_NEEDS_SNAPSHOT, TOLD_NEEDS_SNAPSHOT_WHY, TOLD_SNAPSHOT_SENT, TOLD_SNAPSHOT_IGNORED,
        TOLD_SNAPSHOT_FOREIGN, TOLD_SNAPSHOT_MATCHES, TOLD_SNAPSHOT_OUTDATED,
        TOLD_SNAPSHOT_RESTORED, TOLD_SNAPSHOT_RESTORED_WHY, TOLD_SNAPSHOT_WITHHELD,
        TOLD_SNAPSHOT_WITHHELD_WHY, TOLD_INSTALLED, TOLD_INSTALLED_WHY, TOLD_COMPACTED,
        TOLD_SNAPSHOT_LOST, TOLD_SNAPSHOT_LOST_WHY, REPORT_SNAPSHOT_DISCARDS,
        REPORT_SNAPSHOT_DISCARDS_TAIL, REPORT_SNAPSHOT_REFRESHED, REPORT_COMPACTION_STARTS_WHY,
        REPORT_COMPACTION_COVERED, REPORT_COMPACTION_KEEPS,
    ]),
    row(&[TOLD_SNAPSHOT]).shared(node),
    row(&[REPORT_COMPACTION_STARTS]).minor(),
    row(&[REPORT_SNAPSHOT_KEEPS_NEXT]).claims(&[Not(&Below(index, next))]),

    // Membership changes.
    row(&[
        TOLD_CHANGE_KEEPS_LEADER, TOLD_AUTO_LEAVE, TOLD_AUTO_LEAVE_WHY, TOLD_AUTO_LEAVE_FAILED,
        TOLD_AUTO_LEAVE_TRANSFER,
    ]),
    row(&[
        TOLD_CHANGE_APPLIED, TOLD_CHANGE_APPLIED_AT, REPORT_APPLIES_FOUNDERS, TOLD_VOTERS,
        TOLD_LEARNERS, TOLD_JOINT,
    ])
        .shared(node),
    row(&[TOLD_VOTERS_WHY, TOLD_JOINT_WHY]).rule(),
    row(&[REPORT_NEEDS_NEW_QUORUM]).claims(&[IsLeader(node)]),

    // Client requests and reads.
    row(&[
        TOLD_GAVE_UP_COMMITTED, TOLD_STALE_WHY, TOLD_STALE_NEXT, TOLD_DONE, TOLD_DONE_WHY,
        TOLD_DONE_NEXT, TOLD_NOT_SWAPPED, TOLD_NOT_SWAPPED_WHY, TOLD_READ, TOLD_READ_WHY,
        TOLD_GAVE_UP_LATE, TOLD_GAVE_UP_REPLACED, TOLD_GAVE_UP_HELD, TOLD_GAVE_UP_IN_FLIGHT,
        TOLD_GAVE_UP_ABSENT, TOLD_GAVE_UP_UNKNOWN, TOLD_FAILED, TOLD_FAILED_WHY, TOLD_RETRY,
        TOLD_RETRY_REFUSED, TOLD_RETRY_LATE, TOLD_RETRY_CRASHED, TOLD_REQUEST_PAUSED,
        TOLD_REQUEST_DOWN, TOLD_PENDING, TOLD_PENDING_READ_INDEX, TOLD_PENDING_APPLY,
        TOLD_PENDING_RETRY, TOLD_WAITS_DISK, TOLD_READ_ASKED, TOLD_READ_ASKED_WHY, TOLD_READ_LEASE,
        TOLD_READ_FORWARDED, TOLD_READ_ARRIVES, TOLD_READ_RETURNED, TOLD_READ_AWAITS_ROUND,
        TOLD_READ_INTERRUPTED, TOLD_READ_DISCARDED, TOLD_READ_CONFIRMED, TOLD_READ_CONFIRMED_WHY,
        TOLD_READ_INDEX_ARRIVES, TOLD_READ_LEADERLESS, TOLD_READ_TOO_EARLY, TOLD_READ_DEFERRED,
        TOLD_READ_SOLE_VOTER, TOLD_READ_NOT_VOTER, TOLD_READ_UNCHECKED, REPORT_WRITE_IN_APPEND,
        REPORT_COMMITTED_AFTER_ALL, REPORT_MORE_AFTER_ALL, REPORT_WRITE_ON_QUORUM,
    ]),
    row(&[TOLD_GAVE_UP, TOLD_STALE]).importance(Important),
    row(&[REPORT_DONE_IN_SNAPSHOT]),
    row(&[TOLD_READ_LOCAL, TOLD_RETRY_ONCE]).rule(),
    row(&[TOLD_PENDING_ROUND]).counts_voters(),
    row(&[TOLD_READ_ASKED_ALONE]).claims(&[Not(&ReachesQuorum(node))]).counts_voters(),
    row(&[REPORT_COMMIT_SURVIVES]).claims(&[GuaranteesHold]).rule(),

    // Crashes, restarts and disks.
    row(&[
        TOLD_CRASH_COPY, TOLD_CRASH_SAFE, TOLD_CRASH_FORGOT, TOLD_CRASH_SNAPSHOT, TOLD_CRASH_LED,
        TOLD_CRASH_LED_ALONE, TOLD_CRASH_OTHER_LEADER, TOLD_CRASH_ELECTION, TOLD_CRASH_LED_NEXT,
        TOLD_CRASH_KEPT, TOLD_RESTARTED, TOLD_RESTARTED_EMPTY, TOLD_TORN, TOLD_TORN_WHY,
        TOLD_DISK_LOST, TOLD_DISK_LOST_WHY, TOLD_DISK_LOST_NEXT, TOLD_STALLED, TOLD_STALLED_WHY,
        TOLD_PAUSED, TOLD_PAUSED_WHY, TOLD_RESUMED, TOLD_RESUMED_WHY, TOLD_PANICKED,
        TOLD_PANICKED_WHY, REPORT_CRASHES, REPORT_CRASH_TEARS, REPORT_VOTE_LOST, REPORT_DISK_GONE,
        REPORT_STILL_ON_QUORUM, REPORT_CRASH_KEPT_TERM, REPORT_RESTART_SNAPSHOT,
        REPORT_RESTART_CONFIG, REPORT_VOTER_AGAIN, REPORT_CRASH_BEFORE_SYNC, REPORT_ENTRIES_BACK,
    ]),
    row(&[REPORT_RESTART_CONFIG_WHY]).rule(),
    row(&[REPORT_NOT_STARTED, REPORT_BOOTSTRAPS, REPORT_BOOTSTRAPS_WHY, REPORT_BOOTSTRAPS_AGAIN]),
    row(&[TOLD_CRASH_LOSES, TOLD_CRASH_LOSES_WHY]).claims(&[Gone]),
    row(&[TOLD_CRASH_COPY_WHY]).claims(&[InLog(others)]),
    row(&[TOLD_CRASH_PARTLY]).claims(&[Not(&Gone)]),
    row(&[TOLD_CRASH_BLOCKS_ELECTION]).claims(&[Not(&CanElect), SomeLinkIsCut]),
    row(&[TOLD_RESTART_NEXT]).claims(&[Not(&IsRunning(node))]),
    row(&[TOLD_RESTARTED_WHY, REPORT_RESTART_WITHOUT_LOG]).claims(&[RuleEnabled(PersistVote)]),
    row(&[TOLD_RESTARTED_FORGOT]).claims(&[Committed, InLog(node)]),
    row(&[TOLD_STALLED_BLOCKS]).claims(&[RuleEnabled(PersistBeforeSend)]),
    row(&[TOLD_PAUSED_LEADS]).claims(&[IsLeader(node)]),
    row(&[REPORT_COMMIT_BEYOND_LOG]).claims(&[RuleEnabled(Raft(HeartbeatCommitLimit))]),
    row(&[REPORT_TERM_LOST]).claims(&[Earlier(term, earlier_term)]),
    row(&[REPORT_STALLED_SENDS_FIRST]).claims(&[Not(&RuleEnabled(PersistBeforeSend))]),
    row(&[REPORT_COMMIT_FORGOTTEN]).claims(&[Below(commit, old_commit)]),
    row(&[REPORT_SENT_BEFORE_CRASH]).claims(&[Not(&IsRunning(sender))]),

    // Network faults and settings.
    row(&[
        TOLD_SPLIT, TOLD_SPLIT_WHY, TOLD_SPLIT_NONE, TOLD_LEADER_CUT_NEXT, TOLD_ISOLATED,
        TOLD_ISOLATED_WHY, TOLD_LINK_CUT, TOLD_HEALED_TWO, TOLD_HEALED_TERM, TOLD_HEALED_STEPS_DOWN,
        TOLD_HEALED_NEXT, TOLD_RULE_OFF, TOLD_RULE_OFF_WHY, TOLD_PLAIN, TOLD_SET, TOLD_RECONNECTED,
        TOLD_LINK_WHOLE, REPORT_CRASH_REPLACED, REPORT_GROUP_CONNECTED, REPORT_FORGET_LEASE,
        REPORT_LINKS_CUT,
    ]),
    row(&[TOLD_ISOLATED_NO_QUORUM]).counts_voters(),
    row(&[TOLD_SPLIT_LEADER]).claims(&[IsLeader(leader)]),
    row(&[TOLD_LEADER_CUT, REPORT_FORGET_LEADER]).claims(&[IsLeader(node)]),
    row(&[TOLD_LEADER_CUT_WHY]).claims(&[Not(&ReachesQuorum(node))]),
    row(&[TOLD_LINK_CUT_WHY]).claims(&[IsRunning(to), CanReceive { to: from, from: to }]),
    row(&[TOLD_LINK_CUT_BOTH]).claims(&[Not(&CanReceive { to: from, from: to })]),
    row(&[TOLD_HEALED]),
    row(&[REPORT_FORGET_NOTHING]).claims(&[Not(&IsLeader(node))]),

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
        REPORT_WAITS_PROBING, REPORT_WAITS_SNAPSHOT, REPORT_WAITS_UNSENT, REPORT_PROPOSAL_TRAVELS,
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
        REPORT_STATE_IN_MEMORY, REPORT_PROGRESS_IN_MEMORY,
        REPORT_ROLE_NOT_STORED, REPORT_READS_COMMIT, REPORT_READS_ENTRY, REPORT_STARTS_EMPTY,
        REPORT_SAME_TERM, REPORT_LEADER_COMPACTED, REPORT_NO_PREVIOUS, REPORT_ACKNOWLEDGES,
        REPORT_NEXT_FOLLOWS_MATCH, REPORT_NEXT_PASSES_QUEUED,
    ]),
    row(&[REPORT_COMMIT_NEEDS_NO_SYNC]).rule(),
    row(&[REPORT_LINK_NEEDED, REPORT_ENTRY_CREATED]),
    row(&[REPORT_QUORUM_INACTIVE]).counts_voters(),
    row(&[REPORT_APPLIED_ADVANCES]).claims(&[Below(old_index, index)]),
    row(&[REPORT_TERM_NOT_SYNCED]).claims(&[Earlier(term, earlier_term)]),
    row(&[REPORT_COMMIT_NOT_SYNCED]).claims(&[Below(commit, old_commit)]),
    row(&[REPORT_READS_TERM]).claims(&[RuleEnabled(PersistVote)]),
    row(&[REPORT_TIMER_EXPIRED]).claims(&[Not(&Fewer(elapsed, timeout))]),
    row(&[REPORT_LATER_TERM]).claims(&[Earlier(earlier_term, term)]),
    row(&[
        REPORT_VOTES_REACH_QUORUM, REPORT_MATCH_REACHES_QUORUM, REPORT_LEADER_SETS_TERM,
        REPORT_PROGRESS_STARTS,
    ]).claims(&[IsLeader(node)]),
    row(&[REPORT_SNAPSHOT_COMMITS, REPORT_SNAPSHOT_APPLIES]).claims(&[Below(old_index, last)]),
    row(&[REPORT_STATE_MACHINE_DONE]).claims(&[Not(&Below(commit, last))]),
    row(&[REPORT_APPLY_DUE]).claims(&[Below(old_index, commit)]),
    row(&[REPORT_PREVIOUS_MATCHES]).claims(&[RuleEnabled(Raft(LogMatchingCheck))]),

    // Why a value has not changed yet.
    row(&[
        REPORT_MISSES_ACKNOWLEDGEMENT, REPORT_DENIED_BY, REPORT_MISSES_VOTE,
        REPORT_MISSES_LATER_TERM, REPORT_SUCCESSOR_OMITS, REPORT_PAUSED_UNTIL_RESPONSE,
        REPORT_PAUSED_UNTIL_ACKNOWLEDGEMENT, REPORT_PAUSED_UNTIL_SNAPSHOT, REPORT_STAYS_LEARNER,
        REPORT_WAITS_FOR_LEADER, REPORT_NOT_LEADERS_MEMBER, REPORT_LACKS_COMMITTED,
        REPORT_LACKS_COMPACTED,
        REPORT_NEXT_MESSAGE_TELLS, REPORT_APPLY_UNREPORTED, REPORT_APPLY_AFTER_SNAPSHOT,
        REPORT_APPLY_TAKEN, REPORT_APPLY_AFTER_READY, REPORT_APPLY_NEXT_READY, REPORT_APPLY_STALLED,
        REPORT_WAITS_FOR_PROMOTION,
    ]),
    row(&[
        REPORT_OBSTACLE_HELD, REPORT_OBSTACLE_IN_FLIGHT, REPORT_OBSTACLE_DENIAL,
        REPORT_OBSTACLE_INBOX, REPORT_OBSTACLE_UNSENT, REPORT_OBSTACLE_CRASHED,
        REPORT_OBSTACLE_SILENT, REPORT_OBSTACLE_OWN_WRITE, REPORT_OBSTACLE_UNASKED,
        REPORT_OBSTACLE_SHORT, REPORT_OBSTACLE_REQUEST_UNSENT, REPORT_OBSTACLE_REQUEST_HELD,
        REPORT_OBSTACLE_REQUEST_IN_FLIGHT, REPORT_OBSTACLE_REQUEST_INBOX, REPORT_OBSTACLE_PAUSED,
        REPORT_OBSTACLE_STALLED, REPORT_OBSTACLE_RECIPIENT_DOWN, REPORT_OBSTACLE_REJECTION,
        REPORT_OBSTACLE_NEXT_AT_LIMIT, REPORT_OBSTACLE_GAP,
    ]),
    row(&[REPORT_OBSTACLE_FSYNC]).claims(&[RuleEnabled(PersistBeforeSend)]),
    row(&[REPORT_WAITS_FOR_TRANSFER, REPORT_TRANSFER_NEEDS_LOG, REPORT_TRANSFER_NEEDS_ELECTION])
        .claims(&[IsLeader(node)]),
    row(&[REPORT_WAITS_FOR_LEADERS_COMMIT]).claims(&[IsLeader(leader), Below(known, index)]),
    row(&[REPORT_WAITS_TO_LEARN]).claims(&[IsLeader(leader), Below(committed, known)]),
    row(&[REPORT_HEARTBEAT_CANNOT_TELL]).claims(&[RuleEnabled(Raft(HeartbeatCommitLimit))]),
    row(&[REPORT_WAITS_TO_APPLY]).claims(&[Below(done, committed)]),
    row(&[REPORT_WAITS_TO_COMMIT]).claims(&[IsLeader(node)]).counts_voters(),
    row(&[REPORT_EARLIER_ENTRIES_WAIT]).claims(&[Below(first, index)]),
    row(&[REPORT_WAITS_FOR_OWN_ENTRY, REPORT_WAITS_TO_SEND]).claims(&[IsLeader(node)]),
    row(&[REPORT_WAITS_FOR_SUCCESSOR])
        .claims(&[IsLeader(node), IsLeader(new_leader), Earlier(earlier_term, term)]),

    // What a call does with the entry that Follow is following.
    row(&[
        REPORT_FOLLOW_SERVED, REPORT_FOLLOW_TAKEN, REPORT_FOLLOW_FORWARDED, REPORT_FOLLOW_DROPPED,
        REPORT_FOLLOW_APPENDED, REPORT_FOLLOW_QUEUED, REPORT_FOLLOW_CARRIED,
        REPORT_FOLLOW_NOT_CARRIED, REPORT_FOLLOW_IN_READY, REPORT_FOLLOW_SAVED,
        REPORT_FOLLOW_IN_STORAGE, REPORT_FOLLOW_SENT,
        REPORT_FOLLOW_MATCHES, REPORT_FOLLOW_HINT, REPORT_FOLLOW_ACCEPTED,
        REPORT_FOLLOW_ACKNOWLEDGED, REPORT_FOLLOW_COUNTS, REPORT_FOLLOW_APPLIED,
        REPORT_FOLLOW_STORED, REPORT_FOLLOW_KEY_KEPT, REPORT_FOLLOW_KEY_CREATED,
        REPORT_FOLLOW_KEY_DELETED, REPORT_FOLLOW_KEY_CHANGED, REPORT_FOLLOW_OVERWRITTEN,
        REPORT_FOLLOW_LOST_IN_CRASH, REPORT_FOLLOW_REPLACED, REPORT_FOLLOW_GONE,
    ]),
    row(&[
        REPORT_FOLLOW_ACK_QUEUED, REPORT_FOLLOW_TIMEOUT, REPORT_FOLLOW_HUP,
        REPORT_FOLLOW_PRE_CANDIDATE, REPORT_FOLLOW_CANDIDATE, REPORT_FOLLOW_OWN_BALLOT,
        REPORT_FOLLOW_REQUESTS, REPORT_FOLLOW_BALLOT_SENT, REPORT_FOLLOW_GRANTS,
        REPORT_FOLLOW_DENIES, REPORT_FOLLOW_VOTE_SAVED, REPORT_FOLLOW_POLLS_OWN,
        REPORT_FOLLOW_POLLS_GRANT, REPORT_FOLLOW_POLLS_DENIAL, REPORT_FOLLOW_ELECTED,
        REPORT_FOLLOW_LOG_CURRENT, REPORT_FOLLOW_LOG_BEHIND,
    ]),
    row(&[REPORT_FOLLOW_NEVER_SENT]).claims(&[Not(&IsRunning(node))]),
    row(&[REPORT_FOLLOW_AFTER_APPEND]).claims(&[GuaranteesHold]),
    row(&[REPORT_FOLLOW_STABLE]).claims(&[Not(&Below(entry, old_index)), Below(entry, new_index)]),
    row(&[
        REPORT_FOLLOW_MATCHED, REPORT_FOLLOW_OWN_MATCH, REPORT_FOLLOW_LEARNED,
        REPORT_FOLLOW_ADVANCED,
    ]).claims(&[Below(old_index, entry), Not(&Below(new_index, entry))]),
    row(&[REPORT_FOLLOW_TOO_LOW]).claims(&[Below(index, entry)]),
    row(&[REPORT_FOLLOW_WRONG_TERM])
        .claims(&[Earlier(own, term), RuleEnabled(Raft(OwnTermCommit))]),
    row(&[REPORT_FOLLOW_COMMITS]).claims(&[Not(&Earlier(own, term))]),
    row(&[REPORT_FOLLOW_COMMITS_UNCHECKED]).claims(&[Not(&RuleEnabled(Raft(OwnTermCommit)))]),
    row(&[REPORT_FOLLOW_COMMITS_INHERITED])
        .claims(&[Earlier(entry_term, own), RuleEnabled(Raft(OwnTermCommit))]),

    // Learners.
    row(&[REPORT_LEARNER_COPY]).shared(node),
    row(&[REPORT_LEARNERS_UNCOUNTED, REPORT_LEARNERS_RUNNING]),
    row(&[REPORT_LEARNER_RULE]).rule(),

    // Phrases inside other sentences, and sentences that several topics share.
    row(&[
        TOLD_THE_EMPTY_OF, TOLD_THE_EMPTY, TOLD_THE_CHANGE, TOLD_THE_CHANGE_AT, TOLD_NEEDED_OF_BOTH,
        TOLD_MESSAGE_READ, TOLD_MESSAGE_ORDER, TOLD_JOINT_SHORT, TOLD_MESSAGE_VALUE,
        TOLD_MESSAGE_ANSWER, TOLD_CHANGE_TEXT, TOLD_TRACE_RUN, TOLD_FROM_START_NEXT, TOLD_ON_NEXT,
        TOLD_MESSAGE_HEARTBEAT, REPORT_CONFIG_VOTERS, REPORT_CONFIG_OLD_VOTERS,
        REPORT_CONFIG_LEARNERS, REPORT_CONFIG_AND, REPORT_CONFIG_EMPTY, REPORT_NAME_WITH_INDEX,
        REPORT_NAME_WITH_TERM, REPORT_NAME_WITH_BOTH,
    ]),
];
