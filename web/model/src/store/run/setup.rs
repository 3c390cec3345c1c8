//! Starts runs from a built-in scenario or a custom script, with a node count, seed and probe
//! strategy.

pub(super) mod captions;
mod earlier_url;
pub mod log_check;
pub(super) mod opening;
pub mod origin;

use crate::store::base::diagram_choice::DiagramChoice;
use crate::store::base::scenarios::DEFAULT_SCENARIO;
use crate::store::base::{scenarios, stories};
use cluster::SimulatorVersion;
use cluster::rule::Rule;
use diagram::request::layers::{Layer, Layers};
use raft_core::ProbeStrategy;
use script::DiagramCue;
use script::library::{DEFAULT_NODES, DEFAULT_SEED};
use script::{self, Caption, OpenOptions, ScriptError};
use std::rc::Rc;
use std::sync::Arc;
use timeline::lab::Lab;
use timeline::{Inputs, Timeline};

/// Maximum size of a script.
pub(crate) const MAX_SCRIPT_BYTES: usize = 1 << 20;
/// Maximum size of a trace.
pub const MAX_TRACE_BYTES: usize = 64 << 20;
/// Maximum number of steps played when a trace is opened, so that the timeline can show its
/// duration.
const INITIAL_TRACE_STEPS: usize = 20_000;

/// Where the script of a run comes from.
#[derive(Clone, Debug, PartialEq)]
pub enum Source {
    /// The ID of a built-in scenario.
    BuiltIn(String),
    /// The text of a script or trace from a lesson, a link or the user.
    Custom(String),
}

/// Everything needed to start a run again.
#[derive(Clone, Debug, PartialEq)]
pub struct Setup {
    pub source: Source,
    /// The number of nodes. Only the default scenario uses it.
    pub nodes: u64,
    pub seed: u64,
    pub probe: ProbeStrategy,
    /// Whether the script's own seed and probe strategy apply, in place of the two above.
    pub uses_script_seed: bool,
    /// The position at which the run opened. The steps before it set the scene.
    pub start_position: usize,
    /// The captions and commands of the scenario.
    pub notes: Rc<ScenarioNotes>,
    /// The last position to which `notes` apply: the end of the scenario, or the point at which
    /// this run branched off from it.
    pub notes_valid_until: usize,
}

/// The captions and commands of a scenario, by position. An etcd test script has none.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ScenarioNotes {
    /// The source text of the script.
    pub text: String,
    /// The comments that precede commands, in order.
    pub captions: Vec<Caption>,
    /// The author's marks, in order.
    pub marks: Vec<MarkNote>,
    /// The one-based line and the starting position of each command, in order.
    pub commands: Vec<(usize, usize)>,
    /// For a script that was written from another one: the start of a caption's command, and the
    /// position at which that command ended in the original. Writing divides and merges commands.
    pub caption_places: Vec<(usize, usize)>,
    /// The inputs that the scenario produced. Empty for a trace, which has no notes.
    pub inputs: Inputs,
    /// The first command that failed and was skipped.
    pub divergence: Option<ScriptError>,
    /// The likely mistakes in the script.
    pub warnings: Vec<ScriptError>,
    /// Whether the script has an `ask` line.
    pub has_questions: bool,
    /// The diagram that its `look` commands choose.
    pub diagram: Option<DiagramChoice>,
}

/// A mark of a scenario.
#[derive(Clone, Debug, PartialEq)]
pub struct MarkNote {
    pub name: Arc<str>,
    /// The one-based line of the command.
    pub line: usize,
    pub position: usize,
    /// The last caption since the previous mark, which describes how the run reaches this mark.
    pub caption: Option<Caption>,
    /// The layers that the `look` commands since the previous mark hide.
    pub withheld: Layers,
}

impl MarkNote {
    pub(in crate::store) fn all_of(run: &script::Run, cues: &[DiagramCue]) -> Vec<Self> {
        // A caption before the first command describes the whole scenario, so no mark uses it.
        let mut first_line = run.commands.first().map_or(0, |(line, _)| *line);
        let note = |&(ref name, line, position): &(Arc<str>, usize, usize)| {
            let lines = std::mem::replace(&mut first_line, line + 1)..=line;
            let caption = run.captions.iter().rfind(|caption| lines.contains(&caption.line));
            let words =
                cues.iter().filter(|cue| lines.contains(&cue.line)).flat_map(|cue| &cue.hidden);
            let withheld = words.filter_map(|word| Layer::from_word(word)).collect();
            MarkNote { name: name.clone(), line, position, caption: caption.cloned(), withheld }
        };
        run.marks.iter().map(note).collect()
    }
}

impl ScenarioNotes {
    /// Returns the line number and text of the last command that started before `position`.
    pub(crate) fn command_at(&self, position: usize) -> Option<(usize, &str)> {
        let after = self.commands.partition_point(|(_, at)| *at < position);
        let (line, _) = self.commands.get(after.checked_sub(1)?)?;
        let text = self.text.lines().nth(line.checked_sub(1)?)?;
        Some((*line, text))
    }

    /// Returns the caption of the command that led to `position`. At position 0, returns the
    /// caption of the whole scenario.
    pub(crate) fn caption_at(&self, position: usize) -> Option<&Caption> {
        let first_line = self.commands.first().map_or(usize::MAX, |(line, _)| *line);
        let after = self.captions.partition_point(|caption| caption.position < position);
        let latest = self.captions.get(after.saturating_sub(1))?;
        let is_scenario_caption = latest.line < first_line;
        (is_scenario_caption == (position == 0)).then_some(latest)
    }

