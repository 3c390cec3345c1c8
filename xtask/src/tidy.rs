//! Tests of source conventions that rustfmt and clippy cannot check.

use std::fs;

use walkdir::{DirEntry, WalkDir};

use crate::page::root;

/// rustfmt's `max_width`, which rustfmt itself does not apply to comments.
const MAX_WIDTH: usize = 100;

/// A Rust file of the repository.
struct Source {
    /// The path relative to the repository root, separated by `/`.
    path: String,
    text: String,
}

/// Returns the Rust files of the repository.
fn sources() -> Vec<Source> {
    let is_generated = |entry: &DirEntry| {
        let name = entry.file_name().to_string_lossy();
        entry.depth() > 0 && (name.starts_with('.') || ["target", "node_modules"].contains(&&*name))
    };
    let mut sources = Vec::new();
    for entry in WalkDir::new(root())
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
    assert!(!sources.is_empty(), "no Rust files were found");
    sources
}

#[test]
fn comments_fit_the_line_width() {
    let mut too_wide = Vec::new();
    for Source { path, text } in sources() {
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
    let sources = sources();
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
