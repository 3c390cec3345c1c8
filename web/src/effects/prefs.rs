//! Loads and saves the user's preferences in `localStorage`.
use super::storage::WebStorage;
use super::window;
use model::i18n::Locale;
use model::store::prefs::{self, Depth, Prefs, StopAt, Tab, Theme};
use model::store::storage::Storage;

const KEY: &str = "raftglass.prefs.1";
/// The stored word that turns large text on.
const LARGE_TEXT: &str = "big";

/// Loads the preferences from the last visit. If no language is stored, uses the browser's. If no
/// view is stored, uses `default_depth`.
pub(crate) fn load(default_depth: Depth) -> Prefs {
    let stored = WebStorage::local().get(KEY).unwrap_or_default();
    let mut words = stored.split(' ');
    let mut next = || words.next().unwrap_or_default();
    Prefs {
        theme: prefs::find_by_name(&Theme::ALL, Theme::as_str, next()).unwrap_or_default(),
        locale: Locale::from_tag(next())
            .or_else(|| Locale::from_tag(&window()?.navigator().language()?))
            .unwrap_or_default(),
        depth: prefs::find_by_name(&Depth::ALL, Depth::as_str, next()).unwrap_or(default_depth),
        stop: prefs::find_by_name(&StopAt::ALL, StopAt::as_str, next()).unwrap_or_default(),
        large_text: next() == LARGE_TEXT,
        tab: prefs::find_by_name(&Tab::ALL, Tab::as_str, next()).unwrap_or_default(),
        panel_width: next().parse().ok(),
    }
}

/// Saves the preferences, if storage is available.
pub(crate) fn save(prefs: Prefs) {
    let panel_width = prefs.panel_width.map(|width| width.to_string());
    // New words go at the end, because earlier versions and the logs page read them by position.
    let words = [
        prefs.theme.as_str(),
        prefs.locale.tag(),
        prefs.depth.as_str(),
        prefs.stop.as_str(),
        if prefs.large_text {
            LARGE_TEXT
        } else {
            "usual"
        },
        prefs.tab.as_str(),
        panel_width.as_deref().unwrap_or("auto"),
    ];
    let _ = WebStorage::local().set(KEY, &words.join(" "));
}
