//! Passes each action to the part of the store that handles it.

use super::effect::Effect;
use super::lecture::{Destination, Response, SlideMove};
use super::lesson::Lesson;
use super::lesson_progress::LessonProgress;
use super::notice::Offer;
use super::options::Start;
use super::speed::Speed;
use super::{PendingStart, Store, path};
use crate::action::{
    Action, Code, Command, Direction, Lecture, Panel, Predict, Select, StartAction, Study, Time,
    View, Why,
};
use crate::i18n::keys;
use activity::PracticeLink;
use analysis::why::{Answer, Variable, Watch};

impl Store {
    /// Offers an action to Predict's card. Otherwise dispatches it, and lets Predict ask about the
    /// steps that it has passed.
    pub(super) fn route(&mut self, action: Action) {
        if self.predictor().take_on_card(&action) {
            return;
        }
        let departure = self.predictor().departure(&action);
        self.dispatch(action);
        self.predictor().follow_run(departure);
    }

    /// Dispatches the action that a part has left to the store, if any.
    pub(super) fn forward(&mut self, action: Option<Action>) {
        if let Some(action) = action {
            self.dispatch(action);
        }
    }

    fn dispatch(&mut self, action: Action) {
        let is_predicting = self.screen().is_on_own_slide() && self.player().is_predicting();
        match self.screen().slide_move(&action, is_predicting) {
            Some(SlideMove::To(index)) => return self.reduce_lecture(Lecture::Show(index)),
            Some(SlideMove::PredictedStep) => return self.player().step_by_preference(),
            Some(SlideMove::Stay) => return,
            None => {}
        }
        if matches!(action, Action::Client(_) | Action::Command(_))
            && self.offers().actions.closes_more
        {
            self.view.panel.take_if(|panel| *panel == Panel::Node);
        }
        match action {
            Action::Time(time) => self.reduce_time(time),
            Action::Select(select) => self.reduce_selection(select),
            Action::Code(code) => self.reduce_code(code),
            Action::Why(why) => self.reduce_why(why),
            Action::Client(action) => {
                let (client, mut commands) = self.client_and_commands();
                client.reduce(&mut commands, action);
            }
            Action::Command(Command::Start(_)) if !self.screen().has_start_actions() => {}
            Action::Command(command) => self.commands().reduce(command),
            Action::Run(run) => self.reduce_run(run),
            Action::Study(study) => self.reduce_study(study),
            Action::Lecture(action) => self.reduce_lecture(action),
            Action::Predict(action) => self.reduce_predict(action),
            Action::View(View::Escape) if self.pending_restore.is_some() => self.cancel_restore(),
            Action::View(View::Escape | View::Close)
                if self.view.panel == Some(Panel::SlideList) && self.study.lectures.has_form() =>
            {
                self.reduce_lecture(Lecture::OpenForm(None));
            }
            Action::View(view) => self.reduce_view(view),
            Action::Export(export) => self.effects.push(Effect::Export(export)),
            Action::SetOptions { options, is_new_run } => self.set_options(*options, is_new_run),
        }
    }

    fn reduce_time(&mut self, time: Time) {
        if !matches!(time, Time::Elapsed(_)) {
            self.view.notices.expire();
            self.selection.expanded = None;
            self.playback.seek_target = match time {
                Time::Seek(position) => Some(position),
                _ => None,
            };
        }
        let exponent = self.playback.speed.exponent();
        match time {
            Time::Elapsed(ms) => self.animate(ms),
            Time::Clicker(direction) => self.handle_clicker(direction),
            Time::TogglePlay => self.player().toggle_play(),
            Time::Step => self.player().step(Direction::Next),
            Time::Back => self.player().step(Direction::Previous),
            Time::Seek(position) => self.player().seek(position),
            Time::SeekText(text) => match self.run.parse_step(&text) {
                Ok(position) => self.route(Time::Seek(position).into()),
                Err(notice) => self.view.notices.show(notice),
            },
            Time::Home => self.player().seek_home(),
            Time::End => self.player().seek(usize::MAX),
            Time::NextMatch => self.player().seek_match(Direction::Next),
            Time::PrevMatch => self.player().seek_match(Direction::Previous),
            Time::RunToStage { node, stage } => self.player().run_to_stage(node, stage),
            Time::SkipToRejection => self.player().skip_to_rejection(),
            Time::SetEventFilter(filter) => self.playback.event_filter = filter,
            Time::Faster => self.playback.speed = Speed::new(exponent + 1),
            Time::Slower => self.playback.speed = Speed::new(exponent - 1),
            Time::SetSpeed(speed) => self.playback.speed = speed,
        }
    }

    fn animate(&mut self, ms: f64) {
        let had_target = self.playback.has_target();
        self.player().advance_time(ms);
        if had_target && !self.playback.has_target() {
            self.lessons().show_pending_card();
        }
    }

