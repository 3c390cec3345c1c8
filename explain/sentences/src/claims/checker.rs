//! Checks whether the claims of a sentence hold after a step.

use super::Claim::{self, *};
use super::NodeArg;
use crate::arg::Arg;
use crate::fact::{self, Args, Fact};
use crate::properties::Row;
use crate::step_context::StepContext;
use cluster::view::{Durability, EntryView, NodeView};
use i18n::keys::Key;
use raft_core::{Rule, StateType};

/// Evaluates claims against a step and the arguments of a sentence.
pub struct ClaimChecker<'a> {
    pub step: &'a StepContext<'a>,
    pub args: &'a Args,
}

impl ClaimChecker<'_> {
    /// Returns whether all claims of a sentence hold, and do so for each node that it lists.
    pub fn all_claims_hold(&self, sentence: Key) -> bool {
        let row = Row::of(sentence);
        if let Some(shared) = row.shared
            && !row.claims.is_empty()
            && let Some(Arg::Nodes(ids)) = shared.get(self.args)
        {
            return ids.iter().all(|id| {
                let args = &[&[shared.with(id)], self.args].concat();
                ClaimChecker { step: self.step, args }.all_claims_hold(sentence)
            });
        }
        row.claims.iter().all(|claim| self.holds(claim) == Some(true))
    }

    /// Returns whether a claim holds, or `None` if the node or entry that it refers to is missing
    /// or ambiguous. In that case, neither the claim nor its negation holds.
    fn holds(&self, claim: &Claim) -> Option<bool> {
        let step = self.step;
        let all_entries = |test: &dyn Fn(&EntryView) -> bool| {
            let entries = self.arg(fact::value)?.entries();
            if entries.is_empty() || entries.iter().any(|entry| is_ambiguous(step, entry)) {
                return None;
            }
            Some(entries.iter().all(test))
        };
        let all_entries_on = |name, test: &dyn Fn(&NodeView, &EntryView) -> bool| {
            let nodes = self.nodes(name)?;
            all_entries(&|entry| nodes.iter().all(|node| test(node, entry)))
        };
        let all_have_durability = |name, durability| {
            all_entries_on(name, &|node, entry| step.durability_on(node, entry) == Some(durability))
        };
        let node = |name| self.nodes(name)?.pop();
        Some(match *claim {
            Committed => all_entries(&|entry| step.is_committed(entry))?,
            CommittedInView => {
                all_entries(&|entry| step.is_committed(entry) && step.shows_commit(entry.index))?
            }
            Uncommitted => all_entries(&|entry| !step.is_committed(entry))?,
            Gone => all_entries(&|entry| is_gone(step, entry))?,
            InLog(name) => {
                all_entries_on(name, &|node, entry| step.durability_on(node, entry).is_some())?
            }
            OnlyInMemory(name) => all_have_durability(name, Durability::Unstable)?,
            Written(name) => all_have_durability(name, Durability::Written)?,
            OnDisk(name) => all_have_durability(name, Durability::Stored)?,
            OnQuorum(name) => all_entries_on(name, &|node, entry| {
                step.count_voters(node, &step.durable_holders(entry)).is_quorum
            })?,
            FromTermOf(name) => all_entries_on(name, &|node, entry| node.term == entry.term)?,
            CopiesCanCommit => copies_can_commit(step, self.arg(fact::value)?.entries().last()?),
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
                !leader.paused && members.all(|id| step.links.reaches(leader.id, id))
            }
            ReachesQuorum(name) => step.reachable_voters(node(name)?).is_quorum,
            LeadsQuorum(name) => step.working_leader()?.id == node(name)?.id,
            SomeNodeLeadsQuorum => step.working_leader().is_some(),
            HasCaughtUp(name) => step.has_caught_up(node(name)?),
            KeepsUp(name) => step.keeps_up(node(name)?),
            Follows { node: follower, leader } => node(follower)?.lead == node(leader)?.id,
            HasApplied(name, index) => self.arg(index)?.number()? <= step.applied(node(name)?),
            ShowsCommit(index) => step.shows_commit(self.arg(index)?.number()?),
            MatchLags { leader, node: follower } => {
                !status::has_acknowledged(node(follower)?.id, node(leader)?)
            }
            CanElect => {
                let mut voters = step.nodes.iter().filter(|node| !node.is_learner);
                voters.any(|node| step.reachable_voters(node).is_quorum)
            }
            SomeLinkIsCut => status::has_cut_to_heal(step.lab),
            SomeNodeIsDown => step.nodes.iter().any(|node| !node.up),
            Below(smaller, larger) => self.is_less(smaller, larger)?,
            Earlier(smaller, larger) => self.is_less(smaller, larger)?,
            Fewer(smaller, larger) => self.is_less(smaller, larger)?,
            RuleEnabled(rule) => step.lab.rules().holds(rule),
            GuaranteesHold => step.guarantees_hold(),
            Not(claim) => !self.holds(claim)?,
        })
    }

    /// A claim about a fact that the rule has not given would silently remove its sentence from the
    /// narration. So the tests fail on it.
    fn arg<K: Copy>(&self, fact: Fact<K>) -> Option<&Arg> {
        let (found, name) = (fact.get(self.args), fact.placeholder);
        debug_assert!(found.is_some(), "a claim needs `{name}`, which is not in {:?}", self.args);
        found
    }

    fn is_less<K: Copy>(&self, smaller: Fact<K>, larger: Fact<K>) -> Option<bool> {
        Some(self.arg(smaller)?.number()? < self.arg(larger)?.number()?)
    }

    /// Returns the nodes in a fact, or `None` unless it names at least one and all exist.
    fn nodes(&self, name: NodeArg) -> Option<Vec<&NodeView>> {
        let ids = self.arg(name)?.nodes();
        if ids.is_empty() {
            return None;
        }
        ids.iter().map(|id| self.step.node(*id)).collect()
    }
}

/// Returns whether another entry with the same index and term has different data. Two leaders in
/// one term can cause this, and it is then unclear which entry a sentence means.
fn is_ambiguous(step: &StepContext, entry: &EntryView) -> bool {
    let nodes = step.nodes.iter();
    let mut others = nodes.filter_map(|node| step.entry_at(node.id, entry.index));
    !step.guarantees_hold()
        && others.any(|other| other.term == entry.term && other.text != entry.text)
}

fn copies_can_commit(step: &StepContext, entry: &EntryView) -> bool {
    let mut in_later_terms = step.nodes.iter().filter(|node| node.term > entry.term);
    !step.is_rule_enabled(Rule::OwnTermCommit)
        || in_later_terms.all(|node| step.durability_on(node, entry).is_none())
}

/// Returns whether no log, no message in flight and no inbox has `entry`.
fn is_gone(step: &StepContext, entry: &EntryView) -> bool {
    let in_flight = step.lab.messages();
    let waiting = step.nodes.iter().flat_map(|node| &node.host.inbox);
    let messages = in_flight.iter().chain(waiting);
    let mut carried = messages.flat_map(|message| message.text.entries());
    let lacks = |node| step.durability_on(node, entry).is_none();
    step.nodes.iter().all(lacks)
        && !carried.any(|other| (other.index, other.term) == (entry.index, entry.term))
}
