//! Compiles the `cli` and `bench` sources of earlier releases against the current libraries. They
//! represent any program that was written against those releases.

use std::{fs, path::Path, process::Command};

use anyhow::{Context, Result};

use crate::{
    page::{root, target_dir},
    process::{cargo, output_bytes, run},
};

/// The commits of the releases whose library API must keep compiling. 5858931 is not listed,
/// because its programs use the removed internal crate `sim`. Later releases are not listed either,
/// because their `cli` uses internal crates, which can change.
const RELEASES: [&str; 3] = ["4d8aadc", "d1e02c7", "61b4281e"];

/// The directories taken from a release. The build script of `cli` reads `challenges`, and
/// `bench` includes the recording.
const DIRECTORIES: [&str; 4] = ["cli", "bench", "challenges", "etcd-logs/tests/recordings/killed"];

/// Fails if the sources of a release no longer compile.
pub(crate) fn check() -> Result<()> {
    let manifest = fs::read_to_string(root().join("Cargo.toml"))?;
    // The releases share one directory. In separate directories their packages would still have the
    // same fingerprint, and cargo would skip the second release as already checked.
    let dir = target_dir().join("released");
    for release in RELEASES {
        if dir.exists() {
            fs::remove_dir_all(&dir)?;
        }
        extract(release, &dir).with_context(|| {
            format!("cannot read {release}; in a shallow clone, run `git fetch --unshallow`")
        })?;
        fs::write(dir.join("Cargo.toml"), workspace_manifest(&manifest)?)?;
        fs::copy(root().join("Cargo.lock"), dir.join("Cargo.lock"))?;
        let mut command = cargo();
        command
            .current_dir(&dir)
            .args(["check", "--workspace", "--all-features", "--target-dir"])
            .arg(target_dir());
        run(&mut command).with_context(|| format!("the sources of {release} do not compile"))?;
    }
    Ok(())
}

/// Writes the [`DIRECTORIES`] of a commit into `dir`.
fn extract(commit: &str, dir: &Path) -> Result<()> {
    let git = |args: &[&str]| output_bytes(Command::new("git").current_dir(root()).args(args));
    let list = [&["ls-tree", "-r", "--name-only", commit][..], &DIRECTORIES].concat();
    for name in String::from_utf8(git(&list)?)?.lines() {
        let file = dir.join(name);
        fs::create_dir_all(file.parent().unwrap_or(dir))?;
        fs::write(file, git(&["show", &format!("{commit}:{name}")])?)?;
    }
    Ok(())
}

/// Returns a workspace manifest for the extracted programs. It has the shared package fields and
/// dependencies of the `current` manifest, with paths that lead to the current libraries.
fn workspace_manifest(current: &str) -> Result<String> {
    let start = current.find("[workspace.package]");
    let end = current.find("[workspace.lints");
    let (start, end) = start.zip(end).context("Cargo.toml has unexpected sections")?;
    let root = root().display().to_string().replace('\\', "/");
    let shared = current[start..end].replace("path = \"", &format!("path = \"{root}/"));
    Ok(format!(
        "[workspace]\nresolver = \"3\"\nmembers = [\"cli\", \"bench\"]\n\n\
         {shared}[workspace.lints.rust]\ndeprecated = \"allow\"\n"
    ))
}
