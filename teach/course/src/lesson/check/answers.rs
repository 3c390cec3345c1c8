//! Checks the answer sections on the card of a question.
use super::Checker;
use crate::lesson::text::{Answer, Card};
use script::{AnswerKind, Datum, Question, parse_node_set};

/// The heading of the explanation for all answers that have none of their own.
const OTHER: &str = "other";

impl Checker<'_> {
    /// Reports sections for answers that the learner cannot give, and warns about answers that
    /// have no explanation.
    pub(super) fn check_answers(&mut self, card: &Card, question: &Question) {
        match &question.kind {
            AnswerKind::Choice(nodes) if question.takes_set() => self.check_sets(card, nodes),
            AnswerKind::Choice(options) => return self.check_options(card, options),
            _ => {}
        }
        let right_answers = match &question.right {
            Some(Datum::Nodes(nodes)) if !question.takes_set() => {
                nodes.iter().map(u64::to_string).collect()
            }
            _ => Vec::from_iter(question.right_answer()),
        };
        for right in right_answers {
            let answer = card.answer_to(question, &right);
            if answer.is_none_or(|answer| answer.given == OTHER || answer.text.is_empty()) {
                let message = format!(
                    "the correct answer, {right}, has no explanation: expected `### {right}`"
                );
                self.warn(card.line, message);
            }
        }
        if card.answer(OTHER).is_none() {
            let message = "expected `### other` with the explanation for all other answers";
            self.warn(card.line, message);
        }
    }

    /// Checks that each heading is a set of the `nodes` that the question offers.
    fn check_sets(&mut self, card: &Card, nodes: &[String]) {
        let is_offered = |set: Vec<u64>| set.iter().all(|id| nodes.contains(&id.to_string()));
        for Answer { given, line, .. } in &card.answers {
            if given != OTHER && !parse_node_set(given).is_some_and(is_offered) {
                let message = format!(
                    "{given} is not a set of nodes: expected ids up to {} such as `### 1,2`, \
                     `### none` or `### other`",
                    nodes.len()
                );
                self.report_problem(*line, message);
            }
        }
    }

    /// Checks that each option has a label and an explanation, and that there are no other answers.
    fn check_options(&mut self, card: &Card, options: &[String]) {
        for option in options {
            match card.answers.iter().find(|answer| answer.given == *option) {
                Some(answer) if answer.label.is_none() => {
                    let message = format!("expected a label for the option: `### {option}: Label`");
                    self.warn(answer.line, message);
                }
                Some(answer) if !answer.text.is_empty() => {}
                _ => self.warn(
                    card.line,
                    format!("the answer {option} has no explanation: expected `### {option}: …`"),
                ),
            }
        }
        for Answer { given, line, .. } in &card.answers {
            if !options.contains(given) {
                let all = options.join(", ");
                let message = format!("{given} is not an option: expected one of {all}");
                self.report_problem(*line, message);
            }
        }
    }
}
