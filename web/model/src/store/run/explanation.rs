//! Caches the full explanation of the current step. Its predictions are verified by simulation,
//! which is too slow to repeat for every redraw.
use narration::StepReports;
use std::cell::RefCell;
use stops::Shown;
use timeline::Timeline;

/// The explanation that was shown last, with its position and the layers beside it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Explanation(RefCell<Option<(usize, Shown, StepReports)>>);

impl Explanation {
    /// Returns the explanation of the current step if it has been computed.
    fn cached(&self, timeline: &Timeline, shown: Shown) -> Option<StepReports> {
        let cached = self.0.borrow();
        let (at, was_shown, explanation) = cached.as_ref()?;
        ((*at, *was_shown) == (timeline.position(), shown)).then(|| explanation.clone())
    }

    /// Returns the explanation of the current step, and calls `explain` if it is not known yet.
    pub(super) fn get(
        &self,
        timeline: &Timeline,
        shown: Shown,
        explain: impl FnOnce() -> StepReports,
    ) -> StepReports {
        self.cached(timeline, shown).unwrap_or_else(|| {
            let explanation = explain();
            self.0.replace(Some((timeline.position(), shown, explanation.clone())));
            explanation
        })
    }
}
