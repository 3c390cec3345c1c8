//! Chooses the headline of a step, with its reasons and a suggestion for what to try next.
//!
//! The rules in the submodules each propose a [`Draft`]. The first draft whose headline's claims
//! hold is used.

mod clients;
mod cluster_state;
mod commits;
mod elections;
mod faults;
mod leaders;
mod membership;
mod repair;
mod replication;
mod violations;

use crate::description::{HeadlineSubject, StepDescription};
use crate::draft::Draft;
use crate::format::Depth;
use crate::step_context::StepContext;
use cluster::event::Event;
use timeline::lab::Lab;

/// A rule that drafts a headline for one event of a step, or returns `None` if it does not apply.
type HeadlineRule = fn(&StepContext, &Event) -> Option<Draft>;

/// The rules for events, most important first.
const HEADLINE_RULES: &[HeadlineRule] = &[
    violations::invariant_violated,
    faults::node_fault,
    faults::network_fault,
    faults::setting_changed,
    faults::self_explanatory_input,
    clients::response_received,
    clients::request_retried_or_failed,
    clients::request_received,
    repair::append_rejected,
    leaders::leader_elected,
    leaders::leader_steps_down,
    leaders::transfer_started,
    repair::conflict_truncated,
    commits::durable_on_quorum,
    commits::inherited_entry_committed,
    commits::commit_index_advanced,
    commits::entry_applied,
    elections::campaign_or_vote,
    elections::vote_message_delivered,
    elections::starts_following,
    membership::snapshot_event,
    membership::membership_change,
    repair::next_lowered,
    repair::rejection_sent,
    repair::probe_sent,
];

/// The rules for routine replication, which rank below [`HEADLINE_RULES`]. They are skipped while
/// there are two leaders, because that matters more.
const REPLICATION_RULES: &[HeadlineRule] = &[
    replication::progress_changed,
    replication::entry_acknowledged,
    replication::storage_stage_done,
    replication::entries_sent,
    replication::entries_appended,
    replication::message_lost,
];

/// Describes the step that produced `events` and left the simulator in the state `lab`.
pub fn describe_step(lab: &Lab, events: &[Event], depth: Depth) -> StepDescription {
    let step = &StepContext::new(lab, events, depth);
    let replication_rules = if step.leaders().len() < 2 {
        REPLICATION_RULES
    } else {
        &[]
    };
    let apply_to_events = |rule: &HeadlineRule| {
        step.find_event(|event| {
            StepDescription::from_draft(step, rule(step, event)?, HeadlineSubject::Event)
        })
    };
    let apply_to_state = |rule: &cluster_state::StateRule| {
        StepDescription::from_draft(step, rule(step)?, HeadlineSubject::ClusterState)
    };
    let mut event_rules = HEADLINE_RULES.iter().chain(replication_rules);
    event_rules
        .find_map(apply_to_events)
        .or_else(|| cluster_state::STATE_RULES.iter().find_map(apply_to_state))
        .expect("the last state rule always applies")
}
