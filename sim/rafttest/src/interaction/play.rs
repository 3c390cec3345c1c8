//! Runs a command in steps, so that a script can be played one `Ready` or one message at a time.
//!
//! Source of `stabilize`: `rafttest/interaction_env_handler_stabilize.go`.
use super::command::Command;
use super::env::{Env, Halt};
use super::output::Threshold;
use super::work::Work;
use super::{add_nodes, drive, inspect};
use raft_core::NodeId;

/// The state of a command between two of its steps.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Running {
    /// The jobs of one pass, in order: a node and the work that it does. `stabilize` repeats passes
    /// until one finds nothing to do.
    jobs: Vec<(NodeId, Work)>,
    /// Index of the current job in `jobs`.
    at: usize,
    /// Whether the current job has run at least one step.
    begun: bool,
    /// Whether anything was done in this pass.
    busy: bool,
    /// Whether the output of each job is indented below a header.
    has_headers: bool,
    /// The log level to restore after the command.
    restore: Option<Threshold>,
    /// Number of steps taken so far.
    taken: usize,
}

/// Maximum number of steps in one command. Some clusters never become idle, so `stabilize` would
/// not end. For example, two followers that each consider the other the leader forward a proposal
/// back and forth.
const STEP_LIMIT: usize = 100_000;

/// Starts a command and runs its first step. Returns `None` if that completes the command.
pub(crate) fn begin(env: &mut Env, command: &Command) -> Result<Option<Running>, Halt> {
    let mut running = Running::default();
    match command {
        Command::Answer(text) => return Err(Halt::Answer(text.clone())),
        Command::Breakpoint => {}
        Command::LogLevel(threshold) => env.out.threshold = *threshold,
        Command::AddNodes(options) => add_nodes::add_nodes(env, options)?,
        Command::RaftState => inspect::raft_state(env),
        Command::ExtConfig(limits) => drive::ext_config(env, limits),
        Command::OnNode(node, command) => drive::run(env, env.index(*node)?, command)?,
        Command::DeliverMsgs(jobs) => running.jobs.clone_from(jobs),
        Command::Process(work, nodes) => {
            running.add_jobs(env, *work, nodes)?;
            running.has_headers = nodes.len() > 1;
        }
        Command::Stabilize(nodes, level) => {
            let all = (1..=env.nodes.len() as NodeId).collect();
            let nodes = if nodes.is_empty() { &all } else { nodes };
            for work in [Work::Ready, Work::Deliver(None), Work::Append, Work::Apply] {
                running.add_jobs(env, work, nodes)?;
            }
            running.has_headers = true;
            running.restore = level.map(|level| std::mem::replace(&mut env.out.threshold, level));
        }
    }
    if running.find_job(env, command) {
        return running.resume(env, command);
    }
    if matches!(command, Command::DeliverMsgs(_)) {
        env.out.print_line("no messages");
    }
    env.out.threshold = running.restore.unwrap_or(env.out.threshold);
    Ok(None)
}

impl Running {
    /// Adds a job with `work` for each of `nodes`. Fails if a node does not exist.
    fn add_jobs(&mut self, env: &Env, work: Work, nodes: &[NodeId]) -> Result<(), Halt> {
        for &id in nodes {
            env.index(id)?;
            self.jobs.push((id, work));
        }
        Ok(())
    }

    /// Runs the next step of the command. Returns `None` if that completes the command.
    pub(crate) fn resume(mut self, env: &mut Env, command: &Command) -> Result<Option<Self>, Halt> {
        let result = self.step(env);
        if result.is_ok() && self.find_job(env, command) {
            return Ok(Some(self));
        }
        env.out.threshold = self.restore.unwrap_or(env.out.threshold);
        result.map(|()| None)
    }

    /// Runs one step of the current job.
    fn step(&mut self, env: &mut Env) -> Result<(), Halt> {
        self.taken += 1;
        if self.taken > STEP_LIMIT {
            let reason = format!("the command does not end: {STEP_LIMIT} steps are taken");
            return Err(env.failed(reason));
        }
        let (id, work) = self.jobs[self.at];
        if self.has_headers {
            if !self.begun {
                env.out.print_line(&work.header(id));
            }
            env.out.open_section();
        }
        (self.begun, self.busy) = (true, true);
        let result = work.perform(env, id);
        env.out.close_section();
        result
    }

    /// Advances to the next job that has a step to run, and returns whether there is one.
    fn find_job(&mut self, env: &Env, command: &Command) -> bool {
        while let Some(&(id, work)) = self.jobs.get(self.at) {
            let has_step = match (command, work) {
                (Command::Process(..), _) => !self.begun,
                // In each pass a node handles one `Ready`, but all of its messages and thread work.
                (_, Work::Ready) if self.begun => false,
                _ => work.waits(env, id),
            };
            if has_step {
                return true;
            }
            (self.at, self.begun) = (self.at + 1, false);
            if self.at == self.jobs.len() && self.busy && matches!(command, Command::Stabilize(..))
            {
                (self.at, self.busy) = (0, false);
            }
        }
        false
    }
}
