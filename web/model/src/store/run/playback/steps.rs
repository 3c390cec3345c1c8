//! Stepping forward and back by each step size, seeking, and the presentation clicker.
use super::reading::Narrated;
use super::{MAX_STEP_ANIMATION_MS, has_output};
use crate::i18n::{args, keys};
use crate::store::base::notice;
use crate::store::base::notice::NoticeText;
use crate::store::base::prefs::StopAt;
use crate::store::run::RunState;
use crate::store::run::commands::rejection_notice;
use crate::store::run::player::Player;
use crate::typed;
use causes::past::{Past, Step};
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, InputError};
use cluster::view::HostStage;
use timeline::{Direction, INPUT_LIMIT, Stop, Timeline};
use trace::recording::Recording;

/// Maximum number of steps that are simulated to reach a requested start position.
pub(in crate::store) const MAX_START_STEPS: usize = 20_000;
/// Maximum number of steps that are run to find a message. They cover an election timeout.
const MAX_STEPS_TO_MESSAGE: usize = 500;

impl Player<'_> {
    /// Animates forward to the next stop. If an animation is in progress, jumps to its end. Shows a
    /// notice if no step is left.
    pub(super) fn step_to_headline(&mut self) {
        if let Some(position) = self.playback.target_position() {
            return self.seek(position);
        }
        self.animate_step(self.next_stop(), MAX_STEP_ANIMATION_MS);
    }

    /// Animates forward to `end`, which might not be recorded yet, within `limit_ms` of real time.
    pub(super) fn animate_step(&mut self, end: usize, limit_ms: f64) {
        self.playback.pause();
        self.run.user.has_moved = true;
        let start = self.run.position();
        let narration = Narrated::new(self.run, self.shown);
        // An animation needs its steps to be recorded. Running them twice would delay its start.
        if self.playback.has_reduced_motion() || end > self.run.timeline.len() {
            while self.run.position() < end && self.run.timeline.step() {}
        }
        if end == start {
            self.notify_nothing_found();
        }
        if self.playback.has_reduced_motion() {
            self.show_position();
        } else {
            self.run.timeline.seek(start);
            self.play_until(end, limit_ms);
            self.playback.last_stop = Some(narration);
        }
    }

    /// Turns the virtual clock on if the user's input needs it to have any effect. Undo reverts
    /// this together with the previous action, because the user did not ask to change the clock.
    /// Timers that the user has stopped stay stopped.
    pub(in crate::store) fn start_clock(&mut self) {
        if self.run.has_stopped_timers() {
            self.record_due_work();
        } else if self.run.waits_for_clock() {
            let before = self.run.cursor();
            if self.try_apply_own_inputs(vec![Input::SetClock { on: true }]) {
                let after = self.run.cursor();
                self.run.undo_stack.extend_last(&before, after);
            }
        }
    }

    /// Steps once at the user's request. From then on, the user's actions do not start playback
    /// until the run plays again.
    pub(in crate::store) fn step(&mut self, direction: Direction) {
        match direction {
            Direction::Next => self.step_by_preference(),
            Direction::Previous => self.back_by_preference(),
        }
        self.playback.record_stepping();
    }

    /// Steps forward by the preferred step size, and can turn the virtual clock on. At the end of a
    /// scenario that has just opened, starts the tour instead.
    pub(in crate::store) fn step_by_preference(&mut self) {
        if self.run.can_start_tour() {
            return self.start_tour();
        }
        self.start_clock();
        if self.stop == StopAt::KeyStep {
            return self.step_to_key_step();
        }
        if self.stop == StopAt::Headline && !self.run.timeline.lab().is_script() {
            return self.step_to_headline();
        }
        if matches!(self.stop, StopAt::Command | StopAt::Headline) {
            let here = self.run.timeline.position();
            if self.run.timeline.lab().is_script() {
                return self.step_to_output();
            }
            let next = (here < self.run.setup.notes_valid_until).then(|| {
                let command = self.run.setup.notes.next_command(here);
                command.unwrap_or(self.run.setup.notes_valid_until)
            });
            if let Some(command) = next {
                return self.seek(command.min(self.run.setup.notes_valid_until));
            }
        }
        self.step_forward(self.stop.to_stop());
    }

    /// Steps back by the preferred step size.
    fn back_by_preference(&mut self) {
        if self.stop == StopAt::KeyStep {
            return self.back_to_key_step();
        }
        if self.stop == StopAt::Headline && !self.run.timeline.lab().is_script() {
            return self.seek(self.previous_stop());
        }
        if matches!(self.stop, StopAt::Command | StopAt::Headline) {
            let here = self.run.timeline.position();
            if self.run.timeline.lab().is_script() {
                return self.back_to_output();
            }
            if here <= self.run.setup.notes_valid_until {
                let before = self.run.setup.notes.previous_command(here);
                return self.seek(before.unwrap_or(0));
            }
        }
        self.step_back(self.stop.to_stop());
    }

    /// Pauses and steps through an etcd test script until a command prints output. Shows a notice
    /// if none does.
    pub(super) fn step_to_output(&mut self) {
        self.playback.pause();
        self.run.user.has_moved = true;
        let mut found = false;
        while !found && self.run.timeline.step() {
            found = has_output(self.run.timeline.events());
            self.record_step();
        }
        if !found {
            self.notify_nothing_found();
        }
        self.show_position();
    }

    /// Rewinds an etcd test script to the previous command's output.
    pub(super) fn back_to_output(&mut self) {
        self.playback.pause();
        self.run.user.has_moved = true;
        let before = self.run.position().saturating_sub(1);
        let mut is_output = |step: &Step| has_output(&step.events).then_some(());
        let found = Past::new(&self.run.timeline).find(before, &mut is_output);
        self.run.timeline.seek(found.map_or(0, |(position, ())| position));
        self.show_position();
    }

    /// Pauses and steps forward to the next `stop`. Shows a notice if there is none.
    pub fn step_forward(&mut self, stop: Stop) {
        self.playback.pause();
        self.run.user.has_moved = true;
        let found = self.run.timeline.step_until(stop);
        if !found {
            self.notify_nothing_found();
        }
        self.show_position();
    }

    /// Pauses and runs until the node's host has completed the stage. If user inputs are recorded
    /// ahead, starts a new branch so that they are not replayed. If the host never completes the
    /// stage, keeps the position and shows a notice.
    pub(in crate::store) fn run_to_stage(&mut self, node: u64, stage: HostStage) {
        self.playback.pause();
        self.run.user.has_moved = true;
        let forked = self.run.next_recorded_input().is_some() && self.fork();
        let done = |event: &Event| matches!(event, Event::Node(NodeEvent::StageDone { node: at, stage: completed, .. }) if *at == node && *completed == stage);
        let is_done = |events: &[Event]| events.iter().any(done);
        let start = self.run.timeline.position();
        let mut found = false;
        while !found && self.run.timeline.position() < self.run.timeline.len() {
            self.run.timeline.step();
            found = is_done(self.run.timeline.events());
        }
        if found || self.run.timeline.search(is_done) {
            self.show_position();
            return;
        }
        self.run.timeline.seek(start);
        if forked {
            self.undo_command();
        }
        self.show_position();
        let args = vec![("node", node.to_string())];
        self.notices.inform(keys::NOTICE_STAGE_FAR, args);
    }

    /// Pauses and runs until a message is sent. Keeps the position if none is.
    pub(in crate::store) fn run_to_message(&mut self) {
        self.playback.pause();
        self.start_clock();
        let start = self.run.position();
        let is_sent = |event: &Event| matches!(event, Event::Network(NetworkEvent::Sent { .. }));
        let timeline = &mut self.run.timeline;
        let has_message = |timeline: &Timeline| {
            timeline.events().iter().any(is_sent) && !timeline.lab().messages().is_empty()
        };
        if (0..MAX_STEPS_TO_MESSAGE).any(|_| timeline.step() && has_message(timeline)) {
            self.run.user.has_moved = true;
        } else {
            timeline.seek(start);
        }
        self.show_position();
    }

    /// Pauses and runs until a follower rejects a `MsgApp`. Shows a notice if none does.
    pub(in crate::store) fn skip_to_rejection(&mut self) {
        self.start_clock();
        self.seek(usize::MAX);
        let is_rejection =
            |event: &Event| matches!(event, Event::Log(LogEvent::AppRejected { .. }));
        if !self.run.timeline.search(|events| events.iter().any(is_rejection)) {
            let what = self.locale.get(keys::SOUGHT_REJECTION).into_owned();
            self.notices.inform(keys::NOTICE_NONE_AHEAD, vec![("what", what)]);
        }
        self.show_position();
    }

    /// Shows a notice that explains why a step forward found nothing to stop at.
    pub(super) fn notify_nothing_found(&mut self) {
        if self.run.timeline.position() >= INPUT_LIMIT {
            self.notices.show(rejection_notice(&InputError::RunIsFull { limit: INPUT_LIMIT }));
            return;
        }
        let lab = self.run.timeline.lab();
        let key = if lab.is_script() {
            keys::NOTICE_SCRIPT_ENDED
        } else if lab.recording().is_some() {
            keys::NOTICE_TRACE_ENDED
        } else if lab.peek().is_none() {
            keys::REFUSAL_NOTHING_SCHEDULED
        } else {
            keys::NOTICE_NOTHING_FOUND
        };
        self.notices.inform(key, Vec::new());
    }

    /// Pauses and steps back to the previous `stop`.
    pub fn step_back(&mut self, stop: Stop) {
        self.playback.pause();
        self.run.user.has_moved = true;
        self.run.timeline.back_until(stop);
        self.show_position();
    }

    /// Pauses and jumps to `position`, clamped to the end of the run. A trace is played beyond its
    /// recorded steps if necessary.
    pub(in crate::store) fn seek(&mut self, position: usize) {
        self.playback.pause();
        self.run.user.has_moved = true;
        let timeline = &mut self.run.timeline;
        // Only the first part of a long trace is played when it is opened.
        let steps = timeline.lab().recording().map(Recording::steps);
        match steps {
            Some(steps) if position > timeline.len() => timeline.play_to(position.min(steps)),
            _ => timeline.seek(position),
        }
        self.show_position();
    }

    /// Pauses and jumps to a step that was found on a copy of the run, and so might not be recorded
    /// yet.
    pub(in crate::store) fn go_to(&mut self, position: usize) {
        if position == self.run.position() {
            return;
        }
        self.seek(position);
        if position > self.run.position() {
            self.start_clock();
            while self.run.position() < position && self.run.timeline.step() {}
            self.show_position();
        }
        self.playback.seek_target = Some(position);
    }

    /// Jumps to the position that a link or a path asks for. That position might not be recorded
    /// yet: for example, an etcd test script opens at position 0.
    pub(in crate::store) fn start_at(&mut self, position: usize) {
        let timeline = &mut self.run.timeline;
        while timeline.len() < position.min(MAX_START_STEPS) && timeline.step() {}
        timeline.seek(position);
        self.show_position();
    }

    /// Jumps back to the position at which the run opened, or from there to position 0.
    pub(in crate::store) fn seek_home(&mut self) {
        let opening = self.run.setup.start_position;
        let target = if self.run.timeline.position() > opening { opening } else { 0 };
        self.seek(target);
    }
}

