//! The outline of a run: its stops beside one picture.

use crate::passage::{Passage, start_of};
use crate::shown::Shown;
use crate::stop::{Episode, Importance, Stop};
use narration::RunVersion;
use std::ops::RangeInclusive;
use timeline::Timeline;
use timeline::journal::Topic;

/// The number of passages that are kept.
const MAX_PASSAGES: usize = 12;
/// A cluster is idle if it has no stop within this many minimum election timeouts. A randomized
/// timeout can be twice the minimum, and the first election can fail.
const IDLE_TIMEOUTS: u64 = 4;
/// The most steps that a search looks ahead, however long those timeouts are.
const MAX_STEPS_AHEAD: usize = 12_000;
/// The virtual time between two steps in an idle cluster: etcd's default heartbeat interval.
const IDLE_STEP_MS: u64 = 100;

/// Finds the stops of one run and its branches. It looks past the recorded steps on a copy.
///
/// Its results depend only on the run and on what is shown. What it stores only saves replays.
#[derive(Default)]
pub struct Outline {
    version: Option<(RunVersion, Shown)>,
    /// The last one was used last.
    passages: Vec<Passage>,
}

/// An [`Outline`] together with its run and what is shown.
pub struct Stops<'a> {
    passages: &'a mut Vec<Passage>,
    run: &'a Timeline,
    shown: Shown,
}

impl Outline {
    pub fn of<'a>(&'a mut self, run: &'a Timeline, shown: Shown) -> Stops<'a> {
        let version = Some((RunVersion::of(run, shown.depth), shown));
        if self.version != version {
            *self = Outline { version, passages: Vec::new() };
        }
        Stops { passages: &mut self.passages, run, shown }
    }
}

