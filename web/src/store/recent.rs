//! What is remembered of the last few steps. The simulator keeps only the current one.
use cluster::event::Event;
use story::Told;
use story::words::Depth;
use timeline::{Stop, Timeline};

const MAX_STEPS: usize = 24;

/// Each with the position after it, oldest first.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Recent {
    pub events: Vec<(usize, Vec<Event>)>,
    /// What nobody should miss, however many steps came after it.
    pub headlines: Vec<(usize, Told)>,
}

impl Recent {
    pub fn record(&mut self, timeline: &Timeline, depth: Depth) {
        let (position, events) = (timeline.position(), timeline.events());
        let told = (Stop::Interesting.at(&timeline.mark_at(position)))
            .then(|| story::tell(timeline.lab(), events, depth));
        put(&mut self.events, position, Some(events.to_vec()));
        put(&mut self.headlines, position, told.filter(Told::matters));
    }
}

/// Also drops the later steps, which time going back or a fork made invalid.
fn put<T>(steps: &mut Vec<(usize, T)>, position: usize, step: Option<T>) {
    steps.retain(|(earlier, _)| *earlier < position);
    steps.extend(step.map(|step| (position, step)));
    if steps.len() > MAX_STEPS {
        steps.remove(0);
    }
}
