//! Reads the students in the rows below a header.
use super::cells::Cell;
use super::columns::Header;
use super::link_columns::is_lecturer_heading;
use super::records::{self, Record};
use super::time::looks_like_time;
use super::{IdKind, Student, Warning, from_line, links, names, quote, summaries};
use std::collections::BTreeSet;

pub(super) fn students(text: &str, header: Header, warnings: &mut Vec<Warning>) -> Vec<Student> {
    let delimiter = [header.delimiter];
    let rows = student_rows(text, &header, &delimiter, warnings);
    let header = header.with_usernames(&rows);
    let (name_columns, identifying) = (name_columns(&header, &rows), header.identifying_columns());
    let student = |mut row: Record<'_>| {
        let mut student = from_line(&row);
        header.align(&mut row);
        if let Some((name, id)) = header.identify(&row) {
            (student.name, student.id) = (name, id);
            student.identifiers = header.identifiers(&row);
            student.partners = header.partners(&row);
            for (at, cell) in student.cells.iter_mut().enumerate() {
                cell.is_identifying = identifying.contains(&at);
            }
            for link in &mut student.links {
                link.label.clear();
            }
        } else if let Some(name) = name_without_heading(&header, &row, &name_columns) {
            student.name = name;
        }
        mark_links_of_lecturer(&header, &mut student);
        warnings.extend(warn_about_partners(&student));
        student
    };
    let students = Vec::from_iter(rows.into_iter().map(student));
    warnings.extend(students.iter().find_map(warn_about_rounded_id));
    students
}

/// Returns the rows of a table without its titles, its header and its summaries.
fn student_rows<'a>(
    text: &'a str,
    header: &Header,
    delimiter: &'a [char],
    warnings: &mut Vec<Warning>,
) -> Vec<Record<'a>> {
    let mut rows = Vec::from_iter(records::split(text, delimiter));
    if !header.is_certain() {
        let reason = "as a header; if it is a student, add a header such as `name,link` above it";
        let top = rows.iter().take_while(|row| row.line <= header.line);
        warnings.extend(top.map(|row| Warning::skipped(row, reason)));
    }
    rows.retain(|row| header.is_above(row) && !summaries::has_known_label(row));
    let is_summary = summaries::shape_test(header, &rows);
    let reason = "as a summary row; if it is a student, fill in the student's names and IDs";
    let summaries = rows.extract_if(.., |row| is_summary(row));
    warnings.extend(summaries.map(|row| Warning::skipped(&row, reason)));
    rows
}

/// Returns the columns that might have the name if its heading is unknown: those before the first
/// column of links, and those after it.
fn name_columns(header: &Header, rows: &[Record<'_>]) -> [Vec<usize>; 2] {
    let cells = |at: usize| rows.iter().filter_map(move |row| row.cells.get(at));
    let has_links = |at: &usize| cells(*at).any(|cell| !links::find(cell).is_empty());
    let numbers_the_rows = |at: &usize| {
        let numbers = BTreeSet::from_iter(cells(*at).filter_map(|it| it.parse::<u32>().ok()));
        numbers.len() == rows.len() && numbers.contains(&1)
    };
    let columns = 0..header.cells.len();
    let first_links = columns.clone().find(has_links).unwrap_or(columns.end);
    let others = columns.filter(|at| !has_links(at) && !numbers_the_rows(at));
    let (before, after) = others.partition(|at| *at < first_links);
    [before, after]
}

/// Joins the cells that might be the name. A time would make each submission another student's.
fn name_without_heading(
    header: &Header,
    row: &Record<'_>,
    name_columns: &[Vec<usize>; 2],
) -> Option<String> {
    let name = |columns: &Vec<usize>| {
        let cells = columns.iter().filter_map(|at| row.cells.get(*at));
        let cells = Vec::from_iter(cells.map(String::as_str).filter(|it| !looks_like_time(it)));
        let mut parts = cells.clone();
        parts.retain(|it| !names::is_metadata(it.trim()));
        match names::single_line(&parts.join(" ")) {
            name if name.is_empty() => {
                names::from_cells(&cells.join(&header.delimiter.to_string()))
            }
            name => name,
        }
    };
    name_columns.iter().map(name).find(|name| !name.is_empty() && header.lines_up_with(row))
}

fn mark_links_of_lecturer(header: &Header, student: &mut Student) {
    let is_own = |(at, _): &(usize, &Cell)| {
        header.cells.get(*at).is_none_or(|heading| !is_lecturer_heading(heading, &header.cells))
    };
    let own = student.cells.iter().enumerate().filter(is_own).flat_map(|(_, cell)| &cell.links);
    let own = BTreeSet::from_iter(own.map(|link| &link.fragment));
    for link in &mut student.links {
        link.is_from_lecturer = !own.contains(&link.fragment);
    }
}

fn warn_about_partners(student: &Student) -> Option<Warning> {
    let partners = Vec::from_iter(student.partners.iter().map(|it| quote(it))).join(", ");
    let text = format!("skipped the partner {partners}; add a row for each student");
    (!partners.is_empty()).then_some(Warning { line: student.line, text })
}

fn warn_about_rounded_id(student: &Student) -> Option<Warning> {
    let id = student.identifiers.iter().find(|it| it.kind == IdKind::Rounded)?;
    let text = format!(
        "skipped IDs such as {} under {}, which a spreadsheet has rounded; export the list again, \
         and keep that column as text",
        quote(&id.value),
        quote(&id.heading)
    );
    Some(Warning { line: student.line, text })
}
