//! Grades a class list under each plausible reading. A reading says which columns have the
//! students' links, and what orders the rows.
use super::grader::Grader;
use super::row::Row;
use crate::class_list::{ClassList, ColumnLetter, LinkColumns, OrderOption, Orders};
use crate::error::CliError;
use clap::Args;
use std::collections::BTreeSet;

/// The most columns of which every combination is tried.
const MAX_COMBINED_COLUMNS: usize = 4;

/// The options with which the lecturer rules out readings.
#[derive(Clone, Debug, Default, Args)]
pub(crate) struct ReadingOptions {
    /// Count only the links in this column, such as `D`. Repeat the option for several columns. A
    /// warning shows the possible values if the points depend on them.
    #[arg(long, value_name = "LETTER", requires = "gradebook", conflicts_with_all = ["csv", "paths"])]
    pub link_column: Vec<ColumnLetter>,
    /// What orders the submissions: a column of times or attempts, such as `B`, or the lines, as
    /// `oldest-first` or `newest-first`. `B:dmy` reads dates as day/month/year (also `mdy` and
    /// `ymd`). A warning shows the possible values if the points depend on them.
    #[arg(long, requires = "gradebook", conflicts_with_all = ["csv", "paths"], overrides_with = "order")]
    pub order: Option<OrderOption>,
}

/// The plausible readings, which are each of the `selections` in each of the `orders`.
pub(super) struct Readings<'a> {
    pub class: &'a ClassList,
    /// The first selection has every column that might be the students'.
    pub selections: Vec<Selection>,
    pub orders: &'a Orders,
    /// Says which columns were read, and how.
    pub description: String,
}

/// The grades if the students' links are in certain columns.
pub(super) struct Selection {
    pub columns: Vec<ColumnLetter>,
    pub rows: Vec<Row>,
}

impl<'a> Readings<'a> {
    /// Grades `class`. `given` are the columns that the lecturer named, if any.
    pub(super) fn new(
        class: &'a ClassList,
        given: &[ColumnLetter],
        orders: &'a Orders,
        grader: &mut Grader<'_>,
    ) -> Result<Self, CliError> {
        let LinkColumns { students, lecturer, unknown } = class.link_columns();
        let all = [&students[..], &unknown, &lecturer].concat();
        let mut select = |mut columns: Vec<ColumnLetter>| {
            columns.sort();
            let ignored = Vec::from_iter(all.iter().copied().filter(|it| !columns.contains(it)));
            let rows = grader.grade(&class.students_without(&ignored), orders)?;
            Ok(Selection { columns, rows })
        };
        let choices = if !given.is_empty() {
            check_columns(class, given, &all)?;
            vec![given.to_vec()]
        } else if unknown.is_empty() || students.len() + unknown.len() == 1 {
            vec![[students, unknown].concat()]
        } else {
            let mut tasks_of = |columns| select(columns).map(|it: Selection| tasks(&it.rows));
            let known = (!students.is_empty()).then(|| tasks_of(students.clone())).transpose()?;
            let others = unknown.iter().map(|it| tasks_of(vec![*it]).map(|tasks| (*it, tasks)));
            let others = others.collect::<Result<Vec<_>, CliError>>()?;
            let choices = plausible_additions(known.as_ref(), &others).into_iter();
            choices.map(|added| [students.clone(), added].concat()).collect()
        };
        let links = describe_links(class, &choices, &all);
        let description = format!("read {links}; ordered by {}", orders.description);
        let selections = choices.into_iter().map(select).collect::<Result<_, CliError>>()?;
        Ok(Self { class, selections, orders, description })
    }

    /// Returns the grade of every link that might be a student's.
    pub(super) fn rows(&self) -> &[Row] {
        &self.selections[0].rows
    }
}

/// The positions among a student's assigned tasks that the links of a column answer.
type Tasks = BTreeSet<usize>;

fn tasks(rows: &[Row]) -> Tasks {
    let with_links = rows.iter().filter(|row| !row.link.is_empty());
    with_links.flat_map(|row| row.claims.iter().map(|slot| slot.task).chain(row.task)).collect()
}

/// Returns each set of the `unknown` columns that might be the students', starting with all of
/// them. `known` has the tasks of the columns that certainly are, if there are any.
///
/// The students need a column for each task, so a column that alone has some task is in every set.
fn plausible_additions(
    known: Option<&Tasks>,
    unknown: &[(ColumnLetter, Tasks)],
) -> Vec<Vec<ColumnLetter>> {
    let has_every_task = |set: &Vec<ColumnLetter>| {
        let added = unknown.iter().filter(|(column, _)| set.contains(column));
        let held = Vec::from_iter(added.map(|(_, tasks)| tasks).chain(known));
        // A column without a usable link might be meant for any task.
        let is_held = |task| held.iter().any(|tasks| tasks.is_empty() || tasks.contains(task));
        !held.is_empty() && unknown.iter().flat_map(|(_, tasks)| tasks).all(is_held)
    };
    let all = Vec::from_iter(unknown.iter().map(|(column, _)| *column));
    let without = |set: &[ColumnLetter], column: ColumnLetter| {
        Vec::from_iter(set.iter().copied().filter(|it| *it != column))
    };
    let (optional, required): (Vec<_>, Vec<_>) =
        all.iter().partition(|column| has_every_task(&without(&all, **column)));
    let mut sets = vec![all];
    if optional.len() > MAX_COMBINED_COLUMNS {
        // If the points are the same with each single column, no combination changes them.
        sets.extend(optional.iter().map(|column| [&required[..], &[*column]].concat()));
        sets.extend((known.is_some() || !required.is_empty()).then_some(required));
        return sets;
    }
    for column in optional {
        let smaller = Vec::from_iter(sets.iter().map(|set| without(set, column)));
        sets.extend(smaller.into_iter().filter(has_every_task));
    }
    sets
}

/// Fails if the lecturer named a column without links, which would give its students 0 points.
fn check_columns(
    class: &ClassList,
    given: &[ColumnLetter],
    possible: &[ColumnLetter],
) -> Result<(), CliError> {
    let Some(column) = given.iter().find(|column| !possible.contains(column)) else {
        return Ok(());
    };
    let advice = match possible {
        [] => "the list has no column of links, so omit the option".to_owned(),
        _ => format!("choose {}", class.describe_all(possible, " or ")),
    };
    let name = class.describe(*column);
    Err(CliError::Usage(format!(
        "--link-column {column}: {name} is not a column of links; {advice}"
    )))
}

fn describe_links(
    class: &ClassList,
    choices: &[Vec<ColumnLetter>],
    all: &[ColumnLetter],
) -> String {
    if all.is_empty() {
        return "the links anywhere in each entry".to_owned();
    }
    let (certain, possible): (Vec<_>, Vec<_>) =
        choices[0].iter().partition(|column| choices.iter().all(|it| it.contains(column)));
    let (certain, possible) =
        (class.describe_all(&certain, " and "), class.describe_all(&possible, " or "));
    let mut text = match (certain.is_empty(), possible.is_empty()) {
        (true, true) => "no links".to_owned(),
        (true, false) => format!("the links in {possible}"),
        (false, true) => format!("the links in {certain}"),
        (false, false) => format!("the links in {certain}, with and without {possible}"),
    };
    let ignored = all.iter().filter(|it| !choices[0].contains(it) && class.has_links_in(**it));
    let ignored = Vec::from_iter(ignored.copied());
    if !ignored.is_empty() {
        text += &format!("; ignored {}", class.describe_all(&ignored, " and "));
    }
    text
}
