//! The current run: its timeline, how it was started, and what the user has done in it.

pub mod client;
pub(super) mod commands;
pub mod compare;
pub mod demonstrations;
mod explanation;
pub mod faults;
mod history;
pub mod playback;
pub mod player;
pub mod selection;
pub mod settings;
pub mod setup;
pub(super) mod stored;
pub mod task;
pub mod undo;

use crate::mode::Drive;
use crate::store::base::options::Options;
use crate::store::base::saving::SaveState;
use crate::store::base::scenarios::{DEFAULT_SCENARIO, START_SCENARIO, is_built_in_scenario};
use ::history::HistoryReader;
use ::history::Period;
use causes::why::Answer;
use compare::Comparison;
use demonstrations::Demonstrations;
use diagram::meaning::Named;
use explanation::Explanation;
use faults::random::RandomFaults;
use narration::Narrator;
use script::library::DEFAULT_NODES;
use selection::calls::CallsState;
use selection::route::ShownRoute;
use setup::log_check::LogCheck;
use setup::origin::Origin;
use setup::{Setup, Source};
use std::cell::RefCell;
use std::rc::Rc;
use stops::Outline;
use timeline::Timeline;
use timeline::lab::Lab;
use undo::UndoStack;
use what_if::strategies::Finder;

/// A run and everything derived from it.
pub struct RunState {
    pub timeline: Timeline,
    pub setup: Setup,
    pub origin: Origin,
    pub user: UserActivity,
    pub undo_stack: UndoStack,
    pub(crate) random_faults: RandomFaults,
    pub log_check: LogCheck,
    readers: Readers,
    pub panels: Panels,
    pub save_state: Rc<SaveState>,
}

/// What the user has done in a run.
#[derive(Clone, Default)]
pub struct UserActivity {
    /// Whether the user has stepped, played or applied a command.
    pub has_moved: bool,
    /// Whether an input has been applied since the script ended.
    pub has_input: bool,
    /// Whether the user has typed into a field whose text is saved with the run.
    pub(in crate::store) has_typed: bool,
    /// Whether all of these inputs came with a link, so that the run is not this user's work.
    pub(in crate::store) is_received: bool,
    pub demonstrations: Demonstrations,
    /// The number of accepted proposals, used to number the next suggested value.
    pub proposal_count: u64,
}

/// The caches of the narration, the history, the stops and the backoffs.
#[derive(Default)]
struct Readers {
    explanation: Explanation,
    narrator: RefCell<Narrator>,
    history: RefCell<HistoryReader>,
    outline: RefCell<Outline>,
    backoffs: RefCell<Finder>,
}

/// What the tabs and the panels show of a run.
#[derive(Default)]
pub struct Panels {
    /// The item around which the History tab lists its items, if the user has asked for others than
    /// those near the current step.
    pub history_anchor: Option<usize>,
    /// The time to which the user has restricted the chart's figures.
    pub chart_period: Option<Period>,
    pub calls: CallsState,
    /// The answer in the Why panel, which closes when the run moves.
    pub why: Option<Answer>,
    /// Whether the user has asked for the chain of that answer.
    pub shows_why_chain: bool,
    /// The value that the panel defines instead.
    pub defined: Option<Named>,
    shown_route: ShownRoute,
    pub comparison: Comparison,
}

impl RunState {
    pub fn new(setup: Setup, timeline: Timeline) -> Self {
        RunState {
            log_check: LogCheck::new(&setup.source, timeline.lab()),
            origin: Origin::of(&setup),
            timeline,
            setup,
            user: UserActivity::default(),
            undo_stack: UndoStack::default(),
            random_faults: RandomFaults::default(),
            readers: Readers::default(),
            panels: Panels::default(),
            save_state: Rc::default(),
        }
    }

    /// Returns the simulator at the current position.
    pub fn lab(&self) -> &Lab {
        self.timeline.lab()
    }

    /// Returns the current position: the number of inputs applied so far.
    pub fn position(&self) -> usize {
        self.timeline.position()
    }

    pub(crate) fn drive(&self) -> Drive {
        if status::has_load(self.lab()) {
            Drive::SteadyWrites
        } else if self.random_faults.is_on {
            Drive::RandomFaults
        } else {
            Drive::Actions
        }
    }

    /// Returns whether a client is sending steady writes at the current position.
    pub(crate) fn is_under_load(&self) -> bool {
        self.drive() == Drive::SteadyWrites
    }

    /// Returns whether steady writes start at any step of the current branch.
    pub(crate) fn includes_load(&self) -> bool {
        self.timeline.inputs().interventions().any(|(_, input)| input.is_load())
    }

    /// Returns whether the current branch still has the script's inputs up to `position`. This is
    /// always true for a trace or an etcd test script.
    pub(super) fn reaches(&self, position: usize) -> bool {
        !self.lab().is_interactive() || position <= self.setup.notes_valid_until
    }

    /// Discards or updates the state that depends on the current step. Call this after every move.
    pub(super) fn record_step(&mut self) {
        self.readers.explanation = Explanation::default();
        self.panels.calls.invalidate();
        self.close_why();
        self.panels.shown_route = ShownRoute::default();
        self.sync_comparison();
    }

    pub(in crate::store) fn close_why(&mut self) {
        (self.panels.why, self.panels.defined) = (None, None);
    }

    /// Returns the run as a script without captions. For an etcd test script or a trace, returns
    /// the original text.
    pub(super) fn to_bare_script(&self) -> String {
        if self.lab().is_interactive() {
            script::write(&self.timeline)
        } else {
            self.setup.notes.text.clone()
        }
    }

    /// Recomputes how far the scenario's captions and commands apply, which is as far as the run's
    /// inputs match the scenario's.
    pub(crate) fn update_notes_validity(&mut self) {
        let inputs = &self.setup.notes.inputs;
        self.setup.notes_valid_until = inputs.common_prefix(self.timeline.inputs());
    }

    /// Returns a copy of the run whose current branch ends at `end`, as far as possible at the same
    /// position. A trace and an etcd test script still have their whole text.
    pub(crate) fn until(&self, end: usize) -> Self {
        let mut run = RunState::new(self.setup.clone(), self.timeline.clone());
        run.set_record(self.record());
        if end < run.timeline.len() {
            run.timeline.seek(end);
            run.timeline.branch_off();
            run.timeline.seek(self.position().min(end));
            run.setup.notes_valid_until = end.min(self.setup.notes_valid_until);
        }
        run
    }

    /// Starts the scenario that the options name or imply. Falls back to the default scenario if
    /// that one is unknown or fails.
    pub fn open(options: &Options) -> Self {
        let id = options.scenario.as_deref().filter(|id| is_built_in_scenario(id));
        let id = id.or(options.opens_start_page.then_some(START_SCENARIO));
        let source = Source::BuiltIn(id.unwrap_or(DEFAULT_SCENARIO).to_owned());
        let mut setup = Setup::new(source, options.nodes, options.seed, options.probe);
        let timeline = setup.start().unwrap_or_else(|_| {
            setup.source = Source::BuiltIn(DEFAULT_SCENARIO.to_owned());
            setup.nodes = DEFAULT_NODES;
            script::fresh_cluster(DEFAULT_NODES, setup.seed, setup.probe)
                .expect("the default scenario runs with 3 nodes and any seed")
        });
        Self::new(setup, timeline)
    }
}
