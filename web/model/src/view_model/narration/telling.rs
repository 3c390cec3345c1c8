//! Decides which sentences of a step are visible, and which go in the narration's collapsed
//! section.

use crate::i18n::Locale;
use ::story::StepDescription;
use ::story::rich_text::{RichText, Segment, join_sentences, plain};

/// The maximum number of visible words in the narration of a step.
const MAX_WORDS: usize = 90;
/// The maximum number of words in the cause, which is shown before the headline.
const MAX_CAUSE_WORDS: usize = 25;
/// The number of characters of a Chinese text that take as long to read as one English word.
const CHARACTERS_PER_WORD: usize = 2;

/// The sentences around a headline.
#[derive(Default)]
pub(super) struct Telling {
    pub cause: Option<RichText>,
    pub explanation: RichText,
    pub after: Vec<RichText>,
    /// Everything for which there is no room.
    pub more: Vec<RichText>,
}

impl Telling {
    /// Distributes the sentences of `step`, with these `reasons` for its headline. `shown` has the
    /// texts that are always visible, which count towards the word limit. If `hides_reasons`, the
    /// step's other reports are reduced to their headlines.
    pub(super) fn new(
        step: &StepDescription,
        locale: Locale,
        shown: [&[Segment]; 2],
        reasons: Vec<RichText>,
        hides_reasons: bool,
    ) -> Self {
        let render = |report: &StepDescription| {
            if hides_reasons {
                report.render(locale, report.headline)
            } else {
                report.render_report(locale)
            }
        };
        let used: usize = shown.iter().map(|text| words(locale, text)).sum();
        let mut room = Room { locale, words: MAX_WORDS.saturating_sub(used) };
        let mut telling = Telling::default();

        let (before, after) = step.before_and_after();
        telling.more.extend(before.iter().map(render));
        let is_short = |cause: &mut RichText| words(locale, cause) <= MAX_CAUSE_WORDS;
        telling.cause = telling.more.pop_if(|cause| is_short(cause) && room.take(cause));

        // A later reason can refer to an earlier one, so none is shown after one that is left out.
        let fitting = reasons.iter().take_while(|reason| room.take(reason)).count();
        let mut reasons = reasons.into_iter();
        telling.explanation = join_sentences(locale, reasons.by_ref().take(fitting));
        telling.more.push(join_sentences(locale, reasons));

        for report in after.iter().map(render) {
            let place = if room.take(&report) { &mut telling.after } else { &mut telling.more };
            place.push(report);
        }
        telling.more.extend(step.reports_in_order().flat_map(StepDescription::parts).map(render));
        telling.more.retain(|text| !text.is_empty());
        telling
    }
}

/// The number of words that can still be shown.
struct Room {
    locale: Locale,
    words: usize,
}

impl Room {
    /// Returns whether `text` fits, and if so subtracts its words from the remaining number.
    fn take(&mut self, text: &[Segment]) -> bool {
        let left = self.words.checked_sub(words(self.locale, text));
        self.words = left.unwrap_or(self.words);
        left.is_some()
    }
}

fn words(locale: Locale, text: &[Segment]) -> usize {
    let text = plain(text);
    let words = text.split_whitespace();
    if locale == Locale::ZH {
        words.flat_map(str::chars).count().div_ceil(CHARACTERS_PER_WORD)
    } else {
        words.count()
    }
}
