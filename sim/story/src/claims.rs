//! The claims that each sentence makes beyond its event.
//!
//! A sentence is used only if all its claims hold. Claims refer to placeholders, so they cover the
//! values in the sentence in every language.

use crate::arg::Arg;
use crate::moment::Moment;
use Claim::*;
use cluster::rule::Rule::{self, PersistBeforeSend, PersistVote, Raft};
use cluster::view::{CellView, Durability, NodeView};
use raft_core::Rule::{
    JointQuorum, OneVotePerTerm, OwnTermCommit, QuorumSize, ReadQuorumRound,
    TruncateOnlyOnConflict, UpToDateVote,
};
use raft_core::StateType;

/// The name of a placeholder whose value is a node or a list of nodes.
type Who = &'static str;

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
    InLog(Who),
    /// The nodes have the entries only in memory.
    OnlyInMemory(Who),
    /// The nodes have written the entries but not fsynced them.
    Written(Who),
    /// The nodes have persisted the entries.
    OnDisk(Who),
    /// A quorum of this node's configuration has persisted the entries.
    OnMajority(Who),
    /// The entries are from this node's current term.
    OfTermOf(Who),
    /// The entries are from a term whose leader was a different node.
    InheritedBy(Who),
    /// The node's process is running.
    Runs(Who),
    /// The node considers itself the leader.
    Leads(Who),
    /// A message from the node `from` would be delivered to the node `to`.
    Hears(Who, Who),
    /// This leader is not paused, and none of its links to the members is cut.
    HeardByAll(Who),
    /// A quorum of voters could respond to this node.
    ReachesMajority(Who),
    /// Some voter can reach a quorum.
    CanElect,
    SomeLinkIsCut,
    /// The rule is enabled.
    InForce(Rule),
    /// Raft's guarantees hold: see [`StepContext::guarantees_hold`].
    Guarantees,
    Not(&'static Claim),
}

/// A sentence without claims has to be listed in `tests/unclaimed.txt`.
fn claims(key: &str) -> &'static [Claim] {
    match key.trim_start_matches("told.") {
        "committed" | "knows" | "knows_all" | "learns" | "gave_up_committed" => &[Committed],
        "survived" => &[Committed, InLog("leader"), InheritedBy("leader")],
        "elected_with" | "restarted_forgot" => &[Committed, InLog("node")],
        "knows_why" => &[OnDisk("holders"), OnMajority("leader")],
        "knows_all_why" => &[OfTermOf("leader")],
        "older" => &[OnMajority("leader"), Not(&OfTermOf("leader"))],
        "older_why" => &[InForce(Raft(OwnTermCommit))],
        "older_unchecked" => &[OnMajority("leader"), Not(&InForce(Raft(OwnTermCommit)))],
        "drops_why" | "drops_all_why" => &[Uncommitted],
        "drops_committed_why" => &[Not(&Uncommitted)],
        "gave_up_replaced" => &[Replaced, Guarantees],
        "gave_up_held" => &[Uncommitted, Not(&Replaced)],
        "crash_loses" | "crash_loses_why" => &[Gone],
        "crash_partly" => &[Not(&Gone)],
        "crash_copy_why" => &[InLog("others")],
        "confirmed" => &[InLog("node")],
        "in_memory" | "takes_why" => &[OnlyInMemory("node")],
        "written" => &[Written("node")],
        "on_disk" => &[OnDisk("node"), Leads("node")],
        "on_disk_follower" => &[OnDisk("node")],
        "on_disk_leader" => &[Uncommitted, Not(&OnMajority("node")), Guarantees],
        "under_way_why" => &[Uncommitted, Not(&OnMajority("leader"))],
        "stuck_why" => &[Uncommitted, InLog("leader")],

        "takes" | "votes_next" => &[ReachesMajority("node")],
        "takes_alone" | "cannot_win" | "read_asked_alone" => &[Not(&ReachesMajority("node"))],
        "leader_cut_why" => &[Not(&ReachesMajority("node"))],
        "stuck" => &[Not(&ReachesMajority("leader"))],
        "isolated_why" | "committed_next" => &[ReachesMajority("leader")],
        "two_lead" => &[Leads("old"), ReachesMajority("new"), Guarantees],
        "leader_cut" | "paused_leads" | "ignores_leads" => &[Leads("node")],
        "leads" | "change" | "split_leader" => &[Leads("leader")],
        "forwards_why" | "forwards_next" => &[Leads("leader"), Hears("leader", "node")],
        "forwards_deposed" => &[Not(&Leads("leader")), Hears("leader", "node")],
        "forwards_lost" => &[Not(&Hears("leader", "node"))],
        "refuses_next" => &[Leads("leader"), Hears("leader", "node")],
        "back_next" => &[Hears("node", "leader")],
        "hands_over_next" => &[Hears("peer", "leader")],
        "link_cut_why" => &[Runs("to"), Hears("from", "to")],
        "link_cut_both" => &[Not(&Hears("from", "to"))],
        "quiet_why" => &[HeardByAll("leader")],
        "lost_down" => &[Not(&Runs("to"))],
        "restart_next" => &[Not(&Runs("node"))],
        "heal_next" => &[SomeLinkIsCut],
        "healed" => &[Not(&SomeLinkIsCut)],
        "crash_led_next" | "play_next" => &[CanElect],
        "too_few" | "stuck_next" => &[Not(&CanElect)],

        "votes_why" | "would_vote_why" => &[InForce(Raft(UpToDateVote))],
        "refuses_term" | "refuses_short" => &[InForce(Raft(UpToDateVote))],
        "votes_unchecked_why" => &[Not(&InForce(Raft(UpToDateVote)))],
        "drops" | "deposed_drops" => &[InForce(Raft(TruncateOnlyOnConflict))],
        "refuses_voted" => &[InForce(Raft(OneVotePerTerm))],
        "read_asked_why" => &[InForce(Raft(ReadQuorumRound)), InForce(Raft(QuorumSize))],
        "joint" => &[InForce(Raft(JointQuorum)), InForce(Raft(QuorumSize))],
        "ready_why" | "stalled_why" => &[InForce(PersistBeforeSend)],
        "restarted_why" => &[InForce(PersistVote)],
        "applies_why" | "replicates_why" | "split_why" => &[Guarantees],
        _ => &[],
    }
}

