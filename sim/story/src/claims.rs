//! The claims that each sentence makes beyond its event.
//!
//! A sentence is used only if all its claims hold. Claims refer to placeholders, so they cover the
//! values in the sentence in every language.

use crate::arg::Arg;
use crate::step_context::StepContext;
use Claim::*;
use cluster::rule::Rule::{self, PersistBeforeSend, PersistVote, Raft};
use cluster::view::{CellView, Durability, NodeView};
use raft_core::Rule::{
    JointQuorum, OneVotePerTerm, OwnTermCommit, QuorumSize, ReadQuorumRound,
    TruncateOnlyOnConflict, UpToDateVote,
};
use raft_core::StateType;

/// The name of a placeholder whose value is a node or a list of nodes.
type NodeArg = &'static str;

/// A statement about the cluster after a step. "The entries" are all those in the placeholder
/// `%{value}`, each identified by its index and term.
pub(crate) enum Claim {
    /// The entries are committed.
    Committed,
    /// None of the entries is committed.
    Uncommitted,
    /// Different entries were committed at the indexes of the entries.
    Replaced,
    /// No node and no message has any of the entries.
    Gone,
    /// The nodes have the entries.
    InLog(NodeArg),
    /// The nodes have the entries only in memory.
    OnlyInMemory(NodeArg),
    /// The nodes have written the entries but not fsynced them.
    Written(NodeArg),
    /// The nodes have persisted the entries.
    OnDisk(NodeArg),
    /// A quorum of this node's configuration has persisted the entries.
    OnQuorum(NodeArg),
    /// The entries are from this node's current term.
    FromTermOf(NodeArg),
    /// The entries are from a term whose leader was a different node.
    InheritedBy(NodeArg),
    /// The node's process is running.
    IsRunning(NodeArg),
    /// The node considers itself the leader.
    IsLeader(NodeArg),
    /// A message from the node `from` would be delivered to the node `to`.
    CanReceive {
        to: NodeArg,
        from: NodeArg,
    },
    /// This leader is not paused, and none of its links to the members is cut.
    HeardByAll(NodeArg),
    /// A quorum of voters could respond to this node.
    ReachesQuorum(NodeArg),
    /// Some voter can reach a quorum.
    CanElect,
    SomeLinkIsCut,
    /// The rule is enabled.
    RuleEnabled(Rule),
    /// Raft's guarantees hold: see [`StepContext::guarantees_hold`].
    GuaranteesHold,
    Not(&'static Claim),
}

/// A sentence without claims has to be listed in `tests/unclaimed.txt`.
fn claims(key: &str) -> &'static [Claim] {
    match key.trim_start_matches("told.") {
        "committed" | "knows" | "knows_all" | "learns" | "gave_up_committed" => &[Committed],
        "survived" => &[Committed, InLog("leader"), InheritedBy("leader")],
        "elected_with" | "restarted_forgot" => &[Committed, InLog("node")],
        "knows_why" => &[OnDisk("holders"), OnQuorum("leader")],
        "knows_all_why" => &[FromTermOf("leader")],
        "older" => &[OnQuorum("leader"), Not(&FromTermOf("leader"))],
        "older_why" => &[RuleEnabled(Raft(OwnTermCommit))],
        "older_unchecked" => &[OnQuorum("leader"), Not(&RuleEnabled(Raft(OwnTermCommit)))],
        "drops_why" | "drops_all_why" => &[Uncommitted],
        "drops_committed_why" => &[Not(&Uncommitted)],
        "gave_up_replaced" => &[Replaced, GuaranteesHold],
        "gave_up_held" => &[Uncommitted, Not(&Replaced)],
        "crash_loses" | "crash_loses_why" => &[Gone],
        "crash_partly" => &[Not(&Gone)],
        "crash_copy_why" => &[InLog("others")],
        "confirmed" => &[InLog("node")],
        "in_memory" | "takes_why" => &[OnlyInMemory("node")],
        "written" => &[Written("node")],
        "on_disk" => &[OnDisk("node"), IsLeader("node")],
        "on_disk_follower" => &[OnDisk("node")],
        "on_disk_leader" => &[Uncommitted, Not(&OnQuorum("node")), GuaranteesHold],
        "under_way_why" => &[Uncommitted, Not(&OnQuorum("leader"))],
        "stuck_why" => &[Uncommitted, InLog("leader")],

        "takes" | "votes_next" => &[ReachesQuorum("node")],
        "takes_alone" | "cannot_win" | "read_asked_alone" => &[Not(&ReachesQuorum("node"))],
        "leader_cut_why" => &[Not(&ReachesQuorum("node"))],
        "stuck" => &[Not(&ReachesQuorum("leader"))],
        "isolated_why" | "committed_next" => &[ReachesQuorum("leader")],
        "two_lead" => &[IsLeader("old"), ReachesQuorum("new"), GuaranteesHold],
        "leader_cut" | "paused_leads" | "ignores_leads" => &[IsLeader("node")],
        "leads" | "change" | "split_leader" => &[IsLeader("leader")],
        "forwards_why" | "forwards_next" => &[
            IsLeader("leader"),
            CanReceive {
                to: "leader",
                from: "node",
            },
        ],
        "forwards_deposed" => &[
            Not(&IsLeader("leader")),
            CanReceive {
                to: "leader",
                from: "node",
            },
        ],
        "forwards_lost" => &[Not(&CanReceive {
            to: "leader",
            from: "node",
        })],
        "refuses_next" => &[
            IsLeader("leader"),
            CanReceive {
                to: "leader",
                from: "node",
            },
        ],
        "back_next" => &[CanReceive {
            to: "node",
            from: "leader",
        }],
        "hands_over_next" => &[CanReceive {
            to: "peer",
            from: "leader",
        }],
        "link_cut_why" => &[
            IsRunning("to"),
            CanReceive {
                to: "from",
                from: "to",
            },
        ],
        "link_cut_both" => &[Not(&CanReceive {
            to: "from",
            from: "to",
        })],
        "quiet_why" => &[HeardByAll("leader")],
        "lost_down" => &[Not(&IsRunning("to"))],
        "restart_next" => &[Not(&IsRunning("node"))],
        "heal_next" => &[SomeLinkIsCut],
        "healed" => &[Not(&SomeLinkIsCut)],
        "crash_led_next" | "play_next" => &[CanElect],
        "too_few" | "stuck_next" => &[Not(&CanElect)],

        "votes_why" | "would_vote_why" => &[RuleEnabled(Raft(UpToDateVote))],
        "refuses_term" | "refuses_short" => &[RuleEnabled(Raft(UpToDateVote))],
        "votes_unchecked_why" => &[Not(&RuleEnabled(Raft(UpToDateVote)))],
        "drops" | "deposed_drops" => &[RuleEnabled(Raft(TruncateOnlyOnConflict))],
        "refuses_voted" => &[RuleEnabled(Raft(OneVotePerTerm))],
        "read_asked_why" => &[
            RuleEnabled(Raft(ReadQuorumRound)),
            RuleEnabled(Raft(QuorumSize)),
        ],
        "joint" => &[
            RuleEnabled(Raft(JointQuorum)),
            RuleEnabled(Raft(QuorumSize)),
        ],
        "ready_why" | "stalled_why" => &[RuleEnabled(PersistBeforeSend)],
        "restarted_why" => &[RuleEnabled(PersistVote)],
        "applies_why" | "replicates_why" | "split_why" => &[GuaranteesHold],
        _ => &[],
    }
}

