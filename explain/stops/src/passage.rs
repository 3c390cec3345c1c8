//! Finds the stops of a passage: the steps from some consecutive actions up to the next ones.
//!
//! A passage is always read forward from its start, which the journal gives without a replay. So
//! its stops do not depend on the direction of a search, and their cost not on the run's length.

use crate::activity::Activity;
use crate::load;
use crate::moves::{self, has_write};
use crate::news::{News, Told, is_result};
use crate::shown::Shown;
use crate::stop::{Episode, Importance, Stop};
use cluster::event::{ClientEvent, Event, LogEvent, NodeEvent};
use cluster::input::Input;
use cluster::view::HostStage;
use narration::format::Depth;
use narration::{Move, NotableHeadline, Stage};
use raft_core::StateType;
use status::Status;
use timeline::journal::Topic;
use timeline::{EventKinds, Timeline};

/// A passage without further actions ends after this many steps, and another one follows.
const MAX_STEPS: usize = 2_000;
/// The number of stops at the start of a series that are told separately.
const TOLD_SINGLY: usize = 2;
/// Maximum number of steps between two that one stop sums up.
const MAX_GAP: usize = 300;

/// What a stop sums up. It is at the last of those steps.
#[derive(Clone, Copy, PartialEq)]
enum Summary {
    Moves(Stage),
    /// Steps with the same sentence about the same nodes.
    Series,
}

/// Consecutive stops with the same sentence about the same nodes.
struct Series {
    last: NotableHeadline,
    length: usize,
    is_of_retries: bool,
}

pub(crate) struct Passage {
    pub start: usize,
    shown: Shown,
    /// A copy of the run at the last step that has been read.
    pub cursor: Timeline,
    is_finished: bool,
    /// In order.
    stops: Vec<Stop>,
    /// The summaries that a later step can still continue.
    open: Vec<(Summary, Stop)>,
    series: Option<Series>,
    told: Told,
    activity: Activity,
}

/// Returns the first position of the passage that contains `position`, which is at least 1.
pub(crate) fn start_of(run: &Timeline, position: usize) -> usize {
    let mut actions = run.journal().until(Topic::Action, position).map(|note| note.position);
    let mut first = actions.next().unwrap_or(1);
    while actions.next() == Some(first - 1) {
        first -= 1;
    }
    position - (position - first) % MAX_STEPS
}

fn is_action(run: &Timeline, position: usize) -> bool {
    run.journal().latest(Topic::Action, position) == Some(position)
}

impl Passage {
    /// Starts with the step that has led to the position of `cursor`.
    pub(crate) fn new(cursor: Timeline, shown: Shown) -> Self {
        let (stops, open, series, told, activity) = Default::default();
        let start = cursor.position();
        let mut passage = Passage {
            start,
            shown,
            cursor,
            is_finished: false,
            stops,
            open,
            series,
            told,
            activity,
        };
        passage.read_step();
        passage
    }

    /// Returns whether the passage has `position`, and reads up to there.
    pub(crate) fn reaches(&mut self, position: usize) -> bool {
        while self.cursor.position() < position && !self.is_finished {
            self.advance();
        }
        (self.start..=self.cursor.position()).contains(&position)
    }

    /// Returns the stop at a position that the passage [reaches](Self::reaches).
    pub(crate) fn stop_at(&mut self, position: usize) -> Option<&Stop> {
        while self.open.iter().any(|(_, stop)| stop.position == position) {
            self.advance();
        }
        let found = self.stops.binary_search_by_key(&position, |stop| stop.position);
        found.ok().map(|at| &self.stops[at])
    }

    fn advance(&mut self) {
        let (run, last) = (&self.cursor, self.cursor.position());
        let is_complete =
            last + 1 == self.start + MAX_STEPS || is_action(run, last + 1) && !is_action(run, last);
        if is_complete || !self.cursor.step() {
            self.is_finished = true;
            self.close(|_, _| true);
        } else {
            self.read_step();
        }
    }

