//! Stepping, seeking and playing, and how fast. Real time enters only as `Elapsed`.
mod steps;
mod telling;

use super::options::Options;
use super::{Store, replace};
use crate::action::Time;
use cluster::event::{Event, LabEvent};
use story::News;
use timeline::{Direction, Kind, Stop};

/// The speed of virtual time, as a power of two.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Speed(i8);

impl Default for Speed {
    /// 1/16: a message of 40 ms takes two thirds of a second.
    fn default() -> Self {
        Speed(-4)
    }
}

impl Speed {
    pub const SLOWEST: i8 = -6;
    pub const FASTEST: i8 = 3;

    /// The speed 2^exponent, clamped.
    pub fn new(exponent: i8) -> Self {
        Speed(exponent.clamp(Self::SLOWEST, Self::FASTEST))
    }

    pub fn exponent(self) -> i8 {
        self.0
    }

    /// Virtual ms per real ms.
    pub fn factor(self) -> f64 {
        f64::from(self.0).exp2()
    }

    /// For people: `1/16×`, `2×`.
    pub fn label(self) -> String {
        match self.0 {
            e if e < 0 => format!("1/{}×", 1u32 << -e),
            e => format!("{}×", 1u32 << e),
        }
    }
}

/// Upper limit for a frame, so that a long pause of the browser does not skip time.
const MAX_FRAME_MS: f64 = 100.0;
/// Upper limit of inputs per frame; the rest waits for the next one.
const INPUTS_PER_FRAME: usize = 200;
fn has_output(events: &[Event]) -> bool {
    let output = |event: &Event| matches!(event, Event::Lab(LabEvent::ScriptOutput { .. }));
    events.iter().any(output)
}

/// Virtual time per micro-step of a script of etcd's, which has no clock.
const SCRIPT_STEP_MS: f64 = 40.0;
/// While all nodes wait for an election, each real ms skips `1 / FAST_FORWARD_MS` of the remaining time.
const FAST_FORWARD_MS: f64 = 700.0;

/// Playback up to a position.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Target {
    position: usize,
    /// Virtual ms per real ms.
    factor: f64,
    /// Steps per frame, if the run has no clock.
    steps: usize,
}

/// Upper limit for playing from one card to the next, real time.
pub(super) const MAX_SPAN_MS: f64 = 2_500.0;
/// The same for a step to the next sentence.
const MAX_STEP_MS: f64 = 900.0;
/// Events after which a step ends although there is nothing new to say.
const MAX_EVENTS_TO_NEWS: usize = 100;
/// How long a new sentence stays while time runs, in virtual time at the chosen speed.
const READING_MS: f64 = 75.0;
/// The same in real time, at most.
const MAX_READING_MS: f64 = 2_000.0;
/// At higher speeds nobody reads.
const READING_SPEED: i8 = -2;
/// The same in frames, for a run without a clock.
const MAX_SPAN_FRAMES: usize = 150;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Playback {
    pub playing: bool,
    pub speed: Speed,
    /// The shown virtual time. While playing it lies between two steps.
    pub display_ms: f64,
    pub reduced_motion: bool,
    /// The position that was sought last, unless time has moved since. Nothing flies to get there.
    pub sought: Option<usize>,
    /// What bigger steps look for; `None`: whatever changes the story.
    pub event_filter: Option<Kind>,
    target: Option<Target>,
    /// Virtual time since the last micro-step of a script of etcd's.
    script_ms: f64,
    /// The last news that was held, and how long it still stays, real time.
    held: (Option<News>, f64),
}

impl Playback {
    /// Whether time waits for a new sentence to be read.
    pub fn is_holding(&self) -> bool {
        self.target.is_none() && self.held.1 > 0.0
    }

    /// Paused at a time.
    pub fn at(now_ms: u64, options: &Options, reduced_motion: bool) -> Self {
        Playback {
            display_ms: now_ms as f64,
            speed: options.speed.unwrap_or_default(),
            reduced_motion,
            ..Playback::default()
        }
    }
}

