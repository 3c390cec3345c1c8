//! Chooses the reports of a step, each with its reasons and a suggestion for what to try next.
//!
//! Every rule in the submodules is applied to every event that no earlier report covers, and can
//! propose a [`Draft`]. A draft becomes a report if the claims of its headline hold.

mod action;
mod applying;
mod blocked;
mod clients;
mod cluster_state;
mod commits;
mod elections;
mod faults;
#[allow(missing_docs, reason = "a name that explains itself needs no comment")]
pub mod follow;
pub(crate) mod inheritance;
mod leaders;
mod losses;
mod machines;
mod membership;
pub(crate) mod moves;
mod order;
mod outcomes;
mod progress;
mod proposals;
mod reads;
mod repair;
mod replication;
mod restarts;
mod snapshots;
mod split_vote;
mod violations;
mod vocabulary;
mod votes;
pub mod why;

use crate::draft::Draft;
use crate::fact::typed_args;
use crate::format::Depth;
use crate::report::{HeadlineSubject, NotableHeadline, Report, StepReports};
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::view::MessageView;
use i18n::keys::{TOLD_APPLIES, TOLD_TRACE_RUN};
use raft_core::MessageType;
use sorting::SortWithKey;
use timeline::Timeline;
use timeline::lab::Lab;

/// A rule that drafts a headline for one event of a step, or returns `None` if it does not apply.
type HeadlineRule = fn(&StepContext, &Event) -> Option<Draft>;

/// The rules for events, most important first.
const HEADLINE_RULES: &[HeadlineRule] = &[
    violations::invariant_violated,
    next_run_started,
    machines::node_fault,
    faults::network_fault,
    faults::setting_changed,
    faults::self_explanatory_input,
    clients::request_sent,
    proposals::proposal_received,
    blocked::proposal_blocked,
    clients::waiting_read_handled,
    clients::request_ended,
    blocked::proposal_cancelled,
    reads::read_message_delivered,
    repair::append_rejected,
    leaders::second_leader_elected,
    leaders::leader_elected,
    leaders::leader_steps_down,
    leaders::transfer_advanced,
    leaders::transfer_aborted,
    leaders::transfer_not_started,
    repair::conflict_truncated,
    replication::committed_entries_appended,
    elections::commit_implied,
    commits::commit_limited,
    commits::durable_on_quorum,
    inheritance::quorum_without_leader,
    inheritance::inherited_entries_committed,
    commits::commit_index_advanced,
    commits::older_entry_acknowledged,
    applying::applied_again,
    applying::applied_before_leader,
    applying::entry_applied,
    applying::apply_held_back,
    elections::campaign_started,
    elections::campaign_declined,
    votes::vote_decided,
    split_vote::votes_split,
    elections::vote_counted,
    votes::stale_request_ignored,
    snapshots::snapshot_event,
    membership::membership_change,
    votes::term_or_leader_learned,
    votes::leader_relearned,
    repair::next_lowered,
    repair::rejection_sent,
    repair::probe_sent,
    replication::early_acknowledgement,
    replication::old_write_ignored,
    progress::progress_changed,
    progress::unreachable_reported,
    repair::old_append_answered,
    commits::heartbeat_capped,
    replication::entry_acknowledged,
    replication::storage_stage_done,
    losses::entries_lost,
    replication::entries_sent,
    replication::entries_appended,
    losses::message_lost,
];

/// A rule that drafts a headline from the cluster's state, or returns `None` if it does not apply.
type StateRule = fn(&StepContext) -> Option<Draft>;

/// The rules for a step without a report, most important first. They say what the cluster is
/// waiting for. The last rule always applies.
const STATE_RULES: &[StateRule] = &[
    cluster_state::script_or_trace,
    cluster_state::not_started,
    cluster_state::stalled_disks,
    split_vote::unresolved,
    cluster_state::election_in_progress,
    cluster_state::leader_without_quorum,
    leaders::two_leaders,
    clients::request_pending,
    cluster_state::cluster_with_leader,
    cluster_state::too_few_running,
    cluster_state::leaderless,
];

