//! One graded link, and the tasks for which it might count.
use super::grade::{Grade, Graded};
use crate::class_list::Identifier;

/// One graded link, or a student without a link.
#[derive(Default)]
pub(super) struct Row {
    pub name: String,
    pub identifiers: Vec<Identifier>,
    /// The line of the class list, or `None` if nothing was handed in.
    pub line: Option<usize>,
    /// The URL fragment or query, or empty.
    pub link: String,
    pub graded: Graded,
    /// The number that all rows of one student share, unless the student is unknown. With an
    /// assignment, it is the student's index in that list.
    pub student: Option<usize>,
    /// The index of the row's task among the student's tasks, unless it is none of them.
    pub task: Option<usize>,
    /// Every task of any student for which the link counts, or might count once it is corrected.
    pub claims: Vec<Slot>,
    /// Whether the row might belong to a different student.
    pub is_disputed: bool,
    /// The entry with the same email or ID but a different name, as in `Ben on line 3`.
    pub shares_key_with: Option<String>,
    /// Whether the assignment has an email or ID for this name that the row lacks.
    pub is_matched_by_name_only: bool,
}

/// One task of one student. Without an assignment, each student has the single task 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Slot {
    pub student: usize,
    pub task: usize,
}

impl Row {
    /// Returns the number of correct answers and of questions. A challenge is one question.
    pub(super) fn share(&self) -> (usize, usize) {
        let is_reached = self.graded.grade == Grade::Reached;
        self.graded.score.unwrap_or((usize::from(is_reached), 1))
    }

    /// Returns the student, if there is no doubt about it.
    pub(super) fn owner(&self) -> Option<usize> {
        self.student.filter(|_| !self.is_disputed)
    }

    pub(super) fn slot(&self) -> Option<Slot> {
        Some(Slot { student: self.student?, task: self.task? })
    }

    pub(super) fn dispute(&mut self, remark: &str) {
        self.is_disputed = true;
        self.graded.note(remark);
    }
}
