//! Judges whether a sentence is true by comparing its English arguments with the [`Oracle`].

use crate::oracle::{EntryId, Oracle, voters};
use cluster::event::{ClientEvent, Event, NetworkEvent, NodeEvent};
use cluster::input::{Input, NodeInput};
use cluster::view::{Durability, MessageView, NodeView, ProgressView};
use raft_core::{MessageType, NodeId, RaftEvent, StateType};
use story::Sentence;

/// The arguments of a step's sentences, with everything needed to judge them.
pub(crate) struct Judge<'a> {
    pub oracle: &'a Oracle,
    /// The input that caused the step.
    pub input: &'a Input,
    /// The English text of each placeholder.
    pub args: &'a [(&'static str, String)],
}

/// A statement about the future, which is checked at the end of the run.
pub(crate) enum Prediction {
    /// At least one of these entries is never replaced by another committed entry.
    StaysCommitted(Vec<EntryId>),
    /// No entry with this data is ever committed.
    NeverCommitted(String),
}

impl Prediction {
    /// Returns whether the prediction holds at the end of the run that `oracle` has followed.
    pub(crate) fn came_true(&self, oracle: &Oracle) -> bool {
        let committed = |index| oracle.lab.committed_entry(index);
        match self {
            Prediction::StaysCommitted(entries) => {
                let mut terms = entries
                    .iter()
                    .map(|(index, term)| (committed(*index), term));
                entries.is_empty() || terms.any(|(now, term)| now.is_none_or(|now| now.0 == *term))
            }
            Prediction::NeverCommitted(text) => {
                let mut all = (1..=oracle.lab.committed().unwrap_or(0)).filter_map(committed);
                all.all(|(_, done)| *done != **text)
            }
        }
    }
}

/// Parses a node name such as `n1`. Returns 0 for any other text.
fn parse_node_id(text: &str) -> NodeId {
    text.trim_start_matches('n').parse().unwrap_or(0)
}

/// Counts the votes that were granted to `node`, plus `pending` votes that it has yet to count.
fn granted_votes(node: &NodeView, pending: u64) -> u64 {
    voters(&node.config, |id| node.votes.contains(&(id, true))).len() as u64 + pending
}

/// Returns the `Progress` that `leader` keeps for `follower`.
fn progress(leader: &NodeView, follower: NodeId) -> Option<&ProgressView> {
    leader.progress.iter().find(|row| row.follower == follower)
}

