//! `cargo xtask test`: the checks for every change, and with `--all` those for a release.

use std::{env, ffi::OsString, process::Command, thread};

use anyhow::{Context, Result};

use crate::{
    browser::Browser,
    dist, extras, js_lints, lints,
    page::{self, root},
    process::{Binaries, all, cargo, is_installed, output, run},
    report::{MissingTool, Report},
    single_file,
    test_output::run_tests,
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
const TEST_WORKSPACE: [&str; 4] = ["test", "--no-fail-fast", "--workspace", "--exclude=xtask"];

/// The set of checks to run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    /// The checks that every change must pass.
    Change,
    /// The checks that a release must pass (`--all`).
    Release,
}

/// The tools that the steps need. Each is `None` if it is missing and cannot be installed.
struct Tools {
    rustfmt: Option<()>,
    clippy: Option<()>,
    npm: Option<()>,
    wasm_target: Option<()>,
    browser: Option<Browser>,
}

/// Runs every step that can run on this machine, even after a failure, and prints a summary.
pub(crate) fn test(scope: Scope) -> Result<()> {
    let mut report = Report::new(MissingTool::from_ci(env::var("CI").ok().as_deref()));
    if let Some(tools) = report.step("set-up", |report| Ok(set_up(report))) {
        steps(scope, &tools, &mut report);
    }
    println!("\n== summary\n{}", report.summary());
    report.result()
}

fn steps(scope: Scope, tools: &Tools, report: &mut Report) {
    thread::scope(|threads| {
        if tools.wasm_target.is_some() {
            threads.spawn(|| compile_ahead(tools));
        }
        native_steps(tools, report);
    });
    let site = tools.wasm_target.and_then(|()| {
        report.step("page", |_| {
            single_file::write(&dist::build(None, Binaries::BuiltByTests)?, None)
        })
    });
    if site.is_none() && tools.browser.is_some() {
        report.record_skipped("browser tests: they need the step \"page\" to pass");
    }
    let browser = site.and(tools.browser.as_ref());
    if scope == Scope::Release {
        return extras::steps(browser, report);
    }
    if let Some(browser) = browser {
        report.step("browser tests", |report| {
            browser_tests(browser, "chromium", "", &[], report)
        });
    }
    report.record_skipped(
        "slow browser tests, other browsers, site generators, packages and released sources: \
         run `cargo xtask test --all`",
    );
}

/// Compiles what the later steps need, so that no core idles during the native steps. Those later
/// steps report any error.
fn compile_ahead(tools: &Tools) -> Result<()> {
    dist::compile()?;
    if tools.browser.is_some() {
        output(browser_test_command("chromium").arg("--no-run"))?;
    }
    Ok(())
}

/// Runs the steps that do not need the built site.
fn native_steps(tools: &Tools, report: &mut Report) {
    if tools.rustfmt.is_some() {
        report.step("format", |_| lints::check_format());
    }
    if tools.clippy.is_some() {
        report.step("lints", |_| {
            let wasm = tools.wasm_target.map(|()| lints::run_clippy_for_wasm());
            all(wasm.into_iter().chain([lints::run_clippy()]))
        });
    }
    if tools.npm.is_some() {
        report.step("JavaScript lints", |_| js_lints::check());
    }
    report.step("native tests", |report| {
        all([
            run_tests(cargo().args(["test", "--package=xtask"]), report),
            run_tests(cargo().args(TEST_WORKSPACE), report),
        ])
    });
    // Without these directories, the native tests have already reported what they skipped.
    if root().join(ETCD_SCRIPTS).is_dir() {
        report.step("etcd's scripts", |_| {
            let mut raftglass = Binaries::BuiltByTests.command("raftglass")?;
            run(raftglass.args(["conformance", ETCD_SCRIPTS]))
        });
    }
    if root().join(ETCD_CALLS).is_dir() {
        report.step("etcd's call trees", |_| compare_call_trees());
    }
}

/// Runs the test that compares `raftglass calls` with the recordings in [`ETCD_CALLS`].
fn compare_call_trees() -> Result<()> {
    let test = "calls::call_trees_equal_the_recordings_of_etcd";
    let selection = ["--test", "command_line", "--", "--exact", test];
    run(cargo().args(TEST_WORKSPACE).args(selection))
}

/// Finds or installs the tools, and records the steps that cannot run without a missing tool.
fn set_up(report: &mut Report) -> Tools {
    Tools {
        rustfmt: report.require("format", ensure_component("cargo-fmt", "rustfmt")),
        clippy: report.require("lints", ensure_component("cargo-clippy", "clippy")),
        npm: report.require("JavaScript lints", js_lints::ensure_npm()),
        wasm_target: report.require("page and its lints", page::ensure_target()),
        browser: report.require("browser tests", Browser::find_or_install()),
    }
}

/// Installs a Rust component with rustup if its `program` is missing.
fn ensure_component(program: &str, component: &str) -> Result<()> {
    if is_installed(program) {
        return Ok(());
    }
    run(Command::new("rustup").args(["component", "add", component]))
        .with_context(|| format!("install {component} in the same way as you installed Rust"))
}

/// Runs the tests of the `e2e` test target `target` whose names contain `filter`, with the
/// environment `variables`. If these include [`ALL`], ignored tests run too.
pub(crate) fn browser_tests(
    browser: &Browser,
    target: &str,
    filter: &str,
    variables: &[(&str, OsString)],
    report: &mut Report,
) -> Result<()> {
    let is_all = variables.iter().any(|(name, _)| *name == ALL);
    let mut command = browser_test_command(target);
    command
        .args(["--", filter, &format!("--test-threads={BROWSER_THREADS}")])
        .args(is_all.then_some("--include-ignored"))
        .envs(variables.iter().map(|(name, value)| (name, value)));
    run_tests(browser.set_env(&mut command), report)
}

/// Returns the cargo command for the `e2e` test target `target`. Selects the whole workspace, as
/// the native tests do, so that nothing is compiled again with different features.
fn browser_test_command(target: &str) -> Command {
    let mut command = cargo();
    command
        .args(TEST_WORKSPACE)
        .args(["--features=e2e/browser", "--test", target]);
    command
}
