//! Keeps the headlines of the last few steps, because the simulator keeps only the events of the
//! current step.
use std::cell::RefCell;
use story::StepDescription;
use story::format::Depth;
use timeline::{Stop, Timeline};

/// Maximum number of headlines in [`RecentSteps`].
const MAX_STEPS: usize = 24;

/// The most recent steps, oldest first. Each item is paired with the position after its step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RecentSteps {
    /// Only the important headlines, which stay available however many other steps follow.
    pub headlines: Vec<(usize, StepDescription)>,
    /// The full explanation of the current step, once it has been shown. Its forecasts are too
    /// slow to repeat for every redraw.
    explanation: RefCell<Option<(usize, Depth, StepDescription)>>,
}

impl RecentSteps {
    /// Records the step that led to the timeline's current position.
    pub(crate) fn record(&mut self, timeline: &Timeline, depth: Depth) {
        let (position, events) = (timeline.position(), timeline.events());
        let description = (Stop::Interesting.matches(&timeline.summary_at(position)))
            .then(|| story::describe_step(timeline.lab(), events, depth));
        let reports = description.iter().flat_map(StepDescription::reports);
        let important = reports.filter(|report| report.belongs_in_history());
        let mut important: Vec<_> = important.cloned().collect();
        // The list is shown from its end, and the headline should come first.
        important.reverse();
        record_at(&mut self.headlines, position, important);
        self.explanation.take();
    }

    /// Returns the explanation of the current step if it has been computed.
    pub(crate) fn cached_explanation(
        &self,
        timeline: &Timeline,
        depth: Depth,
    ) -> Option<StepDescription> {
        let cached = self.explanation.borrow();
        let (at, at_depth, explanation) = cached.as_ref()?;
        ((*at, *at_depth) == (timeline.position(), depth)).then(|| explanation.clone())
    }

    /// Returns the description of the current step with its verified predictions and causes.
    pub(crate) fn explain(&self, timeline: &Timeline, depth: Depth) -> StepDescription {
        self.cached_explanation(timeline, depth).unwrap_or_else(|| {
            let explanation = story::explain_step(timeline, depth);
            let cached = (timeline.position(), depth, explanation.clone());
            self.explanation.replace(Some(cached));
            explanation
        })
    }
}

/// Appends `items`, and drops the oldest ones beyond [`MAX_STEPS`]. First discards the items from
/// `position` on, because a rewind or a new branch has made them invalid.
fn record_at<T>(steps: &mut Vec<(usize, T)>, position: usize, items: Vec<T>) {
    steps.retain(|(earlier, _)| *earlier < position);
    for item in items {
        steps.push((position, item));
        if steps.len() > MAX_STEPS {
            steps.remove(0);
        }
    }
}
