//! `raftglass check` for lessons and challenges.
use super::quotes;
use crate::error::CliError;
use crate::files::{self, PathError};
use crate::initial_logs;
use crate::script::{counted, format_lines, unchecked_warning};
use course::lesson::{self, Kind, Report};
use narration::i18n::Locale;
use std::path::Path;

/// Returns whether `script` belongs to a lesson or a challenge, judging by its file name. Returns
/// `None` for any other script.
pub(super) fn kind_of(script: &Path) -> Option<Kind> {
    let name = script.file_name()?;
    [Kind::Lesson, Kind::Challenge]
        .into_iter()
        .find(|kind| name.eq_ignore_ascii_case(kind.script()))
}

/// Checks a lesson or a challenge, prints its warnings, and returns its summary line. The error has
/// a line for each problem.
pub(super) fn check(kind: Kind, script: &Path) -> Result<String, CliError> {
    let dir = script.parent().unwrap_or_else(|| Path::new("."));
    let source = files::read(script)?;
    let texts = read_translations(dir, script)?;
    let mut report = lesson::check(kind, &source, &texts);
    // The report already has the errors of a script that does not run.
    if let Ok(run) = lesson::run(&source) {
        for error in quotes::errors(&source, &run) {
            let (file, message) = (kind.script().to_owned(), error.reason.to_string());
            report.problems.push(lesson::Problem { file, line: error.line, message });
        }
        if let Some(warning) = unchecked_warning(&run) {
            eprintln!("{}: {warning}", files::name(script));
        }
    }
    for remark in &report.remarks {
        let warning =
            lesson::Problem { message: format!("warning: {}", remark.message), ..remark.clone() };
        eprintln!("{}/{warning}", files::name(dir));
    }
    if let Some(warning) = initial_logs::script_warning(&source) {
        eprintln!("{}", format_lines(script, "warning: ", &[warning]));
    }
    if report.problems.is_empty() {
        return Ok(summary(kind, &report));
    }
    let lines = report.problems.iter().map(|problem| format!("{}/{problem}", files::name(dir)));
    Err(CliError::Failed(lines.collect::<Vec<_>>().join("\n")))
}

/// Returns the name and content of each translation in `dir`, ignoring other files. Errors name the
/// lesson by its `script`.
fn read_translations(dir: &Path, script: &Path) -> Result<Vec<(String, String)>, PathError> {
    let entries = std::fs::read_dir(dir).map_err(|error| PathError::new(script, error))?;
    let mut texts = Vec::new();
    for entry in entries.flatten() {
        let path = entry.path();
        let name = entry.file_name().to_string_lossy().into_owned();
        // Windows and macOS ignore the case of file names, but a tag such as `zh-TW` keeps its own.
        let name = match lesson::language(&name) {
            Some(_) => name,
            None => name.to_ascii_lowercase(),
        };
        if is_translation(dir, &name) {
            let text = files::read(&path)
                .map_err(|error| PathError::new(script, format!("{name}: {}", error.reason)))?;
            texts.push((name, text));
        }
    }
    texts.sort();
    Ok(texts)
}

/// Whether the file `name` in `dir` is a text of the lesson. A `.txt` file counts only if it
/// replaces a missing `.md` file in a language of the web app, because a name such as `log.txt`
/// also looks like a language tag.
fn is_translation(dir: &Path, name: &str) -> bool {
    lesson::language(name).is_some_and(|tag| {
        name.ends_with(".md")
            || Locale::from_tag(tag).is_some() && !dir.join(format!("{tag}.md")).exists()
    })
}

fn summary(kind: Kind, report: &Report) -> String {
    let minutes = report.texts.first().map_or(0, |(_, text)| text.meta.minutes);
    let words = report.words.iter().map(|(file, words)| format!("{words} words in {file}"));
    let words = words.collect::<Vec<_>>().join(", ");
    match kind {
        Kind::Lesson if minutes == 0 => format!(
            "{}, {}, {words}",
            counted(report.cards, "card"),
            counted(report.questions, "question")
        ),
        Kind::Lesson => format!(
            "{}, {}, {}, {words}",
            counted(report.cards, "card"),
            counted(report.questions, "question"),
            counted(minutes as usize, "minute")
        ),
        Kind::Challenge => format!("par {}, {words}", report.par),
    }
}
