//! Headline rules for membership changes that take effect, and for leaving a joint configuration.

use super::progress;
use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, NodeEvent};
use i18n::keys::*;
use raft_core::{ConfState, Index, NodeId, RaftEvent, Rule, StateType};

/// Describes an applied membership change, or a leader's own proposal to leave a joint
/// configuration.
pub(super) fn membership_change(step: &StepContext, event: &Event) -> Option<Draft> {
    match event {
        Event::Log(LogEvent::ConfChanged { node, index, config }) => {
            let is_initial = |index| index <= last_bootstrap_index(step);
            let is_later_initial = |other: &Event| {
                matches!(other, Event::Log(LogEvent::ConfChanged { index: later, .. })
                    if later > index && is_initial(*later))
            };
            // The entries of a bootstrap share one report.
            (!step.any_event(is_later_initial)).then(|| change_applied(step, *node, *index, config))
        }
        // An etcd test script has no `ConfChanged` event. raft also switches its configuration when
        // it starts or restores a snapshot, but then no applied entry follows.
        Event::Node(NodeEvent::Raft { node, event: RaftEvent::SwitchedConfig { config, .. } })
            if step.lab.is_script() =>
        {
            let mut later = step.events.iter().skip_while(|it| !std::ptr::eq(*it, event));
            let index = later.find_map(|event| match event {
                Event::Log(LogEvent::Applied { index, .. }) => Some(*index),
                _ => None,
            })?;
            let config = ConfState {
                voters: config.voters.incoming.iter().collect(),
                voters_outgoing: config.voters.outgoing.iter().collect(),
                learners: config.learners.iter().copied().collect(),
                ..ConfState::default()
            };
            Some(change_applied(step, *node, index, &config))
        }
        Event::Node(NodeEvent::Raft { node, event: RaftEvent::AutoLeave { .. } }) => {
            let index = step.node(*node)?.log.last;
            let args = typed_args![node, index];
            let draft = Draft::new(TOLD_AUTO_LEAVE, args).at(&[index]).reason(TOLD_AUTO_LEAVE_WHY);
            Some(
                draft.covering(step, &|other| {
                    matches!(other, Event::Log(LogEvent::Appended { .. }))
                }),
            )
        }
        Event::Node(NodeEvent::Raft { node, event: RaftEvent::AutoLeaveFailed { .. } }) => {
            let peer = step.raft_events().find_map(|line| match line {
                RaftEvent::ProposalDuringTransfer { transferee, .. } => Some(*transferee),
                _ => None,
            });
            let args = typed_args![node, peer = peer.unwrap_or(0)];
            let draft = Draft::new(TOLD_AUTO_LEAVE_FAILED, args).about(&[*node, peer.unwrap_or(0)]);
            Some(draft.reason_if(peer.is_some(), TOLD_AUTO_LEAVE_TRANSFER))
        }
        _ => None,
    }
}

fn last_bootstrap_index(step: &StepContext) -> Index {
    step.lab.cluster().map_or(0, |it| it.last_bootstrap_index())
}

/// Describes the change in the entry at `index`, and the configuration that results from it.
fn change_applied(step: &StepContext, node: NodeId, index: Index, config: &ConfState) -> Draft {
    let (voters, outgoing) = (&config.voters, &config.voters_outgoing);
    let args = typed_args![
        node,
        index,
        voters = voters.to_vec(),
        old_voters = outgoing.to_vec(),
        learners = config.learners.to_vec(),
        needed = Arg::QuorumSize { incoming: step.quorum_size(voters), outgoing: None },
        needed_old = step.quorum_size(outgoing)
    ];
    // Only a cluster gives access to the data of an entry.
    let entry = step.lab.cluster().and_then(|cluster| cluster.entry(node, index));
    let draft = match entry {
        _ if index <= last_bootstrap_index(step) => Draft::new(TOLD_APPLIES_FOUNDERS, args),
        Some(entry) => Draft::new(TOLD_CHANGE_APPLIED, args)
            .with_args(typed_args![value = Arg::contents(entry)]),
        None => Draft::new(TOLD_CHANGE_APPLIED_AT, args),
    };
    let is_joint = !outgoing.is_empty() && step.is_rule_enabled(Rule::JointQuorum);
    let is_leader = step.node(node).is_some_and(|view| view.role == StateType::Leader);
    let log = step.node(node).map(|view| view.log);
    let (committed, last) = log.map_or((0, 0), |log| (log.committed, log.last));
    let open = Arg::Indexes(committed + 1, last);
    let is_voter = voters.contains(&node) || outgoing.contains(&node);
    // Below its commit limit, a leader also stays if it will step down later.
    let steps_down = step.lab.config().is_some_and(|config| config.step_down_on_removal);
    let draft = draft
        .with_args(typed_args![open])
        .at(&[index])
        .reason(if is_joint { TOLD_JOINT } else { TOLD_VOTERS })
        .reason_if(is_leader, if is_joint { TOLD_JOINT_WHY } else { TOLD_VOTERS_WHY })
        .reason_if(is_leader && committed < last, TOLD_NEEDS_NEW_QUORUM)
        .reason_if(!config.learners.is_empty(), TOLD_LEARNERS)
        .reason_if(is_leader && !is_voter && !steps_down, TOLD_CHANGE_KEEPS_LEADER);
    // A leader sends to its members at once, and no event shows a new member's `Progress`.
    let rows = step.node(node).into_iter().flat_map(|view| &view.progress);
    progress::with_paused_followers(step, draft, node, rows)
}
