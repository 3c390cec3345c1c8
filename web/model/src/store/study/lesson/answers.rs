//! Handles the learner's work on a card: answers and hints.
use super::Lesson;
use crate::i18n::keys;
use crate::store::base::notice;
use crate::store::base::notice::Notices;
use crate::store::run::RunState;
use crate::store::study::StudyState;
use crate::typed;
use script::{AnswerKind, Question};

impl StudyState {
    /// Answers the open question with a digit key: a one-based choice or a node ID. Returns `false`
    /// if no such question is open or the digit is not one of the choices.
    pub(in crate::store) fn answer_by_digit(
        &mut self,
        run: &RunState,
        notices: &mut Notices,
        digit: u64,
    ) -> bool {
        if self.asks_for_node() {
            self.pick_node(run, notices, digit);
            return run.node(digit).is_some();
        }
        let lesson = self.lesson.as_ref().filter(|it| it.has_open_question());
        // Numeric answers are typed into the answer field instead.
        let Some(AnswerKind::Choice(options)) = lesson.and_then(|it| Some(&it.question()?.kind))
        else {
            return false;
        };
        let choice = (1..).zip(options).find(|(number, _)| *number == digit);
        let Some(given) = choice.map(|(_, option)| option.to_string()) else {
            return false;
        };
        self.submit_answer(notices, given);
        true
    }

    /// Answers the open question with a node. If the question takes a set, adds the node to the
    /// selection or removes it instead.
    pub(in crate::store) fn pick_node(&mut self, run: &RunState, notices: &mut Notices, node: u64) {
        let takes_set = |lesson: &&mut Lesson| lesson.question().is_some_and(Question::takes_set);
        let exists = run.node(node).is_some();
        let Some(lesson) = self.lesson.as_mut().filter(takes_set) else {
            if exists {
                self.submit_answer(notices, node.to_string());
            }
            return;
        };
        match lesson.picked_nodes.binary_search(&node) {
            Ok(at) => drop(lesson.picked_nodes.remove(at)),
            Err(at) if exists => lesson.picked_nodes.insert(at, node),
            Err(_) => {}
        }
    }

    /// Records an answer to the current question, and expires the notices. Ignores a blank answer
    /// and a second one. Shows a notice if the question expects a number and the answer is not one.
    /// If answers need confirmation, the first submission of an option only selects it.
    pub(in crate::store) fn submit_answer(&mut self, notices: &mut Notices, given: String) {
        let given = given.trim();
        let lesson = self.lesson.as_mut().filter(|it| it.has_open_question());
        let Some(lesson) = lesson.filter(|_| !given.is_empty()) else {
            return;
        };
        let is_number =
            |question: &Question| matches!(question.kind, AnswerKind::Number | AnswerKind::Index);
        let is_number = lesson.question().is_some_and(is_number);
        if is_number && typed::parse::<u64>(given).is_none() {
            let text = notice::excerpt(given);
            notices.inform(keys::SETTINGS_BAD_NUMBER, vec![("text", text)]);
            return;
        }
        // A typed answer or a set of nodes needs no further confirmation, because the card already
        // showed it before it was submitted.
        let is_confirmed = lesson.typed_answer.trim() == given
            || lesson.question().is_some_and(Question::takes_set);
        if lesson.confirms_answers && !is_confirmed {
            given.clone_into(&mut lesson.typed_answer);
            return;
        }
        let name = lesson.anchor().name.clone();
        let given = if is_number { typed::normalize(given) } else { given.to_owned() };
        lesson.record_answer(&name, &given);
        notices.expire();
    }

    pub(in crate::store) fn reveal_next_hint(&mut self) {
        if let Some(lesson) = &mut self.lesson {
            lesson.hints_shown += 1;
        }
    }

    pub(in crate::store) fn type_answer(&mut self, text: String) {
        if let Some(lesson) = &mut self.lesson {
            lesson.typed_answer = text;
        }
    }

    /// Reveals the answer to the open question, which counts as wrong. Returns whether a question
    /// was open.
    pub(in crate::store) fn reveal_answer(&mut self) -> bool {
        let lesson = self.lesson.as_mut().filter(|it| it.has_open_question());
        let right = lesson.as_ref().and_then(|it| it.question()?.right_answer());
        let Some((lesson, right)) = lesson.zip(right) else {
            return false;
        };
        let name = lesson.anchor().name.clone();
        lesson.given_answers.insert(name.clone(), right);
        lesson.revealed_answers.insert(name);
        true
    }
}
