//! The sentences of the Why panel: the report about the event that changed a value, the condition
//! that decided it, and what the value is waiting for now.

mod condition;
mod exchange;
mod lag;
mod subject;
mod wait;

use super::action::Action;
use super::{HEADLINE_RULES, describe, describe_events, losses, vocabulary};
use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::format::Depth;
use crate::i18n::Locale;
use crate::report::{HeadlineSubject, Report};
use crate::rich_text::RichText;
use crate::step_context::StepContext;
use cluster::event::{Event, NetworkEvent, NodeEvent};
use cluster::view::{HostStage, MessageView};
use i18n::keys::*;
use raft_core::{Index, MessageType, NodeId};
use timeline::lab::Lab;
use timeline::{Timeline, Variable};

/// A step, and the view that it is explained in.
#[derive(Clone, Copy)]
pub struct Step<'a> {
    /// The simulator before the step.
    pub before: &'a Lab,
    /// The simulator after the step.
    pub after: &'a Lab,
    /// The events of the step.
    pub events: &'a [Event],
    /// The view.
    pub depth: Depth,
}

/// What a step did, and why.
#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    /// The report whose headline says what happened.
    pub report: Report,
    /// The condition that decided, unless the reasons of the report name it.
    pub condition: Option<Report>,
}

impl Explanation {
    /// Renders the condition that decided, with its values.
    pub fn render_reason(&self, locale: Locale) -> RichText {
        match &self.condition {
            Some(condition) => condition.render_report(locale),
            None => self.report.render_reasons(locale),
        }
    }
}

impl Step<'_> {
    /// Explains how the step changed a variable of `node` or, in a restart, restored it.
    pub fn explain_value(self, node: NodeId, variable: Variable) -> Explanation {
        let step = self.context();
        let Some(at) = subject::of_change(self.events, node, variable) else {
            return self.explain();
        };
        let condition = condition::draft(&step, self.before, &self.events[at], node, variable);
        let subject = HeadlineSubject::Event(at);
        Explanation {
            report: self.report_about(&step, at),
            condition: condition.and_then(|it| Report::from_draft(&step, it, subject)),
        }
    }

    /// Explains the decision that made `node` queue `message`.
    pub fn explain_message(self, node: NodeId, message: &MessageView) -> Explanation {
        match subject::of_message(self.events, node, message) {
            Some(at) => {
                Explanation { report: self.report_about(&self.context(), at), condition: None }
            }
            None => self.explain(),
        }
    }

    /// Explains what happened in the step. Unlike the narration, this does not turn to the state of
    /// the cluster when no event is worth a headline.
    pub fn explain(self) -> Explanation {
        let step = self.context();
        let first_event = || (!self.events.is_empty()).then(|| self.report_about(&step, 0));
        let report = describe_events(&step).map(|it| it.main().clone()).or_else(first_event);
        Explanation {
            report: report.unwrap_or_else(|| describe(&step).main().clone()),
            condition: None,
        }
    }

    /// Says that the step has restored a link which a later message of this type needed.
    pub fn explain_link(self, kind: MessageType, from: NodeId, to: NodeId) -> Option<Report> {
        let step = self.context();
        let message = vocabulary::message_name(&step, kind);
        let args = typed_args![message, from, to];
        let draft = Draft::new(TOLD_LINK_NEEDED, args).about(&[from, to]);
        Report::from_draft(&step, draft, HeadlineSubject::ClusterState)
    }

    /// Says that `node` has created the entry at `index` in the step.
    pub fn explain_creation(self, node: NodeId, index: Index) -> Option<Report> {
        let draft =
            Draft::new(TOLD_ENTRY_CREATED, typed_args![node, index]).about(&[node]).at(&[index]);
        Report::from_draft(&self.context(), draft, HeadlineSubject::ClusterState)
    }

    /// Returns the report about the end of a message, which is the event at position `at`: why it
    /// was lost, or what its delivery has changed.
    pub(super) fn report_about_message(self, at: usize) -> Report {
        let mut step = self.context();
        step.tells_every_outcome = true;
        let event = &self.events[at];
        let report = if let Event::Network(NetworkEvent::Lost { message, reason }) = event {
            let draft = losses::loss(&step, message, *reason);
            Report::from_draft(&step, draft, HeadlineSubject::Event(at))
        } else {
            let positions = Action::containing(&step, event).positions();
            let is_outcome = |it: &Report| {
                !it.is_violation && it.covered.iter().any(|at| positions.contains(at))
            };
            describe_events(&step).and_then(|it| it.find(is_outcome))
        };
        report.unwrap_or_else(|| self.report_about(&step, at))
    }

    pub(super) fn context(&self) -> StepContext<'_> {
        StepContext::new(self.after, self.events, self.depth)
    }

    /// Returns the report about the event at position `at`, even if the narration leaves it out.
    pub(super) fn report_about(self, step: &StepContext, at: usize) -> Report {
        let event = &self.events[at];
        let check = |draft| Report::from_draft(step, draft, HeadlineSubject::Event(at));
        let narrated = || describe_events(step)?.find(|it| it.covered.contains(&at));
        let mut rules = HEADLINE_RULES.iter();
        let text = Arg::Event(Box::new(event.clone()));
        self.applied_advanced(step, event)
            .and_then(check)
            .or_else(narrated)
            .or_else(|| rules.find_map(|rule| check(rule(step, event)?)))
            .or_else(|| check(Draft::new(TOLD_PLAIN, typed_args![text])))
            .expect("the description of an event makes no claims")
    }

    /// Describes a stage that tells raft how far the state machine has got. No event shows that.
    fn applied_advanced(self, step: &StepContext, event: &Event) -> Option<Draft> {
        let Event::Node(NodeEvent::StageDone {
            node,
            stage: HostStage::Advance | HostStage::Respond,
            ..
        }) = *event
        else {
            return None;
        };
        let before = self.before.node_summaries();
        let old = before.iter().find(|it| it.id == node)?.log.applied;
        let index = step.node(node).filter(|it| it.up)?.log.applied;
        let args = typed_args![node, old_index = old, index];
        Some(Draft::new(TOLD_APPLIED_ADVANCES, args).at(&[index]))
    }
}

/// What a variable is waiting for.
#[derive(Clone, Debug, PartialEq)]
pub struct Waiting {
    /// Says which nodes it needs a message from, and where the messages in progress are.
    pub report: Report,
    /// What has become of the messages of the other nodes.
    pub endings: Vec<Ending>,
}

/// The loss or the delivery that has ended an exchange of messages without the awaited result.
#[derive(Clone, Debug, PartialEq)]
pub struct Ending {
    /// The node whose message is missing.
    pub peer: NodeId,
    /// The position of the step.
    pub position: usize,
    /// The report about the message, as it was told in that step.
    pub report: Report,
}

/// Says what a variable of `node` is waiting for at the timeline's position, or returns `None` if
/// it is not waiting.
pub fn explain_waiting(
    timeline: &Timeline,
    node: NodeId,
    variable: Variable,
    depth: Depth,
) -> Option<Waiting> {
    // A trace records neither the `Progress` nor the votes that a node has counted.
    if timeline.lab().recording().is_some() {
        return None;
    }
    let step = StepContext::new(timeline.lab(), &[], depth);
    let node = step.node(node)?;
    let (draft, endings) =
        exchange::follow(&step, timeline, node, wait::of(&step, node, variable)?);
    let draft = draft.awaiting(node.id);
    let report = Report::from_draft(&step, draft, HeadlineSubject::ClusterState)?;
    Some(Waiting { report, endings })
}
