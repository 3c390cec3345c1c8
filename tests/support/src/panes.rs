//! The sizes that the style sheets give the log diagram on a lesson card. Tests without a browser
//! lay out the diagram in them, and the browser test of the cards prints the real size of a faulty
//! card.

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
    /// Whether a tab is open.
    pub has_tabs: bool,
    /// Whether the card has a question.
    pub has_question: bool,
    /// Whether the card is the goal's.
    pub is_goal: bool,
}

impl Screen {
    /// All screens.
    pub const ALL: [Screen; 5] =
        [Screen::App, Screen::Presentation, Screen::Embed, Screen::Tablet, Screen::Phone];

    /// Returns the width and the height of the diagram's pane, in CSS pixels.
    pub fn pane(self, card: Card) -> (f64, f64) {
        let choose = |condition, yes, no| if condition { yes } else { no };
        let on_goal = |yes, no| choose(card.is_goal, yes, no);
        match self {
            Screen::App if card.has_tabs => (520.0, on_goal(445.0, 574.0)),
            Screen::App => (903.0, on_goal(503.0, 574.0)),
            Screen::Presentation => (
                choose(card.has_tabs, choose(card.lanes == 3, 760.0, 880.0), 1280.0),
                choose(card.has_question, 434.0, 481.0),
            ),
            Screen::Embed => (choose(card.has_tabs, 383.0, 462.0), on_goal(486.0, 528.0)),
            Screen::Tablet => (792.0, on_goal(525.0, 577.0)),
            Screen::Phone => {
                let lanes = card.lanes as f64;
                let needed =
                    choose(card.is_etcd, (58.0 + 58.0 * lanes).max(372.0), 24.0 + 44.0 * lanes);
                (370.0, needed.clamp(on_goal(254.0, 304.0), on_goal(433.0, 483.0)))
            }
        }
    }
}
