//! The check that a student's points are the same under every reading of the class list.
use super::super::row::Row;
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

/// Returns the rows that count under the first reading if all readings give the same points.
/// Otherwise the error has the competing points, and the options that select each of them.
pub(super) fn agreed_rows<'a>(verdicts: &[Verdict<'a>]) -> Result<Vec<&'a Row>, String> {
    let mut groups: Vec<Vec<&Verdict<'_>>> = Vec::new();
    for verdict in verdicts {
        match groups.iter_mut().find(|group| group[0].points == verdict.points) {
            Some(group) => group.push(verdict),
            None => groups.push(vec![verdict]),
        }
    }
    if groups.len() == 1 {
        return verdicts[0].counted.clone();
    }
    let describe = |group: &Vec<&Verdict<'_>>| {
        let mut options = Vec::from_iter(group.iter().map(|it| shortest_options(it, verdicts)));
        options.sort_by_key(|option| (option.len(), option.clone()));
        options.dedup();
        let options = options.join(" or ");
        match (&group[0].counted, group[0].points) {
            (Err(reason), _) => format!("no points with {options} ({reason})"),
            (Ok(_), points) => format!("{} with {options}", points.unwrap_or_default()),
        }
    };
    Err(format!(
        "the points depend on how the list is read, so grade again with the option that describes \
         it: {}",
        Vec::from_iter(groups.iter().map(describe)).join("; ")
    ))
}

/// Returns the options that select a reading, without the parts on which the points do not depend.
fn shortest_options(verdict: &Verdict<'_>, all: &[Verdict<'_>]) -> String {
    let (columns, order) = (Some(verdict.columns), verdict.order);
    let shorter = [
        (columns, None),
        (None, Some(order.without_direction())),
        (None, Some(order)),
        (columns, Some(order.without_direction())),
    ];
    let settles = |(columns, order): &(Option<&[ColumnLetter]>, Option<OrderOption>)| {
        let is_selected = |other: &&Verdict<'_>| {
            columns.is_none_or(|it| it == other.columns)
                && order.is_none_or(|it| it == other.order || it == other.order.without_direction())
        };
        all.iter().filter(is_selected).all(|other| other.points == verdict.points)
    };
    let (columns, order) = shorter.into_iter().find(settles).unwrap_or((columns, Some(order)));
    let columns = columns.into_iter().flatten().map(|column| format!("--link-column {column}"));
    let options = columns.chain(order.map(|order| format!("--order {order}")));
    format!("`{}`", Vec::from_iter(options).join(" "))
}
