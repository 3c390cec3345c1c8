//! The text that Play shows, and the time for reading it.

use super::Playback;
use crate::i18n::Locale;
use crate::store::base::prefs::Depth;
use crate::store::run::RunState;
use crate::store::run::player::Player;
use causes::evidence::{Evidence, Query};
use narration::StepReports;
use narration::rich_text::{RichText, Segment, plain};
use sentences::speaker::{Speaker, word_count};
use stops::{Importance, Shown};

/// The time for one word at the default speed.
const MS_PER_WORD: f64 = 200.0;
const MIN_READING_MS: f64 = 1_500.0;
/// Additional time for a text that sums up many steps, to find their result in the diagram.
const RESULT_MS: f64 = 2_000.0;

/// A step's narration, which stays on screen while playback moves on.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Narrated {
    description: StepReports,
    position: usize,
    pub importance: Importance,
    /// A headline about the cluster's state cannot stay, because it is true only at its own step.
    pub can_stay: bool,
}

impl Narrated {
    pub(super) fn new(run: &RunState, shown: Shown) -> Self {
        let (description, position) = (run.explain_step(shown), run.position());
        let importance = run.stop(shown).map_or(Importance::Detail, |stop| stop.importance);
        let can_stay = description.is_event || run.origin.telling.is_told_by_marks;
        Narrated { description, position, importance, can_stay }
    }

    /// Returns what Play shows after the headline of an important stop: a reason and any other
    /// report that must stay visible. Without such a reason, it shows the main one.
    fn explanation(&self, locale: Locale) -> RichText {
        if self.importance < Importance::Important {
            return RichText::new();
        }
        let step = &self.description;
        let reasons = step.keys().skip(1).zip(step.render_each_reason(locale));
        let reasons = Vec::from_iter(reasons.filter(|(_, text)| !text.is_empty()));
        let essential_reason = reasons.iter().rfind(|(key, _)| narration::is_essential(*key));
        let reason = essential_reason.or(reasons.first()).map(|(_, text)| text.clone());
        let essential = step.also().find(|it| it.keys().take(1).any(narration::is_essential));
        let essential = essential.map(|it| it.render(locale, it.headline));
        narration::rich_text::join_sentences(locale, reason.into_iter().chain(essential))
    }
}

impl Player<'_> {
    /// Waits longer at the current stop, because it has an additional `text`.
    pub(in crate::store) fn hold_for(&mut self, text: &str) {
        self.playback.hold_remaining_ms +=
            word_count(self.locale, text) as f64 * MS_PER_WORD * self.speed().slowdown();
    }
}

impl Playback {
    /// Returns the description to show. During an animated step and between two stops of playback,
    /// the steps pass too quickly to read. The description is then that of the last stop, or else
    /// it says what the cluster is waiting for.
    pub(crate) fn narrated_step(&self, run: &RunState, shown: Shown) -> StepReports {
        let depth = shown.depth;
        let is_still = !self.is_playing() && self.skip.is_none() && !self.is_streaming(run);
        match self.lingering_stop(run) {
            Some(last_stop) => last_stop.description.clone(),
            None if is_still || self.is_holding() => run.explain_step(shown),
            None if run.lab().is_interactive() => {
                run.abridge(depth, narration::describe_step(run.lab(), &[], depth))
            }
            // A trace or an etcd test script is not waiting for anything, so describe its step.
            None => run.abridge(depth, run.describe_step(depth)),
        }
    }

    /// Returns the position of the step that the description on screen is about.
    pub(crate) fn narrated_position(&self, run: &RunState) -> usize {
        self.lingering_stop(run).map_or(run.position(), |it| it.position)
    }

    /// Returns the real time for reading what Play shows of a stop, at the default speed.
    pub(super) fn reading_ms(
        &self,
        run: &RunState,
        stop: &Narrated,
        locale: Locale,
        depth: Depth,
    ) -> f64 {
        let ms = |text: &str| word_count(locale, text) as f64 * MS_PER_WORD;
        let has_only_caption =
            run.origin.telling.is_told_by_marks && run.caption_at(stop.position).is_some();
        let headline_ms =
            if has_only_caption { RESULT_MS } else { ms(&stop.description.headline_text(locale)) };
        let mut explanation_ms = ms(&plain(&self.explanation_of(run, stop, locale)));
        // A large window explains a backoff part by part, which can take longer.
        if stop.importance == Importance::Important && !has_only_caption {
            let evidence = Evidence::find(
                &run.timeline,
                &Query::of_step(&run.timeline, &stop.description.subject),
            );
            let parts = evidence
                .rejection_handled_at(stop.position)
                .into_iter()
                .flat_map(|it| it.explanation(&Speaker::new(run.lab(), locale, depth)));
            explanation_ms = explanation_ms.max(parts.map(|(_, text)| ms(&text)).sum());
        }
        (headline_ms + explanation_ms).max(MIN_READING_MS)
    }

    /// Returns all that Play shows after the headline, or `None` unless the run plays by itself.
    pub(crate) fn brief_explanation(&self, run: &RunState, locale: Locale) -> Option<RichText> {
        let explanation = || Some(self.explanation_of(run, self.lingering_stop(run)?, locale));
        self.is_playing_on().then(|| explanation().unwrap_or_default())
    }

    fn explanation_of(&self, run: &RunState, stop: &Narrated, locale: Locale) -> RichText {
        // A demonstration starts from a scenario, but is not what its caption describes.
        let has_captions = !self.plan.is_guided() || run.origin.telling.is_told_by_marks;
        match run.caption_at(stop.position) {
            Some(caption) if has_captions => {
                vec![Segment::Plain(caption.text_in(locale.tag()).replace('\n', " "))]
            }
            _ => stop.explanation(locale),
        }
    }

    /// Returns the last stop if its narration should still be on screen.
    fn lingering_stop(&self, run: &RunState) -> Option<&Narrated> {
        let stop = self.last_stop.as_ref()?;
        let stays = stop.position == run.position() || stop.can_stay;
        (self.is_playing() && stays).then_some(stop)
    }
}
