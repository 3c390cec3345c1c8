//! What the rules for rows and results ask of the steps of a sentence.

use super::copies::happened;
use super::pattern::{self, Said};
use cluster::event::Event::{self, Client, Lab, Log, Machine, Network, Node};
use cluster::event::{
    ClientEvent, LabEvent, LogEvent, MachineEvent, NetworkEvent, NodeEvent, RetryReason,
    TruncateReason, UnknownReason,
};
use cluster::input::{Input, MessageInput, NetworkInput, NodeInput};
use cluster::kv::Reply;
use cluster::view::{HostStage, NodeView};
use narration::format::Depth;
use narration::i18n::Locale;
use raft_core::StateType::{Follower, Leader, PreCandidate};
use raft_core::{NodeId, RaftEvent};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// Returns whether a request's text, such as `get x read=local`, is the read in a sentence.
pub(super) fn is_read(request: &str, phrase: &str) -> bool {
    let Some((key, mode)) = request.strip_prefix("get ").and_then(|it| it.split_once(" read="))
    else {
        return false;
    };
    let mode = if mode == "index" { "ReadIndex" } else { mode };
    phrase.eq_ignore_ascii_case(&format!("a {mode} read of {key}"))
}

pub(super) fn quoted(value: Option<&str>) -> String {
    format!("“{}”", value.unwrap_or("not found"))
}

