//! `raftglass logs`: reports the leaders of an etcd cluster, the gaps without a leader, and their
//! causes.
use crate::error::CliError;
use crate::files::{self, PathError};
use crate::outcome::Outcome;
use crate::output;
use crate::script::counted;
use clap::{Args, ValueEnum};
use etcd_logs::{Language, Reader};
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::time::{SystemTime, UNIX_EPOCH};

mod json;
mod text;

/// The size of the chunks in which files are read.
const CHUNK_BYTES: usize = 1 << 18;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The members' log files (plain, compressed or exported from a logging system), directories
    /// that contain them, or `-` for standard input.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// The output format.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    /// A report of the leaders, the cause of each period without a leader, and what to do.
    Text,
    /// One JSON object. See docs/command-line.md for the schema.
    Json,
}

/// Reads the logs and prints the analysis. Fails if nothing in them concerns etcd, or if they are
/// from several clusters.
pub(crate) fn run(options: &Options, language: Language) -> Result<Outcome, CliError> {
    let mut reader = Reader::default();
    for path in &options.files {
        read_path(&mut reader, path)?;
    }
    reader.close();
    let analysis = reader.analysis();
    if !analysis.clusters.is_empty() {
        return Err(CliError::Failed(analysis.describe_clusters(language).join("\n  ")));
    }
    let progress = reader.progress();
    let notes = reader.notes(&analysis);
    let printed = match options.format {
        Format::Json => output::escape_json(&json::format(&analysis, &notes, &progress)),
        Format::Text => text::format(&analysis, &notes, &progress, language),
    };
    print!("{printed}");
    for (name, problem) in &analysis.unreadable {
        eprintln!("{name} {}", problem.describe(language));
    }
    if analysis.members.is_empty() && analysis.findings.is_empty() {
        if !notes.is_empty() {
            return Ok(Outcome::Passed);
        }
        return Err(CliError::Failed(if analysis.unreadable.is_empty() {
            format!(
                "no etcd log entries found in {}; pass etcd's own logs, recorded at log \
                 level info",
                counted(progress.lines as usize, "line")
            )
        } else {
            "no etcd log entries found in any readable file".to_owned()
        }));
    }
    for name in &analysis.other_files {
        eprintln!("{name}: no etcd log entries found");
    }
    Ok(Outcome::Passed)
}

/// Feeds a file, all files below a directory, or standard input (`-`) to the reader.
fn read_path(reader: &mut Reader, path: &Path) -> Result<(), PathError> {
    let fail = |error: io::Error| PathError::new(path, error);
    if files::is_dash(path) {
        reader.open("-", unix_millis(SystemTime::now()));
        return push_all(reader, files::open(path)?).map_err(fail);
    }
    if !path.is_dir() {
        return read_file(reader, path);
    }
    for entry in files::walk(path) {
        let entry = entry?;
        // Symbolic links to directories are skipped, because they might form a loop.
        let is_skipped =
            entry.file_type().is_dir() || (entry.path_is_symlink() && !entry.path().is_file());
        if !is_skipped {
            read_file(reader, entry.path())?;
        }
    }
    Ok(())
}

/// Feeds one file to the reader.
fn read_file(reader: &mut Reader, path: &Path) -> Result<(), PathError> {
    let file = File::open(path).map_err(|error| files::open_error(path, error))?;
    let modified = file.metadata().and_then(|metadata| metadata.modified());
    reader.open(&path.to_string_lossy(), modified.ok().and_then(unix_millis));
    push_all(reader, file).map_err(|error| PathError::new(path, error))
}

/// Converts a time to milliseconds since the Unix epoch.
fn unix_millis(time: SystemTime) -> Option<i64> {
    let since = time.duration_since(UNIX_EPOCH).ok()?;
    i64::try_from(since.as_millis()).ok()
}

/// Feeds everything in `from` to the reader, in chunks.
fn push_all(reader: &mut Reader, mut from: impl Read) -> io::Result<()> {
    let mut buffer = vec![0; CHUNK_BYTES];
    loop {
        match from.read(&mut buffer) {
            Ok(0) => return Ok(()),
            Ok(length) => reader.push(&buffer[..length]),
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }
    }
}
