//! Handles the actions on time: playback, steps and the presentation clicker.

use crate::action::{Direction, Time};
use crate::store::Store;
use crate::store::base::speed::Speed;

impl Store {
    pub(super) fn reduce_time(&mut self, time: Time) {
        if !matches!(time, Time::Elapsed(_)) {
            self.view.notices.expire();
            self.selection.expanded = None;
            self.playback.seek_target = match time {
                Time::Seek(position) => Some(position),
                _ => None,
            };
        }
        if self.reduce_probes(&time) {
            return;
        }
        let exponent = self.playback.speed(&self.run).exponent();
        match time {
            Time::Elapsed(ms) => self.animate(ms),
            Time::Clicker(direction) => self.handle_clicker(direction),
            Time::TogglePlay => self.player().toggle_play(),
            Time::Step => self.player().step(Direction::Next),
            Time::Back => self.player().step(Direction::Previous),
            Time::Seek(position) => self.player().seek(position),
            Time::SeekText(text) => match self.run.parse_step(&text) {
                Ok(position) => self.route(Time::Seek(position).into()),
                Err(notice) => self.view.notices.show(notice),
            },
            Time::Home => self.player().seek_home(),
            Time::End => self.player().seek(usize::MAX),
            Time::NextMatch => self.player().seek_match(Direction::Next),
            Time::PrevMatch => self.player().seek_match(Direction::Previous),
            Time::RunToStage { node, stage } => self.player().run_to_stage(node, stage),
            Time::SkipToRejection => self.player().skip_to_rejection(),
            Time::Skip => self.player().start_skip(),
            Time::ContinueSkip => self.player().continue_skip(),
            Time::SeekTime(ms) => {
                let count = self.run.timeline.summaries().partition_point(|step| step.at_ms <= ms);
                self.route(Time::Seek(count.saturating_sub(1)).into());
            }
            Time::SetEventFilter(filter) => self.playback.event_filter = filter,
            Time::Faster => self.playback.chosen_speed = Some(Speed::new(exponent + 1)),
            Time::Slower => self.playback.chosen_speed = Some(Speed::new(exponent - 1)),
            Time::SetSpeed(speed) => self.playback.chosen_speed = Some(speed),
        }
    }

    fn animate(&mut self, ms: f64) {
        let had_target = self.playback.has_target();
        self.player().advance_time(ms);
        if had_target && !self.playback.has_target() {
            self.lessons().show_pending_card();
        }
    }

    /// Handles a presentation clicker button. It turns cards in a lesson, and otherwise follows the
    /// path or steps. If a panel is open, it only closes the panel, which would hide the result. If
    /// the user has moved away from the current card, it only returns there.
    fn handle_clicker(&mut self, direction: Direction) {
        self.playback.record_stepping();
        if self.view.panel.take().is_some() {
            return;
        }
        let request = match (&self.study.lesson, direction) {
            _ if self.study.has_left_card(&self.run) => return self.lessons().return_to_card(),
            (Some(lesson), Direction::Next) if lesson.is_unsolved() => return self.show_solution(),
            (Some(lesson), Direction::Previous) if lesson.is_answer_revealed() => {
                return self.lessons().hide_revealed_answer();
            }
            (Some(_), _) => return self.turn_card(direction),
            (None, _) => {
                let stop = self.view.clicker_step_size();
                let mut paths = self.paths();
                paths.player.stop = stop;
                if direction == Direction::Next { paths.advance() } else { paths.rewind() }
            }
        };
        self.forward(request);
    }
}
