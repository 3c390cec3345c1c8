//! Takes the learner's answer to a question from the card, the keyboard or the diagram.
use super::card::Harm;
use super::{Outcome, Reply, topic};
use crate::action::{Direction, Select, Study};
use crate::i18n::keys;
use crate::store::{Store, notice, replace};
use predict::Answer;

impl Store {
    /// Applies an action of the lesson card to the card of a question. Returns `None` if there is
    /// no such card, or the action is about something else.
    pub(super) fn reduce_card_control(&mut self, study: &Study) -> Option<bool> {
        if self.run.practice.is_some() && *study == Study::Leave {
            return Some(self.reset());
        }
        let has_left = self.run.has_left_question();
        let card = self.run.card.as_mut()?;
        let (is_open, typed) = (card.reply.is_none(), card.typed.clone());
        Some(match study {
            Study::ReturnToCard | Study::TurnCard(_) if has_left => self.return_to_question(),
            Study::TypeAnswer(text) => replace(&mut card.typed, text.clone()),
            Study::Answer(text) => self.submit(text),
            Study::ShowSolution => self.reply(Reply::Revealed),
            Study::TurnCard(Direction::Next) if is_open => self.submit(&typed),
            Study::TurnCard(Direction::Next) => self.leave_question(),
            _ => return None,
        })
    }

    /// Applies a selection while a question is open. A digit chooses an option, and no message
    /// can be opened, because its route shows what happens next.
    pub(super) fn select_on_card(&mut self, select: &Select) -> Option<bool> {
        let is_presenting = self.view.presentation.presenting;
        let card = self.run.card.as_ref()?;
        match select {
            Select::Digit(digit) if !is_presenting && !card.takes_index() => {
                let (_, choice) = (1..)
                    .zip(card.plain_choices())
                    .find(|(at, _)| at == digit)?;
                Some(self.submit(choice.name()))
            }
            Select::Message(Some(_)) | Select::SentMessage { .. } | Select::NextMessage => {
                Some(self.notify(keys::PREDICT_ANSWER_FIRST, Vec::new()))
            }
            _ => None,
        }
    }

    /// Answers with an index or the value of a button. Shows a notice if the answer is incomplete
    /// or not one that the card offers.
    fn submit(&mut self, text: &str) -> bool {
        let is_presenting = self.view.presentation.presenting;
        let Some(card) = self.run.card.as_mut().filter(|card| card.reply.is_none()) else {
            return false;
        };
        let text = text.trim();
        let is_offered = |answer: &Answer| match (answer.choice, answer.index) {
            (None, _) => card.takes_index(),
            (Some(choice), None) => card.plain_choices().contains(&choice),
            (Some(_), Some(_)) => is_presenting && card.question.options().contains(answer),
        };
        let Some(mut answer) = text.parse().ok().filter(is_offered) else {
            return match text {
                "" => self.notify(keys::PREDICT_ANSWER_FIRST, Vec::new()),
                _ => {
                    let args = vec![("text", notice::excerpt(text))];
                    self.notify(keys::SETTINGS_BAD_NUMBER, args)
                }
            };
        };
        // An answer that a host page records has to be confirmed.
        if self.view.embed.has_host_state && card.typed.trim() != text {
            return replace(&mut card.typed, text.to_owned());
        }
        if answer.choice.is_none() && card.takes_state() {
            answer.choice = card.state;
            if card.state.is_none() {
                card.typed = text.to_owned();
                return self.notify(keys::PREDICT_CHOOSE_STATE, Vec::new());
            }
        }
        self.reply(Reply::Given(answer))
    }

    /// Closes the open question and records the outcome.
    pub(super) fn reply(&mut self, reply: Reply) -> bool {
        let Some(card) = self.run.card.as_ref().filter(|card| card.reply.is_none()) else {
            return false;
        };
        let question = &card.question;
        let outcome = Outcome {
            kind: question.kind,
            answer: (reply.given()).map_or(question.answer, |it| question.with_implied_choice(it)),
            is_right: reply.given().is_some_and(|given| question.is_right(given)),
            is_revealed: reply == Reply::Revealed,
            is_practice: self.run.practice.is_some(),
        };
        match &mut self.run.practice {
            Some(practice) => (practice.link.answers).push(reply.given().and(Some(outcome.answer))),
            None if outcome.is_right || outcome.is_revealed => {
                self.study.predict.known.push(topic(question));
            }
            None => {}
        }
        self.study.predict.outcomes.push(outcome);
        self.view.notices.expire();
        self.show_feedback(reply);
        true
    }

    /// Puts a reply on the card, and tries whether its misconception does harm.
    pub(super) fn show_feedback(&mut self, reply: Reply) {
        let Some(card) = &mut self.run.card else {
            return;
        };
        let (timeline, question) = (&self.run.timeline, &card.question);
        let diagnosed = reply.given().and_then(|given| question.diagnose(given));
        let harm = diagnosed.and_then(|it| predict::harm(timeline, question, it));
        (card.reply, card.harm) = (Some(reply), harm.map(Harm::Unplayed));
    }
}
