//! Languages and their texts.
//!
//! Every visible text has a key in `text/i18n/locales/`, and the code contains no text. The web app
//! fetches only the file of its language.
use crate::keys::{self, Key};
use bilingual::template::{self, Value};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::OnceLock;

/// The texts of one language.
#[derive(Default)]
struct Texts {
    /// The text of each [`Key`], at its index.
    by_key: Vec<Option<String>>,
    /// The texts that can be found by their name. A site's file has only some names.
    by_name: BTreeMap<String, String>,
}

/// A supported language.
struct Language {
    tag: &'static str,
    /// The name of the language in that language.
    name: &'static str,
    /// The texts, once they are loaded.
    texts: OnceLock<Texts>,
}

/// The languages, English first. To add a language, add its locale file and an item here.
static LANGUAGES: [Language; 2] = [
    Language { tag: "en", name: "English", texts: OnceLock::new() },
    Language { tag: "zh", name: "中文", texts: OnceLock::new() },
];

/// A language of the user interface, identified by its tag.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Locale(&'static str);

impl Default for Locale {
    fn default() -> Self {
        Self::EN
    }
}

impl Locale {
    /// English, the default language.
    pub const EN: Self = Self("en");
    /// Simplified Chinese.
    pub const ZH: Self = Self("zh");
    /// A pseudo-locale for layout tests: English with every text doubled. The language picker does
    /// not offer it.
    pub const PSEUDO: Self = Self("qps");

    /// Iterates over the languages in the order of the language picker.
    pub fn all() -> impl Iterator<Item = Locale> {
        LANGUAGES.iter().map(|language| Self(language.tag))
    }

    /// Returns the tag that options, storage and file names use, such as `zh`.
    pub fn tag(self) -> &'static str {
        self.0
    }

    /// Returns the language's name in that language.
    pub fn name(self) -> String {
        self.language().name.to_owned()
    }

    /// Returns the value for the HTML `lang` attribute.
    pub fn lang(self) -> String {
        // The pseudo-locale must not double this text, because it is not shown.
        Self(self.language().tag).get(keys::LANGUAGE_TAG).into_owned()
    }

    /// Returns the language for a tag such as `zh-CN`, or `None` if it is not supported.
    pub fn from_tag(tag: &str) -> Option<Self> {
        let primary = tag.split(['-', '_']).next().unwrap_or_default().to_ascii_lowercase();
        let all = Self::all().chain([Self::PSEUDO]);
        all.into_iter().find(|locale| locale.tag() == primary)
    }

    /// Returns the text of `key`, or the key itself while the language is not loaded.
    pub fn get(self, key: Key) -> Cow<'static, str> {
        match self.loaded_texts().by_key.get(key.index()) {
            Some(Some(text)) => self.present(text),
            _ => Cow::Borrowed(key.placeholder()),
        }
    }

    /// Returns the text of a key that is built from data at run time, such as `scenario.NAME`.
    /// Returns `None` if there is no such text or the language is not loaded.
    pub fn lookup(self, key: &str) -> Option<Cow<'static, str>> {
        Some(self.present(self.texts().get(key)?))
    }

    fn present(self, text: &'static str) -> Cow<'static, str> {
        if self == Self::PSEUDO {
            Cow::Owned(format!("{text} {text}"))
        } else {
            Cow::Borrowed(text)
        }
    }

    /// Returns the language that provides this locale's texts. For the pseudo-locale, that is
    /// English.
    fn language(self) -> &'static Language {
        let own = LANGUAGES.iter().find(|language| language.tag == self.0);
        own.unwrap_or(&LANGUAGES[0])
    }

    /// Returns the path of the locale file, relative to the root of the site.
    pub fn file(self) -> String {
        format!("locales/{}.json", self.language().tag)
    }

    /// Returns whether the language's texts have been loaded.
    pub fn is_loaded(self) -> bool {
        self.language().texts.get().is_some()
    }

    /// Parses `json`, the contents of the locale file, and keeps its texts unless some are loaded
    /// already. Returns `false` if the JSON is invalid.
    pub fn load(self, json: &str) -> bool {
        let by_name = serde_json::from_str::<BTreeMap<String, String>>(json).ok();
        let Some(by_name) = by_name.or_else(|| names_of_site_file(json)) else {
            return false;
        };
        let by_key = keys::names().map(|name| by_name.get(name).cloned()).collect();
        self.language().texts.get_or_init(|| Texts { by_key, by_name });
        true
    }

    /// Works like [`load`](Self::load) for a site's file, without needing the names of the keys.
    pub fn load_site_file(self, json: &str) -> bool {
        let Some(texts) = parse_site_file(json) else {
            return false;
        };
        self.language().texts.get_or_init(|| texts);
        true
    }

    /// Returns all texts by key. The map is empty until they are loaded; with the `texts` feature,
    /// they are loaded on first use.
    pub fn texts(self) -> &'static BTreeMap<String, String> {
        &self.loaded_texts().by_name
    }

    fn loaded_texts(self) -> &'static Texts {
        static NONE: Texts = Texts { by_key: Vec::new(), by_name: BTreeMap::new() };
        #[cfg(any(test, feature = "texts"))]
        if !self.is_loaded() {
            self.load(match self.language().tag {
                "zh" => include_str!("../locales/zh.json"),
                _ => include_str!("../locales/en.json"),
            });
        }
        self.language().texts.get().unwrap_or(&NONE)
    }

    /// Returns the text of `key` with each `%{name}` replaced by its value from `args`.
    pub fn format(self, key: Key, args: &[(&str, String)]) -> String {
        self.fill_text(&self.get(key), args)
    }

    /// Returns a word that a user searches for, and the word that the texts use in its place.
    pub fn synonyms(self, word: &str) -> Vec<String> {
        let pairs = self.get(keys::SEARCH_SYNONYMS);
        let pairs = pairs.split(' ').filter_map(|pair| pair.split_once('='));
        let replaced = pairs.fold(word.to_owned(), |word, (other, own)| word.replace(other, own));
        vec![word.to_owned(), replaced]
    }

    /// Fills a [`template`] with `args`. A value is singular if it is 1 or a single node, such as
    /// `n3`. The app's texts have no optional parts, so a missing value panics in debug builds.
    pub(crate) fn fill_text(self, text: &str, args: &[(&str, String)]) -> String {
        template::fill(text, &|name| {
            let value = args.iter().find(|(key, _)| *key == name);
            debug_assert!(value.is_some(), "no value for {name} in {text:?}");
            value.map(|(_, text)| Value { text, is_singular: is_singular(text) })
        })
    }
}

