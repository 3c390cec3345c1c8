//! Stepping forward and back by each step size, seeking, and the presentation clicker.
use super::{IDLE_STEP_MS, MAX_EVENTS_PER_STEP, MAX_STEP_ANIMATION_MS, has_output};
use crate::i18n::{args, keys};
use crate::store::base::notice;
use crate::store::base::notice::NoticeText;
use crate::store::base::prefs::{Depth, StopAt};
use crate::store::run::RunState;
use crate::store::run::commands::rejection_notice;
use crate::store::run::player::Player;
use crate::typed;
use analysis::past::{Past, Step};
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, InputError};
use cluster::view::HostStage;
use timeline::lab::Lab;
use timeline::{Direction, INPUT_LIMIT, SEARCH_LIMIT, Stop, Timeline};
use trace::recording::Recording;

/// The number of events that a step back examines in one replay. It searches backward in chunks,
/// because steps can only be replayed forward.
const EVENTS_PER_REPLAY: usize = 10;
/// Maximum number of steps that are simulated to reach a requested start position.
const MAX_START_STEPS: usize = 20_000;
/// Maximum number of steps that are run to find a message. They cover an election timeout.
const MAX_STEPS_TO_MESSAGE: usize = 500;

impl Player<'_> {
    /// Animates forward to the next new headline, or to the next stop during a tour. If an
    /// animation is in progress, jumps to its end. Shows a notice if no step is left.
    pub(super) fn step_to_headline(&mut self) {
        if let Some(position) = self.playback.target_position() {
            return self.seek(position);
        }
        if let Some(next) = self.run.next_tour_stop() {
            return self.play_to_tour_stop(next);
        }
        let next = self.next_headline_position();
        let end = self.find_series(next).map_or(next, |series| series.end);
        self.animate_step(end, MAX_STEP_ANIMATION_MS);
    }

    /// Animates forward to `end`, which might not be recorded yet, within `limit_ms` of real time.
    pub(super) fn animate_step(&mut self, end: usize, limit_ms: f64) {
        self.playback.pause();
        self.run.has_user_moved = true;
        let start = self.run.position();
        let narration = self.run.narrated(self.run.explain_step(self.depth));
        while self.run.position() < end && self.run.timeline.step() {}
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

    /// Steps back to the position at which the previous headline first appeared, or to the previous
    /// stop during a tour. Right after a user's input, steps back over only that input, unless it
    /// is the end of a series.
    pub(super) fn back_to_headline(&mut self) {
        if let Some(previous) = self.run.previous_tour_stop() {
            return self.seek(previous);
        }
        self.playback.pause();
        self.run.has_user_moved = true;
        let here = self.run.position();
        if let Some(series) = self.find_series(here) {
            let start = series.start;
            return self.seek(start);
        }
        // Step back over a user's input on its own.
        let is_user_input =
            self.run.timeline.last_input().is_some_and(|input| !input.is_passing_time());
        let target =
            if is_user_input { here - 1 } else { self.run.previous_headline_position(self.depth) };
        self.run.timeline.seek(target);
        self.find_series(target);
        self.show_position();
    }

    /// Turns the virtual clock on if the user's input needs it to have any effect. Undo reverts
    /// this together with the previous action, because the user did not ask to change the clock.
    pub(in crate::store) fn start_clock(&mut self) {
        if self.run.waits_for_clock() && self.try_apply_inputs([Input::SetClock { on: true }]) {
            self.run.undo_stack.merge_last();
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
            return self.back_to_headline();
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
        self.run.has_user_moved = true;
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
        self.run.has_user_moved = true;
        let before = self.run.position().saturating_sub(1);
        let mut is_output = |step: &Step| has_output(&step.events).then_some(());
        let found = Past::new(&self.run.timeline).find(before, &mut is_output);
        self.run.timeline.seek(found.map_or(0, |(position, ())| position));
        self.show_position();
    }

    /// Pauses and steps forward to the next `stop`. Shows a notice if there is none.
    pub fn step_forward(&mut self, stop: Stop) {
        self.playback.pause();
        (self.run.has_user_moved, self.run.series) = (true, None);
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
        self.run.has_user_moved = true;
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
            self.run.has_user_moved = true;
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
        (self.run.has_user_moved, self.run.series) = (true, None);
        self.run.timeline.back_until(stop);
        self.show_position();
    }

    /// Pauses and jumps to `position`, clamped to the end of the run. A trace is played beyond its
    /// recorded steps if necessary.
    pub(in crate::store) fn seek(&mut self, position: usize) {
        self.playback.pause();
        self.run.has_user_moved = true;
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

    /// Returns the position of the next new headline. If none comes soon, returns the position of
    /// the first event at least [`IDLE_STEP_MS`] from now, so that an idle cluster does not run far
    /// ahead. Searches a copy of the timeline, because the steps after that position must not be
    /// recorded.
    fn next_headline_position(&self) -> usize {
        let before = self.run.stop_headline(self.depth);
        let idle_end_ms = self.run.lab().now_ms() + IDLE_STEP_MS;
        let (mut ahead, mut idle_stop) = (self.run.timeline.clone(), None);
        for _ in 0..MAX_EVENTS_PER_STEP {
            // Heartbeats are normally skipped. Check every step while a selected, delayed,
            // duplicated or released message is in flight, because even a heartbeat is then
            // narrated.
            let has_moved = if self.awaits_delivery(ahead.lab()) {
                ahead.step()
            } else {
                step_to_candidate(&mut ahead)
            };
            if !has_moved {
                return ahead.position();
            }
            let headline = story::stop_headline(ahead.lab(), ahead.events(), self.depth);
            if headline.is_some() && headline != before || self.delivers_selected_message(&ahead) {
                return ahead.position();
            }
            let is_event = Stop::Event.matches(&ahead.summary_at(ahead.position()));
            if is_event && ahead.lab().now_ms() >= idle_end_ms {
                idle_stop = idle_stop.or(Some(ahead.position()));
            }
        }
        idle_stop.unwrap_or(ahead.position())
    }

    /// Returns whether a message whose delivery is always narrated is in flight: the selected
    /// message, or one that was duplicated, delayed or released.
    fn awaits_delivery(&self, lab: &Lab) -> bool {
        let is_in_flight = |id| lab.messages().iter().any(|it| it.id.0 == id && !it.held);
        self.selected_message.is_some_and(is_in_flight)
            || lab.cluster().is_some_and(cluster::Cluster::has_disturbed_message)
    }
}

/// Goes to the next step that can have a headline, and returns whether there is one. That is
/// usually a step that matches `Stop::Event`, but it can also be a tick or a heartbeat: for
/// example, a tick can abort a leadership transfer.
fn step_to_candidate(timeline: &mut Timeline) -> bool {
    let (start, recorded) = (timeline.position(), timeline.len());
    for _ in 0..SEARCH_LIMIT {
        if !timeline.step() {
            return false;
        }
        if Stop::Event.matches(&timeline.summary_at(timeline.position()))
            || story::can_have_headline(timeline.lab(), timeline.events())
        {
            return true;
        }
    }
    let has_event = timeline.position() < recorded && timeline.step_until(Stop::Event);
    if !has_event {
        timeline.seek(start);
    }
    has_event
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

    /// Returns the position at which the previous headline first appeared. If none is near, returns
    /// the position of the last event at least [`IDLE_STEP_MS`] ago, which mirrors a step forward.
    fn previous_headline_position(&self, depth: Depth) -> usize {
        let (timeline, current) = (&self.timeline, self.stop_headline(depth));
        let is_event = |position: &usize| Stop::Event.matches(&timeline.summary_at(*position));
        let events = (1..self.position()).rev().filter(is_event);
        let mut events = Vec::from_iter(events.take(MAX_EVENTS_PER_STEP));
        events.reverse();
        let mut past = Past::new(timeline);
        let mut end = self.position();
        let mut headlines = events.rchunks(EVENTS_PER_REPLAY).flat_map(|chunk| {
            let positions = Vec::from_iter(chunk[0]..std::mem::replace(&mut end, chunk[0]));
            let mut found = Vec::new();
            past.visit(&positions, &mut |position, lab, events| {
                let is_candidate = is_event(&position) || story::can_have_headline(lab, events);
                let headline =
                    is_candidate.then(|| story::stop_headline(lab, events, depth)).flatten();
                found.extend(
                    headline.filter(|it| Some(it) != current.as_ref()).map(|it| (position, it)),
                );
            });
            found.into_iter().rev()
        });
        if let Some((position, previous)) = headlines.next() {
            let repeats = headlines.take_while(|(_, headline)| *headline == previous);
            return repeats.last().map_or(position, |(first, _)| first);
        }
        if events.len() < MAX_EVENTS_PER_STEP {
            return 0;
        }
        let is_idle =
            |it: &&usize| timeline.summary_at(**it).at_ms + IDLE_STEP_MS <= self.lab().now_ms();
        *events.iter().rfind(is_idle).unwrap_or(&events[0])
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
        self.has_user_input && is_at_end && is_off
    }
}
