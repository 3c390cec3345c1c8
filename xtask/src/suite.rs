//! `cargo xtask test`: the checks for every change, and with `--all` those for a release.

use std::{env, ffi::OsString, process::Command, thread};

use anyhow::{Context, Result};

use crate::{
    browser::Browser,
    dist, etcd, extras, js_lints, lints, page,
    process::{Binaries, Sweeps, all, cargo, is_installed, run},
    report::{MissingTool, Report},
    single_file,
    test_output::run_tests,
};

/// The environment variable that makes the browser tests cover every case, including slow ones.
pub(crate) const ALL: &str = "RAFTGLASS_ALL";

/// Limits the memory of the tests that each start a browser or an etcd cluster.
const MAX_WAITING_TESTS: usize = 24;

/// The crates of the WebAssembly modules, and xtask. A plain `cargo test` leaves them out. Each
/// selection of packages has its own features and compiles the simulator again, so they share one.
const PAGES_AND_XTASK: [&str; 4] = [page::MODULE, page::LOGS, page::PUZZLE, "xtask"];

/// Leaves out the tests that need etcd's test scripts.
const SKIP_ETCD_SCRIPTS: &str = "--skip=etcd_scripts";

/// The environment variable that sizes the sweeps, in percent.
const SWEEP: &str = "RAFTGLASS_SWEEP";

/// The value of [`SWEEP`] for sweeps of their full size.
const FULL: &str = "100";

/// How much of `cargo test` the checks include.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CargoTest {
    Run,
    /// The caller runs a plain `cargo test` (`--rest`).
    OnlyIgnored,
    /// The caller also runs the ignored tests (`--web`), so nothing here compiles the native tests.
    LeftOut,
}

/// The set of checks to run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    /// The checks that every change must pass.
    Change,
    /// The checks that a release must pass (`--all`).
    Release,
}

impl Scope {
    fn sweeps(self) -> Sweeps {
        match self {
            Self::Change => Sweeps::Sample,
            Self::Release => Sweeps::Full,
        }
    }
}

/// The tools that the steps need. Each is `None` if it is missing and cannot be installed.
struct Tools {
    rustfmt: Option<()>,
    clippy: Option<()>,
    npm: Option<()>,
    wasm_target: Option<()>,
    browser: Option<Browser>,
    etcd_scripts: Option<()>,
    /// A value for `PATH` that has etcd.
    etcd_path: Option<OsString>,
}

/// Runs every step that can run on this machine, even after a failure, and prints a summary.
pub(crate) fn test(scope: Scope, cargo_test: CargoTest) -> Result<()> {
    let mut report = Report::new(MissingTool::from_ci(env::var("CI").ok().as_deref()));
    if let Some(tools) = report.step("set-up", |report| Ok(set_up(report))) {
        steps(scope, cargo_test, &tools, &mut report);
    }
    println!("\n== summary\n{}", report.summary());
    report.result()
}

fn steps(scope: Scope, cargo_test: CargoTest, tools: &Tools, report: &mut Report) {
    let sweeps = scope.sweeps();
    thread::scope(|threads| {
        if tools.wasm_target.is_some() {
            // This uses the cores that the native steps leave idle. The step "page" reports errors.
            threads.spawn(dist::compile);
        }
        native_steps(sweeps, cargo_test, tools, report);
    });
    let site = thread::scope(|threads| {
        // The tests with a real cluster mostly wait, and assembling the site takes only one core.
        let build =
            tools.wasm_target.map(|()| threads.spawn(move || build_site(sweeps, cargo_test)));
        if cargo_test != CargoTest::LeftOut {
            let mut command = ignored_test_command(sweeps, tools);
            report.step("ignored tests", |report| run_tests(&mut command, report));
        }
        let build = build?;
        report.step("page", |_| build.join().expect("the build does not panic"))
    });
    if site.is_none() && tools.browser.is_some() {
        report.record_skipped("browser tests: they need the step \"page\" to pass");
    }
    let browser = site.and(tools.browser.as_ref());
    if scope == Scope::Release {
        return extras::steps(browser, report);
    }
    if let Some(browser) = browser {
        report.step("browser tests", |report| browser_tests(browser, "chromium", "", &[], report));
    }
    report.record_skipped(
        "full sweeps, slow browser tests, other browsers, site generators and packages: \
         run `cargo xtask test --all`",
    );
}

fn build_site(sweeps: Sweeps, cargo_test: CargoTest) -> Result<()> {
    let binaries = match cargo_test {
        CargoTest::Run | CargoTest::OnlyIgnored => Binaries::BuiltByTests(sweeps),
        CargoTest::LeftOut => Binaries::BuildOnDemand,
    };
    single_file::write(&dist::build(None, binaries)?, None)
}

