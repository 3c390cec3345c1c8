//! Passes each action to the part of the store that handles it.

use crate::action::{Action, Command, Lecture, Panel, Select, View};
use crate::store::Store;
use crate::store::lectures::SlideMove;

impl Store {
    /// Lets a figure or Predict's question card handle the action first. Otherwise dispatches the
    /// action, and lets Predict ask about any decision that the run has passed as a result.
    pub(in crate::store) fn route(&mut self, action: Action) {
        if self.take_in_figure(&action) || self.predictor().take_on_card(&action) {
            return;
        }
        let departure = self.predictor().departure(&action);
        if self.run.origin.example.is_some() {
            self.dispatch_in_example(action);
        } else {
            self.dispatch(action);
        }
        self.predictor().follow_run(departure);
        self.follow_screen_in_preview();
    }

    /// Dispatches the follow-up action that a part of the store has returned, if any.
    pub(in crate::store) fn forward(&mut self, action: Option<Action>) {
        if let Some(action) = action {
            self.dispatch(action);
        }
    }

    pub(super) fn dispatch(&mut self, action: Action) {
        let is_predicting = self.study.own_slide.is_some()
            && self.study.is_predicting(&self.run, self.screen().depth());
        match self.lecture_actions().slide_move(&action, is_predicting) {
            Some(SlideMove::To(index)) => return self.reduce_lecture(Lecture::Show(index)),
            Some(SlideMove::PredictedStep) => return self.player().step_by_preference(),
            Some(SlideMove::Stay) => return,
            None => {}
        }
        let is_diagram = matches!(action, Action::Select(Select::Diagram(_)));
        if (is_diagram || matches!(action, Action::Client(_) | Action::Command(_)))
            && self.offers().actions.closes_more
        {
            self.view.panel.take_if(|panel| *panel == Panel::Node);
        }
        if action == Command::Partition.into()
            && !self.selection.partition.cuts(&self.run).is_empty()
        {
            self.view.panel.take_if(|panel| *panel == Panel::Network);
        }
        match action {
            Action::Time(time) => self.reduce_time(time),
            Action::Select(select) => self.reduce_selection(select),
            Action::Code(code) => self.reduce_code(code),
            Action::Why(why) => self.reduce_why(why),
            Action::Client(action) => {
                let (client, mut commands) = self.client_and_commands();
                client.reduce(&mut commands, action);
            }
            Action::Command(Command::Start(_)) if !self.screen().has_start_actions() => {}
            Action::Command(command @ Command::Start(demonstration)) => {
                self.prepare_demonstration(demonstration);
                self.commands().reduce(command)
            }
            Action::Command(command @ (Command::Load(_) | Command::ToggleRandomFaults)) => {
                self.switch(command)
            }
            Action::Command(command @ Command::CauseRejection) => {
                self.commands().reduce(command);
                self.show_caused_backoff();
            }
            Action::Command(command) => self.commands().reduce(command),
            Action::Run(run) => self.reduce_run(run),
            Action::Study(study) => self.reduce_study(study),
            Action::Lecture(action) => self.reduce_lecture(action),
            Action::Predict(action) => self.reduce_predict(action),
            Action::View(View::Escape) if self.pending_restore.is_some() => self.cancel_restore(),
            Action::View(View::Escape | View::Close)
                if self.view.panel == Some(Panel::SlideList) && self.lectures.has_form() =>
            {
                self.reduce_lecture(Lecture::OpenForm(None));
            }
            Action::View(view) => self.reduce_view(view),
            Action::Figure(action) => self.reduce_figure(action),
            Action::Export(export) => self.export(export),
            Action::SetOptions { options, is_new_run } => self.set_options(*options, is_new_run),
        }
    }
}
