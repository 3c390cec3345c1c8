//! `raftglass check --links`: grades a class's links.
mod activities;
mod assignment;
mod attempt;
mod authors;
mod grade;
mod gradebook;
mod grader;
mod library;
mod messages;
mod readings;
mod report;
mod row;
mod task;
#[cfg(test)]
mod tests;
mod worker;

use crate::class_list;
use crate::error::CliError;
use crate::files;
use crate::out_file;
use crate::outcome::Outcome;
use assignment::Assignment;
use grade::Grade;
use gradebook::Export;
pub(super) use gradebook::Gradebook;
use grader::{Grader, TIME_LIMIT, cannot_start};
use library::Library;
use messages::Messages;
pub(super) use readings::ReadingOptions;
use readings::Readings;
use report::sanitize;
use row::Row;
use std::env;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::Command;
use worker::Worker;

/// The environment variable that marks the child process which grades the links.
const WORKER_VARIABLE: &str = "RAFTGLASS_GRADING_WORKER";

/// The output format of the grades.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Format {
    Table,
    Csv,
    Gradebook(Gradebook),
}

/// The result of grading a class.
struct Grades {
    output: String,
    outcome: Outcome,
    /// The last line of stderr, which only a gradebook has.
    summary: Option<String>,
}

/// Grades every link in the class list `file` and writes the grades to `out` or stdout. `dirs` hold
/// custom lessons and challenges, and `assignment` lists each student's tasks. Passes if there are
/// submissions and all of them reached their goal.
pub(super) fn run(
    file: &Path,
    dirs: &[PathBuf],
    assignment: Option<&Path>,
    format: Format,
    reading: &ReadingOptions,
    out: Option<&Path>,
) -> Result<Outcome, CliError> {
    // The parent loads the library too, because it has to report an unreadable directory.
    let library = Library::new(dirs)?;
    if env::var_os(WORKER_VARIABLE).is_some() {
        return work(library);
    }
    let mut messages = Messages::default();
    let grades = grade_class(file, &library, dirs, assignment, format, reading, &mut messages);
    let written = grades.and_then(|grades| {
        out_file::write_output(out, &grades.output)?;
        Ok(grades)
    });
    // The messages follow the grades, which can fill a terminal. They can also explain an error.
    messages.print();
    let Grades { outcome, summary, .. } = written?;
    if let Some(summary) = summary {
        eprintln!("{summary}");
    }
    Ok(outcome)
}

fn grade_class(
    file: &Path,
    library: &Library,
    dirs: &[PathBuf],
    assignment: Option<&Path>,
    format: Format,
    reading: &ReadingOptions,
    messages: &mut Messages,
) -> Result<Grades, CliError> {
    let name = files::name(file);
    let mut read = |file: &Path| class_list::read(file, |it| messages.warnings.push(it));
    let class = read(file)?;
    let orders = class.orders(reading.order.unwrap_or_default()).map_err(CliError::Usage)?;
    let read_assignment = |file| Assignment::new(file, read(file)?.students, library);
    let assignment = assignment.map(read_assignment).transpose()?;
    if class.students.is_empty() {
        let reason = "expected a name and a link on each line, found no students";
        messages.warnings.push(format!("{name}: {reason}"));
    }
    let mut worker = start_worker(dirs).map_err(|error| cannot_start(&error))?;
    let mut ask = |link: &str| worker.ask(link, TIME_LIMIT);
    let mut grader = Grader::new(library, assignment.as_ref(), &mut ask);
    if let Format::Gradebook(gradebook) = format {
        let readings = Readings::new(&class, &reading.link_column, &orders, &mut grader)?;
        let listed = Vec::from_iter(assignment.iter().flat_map(Assignment::students));
        gradebook.check_ids(readings.rows(), &listed)?;
        messages.notes.push(format!("{name}: note: {}", readings.description));
        activities::report(&name, readings.rows(), messages);
        let Export { csv, summary } = gradebook.export(&readings, &listed, &title(file), messages);
        Ok(Grades { output: csv, outcome: outcome(readings.rows()), summary: Some(summary) })
    } else {
        let rows = grader.grade(&class.students, &orders)?;
        let print = if format == Format::Csv { report::as_csv } else { report::as_table };
        Ok(Grades { output: print(&rows), outcome: outcome(&rows), summary: None })
    }
}

fn outcome(rows: &[Row]) -> Outcome {
    let all_reached = rows.iter().all(|row| row.graded.grade == Grade::Reached);
    Outcome::from_passed(!rows.is_empty() && all_reached)
}

/// Returns the heading of the points in a gradebook, which is the name of the class list.
fn title(file: &Path) -> String {
    let stem = file.file_stem().filter(|_| !files::is_dash(file));
    stem.map_or_else(|| gradebook::DEFAULT_TITLE.to_owned(), |it| files::name(Path::new(it)))
}

fn start_worker(dirs: &[PathBuf]) -> io::Result<Worker> {
    let mut command = Command::new(env::current_exe()?);
    command.args(["check", "--links", "-"]);
    command.env(WORKER_VARIABLE, "1");
    for dir in dirs {
        command.arg("--challenges").arg(Path::new(".").join(dir));
    }
    Ok(Worker::new(command))
}

/// Runs in the child process. Grades each line of stdin and prints the grade as a line of JSON.
fn work(mut library: Library) -> Result<Outcome, CliError> {
    for link in io::stdin().lines().map_while(Result::ok) {
        let response = serde_json::to_string(&grade::grade(&link, &mut library));
        let response = response.expect("a grade has only strings and numbers");
        if writeln!(io::stdout(), "{response}").is_err() {
            break;
        }
    }
    Ok(Outcome::Passed)
}
