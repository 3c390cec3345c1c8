//! Forwards ticks, messages, membership changes, transport reports and settings to a host's raft.
use super::node::Case::{self, Propc, Recvc, Tickc};
use super::node::{Answer, Msg};
use super::{Host, LeaderMemory};
use crate::event::{Event, LogEvent, NodeEvent};
use crate::input::{MessageId, Setting};
use crate::observe::heartbeat_responder;
use crate::transport_report::TransportReport;
use raft_core::{ConfChangeV2, Message, MessageType, NONE, NodeId, ReadOnlyOption, SnapshotStatus};

impl Host {
    /// Runs a case of `node.run` and emits the resulting events. Does nothing if the process is
    /// down or has panicked.
    pub(super) fn run_node(&mut self, case: Case, events: &mut Vec<Event>) -> Answer {
        let Some(mut rc) = self.raft_node(events) else {
            return Answer::None;
        };
        let answer = rc.node.run(case);
        rc.observe(None);
        answer
    }

    /// Advances raft's logical clock by one tick, and records `now_ms` as the time of the last
    /// tick.
    pub(crate) fn tick(&mut self, now_ms: u64, events: &mut Vec<Event>) {
        self.last_tick_ms = now_ms;
        events.push(Event::Node(NodeEvent::Ticked { node: self.id }));
        self.run_node(Tickc, events);
    }

    /// Starts an election, as if the election timer had expired.
    pub(crate) fn campaign(&mut self, events: &mut Vec<Event>) {
        self.run_node(Recvc(Msg::Hup), events);
    }

    /// Passes a message to raft. After a `MsgTimeoutNow`, records the term as that of a leadership
    /// transfer. Errors are ignored, because raft logs the messages that it drops and the host does
    /// not depend on them.
    fn step(&mut self, message: Message, events: &mut Vec<Event>) {
        let is_timeout_now = message.msg_type == MessageType::MsgTimeoutNow;
        let heartbeat_from = heartbeat_responder(&message);
        if let Some(mut rc) = self.raft_node(events) {
            rc.process(message);
            rc.observe(heartbeat_from);
        }
        if let Some(process) = self.process.as_mut().filter(|_| is_timeout_now) {
            process.transfer_term = process.raw.raft().term();
        }
    }

    pub(crate) fn propose_change(&mut self, change: &ConfChangeV2, events: &mut Vec<Event>) {
        if self.blocks_proposal() {
            self.block_change(change, events);
        } else {
            self.step_change(change, events);
        }
    }

    /// Passes a membership change from `propc` to raft.
    pub(super) fn step_change(&mut self, change: &ConfChangeV2, events: &mut Vec<Event>) {
        let (node, position, change) = (self.id, events.len(), change.clone());
        let proposal = Msg::PropConfChange(Box::new(change.clone()));
        let event = if self.run_node(Propc(proposal), events).is_ok() {
            LogEvent::ConfChangeProposed { node, change }
        } else {
            LogEvent::ConfChangeDropped { node, change }
        };
        events.insert(position, Event::Log(event));
    }

    pub(crate) fn transfer_leader(&mut self, to: NodeId, events: &mut Vec<Event>) {
        events.push(Event::Node(NodeEvent::TransferAsked { node: self.id, to }));
        self.run_node(Recvc(Msg::TransferLeader(to)), events);
    }

    pub(crate) fn forget_leader(&mut self, events: &mut Vec<Event>) {
        events.push(Event::Node(NodeEvent::ForgetAsked { node: self.id }));
        let knew_leader = self.lead() != NONE;
        self.run_node(Recvc(Msg::ForgetLeader), events);
        if knew_leader
            && self.lead() == NONE
            && let Some(process) = &mut self.process
        {
            process.leader_memory = LeaderMemory::Forgotten;
        }
    }

    fn lead(&self) -> NodeId {
        self.raw().map_or(NONE, |raw| raw.raft().lead())
    }

    /// Passes the message `id` to raft, and records whether it replaces a forgotten leader.
    pub(super) fn step_delivered(&mut self, raw: Message, id: MessageId, events: &mut Vec<Event>) {
        let (from, lead_before) = (raw.from, self.lead());
        self.step(raw, events);
        let lead = self.lead();
        if let Some(process) = &mut self.process
            && process.leader_memory == LeaderMemory::Forgotten
        {
            process.leader_memory = match (lead_before, lead) {
                (NONE, NONE) => LeaderMemory::Forgotten,
                (NONE, lead) if lead == from => LeaderMemory::RelearnedFrom(id),
                _ => LeaderMemory::Unaffected,
            };
        }
    }

