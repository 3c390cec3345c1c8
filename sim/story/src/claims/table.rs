//! Lists the sentences that make claims.

use super::Claim::{self, *};
use crate::keys::Sentence;
use cluster::rule::Rule::{PersistBeforeSend, PersistVote, Raft};
use raft_core::Rule::{JointQuorum, LogMatchingCheck, OwnTermCommit, QuorumSize};

/// Returns the claims that must hold for a sentence to be used.
///
/// A sentence that draws a conclusion needs claims. The oracle in `tests/truth/` checks every
/// sentence independently, and fails if it has no check for one.
#[expect(clippy::too_many_lines, reason = "a flat table of sentences")]
pub(super) fn claims(sentence: Sentence) -> &'static [Claim] {
    match sentence {
        Sentence::Committed
        | Sentence::CommittedJoint
        | Sentence::Knows
        | Sentence::KnowsAll
        | Sentence::Learns => &[Committed],
        Sentence::Survived => &[Committed, InLog("leader"), InheritedBy("leader")],
        Sentence::ElectedWith | Sentence::RestartedForgot => &[Committed, InLog("node")],
        Sentence::KnowsWhy => &[OnDisk("holders"), OnQuorum("leader")],
        Sentence::KnowsAllWhy => &[FromTermOf("leader")],
        Sentence::Older => &[OnQuorum("leader"), Not(&FromTermOf("leader"))],
        Sentence::OlderWhy => &[RuleEnabled(Raft(OwnTermCommit))],
        Sentence::OlderUncheckedWhy => &[Not(&RuleEnabled(Raft(OwnTermCommit)))],
        Sentence::JointQuorum => &[
            RuleEnabled(Raft(JointQuorum)),
            RuleEnabled(Raft(QuorumSize)),
        ],
        Sentence::DropsWhy | Sentence::DropsAllWhy => &[Uncommitted],
        Sentence::DropsCommittedWhy => &[Not(&Uncommitted)],
        Sentence::CrashLoses | Sentence::CrashLosesWhy => &[Gone],
        Sentence::CrashPartly => &[Not(&Gone)],
        Sentence::CrashCopyWhy => &[InLog("others")],
        Sentence::Confirmed => &[InLog("node")],
        Sentence::InMemory | Sentence::TakesWhy => &[OnlyInMemory("node")],
        Sentence::Written => &[Written("node")],
        Sentence::OnDisk | Sentence::OnDiskFollower => &[OnDisk("node")],
        Sentence::OnDiskLeader => &[Uncommitted, Not(&OnQuorum("node")), GuaranteesHold],
        Sentence::UnderWayWhy => &[Uncommitted, Not(&OnQuorum("leader"))],
        Sentence::UnderWayAcks => &[OnQuorum("leader")],
        Sentence::StuckWhy => &[Uncommitted, InLog("leader")],

        Sentence::VotesNext => &[ReachesQuorum("node")],
        Sentence::CannotWin | Sentence::ReadAskedAlone => &[Not(&ReachesQuorum("node"))],
        Sentence::LeaderCutWhy => &[Not(&ReachesQuorum("node"))],
        Sentence::Stuck | Sentence::ResponsesBlocked => &[Not(&ReachesQuorum("leader"))],
        Sentence::CommittedNext => &[ReachesQuorum("leader")],
        Sentence::TwoLead => &[IsLeader("old"), ReachesQuorum("new"), GuaranteesHold],
        Sentence::LeaderCut | Sentence::PausedLeads => &[IsLeader("node")],
        Sentence::Leads | Sentence::ScriptLeader | Sentence::SplitLeader => &[IsLeader("leader")],
        Sentence::ForwardsNext => &[
            IsLeader("leader"),
            CanReceive {
                to: "leader",
                from: "node",
            },
        ],
        Sentence::ForwardsDeposed => &[
            Not(&IsLeader("leader")),
            CanReceive {
                to: "leader",
                from: "node",
            },
        ],
        Sentence::ForwardsLost => &[Not(&CanReceive {
            to: "leader",
            from: "node",
        })],
        Sentence::RefusesNext => &[
            IsLeader("leader"),
            CanReceive {
                to: "leader",
                from: "node",
            },
        ],
        Sentence::BackNext => &[CanReceive {
            to: "node",
            from: "leader",
        }],
        Sentence::LinkCutWhy => &[
            IsRunning("to"),
            CanReceive {
                to: "from",
                from: "to",
            },
        ],
        Sentence::LinkCutBoth => &[Not(&CanReceive {
            to: "from",
            from: "to",
        })],
        Sentence::QuietWhy => &[HeardByAll("leader")],
        Sentence::LostDown => &[Not(&IsRunning("to"))],
        Sentence::RestartNext => &[Not(&IsRunning("node"))],
        Sentence::HealNext => &[SomeLinkIsCut],
        Sentence::Healed => &[Not(&SomeLinkIsCut)],
        Sentence::PlayNext => &[CanElect],
        Sentence::CrashBlocksElection => &[Not(&CanElect), SomeLinkIsCut],
        Sentence::TooFew | Sentence::StuckNext => &[Not(&CanElect)],

        Sentence::ProbeSent | Sentence::ProbeWhy | Sentence::DropsWithoutBackoff => {
            &[RuleEnabled(Raft(LogMatchingCheck))]
        }
        Sentence::ReadyWhy | Sentence::RejectionWaits | Sentence::StalledBlocks => {
            &[RuleEnabled(PersistBeforeSend)]
        }
        Sentence::RestartedWhy => &[RuleEnabled(PersistVote)],
        Sentence::AppliesWhy | Sentence::ReplicatesWhy => &[GuaranteesHold],

        // Every other sentence only repeats its event or what its headline rule has just read from
        // the simulator, explains a rule, or is a phrase inside another sentence.
        _ => &[],
    }
}
