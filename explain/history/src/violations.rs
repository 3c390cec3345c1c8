//! The first violation of each invariant, as a sentence.

use super::View;
use super::replay::Step;
use narration::Report;

pub(super) struct Violation {
    pub invariant: &'static str,
    /// The narration's sentence, which names the nodes and the entry.
    details: Option<Report>,
}

impl Violation {
    pub(super) fn new(step: &Step, invariant: &'static str) -> Self {
        let details = narration::describe_violation(step.lab, step.events, step.depth, invariant);
        Violation { invariant, details }
    }
}

impl View<'_> {
    /// Says how an invariant was first violated. Returns `None` if no step has violated it.
    pub fn first_violation(&self, invariant: &str) -> Option<String> {
        let violations = &self.history.violations;
        let violation = violations.iter().find(|it| it.invariant == invariant)?;
        let locale = self.speaker.locale;
        match &violation.details {
            Some(description) => Some(description.headline_text(locale)),
            None => Some(locale.get(sentences::violation_key(invariant)?).into_owned()),
        }
    }
}
