//! The answer to "Why does this variable have this value?". It is worked out in small tasks, so
//! that the page can be painted in between.

use super::assignment::writer;
use super::cause::{Cause, Effect};
use super::conditions::{end_of_fault, entry_of, first_append, last_restart};
use super::narrated::is_about_wait;
use super::row::{Relevance, Row};
use super::watch::{Reading, Scan, Transition, Watch};
use crate::origin::CallRef;
use crate::past::Past;
use crate::route::{Route, crashes};
use narration::format::Depth;
use narration::why::{Waiting, explain_waiting};
use std::cell::OnceCell;
use std::collections::VecDeque;
use std::ops::Range;
use std::task::Poll;
use timeline::Direction;
use timeline::lab::Lab;
use timeline::{SEARCH_LIMIT, Timeline};

/// The number of messages that the chain shows at first, and that "More" adds.
const MESSAGES_PER_PAGE: usize = 4;
/// The number of new steps that one task runs on the copy of the run.
const FUTURE_STEPS_PER_TASK: usize = 100;

/// A piece of work that takes about as long as a seek.
enum Task {
    /// Finds the step that gave the variable its value.
    Change(Scan),
    Earlier(Scan),
    Later(Scan),
    /// Adds the cause of the last row.
    Cause,
    /// Adds the rows that are not causes.
    Conditions,
    /// Follows the message that led to the selected row.
    Arrival,
    /// Follows the first message that the selected row queued.
    Departure,
}

/// How a chain of causes ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// At a tick or an action, or at the start of the run if there are no rows.
    Complete,
    /// It has more causes, which are not shown yet.
    Cut,
    Unrecorded,
}

/// What is known so far about the value of a variable at one position.
pub struct Answer {
    pub watch: Watch,
    pub value: Reading,
    /// The position that was asked about, and the simulator there.
    pub position: usize,
    pub lab: Lab,
    /// The step that gave the variable this value, and the adjacent changes.
    pub change: Option<Transition>,
    pub earlier: Option<Transition>,
    pub later: Option<Transition>,
    /// The restart that kept the value, if any, then the change, its causes and their conditions.
    pub rows: Vec<Row>,
    /// `None` while causes are being added.
    pub ending: Option<Ending>,
    pub selected: usize,
    /// The route of the message that led to the selected row.
    pub arrival: Option<Route>,
    /// The route of the first message that the selected row queued.
    pub departure: Option<Route>,
    /// In a lesson, the position after which nothing may be shown.
    pub horizon: Option<usize>,
    max_messages: usize,
    /// The length up to which the copy of the run can grow.
    max_steps: usize,
    starts_clock: bool,
    past: Past,
    /// The run at the position that was asked about, and what the value is waiting for in each
    /// view.
    asked: Timeline,
    waiting: [OnceCell<Option<Waiting>>; 2],
    tasks: VecDeque<Task>,
}

impl Answer {
    /// Asks about the value at the timeline's position. `starts_clock` says whether stepping past
    /// the end turns the virtual clock on.
    pub fn new(
        timeline: &Timeline,
        watch: Watch,
        horizon: Option<usize>,
        starts_clock: bool,
    ) -> Self {
        let mut answer = Answer {
            watch,
            value: watch.read(timeline.lab()),
            lab: timeline.lab().clone(),
            position: timeline.position(),
            change: None,
            earlier: None,
            later: None,
            rows: Vec::new(),
            ending: None,
            selected: 0,
            arrival: None,
            departure: None,
            horizon,
            max_messages: MESSAGES_PER_PAGE,
            max_steps: horizon.unwrap_or(timeline.len() + SEARCH_LIMIT),
            starts_clock,
            past: Past::new(timeline),
            asked: timeline.clone(),
            waiting: Default::default(),
            tasks: VecDeque::new(),
        };
        let (next, last) = (timeline.position() + 1, horizon.unwrap_or(timeline.len()));
        answer.tasks = VecDeque::from([
            Task::Change(answer.scan(1..next, Direction::Previous)),
            Task::Later(answer.scan(next..last + 1, Direction::Next)),
        ]);
        answer
    }