impl Stops<'_> {
    /// Returns the stop at `position`, if that step is one.
    pub fn at(&mut self, position: usize) -> Option<Stop> {
        self.passage(position)?.stop_at(position).cloned()
    }

    /// Returns the virtual time at `position`, or `None` if the run ends before it.
    pub fn ms_at(&mut self, position: usize) -> Option<u64> {
        if position <= self.run.len() {
            return Some(self.run.summary_at(position).at_ms);
        }
        Some(self.passage(position)?.cursor.summary_at(position).at_ms)
    }

    /// Returns the first stop after `position`, or `None` if the run ends or stays idle.
    pub fn after(&mut self, position: usize) -> Option<Stop> {
        self.find_after(position, &|_| true)
    }

    /// Returns the first stop after `position` that is wanted, unless that takes so long after the
    /// last action that the cluster counts as idle.
    pub fn find_after(
        &mut self,
        position: usize,
        is_wanted: &dyn Fn(&Stop) -> bool,
    ) -> Option<Stop> {
        let from = position.max(self.last_action());
        let patience_ms = self
            .run
            .lab()
            .config()
            .map_or(u64::MAX, |it| IDLE_TIMEOUTS * it.election_tick * it.tick_ms);
        let end_ms = self.ms_at(from)?.saturating_add(patience_ms);
        for next in position + 1..=from + MAX_STEPS_AHEAD {
            if self.ms_at(next)? > end_ms {
                break;
            }
            if let Some(stop) = self.at(next).filter(is_wanted) {
                return Some(stop);
            }
        }
        None
    }

    /// Returns where a step forward from `position` ends: at the next stop, or else after
    /// [`IDLE_STEP_MS`] or at the end of the run.
    pub fn next_position(&mut self, position: usize) -> usize {
        if let Some(stop) = self.after(position) {
            return stop.position;
        }
        let mut next = position;
        while self.ms_at(next + 1).is_some() {
            next += 1;
            if self.starts_interval(next) {
                break;
            }
        }
        next
    }

    /// Returns the last position before `position` at which a step forward ends, or 0.
    pub fn previous_position(&mut self, position: usize) -> usize {
        let mut can_be_idle = true;
        for earlier in (1..position).rev() {
            if self.at(earlier).is_some() {
                return earlier;
            }
            if can_be_idle && self.starts_interval(earlier) {
                // A step forward ends here only if it has found no stop from where it started.
                let is_start = |it: &usize| self.starts_interval(*it) || self.at(*it).is_some();
                let start = (1..earlier).rfind(is_start).unwrap_or(0);
                if self.after(start).is_none() {
                    return earlier;
                }
                can_be_idle = earlier > self.last_action();
            }
        }
        0
    }

    /// Returns the stop at which the cluster has done all that follows from the step at `position`,
    /// or has done all that it can. Returns `None` if nothing follows.
    pub fn result_after(&mut self, position: usize) -> Option<usize> {
        // A client that retries keeps the search going, but an election that fails again does not.
        let is_consequence = |stop: &Stop| match stop.episode {
            Episode::Rest | Episode::Settled => true,
            Episode::Writes | Episode::Read => stop.importance >= Importance::Notable,
            Episode::Election | Episode::Repair(_) | Episode::Fault => false,
        };
        let (mut searched, mut result) = (position, None);
        while searched < position + MAX_STEPS_AHEAD
            && let Some(stop) = self.find_after(searched, &is_consequence)
        {
            searched = stop.position;
            match stop.episode {
                Episode::Settled => return Some(searched),
                Episode::Rest => result = Some(searched),
                _ => {}
            }
        }
        result
    }

    /// Returns whether a step back from `position` finds its stop without a long replay.
    pub fn has_read_before(&self, position: usize) -> bool {
        self.first_unread_before(position).is_none()
    }

    /// Reads about `steps` of the steps that a step back from `position` needs.
    pub fn read_before(&mut self, position: usize, steps: usize) {
        if let Some(unread) = self.first_unread_before(position) {
            let (first, last) = unread.into_inner();
            self.passage(last.min(first + steps));
        }
    }

    /// Returns the unread steps of the passage that has `position`, or else those of the previous
    /// passage, in which a step back from the first stop ends.
    fn first_unread_before(&self, position: usize) -> Option<RangeInclusive<usize>> {
        if position == 0 || self.run.lab().is_script() {
            return None;
        }
        let previous_end = start_of(self.run, position) - 1;
        let ends = [position, previous_end].into_iter().filter(|end| *end > 0);
        let mut unread = ends.map(|end| {
            let start = start_of(self.run, end);
            let passage = self.passages.iter().find(|it| it.start == start);
            passage.map_or(start, |it| it.cursor.position() + 1)..=end
        });
        unread.find(|steps| !steps.is_empty())
    }

    fn last_action(&self) -> usize {
        self.run.journal().latest(Topic::Action, usize::MAX).unwrap_or(0)
    }

    fn starts_interval(&mut self, position: usize) -> bool {
        let [before, after] =
            [position - 1, position].map(|it| Some(self.ms_at(it)? / IDLE_STEP_MS));
        before != after
    }

    /// Returns the passage that has `position`, or `None` if the run has no such step.
    fn passage(&mut self, position: usize) -> Option<&mut Passage> {
        // An etcd test script is played command by command.
        if position == 0 || self.run.lab().is_script() {
            return None;
        }
        let is_near = |it: &&mut Passage| (it.start..=it.cursor.position() + 1).contains(&position);
        if !self.passages.last_mut().filter(is_near).is_some_and(|it| it.reaches(position)) {
            let start = start_of(self.run, position);
            let passage = match self.passages.iter().position(|it| it.start == start) {
                Some(at) => self.passages.remove(at),
                None => Passage::new(self.copy_at(start)?, self.shown),
            };
            if self.passages.len() == MAX_PASSAGES {
                self.passages.remove(0);
            }
            self.passages.push(passage);
        }
        let passage = self.passages.last_mut()?;
        passage.reaches(position).then_some(passage)
    }

    fn copy_at(&self, position: usize) -> Option<Timeline> {
        let mut cursors = self.passages.iter().map(|it| &it.cursor);
        let mut copy = cursors.find(|it| it.position() + 1 == position).unwrap_or(self.run).clone();
        if !(position - 1..=position).contains(&copy.position()) {
            copy.seek(position);
        }
        while copy.position() < position && copy.step() {}
        (copy.position() == position).then_some(copy)
    }
}
