//! Caches the full explanation of the current step. Its predictions are verified by simulation,
//! which is too slow to repeat for every redraw.
use narration::StepReports;
use narration::format::Depth;
use std::cell::RefCell;
use timeline::Timeline;

/// The explanation that was shown last, with its position and view.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Explanation(RefCell<Option<(usize, Depth, StepReports)>>);

impl Explanation {
    /// Returns the explanation of the current step if it has been computed.
    fn cached(&self, timeline: &Timeline, depth: Depth) -> Option<StepReports> {
        let cached = self.0.borrow();
        let (at, at_depth, explanation) = cached.as_ref()?;
        ((*at, *at_depth) == (timeline.position(), depth)).then(|| explanation.clone())
    }

    /// Returns the explanation of the current step, and calls `explain` if it is not known yet.
    pub(super) fn get(
        &self,
        timeline: &Timeline,
        depth: Depth,
        explain: impl FnOnce() -> StepReports,
    ) -> StepReports {
        self.cached(timeline, depth).unwrap_or_else(|| {
            let explanation = explain();
            self.0.replace(Some((timeline.position(), depth, explanation.clone())));
            explanation
        })
    }
}
