//! The measured sizes of the panes whose drawing depends on their size.

pub use diagram::PaneSize as Size;

/// The minimum width in CSS pixels of the side panel with the tabs, at which all tabs fit in one
/// row.
const MIN_PANEL_WIDTH: u16 = 384;
/// The maximum width of the side panel, unless the user widens it.
const MAX_DEFAULT_PANEL_WIDTH: u16 = 460;
/// The share of the page that the side panel takes by default.
const DEFAULT_PANEL_SHARE: f64 = 0.31;
/// The width that widening the side panel leaves for the diagram and the page margins.
const MIN_DIAGRAM_WIDTH: f64 = 560.0;

/// The width of the side panel with the tabs, and its limits, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PanelWidth {
    pub now: u16,
    pub min: u16,
    pub max: u16,
}

impl PanelWidth {
    /// Returns the width that is closest to `preferred` and fits in a page of this width.
    pub fn new(page_width: f64, type_scale: f64, preferred: Option<u16>) -> Self {
        let min = (f64::from(MIN_PANEL_WIDTH) * type_scale).min(page_width / 2.0) as u16;
        let max = min.max((page_width - MIN_DIAGRAM_WIDTH) as u16);
        let default = MAX_DEFAULT_PANEL_WIDTH.min((page_width * DEFAULT_PANEL_SHARE) as u16);
        PanelWidth { now: preferred.unwrap_or(default).clamp(min, max), min, max }
    }

    /// Returns the width after a click on the handle, which cycles through four widths.
    pub fn next_preset(self) -> u16 {
        let mut wider = (1..=3).map(|thirds| self.min + (self.max - self.min) * thirds / 3);
        wider.find(|width| *width > self.now).unwrap_or(self.min)
    }
}

/// A pane that reports its size to the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MeasuredPane {
    Page,
    Logs,
    NetworkDiagram,
    Chart,
    Timeline,
}

/// The last measured size of each [`MeasuredPane`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sizes {
    pub page: Size,
    pub logs: Size,
    pub network_diagram: Size,
    pub chart: Size,
    pub timeline: Size,
}

impl Default for Sizes {
    /// Returns the sizes in a 1440×900 window, so that the first render is close before anything
    /// has been measured.
    fn default() -> Self {
        Sizes {
            page: Size::new(1440.0, 900.0),
            logs: Size::new(954.0, 640.0),
            network_diagram: Size::new(420.0, 280.0),
            chart: Size::new(420.0, 360.0),
            timeline: Size::new(820.0, 92.0),
        }
    }
}

impl Sizes {
    /// Stores a size, rounded down to whole pixels. Ignores empty sizes, so a hidden pane keeps
    /// its last size.
    pub fn set(&mut self, pane: MeasuredPane, size: Size) {
        let slot = match pane {
            MeasuredPane::Page => &mut self.page,
            MeasuredPane::Logs => &mut self.logs,
            MeasuredPane::NetworkDiagram => &mut self.network_diagram,
            MeasuredPane::Chart => &mut self.chart,
            MeasuredPane::Timeline => &mut self.timeline,
        };
        let size = Size::new(size.width.floor(), size.height.floor());
        if size.width >= 1.0 && size.height >= 1.0 {
            *slot = size;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clicks_cycle_through_the_widths_from_the_narrowest_to_the_widest() {
        let next = |now: &u16| Some(PanelWidth::new(1440.0, 1.0, Some(*now)).next_preset());
        let widths = std::iter::successors(Some(446), next).skip(1).take(5);
        assert_eq!(Vec::from_iter(widths), [549, 714, 880, 384, 549]);
    }

    #[test]
    fn the_side_panel_leaves_room_for_the_diagram_and_for_its_tabs() {
        let width = |page, preferred| PanelWidth::new(page, 1.0, preferred).now;
        assert_eq!(width(1440.0, None), 446);
        assert_eq!(width(1440.0, Some(700)), 700);
        assert_eq!(width(1440.0, Some(u16::MAX)), 880);
        assert_eq!(width(1440.0, Some(0)), MIN_PANEL_WIDTH);
        assert_eq!(width(700.0, Some(700)), 350);
    }
}
