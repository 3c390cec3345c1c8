//! Tests the comparison of data directories through its public API.
mod advice;
mod archives;
mod builder;
mod histories;
mod incidents;
mod incomplete_copies;
mod recordings;
mod recoveries;

use std::path::{Path, PathBuf};

/// Returns a path below `tests/recordings/wal`.
fn recorded(path: &str) -> PathBuf {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/recordings/wal");
    root.join(path)
}
