//! Prints the public API of the workspace in the current directory as Rust code that compiles only
//! while that API is intact. `tests/released/README.md` describes the listing.
//!
//! The source is rustdoc's JSON output. That format is unstable, so only a release reads it.

mod api;
mod checks;
mod syntax;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::{Command, Stdio};
use std::{env, fs};

use api::{Api, list, text};
use serde_json::Value;

/// The version of rustdoc's JSON format that this program understands, which is that of Rust 1.95.
const FORMAT_VERSION: u64 = 57;

/// The package of the listing. It depends on the crates that have a stable API.
const LISTING: &str = "released-api";

const HEADER: &str = "\
//! The released public API, as code that compiles only while that API is intact. If a line fails,
//! restore the item that it names. `list-api` generates this file: see `README.md`.
#![allow(warnings, clippy::all)]";

fn main() {
    let metadata = cargo(&["metadata", "--no-deps", "--format-version=1"]);
    let metadata: Value = serde_json::from_slice(&metadata).expect("cargo prints JSON");
    cargo(&["doc", "--workspace", "--lib", "--all-features", "--no-deps"]);
    let docs = Path::new(text(&metadata["target_directory"])).join("doc");

    let packages = list(&metadata["packages"]);
    let listing = packages.iter().find(|package| package["name"] == LISTING);
    let stable = list(&listing.expect("the workspace has the listing")["dependencies"]);
    let (mut crates, mut promised) = (BTreeMap::new(), BTreeSet::new());
    for package in packages {
        let is_library =
            |target: &&Value| ["lib", "proc-macro"].contains(&text(&target["kind"][0]));
        if let Some(library) = list(&package["targets"]).iter().find(is_library) {
            let name = text(&library["name"]);
            crates.insert(name, read_docs(&docs.join(format!("{name}.json"))));
            if stable.iter().any(|it| it["name"] == package["name"]) {
                promised.insert(name);
            }
        }
    }

    println!("{HEADER}");
    for (name, lines) in checks::by_crate(&Api::new(&crates, &promised)) {
        println!("\n#[rustfmt::skip]\nmod of_{name} {{");
        lines.iter().for_each(|line| println!("{line}"));
        println!("}}");
    }
}

/// Runs cargo with rustdoc's JSON output enabled, and returns its standard output.
fn cargo(arguments: &[&str]) -> Vec<u8> {
    let flags = "-Zunstable-options --output-format=json --document-hidden-items";
    let output = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
        .args(arguments)
        .envs([("RUSTC_BOOTSTRAP", "1"), ("RUSTDOCFLAGS", flags)])
        .stderr(Stdio::inherit())
        .output()
        .expect("cargo starts");
    assert!(output.status.success(), "cargo {arguments:?} failed");
    output.stdout
}

fn read_docs(file: &Path) -> Value {
    let json = fs::read(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
    let docs: Value = serde_json::from_slice(&json).expect("rustdoc writes JSON");
    assert_eq!(
        docs["format_version"], FORMAT_VERSION,
        "rustdoc's format has changed: run `cargo +1.95.0 run -p list-api`"
    );
    docs
}
