//! Spreads a redraw during playback over two animation frames, so that neither takes long. The logs
//! and the timeline are the expensive parts, and each reuses its last rendering in the other's
//! frame.

use crate::view_model::logs::LogsVm;
use crate::view_model::narration::NarrationVm;
use std::cell::RefCell;
use std::rc::Rc;
use yew::Html;

/// The parts of the app that a rendering brings up to date.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Redraw {
    #[default]
    Everything,
    ExceptTimeline,
    Timeline,
}

/// The parts of the last rendering that the next one may reuse.
#[derive(Default)]
pub(crate) struct LastRendering {
    pub logs: Reusable<Rc<LogsVm>>,
    pub narration: Reusable<Rc<NarrationVm>>,
    /// The markup of the logs section and the side panel.
    pub workspace: Reusable<Html>,
    pub timeline: Reusable<Html>,
}

/// A value that is built again unless the current rendering skips it.
pub(crate) struct Reusable<T>(RefCell<Option<T>>);

impl<T> Default for Reusable<T> {
    fn default() -> Self {
        Reusable(RefCell::new(None))
    }
}

impl<T: Clone> Reusable<T> {
    /// Returns the last value if `redraw` is `skipped_by` and there is one. Otherwise builds it.
    pub(crate) fn get(&self, redraw: Redraw, skipped_by: Redraw, build: impl FnOnce() -> T) -> T {
        let last = self.0.take().filter(|_| redraw == skipped_by);
        let value = last.unwrap_or_else(build);
        self.0.replace(Some(value.clone()));
        value
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_is_reused_only_by_the_redraw_that_skips_it() {
        let part = Reusable::default();
        let get = |redraw, value: u32| part.get(redraw, Redraw::Timeline, || value);
        assert_eq!(get(Redraw::Timeline, 1), 1);
        assert_eq!(get(Redraw::Timeline, 2), 1);
        assert_eq!(get(Redraw::ExceptTimeline, 3), 3);
        assert_eq!(get(Redraw::Everything, 4), 4);
        assert_eq!(get(Redraw::Timeline, 5), 4);
    }
}
