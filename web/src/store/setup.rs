//! What a run is started from: a built-in scenario or a person's script, the number of nodes, the seed, the probe strategy.
#[cfg(test)]
mod tests;

use super::Store;
use super::effect::Effect;
use super::run::RunState;
use super::scripts;
use crate::action::{Dialog, Run};
use crate::tenths::Tenths;
use course::challenge;
use course::link::Link;
use raft_core::ProbeStrategy;
use script::library::{DEFAULT_NODES, DEFAULT_SEED, FIRST_LIGHT};
use script::{self, Caption, OpenOptions, ScriptError};
use std::rc::Rc;
use timeline::lab::Lab;
use timeline::{Inputs, Timeline};

/// The scenario that the page opens with.
pub const OPENING: &str = FIRST_LIGHT;
/// The numbers of nodes to choose from.
pub const NODES: std::ops::RangeInclusive<u64> = 1..=9;
/// Upper limit for scripts, bytes.
pub const MAX_SCRIPT_BYTES: usize = 1 << 20;
/// Upper limit for traces, bytes.
pub const MAX_TRACE_BYTES: usize = 64 << 20;
/// Steps of a trace that are played when it is opened, so that the strip shows its whole duration.
const TRACE_STEPS: usize = 20_000;

#[derive(Clone, Debug, PartialEq)]
pub enum Source {
    /// A built-in scenario, by its id.
    BuiltIn(String),
    /// The text of a script that a person opened.
    Own(String),
}

/// What a run was started from.
#[derive(Clone, Debug, PartialEq)]
pub struct Setup {
    pub source: Source,
    /// Used if the scenario does not fix the number.
    pub nodes: u64,
    pub seed: u64,
    pub probe: ProbeStrategy,
    /// Whether the script fixes seed and strategy, as in a lesson.
    pub uses_script_seed: bool,
    /// The position at which the run opened; the steps before it prepare the scene.
    pub start: usize,
    /// Captions and commands of the scenario.
    pub notes: Rc<ScenarioNotes>,
    /// The last position for which `notes` are valid: the end of the scenario's own run, or the point where this run forked from it.
    pub notes_until: usize,
}

/// What the text of a scenario says about its run, by position; empty for a script of etcd's.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ScenarioNotes {
    pub text: String,
    /// Comments before commands, in order.
    pub captions: Vec<Caption>,
    /// For each command its line, from 1, and the position before it, in order.
    pub commands: Vec<(usize, usize)>,
    /// The scenario's inputs; empty for a trace, which has no notes.
    pub inputs: Inputs,
    /// The first command that could not be done, after which the run went on.
    pub departure: Option<ScriptError>,
}

impl ScenarioNotes {
    /// The command in progress at a position: the last one that began there or before.
    pub fn command_at(&self, position: usize) -> Option<(usize, &str)> {
        let after = self.commands.partition_point(|(_, at)| *at < position);
        let (line, _) = self.commands.get(after.checked_sub(1)?)?;
        let text = self.text.lines().nth(line.checked_sub(1)?)?;
        Some((*line, text))
    }

    /// The caption at a position: that of the command whose event led there, and in the beginning that of the whole scenario.
    pub fn caption_at(&self, position: usize) -> Option<&Caption> {
        let first_line = self.commands.first().map_or(usize::MAX, |(line, _)| *line);
        let after = self
            .captions
            .partition_point(|caption| caption.position < position);
        let latest = self.captions.get(after.saturating_sub(1))?;
        let is_of_scenario = latest.line < first_line;
        (is_of_scenario == (position == 0)).then_some(latest)
    }

    /// The position at which the next command begins.
    pub fn next_command(&self, position: usize) -> Option<usize> {
        let starts = self.commands.iter().map(|(_, at)| *at);
        starts.filter(|at| *at > position).min()
    }

    /// The position at which the first caption begins.
    pub fn first_command(&self) -> usize {
        self.captions.first().map_or(0, |caption| caption.position)
    }

