//! Checks the locale files, and the choice and formatting of their texts.

use crate::{Locale, args, keys};
use bilingual::template::placeholders;
use std::collections::BTreeSet;

/// Returns every key of a language with the placeholders of its text.
fn placeholders_by_key(locale: Locale) -> Vec<(&'static String, BTreeSet<&'static str>)> {
    locale.texts().iter().map(|(key, text)| (key, placeholders(text).expect(key))).collect()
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
fn the_pseudo_locale_has_a_tag_but_is_not_offered() {
    assert_eq!(Locale::from_tag("qps"), Some(Locale::PSEUDO));
    assert!(Locale::all().all(|locale| locale != Locale::PSEUDO));
}
