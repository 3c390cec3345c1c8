//! The size classes, and the thresholds at which a mode gains or loses a part. The diagram has its
//! own thresholds. All lengths are in CSS pixels.

use super::Surface;
use diagram::PaneSize;

/// Below these widths, the app and an embed have a single column.
const NARROW_WIDTH: f64 = 700.0;
const NARROW_EMBED_WIDTH: f64 = 560.0;
/// From this width on, the card is beside the logs even if the page is taller than it is wide.
const MAX_UPRIGHT_WIDTH: f64 = 1100.0;
const SHORT_HEIGHT: f64 = 560.0;
/// The short layout puts the logs and the text side by side, which needs this width.
const MIN_SHORT_WIDTH: f64 = 620.0;
/// The least height at which the header and the playback bar leave room between them.
const MIN_FIXED_HEIGHT: f64 = 330.0;
/// The least width at which the header and the playback bar need no extra rows.
const MIN_FIXED_WIDTH: f64 = 340.0;
/// The width that a presentation's toolbar needs for the header's controls and for the list of
/// diagrams.
const PRESENTATION_CONTROLS_WIDTH: f64 = 395.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SizeClass {
    Wide,
    /// Taller than it is wide, like a tablet in portrait.
    Upright,
    /// Too low for anything above or below the logs and the text, like a phone in landscape.
    Short,
    /// One column, like a phone.
    Narrow,
    /// So small, usually because of the zoom, that nothing stays in place and the whole app scrolls
    /// as one column.
    Zoomed,
}

/// A part of the layout that needs a minimum width or height, whatever the `SizeClass`.
#[derive(Clone, Copy)]
pub(super) enum Part {
    WideSpacing,
    /// The buttons of the four diagrams in the header, or in the toolbar of a presentation.
    SwitchButtons,
    /// Their list in the same place.
    SwitchList,
    NetworkBesideLogs,
    SourceBesideDiagram,
    /// A presentation or an embed beside the slide list.
    SlideBesideList,
    TimelineBetweenControls,
    TimelineBesideReset,
    /// The step counter and the keyboard hint under a sequence diagram.
    SequenceLabels,
    /// The controls under a sequence diagram in one row.
    SequenceControlRow,
    /// The explanation in an embed that has the logs.
    Explanation,
}

/// A control of the toolbar. The toolbar always has one row, so that the logs below it never move.
#[derive(Clone, Copy)]
pub(super) enum Control {
    Isolate,
    CauseRejection,
    Partition,
    /// The switch of the steady writes.
    Load,
    Undo,
    /// The node's name in the label of *Propose*.
    ProposalTarget,
}

/// The sizes that the browser has measured, and the number of lanes that have to fit.
#[derive(Clone, Copy, Debug)]
pub struct Measures {
    pub page: PaneSize,
    pub logs_width: f64,
    /// The number of nodes in the whole run.
    pub lane_count: usize,
    /// The width of text relative to the normal type size.
    pub type_scale: f64,
    /// The same for the toolbar of the app, which the projector theme does not enlarge.
    pub toolbar_scale: f64,
}

/// The room that the app has.
#[derive(Clone, Copy, Debug)]
pub struct PageSize {
    pub(super) class: SizeClass,
    surface: Surface,
    measures: Measures,
}

impl PageSize {
    /// Classifies the page's size. An embed that shows only some panes (`selects_panes`) has a
    /// small height on purpose, so it never counts as zoomed.
    pub fn new(measures: Measures, surface: Surface, selects_panes: bool) -> Self {
        let PaneSize { width, height } = measures.page;
        let (is_zoomed, is_short, narrow_width) = match surface {
            Surface::App | Surface::Presentation => {
                let is_short = height < SHORT_HEIGHT;
                let is_cramped = is_short && width < MIN_SHORT_WIDTH;
                let is_tiny = height < MIN_FIXED_HEIGHT || width < MIN_FIXED_WIDTH;
                (is_cramped || is_tiny, is_short, NARROW_WIDTH)
            }
            Surface::Embed | Surface::EmbeddedPresentation => {
                (height < MIN_FIXED_HEIGHT && !selects_panes, false, NARROW_EMBED_WIDTH)
            }
        };
        let class = if is_zoomed {
            SizeClass::Zoomed
        } else if is_short {
            SizeClass::Short
        } else if width < narrow_width {
            SizeClass::Narrow
        } else if width < height.min(MAX_UPRIGHT_WIDTH) {
            SizeClass::Upright
        } else {
            SizeClass::Wide
        };
        PageSize { class, surface, measures }
    }

    pub(super) fn has_one_column(&self) -> bool {
        match self.class {
            SizeClass::Narrow | SizeClass::Zoomed => true,
            SizeClass::Wide | SizeClass::Upright | SizeClass::Short => false,
        }
    }

    /// Returns whether there is room for only the most important parts.
    pub(super) fn is_small(&self) -> bool {
        match self.class {
            SizeClass::Short | SizeClass::Narrow | SizeClass::Zoomed => true,
            SizeClass::Wide | SizeClass::Upright => false,
        }
    }

    pub(super) fn fits(&self, part: Part) -> bool {
        let Measures { page, logs_width, type_scale, .. } = self.measures;
        let is_short = self.class == SizeClass::Short;
        match part {
            Part::WideSpacing => page.width > 1100.0,
            Part::SwitchButtons => page.width / type_scale >= 1270.0,
            Part::SwitchList => page.width / type_scale >= 960.0,
            Part::NetworkBesideLogs => page.width >= 740.0,
            Part::SourceBesideDiagram => page.width >= 1000.0 && !is_short,
            Part::SlideBesideList => page.width >= 1000.0 && !self.is_small(),
            // The short layout has smaller controls.
            Part::TimelineBetweenControls => page.width >= if is_short { 820.0 } else { 1020.0 },
            Part::TimelineBesideReset => page.width / type_scale >= 470.0,
            Part::SequenceLabels => logs_width / type_scale >= 820.0,
            Part::SequenceControlRow => logs_width / type_scale >= 660.0,
            Part::Explanation => page.height >= self.height_for_explanation(),
        }
    }

    /// Returns the least height at which an embed has room for its lanes and the explanation.
    fn height_for_explanation(&self) -> f64 {
        match self.measures.lane_count {
            ..=3 if self.has_one_column() => 595.0,
            ..=3 => 520.0,
            // A 640 px embed has 638 px inside its border. One more pixel allows for rounding when
            // the page is zoomed.
            _ => 637.0,
        }
    }

    pub(super) fn toolbar_fits(&self, control: Control) -> bool {
        let (in_app, in_embed) = match control {
            Control::Isolate => (590.0, 650.0),
            Control::CauseRejection => (710.0, 0.0),
            Control::Partition => (786.0, 770.0),
            Control::Load => (590.0, 680.0),
            Control::Undo => (0.0, 560.0),
            Control::ProposalTarget => (0.0, 480.0),
        };
        self.toolbar_width() >= if self.surface.is_embedded() { in_embed } else { in_app }
    }

    /// Returns the width of the toolbar at the normal type size.
    fn toolbar_width(&self) -> f64 {
        let Measures { page, logs_width, type_scale, toolbar_scale, .. } = self.measures;
        match self.surface {
            Surface::Embed | Surface::EmbeddedPresentation => page.width / type_scale,
            Surface::App | Surface::Presentation if self.has_one_column() => 0.0,
            Surface::App => logs_width / toolbar_scale,
            Surface::Presentation => page.width / type_scale - PRESENTATION_CONTROLS_WIDTH,
        }
    }
}
