//! Languages and their texts.
//!
//! Every visible text has a key in `text/i18n/locales/`, and the code contains no text. The web app
//! fetches only the file of its language.
use crate::keys::{self, Key};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::OnceLock;

/// The texts of one language, by key.
type Texts = BTreeMap<String, String>;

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
        self.lookup(key.as_str()).unwrap_or(Cow::Borrowed(key.as_str()))
    }

    /// Returns the text of a key that is built from data at run time, such as `scenario.NAME`.
    /// Returns `None` if there is no such text or the language is not loaded.
    pub fn lookup(self, key: &str) -> Option<Cow<'static, str>> {
        let text = self.texts().get(key)?;
        Some(if self == Self::PSEUDO {
            Cow::Owned(format!("{text} {text}"))
        } else {
            Cow::Borrowed(text.as_str())
        })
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
    /// already. The site's files have no keys: they list the texts in the order of the keys.
    /// Returns `false` if the JSON is invalid.
    pub fn load(self, json: &str) -> bool {
        let listed = || {
            let list: Vec<String> = serde_json::from_str(json).ok()?;
            let keys = crate::keys::with_text().map(str::to_owned);
            (list.len() == crate::keys::TEXT_COUNT).then(|| keys.zip(list).collect())
        };
        let texts = serde_json::from_str(json).ok().or_else(listed);
        texts.is_some_and(|texts| {
            self.language().texts.get_or_init(|| texts);
            true
        })
    }

    /// Returns all texts by key. The map is empty until they are loaded; with the `texts` feature,
    /// they are loaded on first use.
    pub fn texts(self) -> &'static BTreeMap<String, String> {
        static NONE: Texts = BTreeMap::new();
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
    #[doc(hidden)]
    pub fn synonyms(self, word: &str) -> Vec<String> {
        let pairs = self.get(keys::SEARCH_SYNONYMS);
        let pairs = pairs.split(' ').filter_map(|pair| pair.split_once('='));
        let replaced = pairs.fold(word.to_owned(), |word, (other, own)| word.replace(other, own));
        vec![word.to_owned(), replaced]
    }

    /// Replaces each `%{name}` in `text` with its value from `args`. Values are not searched for
    /// placeholders. A placeholder without a value panics in debug builds and is removed otherwise.
    ///
    /// `%{name|one|other}` becomes `one` if the value is 1 or a single node, such as `n3`, and
    /// `other` for any other value.
    pub fn fill_text(self, text: &str, args: &[(&str, String)]) -> String {
        let mut parts = text.split("%{");
        let mut filled = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let (name, rest) = part.split_once('}').unwrap_or((part, ""));
            let (name, forms) = name.split_once('|').unwrap_or((name, ""));
            let value = args.iter().find(|(key, _)| *key == name);
            debug_assert!(value.is_some(), "no value for {name} in {text:?}");
            let value = value.map_or("", |(_, value)| value);
            let value = match forms.split_once('|') {
                Some((one, _)) if is_singular(value) => one,
                Some((_, other)) => other,
                None => value,
            };
            push_closed_up(&mut filled, value);
            push_closed_up(&mut filled, rest);
        }
        filled
    }
}

/// Appends a piece of a text. A Chinese text has spaces around a placeholder for the sake of Latin
/// letters and digits, but none belongs between two Chinese characters.
fn push_closed_up(text: &mut String, piece: &str) {
    let is_chinese = crate::rich_text::is_chinese;
    let (start, end) = (text.trim_end_matches(' '), piece.trim_start_matches(' '));
    if start.ends_with(is_chinese) && end.starts_with(is_chinese) {
        text.truncate(start.len());
        text.push_str(end);
    } else {
        text.push_str(piece);
    }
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
    fn the_pseudo_locale_doubles_texts_but_not_the_lang_attribute() {
        let text = Locale::PSEUDO.format(keys::WORD_ENTRY, args![index = 7]);
        assert_eq!(text, "entry 7 entry 7");
        assert_eq!(Locale::PSEUDO.lang(), "en");
    }
}
