//! The Why panel: finds the events that led to a value, and moves to those events and along the
//! routes of their messages.

#[cfg(test)]
mod tests;

use super::Inspector;
use crate::action::Direction;
use causes::calls::SourceTarget;
use causes::function;
use causes::route::{Place, Stop};
use causes::why::{Answer, Transition, Watch};
use diagram::meaning::Named;

impl Inspector<'_> {
    pub(in crate::store) fn ask(&mut self, watch: Watch, horizon: Option<usize>) {
        self.make_room_for_why();
        let run = &mut *self.player.run;
        let mut answer = Answer::new(&run.timeline, watch, horizon, run.user.has_input);
        // The first unit of work usually finds the source line, so doing it now saves waiting for
        // another frame.
        answer.advance();
        run.panels.why = Some(answer);
    }

    pub(in crate::store) fn define(&mut self, named: Named) {
        self.make_room_for_why();
        self.player.run.panels.defined = Some(named);
    }

    fn make_room_for_why(&mut self) {
        self.player.playback.pause();
        *self.player.panel = None;
        self.selection.source.is_open = false;
        self.player.run.panels.calls.following = None;
        self.player.run.close_why();
    }

    pub(in crate::store) fn ask_at_adjacent_change(&mut self, direction: Direction) {
        let Some(answer) = &self.player.run.panels.why else {
            return;
        };
        let change = match direction {
            Direction::Previous => &answer.earlier,
            Direction::Next => &answer.later,
        };
        if let Some(Transition { position, .. }) = *change {
            let (watch, horizon) = (answer.watch, answer.horizon);
            self.player.go_to(position);
            self.ask(watch, horizon);
        }
    }

    /// Selects a row of the Why panel and seeks to its step. If the row is already selected and the
    /// run is at its step, opens its source instead.
    pub(in crate::store) fn choose_row(&mut self, index: usize) {
        let answer = self.player.run.panels.why.as_mut();
        let Some(answer) = answer.filter(|answer| index < answer.rows.len()) else {
            return;
        };
        let row = &answer.rows[index];
        let (position, subject) = (row.effect.position, row.subject());
        let is_selected = answer.selected == index;
        if !is_selected {
            answer.select(index);
        }
        match subject.filter(|_| is_selected && position == self.player.run.position()) {
            Some(subject) => self.show_source(subject),
            None => self.go_keeping_answer(position),
        }
    }

    /// Seeks to a point on a message's route, such as its queue or its `Ready`, and opens the call
    /// that handles the message there.
    pub(in crate::store) fn open_stop(&mut self, stop: Stop) {
        self.go_keeping_answer(stop.position);
        let calls = &self.player.run.step_calls().calls;
        let first = |name| calls.named(name).find(|at| calls[*at].node == stop.node);
        let call = match stop.place {
            Place::Queue(send) => Some(send),
            Place::Ready => first(function::readyWithoutAccept),
            Place::Transport => first(function::transport::Send),
            Place::Step => first(function::Step),
            Place::Lost => None,
        };
        if let Some(call) = call {
            self.show_source(SourceTarget::Call(call));
        }
    }

    /// Seeks without closing the Why panel, which any other move closes.
    fn go_keeping_answer(&mut self, position: usize) {
        let answer = self.player.run.panels.why.take();
        self.player.go_to(position);
        self.player.run.panels.why = answer;
    }
}
