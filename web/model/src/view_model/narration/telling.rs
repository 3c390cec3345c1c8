//! Decides which sentences of a step are visible, and which go in the narration's collapsed
//! section.

use crate::i18n::Locale;
use narration::rich_text::{RichText, Segment, join_sentences, plain};
use narration::{Report, StepReports};

/// The maximum number of visible words in the narration of a step.
const MAX_WORDS: usize = 90;
/// The maximum number of words in a cause that is shown with its reasons, before the headline.
const MAX_CAUSE_WORDS: usize = 25;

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
    /// Distributes the sentences of `step` by their importance. The `suggestion` counts towards the
    /// word limit, and the `tip` is the headline's last reason. If `hides_reasons`, all reports are
    /// reduced to their headlines.
    pub(super) fn new(
        step: &StepReports,
        locale: Locale,
        suggestion: &[Segment],
        tip: Option<RichText>,
        hides_reasons: bool,
    ) -> Self {
        let paragraph = |report| Paragraph::new(report, locale, hides_reasons);
        let mut paragraphs = Vec::from_iter(step.reports_in_order().map(paragraph));
        let main = step.before_and_after().0.len();
        if !hides_reasons {
            paragraphs[main].0.extend(tip.map(|text| Sentence::new(text, locale, false)));
        }
        choose(&mut paragraphs, main, MAX_WORDS.saturating_sub(words(locale, suggestion)));

        let mut telling = Telling::default();
        paragraphs[main].0.remove(0);
        let shown = |paragraph: &Paragraph| paragraph.text(locale, |it| it.is_shown);
        let cause = join_sentences(locale, paragraphs[..main].iter().map(shown));
        telling.cause = (!cause.is_empty()).then_some(cause);
        telling.explanation = shown(&paragraphs[main]);
        telling.after.extend(paragraphs[main + 1..].iter().map(shown).filter(|it| !it.is_empty()));
        for (at, paragraph) in paragraphs.iter().enumerate() {
            if paragraph.hidden_words() > 0 {
                // The reasons of another report need its headline, even if that is visible.
                telling.more.push(paragraph.text(locale, |it| at != main || !it.is_shown));
            }
        }
        let parts = step.reports_in_order().flat_map(|it| &it.parts);
        telling.more.extend(parts.map(|part| paragraph(part).text(locale, |_| true)));
        telling
    }
}

/// Shows the most important sentences that fit in `room` words. `main` is the main report's place.
fn choose(paragraphs: &mut [Paragraph], main: usize, mut room: usize) {
    let headline = &mut paragraphs[main].0[0];
    headline.is_shown = true;
    room = room.saturating_sub(headline.words);
    for paragraph in &mut *paragraphs {
        if paragraph.0.iter().any(|it| it.is_essential) {
            paragraph.show(&mut room, |at, sentence| at == 0 || sentence.is_essential);
        }
    }
    if let Some(cause) = paragraphs[..main].last_mut() {
        let is_short = cause.0.iter().map(|it| it.words).sum::<usize>() <= MAX_CAUSE_WORDS;
        cause.show(&mut room, |at, _| at == 0 || is_short);
    }
    // A later reason can refer to an earlier one, so none is shown after one that is left out.
    for last in 1..paragraphs[main].0.len() {
        paragraphs[main].show(&mut room, |at, _| at <= last);
    }
    for paragraph in &mut paragraphs[main + 1..] {
        paragraph.show(&mut room, |_, _| true);
    }
}

struct Sentence {
    text: RichText,
    words: usize,
    is_essential: bool,
    is_shown: bool,
}

impl Sentence {
    fn new(text: RichText, locale: Locale, is_essential: bool) -> Self {
        Sentence { words: words(locale, &text), text, is_essential, is_shown: false }
    }
}

/// The headline and the reasons of one report.
struct Paragraph(Vec<Sentence>);

impl Paragraph {
    fn new(report: &Report, locale: Locale, hides_reasons: bool) -> Self {
        let keys = report.keys().take(if hides_reasons { 1 } else { usize::MAX });
        let sentence =
            |key| Sentence::new(report.render(locale, key), locale, narration::is_essential(key));
        Paragraph(keys.map(sentence).collect())
    }

    /// Shows the wanted sentences if all of them fit, and subtracts their words from `room`.
    fn show(&mut self, room: &mut usize, is_wanted: impl Fn(usize, &Sentence) -> bool) {
        let sentences = self.0.iter_mut().enumerate();
        let wanted =
            Vec::from_iter(sentences.filter(|(at, it)| !it.is_shown && is_wanted(*at, it)));
        if let Some(left) = room.checked_sub(wanted.iter().map(|(_, it)| it.words).sum()) {
            *room = left;
            wanted.into_iter().for_each(|(_, it)| it.is_shown = true);
        }
    }

    fn hidden_words(&self) -> usize {
        self.0.iter().filter(|it| !it.is_shown).map(|it| it.words).sum()
    }

    fn text(&self, locale: Locale, test: impl Fn(&Sentence) -> bool) -> RichText {
        join_sentences(locale, self.0.iter().filter(|it| test(it)).map(|it| it.text.clone()))
    }
}

fn words(locale: Locale, text: &[Segment]) -> usize {
    sentences::speaker::word_count(locale, &plain(text))
}
