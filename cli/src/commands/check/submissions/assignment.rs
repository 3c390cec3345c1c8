//! Compares submissions with the list of the tasks that each student was assigned.
use super::Row;
use super::grade::{Grade, Graded};
use super::library::Library;
use super::task::{NO_TASK, Task};
use crate::class_list::{self, Identity, Match, Student};
use crate::files::{self, PathError};
use std::path::Path;

/// The students of an assignment. A student on several lines of the file is listed once.
pub(super) struct Assignment {
    /// The name of the file, for reasons.
    file: String,
    /// The identity of each of the `assignees`.
    identities: Vec<Identity>,
    assignees: Vec<Assignee>,
}

struct Assignee {
    student: Student,
    /// At least one task.
    tasks: Vec<Task>,
    has_submitted: bool,
}

impl Assignment {
    /// Reads a class list with each student's link. Any unusable line is an error, because its
    /// student would otherwise get no points.
    pub(super) fn read(file: &Path, library: &Library) -> Result<Self, PathError> {
        let (mut identities, mut assignees) = (Vec::new(), Vec::<Assignee>::new());
        for student in class_list::read(file)? {
            let tasks = read_tasks(&student, library).map_err(|reason| {
                let reason = super::sanitize(&reason, usize::MAX);
                PathError::new(file, format!("line {}: {reason}", student.line))
            })?;
            let identity = Identity::new(&student);
            if let Some(at) = identities.iter().position(|it| *it == identity) {
                assignees[at].tasks.extend(tasks);
                continue;
            }
            identities.push(identity);
            assignees.push(Assignee {
                student,
                tasks,
                has_submitted: false,
            });
        }
        if assignees.is_empty() {
            let reason = "expected a name and a link on each line, found no students";
            return Err(PathError::new(file, reason));
        }
        Ok(Self {
            file: files::name(file.file_name().map_or(file, Path::new)),
            identities,
            assignees,
        })
    }

    /// Rejects those of a student's rows that do not answer the student's own task.
    pub(super) fn check(&mut self, student: &Student, rows: &mut [Row]) {
        let found = Identity::new(student).find_in(&self.identities);
        let at = match found {
            Match::At(at) | Match::OnlyByName(at) => at,
            Match::Several | Match::None => return self.reject_unlisted(&found, rows),
        };
        self.assignees[at].has_submitted = true;
        let Assignee { student, tasks, .. } = &self.assignees[at];
        for row in rows {
            // The list comes first, because the lecturer exported it while students type theirs.
            row.identifiers.splice(..0, student.identifiers.clone());
            if submitted(&row.graded).is_some_and(|task| !tasks.contains(&task)) {
                let reason = format!("the assigned task is {}", list(tasks));
                self.reject(&mut row.graded, &reason);
            }
            if found == Match::OnlyByName(at) {
                let file = &self.file;
                (row.graded).note(&format!(
                    "only the name matches {file}, not the email or ID"
                ));
            }
        }
    }

    /// Returns a row for each student who was not among the checked ones.
    pub(super) fn missing_rows(self) -> impl Iterator<Item = Row> {
        let missing = self.assignees.into_iter().filter(|it| !it.has_submitted);
        missing.map(|Assignee { student, tasks, .. }| Row {
            name: student.name,
            identifiers: student.identifiers,
            link: String::new(),
            graded: Graded {
                challenge: tasks[0].name.clone(),
                ..Graded::rejected("nothing was handed in")
            },
        })
    }

    fn reject_unlisted(&self, found: &Match, rows: &mut [Row]) {
        let file = &self.file;
        let reason = match found {
            Match::Several => format!("several students in {file} match; add an email or ID"),
            _ => format!("the student is not in {file}"),
        };
        for row in rows {
            // In the list's ID column, the number of a form's response would be another student.
            (row.identifiers).retain(|it| !it.heading.eq_ignore_ascii_case("id"));
            self.reject(&mut row.graded, &reason);
        }
    }

    /// Withdraws a grade. If one student has the submitted task, the reason names that student, who
    /// either shared the link or misspelled their own name.
    fn reject(&self, graded: &mut Graded, reason: &str) {
        let task = submitted(graded);
        let has_task = |it: &&Assignee| task.as_ref().is_some_and(|task| it.tasks.contains(task));
        let owners = Vec::from_iter(self.assignees.iter().filter(has_task));
        let remarks = std::mem::replace(&mut graded.reason, reason.to_owned());
        if let [owner] = owners[..] {
            graded.note(&format!(
                "this link is for the task of {}",
                owner.student.name
            ));
        }
        // The mistakes in an unassigned task do not matter, but its seed or an invalid link does.
        if graded.score.is_none() && !remarks.is_empty() {
            graded.note(&remarks);
        }
        (graded.grade, graded.score) = (Grade::Rejected, None);
    }
}

fn read_tasks(student: &Student, library: &Library) -> Result<Vec<Task>, String> {
    let tasks = student.links.iter().map(|it| Task::from_link(&it.fragment));
    let mut tasks = tasks.collect::<Result<Vec<_>, _>>()?;
    if tasks.is_empty() {
        let url = student.page_url.as_ref().ok_or(NO_TASK)?;
        tasks.push(Task::from_page_url(url, library)?);
    }
    // In the list from `worksheet --students N`, the only text before a link is its task.
    if student.name.is_empty() || student.name == tasks[0].name {
        return Err("expected a name, an email address or an ID beside the link".to_owned());
    }
    Ok(tasks)
}

/// Returns the task that a link answers, unless the link was rejected.
fn submitted(graded: &Graded) -> Option<Task> {
    (graded.grade != Grade::Rejected).then(|| Task {
        name: graded.challenge.clone(),
        seed: graded.seed,
    })
}

fn list(tasks: &[Task]) -> String {
    Vec::from_iter(tasks.iter().map(Task::to_string)).join(" or ")
}
