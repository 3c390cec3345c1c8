//! Styling that the diagrams share: the hue of a term, the look of a role, and text measurement.
use crate::context::DiagramContext;
use crate::head;
use cluster::view::NodeView;
use i18n::keys;
use raft_core::StateType;

/// A hue of the palette: 1 to 8, or 0 for "no term".
pub type Hue = u8;

/// Hues repeat after this many terms. The printed term number tells them apart.
const HUE_COUNT: u64 = 8;
/// The average width of a character that is not full-width, relative to the font size.
const NARROW_CHAR_EMS: f64 = 0.6;

/// Returns the hue in which a term is drawn.
pub fn hue(term: u64) -> Hue {
    match term {
        0 => 0,
        _ => ((term - 1) % HUE_COUNT) as Hue + 1,
    }
}

/// Returns the CSS class that `pictures.css` defines for a hue.
pub fn hue_class(hue: Hue) -> &'static str {
    const CLASSES: [&str; 9] =
        ["term-0", "term-1", "term-2", "term-3", "term-4", "term-5", "term-6", "term-7", "term-8"];
    CLASSES[usize::from(hue).min(CLASSES.len() - 1)]
}

/// Whether a status text reports success, failure or neither.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    Good,
    Bad,
    Neutral,
}

impl Tone {
    /// Returns the CSS class, which is empty for a neutral text.
    pub fn class(self) -> &'static str {
        match self {
            Self::Good => "is-good",
            Self::Bad => "is-bad",
            Self::Neutral => "",
        }
    }
}

/// How a node is drawn: by its role or, if its process is not running, as down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RoleStyle {
    /// A filled disc.
    Leader,
    /// A double ring.
    Candidate,
    /// A double ring with a dashed inner ring.
    PreCandidate,
    /// A solid outline.
    Follower,
    /// A rounded square.
    Learner,
    /// A dashed outline.
    Down,
}

impl RoleStyle {
    pub fn new(up: bool, role: StateType) -> Self {
        match role {
            _ if !up => Self::Down,
            StateType::Leader => Self::Leader,
            StateType::Candidate => Self::Candidate,
            StateType::PreCandidate => Self::PreCandidate,
            StateType::Follower => Self::Follower,
        }
    }

    /// Like [`new`](Self::new), but tells a learner from a voter.
    pub fn of_node(context: &DiagramContext, node: &NodeView) -> Self {
        match Self::new(node.up, node.role) {
            Self::Follower if head::role_key(context, node) == keys::ROLE_LEARNER => Self::Learner,
            style => style,
        }
    }

    /// Returns the CSS class.
    pub fn class(self) -> &'static str {
        match self {
            Self::Leader => "is-leader",
            Self::Candidate => "is-candidate",
            Self::PreCandidate => "is-precandidate",
            Self::Follower => "is-follower",
            Self::Learner => "is-learner",
            Self::Down => "is-down",
        }
    }
}

/// Estimates the width of a text in pixels at font size `size`. The diagrams have to place labels
/// before the browser can measure them.
pub fn text_width(text: &str, size: i32) -> i32 {
    let ems = text.chars().map(|c| if is_wide(c) { 1.0 } else { NARROW_CHAR_EMS });
    (ems.sum::<f64>() * f64::from(size)).ceil() as i32
}

/// Estimates the width of a text in the proportional font. Unlike [`text_width`], the estimate is
/// not an upper bound.
pub fn proportional_width(text: &str, size: i32) -> i32 {
    let ems = text.chars().map(|c| match c {
        _ if is_wide(c) => 1.0,
        ' ' | 'i' | 'l' | '·' => 0.28,
        'f' | 'r' | 't' | '-' => 0.4,
        'm' | 'w' => 0.88,
        _ => 0.62,
    });
    (ems.sum::<f64>() * f64::from(size)).ceil() as i32
}

/// Returns whether a character is full-width, like CJK characters and emoji.
fn is_wide(c: char) -> bool {
    matches!(c as u32, 0x1100..=0x115f | 0x2e80..=0xa4cf | 0xac00..=0xd7a3 | 0xf900..=0xfaff | 0xfe30..=0xfe6f
        | 0xff00..=0xff60 | 0xffe0..=0xffe6 | 0x1f300..=0x1faff | 0x20000..=0x3fffd)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hues_repeat_after_eight_terms_and_never_use_the_colour_of_no_term() {
        assert_eq!((1..=9).map(hue).collect::<Vec<_>>(), [1, 2, 3, 4, 5, 6, 7, 8, 1]);
        assert_eq!(hue(0), 0);
        assert_eq!(hue(u64::MAX), ((u64::MAX - 1) % 8) as u8 + 1);
    }

    #[test]
    fn wide_characters_take_a_whole_em() {
        assert_eq!(text_width("任期", 10), 20);
    }
}
