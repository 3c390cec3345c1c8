//! How much the toolbar has room for. It always has one row, so that the logs below it never move.

use super::screen::Screen;

/// The width that a presentation's toolbar needs for the header's controls.
const PRESENTATION_CONTROLS_WIDTH: f64 = 310.0;

/// The size of the toolbar. The panel of *More* has the buttons that do not fit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ToolbarSize {
    /// *Crash*, and *Undo* without its label.
    Small,
    /// Also *Isolate*.
    Medium,
    /// Also *Cause a rejection*.
    Large,
    /// Also *Partition*.
    Full,
}

impl ToolbarSize {
    /// Each size with its minimum width in CSS pixels, largest first.
    const WIDTHS: [(Self, f64); 3] =
        [(Self::Full, 860.0), (Self::Large, 780.0), (Self::Medium, 590.0)];

    /// Returns how many actions on a node fit. A lesson has them in place of *Cause a rejection*.
    pub(crate) fn action_count(self, in_lesson: bool) -> usize {
        match self {
            Self::Small => 1,
            Self::Medium => 2,
            Self::Large | Self::Full if in_lesson => 4,
            Self::Large => 2,
            Self::Full => 3,
        }
    }
}

impl Screen<'_> {
    /// Returns the size of the toolbar, or `None` if there is no toolbar.
    pub fn toolbar_size(&self) -> Option<ToolbarSize> {
        let (sizes, scale) = (self.view.sizes, self.view.type_scale());
        let width = if self.view.presentation.presenting {
            sizes.page.width / scale - PRESENTATION_CONTROLS_WIDTH
        } else {
            sizes.logs.width / scale
        };
        let fitting = ToolbarSize::WIDTHS.into_iter().find(|(_, least)| width >= *least);
        self.has_node_toolbar().then_some(match fitting {
            Some((size, _)) if !self.is_narrow() => size,
            _ => ToolbarSize::Small,
        })
    }
}
