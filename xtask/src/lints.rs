//! Checks formatting and runs clippy on all Rust code: the workspace, the two WebAssembly modules
//! and the fuzzer.

use anyhow::Result;

use crate::{
    page,
    process::{cargo, run},
};

/// The fuzzer is a separate workspace, so `--all` and `--workspace` do not include it.
const FUZZER: &str = "--manifest-path=raft-core/fuzz/Cargo.toml";

/// Fails if rustfmt would change a file.
pub(crate) fn check_format() -> Result<()> {
    run(cargo().args(["fmt", "--all", "--check"]))?;
    run(cargo().args(["fmt", "--check", FUZZER]))?;
    run(cargo().args(["fmt", "--check", "--manifest-path=bench/raft-rs/Cargo.toml"]))
}

/// Fails on any compiler or clippy warning.
pub(crate) fn run_clippy() -> Result<()> {
    clippy(&[
        "--workspace",
        "--all-targets",
        "--features=e2e/browser,bench/simulator",
    ])?;
    // The workspace enables the feature `calls`, which users of these libraries do not.
    clippy(&["--package=raft-core", "--package=cluster"])?;
    // Code under `cfg(target_arch = "wasm32")` is invisible to the native run.
    clippy(&[
        "--target",
        page::TARGET,
        "--package",
        page::MODULE,
        "--package",
        page::LOGS,
    ])?;
    // Without its default feature the fuzzer does not compile libFuzzer, which needs a C++
    // compiler.
    clippy(&[FUZZER, "--no-default-features"])
}

fn clippy(selection: &[&str]) -> Result<()> {
    run(cargo()
        .arg("clippy")
        .args(selection)
        .args(["--", "--deny=warnings"]))
}