/// Parses the locale file of a site. It lists the texts in the order of their keys, and then those
/// without a key. A text that the app finds by its name starts with that name and a tab.
fn parse_site_file(json: &str) -> Option<Texts> {
    let list: Vec<String> = serde_json::from_str(json).ok()?;
    let mut texts = Texts::default();
    for mut text in list {
        if let Some((name, rest)) = text.split_once('\t') {
            texts.by_name.insert(name.to_owned(), rest.to_owned());
            text = rest.to_owned();
        }
        texts.by_key.push(Some(text));
    }
    let is_complete = texts.by_key.len() >= keys::TEXT_COUNT;
    texts.by_key.truncate(keys::TEXT_COUNT);
    is_complete.then_some(texts)
}

/// Returns every text of a site's file by its key.
fn names_of_site_file(json: &str) -> Option<BTreeMap<String, String>> {
    let texts = parse_site_file(json)?.by_key.into_iter().flatten();
    Some(keys::names().map(str::to_owned).zip(texts).collect())
}

fn is_singular(value: &str) -> bool {
    let id = value.strip_prefix('n');
    value == "1" || id.is_some_and(|id| id.parse::<u64>().is_ok())
}

/// Builds the arguments for [`Locale::format`]:
/// `args![node = 3, term]`. A bare name is short for `name = name`.
#[macro_export]
macro_rules! args {
    (@value $name:ident) => { $name.to_string() };
    (@value $name:ident $value:expr) => { ($value).to_string() };
    ($($name:ident $(= $value:expr)?),* $(,)?) => {
        &[$((stringify!($name), $crate::args!(@value $name $($value)?))),*][..]
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_built_at_run_time_may_have_no_text() {
        assert_eq!(Locale::ZH.lookup("app.close"), Some(Locale::ZH.get(keys::APP_CLOSE)));
        assert_eq!(Locale::ZH.lookup("scenario.unknown"), None);
        assert_eq!(Locale::PSEUDO.lookup("scenario.unknown"), None);
    }

    #[test]
    fn a_sites_file_has_the_texts_in_order_and_names_only_some() {
        let mut list = vec!["text"; keys::TEXT_COUNT];
        let parse = |list: &[&str]| parse_site_file(&serde_json::to_string(list).unwrap());
        assert!(parse(&list[1..]).is_none());
        list[keys::APP_NAME.index()] = "app.name\tRaftglass";
        list.push("lesson_title.01\tFirst");
        let Texts { by_key, by_name } = parse(&list).unwrap();
        assert_eq!(by_key.len(), keys::TEXT_COUNT);
        assert_eq!(by_key[keys::APP_NAME.index()].as_deref(), Some("Raftglass"));
        assert_eq!(Vec::from_iter(by_name.values()), ["Raftglass", "First"]);
    }

    #[test]
    fn the_pseudo_locale_doubles_texts_but_not_the_lang_attribute() {
        let text = Locale::PSEUDO.format(keys::WORD_ENTRY, args![index = 7]);
        assert_eq!(text, "entry 7 entry 7");
        assert_eq!(Locale::PSEUDO.lang(), "en");
    }
}
