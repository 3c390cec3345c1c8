//! Styling that the diagrams share: the hue of a term, and the look of a role.
use raft_core::StateType;

/// A hue of the palette: 1 to 8, or 0 for "no term".
pub type Hue = u8;

/// Hues repeat after this many terms. The printed term number tells them apart.
pub(super) const HUE_COUNT: u64 = 8;
/// Returns the hue in which a term is drawn.
pub fn hue(term: u64) -> Hue {
    match term {
        0 => 0,
        _ => ((term - 1) % HUE_COUNT) as Hue + 1,
    }
}

/// Returns the CSS class of a hue.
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hues_repeat_after_eight_terms_and_never_use_the_colour_of_no_term() {
        assert_eq!((1..=9).map(hue).collect::<Vec<_>>(), [1, 2, 3, 4, 5, 6, 7, 8, 1]);
        assert_eq!(hue(0), 0);
        assert_eq!(hue(u64::MAX), ((u64::MAX - 1) % 8) as u8 + 1);
    }
}
