//! The rules for rows. The steps of a row lead from its first member to its last.

use super::copies::happened;
use super::facts::is_read;
use super::pattern::{self, Rules};
use cluster::event::Event::{self, Client, Lab, Log, Machine, Network, Node};
use cluster::event::{
    ClientEvent, LabEvent, LogEvent, MachineEvent, NetworkEvent, NodeEvent, RetryReason,
    UnknownReason,
};
use cluster::input::{Input, MessageInput, NetworkInput, NodeInput, Setting};
use raft_core::StateType::{Candidate, Leader, PreCandidate};
use std::collections::BTreeSet;

#[rustfmt::skip]
pub(super) const RULES: Rules = &[
    // Actions.
    ("Propose {w} to {n}", |s| s.takes_no_time() && s.each(|it| s.has_attempt(it, 0..1))),
    ("Send {#} write a second to {n}", |s| s.now().input.is_load() && s.now().cluster.load() == Some((s.numbers[0], s.node(0)))),
    ("Send {t} to {n}", |s| happened!(s, Client(ClientEvent::RequestSent { node, text, .. })
        if *node == s.node(0) && is_read(text, &s.texts[0]))),
    ("Crash {n}", |s| s.acts(&NodeInput::Crash)),
    ("Restart {n}", |s| s.acts(&NodeInput::Restart)),
    ("Pause {n}", |s| s.acts(&NodeInput::Pause)),
    ("Resume {n}", |s| s.acts(&NodeInput::Resume)),
    ("Time out {n}", |s| s.acts(&NodeInput::Campaign)),
    ("Stall the disk of {n}", |s| s.acts(&NodeInput::StallDisk { on: true })),
    ("Resume the disk of {n}", |s| s.acts(&NodeInput::StallDisk { on: false })),
    ("Replace the disk of {n}", |s| s.acts(&NodeInput::LoseDisk)),
    ("Take a snapshot on {n}", |s| s.acts(&NodeInput::TakeSnapshot)),
    ("Isolate {n}", |s| s.takes_no_time() && s.happened_to_nodes(|it| match it {
        Network(NetworkEvent::Isolated { node }) => Some(*node),
        _ => None,
    })),
    ("Partition {t}", |s| {
        let groups = s.texts[0].split(" | ").map(pattern::nodes).collect::<Option<_>>();
        groups.is_some_and(|groups| s.is_network_input(NetworkInput::Partition { groups }))
    }),
    ("Heal the network", |s| match &s.now().input {
        Input::Network(NetworkInput::Partition { groups }) => {
            groups.len() == 1 && s.now().cluster.links().iter().all(|link| !link.cut)
        }
        input => *input == Input::Network(NetworkInput::Heal),
    }),
    ("The link from {n} to {n} is cut", |s| s.is_network_input(NetworkInput::Cut { from: s.node(0), to: s.node(1) })),
    ("The link from {n} to {n} is restored", |s| s.is_network_input(NetworkInput::Uncut { from: s.node(0), to: s.node(1) })),
    ("The link from {n} to {n} now holds all new message", |s| {
        s.is_network_input(NetworkInput::HoldLink { from: s.node(0), to: s.node(1), on: true })
    }),
    ("The link from {n} to {n} no longer holds message", |s| {
        s.is_network_input(NetworkInput::HoldLink { from: s.node(0), to: s.node(1), on: false })
    }),
    ("The link from {n} to {n} has new settings: {t}", |s| s.sets_link(Some((s.node(0), s.node(1))))),
    ("All links has new settings: {t}", |s| s.sets_link(None)),
    ("Cut 1 link", |s| s.changes_links(true, 1)),
    ("Cut {#} links", |s| s.changes_links(true, s.numbers[0])),
    ("Restore 1 link", |s| s.changes_links(false, 1)),
    ("Restore {#} links", |s| s.changes_links(false, s.numbers[0])),
    ("Reconnect {n}", |s| {
        let node = s.node(0);
        let is_own = |it: &Event| match it {
            Network(NetworkEvent::LinkRestored { from, to }) => *from == node || *to == node,
            _ => true,
        };
        let isolated = s.now().nodes_where(|it| it.isolated);
        let is_left = |(a, b): &(u64, u64)| [*a, *b].contains(&node) && !isolated.contains(a) && !isolated.contains(b);
        let was_isolated = s.run.steps[..s.at].iter().any(|it| it.nodes_where(|it| it.isolated).contains(&node));
        s.takes_no_time() && s.events().all(is_own) && was_isolated && !s.now().cluster.cuts().iter().any(is_left)
    }),
    ("Drop {#} message", |s| {
        let drops = s.steps().iter().filter(|it| matches!(it.input, Input::Message(_, MessageInput::Drop)));
        s.takes_no_time() && drops.count() as u64 == s.numbers[0]
    }),
    ("Deliver {t} from {n} to {n}", |s| s.handles_message(MessageInput::Deliver)),
    ("{t} from {n} to {n} is duplicated", |s| s.handles_message(MessageInput::Duplicate)),
    ("{t} from {n} to {n} is held", |s| s.handles_message(MessageInput::Hold)),
    ("{t} from {n} to {n} is released", |s| {
        // Releasing a link releases its messages too.
        s.handles_message(MessageInput::Release) || s.is_network_input(NetworkInput::HoldLink { from: s.node(0), to: s.node(1), on: false })
    }),
    ("Modified Raft: the rule {t} is off", |s| {
        matches!(s.now().input, Input::Set(Setting::Rule { rule, on: false }) if rule.name() == s.texts[0])
    }),
    ("Setting changed, {t}: {t}", |s| s.changes_setting()),
    ("The probe strategy is now: {t}", |s| s.changes_probe()),
    ("Stop the steady write", |s| s.now().input.is_load() && s.now().cluster.load().is_none()),
    ("{t} from {n} to {n} is delayed by {#} ms", |s| s.handles_message(MessageInput::Delay { ms: s.numbers[0] })),
    ("{n} is set to crash right after it next {t}", |s| s.arms_crash(true)),
    ("{n} is no longer set to crash after it {t}", |s| s.arms_crash(false)),
    ("{n} is asked to forget its leader", |s| s.now().input == Input::Node(s.node(0), NodeInput::ForgetLeader)),
    ("The transport reports to {n} that {n} is unreachable", |s| {
        s.now().input == Input::Node(s.node(0), NodeInput::ReportUnreachable { peer: s.node(1) })
    }),
    ("{n} starts with a empty disk. Only a membership change can make it a member", |s| {
        s.now().input == Input::AddNode && s.now().cluster.node_count() == s.node(0)
    }),
    ("The client timeout is now {#} ms, and the retry limit is {#}", |s| {
        s.now().cluster.retry_policy() == (s.numbers[0], s.numbers[1] as u32)
    }),
    ("{n} is asked to transfer leadership to {n}", |s| {
        s.now().input == Input::Node(s.node(0), NodeInput::TransferLeader { to: s.node(1) })
    }),

    // Elections.
    ("{n} becomes the leader in term {#}", |s| happened!(s, Node(NodeEvent::RoleChanged { node, term, to: Leader, .. })
        if (*node, *term) == (s.node(0), s.numbers[0]))),
    ("{n} steps down", |s| happened!(s, Node(NodeEvent::RoleChanged { node, from: Leader, .. }) if *node == s.node(0))),
    ("{#} election fails ({n})", |s| {
        let loser = |event: &Event| match event {
            Node(NodeEvent::RoleChanged { node, from: Candidate, to, .. }) if *to != Leader => Some(*node),
            _ => None,
        };
        s.happened_to_nodes(loser) && s.events().filter_map(loser).count() as u64 == s.numbers[0]
    }),
    ("{#} pre-vote fails ({n})", |s| {
        let losers = Vec::from_iter((s.since..=s.at).flat_map(|at| s.at(at).failed_pre_votes()));
        losers.len() as u64 == s.numbers[0] && BTreeSet::from_iter(&losers).into_iter().eq(&s.nodes[0])
    }),
    ("{n} ends its pre-vote and follows {n}", |s| s.each_node(|id| s.at_some_step(|s| {
        s.run.steps[s.at - 1].node(id).role == PreCandidate && s.now().node(id).lead == s.node(1)
    }))),
    ("The transfer to {n} times out", |s| s.transfer_has_timed_out()),
    ("The transfer to {n} fails", |s| s.transfer_has_failed()),
    ("{n} is the leader already", |s| s.transfer_was_needless()),

    // Writes.
    ("The client retries {w} on {n}", |s| s.each(|it| s.has_attempt(it, 1..usize::MAX))),
    ("The client retries {t} on {n}", |s| happened!(s, Client(ClientEvent::RequestRetried { node, text, .. })
        if *node == s.node(0) && is_read(text, &s.texts[0]))),
    ("{w} is committed", |s| s.each(|it| s.gains_commit(it, 1))),
    ("{w} is committed in term {#}", |s| s.each(|it| {
        // A leader that resumes can commit and step down in one step.
        let is_leaders_term = s.run.steps[s.since.max(1) - 1..=s.at].iter().any(|step| step.nodes.iter().any(|node| node.term == s.numbers[0]));
        s.gains_commit(it, 1) && s.commits(it)[0].term < s.numbers[0] && is_leaders_term
    })),
    ("{w} is committed after all", |s| s.each(|it| s.gains_commit(it, 1)) && s.run.is_unsafe(s.at)),
    ("{w} is committed again, but the state machine skips the copy", |s| {
        s.each(|it| s.gains_commit(it, 2) && s.run.writes[it].request.is_some())
    }),
    ("{w} is committed a second time", |s| s.is_repeated(2..3)),
    ("{w} is committed a second time, after {w}", |s| s.is_repeated(2..3) && s.is_after_other()),
    ("{w} is committed again", |s| s.is_repeated(3..usize::MAX)),
    ("{w} is committed again, after {w}", |s| s.is_repeated(3..usize::MAX) && s.is_after_other()),
    ("{w} can never commit", |s| s.each(|it| s.is_doomed(it))),
    ("{w} is undecided again", |s| happened!(s, Lab(LabEvent::ClientSet { .. })) && s.each(|it| s.commits(it).is_empty())),
    ("{n} ignores {w}", |s| s.ignores_change()),
    ("{w} was committed, but is replaced", |s| s.each(|it| s.is_replaced(it) && !s.at(s.since - 1).is_replaced(it))),
    ("{w} was committed, but its last copy was on the disk that {n} lost", |s| s.each(|it| s.was_wiped(it))),
    ("{w} was committed, but no copy is left", |s| s.each(|it| s.has_vanished(it))),
    ("{w} swaps the value", |s| s.each(|it| s.comparison(it).is_some_and(|(swaps, _)| swaps))),
    ("{w} does not swap, because the value is {t}", |s| s.fails_to_swap()),
    ("The state machine ignores {w}", |s| s.each(|it| s.is_outside_window(it))),

    ("{n} starts with a empty WAL", |s| happened!(s, Machine(MachineEvent::Restarted { node, term: 0, last: 0, .. }) if *node == s.node(0))),

    // Logs.
    ("{n} loses {w} before the fsync", |s| s.each(|it| s.removes(s.node(0), it, true))),
    ("{n} discards {w}", |s| s.discards_writes()),
    ("{n} discards entry {t}", |s| s.discards_entries()),
    ("{n} has every committed entry", |s| s.keeps_up(0)),
    ("{n} has every committed entry, after {#} rejection", |s| s.keeps_up(s.numbers[0])),
    ("{n} has every committed entry, after {#} rejection in total", |s| s.keeps_up(s.numbers[0])),
    ("{n} falls behind", |s| s.falls_behind()),
    ("{n} sends another snapshot to {n}", |s| s.since == s.at && s.previous_snapshot(s.node(1)).is_some()),
    ("{n} sends more snapshots to {n}", |s| s.since < s.at && s.previous_snapshot(s.node(1)).is_some()),
    ("{n} catches up", |s| s.catches_up(0)),
    ("{n} catches up after {#} rejection", |s| s.catches_up(s.numbers[0])),
    ("{n} installs the snapshot at index {#} (term {#}), which replaces its log", |s| {
        happened!(s, Log(LogEvent::SnapshotInstalled { node, index, term })
            if *node == s.node(0) && [*index, *term] == s.numbers[..])
    }),
    ("The new configuration has {t}", |s| s.has_new_config(false)),
    ("The new configuration is joint, with {t}", |s| s.has_new_config(true)),

    // Reads and alarms.
    ("The response to {t} is stale: {t}", |s| s.answers_read(true)),
    ("The response to {t} is {t}", |s| s.answers_read(false)),
    ("{t} times out", |s| s.gives_up_read(UnknownReason::TimedOut)),
    ("{t} gets no response, because {n} has crashed", |s| s.gives_up_read(UnknownReason::Crashed)),
    ("{n} drops {t}", |s| s.drops_read()),
    ("Violation: {t}", |s| s.describes_violation()),
    ("{n} panics, as etcd would: {t}", |s| happened!(s, Machine(MachineEvent::Panicked { node, .. }) if *node == s.node(0))),
    ("{n} crashes and loses everything in memory, including its unsent message ({#})", |s| happened!(s, Machine(MachineEvent::Crashed { node, .. }) if *node == s.node(0))),
    ("{n} crashes and loses everything in memory", |s| happened!(s, Machine(MachineEvent::Crashed { node, .. }) if *node == s.node(0))),
];