/// Evaluates claims against a step and the arguments of a sentence.
pub(crate) struct Subject<'a> {
    pub step: &'a Moment<'a>,
    pub args: &'a [(&'static str, Arg)],
}

impl Subject<'_> {
    /// Returns whether all claims of a sentence hold.
    pub fn confirms(&self, key: &str) -> bool {
        let mut claims = claims(key).iter();
        claims.all(|claim| self.holds(claim) == Some(true))
    }

    /// Returns whether a claim holds, or `None` if the node or entry that it refers to is missing
    /// or ambiguous. In that case, neither the claim nor its negation holds.
    fn holds(&self, claim: &Claim) -> Option<bool> {
        let step = self.step;
        let each = |test: &dyn Fn(&CellView) -> bool| match self.arg("value")? {
            Arg::Entries(entries) if entries.iter().any(|entry| has_double(step, entry)) => None,
            Arg::Entries(entries) if !entries.is_empty() => Some(entries.iter().all(test)),
            _ => None,
        };
        let each_at = |who, test: &dyn Fn(&NodeView, &CellView) -> bool| {
            let nodes = self.nodes(who)?;
            each(&|entry| nodes.iter().all(|node| test(node, entry)))
        };
        let copies = |who, how| each_at(who, &|node, entry| step.copy(node, entry) == Some(how));
        let node = |who| self.nodes(who)?.pop();
        Some(match *claim {
            Committed => each(&|entry| step.is_committed(entry))?,
            Uncommitted => each(&|entry| !step.is_committed(entry))?,
            Replaced => each(&|entry| step.is_replaced(entry))?,
            Gone => each(&|entry| is_gone(step, entry))?,
            InLog(who) => each_at(who, &|node, entry| step.copy(node, entry).is_some())?,
            OnlyInMemory(who) => copies(who, Durability::Unstable)?,
            Written(who) => copies(who, Durability::Written)?,
            OnDisk(who) => copies(who, Durability::Stored)?,
            OnMajority(who) => each_at(who, &|node, entry| {
                step.count(node, &step.holders(entry)).is_enough
            })?,
            OfTermOf(who) => each_at(who, &|node, entry| node.term == entry.term)?,
            InheritedBy(who) => {
                let ledger = step.lab.cluster()?.checker().ledger();
                each_at(who, &|node, entry| {
                    ledger.leader_of(entry.term).is_some_and(|id| id != node.id)
                })?
            }
            Runs(who) => node(who)?.up,
            Leads(who) => node(who)?.role == StateType::Leader,
            Hears(to, from) => step.hears(node(to)?, node(from)?.id),
            HeardByAll(who) => {
                let leader = node(who)?;
                let mut members = leader.progress.iter().map(|row| row.follower);
                !leader.paused && members.all(|id| !step.cuts.contains(&(leader.id, id)))
            }
            ReachesMajority(who) => step.reach(node(who)?).is_enough,
            CanElect => {
                let mut voters = step.nodes.iter().filter(|node| !node.is_learner);
                voters.any(|node| step.reach(node).is_enough)
            }
            SomeLinkIsCut => !step.cuts.is_empty(),
            InForce(rule) => step.lab.rules().holds(rule),
            Guarantees => step.keeps_guarantees(),
            Not(claim) => !self.holds(claim)?,
        })
    }

    fn arg(&self, name: &str) -> Option<&Arg> {
        let found = self.args.iter().find(|(key, _)| *key == name);
        found.map(|(_, arg)| arg)
    }

    /// Returns the nodes in a placeholder, or `None` unless it names at least one and all exist.
    fn nodes(&self, who: Who) -> Option<Vec<&NodeView>> {
        let ids = match self.arg(who)? {
            Arg::Node(id) => std::slice::from_ref(id),
            Arg::Nodes(ids) if !ids.is_empty() => ids,
            _ => return None,
        };
        ids.iter().map(|id| self.step.node(*id)).collect()
    }
}

/// Returns whether another entry with the same index and term has different data. Two leaders in
/// one term can cause this, and it is then unclear which entry a sentence means.
fn has_double(step: &Moment, entry: &CellView) -> bool {
    let nodes = step.nodes.iter();
    let mut others = nodes.filter_map(|node| step.cell(node.id, entry.index));
    !step.keeps_guarantees()
        && others.any(|other| other.term == entry.term && other.text != entry.text)
}

/// Returns whether no log, no message in flight and no inbox has `entry`.
fn is_gone(step: &Moment, entry: &CellView) -> bool {
    let flying = step.lab.messages();
    let waiting = step.nodes.iter().flat_map(|node| &node.host.inbox);
    let messages = flying.iter().chain(waiting);
    let mut carried = messages.flat_map(|message| message.text.entries());
    let lacks = |node| step.copy(node, entry).is_none();
    step.nodes.iter().all(lacks)
        && !carried.any(|other| (other.index, other.term) == (entry.index, entry.term))
}

#[cfg(test)]
mod tests {
    use crate::texts::Locale;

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
