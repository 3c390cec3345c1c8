//! Headline rules for network faults, and for changes to settings and rules.

use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::step_context::StepContext;
use cluster::event::{Event, LabEvent, MachineEvent, NetworkEvent, NodeEvent, SettingEffect};
use cluster::view::NodeView;
use i18n::keys::*;
use raft_core::{NodeId, RaftEvent, StateType};
use status::voters;

/// Describes a partition, an isolated node, or links that are cut or restored.
pub(super) fn network_fault(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Network(event) = event else {
        return None;
    };
    Some(match event {
        NetworkEvent::Partitioned { groups } => match &groups[..] {
            [_] if step.links.cuts.is_empty() => heal_draft(step),
            [side] => Draft::new(TOLD_GROUP_CONNECTED, typed_args![side = side.clone()]),
            _ => partition_draft(step, groups)?,
        },
        NetworkEvent::Isolated { node } => isolation_draft(step, step.node(*node)?),
        NetworkEvent::LinkCut { from, to } => cut_draft(step, *from, *to),
        NetworkEvent::LinkRestored { from, to } => {
            match step.lab.cluster().and_then(|it| it.reconnected_by(*from, *to)) {
                Some(node) => Draft::new(TOLD_RECONNECTED, typed_args![node, from, to]),
                None => Draft::new(TOLD_LINK_WHOLE, typed_args![from, to]),
            }
        }
        NetworkEvent::Healed => heal_draft(step).covering(step, &is_release),
        _ => return None,
    })
}

/// Several links are cut one per step, so the last step tells all that are cut in its direction.
fn cut_draft(step: &StepContext, from: NodeId, to: NodeId) -> Draft {
    let is_cut = |from, to| step.links.cuts.contains(&(from, to));
    let nodes = step.node_ids_where(&|it| is_cut(from, it.id));
    let side = step.node_ids_where(&|it| nodes.iter().all(|to| is_cut(it.id, *to)));
    if side.len() * nodes.len() > 1 {
        return Draft::new(TOLD_LINKS_CUT, typed_args![from, to, side, nodes]);
    }
    Draft::new(TOLD_LINK_CUT, typed_args![from, to])
        .first_true_reason(&[TOLD_LINK_CUT_WHY, TOLD_LINK_CUT_BOTH])
}

/// Describes a changed setting or a disabled rule.
pub(super) fn setting_changed(_: &StepContext, event: &Event) -> Option<Draft> {
    match event {
        Event::Lab(LabEvent::SettingChanged { setting, effect }) => {
            let when = match effect {
                SettingEffect::Now => MACHINE_EFFECT_NOW,
                SettingEffect::NextTerm => MACHINE_EFFECT_NEXT_TERM,
                SettingEffect::NextStart => MACHINE_EFFECT_NEXT_START,
            };
            let setting = Arg::Setting(Box::new(setting.clone()));
            Some(Draft::new(TOLD_SET, typed_args![setting, when = Arg::Localized(when)]))
        }
        Event::Lab(LabEvent::RuleSet { rule, on: false }) => {
            let args = typed_args![rule = rule.name(), forbids = Arg::rule(*rule)];
            Some(Draft::new(TOLD_RULE_OFF, args).reason(TOLD_RULE_OFF_WHY))
        }
        _ => None,
    }
}

/// Uses the event's own description as the headline, for inputs that need no explanation.
pub(super) fn self_explanatory_input(step: &StepContext, event: &Event) -> Option<Draft> {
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
    let draft = Draft::new(TOLD_PLAIN, typed_args![text]);
    Some(match event {
        Event::Network(NetworkEvent::LinkHeld { .. }) => draft.covering(step, &is_release),
        Event::Machine(MachineEvent::CrashArmed { node, on: true, .. }) => {
            let before = step.node_before(*node);
            let was_armed = before.is_some_and(|view| view.host.crash_after.is_some());
            draft.reason_if(was_armed, TOLD_CRASH_REPLACED)
        }
        Event::Node(NodeEvent::ForgetAsked { node }) => match step.raft_events().next() {
            Some(RaftEvent::ForgetLeaderRefused) => draft.reason(TOLD_FORGET_LEASE),
            Some(_) => draft,
            None => draft
                .with_args(typed_args![node])
                .about(&[*node])
                .first_true_reason(&[TOLD_FORGET_LEADER, TOLD_FORGET_NOTHING]),
        },
        _ => draft,
    })
}

