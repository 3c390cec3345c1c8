//! The narration column: a headline for the last step, an explanation, and a suggestion for what to
//! try next. The `story` crate chooses the sentences.

#[cfg(test)]
mod tests;

use super::labels::{self, Field, time};
use super::source::{self, SourceVm};
use crate::action::{Action, Time};
use crate::i18n::{Sentence, args, keys};
use crate::store::Store;
use crate::store::prefs::Depth;
use ::story::narration::{DETAIL_THRESHOLD, EventDescription, describe_events};
use ::story::rich_text::{RichText, Segment};

/// Number of earlier steps that are listed.
const MAX_PAST: usize = 3;
/// Events up to this weight are never listed among the other events of a step.
const MAX_TRIVIAL_WEIGHT: u8 = 5;

/// The narration of the last step.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct NarrationVm {
    pub headline: RichText,
    pub explanation: RichText,
    /// A suggestion for what to try next.
    pub next: RichText,
    /// Whether the suggestion is to step forward.
    pub suggests_step: bool,
    /// A note about the next recorded input, which playback will repeat.
    pub next_input_note: Option<String>,
    /// Whether an invariant is violated.
    pub is_violation: bool,
    /// The details behind the headline.
    pub facts: FactsVm,
    /// Earlier steps, newest first.
    pub past: Vec<RecentStepVm>,
}

/// The details behind a headline.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct FactsVm {
    /// The fields of the step's most important event.
    pub fields: Vec<Field>,
    /// The section of the Raft paper that explains the event.
    pub section: Option<String>,
    /// The `raft-core` function that caused the event.
    pub source: Option<SourceVm>,
    /// A sentence for each notable event of the step, most important first.
    pub others: Vec<String>,
}

/// An earlier step.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RecentStepVm {
    /// The virtual time in seconds.
    pub time: String,
    pub text: String,
    /// Seeks to the step.
    pub action: Action,
}

/// Builds the narration for the current position.
pub(crate) fn narration(store: &Store) -> NarrationVm {
    let (mut description, locale) = (store.describe_step(), store.view.prefs.locale);
    let is_at_end = store.run.timeline.position() == store.run.timeline.len();
    if store.can_start_tour() {
        (description.suggests_step, description.suggestion) = (true, Some(Sentence::FromStartNext));
    } else if store.next_tour_stop().is_some() {
        (description.suggests_step, description.suggestion) = (true, Some(Sentence::OnNext));
    } else if description.suggests_step
        && is_at_end
        && !store.run.has_user_input
        && store.run.timeline.lab().peek().is_none()
    {
        (description.suggests_step, description.suggestion) = (false, None);
    }
    let render = |sentence| description.render(locale, sentence);
    let starts_time = |sentence| matches!(sentence, Sentence::PlayNext | Sentence::CrashLedNext);
    let is_running = store.playback.playing;
    let next = description
        .suggestion
        .filter(|sentence| !is_running || !starts_time(*sentence));
    // A scenario's caption replaces the generated explanation, unless an invariant is violated.
    let explanation = match super::script::caption(store).filter(|_| !description.is_violation) {
        Some(caption) => vec![Segment::Plain(caption)],
        None => description.render_reasons(locale),
    };
    NarrationVm {
        headline: render(description.headline),
        explanation,
        next: next.map(render).unwrap_or_default(),
        suggests_step: description.suggests_step,
        next_input_note: store
            .next_recorded_input()
            .map(|input| locale.format(keys::STORY_REPEATS, args![input])),
        is_violation: description.is_violation,
        facts: facts(store),
        // Earlier steps are hidden while a section is open, because it needs the space.
        past: match store.view.open_sections[..] {
            [] => recent_steps(store),
            _ => Vec::new(),
        },
    }
}

/// Returns the headline as plain text, for the speaker window and for exports.
pub(crate) fn headline(store: &Store) -> String {
    store.describe_step().headline_text(store.view.prefs.locale)
}

/// Collects the details behind the headline. Only the etcd view has the source code and the minor
/// events.
fn facts(store: &Store) -> FactsVm {
    let locale = store.view.prefs.locale;
    let is_etcd_view = store.depth() == Depth::Etcd;
    let mut events = describe_events(locale, store.run.timeline.events()).into_iter();
    let Some(first) = events.next() else {
        return FactsVm::default();
    };
    let is_relevant = |event: &EventDescription| {
        event.weight > MAX_TRIVIAL_WEIGHT && (is_etcd_view || event.weight >= DETAIL_THRESHOLD)
    };
    let (section, function) = first
        .source
        .map_or(("", ""), |source| (source.section, source.function));
    FactsVm {
        section: (!section.is_empty())
            .then(|| locale.format(keys::EXPLAIN_SECTION, args![section])),
        source: source::source(function).filter(|_| is_etcd_view),
        others: std::iter::once(first.text)
            .chain(events.filter(is_relevant).map(|other| other.text))
            .map(|text| labels::rename_message_types(store.depth(), &text))
            .collect(),
        fields: first.fields,
    }
}

/// Returns the earlier headlines, newest first. Of consecutive headlines of the same kind, only the
/// last is kept.
fn recent_steps(store: &Store) -> Vec<RecentStepVm> {
    let mut later_headline = None;
    let steps = store.run.recent.headlines.iter().rev();
    steps
        .filter(|(position, _)| *position < store.position())
        .filter(|(_, description)| {
            later_headline.replace(description.headline) != Some(description.headline)
        })
        .take(MAX_PAST)
        .map(|(position, description)| {
            let at = time(store.run.timeline.summary_at(*position).at_ms);
            RecentStepVm {
                time: at.trim_end_matches(" s").to_owned(),
                text: description.headline_text(store.locale()),
                action: Action::Time(Time::Seek(*position)),
            }
        })
        .collect()
}
