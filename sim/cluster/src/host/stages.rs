//! Chooses, runs and schedules the stages in which [`ready_loop`](super::ready_loop) handles a
//! Ready. Each stage is one step, and a crash can happen between any two. A stage with nothing to
//! do is skipped.
use super::Host;
use super::job::{Job, ReadyOptions, Source};
use super::raft_node::RaftNode;
use crate::config::HostKind;
use crate::config::STAGE_MS;
use crate::event::{Event, NodeEvent};
use crate::rule::Rule;
use crate::view::{HostStage, HostThread};
use raft_core::{Entry, Message, ReadState, StateType};

/// A thread of control that runs stages: the host's main loop or one of its storage threads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Actor {
    /// The loop that takes each Ready.
    Main,
    /// A storage thread, used with asynchronous storage writes and by etcd's server.
    Thread(HostThread),
}

impl Actor {
    pub(crate) const COUNT: usize = 3;
    pub(crate) const ALL: [Self; Self::COUNT] = [
        Self::Main,
        Self::Thread(HostThread::Append),
        Self::Thread(HostThread::Apply),
    ];

    /// Returns the actor's index in [`Self::ALL`].
    pub(super) fn index(self) -> usize {
        match self {
            Self::Main => 0,
            Self::Thread(HostThread::Append) => 1,
            Self::Thread(HostThread::Apply) => 2,
        }
    }
}

/// The results of a stage that the cluster has to process.
#[derive(Debug, Default)]
pub(crate) struct StageOutcome {
    /// Messages for the network, in order.
    pub(crate) sent: Vec<Message>,
    /// The entries that the state machine applied, in order.
    pub(crate) applied: Vec<Entry>,
    /// Reads that can be served once their index is applied.
    pub(crate) reads: Vec<ReadState>,
    /// Whether the stage took a Ready that names a new leader.
    pub(crate) has_new_leader: bool,
    /// The stage that ran, or `None` if none could run.
    pub(crate) done: Option<HostStage>,
}

impl RaftNode<'_> {
    /// Takes the next Ready, and returns its job.
    fn start_job(&mut self, options: ReadyOptions) -> Job {
        let mut job = Job::default();
        self.run_in_loop(&mut job, HostStage::TakeReady);
        job.plan_ready(options);
        self.report_stage(&mut job, HostStage::TakeReady);
        self.outcome.reads = job.reads();
        self.outcome.has_new_leader = job.has_new_leader();
        self.observe(None);
        job
    }

    /// Runs a later stage of a job.
    fn continue_job(&mut self, job: &mut Job, stage: HostStage) {
        self.report_stage(job, stage);
        if stage == HostStage::Send {
            self.outcome.sent = Vec::with_capacity(job.messages().len());
        }
        self.run_in_loop(job, stage);
        if stage == HostStage::Advance {
            self.observe(None);
        }
        if matches!(stage, HostStage::Advance | HostStage::Respond) {
            self.finish_compaction();
        }
    }

    /// Runs a stage in the function that this kind of host has for it.
    fn run_in_loop(&mut self, job: &mut Job, stage: HostStage) {
        match (self.config.kind, &job.source) {
            (HostKind::Raftexample, _) => self.serve_channels(job, stage),
            (HostKind::EtcdServer, Source::ToApply(_)) => self.apply_all(job, stage),
            (HostKind::EtcdServer, _) => self.start(job, stage),
        }
    }

    /// Counts a stage as done. Its event precedes those of its work.
    fn report_stage(&mut self, job: &mut Job, stage: HostStage) {
        let (node, work) = (self.id, job.work(stage));
        (self.events).push(Event::Node(NodeEvent::StageDone { node, stage, work }));
        job.stage_position += 1;
        self.outcome.done = Some(stage);
    }
}

impl Host {
    /// Returns the next stage of an actor, or `None` if the actor is idle or the process is paused
    /// or down.
    pub(crate) fn next_stage(&self, actor: Actor) -> Option<HostStage> {
        let process = self.process.as_ref().filter(|_| !self.paused)?;
        match (process.jobs[actor.index()].front(), actor) {
            (Some(job), _) => job.next_stage(),
            (None, Actor::Main) if process.raw.has_ready() => Some(HostStage::TakeReady),
            (None, _) => None,
        }
    }

    /// Returns the actor that a manual stage input runs: the first with work to do, or the main
    /// loop if all are idle.
    pub(crate) fn next_actor(&self) -> Actor {
        let has_work =
            |actor: &Actor| self.next_stage(*actor).is_some() && !self.waits_for_goroutine(*actor);
        Actor::ALL.into_iter().find(has_work).unwrap_or(Actor::Main)
    }

