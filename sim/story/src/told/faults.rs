//! Headline rules for what the user does to the cluster: crashes, restarts, disk and network
//! faults, and changes to settings and rules.

use super::*;
use cluster::event::{
    LabEvent, LogEvent, MachineEvent, NetworkEvent, NodeEvent, SettingEffect, TruncateReason, Was,
};
use cluster::view::NodeView;
use raft_core::{NodeId, StateType};

/// Describes a node that crashes, panics, restarts, pauses or resumes, or whose disk fails.
pub(super) fn machine(step: &Moment, event: &Event) -> Option<Draft> {
    let Event::Machine(event) = event else {
        return None;
    };
    let about = |node: &NodeId, headline| Draft::new(headline, facts![node = Node(*node)]);
    Some(match event {
        MachineEvent::Panicked { node, reason } => about(node, "told.panicked")
            .with(facts![reason])
            .why("told.panicked_why")
            .next("told.restart_next"),
        MachineEvent::Crashed { node, was, .. } => {
            crashed(step, step.node(*node)?, was).next("told.restart_next")
        }
        MachineEvent::DiskLost { node } => about(node, "told.disk_lost")
            .why("told.disk_lost_why")
            .next("told.disk_lost_next"),
        MachineEvent::Restarted { node, .. } => restarted(step, step.node(*node)?),
        MachineEvent::DiskStalled { node, on: true } => {
            about(node, "told.stalled").why("told.stalled_why")
        }
        MachineEvent::ProcessPaused { node } => about(node, "told.paused")
            .why("told.paused_why")
            .why("told.paused_leads"),
        MachineEvent::ProcessResumed { node, waiting } => about(node, "told.resumed")
            .with(facts![count = waiting])
            .why_if(*waiting > 0, "told.resumed_why"),
        _ => return None,
    })
}

/// Describes a partition, an isolated node, or links that are cut or restored.
pub(super) fn network(step: &Moment, event: &Event) -> Option<Draft> {
    let Event::Network(event) = event else {
        return None;
    };
    Some(match event {
        NetworkEvent::Partitioned { groups } => split(step, groups)?,
        NetworkEvent::Isolated { node } => isolated(step, step.node(*node)?),
        NetworkEvent::LinkCut { from, to } => {
            Draft::new("told.link_cut", facts![from = Node(*from), to = Node(*to)])
                .why_of(&["told.link_cut_why", "told.link_cut_both"])
        }
        NetworkEvent::LinkRestored { from, to } => {
            let headline = match step.cuts.iter().any(|(a, b)| a == from || b == from) {
                true => "told.link_whole",
                false => "told.reconnected",
            };
            Draft::new(headline, facts![from = Node(*from), to = Node(*to)])
        }
        NetworkEvent::Healed => healed(step),
        _ => return None,
    })
}

/// Describes a changed setting or a disabled rule.
pub(super) fn setting(_: &Moment, event: &Event) -> Option<Draft> {
    match event {
        Event::Lab(LabEvent::SettingChanged { setting, effect }) => {
            let when = match effect {
                SettingEffect::Now => "machine.effect_now",
                SettingEffect::NextTerm => "machine.effect_next_term",
                SettingEffect::NextStart => "machine.effect_next_start",
            };
            let setting = Arg::Setting(Box::new(setting.clone()));
            Some(Draft::new(
                "told.set",
                facts![setting, when = Arg::word(when)],
            ))
        }
        Event::Lab(LabEvent::RuleSet { rule, on: false }) => {
            let args = facts![rule, forbids = Arg::word(format!("rule.{rule}"))];
            Some(Draft::new("told.rule_off", args).why("told.rule_off_why"))
        }
        _ => None,
    }
}

/// Uses the event's own description as the headline, for inputs that need no explanation.
pub(super) fn plain(_: &Moment, event: &Event) -> Option<Draft> {
    let is_plain = matches!(
        event,
        Event::Lab(
            LabEvent::ClientSet { .. } | LabEvent::ProbeSet { .. } | LabEvent::RuleSet { .. }
        ) | Event::Machine(
            MachineEvent::DiskStalled { .. }
                | MachineEvent::CrashArmed { .. }
                | MachineEvent::NodeAdded { .. }
        ) | Event::Network(
            NetworkEvent::LinkSet { .. }
                | NetworkEvent::LinkHeld { .. }
                | NetworkEvent::Held { .. }
                | NetworkEvent::Released { .. }
                | NetworkEvent::Delayed { .. }
                | NetworkEvent::Duplicated { chance: false, .. }
        ) | Event::Node(NodeEvent::ForgetAsked { .. })
    );
    let text = is_plain.then(|| Arg::Event(Box::new(event.clone())))?;
    Some(Draft::new("told.plain", facts![text]))
}

