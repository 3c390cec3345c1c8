//! The sizes that the style sheets give the log diagram. Tests without a browser lay out the
//! diagram in them, and a browser test compares them with the real sizes.

/// A window in which lessons are tested.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Screen {
    /// The app at 1366×768.
    App,
    /// The app at 1280×585, as on a laptop of 1920×1080 at 150%.
    Laptop,
    /// A presentation at 1280×720.
    Presentation,
    /// An embed of 688×640, as in the text column of a course page.
    Embed,
    /// A touch screen of 820×1180.
    Tablet,
    /// A touch screen of 390×664.
    Phone,
}

/// Returns the further embeds in which free play is tested: the width and the height of each, and
/// of its pane.
pub fn other_embeds(lanes: usize) -> [((u32, u32), (f64, f64)); 3] {
    // Only few lanes leave a low embed room for the explanation.
    let low = ((800, 580), (798.0, if lanes <= 3 { 420.0 } else { 442.0 }));
    [((664, 640), (662.0, 480.0)), low, ((358, 640), (356.0, 460.0))]
}

/// The least pane that a question leaves the diagram, in an embed on a phone.
pub const LEAST_QUESTION_PANE: (f64, f64) = (356.0, 170.0);

/// Returns the least pane that a card without a question leaves the diagram, in an embed on a
/// phone.
pub fn least_card_pane(is_etcd: bool) -> (f64, f64) {
    (356.0, narrow_height(2, is_etcd))
}

/// What takes room from the diagram.
#[derive(Clone, Copy, Debug, Default)]
pub struct Card {
    /// The number of nodes.
    pub lanes: usize,
    /// Whether the card is in the etcd view.
    pub is_etcd: bool,
    /// Whether a function or the tabs are under the diagram.
    pub has_pane: bool,
    /// Whether the card is the goal's.
    pub is_goal: bool,
}

impl Screen {
    /// All screens.
    pub const ALL: [Screen; 6] = [
        Screen::App,
        Screen::Laptop,
        Screen::Presentation,
        Screen::Embed,
        Screen::Tablet,
        Screen::Phone,
    ];

    /// Returns the width and the height of the diagram's pane on a lesson card, in CSS pixels. A
    /// function that is shorter than its pane leaves the diagram more. On a phone, the height
    /// depends on the card's text unless it is a goal, so this is a usual one.
    pub fn pane(self, card: Card) -> (f64, f64) {
        let below = |height| if card.has_pane { height } else { 0.0 };
        let on_goal = |yes, no| if card.is_goal { yes } else { no };
        match self {
            Screen::App => (903.0, on_goal(596.0, 644.0) - below(311.0)),
            Screen::Laptop => (844.0, on_goal(413.0, 461.0) - below(231.0)),
            Screen::Presentation => (860.0, 720.0 - below(254.0)),
            Screen::Embed => (398.0, on_goal(552.0, 594.0) - below(224.0)),
            Screen::Tablet => (792.0, on_goal(585.0, 633.0) - below(311.0)),
            Screen::Phone => {
                let with_full_cells =
                    narrow_height(card.lanes, card.is_etcd) + 24.0 * card.lanes as f64;
                let limit = if card.has_pane { 370.0 } else { 399.0 };
                // A card also has room for a count and a client.
                (378.0, on_goal(with_full_cells.min(361.0), (with_full_cells + 48.0).min(limit)))
            }
        }
    }

    /// Returns the width and the height of the diagram's pane in free play, in CSS pixels.
    pub fn free_play_pane(self, lanes: usize, is_etcd: bool) -> (f64, f64) {
        match self {
            Screen::App => (903.0, 596.0),
            Screen::Presentation => (1280.0, if lanes > 5 { 616.0 } else { 596.0 }),
            Screen::Laptop => (844.0, 413.0),
            Screen::Embed => (686.0, 480.0),
            Screen::Tablet => (408.0, 958.0),
            Screen::Phone => (378.0, narrow_height(lanes, is_etcd).min(488.0)),
        }
    }
}

/// Returns the height of the ruler and of narrow lanes with small cells.
fn narrow_height(lanes: usize, is_etcd: bool) -> f64 {
    48.0 + lanes as f64 * if is_etcd { 121.0 } else { 88.0 }
}
