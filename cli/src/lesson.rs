//! `raftglass check` for lessons and challenges.
use crate::files;
use course::lesson::{self, Kind, Report};
use std::path::Path;

/// The kind of the folder, given its script; `None` for any other script.
pub fn kind_of(script: &Path) -> Option<Kind> {
    [Kind::Lesson, Kind::Challenge]
        .into_iter()
        .find(|kind| script.file_name().is_some_and(|name| name == kind.script()))
}

/// Checks a lesson. Returns a summary line, or a line for each problem.
pub fn check(kind: Kind, script: &Path) -> Result<String, String> {
    let folder = script.parent().unwrap_or_else(|| Path::new("."));
    let with_path = |reason: String| format!("{}: {reason}", script.display());
    let source = files::read(script).map_err(|error| with_path(error.reason))?;
    let texts = texts(folder).map_err(with_path)?;
    let report = lesson::check(kind, &source, &texts);
    for remark in &report.remarks {
        let (file, line, message) = (&remark.file, remark.line, &remark.message);
        eprintln!("{}/{file}:{line}: warning: {message}", folder.display());
    }
    if report.problems.is_empty() {
        return Ok(summary(kind, &report));
    }
    let lines = report
        .problems
        .iter()
        .map(|problem| format!("{}/{problem}", folder.display()));
    Err(lines.collect::<Vec<_>>().join("\n"))
}

/// The texts of a folder by name; other Markdown files are left alone.
fn texts(folder: &Path) -> Result<Vec<(String, String)>, String> {
    let entries = std::fs::read_dir(folder).map_err(|error| error.to_string())?;
    let mut texts = Vec::new();
    for entry in entries.flatten() {
        let path = entry.path();
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.ends_with(".md") && lesson::language(&name).is_some() {
            let text = files::read(&path).map_err(|error| format!("{name}: {}", error.reason))?;
            texts.push((name, text));
        }
    }
    texts.sort();
    Ok(texts)
}

fn summary(kind: Kind, report: &Report) -> String {
    let minutes = report
        .texts
        .first()
        .map_or(0, |(_, text)| text.meta.minutes);
    let words = report
        .words
        .iter()
        .map(|(file, words)| format!("{words} words in {file}"));
    let words = words.collect::<Vec<_>>().join(", ");
    match kind {
        Kind::Lesson => format!(
            "{} cards, {} questions, {minutes} minutes, {words}",
            report.cards, report.questions
        ),
        Kind::Challenge => format!("par {}, {words}", report.par),
    }
}