    /// Handles a presentation clicker button. It turns cards in a lesson, and otherwise follows the
    /// path or steps. If a panel is open, it only closes the panel, which would hide the result. If
    /// the user has moved away from the current card, it only returns there.
    fn handle_clicker(&mut self, direction: Direction) {
        self.playback.record_stepping();
        if self.view.panel.take().is_some() {
            return;
        }
        let request = match (&self.study.lesson, direction) {
            _ if self.study.has_left_card(&self.run) => return self.lessons().return_to_card(),
            (Some(lesson), Direction::Next) if lesson.is_unsolved() => return self.show_solution(),
            (Some(lesson), Direction::Previous) if lesson.is_answer_revealed() => {
                return self.lessons().hide_revealed_answer();
            }
            (Some(_), _) => self.lessons().turn_card(direction),
            (None, _) => {
                let stop = self.view.clicker_step_size();
                let mut paths = self.paths();
                paths.player.stop = stop;
                if direction == Direction::Next { paths.advance() } else { paths.rewind() }
            }
        };
        self.forward(request);
    }

    fn reduce_selection(&mut self, select: Select) {
        match select {
            Select::Node(Some(node)) if self.study.asks_for_node() => {
                self.study.pick_node(&self.run, &mut self.view.notices, node);
            }
            Select::Node(node) => {
                let existing = node.filter(|id| self.run.node(*id).is_some());
                if existing.is_some() {
                    self.view.notices.expire();
                }
                // The first click on the leader highlights it, even though the app had already
                // selected it.
                self.selection.is_user_selected = true;
                self.selection.has_acted = false;
                self.selection.node = existing;
            }
            // Without a toolbar, a click shows the node's commands and a second click hides them.
            Select::ClickNode(node) => {
                let is_open = !self.offers().actions.has_toolbar
                    && self.selection.is_user_selected
                    && self.screen().highlighted_node() == Some(node);
                let should_hide = is_open && !self.study.asks_for_node();
                self.reduce_selection(Select::Node((!should_hide).then_some(node)));
            }
            // In presentation mode a digit always selects a node, because the clicker reveals the
            // answers. It also does while the source covers the question.
            Select::Digit(number) => {
                let has_show_of_hands = self.offers().study.has_show_of_hands;
                let notices = &mut self.view.notices;
                let is_answer = !has_show_of_hands
                    && !self.selection.source.is_open
                    && self.study.answer_by_digit(&self.run, notices, number);
                if !is_answer {
                    self.reduce_selection(Select::Node(Some(number)));
                }
            }
            Select::Message(None) => self.selection.message = None,
            Select::Message(Some(id)) => self.inspector().open_message(id),
            Select::SentMessage { id, sent } => {
                let messages = self.lab().messages();
                if messages.iter().all(|message| message.id.0 != id) {
                    self.player().seek(sent);
                }
                self.inspector().open_message(id);
            }
            Select::NextMessage => self.inspector().select_next_message(),
            Select::Hover(hover) => self.selection.hovered = hover,
            Select::Expand(range) => self.selection.expanded = Some(range),
            Select::ToggleStorage(node) => {
                if !self.selection.opened.remove(&node) {
                    self.selection.opened.insert(node);
                }
            }
            Select::Follower(follower) => self.selection.follower = follower,
            Select::Inspect(node) => {
                self.selection.inspect_node(&self.run, self.study.lesson.is_some(), node);
            }
            Select::Field(path) => self.selection.fields.reveal(path),
            Select::FieldRow { path, expand } => self.selection.fields.select_row(path, expand),
            Select::ToggleSide(node, side) => self.selection.partition.toggle(node, side),
            Select::OneWay(is_one_way) => self.selection.partition.is_one_way = is_one_way,
        }
    }

    pub(super) fn reduce_code(&mut self, code: Code) {
        match code {
            Code::Open { position, subject } => self.inspector().open_source_at(position, subject),
            Code::OpenStage { stage, direction } => self.inspector().open_stage(stage, direction),
            Code::OpenOrigin => self.inspector().open_origin(),
            Code::OpenField(field) => {
                // Beside the source, the Node tab has room for only a few rows.
                self.selection.source.is_open = false;
                self.inspector().show_field(&field);
                self.reveal_tabs();
            }
            Code::OpenExample(query) => self.open_example(&query),
            Code::Close => {
                self.selection.source.is_open = false;
                self.selection.hovered = None;
                self.run.calls.chosen = None;
                self.run.calls.following = None;
                self.run.calls.search = None;
                // An open Why panel continues at the step of its row.
                if self.run.why.is_none() {
                    self.lessons().return_from_source();
                }
            }
            Code::Move(stride, direction) => self.inspector().move_cursor(stride, direction),
            Code::Follow(direction) => {
                let horizon = self.screen().horizon();
                self.inspector().follow(direction, horizon);
            }
            Code::ToggleFolds => self.selection.source.shows_folds ^= true,
            Code::Search(query) => self.inspector().search(query),
            Code::SelectResult { name, row } => {
                if let Some(search) = &mut self.run.calls.search {
                    (search.expanded, search.row) = (name, row);
                    search.is_submitted = false;
                }
            }
            Code::SubmitSearch => {
                if let Some(search) = &mut self.run.calls.search {
                    search.is_submitted = true;
                }
            }
            Code::ContinueSearch => {
                if let Some(search) = &mut self.run.calls.search {
                    search.advance(&self.run.timeline);
                }
            }
            Code::CloseSearch => self.run.calls.search = None,
        }
    }

