//! The Why panel, which follows the causes of a value in the diagram back to a tick or an action.

mod answer;
mod assignment;
mod cause;
mod conditions;
#[cfg(test)]
mod oracle;
mod row;
#[cfg(test)]
mod tests;
mod watch;

pub use answer::{Answer, Ending};
pub use assignment::Assignment;
pub use row::{Relevance, Row};
pub use timeline::Variable;
pub use watch::{Reading, Transition, Watch};

use super::Store;
use super::calls::Subject;
use super::inspection::Inspector;
use super::route::{Place, Stop};
use crate::action::{Direction, Why};

impl Store {
    pub(super) fn reduce_why(&mut self, why: Why) -> bool {
        let is_opening = matches!(why, Why::Row(_) | Why::Stop(_));
        match why {
            Why::Ask(watch) if self.screen().offers_why() => {
                // A lesson's run is recorded to its end, and its questions are about what is ahead.
                let asked = self.run.why.as_ref().and_then(|answer| answer.horizon);
                let horizon = self
                    .screen()
                    .in_lesson()
                    .then(|| asked.unwrap_or(self.position()));
                self.inspector().ask(watch, horizon);
            }
            Why::Ask(_) => return false,
            Why::Adjacent(direction) => self.inspector().ask_at_adjacent_change(direction),
            Why::Row(row) => self.inspector().choose_row(row),
            Why::Stop(stop) => self.inspector().open_stop(stop),
            Why::More => self.run.why.iter_mut().for_each(Answer::show_more),
            Why::Continue => self.run.why.iter_mut().for_each(Answer::advance),
            Why::Close => return self.run.why.take().is_some(),
        }
        // A lesson and an embed show the source only together with their tabs.
        if is_opening && self.selection.source.is_open {
            self.reveal_tabs();
        }
        true
    }
}

impl Inspector<'_> {
    fn ask(&mut self, watch: Watch, horizon: Option<usize>) {
        self.player.playback.pause();
        *self.player.panel = None;
        self.selection.source.is_open = false;
        let mut answer = Answer::new(self.player.run, watch, horizon);
        // The first task usually finds the line, which then needs no second frame.
        answer.advance();
        self.player.run.why = Some(answer);
    }

    fn ask_at_adjacent_change(&mut self, direction: Direction) {
        let Some(answer) = &self.player.run.why else {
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

    /// Selects a row and seeks to its step, or opens its source if both are done already.
    fn choose_row(&mut self, index: usize) {
        let answer = self.player.run.why.as_mut();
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

    /// Seeks to a stop of a route, and opens the call that handles the message there.
    fn open_stop(&mut self, stop: Stop) {
        self.go_keeping_answer(stop.position);
        let calls = &self.player.run.step_calls().calls;
        let first = |name| calls.named(name).find(|at| calls[*at].node == stop.node);
        let call = match stop.place {
            Place::Queue(send) => Some(send),
            Place::Ready => first("readyWithoutAccept"),
            Place::Transport => first("transport.Send"),
            Place::Step => first("Step"),
            Place::Lost => None,
        };
        if let Some(call) = call {
            self.show_source(Subject::Call(call));
        }
    }

    /// Seeks without closing the panel, which any other move does.
    fn go_keeping_answer(&mut self, position: usize) {
        let answer = self.player.run.why.take();
        self.player.go_to(position);
        self.player.run.why = answer;
    }
}
