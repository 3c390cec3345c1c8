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
    /// The language tags of its texts.
    languages: &'static [&'static str],
    /// The name of each card in order, and whether it has a question. With these, a path can be
    /// scored without fetching its lessons.
    pub cards: &'static [(&'static str, bool)],
}

impl CatalogueEntry {
    /// Returns the title in `locale`, or else in English.
    pub fn title(&self, locale: Locale) -> &'static str {
        lesson_text(locale, &format!("lesson_title.{}", self.id)).unwrap_or(self.id)
    }

    /// Returns what to watch for in the lesson, in `locale` or else in English.
    pub(crate) fn watch(&self, locale: Locale) -> &'static str {
        lesson_text(locale, &format!("lesson_watch.{}", self.id)).unwrap_or_default()
    }
}

/// The site's locale file has these texts, so that a visitor downloads only one language.
#[cfg(not(any(test, feature = "fixtures")))]
fn lesson_text(locale: Locale, name: &str) -> Option<&'static str> {
    locale.texts().get(name).map(String::as_str)
}

#[cfg(any(test, feature = "fixtures"))]
fn lesson_text(locale: Locale, name: &str) -> Option<&'static str> {
    const TEXTS: &[(&str, &str, &str)] = include!(concat!(env!("OUT_DIR"), "/lesson_texts.rs"));
    let language = if locale == Locale::PSEUDO { Locale::EN } else { locale };
    let row = TEXTS.iter().find(|(tag, key, _)| (*tag, *key) == (language.tag(), name));
    row.map(|(_, _, text)| *text)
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
        Some(LessonLocation { id: entry.id, directory, kind, languages: entry.languages.to_vec() })
    };
    find_in(LESSONS, "lessons", Kind::Lesson)
        .or_else(|| find_in(CHALLENGES, "challenges", Kind::Challenge))
}

/// Returns the [title](CatalogueEntry::title) of a lesson or challenge.
pub fn title(id: &str, locale: Locale) -> Option<&'static str> {
    Some(lesson(id)?.title(locale))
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
    Some(lesson(id)?.minutes)
}

/// Returns the steps of a path, given its name or its list of steps.
///
/// # Errors
/// Returns the first item of the list that is neither a lesson nor a URL.
pub(crate) fn path_steps(path: &str) -> Result<Vec<PathStep>, String> {
    activity::path::steps(path, &|id| Some(locate(id)?.id))
}
