//! Throttles redraws to about six per second during playback. Other changes are drawn immediately.

use super::redraw::Redraw;
use std::mem;

/// The minimum number of animation frames between two redraws of the logs during playback.
const FRAMES_PER_REDRAW: u32 = 10;

/// Decides which animation frames redraw which parts of the app.
pub(crate) struct RedrawThrottle {
    /// The store revision that was drawn last.
    revision: u64,
    /// The number of animation frames since playback last caused a redraw.
    frames: u32,
    /// Whether the last redraw left out the timeline.
    is_timeline_stale: bool,
}

impl RedrawThrottle {
    pub(crate) fn new(revision: u64) -> Self {
        RedrawThrottle {
            revision,
            frames: FRAMES_PER_REDRAW,
            is_timeline_stale: false,
        }
    }

    /// Records that `revision` is being drawn immediately. The next redraw during playback then
    /// does not have to wait. Returns whether the last redraw left out the timeline.
    pub(crate) fn record_immediate(&mut self, revision: u64) -> bool {
        let is_timeline_stale = mem::take(&mut self.is_timeline_stale);
        if self.revision != revision {
            *self = RedrawThrottle::new(revision);
        }
        is_timeline_stale
    }

    /// Counts an animation frame during playback and returns the parts that it should redraw, if
    /// any. The timeline follows one frame after the rest. `has_turn` is only called if a redraw is
    /// due.
    pub(crate) fn next_frame(
        &mut self,
        revision: u64,
        has_turn: impl FnOnce() -> bool,
    ) -> Option<Redraw> {
        self.frames = self.frames.saturating_add(1);
        if mem::take(&mut self.is_timeline_stale) {
            return Some(Redraw::Timeline);
        }
        let is_due = self.revision != revision && self.frames >= FRAMES_PER_REDRAW && has_turn();
        is_due.then(|| {
            *self = RedrawThrottle {
                revision,
                frames: 0,
                is_timeline_stale: true,
            };
            Redraw::ExceptTimeline
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn playback_redraws_wait_for_their_turn_and_are_throttled() {
        let mut throttle = RedrawThrottle::new(0);
        assert_eq!(throttle.next_frame(0, || true), None);
        assert_eq!(throttle.next_frame(1, || false), None);
        let logs = Some(Redraw::ExceptTimeline);
        assert_eq!(throttle.next_frame(1, || true), logs);
        let frames = (1..).find(|_| throttle.next_frame(2, || true) == logs);
        assert_eq!(frames, Some(FRAMES_PER_REDRAW));
        throttle.record_immediate(3);
        assert_eq!(throttle.next_frame(3, || true), None);
        assert_eq!(throttle.next_frame(4, || true), logs);
    }

    #[test]
    fn the_timeline_catches_up_in_the_next_frame_even_if_playback_ends() {
        let mut throttle = RedrawThrottle::new(0);
        throttle.next_frame(1, || true);
        assert_eq!(throttle.next_frame(1, || false), Some(Redraw::Timeline));
        assert_eq!(throttle.next_frame(1, || true), None);

        let mut throttle = RedrawThrottle::new(0);
        throttle.next_frame(1, || true);
        assert!(throttle.record_immediate(1));
        assert!(!throttle.record_immediate(1));
    }
}
