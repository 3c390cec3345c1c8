//! Compares the public API of `raft-core` with `api.txt`, which has one line for each item.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use expect_test::expect_file;

/// The traits that the compiler implements by itself, other than `Send` and `Sync`.
const OMITTED_TRAITS: [&str; 5] = [
    "::Freeze for",
    "Unpin for",
    "UnwindSafe for",
    "::StructuralPartialEq for",
    "::TrivialClone for",
];

/// Documents `raft-core` as JSON, and returns the path of that file.
fn rustdoc_json() -> PathBuf {
    // `RUSTC_BOOTSTRAP` would make cargo compile everything else in its target directory again.
    let target_dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join("api");
    let mut rustdoc = Command::new(env!("CARGO"));
    rustdoc
        .args(["rustdoc", "--quiet", "--package=raft-core", "--all-features", "--target-dir"])
        .arg(&target_dir)
        .args(["--", "-Zunstable-options", "--output-format=json"])
        .env("RUSTC_BOOTSTRAP", "raft_core");
    assert!(rustdoc.status().expect("cargo starts").success(), "{rustdoc:?}");
    target_dir.join("doc/raft_core.json")
}

#[test]
fn the_listing_has_the_public_api_of_raft_core() {
    let api = public_api::Builder::from_rustdoc_json(rustdoc_json())
        .omit_blanket_impls(true)
        .build()
        .expect("public-api reads the JSON of this version of Rust");
    let is_trait_impl = |line: &str| line.starts_with("impl") && line.contains(" for ");
    let trait_impls = api.items().filter(|item| is_trait_impl(&item.to_string()));
    let trait_impls = BTreeSet::from_iter(trait_impls.map(|item| item.id()));

    let mut listed = BTreeSet::new();
    let mut listing = String::new();
    for item in api.items() {
        let line = format!("{item}\n");
        // A trait decides the signatures of its methods.
        let is_trait_method = line.starts_with("pub fn ")
            && item.parent_id().is_some_and(|parent| trait_impls.contains(&parent));
        let is_omitted = is_trait_method || OMITTED_TRAITS.iter().any(|name| line.contains(name));
        // The members of a type appear again wherever the type is exported.
        if !is_omitted && listed.insert(line.clone()) {
            listing += &line;
        }
    }
    expect_file!["api.txt"].assert_eq(&listing);
}
