//! Checks for the sentences about crashes, restarts, disk and network faults, and settings.

use super::{ASSERTS_NOTHING, Checks, Judge, is_leader};
use crate::oracle::{EntryId, voters};
use cluster::event::{Event, LogEvent, MachineEvent, NodeEvent, StateAtCrash, TruncateReason};
use cluster::input::{Input, NetworkInput, NodeInput};
use cluster::view::{Durability, MessageView};
use raft_core::{NodeId, StateType};
use story::Sentence as S;
use story::i18n::Locale;

impl Judge<'_> {
    pub(super) fn is_rule_off(&self, name: &str) -> bool {
        self.oracle
            .lab
            .rules()
            .off()
            .any(|rule| rule.name() == self.text(name))
    }

    /// Returns whether `node` crashed in a state that satisfies `test`.
    fn crashed(&self, test: impl Fn(&StateAtCrash) -> bool) -> bool {
        let before = self.before("node");
        !self.node("node").up
            && happened!(self, Machine(MachineEvent::Crashed { node, was, .. })
                if *node == before.id && test(was)
                    && self.state_confirms((was.role, was.term) == (before.role, before.term)))
    }

    fn lost_entries(&self) -> Vec<EntryId> {
        let lost = self.oracle.events.iter().flat_map(|event| match event {
            Event::Log(LogEvent::Truncated {
                removed,
                reason: TruncateReason::Crash,
                ..
            }) => &removed[..],
            _ => &[],
        });
        lost.map(|entry| (entry.index, entry.term)).collect()
    }

    /// Returns whether any node or message has one of the entries that the crash removed.
    fn lost_entry_survives(&self) -> bool {
        let lost = self.lost_entries();
        let carries = |message: &MessageView| {
            message
                .text
                .entries()
                .iter()
                .any(|entry| lost.contains(&(entry.index, entry.term)))
        };
        self.oracle.lab.messages().iter().any(carries)
            || self.oracle.nodes.iter().any(|node| {
                node.host.inbox.iter().any(carries)
                    || lost
                        .iter()
                        .any(|entry| self.oracle.has_entry(node.id, *entry))
            })
    }

    fn keeps_term_and_vote(&self) -> bool {
        let disk = self.node("node");
        self.crashed(|was| (was.term, was.vote) == (disk.term, disk.vote))
    }

    /// Returns whether a node is running and can write to its disk.
    pub(super) fn works(&self, id: NodeId) -> bool {
        let node = self.oracle.node(id);
        node.is_some_and(|node| node.up && !node.paused && !node.host.disk_stalled)
    }

    /// Returns whether the links between two nodes deliver messages in both directions.
    pub(super) fn are_connected(&self, a: NodeId, b: NodeId) -> bool {
        let mut links = self.oracle.lab.links().into_iter();
        !links
            .any(|link| (link.cut || link.held) && [(a, b), (b, a)].contains(&(link.from, link.to)))
    }

    /// Returns whether `leader` has a quorum of connected and working voters, or `None` if the
    /// arguments do not count them.
    fn leader_has_quorum(&self) -> Option<bool> {
        let leader = self.node("leader");
        let helps = |id| self.works(id) && self.are_connected(leader.id, id);
        (is_leader(leader) && self.counts(&leader.config, helps))
            .then(|| self.oracle.is_quorum(&leader.config, helps))
    }
}

/// Returns the node that an event gives a new role, with its previous and its new role.
fn role_change(event: &Event) -> Option<(NodeId, StateType, StateType)> {
    match event {
        Event::Node(NodeEvent::RoleChanged { node, from, to, .. }) => Some((*node, *from, *to)),
        _ => None,
    }
}