    /// Returns what the value is waiting for. That takes some replays, so it is worked out once.
    pub fn waiting(&self, depth: Depth) -> Option<&Waiting> {
        let Watch { node, variable } = self.watch;
        let explain = || explain_waiting(&self.asked, node, variable, depth);
        self.waiting[usize::from(depth == Depth::Etcd)].get_or_init(explain).as_ref()
    }

    /// Returns whether the headline at the position that was asked about is about that wait.
    pub fn is_wait_narrated(&self, depth: Depth) -> bool {
        let step = || narration::describe_step(self.asked.lab(), self.asked.events(), depth);
        self.waiting(depth).is_some() && is_about_wait(&step(), self.watch)
    }

    pub fn is_finished(&self) -> bool {
        self.tasks.is_empty()
    }

    /// Does the next task. Tasks take turns, so that a long search does not hold up the others.
    pub fn advance(&mut self) {
        match self.tasks.pop_front() {
            Some(Task::Change(mut scan)) => match scan.advance(&mut self.past) {
                Poll::Ready(change) => self.start_chain(change),
                Poll::Pending => self.tasks.push_front(Task::Change(scan)),
            },
            Some(Task::Earlier(mut scan)) => match scan.advance(&mut self.past) {
                Poll::Ready(change) => self.earlier = change,
                Poll::Pending => self.tasks.push_back(Task::Earlier(scan)),
            },
            Some(Task::Later(scan)) => self.find_later(scan),
            Some(Task::Cause) => self.add_cause(),
            Some(Task::Conditions) => self.add_conditions(),
            Some(Task::Arrival) => self.follow_arrival(),
            Some(Task::Departure) => self.follow_departure(),
            None => {}
        }
    }

    pub fn select(&mut self, row: usize) {
        (self.selected, self.arrival, self.departure) = (row, None, None);
        self.tasks.push_front(Task::Departure);
        // The panel must not be painted without the route and then jump.
        self.follow_arrival();
    }

    /// Follows the chain for some more messages.
    pub fn show_more(&mut self) {
        if self.ending != Some(Ending::Cut) {
            return;
        }
        self.rows.retain(|row| row.relevance.is_chained());
        self.tasks.retain(|task| !matches!(task, Task::Conditions));
        if self.selected >= self.rows.len() {
            self.select(0);
        }
        (self.max_messages, self.ending) = (self.max_messages + MESSAGES_PER_PAGE, None);
        self.tasks.push_front(Task::Cause);
    }

    fn scan(&self, positions: Range<usize>, direction: Direction) -> Scan {
        Scan { watch: self.watch, positions, direction }
    }

    fn start_chain(&mut self, change: Option<Transition>) {
        self.add_restart(change.as_ref().map_or(0, |it| it.position));
        let Some(change) = change else {
            self.ending = Some(Ending::Complete);
            return;
        };
        let (position, node) = (change.position, self.watch.node);
        let step = self.past.step(position);
        // After a crash, the diagram shows the disk and not what a call has assigned.
        let has_crashed = step.events.iter().any(|event| crashes(event, node));
        let writer = writer(&step.calls, self.watch, &change.after).filter(|_| !has_crashed);
        let (call, assignment) = writer.unzip();
        let effect = Effect { position, node, call };
        self.add_row(effect, Relevance::Change(assignment.flatten()));
        self.change = Some(change);
        let earlier = self.scan(1..position, Direction::Previous);
        self.tasks.push_front(Task::Cause);
        self.tasks.extend([Task::Earlier(earlier), Task::Departure]);
    }

    /// Adds the node's last restart if it came after the change at `changed`.
    fn add_restart(&mut self, changed: usize) {
        let node = self.watch.node;
        let restart = last_restart(&self.past, node, self.position).filter(|it| *it > changed);
        let is_stored = self.watch.follower().is_none() && self.value != Reading::Absent;
        let Some(position) = restart.filter(|_| is_stored) else {
            return;
        };
        let calls = &self.past.step(position).calls;
        let call = writer(calls, self.watch, &self.value).map(|(call, _)| call);
        let effect = Effect { position, node, call };
        self.add_row(effect, Relevance::Restart);
    }

