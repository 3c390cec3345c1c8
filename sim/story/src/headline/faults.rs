//! Headline rules for what the user does to the cluster: crashes, restarts, disk and network
//! faults, and changes to settings and rules.

use super::*;
use cluster::event::{
    LabEvent, LogEvent, MachineEvent, NetworkEvent, NodeEvent, SettingEffect, TruncateReason, Was,
};
use cluster::view::NodeView;
use raft_core::{NodeId, StateType};

/// Describes a node that crashes, panics, restarts, pauses or resumes, or whose disk fails.
pub(super) fn node_fault(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Machine(event) = event else {
        return None;
    };
    let node_draft =
        |node: &NodeId, headline| Draft::new(headline, typed_args![node = Node(*node)]);
    Some(match event {
        MachineEvent::Panicked { node, reason } => node_draft(node, "told.panicked")
            .with_args(typed_args![reason])
            .reason("told.panicked_why")
            .suggest("told.restart_next"),
        MachineEvent::Crashed {
            node,
            was: before_crash,
            ..
        } => crashed(step, step.node(*node)?, before_crash).suggest("told.restart_next"),
        MachineEvent::DiskLost { node } => node_draft(node, "told.disk_lost")
            .reason("told.disk_lost_why")
            .suggest("told.disk_lost_next"),
        MachineEvent::Restarted { node, .. } => restarted(step, step.node(*node)?),
        MachineEvent::DiskStalled { node, on: true } => {
            node_draft(node, "told.stalled").reason("told.stalled_why")
        }
        MachineEvent::ProcessPaused { node } => node_draft(node, "told.paused")
            .reason("told.paused_why")
            .reason("told.paused_leads"),
        MachineEvent::ProcessResumed { node, waiting } => node_draft(node, "told.resumed")
            .with_args(typed_args![count = waiting])
            .reason_if(*waiting > 0, "told.resumed_why"),
        _ => return None,
    })
}

/// Describes a partition, an isolated node, or links that are cut or restored.
pub(super) fn network_fault(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Network(event) = event else {
        return None;
    };
    Some(match event {
        NetworkEvent::Partitioned { groups } => partitioned(step, groups)?,
        NetworkEvent::Isolated { node } => isolated(step, step.node(*node)?),
        NetworkEvent::LinkCut { from, to } => Draft::new(
            "told.link_cut",
            typed_args![from = Node(*from), to = Node(*to)],
        )
        .first_reason(&["told.link_cut_why", "told.link_cut_both"]),
        NetworkEvent::LinkRestored { from, to } => {
            let headline = match step.cuts.iter().any(|(a, b)| a == from || b == from) {
                true => "told.link_whole",
                false => "told.reconnected",
            };
            Draft::new(headline, typed_args![from = Node(*from), to = Node(*to)])
        }
        NetworkEvent::Healed => healed(step),
        _ => return None,
    })
}

/// Describes a changed setting or a disabled rule.
pub(super) fn setting_changed(_: &StepContext, event: &Event) -> Option<Draft> {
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
                typed_args![setting, when = Arg::word(when)],
            ))
        }
        Event::Lab(LabEvent::RuleSet { rule, on: false }) => {
            let args = typed_args![rule, forbids = Arg::word(format!("rule.{rule}"))];
            Some(Draft::new("told.rule_off", args).reason("told.rule_off_why"))
        }
        _ => None,
    }
}

/// Uses the event's own description as the headline, for inputs that need no explanation.
pub(super) fn self_explanatory_input(_: &StepContext, event: &Event) -> Option<Draft> {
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
    Some(Draft::new("told.plain", typed_args![text]))
}

