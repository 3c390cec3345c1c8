//! A series: consecutive stops with the same sentence about the same nodes. Stepping and playback
//! narrate at most its first two stops separately, and then all the others as one stop.

use story::format::Depth;
use story::{Narrator, NotableHeadline, StepDescription};
use timeline::{EventKinds, Stop, Timeline};

/// The number of stops at the start of a series that are narrated separately.
const TOLD_SINGLY: usize = 2;
/// Maximum number of steps between two stops of a series.
const MAX_GAP: usize = 300;
/// Maximum number of steps that are searched in each direction.
const MAX_STEPS: usize = 2_000;
/// A step of any of these kinds ends a series.
const ENDINGS: [EventKinds; 6] = [
    EventKinds::FAULT,
    EventKinds::CRASH,
    EventKinds::RESTART,
    EventKinds::ROLE,
    EventKinds::COMMIT,
    EventKinds::VIOLATION,
];

/// A series with more than [`TOLD_SINGLY`] stops.
pub struct Series {
    /// The position of the last stop that is narrated separately.
    pub start: usize,
    pub end: usize,
    depth: Depth,
    /// The descriptions of the stops between `start` and `end`, excluding both.
    skipped: Vec<StepDescription>,
}

impl Series {
    pub fn contains(&self, position: usize) -> bool {
        (self.start..=self.end).contains(&position)
    }

    /// Adds the skipped stops to the description of the current step, if the series ends there.
    pub fn tell(&self, run: &Timeline, depth: Depth, step: StepDescription) -> StepDescription {
        if (run.position(), depth) == (self.end, self.depth) {
            Narrator::sum_up(run, depth, self.skipped.clone(), step)
        } else {
            step
        }
    }

    /// Finds the series that contains `position` after its first two stops. Searches a copy of the
    /// timeline, because the steps ahead must not be recorded.
    pub fn at(run: &Timeline, marks: &[usize], position: usize, depth: Depth) -> Option<Series> {
        let mut run = run.clone();
        run.seek(position);
        while run.position() < position && run.step() {}
        if ends_series(&run, run.position()) || stop_headline(&run, depth)?.is_routine() {
            return None;
        }
        run.seek(earliest_start(&run) - 1);
        let (mut stops, mut steps) = (Vec::<(usize, NotableHeadline)>::new(), Vec::new());
        while run.position() < position + MAX_STEPS && run.step() {
            let (at, headline) = (run.position(), stop_headline(&run, depth));
            let continues = stops.last().is_some_and(|(last_at, last)| {
                at - last_at <= MAX_GAP
                    && !ends_series(&run, at)
                    && !marks.contains(&(at - 1))
                    && headline.as_ref().is_none_or(|it| it.is_like(last))
            });
            if !continues && at > position {
                break;
            } else if !continues {
                (stops, steps) = Default::default();
            }
            if let Some(headline) = headline
                && !ends_series(&run, at)
                && stops.last().is_none_or(|(_, last)| *last != headline)
            {
                if stops.len() >= TOLD_SINGLY {
                    steps.push(story::describe_step(run.lab(), run.events(), depth));
                }
                stops.push((at, headline));
            }
            if at == position && steps.is_empty() {
                return None;
            }
        }
        steps.pop()?;
        let (start, end) = (stops[TOLD_SINGLY - 1].0, stops.last()?.0);
        Some(Series { start, end, depth, skipped: steps })
    }
}

fn ends_series(run: &Timeline, position: usize) -> bool {
    ENDINGS.iter().any(|kind| run.summary_at(position).kinds.contains(*kind))
}

fn is_event(run: &Timeline, position: usize) -> bool {
    Stop::Event.matches(&run.summary_at(position))
}

fn stop_headline(run: &Timeline, depth: Depth) -> Option<NotableHeadline> {
    let is_candidate =
        is_event(run, run.position()) || story::can_have_headline(run.lab(), run.events());
    if is_candidate { story::stop_headline(run.lab(), run.events(), depth) } else { None }
}

/// Returns the earliest position that can be in the same series as the current step. It reads only
/// the step summaries, so it needs no replay.
fn earliest_start(run: &Timeline) -> usize {
    let mut start = run.position();
    for at in (1..run.position()).rev().take(MAX_STEPS) {
        if ends_series(run, at) || start - at > MAX_GAP {
            break;
        }
        if is_event(run, at) {
            start = at;
        }
    }
    start
}
