//! Tells a user's files from those that macOS and Windows add to directories and archives.

use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::{fs, io};
use walkdir::WalkDir;

/// The names that Finder and File Explorer use. `.gitignore` lists them too.
const SYSTEM_NAMES: [&str; 4] = [".DS_Store", "__MACOSX", "Thumbs.db", "desktop.ini"];

/// macOS stores the metadata of `name` in `._name` if a file system or archive has no place for it.
const METADATA_PREFIX: &[u8] = b"._";

/// Returns whether macOS or Windows creates files or directories with this name.
pub fn is_system_file(name: impl AsRef<OsStr>) -> bool {
    let name = name.as_ref();
    name.as_encoded_bytes().starts_with(METADATA_PREFIX)
        || SYSTEM_NAMES.iter().any(|system_name| name.eq_ignore_ascii_case(system_name))
}

/// Returns the sorted paths of the files and subdirectories in `dir`, without the system files.
///
/// # Errors
///
/// Fails if `dir` cannot be read.
pub fn list(dir: impl AsRef<Path>) -> io::Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        if !is_system_file(entry.file_name()) {
            paths.push(entry.path());
        }
    }
    paths.sort();
    Ok(paths)
}

/// Returns `path` if it is a file, or else the sorted paths of the files at any depth below it,
/// without the system files.
///
/// # Errors
///
/// Fails if `path` or a directory below it cannot be read.
pub fn walk(path: impl AsRef<Path>) -> io::Result<Vec<PathBuf>> {
    let entries = WalkDir::new(path).follow_links(true).sort_by_file_name().into_iter();
    let mut files = Vec::new();
    for entry in entries.filter_entry(|entry| !is_system_file(entry.file_name())) {
        let entry = entry?;
        if !entry.file_type().is_dir() {
            files.push(entry.into_path());
        }
    }
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::{env, process};

    #[test]
    fn a_listing_is_sorted_and_leaves_out_only_system_files() -> io::Result<()> {
        let dir = env::temp_dir().join(format!("raftglass-user-files-{}", process::id()));
        fs::create_dir_all(dir.join("__MACOSX"))?;
        let system_files = [".DS_Store", "._a.raft", "Thumbs.db", "Desktop.ini"];
        let user_files = [".gitignore", "_a.raft", "a._b", "my-desktop.ini", "课程"];
        for name in system_files.iter().chain(user_files.iter().rev()) {
            fs::write(dir.join(name), "")?;
        }
        assert_eq!(list(&dir)?, user_files.map(|name| dir.join(name)));
        fs::remove_dir_all(dir)
    }

    #[test]
    fn a_walk_leaves_out_system_files_at_every_depth() -> io::Result<()> {
        let dir = env::temp_dir().join(format!("raftglass-user-walk-{}", process::id()));
        fs::create_dir_all(dir.join("__MACOSX"))?;
        fs::create_dir_all(dir.join("a"))?;
        for name in ["__MACOSX/b", "a/.DS_Store", "a/b", "c"] {
            fs::write(dir.join(name), "")?;
        }
        assert_eq!(walk(&dir)?, [dir.join("a/b"), dir.join("c")]);
        assert!(walk(dir.join("missing")).is_err());
        fs::remove_dir_all(dir)
    }
}
