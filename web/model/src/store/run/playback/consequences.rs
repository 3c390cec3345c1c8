//! Plays what follows from the user's action, so that the action has a visible result.

#[cfg(test)]
mod tests;

use super::Playback;
use super::state::{Plan, State};
use crate::store::run::player::Player;
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::input::Input;
use cluster::view::NodeView;
use raft_core::StateType;
use timeline::lab::Lab;

/// Maximum real time for playing the consequences of one action, at the default speed.
const MAX_REAL_MS: f64 = 40_000.0;
/// The real time into which the wait for the first consequence is compressed, however long that
/// wait is in virtual time.
const IDLE_REAL_MS: f64 = 400.0;
/// Maximum number of steps that are searched for the last consequence.
const MAX_STEPS: usize = 4_000;
/// The search ends after this many minimum election timeouts without a consequence. A randomized
/// timeout can be twice the minimum, and the first election can fail.
const QUIET_TIMEOUTS: u64 = 4;

/// The playback of an action's consequences: where it ends, and how much real time is left.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Consequences {
    /// The virtual times of the action and of its first consequence.
    idle: (f64, f64),
    pub end: usize,
    real_ms: f64,
}

impl Consequences {
    /// Returns the virtual time to skip in a frame of `real_ms` that starts at the virtual time
    /// `now_ms`. The result never goes past the first consequence.
    pub(super) fn idle_ms(self, now_ms: f64, real_ms: f64) -> f64 {
        let (from_ms, to_ms) = self.idle;
        (real_ms * (to_ms - from_ms) / IDLE_REAL_MS).min(to_ms - now_ms)
    }

    /// Subtracts `ms` from the remaining real time, and returns whether that time has run out.
    pub(super) fn is_out_of_time(&mut self, ms: f64) -> bool {
        self.real_ms -= ms;
        self.real_ms < 0.0
    }
}

impl Playback {
    /// Returns whether the user has stepped since the run last played. If so, an action does not
    /// start playback.
    pub(in crate::store) fn is_stepping(&self) -> bool {
        self.state.is_stepping()
    }

    /// Returns the position at which a playing run will pause by itself.
    pub(in crate::store) fn planned_end(&self) -> Option<usize> {
        if self.is_playing() { self.plan.end() } else { None }
    }

    pub(crate) fn play(&mut self) {
        self.state = State::Playing;
    }

    /// Sets whether a playing run turns the virtual clock on, if it is off, after the wait at the
    /// current headline.
    pub(in crate::store) fn await_clock(&mut self, is_needed: bool) {
        if self.is_playing_on() {
            self.state = if is_needed { State::AwaitingClock } else { State::Playing };
        }
    }
}

impl Player<'_> {
    /// Plays the consequences of the last input. If it has none, plays `other_steps` steps instead,
    /// if that is given.
    pub(in crate::store) fn play_consequences(&mut self, other_steps: Option<usize>) {
        let others = other_steps.map(|steps| (self.run.lab().now_ms(), steps));
        let Some((first_ms, steps)) = find_consequences(self.run.lab()).or(others) else {
            return;
        };
        self.playback.play();
        self.playback.plan = Plan::Consequences(Consequences {
            idle: (self.run.now_ms(), first_ms as f64),
            end: self.run.position() + steps,
            real_ms: MAX_REAL_MS * self.playback.speed.slowdown().max(1.0),
        });
        self.hold_news();
    }
}

/// Returns the virtual time of the first consequence, and the number of steps after which only
/// heartbeats or failing elections repeat. Returns `None` if nothing follows or the clock is off.
/// It simulates a copy, because steps recorded ahead would make the next action start a branch.
fn find_consequences(lab: &Lab) -> Option<(u64, usize)> {
    let config = lab.config().filter(|config| config.clock)?;
    let quiet_ms = QUIET_TIMEOUTS * config.election_tick * config.tick_ms;
    let mut lab = lab.clone();
    let (mut settled, mut news_ms, mut has_campaigned) = (None, lab.now_ms(), false);
    // A consequence lasts until its messages have arrived.
    let mut is_unfolding = is_busy(&lab);
    let mut first_ms = is_unfolding.then_some(news_ms);
    for steps in 1..=MAX_STEPS {
        if lab.peek().is_none() || lab.now_ms() > news_ms + quiet_ms {
            break;
        }
        let events = lab.apply(&Input::Next);
        let has_news = events.iter().any(|event| is_news(event, &mut has_campaigned));
        if has_news {
            (is_unfolding, news_ms) = (true, lab.now_ms());
        }
        if has_news || events.iter().any(sends_more_than_heartbeat) {
            first_ms = first_ms.or(Some(lab.now_ms()));
        }
        if is_unfolding {
            settled = Some(steps);
            is_unfolding = is_busy(&lab);
        }
    }
    first_ms.zip(settled)
}

fn sends_more_than_heartbeat(event: &Event) -> bool {
    matches!(event, Event::Network(NetworkEvent::Sent { message }) if !message.kind.is_heartbeat())
}

/// Returns whether `event` counts as a consequence worth playing. Of the elections that have no
/// winner, only the first counts, which `has_campaigned` tracks.
fn is_news(event: &Event, has_campaigned: &mut bool) -> bool {
    match event {
        Event::Client(_) | Event::Log(LogEvent::Appended { .. } | LogEvent::Applied { .. }) => true,
        // A follower that catches up from a snapshot appends and applies no entry.
        Event::Log(LogEvent::ProgressChanged { before, after, .. }) => {
            before.matched < after.matched
        }
        Event::Node(NodeEvent::RoleChanged { from, to, .. }) => {
            let is_first = *to != StateType::Follower && !std::mem::replace(has_campaigned, true);
            is_first || [from, to].contains(&&StateType::Leader)
        }
        _ => false,
    }
}

/// Returns whether a message other than a heartbeat is in flight, or a host has work to do.
fn is_busy(lab: &Lab) -> bool {
    let is_working = |node: &NodeView| {
        node.up && !node.paused && !node.host.disk_stalled && node.host.stage.is_some()
    };
    lab.messages().iter().any(|it| !it.held && !it.kind.is_heartbeat())
        || lab.node_summaries().iter().any(is_working)
}
