//! The catalogue of built-in lessons and challenges, which `build.rs` generates.

use crate::i18n::Locale;
use activity::path::PathStep;
use course::lesson::Kind;

/// A built-in lesson or challenge.
pub struct CatalogueEntry {
    /// The name of its directory.
    pub id: &'static str,
    /// The estimated duration.
    pub minutes: u32,
    pub summaries: &'static [Summary],
    /// The name of each card in order, and whether it has a question. With these, a path can be
    /// scored without fetching its lessons.
    pub cards: &'static [(&'static str, bool)],
}

/// The title and description that the library shows for a lesson, in one language.
pub struct Summary {
    /// The language tag.
    pub tag: &'static str,
    pub title: &'static str,
    /// What to watch for in the lesson.
    pub watch: &'static str,
}

impl CatalogueEntry {
    /// Returns the names of the questions that a path step shows.
    pub(crate) fn questions(&self, step: &PathStep) -> impl Iterator<Item = &'static str> + use<> {
        let names = Vec::from_iter(self.cards.iter().map(|(name, _)| *name));
        let shown = step.shown_cards(self.id, &names);
        let cards = self.cards.iter().zip(shown.unwrap_or(vec![true; names.len()]));
        cards.filter_map(|((name, asks), is_shown)| (*asks && is_shown).then_some(*name))
    }

    /// Returns the summary in `locale`, or else in the lesson's first language.
    pub fn summary(&self, locale: Locale) -> Option<&'static Summary> {
        let mut summaries = self.summaries.iter();
        let translated = summaries.find(|summary| summary.tag == locale.tag());
        translated.or(self.summaries.first())
    }
}

pub(crate) const LESSONS: &[CatalogueEntry] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));
pub(crate) const CHALLENGES: &[CatalogueEntry] =
    include!(concat!(env!("OUT_DIR"), "/challenges.rs"));

/// Where to fetch a built-in lesson or challenge.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonLocation {
    /// The full ID, which is also the name of the lesson's directory.
    pub id: &'static str,
    /// The parent directory, relative to the base URL.
    pub directory: &'static str,
    pub kind: Kind,
    /// The language tags of its texts.
    pub languages: Vec<&'static str>,
}

impl LessonLocation {
    /// Limits `languages` to `locale` if the lesson has a text in that language.
    pub(in crate::store) fn in_language(mut self, locale: Locale) -> Self {
        if self.languages.contains(&locale.tag()) {
            self.languages = vec![locale.tag()];
        }
        self
    }
}

/// Returns the built-in lesson or challenge with this ID.
pub(crate) fn lesson(id: &str) -> Option<&'static CatalogueEntry> {
    LESSONS.iter().chain(CHALLENGES).find(|entry| entry.id == id)
}

/// Looks up a lesson or challenge. `id` can also be just the two-digit number, such as `07`.
pub fn locate(id: &str) -> Option<LessonLocation> {
    let prefix = format!("{id}-");
    let has_number = |entry: &&CatalogueEntry| entry.id.starts_with(&prefix) && id.len() == 2;
    let find_in = |list: &'static [CatalogueEntry], directory, kind| {
        let exact = list.iter().find(|entry| entry.id == id);
        let entry = exact.or_else(|| list.iter().find(has_number))?;
        Some(LessonLocation {
            id: entry.id,
            directory,
            kind,
            languages: entry.summaries.iter().map(|summary| summary.tag).collect(),
        })
    };
    find_in(LESSONS, "lessons", Kind::Lesson)
        .or_else(|| find_in(CHALLENGES, "challenges", Kind::Challenge))
}

fn entry(id: &str) -> Option<&'static CatalogueEntry> {
    LESSONS.iter().chain(CHALLENGES).find(|entry| entry.id == id)
}

/// Returns the title of a lesson or challenge. Falls back to its first language if it has no
/// translation for `locale`.
pub fn title(id: &str, locale: Locale) -> Option<&'static str> {
    Some(entry(id)?.summary(locale)?.title)
}

/// Returns the ID of the next numbered lesson. Returns `None` for the last lesson, an exam or a
/// challenge.
pub fn next(id: &str) -> Option<&'static str> {
    let at = LESSONS.iter().position(|entry| entry.id == id)?;
    let next = LESSONS.get(at + 1).map(|entry| entry.id);
    next.filter(|next| number(next).is_some())
}

/// Returns the number that a lesson ID starts with, if any.
pub fn number(id: &str) -> Option<u32> {
    id.split('-').next()?.parse().ok()
}

/// Returns the estimated duration of a lesson or challenge in minutes.
pub(crate) fn minutes(id: &str) -> Option<u32> {
    Some(entry(id)?.minutes)
}

/// Returns the steps of a path, given its name or its list of steps.
///
/// # Errors
/// Returns the first item of the list that is neither a lesson nor a URL.
pub fn path_steps(path: &str) -> Result<Vec<PathStep>, String> {
    activity::path::steps(path, &|id| Some(locate(id)?.id))
}
