//! Runs the commands of a scenario on a timeline.
mod clock;
mod delivery;
mod replay;
mod unmet;

pub use replay::Replay;

use super::command::{self, ClientSetting, Command};
use super::commands;
use super::file::{Scenario, Step};
use super::limits::{MARK_LIMIT, MEGABYTE, OPERATION_LIMIT, OUTPUT_MB, step_operations};
use super::predicate::leader;
use super::question::Question;
use super::run::{Caption, Goal, Print, Run, SelectionCue};
use super::scope::Scope;
use super::show;
use super::subject_cue::SubjectCue;
use cluster::Cluster;
use cluster::event::{Event, MachineEvent};
use cluster::input::{Input, NetworkInput, NodeInput, Setting};
use etcd_scripts::Reason;
use etcd_scripts::ScriptError;
use std::cell::Cell;
use std::sync::Arc;
use timeline::Timeline;
use timeline::lab::Lab;

/// What happens when a command fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OnFailure {
    /// The run ends with the error.
    Stop,
    /// The error is added to [`Run::departures`] and the next command runs.
    Continue,
}

/// Creates the cluster and runs the commands of a scenario. Returns the run, and the error that
/// stopped it if there was one.
///
/// # Errors
/// Fails if the cluster configuration is invalid.
pub(super) fn run(
    scenario: &Scenario,
    steps: &mut dyn Iterator<Item = Step>,
    on_failure: OnFailure,
) -> Result<(Run, Option<ScriptError>), ScriptError> {
    let mut player = Player::for_scenario(scenario, on_failure)?;
    let failure = player.start_nodes(scenario).and_then(|()| player.play_steps(steps)).err();
    Ok((player.finish(), failure))
}

/// Runs steps on an existing timeline. Returns the timeline with the error that stopped the run, or
/// else the error of the first skipped command.
pub(super) fn continue_run(
    timeline: Timeline,
    steps: &mut dyn Iterator<Item = Step>,
) -> (Timeline, Option<ScriptError>) {
    let mut player = Player::new(timeline, 1);
    let failure = player.play_steps(steps).err();
    let departure = player.run.departures.into_iter().next();
    (player.run.timeline, failure.or(departure))
}

/// Executes commands and collects their results in a [`Run`].
struct Player {
    run: Run,
    /// The 1-based line of the current command.
    line: usize,
    /// The name of the current command, if it takes steps that the script does not spell out.
    stepping_command: Option<&'static str>,
    /// Whether any node has panicked during this run.
    panicked: bool,
    /// Whether the current command failed because the cluster rejected it.
    rejected: bool,
    on_failure: OnFailure,
    /// The work done so far, which [`OPERATION_LIMIT`] bounds.
    operations: Cell<usize>,
    printed_bytes: usize,
}

impl Player {
    fn new(timeline: Timeline, line: usize) -> Self {
        Self {
            run: Run::new(timeline),
            line,
            stepping_command: None,
            panicked: false,
            rejected: false,
            on_failure: OnFailure::Stop,
            operations: Cell::new(0),
            printed_bytes: 0,
        }
    }

    /// Creates the cluster of a scenario. Fails if its configuration is invalid.
    fn for_scenario(scenario: &Scenario, on_failure: OnFailure) -> Result<Self, ScriptError> {
        let setup = &scenario.setup;
        let cluster = Cluster::new(setup.config.clone())
            .map_err(|error| ScriptError::new(scenario.line, error.to_string()))?;
        let mut player = Player::new(Timeline::new(Lab::Cluster(cluster)), scenario.line);
        player.record_caption(&scenario.caption);
        player.run.remarks.clone_from(&scenario.warnings);
        player.on_failure = on_failure;
        Ok(player)
    }

    /// Starts the members that bootstrap, and then the nodes that are not members.
    fn start_nodes(&mut self, scenario: &Scenario) -> Result<(), ScriptError> {
        let starts = self.run.timeline.lab().cluster().map_or(0, Cluster::last_bootstrap_index);
        self.push_repeatedly(&[Input::Next], starts)?;
        if scenario.setup.extra_nodes > 0 {
            self.warn(
                "some nodes are not listed in `voters` or `learners`, so they start outside the \
                 configuration"
                    .to_string(),
            );
        }
        self.push_repeatedly(&[Input::AddNode], scenario.setup.extra_nodes)
    }

    fn finish(mut self) -> Run {
        self.evaluate_answers_at_marks();
        self.run
    }

    fn play_steps(&mut self, steps: &mut dyn Iterator<Item = Step>) -> Result<(), ScriptError> {
        for step in steps {
            self.play_step(&step)?;
        }
        Ok(())
    }

    /// Records the caption and position of one command and runs it. With [`OnFailure::Continue`],
    /// an error is added to [`Run::departures`] instead of being returned. The same applies to a
    /// rejected command after a node has panicked, because older scripts were written when a panic
    /// did not stop the node.
    fn play_step(&mut self, step: &Step) -> Result<(), ScriptError> {
        self.begin_step(step);
        match self.execute(&step.command) {
            Err(error)
                if self.on_failure == OnFailure::Continue || self.rejected && self.panicked =>
            {
                self.run.departures.push(error);
                Ok(())
            }
            result => result,
        }
    }

