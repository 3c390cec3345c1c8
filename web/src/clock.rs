//! The animation clock, which requests one animation frame at a time during playback.
use gloo_render::{AnimationFrame, request_animation_frame};

/// Measures the time between animation frames. Dropping it cancels the pending frame.
#[derive(Default)]
pub(crate) struct Clock {
    frame: Option<AnimationFrame>,
    last_ms: Option<f64>,
}

impl Clock {
    /// Requests the next animation frame unless one is pending. `callback` receives its timestamp.
    pub(crate) fn request_frame(&mut self, callback: impl Fn(f64) + 'static) {
        if self.frame.is_none() {
            self.frame = Some(request_animation_frame(callback));
        }
    }

    /// Cancels the pending frame and forgets the last timestamp.
    pub(crate) fn stop(&mut self) {
        self.frame = None;
        self.last_ms = None;
    }

    /// Records that the requested frame has arrived. Returns the milliseconds since the previous
    /// frame, or 0 for the first.
    pub(crate) fn record_frame(&mut self, at_ms: f64) -> f64 {
        self.frame = None;
        let before = self.last_ms.replace(at_ms);
        before.map_or(0.0, |before| at_ms - before)
    }
}