impl Store {
    pub(super) fn reduce_time(&mut self, time: Time) -> bool {
        let exponent = self.playback.speed.exponent();
        self.view.notices.go_on();
        self.playback.sought = match time {
            Time::Seek(position) => Some(position),
            _ => None,
        };
        match time {
            Time::Elapsed(ms) => self.elapsed(ms),
            Time::TogglePlay => self.toggle_play(),
            Time::Step => self.step_by_preference(),
            Time::Back => self.back_by_preference(),
            Time::Seek(position) => self.seek(position),
            Time::Home => self.home(),
            Time::End => self.seek(usize::MAX),
            Time::NextMatch => self.seek_match(Direction::Next),
            Time::PrevMatch => self.seek_match(Direction::Previous),
            Time::SetEventFilter(kind) => replace(&mut self.playback.event_filter, kind),
            Time::Faster => self.set_speed(Speed::new(exponent + 1)),
            Time::Slower => self.set_speed(Speed::new(exponent - 1)),
            Time::SetSpeed(speed) => self.set_speed(speed),
            Time::RunTo(node, stage) => self.run_to(node, stage),
            Time::Remote(forward) => self.remote(forward),
        }
    }

    /// Virtual ms per real ms, while time runs.
    pub fn pace(&self) -> Option<f64> {
        let target = self.playback.target.map(|target| target.factor);
        let pace = target.unwrap_or(self.playback.speed.factor());
        self.playback.playing.then_some(pace)
    }

    /// Whether animation frames are needed.
    pub fn moving(&self) -> bool {
        self.playback.playing
    }

    /// The shown virtual time.
    pub fn display_ms(&self) -> f64 {
        self.playback.display_ms
    }

    /// The virtual time of the current position.
    pub fn now_ms(&self) -> f64 {
        self.run.timeline.lab().now_ms() as f64
    }

    pub(super) fn elapsed(&mut self, ms: f64) -> bool {
        let ms = if ms.is_finite() {
            ms.clamp(0.0, MAX_FRAME_MS)
        } else {
            0.0
        };
        if self.playback.playing {
            match self.playback.target {
                Some(target) => self.play_span(target, ms),
                None if self.playback.is_holding() => {
                    self.playback.held.1 -= ms;
                    false
                }
                None => {
                    self.play_on(ms * self.playback.speed.factor().max(self.fast_forward_factor()))
                }
            }
        } else {
            false
        }
    }

    /// The speed while nothing happens until an election timeout, virtual ms per real ms. It falls to the chosen speed before the election
    /// starts.
    fn fast_forward_factor(&self) -> f64 {
        story::ms_until_election(self.run.timeline.lab())
            .map_or(0.0, |ms| ms as f64 / FAST_FORWARD_MS)
    }

    fn play_on(&mut self, virtual_ms: f64) -> bool {
        if self.run.timeline.lab().is_script() {
            return self.play_script(virtual_ms);
        }
        let target_ms = self.playback.display_ms + virtual_ms;
        for _ in 0..INPUTS_PER_FRAME {
            match self.next_at_ms() {
                None => {
                    self.pause_at_end();
                    return true;
                }
                Some(at) if at > target_ms => break,
                Some(_) => {
                    if !self.run.timeline.step() {
                        self.notify_nothing_found();
                        self.pause_at_end();
                        return true;
                    }
                    self.record_step();
                    if self.hold_news() {
                        self.playback.display_ms = self.now_ms();
                        return true;
                    }
                }
            }
        }
        self.playback.display_ms = target_ms.max(self.now_ms());
        true
    }

    /// What is said of the present step.
    pub fn told(&self) -> story::Told {
        let timeline = &self.run.timeline;
        story::tell(timeline.lab(), timeline.events(), self.depth())
    }

    /// What the present step has to say that is worth a stop.
    pub fn news(&self) -> Option<News> {
        self.told().news()
    }

