//! Headline rules for what the user does to the cluster: crashes, restarts, disk and network
//! faults, and changes to settings and rules.

use crate::arg::Arg::{self, Node, Nodes};
use crate::arg::{IntoArg, typed_args};
use crate::draft::Draft;
use crate::keys::{self, Sentence};
use crate::step_context::StepContext;
use cluster::event::{
    Event, LabEvent, LogEvent, MachineEvent, NetworkEvent, NodeEvent, SettingEffect, StateAtCrash,
    TruncateReason,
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
        MachineEvent::Panicked { node, reason } => node_draft(node, Sentence::Panicked)
            .with_args(typed_args![reason])
            .reason(Sentence::PanickedWhy)
            .suggest(Sentence::RestartNext),
        MachineEvent::Crashed {
            node,
            was: before_crash,
            ..
        } => crash_draft(step, step.node(*node)?, before_crash)
            .reason(Sentence::CrashBlocksElection)
            .suggest(Sentence::RestartNext),
        MachineEvent::DiskLost { node } => node_draft(node, Sentence::DiskLost)
            .reason(Sentence::DiskLostWhy)
            .suggest(Sentence::DiskLostNext),
        MachineEvent::Restarted { node, .. } => restart_draft(step, step.node(*node)?),
        MachineEvent::DiskStalled { node, on: true } => {
            node_draft(node, Sentence::Stalled).reason(Sentence::StalledWhy)
        }
        MachineEvent::ProcessPaused { node } => node_draft(node, Sentence::Paused)
            .reason(Sentence::PausedWhy)
            .reason(Sentence::PausedLeads),
        MachineEvent::ProcessResumed { node, waiting } => node_draft(node, Sentence::Resumed)
            .with_args(typed_args![count = waiting])
            .reason_if(*waiting > 0, Sentence::ResumedWhy),
        _ => return None,
    })
}

/// Describes a partition, an isolated node, or links that are cut or restored.
pub(super) fn network_fault(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Network(event) = event else {
        return None;
    };
    Some(match event {
        NetworkEvent::Partitioned { groups } => partition_draft(step, groups)?,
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
        NetworkEvent::Healed => heal_draft(step),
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
    Some(Draft::new(Sentence::Plain, typed_args![text]))
}

/// Describes a crash and what the node loses in it.
fn crash_draft(step: &StepContext, node: &NodeView, before_crash: &StateAtCrash) -> Draft {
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
        let draft = Draft::new(Sentence::CrashSafe, args);
        return match before_crash.role {
            StateType::Leader => draft
                .reason(Sentence::CrashLed)
                .suggest(Sentence::CrashLedNext),
            _ if (node.term, node.vote) == (before_crash.term, before_crash.vote) => {
                draft.reason(Sentence::CrashKept)
            }
            _ => draft.reason(Sentence::CrashForgot),
        };
    };
    let has_all = |other: &NodeView| {
        lost.iter()
            .all(|entry| step.durability_on(other, entry).is_some())
    };
    let others = Nodes(step.node_ids_where(&has_all));
    Draft::new(Sentence::CrashLoses, args)
        .with_args(typed_args![value = Arg::Entries(lost.clone()), others])
        .reason(Sentence::CrashLosesWhy)
        .reason(Sentence::CrashBlocksElection)
        .suggest(Sentence::RestartNext)
        .fall_back_to(Sentence::CrashCopy)
        .first_true_reason(&[Sentence::CrashCopyWhy, Sentence::CrashPartly])
}

/// Describes a restart and what the node recovers from its disk.
fn restart_draft(step: &StepContext, node: &NodeView) -> Draft {
    let last = node.log.last;
    let known = step.lab.committed().unwrap_or(0).min(last);
    let value = Arg::entry_at(step, node.id, known);
    let args = typed_args![node = Node(node.id), last, value];
    if step.any_event(|event| matches!(event, Event::Machine(MachineEvent::TornTailCut { .. }))) {
        return Draft::new(Sentence::Torn, args).reason(Sentence::TornWhy);
    }
    Draft::new(Sentence::Restarted, args).first_true_reason(match (last, node.term) {
        (0, 0) => &[Sentence::RestartedEmpty],
        _ if known > node.log.committed => &[Sentence::RestartedForgot, Sentence::RestartedWhy],
        _ => &[Sentence::RestartedWhy],
    })
}

/// Describes a partition into `groups`, and which group, if any, can still commit.
fn partition_draft(step: &StepContext, groups: &[Vec<NodeId>]) -> Option<Draft> {
    let informed = step.best_informed_node()?;
    let works = |node: &NodeView| node.up && !node.paused && !node.host.disk_stalled;
    let can_commit = |group: &&Vec<NodeId>| {
        let working = step.node_ids_where(&|node| group.contains(&node.id) && works(node));
        step.count_voters(informed, &working).is_quorum
    };
    let draft = Draft::new(
        Sentence::Split,
        typed_args![groups = Arg::Groups(groups.to_vec())],
    );
    Some(match groups.iter().find(can_commit) {
        Some(side) => draft
            .with_args(typed_args![
                side = Nodes(side.clone()),
                leader = Node(informed.id)
            ])
            .with_count(step.count_voters(informed, side))
            .reason(Sentence::SplitWhy)
            .reason_if(!side.contains(&informed.id), Sentence::SplitLeader),
        None => draft
            .with_count(step.count_voters(informed, &[]))
            .reason(Sentence::SplitNone)
            .suggest(Sentence::HealNext),
    })
}

/// Describes a node that is cut off from all others.
fn isolation_draft(step: &StepContext, node: &NodeView) -> Draft {
    let args = typed_args![node = Node(node.id), term = node.term];
    let draft = Draft::new(Sentence::LeaderCut, args)
        .reason(Sentence::LeaderCutWhy)
        .suggest(Sentence::LeaderCutNext)
        .fall_back_to(Sentence::Isolated)
        .suggest(Sentence::HealNext);
    match step.leaders().first() {
        Some(leader) => draft
            .with_args(typed_args![leader = Node(leader.id)])
            .with_count(step.reachable_voters(leader))
            .reason(Sentence::IsolatedWhy),
        None => draft,
    }
}

/// Describes a healed network, and warns of a leader that is about to learn of a higher term.
fn heal_draft(step: &StepContext) -> Draft {
    let leaders = step.leaders();
    let term = |node: &&NodeView| node.term;
    let highest = step.nodes.iter().filter(|node| node.up).max_by_key(term);
    match (&leaders[..], highest) {
        ([new, .., old], _) if old.term < new.term => {
            let args = typed_args![old = Node(old.id), new = Node(new.id), term = old.term];
            Draft::new(Sentence::Healed, args)
                .reason(Sentence::HealedTwo)
                .suggest_step(Sentence::HealedNext)
        }
        ([leader], Some(highest)) if highest.term > leader.term => {
            let args = typed_args![
                leader = Node(leader.id),
                node = Node(highest.id),
                term = highest.term
            ];
            Draft::new(Sentence::Healed, args)
                .reason(Sentence::HealedTerm)
                .suggest_step(Sentence::HealedNext)
        }
        _ => Draft::new(Sentence::Healed, &[]),
    }
}
