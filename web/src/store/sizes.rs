//! The measured sizes of the panes whose drawing depends on their size.

/// A pane that reports its size to the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MeasuredPane {
    Page,
    Logs,
    NetworkDiagram,
    Timeline,
}

/// Width and height in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Size {
    pub width: f64,
    pub height: f64,
}

impl Size {
    pub(crate) const fn new(width: f64, height: f64) -> Self {
        Size { width, height }
    }
}

/// The last measured size of each [`MeasuredPane`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Sizes {
    pub page: Size,
    pub logs: Size,
    pub network_diagram: Size,
    pub timeline: Size,
}

impl Default for Sizes {
    /// Returns the sizes in a 1440×900 window, so that the first render is close before anything
    /// has been measured.
    fn default() -> Self {
        Sizes {
            page: Size::new(1440.0, 900.0),
            logs: Size::new(780.0, 620.0),
            network_diagram: Size::new(276.0, 260.0),
            timeline: Size::new(820.0, 92.0),
        }
    }
}

impl Sizes {
    /// Stores a size, rounded down to whole pixels, and returns whether it changed. Ignores empty
    /// sizes, so a hidden pane keeps its last size.
    pub(crate) fn set(&mut self, pane: MeasuredPane, size: Size) -> bool {
        let slot = match pane {
            MeasuredPane::Page => &mut self.page,
            MeasuredPane::Logs => &mut self.logs,
            MeasuredPane::NetworkDiagram => &mut self.network_diagram,
            MeasuredPane::Timeline => &mut self.timeline,
        };
        let size = Size::new(size.width.floor(), size.height.floor());
        size.width >= 1.0 && size.height >= 1.0 && super::replace(slot, size)
    }
}