/// The reasons that are about the steps of their row.
#[rustfmt::skip]
pub(super) const REASONS: Rules = &[
    ("It was no longer a voter", |s| s.deposed().any(|old| {
        // A node that crashes in the same step shows the configuration on its disk.
        !s.now().node(old.id).config.voters.contains(&old.id)
            || happened!(s, Log(LogEvent::ConfChanged { node, config, .. }) if *node == old.id && !config.voters.contains(node))
    })),
    ("A message from {n} had the later term {#}", |s| s.deposed().any(|old| {
        let inbox = &s.run.steps[s.at - 1].cluster.nodes()[old.id as usize - 1].host.inbox;
        let delivered = s.events().filter_map(|it| match it {
            Network(NetworkEvent::Delivered { message }) => Some(message),
            _ => None,
        });
        old.term < s.numbers[0] && delivered.chain(inbox).any(|it| (it.from, it.to, it.term) == (s.node(0), old.id, s.numbers[0]))
    })),
    ("The previous snapshot had not reached {n}", |s| s.has_lost_snapshot(s.node(0))),
    ("{n} had compacted the next entry while the previous snapshot was on its way, so {n} needs another snapshot", |s| {
        s.previous_snapshot(s.node(1)).is_some_and(|index| index + 1 < s.now().node(s.node(0)).log.first)
    }),
    ("Its replication waits for {t}", |s| s.looking_back(2_500).has_waits()),
    ("{n} had not taken over within a election timeout", |s| s.transfer_has_timed_out()),
    ("It had not heard from a quorum for a election timeout", |s| s.deposed().any(|old| {
        let active = old.progress.iter().filter(|it| it.recent_active || it.follower == old.id);
        let is_joint = !old.config.voters_outgoing.is_empty();
        is_joint || 2 * active.filter(|it| old.config.voters.contains(&it.follower)).count() <= old.config.voters.len()
    })),
    ("{n}’s committed falls from {#} to {#}, because the newer value was not fsynced", |s| {
        let [before, after] = [s.since - 1, s.at].map(|at| s.run.steps[at].node(s.node(0)));
        s.numbers == [before.log.committed, after.log.committed] && !after.up && s.numbers[1] < s.numbers[0]
    }),
    ("The invariant is “{t}”", |s| s.violates()),
    ("{n} had dropped the previous attempt", |s| s.retries_after(RetryReason::Dropped)),
    ("The previous attempt, on {n}, timed out", |s| s.retries_after(RetryReason::TimedOut)),
    ("The previous attempt got no response, because {n} crashed", |s| {
        let was_down = s.run.steps[..s.at].iter().any(|it| !it.node(s.node(0)).up);
        s.retries_after(RetryReason::Crashed) && was_down
    }),
];