    /// Stops time for a moment when there is a new sentence, so that it can be read.
    fn hold_news(&mut self) -> bool {
        if self.playback.speed.exponent() > READING_SPEED {
            return false;
        }
        let news = self.news();
        let is_new = news.is_some() && news != self.playback.held.0;
        if is_new {
            let reading = READING_MS / self.playback.speed.factor();
            self.playback.held = (news, reading.min(MAX_READING_MS));
        }
        is_new
    }

    /// Plays the recorded steps up to a position within a limit of real time.
    pub(super) fn play_until(&mut self, position: usize, limit_ms: f64) {
        let start = self.run.timeline.position();
        let span = self.run.timeline.mark_at(position).at_ms as f64 - self.now_ms();
        self.playback.target = Some(Target {
            position,
            factor: self.playback.speed.factor().max(span / limit_ms),
            steps: position.saturating_sub(start) / MAX_SPAN_FRAMES + 1,
        });
        self.playback.playing = true;
        self.playback.display_ms = self.now_ms();
    }

    fn play_span(&mut self, target: Target, ms: f64) -> bool {
        let target_ms = self.playback.display_ms + ms * target.factor;
        let mut same_moment = 0;
        while self.run.timeline.position() < target.position {
            let before = self.run.timeline.lab().now_ms();
            match self.next_at_ms() {
                Some(at) if at <= target_ms && same_moment < target.steps => {
                    self.run.timeline.step()
                }
                _ => break,
            };
            same_moment += usize::from(self.run.timeline.lab().now_ms() == before);
            self.record_step();
        }
        self.playback.display_ms = target_ms.max(self.now_ms());
        if self.run.timeline.position() >= target.position {
            self.pause_at_end();
            self.show_next_card();
        }
        true
    }

    fn play_script(&mut self, virtual_ms: f64) -> bool {
        self.playback.script_ms += virtual_ms;
        if self.playback.script_ms < SCRIPT_STEP_MS {
            return false;
        }
        self.playback.script_ms = 0.0;
        if self.run.timeline.step_until(Stop::Event) {
            self.record_step();
            self.playback.display_ms = self.now_ms();
        } else {
            self.pause_at_end();
        }
        true
    }

    /// Virtual time of the next step, recorded or scheduled.
    fn next_at_ms(&self) -> Option<f64> {
        let position = self.run.timeline.position();
        let at = if position < self.run.timeline.len() {
            Some(self.run.timeline.mark_at(position + 1).at_ms)
        } else {
            self.run.timeline.lab().peek()
        };
        at.map(|ms| ms as f64)
    }

    fn pause_at_end(&mut self) {
        self.pause();
        self.playback.display_ms = self.now_ms();
        self.revision += 1;
    }

    /// Shows the current position after it changed other than by playing.
    pub(super) fn show_position(&mut self) {
        self.playback.display_ms = self.now_ms();
        self.record_step();
    }

    pub(super) fn toggle_play(&mut self) -> bool {
        if self.is_to_be_told() {
            self.begin_telling();
        }
        self.start_clock();
        self.playback.playing = !self.playback.playing;
        self.playback.target = None;
        self.playback.display_ms = self.now_ms();
        self.playback.script_ms = 0.0;
        self.run.touched = true;
        true
    }

    pub fn pause(&mut self) {
        self.playback.playing = false;
        self.playback.target = None;
    }

    /// Where the step ends that is being played. Between the cards of a lesson it is a card, and there is none.
    pub(super) fn step_target(&self) -> Option<usize> {
        let target = self.playback.target?;
        let lesson = self.study.lesson.as_ref();
        let turns_card = lesson.is_some_and(|lesson| lesson.next_card.is_some());
        (!turns_card).then_some(target.position)
    }

    pub(super) fn set_speed(&mut self, speed: Speed) -> bool {
        let changed = self.playback.speed != speed;
        self.playback.speed = speed;
        changed
    }
}
