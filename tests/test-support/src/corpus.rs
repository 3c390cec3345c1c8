//! Loads the test scripts of this project and of etcd.
//!
//! etcd's scripts are not in this repository. A test that reads them is `#[ignore]`d and has
//! `etcd_scripts` in its name, by which `cargo xtask test` leaves it out if they are missing.
use std::path::{Path, PathBuf};

/// The environment variable that names the directory of etcd's scripts.
const VARIABLE: &str = "RAFTGLASS_ETCD_SCRIPTS";

/// The name of a suite, its directory, and the number of scripts that it must have at least.
type Suite = (&'static str, &'static str, usize);

/// A checkout of etcd-io/raft must have every script of the commit that `raft-core` follows.
const CHECKOUT: [Suite; 3] = [
    ("interaction", "testdata", 28),
    ("quorum", "quorum/testdata", 4),
    ("confchange", "confchange/testdata", 9),
];

/// A directory of copies may have a selection of the scripts.
const COPIES: [Suite; 3] =
    [("interaction", "interaction", 17), ("quorum", "quorum", 3), ("confchange", "confchange", 6)];

/// A script's path and text.
pub type ScriptFile = (PathBuf, String);

/// Returns this project's scripts in a subdirectory of `sim/tests/testdata`; `""` means that
/// directory itself.
pub fn own_scripts(directory: &str) -> Vec<ScriptFile> {
    let scripts = scripts_in(&repository().join("sim/tests/testdata").join(directory));
    assert!(!scripts.is_empty(), "no scripts in {directory:?}");
    scripts
}

/// Returns etcd's scripts of the suite `interaction`, `quorum` or `confchange`. Panics if they are
/// missing or too few. A relative path in the variable starts at the repository root.
pub fn etcd_scripts(suite: &str) -> Vec<ScriptFile> {
    let root = std::env::var_os(VARIABLE)
        .unwrap_or_else(|| panic!("set {VARIABLE} to a checkout of etcd-io/raft"));
    let root = repository().join(root);
    let is_checkout = root.join("testdata").is_dir();
    let layout = if is_checkout { CHECKOUT } else { COPIES };
    let found = layout.into_iter().find(|(name, ..)| *name == suite);
    let (_, directory, minimum) = found.expect("etcd has this suite");
    let directory = root.join(directory);
    let scripts = scripts_in(&directory);
    assert!(
        scripts.len() >= minimum,
        "{}: expected at least {minimum} scripts, found {}",
        directory.display(),
        scripts.len()
    );
    scripts
}

fn repository() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Reads the `.txt` files in a directory, sorted by path.
fn scripts_in(directory: &Path) -> Vec<ScriptFile> {
    let mut paths = user_files::list(directory)
        .unwrap_or_else(|error| panic!("cannot read {}: {error}", directory.display()));
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "txt"));
    let read = |path: PathBuf| {
        let text = std::fs::read_to_string(&path).expect("a script can be read");
        (path, text)
    };
    paths.into_iter().map(read).collect()
}
