//! Counts the calls of some names in a run, a few steps at a time. It spreads out from the current
//! step in both directions, so the nearest hits come first.

use super::names::{Kind, Name};
use crate::calls::{Calls, Channel, Cursor, FunctionText, is_loop, stage_of};
use crate::function;
use cluster::input::Input;
use cluster::view::HostStage;
use etcd_map::text;
use raft_core::MessageType;
use raft_core::calls::{Call, Value};
use timeline::lab::Lab;
use timeline::{INPUT_LIMIT, SEARCH_LIMIT, Timeline};

/// The number of steps that are replayed in each direction at a time.
const STEPS_PER_TURN: usize = 16;
/// The number of hits that are kept for each name.
const MAX_HITS: usize = 3;

/// A call that matches a name and the filter.
#[derive(Clone, Debug)]
pub struct Hit {
    /// The position that its step leads to.
    pub position: usize,
    /// Its index among the calls of that step.
    pub index: usize,
    /// The line that has the searched code, if the search is for a part of the function.
    pub cursor: Option<Cursor>,
    pub at_ms: u64,
    /// The call that describes it. For a channel of `node.run`, that is the call of its case.
    pub call: Call,
    /// Whether the call shows little of what its function is for.
    pub is_idle: bool,
}

/// Returns whether a call returns `false`, gets `None` or no entries, only passes on a response
/// from the node's own storage, or leaves out the work that its function is known for.
fn is_idle(calls: &Calls, index: usize) -> bool {
    let call = &calls[index];
    let is_trivial = |argument: &Value| match argument {
        Value::None => true,
        Value::Entries(entries) => entries.is_empty(),
        Value::Message(message) => matches!(
            message.msg_type,
            MessageType::MsgStorageAppendResp | MessageType::MsgStorageApplyResp
        ),
        _ => false,
    };
    match call.name() {
        function::publishEntries => calls.callees(index).next().is_none(),
        function::tickElection => calls.callees(index).all(|at| calls[at].name() != function::Step),
        name if is_loop(name) => {
            !matches!(stage_of(call), Some(HostStage::WalSave | HostStage::Apply))
        }
        function::maybeTriggerSnapshot => {
            let mut callees = calls.callees(index);
            !callees.any(|at| calls[at].name() == function::raftStorage::CreateSnapshot)
        }
        function::stepWithWaitOption => call.arguments().last() == Some(&Value::Bool(false)),
        _ => call.result() == Some(&Value::Bool(false)) || call.arguments().any(is_trivial),
    }
}

/// What has been found for one name.
#[derive(Clone, Debug)]
pub struct Tally {
    name: &'static str,
    kind: Kind,
    quote: Option<&'static str>,
    /// The branch that has the searched code, if a call has passed it by.
    pub missed_branch: Option<usize>,
    /// The number of calls in the recorded steps.
    pub calls: usize,
    /// How many of those pass the filter.
    pub hits: usize,
    /// How many of the hits are in the current step or before it.
    pub past_hits: usize,
    /// The hits nearest to the current step, the nearest first, but idle ones after all others.
    pub nearest: Vec<Hit>,
    /// The first hit after the current step, which can be in a step that is not recorded yet.
    pub next: Option<Hit>,
}

/// A copy of the simulator that is being replayed.
struct Replay {
    lab: Lab,
    start: usize,
    position: usize,
    end: usize,
}

pub(super) struct Scan {
    pub tallies: Vec<Tally>,
    /// The words that a hit's text must contain, in lower case.
    filters: Vec<String>,
    /// The current position.
    origin: usize,
    /// The number of recorded steps.
    recorded: usize,
    /// Whether new steps turn the virtual clock on, as stepping forward would.
    starts_clock: bool,
    /// Steps can only be replayed forward, so this takes one interval between checkpoints at a
    /// time.
    earlier: Option<Replay>,
    later: Option<Replay>,
}

impl Scan {
    pub(super) fn new(
        timeline: &Timeline,
        names: &[Name],
        filters: Vec<String>,
        starts_clock: bool,
    ) -> Self {
        let (origin, recorded) = (timeline.position(), timeline.len());
        let has_calls = names.iter().any(|name| !matches!(name.kind, Kind::Field(_)));
        let tally = |name: &Name| Tally {
            name: name.etcd,
            kind: name.kind,
            quote: name.quote(),
            missed_branch: None,
            calls: 0,
            hits: 0,
            past_hits: 0,
            nearest: Vec::new(),
            next: None,
        };
        Scan {
            tallies: names.iter().map(tally).collect(),
            filters,
            origin,
            recorded,
            starts_clock,
            earlier: interval_before(timeline, origin).filter(|_| has_calls),
            later: has_calls.then(|| Replay {
                lab: timeline.lab().clone(),
                start: origin,
                position: origin,
                end: (recorded + SEARCH_LIMIT).min(INPUT_LIMIT).max(recorded),
            }),
        }
    }

    pub(super) fn has_filter(&self) -> bool {
        !self.filters.is_empty()
    }

    pub(super) fn is_counted(&self) -> bool {
        self.earlier.is_none() && self.later.as_ref().is_none_or(|it| it.position >= self.recorded)
    }

    pub(super) fn is_finished(&self) -> bool {
        self.earlier.is_none() && self.later.is_none()
    }

