//! The tour, which replays a finished scenario from its beginning, with its captions.
#[cfg(test)]
mod tests;

use super::MAX_CARD_ANIMATION_MS;
use super::state::{Course, Focus, Plan};
use crate::store::base::scenarios::{DEFAULT_SCENARIO, TRANSITIONS_SCENARIO};
use crate::store::run::RunState;
use crate::store::run::player::Player;
use crate::store::run::setup::Source;
use cluster::rule::Rule;
use script::Caption;

impl RunState {
    /// Returns whether stepping forward should start the tour. That is the case if a scenario with
    /// captions opened at its end, the user has not moved, and nothing more is scheduled.
    pub(crate) fn can_start_tour(&self) -> bool {
        let is_at_end = self.position() == self.timeline.len();
        let is_untouched_with_captions =
            !self.setup.notes.captions.is_empty() && !self.user.has_moved;
        is_at_end && is_untouched_with_captions && self.lab().peek().is_none()
    }

    /// Returns whether the tour has started, and has not reached the end of the scenario.
    pub(crate) fn has_tour_ahead(&self) -> bool {
        self.origin.telling.is_touring && self.position() < self.setup.notes_valid_until
    }

    /// Returns whether the run is that of *Watch every transition*.
    pub fn tells_transitions(&self) -> bool {
        let Source::BuiltIn(id) = &self.setup.source else {
            return false;
        };
        self.origin.telling.is_told_by_marks && id == TRANSITIONS_SCENARIO
    }

    /// Returns the rule whose story ends at the current position.
    pub(crate) fn finished_story(&self) -> Option<Rule> {
        let end = self.setup.notes.inputs.len();
        let is_at_end = self.position() == end && self.reaches(end);
        if is_at_end { self.setup.story() } else { None }
    }

    /// Iterates over the captions with their positions. A caption is shown at its mark, or else
    /// after the command that follows it.
    pub(in crate::store::run) fn placed_captions(&self) -> impl Iterator<Item = (usize, &Caption)> {
        let notes = &*self.setup.notes;
        let is_default =
            matches!(&self.setup.source, Source::BuiltIn(id) if id == DEFAULT_SCENARIO);
        // A caption before the first command describes the whole scenario.
        let first_line = notes.commands.first().map_or(usize::MAX, |(line, _)| *line);
        let placed = notes.captions.iter().map(|caption| {
            let mark =
                notes.marks.get(notes.marks.partition_point(|mark| mark.line < caption.line));
            match mark
                .filter(|mark| mark.caption.as_ref().is_some_and(|it| it.line == caption.line))
            {
                Some(mark) => (mark.position, caption),
                None => (notes.end_of_command(caption), caption),
            }
        });
        placed.filter(move |(position, caption)| {
            !is_default && caption.line >= first_line && *position <= self.setup.notes_valid_until
        })
    }

    /// Returns the caption that is shown at `position`.
    pub(crate) fn caption_at(&self, position: usize) -> Option<&Caption> {
        let (_, caption) = self.placed_captions().find(|(at, _)| *at == position)?;
        self.caption_of_mark(position).or(Some(caption))
    }
}

impl Player<'_> {
    /// Seeks to the scenario's first caption.
    pub(in crate::store) fn start_tour(&mut self) {
        let first = self.run.setup.notes.first_caption_position();
        self.run.origin.telling.is_touring = true;
        self.seek(first);
    }

    /// Makes Play wait only at the captions of a rule's story, and play on past its violations.
    pub(super) fn plan_story(&mut self) {
        let end = self.run.setup.notes_valid_until;
        if self.run.setup.story().is_some() && self.run.position() < end {
            self.playback.plan = Plan::Guided(Course { end, focus: Focus::Marks });
        }
    }

    /// Makes playback pass quickly over the prelude: the steps before the first mark, which only
    /// set the scene. Does nothing if there is only one mark, because those steps are then the main
    /// part of the scenario.
    pub(super) fn start_prelude(&mut self) {
        let [first, last] = [self.run.marks().next(), self.run.marks().next_back()]
            .map(|mark| mark.map_or(0, |it| it.position));
        if first <= self.run.position() || first == last || self.run.origin.telling.is_told_by_marks
        {
            return;
        }
        if self.playback.has_reduced_motion() {
            self.seek(first);
            self.end_prelude();
        } else {
            self.playback.plan = Plan::Prelude(self.target_at(first, MAX_CARD_ANIMATION_MS));
        }
    }

    /// Waits at the first mark, after which playback continues at its usual pace.
    pub(super) fn end_prelude(&mut self) {
        self.playback.plan = Plan::None;
        self.hold();
    }
}
