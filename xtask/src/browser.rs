//! Finds Chromium and its driver, or installs them.

use std::{env, ffi::OsString, path::Path, process::Command};

use anyhow::{Context, Result};

use crate::process::{is_installed, output, run};

/// The browsers to look for, in order of preference. The headless shell draws no window, which
/// almost halves the test time. It needs its full path, because the command on Debian's PATH is a
/// wrapper script that keeps running after the browser is killed.
const BROWSERS: [&str; 7] = [
    "/usr/lib/chromium/chromium-headless-shell",
    "chromium",
    "chromium-browser",
    "google-chrome",
    "chrome",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
];
const DRIVERS: [&str; 2] = ["chromedriver", "chromium.chromedriver"];

const ADVICE: &str = "\
the browser tests need Chromium or Chrome and the chromedriver of the same version:
  Debian   sudo apt-get install chromium-headless-shell chromium-driver
  Fedora   sudo dnf install chromium chromedriver
  macOS    brew install --cask chromium chromedriver
  others   npx @puppeteer/browsers install chrome@stable, and chromedriver@stable
The variables CHROME and CHROMEDRIVER name programs that are not on PATH. `cargo test` runs everything that needs no browser.";

/// The paths of a Chromium browser and its driver.
#[derive(Debug)]
pub(crate) struct Browser {
    browser: OsString,
    driver: OsString,
}

impl Browser {
    /// Finds a browser and its driver, first installing them if they are missing and that is
    /// possible.
    pub(crate) fn find_or_install() -> Result<Self> {
        if let Some(found) = Self::find() {
            return Ok(found);
        }
        install(&["chromium-headless-shell", "chromium-driver"])?;
        Self::find().context(ADVICE)
    }

    fn find() -> Option<Self> {
        Some(Self {
            browser: find_program("CHROME", &BROWSERS)?,
            driver: find_program("CHROMEDRIVER", &DRIVERS)?,
        })
    }

    /// Sets the environment variables that select the browser.
    pub(crate) fn set_env<'a>(&self, command: &'a mut Command) -> &'a mut Command {
        command
            .env("CHROME", &self.browser)
            .env("CHROMEDRIVER", &self.driver)
    }
}

/// Returns the program named by the environment variable, or else the first of `names` on PATH that
/// runs. The path is absolute, because chromedriver ignores PATH.
fn find_program(variable: &str, names: &[&str]) -> Option<OsString> {
    env::var_os(variable).or_else(|| {
        let path = env::var_os("PATH")?;
        let dirs: Vec<_> = env::split_paths(&path).collect();
        let mut files = names.iter().flat_map(|name| {
            dirs.iter()
                .map(move |dir| dir.join(format!("{name}{}", env::consts::EXE_SUFFIX)))
        });
        files
            .find(|file| file.is_file() && is_installed(file))
            .map(Into::into)
    })
}

/// Installs Debian packages when running as root on Debian. Does nothing elsewhere.
pub(crate) fn install(packages: &[&str]) -> Result<()> {
    let is_root = output(Command::new("id").arg("-u")).is_ok_and(|id| id.trim() == "0");
    if !Path::new("/etc/debian_version").exists() || !is_root {
        return Ok(());
    }
    println!("Installing {} with apt-get.", packages.join(" and "));
    let apt = |args: &[&str]| {
        let mut apt = Command::new("apt-get");
        run(apt.env("DEBIAN_FRONTEND", "noninteractive").args(args))
    };
    apt(&["update", "-qq"])?;
    apt(&[
        &["install", "-y", "-qq", "--no-install-recommends"],
        packages,
    ]
    .concat())
}
