//! The exported file with all of a user's work.
//!
//! It has the text of the lesson progress, and then one line for each saved run and each lecture: a
//! prefix and the stored text as a JSON string.
use super::saved_run::Work;
use super::{Storage, lectures, saved_runs};
use crate::store::base::saving::SaveProblem;
use crate::store::lectures::Lectures;
use crate::store::study::lesson_progress::LessonProgress;

const RUN_PREFIX: &str = "run ";
const LECTURE_PREFIX: &str = "lecture ";

/// Returns the text of the file. It includes this tab's work that did not fit into `storage`.
pub(in crate::store) fn export(storage: &impl Storage, work: Work, open: &Lectures) -> String {
    let mut lectures = lectures::load_all(storage);
    for lecture in open.collection.all() {
        if !lectures.contains(lecture) {
            lectures.push(lecture.clone());
        }
    }
    let line = |prefix: &str, text: String| format!("{prefix}{}\n", serde_json::Value::from(text));
    let script = super::saved_script::to_save(&work.view.script);
    let runs = saved_runs::export(storage, [work.run_to_save(), script]);
    let mut file = work.study.lesson_progress.serialize();
    file.extend(runs.into_iter().map(|run| line(RUN_PREFIX, run)));
    file.extend(lectures.into_iter().map(|lecture| line(LECTURE_PREFIX, lecture.text)));
    file
}

/// The contents of an exported file.
pub(in crate::store) struct Backup {
    pub progress: LessonProgress,
    pub documents: Documents,
    /// The number of lines that could not be read.
    pub skipped: usize,
}

/// The stored texts of imported runs and lectures.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Documents {
    runs: Vec<String>,
    lectures: Vec<String>,
}

impl Backup {
    /// Reads a file that any release has exported.
    pub(in crate::store) fn parse(file: &str) -> Self {
        let (mut documents, mut other_lines) = (Documents::default(), Vec::new());
        for line in file.lines() {
            let text_after = |prefix| serde_json::from_str(line.strip_prefix(prefix)?).ok();
            if let Some(run) = text_after(RUN_PREFIX) {
                documents.runs.push(run);
            } else if let Some(lecture) = text_after(LECTURE_PREFIX) {
                documents.lectures.push(lecture);
            } else {
                other_lines.push(line);
            }
        }
        let (progress, skipped) = LessonProgress::import(&other_lines.join("\n"));
        Backup { progress, documents, skipped }
    }
}

impl Documents {
    pub(in crate::store) fn is_empty(&self) -> bool {
        self.runs.is_empty() && self.lectures.is_empty()
    }

    /// Adds those that `storage` does not have yet. Returns the problem to report if some do not
    /// fit.
    pub fn add_to(&self, storage: &impl Storage, now_ms: u64) -> Option<SaveProblem> {
        let lectures = lectures::import(storage, &self.lectures);
        let runs = saved_runs::import(storage, &self.runs, now_ms);
        lectures.and(runs).is_err().then_some(SaveProblem::NoRoomForImport)
    }
}
