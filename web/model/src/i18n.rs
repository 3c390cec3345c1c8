//! Localization of the web app. The texts are in `web/locales/`, and the app fetches only the file
//! of the current language.
pub use story::i18n::Locale;
pub use story::{Key, Sentence, args, keys};

/// Returns the title of a built-in scenario.
pub fn scenario_title(locale: Locale, id: &str) -> String {
    text_or_key(locale, format!("scenario.{id}"))
}

/// Returns the sentence that says what to watch for in a built-in scenario.
pub fn scenario_hint(locale: Locale, id: &str) -> String {
    text_or_key(locale, format!("watch.{id}"))
}

/// Returns the title of a learning path.
pub fn path_title(locale: Locale, name: &str) -> String {
    text_or_key(locale, format!("path.{name}"))
}

/// Returns the audience and the duration of a learning path.
pub fn path_description(locale: Locale, name: &str) -> String {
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

    /// The groups whose keys are derived from data at run time: the names of scenarios and paths.
    /// Tests of the library check that each of those has its texts.
    const DERIVED_GROUPS: [&str; 3] = ["scenario", "watch", "path"];

    /// Returns every key of a language with the placeholders of its text.
    fn placeholders_by_key(locale: Locale) -> Vec<(String, BTreeSet<String>)> {
        let texts = locale.texts().iter();
        texts
            .map(|(key, text)| (key.clone(), placeholders(text)))
            .collect()
    }

    fn placeholders(text: &str) -> BTreeSet<String> {
        text.split("%{")
            .skip(1)
            .filter_map(|rest| rest.split_once('}'))
            // Plural forms differ between languages.
            .filter(|(name, _)| !name.contains('|'))
            .map(|(name, _)| name.to_owned())
            .collect()
    }

    #[test]
    fn languages_have_the_same_keys_with_the_same_placeholders() {
        let english = placeholders_by_key(Locale::EN);
        assert!(english.len() > 200, "{} keys", english.len());
        for locale in Locale::all() {
            assert_eq!(placeholders_by_key(locale), english, "{}", locale.tag());
        }
    }

    #[test]
    fn sentences_about_events_are_translated() {
        for (key, text) in Locale::EN.texts() {
            let is_sentence = key.starts_with("event.") || key.starts_with("machine.");
            assert!(!is_sentence || Locale::ZH.texts()[key] != *text, "{key}");
        }
    }

    /// The compiler already rejects a key that does not exist.
    #[test]
    fn every_key_is_used() {
        let web = Path::new(env!("CARGO_MANIFEST_DIR"));
        let files = ["src", "../src", "../../sim/story/src"]
            .map(|dir| sources(&web.join(dir)))
            .concat();
        // `claims.rs` names every sentence, whether or not a headline uses it.
        let files = files
            .iter()
            .filter(|(path, _)| !path.ends_with("claims.rs"));
        let is_separator = |c: char| !c.is_ascii_alphanumeric() && c != '_';
        let identifiers: BTreeSet<&str> = files
            .flat_map(|(_, code)| code.split(is_separator))
            .collect();
        let is_used = |key: &str| {
            let group = key.split('.').next().unwrap_or_default();
            let constant = key.to_uppercase().replace(is_separator, "_");
            let sentence = Sentence::ALL
                .iter()
                .find(|sentence| sentence.key().as_str() == key);
            DERIVED_GROUPS.contains(&group)
                || identifiers.contains(&*constant)
                || sentence.is_some_and(|sentence| identifiers.contains(&*format!("{sentence:?}")))
        };
        let unused: Vec<_> = Locale::EN
            .texts()
            .keys()
            .filter(|key| !is_used(key))
            .collect();
        assert!(unused.is_empty(), "never used: {unused:?}");
    }

    #[test]
    fn placeholders_are_filled_and_values_are_never_read_as_placeholders() {
        let text = Locale::EN.format(keys::EVENT_PROPOSED, args![node = "n1", data = "%{node}"]);
        assert_eq!(text, "A client proposes %{node} through n1.");
    }

    #[test]
    fn a_regional_tag_selects_its_language() {
        assert_eq!(Locale::from_tag("zh-Hans-CN"), Some(Locale::ZH));
        assert_eq!(Locale::from_tag("EN_us"), Some(Locale::EN));
        assert_eq!(Locale::from_tag("tlh"), None);
    }

    #[test]
    fn the_pseudo_locale_doubles_every_text_and_fills_both_halves() {
        assert_eq!(Locale::from_tag("qps"), Some(Locale::PSEUDO));
        assert!(Locale::all().all(|locale| locale != Locale::PSEUDO));
        let text = Locale::PSEUDO.format(keys::WORD_ENTRY, args![index = 7]);
        assert_eq!(text, "entry 7 entry 7");
    }
}
