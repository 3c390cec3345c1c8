//! The timeline as a plain slider, for when the playback bar has no room for the nodes' lanes.

use crate::i18n::keys;
use crate::view_model::Scene;

/// A slider over all steps of the run.
#[derive(Clone, Debug, PartialEq)]
pub struct SliderVm {
    pub position: usize,
    /// The last position.
    pub end: usize,
    /// The value as text, such as `step 12 of 40, at 1,234 ms`.
    pub value: String,
    pub label: String,
}

/// Builds the slider.
pub fn slider(scene: Scene) -> SliderVm {
    let timeline = &scene.run.timeline;
    SliderVm {
        position: timeline.position(),
        end: timeline.len(),
        value: super::value_text(timeline, scene.locale),
        label: scene.text(keys::PICTURE_STRIP_LABEL),
    }
}

impl SliderVm {
    /// Returns the percentage of the run that is before the current position.
    pub fn percent(&self) -> f64 {
        100.0 * self.position as f64 / self.end.max(1) as f64
    }

    /// Returns the position at the fraction `share` of the slider's width. The fraction is clamped,
    /// because a drag can go beyond either end.
    pub fn position_at(&self, share: f64) -> usize {
        (share.clamp(0.0, 1.0) * self.end as f64).round() as usize
    }
}
