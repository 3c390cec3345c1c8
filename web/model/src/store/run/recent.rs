//! The last few headlines that the reader has seen, which stay visible under the current one.

use super::RunState;
use story::StepDescription;
use story::format::Depth;
use timeline::EventKinds;

/// The number of earlier headlines that are shown.
pub(crate) const SHOWN: usize = 3;

/// The step descriptions with their positions and views, oldest first. The last can be that of the
/// current step.
#[derive(Clone, Debug, Default)]
pub(crate) struct RecentSentences(Vec<(usize, Depth, StepDescription)>);

impl RecentSentences {
    /// Forgets the headlines of `position` and later, which a new branch would make untrue.
    pub(super) fn forget_from(&mut self, position: usize) {
        self.0.retain(|(at, ..)| *at < position);
    }
}

impl RunState {
    /// Remembers the current step's headline, if it is that of a stop.
    pub(super) fn remember_sentence(&mut self, depth: Depth) {
        let position = self.position();
        self.recent.forget_from(position);
        let is_quiet = self.timeline.summary_at(position).kinds.contains(EventKinds::QUIET);
        if is_quiet || self.stop(depth).is_none() {
            return;
        }
        let description = self.explain_step(depth);
        if description.is_event {
            let sentences = &mut self.recent.0;
            sentences.drain(..sentences.len().saturating_sub(SHOWN));
            sentences.push((position, depth, description));
        }
    }

    /// Iterates over the descriptions of the steps before `position` in this view, newest first.
    pub(crate) fn earlier_sentences(
        &self,
        position: usize,
        depth: Depth,
    ) -> impl Iterator<Item = (usize, &StepDescription)> {
        let sentences = self.recent.0.iter().rev();
        sentences.filter(move |it| it.0 < position && it.1 == depth).map(|it| (it.0, &it.2))
    }
}
