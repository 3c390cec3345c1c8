//! Narrates a run briefly: reports of one kind are merged, and each general rule is stated only in
//! the first step in which it matters.

use crate::format::Depth;
use crate::headline::describe;
use crate::headline::moves::{self, Move};
use crate::keys::Key;
use crate::report::{Report, StepReports};
use crate::step_context::StepContext;
use cluster::input::Input;
use timeline::{EventKinds, Timeline};

/// Finds the step that first states each general rule.
///
/// Its results depend only on the run, and not on the order in which steps are narrated: what it
/// stores only saves replays. It serves all branches of one run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Narrator {
    depth: Depth,
    /// The position up to which the run has been searched.
    searched: usize,
    /// The actions before that position, which identify the branch.
    actions: Vec<(usize, Input)>,
    /// Each rule that was found, with the first position that states it.
    first_uses: Vec<(Key, usize)>,
}

impl Narrator {
    /// Shortens `step`, which describes the step that led to the timeline's position at `depth`.
    pub fn abridge(
        &mut self,
        timeline: &Timeline,
        depth: Depth,
        mut step: StepReports,
    ) -> StepReports {
        if step.all.len() > 1 {
            step.merge(&StepContext::with_timeline(timeline, depth));
        }
        let rules = Vec::from_iter(step.rules());
        if depth != self.depth || !actions_before(timeline, self.searched).eq(self.known_actions())
        {
            *self = Narrator { depth, ..Narrator::default() };
        }
        self.search(timeline, &rules);
        let earlier = self.first_uses.iter().filter(|it| it.1 < timeline.position());
        step.omit_rules(earlier.map(|(rule, _)| *rule).collect());
        step
    }

    /// Makes `step`, which has led to the timeline's position, also tell the `skipped` steps before
    /// it. They continue a series whose start has been told.
    pub fn sum_up(
        timeline: &Timeline,
        depth: Depth,
        skipped: Vec<StepReports>,
        mut step: StepReports,
    ) -> StepReports {
        step.sum_up(skipped, &StepContext::with_timeline(timeline, depth));
        step
    }

    /// Makes `step`, which has led to the timeline's position, tell `moves`. The last of them is in
    /// that step, and no log has lost an entry since the first.
    pub fn tell_moves(
        timeline: &Timeline,
        depth: Depth,
        moves: &[Move],
        mut step: StepReports,
    ) -> StepReports {
        moves::tell(&StepContext::with_timeline(timeline, depth), &mut step, moves);
        step
    }

    /// Returns one report for two, if they tell the same event on other nodes or for other entries,
    /// and both are true at the timeline's position.
    pub fn join(timeline: &Timeline, depth: Depth, [first, next]: [&Report; 2]) -> Option<Report> {
        if first.headline != next.headline {
            return None;
        }
        let mut first = first.clone();
        first.join(next, &StepContext::with_timeline(timeline, depth)).then_some(first)
    }

    fn known_actions(&self) -> impl Iterator<Item = (usize, &Input)> {
        self.actions.iter().map(|(at, input)| (*at, input))
    }

    fn knows(&self, rule: Key) -> bool {
        self.first_uses.iter().any(|(known, _)| *known == rule)
    }

    /// Continues the search until it has found all of `rules`, or has reached the current step.
    fn search(&mut self, timeline: &Timeline, rules: &[Key]) {
        let is_done = |narrator: &Self| {
            narrator.searched >= timeline.position() || rules.iter().all(|it| narrator.knows(*it))
        };
        if is_done(self) {
            return;
        }
        let (mut position, lab) = timeline.checkpoint(self.searched);
        let mut lab = lab.clone();
        while !is_done(self)
            && let Some(input) = timeline.inputs().get(position)
        {
            let events = lab.apply(&input);
            position += 1;
            let kinds = timeline.summary_at(position).kinds;
            if position > self.searched && !kinds.contains(EventKinds::QUIET) {
                for rule in describe(&StepContext::for_search(&lab, &events, self.depth)).rules() {
                    if !self.knows(rule) {
                        self.first_uses.push((rule, position));
                    }
                }
            }
            self.searched = self.searched.max(position);
        }
        let actions = actions_before(timeline, self.searched);
        self.actions = actions.map(|(at, input)| (at, input.clone())).collect();
    }
}

fn actions_before(timeline: &Timeline, end: usize) -> impl Iterator<Item = (usize, &Input)> {
    let actions = timeline.inputs().actions();
    actions.take_while(move |(at, _)| *at < end)
}
