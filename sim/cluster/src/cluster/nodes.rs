//! Checks and applies inputs on a single node, and adds new nodes.
use super::settings::check_number;
use super::{Cluster, Step};
use crate::config::MAX_NODES;
use crate::event::{Event, MachineEvent};
use crate::host::{Actor, Host, HttpRequest, Write};
use crate::input::{InputError, NodeInput, PROPOSAL_LIMIT};
use raft_core::{ConfChangeV2, NodeId};

impl Cluster {
    /// Checks that an input can be applied to a node in its current state.
    pub(super) fn check_node(&self, node: NodeId, input: &NodeInput) -> Result<(), InputError> {
        match input {
            NodeInput::Tick | NodeInput::Campaign | NodeInput::ForgetLeader | NodeInput::Pause => {
                self.active_host(node).map(drop)
            }
            NodeInput::Stage if self.existing_host(node)?.can_take_proposal() => Ok(()),
            NodeInput::Stage => self.check_stage(node, self.active_host(node)?.next_actor()),
            NodeInput::ThreadStage { thread } => self.check_stage(node, Actor::Thread(*thread)),
            NodeInput::Propose { data } => {
                self.active_host(node)?;
                check_proposal(data)
            }
            NodeInput::ProposeConfChange { change } => {
                self.active_host(node)?;
                check_change(change)
            }
            NodeInput::Ask { request } => self.check_request(node, request),
            NodeInput::Crash | NodeInput::CrashAfter { .. } => self.running_host(node).map(drop),
            NodeInput::Restart | NodeInput::LoseDisk => self.check_down(node),
            NodeInput::Resume => {
                if self.running_host(node)?.is_paused() {
                    Ok(())
                } else {
                    Err(InputError::NotPaused { node })
                }
            }
            NodeInput::StallDisk { .. } => self.existing_host(node).map(drop),
            NodeInput::TransferLeader { to: other }
            | NodeInput::ReportUnreachable { peer: other } => {
                self.active_host(node)?;
                self.existing_host(*other).map(drop)
            }
            NodeInput::TakeSnapshot => self.check_snapshot(node),
        }
    }

    /// Applies an input that [`check_node`](Self::check_node) has accepted.
    pub(super) fn apply_to_node(&mut self, node: NodeId, input: &NodeInput, step: &mut Step) {
        let (clock, now_ms) = (self.config.clock, self.now_ms);
        let (host, events) = (self.touch_host(node, step), &mut step.events);
        match input {
            NodeInput::Tick => host.tick(now_ms, events),
            NodeInput::Stage if host.can_take_proposal() => self.unblock_proposal(node, step),
            NodeInput::Stage => {
                let actor = host.next_actor();
                self.run_stage(node, actor, step);
            }
            NodeInput::ThreadStage { thread } => self.run_stage(node, Actor::Thread(*thread), step),
            NodeInput::Campaign => host.campaign(events),
            NodeInput::Propose { data } => {
                host.serve(HttpRequest::Put(Write::Plain(data.clone())), events);
            }
            NodeInput::ProposeConfChange { change } => host.propose_change(change, events),
            NodeInput::Ask { request } => {
                let id = self.clients.next_request_id();
                self.submit_request(id, node, request, step);
            }
            NodeInput::Crash => host.crash(events),
            NodeInput::CrashAfter { stage } => host.arm_crash(*stage, events),
            NodeInput::Restart => self.restart(node, step),
            NodeInput::Pause => host.pause(events),
            NodeInput::Resume => {
                host.resume(clock, now_ms, events);
                self.handle_queued_requests(node, step);
            }
            NodeInput::LoseDisk => {
                host.lose_disk(events);
                self.checker.record_lost_disk(node);
            }
            NodeInput::StallDisk { on } => host.stall_disk(*on, events),
            NodeInput::TransferLeader { to } => host.transfer_leader(*to, events),
            NodeInput::ForgetLeader => host.forget_leader(events),
            NodeInput::ReportUnreachable { peer } => host.report_unreachable(*peer, events),
            NodeInput::TakeSnapshot => host.take_snapshot(events),
        }
    }

