//! What the chart shows: how long each write took, and how each node fared meanwhile. It covers all
//! recorded steps from the first request to write, so it does not depend on the step that is shown.

mod figures;
mod slices;

pub use figures::{Figures, duration_text};
pub use slices::{NodeState, Reading, Slices};

use super::happening::Happening;
use super::periods::BadPeriods;
use super::replay::Step;
use crate::Period;
use cluster::event::{ClientEvent, Event, LabEvent, MachineEvent, NodeEvent, SettingEffect};
use cluster::input::{Input, NodeInput, RequestId};
use imbl::{OrdMap, Vector};
use raft_core::{NodeId, StateType, Term};

/// A client's request to write. A plain proposal has no response, so it is not measured.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Write {
    pub sent_ms: u64,
    /// The node of its first attempt.
    pub node: NodeId,
    pub response: Response,
    /// The number of the bad period that a steady write belongs to.
    pub period: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Response {
    Awaited,
    /// `term` is that of the write's entry.
    Success {
        after_ms: u64,
        term: Term,
    },
    /// The write was rejected, its node has crashed, or it has timed out.
    Failure,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Measurements {
    /// In the order in which they were sent.
    pub writes: Vector<Write>,
    /// The faults, repairs and settings, each with the virtual time from which it has an effect.
    pub faults: Vector<(u64, Input)>,
    pub periods: BadPeriods,
    pub slices: Slices,
    /// The time of the last step.
    end_ms: u64,
    /// The times at which a node has started an election.
    elections: Vec<u64>,
    /// The settings that wait for a new leader.
    postponed: Vec<Input>,
    /// The place of each request in `writes`.
    places: OrdMap<RequestId, usize>,
}

impl Measurements {
    /// Returns the time that is covered, or `None` if no client has written.
    pub fn period(&self) -> Option<Period> {
        Some((self.writes.front()?.sent_ms, self.end_ms))
    }

    pub(super) fn write_mut(&mut self, request: RequestId) -> Option<&mut Write> {
        self.writes.get_mut(*self.places.get(&request)?)
    }

    pub(super) fn read(&mut self, step: &Step, happenings: &[Happening]) {
        let Some(cluster) = step.lab.cluster() else {
            return;
        };
        self.end_ms = cluster.now_ms();
        for event in step.events {
            self.read_event(step, event, happenings);
        }
        if self.writes.is_empty() {
            return;
        }
        let waits_for_term = matches!(
            step.events.first(),
            Some(Event::Lab(LabEvent::SettingChanged { effect: SettingEffect::NextTerm, .. }))
        );
        if waits_for_term {
            self.postponed.push(step.input.clone());
        } else if step.is_action && is_fault(step.input) {
            self.faults.push_back((self.end_ms, step.input.clone()));
        }
        self.slices.read(cluster, step.is_quiet);
    }

    fn read_event(&mut self, step: &Step, event: &Event, happenings: &[Happening]) {
        let now_ms = self.end_ms;
        let is_write = |it: &Happening| matches!(it, Happening::Sent { is_write: true, .. });
        match *event {
            Event::Client(ClientEvent::RequestSent { request, node, .. })
                if happenings.iter().any(is_write) =>
            {
                self.places.insert(request, self.writes.len());
                self.writes.push_back(Write {
                    sent_ms: now_ms,
                    node,
                    response: Response::Awaited,
                    period: None,
                });
            }
            Event::Client(ClientEvent::RequestAnswered { request, index, .. }) => {
                let term = step.lab.committed_entry(index).map_or(0, |(term, _)| term);
                self.end_write(request, |it| Response::Success {
                    after_ms: now_ms - it.sent_ms,
                    term,
                });
            }
            Event::Client(ref event) if event.is_failure() => {
                self.end_write(event.request(), |_| Response::Failure)
            }
            Event::Node(NodeEvent::RoleChanged { to, .. }) => {
                if to == StateType::Candidate && !self.writes.is_empty() {
                    self.elections.push(now_ms);
                }
                if to == StateType::Leader {
                    self.faults.extend(self.postponed.drain(..).map(|it| (now_ms, it)));
                }
            }
            // A panic or an armed crash has no action in its step.
            Event::Machine(MachineEvent::Crashed { node, .. })
                if !step.is_action && !self.writes.is_empty() =>
            {
                self.faults.push_back((now_ms, Input::Node(node, NodeInput::Crash)));
            }
            _ => {}
        }
    }

    fn end_write(&mut self, request: RequestId, response: impl Fn(&Write) -> Response) {
        if let Some(write) = self.write_mut(request) {
            write.response = response(write);
        }
    }
}

fn is_fault(action: &Input) -> bool {
    !matches!(
        action,
        Input::Node(
            _,
            NodeInput::Ask { .. } | NodeInput::Propose { .. } | NodeInput::CrashAfter { .. }
        ) | Input::SetClock { .. }
    )
}
