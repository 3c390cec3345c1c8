//! How much the toolbar has room for. It always has one row, so that the logs below it never move.

use super::screen::Screen;

/// The width that a presentation's toolbar needs for the header's controls.
const PRESENTATION_CONTROLS_WIDTH: f64 = 310.0;

/// The controls that depend on the width. The panel of *More* has the actions that do not fit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Control {
    /// In the app, a toolbar without it is also tighter, and has Undo without its label.
    Isolate,
    CauseRejection,
    Partition,
    /// Otherwise it is beside the playback controls.
    Undo,
    /// The node's name in the label of *Propose*.
    ProposalTarget,
}

impl Control {
    /// Returns the least width of a toolbar that has this control, in CSS pixels.
    fn min_width(self, is_embedded: bool) -> f64 {
        let (in_app, in_embed) = match self {
            Self::Isolate => (590.0, 650.0),
            Self::CauseRejection => (780.0, 0.0),
            Self::Partition => (860.0, 740.0),
            Self::Undo => (0.0, 560.0),
            Self::ProposalTarget => (0.0, 480.0),
        };
        if is_embedded { in_embed } else { in_app }
    }
}

impl Screen<'_> {
    /// Returns whether there is a toolbar, and it has no room for a control.
    pub fn toolbar_lacks(&self, control: Control) -> bool {
        let (view, scale) = (self.view, self.view.type_scale());
        let width = if view.embed.is_embedded {
            view.sizes.page.width / scale
        } else if view.is_narrow() {
            0.0
        } else if view.presentation.presenting {
            view.sizes.page.width / scale - PRESENTATION_CONTROLS_WIDTH
        } else {
            view.sizes.logs.width / scale
        };
        self.has_node_toolbar() && width < control.min_width(view.embed.is_embedded)
    }

    /// Returns how many actions on a node fit. A lesson has more in place of *Cause a rejection*.
    pub(crate) fn node_action_count(&self) -> usize {
        if !self.has_node_toolbar() {
            // The bar under the logs has one row on a phone too.
            if self.view.is_narrow() && self.has_action_panels() { 1 } else { usize::MAX }
        } else if self.in_lesson() && !self.toolbar_lacks(Control::CauseRejection) {
            4
        } else {
            let optional = [Control::Isolate, Control::Partition];
            1 + optional.into_iter().filter(|it| !self.toolbar_lacks(*it)).count()
        }
    }
}
