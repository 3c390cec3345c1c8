//! Finds, reads and writes files, and prints to the standard streams.
use crate::error::CliError;
use cluster::observe::escape_control_chars;
use std::fmt::Display;
use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use walkdir::WalkDir;

/// A file or directory that cannot be read or written.
#[derive(Debug, thiserror::Error)]
#[error("{}: {reason}", path.display())]
pub(crate) struct PathError {
    pub path: PathBuf,
    pub reason: String,
}

impl PathError {
    pub(crate) fn new(path: &Path, reason: impl Display) -> Self {
        Self {
            path: path.to_path_buf(),
            reason: reason.to_string(),
        }
    }
}

/// Returns `path` itself if it is a file. For a directory, returns the sorted paths of all files
/// below it that have one of the `extensions`, and fails if there are none.
pub(crate) fn find(path: &Path, extensions: &[&str]) -> Result<Vec<PathBuf>, PathError> {
    let metadata = fs::metadata(path).map_err(|error| PathError::new(path, error))?;
    if metadata.is_file() {
        return Ok(vec![path.to_path_buf()]);
    }
    if !metadata.is_dir() {
        return Err(PathError::new(
            path,
            io::Error::from(io::ErrorKind::NotADirectory),
        ));
    }
    // macOS writes a `._` metadata file next to each file on a foreign file system.
    let walk = WalkDir::new(path)
        .min_depth(1)
        .sort_by_file_name()
        .into_iter();
    let mut files = Vec::new();
    for entry in walk.filter_entry(|entry| !entry.file_name().to_string_lossy().starts_with("._")) {
        let entry = entry.map_err(|error| walk_error(path, &error))?;
        let extension = entry.path().extension().unwrap_or_default();
        if !entry.file_type().is_dir() && extensions.iter().any(|wanted| extension == *wanted) {
            files.push(entry.into_path());
        }
    }
    if files.is_empty() {
        let reason = format!(
            "no *.{} files found in this directory",
            extensions.join(" or *.")
        );
        return Err(PathError::new(path, reason));
    }
    Ok(files)
}

/// Converts an error from walking the directory `root`, naming the entry that could not be read.
pub(crate) fn walk_error(root: &Path, error: &walkdir::Error) -> PathError {
    let reason = error
        .io_error()
        .map_or_else(|| error.to_string(), ToString::to_string);
    PathError::new(error.path().unwrap_or(root), reason)
}

/// The maximum size of a text file. A trace of 200,000 events is about 50 MB.
const MAX_BYTES: u64 = 256 << 20;

/// Reads a text file. If the file does not exist but a built-in scenario has that name, returns the
/// scenario.
pub(crate) fn read(path: &Path) -> Result<String, PathError> {
    let fail = |reason: String| PathError::new(path, reason);
    let size = fs::metadata(path).map_or(0, |metadata| metadata.len());
    if size > MAX_BYTES {
        let (size, limit) = (size >> 20, MAX_BYTES >> 20);
        return Err(fail(format!(
            "the file is {size} MB, but the limit is {limit} MB"
        )));
    }
    match fs::read(path) {
        Ok(bytes) => datadriven::decode(bytes).map_err(|error| fail(error.to_string())),
        Err(error) => {
            let scenario = path.to_str().and_then(script::library::source);
            scenario
                .map(str::to_owned)
                .ok_or_else(|| fail(error.to_string()))
        }
    }
}

/// Creates a directory and its parents if they do not exist.
pub(crate) fn create_dir(path: &Path) -> Result<(), PathError> {
    fs::create_dir_all(path).map_err(|error| PathError {
        path: path.to_path_buf(),
        reason: match error.kind() {
            io::ErrorKind::AlreadyExists | io::ErrorKind::NotADirectory => {
                "expected a directory, found a file".to_string()
            }
            _ => error.to_string(),
        },
    })
}

/// Prints to stdout or stderr, ignoring errors such as a closed pipe. Control characters are made
/// visible, so that a file's content cannot control the terminal.
pub(crate) fn print(mut out: impl Write, text: std::fmt::Arguments<'_>) {
    let text = escape_control_chars(text.to_string().into());
    let _ignored = out.write_all(text.as_bytes()).and_then(|()| out.flush());
}

/// Writes `text` to the file given with `--out`, or else to stdout. A closed pipe is not an error.
pub(crate) fn write_output(out: Option<&Path>, text: &str) -> Result<(), CliError> {
    if let Some(path) = out {
        return write(path, text).map_err(CliError::Out);
    }
    match io::stdout().lock().write_all(text.as_bytes()) {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
            Err(CliError::Usage(format!("cannot write to stdout: {error}")))
        }
        _ => Ok(()),
    }
}

/// Creates or replaces a file atomically, through a temporary file with the extension `.part`.
pub(crate) fn write(path: &Path, text: &str) -> Result<(), PathError> {
    let part = path.with_extension("part");
    let written = fs::write(&part, text).and_then(|()| fs::rename(&part, path));
    written.map_err(|error| PathError::new(path, error))
}
