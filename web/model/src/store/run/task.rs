//! The goal that the learner tries to reach. Any step can reach it, so the player checks it after
//! each one, and also follows the consequences of the learner's inputs.

use super::RunState;
use super::playback::MAX_CARD_ANIMATION_MS;
use super::player::Player;
use super::undo::Cursor;
use cluster::event::{Event, LogEvent};
use cluster::input::Input;
use course::challenge::{self, count_actions};
use script::Goal;
use timeline::lab::Lab;
use timeline::{Inputs, Timeline};

/// How far ahead the simulator looks for the goal. This covers a timeout and a second election.
const FORESIGHT_MS: u64 = 5_000;
/// The virtual time after an input within which its direct consequences are expected.
const CONSEQUENCE_MS: u64 = 300;
/// Maximum number of steps that are simulated ahead, so that an input stays quick in a busy
/// cluster.
const MAX_STEPS_AHEAD: usize = 3_000;
/// The number of entries at the end of each log that are searched for a removed value.
const MAX_SEARCHED: u64 = 64;

/// The goal of a lesson, if it has one, and the learner's work on it.
#[derive(Clone, Debug, Default)]
pub struct Task {
    pub(in crate::store) goal: Option<Goal>,
    /// The position of the goal's card.
    start: usize,
    challenge: Option<Challenge>,
    /// Set once the goal has been reached.
    pub result: Option<GoalResult>,
    /// Whether `result` has yet to be added to the learner's saved progress.
    is_unrecorded: bool,
    /// Whether the solution was played before the goal was reached. If so, the result does not
    /// count.
    pub solution_shown: bool,
    /// The first input that the goal does not allow, as a script command. A lesson's goal allows
    /// everything but steady writes.
    pub forbidden_input: Option<String>,
    pub(crate) outlook: Outlook,
}

/// The additional data that a challenge needs, compared with a lesson's goal.
#[derive(Clone, Debug)]
pub(in crate::store) struct Challenge {
    pub id: String,
    /// The inputs that lead to the goal's card. A run that branches off earlier does not count.
    pub inputs: Inputs,
}

/// The learner's result on reaching the goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalResult {
    /// The number of inputs used, not counting the passing of time.
    pub inputs: usize,
    /// The URL fragment that records a solved challenge. It is `None` for a lesson, after the
    /// solution was played, or if the run is too long for a link.
    pub link: Option<String>,
}

/// The past and predicted effects of the learner's last input.
#[derive(Clone, Debug, Default)]
pub(crate) struct Outlook {
    /// The position of the last input, if the run will reach the goal from there without another
    /// input.
    on_its_way: Option<Cursor>,
    /// The last value that has disappeared from every log, and the position at which it
    /// disappeared.
    lost: Option<(String, Cursor)>,
    /// Where the playback of the consequences ends, if the input itself has reached the goal.
    pub consequences_end: Option<usize>,
}

impl Outlook {
    pub(crate) fn is_on_its_way(&self, run: &RunState) -> bool {
        self.on_its_way.as_ref().is_some_and(|from| has_passed(run, from))
    }

    pub(crate) fn lost_value(&self, run: &RunState) -> Option<&str> {
        self.lost.as_ref().filter(|(_, at)| has_passed(run, at)).map(|(value, _)| value.as_str())
    }
}

fn has_passed(run: &RunState, cursor: &Cursor) -> bool {
    *run.timeline.branch_name() == cursor.branch && run.position() >= cursor.position
}

impl Player<'_> {
    /// Returns the goal if its card is shown and it is not reached yet.
    pub(super) fn open_goal(&self) -> Option<Goal> {
        self.task.as_ref().filter(|task| task.result.is_none())?.goal.clone()
    }

    /// Updates the task's `Outlook` after an input that was made before `goal` was reached. If the
    /// input has reached the goal, plays its consequences. Otherwise checks whether waiting will
    /// reach the goal.
    pub(super) fn follow_input(&mut self, goal: &Goal) {
        let outlook = match self.open_goal() {
            Some(_) => {
                let on_its_way =
                    will_be_reached(goal, &self.run.timeline).then(|| self.run.cursor());
                Outlook { on_its_way, ..Outlook::default() }
            }
            None => {
                Outlook { consequences_end: self.play_while_goal_holds(goal), ..Outlook::default() }
            }
        };
        if let Some(task) = &mut self.task {
            task.outlook = outlook;
        }
    }

    /// Plays up to the last headline within `CONSEQUENCE_MS`, but not past the point at which the
    /// goal's condition becomes false. Returns that headline's position, or `None` if there is
    /// none.
    fn play_while_goal_holds(&mut self, goal: &Goal) -> Option<usize> {
        let (timeline, mut steps, mut last) = (&self.run.timeline, 0, None);
        look_ahead(timeline, CONSEQUENCE_MS, |lab, events| {
            let holds = goal.condition.holds(lab, timeline.names());
            steps += 1;
            if holds && narration::stop_headline(lab, events, self.depth).is_some() {
                last = Some(steps);
            }
            holds
        });
        let steps = last?;
        self.start_clock();
        let start = self.run.position();
        self.run.timeline.play_to(start + steps);
        if self.playback.has_reduced_motion() {
            self.show_position();
        } else {
            self.run.timeline.seek(start);
            self.play_until(start + steps, MAX_CARD_ANIMATION_MS);
        }
        Some(start + steps)
    }
}

