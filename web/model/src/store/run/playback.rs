//! Playback and its speed. Real time enters only through the `Elapsed` action.
mod consequences;
mod key_steps;
mod probes;
mod reading;
mod rhythm;
mod skip;
mod state;
mod steps;
mod stops;
mod tour;

use super::RunState;
use super::player::Player;
use crate::store::base::options::Options;
use crate::store::base::prefs::Motion;
use crate::store::base::speed::Speed;
use ::stops::Routine;
use cluster::event::{Event, LabEvent};
use reading::Narrated;
use rhythm::Leg;
use skip::Skip;
pub(super) use state::Focus;
use state::{Plan, PlayTarget, State};
pub(in crate::store) use steps::MAX_START_STEPS;
use timeline::{EventFilter, Stop};

/// Maximum real time that one animation frame counts for, so that a browser stall does not skip
/// virtual time.
const MAX_FRAME_MS: f64 = 100.0;
/// Maximum number of inputs applied per animation frame. The rest wait for the next frame.
const INPUTS_PER_FRAME: usize = 200;

/// Returns whether the events include output from an etcd test script.
fn has_output(events: &[Event]) -> bool {
    let output = |event: &Event| matches!(event, Event::Lab(LabEvent::ScriptOutput { .. }));
    events.iter().any(output)
}

/// Virtual time per step of an etcd test script, which has no clock of its own.
const SCRIPT_STEP_MS: f64 = 40.0;

/// Maximum real time for the animation from one card to the next.
pub(in crate::store) const MAX_CARD_ANIMATION_MS: f64 = 2_500.0;
/// Maximum real time for the animation from one headline to the next.
const MAX_STEP_ANIMATION_MS: f64 = 550.0;
/// Maximum number of animation frames that an animation spends on steps that take no virtual time,
/// as in a run without a clock.
const MAX_ANIMATION_FRAMES: usize = 150;

/// The state of playback.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Playback {
    state: State,
    plan: Plan,
    /// The speed that the user or the options have chosen. See [`Playback::speed`].
    pub chosen_speed: Option<Speed>,
    /// The virtual time on display. During playback it lies between two steps.
    pub display_ms: f64,
    pub motion: Motion,
    /// The target of the last action if that was a seek. Messages are not animated on a seek.
    pub seek_target: Option<usize>,
    /// The kind of event that a search stops at. `None` means any notable event.
    pub event_filter: Option<EventFilter>,
    /// The narration that stays on screen while the run moves on: that of playback's last stop, or
    /// of the step from which an animation started.
    last_stop: Option<Narrated>,
    /// Virtual time since the last step of an etcd test script.
    script_ms: f64,
    /// The parts of an ordinary write that Play has shown in this run, with their positions.
    routines: Vec<(Routine, usize)>,
    leg: Option<Leg>,
    /// The remaining real time for which playback waits at the current headline.
    hold_remaining_ms: f64,
    pub(crate) skip: Option<Skip>,
    /// The position at which Pause or the end of a skip has stopped steady writes as they passed
    /// by.
    stream_end: Option<usize>,
}

impl Playback {
    /// Returns whether the run plays, or a step is being animated.
    pub fn is_playing(&self) -> bool {
        self.state.is_moving()
    }

    /// Returns the chosen speed, or else the one that suits the run at its current step.
    pub fn speed(&self, run: &RunState) -> Speed {
        let usual = if run.drive().runs_by_itself() { Speed::LIVELY } else { Speed::default() };
        self.chosen_speed.unwrap_or(usual)
    }

    pub(crate) fn has_reduced_motion(&self) -> bool {
        self.motion == Motion::Reduced
    }

    /// Returns whether playback is waiting so that the user can read a new headline.
    pub fn is_holding(&self) -> bool {
        !self.has_target() && self.hold_remaining_ms > 0.0
    }

    /// Creates a playback state that is paused at the given virtual time.
    pub(crate) fn paused_at(now_ms: u64, options: &Options, motion: Motion) -> Self {
        Playback {
            display_ms: now_ms as f64,
            chosen_speed: options.speed,
            motion,
            ..Playback::default()
        }
    }

    /// Forgets everything about the previous run, and keeps the user's settings.
    pub(in crate::store) fn begin_run(&mut self) {
        let Playback { chosen_speed, motion, event_filter, .. } = *self;
        *self = Playback { chosen_speed, motion, event_filter, ..Playback::default() };
    }
}

