//! Says single sentences about a step: rows of the history, results, and the parts of a backoff.

use crate::claims::ClaimChecker;
use crate::fact::Args;
use crate::format::Depth;
use crate::step_context::StepContext;
use crate::style::Style;
use i18n::Locale;
use i18n::keys::Key;
use i18n::rich_text::{self, RichText, Segment};
use timeline::lab::Lab;

/// The number of characters of a Chinese text that take as long to read as one English word.
const CHARACTERS_PER_WORD: usize = 2;

/// Words sentences at the step that is shown, but only those whose claims hold there.
pub struct Speaker<'a> {
    pub step: StepContext<'a>,
    pub locale: Locale,
    style: Style,
}

impl<'a> Speaker<'a> {
    pub fn new(lab: &'a Lab, locale: Locale, depth: Depth) -> Self {
        let step = StepContext::new(lab, &[], depth);
        Speaker { style: Style::of(&step), step, locale }
    }

    pub fn say(&self, sentence: Key, args: &Args) -> Option<RichText> {
        let holds = ClaimChecker { step: &self.step, args }.all_claims_hold(sentence);
        holds.then(|| self.recall(sentence, args))
    }

    /// Words a sentence about another step, at which its claims have been checked.
    pub fn recall(&self, sentence: Key, args: &Args) -> RichText {
        let mut text = self.style.render(self.locale, sentence, args);
        text.retain(|segment| !matches!(segment, Segment::Plain(words) if words.is_empty()));
        // A set can start with a phrase, such as "a local read of x".
        if self.locale.get(sentence).starts_with("%{values}")
            && let Some(Segment::Plain(phrase)) = text.first_mut()
            && let Some(initial) = phrase.get_mut(..1)
        {
            initial.make_ascii_uppercase();
        }
        text
    }

    /// Like [`say`](Self::say), without styles.
    pub fn say_plainly(&self, sentence: Key, args: &Args) -> Option<String> {
        Some(rich_text::plain(&self.say(sentence, args)?))
    }
}

/// Returns the length of a text in English words.
pub fn word_count(locale: Locale, text: &str) -> usize {
    let words = text.split_whitespace();
    if locale == Locale::ZH {
        words.flat_map(str::chars).count().div_ceil(CHARACTERS_PER_WORD)
    } else {
        words.count()
    }
}