/// Runs a copy of the simulator for up to `ms` of virtual time. Calls `goes_on` after each step,
/// and stops if it returns `false`.
fn look_ahead(timeline: &Timeline, ms: u64, mut goes_on: impl FnMut(&Lab, &[Event]) -> bool) {
    let mut lab = timeline.lab().clone();
    // Turn the clock on, as playing or stepping would.
    if lab.config().is_some_and(|config| !config.clock) {
        lab.apply(&Input::SetClock { on: true });
    }
    let end_ms = lab.now_ms() + ms;
    for _ in 0..MAX_STEPS_AHEAD {
        if lab.peek().is_none_or(|at_ms| at_ms > end_ms) {
            return;
        }
        let events = lab.apply(&Input::Next);
        if !goes_on(&lab, &events) {
            return;
        }
    }
}

/// Returns whether the goal is reached if only time passes.
fn will_be_reached(goal: &Goal, timeline: &Timeline) -> bool {
    let (mut since_ms, mut is_reached) = (None, false);
    look_ahead(timeline, FORESIGHT_MS + goal.for_ms, |lab, _| {
        let holds = goal.condition.holds(lab, timeline.names());
        since_ms = since_ms.or(Some(lab.now_ms())).filter(|_| holds);
        is_reached = since_ms.is_some_and(|since| lab.now_ms() >= since + goal.for_ms);
        !is_reached
    });
    is_reached
}

/// Returns the last value that the current step has removed from the only log that had it.
fn lost_value(timeline: &Timeline) -> Option<String> {
    let lab = timeline.lab();
    let removed = timeline.events().iter().flat_map(|event| match event {
        Event::Log(LogEvent::Truncated { removed, .. }) => &removed[..],
        _ => &[],
    });
    let value = &removed.rev().find(|entry| !entry.conf_change && !entry.text.is_empty())?.text;
    let has_it = |node: &cluster::view::NodeView| {
        let recent = node.log.last.saturating_sub(MAX_SEARCHED).max(node.log.first)..=node.log.last;
        lab.entries(node.id, recent).iter().any(|entry| entry.text == *value)
    };
    (!lab.node_summaries().iter().any(has_it)).then(|| value.to_string())
}

impl Task {
    pub(in crate::store) fn new(
        goal: Option<Goal>,
        start: usize,
        challenge: Option<Challenge>,
    ) -> Self {
        Task { goal, start, challenge, ..Task::default() }
    }

    /// Records the result and returns `true` if the goal is reached at the current position. Also
    /// records the first forbidden input, which blocks the goal. A reached goal stays reached.
    pub(super) fn check(&mut self, run: &RunState) -> bool {
        let (timeline, start, position) = (&run.timeline, self.start, run.position());
        let Some(goal) = &self.goal else {
            return false;
        };
        if position <= start || self.result.is_some() {
            return false;
        }
        if let Some(value) = lost_value(timeline) {
            self.outlook.lost = Some((value, run.cursor()));
        }
        if let Some(challenge) = &self.challenge {
            let inputs = timeline.inputs();
            if inputs.common_prefix(&challenge.inputs) < start {
                return false;
            }
            let mut inputs_since = (start..position).filter_map(|at| inputs.get(at));
            let forbidden = inputs_since.find(|input| !goal.allowed.permits(input));
            self.forbidden_input = forbidden.map(|input| script::command_text(&input));
        } else {
            let mut own =
                timeline.inputs().interventions().filter(|(at, _)| (start..position).contains(at));
            let load = own.find(|(_, input)| input.is_load());
            self.forbidden_input = load.map(|(_, input)| script::command_text(input));
        }
        if self.forbidden_input.is_some() || !goal.is_reached(timeline) {
            return false;
        }
        let link = match &self.challenge {
            Some(Challenge { id, .. }) if !self.solution_shown => {
                challenge::result_link(id, script::write(timeline), position).encode().ok()
            }
            _ => None,
        };
        self.result = Some(GoalResult { inputs: count_actions(timeline, start, position), link });
        self.is_unrecorded = !self.solution_shown;
        true
    }

    /// Returns the result once, so that it can be added to the saved progress. Returns `None` if
    /// the solution was shown first.
    pub(in crate::store) fn take_new_result(&mut self) -> Option<&GoalResult> {
        if std::mem::take(&mut self.is_unrecorded) { self.result.as_ref() } else { None }
    }
}
