//! Keeps the events and headlines of the last few steps, because the simulator keeps only those of
//! the current step.
use cluster::event::Event;
use story::StepDescription;
use story::format::Depth;
use timeline::{Stop, Timeline};

/// Maximum length of each list in [`RecentSteps`].
const MAX_STEPS: usize = 24;

/// The most recent steps, oldest first. Each item is paired with the position after its step.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct RecentSteps {
    pub events: Vec<(usize, Vec<Event>)>,
    /// Only the important headlines, which stay available however many other steps follow.
    pub headlines: Vec<(usize, StepDescription)>,
}

impl RecentSteps {
    /// Records the step that led to the timeline's current position.
    pub(crate) fn record(&mut self, timeline: &Timeline, depth: Depth) {
        let (position, events) = (timeline.position(), timeline.events());
        let description = (Stop::Interesting.matches(&timeline.summary_at(position)))
            .then(|| story::describe_step(timeline.lab(), events, depth));
        record_at(&mut self.events, position, Some(events.to_vec()));
        record_at(
            &mut self.headlines,
            position,
            description.filter(StepDescription::belongs_in_history),
        );
    }
}

/// Appends `step` if there is one, and drops the oldest item beyond [`MAX_STEPS`]. First discards
/// the items from `position` on, because a rewind or a new branch has made them invalid.
fn record_at<T>(steps: &mut Vec<(usize, T)>, position: usize, step: Option<T>) {
    steps.retain(|(earlier, _)| *earlier < position);
    steps.extend(step.map(|step| (position, step)));
    if steps.len() > MAX_STEPS {
        steps.remove(0);
    }
}
