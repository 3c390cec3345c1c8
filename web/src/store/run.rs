//! The current run.

use super::causes::Causes;
use super::compare::Comparison;
use super::history::Acts;
use super::options::Options;
use super::recent::Recent;
use super::setup::{OPENING, Setup, Source, is_builtin};
use script::library::DEFAULT_NODES;
use timeline::Timeline;

pub struct RunState {
    /// Numbers the runs of this page.
    pub number: u32,
    pub timeline: Timeline,
    pub setup: Setup,
    /// For undo.
    pub acts: Acts,
    pub recent: Recent,
    /// Why the Progress of followers changed.
    pub causes: Causes,
    pub comparison: Comparison,
    /// The positions at which it begins and ends as a script of a path.
    pub part_of_path: Option<(usize, usize)>,
    /// The positions at which → stops while a scenario is told, in order; empty before that.
    pub stops: Vec<usize>,
    /// Number of accepted proposals; numbers the next suggestion.
    pub proposals: u64,
    /// Whether a person stepped, played or acted in it.
    pub touched: bool,
    /// Whether a person gave its text, which the address of the page does not bring back.
    pub is_given: bool,
    /// Whether a person changed it; only such runs are saved.
    pub changed: bool,
    /// The saved run that this one continues and replaces.
    pub from: Option<String>,
}

impl RunState {
    pub fn new(setup: Setup, timeline: Timeline) -> Self {
        RunState {
            number: 0,
            timeline,
            setup,
            acts: Acts::default(),
            recent: Recent::default(),
            causes: Causes::default(),
            comparison: Comparison::default(),
            stops: Vec::new(),
            part_of_path: None,
            proposals: 0,
            touched: false,
            is_given: false,
            changed: false,
            from: None,
        }
    }

    /// Updates up to which position the notes of the scenario are valid: as long as the inputs are the scenario's.
    pub fn update_notes_until(&mut self) {
        let inputs = &self.setup.notes.inputs;
        self.setup.notes_until = inputs.common_prefix(self.timeline.inputs());
    }

    /// Starts the scenario of the options; falls back to the opening scenario if it is unknown or fails.
    pub fn open(options: &Options) -> Self {
        let id = options.scenario.as_deref().filter(|id| is_builtin(id));
        let source = Source::BuiltIn(id.unwrap_or(OPENING).to_owned());
        let mut setup = Setup::new(source, options.nodes, options.seed, options.probe);
        let timeline = setup.start().unwrap_or_else(|_| {
            setup.source = Source::BuiltIn(OPENING.to_owned());
            setup.nodes = DEFAULT_NODES;
            script::fresh(DEFAULT_NODES, setup.seed, setup.probe)
                .expect("the opening scenario runs with 3 nodes and any seed")
        });
        Self::new(setup, timeline)
    }
}
