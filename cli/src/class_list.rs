//! Reads the students of a class and their links from a plain list, a table or a file of mails.
mod attempts;
mod cells;
mod columns;
mod heading_words;
mod identifiers;
mod identity;
mod link_columns;
mod links;
mod mail;
mod names;
mod order;
mod page_url;
mod partners;
mod recipients;
mod records;
mod repeats;
mod summaries;
mod table;
#[cfg(test)]
mod tests;
mod time;
mod time_columns;

use crate::files::{self, PathError};
use cells::Cell;
pub(crate) use cells::ColumnLetter;
use columns::Header;
pub(crate) use identifiers::{IdKind, Identifier, append_identifiers};
pub(crate) use identity::{Identity, Match};
pub(crate) use link_columns::LinkColumns;
use links::Found;
pub(crate) use order::{Order, OrderOption};
pub(crate) use page_url::PageUrl;
use records::Record;
pub(crate) use repeats::{Author, authors};
use std::collections::BTreeMap;
use std::path::Path;
pub(crate) use time_columns::Orders;

/// The extensions of workbooks, which have to be exported before they can be read.
const WORKBOOKS: [&str; 4] = ["xlsx", "xls", "ods", "numbers"];

/// The most characters of a line that a warning quotes.
const MAX_QUOTE_LENGTH: usize = 60;

/// The entries of a file, in the file's order.
pub(crate) struct ClassList {
    pub students: Vec<Student>,
    /// Empty if the file has no header.
    headings: Vec<String>,
}

impl ClassList {
    fn columns(&self) -> impl Iterator<Item = ColumnLetter> + use<> {
        let widths = self.students.iter().map(|student| student.cells.len());
        (0..widths.fold(self.headings.len(), usize::max)).map(ColumnLetter)
    }

    fn heading(&self, column: ColumnLetter) -> &str {
        self.headings.get(column.0).map_or("", String::as_str)
    }

    /// Returns the letter and the heading of a column, for a message.
    pub(crate) fn describe(&self, column: ColumnLetter) -> String {
        match self.heading(column) {
            "" => format!("column {column}"),
            heading => format!("column {column} {}", quote(heading)),
        }
    }

    pub(crate) fn describe_all(&self, columns: &[ColumnLetter], separator: &str) -> String {
        Vec::from_iter(columns.iter().map(|column| self.describe(*column))).join(separator)
    }
}

/// One row of a table, line of a list or mail.
#[derive(Clone, Debug, Default)]
pub(crate) struct Student {
    /// The number of the line on which the student's entry starts, from 1.
    pub line: usize,
    /// Empty if the entry has no name.
    pub name: String,
    /// The mail address or ID, which distinguishes students with the same name. It can be empty.
    id: String,
    pub identifiers: Vec<Identifier>,
    pub links: Vec<Submission>,
    /// The URLs that only open an activity.
    pub page_urls: Vec<PageUrl>,
    /// Whether the entry has any URL.
    pub has_url: bool,
    /// Empty for a mail.
    cells: Vec<Cell>,
    /// The names, mail addresses and IDs under the headings for a partner.
    pub partners: Vec<String>,
}

impl Student {
    /// Returns each cell that might name another student, whatever its heading is.
    pub(crate) fn mentions(&self) -> Vec<Identity> {
        let cells = self.cells.iter().filter(|cell| !cell.is_identifying);
        cells.map(|cell| Identity::from_text(&links::remove(&cell.text))).collect()
    }
}

/// A link that a student handed in.
#[derive(Clone, Debug, Default)]
pub(crate) struct Submission {
    /// The URL fragment with its `#`, or the query of a practice link with its `?`.
    pub fragment: String,
    /// The text before the link on its line, unless that text is the student's name.
    pub label: String,
    /// Whether the link is only under a heading for feedback or the right answer.
    pub is_from_lecturer: bool,
}

/// A guess about a line that might have lost a student or changed a name.
struct Warning {
    line: usize,
    text: String,
}

impl Warning {
    fn skipped(row: &Record<'_>, reason: &str) -> Self {
        let (line, quote) = (row.line, quote(row.text));
        let text = format!("skipped {quote} {reason}");
        Self { line, text }
    }
}

/// Reads the students in a file. Passes a warning for each doubtful guess to `warn`.
pub(crate) fn read(file: &Path, mut warn: impl FnMut(String)) -> Result<ClassList, PathError> {
    let text = files::decode(file, files::read_bytes(file)?).map_err(|error| {
        let extension = file.extension().unwrap_or_default().to_ascii_lowercase();
        if WORKBOOKS.iter().any(|workbook| extension == *workbook) {
            let reason = "expected text or CSV, found a workbook; save it as \"CSV UTF-8\"";
            PathError::new(file, reason)
        } else {
            error
        }
    })?;
    let mut warnings = Vec::new();
    let class = parse(&text, &mut warnings);
    for Warning { line, text } in warnings {
        warn(format!("{}:{line}: warning: {text}", files::name(file)));
    }
    Ok(class)
}

