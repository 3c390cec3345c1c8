//! Chooses the ID columns of a gradebook, and finds the students whom the IDs do not identify.
use super::super::messages::Messages;
use super::lms::Lms;
use super::{Line, Omission};
use crate::class_list::{IdKind, Identifier, Identity};
use std::collections::{BTreeMap, BTreeSet};

/// Returns the headings of the ID columns, and leaves out each student whom an import could miss or
/// mistake for another.
pub(super) fn choose_headings(lms: Lms, lines: &mut [Line<'_>]) -> Vec<String> {
    drop_addresses_of_others(lines);
    leave_out_ambiguous(lines);
    if let Some(headings) = lms.fixed_headings() {
        leave_out(lines, |line| line.ids.is_empty().then(|| explain_missing_id(line, "ID")));
        return headings;
    }
    // The lecturer can import by any column, so none may have a gap.
    let mut seen = BTreeSet::new();
    let ids = lines.iter().flat_map(|line| &line.ids);
    let ids = ids.filter(|id| seen.insert(id.heading.to_ascii_lowercase()));
    let mut headings = Vec::from_iter(ids.map(|id| id.heading.clone()));
    let gaps = |lines: &[Line<'_>], heading: &str| {
        lines.iter().filter(|line| line.counted.is_ok() && line.id(heading).is_empty()).count()
    };
    let fullest = headings.iter().min_by_key(|heading| gaps(lines, heading));
    let fullest = fullest.map_or("ID", String::as_str);
    leave_out(lines, |line| line.id(fullest).is_empty().then(|| explain_missing_id(line, fullest)));
    headings.retain(|heading| gaps(lines, heading) == 0);
    headings
}

fn explain_missing_id(line: &Line<'_>, heading: &str) -> String {
    let place = &line.place;
    match line.rounded_ids.first() {
        Some(Identifier { heading, value, .. }) => format!(
            "a spreadsheet has rounded \"{heading}\" on {place} to {value}; restore all its digits"
        ),
        None => format!("\"{heading}\" on {place} has no usable value; fill it in"),
    }
}

/// Warns about each student whose name also occurs with another email or ID. Both keep their
/// points, because only the lecturer knows whether they are one student or namesakes.
pub(super) fn warn_about_namesakes(lines: &[Line<'_>], messages: &mut Messages) {
    let mut by_name: BTreeMap<_, Vec<&Line<'_>>> = BTreeMap::new();
    for line in lines.iter().filter(|line| line.ids.iter().any(|id| id.kind != IdKind::CanvasUser))
    {
        by_name.entry(Identity::from_text(line.name).into_name_words()).or_default().push(line);
    }
    for namesakes in by_name.values().filter(|namesakes| namesakes.len() > 1) {
        for (at, line) in namesakes.iter().enumerate() {
            let other = namesakes[usize::from(at == 0)];
            let text = format!(
                "the name on {} is also on {} with a different email or ID; if it is one student, \
                 correct the email or ID",
                line.place, other.place
            );
            messages.warn(line.name, &text);
        }
    }
}

/// Returns each ID that several students have, in its comparable form.
fn shared_ids(lines: &[Line<'_>]) -> BTreeSet<(String, String)> {
    let mut owners: BTreeMap<_, usize> = BTreeMap::new();
    for id in lines.iter().flat_map(distinct_ids) {
        *owners.entry(id).or_default() += 1;
    }
    owners.into_iter().filter(|(_, count)| *count > 1).map(|(id, _)| id).collect()
}

fn distinct_ids(line: &Line<'_>) -> BTreeSet<(String, String)> {
    line.ids.iter().map(Identifier::comparable).collect()
}

/// If students with their own IDs share an address under an unknown heading, that column is about
/// someone else, such as a tutor.
fn drop_addresses_of_others(lines: &mut [Line<'_>]) {
    let headings = BTreeSet::from_iter(shared_ids(lines).into_iter().map(|(heading, _)| heading));
    if lines.iter().flat_map(|line| &line.ids).any(|id| id.kind == IdKind::Key) {
        for line in lines {
            line.ids
                .retain(|id| id.kind != IdKind::Address || !headings.contains(&id.comparable().0));
        }
    }
}

/// Leaves out the students who have two values in one ID column, or the value of another student.
fn leave_out_ambiguous(lines: &mut [Line<'_>]) {
    let shared = shared_ids(lines);
    leave_out(lines, |line| {
        let Identifier { heading, .. } =
            line.ids.iter().find(|id| shared.contains(&id.comparable()))?;
        Some(format!("another student has the same \"{heading}\" as {}; correct it", line.place))
    });
    leave_out(lines, |line| {
        let ids = distinct_ids(line);
        let has_two_values = |id: &&Identifier| {
            let (heading, value) = id.comparable();
            ids.iter().any(|other| other.0 == heading && other.1 != value)
        };
        let Identifier { heading, .. } = line.ids.iter().find(has_two_values)?;
        Some(format!("\"{heading}\" has different values on {}; correct them", line.place))
    });
}

/// Leaves out each remaining student for whom there is a `reason`.
fn leave_out(lines: &mut [Line<'_>], reason: impl Fn(&Line<'_>) -> Option<String>) {
    for line in lines.iter_mut().filter(|line| line.counted.is_ok()) {
        if let Some(reason) = reason(line) {
            line.counted = Err(Omission::NeedsCorrection(reason));
        }
    }
}
