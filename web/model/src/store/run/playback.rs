//! Playback and its speed. Real time enters only through the `Elapsed` action.
mod consequences;
mod guided;
mod key_steps;
mod rhythm;
mod series;
mod state;
mod steps;
mod tour;
mod weights;

use super::RunState;
use super::player::Player;
use crate::store::base::options::Options;
use crate::store::base::prefs::{Depth, Motion};
use crate::store::base::speed::Speed;
use cluster::event::{Event, LabEvent};
use guided::Narrated;
pub(super) use guided::{Focus, Waypoint};
pub(super) use outline::Series;
use state::{Plan, PlayTarget, State};
use story::NotableHeadline;
use timeline::{EventFilter, Stop};
use weights::Told;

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
/// While all nodes wait for an election timeout, each real millisecond skips `1 / FAST_FORWARD_MS`
/// of the remaining wait.
const FAST_FORWARD_MS: f64 = 700.0;

/// Maximum real time for the animation from one card to the next.
pub(in crate::store) const MAX_CARD_ANIMATION_MS: f64 = 2_500.0;
/// Maximum real time for the animation from one headline to the next.
const MAX_STEP_ANIMATION_MS: f64 = 900.0;
/// Maximum number of events in one step if no new headline appears.
const MAX_EVENTS_PER_STEP: usize = 100;
/// The virtual time by which a step advances if no new headline appears: etcd's default heartbeat
/// interval.
const IDLE_STEP_MS: u64 = 100;
/// Maximum number of animation frames that an animation spends on steps that take no virtual time,
/// as in a run without a clock.
const MAX_ANIMATION_FRAMES: usize = 150;

/// The state of playback.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Playback {
    state: State,
    plan: Plan,
    pub speed: Speed,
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
    told: Told,
    /// The remaining real time for which playback waits at the current headline.
    hold_remaining_ms: f64,
    /// The remaining real time for which that headline stays on screen after playback has moved on.
    linger_ms: f64,
    /// The cached fast-forward factor at the current position. Most frames apply no step, so
    /// computing the factor would be most of their work.
    fast_forward: Option<f64>,
}

impl Playback {
    /// Returns whether the run plays, or a step is being animated.
    pub fn is_playing(&self) -> bool {
        self.state.is_moving()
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
            speed: options.speed.unwrap_or_default(),
            motion,
            ..Playback::default()
        }
    }

    /// Forgets everything about the previous run, and keeps the user's settings.
    pub(in crate::store) fn begin_run(&mut self) {
        let Playback { speed, motion, event_filter, .. } = *self;
        *self = Playback { speed, motion, event_filter, ..Playback::default() };
    }
}

