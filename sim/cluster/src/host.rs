//! A host is one simulated machine. It has a disk, which survives crashes, and a process (raft, the
//! state machine and the current Ready), which does not.
//!
//! The host drives raft as etcd's raftexample does; see [`raft_node`]. Ticks and messages can reach
//! raft between any two [`stages`], as in etcd's `node`, but the next Ready is taken only after the
//! previous one was advanced. A long wait for the disk also delays ticks.
//!
//! With asynchronous storage writes, an append thread and an apply thread run alongside the main
//! loop. Each has its own queue and schedule, and the main loop takes the next Ready while they
//! work. As etcd's [`server`], the host has only the apply thread.
mod applying;
mod calls;
mod faults;
mod group_commit;
mod http_api;
mod internals;
mod job;
mod node;
mod places;
mod propc;
mod raft_node;
mod ready_loop;
mod server;
mod snapshots;
mod stages;
mod startup;
#[cfg(feature = "calls")]
mod traced_values;
mod views;

use crate::input::Request;
use crate::input::RequestId;
pub(crate) use http_api::{HttpRequest, Response, Write};
pub(crate) use stages::{Actor, StageOutcome};
pub(crate) use views::Detail;

use crate::config::HostConfig;
use crate::disk::Disk;
use crate::event::{Event, MachineEvent, NodeEvent};
use crate::input::MessageId;
use crate::kv::{Kv, Reply, Tag};
use crate::observe::Observer;
use crate::prng::Prng;
use crate::snap_store::SnapStore;
use crate::storage::HostStorage;
use crate::transport_report::TransportReport;
use crate::view::{HostStage, MessageView, ReplayView};
use crate::wal::Wal;
use imbl::Vector;
use job::Job;
use propc::Propc;
use raft_core::{ConfState, Entry, Index, Message, NodeId, RawNode, Snapshot, Term};
use snapshots::Compaction;
use std::collections::VecDeque;
use std::ops::RangeInclusive;
use std::sync::Arc;

/// One simulated machine, with its disk, its process and its schedule.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Host {
    id: NodeId,
    config: HostConfig,
    wal: Wal,
    /// Whether a process has created the WAL, which can still be empty.
    has_wal: bool,
    snapshots: SnapStore,
    /// The running process, or `None` while the node is down.
    process: Option<Process>,
    /// The panic message, once raft has panicked. It blocks further calls to raft and is kept until
    /// the next restart.
    panic: Option<Arc<str>>,
    /// The virtual time at which the supervisor restarts the process, in ms, if scheduled.
    pub(crate) restart_due_ms: Option<u64>,
    /// The commit index at the last crash, if there was one. Only views use it.
    committed_at_crash: Option<Index>,
    /// The configuration at the last crash, if there was one. Only views use it.
    pub(crate) config_at_crash: Option<Arc<ConfState>>,
    /// The index of the restored snapshot that the last crash lost, if any. Only views use it.
    pub(crate) snapshot_lost_in_crash: Option<Index>,
    /// The first of the discarded entries that the last crash brought back. Only views use it.
    pub(crate) first_revived: Option<Index>,
    /// `unstable.offset` and `applied` before the last stage. Only views use it.
    pub(crate) markers_before_stage: (Index, Index),
    /// The highest index that a crashed process had applied. Only views use it.
    pub(crate) applied_before_crash: Index,
    /// The number of proposals that were blocked in crashed processes. Only views use it.
    blocked_before_crash: u64,
    /// The messages that were duplicated, delayed, released or overtaken: the last one, and any
    /// that waited in the inbox with it. Only views use it.
    pub(crate) disturbed: Vec<MessageId>,
    paused: bool,
    disk_stalled: bool,
    /// The stage after which an armed crash happens.
    crash_after: Option<HostStage>,
    /// Messages that arrived while the process was paused, in order. Clones share them, because a
    /// full inbox stays the same for the rest of the pause.
    inbox: Arc<Vec<(Message, MessageView)>>,
    /// Transport reports that arrived while the process was paused, in order.
    reports: Vec<TransportReport>,
    /// The client requests that arrived while the process was paused, in order.
    requests: Vector<(RequestId, Request)>,
    /// The source of election seeds, fsync durations, tick phases and torn tails.
    rng: Prng,
    /// The virtual time of the next tick, in ms, if scheduled.
    pub(crate) tick_due_ms: Option<u64>,
    /// Whether `tick_due_ms` was moved back because of a slow fsync.
    is_tick_postponed: bool,
    /// The virtual time at which each actor finishes its next stage, in ms, if scheduled.
    stage_due_ms: [Option<u64>; Actor::COUNT],
    /// The virtual time of the last tick, in ms. Before the first tick, it is one tick length
    /// before that tick.
    last_tick_ms: u64,
}