/// Returns whether an event releases a held message.
fn is_release(event: &Event) -> bool {
    matches!(event, Event::Network(NetworkEvent::Released { .. }))
}

/// Describes a partition into `groups`, and which group, if any, has a quorum of working voters.
fn partition_draft(step: &StepContext, groups: &[Vec<NodeId>]) -> Option<Draft> {
    let informed = step.best_informed_node()?;
    let count = |group: &[NodeId]| {
        let is_working = |node: &NodeView| group.contains(&node.id) && status::works(node);
        step.count_voters(informed, &step.node_ids_where(&is_working))
    };
    let draft = Draft::new(TOLD_SPLIT, typed_args![groups = Arg::Groups(groups.to_vec())]);
    // A voter that is in no group keeps its links, so it can be part of a quorum with any group.
    let is_grouped = |id: &NodeId| groups.iter().any(|group| group.contains(id));
    if !voters(informed).iter().all(is_grouped) {
        return Some(draft);
    }
    Some(match groups.iter().find(|group| count(group).is_quorum) {
        Some(side) => draft
            .with_args(typed_args![side = side.clone(), leader = informed.id])
            .about(&[informed.id])
            .with_count(count(side))
            .reason(TOLD_SPLIT_WHY)
            .reason_if(!side.contains(&informed.id), TOLD_SPLIT_LEADER),
        None => draft.with_count(count(&[])).reason(TOLD_SPLIT_NONE).suggest(TOLD_HEAL_NEXT),
    })
}

/// Describes a node that is cut off from all others, and whether the leader still has a quorum.
fn isolation_draft(step: &StepContext, node: &NodeView) -> Draft {
    let args = typed_args![node = node.id, term = node.term];
    let draft = Draft::new(TOLD_LEADER_CUT, args)
        .reason(TOLD_LEADER_CUT_WHY)
        .suggest(TOLD_LEADER_CUT_NEXT)
        .fall_back_to(TOLD_ISOLATED)
        .suggest(TOLD_HEAL_NEXT);
    let Some(&leader) = step.leaders().first() else {
        return draft;
    };
    let working = step.working_voters(leader);
    let reason = if working.is_quorum { TOLD_ISOLATED_WHY } else { TOLD_ISOLATED_NO_QUORUM };
    draft
        .with_args(typed_args![leader = leader.id])
        .about(&[node.id, leader.id])
        .with_count(working)
        .reason_if(status::works(leader), reason)
}

/// Describes a healed network, and a leader that has yet to learn of a higher term.
fn heal_draft(step: &StepContext) -> Draft {
    let leaders = step.leaders();
    let term = |node: &&NodeView| node.term;
    let highest = step.nodes.iter().filter(|node| node.up).max_by_key(term);
    let (old, draft) = match (&leaders[..], highest) {
        ([new, .., old], _) if old.term < new.term => {
            let args = typed_args![new_leader = new.id, term = old.term];
            let draft = Draft::new(TOLD_HEALED, args);
            (old.id, draft.reason(TOLD_HEALED_TWO).about(&[old.id, new.id]))
        }
        ([leader], Some(highest)) if highest.term > leader.term => {
            let args = typed_args![leader = leader.id, node = highest.id, term = highest.term];
            let draft = Draft::new(TOLD_HEALED, args);
            (leader.id, draft.reason(TOLD_HEALED_TERM).about(&[highest.id, leader.id]))
        }
        _ => return Draft::new(TOLD_HEALED, &[]),
    };
    let steps_down = step.forecast(&mut |_, event| {
        matches!(event, Event::Node(NodeEvent::RoleChanged { node, from: StateType::Leader, .. })
            if *node == old)
    });
    draft
        .with_args(typed_args![old_leader = old])
        .reason_if(steps_down == Some(true), TOLD_HEALED_STEPS_DOWN)
        .suggest_step(TOLD_HEALED_NEXT)
}

/// Describes the command that starts or stops the virtual clock.
pub(super) fn clock_set(event: &Event) -> Option<Draft> {
    matches!(event, Event::Lab(LabEvent::ClockSet { .. }))
        .then(|| Draft::new(TOLD_PLAIN, typed_args![text = Arg::Event(Box::new(event.clone()))]))
}
