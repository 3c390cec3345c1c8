//! Judges whether a sentence is true by comparing its English arguments with the [`Oracle`].
//!
//! Each submodule has a table of checks for one topic. A sentence without a check, or whose check
//! needs an argument that is missing, is [`Verdict::Unjudged`], which fails the test.

/// Returns whether the step has an event that matches a pattern.
macro_rules! happened {
    ($judge:expr, $group:ident($pattern:pat) $(if $guard:expr)?) => {
        $judge.oracle.events.iter().any(|event| {
            matches!(event, cluster::event::Event::$group($pattern) $(if $guard)?)
        })
    };
}

/// Returns whether a node that the sentence is about logged a line that matches a pattern.
macro_rules! logged {
    ($judge:expr, $pattern:pat $(if $guard:expr)?) => {
        happened!(
            $judge,
            Node(cluster::event::NodeEvent::Raft { node, event: $pattern })
                if $judge.is_subject(*node) $(&& $guard)?
        )
    };
}

mod applying;
mod clients;
mod cluster_state;
mod commits;
mod conditions;
pub(crate) mod details;
mod elections;
mod faults;
mod follow;
mod follow_election;
mod forecasts;
mod leaders;
mod membership;
mod outcomes;
mod progress;
mod proposals;
mod reads;
mod repair;
mod replication;
mod reports;
mod restarts;
mod snapshots;
mod violations;
mod votes;
mod waits;
mod words;

use crate::oracle::{EntryId, NodeHistory, Oracle, voters};
use cluster::event::{Event, NetworkEvent, NodeEvent};
use cluster::view::{HostStage, MessageView, NodeView, ProgressView};
use narration::Key;
use raft_core::{ConfState, MessageType, NodeId, StateType};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// How far the oracle runs ahead to judge a prediction, in virtual ms. It is longer than any
/// forecast of the narration.
const HORIZON_MS: u64 = 60_000;

/// How far the oracle runs ahead to confirm that something is blocked, in virtual ms.
const BLOCKED_HORIZON_MS: u64 = 500;

/// Returns whether a sentence is true.
type Check = fn(&Judge) -> bool;

/// The checks of one topic, each with the sentences that it judges.
type Checks = &'static [(&'static [Key], Check)];

/// The check for a sentence that asserts nothing about the run: a general statement about Raft, an
/// instruction that can always be followed, or a phrase inside another sentence.
const ASSERTS_NOTHING: Check = |_| true;

const TOPICS: [Checks; 24] = [
    applying::CHECKS,
    clients::CHECKS,
    cluster_state::CHECKS,
    commits::CHECKS,
    conditions::CHECKS,
    elections::CHECKS,
    faults::CHECKS,
    follow::CHECKS,
    follow_election::CHECKS,
    forecasts::CHECKS,
    leaders::CHECKS,
    membership::CHECKS,
    outcomes::CHECKS,
    progress::CHECKS,
    proposals::CHECKS,
    reads::CHECKS,
    repair::CHECKS,
    replication::CHECKS,
    reports::CHECKS,
    restarts::CHECKS,
    snapshots::CHECKS,
    violations::CHECKS,
    votes::CHECKS,
    waits::CHECKS,
];

/// The checks of each sentence. All of them must hold.
static CHECKS: LazyLock<BTreeMap<Key, Vec<Check>>> = LazyLock::new(|| {
    let mut checks = BTreeMap::<_, Vec<_>>::new();
    for (sentences, check) in TOPICS.into_iter().flatten() {
        for sentence in *sentences {
            checks.entry(*sentence).or_default().push(*check);
        }
    }
    checks
});

/// The result of judging a sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    True,
    False,
    Unjudged,
}

/// A statement about every possible future, which is checked at the end of the run.
pub(crate) enum Prediction {
    /// At least one of these entries is never replaced by another committed entry.
    StaysCommitted(Vec<EntryId>),
    /// Every leader of a later term has one of these entries when it is elected.
    InLaterLeaders(Vec<EntryId>),
    /// None of these entries is ever committed.
    NeverCommitted(Vec<EntryId>),
    /// No entry of this request is ever committed.
    NeverApplied(cluster::input::RequestId),
}