    /// Returns whether the node learned of a leader from the message `id` after `ForgetLeader`.
    pub(crate) fn relearned_leader_from(&self, id: MessageId) -> bool {
        let process = self.process.as_ref();
        process.is_some_and(|process| process.leader_memory == LeaderMemory::RelearnedFrom(id))
    }

    /// Reports to raft that a peer is unreachable (`ReportUnreachable`).
    pub(crate) fn report_unreachable(&mut self, peer: NodeId, events: &mut Vec<Event>) {
        let node = self.id;
        events.push(Event::Node(NodeEvent::UnreachableReported { node, peer }));
        self.run_node(Recvc(Msg::Unreachable(peer)), events);
    }

    /// Passes a transport report to raft, or queues it while the process is paused.
    pub(crate) fn handle_report(&mut self, report: TransportReport, events: &mut Vec<Event>) {
        match report {
            _ if self.is_paused() => self.reports.push(report),
            TransportReport::Unreachable { peer } => self.report_unreachable(peer, events),
            TransportReport::Snapshot { peer, arrived } => {
                self.report_snapshot(peer, arrived, events)
            }
        }
    }

    /// Reports to raft how a snapshot transfer ended (`ReportSnapshot`).
    fn report_snapshot(&mut self, peer: NodeId, arrived: bool, events: &mut Vec<Event>) {
        let node = self.id;
        events.push(Event::Node(NodeEvent::SnapshotReported {
            node,
            peer,
            arrived,
        }));
        let status = if arrived {
            SnapshotStatus::Finish
        } else {
            SnapshotStatus::Failure
        };
        self.run_node(Recvc(Msg::SnapStatus(peer, status)), events);
    }

    pub(crate) fn fsync_ms(&self) -> (u64, u64) {
        self.config.fsync_ms
    }

    /// Applies a setting to future processes, and to the running process where raft allows it.
    /// Returns whether anything changed.
    pub(crate) fn apply_setting(&mut self, setting: &Setting) -> bool {
        let before = self.config.clone();
        let config = &mut self.config;
        match *setting {
            Setting::Probe(strategy) => config.raft.probe_strategy = strategy,
            Setting::PreVote(on) => config.raft.pre_vote = on,
            Setting::CheckQuorum(on) => config.raft.check_quorum = on,
            Setting::LeaseReads(true) => config.raft.read_only_option = ReadOnlyOption::LeaseBased,
            Setting::LeaseReads(false) => config.raft.read_only_option = ReadOnlyOption::Safe,
            Setting::AsyncWrites(on) => config.raft.async_storage_writes = on,
            Setting::MaxInflightMsgs(messages) => config.raft.max_inflight_msgs = messages,
            Setting::MaxSizePerMsg(bytes) => config.raft.max_size_per_msg = bytes,
            Setting::Snapshots { every, keep } => {
                (config.snapshot_every, config.snapshot_keep) = (every, keep);
            }
            Setting::Fsync { ms, .. } => config.fsync_ms = ms,
            Setting::Tick { ms, .. } => config.tick_ms = ms,
            Setting::Rule { rule, on } => {
                config.rules.set(rule, on);
                config.raft.rules = config.rules.raft();
            }
            Setting::Link { .. } | Setting::Client { .. } | Setting::Supervisor(_) => {}
        }
        let changed = *config != before;
        if changed && let Some(process) = &mut self.process {
            let raft = process.raw.raft_mut();
            raft.set_probe_strategy(config.raft.probe_strategy);
            raft.set_pre_vote(config.raft.pre_vote);
            raft.set_check_quorum(config.raft.check_quorum);
            raft.set_read_only_option(config.raft.read_only_option);
            raft.set_max_inflight_msgs(config.raft.max_inflight_msgs);
            raft.set_max_size_per_msg(config.raft.max_size_per_msg);
            raft.set_rules(config.raft.rules);
            config.set_fixes(raft);
        }
        changed
    }
}