fn quote(text: &str) -> String {
    let text = names::single_line(text);
    let mut characters = text.chars().filter(|c| names::is_printable(*c));
    let start = String::from_iter(characters.by_ref().take(MAX_QUOTE_LENGTH));
    let ellipsis = characters.next().map_or("", |_| "…");
    format!("`{start}{ellipsis}`")
}

/// Returns whether `text` contains a link that could be graded.
pub(crate) fn has_links(text: &str) -> bool {
    !links::find(text).is_empty()
}

/// Returns the students in a text, without the warnings.
#[cfg(test)]
pub(crate) fn from_text(text: &str) -> ClassList {
    parse(text, &mut Vec::new())
}

fn parse(text: &str, warnings: &mut Vec<Warning>) -> ClassList {
    // A link that was exported from an HTML page has `&amp;` between its parameters.
    let text = mail::decode(text).replace("&amp;", "&");
    let text = links::unwrap_lines(&text);
    let header = Header::find(&text);
    let headings = header.as_ref().map(|header| header.cells.clone()).unwrap_or_default();
    let mut students = match header {
        Some(header) => table::students(&text, header, warnings),
        None => {
            let (before, mails) = mail::split(&text);
            let mut students = from_list(before);
            if !mails.is_empty() {
                students.retain(|student| !student.links.is_empty());
            }
            students.extend(mails);
            students
        }
    };
    distinguish_namesakes(&mut students);
    for student in &mut students {
        student.name.retain(names::is_printable);
    }
    ClassList { students, headings }
}

fn from_list(text: &str) -> Vec<Student> {
    let mut students: Vec<Student> = Vec::new();
    for record in records::split(text, &records::DELIMITERS) {
        if let Some(recipients) = recipients::split(&record) {
            students.extend(recipients);
            continue;
        }
        let student = from_line(&record);
        match students.last_mut() {
            // Mail programs move a long link to the line after the name.
            Some(last)
                if student.name.is_empty()
                    && last.links.is_empty()
                    && last.line + 1 == student.line =>
            {
                last.links = student.links;
                last.page_urls.extend(student.page_urls);
                last.has_url |= student.has_url;
            }
            _ => students.push(student),
        }
    }
    students
}

/// Reads a record without the help of a header. The name is the text before the first link, or
/// else the text after it.
fn from_line(record: &Record<'_>) -> Student {
    let text = record.text;
    let found = links::find(text);
    let mut links = submissions(text, &found);
    let page_urls = PageUrl::find_all(text, &found);
    let first = found.first().map(|first| &first.range);
    let name = match first.or(page_urls.first().map(|url| &url.range)) {
        None => names::from_cells(text),
        Some(first) => {
            let name = names::before_link(&text[..first.start]);
            let end = found.get(1).map_or(text.len(), |next| next.range.start);
            if name.is_empty() { names::after_link(&text[first.end..end]) } else { name }
        }
    };
    if let Some(first) = links.first_mut() {
        first.label.clear();
    }
    let address = record.cells.iter().find_map(|it| Identifier::address(it));
    Student {
        line: record.line,
        name,
        id: String::new(),
        identifiers: Vec::from_iter(address),
        links,
        page_urls,
        has_url: text.contains("://"),
        cells: Cell::of_record(record),
        partners: Vec::new(),
    }
}

/// Returns the distinct links among those found in `text`, with their labels.
fn submissions(text: &str, found: &[Found]) -> Vec<Submission> {
    let submission = |at: usize| {
        let from = at.checked_sub(1).map_or(0, |last| found[last].range.end);
        let before = &text[from..found[at].range.start];
        let line = before.rsplit('\n').next().unwrap_or_default();
        Submission {
            fragment: found[at].fragment.clone(),
            label: names::after_link(&names::before_link(line)),
            is_from_lecturer: false,
        }
    };
    links::distinct(found).into_iter().map(submission).collect()
}

/// Appends the mail address or ID to each name that belongs to more than one student.
fn distinguish_namesakes(students: &mut [Student]) {
    let mut by_name: BTreeMap<String, Vec<&mut Student>> = BTreeMap::new();
    for student in students.iter_mut().filter(|student| !student.id.is_empty()) {
        let namesakes = by_name.entry(identity::normalize(&student.name)).or_default();
        namesakes.push(student);
    }
    for namesakes in by_name.into_values() {
        let id = identity::normalize(&namesakes[0].id);
        if namesakes.iter().any(|other| identity::normalize(&other.id) != id) {
            for student in namesakes {
                student.name = format!("{} ({})", student.name, student.id);
            }
        }
    }
}
