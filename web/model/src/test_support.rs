//! Helpers for tests that inspect Rust source files.

use std::fs;
use std::path::{Path, PathBuf};

/// Returns the path and text of each Rust file in `root`, sorted by path and excluding test files.
/// `root` is a directory or a single file.
///
/// # Panics
/// Panics if there is no such file, so that a test cannot pass by scanning a path that has moved.
pub(crate) fn sources(root: &Path) -> Vec<(PathBuf, String)> {
    let is_test = |path: &Path| {
        let relative = path.strip_prefix(root).unwrap_or(path);
        relative.to_string_lossy().contains("tests")
    };
    let mut found = Vec::new();
    for path in user_files::walk(root).expect("the source path is readable") {
        if path.extension().is_some_and(|extension| extension == "rs") && !is_test(&path) {
            let text = fs::read_to_string(&path).expect("the source file is readable");
            found.push((path, text));
        }
    }
    assert!(!found.is_empty(), "no Rust files in {}", root.display());
    found
}

/// Calls `emit` for each inherent method in rustfmt-formatted source text. It receives the name as
/// `Type::method`.
pub(crate) fn for_each_method(text: &str, mut emit: impl FnMut(String)) {
    let mut owner = None;
    for line in text.lines() {
        if line.starts_with("impl") {
            owner = impl_type(line);
        } else if line == "}" {
            owner = None;
        }
        if let (Some(owner), Some(name)) = (owner, method_name(line)) {
            emit(format!("{owner}::{name}"));
        }
    }
}

/// Extracts `Raft` from the line `impl<S: Storage> Raft<S> {`. Returns `None` for a trait impl.
pub(crate) fn impl_type(line: &str) -> Option<&str> {
    if line.contains(" for ") {
        return None;
    }
    let head = line.strip_suffix(" {")?;
    let name = head.rsplit(' ').next()?;
    name.split('<').next()
}

/// Extracts `step` from the line `    pub(crate) fn step(&mut self)`.
fn method_name(line: &str) -> Option<&str> {
    let inside = line.strip_prefix("    ").filter(|rest| !rest.starts_with(' '))?;
    let (before, after) = inside.split_once("fn ")?;
    let is_method = before.is_empty() || before.ends_with(' ');
    let name = after.split(['(', '<']).next()?;
    (is_method && !before.contains('/')).then_some(name)
}