pub(super) const CHECKS: Checks = &[
    (&[S::CrashSafe], |j| {
        j.crashed(|_| true) && j.lost_entries().is_empty()
    }),
    (&[S::CrashLoses, S::CrashCopy], |j| {
        j.crashed(|_| true) && j.entry(|entry| j.lost_entries().contains(&entry))
    }),
    (&[S::CrashLosesWhy, S::CrashCopyWhy, S::CrashPartly], |j| {
        j.oracle
            .removed_from(j.id("node"))
            .any(|entry| entry.durability != Durability::Stored)
    }),
    (&[S::CrashLoses, S::CrashLosesWhy], |j| {
        !j.lost_entry_survives()
    }),
    (&[S::CrashPartly], |j| j.lost_entry_survives()),
    (&[S::CrashCopyWhy], |j| {
        let has_all = |id| {
            j.lost_entries()
                .into_iter()
                .all(|lost| j.oracle.has_entry(id, lost))
        };
        !j.ids("others").is_empty() && j.ids("others").into_iter().all(has_all)
    }),
    (&[S::CrashKept], |j| {
        j.keeps_term_and_vote() && j.node("node").log.last == j.number("last")
    }),
    (&[S::CrashSnapshot], |j| {
        let index = j.number("snapshot");
        j.crashed(|was| was.commit >= index)
            && j.state_confirms(j.before("node").log.snapshot.0 == index)
            && j.node("node").log.snapshot.0 < index
    }),
    (&[S::CrashForgot], |j| !j.keeps_term_and_vote()),
    (&[S::CrashLed], |j| j.oracle.nodes.len() > 1),
    (&[S::CrashLed, S::CrashLedAlone], |j| {
        j.crashed(|was| (was.role, was.term) == (StateType::Leader, j.number("term")))
    }),
    (&[S::CrashOtherLeader], |j| {
        is_leader(j.node("leader")) && j.node("leader").term == j.number("next_term")
    }),
    (&[S::CrashElection], |j| {
        j.happens_later(|event| {
            role_change(event).is_some_and(|(id, _, to)| {
                to != StateType::Follower
                    && j.oracle
                        .node(id)
                        .is_some_and(|node| node.lead == j.id("node"))
            })
        })
    }),
    (&[S::CrashLedNext], |j| {
        j.happens_later(|event| matches!(role_change(event), Some((.., StateType::Leader))))
    }),
    (&[S::CrashBlocksElection], |j| !j.can_elect()),
    (&[S::Panicked, S::PanickedWhy], |j| {
        j.node("node").host.panic.as_deref() == Some(j.text("reason"))
    }),
    (&[S::RestartNext, S::DiskLostNext], |j| {
        j.oracle
            .lab
            .check(&Input::Node(j.id("node"), NodeInput::Restart))
            .is_ok()
    }),
    (&[S::Restarted, S::Torn], |j| {
        !j.before("node").up && j.node("node").up && j.node("node").log.last == j.number("last")
    }),
    (&[S::RestartedWhy], |j| {
        let (disk, node) = (j.before("node"), j.node("node"));
        (disk.term, disk.vote, StateType::Follower) == (node.term, node.vote, node.role)
    }),
    (&[S::RestartedEmpty, S::DiskLost, S::DiskLostWhy], |j| {
        let node = j.node("node");
        (node.log.last, node.term, node.vote) == (0, 0, 0)
    }),
    (&[S::RestartedForgot], |j| {
        j.node("node").log.committed == j.number("commit")
            && j.entry(|entry| j.oracle.is_committed(entry) && entry.0 > j.number("commit"))
    }),
    (&[S::Torn, S::TornWhy], |j| j.before("node").host.wal_torn),
    (&[S::Stalled, S::StalledWhy], |j| {
        j.node("node").host.disk_stalled
    }),
    (&[S::StalledBlocks], |j| {
        let node = j.node("node");
        node.up
            && node.host.disk_stalled
            && node.host.threads.is_empty()
            && j.persists_before_sending()
    }),
    (&[S::Paused, S::PausedWhy], |j| j.node("node").paused),
    (&[S::PausedLeads, S::LeaderCut, S::LeaderCutNext], |j| {
        is_leader(j.node("node"))
    }),
    (&[S::Resumed], |j| {
        j.before("node").paused && !j.node("node").paused
    }),
    (&[S::ResumedWhy], |j| {
        j.before("node").host.inbox.len() as u64 == j.number("count")
    }),
    (&[S::Split], |j| {
        matches!(j.oracle.input(), Input::Network(NetworkInput::Partition { groups })
            if groups.concat() == j.ids("groups"))
    }),
    (&[S::SplitWhy], |j| {
        let helps = |id| j.ids("side").contains(&id) && j.works(id);
        j.counts(j.oracle.config(), helps) && j.oracle.is_quorum(j.oracle.config(), helps)
    }),
    (&[S::SplitLeader], |j| {
        is_leader(j.node("leader")) && !j.ids("side").contains(&j.id("leader"))
    }),
    (&[S::SplitNone], |j| {
        let (config, cuts) = (j.oracle.config(), j.oracle.lab.cuts());
        let has_quorum = |voter| {
            j.oracle
                .is_quorum(config, |id| j.works(id) && !cuts.contains(&(voter, id)))
        };
        j.describes_quorum(config) && voters(config, has_quorum).is_empty()
    }),
    (&[S::Isolated, S::LeaderCut], |j| {
        j.node("node").isolated || j.oracle.nodes.len() == 1
    }),
    (&[S::LeaderCutWhy], |j| {
        j.node("node").term == j.number("term") && !j.oracle.reaches_quorum(j.node("node"))
    }),
    (&[S::IsolatedWhy], |j| j.leader_has_quorum() == Some(true)),
    (&[S::IsolatedNoQuorum], |j| {
        j.leader_has_quorum() == Some(false)
    }),
    (&[S::LinkCut], |j| j.is_cut("from", "to")),
    (&[S::LinkCutWhy], |j| j.can_reach("to", "from")),
    (&[S::LinkCutBoth], |j| !j.can_reach("to", "from")),
    (&[S::LinkWhole], |j| !j.is_cut("from", "to")),
    (&[S::Reconnected], |j| {
        j.oracle
            .lab
            .cuts()
            .iter()
            .all(|(a, b)| ![*a, *b].contains(&j.id("from")))
    }),
    (&[S::HealNext], |j| {
        !j.oracle.lab.network_faults().is_empty()
    }),
    (&[S::Healed], |j| j.oracle.lab.cuts().is_empty()),
    (&[S::HealedTwo], |j| {
        let (old, new) = (j.node("old"), j.node("new"));
        is_leader(old) && is_leader(new) && old.term == j.number("term") && old.term < new.term
    }),
    (&[S::HealedTerm], |j| {
        let (node, leader) = (j.node("node"), j.node("leader"));
        is_leader(leader) && node.term == j.number("term") && node.term > leader.term
    }),
    (&[S::HealedStepsDown], |j| {
        j.happens_later(|event| {
            matches!(role_change(event), Some((id, StateType::Leader, _))
            if id == j.id("old"))
        })
    }),
    (&[S::RuleOff, S::RuleOffWhy], |j| j.is_rule_off("rule")),
    (&[S::Set], |j| {
        matches!(j.oracle.input(), Input::Set(setting)
            if story::setting_text(Locale::EN, setting) == j.text("setting"))
    }),
    // The text is the description of an event, which is judged with the other details.
    (&[S::Plain], |j| {
        j.oracle.events.iter().any(|event| {
            let text = story::narration::describe_event(Locale::EN, event).text;
            let in_view =
                |depth| story::format::event_text(Locale::EN, depth, &text) == j.text("text");
            story::format::Depth::ALL.into_iter().any(in_view)
        })
    }),
    (&[S::HealedNext], ASSERTS_NOTHING),
];