/// Evaluates claims against a step and the arguments of a sentence.
pub(crate) struct ClaimChecker<'a> {
    pub step: &'a StepContext<'a>,
    pub args: &'a [(&'static str, Arg)],
}

impl ClaimChecker<'_> {
    /// Returns whether all claims of a sentence hold.
    pub fn all_claims_hold(&self, key: &str) -> bool {
        let mut claims = claims(key).iter();
        claims.all(|claim| self.holds(claim) == Some(true))
    }

    /// Returns whether a claim holds, or `None` if the node or entry that it refers to is missing
    /// or ambiguous. In that case, neither the claim nor its negation holds.
    fn holds(&self, claim: &Claim) -> Option<bool> {
        let step = self.step;
        let all_entries = |test: &dyn Fn(&CellView) -> bool| match self.arg("value")? {
            Arg::Entries(entries) if entries.iter().any(|entry| is_ambiguous(step, entry)) => None,
            Arg::Entries(entries) if !entries.is_empty() => Some(entries.iter().all(test)),
            _ => None,
        };
        let all_entries_on = |name, test: &dyn Fn(&NodeView, &CellView) -> bool| {
            let nodes = self.nodes(name)?;
            all_entries(&|entry| nodes.iter().all(|node| test(node, entry)))
        };
        let all_have_durability = |name, durability| {
            all_entries_on(name, &|node, entry| {
                step.durability_on(node, entry) == Some(durability)
            })
        };
        let node = |name| self.nodes(name)?.pop();
        Some(match *claim {
            Committed => all_entries(&|entry| step.is_committed(entry))?,
            Uncommitted => all_entries(&|entry| !step.is_committed(entry))?,
            Replaced => all_entries(&|entry| step.is_replaced(entry))?,
            Gone => all_entries(&|entry| is_gone(step, entry))?,
            InLog(name) => all_entries_on(name, &|node, entry| {
                step.durability_on(node, entry).is_some()
            })?,
            OnlyInMemory(name) => all_have_durability(name, Durability::Unstable)?,
            Written(name) => all_have_durability(name, Durability::Written)?,
            OnDisk(name) => all_have_durability(name, Durability::Stored)?,
            OnQuorum(name) => all_entries_on(name, &|node, entry| {
                step.count_voters(node, &step.durable_holders(entry))
                    .is_quorum
            })?,
            FromTermOf(name) => all_entries_on(name, &|node, entry| node.term == entry.term)?,
            InheritedBy(name) => {
                let ledger = step.lab.cluster()?.checker().ledger();
                all_entries_on(name, &|node, entry| {
                    ledger.leader_of(entry.term).is_some_and(|id| id != node.id)
                })?
            }
            IsRunning(name) => node(name)?.up,
            IsLeader(name) => node(name)?.role == StateType::Leader,
            CanReceive { to, from } => step.can_receive(node(to)?, node(from)?.id),
            HeardByAll(name) => {
                let leader = node(name)?;
                let mut members = leader.progress.iter().map(|row| row.follower);
                !leader.paused && members.all(|id| !step.cuts.contains(&(leader.id, id)))
            }
            ReachesQuorum(name) => step.reachable_voters(node(name)?).is_quorum,
            CanElect => {
                let mut voters = step.nodes.iter().filter(|node| !node.is_learner);
                voters.any(|node| step.reachable_voters(node).is_quorum)
            }
            SomeLinkIsCut => !step.cuts.is_empty(),
            RuleEnabled(rule) => step.lab.rules().holds(rule),
            GuaranteesHold => step.guarantees_hold(),
            Not(claim) => !self.holds(claim)?,
        })
    }

    fn arg(&self, name: &str) -> Option<&Arg> {
        let found = self.args.iter().find(|(key, _)| *key == name);
        found.map(|(_, arg)| arg)
    }

    /// Returns the nodes in a placeholder, or `None` unless it names at least one and all exist.
    fn nodes(&self, name: NodeArg) -> Option<Vec<&NodeView>> {
        let ids = match self.arg(name)? {
            Arg::Node(id) => std::slice::from_ref(id),
            Arg::Nodes(ids) if !ids.is_empty() => ids,
            _ => return None,
        };
        ids.iter().map(|id| self.step.node(*id)).collect()
    }
}

