//! Names the activities that a class list has results of, because a gradebook does not show them.
use super::grade::Grade;
use super::messages::Messages;
use super::report::{MAX_CELL_LENGTH, sanitize};
use super::row::Row;
use crate::script::counted;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The most activities that are named. A worksheet has a different one for each student.
const MAX_NAMED: usize = 5;

/// Names the activities in `file`. Several need action, unless an assignment says which count.
pub(super) fn report(file: &str, rows: &[Row], has_assignment: bool, messages: &mut Messages) {
    let mut links: BTreeMap<&str, usize> = BTreeMap::new();
    for row in rows.iter().filter(|row| row.graded.grade != Grade::Rejected) {
        *links.entry(&row.graded.challenge).or_default() += 1;
    }
    let (count, names) = (links.len(), list(links));
    if count == 0 {
        let warning = format!("{file}: warning: no link is a valid result; check the class list");
        messages.warnings.push(warning);
    } else if count == 1 || has_assignment {
        messages.notes.push(format!("{file}: note: graded {names}"));
    } else {
        messages.warnings.push(format!(
            "{file}: warning: the links are for {count} activities: {names}\n  \
             Only each student's first valid link counts. To choose the activity, delete the other \
             links or add `--assignment FILE`."
        ));
    }
}

/// Lists the activities with the most links.
fn list(links: BTreeMap<&str, usize>) -> String {
    let mut activities = Vec::from_iter(links);
    activities.sort_by_key(|(_, links)| Reverse(*links));
    let named = activities.iter().take(MAX_NAMED).map(|(name, links)| {
        format!("`{}` ({})", sanitize(name, MAX_CELL_LENGTH), counted(*links, "link"))
    });
    let named = Vec::from_iter(named).join(", ");
    match activities.len().saturating_sub(MAX_NAMED) {
        0 => named,
        more => format!("{named} and {more} more"),
    }
}