impl RunState {
    /// Returns the last step that a seek can reach.
    pub(crate) fn last_step(&self) -> usize {
        self.lab().recording().map_or(self.timeline.len(), Recording::steps)
    }

    /// Reads a typed step number. Fails unless the run has that step.
    pub(in crate::store) fn parse_step(&self, text: &str) -> Result<usize, NoticeText> {
        let last = self.last_step();
        typed::parse(text).filter(|step| *step <= last).ok_or_else(|| {
            let text = notice::excerpt(text);
            NoticeText::info(keys::TIME_NO_SUCH_STEP, args![text, last].to_vec())
        })
    }

    /// Returns whether playing lets virtual time pass: the clock is on, or playing turns it on.
    pub(crate) fn can_pass_time(&self) -> bool {
        self.lab().config().is_some_and(|config| config.clock) || self.waits_for_clock()
    }

    /// Returns whether the virtual clock is off at the end of a run to which the user has applied
    /// an input. Without the clock, nothing would happen in response to that input.
    pub(in crate::store) fn waits_for_clock(&self) -> bool {
        let timeline = &self.timeline;
        let is_at_end = timeline.position() == timeline.len();
        let is_off = timeline.lab().config().is_some_and(|config| !config.clock);
        self.user.has_input && is_at_end && is_off && !self.has_stopped_timers()
    }
}
