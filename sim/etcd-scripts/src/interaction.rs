//! Runs etcd's interaction tests in the simulator. A script in the `datadriven` grammar runs in
//! small steps: one `Ready`, one message, one storage message or one simple command each. The
//! output of each command matches etcd's harness byte for byte.
//!
//! Unlike simulated nodes, these nodes do not handle a `Ready` in stages. As in etcd's `rafttest`,
//! it is persisted, applied, sent and advanced in one step. With asynchronous storage writes, it
//! goes to an append thread and an apply thread that script commands drive.
mod add_nodes;
mod arguments;
mod command;
mod env;
mod inspect;
mod node_commands;
mod output;
mod parse;
mod process_ready;
mod runner;
mod script;
mod storage;
mod storage_threads;
mod verify;
mod views;
mod work;

pub use arguments::{command_names, is_command};
pub use script::Script;
pub use verify::{outputs, verify};

use crate::{Directive, ScriptError};
use cluster::event::{Event, LabEvent, Violation};
use cluster::input::{Input, InputError, Setting};
use env::{CommandError, Env};
use raft_core::ProbeStrategy;
use runner::RunningCommand;
use std::sync::Arc;

/// Virtual duration of one step, in milliseconds. Scripts have no notion of time, but the timeline
/// needs one to display them.
pub const STEP_MS: u64 = 20;

/// A running script.
#[derive(Clone, Debug, PartialEq)]
pub struct Interaction {
    script: Arc<Script>,
    /// Index of the current command, or of the next one.
    position: usize,
    /// The state of the current command, if it has started but not finished.
    running: Option<RunningCommand>,
    /// Why the script cannot continue.
    failure: Option<ScriptError>,
    /// The number of finished commands whose output has differed from the recorded one.
    differences: usize,
    env: Env,
}

impl Interaction {
    /// Creates an interaction that is positioned before the first command of `script`.
    pub fn new(script: Script) -> Self {
        Self {
            script: Arc::new(script),
            position: 0,
            running: None,
            failure: None,
            differences: 0,
            env: Env::default(),
        }
    }

    /// Sets the probe strategy of nodes that are added or restarted from now on.
    pub fn with_probe(mut self, strategy: ProbeStrategy) -> Self {
        self.env.probe = strategy;
        self
    }

    /// Returns the script that is being run.
    pub fn script(&self) -> &Script {
        &self.script
    }

    /// Returns the command that is running or will run next, or `None` at the end of the script.
    pub fn current(&self) -> Option<&Directive> {
        (self.position < self.script.len()).then(|| self.script.command(self.position).0)
    }

    /// Returns the error that stopped the script early, if any.
    pub fn failure(&self) -> Option<&ScriptError> {
        self.failure.as_ref()
    }

    /// Returns the number of commands so far whose output differs from the recorded output.
    pub fn differences(&self) -> usize {
        self.differences
    }

    /// Returns whether the script has ended or failed.
    pub fn is_finished(&self) -> bool {
        self.failure.is_some() || self.position == self.script.len()
    }

    /// Applies an input and returns the resulting events. [`Input::Next`] runs one step. An input
    /// that [`check`](Self::check) rejects has no effect.
    pub fn apply(&mut self, input: &Input) -> Vec<Event> {
        if self.check(input).is_err() {
            return Vec::new();
        }
        match input {
            Input::Set(Setting::Probe(strategy)) => self.set_probe(*strategy),
            _ => self.step(),
        }
        std::mem::take(&mut self.env.events)
    }

    /// Checks whether an input is allowed. A script accepts only [`Setting::Probe`] and, until it
    /// has finished, [`Input::Next`].
    pub fn check(&self, input: &Input) -> Result<(), InputError> {
        match input {
            Input::Set(Setting::Probe(_)) => Ok(()),
            Input::Next if self.is_finished() => Err(InputError::NothingScheduled),
            Input::Next => Ok(()),
            _ => Err(InputError::ScriptRuns),
        }
    }

    /// Returns the current virtual time in milliseconds.
    pub fn now_ms(&self) -> u64 {
        self.env.now_ms
    }

    /// Returns the virtual time of the next step, or `None` if the script has finished.
    pub fn peek(&self) -> Option<u64> {
        (!self.is_finished()).then_some(self.env.now_ms + STEP_MS)
    }

    /// Returns the probe strategy of all nodes.
    pub fn probe(&self) -> ProbeStrategy {
        self.env.probe
    }

    /// Returns no violations, because a script is checked against its recorded output instead.
    pub fn violations(&self) -> &[Violation] {
        &[]
    }

    /// Sets the probe strategy of all existing and future nodes, and records a `ProbeSet` event.
    fn set_probe(&mut self, strategy: ProbeStrategy) {
        self.env.probe = strategy;
        for node in &mut self.env.nodes {
            node.config.probe_strategy = strategy;
            node.raw.raft_mut().set_probe_strategy(strategy);
        }
        self.env.events.push(Event::Lab(LabEvent::ProbeSet { strategy }));
    }

    /// Advances the virtual time and runs one step, which starts the next command or resumes the
    /// current one. A fatal error or a panic of a node is stored in `failure` and ends the script.
    fn step(&mut self) {
        self.env.now_ms += STEP_MS;
        let script = self.script.clone();
        let (directive, command) = script.command(self.position);
        let result = match self.running.take() {
            Some(running) => running.resume(&mut self.env, command),
            None => {
                self.env.line = directive.line;
                let (text, caption) = (directive.text.clone(), directive.caption.clone());
                self.env.events.push(Event::Lab(LabEvent::ScriptCommand {
                    line: directive.line,
                    text,
                    caption,
                }));
                runner::start_command(&mut self.env, command)
            }
        };
        let result = match self.env.panic.take() {
            Some(text) => Err(self.env.panic_error(text)),
            None => result,
        };
        match result {
            Ok(Some(running)) => self.running = Some(running),
            Ok(None) => self.finish_command(None),
            Err(CommandError::Printed(text)) => self.finish_command(Some(&text)),
            Err(CommandError::Fatal(error)) => {
                let reason = error.reason.to_string();
                self.failure = Some(error);
                self.finish_command(Some(&reason));
            }
        }
    }

    /// Ends the current command and moves to the next one. Records a `ScriptOutput` event that
    /// compares the command's output, followed by `error`, with the recorded output.
    fn finish_command(&mut self, error: Option<&str>) {
        let script = self.script.clone();
        let (directive, _) = script.command(self.position);
        let mut actual = self.env.out.take(error);
        if !actual.ends_with('\n') {
            actual.push('\n');
        }
        let expected = directive.expected.clone();
        let matches =
            self.failure.is_none() && expected.as_deref().is_none_or(|text| *text == actual);
        self.differences += usize::from(!matches);
        let expected = expected.unwrap_or_default();
        self.env.events.push(Event::Lab(LabEvent::ScriptOutput {
            line: directive.line,
            actual: actual.into(),
            expected,
            matches,
        }));
        self.position += 1;
    }
}
