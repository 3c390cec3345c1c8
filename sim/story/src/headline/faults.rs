//! Headline rules for network faults, and for changes to settings and rules.

use super::cluster_state;
use crate::arg::Arg::{self, Node, Nodes};
use crate::arg::{IntoArg, typed_args};
use crate::draft::Draft;
use crate::keys::{self, Sentence};
use crate::step_context::{StepContext, voters};
use cluster::event::{Event, LabEvent, MachineEvent, NetworkEvent, NodeEvent, SettingEffect};
use cluster::view::NodeView;
use raft_core::{NodeId, RaftEvent, StateType};

/// Describes a partition, an isolated node, or links that are cut or restored.
pub(super) fn network_fault(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Network(event) = event else {
        return None;
    };
    Some(match event {
        NetworkEvent::Partitioned { groups } => match &groups[..] {
            [_] if step.cuts.is_empty() => heal_draft(step),
            [side] => Draft::worded(
                keys::REPORT_GROUP_CONNECTED,
                typed_args![side = Nodes(side.clone())],
            ),
            _ => partition_draft(step, groups)?,
        },
        NetworkEvent::Isolated { node } => isolation_draft(step, step.node(*node)?),
        NetworkEvent::LinkCut { from, to } => Draft::new(
            Sentence::LinkCut,
            typed_args![from = Node(*from), to = Node(*to)],
        )
        .first_true_reason(&[Sentence::LinkCutWhy, Sentence::LinkCutBoth]),
        NetworkEvent::LinkRestored { from, to } => {
            let headline = if step.cuts.iter().any(|(a, b)| a == from || b == from) {
                Sentence::LinkWhole
            } else {
                Sentence::Reconnected
            };
            Draft::new(headline, typed_args![from = Node(*from), to = Node(*to)])
        }
        NetworkEvent::Healed => heal_draft(step).covering(step, &is_release),
        _ => return None,
    })
}

/// Describes a changed setting or a disabled rule.
pub(super) fn setting_changed(_: &StepContext, event: &Event) -> Option<Draft> {
    match event {
        Event::Lab(LabEvent::SettingChanged { setting, effect }) => {
            let when = match effect {
                SettingEffect::Now => keys::MACHINE_EFFECT_NOW,
                SettingEffect::NextTerm => keys::MACHINE_EFFECT_NEXT_TERM,
                SettingEffect::NextStart => keys::MACHINE_EFFECT_NEXT_START,
            };
            let setting = Arg::Setting(Box::new(setting.clone()));
            Some(Draft::new(
                Sentence::Set,
                typed_args![setting, when = Arg::Localized(when)],
            ))
        }
        Event::Lab(LabEvent::RuleSet { rule, on: false }) => {
            let args = typed_args![rule, forbids = Arg::rule(*rule)];
            Some(Draft::new(Sentence::RuleOff, args).reason(Sentence::RuleOffWhy))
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
    let draft = Draft::new(Sentence::Plain, typed_args![text]);
    Some(match event {
        Event::Network(NetworkEvent::LinkHeld { .. }) => draft.covering(step, &is_release),
        Event::Machine(MachineEvent::CrashArmed { node, on: true, .. }) => {
            let before = step.node_before(*node);
            let was_armed = before.is_some_and(|view| view.host.crash_after.is_some());
            draft.note_if(was_armed, keys::REPORT_CRASH_REPLACED)
        }
        Event::Node(NodeEvent::ForgetAsked { node }) => match step.raft_events().next() {
            Some(RaftEvent::ForgetLeaderRefused) => draft.note(keys::REPORT_FORGET_LEASE),
            Some(_) => draft,
            None if step.node(*node)?.role == StateType::Leader => {
                draft.note(keys::REPORT_FORGET_LEADER)
            }
            None => draft.note(keys::REPORT_FORGET_NOTHING),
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
        let is_working = |node: &NodeView| group.contains(&node.id) && cluster_state::works(node);
        step.count_voters(informed, &step.node_ids_where(&is_working))
    };
    let draft = Draft::new(
        Sentence::Split,
        typed_args![groups = Arg::Groups(groups.to_vec())],
    );
    // A voter that is in no group keeps its links, so it can be part of a quorum with any group.
    let is_grouped = |id: &NodeId| groups.iter().any(|group| group.contains(id));
    if !voters(informed).iter().all(is_grouped) {
        return Some(draft);
    }
    Some(match groups.iter().find(|group| count(group).is_quorum) {
        Some(side) => draft
            .with_args(typed_args![
                side = Nodes(side.clone()),
                leader = Node(informed.id)
            ])
            .with_count(count(side))
            .reason(Sentence::SplitWhy)
            .reason_if(!side.contains(&informed.id), Sentence::SplitLeader),
        None => draft
            .with_count(count(&[]))
            .reason(Sentence::SplitNone)
            .suggest(Sentence::HealNext),
    })
}

/// Describes a node that is cut off from all others, and whether the leader still has a quorum.
fn isolation_draft(step: &StepContext, node: &NodeView) -> Draft {
    let args = typed_args![node = Node(node.id), term = node.term];
    let draft = Draft::new(Sentence::LeaderCut, args)
        .reason(Sentence::LeaderCutWhy)
        .suggest(Sentence::LeaderCutNext)
        .fall_back_to(Sentence::Isolated)
        .suggest(Sentence::HealNext);
    let Some(&leader) = step.leaders().first() else {
        return draft;
    };
    let working = cluster_state::working_voters(step, leader);
    let reason = if working.is_quorum {
        Sentence::IsolatedWhy
    } else {
        Sentence::IsolatedNoQuorum
    };
    draft
        .with_args(typed_args![leader = Node(leader.id)])
        .with_count(working)
        .reason_if(cluster_state::works(leader), reason)
}

/// Describes a healed network, and a leader that has yet to learn of a higher term.
fn heal_draft(step: &StepContext) -> Draft {
    let leaders = step.leaders();
    let term = |node: &&NodeView| node.term;
    let highest = step.nodes.iter().filter(|node| node.up).max_by_key(term);
    let (old, draft) = match (&leaders[..], highest) {
        ([new, .., old], _) if old.term < new.term => {
            let args = typed_args![new = Node(new.id), term = old.term];
            let draft = Draft::new(Sentence::Healed, args);
            (old.id, draft.reason(Sentence::HealedTwo))
        }
        ([leader], Some(highest)) if highest.term > leader.term => {
            let args = typed_args![
                leader = Node(leader.id),
                node = Node(highest.id),
                term = highest.term
            ];
            let draft = Draft::new(Sentence::Healed, args);
            (leader.id, draft.reason(Sentence::HealedTerm))
        }
        _ => return Draft::new(Sentence::Healed, &[]),
    };
    let steps_down = step.forecast(&mut |_, event| {
        matches!(event, Event::Node(NodeEvent::RoleChanged { node, from: StateType::Leader, .. })
            if *node == old)
    });
    draft
        .with_args(typed_args![old = Node(old)])
        .reason_if(steps_down == Some(true), Sentence::HealedStepsDown)
        .suggest_step(Sentence::HealedNext)
}
