//! Checks the one layer of this crate that the compiler does not enforce: components receive only
//! plain data and callbacks.
use std::fs;

/// The dependencies that give access to the browser. Components may use no others but `model` and
/// `diagram`.
const BROWSER_CRATES: [&str; 5] = ["yew", "wasm_bindgen", "js_sys", "web_sys", "gloo_"];

/// The modules of `model` that contain plain data, apart from [`STATEFUL`].
const PLAIN_MODULES: [&str; 5] = ["action", "i18n", "keyboard", "tenths", "view_model"];

/// The values in `model::store` that view models and actions contain.
const PLAIN_STORE_TYPES: [&str; 8] =
    ["Depth", "MeasuredPane", "PanelWidth", "RequestEdit", "Size", "SlidesAction", "Status", "Tab"];

/// The types and modules that own or borrow the store.
const STATEFUL: [&str; 6] = ["Store", "Scene", "Request", "fixture", "app", "host"];

/// Returns the paths in `code` that have several segments or are imported. Expands lists, so that
/// `a::{b, c::d}` gives `a::b` and `a::c::d`.
fn paths(code: &str) -> Vec<Vec<String>> {
    let lines = code.lines().filter(|it| !it.trim_start().starts_with("//"));
    let code = Vec::from_iter(lines).join(" ");
    let is_separator = |c: char| !(c.is_alphanumeric() || "_:*".contains(c));
    let (mut found, mut lists) = (Vec::new(), Vec::<String>::new());
    let mut is_imported = false;
    for token in code.split_inclusive(is_separator) {
        let word = token.trim_end_matches(is_separator);
        let path = format!("{}{word}", lists.last().map_or("", String::as_str));
        if word.ends_with("::") && token.ends_with('{') {
            lists.push(path);
        } else if !word.is_empty() && (is_imported || path.contains("::")) {
            let segments = path.split(':').filter(|it| !it.is_empty());
            found.push(segments.map(str::to_owned).collect());
        }
        if token.ends_with('}') {
            lists.pop();
        }
        is_imported = word == "use" || is_imported && !token.ends_with(';');
    }
    found
}

/// Returns whether `name` is a dependency of this crate.
fn is_dependency(name: &str) -> bool {
    let manifest = include_str!("../../Cargo.toml").lines();
    let mut keys = manifest
        .skip_while(|line| *line != "[dependencies]")
        .filter_map(|line| line.split([' ', '.']).next());
    keys.any(|key| key.replace('-', "_") == name)
}

fn is_allowed(path: &[&str]) -> bool {
    match path {
        _ if path.iter().any(|name| STATEFUL.contains(name)) => false,
        ["model", "store", rest @ ..] => rest.iter().any(|name| PLAIN_STORE_TYPES.contains(name)),
        ["diagram", ..] => path.last() != Some(&"*"),
        ["model", module, ..] => PLAIN_MODULES.contains(module) && path.last() != Some(&"*"),
        [root, ..] if is_dependency(root) => BROWSER_CRATES.iter().any(|it| root.starts_with(it)),
        _ => true,
    }
}

/// Returns the paths in `code` that a component must not use.
fn violations(code: &str) -> Vec<String> {
    let paths = paths(code).into_iter();
    paths
        .filter(|path| !is_allowed(&Vec::from_iter(path.iter().map(String::as_str))))
        .map(|path| path.join("::"))
        .collect()
}

#[test]
fn components_use_neither_the_store_nor_the_simulator() {
    let directory = concat!(env!("CARGO_MANIFEST_DIR"), "/src/components");
    let mut files = user_files::walk(directory).expect("the directory is readable");
    files.push(format!("{directory}.rs").into());
    for file in files {
        if file.to_string_lossy().ends_with("_tests.rs") {
            continue;
        }
        let code = fs::read_to_string(&file).expect("the file is readable");
        let found = violations(&code);
        assert!(found.is_empty(), "{}: {found:?}", file.display());
    }
}

#[test]
fn a_violation_is_found_however_it_is_written() {
    for code in [
        "use cluster::Cluster;",
        "use {std::rc::Rc, timeline as run};",
        "fn draw(run: &::timeline::Timeline) {}",
        "html! { <p>{ bilingual::describe(entry) }</p> }",
        "use model::store::Store;",
        "use model::{action::Action, store::{prefs::Tab, run::RunState}};",
        "use model::store;",
        "use model as state;",
        "use model::view_model::*;",
        "fn draw(scene: view_model::Scene) {}",
        "use super::super::app::App;",
    ] {
        assert!(!violations(code).is_empty(), "{code}");
    }
}
