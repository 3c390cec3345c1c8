//! The cells by which a gradebook knows a student, and their way into CSV output.
use super::{identity, names};
use unicode_normalization::UnicodeNormalization;

/// A student's cell in a column such as *Email address*, *Student ID* or *First name*.
#[derive(Clone, Debug)]
pub(crate) struct Identifier {
    /// The heading as the class list spells it, because an LMS imports columns by their heading.
    pub heading: String,
    pub value: String,
    pub kind: IdKind,
}

/// What an [`Identifier`] is good for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum IdKind {
    /// A mail address or an ID, which means the same student in any file.
    Key,
    /// The number of a user in a Canvas export. It cannot match a student in another file, where
    /// "ID" can be the number of a form's response.
    CanvasUser,
    /// A mail address under an unknown heading, which is probably the student's.
    Address,
    /// An ID that a spreadsheet has turned into a number such as `2.02611E+11`.
    Rounded,
    /// Anything else, such as a first name.
    Other,
}

impl Identifier {
    pub(super) fn new(heading: &str, value: &str, kind: IdKind) -> Self {
        let clean = |text: &str| names::single_line(text).replace(|c| !names::is_printable(c), "");
        // Chinese input methods type full-width digits, by which an LMS finds no student.
        let value =
            if kind == IdKind::Other { value.to_owned() } else { String::from_iter(value.nfkc()) };
        Self { heading: clean(heading), value: clean(&value), kind }
    }

    /// Returns the heading and the value in a form that ignores case and leading zeros.
    pub(crate) fn comparable(&self) -> (String, String) {
        let heading = self.heading.to_lowercase();
        (heading, identity::normalize(&self.value))
    }

    /// Returns the identifier of a mail address that has no heading, if `text` is an address.
    pub(super) fn address(text: &str) -> Option<Self> {
        let is_address = text.find('@') > Some(0) && !text.contains([' ', '/', '<']);
        is_address.then(|| Self::new("email", text, IdKind::Key))
    }
}

/// Appends a column for each heading that the table lacks. `lines` has a header, followed by a line
/// for each of the `students`. Of a student's values for one heading, the first filled one is used.
pub(crate) fn append_identifiers(lines: &mut [Vec<String>], students: &[&[Identifier]]) {
    let Some((header, lines)) = lines.split_first_mut() else {
        return;
    };
    for Identifier { heading, .. } in students.iter().copied().flatten() {
        let is_same = |other: &String| other.eq_ignore_ascii_case(heading);
        if header.iter().any(is_same) {
            continue;
        }
        header.push(heading.clone());
        for (line, identifiers) in lines.iter_mut().zip(students) {
            let cell = identifiers.iter().find(|it| is_same(&it.heading) && !it.value.is_empty());
            line.push(cell.map(|it| it.value.clone()).unwrap_or_default());
        }
    }
}

/// Returns the address in `mailto:ada@example.org` or `Ada <ada@example.org>`, or else `cell`.
pub(super) fn bare_address(cell: &str) -> &str {
    let bracketed = cell.strip_suffix('>').and_then(|it| it.rsplit_once('<'));
    let address = bracketed.map_or(cell, |(_, address)| address).trim_start_matches("mailto:");
    if address.contains('@') { address } else { cell }
}

/// Returns what the cell of an ID is good for.
pub(super) fn kind_of_id(cell: &str) -> IdKind {
    let is_number = cell.replace(',', ".").parse::<f64>().is_ok();
    if is_number && (cell.contains("E+") || cell.contains("e+")) {
        IdKind::Rounded
    } else if is_placeholder(cell) {
        IdKind::Other
    } else {
        IdKind::Key
    }
}

/// Returns what the cell of a mail address is good for. Any other text is a placeholder.
pub(super) fn kind_of_address(cell: &str) -> IdKind {
    if cell.contains(['@', '＠']) { IdKind::Key } else { IdKind::Other }
}

/// Whether a cell only says that it has no value. Microsoft Forms writes "anonymous" if the student
/// was not signed in, and other forms write a word in parentheses, such as `(空)`.
pub(super) fn is_placeholder(cell: &str) -> bool {
    let is_in_parentheses = cell.starts_with(['(', '（']) && cell.ends_with([')', '）']);
    if is_in_parentheses && !cell.contains(|c: char| c.is_numeric() || c == '@') {
        return true;
    }
    let cell = cell.to_lowercase();
    let cell = cell.trim_matches(|c: char| !c.is_alphanumeric());
    matches!(cell, "" | "anonymous" | "n/a" | "n.a" | "na" | "none" | "unknown" | "无" | "無")
}