/// The state that a crash destroys.
#[derive(Clone, Debug, PartialEq)]
struct Process {
    raw: RawNode<HostStorage>,
    observer: Observer,
    kv: Kv,
    /// The membership as of the last entry that `kv` applied. Snapshots of `kv` include it.
    membership: Membership,
    /// Whether separate threads append and apply.
    async_writes: bool,
    /// Whether the append thread persists all waiting messages together.
    group_commit: bool,
    propc: Propc,
    /// Whether `node.run` waits for `Advance`.
    advancec: bool,
    /// The node's term after the last `MsgTimeoutNow` that it received, or 0 if there was none.
    transfer_term: Term,
    /// The job queue of each actor, current job first. The main loop has at most one job, the
    /// current Ready.
    jobs: [VecDeque<Job>; Actor::COUNT],
    compaction: Compaction,
    /// The data that the process read from the disk, if it started after a crash.
    replayed: Option<ReplayView>,
    leader_memory: LeaderMemory,
}

/// A `ConfState` that recorded calls show. They leave out those of raft itself.
#[derive(Clone, Debug, PartialEq)]
struct Membership(ConfState);

/// What has become of the last `ForgetLeader` call. Only views use it.
#[derive(Clone, Copy, Debug, PartialEq)]
enum LeaderMemory {
    Unaffected,
    Forgotten,
    /// The node knows a leader again, because this message came from it.
    RelearnedFrom(MessageId),
}

impl Process {
    /// Returns the messages to other nodes that are waiting for the disk, in order.
    fn outbox(&self) -> impl Iterator<Item = &Message> {
        let id = self.raw.raft().id();
        let jobs = self.jobs.iter().flatten();
        jobs.flat_map(|job| job.messages())
            .filter(move |message| message.to != id && !raft_core::is_local_msg_target(message.to))
    }
}

/// Decodes the state machine in a snapshot of `node`. An empty snapshot gives an empty one. Panics
/// if the data is malformed, because only hosts create snapshots.
fn restore_kv(node: NodeId, snapshot: &Snapshot) -> Kv {
    if snapshot.is_empty() {
        return Kv::default();
    }
    let index = snapshot.metadata.index;
    Kv::decode(snapshot.data.as_slice())
        .unwrap_or_else(|| panic!("n{node}: the snapshot at {index} holds no state machine"))
}

impl Host {
    /// Creates a host with an empty disk. It is running, unless a step has to bootstrap it.
    pub(crate) fn new(id: NodeId, config: HostConfig, seed: u64) -> Self {
        let mut host = Self {
            id,
            config,
            wal: Wal::default(),
            has_wal: false,
            snapshots: SnapStore::default(),
            process: None,
            panic: None,
            restart_due_ms: None,
            committed_at_crash: None,
            config_at_crash: None,
            markers_before_stage: (0, 0),
            applied_before_crash: 0,
            blocked_before_crash: 0,
            disturbed: Vec::new(),
            snapshot_lost_in_crash: None,
            first_revived: None,
            paused: false,
            disk_stalled: false,
            crash_after: None,
            inbox: Arc::default(),
            reports: Vec::new(),
            requests: Vector::new(),
            rng: Prng::stream(seed, id),
            tick_due_ms: None,
            is_tick_postponed: false,
            stage_due_ms: [None; Actor::COUNT],
            last_tick_ms: 0,
        };
        if host.must_bootstrap() {
            host.restart_due_ms = Some(0);
        } else {
            host.start_process();
        }
        host
    }

    /// Replaces the empty disk with the given contents and restarts the process from them. The
    /// membership in the disk's snapshot becomes the host's initial membership.
    pub(crate) fn load_disk(&mut self, disk: &Disk) {
        let metadata = disk.snapshot.clone();
        self.config.members = metadata.conf_state.clone();
        let snapshot = Snapshot {
            data: Kv::starting_after(metadata.index).encode().into(),
            metadata,
        };
        self.wal = Wal::starting_after(snapshot.id());
        self.wal.save(Some(disk.state), &disk.entries);
        self.wal.sync();
        if !snapshot.is_empty() {
            self.snapshots.save(snapshot);
        }
        self.start_process();
    }

    pub(crate) fn id(&self) -> NodeId {
        self.id
    }

    pub(crate) fn is_up(&self) -> bool {
        self.process.is_some()
    }

    /// Returns whether the host has ever had a process.
    pub(crate) fn has_started(&self) -> bool {
        self.is_up() || self.committed_at_crash.is_some()
    }

    /// Returns the raft node, or `None` while the host is down.
    pub(crate) fn raw(&self) -> Option<&RawNode<HostStorage>> {
        self.process.as_ref().map(|process| &process.raw)
    }

    /// Returns how long the host waits for a read index in ms, if it is one that resends reads.
    /// This is etcd's `ReqTimeout`: five seconds and two election timeouts.
    pub(crate) fn read_timeout_ms(&self) -> Option<u64> {
        let election_ms = self.config.raft.election_tick * self.config.tick_ms;
        self.config
            .resends_reads()
            .then_some(5_000 + 2 * election_ms)
    }

    pub(crate) fn is_paused(&self) -> bool {
        self.paused
    }

