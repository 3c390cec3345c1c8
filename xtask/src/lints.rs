//! Checks formatting and runs clippy on all Rust code: the workspace and the fuzzer.

use anyhow::Result;

use crate::{
    page,
    process::{all, cargo, run},
};

/// The fuzzer is a separate workspace, so `--all` and `--workspace` do not include it.
const FUZZER: &str = "--manifest-path=raft-core/fuzz/Cargo.toml";

/// Fails if rustfmt would change a file.
pub(crate) fn check_format() -> Result<()> {
    let selections = ["--all", FUZZER, "--manifest-path=tests/bench/raft-rs/Cargo.toml"];
    all(selections.map(|selection| run(cargo().args(["fmt", "--check", selection]))))
}

/// Fails on any compiler or clippy warning in native code. Only the lints deny warnings, so that a
/// new compiler cannot break a build.
pub(crate) fn run_clippy() -> Result<()> {
    all([
        clippy(&["--workspace", "--all-targets", "--features=e2e/browser,bench/simulator"]),
        // The workspace enables the feature `calls`, which users of these libraries do not.
        clippy(&["--package=raft-core", "--package=cluster"]),
        // Without its default feature the fuzzer does not compile libFuzzer, which needs a C++
        // compiler.
        clippy(&[FUZZER, "--no-default-features"]),
    ])
}

/// Fails on any warning in the code that only the WebAssembly modules have.
pub(crate) fn run_clippy_for_wasm() -> Result<()> {
    let selection = ["--package=script", "--package=i18n", "--features=i18n/nameless-keys"];
    clippy(&[&selection[..], &["--target", page::TARGET]].concat())
}

fn clippy(selection: &[&str]) -> Result<()> {
    run(cargo().args(["clippy", "--keep-going"]).args(selection).args(["--", "--deny=warnings"]))
}
