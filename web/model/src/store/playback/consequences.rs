//! Plays what follows from the user's action, so that the action has a visible result.
#[cfg(test)]
mod tests;

use super::Playback;
use crate::action::{Action, Client, Command};
use crate::store::Store;
use crate::store::effect::Effect;
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, NodeInput};
use cluster::view::NodeView;
use raft_core::StateType;
use timeline::lab::Lab;

/// The most real time for the consequences of one action, at the default speed.
const MAX_REAL_MS: f64 = 40_000.0;
/// The real time in which the wait for the first consequence passes, however long it is.
const IDLE_REAL_MS: f64 = 400.0;
/// The most steps that are searched for the last consequence.
const MAX_STEPS: usize = 4_000;
/// The search ends after this many of the shortest election timeouts without news. A timeout can
/// be twice as long, and the first election can fail.
const QUIET_TIMEOUTS: u64 = 4;

/// What is left to play.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Consequences {
    /// The virtual times of the action and of its first consequence.
    idle: (f64, f64),
    end: usize,
    real_ms: f64,
}

impl Consequences {
    /// Returns how much of the wait for the first consequence passes in `real_ms` from `now_ms`.
    pub(super) fn idle_ms(self, now_ms: f64, real_ms: f64) -> f64 {
        let (from_ms, to_ms) = self.idle;
        (real_ms * (to_ms - from_ms) / IDLE_REAL_MS).min(to_ms - now_ms)
    }

    /// Spends some real time, and returns whether none is left.
    pub(super) fn is_out_of_time(&mut self, ms: f64) -> bool {
        self.real_ms -= ms;
        self.real_ms < 0.0
    }

    pub(super) fn ends_at(self, position: usize) -> bool {
        position >= self.end
    }
}

impl Store {
    /// Like [`reduce`](Self::reduce), for an action from a key, a button or a form. If the action
    /// changes the cluster, playback then shows what follows.
    pub fn reduce_from_user(&mut self, action: Action) -> Vec<Effect> {
        match action {
            // These two play by themselves.
            Action::Command(Command::CauseRejection | Command::Start(_)) => self.apply(action),
            Action::Command(_) | Action::Client(_) => self.act_and_play(action),
            _ => self.apply(action),
        }
        self.take_effects()
    }

    /// Returns whether an action plays nothing only because the user has stepped.
    pub fn actions_wait(&self) -> bool {
        self.playback.is_stepping && self.is_free_play()
    }

    fn is_free_play(&self) -> bool {
        self.offers().actions.plays_consequences && !self.study.predict.is_on
    }

    fn act_and_play(&mut self, action: Action) {
        // The start page's button for this action says "watch".
        let must_play = self.screen().is_first_visit() && action == Client::ProposeDraft.into();
        if must_play && self.study.predict.is_on {
            // Predict can ask about the proposal itself, and resumes only a run that was playing.
            self.playback.set_playing(true);
        }
        let (before, planned_end) = (self.position(), self.playback.planned_end());
        self.apply(action);
        if self.position() <= before || self.run.shown_question().is_some() {
            return;
        }
        let input = self.run.timeline.last_input();
        let sets_clock = matches!(input, Some(Input::SetClock { .. }));
        let starts_playback = input.is_some_and(|input| is_fault_or_request(&input))
            && self.is_free_play()
            && !self.playback.is_stepping;
        if self.playback.playing {
            self.playback.needs_clock = !sets_clock && !self.screen().is_studying();
        } else if let Some(end) = planned_end {
            // The action has outdated the plan. Even if nothing follows from it, the run plays on.
            let rest = (self.lab().now_ms(), end.saturating_sub(before));
            self.play_consequences(find_consequences(self.lab()).unwrap_or(rest));
        } else if (must_play || starts_playback)
            && let Some(found) = find_consequences(self.lab())
        {
            self.play_consequences(found);
        }
    }

    fn play_consequences(&mut self, (first_ms, steps): (u64, usize)) {
        self.playback.set_playing(true);
        self.playback.consequences = Some(Consequences {
            idle: (self.run.now_ms(), first_ms as f64),
            end: self.position() + steps,
            real_ms: MAX_REAL_MS * self.playback.speed.slowdown().max(1.0),
        });
        self.player().hold_news();
    }
}

impl Playback {
    /// Returns the position at which a playing run will pause by itself.
    fn planned_end(&self) -> Option<usize> {
        let end = self.consequences.map(|it| it.end).or(self.itinerary.end());
        if self.playing { end } else { None }
    }
}

fn is_fault_or_request(input: &Input) -> bool {
    match input {
        Input::Node(_, NodeInput::Tick | NodeInput::Stage | NodeInput::ThreadStage { .. }) => false,
        Input::Node(..) | Input::Network(_) => true,
        _ => false,
    }
}

/// Returns the virtual time of the first consequence, and the number of steps after which only
/// heartbeats or failing elections repeat. Returns `None` if nothing follows or no clock runs. It
/// searches a copy, because recorded steps would turn the next action into a branch.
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

/// Of the elections that have no winner, only the first is news.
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
