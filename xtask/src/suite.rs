//! `cargo xtask test`: the checks for every change, and with `--all` those for a release.

use std::{env, ffi::OsString, process::Command, str::FromStr, thread};

use anyhow::{Context, Error, Result, bail};

use crate::{
    browser::Browser,
    dist, etcd, extras, js_lints, lints, page,
    process::{Binaries, all, is_installed, run},
    report::{MissingTool, Report},
    single_file,
    test_commands::Sweeps,
    test_output::run_tests,
};

/// A part of the checks that can run on a machine of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    Lints,
    Native,
    Browser,
}

impl FromStr for Part {
    type Err = Error;

    fn from_str(name: &str) -> Result<Self> {
        match name {
            "lints" => Ok(Self::Lints),
            "native" => Ok(Self::Native),
            "browser" => Ok(Self::Browser),
            _ => bail!("expected lints, native or browser"),
        }
    }
}

/// The checks to run.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Suite {
    /// The only part to run. `None` runs all parts.
    pub(crate) part: Option<Part>,
    /// Whether to run the checks that a release must pass (`--all`).
    pub(crate) is_release: bool,
    /// The seed at which the sweeps start (`--seed`).
    pub(crate) seed: Option<u64>,
}

/// The tools that the steps need. Each is `None` if no step needs it, or if it is missing and
/// cannot be installed.
#[derive(Default)]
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

impl Suite {
    /// Runs every step that can run on this machine, even after a failure, and prints a summary.
    pub(crate) fn run(self) -> Result<()> {
        let mut report = Report::new(if self.is_release {
            MissingTool::Fail
        } else {
            MissingTool::from_ci(env::var("CI").ok().as_deref())
        });
        if let Some(tools) = report.step("set-up", |report| Ok(self.set_up(report))) {
            self.steps(&tools, &mut report);
        }
        println!("\n== summary\n{}", report.summary());
        if let Some(seed) = self.seed {
            let all = if self.is_release { " --all" } else { "" };
            println!("To try the same seeds again, run `cargo xtask test{all} --seed {seed}`.");
        }
        report.result()
    }

    fn has(self, part: Part) -> bool {
        self.part.is_none_or(|only| only == part)
    }

    fn sweeps(self) -> Sweeps {
        Sweeps { is_full: self.is_release, first_seed: self.seed }
    }

    /// Finds or installs the tools, and records the steps that cannot run without a missing tool.
    fn set_up(self, report: &mut Report) -> Tools {
        let mut tools = Tools::default();
        if self.has(Part::Lints) {
            tools.rustfmt = report.require("format", ensure_component("cargo-fmt", "rustfmt"));
            tools.clippy = report.require("lints", ensure_component("cargo-clippy", "clippy"));
            tools.npm = report.require("JavaScript lints", js_lints::ensure_npm());
        }
        if self.has(Part::Native) {
            tools.etcd_scripts = report.require("etcd's scripts", etcd::find_scripts());
            tools.etcd_path = report.require("tests with etcd", etcd::find_or_install());
        }
        if self.has(Part::Lints) || self.has(Part::Browser) {
            tools.wasm_target = report.require("page and its lints", page::ensure_target());
        }
        if self.has(Part::Browser) {
            tools.browser = report.require("browser tests", find_browser_and_npm());
        }
        tools
    }

    fn steps(self, tools: &Tools, report: &mut Report) {
        let builds_site = self.has(Part::Browser) && tools.wasm_target.is_some();
        thread::scope(|threads| {
            if builds_site {
                // This uses the cores that the other steps leave idle. The step "page" reports
                // errors.
                threads.spawn(dist::compile);
            }
            if self.has(Part::Lints) {
                self.lint_steps(tools, report);
            }
            if self.has(Part::Native) {
                self.native_steps(report);
            }
        });
        let site = thread::scope(|threads| {
            // The tests with a real cluster mostly wait, and assembling the site takes one core.
            let build = builds_site.then(|| threads.spawn(move || self.build_site()));
            if self.has(Part::Native) {
                let mut command = self.ignored_tests(tools);
                report.step("ignored tests", |report| run_tests(&mut command, report));
            }
            let build = build?;
            report.step("page", |_| build.join().expect("the build does not panic"))
        });
        if site.is_none() && tools.browser.is_some() {
            report.record_skipped("browser tests: they need the step \"page\" to pass");
        }
        if let Some(browser) = site.and(tools.browser.as_ref()) {
            let mut command = self.sweeps().browser_tests(browser, "chromium");
            report.step("browser tests", |report| run_tests(&mut command, report));
            if self.is_release {
                extras::browser_steps(browser, report);
            }
        }
        if !self.is_release {
            report.record_skipped(
                "full sweeps, slow browser tests, other browsers, site generators and packages: \
                 run `cargo xtask test --all`",
            );
        }
    }

    fn lint_steps(self, tools: &Tools, report: &mut Report) {
        if tools.rustfmt.is_some() {
            report.step("format", |_| lints::check_format());
        }
        if tools.npm.is_some() {
            report.step("JavaScript lints", |_| js_lints::check());
        }
        if tools.clippy.is_some() {
            report.step("lints", |_| {
                let wasm = tools.wasm_target.map(|()| lints::run_clippy_for_wasm());
                all(wasm.into_iter().chain([lints::run_clippy()]))
            });
        }
        if self.is_release {
            extras::lint_steps(report);
        }
    }

    fn native_steps(self, report: &mut Report) {
        let sweeps = self.sweeps();
        report.step("native tests", |report| run_tests(&mut sweeps.native_tests(), report));
        if !sweeps.is_full {
            // Each of these files stands for what users have stored, so no change may skip one.
            let mut command = sweeps.released_tests();
            report.step("released samples", |report| run_tests(&mut command, report));
        }
    }

    /// Returns the command for the ignored tests. It leaves out by name those that need something
    /// missing, so a test with another name runs and is never forgotten.
    fn ignored_tests(self, tools: &Tools) -> Command {
        let mut command = self.sweeps().ignored_tests();
        if tools.etcd_scripts.is_none() {
            command.arg("--skip=etcd_scripts");
        }
        match &tools.etcd_path {
            Some(path) => command.env("PATH", path),
            None => command.arg("--skip=live::"),
        };
        command
    }

    fn build_site(self) -> Result<()> {
        let binaries = if self.has(Part::Native) {
            Binaries::BuiltByTests(self.sweeps())
        } else {
            Binaries::BuildOnDemand
        };
        single_file::write(&dist::build(None, binaries)?, None)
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
