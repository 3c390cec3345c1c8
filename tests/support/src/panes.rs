//! The sizes that the style sheets give the log diagram. Tests without a browser lay out the
//! diagram in them, and a browser test compares them with the real sizes.

/// A window in which lessons are tested.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Screen {
    /// The app at 1366×768.
    App,
    /// A presentation at 1280×720.
    Presentation,
    /// An embed of 800×580.
    Embed,
    /// A touch screen of 820×1180.
    Tablet,
    /// A touch screen of 390×844.
    Phone,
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
    pub const ALL: [Screen; 5] =
        [Screen::App, Screen::Presentation, Screen::Embed, Screen::Tablet, Screen::Phone];

    /// Returns the width and the height of the diagram's pane on a lesson card, in CSS pixels. A
    /// function that is shorter than its pane leaves the diagram more.
    pub fn pane(self, card: Card) -> (f64, f64) {
        let below = |height| if card.has_pane { height } else { 0.0 };
        let on_goal = |yes, no| if card.is_goal { yes } else { no };
        match self {
            Screen::App => (903.0, on_goal(596.0, 644.0) - below(311.0)),
            Screen::Presentation => (860.0, 720.0 - below(254.0)),
            Screen::Embed => (464.0, on_goal(492.0, 534.0) - below(224.0)),
            Screen::Tablet => (792.0, on_goal(585.0, 633.0) - below(311.0)),
            Screen::Phone => {
                let with_full_cells =
                    narrow_height(card.lanes, card.is_etcd) + 24.0 * card.lanes as f64;
                let limit = if card.has_pane { 370.0 } else { 520.0 };
                // A card also has room for a count and a client.
                (378.0, on_goal(with_full_cells.min(489.0), (with_full_cells + 48.0).min(limit)))
            }
        }
    }

    /// Returns the width and the height of the diagram's pane in free play, in CSS pixels.
    pub fn free_play_pane(self, lanes: usize, is_etcd: bool) -> (f64, f64) {
        match self {
            Screen::App => (903.0, 596.0),
            Screen::Presentation => (1280.0, if lanes > 5 { 616.0 } else { 596.0 }),
            Screen::Embed => (798.0, 528.0),
            Screen::Tablet => (408.0, 958.0),
            Screen::Phone => {
                // With a third lane, full cells would push the start page's buttons out of view.
                let full_cells = if is_etcd && lanes < 3 { 24.0 * lanes as f64 } else { 0.0 };
                (378.0, (narrow_height(lanes, is_etcd) + full_cells).min(664.0))
            }
        }
    }
}

/// Returns the height of the ruler and of narrow lanes with small cells.
fn narrow_height(lanes: usize, is_etcd: bool) -> f64 {
    48.0 + lanes as f64 * if is_etcd { 121.0 } else { 88.0 }
}
