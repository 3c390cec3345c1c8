//! `raftglass logs`: reports the leaders of an etcd cluster, the gaps without a leader, and their causes.
use crate::files;
use crate::outcome::Outcome;
use crate::script::impossible;
use clap::{Args, ValueEnum};
use etcd_logs::{Language, Reader};
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::time::{SystemTime, UNIX_EPOCH};

mod json;
mod text;

#[derive(Debug, Args)]
pub struct Options {
    /// Logs of the members, as they are, packed or exported, folders with them, or `-` for standard input.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// What is printed.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
    /// The language of the text.
    #[arg(long, value_enum, default_value_t = Tongue::En)]
    language: Tongue,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    /// Who led, why nobody did, and what to do about it.
    Text,
    /// One JSON object; docs/command-line.md has the schema.
    Json,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Tongue {
    /// English.
    En,
    /// Chinese.
    Zh,
}

pub fn run(options: &Options) -> Result<Outcome, Outcome> {
    let mut reader = Reader::default();
    for path in &options.files {
        read(&mut reader, path)?;
    }
    reader.close();
    let story = reader.story();
    let progress = reader.progress();
    let language = match options.language {
        Tongue::En => Language::English,
        Tongue::Zh => Language::Chinese,
    };
    let printed = match options.format {
        Format::Json => json::print(&story, &progress),
        Format::Text => text::print(&story, &progress, language),
    };
    files::put(None, &printed)?;
    for (name, problem) in &story.unreadable {
        eprintln!("{name} {}", problem.say(language));
    }
    if story.members.is_empty() && story.findings.is_empty() {
        return Err(Outcome::Failed.because(match (story.unreadable.is_empty(), progress.etcd) {
            (true, 0) => format!(
                "no line of an etcd member among {} lines; expected the logs of etcd itself, with level info",
                progress.lines
            ),
            (true, lines) => format!(
                "{lines} lines of etcd, but none of them names a member; expected also its start, or lines of level info"
            ),
            _ => "no other file holds lines of an etcd member".to_owned(),
        }));
    }
    for name in &story.other_files {
        eprintln!("{name}: no line of an etcd member");
    }
    Ok(Outcome::Passed)
}

/// Reads a file, all files below a folder, or standard input.
fn read(reader: &mut Reader, path: &Path) -> Result<(), Outcome> {
    let fail = |error: io::Error| impossible(path, &error.to_string());
    if path == Path::new("-") {
        reader.open("-", millis(SystemTime::now()));
        return push_all(reader, io::stdin().lock()).map_err(fail);
    }
    if path.is_dir() {
        let entries = path.read_dir().and_then(Iterator::collect);
        let mut entries: Vec<_> = entries.map_err(fail)?;
        entries.sort_by_key(std::fs::DirEntry::path);
        return entries
            .iter()
            .map(std::fs::DirEntry::path)
            // A symbolic link to a folder may form a loop.
            .filter(|path| !path.is_symlink() || path.is_file())
            .try_for_each(|path| read(reader, &path));
    }
    let file = File::open(path).map_err(fail)?;
    let modified = file.metadata().and_then(|metadata| metadata.modified());
    reader.open(&path.to_string_lossy(), modified.ok().and_then(millis));
    push_all(reader, file).map_err(fail)
}

fn millis(time: SystemTime) -> Option<i64> {
    let since = time.duration_since(UNIX_EPOCH).ok()?;
    i64::try_from(since.as_millis()).ok()
}

fn push_all(reader: &mut Reader, mut from: impl Read) -> io::Result<()> {
    let mut buffer = vec![0; 1 << 18];
    loop {
        match from.read(&mut buffer) {
            Ok(0) => return Ok(()),
            Ok(length) => reader.push(&buffer[..length]),
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }
    }
}
