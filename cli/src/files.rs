//! Finds and reads files, and creates directories. `-` is standard input.
use crate::{out_of_memory, scenarios, wildcards};
use std::fmt::Display;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use walkdir::{DirEntry, WalkDir};

/// The maximum size of a text file. A trace of 200,000 events is about 50 MB.
const MAX_BYTES: u64 = 256 << 20;

/// A file or directory that cannot be read or written.
#[derive(Debug, thiserror::Error)]
#[error("{name}: {reason}")]
pub(crate) struct PathError {
    name: String,
    pub reason: String,
}

impl PathError {
    pub(crate) fn new(path: &Path, reason: impl Display) -> Self {
        Self { name: name(path), reason: reason.to_string() }
    }
}

/// Whether `path` is `-`, which means standard input or standard output.
pub(crate) fn is_dash(path: &Path) -> bool {
    path.as_os_str() == "-"
}

/// Whether `path` is a file that can be rewritten, unlike `-`, a pipe or a built-in scenario.
pub(crate) fn is_regular(path: &Path) -> bool {
    !is_dash(path) && path.is_file()
}

/// Returns a path as messages show it, with control and bidirectional characters escaped.
pub(crate) fn name(path: &Path) -> String {
    if is_dash(path) {
        return "<stdin>".to_owned();
    }
    bilingual::escape_controls(&path.to_string_lossy())
}

/// Like [`find`], but also accepts the name of a built-in scenario.
pub(crate) fn find_scripts(path: &Path, extensions: &[&str]) -> Result<Vec<PathBuf>, PathError> {
    if !path.exists() && built_in_scenario(path).is_some() {
        return Ok(vec![path.to_path_buf()]);
    }
    reject_unknown_scenario(path)?;
    find(path, extensions)
}

/// Returns `path` itself unless it is a directory. For a directory, returns the sorted paths of all
/// files below it that have one of the `extensions`, and fails if there are none.
pub(crate) fn find(path: &Path, extensions: &[&str]) -> Result<Vec<PathBuf>, PathError> {
    let metadata = || fs::metadata(path).map_err(|error| open_error(path, error));
    if is_dash(path) || !metadata()?.is_dir() {
        return Ok(vec![path.to_path_buf()]);
    }
    let mut files = Vec::new();
    for entry in walk(path) {
        let entry = entry?;
        let is_wanted = |extension: &&str| has_extension(entry.path(), extension);
        if !entry.file_type().is_dir() && extensions.iter().any(is_wanted) {
            files.push(entry.into_path());
        }
    }
    if files.is_empty() {
        let reason = format!("no *.{} files found in this directory", extensions.join(" or *."));
        return Err(PathError::new(path, reason));
    }
    Ok(files)
}

/// `.RAFT` is a script too, as in the web app. Other extensions must be in lower case, because a
/// file such as `README.TXT` is not meant to be run.
fn has_extension(path: &Path, wanted: &str) -> bool {
    let extension = path.extension().unwrap_or_default();
    extension == wanted || (wanted == "raft" && extension.eq_ignore_ascii_case(wanted))
}

/// Returns the entries at any depth below `dir` in the order of their names, without system files
/// such as `.DS_Store`.
pub(crate) fn walk(dir: &Path) -> impl Iterator<Item = Result<DirEntry, PathError>> {
    let entries = WalkDir::new(dir).min_depth(1).sort_by_file_name().into_iter();
    let entries = entries.filter_entry(|entry| !user_files::is_system_file(entry.file_name()));
    entries.map(|entry| entry.map_err(|error| walk_error(dir, &error)))
}

/// Converts an error from walking the directory `root`, naming the entry that could not be read.
fn walk_error(root: &Path, error: &walkdir::Error) -> PathError {
    let reason = error.io_error().map_or_else(|| error.to_string(), ToString::to_string);
    PathError::new(error.path().unwrap_or(root), reason)
}

/// Converts an error from opening an input. Windows calls a pattern that matched nothing an invalid
/// name.
pub(crate) fn open_error(path: &Path, error: io::Error) -> PathError {
    if error.kind() == ErrorKind::InvalidFilename && wildcards::is_pattern(path) {
        return PathError::new(path, "no file matches this pattern");
    }
    PathError::new(path, error)
}

