//! The additional steps of `cargo xtask test --all`, for releases and the weekly run: every combination in the stories, other
//! browsers, the site generators of the examples, documentation and packages.

use std::{env, path::PathBuf, process::Command};

use anyhow::Result;

use crate::{
    browser::{Browser, install},
    page::{root, target_dir},
    process::{cargo, run, runs},
    report::Report,
    suite::{ALL, stories},
};

/// The driver of Firefox, which distributions do not package.
const GECKODRIVER: &str = "geckodriver@0.37.1";

/// Site generators from PyPI; the second brings Sphinx.
const PYTHON: [&str; 2] = ["mkdocs==1.6.1", "jupyter-book==1.0.4.post1"];

/// Site generators from npm, and what they leave to the site.
const NODE: [&str; 6] = [
    "vitepress@1.6.4",
    "@docusaurus/core@3.10.2",
    "@docusaurus/plugin-content-pages@3.10.2",
    "@docusaurus/theme-classic@3.10.2",
    "react@19.2.0",
    "react-dom@19.2.0",
];

pub(crate) fn steps(browser: &Browser, report: &mut Report) -> Result<()> {
    if runs("trunk") {
        report.step("trunk", || trunk(browser))?;
    } else {
        report.skipped("the page as trunk builds it: there is no trunk");
    }
    report.step("documentation", || {
        let mut doc = cargo();
        doc.args(["doc", "--workspace", "--no-deps"]);
        run(doc.env("RUSTDOCFLAGS", "-D warnings"))
    })?;
    report.step("package", || {
        run(cargo().args(["package", "--quiet", "--package=raft-core", "--allow-dirty"]))
    })?;
    report.step("more tools", install_tools)?;
    report.step("all stories", || {
        stories(browser, "chromium", "", &[(ALL, "1".into())])
    })?;
    report.step("elsewhere", || {
        let path = env::var_os("PATH").unwrap_or_default();
        let dirs = ["bin", "python/bin", "node_modules/.bin"].map(|dir| tools().join(dir));
        let path = env::join_paths(dirs.into_iter().chain(env::split_paths(&path)))?;
        let variables = [
            ("PATH", path),
            ("PYTHONPATH", tools().join("python").into()),
        ];
        stories(browser, "compat", "", &variables)
    })
}

/// Builds the page with trunk, from the same files, and plays the first story with it.
fn trunk(browser: &Browser) -> Result<()> {
    let dist = target_dir().join("trunk");
    let mut build = Command::new("trunk");
    build.args(["build", "--release", "--dist"]).arg(&dist);
    run(build
        .current_dir(root())
        .env_remove("RUSTC_WORKSPACE_WRAPPER"))?;
    stories(
        browser,
        "chromium",
        "one_entry",
        &[("RAFTGLASS_DIST", dist.into())],
    )
}

/// The folder that cargo names to integration tests: packages of Node.js are found by the sites that the tests write there.
fn tools() -> PathBuf {
    target_dir().join("tmp")
}

/// Installs optional tools. A failure is only printed, because the tests report what they skip.
fn install_tools() -> Result<()> {
    let show = |result: Result<()>| {
        result.unwrap_or_else(|error| println!("Going on without it: {error:#}"))
    };
    show(install(&[
        "firefox-esr",
        "webkit2gtk-driver",
        "xvfb",
        "hugo",
        "jekyll",
    ]));
    if !runs("geckodriver") && !runs(tools().join("bin/geckodriver")) {
        show(run(cargo()
            .args(["install", "--locked", GECKODRIVER, "--root"])
            .arg(tools())));
    }
    if !tools().join("python").exists() {
        let mut pip = Command::new("python3");
        pip.args(["-m", "pip", "install", "--quiet", "--target"])
            .arg(tools().join("python"))
            .args(PYTHON);
        show(run(&mut pip));
    }
    for (folder, packages) in [(tools(), &NODE[..]), (root().join("examples/reveal"), &[])] {
        if !folder.join("node_modules").exists() {
            let mut npm = Command::new("npm");
            npm.args([
                "install",
                "--ignore-scripts",
                "--no-audit",
                "--no-fund",
                "--no-package-lock",
                "--prefix",
            ])
            .arg(&folder)
            .args(packages);
            show(run(&mut npm));
        }
    }
    Ok(())
}
