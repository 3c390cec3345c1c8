//! `cargo xtask test`: the checks for every change, and with `--all` those for a release.

use std::{env, ffi::OsString, process::Command, thread};

use anyhow::Result;

use crate::{
    browser::Browser,
    dist, extras,
    page::{self, root},
    process::{built, cargo, run, runs},
    report::Report,
    single_file,
};

/// etcd's own scripts, which are not part of this repository.
const ETCD_SCRIPTS: &str = "../shared/conformance";

/// The variable with which stories go through everything, also those that take long.
pub(crate) const ALL: &str = "RAFTGLASS_ALL";

/// Number of parallel stories. Half of their time is spent waiting.
const THREADS: usize = 3;

/// All tests but those of xtask, which is compiled already: together with the others it would get other features, and its libraries
/// would be compiled again.
const WORKSPACE: [&str; 3] = ["test", "--workspace", "--exclude=xtask"];

/// The variable with the program that cargo runs instead of rustc for the crates of the workspace.
const COMPILER: &str = "RUSTC_WORKSPACE_WRAPPER";

const CLIPPY: &str = "clippy-driver";

/// Whether this process or one that it belongs to runs the tests.
pub(crate) fn is_running() -> bool {
    env::var_os(COMPILER).is_some_and(|compiler| compiler == CLIPPY)
}

/// Runs the steps until one fails, and prints a summary.
///
/// Restarts itself with clippy as the compiler, so that one compilation gives both the lints and the programs. `cargo clippy`
/// would compile everything a second time.
pub(crate) fn test(all: bool) -> Result<()> {
    if !is_running() {
        let mut again = Command::new(env::current_exe()?);
        again.args(env::args_os().skip(1)).env(COMPILER, CLIPPY);
        // The same value as `cargo clippy -- -D warnings` sets.
        again.env(
            "CLIPPY_ARGS",
            "-D__CLIPPY_HACKERY__warnings__CLIPPY_HACKERY__",
        );
        return run(&mut again);
    }
    let mut report = Report::default();
    let result = steps(all, &mut report);
    println!("\n== summary\n{}", report.table());
    result
}

fn steps(all: bool, report: &mut Report) -> Result<()> {
    let browser = report.step("set-up", set_up)?;
    thread::scope(|scope| {
        // Side by side, so that no processor waits for the last large crate. The step "page" reports errors.
        scope.spawn(dist::compile);
        native_steps(report)
    })?;
    report.step("page", || single_file::write(&dist::build(None)?, None))?;
    if all {
        return extras::steps(&browser, report);
    }
    report.step("stories", || stories(&browser, "chromium", "", &[]))?;
    report.skipped(
        "long stories, more lessons and themes, other browsers, generators, packages: `cargo xtask test --all`",
    );
    Ok(())
}

/// Everything that needs no page.
fn native_steps(report: &mut Report) -> Result<()> {
    report.step("format", || run(cargo().args(["fmt", "--all", "--check"])))?;
    report.step("lints", || {
        run(cargo().args(["test", "--package=xtask", "--no-run"]))?;
        run(cargo().args(WORKSPACE).arg("--no-run"))
    })?;
    report.step("native tests", || {
        run(cargo().args(["test", "--package=xtask"]))?;
        run(cargo().args(WORKSPACE))
    })?;
    if root().join(ETCD_SCRIPTS).is_dir() {
        report.step("etcd's scripts", || {
            run(built("raftglass")?.args(["conformance", ETCD_SCRIPTS]))
        })?;
    } else {
        report.skipped(format!("etcd's scripts: {ETCD_SCRIPTS} is not there"));
    }
    Ok(())
}

fn set_up() -> Result<Browser> {
    for (program, component) in [("cargo-fmt", "rustfmt"), ("cargo-clippy", "clippy")] {
        if !runs(program) {
            run(Command::new("rustup").args(["component", "add", component]))?;
        }
    }
    page::ensure_target()?;
    Browser::find_or_install()
}

/// Runs the tests of a target of the browser tests whose names contain `filter`. Selects the whole workspace like the native
/// tests, so that nothing is compiled again with other features.
pub(crate) fn stories(
    browser: &Browser,
    target: &str,
    filter: &str,
    variables: &[(&str, OsString)],
) -> Result<()> {
    let is_all = variables.iter().any(|(name, _)| *name == ALL);
    let mut stories = cargo();
    stories
        .args(WORKSPACE)
        .args(["--features=e2e/browser", "--test", target])
        .args(["--", filter, &format!("--test-threads={THREADS}")])
        .args(is_all.then_some("--include-ignored"))
        .envs(variables.iter().map(|(name, value)| (name, value)));
    run(browser.set_env(&mut stories))
}
