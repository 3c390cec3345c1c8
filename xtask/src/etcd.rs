//! Finds what the ignored native tests need: etcd's test scripts, and etcd itself.

use crate::workspace::root;
use std::{env, ffi::OsString, fs, path::Path, process::Command};

use anyhow::{Result, ensure};

use crate::{apt, page::target_dir, process::output};

/// The environment variable that names the directory of etcd's scripts.
const SCRIPTS: &str = "RAFTGLASS_ETCD_SCRIPTS";

/// Fails unless [`SCRIPTS`] names a directory. The tests check its contents.
pub(crate) fn find_scripts() -> Result<()> {
    let dir = env::var_os(SCRIPTS).filter(|dir| !dir.is_empty());
    ensure!(
        dir.is_some_and(|dir| root().join(dir).is_dir()),
        "set {SCRIPTS} to a checkout of etcd-io/raft, as CONTRIBUTING.md describes"
    );
    Ok(())
}

/// Returns a value for `PATH` that has `etcd` and `etcdctl`. Missing programs are unpacked into the
/// target directory, because installing Debian's package would start etcd as a service.
pub(crate) fn find_or_install() -> Result<OsString> {
    ensure!(cfg!(unix), "the tests send Unix signals; on Windows, use WSL");
    let dir = target_dir().join("etcd");
    let path = env::var_os("PATH").unwrap_or_default();
    let path = env::join_paths(env::split_paths(&path).chain([dir.join("usr/bin")]))?;
    if !is_on(&path)
        && let Err(error) = unpack(&dir)
    {
        println!("Cannot install etcd: {error:#}");
    }
    ensure!(
        is_on(&path),
        "put etcd and etcdctl on PATH (Debian: etcd-server and etcd-client; Homebrew: etcd)"
    );
    Ok(path)
}

fn is_on(path: &OsString) -> bool {
    let runs = |program, arg| output(Command::new(program).arg(arg).env("PATH", path)).is_ok();
    runs("etcd", "--version") && runs("etcdctl", "version")
}

/// Unpacks Debian's packages into `dir` when running as root on Debian. Does nothing elsewhere.
fn unpack(dir: &Path) -> Result<()> {
    if !apt::is_available() {
        return Ok(());
    }
    let downloads = dir.join("downloads");
    fs::create_dir_all(&downloads)?;
    apt::download(&["etcd-server", "etcd-client"], &downloads)?;
    for package in fs::read_dir(&downloads)? {
        let package = package?.path();
        output(Command::new("dpkg-deb").arg("--extract").args([&package, dir]))?;
    }
    Ok(fs::remove_dir_all(downloads)?)
}