    fn add_row(&mut self, effect: Effect, relevance: Relevance) {
        self.rows.push(Row::new(&mut self.past, effect, relevance));
    }

    fn add_cause(&mut self) {
        let last = self.rows[self.rows.len() - 1].effect;
        let messages = self.rows.iter().filter(|row| row.message.is_some()).count();
        self.ending = match last.cause(&mut self.past) {
            Cause::None => Some(Ending::Complete),
            Cause::Unrecorded => Some(Ending::Unrecorded),
            Cause::Earlier(..) if messages == self.max_messages => Some(Ending::Cut),
            Cause::Earlier(effect, message) => {
                self.add_row(effect, Relevance::Cause(message));
                None
            }
        };
        let next = self.ending.map_or(Task::Cause, |_| Task::Conditions);
        self.tasks.push_front(next);
        if self.rows.len() == self.selected + 2 {
            self.tasks.push_front(Task::Arrival);
        }
    }

    fn add_conditions(&mut self) {
        let past = &mut self.past;
        let fault = self.rows.windows(2).rev().find_map(|pair| match pair[1].relevance {
            Relevance::Cause(Some(id)) => end_of_fault(past, id, pair[0].effect.position),
            _ => None,
        });
        let changed = self.change.as_ref().map_or(0, |it| it.position);
        let entry = entry_of(past, self.watch, changed);
        let append =
            entry.and_then(|entry| Some((first_append(past, entry, None, changed)?, entry.0)));
        let fault = fault.map(|(position, flight)| {
            let (node, call) = (flight.to, None);
            (Effect { position, node, call }, Relevance::EndOfFault(flight))
        });
        let append = append.map(|(effect, index)| (effect, Relevance::FirstAppend(index)));
        for (effect, relevance) in fault.into_iter().chain(append) {
            if self.rows.iter().all(|row| row.effect.position != effect.position) {
                self.add_row(effect, relevance);
            }
        }
    }

    fn find_later(&mut self, mut scan: Scan) {
        match scan.advance(&mut self.past) {
            Poll::Ready(Some(change)) => self.later = Some(change),
            Poll::Pending => self.tasks.push_back(Task::Later(scan)),
            Poll::Ready(None) => {
                // Another task may have made the copy longer.
                let searched = scan.positions.end;
                if searched > self.past.timeline().len() {
                    self.run_ahead();
                }
                let end = self.past.timeline().len().min(self.max_steps) + 1;
                if searched < end {
                    let scan = self.scan(searched..end, Direction::Next);
                    self.tasks.push_back(Task::Later(scan));
                }
            }
        }
    }

    fn follow_arrival(&mut self) {
        let Some(cause) = self.rows.get(self.selected + 1) else {
            return;
        };
        if let (Relevance::Cause(id), Some(index)) = (&cause.relevance, cause.effect.call) {
            let position = cause.effect.position;
            self.arrival = Route::follow(&mut self.past, CallRef { position, index }, *id);
        }
    }

    fn follow_departure(&mut self) {
        let row = self.rows.get(self.selected);
        let send = match row {
            Some(row) if self.horizon.is_none() => row.first_send(self.watch.follower()),
            _ => None,
        };
        self.departure = send.and_then(|send| Route::follow(&mut self.past, send, None));
        if self.departure.as_ref().is_some_and(|it| !it.has_ended()) && self.run_ahead() {
            self.tasks.push_back(Task::Departure);
        }
    }

    /// Runs the copy some more steps into the future. Returns whether there were any.
    fn run_ahead(&mut self) -> bool {
        self.past.timeline().len() < self.max_steps
            && self.past.extend(FUTURE_STEPS_PER_TASK, self.starts_clock)
    }
}
