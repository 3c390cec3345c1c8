//! The catalogue of built-in lessons and challenges, which `build.rs` generates.

use crate::i18n::Locale;
use course::lesson::Kind;

/// A built-in lesson or challenge: its ID, its duration in minutes, and for each language the tag,
/// the title and what to watch for.
pub(crate) type CatalogueEntry = (
    &'static str,
    u32,
    &'static [(&'static str, &'static str, &'static str)],
);

pub(crate) const LESSONS: &[CatalogueEntry] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));
pub(crate) const CHALLENGES: &[CatalogueEntry] =
    include!(concat!(env!("OUT_DIR"), "/challenges.rs"));

/// Where to fetch a built-in lesson or challenge: its parent directory relative to the base URL,
/// its kind, and its language tags.
pub(crate) type Files = (&'static str, Kind, Vec<&'static str>);

/// Looks up a lesson or challenge and returns its full ID and its location. `id` can also be just
/// the two-digit number, such as `07`.
pub(crate) fn files(id: &str) -> Option<(&'static str, Files)> {
    let prefix = format!("{id}-");
    let find_in = |list: &'static [CatalogueEntry], directory, kind| {
        let exact = list.iter().find(|(name, ..)| *name == id);
        let has_number = |name: &str| name.starts_with(&prefix) && id.len() == 2;
        let (name, _, texts) = exact.or_else(|| list.iter().find(|(name, ..)| has_number(name)))?;
        let tags = texts.iter().map(|(tag, ..)| *tag).collect();
        Some((*name, (directory, kind, tags)))
    };
    find_in(LESSONS, "lessons", Kind::Lesson)
        .or_else(|| find_in(CHALLENGES, "challenges", Kind::Challenge))
}

/// Returns the title of a lesson or challenge. Falls back to its first language if it has no
/// translation for `locale`.
pub(crate) fn title(id: &str, locale: Locale) -> Option<&'static str> {
    let mut all = LESSONS.iter().chain(CHALLENGES);
    let (_, _, texts) = all.find(|(name, ..)| *name == id)?;
    let translated = texts.iter().find(|(tag, ..)| *tag == locale.tag());
    translated.or(texts.first()).map(|(_, title, _)| *title)
}

/// Returns the ID of the next numbered lesson. Returns `None` for the last lesson, an exam or a
/// challenge.
pub(crate) fn next(id: &str) -> Option<&'static str> {
    let at = LESSONS.iter().position(|(name, ..)| *name == id)?;
    let next = LESSONS.get(at + 1).map(|(next, ..)| *next);
    next.filter(|next| number(next).is_some())
}

/// Returns the number that a lesson ID starts with, if any.
pub(crate) fn number(id: &str) -> Option<u32> {
    id.split('-').next()?.parse().ok()
}

/// Returns the estimated duration of a lesson or challenge in minutes.
pub(crate) fn minutes(id: &str) -> Option<u32> {
    let mut all = LESSONS.iter().chain(CHALLENGES);
    all.find(|(name, ..)| *name == id)
        .map(|(_, minutes, _)| *minutes)
}
