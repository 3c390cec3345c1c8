//! The pace at which Play goes through the probes of the Backoff diagram, while the run stays put.

use super::state::State;
use super::{MAX_FRAME_MS, Playback};
use crate::store::run::player::Player;
use what_if::strategies::BackoffComparison;

/// The time for the first probe, and for one with which a strategy ends.
const NOTABLE_PROBE_MS: f64 = 4_000.0;
/// The time for any other probe.
const PROBE_MS: f64 = 1_200.0;
/// The time that the other probes of a long backoff share.
const ALL_PROBES_MS: f64 = 12_000.0;

impl Playback {
    pub(crate) fn is_playing_probes(&self) -> bool {
        self.state == State::Probing
    }

    /// Counts `ms` of real time towards the wait at a probe, and returns whether that is over.
    pub(in crate::store) fn wait_at_probe(&mut self, ms: f64) -> bool {
        if ms.is_finite() {
            self.hold_remaining_ms -= ms.clamp(0.0, MAX_FRAME_MS);
        }
        self.hold_remaining_ms <= 0.0
    }
}

impl Player<'_> {
    /// Plays, starting with a wait at the probe with this number.
    pub(in crate::store) fn play_probe(&mut self, backoff: &BackoffComparison, probe: usize) {
        let is_notable = probe == 1 || backoff.courses.iter().any(|it| it.probe_count() == probe);
        let share = ALL_PROBES_MS / backoff.probe_count() as f64;
        let wait_ms = if is_notable { NOTABLE_PROBE_MS } else { PROBE_MS.min(share) };
        self.pause_here();
        self.playback.forget_way();
        self.playback.state = State::Probing;
        self.playback.hold_remaining_ms = wait_ms * self.speed().slowdown();
    }
}
