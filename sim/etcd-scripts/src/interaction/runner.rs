//! Runs a command in steps, so that a script can be played one `Ready` or one message at a time.
//!
//! Source of `stabilize`: `rafttest/interaction_env_handler_stabilize.go`.
use super::command::Command;
use super::env::{CommandError, Env};
use super::output::Threshold;
use super::work::Work;
use super::{add_nodes, inspect, node_commands};
use raft_core::NodeId;

/// The state of a command between two of its steps.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct RunningCommand {
    /// The jobs of one pass, in order: a node and the work that it does. `stabilize` repeats passes
    /// until one finds nothing to do.
    jobs: Vec<(NodeId, Work)>,
    /// Index of the current job in `jobs`.
    job_index: usize,
    /// Whether the current job has run at least one step.
    job_started: bool,
    /// Whether anything was done in this pass.
    made_progress: bool,
    /// Whether the output of each job is indented below a header.
    has_headers: bool,
    /// The log level to restore after the command.
    saved_threshold: Option<Threshold>,
    /// Number of steps taken so far.
    steps_taken: usize,
}

/// Maximum number of steps in one command. Some clusters never become idle, so `stabilize` would
/// not end. For example, two followers that each consider the other the leader forward a proposal
/// back and forth.
const STEP_LIMIT: usize = 100_000;

/// Starts a command and runs its first step. Returns `None` if that completes the command.
pub(crate) fn start_command(
    env: &mut Env,
    command: &Command,
) -> Result<Option<RunningCommand>, CommandError> {
    let mut running = RunningCommand::default();
    match command {
        Command::PrintError(text) => return Err(CommandError::Printed(text.clone())),
        Command::Breakpoint => {}
        Command::LogLevel(threshold) => env.out.threshold = *threshold,
        Command::AddNodes(options) => add_nodes::add_nodes(env, options)?,
        Command::RaftState => inspect::raft_state(env),
        Command::ExtConfig(overrides) => node_commands::ext_config(env, overrides),
        Command::OnNode(node, command) => node_commands::run(env, env.node_index(*node)?, command)?,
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
            running.saved_threshold =
                level.map(|level| std::mem::replace(&mut env.out.threshold, level));
        }
    }
    if running.advance_to_pending_job(env, command) {
        return running.resume(env, command);
    }
    if matches!(command, Command::DeliverMsgs(_)) {
        env.out.print_line("no messages");
    }
    env.out.threshold = running.saved_threshold.unwrap_or(env.out.threshold);
    Ok(None)
}

impl RunningCommand {
    /// Adds a job with `work` for each of `nodes`. Fails if a node does not exist.
    fn add_jobs(&mut self, env: &Env, work: Work, nodes: &[NodeId]) -> Result<(), CommandError> {
        for &id in nodes {
            env.node_index(id)?;
            self.jobs.push((id, work));
        }
        Ok(())
    }

    /// Runs the next step of the command. Returns `None` if that completes the command. Restores
    /// the log level when the command completes or fails.
    pub(crate) fn resume(
        mut self,
        env: &mut Env,
        command: &Command,
    ) -> Result<Option<Self>, CommandError> {
        let result = self.step(env);
        if result.is_ok() && self.advance_to_pending_job(env, command) {
            return Ok(Some(self));
        }
        env.out.threshold = self.saved_threshold.unwrap_or(env.out.threshold);
        result.map(|()| None)
    }

    /// Runs one step of the current job. Fails once the command exceeds [`STEP_LIMIT`].
    fn step(&mut self, env: &mut Env) -> Result<(), CommandError> {
        self.steps_taken += 1;
        if self.steps_taken > STEP_LIMIT {
            let reason = format!("the command did not finish within {STEP_LIMIT} steps");
            return Err(env.fatal_error(reason));
        }
        let (id, work) = self.jobs[self.job_index];
        if self.has_headers {
            if !self.job_started {
                env.out.print_line(&work.header(id));
            }
            env.out.open_section();
        }
        (self.job_started, self.made_progress) = (true, true);
        let result = work.perform(env, id);
        env.out.close_section();
        result
    }

    /// Stays at the current job if it has a step to run, or else advances to the next job that has
    /// one. `stabilize` starts another pass if this one made progress. Returns whether a job was
    /// found.
    fn advance_to_pending_job(&mut self, env: &Env, command: &Command) -> bool {
        while let Some(&(id, work)) = self.jobs.get(self.job_index) {
            let has_step = match (command, work) {
                (Command::Process(..), _) => !self.job_started,
                // In each pass a node handles one `Ready`, but all of its messages and thread work.
                (_, Work::Ready) if self.job_started => false,
                _ => work.is_pending(env, id),
            };
            if has_step {
                return true;
            }
            (self.job_index, self.job_started) = (self.job_index + 1, false);
            if self.job_index == self.jobs.len()
                && self.made_progress
                && matches!(command, Command::Stabilize(..))
            {
                (self.job_index, self.made_progress) = (0, false);
            }
        }
        false
    }
}
