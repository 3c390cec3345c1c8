//! Runs ESLint on the JavaScript files, and TypeScript on those that start with `// @ts-check`.

use crate::workspace::root;
use std::{fs, process::Command};

use anyhow::{Result, ensure};

use crate::{
    page::target_dir,
    process::{all, is_installed, node_program, run},
};

const PACKAGES: [&str; 4] =
    ["eslint@10.18.0", "@eslint/js@10.0.1", "globals@17.16.0", "typescript@7.1.2"];

const ESLINT_CONFIG: &str = "eslint.config.mjs";

/// Fails with advice if npm is missing.
pub(crate) fn ensure_npm() -> Result<()> {
    ensure!(is_installed(node_program("npm")), "install Node.js 26 or later with npm");
    Ok(())
}

/// Installs the tools in the target directory, and fails on any warning or type error.
pub(crate) fn check() -> Result<()> {
    let (tools, configs) = (target_dir().join("js-lints"), root().join("xtask/js"));
    fs::create_dir_all(&tools)?;
    run(Command::new(node_program("npm"))
        .args(["install", "--prefer-offline", "--ignore-scripts"])
        .args(["--no-audit", "--no-fund", "--no-package-lock", "--prefix"])
        .arg(&tools)
        .args(PACKAGES))?;
    // Node.js resolves the imports of the configuration from the directory that contains it.
    fs::copy(configs.join(ESLINT_CONFIG), tools.join(ESLINT_CONFIG))?;
    let tool = |name| Command::new(tools.join("node_modules/.bin").join(node_program(name)));
    all([
        run(tool("eslint")
            .current_dir(root())
            .args(["--max-warnings=0", "--config"])
            .arg(tools.join(ESLINT_CONFIG))),
        run(tool("tsc").arg("--project").arg(configs)),
    ])
}
