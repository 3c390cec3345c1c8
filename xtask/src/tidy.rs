//! Tests of source conventions that rustfmt and clippy cannot check.

use crate::workspace::root;
use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::Path,
};

use serde_json::Value;
use walkdir::{DirEntry, WalkDir};

use crate::process::{cargo, output};

/// rustfmt's `max_width`, which rustfmt itself does not apply to comments.
const MAX_WIDTH: usize = 100;

/// The most modules that stand side by side in a folder of the screen.
const MAX_MODULES: usize = 16;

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

/// A package of the workspace. Directories are relative to the repository root and separated by
/// `/`.
struct Package {
    name: String,
    dir: String,
    dependencies: Vec<Dependency>,
}

/// A dependency on another package of the workspace.
struct Dependency {
    dir: String,
    is_for_tests: bool,
}

fn packages() -> Vec<Package> {
    let metadata = output(cargo().args(["metadata", "--no-deps", "--format-version=1"]));
    let metadata: Value = serde_json::from_str(&metadata.expect("cargo runs")).expect("valid JSON");
    let relative = |path: &Value| {
        let path = Path::new(path.as_str()?).strip_prefix(metadata["workspace_root"].as_str()?);
        Some(path.ok()?.to_str()?.replace('\\', "/"))
    };
    let dependency = |value: &Value| {
        Some(Dependency { dir: relative(&value["path"])?, is_for_tests: value["kind"] == "dev" })
    };
    let package = |value: &Value| {
        let manifest = relative(&value["manifest_path"]).expect("a member is in the workspace");
        let dependencies = value["dependencies"].as_array().expect("a list");
        Package {
            name: value["name"].as_str().expect("a name").to_owned(),
            dir: manifest.trim_end_matches("/Cargo.toml").to_owned(),
            dependencies: dependencies.iter().filter_map(dependency).collect(),
        }
    };
    let packages =
        Vec::from_iter(metadata["packages"].as_array().expect("a list").iter().map(package));
    assert!(packages.iter().any(|it| !it.dependencies.is_empty()), "no dependencies were found");
    packages
}

/// The top-level directories with crates. Each depends only on those before it.
const LAYERS: [&str; 12] = [
    "hosting",
    "text",
    "raft-core",
    "sim",
    "explain",
    "draw",
    "teach",
    "etcd-tools",
    "web",
    "cli",
    "tests",
    "xtask",
];

#[test]
fn a_crate_depends_only_on_its_own_layer_and_those_below() {
    let layer = |dir: &str| {
        let position = LAYERS.iter().position(|it| dir.split('/').next() == Some(it));
        position.unwrap_or_else(|| panic!("{dir} is in no layer"))
    };
    for package in packages() {
        for Dependency { dir, is_for_tests } in package.dependencies {
            // Any test may use the shared helpers, although `tests/` is above the libraries.
            let is_helper = is_for_tests && dir == "tests/test-support";
            assert!(is_helper || layer(&dir) <= layer(&package.dir), "{} uses {dir}", package.dir);
        }
    }
}

#[test]
fn a_package_has_the_name_of_its_directory() {
    for package in packages() {
        let dir = package.dir.rsplit('/').next();
        // Users see the names of the command, of the pages' modules and of the published macro.
        let is_published =
            package.name.starts_with("raftglass") || package.dir.starts_with("raft-core/");
        assert!(
            is_published || dir == Some(&package.name),
            "{} is in {}",
            package.name,
            package.dir
        );
    }
}

#[test]
fn the_view_models_and_the_components_share_small_feature_folders() {
    let sources = sources();
    let features = |top: &str| {
        let mut modules = BTreeMap::<&str, usize>::new();
        for Source { path, .. } in &sources {
            if let Some(module) = path.strip_prefix(top) {
                *modules.entry(module.rsplit_once('/').map_or("", |(dir, _)| dir)).or_default() +=
                    1;
            }
        }
        assert!(modules.values().all(|count| *count <= MAX_MODULES), "{top}: {modules:?}");
        BTreeSet::from_iter(modules.into_keys().filter(|dir| !dir.contains('/')))
    };
    let mut components = features("web/src/components/");
    components.remove("widgets");
    assert_eq!(components, features("web/model/src/view_model/"));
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

/// The constants of a catalogue are public, so the compiler reports none as unused.
#[test]
fn the_code_names_each_text_of_a_catalogue() {
    let sources = sources();
    let words =
        sources.iter().flat_map(|it| it.text.split(|c: char| !c.is_alphanumeric() && c != '_'));
    let words = BTreeSet::from_iter(words);
    for page in ["logs", "puzzle"] {
        let path = root().join(format!("text/catalogues/locales/{page}.en.json"));
        let json = fs::read_to_string(path).expect("the catalogue is readable");
        let texts: BTreeMap<String, String> = serde_json::from_str(&json).expect("valid JSON");
        for key in texts.keys() {
            let (_, name) = key.rsplit_once('.').expect("a key has a group");
            assert!(words.contains(&*name.to_uppercase()), "no code uses {key} of {page}");
        }
    }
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
            let name = path.strip_circumfix(dir, ".rs");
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
    let pages = [include_str!("../../ARCHITECTURE.md"), include_str!("../../docs/recipes.md")];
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
