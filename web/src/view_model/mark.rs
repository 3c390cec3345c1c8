//! Shared by all pictures: the hue of a term, the mark of a role, and the width of a text.
use raft_core::StateType;

/// A hue of the palette: 1 to 8, or 0 for "no term".
pub type Hue = u8;

/// Hues repeat after this many terms; the printed number distinguishes them.
const HUES: u64 = 8;

pub fn hue(term: u64) -> Hue {
    match term {
        0 => 0,
        _ => ((term - 1) % HUES) as Hue + 1,
    }
}

/// The CSS class for the hue of a term (`pictures.css`).
pub fn hue_class(hue: Hue) -> &'static str {
    const CLASSES: [&str; 9] = [
        "term-0", "term-1", "term-2", "term-3", "term-4", "term-5", "term-6", "term-7", "term-8",
    ];
    CLASSES[usize::from(hue).min(8)]
}

/// A role as drawn; a stopped process has its own mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RoleMark {
    /// Filled disc.
    Leader,
    /// Double ring.
    Candidate,
    /// Double ring, the inner one dashed.
    PreCandidate,
    /// Outline.
    Follower,
    /// Dashed outline on hatching.
    Down,
}

impl RoleMark {
    pub fn of(up: bool, role: StateType) -> Self {
        match role {
            _ if !up => Self::Down,
            StateType::Leader => Self::Leader,
            StateType::Candidate => Self::Candidate,
            StateType::PreCandidate => Self::PreCandidate,
            StateType::Follower => Self::Follower,
        }
    }

    pub fn class(self) -> &'static str {
        match self {
            Self::Leader => "is-leader",
            Self::Candidate => "is-candidate",
            Self::PreCandidate => "is-precandidate",
            Self::Follower => "is-follower",
            Self::Down => "is-down",
        }
    }
}

/// The approximate width of a text in pixels: pictures place labels before the browser can measure them.
pub fn text_width(text: &str, size: i32) -> i32 {
    let ems = text.chars().map(|c| if is_wide(c) { 1.0 } else { 0.6 });
    (ems.sum::<f64>() * f64::from(size)).ceil() as i32
}

fn is_wide(c: char) -> bool {
    matches!(c as u32, 0x1100..=0x115f | 0x2e80..=0xa4cf | 0xac00..=0xd7a3 | 0xf900..=0xfaff | 0xfe30..=0xfe6f
        | 0xff00..=0xff60 | 0xffe0..=0xffe6 | 0x1f300..=0x1faff | 0x20000..=0x3fffd)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hues_repeat_after_eight_terms_and_never_use_the_colour_of_no_term() {
        assert_eq!(
            (1..=9).map(hue).collect::<Vec<_>>(),
            [1, 2, 3, 4, 5, 6, 7, 8, 1]
        );
        assert_eq!(hue(0), 0);
        assert_eq!(hue(u64::MAX), ((u64::MAX - 1) % 8) as u8 + 1);
    }

    #[test]
    fn wide_characters_take_a_whole_em() {
        assert_eq!(text_width("任期", 10), 20);
    }
}
