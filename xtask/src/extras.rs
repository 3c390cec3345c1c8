//! The additional steps of `cargo xtask test --all`, for releases and the weekly run: the
//! exhaustive browser tests, other browsers, site generators, documentation and packages.

use crate::workspace::root;
use std::{env, path::PathBuf, process::Command};

use anyhow::{Result, ensure};

use crate::{
    apt::install,
    browser::Browser,
    output_dir,
    page::target_dir,
    process::{cargo, is_installed, node_program, run},
    report::Report,
    suite::{ALL, browser_tests},
};

/// The version of trunk to install. A test checks that `Trunk.toml`, the workflows and the docs
/// name the same version.
pub(crate) const TRUNK_VERSION: &str = "0.22.1";

/// The other browsers and the site generators that come from Debian's packages.
pub(crate) const DEBIAN_PACKAGES: [&str; 6] =
    ["firefox-esr", "webkit2gtk-driver", "xvfb", "hugo", "jekyll", "pandoc"];

/// Firefox's WebDriver server, which distributions do not package.
const GECKODRIVER: &str = "geckodriver@0.37.1";

/// Site generators from PyPI. Jupyter Book also installs Sphinx.
const PYTHON_PACKAGES: [&str; 2] = ["mkdocs==1.6.1", "jupyter-book==1.0.4.post1"];

/// Site generators from npm with their peer dependencies, and TypeScript to check the JSX types.
const NODE_PACKAGES: [&str; 9] = [
    "vitepress@1.6.4",
    "@docusaurus/core@3.10.2",
    "@docusaurus/plugin-content-pages@3.10.2",
    "@docusaurus/theme-classic@3.10.2",
    "react@19.3.1",
    "react-dom@19.3.1",
    "@marp-team/marp-cli@4.5.1",
    "@types/react@19.3.5",
    "typescript@7.1.2",
];

/// Runs the additional steps. Without a `browser`, runs only those that need none.
pub(crate) fn steps(browser: Option<&Browser>, report: &mut Report) {
    report.step("documentation", |_| {
        let mut doc = cargo();
        doc.args(["doc", "--workspace", "--no-deps"]);
        run(doc.env("RUSTDOCFLAGS", "-D warnings"))
    });
    report.step("package", |_| {
        // The macro crate is in no registry, so it has to be packaged in the same command.
        let packages = ["--package=raft-core", "--package=raft-core-traced"];
        run(cargo().args(["package", "--quiet", "--allow-dirty"]).args(packages))
    });
    let Some(browser) = browser else {
        let what = "the trunk build, other browsers and site generators";
        return report.record_skipped(format!("{what}: they run only with the browser tests"));
    };
    if report.require("trunk", find_trunk()).is_some() {
        report.step("trunk", |report| test_trunk_build(browser, report));
    }
    report.step("more tools", |_| install_tools());
    // The tests of these browsers skip themselves, which must not let a release pass in CI.
    report.require("Firefox", find_firefox());
    report.require("WebKit", find_webkit());
    report.step("all browser tests", |report| {
        browser_tests(browser, "chromium", "", &[(ALL, "1".into())], report)
    });
    report.step("compatibility", |report| {
        let path = env::var_os("PATH").unwrap_or_default();
        let dirs = ["bin", "python/bin", "node_modules/.bin"].map(|dir| tools_dir().join(dir));
        let path = env::join_paths(dirs.into_iter().chain(env::split_paths(&path)))?;
        let variables = [("PATH", path), ("PYTHONPATH", tools_dir().join("python").into())];
        browser_tests(browser, "compat", "", &variables, report)
    });
}

fn find_trunk() -> Result<()> {
    ensure!(is_installed("trunk"), "run `cargo install --locked trunk@{TRUNK_VERSION}`");
    Ok(())
}

fn find_firefox() -> Result<()> {
    let has_browser = ["firefox", "firefox-esr"].into_iter().any(is_installed);
    ensure!(has_browser, "install Firefox (Debian: firefox-esr)");
    ensure!(has_geckodriver(), "run `cargo install --locked {GECKODRIVER}`");
    Ok(())
}

fn has_geckodriver() -> bool {
    is_installed("geckodriver") || is_installed(tools_dir().join("bin/geckodriver"))
}

/// Looks for the files on PATH, because [`is_installed`] needs a program that accepts `--version`.
fn find_webkit() -> Result<()> {
    let path = env::var_os("PATH").unwrap_or_default();
    for (program, package) in [("WebKitWebDriver", "webkit2gtk-driver"), ("Xvfb", "xvfb")] {
        let is_found = env::split_paths(&path).any(|dir| dir.join(program).is_file());
        ensure!(is_found, "put {program} on PATH (Debian and Ubuntu: {package})");
    }
    Ok(())
}

/// Builds the site with trunk in both profiles, and tests the app and the logs page of each build.
fn test_trunk_build(browser: &Browser, report: &mut Report) -> Result<()> {
    let dist = target_dir().join("trunk");
    for flag in [None, Some("--release")] {
        let mut build = Command::new("trunk");
        build.arg("build").args(flag).arg("--dist").arg(&dist);
        run(build.current_dir(root()))?;
        output_dir::check(&dist)?;
        let variables = [("RAFTGLASS_DIST", dist.clone().into())];
        for filter in ["one_entry::", "logs::"] {
            browser_tests(browser, "chromium", filter, &variables, report)?;
        }
    }
    Ok(())
}

/// Returns the directory for optional tools. It is cargo's `CARGO_TARGET_TMPDIR`, so the sites that
/// the tests write there find the Node.js packages.
fn tools_dir() -> PathBuf {
    target_dir().join("tmp")
}

/// Installs optional tools. A failure is only printed, because the tests report what they skip.
fn install_tools() -> Result<()> {
    let warn_on_error = |result: Result<()>| {
        result.unwrap_or_else(|error| println!("Continuing without this tool: {error:#}"))
    };
    warn_on_error(install(&DEBIAN_PACKAGES));
    if !has_geckodriver() {
        warn_on_error(run(cargo()
            .args(["install", "--locked", GECKODRIVER, "--root"])
            .arg(tools_dir())));
    }
    if !tools_dir().join("python").exists() {
        let mut pip = Command::new("python3");
        pip.args(["-m", "pip", "install", "--quiet", "--target"])
            .arg(tools_dir().join("python"))
            .args(PYTHON_PACKAGES);
        warn_on_error(run(&mut pip));
    }
    for (dir, packages) in
        [(tools_dir(), &NODE_PACKAGES[..]), (root().join("examples/reveal"), &[])]
    {
        if !dir.join("node_modules").exists() {
            let mut npm = Command::new(node_program("npm"));
            npm.args([
                "install",
                "--ignore-scripts",
                "--no-audit",
                "--no-fund",
                "--no-package-lock",
                "--prefix",
            ])
            .arg(&dir)
            .args(packages);
            warn_on_error(run(&mut npm));
        }
    }
    Ok(())
}
