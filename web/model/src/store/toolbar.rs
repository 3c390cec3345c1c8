//! How much the toolbar has room for. It always has one row, so that the logs below it never move.

use super::screen::Screen;

/// The minimum width of the logs in CSS pixels for [`ToolbarSize::Medium`].
const MEDIUM_WIDTH: f64 = 580.0;
/// The minimum width of the logs in CSS pixels for [`ToolbarSize::Large`].
const LARGE_WIDTH: f64 = 800.0;

/// The size of the toolbar. The panel of *More* has the buttons that do not fit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ToolbarSize {
    Small,
    Medium,
    /// The only size with the button *Cause a rejection*.
    Large,
}

impl ToolbarSize {
    /// Returns how many actions on a node fit.
    pub(crate) fn action_count(self) -> usize {
        match self {
            Self::Small => 1,
            Self::Medium => 2,
            Self::Large => 4,
        }
    }
}

impl Screen<'_> {
    /// Returns the size of the toolbar, or `None` if there is no toolbar.
    pub fn toolbar_size(&self) -> Option<ToolbarSize> {
        let width = self.view.sizes.logs.width / self.view.type_scale();
        self.has_node_toolbar().then_some(if self.is_narrow() || width < MEDIUM_WIDTH {
            ToolbarSize::Small
        } else if width < LARGE_WIDTH {
            ToolbarSize::Medium
        } else {
            ToolbarSize::Large
        })
    }
}
