//! etcd's interaction tests as a laboratory: a script in the grammar of [`datadriven`] is run in micro-steps (one
//! Ready, one message, one storage message or one simple command each), and the output of each command equals that of
//! etcd's harness, byte for byte.
//!
//! The nodes here have no staged hosts: as in etcd's `rafttest`, a Ready is stored, applied, sent and acknowledged at
//! once, or, with async storage writes, handed to an append and an apply thread that commands drive.
mod add_nodes;
mod arguments;
mod command;
mod drive;
mod env;
mod inspect;
mod output;
mod play;
mod process_ready;
mod read;
mod script;
mod storage;
mod storage_threads;
mod verdict;
mod views;
mod work;

pub use arguments::{is_command, names};
pub use script::Script;
pub use storage::HistoryStorage;
pub use verdict::{judge, outputs};

use cluster::event::{Event, LabEvent, Violation};
use cluster::input::{Input, Refusal, Setting};
use datadriven::{Directive, ScriptError};
use env::{Env, Halt};
use play::Running;
use raft_core::ProbeStrategy;
use std::sync::Arc;

/// Virtual time of a micro-step, ms. Scripts have no time; the page needs some to show them in.
pub const STEP_MS: u64 = 20;

/// A running script.
#[derive(Clone, Debug, PartialEq)]
pub struct Interaction {
    script: Arc<Script>,
    /// Index of the current command, or of the next one.
    position: usize,
    /// The current command, between two of its steps.
    running: Option<Running>,
    /// Why the script cannot continue.
    failure: Option<ScriptError>,
    env: Env,
}

impl Interaction {
    pub fn new(script: Script) -> Self {
        Self {
            script: Arc::new(script),
            position: 0,
            running: None,
            failure: None,
            env: Env::default(),
        }
    }

    /// Sets the probe strategy of all nodes.
    pub fn with_probe(mut self, strategy: ProbeStrategy) -> Self {
        self.env.probe = strategy;
        self
    }

    pub fn script(&self) -> &Script {
        &self.script
    }

    /// The current command, or the next one; `None` at the end.
    pub fn current(&self) -> Option<&Directive> {
        (self.position < self.script.len()).then(|| self.script.command(self.position).0)
    }

    /// Why the script stopped before its end.
    pub fn failure(&self) -> Option<&ScriptError> {
        self.failure.as_ref()
    }

    pub fn is_finished(&self) -> bool {
        self.failure.is_some() || self.position == self.script.len()
    }

    /// `Lab::apply`.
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

    /// `Lab::check`: a script accepts [`Input::Next`] and [`Setting::Probe`].
    pub fn check(&self, input: &Input) -> Result<(), Refusal> {
        match input {
            Input::Set(Setting::Probe(_)) => Ok(()),
            Input::Next if self.is_finished() => Err(Refusal::NothingScheduled),
            Input::Next => Ok(()),
            _ => Err(Refusal::ScriptRuns),
        }
    }

    /// `Lab::now_ms`.
    pub fn now_ms(&self) -> u64 {
        self.env.now_ms
    }

    /// `Lab::peek`.
    pub fn peek(&self) -> Option<u64> {
        (!self.is_finished()).then_some(self.env.now_ms + STEP_MS)
    }

    /// `Lab::probe`.
    pub fn probe(&self) -> ProbeStrategy {
        self.env.probe
    }

    /// `Lab::violations`: scripts are judged by their recorded output instead.
    pub fn violations(&self) -> &[Violation] {
        &[]
    }

    fn set_probe(&mut self, strategy: ProbeStrategy) {
        self.env.probe = strategy;
        for node in &mut self.env.nodes {
            node.config.probe_strategy = strategy;
            node.raw.raft_mut().set_probe_strategy(strategy);
        }
        self.env
            .events
            .push(Event::Lab(LabEvent::ProbeSet { strategy }));
    }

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
                play::begin(&mut self.env, command)
            }
        };
        let result = match self.env.panic.take() {
            Some(text) => Err(self.env.panics(text)),
            None => result,
        };
        match result {
            Ok(Some(running)) => self.running = Some(running),
            Ok(None) => self.finish(None),
            Err(Halt::Answer(text)) => self.finish(Some(&text)),
            Err(Halt::Error(error)) => {
                let reason = error.reason();
                self.failure = Some(error);
                self.finish(Some(&reason));
            }
        }
    }

    /// Ends a command and compares its output.
    fn finish(&mut self, error: Option<&str>) {
        let script = self.script.clone();
        let (directive, _) = script.command(self.position);
        let mut actual = self.env.out.take(error);
        if !actual.ends_with('\n') {
            actual.push('\n');
        }
        let expected = directive.expected.clone();
        let matches =
            self.failure.is_none() && expected.as_deref().is_none_or(|text| *text == actual);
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
