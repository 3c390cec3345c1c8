//! The result of a scenario: its timeline with captions, expectations, questions and goals.
use super::limits::OPERATION_LIMIT;
use super::predicate::Predicate;
use super::question::Question;
use cluster::event::Violation;
use cluster::input::{Input, Setting};
use etcd_scripts::ScriptError;
use raft_core::{Index, NodeId};
use std::cell::Cell;
use std::fmt;
use std::sync::Arc;
use timeline::lab::Lab;
use timeline::{EventKinds, Timeline};

/// The result of running a script.
#[derive(Clone, Debug)]
pub struct Run {
    /// The recorded run. [`Timeline::names`] lists its marks.
    pub timeline: Timeline,
    /// The comments that precede commands, in order.
    pub captions: Vec<Caption>,
    /// The 1-based line of each command and the timeline position before it, in order.
    pub commands: Vec<(usize, usize)>,
    /// The name, line and timeline position of each `mark`, in order.
    pub marks: Vec<(Arc<str>, usize, usize)>,
    /// Each `expect` that held, in order.
    pub expectations: Vec<Expectation>,
    /// The question of each `ask`, in order.
    pub asks: Vec<Question>,
    /// Each `goal`, in order.
    pub goals: Vec<Goal>,
    /// The selection of each `look`, in order.
    pub looks: Vec<SelectionCue>,
    /// The output of the printing commands, in order.
    pub prints: Vec<Print>,
    /// Warnings about commands that had no effect or might not mean what the author intended.
    pub remarks: Vec<ScriptError>,
    /// The errors of failed commands that were skipped. After the first of them, the run no longer
    /// follows the script.
    pub departures: Vec<ScriptError>,
}

/// The output of a printing command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Print {
    /// The 1-based line of the command.
    pub line: usize,
    /// The timeline position at which the command ran.
    pub position: usize,
    /// The output, which can have several lines.
    pub text: String,
}

impl fmt::Display for Print {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Several lines start below the line number, so that they align.
        let separator = if self.text.contains('\n') { "\n  " } else { " " };
        write!(f, "{}:", self.line)?;
        self.text.lines().try_for_each(|line| write!(f, "{separator}{line}"))
    }
}

/// A `look` command, which tells the web app what to select from a timeline position onward.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SelectionCue {
    /// The 1-based line of the command.
    pub line: usize,
    /// The timeline position at which the selection starts.
    pub position: usize,
    /// The node to select.
    pub node: NodeId,
    /// The follower whose `Progress` to select on that node, if any.
    pub follower: Option<NodeId>,
    /// The log index to select on that node, if any.
    pub index: Option<Index>,
}

/// The changes that a goal allows in addition to the inputs that are always permitted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Allowed {
    /// Whether Raft rules can be switched on or off.
    pub rules: bool,
    /// Whether cluster settings can be changed. Link settings can always be changed.
    pub settings: bool,
}

/// A comment that describes the command after it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    /// The 1-based line of the command.
    pub line: usize,
    /// The timeline position before the command.
    pub position: usize,
    /// The comment without `#`.
    pub text: Arc<str>,
    /// The translations, as pairs of language tag and text.
    pub others: Vec<(Arc<str>, Arc<str>)>,
}

impl Caption {
    /// Returns the translation for a language tag, or the original text if there is none.
    pub fn text_in(&self, tag: &str) -> &str {
        let translation = self.others.iter().find(|(other, _)| **other == *tag);
        translation.map_or(&self.text, |(_, text)| text)
    }
}

/// An `expect` that held.
#[derive(Clone, Debug, PartialEq)]
pub struct Expectation {
    /// The 1-based line of the command.
    pub line: usize,
    /// The timeline position at which the check ended.
    pub position: usize,
    /// The condition as it is written in the script.
    pub condition: Predicate,
}

/// A condition that the learner must reach in a lesson or challenge.
#[derive(Clone, Debug, PartialEq)]
pub struct Goal {
    /// The 1-based line of the command.
    pub line: usize,
    /// The timeline position at which the learner takes over.
    pub position: usize,
    /// The condition to reach.
    pub condition: Predicate,
    /// The additional changes that the learner is allowed to make.
    pub allowed: Allowed,
    /// How long the condition must hold without interruption, in milliseconds.
    pub for_ms: u64,
}

impl Allowed {
    /// Returns whether the learner can use `input` to reach the goal. Time, client requests,
    /// membership changes and faults are always permitted. Rules and cluster settings can only be
    /// changed if the goal allows it. Steady writes are never permitted.
    pub fn permits(self, input: &Input) -> bool {
        match *input {
            Input::Set(Setting::Rule { .. }) => self.rules,
            Input::Set(Setting::Link { .. }) => true,
            Input::Set(_) | Input::AsyncWrites { .. } => self.settings,
            Input::Load { .. } => false,
            Input::Next
            | Input::Wait { .. }
            | Input::Node(..)
            | Input::Message(..)
            | Input::Network(_)
            | Input::AddNode
            | Input::SetClock { .. } => true,
        }
    }
}

