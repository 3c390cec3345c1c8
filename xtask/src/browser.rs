//! Finds Chromium and its driver, or installs them.

use std::{
    env,
    ffi::OsString,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Result, anyhow, ensure};
use walkdir::WalkDir;

use crate::{apt::install, page::target_dir, process::is_installed};

/// The browsers to look for, in order of preference. The headless shell draws no window, which
/// almost halves the test time. It needs its full path, because the command on Debian's PATH is a
/// wrapper script that keeps running after the browser is killed.
const BROWSERS: [&str; 8] = [
    "chrome-headless-shell",
    "/usr/lib/chromium/chromium-headless-shell",
    "chromium",
    "chromium-browser",
    "google-chrome",
    "chrome",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
];
const DRIVERS: [&str; 2] = ["chromedriver", "chromium.chromedriver"];

/// The advice for Windows. The tests pass file descriptors to the browser through a shell script.
const NEEDS_UNIX: &str = "Chromium is started through a Unix shell; on Windows, use WSL";

/// The paths of a Chromium browser and its driver.
#[derive(Debug)]
pub(crate) struct Browser {
    browser: OsString,
    driver: OsString,
}

impl Browser {
    /// Finds a browser and its driver, first installing them if they are missing and that is
    /// possible. The error says how to install them.
    pub(crate) fn find_or_install() -> Result<Self> {
        ensure!(cfg!(unix), NEEDS_UNIX);
        if !can_read_printed_lecture()
            && let Err(error) = install(&["poppler-utils", "fontconfig", "fonts-noto-cjk"])
        {
            println!("Cannot install Poppler and a Chinese font: {error:#}");
        }
        let downloads = target_dir().join("browsers");
        if let Some(found) = Self::find(&downloads)? {
            return Ok(found);
        }
        if let Err(error) = install(&["chromium-headless-shell", "chromium-driver"]) {
            println!("Cannot install Chromium: {error:#}");
        }
        Self::find(&downloads)?.ok_or_else(|| anyhow!(advice(&downloads)))
    }

    /// Looks in `downloads` and on PATH. Fails if a variable names a program that does not run.
    fn find(downloads: &Path) -> Result<Option<Self>> {
        let mut dirs = download_dirs(downloads);
        dirs.extend(env::split_paths(&env::var_os("PATH").unwrap_or_default()));
        let find = |variable: &str, names: &[&str]| match env::var_os(variable) {
            None => Ok(find_program(names, &dirs)),
            Some(program) if is_installed(&program) => Ok(Some(program)),
            Some(program) => Err(anyhow!(
                "{variable} is {program:?}, which does not run; correct or unset the variable"
            )),
        };
        let found = find("CHROME", &BROWSERS)?.zip(find("CHROMEDRIVER", &DRIVERS)?);
        Ok(found.map(|(browser, driver)| Self { browser, driver }))
    }

    /// Sets the environment variables that select the browser.
    pub(crate) fn set_env<'a>(&self, command: &'a mut Command) -> &'a mut Command {
        command.env("CHROME", &self.browser).env("CHROMEDRIVER", &self.driver)
    }
}

/// One test reads the text of a PDF with Poppler. Chromium leaves out text that it has no font for.
fn can_read_printed_lecture() -> bool {
    let chinese_fonts = Command::new("fc-list").arg(":lang=zh").output();
    let has_font = chinese_fonts.is_ok_and(|it| !it.stdout.is_empty());
    has_font && Command::new("pdftotext").arg("-v").output().is_ok()
}

/// Returns the commands that install a browser. Chrome for Testing goes into `downloads`.
fn advice(downloads: &Path) -> String {
    let download = |name: &str| {
        let dir = downloads.display();
        format!("npx @puppeteer/browsers install {name}@stable --path '{dir}'")
    };
    format!(
        "install Chromium or Chrome, and the chromedriver of the same version:
  Debian          sudo apt-get install chromium-headless-shell chromium-driver
  Fedora          sudo dnf install chromium chromedriver
  macOS, Ubuntu,  {}
  or without root {}
Set CHROME and CHROMEDRIVER to use programs that are not on PATH.",
        download(BROWSERS[0]),
        download(DRIVERS[0]),
    )
}

/// Returns the directories of the programs that `@puppeteer/browsers` has put into `downloads` as
/// `NAME/PLATFORM-VERSION/NAME-PLATFORM/NAME`, with the highest version first.
fn download_dirs(downloads: &Path) -> Vec<PathBuf> {
    let entries = WalkDir::new(downloads).min_depth(3).max_depth(3);
    let entries = entries.into_iter().flatten();
    let mut dirs: Vec<_> = entries.map(|entry| entry.into_path()).collect();
    dirs.sort_by(|a, b| b.cmp(a));
    dirs
}

/// Returns the first of `names` in `dirs` that runs. The result includes the directory, because
/// chromedriver ignores PATH.
fn find_program(names: &[&str], dirs: &[PathBuf]) -> Option<OsString> {
    let files = names.iter();
    let mut files = files.flat_map(|name| dirs.iter().map(move |dir| dir.join(name)));
    let found = files.find(|file| file.is_file() && is_installed(file));
    found.map(Into::into)
}

#[cfg(all(test, unix))]
mod tests {
    use std::{fs, os::unix::fs::symlink, process};

    use super::*;

    #[test]
    fn the_programs_that_the_advice_downloads_are_found() -> Result<()> {
        let downloads = env::temp_dir().join(format!("raftglass-browsers-{}", process::id()));
        // Any program that accepts `--version` can act as the browser.
        let program = env!("CARGO");
        for names in [&BROWSERS[..], &DRIVERS] {
            let name = names[0];
            let command = format!("install {name}@stable --path '{}'", downloads.display());
            assert!(advice(&downloads).contains(&command));
            let dirs = ["155.0.1", "156.0.1"]
                .map(|version| downloads.join(format!("{name}/mac_arm-{version}/{name}-mac")));
            for dir in &dirs {
                fs::create_dir_all(dir)?;
                symlink(program, dir.join(name))?;
            }
            let found = find_program(names, &download_dirs(&downloads));
            assert_eq!(found, Some(dirs[1].join(name).into()));
        }
        Ok(fs::remove_dir_all(downloads)?)
    }
}
