//! The languages of the page, whose texts are in `locales/`. A page fetches only the file of its language.
pub use story::args;
pub use story::texts::Locale;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::view_model::source::tests::sources;
    use std::collections::BTreeSet;

    /// Every key of a language with the placeholders of its text.
    fn keys(locale: Locale) -> Vec<(String, BTreeSet<String>)> {
        let texts = locale.texts().iter();
        texts
            .map(|(key, text)| (key.clone(), names(text)))
            .collect()
    }

    fn names(text: &str) -> BTreeSet<String> {
        text.split("%{")
            .skip(1)
            .filter_map(|rest| rest.split_once('}'))
            .map(|(name, _)| name.to_owned())
            .collect()
    }

    #[test]
    fn languages_have_the_same_keys_with_the_same_placeholders() {
        let english = keys(Locale::EN);
        assert!(english.len() > 200, "{} keys", english.len());
        for locale in Locale::all() {
            assert_eq!(keys(locale), english, "{}", locale.tag());
        }
    }

    #[test]
    fn sentences_about_events_are_translated() {
        for (key, text) in Locale::EN.texts() {
            let is_sentence = key.starts_with("event.") || key.starts_with("machine.");
            assert!(!is_sentence || Locale::ZH.text(key) != *text, "{key}");
        }
    }

    #[test]
    fn every_key_in_the_code_exists_and_every_key_is_used() {
        let here = std::path::Path::new(env!("CARGO_MANIFEST_DIR"));
        let folders = [here.join("src"), here.join("../sim/story/src")];
        let code = folders.iter().flat_map(|src| sources(src));
        let code: String = code.map(|(_, text)| text).collect();
        let keys: BTreeSet<String> = keys(Locale::EN).into_iter().map(|(key, _)| key).collect();
        let groups: BTreeSet<&str> = keys
            .iter()
            .filter_map(|key| key.split('.').next())
            .collect();
        let looks_like_a_key = |text: &&str| {
            let group = text.split_once('.').map(|(group, _)| group);
            let plain = text
                .chars()
                .all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || "._".contains(c));
            plain && !text.ends_with('.') && group.is_some_and(|group| groups.contains(group))
        };
        let used: BTreeSet<&str> = code.split('"').filter(looks_like_a_key).collect();
        let unknown: Vec<&&str> = used.iter().filter(|key| !keys.contains(**key)).collect();
        assert!(unknown.is_empty(), "no text for {unknown:?}");
        let is_generated = |key: &str| {
            let groups = [
                "check.",
                "scenario.",
                "watch.",
                "deed.",
                "deed_title.",
                "setting.",
                "setting_help.",
                "rule.",
                "requests.",
                "path.",
                "_",
            ];
            groups.iter().any(|group| key.starts_with(group))
        };
        let unused: Vec<&String> = keys
            .iter()
            .filter(|key| !used.contains(key.as_str()) && !is_generated(key))
            .collect();
        assert!(unused.is_empty(), "never used: {unused:?}");
    }

    #[test]
    fn placeholders_are_filled_and_values_are_never_read_as_placeholders() {
        let text = Locale::EN.fill("event.proposed", args![node = "n1", data = "%{node}"]);
        assert_eq!(text, "A client proposes %{node} through n1.");
    }

    #[test]
    fn tags_of_regions_find_their_language() {
        assert_eq!(Locale::from_tag("zh-Hans-CN"), Some(Locale::ZH));
        assert_eq!(Locale::from_tag("EN_us"), Some(Locale::EN));
        assert_eq!(Locale::from_tag("tlh"), None);
    }

    #[test]
    fn the_pseudo_locale_doubles_every_text_and_fills_both_halves() {
        assert_eq!(Locale::from_tag("qps"), Some(Locale::PSEUDO));
        assert!(Locale::all().all(|locale| locale != Locale::PSEUDO));
        let text = Locale::PSEUDO.fill("word.entry", args![index = 7]);
        assert_eq!(text, "entry 7 entry 7");
    }
}
