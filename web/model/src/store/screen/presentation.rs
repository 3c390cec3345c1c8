//! Display settings for presenting. They are not part of a run or of the stored preferences.

use crate::action::Zoom;

/// Maximum zoom level of the timeline, as a power-of-two exponent.
const MAX_ZOOM: i8 = 5;
/// The lowest zoom level of the sequence diagram, at which it shows the whole run.
pub(crate) const WHOLE_RUN_ZOOM: i8 = -3;

/// How the app is shown to an audience.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Presentation {
    /// Whether presentation mode is on, which shows the logs, a text area and the timeline.
    pub presenting: bool,
    /// Whether the screen is blacked out to direct attention to the speaker.
    pub black_screen: bool,
    /// Whether the presenter has put the network beside a card or a slide. Unlike the choice for
    /// free play, this is not remembered, so a lecture always starts as it was prepared.
    pub has_network_on_slides: bool,
    /// Whether the timeline is enlarged so that its details are readable.
    pub tall_timeline: bool,
    /// The zoom level of the timeline, as a power-of-two exponent.
    pub timeline_zoom: i8,
}

impl Presentation {
    /// Zooms the timeline by one level.
    pub(in crate::store) fn zoom(&mut self, zoom: Zoom) {
        let level = match zoom {
            Zoom::In => self.timeline_zoom + 1,
            Zoom::Out => self.timeline_zoom - 1,
        };
        self.set_zoom(level);
    }

    pub(in crate::store) fn set_zoom(&mut self, level: i8) {
        self.timeline_zoom =
            level.clamp(if self.tall_timeline { WHOLE_RUN_ZOOM } else { 0 }, MAX_ZOOM);
    }
}