/// Opens a file, a pipe or standard input for reading.
pub(crate) fn open(path: &Path) -> Result<Box<dyn Read>, PathError> {
    static IS_STDIN_USED: AtomicBool = AtomicBool::new(false);
    if !is_dash(path) {
        let file = File::open(path).map_err(|error| open_error(path, error))?;
        return Ok(Box::new(file));
    }
    if IS_STDIN_USED.swap(true, Ordering::Relaxed) {
        let reason = "standard input was already read; pass `-` only once";
        return Err(PathError::new(path, reason));
    }
    Ok(Box::new(io::stdin()))
}

/// Reads the text of a file, a pipe or standard input.
pub(crate) fn read(path: &Path) -> Result<String, PathError> {
    decode(path, read_bytes(path)?)
}

/// Decodes the bytes that were read from `path`.
pub(crate) fn decode(path: &Path, bytes: Vec<u8>) -> Result<String, PathError> {
    etcd_scripts::decode(bytes).map_err(|error| PathError::new(path, error))
}

/// Reads the bytes of a file, a pipe or standard input.
pub(crate) fn read_bytes(path: &Path) -> Result<Vec<u8>, PathError> {
    let fail = |reason: String| PathError::new(path, reason);
    let limit = MAX_BYTES >> 20;
    let size = fs::metadata(path).map_or(0, |metadata| metadata.len());
    if is_regular(path) && size > MAX_BYTES {
        return Err(fail(format!(
            "the file is {size} bytes, but the limit is {MAX_BYTES} bytes ({limit} MiB)"
        )));
    }
    out_of_memory::blame(&name(path));
    // A pipe has no size, and might never end.
    let mut input = open(path)?.take(MAX_BYTES + 1);
    let mut bytes = Vec::with_capacity(size.min(MAX_BYTES) as usize);
    let read = input.read_to_end(&mut bytes);
    read.map_err(|error| fail(error.to_string()))?;
    if input.limit() == 0 {
        return Err(fail(format!("the input exceeds the limit of {limit} MiB")));
    }
    Ok(bytes)
}

/// Like [`read`], but returns the built-in scenario with this name if there is no such file.
pub(crate) fn read_script(path: &Path) -> Result<String, PathError> {
    match built_in_scenario(path) {
        Some(source) if names_built_in_scenario(path) => Ok(source.to_owned()),
        _ => reject_unknown_scenario(path).and_then(|()| read(path)),
    }
}

/// Returns whether `path` is the name of a built-in scenario, and not that of a file.
pub(crate) fn names_built_in_scenario(path: &Path) -> bool {
    built_in_scenario(path).is_some() && (!path.exists() || path.is_dir())
}

/// Fails with the list of built-in scenarios if `path` is a bare name, without a directory or an
/// extension, and no file has that name. The caller has already ruled out a built-in scenario.
fn reject_unknown_scenario(path: &Path) -> Result<(), PathError> {
    let is_bare_name = !is_dash(path) && path.file_stem() == Some(path.as_os_str());
    let is_missing = || fs::metadata(path).is_err_and(|error| error.kind() == ErrorKind::NotFound);
    if is_bare_name && is_missing() {
        let names = scenarios::names();
        let reason = format!("no such file or built-in scenario. The scenarios are: {names}");
        return Err(PathError::new(path, reason));
    }
    Ok(())
}

fn built_in_scenario(path: &Path) -> Option<&'static str> {
    path.to_str().and_then(script::library::source)
}

/// Creates a directory and its parents if they do not exist.
pub(crate) fn create_dir(path: &Path) -> Result<(), PathError> {
    if is_dash(path) {
        return Err(PathError {
            name: "-".to_owned(),
            reason: "expected a directory, because several files are written".to_owned(),
        });
    }
    fs::create_dir_all(path).map_err(|error| match error.kind() {
        ErrorKind::AlreadyExists | ErrorKind::NotADirectory => {
            PathError::new(path, "expected a directory, found a file")
        }
        _ => PathError::new(path, error),
    })
}