/// Describes a crash and what the node loses in it.
fn crashed(step: &StepContext, node: &NodeView, before_crash: &Was) -> Draft {
    let lost = step.find_event(|event| match event {
        Event::Log(LogEvent::Truncated {
            removed,
            reason: TruncateReason::Crash,
            ..
        }) => Some(removed),
        _ => None,
    });
    let args = typed_args![node = Node(node.id), last = node.log.last];
    let Some(lost) = lost.filter(|lost| !lost.is_empty()) else {
        let draft = Draft::new("told.crash_safe", args);
        return match before_crash.role {
            StateType::Leader => draft
                .reason("told.crash_led")
                .suggest("told.crash_led_next"),
            _ if (node.term, node.vote) == (before_crash.term, before_crash.vote) => {
                draft.reason("told.crash_kept")
            }
            _ => draft.reason("told.crash_forgot"),
        };
    };
    let has_all = |other: &NodeView| {
        lost.iter()
            .all(|entry| step.durability_on(other, entry).is_some())
    };
    let others = Nodes(step.node_ids_where(&has_all));
    Draft::new("told.crash_loses", args)
        .with_args(typed_args![value = Arg::Entries(lost.clone()), others])
        .reason("told.crash_loses_why")
        .suggest("told.restart_next")
        .fall_back_to("told.crash_copy")
        .first_reason(&["told.crash_copy_why", "told.crash_partly"])
}

/// Describes a restart and what the node recovers from its disk.
fn restarted(step: &StepContext, node: &NodeView) -> Draft {
    let last = node.log.last;
    let known = step.lab.committed().unwrap_or(0).min(last);
    let value = Arg::entry_at(step, node.id, known);
    let args = typed_args![node = Node(node.id), last, value];
    if step.any_event(|event| matches!(event, Event::Machine(MachineEvent::TornTailCut { .. }))) {
        return Draft::new("told.torn", args).reason("told.torn_why");
    }
    Draft::new("told.restarted", args).first_reason(match (last, node.term) {
        (0, 0) => &["told.restarted_empty"],
        _ if known > node.log.committed => &["told.restarted_forgot", "told.restarted_why"],
        _ => &["told.restarted_why"],
    })
}

/// Describes a partition into `groups`, and which group, if any, can still commit.
fn partitioned(step: &StepContext, groups: &[Vec<NodeId>]) -> Option<Draft> {
    let informed = step.best_informed_node()?;
    let works = |node: &NodeView| node.up && !node.paused && !node.host.disk_stalled;
    let can_commit = |group: &&Vec<NodeId>| {
        let working = step.node_ids_where(&|node| group.contains(&node.id) && works(node));
        step.count_voters(informed, &working).is_quorum
    };
    let draft = Draft::new(
        "told.split",
        typed_args![groups = Arg::Groups(groups.to_vec())],
    );
    Some(match groups.iter().find(can_commit) {
        Some(side) => draft
            .with_args(typed_args![
                side = Nodes(side.clone()),
                leader = Node(informed.id)
            ])
            .with_count(step.count_voters(informed, side))
            .reason("told.split_why")
            .reason_if(!side.contains(&informed.id), "told.split_leader"),
        None => draft
            .with_count(step.count_voters(informed, &[]))
            .reason("told.split_none")
            .suggest("told.heal_next"),
    })
}

/// Describes a node that is cut off from all others.
fn isolated(step: &StepContext, node: &NodeView) -> Draft {
    let args = typed_args![node = Node(node.id), term = node.term];
    let draft = Draft::new("told.leader_cut", args)
        .reason("told.leader_cut_why")
        .suggest("told.leader_cut_next")
        .fall_back_to("told.isolated")
        .suggest("told.heal_next");
    match step.leaders().first() {
        Some(leader) => draft
            .with_args(typed_args![leader = Node(leader.id)])
            .with_count(step.reachable_voters(leader))
            .reason("told.isolated_why"),
        None => draft,
    }
}

/// Describes a healed network, and warns of a leader that is about to learn of a higher term.
fn healed(step: &StepContext) -> Draft {
    let leaders = step.leaders();
    let term = |node: &&NodeView| node.term;
    let highest = step.nodes.iter().filter(|node| node.up).max_by_key(term);
    match (&leaders[..], highest) {
        ([new, .., old], _) if old.term < new.term => {
            let args = typed_args![old = Node(old.id), new = Node(new.id), term = old.term];
            Draft::new("told.healed", args)
                .reason("told.healed_two")
                .suggest_step("told.healed_next")
        }
        ([leader], Some(highest)) if highest.term > leader.term => {
            let args = typed_args![
                leader = Node(leader.id),
                node = Node(highest.id),
                term = highest.term
            ];
            Draft::new("told.healed", args)
                .reason("told.healed_term")
                .suggest_step("told.healed_next")
        }
        _ => Draft::new("told.healed", &[]),
    }
}
