//! The lines that grading prints on stderr.
use super::report::{MAX_CELL_LENGTH, MAX_REASON_LENGTH, sanitize};

/// Collects the lines, so that those that need action come last, where a terminal still shows them.
#[derive(Default)]
pub(super) struct Messages {
    /// The lines that need no action.
    pub notes: Vec<String>,
    pub warnings: Vec<String>,
}

impl Messages {
    pub(super) fn note(&mut self, student: &str, text: &str) {
        self.notes.push(about_student("note", student, text));
    }

    pub(super) fn warn(&mut self, student: &str, text: &str) {
        self.warnings.push(about_student("warning", student, text));
    }

    pub(super) fn print(&self) {
        for line in self.notes.iter().chain(&self.warnings) {
            eprintln!("{line}");
        }
    }
}

fn about_student(level: &str, name: &str, text: &str) -> String {
    format!("{level}: {}: {}", sanitize(name, MAX_CELL_LENGTH), sanitize(text, MAX_REASON_LENGTH))
}