/// Describes a crash and what the node loses in it.
fn crashed(step: &Moment, node: &NodeView, was: &Was) -> Draft {
    let lost = step.find(|event| match event {
        Event::Log(LogEvent::Truncated {
            removed,
            reason: TruncateReason::Crash,
            ..
        }) => Some(removed),
        _ => None,
    });
    let args = facts![node = Node(node.id), last = node.log.last];
    let Some(lost) = lost.filter(|lost| !lost.is_empty()) else {
        let draft = Draft::new("told.crash_safe", args);
        return match was.role {
            StateType::Leader => draft.why("told.crash_led").next("told.crash_led_next"),
            _ if (node.term, node.vote) == (was.term, was.vote) => draft.why("told.crash_kept"),
            _ => draft.why("told.crash_forgot"),
        };
    };
    let has_all = |other: &NodeView| lost.iter().all(|entry| step.copy(other, entry).is_some());
    let others = Nodes(step.those(&has_all));
    Draft::new("told.crash_loses", args)
        .with(facts![value = Arg::Entries(lost.clone()), others])
        .why("told.crash_loses_why")
        .next("told.restart_next")
        .otherwise("told.crash_copy")
        .why_of(&["told.crash_copy_why", "told.crash_partly"])
}

/// Describes a restart and what the node recovers from its disk.
fn restarted(step: &Moment, node: &NodeView) -> Draft {
    let last = node.log.last;
    let known = step.lab.committed().unwrap_or(0).min(last);
    let value = Arg::at(step, node.id, known);
    let args = facts![node = Node(node.id), last, value];
    if step.any(|event| matches!(event, Event::Machine(MachineEvent::TornTailCut { .. }))) {
        return Draft::new("told.torn", args).why("told.torn_why");
    }
    Draft::new("told.restarted", args).why_of(match (last, node.term) {
        (0, 0) => &["told.restarted_empty"],
        _ if known > node.log.committed => &["told.restarted_forgot", "told.restarted_why"],
        _ => &["told.restarted_why"],
    })
}

/// Describes a partition into `groups`, and which group, if any, can still commit.
fn split(step: &Moment, groups: &[Vec<NodeId>]) -> Option<Draft> {
    let informed = step.best_informed()?;
    let works = |node: &NodeView| node.up && !node.paused && !node.host.disk_stalled;
    let can_commit = |group: &&Vec<NodeId>| {
        let working = step.those(&|node| group.contains(&node.id) && works(node));
        step.count(informed, &working).is_enough
    };
    let draft = Draft::new("told.split", facts![groups = Arg::Groups(groups.to_vec())]);
    Some(match groups.iter().find(can_commit) {
        Some(side) => draft
            .with(facts![
                side = Nodes(side.clone()),
                leader = Node(informed.id)
            ])
            .count(step.count(informed, side))
            .why("told.split_why")
            .why_if(!side.contains(&informed.id), "told.split_leader"),
        None => draft
            .count(step.count(informed, &[]))
            .why("told.split_none")
            .next("told.heal_next"),
    })
}

/// Describes a node that is cut off from all others.
fn isolated(step: &Moment, node: &NodeView) -> Draft {
    let args = facts![node = Node(node.id), term = node.term];
    let draft = Draft::new("told.leader_cut", args)
        .why("told.leader_cut_why")
        .next("told.leader_cut_next")
        .otherwise("told.isolated")
        .next("told.heal_next");
    match step.leaders().first() {
        Some(leader) => draft
            .with(facts![leader = Node(leader.id)])
            .count(step.reach(leader))
            .why("told.isolated_why"),
        None => draft,
    }
}

/// Describes a healed network, and warns of a leader that is about to learn of a higher term.
fn healed(step: &Moment) -> Draft {
    let leaders = step.leaders();
    let term = |node: &&NodeView| node.term;
    let highest = step.nodes.iter().filter(|node| node.up).max_by_key(term);
    match (&leaders[..], highest) {
        ([new, .., old], _) if old.term < new.term => {
            let args = facts![old = Node(old.id), new = Node(new.id), term = old.term];
            Draft::new("told.healed", args)
                .why("told.healed_two")
                .forward("told.healed_next")
        }
        ([leader], Some(highest)) if highest.term > leader.term => {
            let args = facts![
                leader = Node(leader.id),
                node = Node(highest.id),
                term = highest.term
            ];
            Draft::new("told.healed", args)
                .why("told.healed_term")
                .forward("told.healed_next")
        }
        _ => Draft::new("told.healed", &[]),
    }
}