    fn begin_step(&mut self, step: &Step) {
        self.line = step.line;
        self.record_caption(&step.caption);
        let position = self.run.timeline.position();
        self.run.commands.push((step.line, position));
        self.rejected = false;
    }

    fn warn(&mut self, reason: String) {
        let warning = self.error(reason);
        self.run.remarks.push(warning);
    }

    /// Adds a warning unless the current line has one, which a `repeat` would multiply.
    fn warn_once(&mut self, reason: Reason) {
        if self.run.remarks.last().is_none_or(|last| last.line != self.line) {
            self.run.remarks.push(self.error(reason));
        }
    }

    /// Notes that the cluster rejected the current command, and returns the error.
    fn reject(&mut self, reason: impl Into<Reason>) -> ScriptError {
        self.rejected = true;
        self.error(reason)
    }

    fn execute(&mut self, command: &Command) -> Result<(), ScriptError> {
        self.spend(1)?;
        let (line, position) = (self.line, self.run.timeline.position());
        self.stepping_command = match command {
            Command::Run(_) | Command::RunUntil { .. } => Some("run"),
            Command::Stabilize(_) => Some("stabilize"),
            Command::Expect { .. } => Some("expect"),
            _ => None,
        };
        match command {
            Command::Inputs { inputs, times } => self.push_repeatedly(inputs, *times)?,
            Command::SetKeeping { inputs, kept } => {
                inputs.iter().try_for_each(|input| self.push(self.keeping(input, *kept)))?;
            }
            Command::Sequence(commands) => commands.iter().try_for_each(|one| self.execute(one))?,
            Command::NeedsLeader { statement, nodes } => {
                let leader = leader(&self.run.timeline.lab().node_summaries()).map(|node| node.id);
                let leader = leader.ok_or_else(|| {
                    self.error(Reason::NoLeader { command: statement.to_string() })
                })?;
                let scope = Scope::new(*nodes);
                let command = command::compile(&statement.resolve_leader(leader), &scope);
                let command =
                    command.map_err(|error| self.error(format!("expected {}", error.expected)))?;
                self.execute(&command)?;
            }
            Command::StageTo { input, last } => self.run_stages_until(input, *last)?,
            Command::Print(expression) => {
                let value = expression.value_at(&mut self.run.timeline, position);
                let value = value.map_or("nothing".to_string(), |value| value.to_string());
                self.print(format!("{expression} is {value}"))?;
            }
            Command::Show(show) => self.print(show::output(show, &self.run.timeline))?,
            Command::Stabilize(nodes) => self.stabilize(nodes)?,
            Command::Messages(action, pattern) => self.apply_to_messages(*action, pattern)?,
            Command::Run(ms) => self.run_for(*ms)?,
            Command::RunUntil { condition, max_ms } => self.run_until(condition, *max_ms)?,
            Command::Mark(name) => self.add_mark(name)?,
            Command::Expect { condition, for_ms } => self.expect(condition, *for_ms)?,
            Command::Ask(question, _) => self.record_question(question),
            Command::Goal(goal) => self.run.goals.push(Goal {
                line,
                position,
                condition: goal.condition.resolve_marks(&mut self.run.timeline),
                ..*goal
            }),
            Command::Look { selection, diagram, subject, .. } => {
                if let Some(cue) = subject {
                    self.check_subject(cue)?;
                }
                diagram
                    .iter()
                    .flat_map(|cue| &cue.since)
                    .try_for_each(|name| self.expect_earlier(name))?;
                self.run.looks.extend(selection.map(|look| SelectionCue {
                    line,
                    position,
                    ..look
                }));
            }
        }
        Ok(())
    }

    /// Returns `input` with the current value of the `kept` setting. In the scripts of earlier
    /// simulator versions, that setting returns to its default.
    fn keeping(&self, input: &Input, kept: ClientSetting) -> Input {
        let cluster = self.run.timeline.lab().cluster();
        let cluster = cluster.filter(|it| it.config().version.reads_scripts_strictly());
        let mut input = input.clone();
        if let (Input::Set(Setting::Client { timeout_ms, retries }), Some(cluster)) =
            (&mut input, cluster)
        {
            match kept {
                ClientSetting::Timeout => *timeout_ms = cluster.retry_policy().0,
                ClientSetting::Retries => *retries = cluster.retry_policy().1,
            }
        }
        input
    }

    /// Counts work, and fails if the run has done more than [`OPERATION_LIMIT`] operations.
    fn spend(&self, operations: usize) -> Result<(), ScriptError> {
        self.operations.update(|spent| spent.saturating_add(operations));
        if self.operations.get() <= OPERATION_LIMIT {
            return Ok(());
        }
        Err(self.error(format!(
            "the scenario takes more than {OPERATION_LIMIT} operations; run it for less time, or \
             with fewer entries and waiting messages"
        )))
    }