/// Returns whether another entry with the same index and term has different data. Two leaders in
/// one term can cause this, and it is then unclear which entry a sentence means.
fn is_ambiguous(step: &StepContext, entry: &CellView) -> bool {
    let nodes = step.nodes.iter();
    let mut others = nodes.filter_map(|node| step.entry_at(node.id, entry.index));
    !step.guarantees_hold()
        && others.any(|other| other.term == entry.term && other.text != entry.text)
}

/// Returns whether no log, no message in flight and no inbox has `entry`.
fn is_gone(step: &StepContext, entry: &CellView) -> bool {
    let in_flight = step.lab.messages();
    let waiting = step.nodes.iter().flat_map(|node| &node.host.inbox);
    let messages = in_flight.iter().chain(waiting);
    let mut carried = messages.flat_map(|message| message.text.entries());
    let lacks = |node| step.durability_on(node, entry).is_none();
    step.nodes.iter().all(lacks)
        && !carried.any(|other| (other.index, other.term) == (entry.index, entry.term))
}

#[cfg(test)]
mod tests {
    use crate::i18n::Locale;

    #[test]
    fn a_sentence_has_claims_or_is_known_to_need_none() {
        let lines = include_str!("../tests/unclaimed.txt").lines();
        let lines = lines.filter(|line| !line.starts_with('#'));
        let listed: Vec<&str> = lines.flat_map(str::split_whitespace).collect();
        let keys = Locale::EN.texts().keys();
        let keys = keys.filter_map(|key| key.strip_prefix("told."));
        let unclaimed: Vec<&str> = keys.filter(|key| super::claims(key).is_empty()).collect();
        assert_eq!(unclaimed, listed);
    }
}
