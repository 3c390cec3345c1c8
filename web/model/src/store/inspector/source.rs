//! The source view: opening it, and moving its cursor from step to step.

use super::Inspector;
use crate::action::Direction;
use crate::store::base::prefs::{StopAt, Tab};
use causes::calls::{Cursor, SourceTarget, Stride};
use causes::origin::{CallRef, Item, completed_stage};
use causes::past::Past;
use cluster::view::HostStage;
use timeline::Stop;

/// The maximum number of consecutive steps without calls that the cursor skips.
const MAX_SKIPPED_STEPS: usize = 50;

impl Inspector<'_> {
    /// Pauses and opens the source view, which ends the start page and closes the open panel.
    pub(super) fn open_source(&mut self) {
        if !std::mem::replace(&mut self.selection.source.is_open, true) {
            self.prefs.tabs.choose(Tab::Calls);
            self.selection.hovered = None;
        }
        if self.in_lesson {
            self.prefs.tabs.choose(Tab::Calls);
        }
        self.player.playback.pause();
        self.player.run.user.has_moved = true;
        *self.player.panel = None;
    }

    /// Shows the source of a call, a line or a function in the current step.
    pub(super) fn show_source(&mut self, subject: SourceTarget) {
        self.open_source();
        self.player.run.panels.calls.chosen = Some(subject);
        self.player.run.panels.calls.search = None;
    }

    /// Moves to `position`, which can be after the recorded steps, and shows the source of
    /// `subject`.
    pub(in crate::store) fn open_source_at(&mut self, position: usize, subject: SourceTarget) {
        self.player.go_to(position);
        self.show_source(subject);
    }

    pub(in crate::store) fn open_origin(&mut self) {
        let (run, step) = (&*self.player.run, self.player.run.step_calls());
        let events = run.timeline.events();
        let origin = step.before.as_ref().and_then(|before| {
            let (node, _) = completed_stage(events)?;
            let item = Item::first_of_stage(before, events)?;
            item.origin(&mut Past::new(&run.timeline), node, step.position - 1)
        });
        match origin {
            Some(CallRef { position, index }) => {
                self.open_source_at(position, SourceTarget::Call(index))
            }
            None => self.open_source(),
        }
    }

    /// Moves to the next or previous step in which the current step's node completes `stage`, and
    /// shows that line of the Ready loop. Stays at the current step if `direction` is `None`.
    pub(in crate::store) fn open_stage(&mut self, stage: HostStage, direction: Option<Direction>) {
        let timeline = &self.player.run.timeline;
        let Some((node, _)) = completed_stage(timeline.events()) else {
            return;
        };
        match direction {
            Some(Direction::Next) => self.player.run_to_stage(node, stage),
            Some(Direction::Previous) => {
                let found = Past::new(timeline).find(timeline.position(), &mut |step| {
                    completed_stage(&step.events).filter(|done| *done == (node, stage))
                });
                if let Some((position, _)) = found {
                    self.player.seek(position);
                }
            }
            None => {}
        }
        let outermost = self.player.run.step_calls().calls.listed().next();
        if let Some(index) = outermost {
            self.show_source(SourceTarget::Call(index));
        }
    }

    /// Moves the cursor in the source. After the step's last call, or before its first, continues
    /// in the nearest step that has calls.
    pub(in crate::store) fn move_cursor(&mut self, stride: Stride, direction: Direction) {
        self.player.playback.pause();
        let step = self.player.run.step_calls();
        let calls = &step.calls;
        let enter = |call: Option<usize>| Some(calls.entrance(call?, direction));
        let within_step = match self.player.playback.subject(self.player.run) {
            Some(SourceTarget::Line(cursor)) => calls.advance(cursor, stride, direction),
            Some(SourceTarget::Call(call)) => calls.advance(calls.opening(call), stride, direction),
            Some(SourceTarget::Function(_)) => enter(calls.adjacent_outermost(None, direction)),
            None => None,
        };
        if let Some(cursor) = within_step.or_else(|| self.enter_adjacent_step(direction)) {
            self.player.run.panels.calls.chosen = Some(SourceTarget::Line(cursor));
        }
    }

    fn enter_adjacent_step(&mut self, direction: Direction) -> Option<Cursor> {
        // Ticks and heartbeats that change nothing are skipped, unless the step size stops at them.
        let stop = match self.player.stop {
            StopAt::Input | StopAt::Message | StopAt::Stage => Stop::Input,
            StopAt::KeyStep | StopAt::Headline | StopAt::Event | StopAt::Command => Stop::Event,
        };
        for _ in 0..MAX_SKIPPED_STEPS {
            let before = self.player.run.position();
            if direction == Direction::Next {
                self.player.start_clock();
                self.player.step_forward(stop);
            } else {
                self.player.step_back(stop);
            }
            if self.player.run.position() == before {
                return None;
            }
            let step = self.player.run.step_calls();
            if let Some(call) = step.calls.adjacent_outermost(None, direction) {
                return Some(step.calls.entrance(call, direction));
            }
        }
        None
    }
}
