//! Handles the learner's answer to a Predict question, from the card, the keyboard or the diagram.
use super::card::Harm;
use super::{Outcome, Pass, Predictor, Reply, topic};
use crate::action::{Direction, Select, Study};
use crate::i18n::keys;
use crate::store::base::notice;
use causes::evidence::{Evidence, Query};
use predict::Answer;

impl Predictor<'_> {
    /// Applies a `Study` action to the question card, which shares its controls with lesson cards.
    /// Returns `false` if there is no question card, or the action does not apply to it.
    pub(super) fn take_card_control(&mut self, study: &Study) -> bool {
        let has_left = self.study.has_left_question(self.player.run);
        let Some(card) = &mut self.study.question else {
            return false;
        };
        let (is_open, typed) = (card.reply.is_none(), card.typed.clone());
        match study {
            Study::ReturnToCard | Study::TurnCard(_) if has_left => self.return_to_question(),
            Study::TypeAnswer(text) => card.typed.clone_from(text),
            Study::Answer(text) => self.submit(text),
            Study::ShowSolution => self.reply(Reply::Revealed),
            Study::TurnCard(Direction::Next) if is_open => self.submit(&typed),
            Study::TurnCard(Direction::Next) => self.leave_question(),
            _ => return false,
        }
        true
    }

    /// Applies a selection while a question is open. A digit chooses an option, and no message
    /// can be opened, because its route shows what happens next. Returns `false` for any other
    /// selection.
    pub(super) fn take_selection(&mut self, select: &Select) -> bool {
        match select {
            Select::Digit(digit) if !self.player.offers.study.has_show_of_hands => {
                let card = self.study.question.iter().filter(|it| !it.shows_field());
                let mut choices = (1..).zip(card.flat_map(|card| card.choices()));
                let Some((_, choice)) = choices.find(|(at, _)| at == digit) else {
                    return false;
                };
                self.submit(choice.name());
            }
            Select::Message(Some(_)) | Select::SentMessage { .. } | Select::NextMessage => {
                self.ask_for_answer();
            }
            _ => return false,
        }
        true
    }

    /// Submits a typed index or the value of a button as the answer. Shows a notice if the answer
    /// is incomplete or not one that the card offers.
    fn submit(&mut self, text: &str) {
        let has_options = self.player.offers.study.has_show_of_hands;
        let Some(card) = self.study.question.as_mut().filter(|card| card.reply.is_none()) else {
            return;
        };
        let text = text.trim();
        if let Some(choice) = card.indexed_choice().filter(|it| it.name() == text) {
            card.state = Some(choice);
            return card.typed.retain(|it| it.is_ascii_digit());
        }
        let is_offered = |answer: &Answer| match (answer.choice, answer.index) {
            (None, _) => card.takes_index(),
            (Some(choice), None) => card.choices().contains(&choice),
            (Some(_), Some(_)) => has_options && card.question.options().contains(answer),
        };
        let Some(mut answer) = crate::typed::parse(text).filter(is_offered) else {
            return match text {
                "" => self.ask_for_answer(),
                _ => {
                    let args = vec![("text", notice::excerpt(text))];
                    self.player.notices.inform(keys::SETTINGS_BAD_NUMBER, args)
                }
            };
        };
        // An answer that a host page records has to be confirmed.
        if self.player.offers.study.is_graded_by_host && card.typed.trim() != text {
            card.state.take_if(|_| answer.index.is_none());
            return text.clone_into(&mut card.typed);
        }
        if answer.choice.is_none() && card.takes_state() {
            answer.choice = card.state;
            if card.state.is_none() {
                card.typed = text.to_owned();
                return self.player.notices.inform(keys::PREDICT_CHOOSE_STATE, Vec::new());
            }
        }
        self.reply(Reply::Given(answer));
    }

    /// Closes the open question and records the outcome.
    pub(super) fn reply(&mut self, reply: Reply) {
        let Some(card) = self.study.question.as_ref().filter(|card| card.reply.is_none()) else {
            return;
        };
        // A retry is neither stored nor reported, so that the score stays as it is.
        if self.study.practice.as_ref().is_some_and(|it| it.pass == Pass::Retry) {
            self.player.notices.expire();
            return self.show_feedback(reply);
        }
        let question = &card.question;
        let outcome = Outcome {
            kind: question.kind,
            answer: reply.given().map_or(question.answer, |it| question.with_implied_choice(it)),
            is_right: reply.given().is_some_and(|given| question.is_right(given)),
            is_revealed: reply == Reply::Revealed,
            is_practice: self.study.practice.is_some(),
        };
        match &mut self.study.practice {
            Some(practice) => practice.link.answers.push(reply.given().and(Some(outcome.answer))),
            None if outcome.is_right || outcome.is_revealed => {
                self.study.predict.known.push(topic(question));
            }
            None => {}
        }
        self.study.predict.outcomes.push(outcome);
        self.player.notices.expire();
        self.show_feedback(reply);
    }

    /// Shows the feedback on a reply. If a wrong answer matches a misconception, also simulates
    /// that misconception to find out whether it violates an invariant.
    pub(super) fn show_feedback(&mut self, reply: Reply) {
        let Some(card) = &mut self.study.question else {
            return;
        };
        let (timeline, question) = (&self.player.run.timeline, &card.question);
        let diagnosed = reply.given().and_then(|given| question.diagnose(given));
        let harm = diagnosed.and_then(|it| predict::harm(timeline, question, it));
        (card.reply, card.harm) = (Some(reply), harm.map(Harm::Unplayed));
        let mut after = timeline.clone();
        after.step();
        // Show the step's evidence only after its last question, because it would give away the
        // remaining answers.
        let evidence = card.later.is_empty().then(|| {
            let step = narration::describe_step(after.lab(), after.events(), self.player.depth);
            Evidence::find(&after, &Query::of_step(&after, &step.subject))
        });
        card.evidence = Some(evidence.unwrap_or_default());
        card.outcome = Some((after.lab().clone(), after.events().to_vec()));
    }
}
