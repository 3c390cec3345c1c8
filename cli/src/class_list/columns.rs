//! Finds the header of a table, and the columns that identify a student.
use super::heading_words::words;
use super::identifiers::{IdKind, bare_address, is_placeholder, kind_of_address, kind_of_id};
use super::partners::is_partner_heading;
use super::records::{self, Record};
use super::time::looks_like_time;
use super::{Identifier, PageUrl, links, mail, names, recipients};
use std::collections::BTreeSet;

/// The number of records at the start of a file that are searched for a header.
const MAX_TITLE_ROWS: usize = 30;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Column {
    FullName,
    FirstName,
    LastName,
    Mail,
    Id,
    Link,
    /// A name, mail address or ID of a second student.
    Partner,
    Other,
}

impl Column {
    fn is_name(self) -> bool {
        matches!(self, Self::FullName | Self::FirstName | Self::LastName)
    }
}

/// The headings of each kind of column, in lower case. The more specific kinds come first.
const HEADINGS: [(Column, &str); 7] = [
    (
        Column::FullName,
        "full name,first and last name,first last name,last name first name,first name last name,\
         vollständiger name,nom complet,nombre completo,姓名,全名",
    ),
    (Column::FirstName, "first name,firstname,given name,forename,vorname,prénom,名,名字"),
    (
        Column::LastName,
        "last name,lastname,family name,surname,nachname,nom de famille,apellido,apellidos,姓,姓氏",
    ),
    (
        Column::Mail,
        "email,e mail,mail,email address,e mail address,e mail adresse,courriel,邮箱,电子邮件,\
         信箱,メール",
    ),
    (
        Column::Id,
        "student id,student number,id number,username,user name,login,matrikelnummer,学号,用户名,\
         使用者名称,学籍番号",
    ),
    (Column::Link, "link,links,url,链接,连结"),
    (
        Column::FullName,
        "name,names,your name,student name,student,students,who,nom,nombre,nome,naam,氏名,名前,学生",
    ),
];

/// Headings that identify a column only if they are the whole cell.
const WHOLE_CELL_ONLY: [&str; 7] = ["student", "students", "who", "名", "姓", "学生", "nombre"];

/// Words that show that a heading such as "Course name" is not about the student.
const OTHER_THINGS: &str =
    "course,class,file,group,team,challenge,exercise,assignment,quiz,section,tutor,teacher,partner";

/// The headings of an LMS's own IDs. They are too cryptic to serve as a student's name.
const LMS_IDS: &str =
    "sis user id,sis id,sisid,integration id,user id,userid,orgdefinedid,org defined id";

/// The headings of columns that an import needs, but that cannot match a student in another file.
/// For example, "ID" is a user in Canvas, but the number of the response in Microsoft Forms.
const IMPORT_ONLY: &str = "id,identifier,section";

/// What Microsoft Forms writes if the student was not signed in.
const ANONYMOUS: &str = "anonymous";

/// The row of a table that names its columns.
pub(super) struct Header {
    pub delimiter: char,
    pub line: usize,
    pub cells: Vec<String>,
    columns: Vec<Column>,
}

impl Header {
    fn new(delimiter: char, row: &Record<'_>) -> Self {
        let columns = row.cells.iter().map(|cell| column(cell)).collect();
        Self { delimiter, line: row.line, cells: row.cells.clone(), columns }
    }

    /// Returns the row above the first submission that looks most like a header.
    pub(super) fn find(text: &str) -> Option<Self> {
        let has_links = !links::find(text).is_empty();
        let mut best: Option<((usize, usize), Self)> = None;
        for delimiter in records::DELIMITERS {
            let delimiters = [delimiter];
            let rows = Vec::from_iter(records::split(text, &delimiters).take(MAX_TITLE_ROWS));
            let first_link = Self::first_submission(delimiter, &rows);
            let (above, below) = rows.split_at(first_link.unwrap_or(rows.len()));
            if above.iter().any(|row| mail::starts(row.text)) {
                return None;
            }
            for row in above.iter().filter(|row| recipients::split(row).is_none()) {
                let header = Self::new(delimiter, row);
                let is_header = header.has_known_headings(has_links)
                    || below.first().is_some_and(|data| header.describes(data))
                    || (has_links && row.line == rows[0].line && mentions_links(row.text));
                let rank = (header.known_columns(), header.cells.len());
                if is_header && best.as_ref().is_none_or(|(best, _)| rank > *best) {
                    best = Some((rank, header));
                }
            }
        }
        best.map(|(_, header)| header.with_partners())
    }