impl Goal {
    /// Returns whether the condition holds at the timeline's current position and has held for at
    /// least `for_ms`, not counting the time before the goal's position.
    pub fn is_reached(&self, timeline: &Timeline) -> bool {
        let holds = |timeline: &Timeline| self.condition.holds(timeline.lab(), timeline.names());
        if self.for_ms == 0 || !holds(timeline) {
            return holds(timeline);
        }
        let (here, now_ms) = (timeline.position(), timeline.lab().now_ms());
        let Some(since_ms) = now_ms.checked_sub(self.for_ms) else {
            return false;
        };
        // Binary search for the last position at or before `since_ms`.
        let (mut from, mut after) = (self.position, here);
        while from + 1 < after {
            let middle = from.midpoint(after);
            if timeline.summary_at(middle).at_ms <= since_ms {
                from = middle
            } else {
                after = middle
            }
        }
        let mut past = timeline.clone();
        past.seek(from);
        if past.lab().now_ms() > since_ms {
            return false;
        }
        while holds(&past) && past.position() < here {
            past.step();
        }
        past.position() == here
    }

    /// Checks the goal after a step and returns whether it is reached. `since_ms` carries the time
    /// since which the condition has held from one call to the next, and starts as `None`.
    pub fn observe(
        &self,
        lab: &Lab,
        names: &[(Arc<str>, usize)],
        since_ms: &mut Option<u64>,
    ) -> bool {
        self.track(self.condition.holds(lab, names), lab.now_ms(), since_ms)
    }

    /// Updates `since_ms`, and returns whether the condition has held long enough.
    fn track(&self, holds: bool, now_ms: u64, since_ms: &mut Option<u64>) -> bool {
        *since_ms = holds.then(|| since_ms.unwrap_or(now_ms));
        since_ms.is_some_and(|since_ms| now_ms - since_ms >= self.for_ms)
    }

    /// Replays the timeline from the goal's position and returns the first position at which the
    /// goal is reached, if any. Leaves the timeline at that position, or at its end. The search
    /// gives up after as many operations as a scenario may take.
    pub fn first_reached(&self, timeline: &mut Timeline) -> Option<usize> {
        timeline.seek(self.position);
        let mut since_ms = None;
        let (mut names, mut next_mark) = (Vec::new(), Some(timeline.position()));
        let operations = Cell::new(0);
        loop {
            let (lab, position) = (timeline.lab(), timeline.position());
            if next_mark == Some(position) {
                let marks = timeline.names().iter();
                names = marks.clone().filter(|(_, at)| *at <= position).cloned().collect();
                next_mark = marks.map(|(_, at)| *at).filter(|at| *at > position).min();
            }
            let holds = self.condition.holds_counting(lab, &names, &operations);
            if self.track(holds, lab.now_ms(), &mut since_ms) {
                return Some(position);
            }
            if operations.get() > OPERATION_LIMIT {
                timeline.seek(timeline.len());
                return None;
            }
            if position >= timeline.len() || !timeline.step() {
                return None;
            }
        }
    }
}

impl Run {
    /// Returns the first invariant violation, unless the script asks for one: in a goal, in a
    /// question, or in an expectation at or after the violation. An expectation or a goal that only
    /// says `!violated` does not count.
    pub fn unexpected_violation(&self) -> Option<&Violation> {
        let found = self.timeline.lab().violations().first()?;
        let mut summaries = self.timeline.summaries().iter();
        let position = summaries.position(|step| step.kinds.contains(EventKinds::VIOLATION));
        let wants_violation = |condition: &Predicate| {
            let text = condition.to_string();
            text.replace("!violated", "").contains("violated")
        };
        let is_expected = self
            .expectations
            .iter()
            .any(|it| Some(it.position) >= position && wants_violation(&it.condition))
            || self.goals.iter().any(|it| wants_violation(&it.condition))
            || self.asks.iter().any(|it| it.answer.to_string().contains("violated"));
        (!is_expected).then_some(found)
    }

    /// Returns the first violation of each invariant that no expectation, goal or question names,
    /// oldest first. `violated` without a name and `!violated(NAME)` name no invariant.
    pub fn unnamed_violations(&self) -> Vec<&Violation> {
        let mut found: Vec<&Violation> = Vec::new();
        for violation in self.timeline.lab().violations() {
            if found.iter().all(|it| it.invariant != violation.invariant) {
                found.push(violation);
            }
        }
        found.retain(|Violation { invariant, .. }| {
            let expected = self.expectations.iter().map(|it| &it.condition);
            let mut conditions = expected.chain(self.goals.iter().map(|it| &it.condition));
            !conditions.any(|condition| condition.names_violation(invariant))
                && !self.asks.iter().any(|it| it.answer.mentions_violation(invariant))
        });
        found
    }

    pub(super) fn new(timeline: Timeline) -> Self {
        Self {
            timeline,
            captions: Vec::new(),
            commands: Vec::new(),
            marks: Vec::new(),
            expectations: Vec::new(),
            asks: Vec::new(),
            goals: Vec::new(),
            looks: Vec::new(),
            prints: Vec::new(),
            remarks: Vec::new(),
            departures: Vec::new(),
        }
    }
}
