//! Headline rules for what the user does to the cluster: crashes, restarts, disk and network
//! faults, and changes to settings and rules.

use super::action::Action;
use super::{cluster_state, votes};
use crate::arg::Arg::{self, Node, Nodes};
use crate::arg::{IntoArg, typed_args};
use crate::draft::Draft;
use crate::keys::{self, Sentence};
use crate::step_context::{StepContext, voters};
use cluster::event::{
    Event, LabEvent, LogEvent, MachineEvent, NetworkEvent, NodeEvent, SettingEffect, StateAtCrash,
    TruncateReason,
};
use cluster::view::NodeView;
use raft_core::{Index, NodeId, StateType};

/// Describes a node that crashes, panics, restarts, pauses or resumes, or whose disk fails.
pub(super) fn node_fault(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Machine(fault) = event else {
        return None;
    };
    let node_draft =
        |node: &NodeId, headline| Draft::new(headline, typed_args![node = Node(*node)]);
    Some(match fault {
        // The call that panics can first update the term, but that update is lost with the process.
        MachineEvent::Panicked { node, reason } => Action::containing(step, event)
            .cover(
                node_draft(node, Sentence::Panicked),
                votes::is_term_or_role_change,
            )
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
            .covering(step, &is_recovery)
            .reason(Sentence::DiskLostWhy)
            .suggest(Sentence::DiskLostNext),
        MachineEvent::Restarted { node, commit, .. } => {
            restart_draft(step, step.node(*node)?, *commit).covering(step, &is_recovery)
        }
        MachineEvent::DiskStalled { node, on: true } => {
            let is_synchronous = step
                .node(*node)
                .is_some_and(|view| view.up && view.host.threads.is_empty());
            node_draft(node, Sentence::Stalled)
                .reason(Sentence::StalledWhy)
                .reason_if(is_synchronous, Sentence::StalledBlocks)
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
        _ => draft,
    })
}

/// Returns whether an event releases a held message.
fn is_release(event: &Event) -> bool {
    matches!(event, Event::Network(NetworkEvent::Released { .. }))
}

/// Returns whether an event of a restart or a disk loss only shows the node taking on the state of
/// its disk.
fn is_recovery(event: &Event) -> bool {
    matches!(
        event,
        Event::Node(_) | Event::Log(_) | Event::Machine(MachineEvent::TornTailCut { .. })
    )
}

/// Describes a crash, what the node loses in it, and what follows if it was the leader.
fn crash_draft(step: &StepContext, node: &NodeView, before_crash: &StateAtCrash) -> Draft {
    let lost = step.find_event(|event| match event {
        Event::Log(LogEvent::Truncated {
            removed,
            reason: TruncateReason::Crash,
            ..
        }) if !removed.is_empty() => Some(removed),
        _ => None,
    });
    let args = typed_args![
        node = Node(node.id),
        last = node.log.last,
        term = before_crash.term
    ];
    let draft = |headline| {
        Draft::new(headline, args).covering(step, &|event| {
            matches!(
                event,
                Event::Log(LogEvent::Truncated {
                    reason: TruncateReason::Crash,
                    ..
                })
            )
        })
    };
    let cluster = step.lab.cluster();
    let snapshot = cluster.and_then(|cluster| cluster.snapshot_lost_in_crash(node.id));
    let with_lost_snapshot = |draft: Draft| match snapshot {
        Some(snapshot) => draft
            .with_args(typed_args![snapshot])
            .reason(Sentence::CrashSnapshot),
        None => draft,
    };
    let Some(lost) = lost else {
        let draft = with_lost_snapshot(draft(Sentence::CrashSafe));
        return match before_crash.role {
            StateType::Leader if step.nodes.len() == 1 => draft.reason(Sentence::CrashLedAlone),
            StateType::Leader => with_succession(step, node.id, draft.reason(Sentence::CrashLed)),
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
    let only_copy = draft(Sentence::CrashLoses)
        .with_args(typed_args![value = Arg::Entries(lost.clone()), others])
        .reason(Sentence::CrashLosesWhy);
    let one_copy = with_lost_snapshot(only_copy)
        .reason(Sentence::CrashBlocksElection)
        .suggest(Sentence::RestartNext)
        .fall_back_to(Sentence::CrashCopy)
        .first_true_reason(&[Sentence::CrashCopyWhy, Sentence::CrashPartly]);
    with_lost_snapshot(one_copy)
}

/// Adds what follows the crash of the leader `crashed`: another node is the leader already, or a
/// forecast shows an election.
fn with_succession(step: &StepContext, crashed: NodeId, draft: Draft) -> Draft {
    if let Some(leader) = step.leaders().first() {
        let args = typed_args![leader = Node(leader.id), next_term = leader.term];
        return draft.with_args(args).reason(Sentence::CrashOtherLeader);
    }
    let mut campaigns = false;
    let is_elected = step.forecast(&mut |_, event| {
        let Event::Node(NodeEvent::RoleChanged { node, to, .. }) = *event else {
            return false;
        };
        let followed = step.node(node).is_some_and(|view| view.lead == crashed);
        campaigns |= followed && to != StateType::Follower;
        to == StateType::Leader
    });
    let draft = draft.reason_if(campaigns, Sentence::CrashElection);
    match is_elected {
        Some(true) => draft.suggest(Sentence::CrashLedNext),
        _ => draft,
    }
}

/// Describes a restart and what the node recovers from its disk, whose commit index is `commit`.
fn restart_draft(step: &StepContext, node: &NodeView, commit: Index) -> Draft {
    let last = node.log.last;
    let known = step.lab.committed().unwrap_or(0).min(last);
    let value = Arg::entry_at(step, node.id, known);
    let args = typed_args![node = Node(node.id), last, value, commit];
    if step.any_event(|event| matches!(event, Event::Machine(MachineEvent::TornTailCut { .. }))) {
        return Draft::new(Sentence::Torn, args).reason(Sentence::TornWhy);
    }
    Draft::new(Sentence::Restarted, args).first_true_reason(match (last, node.term) {
        (0, 0) => &[Sentence::RestartedEmpty],
        _ if known > node.log.committed => &[Sentence::RestartedForgot, Sentence::RestartedWhy],
        _ => &[Sentence::RestartedWhy],
    })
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
