//! Generates one `Key` constant for each text of the English locale file.

use std::collections::BTreeMap;
use std::path::Path;
use std::{env, fs};

/// The file that defines which keys exist, relative to this crate.
const ENGLISH_LOCALE: &str = "locales/en.json";

/// The English texts by key.
type Texts = BTreeMap<String, String>;

fn main() {
    println!("cargo::rerun-if-changed={ENGLISH_LOCALE}");
    let json = fs::read_to_string(ENGLISH_LOCALE)
        .unwrap_or_else(|error| panic!("cannot read {ENGLISH_LOCALE}: {error}"));
    let texts: Texts = serde_json::from_str(&json)
        .unwrap_or_else(|error| panic!("cannot parse {ENGLISH_LOCALE}: {error}"));
    let out_dir = env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR");
    fs::write(Path::new(&out_dir).join("keys.rs"), key_constants(&texts))
        .expect("OUT_DIR is writable");
}

/// Returns the source code of the constants, and of the list of their names.
fn key_constants(texts: &Texts) -> String {
    let (mut code, mut list) = (String::new(), String::new());
    for (index, (key, text)) in texts.iter().enumerate() {
        // In a code block, rustdoc ignores the text's markup.
        let (name, doc) = (constant_name(key), format!("```text\n{text}\n```"));
        code += &format!("#[doc = {doc:?}]\npub const {name}: Key = Key {{ index: {index} }};\n");
        list += &format!("{key:?}, ");
    }
    format!("{code}const NAMES: &[&str] = &[{list}];\n")
}

/// Converts a key to the name of its constant: `app.name` becomes `APP_NAME`.
fn constant_name(key: &str) -> String {
    let name = key.replace(|c: char| !c.is_ascii_alphanumeric(), "_");
    name.to_ascii_uppercase()
}
