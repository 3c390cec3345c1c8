//! The playback controls and the timeline of a mode.

use super::embedding::{Controls, Pane};
use super::size::{Part, SizeClass};
use super::{Activity, Mode, Slide, Surface};

/// When an embed has the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EmbeddedTimeline {
    Never,
    /// Unless *Reset* needs its room.
    IfRoom,
    /// If necessary, in a second row.
    Always,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TimeOffers {
    /// Whether the user can play and step. In the full app, that takes the playback bar.
    pub has_bar: bool,
    /// Whether the menu has the speed and the timeline, so that a phone has room for the logs.
    pub is_timeline_in_menu: bool,
    /// Whether steady writes have their chart in the playback bar, and not in History.
    pub fits_chart: bool,
    /// Whether the playback bar has the step counter, and *Step* can be the primary button.
    pub has_counter: bool,
    /// Whether the playback bar of the full app has a button for the legend.
    pub has_legend_button: bool,
    /// Whether an embed has the playback controls and the link to the full app.
    pub has_embedded_controls: bool,
    /// Whether an embed has the button that opens the tabs. The button is hidden while a card is
    /// shown.
    pub has_tabs_button: bool,
    pub embedded_timeline: EmbeddedTimeline,
    pub fits_timeline_beside_reset: bool,
}

impl TimeOffers {
    pub(super) fn of(mode: &Mode) -> Self {
        let Mode { options, size, .. } = *mode;
        let is_app = mode.surface == Surface::App;
        // A practice set has no playback bar, because its card has the only buttons that move the
        // run.
        let is_on_practice_card =
            matches!(mode.activity, Activity::PracticeQuestion | Activity::PracticeResult);
        let embedded_timeline = if is_on_practice_card {
            EmbeddedTimeline::Never
        } else if options.selects(Pane::Time) {
            EmbeddedTimeline::Always
        } else if options.shows(Pane::Time) {
            EmbeddedTimeline::IfRoom
        } else {
            EmbeddedTimeline::Never
        };
        TimeOffers {
            has_bar: !is_on_practice_card && mode.slide != Some(Slide::Title),
            // A zoomed page scrolls as a whole, so it has room for everything.
            is_timeline_in_menu: is_app
                && size.class == SizeClass::Narrow
                && !mode.has_tall_timeline,
            fits_chart: is_app
                && !mode.is_studying()
                && mode.slide.is_none()
                && !size.is_small()
                && size.fits(Part::TimelineBetweenControls),
            has_counter: is_app && !mode.is_studying(),
            has_legend_button: is_app && mode.is_in_lesson() && !size.has_one_column(),
            has_embedded_controls: options.controls != Controls::None,
            has_tabs_button: options.controls == Controls::Full,
            embedded_timeline,
            fits_timeline_beside_reset: size.fits(Part::TimelineBesideReset),
        }
    }
}