/// Runs the steps that need neither the built site nor etcd.
fn native_steps(sweeps: Sweeps, cargo_test: CargoTest, tools: &Tools, report: &mut Report) {
    if tools.rustfmt.is_some() {
        report.step("format", |_| lints::check_format());
    }
    if tools.clippy.is_some() {
        report.step("lints and released API", |_| {
            let wasm = tools.wasm_target.map(|()| lints::run_clippy_for_wasm());
            all(wasm.into_iter().chain([lints::run_clippy()]))
        });
    }
    if tools.npm.is_some() {
        report.step("JavaScript lints", |_| js_lints::check());
    }
    if cargo_test == CargoTest::Run {
        report.step("native tests", |report| run_tests(&mut native_tests(sweeps), report));
    }
    if cargo_test != CargoTest::LeftOut && sweeps == Sweeps::Sample {
        // Each of these files stands for what users have stored, so no change may skip one.
        report.step("released samples", |report| {
            run_tests(native_tests(sweeps).args(["--tests", "released"]).env(SWEEP, FULL), report)
        });
    }
    report.step("tests of pages, xtask", |report| {
        let mut command = cargo_test_command(sweeps);
        command
            .args(PAGES_AND_XTASK.map(|name| format!("--package={name}")))
            .args(["--", "--include-ignored"]);
        run_tests(command.args(tools.etcd_scripts.is_none().then_some(SKIP_ETCD_SCRIPTS)), report)
    });
    report.step("tests of e2e", |report| run_tests(&mut e2e_tests(sweeps), report));
}

/// Returns `cargo test` with these sweeps, unless the user has chosen a size.
fn cargo_test_command(sweeps: Sweeps) -> Command {
    let mut command = cargo();
    command.args(["test", "--no-fail-fast"]);
    if sweeps == Sweeps::Full {
        command.env(SWEEP, env::var_os(SWEEP).unwrap_or_else(|| FULL.into()));
    }
    command
}

/// Returns the command that tests the default members of the workspace.
fn native_tests(sweeps: Sweeps) -> Command {
    let (mut command, (profile, _)) = (cargo_test_command(sweeps), sweeps.profile());
    command.args(["--profile", profile]);
    command
}

/// Returns the command that tests `e2e`. No other package may join it, because its dependencies
/// enable a feature of `serde_json` that changes the order of keys.
fn e2e_tests(sweeps: Sweeps) -> Command {
    let mut command = cargo_test_command(sweeps);
    command.arg("--package=e2e");
    command
}

/// Returns the option that keeps every core busy with tests that often wait for another process.
fn threads_for_waiting_tests() -> String {
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let threads = cores + cores.div_ceil(2);
    format!("--test-threads={}", threads.min(MAX_WAITING_TESTS))
}

/// Returns the command for the tests that a plain `cargo test` ignores. It leaves out by name those
/// that need something missing, so a test with another name runs and is never forgotten.
fn ignored_test_command(sweeps: Sweeps, tools: &Tools) -> Command {
    let mut command = native_tests(sweeps);
    command.args(["--tests", "--", "--ignored", &threads_for_waiting_tests()]);
    if tools.etcd_scripts.is_none() {
        command.arg(SKIP_ETCD_SCRIPTS);
    }
    match &tools.etcd_path {
        Some(path) => command.env("PATH", path),
        None => command.arg("--skip=live::"),
    };
    command
}

/// Finds or installs the tools, and records the steps that cannot run without a missing tool.
fn set_up(report: &mut Report) -> Tools {
    Tools {
        rustfmt: report.require("format", ensure_component("cargo-fmt", "rustfmt")),
        clippy: report
            .require("lints and released API", ensure_component("cargo-clippy", "clippy")),
        npm: report.require("JavaScript lints", js_lints::ensure_npm()),
        wasm_target: report.require("page and its lints", page::ensure_target()),
        browser: report.require("browser tests", find_browser_and_npm()),
        etcd_scripts: report.require("etcd's scripts", etcd::find_scripts()),
        etcd_path: report.require("tests with etcd", etcd::find_or_install()),
    }
}

/// The browser tests install their packages with npm.
fn find_browser_and_npm() -> Result<Browser> {
    let browser = Browser::find_or_install()?;
    js_lints::ensure_npm()?;
    Ok(browser)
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
/// environment `variables`. If these include [`ALL`], ignored tests and full sweeps run too.
pub(crate) fn browser_tests(
    browser: &Browser,
    target: &str,
    filter: &str,
    variables: &[(&str, OsString)],
    report: &mut Report,
) -> Result<()> {
    let is_all = variables.iter().any(|(name, _)| *name == ALL);
    let mut command = e2e_tests(if is_all { Sweeps::Full } else { Sweeps::Sample });
    command
        .args(["--features=browser", "--test", target])
        .args(["--", filter, &threads_for_waiting_tests()])
        .args(is_all.then_some("--include-ignored"))
        .envs(variables.iter().map(|(name, value)| (name, value)));
    run_tests(browser.set_env(&mut command), report)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_release_has_full_sweeps_in_the_native_and_the_browser_tests() {
        for (scope, has_size) in [(Scope::Change, false), (Scope::Release, true)] {
            let commands = [e2e_tests(scope.sweeps()), native_tests(scope.sweeps())];
            let [browser, native] = commands.map(|command| {
                let (_, size) = command.get_envs().find(|(name, _)| *name == SWEEP)?;
                size.map(OsString::from)
            });
            assert_eq!(browser.is_some(), has_size);
            assert_eq!(browser, native);
        }
    }
}