impl Said<'_> {
    /// Returns whether the sentence's node has rejected an append that checked the first number as
    /// its index. The further numbers are its own term there and the leader's, if it had the entry.
    pub(super) fn has_rejected(&self) -> bool {
        let (id, index) = (self.node(0), self.numbers[0]);
        (1..=self.at).any(|at| {
            self.run.events(at).iter().any(|event| {
                let Log(LogEvent::AppRejected {
                    follower,
                    index: checked,
                    leader_term,
                    follower_term,
                    ..
                }) = *event
                else {
                    return false;
                };
                // A node that resumes can change its log within the step.
                let own = match self.run.steps[at].input {
                    Input::Node(_, NodeInput::Resume) => follower_term,
                    _ => self.run.steps[at - 1].term_at(id, index),
                };
                (follower, checked) == (id, index)
                    && own.map_or(Vec::new(), |own| vec![own, leader_term]) == self.numbers[1..]
            })
        })
    }

    /// Counts the pairs of nodes between which the steps have cut a direction, or else restored
    /// one.
    pub(super) fn changes_links(&self, is_cut: bool, count: u64) -> bool {
        let pairs = self.events().filter_map(|event| match *event {
            Network(NetworkEvent::LinkCut { from, to }) if is_cut => {
                Some(BTreeSet::from([from, to]))
            }
            Network(NetworkEvent::LinkRestored { from, to }) if !is_cut => {
                Some(BTreeSet::from([from, to]))
            }
            _ => None,
        });
        self.takes_no_time() && BTreeSet::from_iter(pairs).len() as u64 == count
    }

    /// Returns whether the steps have this action on exactly the nodes in the sentence.
    pub(super) fn acts(&self, action: &NodeInput) -> bool {
        let nodes = self.steps().iter().filter_map(|step| match &step.input {
            Input::Node(node, input) if input == action && !step.events.is_empty() => Some(*node),
            _ => None,
        });
        matches!(&self.now().input, Input::Node(_, last) if last == action)
            && self.takes_no_time()
            && BTreeSet::from_iter(nodes).iter().eq(&self.nodes[0])
    }

    /// Iterates over the leaders that step down in the last step, as they were before it.
    pub(super) fn deposed(&self) -> impl Iterator<Item = &NodeView> {
        self.now().events.iter().filter_map(|event| match *event {
            Node(NodeEvent::RoleChanged { node, from: Leader, .. }) => {
                Some(self.run.steps[self.at - 1].node(node))
            }
            _ => None,
        })
    }

    /// A row has only one step, so the cluster must do nothing between its actions.
    pub(super) fn takes_no_time(&self) -> bool {
        self.steps().iter().skip(1).all(|it| it.input != Input::Next)
            && self.run.ms(self.since) == self.run.ms(self.at)
    }

    pub(super) fn is_network_input(&self, input: NetworkInput) -> bool {
        self.now().input == Input::Network(input)
    }

    pub(super) fn handles_message(&self, action: MessageInput) -> bool {
        let Input::Message(id, input) = self.now().input else {
            return false;
        };
        let message = self.run.steps[self.at - 1].cluster.message(id).unwrap();
        let has_kind =
            self.run.depth == Depth::Paper || format!("{:?}", message.kind) == self.texts[0];
        input == action && has_kind && (message.from, message.to) == (self.node(0), self.node(1))
    }

    /// Returns whether one of a write's attempts with these `numbers` goes to the sentence's node.
    pub(super) fn has_attempt(&self, name: &str, numbers: Range<usize>) -> bool {
        let mut attempts =
            self.run.writes[name].attempts.iter().take(numbers.end).skip(numbers.start);
        attempts.any(|(step, node)| (self.since..=self.at).contains(step) && *node == self.node(0))
    }

    pub(super) fn retries_after(&self, cause: RetryReason) -> bool {
        let before = &self.run.steps[self.at - 1].cluster;
        happened!(self, Client(ClientEvent::RequestRetried { request, reason, .. })
            if *reason == cause && before.request(*request).is_some_and(|it| it.node == self.node(0)))
    }

    /// Returns a node for each pre-vote that ends in the last step without a leader or an election.
    pub(super) fn failed_pre_votes(&self) -> Vec<NodeId> {
        let mut campaigning = self.run.steps[self.at - 1].nodes_where(|it| it.role == PreCandidate);
        let mut failed = Vec::new();
        for event in &self.now().events {
            match *event {
                Node(NodeEvent::Raft { node, event: RaftEvent::BecamePreCandidate { .. } }) => {
                    failed.extend(campaigning.contains(&node).then_some(node));
                    campaigning.push(node);
                }
                Node(NodeEvent::RoleChanged { node, from: PreCandidate, to: Follower, .. }) => {
                    failed.extend((self.now().node(node).lead == 0).then_some(node));
                    campaigning.retain(|it| *it != node);
                }
                _ => {}
            }
        }
        failed
    }

    /// Returns the step of the latest request for a transfer to the sentence's node.
    fn transfer_request(&self) -> Option<usize> {
        let asks = |input: &Input| matches!(input, Input::Node(_, NodeInput::TransferLeader { to }) if *to == self.node(0));
        self.run.steps[..=self.at].iter().rposition(|it| asks(&it.input))
    }

    pub(super) fn transfer_has_timed_out(&self) -> bool {
        let (before, now) = (&self.run.steps[self.at.max(1) - 1], self.now());
        before.nodes.iter().zip(&now.nodes).any(|(before, now)| {
            (before.lead_transferee, now.lead_transferee, now.role) == (self.node(0), 0, Leader)
                && happened!(self, Node(NodeEvent::Ticked { node }) if *node == now.id)
        })
    }

    pub(super) fn transfer_has_failed(&self) -> bool {
        let target = self.node(0);
        self.transfer_request().is_some_and(|since| {
            !happened!(Said { since, ..self.clone() }, Node(NodeEvent::RoleChanged { node, to: Leader, .. }) if *node == target)
                && self.now().nodes.iter().all(|it| it.lead_transferee != target)
                && self.run.newest_leader(self.at).is_none_or(|it| it.id != target)
        })
    }

    pub(super) fn transfer_was_needless(&self) -> bool {
        let leads = |step: usize| self.run.steps[step].node(self.node(0)).role == Leader;
        self.transfer_request().is_some_and(|step| leads(step - 1)) && leads(self.at)
    }

    /// Returns whether a write has more commits than before the steps, and at least `least`.
    pub(super) fn gains_commit(&self, name: &str, least: usize) -> bool {
        let count = self.commits(name).len();
        count >= least && self.at(self.since.max(1) - 1).known_commits(name).len() < count
    }

    pub(super) fn is_repeated(&self, times: Range<usize>) -> bool {
        let before = self.at(self.since.max(1) - 1);
        self.each(|name| {
            let mut gained = before.known_commits(name).len() + 1..=self.commits(name).len();
            self.run.writes[name].request.is_none() && gained.any(|it| times.contains(&it))
        })
    }

    /// Returns whether the second write is committed between two copies of the first.
    pub(super) fn is_after_other(&self) -> bool {
        self.each(|name| {
            let own = self.commits(name);
            let is_between = |index| own[0].index < index && index < own[own.len() - 1].index;
            let is_between = |index| is_between(index) || self.run.is_unsafe(self.at);
            self.all_of(&self.writes[1], |other| {
                self.commits(other).iter().any(|it| is_between(it.index))
            })
        })
    }

    pub(super) fn ignores_change(&self) -> bool {
        self.each(|name| self.appends(name).is_empty())
            && happened!(self, Node(NodeEvent::Raft { node, event: RaftEvent::IgnoringConfChange(_) }) if *node == self.node(0))
    }

    pub(super) fn was_wiped(&self, name: &str) -> bool {
        let loss = Machine(MachineEvent::DiskLost { node: self.node(0) });
        self.run.vanished.get(name).is_some_and(|step| {
            (self.since..=self.at).contains(step) && self.run.events(*step).contains(&loss)
        })
    }

    /// Executes the committed log up to a compare-and-set. Returns whether that swaps, and the
    /// value that it finds.
    pub(super) fn comparison(&self, name: &str) -> Option<(bool, Option<String>)> {
        let mut log = BTreeMap::new();
        for (seen, name) in self.run.commits.iter().filter(|(it, _)| it.step <= self.at) {
            log.entry(seen.index).or_insert(name);
        }
        let (mut values, mut executed) = (BTreeMap::new(), BTreeSet::new());
        for command in log.into_values() {
            let is_request = self.run.writes.get(command).is_some_and(|it| it.request.is_some());
            if is_request && !executed.insert(command) {
                continue;
            }
            let Some((key, swap)) = command.strip_prefix("cas ").and_then(|it| it.split_once(' '))
            else {
                values.extend(command.split_once('='));
                continue;
            };
            let ((expected, new), found) = (swap.split_once("->")?, values.get(key).copied());
            if command == name {
                return Some((found == Some(expected), found.map(str::to_owned)));
            }
            if found == Some(expected) {
                values.insert(key, new);
            }
        }
        None
    }

    pub(super) fn fails_to_swap(&self) -> bool {
        let is_named = |found: Option<String>| quoted(found.as_deref()) == self.texts[0];
        self.each(|it| self.comparison(it).is_some_and(|(swaps, found)| !swaps && is_named(found)))
    }

    /// Returns whether a request 256 or more numbers later is committed before a write.
    pub(super) fn is_outside_window(&self, name: &str) -> bool {
        let (own, index) = (self.run.writes[name].request.unwrap().0, self.commits(name)[0].index);
        self.run.writes.values().any(|other| {
            other.request.is_some_and(|it| it.0 >= own + 256)
                && other.commits.iter().any(|it| it.index < index)
        })
    }

    /// Returns whether a node's log loses an entry of a write: `in_crash`, or to a leader.
    pub(super) fn removes(&self, id: NodeId, name: &str, in_crash: bool) -> bool {
        let appends = self.appends(name);
        self.events().any(|event| match event {
            Log(LogEvent::Truncated { node, removed, reason }) if *node == id => {
                let has_cause = match reason {
                    TruncateReason::Crash => in_crash,
                    TruncateReason::DiskLost => false,
                    _ => !in_crash,
                };
                has_cause
                    && removed.iter().any(|gone| {
                        appends.iter().any(|it| (it.index, it.term) == (gone.index, gone.term))
                    })
            }
            _ => false,
        })
    }

    pub(super) fn discards_writes(&self) -> bool {
        self.each_node(|id| self.each(|name| self.removes(id, name, false)))
    }

    pub(super) fn discards_entries(&self) -> bool {
        let (first, last) =
            self.texts[0].split_once('–').unwrap_or((&self.texts[0], &self.texts[0]));
        self.each_node(|id| {
            happened!(self, Log(LogEvent::Truncated { node, removed, .. }) if *node == id
                && removed[0].index.to_string() == first
                && removed[removed.len() - 1].index.to_string() == last)
        })
    }

    /// Returns whether each node matches the leader, and has come to do so after this many
    /// rejections.
    pub(super) fn catches_up(&self, rejections: u64) -> bool {
        self.each_node(|id| {
            self.run.matches_leader(self.at, id)
                && self.at_some_step(|s| s.ends_repair(id) && s.rejections_before(id) == rejections)
        })
    }

    /// Returns whether each node has every committed entry, and all of them have rejected this many
    /// appends in the repairs that end in the steps.
    pub(super) fn keeps_up(&self, rejections: u64) -> bool {
        let of_node = |id: &NodeId| -> u64 {
            let ends = (self.since..=self.at).map(|at| self.at(at)).filter(|s| s.ends_repair(*id));
            ends.map(|s| s.rejections_before(*id)).sum()
        };
        self.each_node(|id| self.run.has_committed_entries(self.at, id))
            && self.nodes[0].iter().map(of_node).sum::<u64>() == rejections
    }

    fn gains_entries(&self, id: NodeId) -> bool {
        self.now().events.iter().any(|event| match *event {
            Log(LogEvent::Appended { node, .. } | LogEvent::SnapshotInstalled { node, .. }) => {
                node == id
            }
            Node(NodeEvent::StageDone { node, stage, ref work }) if node == id => match stage {
                HostStage::WalSync => work.entries.is_some(),
                HostStage::Apply => work.snapshot.is_some(),
                _ => false,
            },
            _ => false,
        })
    }

    /// Under steady writes, the committed entries and one of the leader's term are enough.
    fn ends_repair(&self, id: NodeId) -> bool {
        if !self.gains_entries(id) {
            return false;
        }
        let node = self.now().node(id);
        let is_level = match self.now().cluster.load() {
            Some(_) => {
                self.run.has_committed_entries(self.at, id)
                    && self.run.newest_leader(self.at).unwrap().term == node.log.last_term
            }
            None => self.run.matches_leader(self.at, id),
        };
        is_level && node.log.machine >= node.log.snapshot.0
    }

    /// Returns the step after a node's previous repair, or after it was elected itself.
    pub(super) fn repair_start(&self, id: NodeId) -> usize {
        let was_level = |at: &usize| {
            let is_elected = |it: &Event| matches!(it, Node(NodeEvent::RoleChanged { node, to: Leader, .. }) if *node == id);
            self.run.events(*at).iter().any(is_elected) || self.at(*at).ends_repair(id)
        };
        (0..self.at).rfind(was_level).map_or(0, |it| it + 1)
    }

    fn rejections_before(&self, id: NodeId) -> u64 {
        let events = Said { since: self.repair_start(id), ..self.clone() }.events();
        events
            .filter(
                |it| matches!(it, Log(LogEvent::AppRejected { follower, .. }) if *follower == id),
            )
            .count() as u64
    }

    /// Returns whether a node has not acknowledged an entry that was committed a second ago.
    pub(super) fn falls_behind(&self) -> bool {
        let is_old = |at: &usize| self.run.ms(*at) + 1_000 <= self.run.ms(self.at);
        let earlier = &self.run.steps[(0..self.at).rfind(is_old).unwrap_or(0)];
        self.run.newest_leader(self.at).is_some_and(|leader| {
            let committed = earlier.node(leader.id).log.committed;
            leader.progress.iter().any(|it| it.follower == self.node(0) && it.matched < committed)
        })
    }

    /// Returns the index of each snapshot that a leader has sent to a node in its term so far, with
    /// its step.
    pub(super) fn snapshots(&self, leader: NodeId, node: NodeId) -> Vec<(usize, u64)> {
        let way = (leader, node, self.now().node(leader).term);
        let index = |event: &Event| match event {
            Network(NetworkEvent::Sent { message: it }) if (it.from, it.to, it.term) == way => {
                Some(it.text.message().snapshot.as_ref()?.metadata.index)
            }
            _ => None,
        };
        let of_step = |at| self.run.events(at).iter().filter_map(index).map(move |it| (at, it));
        (0..=self.at).flat_map(of_step).collect()
    }

    /// Returns the index of the snapshot before the one that the last step has sent to a node.
    pub(super) fn previous_snapshot(&self, node: NodeId) -> Option<u64> {
        self.now().nodes.iter().find_map(|leader| match self.snapshots(leader.id, node)[..] {
            [.., (_, previous), (at, _)] if at == self.at => Some(previous),
            _ => None,
        })
    }

    /// Returns whether the transport's latest report about a snapshot to a node was a failure.
    pub(super) fn has_lost_snapshot(&self, id: NodeId) -> bool {
        let mut events = self.run.steps[..=self.at].iter().flat_map(|it| &it.events).rev();
        let arrived = events.find_map(|event| match *event {
            Node(NodeEvent::SnapshotReported { peer, arrived, .. }) if peer == id => Some(arrived),
            _ => None,
        });
        arrived == Some(false)
    }

    /// Reads the lists of nodes in the description of the latest configuration.
    pub(super) fn has_new_config(&self, is_joint: bool) -> bool {
        let named =
            Vec::from_iter(self.texts[0].split([' ', ',']).filter_map(pattern::nodes).flatten());
        happened!(self, Log(LogEvent::ConfChanged { config, .. })
            if config.voters_outgoing.is_empty() != is_joint && named == [&config.voters[..], &config.voters_outgoing, &config.learners].concat())
    }

    pub(super) fn answers_read(&self, is_stale: bool) -> bool {
        happened!(self, Client(ClientEvent::RequestAnswered { node, text, reply: Reply::Value(value), stale, .. })
            if is_read(text, &self.texts[0])
                && quoted(value.as_deref()) == self.texts[1]
                && stale.is_some() == is_stale
                && self.nodes.iter().all(|it| *it == [*node]))
    }

    pub(super) fn gives_up_read(&self, cause: UnknownReason) -> bool {
        happened!(self, Client(ClientEvent::RequestUnknown { node, text, reason, .. })
            if is_read(text, &self.texts[0]) && *reason == cause && self.nodes.iter().all(|it| *it == [*node]))
    }

    pub(super) fn drops_read(&self) -> bool {
        happened!(self, Client(ClientEvent::RequestFailed { node, text, .. })
            if is_read(text, &self.texts[0]) && *node == self.node(0))
    }

    /// The text must be the general one, or a headline of the step, which has its own oracle.
    pub(super) fn describes_violation(&self) -> bool {
        let lab = timeline::lab::Lab::Cluster(self.now().cluster.clone());
        let step = narration::describe_step(&lab, &self.now().events, self.run.depth);
        let headlines = step.reports().filter(|it| it.is_violation);
        let mut texts = Vec::from_iter(headlines.map(|it| it.headline_text(Locale::EN)));
        for event in &self.now().events {
            if let Lab(LabEvent::Violated { violation }) = event {
                let key = format!("violated.{}", violation.invariant);
                texts.push(Locale::EN.texts()[&key].to_string());
            }
        }
        texts.iter().any(|it| pattern::singular(it.trim_end_matches('.')) == self.texts[0])
    }

    pub(super) fn violates(&self) -> bool {
        happened!(self, Lab(LabEvent::Violated { violation }) if {
            let name = narration::invariant_key(violation.invariant).map(|key| Locale::EN.get(key));
            pattern::singular(name.as_deref().unwrap_or(violation.invariant)) == self.texts[0]
        })
    }
}