impl Judge<'_> {
    /// Returns the text of the placeholder `name`, or `""` if it is missing.
    fn arg(&self, name: &str) -> &str {
        let found = self.args.iter().find(|(key, _)| *key == name);
        found.map_or("", |(_, value)| value)
    }

    /// Returns the number in the placeholder `name`, or `u64::MAX` if it is not a number.
    fn number(&self, name: &str) -> u64 {
        self.arg(name).parse().unwrap_or(u64::MAX)
    }

    /// Returns the node id in the placeholder `name`, or 0 if it does not name a node.
    fn id(&self, name: &str) -> NodeId {
        parse_node_id(self.arg(name))
    }

    /// Returns the node ids that the placeholder `name` lists.
    fn ids(&self, name: &str) -> Vec<NodeId> {
        let ids = self.arg(name).split(", ").map(parse_node_id);
        ids.filter(|id| *id > 0).collect()
    }

    /// Returns the state, after the step, of the node in the placeholder `name`.
    fn node(&self, name: &str) -> Option<&NodeView> {
        self.oracle.node(self.id(name))
    }

    /// Returns the state, before the step, of the node in the placeholder `name`.
    fn node_before(&self, name: &str) -> Option<&NodeView> {
        self.oracle.node_before(self.id(name))
    }

    /// Returns whether the node in the placeholder `name` reaches a quorum, and how many voters it
    /// reaches.
    fn reachability(&self, name: &str) -> Option<(bool, u64)> {
        let node = self.node(name)?;
        let reached = voters(&node.config, |id| self.oracle.can_respond(node, id));
        Some((self.oracle.reaches_quorum(node), reached.len() as u64))
    }

    /// Returns whether a client sent a request in this step whose text satisfies `test`.
    fn request_matches(&self, test: impl Fn(&str) -> bool) -> bool {
        self.oracle.events.iter().any(|event| {
            matches!(event, Event::Client(ClientEvent::RequestSent { text, .. }) if test(text))
        })
    }

    /// Returns the messages of one type that the node in the placeholder `from` sent in this step
    /// to the node in the placeholder `to`.
    fn sent_messages(
        &self,
        from: &str,
        to: &str,
        kind: MessageType,
    ) -> impl Iterator<Item = &MessageView> {
        let wanted = (self.id(from), self.id(to), kind);
        self.oracle
            .events
            .iter()
            .filter_map(move |event| match event {
                Event::Network(NetworkEvent::Sent { message }) => {
                    ((message.from, message.to, message.kind) == wanted).then_some(message)
                }
                _ => None,
            })
    }

    /// Returns what a sentence predicts, if anything.
    pub(crate) fn prediction(&self, sentence: Sentence) -> Option<Prediction> {
        match sentence {
            Sentence::Committed => Some(Prediction::StaysCommitted(
                self.oracle.entries_named(self.arg("value")),
            )),
            Sentence::GaveUpReplaced => {
                Some(Prediction::NeverCommitted(self.arg("value").to_owned()))
            }
            _ => None,
        }
    }

    /// Returns whether a sentence is true, or `None` if the oracle cannot judge it.
    #[expect(clippy::too_many_lines, reason = "one flat arm per sentence")]
    pub(crate) fn is_true(&self, sentence: Sentence) -> Option<bool> {
        let oracle = self.oracle;
        let value = self.arg("value");
        let named = || oracle.entries_named(value);
        let removed = || {
            oracle
                .truncated_entries()
                .iter()
                .map(|view| (view.index, view.term))
        };
        let is_committed = |entry: &EntryId| oracle.is_committed(*entry);
        let can_elect = || {
            oracle
                .nodes
                .iter()
                .any(|node| !node.is_learner && oracle.reaches_quorum(node))
        };
        let have = self.number("have");
        // After a crash that follows a stage, the state before the step is not the state at the
        // crash.
        let is_manual = matches!(self.input, Input::Node(_, NodeInput::Crash));
        Some(match sentence {
            Sentence::CrashLed | Sentence::CrashKept if !is_manual => return None,
            Sentence::CrashLoses | Sentence::CrashCopy => !value.is_empty(),
            // No other node and no message has any of the lost entries.
            Sentence::CrashLosesWhy => {
                let carries_lost_entry = |message: &MessageView| {
                    let mut entries = message.text.entries().into_iter();
                    entries.any(|entry| removed().any(|lost| lost == (entry.index, entry.term)))
                };
                let has_any = |node: &NodeView| {
                    node.host.inbox.iter().any(carries_lost_entry)
                        || node.id != self.id("node")
                            && removed().any(|lost| oracle.entry(node.id, lost).is_some())
                };
                !oracle.nodes.iter().any(has_any)
                    && !oracle.lab.messages().iter().any(carries_lost_entry)
            }
            Sentence::CrashCopyWhy => {
                let others = self.ids("others");
                others
                    .iter()
                    .all(|id| removed().all(|lost| oracle.has_entry(*id, lost)))
            }
            Sentence::CrashLed => self.node_before("node")?.role == StateType::Leader,
            Sentence::CrashKept => {
                let (disk, memory) = (self.node("node")?, self.node_before("node")?);
                (disk.term, disk.vote) == (memory.term, memory.vote)
            }
            Sentence::RestartedForgot | Sentence::ElectedWith => {
                let node = self.node("node")?.id;
                let held = |entry: &EntryId| oracle.entry(node, *entry).is_some();
                named()
                    .iter()
                    .any(|entry| held(entry) && oracle.is_committed(*entry))
            }
            Sentence::RestartedEmpty => self.node("node")?.log.last == 0,
            // The named side can make progress, and only its voters are counted.
            Sentence::SplitWhy => {
                let side = voters(oracle.config(), |id| self.ids("side").contains(&id));
                let works = |id| {
                    let node = oracle.node(id).filter(|_| side.contains(&id));
                    node.is_some_and(|node| node.up && !node.host.disk_stalled)
                };
                side.len() as u64 == have && oracle.is_quorum(oracle.config(), works)
            }
            Sentence::LeaderCutWhy => !oracle.reaches_quorum(self.node("node")?),
            Sentence::IsolatedWhy => self.reachability("leader")? == (true, have),
            Sentence::CannotWin | Sentence::TakesAloneWhy | Sentence::ReadAskedAlone => {
                self.reachability("node")? == (false, have)
            }
            Sentence::VotesNext => self.reachability("node")?.0,
            Sentence::CrashLedNext | Sentence::PlayNext => can_elect(),
            Sentence::TooFew | Sentence::CrashBlocksElection => !can_elect(),
            Sentence::Nobody => oracle.leader().is_none(),
            Sentence::Leads => oracle.leader()?.term == self.number("term"),
            Sentence::RestartNext => {
                let restart = Input::Node(self.id("node"), NodeInput::Restart);
                oracle.lab.check(&restart).is_ok()
            }
            Sentence::HealNext => !oracle.lab.network_faults().is_empty(),
            Sentence::LinkCutWhy => self.node("from")?.up && self.node("to")?.up,
            Sentence::Healed => oracle.lab.cuts().is_empty(),
            Sentence::HealedTerm => self.node("node")?.term > self.node("leader")?.term,
            Sentence::HealedTwo => self.node("old")?.role == StateType::Leader,
            Sentence::DoneWhy => {
                let answered = oracle.events.iter().find_map(|event| match event {
                    Event::Client(ClientEvent::RequestAnswered { index, .. }) => Some(*index),
                    _ => None,
                });
                self.node("node")?.log.machine >= answered?
            }
            Sentence::GaveUpReplaced => {
                !oracle.committed.values().any(|(_, text)| **text == *value)
            }
            // The request can still take effect: some nodes have it, and none has applied it.
            Sentence::GaveUpHeld => {
                let applied = |entry: &EntryId| {
                    let mut running = oracle.nodes.iter().filter(|node| node.up);
                    oracle.is_committed(*entry) && running.any(|node| node.log.machine >= entry.0)
                };
                let holders = self.ids("holders");
                !named().iter().any(applied) && holders.iter().all(|id| oracle.has_text(*id, value))
            }
            Sentence::Takes => {
                let view = oracle.entry_at(self.id("node"), self.number("index"))?;
                view.text.chars().take(40).eq(value.chars().take(40))
            }
            Sentence::TakesWhy => {
                let view = oracle.entry_at(self.id("node"), self.number("index"))?;
                view.durability != Durability::Stored
            }
            Sentence::Forwards => self.node("node")?.lead == self.id("leader"),
            // A read adds nothing to the log.
            Sentence::ForwardsWhy => !self.request_matches(|text| text.starts_with("get ")),
            Sentence::RefusedLeaderless => self.node("node")?.lead == 0,
            // A retry cannot apply the request twice.
            Sentence::RefusedTold => {
                ["del ", "cas ", "get "]
                    .iter()
                    .any(|verb| value.starts_with(verb))
                    || !oracle
                        .nodes
                        .iter()
                        .any(|node| oracle.has_text(node.id, value))
            }
            Sentence::Elected | Sentence::StandsPre => {
                let is_granted = oracle.delivered_messages().all(|answer| !answer.reject);
                have == granted_votes(self.node_before("node")?, is_granted.into())
            }
            Sentence::Counts => have == granted_votes(self.node("node")?, 0),
            Sentence::TwoLeadWhy => self.node("old")?.term < self.node("new")?.term,
            Sentence::Deposed => {
                let (from, term) = (self.id("from"), self.number("term"));
                oracle
                    .delivered_messages()
                    .any(|m| m.from == from && m.term >= term)
            }
            Sentence::DeposedVote => {
                let asked = (self.id("from"), self.number("term"));
                let votes = [MessageType::MsgVote, MessageType::MsgPreVote];
                oracle
                    .delivered_messages()
                    .any(|m| (m.from, m.term) == asked && votes.contains(&m.kind))
            }
            Sentence::NoQuorum => oracle.events.iter().any(|event| {
                let Event::Node(NodeEvent::Raft { event, .. }) = event else {
                    return false;
                };
                matches!(event, RaftEvent::SteppedDown { .. })
            }),
            Sentence::HandsOver | Sentence::Prepares => {
                self.node_before("leader")?.role == StateType::Leader
                    && self.node("leader")?.lead_transferee == self.id("peer")
            }
            Sentence::Drops => {
                let (index, term) = removed().find(|(index, _)| *index == self.number("index"))?;
                let sent = oracle
                    .delivered_messages()
                    .filter(|m| m.from == self.id("leader"));
                let mut sent = sent.flat_map(|message| message.text.entries());
                sent.any(|entry| entry.index == index && entry.term != term)
            }
            Sentence::DropsCommittedWhy => removed().any(|entry| is_committed(&entry)),
            Sentence::Survived => named().iter().any(|entry| {
                let leader = self.id("leader");
                let is_inherited = oracle
                    .leaders
                    .get(&entry.1)
                    .is_some_and(|by| by.0 != leader);
                is_committed(entry)
                    && oracle.has_entry(leader, *entry)
                    && (is_inherited || !oracle.is_unmodified)
            }),
            Sentence::KnowsAllWhy => {
                let leader = self.node("leader")?;
                oracle.entry_at(leader.id, self.number("last"))?.term == leader.term
            }
            Sentence::OlderWhy => self.number("old") < self.node("leader")?.term,
            Sentence::InMemory => {
                let node = self.id("node");
                let is_new = |entry: &EntryId| {
                    oracle.has_entry(node, *entry) && !oracle.has_persisted(node, *entry)
                };
                named().iter().any(is_new)
            }
            Sentence::DropsWhy | Sentence::DropsAllWhy => {
                !removed().any(|e| oracle.is_committed(e))
            }
            Sentence::Committed => {
                named().iter().any(is_committed)
                    && named()
                        .iter()
                        .any(|entry| oracle.durable_voter_count(*entry) == have)
            }
            Sentence::Knows | Sentence::KnowsAll | Sentence::Learns | Sentence::GaveUpCommitted => {
                named().iter().any(is_committed)
            }
            Sentence::KnowsWhy => {
                let (config, holders) = (&self.node("leader")?.config, self.ids("holders"));
                let hold =
                    |entry: &EntryId| holders.iter().all(|id| oracle.has_persisted(*id, *entry));
                named().iter().any(hold) && oracle.is_quorum(config, |id| holders.contains(&id))
            }
            Sentence::LearnsWhy => {
                let leader = self.id("leader");
                leader > 0
                    && oracle
                        .delivered_messages()
                        .next()
                        .is_none_or(|m| m.from == leader)
            }
            // With asynchronous writes, messages do not wait for the disk.
            Sentence::ReadyWhy => self.node("node")?.host.threads.is_empty(),
            Sentence::OnDisk | Sentence::OnDiskFollower => named()
                .iter()
                .any(|entry| oracle.has_persisted(self.id("node"), *entry)),
            Sentence::Written => named().iter().any(|entry| {
                let view = oracle.entry(self.id("node"), *entry);
                view.is_some_and(|view| view.durability != Durability::Unstable)
            }),
            Sentence::CountDisks => {
                named().is_empty()
                    || named()
                        .iter()
                        .any(|entry| oracle.durable_voter_count(*entry) == have)
            }
            // The leader has not committed the entry and still waits for disks.
            Sentence::OnDiskLeader => {
                let leader = oracle.node(self.id("node"))?;
                let waits = |entry: &EntryId| {
                    entry.0 > leader.log.committed
                        && !oracle.is_quorum(&leader.config, |id| oracle.has_persisted(id, *entry))
                };
                named().is_empty() || named().iter().any(waits)
            }
            // Every follower gets the same entries.
            Sentence::Sends => {
                let mut sent = oracle.events.iter().filter_map(|event| match event {
                    Event::Network(NetworkEvent::Sent { message }) => message
                        .entries
                        .filter(|_| message.kind == MessageType::MsgApp),
                    _ => None,
                });
                let first = sent.next();
                sent.all(|entries| Some(entries) == first)
            }
            Sentence::Confirmed => {
                let has = |entry: &EntryId| oracle.has_entry(self.id("node"), *entry);
                named().is_empty() || named().iter().any(has)
            }
            Sentence::LostDown => !self.node("to")?.up,
            Sentence::Lost => {
                let is_meant = |kind: MessageType| match self.arg("message") {
                    "answer" => format!("{kind:?}").ends_with("Resp"),
                    "append" => kind == MessageType::MsgApp,
                    "heartbeat" => kind == MessageType::MsgHeartbeat,
                    "value" => kind == MessageType::MsgProp,
                    _ => true,
                };
                let link = (self.id("from"), self.id("to"));
                oracle.events.iter().any(|event| {
                    matches!(event, Event::Network(NetworkEvent::Lost { message, .. })
                        if (message.from, message.to) == link && is_meant(message.kind))
                })
            }
            Sentence::StandsWhy | Sentence::StandsTold => {
                let node = self.node("node")?;
                let voters = Vec::from_iter(voters(&node.config, |id| id != node.id));
                let is_manual = matches!(self.input, Input::Node(_, NodeInput::Campaign));
                !voters.is_empty()
                    && voters == self.ids("others")
                    && (is_manual || sentence != Sentence::StandsTold)
            }
            Sentence::AgainWhy => {
                let node = self.node_before("node")?;
                (node.role, node.term) == (StateType::Candidate, self.number("old"))
            }
            Sentence::VotesWhy | Sentence::WouldVoteWhy | Sentence::RefusesWhy => {
                let (message, log) = (
                    oracle.delivered_messages().next()?,
                    self.node_before("node")?.log,
                );
                let is_behind = (message.log_term, message.index) < (log.last_term, log.last);
                is_behind == (sentence == Sentence::RefusesWhy)
            }
            Sentence::WouldVote => {
                oracle.delivered_messages().next()?.kind == MessageType::MsgPreVote
            }
            Sentence::Ignores => self.id("leader") > 0,
            Sentence::RefusesVoted => {
                let (message, node) = (oracle.delivered_messages().next()?, self.node("node")?);
                message.kind != MessageType::MsgVote || message.term == node.term
            }
            Sentence::FollowsWhy => self.node_before("node")?.term == self.number("term"),
            Sentence::Follows => {
                let node = self.node("node")?;
                (node.lead, node.term) == (self.id("leader"), self.number("term"))
            }
            Sentence::RefusesAppend => {
                let view = oracle.entry_at(self.id("node"), self.number("index"));
                let snapshot = self.node("node")?.log.snapshot;
                view.map_or(snapshot.1, |view| view.term) == self.number("own")
            }
            Sentence::TooShort => self.node("node")?.log.last == self.number("last"),
            Sentence::Back | Sentence::BackOne | Sentence::BackSure => {
                let mut rows = self.node("leader")?.progress.iter();
                let row = rows.find(|row| row.follower == self.id("node"))?;
                row.next == self.number("next") || !row.inflights.slots.is_empty()
            }
            Sentence::ProbeSent => {
                let previous = (self.number("index"), self.number("theirs"));
                let mut sent = self.sent_messages("leader", "node", MessageType::MsgApp);
                sent.any(|message| (message.index, message.log_term) == previous)
                    && oracle.entry(self.id("node"), previous).is_none()
            }
            Sentence::ProbeBeforeNext => {
                let next = self.number("next");
                progress(self.node("leader")?, self.id("node"))?.next == next
                    && next == self.number("index") + 1
            }
            Sentence::TooShortWhy => self.node("node")?.log.last < self.number("index"),
            // The hint is the last entry up to the rejected index whose term is low enough.
            Sentence::Hint => {
                let (hint, theirs) = (self.number("hint"), self.number("theirs"));
                let term_at = |index| oracle.entry_at(self.id("node"), index).map(|e| e.term);
                let mut skipped = (hint + 1..=self.number("index")).filter_map(term_at);
                skipped.all(|term| term > theirs) && term_at(hint)? == self.number("hint_term")
            }
            Sentence::HintLast => self.node("node")?.log.last == self.number("hint"),
            Sentence::RejectsInNewTerm => self.node_before("node")?.term < self.number("term"),
            Sentence::RejectsAndStepsDown => {
                let sender = (self.id("leader"), self.number("term"));
                self.node_before("node")?.role == StateType::Leader
                    && oracle
                        .delivered_messages()
                        .any(|m| (m.from, m.term) == sender)
            }
            Sentence::RejectionSent | Sentence::RejectionSentPaper => {
                let hint = (self.number("hint"), self.number("hint_term"));
                let mut sent = self.sent_messages("node", "leader", MessageType::MsgAppResp);
                sent.any(|m| m.reject && (m.reject_hint, m.log_term) == hint)
            }
            Sentence::BackSearched => {
                let skipped = self.number("search") + 1..=self.number("hint");
                let mut skipped = skipped.filter_map(|at| oracle.entry_at(self.id("leader"), at));
                skipped.all(|entry| entry.term > self.number("hint_term"))
            }
            Sentence::BackOneWhy => self.number("hint") + 1 >= self.number("index"),
            Sentence::BackSureWhy => {
                progress(self.node("leader")?, self.id("node"))?.matched >= self.number("matched")
            }
            // A resumed process handles its whole inbox in one step, which can move `Next`.
            Sentence::BackStaleWhy if oracle.delivered_messages().count() == 1 => {
                let next = |leader| progress(leader, self.id("node")).map(|row| row.next);
                next(self.node_before("leader")?) == next(self.node("leader")?)
            }
            // A node that is not the leader forwards the change instead.
            Sentence::Change => self.node_before("leader")?.role == StateType::Leader,
            Sentence::Quiet | Sentence::QuietRunning => {
                let leader = self.node("leader")?;
                let mut members = leader.config.voters.iter().chain(&leader.config.learners);
                members.all(|id| {
                    let node = oracle.node(*id);
                    let counts = node.filter(|node| node.up || sentence == Sentence::Quiet);
                    let last = (leader.log.last, leader.log.last_term);
                    counts.is_none_or(|node| (node.log.last, node.log.last_term) == last)
                })
            }
            Sentence::QuietWhy => {
                let (leader, cuts) = (self.node("leader")?, oracle.lab.cuts());
                let mut voters = leader.config.voters.iter();
                !leader.paused && voters.all(|id| !cuts.contains(&(leader.id, *id)))
            }
            Sentence::UnderWay => {
                let log = oracle.leader()?.log;
                oracle.durable_voter_count((log.last, log.last_term)) == have
            }
            // No leader with a higher term exists that could commit instead.
            Sentence::Stuck => {
                self.node("leader")?.term >= oracle.leader()?.term
                    && self.reachability("leader")? == (false, have)
            }
            Sentence::ReadAskedWhy => !self.request_matches(|text| !text.contains("read=index")),
            _ => return None,
        })
    }
}
