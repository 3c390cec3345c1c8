//! How long playback waits at a headline, depending on the step's `Weight`.

use super::Playback;
use super::weights::Weight;
use crate::i18n::Locale;
use crate::store::run::player::Player;
use story::StepDescription;
use story::rich_text::plain;

/// The highest speed exponent at which playback waits at new headlines.
const MAX_HOLD_SPEED: i8 = -2;

// The following times are real times at the default speed.

/// The time for reading one byte of narration. Counting bytes gives a Chinese character the time of
/// three letters.
const READING_MS_PER_BYTE: f64 = 18.0;
const MIN_READING_MS: f64 = 1_500.0;
const MAX_READING_MS: f64 = 4_500.0;
const DWELL_MS: f64 = 1_500.0;
const GLANCE_MS: f64 = 800.0;
/// How long a stop's headline stays on screen after playback has moved on, unless a new headline
/// replaces it. The steps in between pass too quickly to read.
const LINGER_MS: f64 = 1_500.0;
/// Slower speeds lengthen the wait at a headline by at most this factor.
const MAX_HOLD_SLOWDOWN: f64 = 1.6;

pub(super) fn reading_ms(bytes: usize) -> f64 {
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
    /// Makes playback wait if the current step is worth reading, and returns whether it does. That
    /// is the case if the step has a `Weight`, is a mark, or delivers the selected message.
    /// Playback never waits at speeds above [`MAX_HOLD_SPEED`].
    pub(in crate::store) fn hold_news(&mut self) -> bool {
        if self.playback.speed.exponent() > MAX_HOLD_SPEED {
            return false;
        }
        let is_at_end_of_series = self.is_at_end_of_series();
        let (run, position) = (&*self.run, self.run.position());
        let weight = self.playback.told.weigh(run.lab(), run.timeline.events(), self.depth);
        let weight = match is_at_end_of_series {
            Some(true) => weight.max(Some(Weight::Dwell)),
            Some(false) => None,
            None => weight,
        };
        let is_chosen = run.marks().any(|mark| mark.position == position)
            || self.delivers_selected_message(&run.timeline);
        let Some(weight) = (if is_chosen { Some(Weight::Read) } else { weight }) else {
            return false;
        };
        let description = run.explain_step(self.depth);
        if !description.is_event && !is_chosen {
            return false;
        }
        let hold_ms = match (run.caption_of_mark(position), weight) {
            (Some(caption), _) => reading_ms(caption.text_in(self.locale.tag()).len()),
            (None, Weight::Read) => reading_ms(length(self.locale, &description)),
            (None, Weight::Dwell) => DWELL_MS,
            (None, Weight::Glance) => GLANCE_MS,
        };
        let slowdown = self.playback.speed.slowdown().min(MAX_HOLD_SLOWDOWN);
        self.playback.hold_remaining_ms = hold_ms * slowdown;
        self.playback.linger_ms = LINGER_MS * slowdown;
        self.playback.last_stop = Some(run.narrated(description));
        self.run.remember_sentence(self.depth);
        true
    }
}