    /// The position at which the previous command began.
    pub fn previous_command(&self, position: usize) -> Option<usize> {
        let starts = self.commands.iter().map(|(_, at)| *at);
        starts.filter(|at| *at < position).max()
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct ScriptDraft {
    pub text: String,
    /// Found when the text was last opened.
    pub problem: Option<ScriptError>,
}

impl Setup {
    /// What is not started yet.
    pub fn new(source: Source, nodes: u64, seed: u64, probe: ProbeStrategy) -> Self {
        Setup {
            source,
            nodes,
            seed,
            probe,
            uses_script_seed: false,
            start: 0,
            notes: Rc::default(),
            notes_until: 0,
        }
    }

    /// Starts the run, and records the scenario's notes and the opening position.
    pub(super) fn start(&mut self) -> Result<Timeline, ScriptError> {
        let (source, nodes) = match &self.source {
            Source::BuiltIn(id) => (scripts::script(id), (id == OPENING).then_some(self.nodes)),
            Source::Own(text) => (text.clone(), None),
        };
        let options = OpenOptions {
            probe: (!self.uses_script_seed).then_some(self.probe),
            seed: (!self.uses_script_seed).then_some(self.seed),
            nodes,
        };
        let mut run =
            script::play(&source, &options).map_err(|mut errors| errors.swap_remove(0))?;
        if run.timeline.lab().recording().is_some() {
            while run.timeline.len() < TRACE_STEPS && run.timeline.step() {}
            run.timeline.seek(0);
        }
        self.start = run.timeline.position();
        let inputs = match run.timeline.lab().recording() {
            Some(_) => Inputs::default(),
            None => run.timeline.inputs().clone(),
        };
        self.notes_until = inputs.len();
        self.notes = Rc::new(ScenarioNotes {
            text: source,
            captions: run.captions,
            commands: run.commands,
            inputs,
            departure: run.departures.into_iter().next(),
        });
        if let (true, Lab::Cluster(cluster)) = (self.uses_script_seed, run.timeline.lab()) {
            self.seed = cluster.config().seed;
            self.probe = cluster.config().probe;
        }
        Ok(run.timeline)
    }
}

/// Upper limit for a text of this kind, bytes.
fn size_limit(text: &str) -> usize {
    match trace::is_trace(text) {
        true => MAX_TRACE_BYTES,
        false => MAX_SCRIPT_BYTES,
    }
}

pub fn is_builtin(id: &str) -> bool {
    script::library::ALL.contains(&id)
}

impl Store {
    pub(super) fn reduce_run(&mut self, run: Run) -> bool {
        let opening = || Source::BuiltIn(OPENING.to_owned());
        match run {
            Run::Load(id) if is_builtin(&id) => {
                self.view.dialog = None;
                self.restart(&|setup| setup.source = Source::BuiltIn(id.clone()))
            }
            Run::Load(id) => self.notify("notice.unknown_scenario", vec![("id", id)]),
            Run::SetNodes(nodes) => self.restart(&|setup| {
                setup.source = opening();
                setup.nodes = nodes.clamp(*NODES.start(), *NODES.end());
            }),
            Run::SetSeed(seed) => self.restart(&|setup| setup.seed = seed),
            Run::SeedText(text) => self.seed_text(text.trim()),
            Run::SetProbe(probe) => self.restart(&|setup| setup.probe = probe),
            Run::Fresh => self.restart(&|setup| {
                *setup = Setup::new(opening(), DEFAULT_NODES, DEFAULT_SEED, Default::default());
            }),
            Run::Undo => self.undo(),
            Run::Redo => self.redo(),
            Run::Fork => self.fork(),
            Run::SavedRuns(runs) => super::replace(&mut self.saved_runs, runs),
            Run::Reopen(name) => self.reopen(&name),
            Run::SwitchBranch(branch) => self.switch_branch(branch),
            Run::OpenScript => {
                let changed = self.open_script();
                self.run.is_given = true;
                changed
            }
            Run::ScriptText(text) => self.write_script(text),
            Run::TakeScript => self.write_script(self.run_text()),
            Run::ScriptLoaded(text, at_once) => self.script_loaded(text, at_once),
            Run::FileUnreadable(why, name) => {
                // The library would hide the notice.
                self.view.dialog = None;
                self.fetch_ended();
                let limit = (MAX_TRACE_BYTES >> 20).to_string();
                self.notify(why, vec![("name", name), ("limit", limit)])
            }
            Run::OpenSource(address) => self.effect(Effect::FetchSource(address)),
            Run::SourceMissing(address) => {
                self.fetch_ended();
                let args = vec![("address", address)];
                self.notify("notice.no_source", args)
            }
            Run::CompareStrategies => self.compare_strategies(),
            Run::CompareBranch(branch) => self.compare_branch(branch),
        }
    }

    fn write_script(&mut self, text: String) -> bool {
        self.view.script = ScriptDraft {
            text,
            problem: None,
        };
        true
    }

    /// A script was loaded. The panel shows it if it is not to be opened at once, or if it has an error.
    fn script_loaded(&mut self, text: String, at_once: bool) -> bool {
        if self.is_too_big(&text) {
            self.fetch_ended();
            return true;
        }
        // A trace is never edited before it is opened.
        let is_dropped = !at_once && trace::is_trace(&text);
        let at_once = at_once || is_dropped;
        self.write_script(text);
        if at_once {
            self.open_script();
            self.run.is_given = is_dropped;
        }
        if is_dropped && self.to_text().is_none() {
            self.notify("notice.too_long_to_keep", Vec::new());
        }
        if !at_once || self.view.script.problem.is_some() {
            self.view.show_panel(Dialog::Script);
        }
        self.fetch_ended();
        true
    }

    /// Whether a text is too big to be opened. Then a notice says so.
    fn is_too_big(&mut self, text: &str) -> bool {
        let megabytes = |bytes: usize| {
            let tenths = bytes as f64 / f64::from(1 << 20) * 10.0;
            Tenths(tenths.ceil() / 10.0).to_string()
        };
        let (size, limit) = (text.len(), size_limit(text));
        let args = vec![("size", megabytes(size)), ("limit", megabytes(limit))];
        size > limit && self.notify("notice.too_big", args)
    }

    /// Opens the run of a link at its moment, and shows notices about it.
    pub(super) fn open_link(&mut self, link: &Link) {
        let mut opened = Setup {
            source: Source::Own(link.script.clone()),
            uses_script_seed: true,
            ..self.run.setup.clone()
        };
        let mut departure = None;
        let started = opened.start().or_else(|_| {
            let run = link.open().map_err(|mut errors| errors.swap_remove(0))?;
            departure = run.departures.into_iter().next();
            opened.source = Source::Own(script::write(&run.timeline));
            opened.start()
        });
        match started {
            Ok(timeline) => {
                departure = departure.or_else(|| opened.notes.departure.clone());
                let end = timeline.len();
                self.replace_run(opened, timeline);
                self.run.timeline.reach(link.position.unwrap_or(end));
                self.select_leader();
                self.show_position();
            }
            Err(error) => {
                self.notify("notice.link", vec![("why", error.to_string())]);
                return;
            }
        }
        if let Some(error) = departure {
            let args = vec![("why", error.to_string())];
            self.notify("notice.link_departs", args);
        }
        if !link.is_current_engine() {
            let engine = link.engine.chars().take(20).collect();
            self.notify("notice.link_engine", vec![("engine", engine)]);
        }
        if let Some(id) = challenge::named(link) {
            let id = id.chars().take(60).collect();
            self.notify("notice.link_result", vec![("id", id)]);
        }
    }

    fn seed_text(&mut self, text: &str) -> bool {
        match text.parse() {
            Ok(seed) => self.reduce_run(Run::SetSeed(seed)),
            Err(_) => {
                let shown = text.chars().take(40).collect();
                self.notify(
                    "option.seed",
                    vec![("value", shown), ("used", self.run.setup.seed.to_string())],
                )
            }
        }
    }

    /// Starts another run, from a change of what this one was started from.
    fn restart(&mut self, change: &dyn Fn(&mut Setup)) -> bool {
        let mut setup = self.run.setup.clone();
        change(&mut setup);
        setup.uses_script_seed = false;
        match setup.start() {
            Ok(timeline) => self.replace_run(setup, timeline),
            Err(error) => self.notify("notice.cannot_start", vec![("why", error.to_string())]),
        }
    }

    pub(super) fn replace_run(&mut self, setup: Setup, timeline: Timeline) -> bool {
        // Nobody misses the run of the lesson before, or of the step of a path.
        let is_own = self.study.lesson.is_none() && self.run.part_of_path.is_none();
        let was_touched = self.run.touched && is_own;
        self.switch_run(RunState::new(setup, timeline));
        if was_touched {
            let undo = ("notice.undo", Run::Undo.into());
            self.view.notices.offer("notice.new_run", Vec::new(), undo);
        }
        true
    }

    fn open_script(&mut self) -> bool {
        let text = self.view.script.text.clone();
        if self.is_too_big(&text) {
            return true;
        }
        // Numbers of messages and stages fit only the run that the script was written for.
        let names_seed = |line: &str| line.starts_with("cluster ") && line.contains(" seed=");
        // Nor does a step of a path depend on the one before it.
        let is_step = self.pending.as_ref().is_some_and(|it| it.is_script_of_path);
        let mut setup = Setup {
            uses_script_seed: is_step || text.lines().any(names_seed),
            source: Source::Own(text),
            ..self.run.setup.clone()
        };
        match setup.start() {
            Ok(timeline) => {
                self.view.dialog = None;
                self.replace_run(setup, timeline)
            }
            Err(error) => {
                self.view.script.problem = Some(error);
                true
            }
        }
    }

    /// The run as a script; for a script of etcd's or a trace, the original text.
    pub fn run_text(&self) -> String {
        match self.lab().is_open() {
            true => script::write(&self.run.timeline),
            false => self.run.setup.notes.text.clone(),
        }
    }

    fn switch_branch(&mut self, branch: usize) -> bool {
        if branch >= self.run.timeline.branches().len() {
            return false;
        }
        self.pause();
        let before = self.cursor();
        self.run.timeline.switch(branch);
        self.record_act(before);
        self.timeline_changed();
        true
    }
}
