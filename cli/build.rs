//! Embeds the scripts of the lessons and challenges, and the source of the traced functions, so
//! that the CLI can grade results and check lessons without the repository.
//! Release builds also embed the web app.
use site_sources::traced_functions;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};
use walkdir::WalkDir;

/// The paths that determine how the site is built from its sources.
const BUILD_TOOLS: &[&str] = &["xtask", "Cargo.lock"];

fn main() {
    // Windows gives the main thread a stack of 1 MB. The depth limits are tested with Linux's 8 MB.
    if cargo_variable("TARGET").ends_with("-msvc") {
        println!("cargo:rustc-link-arg-bins=/STACK:{}", 8 << 20);
    }
    let root = Path::new(&cargo_variable("CARGO_MANIFEST_DIR")).join("..");
    let out = PathBuf::from(cargo_variable("OUT_DIR"));
    let write_list = |name: &str, items: Vec<String>| {
        let code = format!("&[{}]", items.join(",\n"));
        fs::write(out.join(name), code).expect("OUT_DIR is writable");
    };
    for kind in ["lesson", "challenge"] {
        let scripts = script_tuples(&root.join(format!("{kind}s")), kind);
        write_list(&format!("{kind}s.rs"), scripts);
    }
    write_list("functions.rs", function_tuples(&root));
    let has_page =
        env::var_os("CARGO_FEATURE_PAGE").is_some() && cargo_variable("PROFILE") == "release";
    write_list("page.rs", if has_page { build_page_tuples(&root, &out) } else { vec![] });
}

fn cargo_variable(name: &str) -> String {
    env::var(name).expect("cargo sets this variable")
}

/// Returns a Rust tuple of ID and script for each `KIND.raft` below `dir`.
fn script_tuples(dir: &Path, kind: &str) -> Vec<String> {
    println!("cargo:rerun-if-changed={}", dir.display());
    let item = |name: &String| {
        let id = name.strip_suffix(&format!("/{kind}.raft"))?;
        Some(format!("({id:?}, include_str!({:?}))", dir.join(name)))
    };
    files_in(dir).iter().filter_map(item).collect()
}

/// Returns a Rust tuple of name and source for each traced function.
fn function_tuples(root: &Path) -> Vec<String> {
    for dir in traced_functions::DIRECTORIES {
        println!("cargo:rerun-if-changed={}", root.join(dir).display());
    }
    let functions = traced_functions::collect(root).expect("the source is readable");
    let item = |(name, text): (&String, &String)| {
        let (_place, source) = text.split_once('\n')?;
        Some(format!("({name:?}, {source:?})"))
    };
    functions.iter().filter_map(item).collect()
}

/// Builds the web app and returns a Rust tuple of name and content for each of its files. The build
/// uses a separate target directory, because cargo holds the lock of the main one.
fn build_page_tuples(root: &Path, out: &Path) -> Vec<String> {
    for source in site_sources::PATHS.iter().chain(BUILD_TOOLS) {
        println!("cargo:rerun-if-changed={}", root.join(source).display());
    }
    let dir = out.join("page");
    let mut build = Command::new(cargo_variable("CARGO"));
    build
        .args(["run", "--locked", "--package=xtask", "--", "build"])
        .arg(&dir)
        .current_dir(root)
        .env("CARGO_TARGET_DIR", out.join("target"))
        // Cargo sets these for the build script, and they would be wrong for the web app.
        .env_remove("CARGO_ENCODED_RUSTFLAGS")
        .env_remove("RUSTC_WORKSPACE_WRAPPER");
    let status = build.status().expect("cargo can be started");
    assert!(
        status.success(),
        "the page cannot be built, see above; `--no-default-features` leaves it out"
    );
    let item = |name: &String| format!("({name:?}, include_bytes!({:?}))", dir.join(name));
    files_in(&dir).iter().map(item).collect()
}

/// Returns the sorted paths of all files below `dir`, relative to it and separated by `/`.
fn files_in(dir: &Path) -> Vec<String> {
    let entries = WalkDir::new(dir).follow_links(true).into_iter();
    let entries = entries.map(|entry| entry.expect("the directory is readable"));
    let mut names: Vec<String> = entries
        .filter(|entry| !entry.file_type().is_dir())
        .map(|entry| entry.relative_path().to_string_lossy().replace('\\', "/"))
        .collect();
    names.sort();
    names
}
