//! `cargo xtask test`: the checks for every change, and with `--all` those for a release.

use std::{ffi::OsString, process::Command, thread};

use anyhow::Result;

use crate::{
    browser::Browser,
    dist, extras, lints,
    page::{self, root},
    process::{Binaries, cargo, is_installed, run},
    report::Report,
    single_file,
};

/// The directory of etcd's test scripts, which are not part of this repository.
const ETCD_SCRIPTS: &str = "../shared/conformance";

/// The directory of the call trees that were recorded from etcd running those scripts.
const ETCD_CALLS: &str = "../shared/design/inspector/calls";

/// The environment variable that makes the browser tests cover every case, including slow ones.
pub(crate) const ALL: &str = "RAFTGLASS_ALL";

/// The number of browser tests that run in parallel. They spend half of their time waiting.
const BROWSER_THREADS: usize = 3;

/// The cargo arguments that test every crate except xtask. xtask is already compiled, and testing
/// it with the others would change its features and compile its libraries again.
const TEST_WORKSPACE: [&str; 3] = ["test", "--workspace", "--exclude=xtask"];

/// The set of checks to run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    /// The checks that every change must pass.
    Change,
    /// The checks that a release must pass (`--all`).
    Release,
}

/// Runs the steps until one fails, and prints a summary.
pub(crate) fn test(scope: Scope) -> Result<()> {
    let mut report = Report::default();
    let result = steps(scope, &mut report);
    println!("\n== summary\n{}", report.table());
    result
}

fn steps(scope: Scope, report: &mut Report) -> Result<()> {
    let browser = report.step("set-up", set_up)?;
    thread::scope(|threads| {
        // Compile the modules in parallel, so that no core idles during the last large crate. The
        // "page" step reports any error.
        threads.spawn(dist::compile);
        native_steps(report)
    })?;
    report.step("page", || {
        single_file::write(&dist::build(None, Binaries::BuiltByTests)?, None)
    })?;
    if scope == Scope::Release {
        return extras::steps(&browser, report);
    }
    report.step("browser tests", || {
        browser_tests(&browser, "chromium", "", &[])
    })?;
    report.record_skipped(
        "slow browser tests, other browsers, site generators, packages and released sources: `cargo xtask test --all`",
    );
    Ok(())
}

/// Runs the steps that do not need the built site.
fn native_steps(report: &mut Report) -> Result<()> {
    report.step("format", lints::check_format)?;
    report.step("lints", lints::run_clippy)?;
    report.step("native tests", || {
        run(cargo().args(["test", "--package=xtask"]))?;
        run(cargo().args(TEST_WORKSPACE))
    })?;
    if root().join(ETCD_SCRIPTS).is_dir() {
        report.step("etcd's scripts", || {
            let mut raftglass = Binaries::BuiltByTests.command("raftglass")?;
            run(raftglass.args(["conformance", ETCD_SCRIPTS]))
        })?;
    } else {
        report.record_skipped(format!("etcd's scripts: {ETCD_SCRIPTS} does not exist"));
    }
    if root().join(ETCD_CALLS).is_dir() {
        report.step("etcd's call trees", compare_call_trees)?;
    } else {
        report.record_skipped(format!("etcd's call trees: {ETCD_CALLS} does not exist"));
    }
    Ok(())
}

/// Runs the test that compares `raftglass calls` with the recordings in [`ETCD_CALLS`].
fn compare_call_trees() -> Result<()> {
    let test = "calls::call_trees_equal_the_recordings_of_etcd";
    let selection = ["--test", "command_line", "--", "--exact", test];
    run(cargo().args(TEST_WORKSPACE).args(selection))
}

/// Installs the missing Rust components and the WebAssembly target, and finds a browser.
fn set_up() -> Result<Browser> {
    for (program, component) in [("cargo-fmt", "rustfmt"), ("cargo-clippy", "clippy")] {
        if !is_installed(program) {
            run(Command::new("rustup").args(["component", "add", component]))?;
        }
    }
    page::ensure_target()?;
    Browser::find_or_install()
}

/// Runs the tests of the `e2e` test target `target` whose names contain `filter`, with the
/// environment `variables`. If these include [`ALL`], ignored tests run too. Selects the whole
/// workspace, as the native tests do, so that nothing is compiled again with different features.
pub(crate) fn browser_tests(
    browser: &Browser,
    target: &str,
    filter: &str,
    variables: &[(&str, OsString)],
) -> Result<()> {
    let is_all = variables.iter().any(|(name, _)| *name == ALL);
    let mut command = cargo();
    command
        .args(TEST_WORKSPACE)
        .args(["--features=e2e/browser", "--test", target])
        .args(["--", filter, &format!("--test-threads={BROWSER_THREADS}")])
        .args(is_all.then_some("--include-ignored"))
        .envs(variables.iter().map(|(name, value)| (name, value)));
    run(browser.set_env(&mut command))
}
