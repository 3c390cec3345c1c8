//! Checks that a student's points are the same under every reading of the class list, and asks the
//! lecturer which reading is right if they are not.
use super::super::readings::Readings;
use super::super::report::{MAX_CELL_LENGTH, sanitize};
use super::super::row::Row;
use super::{Line, Omission};
use crate::class_list::{ColumnLetter, OrderOption};

/// What one reading gives a student.
pub(super) struct Verdict<'a> {
    pub columns: &'a [ColumnLetter],
    pub order: OrderOption,
    /// The row that counts for each task, or else what the lecturer has to correct.
    pub counted: Result<Vec<&'a Row>, String>,
    /// `None` if `counted` is an error.
    pub points: Option<f64>,
}

impl<'a> Verdict<'a> {
    /// Returns the verdict if the points depend on lines that are in no order of arrival.
    pub(super) fn unsorted(columns: &'a [ColumnLetter], order: OrderOption) -> Self {
        let counted = Err("the list does not show which link came first; add `--order`".to_owned());
        Self { columns, order: order.without_direction(), counted, points: None }
    }
}

/// One answer to a question about the list.
struct Answer {
    options: String,
    meaning: String,
}

/// Returns the rows that count under the first reading if all readings give the same points.
pub(super) fn agreed_rows(mut verdicts: Vec<Verdict<'_>>) -> Result<Vec<&Row>, Omission<'_>> {
    if verdicts.iter().any(|it| it.points != verdicts[0].points) {
        return Err(Omission::ReadingsDisagree(verdicts));
    }
    verdicts.swap_remove(0).counted.map_err(Omission::NeedsCorrection)
}

/// Returns one warning for all students on whose points the readings disagree, if there are any.
pub(super) fn ask(readings: &Readings<'_>, lines: &[Line<'_>]) -> Option<String> {
    let (mut names, mut students) = (Vec::new(), Vec::new());
    for line in lines {
        if let Err(Omission::ReadingsDisagree(verdicts)) = &line.counted {
            names.push(sanitize(line.name, MAX_CELL_LENGTH));
            students.push(verdicts.as_slice());
        }
    }
    if students.is_empty() {
        return None;
    }
    let names = names.join("; ");
    let mut text = format!("warning: {names}: left out: the points depend on how the list is read");
    if points_differ(&students, |a, b| a.order == b.order) {
        text += &question("Where are the students' links?", &column_answers(readings));
    }
    if points_differ(&students, |a, b| a.columns == b.columns) {
        let answers = order_answers(readings, &students);
        text += &question("What shows which submission came first?", &answers);
    }
    Some(text)
}

/// Whether any student has different points under two readings that `are_compared`.
fn points_differ(
    students: &[&[Verdict<'_>]],
    are_compared: impl Fn(&Verdict<'_>, &Verdict<'_>) -> bool,
) -> bool {
    students.iter().any(|verdicts| {
        verdicts.iter().any(|a| verdicts.iter().any(|b| a.points != b.points && are_compared(a, b)))
    })
}

fn column_answers(readings: &Readings<'_>) -> Vec<Answer> {
    let mut choices = Vec::from_iter(readings.selections.iter().map(|it| it.columns.as_slice()));
    choices.sort_by_key(|columns| (columns.len(), *columns));
    let answer = |columns: &[ColumnLetter]| Answer {
        options: Vec::from_iter(columns.iter().map(|it| format!("--link-column {it}"))).join(" "),
        meaning: readings.class.describe_all(columns, " and "),
    };
    choices.into_iter().map(answer).collect()
}

/// Returns an answer for each order, without the parts on which no student's points depend.
fn order_answers(readings: &Readings<'_>, students: &[&[Verdict<'_>]]) -> Vec<Answer> {
    let settles = |option: &OrderOption| {
        !points_differ(students, |a, b| {
            a.columns == b.columns && option.selects(a.order) && option.selects(b.order)
        })
    };
    let mut options = Vec::new();
    for order in &readings.orders.all {
        let shortest = order.option.abbreviations().find(settles).unwrap_or(order.option);
        if !options.contains(&shortest) {
            options.push(shortest);
        }
    }
    let answer = |option| Answer {
        options: format!("--order {option}"),
        meaning: readings.class.describe_order(option),
    };
    options.into_iter().map(answer).collect()
}

fn question(question: &str, answers: &[Answer]) -> String {
    let width = answers.iter().map(|it| it.options.len()).max().unwrap_or(0);
    let mut text = format!("\n  {question} Grade again with one of these options:");
    for Answer { options, meaning } in answers {
        text += &format!("\n    {options:width$}  {meaning}");
    }
    text
}