    fn read_step(&mut self) {
        let position = self.cursor.position();
        let kinds = self.cursor.summary_at(position).kinds;
        // After such a step, an index can mean another entry.
        let changes_logs = kinds.intersects(
            EventKinds::TRUNCATE | EventKinds::CRASH | EventKinds::ROLE | EventKinds::FAULT,
        );
        self.close(|_, stop| changes_logs || position > stop.position + MAX_GAP);

        let (lab, events) = (self.cursor.lab(), self.cursor.events());
        let is_idle =
            kinds.contains(EventKinds::QUIET) && !narration::can_have_headline(lab, events);
        let is_action = is_action(&self.cursor, position);
        if is_action || position == self.start {
            self.activity = Activity::new(lab);
        }
        if is_action {
            self.told.turn_to_action(&self.cursor);
        }
        let is_about_event = if load::is_routine(&self.cursor) {
            self.read_steady_write()
        } else {
            !is_idle && self.read_events()
        };
        let has_load = status::has_load(self.cursor.lab());
        if has_load && load::is_turning_point(&self.cursor) {
            self.add(Stop::new(&self.cursor, Importance::Notable, Episode::Writes));
        }
        if !is_action {
            self.activity.observe(self.cursor.lab(), self.cursor.events(), is_about_event);
        }

        let run = &self.cursor;
        if !is_about_event
            && !has_load
            && run.lab().is_interactive()
            && self.activity.comes_to_rest(run.lab(), run.events())
        {
            self.rest();
        }
        if self.cursor.names().iter().any(|(_, at)| *at == position) {
            self.close(|_, _| true);
            self.series = None;
        }
    }

    /// A steady write has stops only at its request, its commit and its end. Returns whether the
    /// step is one of those.
    fn read_steady_write(&mut self) -> bool {
        let stop = Stop::new(&self.cursor, Importance::Detail, Episode::Writes);
        let is_stop = stop.is_key;
        if is_stop {
            self.add(stop);
        }
        is_stop
    }

    fn rest(&mut self) {
        self.told = Told::default();
        let lab = self.cursor.lab();
        let is_waiting = !lab.open_requests().is_empty();
        // The pauses between a client's attempts belong to their series.
        let is_retrying = self.series.as_ref().is_some_and(|it| it.is_of_retries);
        if is_waiting && is_retrying {
            return;
        }
        let is_settled = !is_waiting && Status::with_messages(lab).is_settled();
        let episode = if is_settled { Episode::Settled } else { Episode::Rest };
        self.close(|_, _| true);
        self.series = None;
        self.add(Stop::new(&self.cursor, Importance::Detail, episode));
    }

    /// Makes the step a stop or a part of one. Returns whether its narration is about an event.
    fn read_events(&mut self) -> bool {
        let (run, shown) = (&self.cursor, self.shown);
        let mut headlines = headlines(run, shown.depth);
        let has_headline = !headlines.is_empty();
        if run.lab().is_interactive() {
            let stages = [Stage::Appended, Stage::Persisted, Stage::Committed];
            headlines
                .retain(|it| stages.iter().all(|stage| !stage.headlines().contains(&it.key())));
        }
        let of_events =
            run.events().iter().filter_map(|it| self.told.of_event(run, it, shown)).max();
        let of_headlines =
            headlines.iter().filter_map(|it| self.told.of_headline(run, it, shown)).max();
        let sets_clock = matches!(run.last_input(), Some(Input::SetClock { .. }));
        let of_action = (is_action(run, run.position()) && !sets_clock && !has_headline)
            .then_some((Importance::Notable, Episode::Fault));
        let news = match of_events {
            // The journal knows better than a headline whether a step of a repair is a repetition.
            Some((_, Episode::Repair(_)))
                if run
                    .summary_at(run.position())
                    .kinds
                    .intersects(EventKinds::REJECT | EventKinds::TRUNCATE) =>
            {
                of_events
            }
            _ => of_events.max(of_headlines).max(of_action),
        };
        let has_moves = self.read_moves();
        if let Some(news) = news {
            let notable = headlines.into_iter().find(|it| !it.is_routine());
            self.add_news(news, notable, of_events.is_none());
        }
        has_headline
            || has_moves
            || news.is_some()
            || self.cursor.summary_at(self.cursor.position()).kinds.contains(EventKinds::PROGRESS)
    }

    /// Adds a stop for the step, or continues the series of its `headline` if it
    /// `can_be_summed_up`.
    fn add_news(
        &mut self,
        (importance, episode): News,
        headline: Option<NotableHeadline>,
        can_be_summed_up: bool,
    ) {
        let mut stop = Stop::new(&self.cursor, importance, episode);
        let Some(headline) = headline else {
            return self.add(stop);
        };
        let events = self.cursor.events();
        let applies_change = |it: &Event| matches!(it, Event::Log(LogEvent::ConfChanged { .. }));
        let earlier = match &self.series {
            Some(_) if !can_be_summed_up => 0,
            // Every node applies a membership change.
            Some(series) if series.last == headline && events.iter().any(applies_change) => return,
            Some(series) if headline.is_like(&series.last) => series.length,
            _ => 0,
        };
        let is_retry = |it: &Event| matches!(it, Event::Client(ClientEvent::RequestRetried { .. }));
        let is_of_retries = events.iter().any(is_retry);
        self.series = Some(Series { last: headline, length: earlier + 1, is_of_retries });
        if earlier < TOLD_SINGLY {
            self.close(|summary, _| summary == Summary::Series);
            return self.add(stop);
        }
        let previous = self.open.iter().find(|(summary, _)| *summary == Summary::Series);
        stop.skipped.extend(previous.map(|(_, it)| it.position));
        self.sum_up(Summary::Series, stop);
    }

