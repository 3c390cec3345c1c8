//! Checks for the sentences about crashes, restarts, disk and network faults, and settings.

use super::{ASSERTS_NOTHING, Checks, Judge, is_leader};
use crate::oracle::{EntryId, voters};
use cluster::event::{
    Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent, StateAtCrash, TruncateReason,
};
use cluster::input::{Input, NetworkInput, NodeInput};
use cluster::view::{Durability, MessageView};
use i18n::keys::*;
use narration::i18n::Locale;
use raft_core::{NodeId, StateType};

impl Judge<'_> {
    pub(super) fn is_rule_off(&self, name: &str) -> bool {
        self.oracle.lab.rules().off().any(|rule| rule.name() == self.text(name))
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
            Event::Log(LogEvent::Truncated { removed, reason: TruncateReason::Crash, .. }) => {
                &removed[..]
            }
            _ => &[],
        });
        lost.map(|entry| (entry.index, entry.term)).collect()
    }

    /// Returns whether any node or message has one of the entries that the crash removed.
    fn lost_entry_survives(&self) -> bool {
        let lost = self.lost_entries();
        let carries = |message: &MessageView| {
            message.text.entries().iter().any(|entry| lost.contains(&(entry.index, entry.term)))
        };
        self.oracle.lab.messages().iter().any(carries)
            || self.oracle.nodes.iter().any(|node| {
                node.host.inbox.iter().any(carries)
                    || lost.iter().any(|entry| self.oracle.has_entry(node.id, *entry))
            })
    }

    pub(super) fn keeps_term_and_vote(&self) -> bool {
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
    (&[TOLD_CRASH_SAFE], |j| j.crashed(|_| true) && j.lost_entries().is_empty()),
    (&[TOLD_CRASH_LOSES, TOLD_CRASH_COPY], |j| {
        j.crashed(|_| true) && j.entry(|entry| j.lost_entries().contains(&entry))
    }),
    (&[TOLD_CRASH_LOSES_WHY, TOLD_CRASH_COPY_WHY, TOLD_CRASH_PARTLY], |j| {
        j.oracle.removed_from(j.id("node")).any(|entry| entry.durability != Durability::Stored)
    }),
    (&[TOLD_CRASH_LOSES, TOLD_CRASH_LOSES_WHY], |j| !j.lost_entry_survives()),
    (&[TOLD_CRASH_PARTLY], |j| j.lost_entry_survives()),
    (&[TOLD_CRASH_COPY_WHY], |j| {
        let has_all = |id| j.lost_entries().into_iter().all(|lost| j.oracle.has_entry(id, lost));
        !j.ids("others").is_empty() && j.ids("others").into_iter().all(has_all)
    }),
    (&[TOLD_CRASH_KEPT], |j| {
        j.keeps_term_and_vote() && j.node("node").log.last == j.number("last")
    }),
    (&[TOLD_CRASH_SNAPSHOT], |j| {
        let index = j.number("snapshot");
        j.crashed(|was| was.commit >= index)
            && j.state_confirms(j.before("node").log.snapshot.0 == index)
            && j.node("node").log.snapshot.0 < index
    }),
    (&[TOLD_CRASH_FORGOT], |j| !j.keeps_term_and_vote()),
    (&[TOLD_CRASH_LED], |j| j.oracle.nodes.len() > 1),
    (&[TOLD_CRASH_LED, TOLD_CRASH_LED_ALONE], |j| {
        j.crashed(|was| (was.role, was.term) == (StateType::Leader, j.number("term")))
    }),
    (&[TOLD_CRASH_OTHER_LEADER], |j| {
        is_leader(j.node("leader")) && j.node("leader").term == j.number("next_term")
    }),
    (&[TOLD_CRASH_ELECTION], |j| {
        j.happens_later(|event| {
            role_change(event).is_some_and(|(id, _, to)| {
                to != StateType::Follower
                    && j.oracle.node(id).is_some_and(|node| node.lead == j.id("node"))
            })
        })
    }),
    (&[TOLD_CRASH_LED_NEXT], |j| {
        j.happens_later(|event| matches!(role_change(event), Some((.., StateType::Leader))))
    }),
    (&[TOLD_CRASH_BLOCKS_ELECTION, TOLD_HEAL_AND_RESTART], |j| !j.can_elect()),
    (&[TOLD_PANICKED, TOLD_PANICKED_WHY], |j| {
        j.node("node").host.panic.as_deref() == Some(j.text("reason"))
    }),
    (&[TOLD_RESTART_NEXT, TOLD_DISK_LOST_NEXT], |j| {
        j.oracle.lab.check(&Input::Node(j.id("node"), NodeInput::Restart)).is_ok()
    }),
    (&[TOLD_RESTARTED, TOLD_TORN], |j| {
        !j.before("node").up && j.node("node").up && j.node("node").log.last == j.number("last")
    }),
    (&[TOLD_RESTARTED_WHY], |j| {
        let (disk, node) = (j.before("node"), j.node("node"));
        (disk.term, disk.vote, StateType::Follower) == (node.term, node.vote, node.role)
    }),
    (&[TOLD_RESTARTED_EMPTY, TOLD_DISK_LOST, TOLD_DISK_LOST_WHY], |j| {
        let node = j.node("node");
        (node.log.last, node.term, node.vote) == (0, 0, 0)
    }),
    (&[TOLD_RESTARTED_FORGOT], |j| {
        j.node("node").log.committed == j.number("commit")
            && j.entry(|entry| j.oracle.is_committed(entry) && entry.0 > j.number("commit"))
    }),
    (&[TOLD_TORN, TOLD_TORN_WHY], |j| j.before("node").host.wal_torn),
    (&[TOLD_STALLED, TOLD_STALLED_WHY], |j| j.node("node").host.disk_stalled),
    (&[TOLD_STALLED_BLOCKS], |j| {
        let node = j.node("node");
        node.up && node.host.disk_stalled && !node.host.is_async() && j.persists_before_sending()
    }),
    (&[TOLD_PAUSED, TOLD_PAUSED_WHY], |j| j.node("node").paused),
    (&[TOLD_PAUSED_LEADS, TOLD_LEADER_CUT, TOLD_LEADER_CUT_NEXT], |j| is_leader(j.node("node"))),
    (&[TOLD_RESUMED], |j| j.before("node").paused && !j.node("node").paused),
    (&[TOLD_RESUMED_WHY], |j| j.before("node").host.inbox.len() as u64 == j.number("count")),
    (&[TOLD_SPLIT], |j| {
        matches!(j.oracle.input(), Input::Network(NetworkInput::Partition { groups })
            if groups.concat() == j.ids("groups"))
    }),
    (&[TOLD_SPLIT_WHY], |j| {
        let helps = |id| j.ids("side").contains(&id) && j.works(id);
        j.counts(j.oracle.config(), helps) && j.oracle.is_quorum(j.oracle.config(), helps)
    }),
    (&[TOLD_SPLIT_LEADER], |j| {
        is_leader(j.node("leader")) && !j.ids("side").contains(&j.id("leader"))
    }),
    (&[TOLD_SPLIT_NONE], |j| {
        let (config, cuts) = (j.oracle.config(), j.oracle.lab.cuts());
        let has_quorum =
            |voter| j.oracle.is_quorum(config, |id| j.works(id) && !cuts.contains(&(voter, id)));
        j.describes_quorum(config) && voters(config, has_quorum).is_empty()
    }),
    (&[TOLD_ISOLATED, TOLD_LEADER_CUT], |j| j.node("node").isolated || j.oracle.nodes.len() == 1),
    (&[TOLD_LEADER_CUT_WHY], |j| {
        j.node("node").term == j.number("term") && !j.oracle.reaches_quorum(j.node("node"))
    }),
    (&[TOLD_ISOLATED_WHY], |j| j.leader_has_quorum() == Some(true)),
    (&[TOLD_ISOLATED_NO_QUORUM], |j| j.leader_has_quorum() == Some(false)),
    (&[TOLD_LINK_CUT], |j| j.is_cut("from", "to")),
    (&[TOLD_LINKS_CUT], |j| {
        let (senders, receivers) = (j.ids("side"), j.ids("nodes"));
        let is_cut = |from: &u64| receivers.iter().all(|to| j.oracle.is_blocked(*from, *to));
        senders.contains(&j.id("from"))
            && receivers.contains(&j.id("to"))
            && senders.iter().all(is_cut)
    }),
    (&[TOLD_LINK_CUT_WHY], |j| j.can_reach("to", "from")),
    (&[TOLD_LINK_CUT_BOTH], |j| !j.can_reach("to", "from")),
    (&[TOLD_LINK_WHOLE], |j| !j.is_cut("from", "to")),
    (&[TOLD_RECONNECTED], |j| {
        let is_isolated = |id: &NodeId| j.oracle.node(*id).is_some_and(|it| it.isolated);
        let cuts = j.oracle.lab.cuts().into_iter().map(<[NodeId; 2]>::from);
        let mut own = cuts.filter(|ends| ends.contains(&j.id("node")));
        j.oracle.once_isolated.contains(&j.id("node"))
            && !j.node("node").isolated
            && own.all(|ends| ends.iter().any(is_isolated))
    }),
    (&[TOLD_HEAL_NEXT, TOLD_STUCK_NEXT, TOLD_TWO_LEAD_NEXT], |j| {
        !j.oracle.lab.network_faults().is_empty()
    }),
    (&[TOLD_HEALED], |j| j.oracle.lab.cuts().is_empty()),
    (&[TOLD_HEALED_TWO], |j| {
        let (old, new) = (j.node("old"), j.node("new"));
        is_leader(old) && is_leader(new) && old.term == j.number("term") && old.term < new.term
    }),
    (&[TOLD_HEALED_TERM], |j| {
        let (node, leader) = (j.node("node"), j.node("leader"));
        is_leader(leader) && node.term == j.number("term") && node.term > leader.term
    }),
    (&[TOLD_HEALED_STEPS_DOWN], |j| {
        j.happens_later(|event| {
            matches!(role_change(event), Some((id, StateType::Leader, _))
            if id == j.id("old"))
        })
    }),
    (&[TOLD_RULE_OFF, TOLD_RULE_OFF_WHY], |j| j.is_rule_off("rule")),
    (&[TOLD_SET], |j| {
        matches!(j.oracle.input(), Input::Set(setting)
            if narration::setting_text(Locale::EN, setting) == j.text("setting"))
    }),
    // The text is the description of an event, which is judged with the other details.
    (&[TOLD_PLAIN], |j| {
        j.oracle.events.iter().cloned().any(|mut event| {
            // A trace does not record who has duplicated a message.
            if let Event::Network(NetworkEvent::Duplicated { chance, .. }) = &mut event {
                *chance = false;
            }
            let text = narration::events::describe_event(Locale::EN, &event).text;
            let in_view =
                |depth| narration::format::event_text(Locale::EN, depth, &text) == j.text("text");
            narration::format::Depth::ALL.into_iter().any(in_view)
        })
    }),
    (&[TOLD_HEALED_NEXT], ASSERTS_NOTHING),
];
