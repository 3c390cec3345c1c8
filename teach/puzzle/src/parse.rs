//! Reads a puzzle from text, in the forms in which homework prints logs.
use crate::{Node, Picture, Puzzle};
use header::Header;
use row::{Logs, Row};
use token::Token;

mod gaps;
mod header;
mod layout;
mod notation;
mod outliers;
mod row;
mod sentence;
mod token;

/// The maximum size of a puzzle's text, in bytes.
pub const MAX_BYTES: usize = 1 << 16;

/// The maximum number of rows in a puzzle's text. The table of votes grows with its square.
pub const MAX_LOGS: usize = 64;

/// A puzzle, and how its text was read where the text was ambiguous.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parsed {
    /// The logs. A log without a label is called `n1`, `n2` and so on, by its position.
    pub puzzle: Puzzle,
    /// One note per ambiguity.
    pub notes: Vec<Note>,
}

/// A picture, and how its text was read where the text was ambiguous.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParsedPicture {
    /// The logs. A log without a label is called `n1`, `n2` and so on, by its position.
    pub picture: Picture,
    /// One note per ambiguity, by line.
    pub notes: Vec<Note<Remark>>,
}

/// How an ambiguous line was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note<R = Reading> {
    /// The line, counted from 1.
    pub line: usize,
    /// The reading that was chosen.
    pub reading: R,
}

/// What [`parse_picture`] did with a doubtful line. Each string is the line's text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Remark {
    /// The line was read in this way.
    Read(Reading),
    /// The line does not look like a log, and was skipped.
    Skipped(String),
    /// The row was read as a log, although its label has a different form from the others.
    UnusualRow(String),
}

/// The chosen reading of ambiguous text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reading {
    /// A row of consecutive numbers was skipped as a header of indexes.
    Header,
    /// A row of consecutive numbers that could be a header of indexes was read as a log.
    Log,
    /// The header counts from 0, but the answers count from 1.
    IndexesFromOne,
    /// Logs such as `1122` were read as one term per digit.
    Digits,
    /// Logs such as `12` were read as one entry each.
    WholeNumbers,
    /// This label has nothing after it, and was read as an empty log.
    EmptyLog(String),
    /// A label was used twice, so the later log got this label.
    Renamed(String),
    /// Entries such as `1:x` were read as a term and a command, and the command was ignored.
    Commands,
    /// Entries such as `3.2` were read as an index and then a term.
    IndexThenTerm,
    /// Entries such as `2.3` were read as a term and then an index.
    TermThenIndex,
}

/// Why a text is not a puzzle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseError<C = Cause> {
    /// The line, counted from 1.
    pub line: usize,
    /// The column in characters, counted from 1.
    pub column: usize,
    /// What is wrong there.
    pub cause: C,
}

impl From<ParseError> for ParseError<Fault> {
    fn from(error: ParseError) -> Self {
        Self { line: error.line, column: error.column, cause: Fault::Syntax(error.cause) }
    }
}

/// Why [`parse_picture`] rejects a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The logs are not written correctly.
    Syntax(Cause),
    /// This row states a term or a commit index, but no node that has it.
    FieldWithoutNode(String),
    /// An unknown log has entries, a term or a commit index.
    PartlyUnknown,
    /// The stated size of the cluster is below the number of logs, or is stated twice.
    ClusterSize {
        /// The number of logs.
        logs: usize,
    },
}

/// The cause of a [`ParseError`]. Each string is the offending text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The text contains no log.
    NoLogs,
    /// The text is longer than [`MAX_BYTES`].
    TooLong,
    /// The text contains more than [`MAX_LOGS`] logs.
    TooManyLogs,
    /// A word is not a term.
    NotATerm(String),
    /// An entry has term 0.
    TermZero,
    /// A number does not fit in 32 bits.
    TooLarge(String),
    /// An entry follows an empty cell or a `-`.
    Gap,
    /// `term` or `commit` is not followed by a number.
    MissingValue(String),
    /// A log states its current term or its commit index twice.
    RepeatedField(String),
    /// A word before `=` is neither `term` nor `commit`.
    UnknownField(String),
    /// An entry follows the current term or the commit index.
    EntryAfterField(String),
    /// A header has another index where this one belongs.
    WrongIndex {
        /// The index that belongs there.
        expected: u64,
        /// The index in the header.
        found: u64,
    },
    /// An entry is a pair of numbers, but the indexes do not count from 1.
    WrongPair {
        /// The index that belongs there.
        expected: u64,
        /// The pair.
        found: String,
    },
    /// A header has a column for `term` or `commit`, but the cells have no separators.
    UnclearColumn(String),
}

/// Reads a puzzle that shows every log. To accept unknown logs, and to learn which lines were
/// skipped or look unusual, use [`parse_picture`].
///
/// # Errors
///
/// Returns the position and the cause of the first mistake.
pub fn parse(text: &str) -> Result<Parsed, ParseError> {
    let parsed = parse_picture(text).map_err(|error| ParseError {
        line: error.line,
        column: error.column,
        cause: match error.cause {
            Fault::Syntax(cause) => cause,
            Fault::FieldWithoutNode(text) => Cause::NotATerm(text),
            Fault::PartlyUnknown => Cause::NotATerm("?".to_owned()),
            Fault::ClusterSize { .. } => Cause::UnknownField("nodes".to_owned()),
        },
    })?;
    if !parsed.picture.is_complete() {
        return Err(at_start(Cause::NotATerm("?".to_owned())));
    }
    let note = |Note { line, reading }| match reading {
        Remark::Read(reading) => Some(Note { line, reading }),
        _ => None,
    };
    Ok(Parsed {
        puzzle: parsed.picture.puzzle().clone(),
        notes: parsed.notes.into_iter().filter_map(note).collect(),
    })
}

