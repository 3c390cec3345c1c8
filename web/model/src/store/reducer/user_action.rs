//! Decides whether to play the consequences of a user's action automatically.

use crate::action::{Action, Client, Command};
use crate::store::Store;
use crate::store::effect::Effect;
use cluster::input::{Input, NodeInput};

impl Store {
    /// Like [`reduce`](Self::reduce), for an action from a key, a button or a form. If the action
    /// changes the cluster, playback then shows its consequences.
    pub(crate) fn reduce_from_user(&mut self, action: Action) -> Vec<Effect> {
        match action {
            // These commands start playback themselves.
            Action::Command(
                Command::CauseRejection | Command::CauseSplitVote | Command::Start(_),
            ) => self.apply(action),
            Action::Command(_) | Action::Client(_) => self.act_and_play(action),
            _ => self.apply(action),
        }
        self.take_effects()
    }

    /// Returns whether actions do not start playback, only because the user is stepping manually.
    pub fn actions_wait(&self) -> bool {
        // The reader of a story only steps, and would take the hint for an instruction.
        let is_reading = self.run.origin.telling.is_told_by_marks && !self.run.user.has_input;
        self.playback.is_stepping() && self.is_free_play() && !is_reading
    }

    fn is_free_play(&self) -> bool {
        self.offers().actions.plays_consequences && !self.study.predict.is_on
    }

    fn act_and_play(&mut self, action: Action) {
        // The start page's button for a proposal says "watch", so it must start playback.
        let must_play = self.screen().is_first_visit() && action == Client::ProposeDraft.into();
        if must_play && self.study.predict.is_on {
            // Predict can ask about the proposal itself, and resumes only a run that was playing.
            self.playback.play();
        }
        let (before, planned_end) = (self.position(), self.playback.planned_end());
        self.apply(action);
        if self.position() <= before || self.shown_question().is_some() {
            return;
        }
        let input = self.run.timeline.last_input();
        let sets_clock = matches!(input, Some(Input::SetClock { .. }));
        let starts_playback = input.is_some_and(|input| is_fault_or_request(&input))
            && self.is_free_play()
            && !self.playback.is_stepping();
        if self.playback.is_playing() {
            self.playback.await_clock(!sets_clock && !self.screen().is_studying());
        } else if must_play || starts_playback || planned_end.is_some() {
            // The action invalidates the planned playback. If the action has no consequences,
            // playback still continues to the planned end.
            self.player().play_consequences(planned_end.map(|end| end.saturating_sub(before)));
        }
    }
}

fn is_fault_or_request(input: &Input) -> bool {
    match input {
        Input::Node(_, NodeInput::Tick | NodeInput::Stage | NodeInput::ThreadStage { .. }) => false,
        Input::Node(..) | Input::Network(_) => true,
        _ => false,
    }
}