impl Prediction {
    /// Returns whether the prediction holds at the end of the run that `oracle` has followed.
    pub(crate) fn came_true(&self, oracle: &Oracle) -> bool {
        let never = |entries: &[EntryId]| !entries.iter().any(|entry| oracle.is_committed(*entry));
        match self {
            Self::StaysCommitted(entries) => entries.iter().any(|(index, term)| {
                let committed = oracle.lab.committed_entry(*index);
                committed.is_none_or(|now| now.0 == *term)
            }),
            Self::InLaterLeaders(entries) => {
                entries.iter().any(|entry| oracle.is_in_later_leaders(*entry))
            }
            Self::NeverCommitted(entries) => never(entries),
            Self::NeverApplied(request) => never(&oracle.requests.for_request(*request)),
        }
    }
}

/// The arguments of a report's sentences, with everything needed to judge them.
pub(crate) struct Judge<'a> {
    oracle: &'a Oracle,
    /// The English text of each placeholder.
    args: &'a [(&'static str, String)],
    /// Whether a check has asked for an argument or a node that does not exist.
    lacks_argument: Cell<bool>,
    /// Whether a check has taken the argument `value` as the name of an entry.
    names_entry: Cell<bool>,
    predictions: RefCell<Vec<Prediction>>,
}

/// Returns the numbers in a text such as `n1, n2` or `entries 3–5`.
pub(crate) fn numbers_in(text: &str) -> Vec<u64> {
    let parts = text.split(|c: char| !c.is_ascii_digit());
    parts.filter_map(|part| part.parse().ok()).collect()
}

fn is_leader(node: &NodeView) -> bool {
    node.up && node.role == StateType::Leader
}

/// Returns the `Progress` that `leader` keeps for `follower`.
fn progress(leader: &NodeView, follower: NodeId) -> Option<&ProgressView> {
    leader.progress.iter().find(|row| row.follower == follower)
}

impl<'a> Judge<'a> {
    pub(crate) fn new(oracle: &'a Oracle, args: &'a [(&'static str, String)]) -> Self {
        Judge {
            oracle,
            args,
            lacks_argument: Cell::new(false),
            names_entry: Cell::new(false),
            predictions: RefCell::default(),
        }
    }

    pub(crate) fn verdict(&self, sentence: Key) -> Verdict {
        self.verdict_with_wording(sentence, &narration::i18n::Locale::EN.get(sentence))
    }

    /// Judges `sentence` as if its English text were `wording`.
    pub(crate) fn verdict_with_wording(&self, sentence: Key, wording: &str) -> Verdict {
        let verdict = CHECKS.get(&sentence).map_or(Verdict::Unjudged, |checks| self.run(checks));
        if verdict == Verdict::True && forecasts::promises_wait(wording) {
            return self.run(&[|j| j.waits_for_follower()]);
        }
        verdict
    }

    /// Returns whether `sentence`, which was judged last, names an entry without its index and in
    /// words that fit another entry too. Only Raft's guarantees rule that out.
    pub(crate) fn is_ambiguous(&self, sentence: Key) -> bool {
        let template = narration::i18n::Locale::EN.get(sentence);
        self.names_entry.take()
            && self.oracle.is_unmodified
            && template.contains("%{value}")
            && !template.contains("%{index}")
            && self.oracle.is_ambiguous(self.text("value"))
    }

    /// Returns the predictions of the sentences that were judged since the last call.
    pub(crate) fn take_predictions(&self) -> Vec<Prediction> {
        self.predictions.take()
    }

    fn run(&self, checks: &[Check]) -> Verdict {
        let is_true = checks.iter().all(|check| check(self));
        match (self.lacks_argument.take(), is_true) {
            (true, _) => Verdict::Unjudged,
            (_, true) => Verdict::True,
            (_, false) => Verdict::False,
        }
    }

    /// Unwraps a value that a check needs. Without it, the sentence is unjudged.
    fn require<T>(&self, value: Option<T>, placeholder: T) -> T {
        value.unwrap_or_else(|| {
            self.lacks_argument.set(true);
            placeholder
        })
    }

    /// Defers a check to the end of the run.
    fn predict(&self, prediction: Prediction) -> bool {
        self.predictions.borrow_mut().push(prediction);
        true
    }

    fn optional_text(&self, name: &str) -> Option<&'a str> {
        let found = self.args.iter().find(|(key, _)| *key == name);
        found.map(|(_, value)| value.as_str())
    }

    fn text(&self, name: &str) -> &'a str {
        self.require(self.optional_text(name), "")
    }

