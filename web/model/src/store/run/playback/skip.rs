//! *Skip 10 s*, which runs ahead in pieces, so that the page can show its progress.

use crate::store::run::player::Player;

const SKIP_MS: u64 = 10_000;

/// The page is redrawn between two pieces, which costs as much as a few thousand steps.
const STEPS_PER_PIECE: usize = 6_000;

/// A skip in progress.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Skip {
    start_ms: u64,
    /// Whether playback continues afterwards.
    was_playing: bool,
}

impl Skip {
    pub(crate) fn percent(self, now_ms: u64) -> u64 {
        now_ms.saturating_sub(self.start_ms) * 100 / SKIP_MS
    }
}

impl Player<'_> {
    pub(in crate::store) fn start_skip(&mut self) {
        if self.playback.skip.is_some() {
            return;
        }
        let was_playing = self.playback.is_playing_on();
        self.playback.pause();
        self.start_clock();
        self.run.user.has_moved = true;
        self.playback.skip = Some(Skip { start_ms: self.run.lab().now_ms(), was_playing });
    }

    /// Like Play, a skip ends early at an alarm or at the end of the run.
    pub(in crate::store) fn continue_skip(&mut self) {
        let mut is_complete = false;
        for _ in 0..STEPS_PER_PIECE {
            let Some(skip) = self.playback.skip else { break };
            let end_ms = (skip.start_ms + SKIP_MS) as f64;
            if self.run.next_step_ms().is_some_and(|at_ms| at_ms > end_ms) {
                (self.playback.skip, is_complete) = (None, true);
                if skip.was_playing {
                    self.playback.play();
                }
            } else if !self.run.timeline.step() {
                self.notify_nothing_found();
                self.playback.pause();
            } else if self.is_alarming() || self.act_randomly() && self.is_alarming() {
                self.playback.pause();
            }
        }
        self.playback.seek_target = Some(self.run.position());
        self.show_position();
        self.playback.stream_end = is_complete.then(|| self.run.position());
    }

    /// Runs ahead at once, without pausing.
    pub(in crate::store) fn run_ahead(&mut self, ms: f64) {
        let end_ms = self.run.now_ms() + ms;
        while self.run.next_step_ms().is_some_and(|it| it <= end_ms) && self.run.timeline.step() {}
        self.playback.seek_target = Some(self.run.position());
        self.show_position();
    }
}