impl Player<'_> {
    fn speed(&self) -> Speed {
        self.playback.speed(self.run)
    }

    /// Advances playback by `ms` of real time, at most [`MAX_FRAME_MS`].
    pub(in crate::store) fn advance_time(&mut self, ms: f64) {
        let ms = if ms.is_finite() { ms.clamp(0.0, MAX_FRAME_MS) } else { 0.0 };
        let playback = &mut *self.playback;
        if !playback.is_playing() {
            return;
        }
        // If the user's input has branched off before the first mark, there is no mark to reach.
        if matches!(playback.plan, Plan::Prelude(it) if it.position > self.run.setup.notes_valid_until)
        {
            playback.plan = Plan::None;
        }
        match (playback.state, &playback.plan) {
            (State::Animating { target, .. }, _) | (_, &Plan::Prelude(target)) => {
                self.play_toward(target, ms)
            }
            _ if playback.is_holding() => playback.hold_remaining_ms -= ms,
            (State::AwaitingClock, _) => {
                playback.state = State::Playing;
                self.start_clock();
            }
            _ if self.run.lab().is_script() => {
                let virtual_ms = ms * self.speed().factor();
                self.play_etcd_script(virtual_ms)
            }
            _ => self.travel(ms),
        }
    }

    /// Returns an animation target whose pace reaches `position` within `limit_ms` of real time.
    fn target_at(&self, position: usize, limit_ms: f64) -> PlayTarget {
        let start = self.run.timeline.position();
        let span = self.run.timeline.summary_at(position).at_ms as f64 - self.run.now_ms();
        PlayTarget {
            position,
            factor: self.speed().factor().max(span / limit_ms),
            steps: position.saturating_sub(start) / MAX_ANIMATION_FRAMES + 1,
        }
    }

    /// Starts playing the recorded steps up to `position`, within `limit_ms` of real time.
    pub(in crate::store) fn play_until(&mut self, position: usize, limit_ms: f64) {
        let (target, is_stepping) =
            (self.target_at(position, limit_ms), self.playback.state.is_stepping());
        self.playback.state = State::Animating { target, is_stepping };
        self.playback.last_stop = None;
        self.playback.display_ms = self.run.now_ms();
    }

    /// Advances an animation by `ms` of real time. At the target, playback pauses after a step or a
    /// card change, but continues after the quick pass to a scenario's first mark
    /// (`Plan::Prelude`).
    fn play_toward(&mut self, target: PlayTarget, ms: f64) {
        let target_ms = self.playback.display_ms + ms * target.factor;
        let mut instant_steps = 0;
        while self.run.timeline.position() < target.position {
            let before = self.run.timeline.lab().now_ms();
            match self.run.next_step_ms() {
                Some(at) if at <= target_ms && instant_steps < target.steps => {
                    self.run.timeline.step()
                }
                _ => break,
            };
            instant_steps += usize::from(self.run.timeline.lab().now_ms() == before);
            self.record_step();
        }
        self.playback.display_ms = target_ms.max(self.run.now_ms());
        if self.run.timeline.position() < target.position {
            return;
        }
        if self.playback.has_target() { self.pause_here() } else { self.end_prelude() }
    }

    /// Advances an etcd test script by one event every [`SCRIPT_STEP_MS`], and pauses at its end.
    fn play_etcd_script(&mut self, virtual_ms: f64) {
        self.playback.script_ms += virtual_ms;
        if self.playback.script_ms < SCRIPT_STEP_MS {
            return;
        }
        self.playback.script_ms = 0.0;
        if self.run.timeline.step_until(Stop::Event) {
            self.record_step();
            self.playback.display_ms = self.run.now_ms();
        } else {
            self.pause_here();
        }
    }

    /// Continues `playback`, which was interrupted before the current step.
    pub(in crate::store) fn resume(&mut self, playback: Playback) {
        *self.playback = Playback {
            chosen_speed: self.playback.chosen_speed,
            display_ms: self.run.now_ms(),
            ..playback
        };
        self.hold();
    }

    /// Pauses at the current position.
    pub(crate) fn pause_here(&mut self) {
        self.playback.pause();
        self.playback.display_ms = self.run.now_ms();
    }

    /// Plays or pauses, cancels any step animation, and can turn the virtual clock on. At the end
    /// of a scenario that has just opened, it first starts the tour.
    pub(in crate::store) fn toggle_play(&mut self) {
        if self.run.can_start_tour() {
            self.start_tour();
            self.start_prelude();
        }
        self.start_clock();
        let was_streaming = self.playback.is_streaming(self.run);
        self.playback.toggle();
        self.plan_story();
        self.playback.display_ms = self.run.now_ms();
        self.playback.script_ms = 0.0;
        self.playback.forget_way();
        if was_streaming && !self.playback.is_playing() {
            self.playback.stop_stream(self.run);
        }
        // The text on screen stays until the next stop, as if Play had just waited here.
        if self.playback.is_playing()
            && !matches!(self.playback.plan, Plan::Prelude(_))
            && !self.run.lab().is_script()
            && !self.run.is_under_load()
        {
            self.playback.last_stop = Some(Narrated::new(self.run, self.shown));
        }
        self.run.user.has_moved = true;
    }

    /// Returns the position at which the step being animated ends. Returns `None` if nothing is
    /// animated or the animation leads to a lesson card.
    pub(in crate::store) fn step_target(&self) -> Option<usize> {
        let target = self.playback.state.target()?;
        (!self.is_turning_card).then_some(target.position)
    }
}

