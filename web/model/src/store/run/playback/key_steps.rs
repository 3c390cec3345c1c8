//! Key steps, the largest step size. They are the author's marks. After the last mark, or once the
//! user has left the author's run, they are the turning points that the journal finds in the
//! events.
#[cfg(test)]
mod tests;

use super::MAX_CARD_ANIMATION_MS;
use crate::store::base::prefs::Depth;
use crate::store::run::RunState;
use crate::store::run::player::Player;
use crate::store::run::setup::MarkNote;
use raft_core::StateType;
use script::Caption;
use timeline::journal::Topic;
use timeline::{Stop, Timeline};

/// Maximum number of events between two key steps. If no key step comes by then, stepping stops at
/// the last of those events.
const MAX_EVENTS_PER_KEY_STEP: usize = 1_000;

/// Returns whether the current step is a key step, whatever the author's marks are.
fn is_turning_point(timeline: &Timeline) -> bool {
    timeline.journal().latest(Topic::KeyStep, timeline.position()) == Some(timeline.position())
        || stops::completes_split_vote(timeline)
}

impl RunState {
    /// Iterates over the marks that are on the current branch.
    pub(crate) fn marks(&self) -> impl DoubleEndedIterator<Item = &MarkNote> {
        let marks = self.setup.notes.marks.iter();
        marks.filter(|mark| mark.position <= self.setup.notes_valid_until)
    }

    /// Returns the caption that describes the mark at `position`.
    pub(crate) fn caption_of_mark(&self, position: usize) -> Option<&Caption> {
        self.marks().filter(|mark| mark.position == position).find_map(|mark| mark.caption.as_ref())
    }

    /// Returns the position up to which only marks count as key steps: that of the last mark, or
    /// the point at which the run branches off from the scenario if that is earlier.
    fn last_marked_position(&self) -> usize {
        let last = self.setup.notes.marks.last().map_or(0, |mark| mark.position);
        last.min(self.setup.notes_valid_until)
    }

    pub(crate) fn is_at_key_step(&self) -> bool {
        self.is_key_step(self.position(), is_turning_point(&self.timeline))
    }

    pub(super) fn is_key_step(&self, position: usize, is_turning_point: bool) -> bool {
        if position <= self.last_marked_position() {
            return self.marks().any(|mark| mark.position == position);
        }
        is_turning_point
    }

    /// Returns the position of the next key step, or else the position at which the cluster becomes
    /// quiet. Searches a copy of the timeline, because the steps after that position must not be
    /// recorded.
    pub(crate) fn next_key_position(&self, depth: Depth) -> Option<usize> {
        let here = self.position();
        if let Some(mark) = self.marks().find(|mark| mark.position > here) {
            return Some(mark.position);
        }
        let mut ahead = self.timeline.clone();
        ahead.seek(here.max(self.last_marked_position()));
        let after_actions = self.timeline.inputs().actions().last().map_or(0, |(at, _)| at + 1);
        let is_at_rest = |it: &Timeline| {
            it.position() >= after_actions
                && narration::describe_step(it.lab(), it.events(), depth).is_quiet()
        };
        for _ in 0..MAX_EVENTS_PER_KEY_STEP {
            let has_moved = !is_at_rest(&ahead) && ahead.step_until(Stop::Event);
            if !has_moved || is_turning_point(&ahead) {
                break;
            }
        }
        Some(ahead.position()).filter(|position| *position > here)
    }

    /// Returns the position of the previous key step, or 0.
    fn previous_key_position(&self) -> usize {
        let (timeline, here) = (&self.timeline, self.position());
        let is_event = |position: &usize| Stop::Event.matches(&timeline.summary_at(*position));
        let mut events = (self.last_marked_position() + 1..here).rev().filter(is_event);
        let limit = events.nth(MAX_EVENTS_PER_KEY_STEP - 1);
        let earliest = limit.unwrap_or(self.last_marked_position() + 1);
        let recorded = timeline.journal().until(Topic::KeyStep, here.saturating_sub(1));
        let turning_point =
            recorded.map(|note| note.position).take_while(|it| *it >= earliest).find(is_event);
        let mark = self.marks().map(|mark| mark.position).rfind(|position| *position < here);
        let recorded = turning_point.or(limit).or(mark).unwrap_or(0);
        self.split_vote_since(recorded.max(self.last_marked_position())).unwrap_or(recorded)
    }

    /// Returns the last split vote between the key step at `start` and the current step. The start
    /// of an election is a key step, so only the election that is in progress there can split.
    fn split_vote_since(&self, start: usize) -> Option<usize> {
        let (mut past, mut found) = (self.timeline.clone(), None);
        past.seek(start);
        let has_candidate = |run: &Timeline| {
            run.lab().node_summaries().iter().any(|it| it.role == StateType::Candidate)
        };
        while past.position() + 1 < self.position() && has_candidate(&past) && past.step() {
            if stops::completes_split_vote(&past) {
                found = Some(past.position());
            }
        }
        found
    }
}

impl Player<'_> {
    /// Animates to the next key step. If there is none, or if an animation is in progress, falls
    /// back to `step_to_headline`.
    pub(super) fn step_to_key_step(&mut self) {
        let next = (!self.playback.has_target()).then(|| self.run.next_key_position(self.depth));
        match next.flatten() {
            Some(position) => self.animate_step(position, MAX_CARD_ANIMATION_MS),
            None => self.step_to_headline(),
        }
    }

    pub(super) fn back_to_key_step(&mut self) {
        self.seek(self.run.previous_key_position());
    }

    /// Jumps to the mark at `position`.
    pub(in crate::store) fn go_to_mark(&mut self, position: usize) {
        self.playback.pause();
        self.run.user.has_moved = true;
        self.start_at(position);
    }

    /// Jumps to the first mark, if there is one.
    pub(in crate::store) fn start_at_first_mark(&mut self) {
        let Some(position) = self.run.marks().next().map(|mark| mark.position) else {
            return;
        };
        if self.run.can_start_tour() {
            self.start_tour();
        }
        self.start_at(position);
    }
}
