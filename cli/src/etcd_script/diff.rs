//! Formats the difference between a command's recorded and actual output, side by side.
use script::Difference;
use std::fmt::Write;
use std::iter::zip;

/// The number of equal lines shown before and after the difference.
const CONTEXT: usize = 3;

/// The maximum number of rows shown.
const MAX_ROWS: usize = 40;

/// The maximum width of the left column, in characters.
const MAX_WIDTH: usize = 100;

/// Formats a difference: its location and command, then both outputs side by side.
pub(super) fn describe(file: &str, difference: &Difference) -> String {
    let mut text = format!("{file}:{}: {}\n", difference.line, difference.command);
    if let Some(error) = &difference.error {
        let _ = writeln!(text, "  error: {}", error.reason);
    }
    let expected: Vec<&str> = difference.expected.lines().collect();
    let actual: Vec<&str> = difference.actual.lines().collect();
    let rows = aligned_rows(&expected, &actual);
    let shown = &visible_rows(&rows)[..];
    let widths = shown.iter().map(|(_, left, _)| left.chars().count());
    let width = widths.max().unwrap_or(0).clamp("expected".len(), MAX_WIDTH);
    let _ = writeln!(text, "    {:<width$} | actual", "expected");
    for (marker, left, right) in shown {
        let line = format!("  {marker} {left:<width$} | {right}");
        let _ = writeln!(text, "{}", line.trim_end());
    }
    text
}

/// A diff marker, the expected line and the actual line. Equal lines have a space as their marker.
type Row<'a> = (char, &'a str, &'a str);

/// The row that replaces omitted lines.
const GAP: Row = (' ', "…", "…");

/// Aligns both outputs by their common prefix and suffix, and pairs the lines in between one by
/// one.
fn aligned_rows<'a>(expected: &[&'a str], actual: &[&'a str]) -> Vec<Row<'a>> {
    let head = zip(expected, actual).take_while(|(a, b)| a == b).count();
    let (e, a) = (&expected[head..], &actual[head..]);
    let tail = zip(e.iter().rev(), a.iter().rev()).take_while(|(a, b)| a == b).count();
    let (e, a) = (&e[..e.len() - tail], &a[..a.len() - tail]);
    let same = |lines: &[&'a str]| lines.iter().map(|line| (' ', *line, *line)).collect();
    let mut rows: Vec<Row> = same(&expected[..head]);
    for at in 0..e.len().max(a.len()) {
        let (e, a) = (e.get(at), a.get(at));
        let marker = match (e, a) {
            _ if e == a => ' ',
            (Some(_), None) => '-',
            (None, _) => '+',
            _ => '!',
        };
        let line = |line: Option<&&'a str>| line.copied().unwrap_or_default();
        rows.push((marker, line(e), line(a)));
    }
    rows.extend::<Vec<Row>>(same(&expected[expected.len() - tail..]));
    rows
}

/// Returns the rows that differ, with their context, limited to [`MAX_ROWS`].
fn visible_rows<'a>(rows: &[Row<'a>]) -> Vec<Row<'a>> {
    let differs = |row: &Row| row.0 != ' ';
    let first = rows.iter().position(differs).unwrap_or(0);
    let last = rows.iter().rposition(differs).unwrap_or(0);
    let from = first.saturating_sub(CONTEXT);
    let to = (last + 1 + CONTEXT).min(rows.len()).min(from + MAX_ROWS);
    let mut shown = Vec::new();
    if from > 0 {
        shown.push(GAP);
    }
    shown.extend(&rows[from..to]);
    if to < rows.len() {
        shown.push(GAP);
    }
    shown
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report(expected: &str, actual: &str) -> String {
        let difference = Difference {
            line: 7,
            command: "status 1".into(),
            expected: expected.into(),
            actual: actual.into(),
            error: None,
        };
        describe("a.txt", &difference)
    }

    #[test]
    fn outputs_are_shown_side_by_side_with_context() {
        let text = report("0\n1\n2\n3\n4\nlong line\n5\n", "0\n1\n2\n3\n4\nother\n5\n");
        let shown = "a.txt:7: status 1\n    expected  | actual\n    …         | …\n    2         | 2\n    \
                     3         | 3\n    4         | 4\n  ! long line | other\n    5         | 5\n";
        assert_eq!(text, shown);
    }

    #[test]
    fn missing_and_additional_lines_are_marked() {
        assert!(report("x\ny\n", "x\n").contains("\n  - y        |\n"));
        assert!(report("x\n", "x\ny\n").contains("\n  +          | y\n"));
    }

    #[test]
    fn long_differences_are_truncated() {
        let long = "line\n".repeat(500);
        let text = report(&long, "other\n");
        assert!(text.lines().count() < MAX_ROWS + 5, "{}", text.lines().count());
    }
}