    fn reduce_why(&mut self, why: Why) {
        let is_opening = matches!(why, Why::Row(_) | Why::Stop(_));
        match why {
            // A click on the words beside a disc is meant for the node, on which the toolbar acts.
            Why::Ask(Watch { node, variable: Variable::Role | Variable::Term })
                if self.offers().actions.selects_by_label && self.selection.node != Some(node) =>
            {
                self.reduce_selection(Select::Node(Some(node)));
            }
            Why::Ask(watch) if self.screen().offers_why() => {
                // A lesson's run is recorded to its end, and its questions are about what is ahead.
                let asked = self.run.why.as_ref().and_then(|answer| answer.horizon);
                let horizon = self.screen().in_lesson().then(|| asked.unwrap_or(self.position()));
                self.inspector().ask(watch, horizon);
            }
            Why::Ask(_) => {}
            Why::Adjacent(direction) => self.inspector().ask_at_adjacent_change(direction),
            Why::Row(row) => self.inspector().choose_row(row),
            Why::Stop(stop) => self.inspector().open_stop(stop),
            Why::More => self.run.why.iter_mut().for_each(Answer::show_more),
            Why::Continue => self.run.why.iter_mut().for_each(Answer::advance),
            Why::Close => self.run.why = None,
        }
        // Outside a lesson, an embed shows the source only together with its tabs.
        if is_opening && self.selection.source.is_open && !self.screen().in_lesson() {
            self.reveal_tabs();
        }
    }

    fn reduce_study(&mut self, study: Study) {
        if matches!(study, Study::TurnCard(_) | Study::ShowSolution) {
            self.view.notices.expire();
        }
        let mut request = None;
        match study {
            Study::Open(id) => {
                // The user asks for the whole lesson, even if the lecture was last at its cards.
                if self.pending.is_none() && self.study.lectures.open.is_some() {
                    self.study.path_position.take_if(|position| position.card.is_some());
                }
                self.request_lesson(id);
            }
            Study::OpenPath { path, step } => {
                if step.is_none() && path::names().next() == Some(&path) {
                    self.view.prefer_paper_view();
                }
                request = self.paths().open(&path, step);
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
            Study::StartAgain if self.run.practice.is_some() => self.predictor().start_again(),
            Study::StartAgain => request = self.lessons().start_again(),
            Study::ShowResult => request = self.lessons().show_result(),
            // The next action shows the answers. Otherwise it would dismiss their notice.
            Study::ProgressLoaded(stored) => self.study.take_stored_progress(stored),
            Study::TurnCard(direction) => request = self.lessons().turn_card(direction),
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
            Study::Leave if self.run.practice.is_some() => self.reset(),
            Study::Leave => self.lessons().leave(),
            Study::Return => self.lessons().return_to_left_lesson(),
            Study::ReturnToCard => self.lessons().return_to_card(),
            Study::DeleteProgress if !self.study.is_confirming_delete => {
                self.study.is_confirming_delete = true;
            }
            Study::DeleteProgress => {
                self.study.is_confirming_delete = false;
                self.study.lesson_progress = LessonProgress::default();
                self.saved_runs.clear();
                self.effects.push(Effect::DeleteSavedWork);
            }
        }
        self.forward(request);
    }

    pub(super) fn reduce_lecture(&mut self, action: Lecture) {
        let Response { destination, notice } = self.lecture_actions().reduce(action);
        match destination {
            Some(Destination::Slide(index)) => self.show_slide(index),
            Some(Destination::LinkedSlide(index)) => self.show_linked_slide(index),
            Some(Destination::Card(index)) => self.lessons().show_card(index),
            None => {}
        }
        match notice {
            // The button would undo the edit, which a frozen lecture does not allow.
            Some((key, args, _)) if self.offers().lecture.is_frozen => {
                self.view.notices.inform(key, args)
            }
            Some((key, args, offer)) => self.view.notices.inform_and_offer(key, args, offer),
            None => {}
        }
    }

    fn reduce_predict(&mut self, action: Predict) {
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
                self.predictor().resume_practice();
            }
            Predict::ChooseState(state) => {
                if let Some(card) = &mut self.run.card {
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
