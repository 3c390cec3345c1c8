//! Loads and saves the user's preferences in `localStorage`.
use super::storage::WebStorage;
use super::window;
use bilingual::preferences::KEY;
use model::i18n::Locale;
use model::store::base::prefs::{Depth, Prefs};
use model::store::storage::Storage;

/// Loads the preferences from the last visit. If no language is stored, uses the browser's. If no
/// view is stored, uses `default_depth`.
pub(crate) fn load(default_depth: Depth) -> Prefs {
    let stored = WebStorage::local().get(KEY).unwrap_or_default();
    let language = window().and_then(|window| window.navigator().language());
    let default_locale = language.and_then(|tag| Locale::from_tag(&tag)).unwrap_or_default();
    Prefs::decode(&stored, default_locale, default_depth)
}

/// Saves the preferences, if storage is available.
pub(crate) fn save(prefs: Prefs) {
    let _ = WebStorage::local().set(KEY, &prefs.encode());
}
