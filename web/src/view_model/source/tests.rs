//! Keeps `static/functions.json` in sync with the raft-core functions that the narration names.
use super::*;
use crate::test_support::for_each_method;
use crate::test_support::sources;
use expect_test::expect_file;
use std::path::Path;

#[test]
fn the_file_contains_every_function_that_the_narration_names() {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    let core = here.join("../raft-core/src");
    let mut found = BTreeMap::new();
    for (path, text) in sources(&core) {
        let file = path.strip_prefix(&core).unwrap_or(&path).display();
        let file = format!("raft-core/src/{file}").replace('\\', "/");
        for_each_method(&text, |name, source| {
            found.entry(name).or_insert((file.clone(), source));
        });
    }
    let mut named = BTreeMap::new();
    for (_, text) in sources(&here.join("../sim/story/src")) {
        for name in text.split('"').filter(|word| is_function(word)) {
            let source = found
                .get(name)
                .unwrap_or_else(|| panic!("{name} is not in raft-core"));
            named.insert(name.to_owned(), source.clone());
        }
    }
    assert!(named.len() > 20 && named["Raft::step"].1.starts_with("///"));
    let text = serde_json::to_string_pretty(&named).expect("strings serialize to JSON") + "\n";
    expect_file!["../../../../static/functions.json"].assert_eq(&text);
}

/// Returns whether `word` has the form `Type::function`.
fn is_function(word: &str) -> bool {
    let plain = |text: &str| text.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    word.split_once("::").is_some_and(|(owner, name)| {
        owner.starts_with(|c: char| c.is_ascii_uppercase())
            && name.starts_with(|c: char| c.is_ascii_lowercase())
            && plain(owner)
            && plain(name)
    })
}