    /// Runs the next stage of an actor, sends the resulting messages, and triggers a crash that is
    /// armed for this stage. Stores the applied entries and the read states in `step`.
    pub(super) fn run_stage(&mut self, node: NodeId, actor: Actor, step: &mut Step) {
        let outcome = self
            .touch_host(node, step)
            .run_stage(actor, &mut step.events);
        self.update_waiting_reads(node, &outcome, step);
        step.applied = outcome.applied;
        step.reads = outcome.reads;
        for message in outcome.sent {
            self.network
                .send(node, message, self.now_ms, &mut step.events);
        }
        if self.host_mut(node).should_crash_after(outcome.done) {
            self.host_mut(node).crash(&mut step.events);
        }
    }

    /// Restarts a crashed node from its disk and, if the clock runs, schedules its ticks and
    /// stages.
    pub(super) fn restart(&mut self, node: NodeId, step: &mut Step) {
        let (clock, now_ms) = (self.config.clock, self.now_ms);
        let host = self.touch_host(node, step);
        host.restart(&mut step.events);
        host.set_clock(clock, now_ms);
    }

    /// Checks that an actor of a host can run its next stage.
    pub(super) fn check_stage(&self, node: NodeId, actor: Actor) -> Result<(), InputError> {
        let host = self.active_host(node)?;
        match host.next_stage(actor) {
            None => Err(InputError::NothingToDo { node }),
            Some(stage) if !host.disk_allows(stage) => Err(InputError::DiskStalled { node }),
            Some(_) if host.waits_for_goroutine(actor) => Err(InputError::NothingToDo { node }),
            Some(_) => Ok(()),
        }
    }

    /// Returns the host of a node that is running and not paused.
    pub(super) fn active_host(&self, node: NodeId) -> Result<&Host, InputError> {
        match self.running_host(node)? {
            host if host.is_paused() => Err(InputError::NodePaused { node }),
            host => Ok(host),
        }
    }

    /// Checks that a node exists and is down.
    pub(super) fn check_down(&self, node: NodeId) -> Result<(), InputError> {
        if self.existing_host(node)?.is_up() {
            Err(InputError::NodeUp { node })
        } else {
            Ok(())
        }
    }

    /// Checks that a node can take a snapshot now.
    fn check_snapshot(&self, node: NodeId) -> Result<(), InputError> {
        let host = self.active_host(node)?;
        if host.is_disk_stalled() {
            return Err(InputError::DiskStalled { node });
        }
        let error = |index| InputError::NothingToSnapshot { node, index };
        host.check_new_snapshot().map_err(error)?;
        match host.applied_ahead_of_storage() {
            Some(stored) => check_number("snapshot index", host.applied(), (0, stored)),
            None => Ok(()),
        }
    }

    /// Starts a host with the next free id and an empty disk. It is not a member yet.
    pub(super) fn add_node(&mut self, step: &mut Step) {
        let node = self.hosts.len() as NodeId + 1;
        let config = self.config.host_config(node);
        let mut host = Host::new(node, config, self.config.seed);
        host.set_clock(self.config.clock, self.now_ms);
        self.hosts.push(host);
        self.touch_host(node, step);
        step.events
            .push(Event::Machine(MachineEvent::NodeAdded { node }));
    }
}

/// Checks that a proposal has between 1 and [`PROPOSAL_LIMIT`] bytes.
fn check_proposal(data: &str) -> Result<(), InputError> {
    match data.len() {
        0 => Err(InputError::EmptyProposal),
        bytes if bytes > PROPOSAL_LIMIT => Err(InputError::ProposalTooLong {
            bytes,
            limit: PROPOSAL_LIMIT,
        }),
        _ => Ok(()),
    }
}

/// Checks the node ids in a membership change. Any id up to [`MAX_NODES`] is valid, even if that
/// node does not exist yet. Id 0 is rejected because raft would silently skip it.
fn check_change(change: &ConfChangeV2) -> Result<(), InputError> {
    let limit = MAX_NODES;
    let mut ids = change.changes.iter().map(|single| single.node_id);
    match ids.find(|node| *node == 0 || *node > limit as u64) {
        Some(node) => Err(InputError::NoSuchMember { node, limit }),
        None => Ok(()),
    }
}
