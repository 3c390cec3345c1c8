//! How long Play stays on a sentence: long enough to read a key step, and only briefly on routine.

use super::{Playback, Speed};
use crate::i18n::Locale;
use crate::store::player::Player;
use story::StepDescription;
use story::rich_text::plain;

/// The highest speed exponent at which playback holds new headlines.
const MAX_HOLD_SPEED: i8 = -2;

// The following times are real times at the default speed.

/// The time for reading one byte of narration. Counting bytes gives a Chinese character the time of
/// three letters.
const READING_MS_PER_BYTE: f64 = 18.0;
const MIN_READING_MS: f64 = 1_500.0;
const MAX_READING_MS: f64 = 4_500.0;
/// How long playback holds a headline that is neither a key step nor routine.
const NOTABLE_HOLD_MS: f64 = 1_200.0;
/// How long playback holds a headline that every write or election repeats.
const ROUTINE_HOLD_MS: f64 = 300.0;
/// How long a held sentence stays after playback has moved on, unless a new one comes. The stages
/// in between pass too quickly to read.
const LINGER_MS: f64 = 1_500.0;
/// Slower speeds lengthen a hold by at most this factor.
const MAX_HOLD_SLOWDOWN: f64 = 1.6;

impl Speed {
    /// Returns how many times longer everything takes than at the default speed.
    pub(super) fn slowdown(self) -> f64 {
        Speed::default().factor() / self.factor()
    }
}

fn reading_ms(bytes: usize) -> f64 {
    (bytes as f64 * READING_MS_PER_BYTE).clamp(MIN_READING_MS, MAX_READING_MS)
}

fn length(locale: Locale, description: &StepDescription) -> usize {
    plain(&description.render_report(locale)).len()
}

impl Playback {
    /// Returns the real time for reading a step's headline and its reasons.
    pub(super) fn reading_ms(&self, locale: Locale, description: &StepDescription) -> f64 {
        reading_ms(length(locale, description)) * self.speed.slowdown()
    }
}

impl Player<'_> {
    /// Holds playback at a key step or a new headline, and returns whether it did. It never holds
    /// at speeds above [`MAX_HOLD_SPEED`].
    pub(in crate::store) fn hold_new_headline(&mut self) -> bool {
        if self.playback.speed.exponent() > MAX_HOLD_SPEED {
            return false;
        }
        let headline = self.run.stop_headline(self.depth);
        let is_read =
            self.run.is_at_key_step() || self.delivers_selected_message(&self.run.timeline);
        if !is_read && (headline.is_none() || headline == self.playback.held_headline) {
            return false;
        }
        let description = self.run.explain_step(self.depth);
        let hold_ms = match self.run.caption_of_mark(self.run.position()) {
            Some(caption) => reading_ms(caption.text_in(self.locale.tag()).len()),
            None if is_read => reading_ms(length(self.locale, &description)),
            None if headline.as_ref().is_some_and(|it| it.is_routine()) => ROUTINE_HOLD_MS,
            None => NOTABLE_HOLD_MS,
        };
        let slowdown = self.playback.speed.slowdown().min(MAX_HOLD_SLOWDOWN);
        self.playback.hold_remaining_ms = hold_ms * slowdown;
        self.playback.linger_ms = if headline.is_some() { LINGER_MS * slowdown } else { 0.0 };
        self.playback.held_headline = headline;
        self.playback.last_stop = Some(self.run.narrated(description));
        self.run.remember_sentence(self.depth);
        true
    }
}