    /// Clears the actor's schedule, and runs its next stage if that does not have to wait.
    pub(crate) fn run_stage(&mut self, actor: Actor, events: &mut Vec<Event>) -> StageOutcome {
        self.stage_due_ms[actor.index()] = None;
        let stage = self.runnable_stage(actor);
        let options = self.ready_options();
        if let (Some(_), Some(raw)) = (stage, self.raw()) {
            let log = raw.raft().log();
            self.markers_before_stage = (log.unstable().offset(), log.applied());
        }
        let (Some(stage), Some(mut rc)) = (stage, self.raft_node(events)) else {
            return StageOutcome::default();
        };
        // The job leaves the queue while its stage runs, because the stage can queue other jobs.
        let job = match rc.jobs[actor.index()].pop_front() {
            Some(mut job) => {
                rc.continue_job(&mut job, stage);
                job
            }
            None => rc.start_job(options),
        };
        if job.next_stage().is_some() {
            rc.jobs[actor.index()].push_front(job);
        }
        rc.outcome
    }

    /// Returns the options for a Ready that is taken now.
    pub(super) fn ready_options(&self) -> ReadyOptions {
        ReadyOptions {
            async_writes: self.process.as_ref().is_some_and(|it| it.async_writes),
            send_first: !self.config.rules.holds(Rule::PersistBeforeSend),
            host: self.config.kind,
            is_leader: self
                .raw()
                .is_some_and(|it| it.raft().state() == StateType::Leader),
        }
    }

    /// Returns the next stage of an actor, unless it waits for the disk or for another actor.
    fn runnable_stage(&self, actor: Actor) -> Option<HostStage> {
        let stage = self.next_stage(actor)?;
        (self.disk_allows(stage) && !self.waits_for_goroutine(actor)).then_some(stage)
    }

    /// Returns `false` if the stage needs the disk and the disk is stalled.
    pub(crate) fn disk_allows(&self, stage: HostStage) -> bool {
        !(self.disk_stalled && stage.uses_disk())
    }

    /// Returns the duration of a stage in ms, which is random if the stage fsyncs.
    fn stage_duration_ms(&mut self, stage: HostStage) -> u64 {
        if stage.is_fsync() {
            self.rng.between(self.config.fsync_ms)
        } else {
            STAGE_MS
        }
    }

    /// Schedules the next stage of every actor that has none scheduled, and cancels stages that
    /// have to wait.
    pub(crate) fn schedule_stages(&mut self, now_ms: u64) {
        for actor in Actor::ALL {
            let index = actor.index();
            match self.runnable_stage(actor) {
                Some(stage) => {
                    if self.stage_due_ms[index].is_none() {
                        self.stage_due_ms[index] = Some(now_ms + self.stage_duration_ms(stage));
                    }
                }
                None => self.stage_due_ms[index] = None,
            }
        }
        if self.config.version.misses_ticks() && self.is_up() && !self.paused {
            self.skip_missed_ticks(now_ms);
        }
    }

    /// Skips the ticks that the main loop misses while it waits for the disk or the apply thread.
    /// In etcd's server and in raftexample, one loop both writes the WAL and calls `Tick` (etcd
    /// issue 13527). Go's ticker buffers one tick, so the last tick during an fsync is not missed.
    fn skip_missed_ticks(&mut self, now_ms: u64) {
        let tick_ms = self.config.tick_ms;
        let job = (self.process.as_ref()).and_then(|it| it.jobs[Actor::Main.index()].front());
        let stage = job.and_then(Job::next_stage);
        if stage.is_some() && self.runnable_stage(Actor::Main).is_none() {
            self.tick_due_ms = None;
            return;
        }
        // The ticker keeps its phase. A postponed tick is computed again, because an input can end
        // the fsync early.
        let in_phase = || now_ms + tick_ms - now_ms.saturating_sub(self.last_tick_ms) % tick_ms;
        let scheduled_ms = self.tick_due_ms.filter(|_| !self.is_tick_postponed);
        let due_ms = scheduled_ms.unwrap_or_else(in_phase);
        let busy_until_ms = self.stage_due_ms[Actor::Main.index()].unwrap_or(0);
        let missed = busy_until_ms.saturating_sub(due_ms + 1) / tick_ms;
        self.tick_due_ms = Some(due_ms + missed * tick_ms);
        self.is_tick_postponed = missed > 0;
    }
}
