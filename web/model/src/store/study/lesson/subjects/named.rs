//! Adds the message, the client request and the values that a `look` command names to a picture.
use super::Cues;
use crate::subject::Layer;
use causes::evidence::{Kind, delivery_of};
use cluster::input::RequestId;
use diagram::request::inspected::Target;
use raft_core::NodeId;
use script::{DrawnValue, Expression, SubjectCue};
use timeline::Timeline;
use timeline::lab::Lab;

impl Cues {
    /// Adds the message, request and value that `look` names. `timeline` must be at the picture's
    /// position.
    pub(super) fn follow(&mut self, look: &SubjectCue, timeline: &mut Timeline) {
        if let Some(flight) = look.message(timeline) {
            self.query.message = delivery_of(timeline, flight);
            self.query.shown.push(Kind::Message);
        }
        if let Some(request) = look.request {
            self.show_client(request, timeline.lab());
        }
        if let Some(value) = &look.value {
            self.mark_values(value, timeline.lab());
        }
    }

    pub(super) fn mark_values(&mut self, expression: &Expression, lab: &Lab) {
        for (node, value) in expression.values_to_highlight(lab) {
            let Some(target) = target(value) else { continue };
            self.subject.values.add(node, target);
            self.keep_lane(node);
            match value {
                DrawnValue::Entry(index) => self.subject.indexes.push(index),
                DrawnValue::Response(request) => self.show_client(request, lab),
                DrawnValue::StateMachine => self.subject.layers.insert(Layer::StateMachine),
                _ => {}
            }
        }
    }

    fn show_client(&mut self, id: RequestId, lab: &Lab) {
        if let Some(request) = lab.cluster().and_then(|cluster| cluster.request(id)) {
            self.keep_lane(request.node);
            self.subject.requests.push(request.clone());
        }
    }

    fn keep_lane(&mut self, node: NodeId) {
        self.subject.add_nodes([node]);
        if let Some(featured) = &mut self.subject.featured {
            featured.push(node);
        }
    }
}

fn target(value: DrawnValue) -> Option<Target> {
    Some(match value {
        DrawnValue::Role => Target::Role,
        DrawnValue::Term => Target::Term,
        DrawnValue::Vote => Target::Vote,
        DrawnValue::Unstable => Target::Unstable,
        DrawnValue::Committed => Target::Committed,
        DrawnValue::Applied => Target::Applied,
        DrawnValue::Entry(index) => Target::Entries(index, index),
        DrawnValue::StateMachine => Target::StateMachine,
        DrawnValue::State => Target::State,
        DrawnValue::Match => Target::Match,
        DrawnValue::Next => Target::Next,
        DrawnValue::Inflights => Target::Inflights,
        DrawnValue::Response(_) => Target::Response,
    })
}
