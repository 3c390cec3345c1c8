//! When the page is drawn again: at once after a change, but only six times a second while time runs.

/// Minimum number of frames between two drawings while time runs.
const FRAMES_PER_ROUND: u32 = 10;

pub struct Redraws {
    /// The revision of the store that is drawn.
    revision: u64,
    /// Frames since playback drew it.
    frames: u32,
}

impl Redraws {
    pub fn new(revision: u64) -> Self {
        Redraws {
            revision,
            frames: FRAMES_PER_ROUND,
        }
    }

    /// A revision is drawn at once. Playback need not wait after that.
    pub fn at_once(&mut self, revision: u64) {
        if self.revision != revision {
            *self = Redraws::new(revision);
        }
    }

    /// A frame of playback. Returns whether it draws the page.
    pub fn advance(&mut self, revision: u64, has_turn: impl FnOnce() -> bool) -> bool {
        self.frames = self.frames.saturating_add(1);
        let is_due = self.revision != revision && self.frames >= FRAMES_PER_ROUND && has_turn();
        if is_due {
            self.revision = revision;
            self.frames = 0;
        }
        is_due
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_is_drawn_once_in_its_turn_and_the_next_one_waits() {
        let mut redraws = Redraws::new(0);
        assert!(!redraws.advance(0, || true));
        assert!(!redraws.advance(1, || false));
        assert!(redraws.advance(1, || true));
        let frames = (1..).find(|_| redraws.advance(2, || true));
        assert_eq!(frames, Some(FRAMES_PER_ROUND));
        redraws.at_once(3);
        assert!(!redraws.advance(3, || true) && redraws.advance(4, || true));
    }
}
