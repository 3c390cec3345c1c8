//! Tests of source conventions that rustfmt and clippy cannot check.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
};

use proc_macro2::{TokenStream, TokenTree};
use walkdir::{DirEntry, WalkDir};

use crate::{page::root, test_output::SKIPPED};

/// rustfmt's `max_width`, which rustfmt itself does not apply to comments.
const MAX_WIDTH: usize = 100;

/// Identifiers that were replaced by standard terms. Only the deprecated aliases may use them.
const RETIRED_NAMES: &str = "
    stirred step_common go_on_after step_leader_about Refusal
    gather arrange Was Scene Chosen CellView Way Unproven of_ready of_thread
    NoText western StepMark Marks Kinds Fate RequestFate What Tape Earlier
    told Told Teller TELLERS News those Piece Story Lead Trouble belong
    deed Letter BeliefVm is_to_be_told tell_on is_given stories Words";

/// A Rust file of the repository.
struct Source {
    /// The path relative to the repository root, separated by `/`.
    path: String,
    text: String,
}

/// Returns the Rust files below `dir`, which is relative to the repository root.
fn sources(dir: &str) -> Vec<Source> {
    let is_generated = |entry: &DirEntry| {
        let name = entry.file_name().to_string_lossy();
        entry.depth() > 0 && (name.starts_with('.') || ["target", "node_modules"].contains(&&*name))
    };
    let mut sources = Vec::new();
    for entry in WalkDir::new(root().join(dir))
        .into_iter()
        .filter_entry(|entry| !is_generated(entry))
    {
        let file = entry.expect("the directory is readable").into_path();
        if file.extension().is_some_and(|extension| extension == "rs") {
            let path = file
                .strip_prefix(root())
                .expect("the file is in the repository");
            sources.push(Source {
                path: path.to_string_lossy().replace('\\', "/"),
                text: fs::read_to_string(&file).expect("the file is readable"),
            });
        }
    }
    assert!(!sources.is_empty(), "no Rust files in {dir}");
    sources
}

/// Returns the identifiers and punctuation of Rust code in order, without comments and literals.
fn tokens(code: &str) -> Vec<String> {
    fn flatten(stream: TokenStream, tokens: &mut Vec<String>) {
        for tree in stream {
            match tree {
                TokenTree::Group(group) => flatten(group.stream(), tokens),
                TokenTree::Literal(_) => {}
                token => tokens.push(token.to_string()),
            }
        }
    }
    let mut tokens = Vec::new();
    flatten(code.parse().expect("the code is valid Rust"), &mut tokens);
    tokens
}

/// Returns the retired names in `code`, except in statements that re-export from `compat`.
fn retired_names(code: &str) -> BTreeSet<String> {
    let retired: BTreeSet<&str> = RETIRED_NAMES.split_whitespace().collect();
    let tokens = tokens(code);
    let mut found = BTreeSet::new();
    for statement in tokens.split(|token| token == ";") {
        if statement.iter().any(|token| token == "compat") {
            continue;
        }
        found.extend(
            statement
                .iter()
                .filter(|token| retired.contains(token.as_str()))
                .cloned(),
        );
        if statement.windows(2).any(|pair| pair == ["fn", "of"]) {
            found.insert("fn of".to_owned());
        }
    }
    found
}

/// Returns the top-level modules that `code` refers to as `crate::module` or `crate::{module, …}`.
fn crate_imports(code: &str) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    let code_lines = code
        .lines()
        .filter(|line| !line.trim_start().starts_with("//"));
    for rest in code_lines.collect::<String>().split("crate::").skip(1) {
        let list = rest
            .strip_prefix('{')
            .and_then(|list| list.split(';').next());
        let paths = list.map_or(vec![rest], |list| list.split(',').collect());
        let is_end = |c: char| !c.is_alphanumeric() && c != '_';
        names.extend(
            paths
                .iter()
                .filter_map(|path| path.trim().split(is_end).next())
                .map(str::to_owned),
        );
    }
    names
}

#[test]
fn comments_fit_the_line_width() {
    let mut too_wide = Vec::new();
    for Source { path, text } in sources("") {
        for (number, line) in (1..).zip(text.lines()) {
            if line.trim_start().starts_with("//") && line.chars().count() > MAX_WIDTH {
                too_wide.push(format!("{path}:{number}"));
            }
        }
    }
    assert!(too_wide.is_empty(), "{too_wide:#?}");
}