    /// Records the output of a command, and fails if the run has printed more than [`OUTPUT_MB`].
    fn print(&mut self, text: String) -> Result<(), ScriptError> {
        self.spend(text.len())?;
        self.printed_bytes += text.len();
        if self.printed_bytes > OUTPUT_MB * MEGABYTE {
            return Err(self
                .error(format!("the scenario prints more than {OUTPUT_MB} MB; print less often")));
        }
        self.run.prints.push(Print {
            line: self.line,
            position: self.run.timeline.position(),
            text,
        });
        Ok(())
    }

    /// Adds a caption at the current position, unless its untranslated text is empty.
    fn record_caption(&mut self, caption: &Caption) {
        if !caption.text.is_empty() {
            self.run
                .captions
                .push(Caption { position: self.run.timeline.position(), ..caption.clone() });
        }
    }

    /// Returns an error at the line of the current command.
    fn error(&self, reason: impl Into<Reason>) -> ScriptError {
        ScriptError::new(self.line, reason)
    }

    /// Applies an input to the timeline. Sets `rejected` if the timeline rejects the input, and
    /// `panicked` if the input makes a node panic.
    fn push(&mut self, input: Input) -> Result<(), ScriptError> {
        if let Err(error) = self.run.timeline.push(input.clone()) {
            let spelled = commands::command_text(&input);
            let command = abbreviated(self.stepping_command.unwrap_or(&spelled));
            return Err(self.reject(Reason::Rejected { command, error }));
        }
        if should_have_effect(&input) && self.run.timeline.events().is_empty() {
            self.warn_once(Reason::NoEffect { command: commands::command_text(&input) });
        }
        let panicked =
            |event: &Event| matches!(event, Event::Machine(MachineEvent::Panicked { .. }));
        self.panicked |= self.run.timeline.events().iter().any(panicked);
        self.spend(step_operations(&self.run.timeline))
    }

    fn push_repeatedly(&mut self, inputs: &[Input], times: u64) -> Result<(), ScriptError> {
        for _ in 0..times {
            for input in inputs {
                self.push(input.clone())?;
            }
        }
        Ok(())
    }

    /// Names the current position, and fails if the run then has more than [`MARK_LIMIT`] marks.
    fn add_mark(&mut self, name: &str) -> Result<(), ScriptError> {
        self.run.timeline.name_position(name);
        let position = self.run.timeline.position();
        self.run.marks.push((Arc::from(name), self.line, position));
        match self.run.timeline.names().len() {
            0..=MARK_LIMIT => Ok(()),
            _ => Err(self.error(format!("the scenario has more than {MARK_LIMIT} marks"))),
        }
    }

    fn expect_earlier(&self, name: &str) -> Result<(), ScriptError> {
        let marks = self.run.marks.iter().map(|(mark, ..)| mark);
        let mut names = marks.chain(self.run.asks.iter().map(|question| &question.id));
        let is_known = names.any(|known| **known == *name);
        is_known
            .then_some(())
            .ok_or_else(|| self.error(format!("no earlier mark or question is named `{name}`")))
    }

    fn check_subject(&self, cue: &SubjectCue) -> Result<(), ScriptError> {
        let timeline = &self.run.timeline;
        self.spend(timeline.chronicle().flights().len())?;
        let cue = SubjectCue { position: timeline.position(), ..cue.clone() };
        cue.check(&self.run).map_err(|reason| self.error(reason))
    }

    /// Records a question. Its answer is evaluated now unless it depends on a mark.
    fn record_question(&mut self, question: &Question) {
        let timeline = &self.run.timeline;
        let depends_on_marks = question.at.is_some() || question.answer.refers_to_marks();
        let right = if depends_on_marks {
            None
        } else {
            question.answer.value(timeline.lab(), timeline.names())
        };
        self.run.asks.push(Question {
            line: self.line,
            position: timeline.position(),
            right,
            ..question.clone()
        });
    }

    /// Evaluates the answers that refer to a mark. This runs last, when every mark is known.
    fn evaluate_answers_at_marks(&mut self) {
        let Run { timeline, asks, .. } = &mut self.run;
        for ask in asks {
            let position = match &ask.at {
                Some(mark) => timeline.named(mark),
                None if ask.answer.refers_to_marks() => Some(ask.position),
                None => None,
            };
            if let Some(position) = position {
                ask.right = ask.answer.value_at(timeline, position);
            }
        }
    }
}

/// Cuts a command with a long value, so that an error which quotes it stays readable.
fn abbreviated(command: &str) -> String {
    const MAX_CHARACTERS: usize = 80;
    match command.char_indices().nth(MAX_CHARACTERS) {
        Some((end, _)) => format!("{}…", &command[..end]),
        None => command.to_owned(),
    }
}

/// Returns whether an input is a partition, or ends a particular fault. If it changes nothing, it
/// probably names the wrong nodes.
fn should_have_effect(input: &Input) -> bool {
    use NetworkInput::{HoldLink, Partition, Uncut};
    matches!(
        input,
        Input::Network(Partition { .. } | Uncut { .. } | HoldLink { on: false, .. })
            | Input::Node(_, NodeInput::StallDisk { on: false })
    )
}

#[cfg(test)]
mod tests;
