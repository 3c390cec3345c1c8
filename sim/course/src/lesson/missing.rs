//! Texts of a card about the unmet conditions of its goal.

use super::markdown::Block;
use super::text::Card;
use script::{Datum, Expression, Goal, Predicate};
use timeline::Timeline;

/// The word that begins the heading; a colon and the condition follow.
pub(super) const HEADING: &str = "Missing";

/// The text to show while one of its conditions does not hold.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Missing {
    /// Conditions of the script's goal.
    pub conditions: Vec<String>,
    /// The text, with placeholders for current values such as `{committed(leader)}`.
    pub text: String,
    pub line: usize,
}

impl Missing {
    /// Parses what follows [`HEADING`], and checks the placeholders.
    pub(super) fn read(heading: &str, line: usize, text: &[Block]) -> Result<Self, String> {
        let condition = heading.trim_start_matches([':', '：']).trim();
        let condition =
            Predicate::parse(condition).map_err(|error| format!("{condition}: {error}"))?;
        let text: Vec<String> = text.iter().map(Block::text).collect();
        let text = text.join(" ");
        for (_, expression) in parts(&text) {
            let expression = expression.unwrap_or("0");
            match Expression::parse(expression) {
                Err(error) => return Err(format!("{{{expression}}}: {error}")),
                Ok(value) if value.refers_to_marks() => {
                    return Err(format!("{{{expression}}}: a text knows no marks"));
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

    /// Fills in the current values.
    fn fill_in(&self, timeline: &Timeline) -> String {
        let value = |expression: &str| {
            let value = Expression::parse(expression).ok()?;
            match value.value(timeline.lab(), timeline.names())? {
                Datum::Node(0) => None,
                Datum::Node(node) => Some(format!("n{node}")),
                other => Some(other.to_string()),
            }
        };
        let filled_in = parts(&self.text).map(|(plain, expression)| {
            let value =
                expression.map(|expression| value(expression).unwrap_or_else(|| "–".to_owned()));
            format!("{plain}{}", value.unwrap_or_default())
        });
        filled_in.collect()
    }
}

/// Splits a text into plain parts, each with the placeholder that follows it.
fn parts(text: &str) -> impl Iterator<Item = (&str, Option<&str>)> {
    text.split('}').map(|part| match part.split_once('{') {
        Some((plain, expression)) => (plain, Some(expression)),
        None => (part, None),
    })
}

/// The text for the first condition of a goal that does not hold; `None` if all hold or the card has no text for it.
pub fn missing(goal: &Goal, card: &Card, timeline: &Timeline) -> Option<String> {
    let conditions = goal.condition.parts();
    let unmet = conditions
        .iter()
        .find(|part| !part.holds(timeline.lab(), timeline.names()))?;
    Some(card.while_unmet(&unmet.to_string())?.fill_in(timeline))
}
