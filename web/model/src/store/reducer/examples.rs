//! Opens an example run for a branch in the source or for a search result, and returns from it.
#[cfg(test)]
mod tests;

use crate::action::{Action, Code};
use crate::store::Store;
use crate::store::base::prefs::Tab;
use crate::store::run::RunState;
use crate::store::run::setup::origin::OpenExample;
use crate::store::run::setup::{Setup, Source};
use crate::store::study::OpenActivity;
use causes::calls::{SourceTarget, call_name};
use causes::examples::{self, Example, ExampleRun};
use script::library::{DEFAULT_NODES, DEFAULT_SEED};

impl Store {
    /// Replaces the run with an example in which `function` takes its branch `index`, and moves the
    /// source cursor into that branch.
    pub(super) fn open_branch(&mut self, function: &'static str, index: usize) {
        let Some(example) = examples::of_branch(function, index) else {
            return;
        };
        let Some(mut run) = start(example) else {
            return;
        };
        let quote = self.searched_quote();
        run.origin.example = Some(OpenExample {
            call: Some((example.position, function)),
            ..self.prepare_way_back(quote.is_some())
        });
        self.switch_run(run, OpenActivity::default());
        self.player().seek(example.position);
        let calls = &self.run.step_calls().calls;
        let call = calls.spelled(function).nth(example.occurrence);
        self.show_in_source(
            call.and_then(|call| calls.in_branch(call, index)).map(SourceTarget::Line),
        );
        self.move_cursor_to(quote);
    }

    /// Replaces the run with the example that the search offers for a name.
    pub(super) fn open_found_example(&mut self, query: &str) {
        let quote = self.searched_quote();
        let example = self.prepare_way_back(true);
        self.open_example(query);
        self.run.origin.example = Some(example);
        self.move_cursor_to(quote);
    }

    /// Returns the code that the open search looks for inside a function.
    fn searched_quote(&self) -> Option<&'static str> {
        let search = self.run.panels.calls.search.as_ref()?;
        search.names.get(search.expanded)?.quote()
    }

    fn move_cursor_to(&mut self, quote: Option<&str>) {
        if let Some((quote, selected)) = quote.zip(self.playback.selected_call(&self.run))
            && let Some(cursor) = selected.step.calls.on_quote(selected.index, quote)
        {
            self.run.panels.calls.chosen = Some(SourceTarget::Line(cursor));
        }
    }

    /// Keeps the current run for Undo if the user may want it back, and returns the ways back from
    /// the example that is about to replace it.
    fn prepare_way_back(&mut self, is_found: bool) -> OpenExample {
        // A new search replaces the previous one's example, or they would push the user's run out.
        if is_found && !self.run.user.has_input {
            self.return_to_found();
        }
        let (subject, open) = (self.playback.subject(&self.run), self.run.origin.example);
        let leaves_found = !is_found && open.is_some_and(|it| it.is_found);
        let found_origin = if leaves_found {
            self.playback.selected_call(&self.run).map(|it| call_name(it.call())).zip(subject)
        } else if is_found {
            None
        } else {
            open.and_then(|it| it.found_origin)
        };
        self.run.user.has_moved = open.is_none() || self.run.user.has_input || leaves_found;
        OpenExample {
            call: None,
            origin: open.map_or(subject, |it| it.origin),
            is_found,
            found_origin,
            replaces_lesson: open.map_or(self.screen().in_lesson(), |it| it.replaces_lesson),
        }
    }

    pub(super) fn return_to_found(&mut self) {
        let Some((_, subject)) = self.run.origin.example.and_then(|it| it.found_origin) else {
            return;
        };
        while self.run.origin.example.is_some_and(|it| !it.is_found)
            && self.return_to_previous_run()
        {}
        self.show_in_source(Some(subject));
    }

    /// Dispatches an action. If that closes the source, an example stays open only where Undo leads
    /// back from it, so not in an embed or in place of a lesson.
    pub(super) fn dispatch_in_example(&mut self, action: Action) {
        // These lead to another part of the example, or to another run.
        let moves_on = matches!(
            action,
            Action::Code(Code::OpenField(_) | Code::OpenExample(_)) | Action::Run(_)
        );
        let was_reading = self.is_reading();
        self.dispatch(action);
        let has_way_back = self.offers().actions.can_undo_run
            && self.run.origin.example.is_none_or(|it| !it.replaces_lesson);
        let has_closed = was_reading && !moves_on && !self.is_reading();
        if has_closed && !has_way_back && self.run.origin.example.is_some() {
            let shows_tabs = self.view.shows_embedded_tabs;
            self.leave_example();
            self.reduce_code(Code::Close);
            self.view.shows_embedded_tabs = shows_tabs && !self.screen().in_lesson();
        }
    }

    /// Returns whether the source is on screen, or is only covered by a panel.
    fn is_reading(&self) -> bool {
        let is_covered = self.selection.source.is_open && self.view.panel.is_some();
        self.screen().source_layout().is_some() || is_covered || self.run.panels.why.is_some()
    }

    /// Returns to the run and the call from which the first of the examples was opened.
    pub(super) fn leave_example(&mut self) {
        let Some(OpenExample { origin, .. }) = self.run.origin.example else {
            return;
        };
        while self.run.origin.example.is_some() && self.return_to_previous_run() {}
        self.show_in_source(origin);
    }

    fn show_in_source(&mut self, subject: Option<SourceTarget>) {
        if let Some(subject) = subject {
            let position = self.position();
            self.inspector().open_source_at(position, subject);
            // Outside a lesson, an embed shows the source only together with its tabs.
            if !self.screen().in_lesson() {
                self.view.prefs.tabs.choose(Tab::Calls);
                self.reveal_tabs();
            }
        }
    }
}

fn start(example: Example) -> Option<RunState> {
    let mut setup = match example.run {
        ExampleRun::Scenario(id) => Setup::new(
            Source::BuiltIn(id.to_owned()),
            DEFAULT_NODES,
            DEFAULT_SEED,
            Default::default(),
        ),
        ExampleRun::Script(text) => Setup::of_script(Source::Custom(text.to_owned())),
    };
    let timeline = setup.start().ok()?;
    Some(RunState::new(setup, timeline))
}