    /// Returns whether a hit ranks before any hit in the recorded steps that are left to replay.
    pub(super) fn is_unbeatable(&self, hit: &Hit) -> bool {
        let earlier = self.earlier.as_ref().map(|replay| replay.end);
        let later = self.later.as_ref().map(|replay| replay.position + 1);
        let mut nearest_left = earlier.into_iter().chain(later.filter(|it| *it <= self.recorded));
        let distance = |position: usize| position.abs_diff(self.origin);
        !hit.is_idle && nearest_left.all(|position| distance(hit.position) < distance(position))
    }

    pub(super) fn advance(&mut self, timeline: &Timeline) {
        for _ in 0..STEPS_PER_TURN {
            if let Some(mut replay) = self.earlier.take() {
                let has_stepped = self.step(timeline, &mut replay);
                self.earlier = if has_stepped {
                    Some(replay)
                } else {
                    interval_before(timeline, replay.start)
                };
            }
            if let Some(mut replay) = self.later.take() {
                let lacks_next =
                    |it: &Tally| it.next.is_none() && !matches!(it.kind, Kind::Field(_));
                let is_needed =
                    replay.position < self.recorded || self.tallies.iter().any(lacks_next);
                self.later = (is_needed && self.step(timeline, &mut replay)).then_some(replay);
            }
        }
    }

    /// Replays one step and counts its calls. Returns `false` if there is none.
    fn step(&mut self, timeline: &Timeline, replay: &mut Replay) -> bool {
        let input = match timeline.inputs().get(replay.position) {
            _ if replay.position == replay.end => return false,
            Some(input) => input,
            None if self.starts_clock && replay.lab.config().is_some_and(|it| !it.clock) => {
                Input::SetClock { on: true }
            }
            None => Input::Next,
        };
        if replay.position >= self.recorded && replay.lab.check(&input).is_err() {
            return false;
        }
        let (_, calls) = Calls::record(|| replay.lab.apply(&input));
        replay.position += 1;
        for index in 0..calls.len() {
            self.count(&calls, index, replay);
        }
        true
    }

    fn count(&mut self, calls: &Calls, index: usize, replay: &Replay) {
        let (call, position, origin) = (&calls[index], replay.position, self.origin);
        let is_recorded = position <= self.recorded;
        for tally in &mut self.tallies {
            let (is_named, described) = match tally.kind {
                Kind::Function => (call.name().as_str() == tally.name, index),
                Kind::Channel(channel) if call.name() == function::node::run => {
                    let case = calls.callees(index).next();
                    (Channel::of(call) == Some(channel), case.unwrap_or(index))
                }
                Kind::Channel(channel) => (Channel::of(call) == Some(channel), index),
                Kind::Field(_) => (false, index),
            };
            if !is_named {
                continue;
            }
            let call = &calls[described];
            let cursor = tally.quote.and_then(|quote| calls.on_quote(index, quote));
            if let (Some(quote), None) = (tally.quote, cursor) {
                tally.missed_branch = tally.missed_branch.or_else(|| branch_with(call, quote));
                continue;
            }
            let hit = || Hit {
                position,
                index,
                cursor,
                at_ms: replay.lab.now_ms(),
                call: call.clone(),
                is_idle: is_idle(calls, described),
            };
            tally.calls += usize::from(is_recorded);
            if !passes(&self.filters, call) {
                continue;
            }
            if position > origin && tally.next.is_none() {
                tally.next = Some(hit());
            }
            if is_recorded {
                tally.hits += 1;
                tally.past_hits += usize::from(position <= origin);
                let key = (is_idle(calls, described), distance(origin, position, index));
                let place = tally.nearest.partition_point(|it| {
                    (it.is_idle, distance(origin, it.position, it.index)) < key
                });
                if place < MAX_HITS {
                    tally.nearest.insert(place, hit());
                    tally.nearest.truncate(MAX_HITS);
                }
            }
        }
    }
}

/// Returns the innermost branch around the first line that has `quote`.
fn branch_with(call: &Call, quote: &str) -> Option<usize> {
    let line = FunctionText::for_call(call)?.lines_with(quote).next()?;
    let around = call.branches().enumerate().filter(|(_, branch)| branch.lines.contains(&line));
    around.max_by_key(|(_, branch)| *branch.lines.start()).map(|(index, _)| index)
}

/// Orders calls by their distance from the end of the step at `origin`.
fn distance(origin: usize, position: usize, index: usize) -> (usize, usize) {
    let within_step = if position > origin { index } else { usize::MAX - index };
    (position.abs_diff(origin), within_step)
}

fn interval_before(timeline: &Timeline, end: usize) -> Option<Replay> {
    let (start, lab) = timeline.checkpoint(end.checked_sub(1)?);
    Some(Replay { lab: lab.clone(), start, position: start, end })
}

/// Returns the form of a word that [`passes`] compares. The results show entries as `[3–7]` and
/// `[7]`, whereas the text of a call has `[3..7]` and `[7..7]`.
pub(super) fn filter(word: &str) -> String {
    let inside = word.strip_circumfix('[', ']');
    match inside.map(str::parse::<u64>) {
        Some(Ok(index)) => format!("[{index}..{index}]"),
        _ => word.to_ascii_lowercase().replace(['–', '-'], ".."),
    }
}

/// Returns whether the text of a call, such as `n3 Step(MsgApp …)`, contains all words.
fn passes(filters: &[String], call: &Call) -> bool {
    filters.is_empty() || {
        let text = format!("n{} {}", call.node, text::signature(call)).to_ascii_lowercase();
        filters.iter().all(|word| match word.strip_prefix('n').map(str::parse::<u64>) {
            // A message names both of its ends, so a node alone means the node that made the
            // call.
            Some(Ok(node)) => call.node == node,
            _ => text.contains(word),
        })
    }
}
