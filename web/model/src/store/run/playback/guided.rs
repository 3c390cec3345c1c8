//! Guided playback, which plays from headline to headline at reading speed and pauses at a planned
//! last stop.

use super::rhythm::reading_ms;
use super::state::{Plan, State};
use super::weights::Told;
use super::{INPUTS_PER_FRAME, Playback};
use crate::i18n::{Locale, Sentence};
use crate::store::base::prefs::Depth;
use crate::store::base::speed::Speed;
use crate::store::run::RunState;
use crate::store::run::player::Player;
use cluster::event::Event;
use cluster::input::Input;
use std::collections::VecDeque;
use std::slice;
use story::StepDescription;
use timeline::lab::Lab;

/// Maximum number of steps that guided playback runs if it does not reach its goal.
const MAX_STEPS: usize = 4_000;
/// Maximum real time between two stops at the default speed. Longer waits are compressed.
const MAX_TRAVEL_MS: f64 = 1_000.0;
/// Real time for which playback waits at its start before it plays on to a rejection.
const GLANCE_MS: f64 = 500.0;
/// Additional real time at the first waypoint, at the default speed.
const INTRO_MS: f64 = 2_500.0;
/// Additional real time at a captioned mark for finding the result in the diagram, at the default
/// speed.
const RESULT_MS: f64 = 4_500.0;

/// The headlines that guided playback waits at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::store) enum Focus {
    Everything,
    /// Only the headlines from the first probe or rejected `MsgApp` onwards.
    Rejection,
}

/// A step at which a caller wants guided playback to wait.
#[derive(Clone, Debug)]
pub(in crate::store) struct Waypoint {
    /// The number of steps from the start of the playback.
    pub steps: usize,
    pub at_ms: u64,
    /// The event to narrate, even if the step's headline would normally be about another event.
    pub subject: Option<Event>,
}

/// A step's narration, which stays on screen while playback moves on.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Narrated {
    description: StepDescription,
    position: usize,
}

/// A step at which guided playback waits.
#[derive(Clone, Debug, PartialEq)]
struct GuidedStop {
    position: usize,
    /// The virtual time since the previous stop.
    travel_ms: f64,
    /// See [`Waypoint::subject`].
    subject: Option<Event>,
}

/// The stops that guided playback has yet to reach.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Itinerary(VecDeque<GuidedStop>);

impl Itinerary {
    pub(super) fn end(&self) -> Option<usize> {
        self.0.back().map(|stop| stop.position)
    }

    /// Returns the virtual milliseconds per real millisecond on the way to the next stop.
    pub(super) fn rate(&self, speed: Speed) -> f64 {
        let limit_ms = MAX_TRAVEL_MS * speed.slowdown();
        let travel_ms = self.0.front().map_or(0.0, |stop| stop.travel_ms);
        speed.factor().max(travel_ms / limit_ms)
    }
}

