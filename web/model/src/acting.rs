//! Completes an action with what only the drawn picture knows, because the store draws nothing.

use crate::action::{Action, Addition, Lecture};
use crate::store::Store;
use crate::store::effect::Effect;
use crate::view_model::page::main_pane::main_pane;

impl Store {
    /// Reduces an action from a key, a button or a form. A new slide gets the composition of the
    /// picture on screen.
    pub fn act(&mut self, action: impl Into<Action>) -> Vec<Effect> {
        let mut action = action.into();
        if let Action::Lecture(Lecture::Add(addition @ Addition::Screen)) = &mut action {
            // The slide gets the picture at rest, which can be that of the last stop.
            if self.playback.is_playing_on() {
                self.player().pause_here();
            }
            let drawn = main_pane(self, self.view.sizes.logs);
            if let Some(composition) = drawn.lanes().and_then(|lanes| lanes.composition.clone()) {
                *addition = Addition::Drawn(composition);
            }
        }
        self.reduce_from_user(action)
    }
}