/// Describes the step that produced `events` and left the simulator in the state `lab`.
///
/// This is cheap enough for every step of playback, because it leaves out the reasons that need a
/// forecast or a replay. [`explain_step`] includes them.
pub fn describe_step(lab: &Lab, events: &[Event], depth: Depth) -> StepReports {
    describe(&StepContext::new(lab, events, depth))
}

/// Describes the step that led to the timeline's position, for showing it to a reader.
///
/// The headlines are those of [`describe_step`]. The reasons also include predictions and causes,
/// which can take thousands of simulated steps to verify.
pub fn explain_step(timeline: &Timeline, depth: Depth) -> StepReports {
    describe(&StepContext::with_timeline(timeline, depth))
}

/// Like [`explain_step`], but also tells the outcome of each message that no report is about.
pub fn explain_in_detail(timeline: &Timeline, depth: Depth) -> StepReports {
    let mut step = StepContext::with_timeline(timeline, depth);
    step.tells_every_outcome = true;
    describe(&step)
}

/// Describes how a step has violated an invariant, unless the narration can only name that.
pub fn describe_violation(
    lab: &Lab,
    events: &[Event],
    depth: Depth,
    invariant: &str,
) -> Option<Report> {
    let step = &StepContext::new(lab, events, depth);
    let draft = violations::details(step, invariant)?;
    Report::from_draft(step, draft, HeadlineSubject::ClusterState)
}

/// Returns the headlines of a step's reports, except minor ones. The main one comes first.
pub fn headlines(lab: &Lab, events: &[Event], depth: Depth) -> Vec<NotableHeadline> {
    let Some(mut reports) = describe_events(&StepContext::for_search(lab, events, depth)) else {
        return Vec::new();
    };
    reports.all[..=reports.main].rotate_right(1);
    reports.all.iter().filter_map(Report::notable_headline).collect()
}

/// Returns the news of a step: the
/// [notable headline](StepReports::notable_headline) of [`describe_step`], or that of a node
/// that applies a single entry, because someone who follows a proposal should see its last stage.
pub fn stop_headline(lab: &Lab, events: &[Event], depth: Depth) -> Option<NotableHeadline> {
    let description = describe_events(&StepContext::for_search(lab, events, depth))?;
    let is_applied = |event: &&Event| matches!(event, Event::Log(LogEvent::Applied { .. }));
    let applies_one = description.main().headline == TOLD_APPLIES
        && events.iter().filter(is_applied).count() == 1;
    let applies = applies_one.then_some(NotableHeadline::APPLIES);
    description.notable_headline().or(applies)
}

/// Returns whether a step that has only ticks and heartbeats can still have a headline. It
/// is much cheaper than [`stop_headline`], and most steps of a run are of that kind.
pub fn can_have_headline(lab: &Lab, events: &[Event]) -> bool {
    let Some(cluster) = lab.cluster() else {
        return true;
    };
    events.iter().any(|event| match event {
        Event::Node(NodeEvent::Ticked { node }) => cluster.aborted_transferee(*node).is_some(),
        Event::Network(NetworkEvent::Delivered { message }) => {
            let MessageView { id, kind, from, to, commit, .. } = *message;
            let is_for_read = !message.text.message().context.is_empty();
            let is_capped = kind == MessageType::MsgHeartbeat
                && cluster.raft(from).is_some_and(|it| commit < it.log().committed());
            is_for_read
                || is_capped
                || cluster.was_disturbed(to, id)
                || cluster.relearned_leader_from(to, id)
        }
        _ => false,
    })
}

