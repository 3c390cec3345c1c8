//! One machine: a disk that survives crashes, and a process (raft, key-value machine, the Ready at hand) that does not.
//!
//! The process is driven as in etcd's raftexample; see [`stages`] for the order. Ticks and messages may reach raft
//! between any two stages, as in etcd's node; a new Ready is taken only after the last one was advanced. With
//! asynchronous storage writes an append thread and an apply thread run in parallel to the host, each with its own
//! queue, stage and schedule, and the next Ready is taken while they work.
mod applying;
mod calls;
mod faults;
mod job;
mod snapshots;
mod stages;
mod views;

pub(crate) use stages::Actor;

use crate::cluster::Report;
use crate::disk::Disk;
use crate::event::{Event, MachineEvent, NodeEvent};
use crate::kv::{Kv, Reply, Tag};
use crate::observe::Observer;
use crate::prng::Prng;
use crate::rule::Rules;
use crate::snap_store::SnapStore;
use crate::storage::HostStorage;
use crate::view::{HostStage, MessageView};
use crate::wal::Wal;
use job::Job;
use raft_core::{
    ConfState, Config, Entry, Index, Message, NodeId, RaftEvent, RawNode, Snapshot,
    SnapshotMetadata, Term,
};
use std::collections::VecDeque;
use std::sync::Arc;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct HostConfig {
    /// raft's configuration; every process draws a new election seed.
    pub(crate) raft: Config,
    /// The membership that a process with an empty disk starts with: the one at the start of the log, on every machine.
    pub(crate) members: ConfState,
    /// Length of a tick, ms.
    pub(crate) tick_ms: u64,
    /// Duration of an fsync, ms, both ends inclusive.
    pub(crate) fsync_ms: (u64, u64),
    /// Applied entries between two snapshots; 0 = never.
    pub(crate) snapshot_every: u64,
    /// Entries kept in the log behind a snapshot.
    pub(crate) snapshot_keep: u64,
    /// Whether a part of the unsynced writes may survive a crash.
    pub(crate) torn_tail: bool,
    /// The rules in force; those of raft are in `raft` too.
    pub(crate) rules: Rules,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Host {
    id: NodeId,
    config: HostConfig,
    wal: Wal,
    snapshots: SnapStore,
    /// `None` while it is crashed.
    process: Option<Process>,
    /// etcd's panic message, once raft has panicked; the process does nothing more. Kept while the node is down.
    panic: Option<Arc<str>>,
    /// Virtual time at which the supervisor restarts it, ms; `None` while nothing is scheduled.
    pub(crate) restart_due_ms: Option<u64>,
    paused: bool,
    disk_stalled: bool,
    crash_after: Option<HostStage>,
    /// Messages that arrived while the process was paused, in order.
    inbox: Vec<(Message, MessageView)>,
    /// Transport reports that wait until the paused process resumes.
    reports: Vec<Report>,
    /// Draws the election seeds, fsync durations, tick phases and torn tails.
    draws: Prng,
    /// Virtual time of the next tick, ms; `None` while nothing is scheduled.
    pub(crate) tick_due_ms: Option<u64>,
    /// Virtual time at which the next stage of each actor is done, ms; `None` while nothing is scheduled.
    stage_due_ms: [Option<u64>; 3],
    /// Virtual time of the last tick, or of the tick before the first, ms.
    last_tick_ms: u64,
}

/// The state that a crash destroys.
#[derive(Clone, Debug, PartialEq)]
struct Process {
    raw: RawNode<HostStorage>,
    observer: Observer,
    kv: Kv,
    /// The membership after the last entry that `kv` applied; a snapshot of `kv` carries it.
    config: ConfState,
    /// Whether separate threads append and apply.
    async_writes: bool,
    /// The last term in which it campaigned because of a `MsgTimeoutNow`; 0 = none.
    transfer_term: Term,
    /// The jobs of each actor, the current one first: the Ready at hand, and the queues of the threads.
    jobs: [VecDeque<Job>; 3],
}

impl Process {
    /// Messages to other nodes that wait for the disk, in order.
    fn waiting(&self) -> impl Iterator<Item = &Message> {
        let id = self.raw.raft().id();
        let jobs = self.jobs.iter().flatten();
        jobs.flat_map(|job| job.messages())
            .filter(move |message| message.to != id && !raft_core::is_local_msg_target(message.to))
    }
}

/// The key-value machine in a snapshot; an empty snapshot is an empty machine.
fn read_machine(snapshot: &Snapshot) -> Option<Kv> {
    match snapshot.is_empty() {
        true => Some(Kv::default()),
        false => Kv::from_image(snapshot.data.as_slice()),
    }
}

impl Host {
    /// A running machine with an empty disk.
    pub(crate) fn new(id: NodeId, config: HostConfig, seed: u64) -> Self {
        let mut host = Self {
            id,
            config,
            wal: Wal::default(),
            snapshots: SnapStore::default(),
            process: None,
            panic: None,
            restart_due_ms: None,
            paused: false,
            disk_stalled: false,
            crash_after: None,
            inbox: Vec::new(),
            reports: Vec::new(),
            draws: Prng::stream(seed, id),
            tick_due_ms: None,
            stage_due_ms: [None; 3],
            last_tick_ms: 0,
        };
        host.start();
        host
    }

    /// Starts from what lies on a disk, in place of the empty one.
    pub(crate) fn load(&mut self, disk: &Disk) {
        let metadata = disk.snapshot.clone();
        self.config.members = metadata.conf_state.clone();
        let snapshot = Snapshot {
            data: Kv::after(metadata.index).image().into(),
            metadata,
        };
        self.wal = Wal::after(snapshot.id());
        self.wal.save(Some(disk.state), &disk.entries);
        self.wal.sync();
        if !snapshot.is_empty() {
            self.snapshots.save(snapshot);
        }
        self.start();
    }

    /// The snapshot that a process starts from: the newest marked one, or an empty one with the initial membership.
    fn newest_snapshot(&self) -> Snapshot {
        let id = self.wal.snapshot();
        if id.index == 0 {
            let mut empty = Snapshot::default();
            empty.metadata.conf_state = self.config.members.clone();
            return empty;
        }
        let file = self.snapshots.get(id);
        let file = file.unwrap_or_else(|| panic!("n{}: no file of the marked {id:?}", self.id));
        Snapshot::clone(file)
    }

    /// Reads the disk and starts a process; returns raft's log lines.
    fn start(&mut self) -> Vec<RaftEvent> {
        let snapshot = self.newest_snapshot();
        let SnapshotMetadata {
            conf_state, index, ..
        } = snapshot.metadata.clone();
        let kv = read_machine(&snapshot);
        let kv = kv.unwrap_or_else(|| panic!("n{}: the file at {index} is ours", self.id));
        let storage = HostStorage {
            hard_state: self.wal.synced_hard_state(),
            snapshot,
            log: self.wal.tail(),
        };
        let raft = Config {
            election_seed: self.draws.draw(),
            ..self.config.raft.clone()
        };
        let async_writes = raft.async_storage_writes;
        let mut raw = RawNode::new(raft, storage)
            .unwrap_or_else(|error| panic!("n{}: its configuration was checked: {error}", self.id));
        let lines = raw.take_events();
        let observer = Observer::new(&raw);
        self.process = Some(Process {
            raw,
            observer,
            kv,
            config: conf_state,
            async_writes,
            transfer_term: 0,
            jobs: Default::default(),
        });
        lines
    }

    pub(crate) fn id(&self) -> NodeId {
        self.id
    }

    pub(crate) fn is_up(&self) -> bool {
        self.process.is_some()
    }

    pub(crate) fn raw(&self) -> Option<&RawNode<HostStorage>> {
        self.process.as_ref().map(|process| &process.raw)
    }

    pub(crate) fn is_paused(&self) -> bool {
        self.paused
    }

    pub(crate) fn is_stalled(&self) -> bool {
        self.disk_stalled
    }

    pub(crate) fn wal(&self) -> &Wal {
        &self.wal
    }

    /// The earliest scheduled stage, with its time and actor; ties go to the first actor.
    pub(crate) fn stage_due(&self) -> Option<(u64, Actor)> {
        let due = |actor: Actor| Some((self.stage_due_ms[actor.index()]?, actor));
        if let [main, None, None] = self.stage_due_ms {
            return Some((main?, Actor::Main));
        }
        let all = Actor::ALL.into_iter().filter_map(due);
        all.min_by_key(|(at_ms, _)| *at_ms)
    }

    /// The entry of this node at an index: in raft's log, or on the disk while it is down.
    pub(crate) fn entry(&self, index: Index) -> Option<&Entry> {
        let Some(raw) = self.raw() else {
            return self.wal.synced().get(index);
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

    /// Last index that the key-value machine applied; 0 while the node is down.
    pub(crate) fn applied(&self) -> Index {
        self.process
            .as_ref()
            .map_or(0, |process| process.kv.applied())
    }

    /// The key-value machine's reply to a client's request, and the index of its entry.
    pub(crate) fn answer(&self, tag: Tag) -> Option<&(Index, Reply)> {
        self.process.as_ref()?.kv.answer(tag)
    }

    /// The value of a key in the key-value machine; `None` while the node is down.
    pub(crate) fn value(&self, key: &str) -> Option<Arc<str>> {
        self.process.as_ref()?.kv.text(key)
    }

    /// The node's Progress of each follower while it leads.
    pub(crate) fn progress(&self) -> &[crate::view::ProgressView] {
        self.process
            .as_ref()
            .map_or(&[], |process| process.observer.progress())
    }

    pub(crate) fn restart(&mut self, events: &mut Vec<Event>) {
        assert!(!self.is_up(), "n{} runs already", self.id);
        (self.panic, self.restart_due_ms) = (None, None);
        let node = self.id;
        let torn = self.wal.recover();
        let lines = self.start();
        let hard_state = self.wal.synced_hard_state();
        events.push(Event::Machine(MachineEvent::Restarted {
            node,
            term: hard_state.term,
            commit: hard_state.commit,
            last: self.wal.synced().last(),
        }));
        if torn {
            events.push(Event::Machine(MachineEvent::TornTailCut { node }));
        }
        for event in lines {
            events.push(Event::Node(NodeEvent::Raft { node, event }));
        }
    }

    /// Its raft, unless the process is down or has panicked.
    fn raw_mut(&mut self) -> Option<&mut RawNode<HostStorage>> {
        let process = self.process.as_mut().filter(|_| self.panic.is_none())?;
        Some(&mut process.raw)
    }

    /// Runs an action on raft, if that runs, and observes its effects.
    fn act<T>(
        &mut self,
        events: &mut Vec<Event>,
        action: impl FnOnce(&mut RawNode<HostStorage>) -> T,
    ) -> Option<T> {
        let result = action(self.raw_mut()?);
        self.observe(None, events);
        Some(result)
    }

    /// Adds the events of raft's last action; see [`Observer::after`].
    fn observe(&mut self, heartbeat_from: Option<NodeId>, events: &mut Vec<Event>) {
        if let Some(Process { raw, observer, .. }) = &mut self.process {
            let durability = |entry: &Entry| self.wal.durability(entry.index, entry.term);
            let lines = raw.take_events();
            self.panic = lines.iter().find_map(RaftEvent::panic).map(Arc::from);
            observer.after(raw, lines, heartbeat_from, durability, events);
        }
    }

    /// Schedules the next tick, with a random phase, and the next stages; cancels both when the clock is off.
    pub(crate) fn set_clock(&mut self, on: bool, now_ms: u64) {
        self.tick_due_ms = None;
        self.stage_due_ms = [None; 3];
        if on && self.is_up() && !self.paused {
            // In the second half of a tick, so that no node ticks at once.
            let half_ms = self.config.tick_ms / 2;
            let first_ms = now_ms + 1 + half_ms + self.draws.below(self.config.tick_ms - half_ms);
            self.last_tick_ms = first_ms.saturating_sub(self.config.tick_ms);
            self.tick_due_ms = Some(first_ms);
            self.schedule_stage(now_ms);
        }
    }

    /// Schedules the tick after the one that is due now.
    pub(crate) fn schedule_tick(&mut self, now_ms: u64) {
        self.tick_due_ms = Some(now_ms + self.config.tick_ms);
    }
}