impl Player<'_> {
    /// Advances playback by `ms` of real time, at most [`MAX_FRAME_MS`].
    pub(in crate::store) fn advance_time(&mut self, ms: f64) {
        let ms = if ms.is_finite() { ms.clamp(0.0, MAX_FRAME_MS) } else { 0.0 };
        let playback = &mut *self.playback;
        if !playback.is_playing() {
            return;
        }
        match &mut playback.plan {
            Plan::Consequences(consequences) => {
                if consequences.is_out_of_time(ms) {
                    return self.pause_here();
                }
            }
            // The user's input has branched off before the first mark, so there is no mark to
            // reach.
            Plan::Prelude(target) if target.position > self.run.setup.notes_valid_until => {
                playback.plan = Plan::None;
            }
            Plan::None | Plan::Prelude(_) | Plan::Guided(_) => {}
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
            (_, Plan::Guided(itinerary)) => {
                let rate = itinerary.rate(playback.speed);
                self.play_to_guided_stop(ms * rate)
            }
            (_, Plan::None | Plan::Consequences(_)) => {
                playback.linger_ms -= ms;
                let factor = playback.fast_forward_factor(self.run).max(playback.speed.factor());
                let consequences = playback.plan.consequences();
                let skipped_ms = consequences.map_or(0.0, |it| it.idle_ms(playback.display_ms, ms));
                self.play_for(skipped_ms.max(ms * factor));
            }
        }
    }

    /// Applies the steps that are due within `virtual_ms`, at most [`INPUTS_PER_FRAME`], and
    /// advances the displayed time. Returns early to wait at a new headline, and pauses if no step
    /// is left.
    fn play_for(&mut self, virtual_ms: f64) {
        if self.run.timeline.lab().is_script() {
            return self.play_etcd_script(virtual_ms);
        }
        let target_ms = self.playback.display_ms + virtual_ms;
        for _ in 0..INPUTS_PER_FRAME {
            match self.run.next_step_ms() {
                None => {
                    self.pause_here();
                    return;
                }
                Some(at) if at > target_ms => break,
                Some(_) => {
                    if !self.run.timeline.step() {
                        self.notify_nothing_found();
                        self.pause_here();
                        return;
                    }
                    self.record_step();
                    if self.playback.plan.end().is_some_and(|end| self.run.position() >= end) {
                        return self.pause_here();
                    }
                    if self.hold_news() {
                        self.playback.display_ms = self.run.now_ms();
                        return;
                    }
                }
            }
        }
        self.playback.display_ms = target_ms.max(self.run.now_ms());
    }

    /// Returns an animation target whose pace reaches `position` within `limit_ms` of real time.
    fn target_at(&self, position: usize, limit_ms: f64) -> PlayTarget {
        let start = self.run.timeline.position();
        let span = self.run.timeline.summary_at(position).at_ms as f64 - self.run.now_ms();
        PlayTarget {
            position,
            factor: self.playback.speed.factor().max(span / limit_ms),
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
            speed: self.playback.speed,
            display_ms: self.run.now_ms(),
            fast_forward: None,
            ..playback
        };
        if !self.playback.plan.is_guided() {
            self.hold_news();
        }
    }

    /// Pauses at the current position.
    pub(in crate::store) fn pause_here(&mut self) {
        self.playback.pause();
        self.playback.display_ms = self.run.now_ms();
        self.run.remember_sentence(self.depth);
    }

    /// Plays or pauses, cancels any step animation, and can turn the virtual clock on. At the end
    /// of a scenario that has just opened, it first starts the tour.
    pub(in crate::store) fn toggle_play(&mut self) {
        if self.run.can_start_tour() {
            self.start_tour();
            self.start_prelude();
        }
        self.start_clock();
        self.playback.toggle();
        self.playback.display_ms = self.run.now_ms();
        self.playback.script_ms = 0.0;
        self.playback.stop_lingering();
        self.run.has_user_moved = true;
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
        self.state = if self.is_playing() { self.state.paused() } else { State::Playing };
        if self.plan.consequences().is_some() {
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
    pub(crate) fn is_playing_on(&self) -> bool {
        self.is_playing() && !self.has_target()
    }

    /// Returns whether a simulated cluster is playing continuously, other than in guided playback.
    pub fn is_playing_freely(&self, run: &RunState) -> bool {
        self.is_playing_on() && run.lab().is_interactive() && !self.plan.is_guided()
    }

    /// Returns whether the user has just applied an input and the run is paused, so that the
    /// input's effects appear only when they play or step.
    pub(crate) fn is_paused_after_input(&self, run: &RunState) -> bool {
        let is_input = run.timeline.last_input().is_some_and(|input| !input.is_passing_time());
        is_input && !self.is_playing() && run.position() > run.setup.notes_valid_until
    }

    /// Returns the speed for skipping the idle time before an election timeout, in virtual
    /// milliseconds per real millisecond. It falls to zero as the timeout approaches, so the
    /// election itself plays at the selected speed.
    fn fast_forward_factor(&mut self, run: &RunState) -> f64 {
        *self.fast_forward.get_or_insert_with(|| {
            let wait = story::ms_until_election(run.lab());
            wait.map_or(0.0, |ms| ms as f64 / FAST_FORWARD_MS)
        })
    }

    /// Stops showing the last stop's headline, so that the narration describes the current step
    /// again.
    pub(super) fn stop_lingering(&mut self) {
        self.linger_ms = 0.0;
    }

    /// Forgets which events playback has already stopped at, so that it does not skip them as
    /// repeats. Call this after the position has changed by any means other than playback.
    pub(super) fn forget_news(&mut self) {
        self.told = Told::default();
    }

    pub(super) fn forget_fast_forward(&mut self) {
        self.fast_forward = None;
    }

    /// Stops playback. Also cancels the wait at a headline, the planned stops, and the animation of
    /// a step or card change.
    pub fn pause(&mut self) {
        (self.state, self.plan) = (self.state.paused(), Plan::None);
        self.hold_remaining_ms = 0.0;
    }
}

impl RunState {
    /// Returns the virtual time at the current position.
    pub fn now_ms(&self) -> f64 {
        self.timeline.lab().now_ms() as f64
    }

    /// Returns the narration of the current step, with the reasons that are slow to verify.
    pub(crate) fn explain_step(&self, depth: Depth) -> story::StepDescription {
        let explain = || {
            let step = self.abridge(depth, story::explain_step(&self.timeline, depth));
            match &self.series {
                Some(series) => series.tell(&self.timeline, depth, step),
                None => step,
            }
        };
        self.explanation.get(&self.timeline, depth, explain)
    }

    /// Shortens `step`, a description of the current step, by removing the Raft rules that the
    /// narration of earlier steps has already stated.
    pub(crate) fn abridge(
        &self,
        depth: Depth,
        step: story::StepDescription,
    ) -> story::StepDescription {
        self.narrator.borrow_mut().abridge(&self.timeline, depth, step)
    }

    /// Returns the narration of the current step, without the reasons that are slow to verify.
    pub(crate) fn describe_step(&self, depth: Depth) -> story::StepDescription {
        let timeline = &self.timeline;
        story::describe_step(timeline.lab(), timeline.events(), depth)
    }

    /// Returns the current step's headline if it is worth stopping for.
    pub(crate) fn stop_headline(&self, depth: Depth) -> Option<NotableHeadline> {
        story::stop_headline(self.lab(), self.timeline.events(), depth)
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
