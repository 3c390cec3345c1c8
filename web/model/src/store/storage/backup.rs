//! The exported file with all of a user's work.
//!
//! After its first line, it has the lines of the lesson progress. Each saved run, lecture and
//! [item](super::items) follows on a line with a prefix and the stored text as a JSON string. The
//! last line shows that the file is whole. Version 1 has neither that line nor items.
use super::items::{self, Item};
use super::saved_run::Work;
use super::{Storage, lectures, saved_runs, saved_script};
use crate::store::base::saving::SaveProblem;
use crate::store::lectures::Lectures;
use crate::store::study::lesson_progress::LessonProgress;

/// The start of the first line. The version follows.
const FORMAT: &str = "raftglass-learned ";
const LAST_LINE: &str = "end";
const RUN_PREFIX: &str = "run ";
const LECTURE_PREFIX: &str = "lecture ";
/// The text of an item is its key, a line break and its value.
const ITEM_PREFIX: &str = "item ";

/// Returns the text of the file. It includes this tab's work that did not fit into `storage`.
pub(in crate::store) fn export(storage: &impl Storage, work: Work, open: &Lectures) -> String {
    let mut lectures = lectures::load_all(storage);
    for lecture in open.collection.all() {
        if !lectures.contains(lecture) {
            lectures.push(lecture.clone());
        }
    }
    let line = |prefix: &str, text: String| format!("{prefix}{}\n", serde_json::Value::from(text));
    let script = saved_script::to_save(&work.view.script);
    let runs = saved_runs::export(storage, [work.run_to_save(), script]);
    let mut file = format!("{FORMAT}2\n{}", work.study.lesson_progress.lines());
    file.extend(runs.into_iter().map(|run| line(RUN_PREFIX, run)));
    file.extend(lectures.into_iter().map(|lecture| line(LECTURE_PREFIX, lecture.text)));
    file.extend(items::export(storage).map(|(key, text)| line(ITEM_PREFIX, key + "\n" + &text)));
    file + LAST_LINE + "\n"
}

/// Returns whether `text` starts as an exported file of any version does.
pub(in crate::store) fn is_export(text: &str) -> bool {
    text.trim_start().starts_with(FORMAT)
}

/// Decodes a file as [`script::decode`] does. An export that is cut off within a character is
/// decoded too, so that its import reports the cut instead of a wrong encoding.
pub fn decode(bytes: Vec<u8>) -> Result<String, script::DecodeError> {
    let is_cut = str::from_utf8(&bytes).is_err_and(|error| error.error_len().is_none());
    if is_cut && bytes.starts_with(FORMAT.as_bytes()) {
        return Ok(String::from_utf8_lossy(&bytes).into_owned());
    }
    script::decode(bytes)
}

/// The contents of an exported file.
pub(in crate::store) struct Backup {
    pub progress: LessonProgress,
    pub documents: Documents,
    /// The number of lines that could not be read.
    pub skipped: usize,
}

/// Why nothing of a file is imported.
pub(in crate::store) enum ImportError {
    NotAnExport,
    CutOff,
    NoWork,
}

/// The stored texts of imported runs, lectures and items.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Documents {
    runs: Vec<String>,
    lectures: Vec<String>,
    items: Vec<Item>,
}

impl Backup {
    /// Reads a file that any release has exported. An editor or a mail program may have changed it.
    pub(in crate::store) fn parse(file: &str) -> Result<Self, ImportError> {
        let rest = file.trim_start().strip_prefix(FORMAT).ok_or(ImportError::NotAnExport)?;
        let (version, body) = rest.split_once('\n').ok_or(ImportError::CutOff)?;
        let is_whole = match version.trim() {
            // A cut between two lines does not show in this version.
            "1" => file.ends_with('\n'),
            _ => body.lines().any(|line| line.trim_end() == LAST_LINE),
        };
        if !is_whole {
            return Err(ImportError::CutOff);
        }
        let (mut documents, mut other_lines) = (Documents::default(), Vec::new());
        for line in body.lines().map(str::trim_end) {
            let text_after =
                |prefix| serde_json::from_str::<String>(line.strip_prefix(prefix)?).ok();
            if let Some(run) = text_after(RUN_PREFIX) {
                documents.runs.push(run);
            } else if let Some(lecture) = text_after(LECTURE_PREFIX) {
                documents.lectures.push(lecture);
            } else if let Some(item) = text_after(ITEM_PREFIX)
                && let Some((key, text)) = item.split_once('\n')
                && items::is_item(key)
            {
                documents.items.push((key.to_owned(), text.to_owned()));
            } else if !["", LAST_LINE].contains(&line) && !is_export(line) {
                other_lines.push(line);
            }
        }
        let (progress, skipped) = LessonProgress::import(other_lines);
        if progress.is_empty() && documents.is_empty() {
            return Err(ImportError::NoWork);
        }
        Ok(Backup { progress, documents, skipped })
    }
}

impl Documents {
    pub(in crate::store) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Adds those that `storage` does not have yet. Returns the problem to report if some do not
    /// fit.
    pub fn add_to(&self, storage: &impl Storage, now_ms: u64) -> Option<SaveProblem> {
        let items = items::import(storage, &self.items);
        let lectures = lectures::import(storage, &self.lectures);
        let runs = saved_runs::import(storage, &self.runs, now_ms);
        items.and(lectures).and(runs).is_err().then_some(SaveProblem::NoRoomForImport)
    }
}