    fn number(&self, name: &str) -> u64 {
        self.require(self.text(name).parse().ok(), 0)
    }

    /// Returns whether the report has no argument `name`, or has it with this value.
    fn agrees(&self, name: &str, value: u64) -> bool {
        self.optional_text(name).is_none_or(|text| numbers_in(text) == [value])
    }

    /// Returns the node id in an argument, or 0 for the dash that stands for no node.
    fn id(&self, name: &str) -> NodeId {
        match self.text(name) {
            "–" => 0,
            text => self.require(text.strip_prefix('n').and_then(|id| id.parse().ok()), 0),
        }
    }

    fn is_subject(&self, node: NodeId) -> bool {
        let names = ["node", "leader"].map(|name| self.optional_text(name));
        names.into_iter().flatten().any(|name| numbers_in(name) == [node])
    }

    fn ids(&self, name: &str) -> Vec<NodeId> {
        numbers_in(self.text(name))
    }

    /// Returns the state, after the step, of the node in an argument.
    fn node(&self, name: &str) -> &'a NodeView {
        self.require(self.oracle.node(self.id(name)), &self.oracle.nodes[0])
    }

    /// Returns the state, before the step, of the node in an argument.
    fn before(&self, name: &str) -> &'a NodeView {
        self.require(self.oracle.node_before(self.id(name)), &self.oracle.nodes[0])
    }

    /// Returns what the events up to and including this step say about the node in an argument.
    fn history(&self, name: &str) -> &'a NodeHistory {
        self.history_in(&self.oracle.history.nodes, name)
    }

    /// Returns what the events before this step say about the node in an argument.
    fn history_before(&self, name: &str) -> &'a NodeHistory {
        self.history_in(&self.oracle.history.before, name)
    }

    fn history_in(&self, nodes: &'a BTreeMap<NodeId, NodeHistory>, name: &str) -> &'a NodeHistory {
        static UNKNOWN: LazyLock<NodeHistory> = LazyLock::new(NodeHistory::default);
        self.require(nodes.get(&self.id(name)), &UNKNOWN)
    }

    /// Returns whether a node acted several times in this step, so that the states before and after
    /// it do not show what each action saw. That is the case when a resumed process handles its
    /// inbox, when a storage thread delivers its responses, and when a crash follows an action.
    fn is_batch(&self) -> bool {
        use cluster::event::MachineEvent::Crashed;
        let is_manual_crash =
            matches!(self.oracle.events.first(), Some(Event::Machine(Crashed { .. })));
        self.oracle.handles_several_inputs
            || happened!(self, Node(NodeEvent::StageDone { stage: HostStage::Respond, .. }))
            || happened!(self, Machine(Crashed { .. })) && !is_manual_crash
    }

    /// Returns whether the states around the step confirm what a check has found in its events. A
    /// batch has only the evidence of the events.
    fn state_confirms(&self, condition: bool) -> bool {
        condition || self.is_batch()
    }

    /// Returns whether any entry that the argument `value` can refer to satisfies `test`.
    fn entry(&self, test: impl Fn(EntryId) -> bool) -> bool {
        self.entries().into_iter().any(test)
    }

    fn entries(&self) -> Vec<EntryId> {
        self.names_entry.set(true);
        self.oracle.entries_named(self.text("value"))
    }

    fn quorum_size(&self, voters: &[NodeId]) -> u64 {
        match voters.len() as u64 {
            count if self.rule_holds(raft_core::Rule::QuorumSize) => count / 2 + 1,
            count => (count / 2).max(1),
        }
    }

    /// Returns whether the arguments `all` and `needed` describe the voters of `config`.
    fn describes_quorum(&self, config: &ConfState) -> bool {
        let size = |voters| self.quorum_size(voters);
        let mut needed = vec![size(&config.voters)];
        if !config.voters_outgoing.is_empty() && self.rule_holds(raft_core::Rule::JointQuorum) {
            needed.push(size(&config.voters_outgoing));
        }
        self.number("all") == voters(config, |_| true).len() as u64 && self.ids("needed") == needed
    }

    /// Returns whether `have`, `all` and `needed` count the voters that satisfy `test`.
    fn counts(&self, config: &ConfState, test: impl Fn(NodeId) -> bool) -> bool {
        let have = |half: &[NodeId]| half.iter().filter(|id| test(**id)).count() as u64;
        let is_half = |name, half: &[NodeId]| {
            self.optional_text(name).is_none_or(|ids| numbers_in(ids) == half)
        };
        self.describes_quorum(config)
            && self.number("have") == voters(config, &test).len() as u64
            && self.agrees("have_new", have(&config.voters))
            && self.agrees("have_old", have(&config.voters_outgoing))
            && is_half("new_half", &config.voters)
            && is_half("old_half", &config.voters_outgoing)
    }

    /// Returns whether `have`, `all` and `needed` count the voters that can respond to `node`.
    fn counts_reachable(&self, node: &NodeView) -> bool {
        self.counts(&node.config, |id| self.oracle.can_respond(node, id))
    }

    /// Returns whether some voter can reach a quorum.
    fn can_elect(&self) -> bool {
        let mut nodes = self.oracle.nodes.iter();
        nodes.any(|node| !node.is_learner && self.oracle.reaches_quorum(node))
    }

    /// Returns whether the node `to` is running and the link to it from the node `from` is up.
    fn can_reach(&self, from: &str, to: &str) -> bool {
        self.node(to).up && !self.oracle.is_blocked(self.id(from), self.id(to))
    }

    fn is_cut(&self, from: &str, to: &str) -> bool {
        self.oracle.lab.cuts().contains(&(self.id(from), self.id(to)))
    }

    fn rule_holds(&self, rule: raft_core::Rule) -> bool {
        self.oracle.lab.rules().raft().holds(rule)
    }

    fn persists_before_sending(&self) -> bool {
        let rules = self.oracle.lab.rules();
        rules.holds(cluster::rule::Rule::PersistBeforeSend)
    }

    /// Returns whether a message that satisfies `test` was delivered in this step between the nodes
    /// in the arguments `from` and `to`.
    fn delivered(&self, from: &str, to: &str, test: impl Fn(&MessageView) -> bool) -> bool {
        let link = (self.id(from), self.id(to));
        self.oracle.delivered_messages().any(|m| (m.from, m.to) == link && test(m))
    }

    /// Returns whether the arguments `from`, `to` and `message` describe `message`.
    pub(crate) fn names_link_and_type(&self, message: &MessageView) -> bool {
        (message.from, message.to) == (self.id("from"), self.id("to"))
            && self.names_message(message.kind)
    }

    /// Like [`delivered`](Self::delivered), for a message of one type that was sent.
    fn sent(
        &self,
        from: &str,
        to: &str,
        kind: MessageType,
        test: impl Fn(&MessageView) -> bool,
    ) -> bool {
        let wanted = (self.id(from), self.id(to), kind);
        happened!(self, Network(NetworkEvent::Sent { message: m })
            if (m.from, m.to, m.kind) == wanted && test(m))
    }

    /// Like [`happens_later`](Self::happens_later), within [`BLOCKED_HORIZON_MS`].
    fn happens_soon(&self, test: impl Fn(&Event) -> bool) -> bool {
        self.oracle.happens_within(BLOCKED_HORIZON_MS, |_, events| events.iter().any(&test))
    }

    /// Returns whether an event that satisfies `test` happens if the run continues without input.
    fn happens_later(&self, test: impl Fn(&Event) -> bool) -> bool {
        self.oracle.happens_within(HORIZON_MS, |_, events| events.iter().any(&test))
    }
}

/// Iterates over the keys of all sentences of the narration.
pub(crate) fn all_sentences() -> impl Iterator<Item = &'static str> {
    let keys = narration::i18n::Locale::EN.texts().keys().map(String::as_str);
    keys.filter(|key| key.starts_with("told."))
}

#[test]
fn every_sentence_has_a_check() {
    let is_checked = |name: &str| CHECKS.keys().any(|key| key.as_str() == name);
    let unchecked = Vec::from_iter(all_sentences().filter(|name| !is_checked(name)));
    assert!(unchecked.is_empty(), "add to a table in judge/: {unchecked:?}");
}
