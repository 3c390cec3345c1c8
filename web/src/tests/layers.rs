//! Checks that the source files respect the layers described in ARCHITECTURE.md.
use crate::test_support::sources;
use std::path::Path;

/// Asserts that no code in the file or directory `below` contains any of `words`. Comments and test
/// files are ignored.
fn assert_not_used_in(below: &str, words: &[&str]) {
    let src = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    for (path, text) in sources(&src.join(below)) {
        for (number, line) in (1..).zip(text.lines()) {
            let code = line.split("//").next().unwrap_or_default();
            for word in words {
                assert!(!code.contains(word), "{}:{number}: {line}", path.display());
            }
        }
    }
}

#[test]
fn components_use_neither_the_simulator_nor_raft_core() {
    let simulator = ["cluster", "course", "script", "timeline", "trace"];
    let simulator = simulator.map(|name| format!("use {name}::"));
    let mut words: Vec<&str> = simulator.iter().map(String::as_str).collect();
    words.push("raft_core");
    assert_not_used_in("components", &words);
}

#[test]
fn view_models_and_the_store_use_no_browser_api() {
    for below in [
        "view_model",
        "view_model.rs",
        "store",
        "store.rs",
        "action.rs",
        "keyboard.rs",
    ] {
        assert_not_used_in(below, &["web_sys", "gloo", "js_sys", "wasm_bindgen"]);
    }
}

#[test]
fn the_store_uses_nothing_above_it() {
    for below in ["action.rs", "store.rs", "store"] {
        for above in [
            "app",
            "assets",
            "components",
            "effects",
            "host",
            "keyboard",
            "view_model",
        ] {
            assert_not_used_in(below, &[&format!("crate::{above}")]);
        }
    }
    // A `Store` method defined in a higher layer would be a dependency that no `use` reveals.
    for elsewhere in [
        "app",
        "assets.rs",
        "components",
        "host",
        "host.rs",
        "keyboard.rs",
        "view_model",
    ] {
        assert_not_used_in(elsewhere, &["impl Store "]);
    }
}
