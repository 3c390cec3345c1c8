//! The additional steps of `cargo xtask test --all`, for releases and the weekly run: other
//! browsers, site generators, trunk, documentation and packages.

use crate::workspace::root;
use std::{env, ffi::OsString, path::PathBuf, process::Command};

use anyhow::Result;

use crate::{
    apt::install,
    browser::Browser,
    output_dir,
    page::target_dir,
    process::{all, cargo, node_program, output, run},
    report::Report,
    test_commands::Sweeps,
    test_output::run_tests,
};

/// The latest release of the newest series of trunk that `Trunk.toml` accepts. A test checks that
/// the docs name the same.
pub(crate) const TRUNK: &str = "trunk@~0.22";

/// The other browsers and the site generators that come from Debian's packages.
pub(crate) const DEBIAN_PACKAGES: [&str; 6] =
    ["firefox-esr", "webkit2gtk-driver", "xvfb", "hugo", "jekyll", "pandoc"];

/// Programs from crates.io, which Debian does not package. geckodriver drives Firefox.
const CRATES: [&str; 3] = [TRUNK, "geckodriver@0.37.1", "mdbook@0.5.4"];

/// Site generators from PyPI, each after its program. Jupyter Book also installs Sphinx. Its
/// version 2 is another program, whose pages can embed only an iframe.
const PYTHON_PACKAGES: [(&str, &str); 3] = [
    ("mkdocs", "mkdocs==1.6.1"),
    ("jupyter-book", "jupyter-book==1.0.4.post1"),
    ("quarto", "quarto-cli==1.11.10"),
];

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

/// Checks the documentation and the packages of the crates.
pub(crate) fn lint_steps(report: &mut Report) {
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
}

/// Installs more tools, and tests the site with them.
pub(crate) fn browser_steps(browser: &Browser, report: &mut Report) {
    report.step("more tools", |_| install_tools());
    report.step("trunk", |report| test_trunk_build(browser, report));
    report.step("compatibility", |report| {
        let mut command = Sweeps::default().browser_tests(browser, "compat");
        run_tests(command.envs(tools_env()?), report)
    });
}

/// Builds the site with trunk in both profiles, and tests the app and the logs page of each build.
fn test_trunk_build(browser: &Browser, report: &mut Report) -> Result<()> {
    let dist = target_dir().join("trunk");
    for flag in [None, Some("--release")] {
        let mut build = Command::new("trunk");
        build.arg("build").args(flag).arg("--dist").arg(&dist);
        run(build.envs(tools_env()?).current_dir(root()))?;
        output_dir::check(&dist)?;
        let mut tests = Sweeps::default().browser_tests(browser, "chromium");
        run_tests(tests.args(["one_entry::", "logs::"]).env("RAFTGLASS_DIST", &dist), report)?;
    }
    Ok(())
}

/// Returns the directory for these tools. It is cargo's `CARGO_TARGET_TMPDIR`, so the sites that
/// the tests write there find the Node.js packages.
fn tools_dir() -> PathBuf {
    target_dir().join("tmp")
}

/// Returns the environment variables with which a command finds the tools.
fn tools_env() -> Result<[(&'static str, OsString); 2]> {
    let path = env::var_os("PATH").unwrap_or_default();
    let dirs = ["bin", "python/bin", "node_modules/.bin"].map(|dir| tools_dir().join(dir));
    let path = env::join_paths(dirs.into_iter().chain(env::split_paths(&path)))?;
    Ok([("PATH", path), ("PYTHONPATH", tools_dir().join("python").into())])
}

/// Installs the missing tools. Debian's packages need root, so a test might still find one missing.
fn install_tools() -> Result<()> {
    let variables = tools_env()?;
    let is_missing = |program: &str| {
        output(Command::new(program).arg("--version").envs(variables.clone())).is_err()
    };
    let mut results = vec![install(&DEBIAN_PACKAGES)];
    for package in CRATES {
        if package.split_once('@').is_some_and(|(program, _)| is_missing(program)) {
            let arguments = ["install", "--locked", package, "--root"];
            results.push(run(cargo().args(arguments).arg(tools_dir())));
        }
    }
    let mut packages = Vec::from(PYTHON_PACKAGES);
    packages.retain(|(program, _)| is_missing(program));
    if !packages.is_empty() {
        let mut pip = Command::new("python3");
        pip.args(["-m", "pip", "install", "--quiet", "--upgrade", "--target"])
            .arg(tools_dir().join("python"))
            .args(packages.iter().map(|(_, package)| package));
        results.push(run(&mut pip));
    }
    for (dir, packages) in
        [(tools_dir(), &NODE_PACKAGES[..]), (root().join("examples/reveal"), &[])]
    {
        let mut npm = Command::new(node_program("npm"));
        npm.args(["install", "--ignore-scripts", "--no-audit", "--no-fund", "--no-package-lock"])
            .arg("--prefix")
            .arg(dir)
            .args(packages);
        results.push(run(&mut npm));
    }
    all(results)
}
