//! The columns that the grade imports of Moodle and Canvas expect.
use super::DEFAULT_TITLE;
use crate::class_list::{IdKind, Identifier};

/// The ID columns of a Canvas import, in their required order, each with its headings in exports.
const CANVAS_IDS: [(&str, &[&str]); 3] = [
    ("ID", &["id"]),
    ("SIS User ID", &["sis user id", "sis_id", "sisid"]),
    ("SIS Login ID", &["sis login id"]),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Lms {
    Moodle,
    Canvas,
}

impl Lms {
    pub(super) fn from_name(name: &str) -> Option<Self> {
        match name.to_ascii_lowercase().as_str() {
            "moodle" => Some(Self::Moodle),
            "canvas" => Some(Self::Canvas),
            _ => None,
        }
    }

    /// Describes the columns that [`Self::ids`] needs.
    pub(super) fn expected_columns(self) -> &'static str {
        match self {
            Self::Moodle => "email addresses, usernames or ID numbers",
            Self::Canvas => "the student columns of a Canvas export",
        }
    }

    /// Returns the filled cells by which the LMS can find a student, with the import's headings.
    pub(super) fn ids(self, identifiers: &[Identifier]) -> Vec<Identifier> {
        let filled = identifiers.iter().filter(|it| !it.value.is_empty());
        match self {
            Self::Moodle => {
                let is_id = |it: &&Identifier| {
                    matches!(it.kind, IdKind::Key | IdKind::Address | IdKind::Rounded)
                };
                filled.filter(is_id).cloned().collect()
            }
            Self::Canvas => {
                filled.filter(|it| it.kind != IdKind::Other).filter_map(canvas_id).collect()
            }
        }
    }

    /// Returns the headings of the ID columns, unless the lecturer maps them during the import.
    pub(super) fn fixed_headings(self) -> Option<Vec<String>> {
        (self == Self::Canvas).then(|| CANVAS_IDS.map(|(name, _)| name.to_owned()).to_vec())
    }

    /// Returns the rows above the students.
    pub(super) fn header(self, ids: &[String], title: &str, maximum: f64) -> Vec<Vec<String>> {
        let row = |first: &str, last: [&str; 2]| {
            let cells = [first].into_iter().chain(ids.iter().map(String::as_str));
            cells.chain(last).map(str::to_owned).collect()
        };
        match self {
            Self::Moodle => vec![row("who", [title, "why"])],
            Self::Canvas => {
                let no_ids = ids.iter().map(|_| String::new());
                let points = self.row("Points Possible", no_ids, maximum, String::new());
                let title = if is_canvas_total(title) { DEFAULT_TITLE } else { title };
                vec![row("Student", ["Section", title]), points]
            }
        }
    }

    /// Returns a student's row.
    pub(super) fn row(
        self,
        name: &str,
        ids: impl Iterator<Item = String>,
        points: f64,
        why: String,
    ) -> Vec<String> {
        let last = match self {
            Self::Moodle => [points.to_string(), why],
            // Canvas ignores the section, and would take a column of remarks for an assignment.
            Self::Canvas => [String::new(), points.to_string()],
        };
        [name.to_owned()].into_iter().chain(ids).chain(last).collect()
    }
}

/// Whether Canvas would take a heading for one of its own totals, and skip the column.
fn is_canvas_total(heading: &str) -> bool {
    let heading = heading.to_lowercase();
    let has = |total: &str, unit: &str| heading.contains(&format!("{total} {unit}"));
    let units = ["score", "points", "grade", "status"];
    ["current", "final", "override"].iter().any(|total| units.iter().any(|unit| has(total, unit)))
}

fn canvas_id(identifier: &Identifier) -> Option<Identifier> {
    let heading = identifier.heading.to_lowercase();
    let mut ids = CANVAS_IDS.iter();
    let (name, _) = ids.find(|(_, headings)| headings.contains(&heading.as_str()))?;
    Some(Identifier { heading: (*name).to_owned(), ..identifier.clone() })
}
