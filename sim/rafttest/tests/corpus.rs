//! Loads the test scripts: this project's own, and etcd's if they are available next to the
//! project.
use std::io::Write as _;
use std::path::{Path, PathBuf};

/// A script's path and text.
pub(crate) type ScriptFile = (PathBuf, String);

/// Returns this project's scripts in a subdirectory of `sim/tests/testdata`; `""` means that
/// directory itself.
pub(crate) fn own_scripts(directory: &str) -> Vec<ScriptFile> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/testdata");
    scripts_in(&root.join(directory))
}

/// Returns etcd's own scripts for one suite. They are not part of this project, so this prints a
/// note and returns `None` if they are missing.
pub(crate) fn etcd_scripts(suite: &str) -> Option<Vec<ScriptFile>> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../shared/conformance");
    let directory = root.join(suite);
    if !directory.is_dir() {
        let _ = writeln!(
            std::io::stderr(),
            "skipped: etcd's {suite} scripts: copy them to ../shared/conformance/{suite}"
        );
        return None;
    }
    Some(scripts_in(&directory))
}

/// Reads the `.txt` files in a directory, sorted by path.
fn scripts_in(directory: &Path) -> Vec<ScriptFile> {
    let entries = std::fs::read_dir(directory).expect("the directory can be read");
    let mut paths: Vec<_> = entries
        .map(|entry| entry.expect("the directory entry can be read").path())
        .collect();
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "txt"));
    paths.sort();
    let read = |path: PathBuf| {
        let text = std::fs::read_to_string(&path).expect("a script can be read");
        (path, text)
    };
    paths.into_iter().map(read).collect()
}
