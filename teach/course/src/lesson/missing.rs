//! The `### Missing` sections of a goal card, which explain the conditions that are still unmet.

use super::markdown::Block;
use super::text::Card;
use script::{Datum, Expression, Goal, Predicate};
use timeline::Timeline;

/// The first word of the section heading, which is followed by a colon and the condition.
pub(super) const HEADING: &str = "Missing";

/// A text to show while a condition of the goal does not hold.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Missing {
    /// The `&&` operands of the goal that this text covers, in canonical form.
    pub conditions: Vec<String>,
    /// The text, with placeholders for current values such as `{committed(leader)}`.
    pub text: String,
    /// The 1-based line of the heading.
    pub line: usize,
}

impl Missing {
    /// Parses the part of the heading after [`HEADING`], and validates the placeholders in `text`.
    pub(super) fn parse(heading: &str, line: usize, text: &[Block]) -> Result<Self, String> {
        let condition = heading.trim_start_matches([':', '：']).trim();
        let condition =
            Predicate::parse(condition).map_err(|error| format!("{condition}: {error}"))?;
        let text: Vec<String> = text.iter().map(Block::text).collect();
        let text = text.join(" ");
        for (_, expression) in split_placeholders(&text) {
            let expression = expression.unwrap_or("0");
            match Expression::parse(expression) {
                Err(error) => return Err(format!("{{{expression}}}: {error}")),
                Ok(value) if value.refers_to_marks() => {
                    return Err(format!("{{{expression}}}: a placeholder cannot refer to a mark"));
                }
                Ok(_) => {}
            }
        }
        Ok(Self {
            conditions: condition.parts().iter().map(Predicate::to_string).collect(),
            text,
            line,
        })
    }

    /// Returns the text with each placeholder replaced by its current value, or a dash if it has
    /// none.
    fn fill_in(&self, timeline: &Timeline) -> String {
        let filled_in = split_placeholders(&self.text).map(|(plain, expression)| {
            let value = expression.map(|expression| {
                placeholder_value(expression, timeline).unwrap_or_else(|| "–".to_owned())
            });
            format!("{plain}{}", value.unwrap_or_default())
        });
        filled_in.collect()
    }
}

/// Returns the current value of a placeholder's expression as text, if it has a value.
fn placeholder_value(expression: &str, timeline: &Timeline) -> Option<String> {
    let expression = Expression::parse(expression).ok()?;
    match expression.value(timeline.lab(), timeline.names())? {
        Datum::Node(0) => None,
        Datum::Node(node) => Some(format!("n{node}")),
        other => Some(other.to_string()),
    }
}

/// Splits a text into plain parts, each with the placeholder that follows it.
fn split_placeholders(text: &str) -> impl Iterator<Item = (&str, Option<&str>)> {
    text.split('}').map(|part| match part.split_once('{') {
        Some((plain, expression)) => (plain, Some(expression)),
        None => (part, None),
    })
}

/// Returns the text for the first unmet condition of a goal. Returns `None` if all conditions hold
/// or the card has no text for that condition.
pub fn unmet_condition_text(goal: &Goal, card: &Card, timeline: &Timeline) -> Option<String> {
    Some(first_unmet(goal, card, timeline)?.fill_in(timeline))
}

/// Returns whether [`unmet_condition_text`] would describe the leader although there is none.
pub fn describes_absent_leader(goal: &Goal, card: &Card, timeline: &Timeline) -> bool {
    let has_no_value = |expression: &str| placeholder_value(expression, timeline).is_none();
    let Some(missing) = first_unmet(goal, card, timeline) else {
        return false;
    };
    let mut expressions = split_placeholders(&missing.text).filter_map(|(_, inner)| inner);
    has_no_value("leader")
        && expressions.any(|expression| expression.contains("leader") && has_no_value(expression))
}

fn first_unmet<'a>(goal: &Goal, card: &'a Card, timeline: &Timeline) -> Option<&'a Missing> {
    let conditions = goal.condition.parts();
    let unmet = conditions.iter().find(|part| !part.holds(timeline.lab(), timeline.names()))?;
    card.missing_text(&unmet.to_string())
}
