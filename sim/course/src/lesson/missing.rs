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
                    return Err(format!(
                        "{{{expression}}}: a placeholder cannot refer to a mark"
                    ));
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
        let value = |expression: &str| {
            let value = Expression::parse(expression).ok()?;
            match value.value(timeline.lab(), timeline.names())? {
                Datum::Node(0) => None,
                Datum::Node(node) => Some(format!("n{node}")),
                other => Some(other.to_string()),
            }
        };
        let filled_in = split_placeholders(&self.text).map(|(plain, expression)| {
            let value =
                expression.map(|expression| value(expression).unwrap_or_else(|| "–".to_owned()));
            format!("{plain}{}", value.unwrap_or_default())
        });
        filled_in.collect()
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
    let conditions = goal.condition.parts();
    let unmet = conditions
        .iter()
        .find(|part| !part.holds(timeline.lab(), timeline.names()))?;
    Some(card.missing_text(&unmet.to_string())?.fill_in(timeline))
}