    /// Tells each move of the step, or sums it up. Returns whether there is any.
    fn read_moves(&mut self) -> bool {
        let run = &self.cursor;
        let Some(cluster) = run.lab().cluster() else {
            return false;
        };
        let all = moves::of_step(cluster, run.events(), self.shown);
        let (mut weighed, mut has_hidden) = (Vec::new(), false);
        for &it in &all {
            let is_leader = cluster.role(it.node) == Some(StateType::Leader);
            let commits = is_leader && it.stage == Stage::Committed;
            if !commits && !self.shown.has(it.stage) {
                has_hidden |= has_write(cluster, it.node, it.entries);
            } else if has_write(cluster, it.node, it.entries) {
                weighed.push((it, commits, self.told.of_move(run, it, is_leader)));
            } else if commits {
                weighed.push((it, commits, Some((Importance::Outcome, Episode::Election))));
            }
        }
        let news = weighed.iter().filter_map(|(.., news)| *news).max();
        // A summary gives the present value of `applied`, so it ends before a move that it omits.
        let sums_up = news.is_none() && self.told.is_ordinary();
        let is_outdated = |old: &Move| {
            let is_omitted = |it: &Move| !sums_up || weighed.iter().all(|(other, ..)| other != it);
            let mut later = all.iter().filter(|it| (it.node, it.stage) == (old.node, old.stage));
            old.stage == Stage::Applied && later.any(is_omitted)
        };
        self.close(|_, summary| summary.moves.iter().any(is_outdated));
        // The moves of one step share a stop.
        if let Some((importance, episode)) = news {
            let moves = weighed.iter().map(|(it, ..)| *it).collect();
            self.add(Stop { moves, ..Stop::new(&self.cursor, importance, episode) });
            return true;
        }
        for &(it, commits, _) in &weighed {
            self.sum_up_move(it, commits);
        }
        has_hidden || !weighed.is_empty()
    }

    /// Sums up that a leader `commits` entries, or that ordinary writes are stored or applied. That
    /// implies the other stages.
    fn sum_up_move(&mut self, it: Move, commits: bool) {
        let is_implied = match it.stage {
            Stage::Appended | Stage::Stable | Stage::Committed => true,
            Stage::Persisted => self.shown.depth == Depth::Etcd,
            Stage::Stored | Stage::Executed | Stage::Applied => false,
        };
        if commits || !is_implied && self.told.is_ordinary() {
            let is_outcome = is_result(&self.cursor, it) && !self.told.is_earlier(it);
            let importance = if is_outcome { Importance::Outcome } else { Importance::Detail };
            let stop =
                Stop { moves: vec![it], ..Stop::new(&self.cursor, importance, Episode::Writes) };
            self.sum_up(Summary::Moves(it.stage), stop);
        }
    }

    fn sum_up(&mut self, summary: Summary, mut stop: Stop) {
        for (_, earlier) in self.open.extract_if(.., |(it, _)| *it == summary) {
            stop.include(earlier);
        }
        self.open.push((summary, stop));
    }

    /// Turns the open summaries that satisfy `test` into stops.
    fn close(&mut self, test: impl Fn(Summary, &Stop) -> bool) {
        for (_, stop) in Vec::from_iter(self.open.extract_if(.., |(it, stop)| test(*it, stop))) {
            self.add(stop);
        }
    }

    fn add(&mut self, stop: Stop) {
        match self.stops.binary_search_by_key(&stop.position, |it| it.position) {
            Ok(at) => self.stops[at].include(stop),
            Err(at) => self.stops.insert(at, stop),
        }
    }
}

/// Most steps are stages without a notable headline, which need no description.
fn headlines(run: &Timeline, depth: Depth) -> Vec<NotableHeadline> {
    match run.events() {
        [Event::Node(NodeEvent::StageDone { stage, .. })]
            if !matches!(stage, HostStage::TakeReady | HostStage::WalSync) =>
        {
            Vec::new()
        }
        events => narration::headlines(run.lab(), events, depth),
    }
}
