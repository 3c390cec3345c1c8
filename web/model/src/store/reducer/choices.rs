//! Puts stored choices back on the screen.

use crate::store::Store;
use crate::store::base::lines::Lines;
use crate::store::base::prefs::StopAt;
use crate::store::screen::choices::{Choices, WhyChoice};
use crate::store::screen::state::ScreenState;

impl Store {
    /// Applies the choices in `lines`, if they have any.
    pub(super) fn read_choices(&mut self, lines: Lines) {
        if ScreenState::is_in(lines) {
            self.set_choices(Choices::read(lines));
        }
    }

    /// Applies choices to the current step.
    pub(super) fn set_choices(&mut self, choices: Choices) {
        let Choices {
            selection,
            tab,
            call,
            why,
            defined,
            chart_period,
            history_anchor,
            has_key_steps,
            has_stopped_stream,
            tall_timeline,
            timeline_zoom,
            event_filter,
            depth,
            is_stepping,
        } = choices;
        self.view.prefs.depth = depth.unwrap_or(self.view.prefs.depth);
        // These two go through the inspector, which also changes the choices below.
        if let Some(why) = why {
            self.ask_again(why);
        }
        if let Some((call, line)) = call
            && self.inspector().open_call(&call, false).is_ok()
            && let Some(line) = line
        {
            self.inspector().move_cursor_to(line);
        }
        self.selection = selection;
        self.view.prefs.tabs.choose(tab);

        let panels = &mut self.run.panels;
        (panels.defined, panels.chart_period) = (defined, chart_period);
        panels.history_anchor = history_anchor;
        match (has_key_steps, &mut self.view.prefs.stop) {
            (Some(true), stop) => *stop = StopAt::KeyStep,
            (Some(false), stop @ StopAt::KeyStep) => *stop = StopAt::default(),
            _ => {}
        }
        self.view.presentation.tall_timeline = tall_timeline;
        self.view.presentation.set_zoom(timeline_zoom);
        self.playback.event_filter = event_filter;
        if has_stopped_stream {
            self.playback.stop_stream(&self.run);
        }
        if is_stepping {
            self.playback.record_stepping();
        }
    }

    /// Opens the Why panel for the step that was asked about, and stays at the current one.
    fn ask_again(&mut self, why: WhyChoice) {
        let WhyChoice { watch, position, selected_row, shows_chain } = why;
        self.run.panels.shows_why_chain = shows_chain;
        let here = self.position();
        // A later step of a lesson could reveal an answer.
        if self.screen().in_lesson() && position > here || self.run.node(watch.node).is_none() {
            return;
        }
        self.run.timeline.seek(position);
        let horizon = self.screen().in_lesson().then_some(position);
        self.inspector().ask(watch, horizon);
        self.run.timeline.seek(here);
        let Some(answer) = self.run.panels.why.as_mut().filter(|_| selected_row > 0) else {
            return;
        };
        while answer.rows.len() <= selected_row && !answer.is_finished() {
            answer.advance();
            if answer.is_finished() {
                answer.show_more();
            }
        }
        if selected_row < answer.rows.len() {
            answer.select(selected_row);
        }
    }
}