/// Reads a picture of a cluster. `docs/puzzles.md` lists the accepted forms.
///
/// Logs that Raft cannot produce are not an error, because the solver explains those.
///
/// # Errors
///
/// Returns the position and the cause of the first mistake.
pub fn parse_picture(text: &str) -> Result<ParsedPicture, ParseError<Fault>> {
    if text.len() > MAX_BYTES {
        return Err(at_start(Cause::TooLong).into());
    }
    let (mut readings, mut notes) = (Vec::new(), Vec::new());
    let Logs { mut rows, sizes } = read_logs(text, &mut readings, &mut notes)?;
    let is_noted = |line| {
        let mut readings = readings.iter();
        readings.any(|note| note.line == line && note.reading == Reading::Log)
    };
    outliers::check(&rows, is_noted, &mut notes)?;
    split_digits(&mut rows, &mut readings);
    let mut picture = to_picture(&rows, &mut readings)?;
    if rows.iter().all(|row| row.unknown.is_some()) {
        return Err(at_start(Cause::NoLogs).into());
    }
    add_hidden_nodes(&mut picture, &sizes)?;
    notes.extend(
        readings
            .into_iter()
            .map(|note| Note { line: note.line, reading: Remark::Read(note.reading) }),
    );
    notes.sort_by_key(|note| note.line);
    Ok(ParsedPicture { picture, notes })
}

fn at_start(cause: Cause) -> ParseError {
    ParseError { line: 1, column: 1, cause }
}

fn fault_at(token: &Token, cause: Fault) -> ParseError<Fault> {
    ParseError { line: token.line, column: token.column, cause }
}

/// Returns the rows that are neither a title nor a header.
fn read_logs(
    text: &str,
    readings: &mut Vec<Note>,
    notes: &mut Vec<Note<Remark>>,
) -> Result<Logs, ParseError> {
    let mut logs = Logs::default();
    let mut lines = layout::table_lines(text, &mut logs.sizes, notes);
    let header = header::take_named(&mut lines, readings)?;
    header::skip_later(&mut lines, header.as_ref(), notes)?;
    lines.iter_mut().for_each(|line| sentence::remove_remark(line, notes));
    notation::reduce(&mut lines, readings)?;
    for line in &mut lines {
        sentence::remove_words(line, notes);
        logs.read_line(line, header.as_ref().map_or(&[], |it| &it.columns))?;
    }
    outliers::skip_titles(&mut logs.rows, notes);
    let indexes = match header.map(Header::into_row) {
        Some(row) if !row.entries.is_empty() => Some(row),
        // A line such as `Logs` can be above the indexes.
        _ => header::take_unnamed(&mut logs.rows, readings)?,
    };
    gaps::check(&logs.rows, indexes.as_ref())?;
    Ok(logs)
}

fn to_picture(rows: &[Row], notes: &mut Vec<Note>) -> Result<Picture, ParseError<Fault>> {
    let mut picture = Picture::default();
    for row in rows {
        let label = unique_label(row, &picture.puzzle().nodes, notes);
        if row.is_bare {
            notes.push(Note { line: row.line, reading: Reading::EmptyLog(label.clone()) });
        }
        match &row.unknown {
            Some(mark) if row.has_field() || !row.entries.is_empty() => {
                return Err(fault_at(mark, Fault::PartlyUnknown));
            }
            Some(_) => picture.push_unknown(label),
            None => {
                picture.push(Node { label, log: row.terms()?, term: row.term, commit: row.commit })
            }
        }
    }
    Ok(picture)
}

/// Adds nodes with unknown logs until the cluster has the stated size.
fn add_hidden_nodes(picture: &mut Picture, sizes: &[Token]) -> Result<(), ParseError<Fault>> {
    let Some(stated) = sizes.last() else {
        return Ok(());
    };
    let (size, logs) = (stated.number()? as usize, picture.puzzle().nodes.len());
    if size > MAX_LOGS {
        return Err(stated.error(Cause::TooManyLogs).into());
    }
    if size < logs || sizes.len() > 1 {
        return Err(fault_at(stated, Fault::ClusterSize { logs }));
    }
    for _ in logs..size {
        picture.push_unknown(picture.next_label());
    }
    Ok(())
}

/// Reads `1122 / 112` as one term per digit. No exercise has only one-entry logs with such terms.
fn split_digits(rows: &mut [Row], notes: &mut Vec<Note>) {
    let numbers = || rows.iter().flat_map(|row| &row.entries);
    let is_compact = rows.iter().all(|row| row.entries.len() <= 1)
        && numbers().all(|entry| !entry.text.contains('0'));
    let longest = numbers().max_by_key(|entry| entry.text.len());
    let Some((line, digits)) = longest.map(|entry| (entry.line, entry.text.len())) else {
        return;
    };
    if !is_compact || digits < 2 {
        return;
    }
    if digits == 2 {
        let reading = Reading::WholeNumbers;
        return notes.push(Note { line, reading });
    }
    for row in rows {
        row.entries = row.entries.iter().flat_map(Token::chars).collect();
    }
    let reading = Reading::Digits;
    notes.push(Note { line, reading });
}

/// Returns the row's label, or its default label, with the row's number added if it is taken.
fn unique_label(row: &Row, earlier: &[Node], notes: &mut Vec<Note>) -> String {
    let number = earlier.len() + 1;
    let mut label = row.label.clone().unwrap_or_else(|| format!("n{number}"));
    let is_taken = |label: &str| earlier.iter().any(|node| node.label == label);
    if is_taken(&label) {
        while is_taken(&label) {
            label = format!("{label}-{number}");
        }
        notes.push(Note { line: row.line, reading: Reading::Renamed(label.clone()) });
    }
    label
}