impl Player<'_> {
    /// Starts guided playback until `is_done` returns true, and returns the position at which it
    /// will stop. There must be no recorded user input after the current position.
    pub(in crate::store) fn play_guided(
        &mut self,
        focus: Focus,
        is_done: &dyn Fn(&Lab) -> bool,
    ) -> usize {
        let description = self.run.explain_step(self.depth);
        let hold_ms = match focus {
            Focus::Everything => self.playback.reading_ms(self.locale, &description),
            Focus::Rejection => GLANCE_MS * self.playback.speed.slowdown(),
        };
        self.start_itinerary(
            self.run.find_itinerary(self.depth, focus, is_done),
            description,
            hold_ms,
        )
    }

    /// Starts guided playback that waits only at `waypoints`, the first of which is the current
    /// step. Returns the position at which it will stop.
    pub(in crate::store) fn play_waypoints(&mut self, waypoints: &[Waypoint]) -> usize {
        let stops = waypoints.windows(2).map(|pair| GuidedStop {
            position: self.run.position() + pair[1].steps,
            travel_ms: (pair[1].at_ms - pair[0].at_ms) as f64,
            subject: pair[1].subject.clone(),
        });
        let subject = waypoints.first().and_then(|first| first.subject.as_ref());
        let description = self.run.describe_subject(self.depth, self.locale, subject);
        // The user also needs time to read how the run got here.
        let hold_ms = self.playback.reading_ms(self.locale, &description)
            + INTRO_MS * self.playback.speed.slowdown();
        self.start_itinerary(Itinerary(stops.collect()), description, hold_ms)
    }

    /// Goes to the first mark, and starts guided playback that waits only at the marks.
    pub(in crate::store) fn play_marks(&mut self) {
        let marks = Vec::from_iter(self.run.marks().map(|mark| mark.position));
        let Some(&first) = marks.first() else {
            return;
        };
        self.run.is_told_by_marks = true;
        self.start_tour();
        self.seek(first);
        let at_ms = |position| self.run.timeline.summary_at(position).at_ms;
        let stops = marks.windows(2).map(|pair| GuidedStop {
            position: pair[1],
            travel_ms: (at_ms(pair[1]) - at_ms(pair[0])) as f64,
            subject: None,
        });
        let itinerary = Itinerary(stops.collect());
        let description = self.run.explain_step(self.depth);
        let hold_ms = self.stop_reading_ms(&description);
        self.start_itinerary(itinerary, description, hold_ms);
    }

    /// Returns the real time for reading the narration at a stop. A caption sums up many steps, so
    /// the user also needs time to find their result in the diagram.
    fn stop_reading_ms(&self, description: &StepDescription) -> f64 {
        match self.run.caption_of_mark(self.run.position()) {
            Some(caption) => {
                let reading_ms = reading_ms(caption.text_in(self.locale.tag()).len());
                (reading_ms + RESULT_MS) * self.playback.speed.slowdown()
            }
            None => self.playback.reading_ms(self.locale, description),
        }
    }

    /// Shows `description` for `hold_ms` and then follows the itinerary. Returns its last position.
    fn start_itinerary(
        &mut self,
        itinerary: Itinerary,
        description: StepDescription,
        hold_ms: f64,
    ) -> usize {
        self.playback.pause();
        let end = itinerary.end();
        if end.is_some() {
            (self.playback.state, self.playback.plan) = (State::Playing, Plan::Guided(itinerary));
        }
        self.playback.seek_target = None;
        self.playback.last_stop = Some(self.run.narrated(description));
        self.playback.hold_remaining_ms = hold_ms;
        self.run.has_user_moved = true;
        self.show_position();
        end.unwrap_or(self.run.position())
    }

    /// Moves towards the next stop by `virtual_ms`. On arrival, waits at the stop's headline, or
    /// pauses if it is the last stop.
    pub(super) fn play_to_guided_stop(&mut self, virtual_ms: f64) {
        let Some(stop) = self.playback.guided_stops().and_then(|it| it.front().cloned()) else {
            return;
        };
        let target_ms = self.playback.display_ms + virtual_ms;
        for _ in 0..INPUTS_PER_FRAME {
            let is_early = self.run.next_step_ms().is_some_and(|at| at > target_ms);
            if is_early || self.run.position() >= stop.position {
                break;
            }
            if !self.run.timeline.step() {
                self.notify_nothing_found();
                self.pause_here();
                return;
            }
            self.record_step();
        }
        if self.run.position() < stop.position {
            self.playback.display_ms = target_ms.max(self.run.now_ms());
            return;
        }
        self.playback.guided_stops().and_then(VecDeque::pop_front);
        self.playback.display_ms = self.run.now_ms();
        if self.playback.plan.end().is_none() {
            self.pause_here();
        } else {
            let description =
                self.run.describe_subject(self.depth, self.locale, stop.subject.as_ref());
            self.playback.hold_remaining_ms = self.stop_reading_ms(&description);
            self.playback.last_stop = Some(self.run.narrated(description));
            self.run.remember_sentence(self.depth);
        }
    }
}

impl RunState {
    /// Pairs `description` with the current position.
    pub(super) fn narrated(&self, description: StepDescription) -> Narrated {
        Narrated { description, position: self.position() }
    }