    /// Returns the index of the first row with a link that is not part of a title or a heading. A
    /// form's question becomes its heading, as in "Solve URL and paste your link".
    fn first_submission(delimiter: char, rows: &[Record<'_>]) -> Option<usize> {
        let has_link = |at: &usize| !links::find(rows[*at].text).is_empty();
        let header = |at: usize| Self::new(delimiter, &rows[at]);
        let is_known_header = |at: usize| header(at).is_certain() && header(at).known_columns() > 1;
        let is_title_or_header = |at: usize| {
            let next = (at + 1..rows.len()).find(has_link);
            let is_question = || {
                header(at).is_certain()
                    || next.is_some_and(|next| header(at).describes(&rows[next]))
                    || (at + 1..next.unwrap_or(rows.len())).any(is_known_header)
            };
            is_known_header(at) || (has_only_links_to_tasks(&rows[at]) && is_question())
        };
        let is_below_header = |at: usize| (0..at).any(|above| header(above).is_certain());
        (0..rows.len()).filter(has_link).find(|&at| is_below_header(at) || !is_title_or_header(at))
    }

    /// Treats a column of mail addresses as IDs if it has usernames. In the remaining columns, text
    /// without an `@` is a placeholder.
    pub(super) fn with_usernames(mut self, rows: &[Record<'_>]) -> Self {
        let names = BTreeSet::from_iter(rows.iter().filter_map(|row| Some(self.identify(row)?.0)));
        for (at, column) in self.columns.iter_mut().enumerate() {
            let cells = rows.iter().filter_map(|row| row.cells.get(at));
            let values = BTreeSet::from_iter(cells.filter(|cell| !is_placeholder(cell)));
            let is_one_for_all = values.len() == 1 && names.len() > 1;
            let has_no_address = values.iter().all(|it| kind_of_address(it) != IdKind::Key);
            let is_either = mentions(&self.cells[at], Column::Id);
            if *column == Column::Mail && (is_either || (has_no_address && !is_one_for_all)) {
                *column = Column::Id;
            }
        }
        self
    }

    /// Marks the columns of a second student. Without a second name, *Email 2* is only a second
    /// address.
    fn with_partners(mut self) -> Self {
        let cells = &self.cells;
        let is_partner = |at: &usize| is_partner_heading(&cells[*at], cells);
        let mut partners = Vec::from_iter((0..cells.len()).filter(is_partner));
        let has_second_name = partners.iter().any(|at| self.columns[*at].is_name());
        partners.retain(|at| match self.columns[*at] {
            Column::Link => false,
            Column::Other => words(&cells[*at]).contains("partner"),
            _ => has_second_name,
        });
        for at in partners {
            self.columns[at] = Column::Partner;
        }
        self
    }

    /// Returns the position of a heading, which is given as its [`words`].
    fn position(&self, heading: &str) -> Option<usize> {
        self.cells.iter().position(|cell| words(cell) == heading)
    }

    fn known_columns(&self) -> usize {
        let known = |column: &&Column| **column != Column::Other;
        self.columns.iter().filter(known).count()
    }

    /// Whether a cell is exactly a known heading, or two cells contain one. In a file without
    /// links, "Link" is a surname.
    fn has_known_headings(&self, has_links: bool) -> bool {
        let mut exact = self.cells.iter().filter_map(|cell| exact_column(cell));
        exact.any(|column| has_links || column != Column::Link) || self.known_columns() > 1
    }

    /// Recognizes a header in any language: it has words above the dates or mail addresses.
    fn describes(&self, data: &Record<'_>) -> bool {
        let is_words = |cell: &String| !cell.is_empty() && !names::is_metadata(cell);
        let is_date_or_address = |cell: &String| {
            (names::is_metadata(cell) || looks_like_time(cell)) && !cell.contains("://")
        };
        self.cells.len() >= data.cells.len()
            && self.cells.iter().all(is_words)
            && data.cells.iter().any(is_date_or_address)
    }

    /// Whether a cell is exactly the heading of a name, mail address or ID, or the headings are for
    /// a pair. Otherwise the row could be a student, as in `Chi,my link does not work`.
    pub(super) fn is_certain(&self) -> bool {
        let mut exact = self.cells.iter().filter_map(|cell| exact_column(bare_heading(cell)));
        let is_about_pairs = self.columns.contains(&Column::Partner) && self.known_columns() > 2;
        is_about_pairs || exact.any(|column| column != Column::Link)
    }

    /// Whether `row` is below the header, and does not repeat it.
    pub(super) fn is_above(&self, row: &Record<'_>) -> bool {
        row.line > self.line && row.cells != self.cells
    }

    /// Returns the positions of the columns that have names, mail addresses and IDs.
    pub(super) fn identifying_columns(&self) -> Vec<usize> {
        let identifies = |at: &usize| match self.columns[*at] {
            Column::Link | Column::Partner => false,
            Column::Other => {
                [LMS_IDS, IMPORT_ONLY].iter().any(|headings| is_among(&self.cells[*at], headings))
            }
            _ => true,
        };
        (0..self.cells.len()).filter(identifies).collect()
    }

    pub(super) fn lines_up_with(&self, row: &Record<'_>) -> bool {
        row.cells.len() <= self.cells.len() && self.cells.len() > 1
    }

    /// Returns the student's name, and the mail address or ID. Returns `None` if the row has
    /// neither, or if its cells do not line up with the header.
    pub(super) fn identify(&self, row: &Record<'_>) -> Option<(String, String)> {
        if !self.lines_up_with(row) {
            return None;
        }
        let cell = |wanted: Column| {
            let cells = self.columns.iter().zip(&row.cells);
            let mut cells = cells.filter(|(column, _)| **column == wanted);
            let filled = cells.find(|(_, cell)| !cell.is_empty() && *cell != ANONYMOUS);
            let filled = filled.filter(|(_, cell)| links::find(cell).is_empty());
            filled.map(|(_, cell)| names::single_line(cell))
        };
        let address = cell(Column::Mail).filter(|it| kind_of_address(it) == IdKind::Key);
        let id = address.or_else(|| cell(Column::Id)).map(|it| bare_address(&it).to_owned());
        let parts = [Column::FirstName, Column::LastName, Column::FullName].map(cell);
        let name = match parts {
            [Some(first), Some(last), _] => names::join(&first, &last),
            // Beside a column of first names, "Name" is the last name.
            [Some(first), None, Some(name)] if !name.contains(&first) => names::join(&first, &name),
            [None, Some(last), Some(name)] if !name.contains(&last) => names::join(&name, &last),
            [first, last, name] => name.or(first).or(last).or_else(|| id.clone())?,
        };
        Some((name, id.filter(|it| kind_of_id(it) == IdKind::Key).unwrap_or_default()))
    }

    /// Drops the cells that follow an unquoted link with commas, so that the earlier cells line up
    /// with the header. Only the link of a practice set or a path has commas.
    pub(super) fn align(&self, row: &mut Record<'_>) {
        let has_commas = |cell: &String| cell.contains("practice=") || cell.contains("path=");
        let link = row.cells.iter().position(has_commas);
        let link = link.filter(|at| self.columns.get(*at) == Some(&Column::Link));
        if let Some(link) = link.filter(|_| row.cells.len() > self.cells.len()) {
            row.cells.truncate(link + 1);
        }
    }

    /// Returns the cells that identify the student, including empty ones. The row must line up with
    /// the header.
    pub(super) fn identifiers(&self, row: &Record<'_>) -> Vec<Identifier> {
        let identifier = |(at, heading): (usize, &String)| {
            let value = row.cells.get(at).map_or("", String::as_str);
            let is_address = Identifier::address(value).is_some();
            let is_own_address = is_address && !is_about_other_things(heading);
            let (value, kind) = match self.columns[at] {
                Column::Mail => (bare_address(value), kind_of_address(value)),
                Column::Id => (bare_address(value), kind_of_id(value)),
                Column::Partner => (value, IdKind::Other),
                Column::Other if is_among(heading, LMS_IDS) => (value, kind_of_id(value)),
                Column::Other if self.is_canvas_user(at) => (value, IdKind::CanvasUser),
                Column::Other if is_among(heading, IMPORT_ONLY) => (value, IdKind::Other),
                // The heading of the mail addresses can be in any language.
                Column::Other if !is_address || self.columns.contains(&Column::Mail) => {
                    return None;
                }
                Column::Link => return None,
                _ if is_own_address => (value, IdKind::Address),
                _ => (value, IdKind::Other),
            };
            (!has_link(value)).then(|| Identifier::new(heading, value, kind))
        };
        let headings = self.cells.iter().enumerate();
        headings.filter_map(identifier).collect()
    }

    /// Returns the filled cells about other students. The row must line up with the header.
    pub(super) fn partners(&self, row: &Record<'_>) -> Vec<String> {
        let cells = self.columns.iter().zip(&row.cells);
        let cells =
            cells.filter(|(column, cell)| **column == Column::Partner && !is_placeholder(cell));
        cells.map(|(_, cell)| cell.clone()).collect()
    }

    /// Whether a column is the "ID" of a Canvas export, where it is between the name and Canvas's
    /// other IDs or the section. A form starts with the "ID" of the response, and its questions can
    /// have any headings.
    fn is_canvas_user(&self, at: usize) -> bool {
        let (Some(previous), Some(next)) = (at.checked_sub(1), self.cells.get(at + 1)) else {
            return false;
        };
        let has_canvas_section =
            words(&self.cells[previous]) == "student" || self.position("section id").is_some();
        let next = words(next);
        words(&self.cells[at]) == "id"
            && self.columns[previous].is_name()
            && (next.starts_with("sis ")
                || next == "sisid"
                || (next == "section" && has_canvas_section))
    }
}

/// Whether each link of a row has no result, and is part of a sentence.
fn has_only_links_to_tasks(row: &Record<'_>) -> bool {
    row.cells.iter().all(|cell| {
        let is_in_sentence = || links::remove(cell).contains(char::is_alphabetic);
        links::find(cell).iter().all(|it| !links::is_complete(&it.fragment) && is_in_sentence())
    })
}

/// Whether the [`words`] of `heading` are one of the comma-separated `headings`.
pub(super) fn is_among(heading: &str, headings: &str) -> bool {
    let words = words(heading);
    headings.split(',').any(|it| it == words)
}

pub(super) fn has_link(cell: &str) -> bool {
    !links::find(cell).is_empty() || PageUrl::find(cell).is_some()
}

fn contains_heading(words: &str, heading: &str) -> bool {
    // Chinese has no spaces between words.
    let is_chinese = heading.starts_with(names::is_chinese);
    format!(" {words} ").contains(&format!(" {heading} ")) || is_chinese && words.contains(heading)
}

fn find_heading(matches: impl Fn(&str) -> bool) -> Option<Column> {
    let mut kinds = HEADINGS.iter();
    let kind = kinds.find(|(_, headings)| headings.split(',').any(&matches));
    kind.map(|(column, _)| *column)
}

/// Returns a heading without what a form adds to it, as in `1、姓名` and `姓名（必填）`.
fn bare_heading(cell: &str) -> &str {
    let start = cell.trim_start_matches(|c: char| !c.is_alphabetic());
    start.split(['(', '（']).next().unwrap_or_default()
}

/// Returns the kind of column if the whole cell is a heading, unlike "Student 1".
fn exact_column(cell: &str) -> Option<Column> {
    let words = words(cell);
    find_heading(|heading| heading == words).filter(|_| !cell.contains(char::is_numeric))
}

fn column(cell: &str) -> Column {
    let words = words(cell);
    let contains = |heading: &str| contains_heading(&words, heading);
    let column = exact_column(cell)
        .or_else(|| find_heading(|part| !WHOLE_CELL_ONLY.contains(&part) && contains(part)));
    let is_other = names::is_metadata(cell) || is_about_other_things(cell);
    match column {
        Some(column) if column == Column::Link || !is_other => column,
        _ => Column::Other,
    }
}

fn is_about_other_things(heading: &str) -> bool {
    let words = words(heading);
    OTHER_THINGS.split(',').any(|thing| contains_heading(&words, thing))
}

fn mentions(text: &str, kind: Column) -> bool {
    let words = words(text);
    let mut headings = HEADINGS.iter().filter(|(column, _)| *column == kind);
    headings.any(|(_, all)| all.split(',').any(|heading| contains_heading(&words, heading)))
}

fn mentions_links(line: &str) -> bool {
    mentions(line, Column::Link) && !line.contains("://")
}
