//! Generates the contents of the `keys` module from the English locale file and the list of
//! released keys: one `Key` constant per text, the module `released`, and the `Sentence` enum.

use std::collections::BTreeMap;
use std::path::Path;
use std::{env, fs};

/// The file that defines which keys exist, relative to this crate.
const ENGLISH_LOCALE: &str = "locales/en.json";

/// The keys whose constants `story` exports, sorted, one per line. This list never changes.
const RELEASED_KEYS: &str = include_str!("released_keys.txt");

/// The prefix of the released keys that become variants of `Sentence`.
const SENTENCE_PREFIX: &str = "told.";

/// The English texts by key.
type Texts = BTreeMap<String, String>;

fn main() {
    println!("cargo::rerun-if-changed={ENGLISH_LOCALE}");
    let json = fs::read_to_string(ENGLISH_LOCALE)
        .unwrap_or_else(|error| panic!("cannot read {ENGLISH_LOCALE}: {error}"));
    let texts: Texts = serde_json::from_str(&json)
        .unwrap_or_else(|error| panic!("cannot parse {ENGLISH_LOCALE}: {error}"));
    let out_dir = env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR");
    let code = key_constants(&texts) + &sentence_enum(&texts);
    fs::write(Path::new(&out_dir).join("keys.rs"), code).expect("OUT_DIR is writable");
}

/// Returns the source code of the list of keys, of one constant per key, and of the module that
/// exports the released ones. A released key without a text has a deprecated constant, so that
/// programs that name it still compile.
fn key_constants(texts: &Texts) -> String {
    let removed = RELEASED_KEYS.lines().filter(|key| !texts.contains_key(*key));
    let (mut code, mut list) = (String::new(), String::new());
    for (index, key) in texts.keys().map(String::as_str).chain(removed).enumerate() {
        let (name, attributes) = (constant_name(key), attributes(texts.get(key)));
        code += &format!("{attributes}\npub const {name}: Key = Key {{ index: {index} }};\n");
        list += &format!("{key:?}, ");
    }
    let count = texts.len();
    let released = Vec::from_iter(RELEASED_KEYS.lines().map(constant_name)).join(", ");
    format!(
        r#"{code}
const NAMES: &[&str] = &[{list}];

/// The number of keys that have a text. They come first in the list.
pub(crate) const TEXT_COUNT: usize = {count};

/// The keys of the released texts. A constant's name is its key in upper case, with `_` for every
/// character that is not a letter or a digit: `app.name` is `APP_NAME`.
#[allow(deprecated)]
pub mod released {{
    #[doc(inline)]
    pub use super::{{Key, Sentence, {released}}};
}}
"#
    )
}

/// Returns the source code of the `Sentence` enum and its methods.
fn sentence_enum(texts: &Texts) -> String {
    let (mut variants, mut all, mut arms) = (String::new(), String::new(), String::new());
    for key in RELEASED_KEYS.lines() {
        let Some(name) = key.strip_prefix(SENTENCE_PREFIX).map(variant_name) else {
            continue;
        };
        variants += &format!("{}\n{name},\n", attributes(texts.get(key)));
        all += &format!("Self::{name},\n");
        arms += &format!("Self::{name} => {},\n", constant_name(key));
    }
    format!(
        r#"
/// A sentence or phrase of the narration: one variant per released key in the group `told`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Sentence {{
{variants}}}

#[allow(deprecated)]
impl Sentence {{
    /// All sentences, ordered by key.
    pub const ALL: &[Self] = &[{all}];

    /// Returns the key of the sentence's text.
    #[allow(clippy::too_many_lines, reason = "one generated arm per sentence")]
    pub const fn key(self) -> Key {{
        match self {{
{arms}        }}
    }}
}}
"#
    )
}

/// Converts a key to the name of its constant: `app.name` becomes `APP_NAME`.
fn constant_name(key: &str) -> String {
    let name = key.replace(|c: char| !c.is_ascii_alphanumeric(), "_");
    name.to_ascii_uppercase()
}

/// Converts a key without its group to the name of its variant: `drops_why` becomes `DropsWhy`.
fn variant_name(key: &str) -> String {
    let words = key.split(|c: char| !c.is_ascii_alphanumeric());
    let capitalized = words
        .filter(|word| !word.is_empty())
        .map(|word| word[..1].to_ascii_uppercase() + &word[1..]);
    capitalized.collect()
}

/// Returns the attributes of the item for a key. They quote its `text` in a code block, so that
/// rustdoc ignores its markup, or they deprecate the item if the text was removed.
fn attributes(text: Option<&String>) -> String {
    match text {
        Some(text) => format!("#[doc = {:?}]", format!("```text\n{text}\n```")),
        None => "#[doc(hidden)]\n#[deprecated(note = \"its text was removed\")]".to_owned(),
    }
}