/// Crates with a `tests/main.rs` turn off cargo's search for tests, so a file that `main.rs` does
/// not declare would never run.
#[test]
fn every_integration_test_file_is_a_module_of_its_binary() {
    let sources = sources("");
    let mut undeclared = Vec::new();
    for main in sources
        .iter()
        .filter(|source| source.path.ends_with("/tests/main.rs"))
    {
        let dir = main.path.trim_end_matches("main.rs");
        for Source { path, .. } in &sources {
            let name = path
                .strip_prefix(dir)
                .and_then(|name| name.strip_suffix(".rs"));
            let name = name.filter(|name| *name != "main" && !name.contains('/'));
            if name.is_some_and(|name| !main.text.contains(&format!("mod {name};"))) {
                undeclared.push(path);
            }
        }
    }
    assert!(undeclared.is_empty(), "{undeclared:#?}");
}

#[test]
fn retired_names_appear_only_in_deprecated_aliases() {
    let sample = "pub use compat::Was; /* Way */ fn of(deed: u8) { print(\"Told\") }";
    assert_eq!(Vec::from_iter(retired_names(sample)), ["deed", "fn of"]);
    let mut found = BTreeMap::new();
    for Source { path, text } in sources("") {
        let names = retired_names(&text);
        if !names.is_empty() && !path.ends_with("/compat.rs") {
            found.insert(path, names);
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

/// The harness hides what a passing test prints with these macros.
#[test]
fn skipped_tests_report_to_the_real_stderr() {
    for Source { path, text } in sources("") {
        let text: String = text.split_whitespace().collect();
        let hidden = format!("println!(\"{}", SKIPPED.trim_end());
        assert!(!text.contains(&hidden), "{path}: use writeln!(stderr(), …)");
    }
}

#[test]
fn only_main_imports_the_commands_of_the_cli() {
    let sample = "use crate::{a::B, c}; fn f() { crate::d::e(g, h) }";
    assert_eq!(Vec::from_iter(crate_imports(sample)), ["a", "c", "d"]);
    for Source { path, text } in sources("cli/src") {
        let is_command = path.matches('/').count() == 3 && path.starts_with("cli/src/commands/");
        let imports_sibling =
            is_command && text.lines().any(|line| line.starts_with("use super::"));
        let imports_command = crate_imports(&text).contains("commands");
        assert!(
            !imports_sibling && !imports_command,
            "{path} imports a command"
        );
    }
}

#[test]
fn the_modules_of_etcd_logs_have_no_import_cycle() {
    let mut imports: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for Source { path, text } in sources("etcd-tools/etcd-logs/src") {
        let module = path.split(['/', '.']).nth(3).expect("a file below src");
        let code = text
            .split("#[cfg(test)]\nmod tests {")
            .next()
            .unwrap_or_default();
        let others = crate_imports(code)
            .into_iter()
            .filter(|other| other != module);
        imports.entry(module.to_owned()).or_default().extend(others);
    }
    // Remove modules that import no remaining module. Whatever is left depends on a cycle.
    while let Some(leaf) = imports
        .iter()
        .find(|(_, others)| others.iter().all(|other| !imports.contains_key(other)))
        .map(|(module, _)| module.clone())
    {
        imports.remove(&leaf);
    }
    assert!(imports.is_empty(), "{imports:#?}");
}

/// The comparison with raft-rs is a separate workspace that no other test builds, so its lock file
/// can miss a new dependency of `bench`.
#[test]
fn the_lock_file_of_the_raft_rs_benchmark_has_the_dependencies_of_bench() {
    let lock = include_str!("../../tests/bench/raft-rs/Cargo.lock");
    let manifest = include_str!("../../tests/bench/Cargo.toml");
    let (_, dependencies) = manifest.split_once("[dependencies]\n").expect("a table");
    for line in dependencies.lines().take_while(|line| !line.is_empty()) {
        let name = line.split([' ', '.']).next().unwrap_or_default();
        let is_locked = lock.contains(&format!("name = \"{name}\""));
        assert!(is_locked || line.contains("optional = true"), "{name}");
    }
}

/// Checks the paths on the whole page. Below a heading that names a directory, they are relative to
/// that directory unless they start with `/`.
#[test]
fn the_file_map_names_only_existing_files() {
    let code_spans = |text: &'static str| text.split('`').skip(1).step_by(2);
    let page = include_str!("../../ARCHITECTURE.md");
    let (mut dir, mut checked) = ("", 0);
    for line in page.lines() {
        if line.starts_with('#') {
            dir = code_spans(line).next().unwrap_or_default();
            continue;
        }
        for span in code_spans(line).filter(|span| span.contains(['/', '.'])) {
            let path = match span.strip_prefix('/') {
                Some(from_root) => root().join(from_root),
                None => root().join(dir).join(span),
            };
            assert!(path.exists(), "{} does not exist", path.display());
            checked += 1;
        }
    }
    assert!(checked > 100, "only {checked} paths were found");
}
