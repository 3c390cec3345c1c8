//! How a mode shows slides, and what it may do with lectures.

use super::size::Part;
use super::{Host, Mode, Slide, Surface};

/// Where the slide list opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SlideListPlace {
    SidePanel,
    /// In a panel as high as the app, which closes when the user chooses a slide.
    Sheet,
    /// Like `Sheet`, but it covers everything else.
    Cover,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LectureOffers {
    /// Whether the screen is projected for an audience. Text is then larger and cards change more
    /// slowly. Each card shows only its own diagram and call, and a user's action does not change
    /// its layout.
    pub is_projected: bool,
    /// Whether the text of a card can have a column beside the diagram.
    pub has_slide_column: bool,
    /// Whether the presenter's controls have Predict. A phone has no room for it.
    pub has_predict_control: bool,
    /// Whether *Exit* is the only one of those controls until the user acts on the cluster. On a
    /// phone, a student reads the slides and turns them with the buttons of the card.
    pub has_only_exit: bool,
    /// Whether a title slide has the button that ends the presentation.
    pub has_exit: bool,
    /// Whether a script opens at its first mark, and a path of the library opens as a lecture.
    pub opens_as_slides: bool,
    /// Whether Home and End go to the first and the last slide.
    pub moves_by_slide: bool,
    /// Whether the author's caption replaces the headline at a script's mark, whatever the step
    /// size.
    pub prefers_captions: bool,
    /// Like `prefers_captions`, but only for a user's script, and not for a built-in scenario.
    pub prefers_own_captions: bool,
    /// Whether this instance reads and writes the saved lectures.
    pub has_saved_lectures: bool,
    /// Whether the open lecture is protected from Undo, Redo and changes in other tabs.
    pub is_frozen: bool,
    /// Whether the slide list shows the cards of a lesson instead of a lecture.
    pub lists_cards: bool,
    pub slide_list: SlideListPlace,
    /// Whether the page's URL can be updated to point to the current slide.
    pub follows_slide_in_url: bool,
}

impl LectureOffers {
    pub(super) fn of(mode: &Mode) -> Self {
        let Mode { surface, size, .. } = *mode;
        let (is_presenting, is_title) = (surface.is_presenting(), mode.slide == Some(Slide::Title));
        let has_saved_lectures = mode.host == Host::Site && !surface.is_embedded();
        // Predict's answer options and the sequence diagram each need the whole width.
        let needs_whole_width = mode.activity.has_predict_card() || mode.has_tall_timeline;
        let is_on_phone = surface == Surface::Presentation && size.has_one_column();
        let has_prepared_card = mode.is_in_lesson() || mode.is_on_own_slide();
        LectureOffers {
            is_projected: is_presenting,
            has_slide_column: is_presenting
                && !size.has_one_column()
                && !needs_whole_width
                && !is_title,
            has_predict_control: !is_on_phone || mode.activity.has_predict_card(),
            has_only_exit: is_on_phone && has_prepared_card && !needs_whole_width,
            has_exit: is_presenting,
            opens_as_slides: is_presenting,
            moves_by_slide: is_presenting || is_title,
            prefers_captions: is_presenting,
            // An embed has no other place to show captions.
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
