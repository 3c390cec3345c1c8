//! Throttles redraws to about six per second during playback. Other changes are drawn immediately.

/// The minimum number of animation frames between two redraws during playback.
const FRAMES_PER_ROUND: u32 = 10;

/// Decides which animation frames redraw the app.
pub(crate) struct Redraws {
    /// The store revision that was drawn last.
    revision: u64,
    /// The number of animation frames since playback last caused a redraw.
    frames: u32,
}

impl Redraws {
    pub(crate) fn new(revision: u64) -> Self {
        Redraws {
            revision,
            frames: FRAMES_PER_ROUND,
        }
    }

    /// Records that `revision` is being drawn immediately. The next redraw during playback then
    /// does not have to wait.
    pub(crate) fn at_once(&mut self, revision: u64) {
        if self.revision != revision {
            *self = Redraws::new(revision);
        }
    }

    /// Counts an animation frame during playback and returns whether it should redraw. `has_turn`
    /// is only called if a redraw is due.
    pub(crate) fn advance(&mut self, revision: u64, has_turn: impl FnOnce() -> bool) -> bool {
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
