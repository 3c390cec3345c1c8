//! Grades the entries of a class list, and finds the student and the task of each link.
use super::assignment::Assignment;
use super::grade::{self, Flaw, Graded};
use super::library::Library;
use super::report::{MAX_CELL_LENGTH, sanitize};
use super::row::Row;
use super::worker::Failure;
use super::{authors, task};
use crate::class_list::{self, Orders, Student};
use crate::error::CliError;
use course::lesson::Kind;
use std::collections::BTreeMap;
use std::io;
use std::time::Duration;

/// The time after which a replay is stopped. A real result takes milliseconds.
pub(super) const TIME_LIMIT: Duration = Duration::from_secs(60);

/// Sends a link to the worker, and returns the response.
type Ask<'a> = &'a mut dyn FnMut(&str) -> Result<String, Failure>;

pub(super) struct Grader<'a> {
    library: &'a Library,
    assignment: Option<&'a Assignment>,
    ask: Ask<'a>,
    /// The grade of each link so far, because a list is graded under several readings.
    grades: BTreeMap<String, Graded>,
}

impl<'a> Grader<'a> {
    pub(super) fn new(
        library: &'a Library,
        assignment: Option<&'a Assignment>,
        ask: Ask<'a>,
    ) -> Self {
        Self { library, assignment, ask, grades: BTreeMap::new() }
    }

    /// Returns a row for each link and each missing task.
    pub(super) fn grade(
        &mut self,
        students: &[Student],
        orders: &Orders,
    ) -> Result<Vec<Row>, CliError> {
        let entries = students.iter().map(|student| self.grade_student(student));
        let mut entries = entries.collect::<Result<Vec<_>, _>>()?;
        identify(students, self.assignment, orders, &mut entries);
        let mut rows = Vec::from_iter(entries.into_iter().flatten());
        match self.assignment {
            Some(assignment) => rows.extend(assignment.missing_rows(&rows)),
            None => note_shared_exercises(&mut rows),
        }
        note_shared_links(&mut rows);
        Ok(rows)
    }

    /// Returns a row for each of the student's links, or one row if there is no link.
    fn grade_student(&mut self, student: &Student) -> Result<Vec<Row>, CliError> {
        let row = |link: &str, graded| Row {
            name: if student.name.is_empty() {
                format!("line {}", student.line)
            } else {
                student.name.clone()
            },
            identifiers: student.identifiers.clone(),
            line: Some(student.line),
            link: link.to_owned(),
            graded,
            ..Row::default()
        };
        let count = student.links.len();
        if count == 0 {
            let mut graded = Graded::rejected(explain_missing_link(student, self.library));
            // Some programs cut a link at its `#`.
            graded.flaw = student.has_url.then_some(Flaw::NoAnswers);
            return Ok(vec![row("", graded)]);
        }
        let mut rows = Vec::new();
        for (number, link) in (1..).zip(&student.links) {
            let mut graded = self.grade_link(&link.fragment)?;
            if count > 1 {
                let mut note = format!("link {number} of {count}");
                if !link.label.is_empty() {
                    note += &format!(", after \"{}\"", sanitize(&link.label, MAX_CELL_LENGTH));
                }
                graded.note(&note);
            }
            if link.is_from_lecturer {
                graded.note("the link is in a column for feedback or the right answer");
            }
            rows.push(row(&link.fragment, graded));
        }
        Ok(rows)
    }

    fn grade_link(&mut self, link: &str) -> Result<Graded, CliError> {
        if let Some(graded) = self.grades.get(link) {
            return Ok(graded.clone());
        }
        let graded = match (self.ask)(link) {
            Ok(response) => serde_json::from_str(&response)
                .unwrap_or_else(|error| Graded::not_graded(&format!("the replay failed: {error}"))),
            Err(Failure::Crashed) => Graded::not_graded("the replay ran out of memory or crashed"),
            Err(Failure::TimedOut) => {
                let seconds = TIME_LIMIT.as_secs();
                Graded::not_graded(&format!("the replay took more than {seconds} s"))
            }
            Err(Failure::CannotStart(error)) => return Err(cannot_start(&error)),
        };
        self.grades.insert(link.to_owned(), graded.clone());
        Ok(graded)
    }
}

pub(super) fn cannot_start(error: &io::Error) -> CliError {
    CliError::Usage(format!("cannot start a process to replay links: {error}"))
}

/// Finds the student of each entry, and notes conflicts and repeated submissions. `entries` has the
/// rows of each of the `students`.
fn identify(
    students: &[Student],
    assignment: Option<&Assignment>,
    orders: &Orders,
    entries: &mut [Vec<Row>],
) {
    let authors = class_list::authors(students);
    match assignment {
        Some(assignment) => assignment.check(students, entries),
        None => authors::assign(students, &authors, entries),
    }
    // A list with emails or IDs shows which of two claims is right.
    if !assignment.is_some_and(Assignment::has_keys) {
        authors::note_conflicts(students, &authors, entries);
    }
    authors::note_repeats(&orders.all, entries);
}

fn explain_missing_link(student: &Student, library: &Library) -> &'static str {
    let Some(url) = student.page_urls.first() else {
        return "no link found on this line";
    };
    let is_lesson = task::lesson_id(url).is_some_and(|id| library.lesson_script(&id).is_some());
    if is_lesson || url.parameter("path").is_some() {
        grade::not_a_result(Kind::Lesson)
    } else {
        grade::not_a_result(Kind::Challenge)
    }
}

/// Points out submissions of the same exercise, because a copied link looks like that. If the whole
/// class has the same exercise, it was assigned that way.
fn note_shared_exercises(rows: &mut [Row]) {
    let groups =
        group_by(rows, |row| row.graded.variant_of.as_ref().and(Some(&row.graded.challenge)));
    if groups.len() > 1 {
        note_groups(rows, &groups, "exercise");
    }
}

/// Points out identical challenge results. Only a link that was replayed has a number of inputs.
fn note_shared_links(rows: &mut [Row]) {
    let groups = group_by(rows, |row| (!row.graded.inputs.is_empty()).then_some(&row.link));
    note_groups(rows, &groups, "link");
}

/// Groups the indexes of the rows by their key, and leaves out the rows without one.
fn group_by(rows: &[Row], key: impl Fn(&Row) -> Option<&String>) -> Vec<Vec<usize>> {
    let mut groups: BTreeMap<&String, Vec<usize>> = BTreeMap::new();
    for (at, row) in rows.iter().enumerate() {
        if let Some(key) = key(row) {
            groups.entry(key).or_default().push(at);
        }
    }
    groups.into_values().collect()
}

/// Adds a note such as `same link as Ada` to each row whose group has another student.
fn note_groups(rows: &mut [Row], groups: &[Vec<usize>], noun: &str) {
    for group in groups {
        let first = group[0];
        let Some(&second) = group.iter().find(|&&at| rows[at].name != rows[first].name) else {
            continue;
        };
        for &at in group {
            let is_first = rows[at].name == rows[first].name;
            let other = &rows[if is_first { second } else { first }].name;
            let note = format!("same {noun} as {other}");
            rows[at].graded.note(&note);
        }
    }
}