impl Playback {
    /// Switches between playing and paused. `Plan::Prelude` and `Plan::Guided` resume after a
    /// pause, but `Plan::Consequences` is discarded.
    fn toggle(&mut self) {
        self.skip = None;
        self.state = if self.is_playing() { self.state.paused() } else { State::Playing };
        if matches!(self.plan, Plan::Consequences(_)) {
            self.plan = Plan::None;
        }
    }

    /// Records that the user has stepped. Until the run plays again, the user's actions do not
    /// start playback.
    pub(in crate::store) fn record_stepping(&mut self) {
        self.state = self.state.stepped();
    }

    /// Returns whether a step or a card change is being animated.
    pub(in crate::store) fn has_target(&self) -> bool {
        self.state.target().is_some()
    }

    /// Returns the position at which the current animation ends, if there is one.
    pub(crate) fn target_position(&self) -> Option<usize> {
        Some(self.state.target()?.position)
    }

    /// Returns whether playback continues by itself, as opposed to animating a single step.
    pub fn is_playing_on(&self) -> bool {
        self.is_playing() && !self.has_target()
    }

    /// Returns whether a simulated cluster is playing continuously, other than in guided playback.
    pub fn is_playing_freely(&self, run: &RunState) -> bool {
        self.is_playing_on() && run.lab().is_interactive() && !self.plan.is_guided()
    }

    /// Returns whether steady writes pass by or have been stopped at an arbitrary step, so that the
    /// picture is about no single step.
    pub(crate) fn is_streaming(&self, run: &RunState) -> bool {
        let is_moving = self.is_playing_on() && !self.is_holding() || self.skip.is_some();
        let has_stopped = !self.is_playing() && self.has_stopped_stream(run);
        run.is_under_load() && (is_moving || has_stopped)
    }

    /// Returns whether the user has just applied an input and the run is paused, so that the
    /// input's effects appear only when they play or step.
    pub(crate) fn is_paused_after_input(&self, run: &RunState) -> bool {
        let is_input = run.timeline.last_input().is_some_and(|input| !input.is_passing_time());
        is_input && !self.is_playing() && run.position() > run.setup.notes_valid_until
    }

    /// Returns whether steady writes have been stopped at the current step as they passed by.
    pub(in crate::store) fn has_stopped_stream(&self, run: &RunState) -> bool {
        self.stream_end == Some(run.position())
    }

    pub(in crate::store) fn stop_stream(&mut self, run: &RunState) {
        self.stream_end = Some(run.position());
    }

    /// Forgets the last stop and the way to the next. Call this after the position has changed by
    /// any means other than playback.
    pub(super) fn forget_way(&mut self) {
        (self.last_stop, self.leg, self.stream_end) = (None, None, None);
    }

    /// Stops playback. Also cancels the wait at a headline, the planned stops, a skip, and the
    /// animation of a step or card change.
    pub fn pause(&mut self) {
        (self.state, self.plan) = (self.state.paused(), Plan::None);
        self.hold_remaining_ms = 0.0;
        self.skip = None;
    }
}

impl RunState {
    /// Returns the virtual time at the current position.
    pub fn now_ms(&self) -> f64 {
        self.timeline.lab().now_ms() as f64
    }

    /// Returns the virtual time of the next recorded or scheduled step.
    fn next_step_ms(&self) -> Option<f64> {
        let position = self.timeline.position();
        let at = if position < self.timeline.len() {
            Some(self.timeline.summary_at(position + 1).at_ms)
        } else {
            self.timeline.lab().peek()
        };
        at.map(|ms| ms as f64)
    }
}