    /// Describes the current step with a headline about `subject`, if there is one.
    fn describe_subject(
        &self,
        depth: Depth,
        locale: Locale,
        subject: Option<&Event>,
    ) -> StepDescription {
        let whole = self.explain_step(depth);
        let headline = |description: &StepDescription| description.headline_text(locale);
        // The whole step gives more reasons, so prefer it if it has the same headline.
        subject
            .map(|event| story::describe_step(self.lab(), slice::from_ref(event), depth))
            .filter(|alone| headline(alone) != headline(&whole))
            .unwrap_or(whole)
    }

    /// Finds the stops on a copy of the simulator. Recording the steps instead would turn an input
    /// during playback into a new branch.
    fn find_itinerary(
        &self,
        depth: Depth,
        focus: Focus,
        is_done: &dyn Fn(&Lab) -> bool,
    ) -> Itinerary {
        let (mut lab, mut stops) = (self.lab().clone(), VecDeque::new());
        let (mut told, mut previous_ms) = (Told::default(), lab.now_ms());
        let mut is_in_focus = focus == Focus::Everything;
        for steps in 1..=MAX_STEPS {
            if lab.peek().is_none() {
                break;
            }
            let events = lab.apply(&Input::Next);
            let is_last = is_done(&lab) || steps == MAX_STEPS;
            let has_news = told.weigh(&lab, &events, depth).is_some();
            let description = has_news.then(|| story::describe_step(&lab, &events, depth));
            let headline = description.filter(|it| it.is_event).map(|it| it.headline);
            is_in_focus |= matches!(
                headline,
                Some(Sentence::ProbeSent | Sentence::TooShort | Sentence::RefusesAppend)
            );
            if is_last || is_in_focus && headline.is_some() {
                stops.push_back(GuidedStop {
                    position: self.position() + steps,
                    travel_ms: (lab.now_ms() - previous_ms) as f64,
                    subject: None,
                });
                previous_ms = lab.now_ms();
            }
            if is_last {
                break;
            }
        }
        Itinerary(stops)
    }
}

impl Playback {
    fn guided_stops(&mut self) -> Option<&mut VecDeque<GuidedStop>> {
        match &mut self.plan {
            Plan::Guided(Itinerary(stops)) => Some(stops),
            Plan::None | Plan::Prelude(_) | Plan::Consequences(_) => None,
        }
    }

    /// Returns the description to show. During an animated step and between two stops of playback,
    /// the steps pass too quickly to read. The description is then that of the last stop, or else
    /// it says what the cluster is waiting for.
    pub(crate) fn narrated_step(&self, run: &RunState, depth: Depth) -> StepDescription {
        match self.lingering_stop(run) {
            Some(last_stop) => last_stop.description.clone(),
            None if !self.is_playing() || self.is_holding() => run.explain_step(depth),
            None if run.lab().is_interactive() => {
                run.abridge(depth, story::describe_step(run.lab(), &[], depth))
            }
            // A trace or an etcd test script is not waiting for anything, so describe its step.
            None => run.abridge(depth, run.describe_step(depth)),
        }
    }

    /// Returns the position of the step that the description on screen is about.
    pub(crate) fn narrated_position(&self, run: &RunState) -> usize {
        self.lingering_stop(run).map_or(run.position(), |it| it.position)
    }

    /// Returns the last stop if its narration should still be on screen. A headline about the
    /// cluster's state, rather than an event, is not kept, because it is true only at its own step.
    fn lingering_stop(&self, run: &RunState) -> Option<&Narrated> {
        let is_in_transit = self.has_target() || self.plan.is_guided() || self.linger_ms > 0.0;
        if !self.is_playing() || !is_in_transit {
            return None;
        }
        self.last_stop
            .as_ref()
            .filter(|it| it.description.is_event || it.position == run.position())
    }

    /// Pauses if playback has planned its stops, because they no longer apply after a user's input.
    pub(in crate::store) fn cancel_guided(&mut self) {
        if self.plan.end().is_some() {
            self.pause();
        }
    }
}
