//! What the chart shows: how long each write took, and how each node fared meanwhile. It covers all
//! recorded steps from the first request to write, so it does not depend on the step that is shown.

mod figures;
mod slices;

pub use figures::{Figures, duration_text};
pub use slices::{NodeState, Reading, Slices};

use super::happening::Happening;
use super::operation::Fate;
use super::replay::Step;
use cluster::event::{ClientEvent, Event, MachineEvent, NodeEvent};
use cluster::input::{Input, NodeInput, RequestId};
use imbl::{OrdMap, Vector};
use raft_core::{NodeId, StateType, Term};

/// The first and the last millisecond of some virtual time.
pub type Period = (u64, u64);

/// A client's request to write. A plain proposal has no response, so it is not measured.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Write {
    pub sent_ms: u64,
    /// The node of its first attempt.
    pub node: NodeId,
    pub response: Response,
    pub is_committed: bool,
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
    /// The faults, repairs and settings, each with its virtual time. Of several at once, the first.
    pub faults: Vector<(u64, Input)>,
    pub slices: Slices,
    /// The time of the last step.
    end_ms: u64,
    /// The times at which an election was won by a different node from the one before.
    leader_changes: Vector<u64>,
    last_leader: Option<NodeId>,
    /// The periods without a commit in which the load was on or a write was open.
    gaps: Vector<Period>,
    open_gap_start_ms: Option<u64>,
    /// Whether the load was on or a write was open after the last step.
    has_demand: bool,
    /// The place of each request in `writes`.
    places: OrdMap<RequestId, usize>,
    open_count: usize,
}

impl Measurements {
    /// Returns the time that is covered, or `None` if no client has written.
    pub fn period(&self) -> Option<Period> {
        Some((self.writes.front()?.sent_ms, self.end_ms))
    }

    pub(super) fn write(&self, request: RequestId) -> Option<&Write> {
        self.writes.get(*self.places.get(&request)?)
    }

    fn write_mut(&mut self, request: RequestId) -> Option<&mut Write> {
        self.writes.get_mut(*self.places.get(&request)?)
    }

    /// `verdicts` has the new fates of the step's requests.
    pub(super) fn read(
        &mut self,
        step: &Step,
        verdicts: &[(RequestId, &Fate)],
        happenings: &[Happening],
    ) {
        let Some(cluster) = step.lab.cluster() else {
            return;
        };
        // A gap continues if the demand returns within the same millisecond.
        if !self.has_demand && self.end_ms < cluster.now_ms() {
            self.end_gap();
        }
        self.end_ms = cluster.now_ms();
        for event in step.events {
            self.read_event(step, event, happenings);
        }
        if self.writes.is_empty() {
            return;
        }
        if step.is_action && is_fault(step.input) {
            self.add_fault(step.input.clone());
        }
        let mut has_commit = false;
        for (request, fate) in verdicts {
            if let Some(write) = self.write_mut(*request) {
                write.is_committed = matches!(fate, Fate::Committed { .. });
                has_commit |= write.is_committed;
            }
        }
        if has_commit {
            self.end_gap();
        }
        self.has_demand = self.open_count > 0 || cluster.load().is_some();
        if self.has_demand {
            self.open_gap_start_ms.get_or_insert(self.end_ms);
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
                    is_committed: false,
                });
                self.open_count += 1;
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
            Event::Node(NodeEvent::RoleChanged { node, to: StateType::Leader, .. }) => {
                let previous = self.last_leader.replace(node);
                if previous.is_some_and(|it| it != node) && !self.writes.is_empty() {
                    self.leader_changes.push_back(now_ms);
                }
            }
            // A panic or an armed crash has no action in its step.
            Event::Machine(MachineEvent::Crashed { node, .. }) if !self.writes.is_empty() => {
                self.add_fault(Input::Node(node, NodeInput::Crash));
            }
            _ => {}
        }
    }

    fn end_write(&mut self, request: RequestId, response: impl Fn(&Write) -> Response) {
        if let Some(write) = self.write_mut(request) {
            write.response = response(write);
            self.open_count -= 1;
        }
    }

    fn add_fault(&mut self, input: Input) {
        if self.faults.back().is_none_or(|(at_ms, _)| *at_ms < self.end_ms) {
            self.faults.push_back((self.end_ms, input));
        }
    }

    fn end_gap(&mut self) {
        if let Some(start_ms) = self.open_gap_start_ms.take() {
            self.gaps.push_back((start_ms, self.end_ms));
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
