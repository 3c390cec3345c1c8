//! Opens an example run for a branch in the source or for a search result, and returns from it.
#[cfg(test)]
mod tests;

use crate::store::Store;
use crate::store::base::prefs::Tab;
use crate::store::run::setup::{Setup, Source};
use crate::store::run::{OpenExample, RunState};
use crate::store::study::OpenActivity;
use analysis::calls::SourceTarget;
use analysis::examples::{self, Example, ExampleRun, Listing};
use script::library::{DEFAULT_NODES, DEFAULT_SEED};

impl Store {
    /// Replaces the run with an example in which `function` takes its branch `index`, and moves the
    /// source cursor into that branch.
    pub(super) fn open_branch(&mut self, function: &str, index: usize) {
        let Some(Listing::Example(example)) = examples::listing(function, index) else {
            return;
        };
        let Some(mut run) = start(example) else {
            return;
        };
        let origin = self.prepare_way_back();
        run.example = Some(OpenExample { position: example.position, origin });
        self.switch_run(run, OpenActivity::default());
        self.player().seek(example.position);
        let calls = &self.run.step_calls().calls;
        let call = calls.spelled(function).nth(example.occurrence);
        self.show_in_source(
            call.and_then(|call| calls.in_branch(call, index)).map(SourceTarget::Line),
        );
    }

    /// Replaces the run with the example that the search offers for a name.
    pub(super) fn open_found_example(&mut self, query: &str) {
        let origin = self.prepare_way_back();
        self.open_example(query);
        self.run.example = Some(OpenExample { position: self.position(), origin });
    }

    /// Keeps the current run for Undo, unless it is an example without user input. Returns the
    /// source location that was selected before the first example was opened.
    fn prepare_way_back(&mut self) -> Option<SourceTarget> {
        self.run.has_user_moved = self.run.example.is_none() || self.run.has_user_input;
        match self.run.example {
            Some(open) => open.origin,
            None => self.playback.subject(&self.run),
        }
    }

    /// Returns to the run and the call from which the first of the examples was opened.
    pub(super) fn leave_example(&mut self) {
        let Some(OpenExample { origin, .. }) = self.run.example else {
            return;
        };
        while self.run.example.is_some() && self.return_to_previous_run() {}
        self.show_in_source(origin);
    }

    fn show_in_source(&mut self, subject: Option<SourceTarget>) {
        if let Some(subject) = subject {
            let position = self.position();
            self.inspector().open_source_at(position, subject);
            // Outside a lesson, an embed shows the source only together with its tabs.
            if !self.screen().in_lesson() {
                self.view.prefs.tab = Tab::Calls;
                self.reveal_tabs();
            }
        }
    }
}

fn start(example: Example) -> Option<RunState> {
    let (source, uses_script_seed) = match example.run {
        ExampleRun::Scenario(id) => (Source::BuiltIn(id.to_owned()), false),
        ExampleRun::Script(text) => (Source::Custom(text.to_owned()), true),
    };
    let defaults = Setup::new(source, DEFAULT_NODES, DEFAULT_SEED, Default::default());
    let mut setup = Setup { uses_script_seed, ..defaults };
    let timeline = setup.start().ok()?;
    Some(RunState::new(setup, timeline))
}