    /// Returns the starting position of the first command after `position`.
    pub(crate) fn next_command(&self, position: usize) -> Option<usize> {
        let next = self.commands.partition_point(|(_, at)| *at <= position);
        Some(self.commands.get(next)?.1)
    }

    /// Returns the position at which the command of a caption ends.
    pub(crate) fn end_of_command(&self, caption: &Caption) -> usize {
        let place = self.caption_places.iter().find(|(start, _)| *start == caption.position);
        let end = place.map(|(_, end)| *end).or_else(|| self.next_command(caption.position));
        end.unwrap_or(self.inputs.len())
    }

    /// Returns the position of the first caption, or 0 if there is none.
    pub(crate) fn first_caption_position(&self) -> usize {
        self.captions.first().map_or(0, |caption| caption.position)
    }

    /// Returns the starting position of the last command before `position`.
    pub(crate) fn previous_command(&self, position: usize) -> Option<usize> {
        let starts = self.commands.iter().map(|(_, at)| *at);
        starts.filter(|at| *at < position).max()
    }
}

impl Setup {
    /// Creates a setup that has not been started and so has no notes yet.
    pub fn new(source: Source, nodes: u64, seed: u64, probe: ProbeStrategy) -> Self {
        Setup {
            source,
            nodes,
            seed,
            probe,
            uses_script_seed: false,
            start_position: 0,
            notes: Rc::default(),
            notes_valid_until: 0,
        }
    }

    /// Creates a setup in which the script alone decides the run.
    pub(in crate::store) fn of_script(source: Source) -> Self {
        let setup = Setup::new(source, DEFAULT_NODES, DEFAULT_SEED, ProbeStrategy::default());
        Setup { uses_script_seed: true, ..setup }
    }

    /// Returns whether a step goes from one caption to the next: in a rule's story, and in a
    /// scenario with steady writes, whose captions are hundreds of stops apart.
    pub(crate) fn is_told_by_marks(&self) -> bool {
        let has_load = || self.notes.inputs.interventions().any(|(_, it)| it.is_load());
        self.story().is_some() || matches!(self.source, Source::BuiltIn(_)) && has_load()
    }

    /// Returns the rule whose story this is.
    pub(crate) fn story(&self) -> Option<Rule> {
        match &self.source {
            Source::BuiltIn(id) => stories::rule(id),
            Source::Custom(_) => None,
        }
    }

    /// Plays the script and returns its timeline. Also stores the notes and the opening position in
    /// `self`, and the script's seed and probe strategy if `uses_script_seed` is set. A trace is
    /// played for at most [`INITIAL_TRACE_STEPS`] and rewound to position 0.
    pub(in crate::store) fn start(&mut self) -> Result<Timeline, ScriptError> {
        let (source, nodes) = match &self.source {
            Source::BuiltIn(id) => {
                (scenarios::script(id), (id == DEFAULT_SCENARIO).then_some(self.nodes))
            }
            Source::Custom(text) => (text.clone(), None),
        };
        let options = OpenOptions {
            probe: (!self.uses_script_seed).then_some(self.probe),
            seed: (!self.uses_script_seed).then_some(self.seed),
            nodes,
        };
        let mut run =
            script::play(&source, &options).map_err(|mut errors| errors.swap_remove(0))?;
        if run.timeline.lab().recording().is_some() {
            while run.timeline.len() < INITIAL_TRACE_STEPS && run.timeline.step() {}
            run.timeline.seek(0);
        }
        self.start_position = run.timeline.position();
        if let (true, Lab::Cluster(cluster)) = (self.uses_script_seed, run.timeline.origin()) {
            self.seed = cluster.config().seed;
            self.probe = cluster.config().probe;
        }
        let timeline = run.timeline.clone();
        self.keep_notes(source, run);
        Ok(timeline)
    }

    /// Stores the captions and commands of the `run` that the script `text` has produced.
    pub(in crate::store) fn keep_notes(&mut self, text: String, run: script::Run) {
        let inputs = match run.timeline.lab().recording() {
            Some(_) => Inputs::default(),
            None => run.timeline.inputs().clone(),
        };
        self.notes_valid_until = inputs.len();
        // Reading the cues parses the script again, and most scripts have none.
        let has_cues = text.to_ascii_lowercase().contains("look");
        let cues = if has_cues { script::diagram_cues(&text, &run) } else { Vec::new() };
        self.notes = Rc::new(ScenarioNotes {
            diagram: DiagramChoice::of_cues(&cues),
            text,
            marks: MarkNote::all_of(&run, &cues),
            captions: run.captions,
            commands: run.commands,
            caption_places: Vec::new(),
            inputs,
            has_questions: !run.asks.is_empty(),
            divergence: run.departures.into_iter().next(),
            warnings: run.remarks,
        });
    }

    /// Stops showing the comments of the script as captions.
    pub(in crate::store) fn discard_captions(&mut self) {
        let notes = Rc::make_mut(&mut self.notes);
        notes.captions.clear();
        for mark in &mut notes.marks {
            mark.caption = None;
        }
    }
}

/// Returns the simulator version with this number. An unknown number is the current version.
pub(in crate::store) fn simulator_version(number: u64) -> SimulatorVersion {
    SimulatorVersion::from_number(number).unwrap_or_default()
}