    pub(crate) fn is_disk_stalled(&self) -> bool {
        self.disk_stalled
    }

    pub(crate) fn wal(&self) -> &Wal {
        &self.wal
    }

    /// Returns the virtual time and the actor of the earliest scheduled stage. Ties go to the actor
    /// that comes first in [`Actor::ALL`].
    pub(crate) fn stage_due(&self) -> Option<(u64, Actor)> {
        let due = |actor: Actor| Some((self.stage_due_ms[actor.index()]?, actor));
        if let [main, None, None] = self.stage_due_ms {
            return Some((main?, Actor::Main));
        }
        let all = Actor::ALL.into_iter().filter_map(due);
        all.min_by_key(|(at_ms, _)| *at_ms)
    }

    pub(crate) fn busy_until_ms(&self) -> Option<u64> {
        self.stage_due_ms.into_iter().flatten().max()
    }

    /// Returns the entry at `index` from raft's log, or from the disk while the node is down.
    pub(crate) fn entry(&self, index: Index) -> Option<&Entry> {
        let Some(raw) = self.raw() else {
            return self.wal.synced_log().get(index);
        };
        let log = raw.raft().log();
        let unstable = log.unstable();
        if unstable.snapshot().is_some() && index < log.first_index() {
            return None;
        }
        match index.checked_sub(unstable.offset()) {
            Some(offset) => unstable.entries().get(offset as usize),
            None => raw.storage().log.get(index),
        }
    }

    /// Returns the last index that the state machine applied, or 0 while the node is down.
    pub(crate) fn applied(&self) -> Index {
        self.process
            .as_ref()
            .map_or(0, |process| process.kv.applied())
    }

    /// Returns the entry index and the reply of a client request, if the state machine has applied
    /// it.
    pub(crate) fn reply(&self, tag: Tag) -> Option<&(Index, Reply)> {
        self.process.as_ref()?.kv.reply(tag)
    }

    /// Returns the sequence numbers of a client for which the state machine may have a reply.
    pub(crate) fn session_window(&self, client: u64) -> Option<RangeInclusive<u64>> {
        self.process.as_ref()?.kv.session_window(client)
    }

    /// Returns the value of a key in the state machine, or `None` if the key is missing or the node
    /// is down.
    pub(crate) fn value(&self, key: &str) -> Option<Arc<str>> {
        self.process.as_ref()?.kv.text(key)
    }

    /// Returns the `Progress` of every member if the node is the leader, and an empty slice
    /// otherwise.
    pub(crate) fn progress(&self) -> &[crate::view::ProgressView] {
        self.process
            .as_ref()
            .map_or(&[], |process| process.observer.progress())
    }

    /// Returns the target of the leadership transfer that the last call to raft aborted.
    pub(crate) fn aborted_transferee(&self) -> Option<NodeId> {
        self.process.as_ref()?.observer.aborted_transferee
    }

    /// Truncates a torn WAL record, clears a past panic and starts a new process from the disk.
    /// Panics if the host is already running.
    pub(crate) fn restart(&mut self, events: &mut Vec<Event>) {
        assert!(!self.is_up(), "n{} runs already", self.id);
        (self.panic, self.restart_due_ms) = (None, None);
        let node = self.id;
        let torn = self.wal.truncate_torn_record();
        let bootstraps = self.must_bootstrap();
        let raft_events = self.start_process();
        let hard_state = self.wal.synced_hard_state();
        events.push(Event::Machine(MachineEvent::Restarted {
            node,
            term: hard_state.term,
            commit: hard_state.commit,
            last: self.wal.synced_log().last(),
        }));
        if torn {
            events.push(Event::Machine(MachineEvent::TornTailCut { node }));
        }
        for event in raft_events {
            events.push(Event::Node(NodeEvent::Raft { node, event }));
        }
        if bootstraps && let Some(mut rc) = self.raft_node(events) {
            rc.observe(None);
        }
    }

    /// Cancels the scheduled tick and stages. If `on` is true and the process is running and not
    /// paused, schedules them again, the tick with a random phase.
    pub(crate) fn set_clock(&mut self, on: bool, now_ms: u64) {
        (self.tick_due_ms, self.is_tick_postponed) = (None, false);
        self.stage_due_ms = [None; Actor::COUNT];
        if on && self.is_up() && !self.paused {
            // Wait at least half a tick, so that no node ticks immediately.
            let half_ms = self.config.tick_ms / 2;
            let first_ms = now_ms + 1 + half_ms + self.rng.below(self.config.tick_ms - half_ms);
            self.last_tick_ms = first_ms.saturating_sub(self.config.tick_ms);
            self.tick_due_ms = Some(first_ms);
            self.schedule_stages(now_ms);
        }
    }

    /// Schedules the tick after the one that is due now.
    pub(crate) fn schedule_tick(&mut self, now_ms: u64) {
        self.tick_due_ms = Some(now_ms + self.config.tick_ms);
        self.is_tick_postponed = false;
    }
}
