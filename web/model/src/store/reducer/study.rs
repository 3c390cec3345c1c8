//! Handles the actions on lessons, paths and Predict.

use crate::action::{Command, Direction, Predict, Run, StartAction, Study};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::catalogue;
use crate::store::base::notice::Offer;
use crate::store::base::options::Start;
use crate::store::base::pending::PendingStart;
use crate::store::effect::Effect;
use crate::store::study::lesson::Lesson;
use crate::store::study::path;
use activity::PracticeLink;

impl Store {
    pub(super) fn reduce_study(&mut self, study: Study) {
        if matches!(study, Study::TurnCard(_) | Study::ShowSolution) {
            self.view.notices.expire();
        }
        match study {
            Study::Open(id) => {
                // Open the whole lesson, even if the lecture's last slide was one of this lesson's
                // cards.
                if self.pending.is_none() && self.lectures.open.is_some() {
                    self.study.path_position.take_if(|position| position.card.is_some());
                }
                self.request_lesson(id);
            }
            Study::OpenPath { path, step } => {
                if step.is_none() && path::names().next() == Some(&path) {
                    self.view.prefer_paper_view();
                }
                let request = self.paths().open(&path, step);
                self.forward(request);
            }
            Study::Start(files) => self.on_lesson_loaded(*files),
            Study::OpenLinked(files) => self.effects.push(Effect::StartLesson(files)),
            Study::StartDropped(files) => self.on_lesson_dropped(*files),
            Study::OpenCard { lesson, card } => {
                self.pending = Some(PendingStart {
                    start: Some(Start::Mark(card)),
                    ..PendingStart::default()
                });
                self.study.path_position = None;
                self.request_lesson(lesson);
            }
            Study::Missing(id) => self.report_missing_lesson(id),
            Study::Translated { id, tag, text } => self.study.add_translation(&id, tag, &text),
            Study::StartAgain => self.start_again(),
            Study::ShowResult => self.show_result(),
            Study::ShowOpenQuestion => self.show_open_question(),
            // Other tabs' answers are shown only after the next action, because that action would
            // dismiss a notice shown now.
            Study::ProgressLoaded(stored) => self.study.take_stored_progress(stored),
            Study::TurnCard(direction) => self.turn_card(direction),
            Study::TypeAnswer(text) => self.study.type_answer(text),
            Study::Answer(given) => self.study.submit_answer(&mut self.view.notices, given),
            Study::Hint => self.study.reveal_next_hint(),
            Study::ShowSolution
                if self.study.lesson.as_ref().is_some_and(Lesson::has_score_at_stake) =>
            {
                let confirm = Offer::new(keys::NOTICE_GIVE_UP, Study::GiveUp);
                self.view.notices.inform_and_offer(
                    keys::NOTICE_SOLUTION_SCORES_ZERO,
                    Vec::new(),
                    confirm,
                );
            }
            Study::ShowSolution => self.show_solution(),
            Study::GiveUp => {
                self.view.notices.expire();
                self.show_solution();
            }
            Study::Leave if self.study.practice.is_some() => self.reset(),
            Study::Leave => self.lessons().leave(),
            Study::Return => self.lessons().return_to_left_lesson(),
            Study::ReturnToCard => self.lessons().return_to_card(),
            Study::Delete(deletion) => self.delete_work(deletion),
        }
    }

    /// Turns the card. Past the first or the last one, opens the adjacent path step or lesson.
    pub(super) fn turn_card(&mut self, direction: Direction) {
        // If the worked solution or a step is playing, jump to its end instead.
        if let (Direction::Next, Some(end)) = (direction, self.player().step_target()) {
            return self.player().seek(end);
        }
        if !self.lessons().turn_card(direction) {
            return;
        }
        let is_on_path = self.study.lesson.as_ref().is_some_and(|it| it.path_position.is_some());
        let request = match direction {
            Direction::Next => self.paths().open_next_lesson(),
            Direction::Previous if is_on_path => self.paths().open_previous_step(),
            // Go back to the previous lesson if this one followed it.
            Direction::Previous => {
                self.history.previous_run_is_lesson().then(|| Run::UndoInRun.into())
            }
        };
        self.forward(request);
    }

    /// Begins the next attempt at the open activity, or the user's own in place of a linked result.
    pub(super) fn start_again(&mut self) {
        if self.study.shows_linked_result() {
            self.open_own_attempt();
        } else if self.study.practice.is_some() {
            self.predictor().start_again();
        } else if let Some(path) = self.lessons().start_again() {
            let request = self.paths().return_to_step(&path, 0, 0);
            self.forward(request);
        }
    }

    /// Shows the last card of the activity, which has the result.
    fn show_result(&mut self) {
        let Some(lesson) = &self.study.lesson else {
            return;
        };
        let (position, last_card) = (lesson.path_position.clone(), lesson.card_count() - 1);
        match position.and_then(|it| Some((it.last_lesson_step()?, it.path))) {
            Some((step, path)) => {
                let request = self.paths().return_to_step(&path, step, usize::MAX);
                self.forward(request);
            }
            None => self.lessons().show_card(last_card),
        }
    }

    /// Shows the first question without an answer, in the open lesson or else on its path.
    fn show_open_question(&mut self) {
        let (Some(lesson), attempt) = (&self.study.lesson, self.study.current_attempt()) else {
            return;
        };
        if let Some(card) = lesson.part().first_open_question(attempt) {
            return self.lessons().show_card(card);
        }
        if let Some(position) = lesson.path_position.clone()
            && let Ok(steps) = catalogue::path_steps(&position.path)
            && let Some((step, card)) = path::first_open_question(attempt, &steps)
        {
            let request = self.paths().return_to_step(&position.path, step, card);
            self.forward(request);
        }
    }

    pub(super) fn reduce_predict(&mut self, action: Predict) {
        match action {
            Predict::Toggle => self.predictor().toggle(),
            Predict::SeekQuestion => self.predictor().seek_question(),
            Predict::Review(index) => self.predictor().review(index),
            Predict::Retry => self.predictor().retry_from(0),
            Predict::Start => {
                self.study.predict.is_on = true;
                self.route(Command::Start(StartAction::Reconnect).into());
            }
            Predict::Practice(seed, kinds) => {
                self.open_practice(PracticeLink::new(seed, kinds));
                self.resume_practice();
            }
            Predict::ChooseState(state) => {
                if let Some(card) = &mut self.study.question {
                    card.state = Some(state);
                }
            }
            Predict::ShowHarm => self.predictor().show_harm(),
            Predict::Compare => {
                let request = self.predictor().compare_from_card();
                self.forward(request);
            }
        }
    }
}
