//! What a student can do and see in a tab, whatever the activity is.
use crate::action::{Direction, Study};
use crate::store::fixture::browser::Tab;
use crate::view_model::learn::lesson::{CardVm, card};
use activity::{Attempt, ResultLink};

pub(super) const NEXT: Study = Study::TurnCard(Direction::Next);

/// More actions than any activity needs, so that a bug fails a test instead of hanging it.
const MAX_ACTIONS: usize = 400;

impl Tab {
    pub(super) fn card(&self) -> CardVm {
        card(&self.store).unwrap()
    }

    /// Returns the lesson, the card and the right answer of the open question.
    pub(super) fn open_question(&self) -> Option<(String, String, String)> {
        if let Some(practice) = &self.store.study.practice {
            let card = self.store.study.question.as_ref().filter(|it| it.reply.is_none())?;
            let answer = card.question.answer;
            let right = answer.index.map_or(answer.to_string(), |it| it.to_string());
            return Some((String::new(), practice.index.to_string(), right));
        }
        let lesson = self.store.study.lesson.as_ref()?;
        let question = lesson.question().filter(|_| lesson.has_open_question())?;
        let card = lesson.anchor().name.clone();
        Some((lesson.id.clone(), card, question.right_answer()?))
    }

    pub(super) fn is_at_result(&self) -> bool {
        self.card().result_link.is_some()
    }

    /// Advances until `count` more questions are answered, or to the result. Answers correctly if
    /// `is_right` is set, and otherwise reveals the answers.
    pub(super) fn work(&mut self, mut count: usize, is_right: bool) {
        for _ in 0..MAX_ACTIONS {
            if count == 0 || self.is_at_result() {
                return;
            }
            let action = match self.open_question() {
                Some((.., right)) if is_right => Study::Answer(right),
                Some(_) => Study::ShowSolution,
                None => NEXT,
            };
            count -= usize::from(action != NEXT);
            self.act(action);
        }
        panic!("stuck at {:?}", self.card());
    }

    /// Reaches the goal on screen with the inputs of the worked solution.
    pub(super) fn reach_goal(&mut self) {
        let lesson = self.store.study.lesson.as_ref().unwrap();
        let solved = course::lesson::run(&lesson.solved_script).unwrap().timeline;
        for at in lesson.anchor().position..solved.len() {
            self.act(solved.inputs().get(at).unwrap());
            if self.store.study.lesson.as_ref().unwrap().task.result.is_some() {
                return;
            }
        }
        panic!("the goal is not reached: {:?}", self.card());
    }

    /// Clicks the card's button with this name. Returns whether there is such a button.
    pub(super) fn click(&mut self, name: &str) -> bool {
        let offer = self.card().offers.into_iter().find(|it| it.name == name);
        offer.map(|offer| self.act(offer.action)).is_some()
    }

    /// Returns the attempt that a grader would read from the tab's result.
    pub(super) fn handed_in(&self) -> Attempt {
        let link = self.store.activity_result().unwrap().link.unwrap();
        match ResultLink::parse(&link).unwrap() {
            ResultLink::Attempt(attempt, _) => attempt,
            ResultLink::Practice(link) => link.to_attempt(),
            other => panic!("no attempt in {other:?}"),
        }
    }

    /// Returns the number of the attempt, and how many of its answers are right.
    pub(super) fn standing(&self) -> (u32, usize) {
        let right = self.store.activity_result().unwrap().score.right;
        (self.handed_in().number, right)
    }
}
