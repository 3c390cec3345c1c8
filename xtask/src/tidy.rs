//! Tests of source conventions that rustfmt and clippy cannot check.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::Path,
};

use serde_json::Value;
use walkdir::{DirEntry, WalkDir};

use crate::{
    process::{cargo, output},
    workspace::root,
};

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
    for entry in WalkDir::new(root()).into_iter().filter_entry(|entry| !is_generated(entry)) {
        let file = entry.expect("the directory is readable").into_path();
        if file.extension().is_some_and(|extension| extension == "rs") {
            let path = file.strip_prefix(root()).expect("the file is in the repository");
            sources.push(Source {
                path: path.to_string_lossy().replace('\\', "/"),
                text: fs::read_to_string(&file).expect("the file is readable"),
            });
        }
    }
    assert!(!sources.is_empty(), "no Rust files were found");
    sources
}

/// A dependency of one package of the workspace on another.
struct Dependency {
    package: String,
    /// The directory of `package`, relative to the repository root and separated by `/`.
    from: String,
    /// The directory of the package that it depends on, in the same form.
    to: String,
    is_for_tests: bool,
}

fn local_dependencies() -> Vec<Dependency> {
    let metadata = output(cargo().args(["metadata", "--no-deps", "--format-version=1"]));
    let metadata: Value = serde_json::from_str(&metadata.expect("cargo runs")).expect("valid JSON");
    let relative = |path: &Value| {
        let path = Path::new(path.as_str()?).strip_prefix(metadata["workspace_root"].as_str()?);
        Some(path.ok()?.to_str()?.replace('\\', "/"))
    };
    let mut dependencies = Vec::new();
    for package in metadata["packages"].as_array().expect("a list") {
        let manifest = relative(&package["manifest_path"]).expect("a member is in the workspace");
        for dependency in package["dependencies"].as_array().expect("a list") {
            dependencies.extend(relative(&dependency["path"]).map(|to| Dependency {
                package: package["name"].as_str().expect("a name").to_owned(),
                from: manifest.trim_end_matches("/Cargo.toml").to_owned(),
                to,
                is_for_tests: dependency["kind"] == "dev",
            }));
        }
    }
    assert!(!dependencies.is_empty(), "no dependencies were found");
    dependencies
}

#[test]
fn top_level_directories_depend_on_each_other_one_way() {
    let top = |dir: &str| dir.split('/').next().unwrap_or_default().to_owned();
    let mut edges = BTreeSet::new();
    for Dependency { package, from, to, is_for_tests } in local_dependencies() {
        assert!(top(&to) != "xtask" || package == "xtask", "{package} depends on {to}");
        // Any test may use the shared helpers, although other crates in `tests/` use the libraries.
        if top(&from) != top(&to) && !(is_for_tests && to == "tests/test-support") {
            edges.insert((top(&from), top(&to)));
        }
    }
    // Remove the edges to directories that depend on nothing, until only cycles remain.
    while let Some(edge) =
        edges.iter().find(|(_, to)| edges.iter().all(|(from, _)| from != to)).cloned()
    {
        edges.remove(&edge);
    }
    assert!(edges.is_empty(), "these lead to a cycle: {edges:?}");
}

/// Returns the directory of the library that a file belongs to. A binary or an integration test is
/// a crate of its own, for which this returns `None`.
fn library_of(path: &str) -> Option<&str> {
    let (dir, file) = path.split_once("/src/")?;
    let is_binary = file == "main.rs" || file.starts_with("bin/");
    (!is_binary && root().join(dir).join("src/lib.rs").exists()).then_some(dir)
}

/// The compiler reports dead code only if it is not `pub`. Types are left out, because a signature
/// can make one public without naming it in another crate.
#[test]
fn another_crate_names_each_public_function_and_constant() {
    let sources = sources();
    let is_separator = |c: char| !c.is_alphanumeric() && c != '_';
    let mut users = BTreeMap::<&str, BTreeSet<Option<&str>>>::new();
    for Source { path, text } in &sources {
        let library = library_of(path).filter(|_| !text.contains("#[macro_export]"));
        for word in text.split(is_separator) {
            users.entry(word).or_default().insert(library);
        }
    }
    let mut unused = Vec::new();
    for Source { path, text } in &sources {
        let library = library_of(path).filter(|dir| !dir.starts_with("raft-core"));
        if library.is_none() || text.contains("#[wasm_bindgen") {
            continue;
        }
        let items = text.lines().filter_map(|line| line.trim_start().strip_prefix("pub "));
        for item in items {
            let keywords = ["const fn ", "async fn ", "fn ", "const ", "static "];
            let rest = keywords.iter().find_map(|keyword| item.strip_prefix(keyword));
            let name = rest.and_then(|rest| rest.split(is_separator).next());
            if let Some(name) = name.filter(|name| users[name].iter().all(|it| *it == library)) {
                unused.push(format!("{path}: {name}"));
            }
        }
    }
    assert!(unused.is_empty(), "make these pub(crate): {unused:#?}");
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
    for main in sources.iter().filter(|source| source.path.ends_with("/tests/main.rs")) {
        let dir = main.path.trim_end_matches("main.rs");
        for Source { path, .. } in &sources {
            let name = path.strip_prefix(dir).and_then(|name| name.strip_suffix(".rs"));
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

/// Checks the paths on two pages. Below a heading that names a directory, they are relative to
/// that directory unless they start with `/`.
#[test]
fn the_map_names_only_existing_files() {
    let code_spans = |text: &'static str| text.split('`').skip(1).step_by(2);
    let pages = [
        include_str!("../../ARCHITECTURE.md"),
        include_str!("../../docs/recipes.md"),
    ];
    let (mut dir, mut checked) = ("", 0);
    for line in pages.into_iter().flat_map(str::lines) {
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
