//! Finds the decisions in a step. Each submodule reads the right answer from the step's events or
//! from the state after it, and the misconceptions' answers from the state before it.
mod commit;
mod crash;
mod follower;
mod next;
mod send;
mod step;
mod vote;

use crate::{Depth, Question};
use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, NodeInput};
use cluster::view::MessageView;
use raft_core::{MessageType, NodeId, StateType};
use step::Step;
use timeline::Timeline;
use timeline::lab::Lab;

/// Returns the questions of the step that led to the timeline's position, in the order of their
/// kinds. It seeks to the state before the step only if the step's events can lead to a question.
pub fn questions(timeline: &Timeline, view: Depth) -> Vec<Question> {
    let find = || {
        let (input, after) = (timeline.last_input()?, timeline.lab());
        let trigger = Trigger::find(&input, timeline.events(), after)?;
        trigger.questions(&timeline.previous_lab()?, view)
    };
    find().unwrap_or_default()
}

/// The reason why a node has to decide.
#[derive(Clone, Copy)]
enum Cause<'a> {
    VoteRequest(&'a MessageView),
    Append(&'a MessageView),
    AppendResponse(&'a MessageView),
    Proposal,
    Crash,
}

/// A step that might contain a decision, as far as one can tell without the state before it.
pub(crate) struct Trigger<'a> {
    cause: Cause<'a>,
    node: NodeId,
    message: Option<&'a MessageView>,
    input: &'a Input,
    events: &'a [Event],
    after: &'a Lab,
}

impl<'a> Trigger<'a> {
    /// Returns the trigger of the step in which `input` caused `events` and the state `after`.
    pub(crate) fn find(input: &'a Input, events: &'a [Event], after: &'a Lab) -> Option<Self> {
        let cluster = after.cluster().filter(|it| it.rules().all_hold())?;
        let (mut message, mut appender) = (None, None);
        for event in events {
            match event {
                Event::Network(NetworkEvent::Delivered { message: it }) => message = Some(it),
                Event::Log(LogEvent::Appended { node, .. }) => appender = Some(*node),
                Event::Node(NodeEvent::StageDone { .. })
                | Event::Machine(MachineEvent::Panicked { .. }) => return None,
                _ => {}
            }
        }
        let is_leader = |node| cluster.role(node) == Some(StateType::Leader);
        let (node, cause) = match (input, message.map(|it| (it.kind, it))) {
            (Input::Node(node, NodeInput::Crash), _) => (*node, Cause::Crash),
            (Input::Node(_, NodeInput::Resume), _) if count_handled(events) > 1 => return None,
            (_, Some((MessageType::MsgVote, it))) => (it.to, Cause::VoteRequest(it)),
            (_, Some((MessageType::MsgApp, it))) => (it.to, Cause::Append(it)),
            (_, Some((MessageType::MsgAppResp, it))) => (it.to, Cause::AppendResponse(it)),
            _ => (appender.filter(|node| is_leader(*node))?, Cause::Proposal),
        };
        Some(Self { cause, node, message, input, events, after })
    }

    /// Returns the step's questions, given the state before it.
    pub(crate) fn questions(&self, before: &Lab, view: Depth) -> Option<Vec<Question>> {
        let step = Step::new(self, before, view)?;
        let mut found = Vec::new();
        match self.cause {
            Cause::VoteRequest(message) => found.extend(vote::question(&step, message)),
            Cause::Append(message) => found = follower::questions(&step, message),
            Cause::AppendResponse(message) => {
                found.extend(next::question(&step, message));
                found.extend(commit::question(&step, message));
            }
            Cause::Proposal => found = send::questions(&step),
            Cause::Crash => found.extend(crash::question(&step)),
        }
        Some(found)
    }
}

/// Counts the messages that a step passed to raft, including proposals and transport reports. Only
/// a node that resumes handles several, and the states between them are never shown.
fn count_handled(events: &[Event]) -> usize {
    let is_handled = |event: &&Event| {
        matches!(
            event,
            Event::Network(NetworkEvent::Delivered { .. })
                | Event::Node(
                    NodeEvent::Proposed { .. }
                        | NodeEvent::UnreachableReported { .. }
                        | NodeEvent::SnapshotReported { .. }
                )
        )
    };
    events.iter().filter(is_handled).count()
}
