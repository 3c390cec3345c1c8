//! Localization of the web app. The texts are in `text/i18n/locales/`, and the app fetches only the
//! file of the current language.
use crate::store::base::stories;
pub(crate) use causes::role::role_key;
pub use i18n::{Key, Locale, args, keys};

/// Returns the title of a built-in scenario.
pub(crate) fn scenario_title(locale: Locale, id: &str) -> String {
    text_or_key(locale, format!("scenario.{id}"))
}

/// Returns the sentence that says what to watch for in a built-in scenario.
pub(crate) fn scenario_hint(locale: Locale, id: &str) -> String {
    match stories::rule(id).and_then(narration::rule_key) {
        Some(key) => locale.format(keys::STORY_WITHOUT_RULE, args![rule = locale.get(key)]),
        None => text_or_key(locale, format!("watch.{id}")),
    }
}

/// Returns the title of a learning path.
pub(crate) fn path_title(locale: Locale, name: &str) -> String {
    text_or_key(locale, format!("path.{name}"))
}

/// Returns the audience and the duration of a learning path.
pub(crate) fn path_description(locale: Locale, name: &str) -> String {
    text_or_key(locale, format!("path.{name}_about"))
}

/// Returns the text of a key that is derived from data, or the key itself if there is no such text.
fn text_or_key(locale: Locale, key: String) -> String {
    locale.lookup(&key).map_or(key, Into::into)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::sources;
    use std::collections::BTreeSet;
    use std::path::Path;

    /// The compiler already rejects a key that does not exist. Other tests check that each derived
    /// key has its texts.
    #[test]
    fn every_key_is_used() {
        let web = Path::new(env!("CARGO_MANIFEST_DIR"));
        let files = [
            "src",
            "../src",
            "../../draw/diagram/src",
            "../../explain/causes/src",
            "../../explain/stops/src",
            "../../explain/history/src",
            "../../explain/narration/src",
            "../../explain/sentences/src",
            "../../text/i18n/src",
        ]
        .map(|dir| sources(&web.join(dir)))
        .concat();
        // The tables of sentences are skipped, because they also list an unused one.
        let tables = ["properties/table.rs", "properties/history_table.rs"];
        let files = files.iter().filter(|(path, _)| !tables.iter().any(|it| path.ends_with(it)));
        let is_separator = |c: char| !c.is_ascii_alphanumeric() && c != '_';
        let identifiers: BTreeSet<&str> =
            files.flat_map(|(_, code)| code.split(is_separator)).collect();
        let is_used = |key: &str| {
            let constant = key.to_uppercase().replace(is_separator, "_");
            site_sources::named_texts::is_derived(key) || identifiers.contains(&*constant)
        };
        let unused: Vec<_> = Locale::EN.texts().keys().filter(|key| !is_used(key)).collect();
        assert!(unused.is_empty(), "never used: {unused:?}");
    }
}