pub(crate) fn describe(step: &StepContext) -> StepReports {
    if let Some(description) = describe_events(step) {
        return description;
    }
    let apply =
        |rule: &StateRule| Report::from_draft(step, rule(step)?, HeadlineSubject::ClusterState);
    let state = STATE_RULES.iter().find_map(apply).expect("the last state rule always applies");
    // What comes of starting the clock is whatever the cluster is waiting for.
    let clock = step.events.first().and_then(faults::clock_set);
    let clock = clock.and_then(|it| Report::from_draft(step, it, HeadlineSubject::Event(0)));
    StepReports { all: [state].into_iter().chain(clock).collect(), main: 0 }
}

/// Returns the message whose delivery has caused `event`, if any has.
pub(crate) fn delivered_before<'a>(
    step: &'a StepContext<'a>,
    event: &Event,
) -> Option<&'a MessageView> {
    match action::Action::containing(step, event).events.first()? {
        Event::Network(NetworkEvent::Delivered { message }) => Some(message),
        _ => None,
    }
}

/// Describes the start of the next run in a trace file. The report covers the events that replace
/// the previous run's cluster, because no node really crashed or restarted.
fn next_run_started(step: &StepContext, event: &Event) -> Option<Draft> {
    let boundary = step.lab.recording()?.run_boundary()?;
    std::ptr::eq(event, step.events.first()?).then(|| {
        let mut draft = Draft::new(TOLD_TRACE_RUN, typed_args![run = boundary.run]);
        draft.covered.extend(0..boundary.reset_events.min(step.events.len()));
        draft
    })
}

/// Returns the most important report about a step's events, with the others in the order in which
/// they happened. A minor stage of replication is reported only if nothing else is, and not
/// while there are two leaders, because those matter more.
fn describe_events(step: &StepContext) -> Option<StepReports> {
    let mut reports: Vec<(order::Rank, Report)> = Vec::new();
    let mut minor = None;
    let mut is_covered = vec![false; step.events.len()];
    for rule in HEADLINE_RULES {
        for (at, event) in step.events.iter().enumerate() {
            if is_covered[at] {
                continue;
            }
            let subject = HeadlineSubject::Event(at);
            let draft = rule(step, event);
            let Some(report) = draft.and_then(|it| Report::from_draft(step, it, subject)) else {
                continue;
            };
            for covered in &report.covered {
                is_covered[*covered] = true;
            }
            if report.notable_headline().is_none() {
                minor = minor.or(Some(report));
            } else if let Some((_, same)) = reports.iter_mut().find(|(_, it)| report.repeats(it)) {
                same.absorb(&report);
            } else {
                reports.push((order::causal_rank(step, at), report));
            }
        }
    }
    add_outcomes(step, &mut reports);
    if reports.is_empty() {
        let minor = minor?;
        return (step.leaders().len() < 2).then(|| minor.into());
    }
    machines::note_crashed_senders(step, &mut reports);
    let (main_rank, _) = reports[0];
    reports.sort_with_key(|(rank, _)| *rank);
    let main = reports.partition_point(|(rank, _)| *rank < main_rank);
    Some(StepReports { all: reports.into_iter().map(|(_, report)| report).collect(), main })
}

/// Adds the outcome of each delivered message that needs one, and that no report is about.
fn add_outcomes(step: &StepContext, reports: &mut Vec<(order::Rank, Report)>) {
    for (at, event) in step.events.iter().enumerate() {
        let Event::Network(NetworkEvent::Delivered { message }) = event else {
            continue;
        };
        if !step.tells_every_outcome && !step.was_disturbed(message) {
            continue;
        }
        let positions = action::Action::containing(step, event).positions();
        let effects = reports.iter().filter(|(_, report)| !report.is_violation);
        let mut covered = effects.flat_map(|(_, report)| &report.covered);
        if !covered.any(|at| positions.contains(at)) {
            let draft = outcomes::of_delivery(step, event);
            let subject = HeadlineSubject::Event(at);
            let report = draft.and_then(|it| Report::from_draft(step, it, subject));
            reports.extend(report.map(|it| (order::causal_rank(step, at), it)));
        }
    }
}
