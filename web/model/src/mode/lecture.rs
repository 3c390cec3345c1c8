//! How a mode shows slides, and what it may do with lectures.

use super::size::Part;
use super::{Host, Mode, Slide, Surface};

/// Where the slide list opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SlideListPlace {
    SidePanel,
    /// At the full height of the app, until the user has chosen a slide.
    Sheet,
    /// Like `Sheet`, but it covers everything else.
    Cover,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LectureOffers {
    /// Whether a room sees the screen. Type is then larger, cards turn more slowly, and each card
    /// shows only its own picture and call, in a layout that an action does not change.
    pub is_projected: bool,
    /// Whether the text of a card can have a column beside the diagram.
    pub has_slide_column: bool,
    /// Whether a title slide has the button that ends the presentation.
    pub has_exit: bool,
    /// Whether a script opens at its first mark, and a path of the library opens as a lecture.
    pub opens_as_slides: bool,
    /// Whether Home and End go to the first and the last slide.
    pub moves_by_slide: bool,
    /// Whether a caption is the headline at its mark, whatever the step size.
    pub prefers_captions: bool,
    /// The same, but only for the captions of a user's script.
    pub prefers_own_captions: bool,
    /// Whether this instance reads and writes the saved lectures.
    pub has_saved_lectures: bool,
    /// Whether the open lecture stays as it is, despite Undo and changes in other tabs.
    pub is_frozen: bool,
    /// Whether the slide list shows the cards of a lesson instead of a lecture.
    pub lists_cards: bool,
    pub slide_list: SlideListPlace,
    /// Whether the page's URL can follow the current slide.
    pub follows_slide_in_url: bool,
}

impl LectureOffers {
    pub(super) fn of(mode: &Mode) -> Self {
        let Mode { surface, size, .. } = *mode;
        let (is_presenting, is_title) = (surface.is_presenting(), mode.slide == Some(Slide::Title));
        let has_saved_lectures = mode.host == Host::Site && !surface.is_embedded();
        // The options of Predict and the sequence diagram need the whole width.
        let needs_whole_width = mode.activity.has_predict_card() || mode.has_tall_timeline;
        LectureOffers {
            is_projected: is_presenting,
            has_slide_column: is_presenting
                && !size.has_one_column()
                && !needs_whole_width
                && !is_title,
            has_exit: is_presenting,
            opens_as_slides: is_presenting,
            moves_by_slide: is_presenting || is_title,
            prefers_captions: is_presenting,
            // An embed has no other place for them.
            prefers_own_captions: surface.is_embedded(),
            has_saved_lectures,
            is_frozen: is_presenting,
            lists_cards: has_saved_lectures && mode.is_in_lesson() && mode.slide.is_none(),
            slide_list: slide_list(mode),
            follows_slide_in_url: !mode.options.has_host_state,
        }
    }
}

fn slide_list(mode: &Mode) -> SlideListPlace {
    if mode.surface == Surface::App && !mode.size.is_small() {
        SlideListPlace::SidePanel
    } else if mode.size.fits(Part::SlideBesideList) {
        SlideListPlace::Sheet
    } else {
        SlideListPlace::Cover
    }
}
