//! Generates the contents of the `keys` module from the English locale file: one `Key` constant per
//! text, and the `Sentence` enum for the texts in the group `told`.

use std::collections::BTreeMap;
use std::path::Path;
use std::{env, fs};

/// The file that defines which keys exist, relative to this crate.
const ENGLISH_LOCALE: &str = "locales/en.json";

/// The keys that a release had and that have no text any more, one per line.
const REMOVED_KEYS: &str = include_str!("removed_keys.txt");

/// The prefix of the keys that become variants of `Sentence`.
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

/// Returns the source code of the list of keys, and of one constant per key. A removed key has a
/// deprecated constant, so that programs that name it still compile.
fn key_constants(texts: &Texts) -> String {
    let (mut code, mut list) = (String::new(), String::new());
    let mut add = |key: &str, attributes: &str| {
        let (name, start) = (constant_name(key), list.len());
        code += &format!("{attributes}\npub const {name}: Key = Key {{ start: {start} }};\n");
        list += &format!("{key} ");
        list.len()
    };
    let mut removed_start = 0;
    for (key, text) in texts {
        removed_start = add(key, &doc_attribute(text));
    }
    for key in REMOVED_KEYS.lines() {
        add(
            key,
            "#[doc(hidden)]\n#[deprecated(note = \"its text was removed\")]",
        );
    }
    code + &format!("const LIST: &str = {list:?};\nconst REMOVED_START: usize = {removed_start};\n")
}

/// Returns the source code of the `Sentence` enum and its methods.
fn sentence_enum(texts: &Texts) -> String {
    let (mut variants, mut all, mut arms) = (String::new(), String::new(), String::new());
    for (key, text) in texts {
        let Some(name) = key.strip_prefix(SENTENCE_PREFIX).map(variant_name) else {
            continue;
        };
        variants += &format!("{}\n{name},\n", doc_attribute(text));
        all += &format!("Self::{name},\n");
        arms += &format!("Self::{name} => {},\n", constant_name(key));
    }
    format!(
        r#"
/// A sentence or phrase of the narration: one variant per key in the group `told`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Sentence {{
{variants}}}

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

/// Returns a `doc` attribute that quotes `text` in a code block, so that rustdoc ignores its
/// markup.
fn doc_attribute(text: &str) -> String {
    format!("#[doc = {:?}]", format!("```text\n{text}\n```"))
}
