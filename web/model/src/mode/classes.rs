//! The CSS classes that expose the mode to the style sheets.

use super::size::{Part, SizeClass};
use super::{Activity, Mode, Offers, Slide};

impl Mode<'_> {
    /// Returns the classes of the root element that follow from the mode alone.
    pub fn style_classes(&self) -> impl Iterator<Item = &'static str> + use<> {
        let Offers { page, time, study, .. } = self.offers();
        let (size, is_embedded) = (&self.size, self.surface.is_embedded());
        let classes = [
            ("presenting", self.surface.is_presenting()),
            ("part", is_embedded),
            ("demonstrating", page.is_demonstrating),
            ("on-goal", self.activity == Activity::Goal),
            ("predicting", study.has_predict_card),
            ("has-title-slide", self.slide == Some(Slide::Title)),
            ("narrow", size.has_one_column()),
            ("short", size.class == SizeClass::Short),
            ("reflows", size.class == SizeClass::Zoomed),
            ("compact", !size.fits(Part::WideSpacing)),
            ("low", is_embedded && page.has_logs && !size.fits(Part::Explanation)),
            ("no-logs", !page.has_logs),
            ("explains", page.has_explanation),
            ("tall-timeline", self.has_tall_timeline),
            ("slim-time", time.is_timeline_in_menu),
            ("timeline-row", !size.fits(Part::TimelineBetweenControls) && !size.has_one_column()),
            ("tight-time", !size.fits(Part::SequenceLabels)),
            ("two-row-time", !size.fits(Part::SequenceControlRow)),
        ];
        classes.into_iter().filter_map(|(name, applies)| applies.then_some(name))
    }
}
