//! Opens a saved run, after a reload or from the library.

mod replay;

pub(in crate::store) use replay::PendingRestore;

use crate::action::{Panel, Run, Study};
use crate::i18n::{Locale, keys};
use crate::store::Store;
use crate::store::base::digest::Digest;
use crate::store::base::notice::Offer;
use crate::store::base::pending::PendingStart;
use crate::store::effect::Effect;
use crate::store::run::task::GoalResult;
use crate::store::run::undo::record::RunRecord;
use crate::store::screen::state::ScreenState;
use crate::store::storage::saved_run::{SavedText, fields};
use crate::store::storage::saved_script;
use crate::store::study::OpenActivity;
use crate::store::study::path::PathPosition;
use activity::{Attempt, ResultLink};
use replay::Origin;

impl Store {
    /// Restores the state from before a reload, and drops the fetches that the options queued. A
    /// lesson or a path's script is requested again and restored once it has loaded. If the user
    /// had changed a run, a notice offers to restart it. Returns whether the text was valid.
    pub(crate) fn resume(&mut self, text: &str) -> bool {
        let Some(saved) = SavedText::parse(text) else {
            return false;
        };
        // Drop the fetches that the options queued, because the saved state would replace their
        // results. Keep the fetch of a custom lesson, whose author may have changed it.
        let mut fetches = std::mem::take(&mut self.effects).into_iter();
        let is_source = |effect: &Effect| {
            matches!(effect, Effect::FetchSource(url)
                if saved.value("lesson").is_some_and(|id| url.trim_end_matches('/').ends_with(id)))
        };
        let source = fetches.find(is_source);
        let pending = std::mem::take(&mut self.pending);
        if let Some(draft) = saved.text("draft") {
            saved_script::resume(&mut self.view.script, &draft);
        }
        // The user can have changed the language that the URL names.
        let locale = saved.value("locale").and_then(Locale::from_tag);
        self.view.prefs.locale = locale.filter(|it| it.is_loaded()).unwrap_or(self.locale());
        self.view.presentation.presenting |= saved.value("presenting") == Some("true");
        // The URL contains the lecture with the scripts of its own slides, so the index is enough.
        if self.lectures.open.is_some()
            && let Some(index) = saved.number("slide")
        {
            self.show_linked_slide(index);
            return true;
        }
        self.study.own_slide = None;
        let path = saved.value("path").and_then(|value| value.split_once(' '));
        self.study.path_position = path.and_then(|(at, path)| {
            Some(PathPosition { path: path.to_owned(), step_index: at.parse().ok()?, card: None })
        });
        if let Some(position) = self.study.path_position.clone() {
            self.paths().open_as_lecture(&position.path);
        }
        if let Some(lesson) = saved.value("lesson") {
            let pending = pending.unwrap_or_default();
            let attempt = saved.value("attempt").and_then(Attempt::from_fields);
            self.pending = Some(PendingStart {
                saved_text: Some(text.to_owned()),
                state: attempt.map(|attempt| ResultLink::Attempt(attempt, None)),
                version: saved.version(),
                ..pending
            });
            match (source, saved.files(lesson)) {
                (Some(source), Some(_)) => self.effects.push(source),
                (None, Some(files)) => self.apply(Study::Start(Box::new(files)).into()),
                (_, None) => self.apply(Study::Open(lesson.to_owned()).into()),
            }
            return true;
        }
        let changed = saved.value("changed") == Some("true");
        // Open the path's step again, because the saved run does not say where that step ends.
        if let Some(position_on_path) = self.study.path_position.clone().filter(|_| !changed) {
            let request = self.paths().return_to_step(
                &position_on_path.path,
                position_on_path.step_index,
                saved.number("position").unwrap_or(0),
            );
            self.forward(request);
            if let Some(pending) = &mut self.pending {
                pending.version = saved.version();
                saved.0.clone_into(&mut pending.screen);
            }
            return true;
        }
        self.begin_restore(text, Origin::Reload)
    }

    /// Opens a saved run after its script has been replayed. `played` is `None` if the replay
    /// failed. Returns whether the text was valid.
    fn finish_restore(&mut self, text: &str, origin: Origin, played: Option<script::Run>) -> bool {
        let saved = SavedText::parse(text);
        let is_restored = saved.is_some_and(|saved| match origin {
            Origin::Reload => self.finish_reload(text, &saved, played),
            Origin::Lesson => played.is_some_and(|played| self.finish_lesson(&saved, played)),
            Origin::Library | Origin::Undo => {
                self.run.user.has_moved = true;
                self.restore(&saved, played)
            }
        });
        if let Some(saved) = SavedText::parse(text).filter(|_| is_restored) {
            let title = &mut self.view.embed_draft.title;
            self.run.user.has_typed = fields::read(*saved, &mut self.client, title);
        }
        match origin {
            Origin::Library if is_restored => {
                self.run.save_state.saved_as.set(Some(Digest::new(text)));
                self.view.panel = None;
            }
            Origin::Undo if is_restored => {
                self.run.save_state.saved_as.set(Some(Digest::new(text)));
                self.count_switch_as_undo();
            }
            Origin::Library | Origin::Undo => {
                self.view.notices.inform(keys::NOTICE_NOT_KEPT, Vec::new())
            }
            Origin::Reload | Origin::Lesson => {}
        }
        // The run was between two cards, where neither of them is shown.
        if SavedText::parse(text).is_some_and(|saved| saved.flag("turning")) {
            self.lessons().return_to_card();
        }
        if is_restored && matches!(origin, Origin::Reload | Origin::Library) {
            self.report_earlier_version();
        }
        is_restored
    }

    fn finish_reload(
        &mut self,
        text: &str,
        saved: &SavedText,
        played: Option<script::Run>,
    ) -> bool {
        // Undo must not lead to the run that the URL has opened on the way.
        self.run.user.has_moved = false;
        if !self.restore(saved, played) {
            return false;
        }
        self.run.origin.is_in_url = saved.flag("in-url");
        self.history.texts = saved.previous_runs().map(Some).collect();
        // Earlier releases stored the same text for the tab and in the saved runs.
        let saved_as = saved.number("saved-as").map(Digest);
        let is_listed = self.saved_runs.iter().any(|run| run.text == text);
        let saved_as = saved_as.or(is_listed.then(|| Digest::new(text)));
        self.run.save_state.saved_as.set(saved_as);
        if saved.flag("changed") && !self.run.user.is_received {
            let restart = Offer::new(keys::NOTICE_START_OVER, Run::StartOver);
            self.view.notices.show_offer(keys::NOTICE_RESTORED, Vec::new(), restart);
        }
        true
    }

    /// Pins a fetched script to the simulator version of the run that it continues: a saved one, or
    /// a challenge's run from a host page.
    pub(super) fn pin_to_saved_version(&self, script: String) -> String {
        let Some(pending) = &self.pending else {
            return script;
        };
        let version = match &pending.state {
            Some(ResultLink::Challenge(run)) => {
                let played = course::lesson::run(&run.link.script);
                played.map_or(pending.version, |it| it.timeline.lab().version())
            }
            _ => pending.version,
        };
        script::pin_to_version(&script, version)
    }

    /// Opens the saved run with this name and closes the open panel. The next save replaces that
    /// saved run. Shows a notice if it cannot be restored. A typed script opens in its panel.
    pub(in crate::store) fn reopen(&mut self, name: &str) {
        let run = self.saved_runs.iter().find(|run| run.name == name);
        if let Some(script) = run.and_then(|run| run.typed_script()) {
            saved_script::resume(&mut self.view.script, script);
            return self.view.show_panel(Panel::Script, self.offers().panels);
        }
        let text = run.map(|run| run.text.clone()).unwrap_or_default();
        self.begin_restore(&text, Origin::Library);
    }

    /// Returns `false` if the text is invalid.
    pub(super) fn reopen_for_undo(&mut self, text: &str) -> bool {
        self.begin_restore(text, Origin::Undo)
    }

    /// Replaces the current run with a saved one. Returns whether the saved text was valid.
    fn restore(&mut self, saved: &SavedText, played: Option<script::Run>) -> bool {
        if let Some(practice) = saved.practice() {
            self.open_practice(practice);
            self.restore_question(saved);
            return true;
        }
        let timeline = played.as_ref().and_then(|played| saved.timeline(played));
        let (Some(stored), Some(timeline), Some(played)) = (saved.run(), timeline, played) else {
            return false;
        };
        self.switch_run(stored.open(played, timeline), OpenActivity::default());
        self.run.origin.is_user_script = true;
        self.restore_record(saved);
        self.restore_question(saved);
        self.read_choices(**saved);
        true
    }

    fn restore_record(&mut self, saved: &SavedText) {
        let telling = self.run.origin.telling;
        self.run.set_record(RunRecord::read(**saved, self.run.setup.seed));
        // Earlier releases saved neither of these.
        if !ScreenState::is_in(**saved) {
            self.run.origin.telling = telling;
            self.run.infer_commands();
        }
    }

    /// Restores Predict's on/off state and its open question, after the run has been restored.
    fn restore_question(&mut self, saved: &SavedText) {
        if let Some(kinds) = saved.number("predict") {
            (self.study.predict.is_on, self.study.predict.kinds) = (true, kinds);
        }
        let typed = saved.value("asking");
        match (&self.study.practice, saved.number::<usize>("question")) {
            (Some(practice), Some(index)) => {
                let index = index.min(practice.index);
                self.predictor().show_practice_item(index);
            }
            _ if typed.is_some() => {
                self.predictor().ask_about_next_step(None);
            }
            _ => {}
        }
        if let Some((card, typed)) = self.study.question.as_mut().zip(typed) {
            typed.clone_into(&mut card.typed);
        }
    }

    /// Restores the card, the answers and the learner's inputs of the lesson that has just started.
    pub(super) fn resume_lesson(&mut self, text: &str) {
        let Some((saved, lesson)) = SavedText::parse(text).zip(self.study.lesson.as_mut()) else {
            return;
        };
        let exists = |name: &str| lesson.anchors.iter().any(|anchor| anchor.name == name);
        let answers = saved.values("answer").filter_map(|line| line.split_once(' '));
        let answers: Vec<_> = answers.filter(|(name, _)| exists(name)).collect();
        let card = saved.value("card").and_then(|name| lesson.find_card(name));
        for (name, given) in answers {
            lesson.record_answer(name, given);
        }
        lesson.revealed_answers.extend(saved.values("shown").map(str::to_owned));
        lesson.hints_shown = saved.number("hints").unwrap_or(0);
        lesson.task.solution_shown = saved.value("solution") == Some("shown");
        if let Some((inputs, link)) = saved.value("reached").and_then(|line| line.split_once(' ')) {
            lesson.task.result = inputs.parse().ok().map(|inputs| GoalResult {
                inputs,
                link: (!link.is_empty()).then(|| link.to_owned()),
            });
        }
        self.lessons().show_card(card.unwrap_or(0));
        if let Some(lesson) = &mut self.study.lesson {
            let picked = saved.values("picked").filter_map(|node| node.parse().ok());
            lesson.picked_nodes = picked.collect();
            lesson.typed_answer = saved.value("typed").unwrap_or_default().to_owned();
        }
        self.begin_restore(text, Origin::Lesson);
    }

    /// Restores the learner's inputs in the open lesson. Returns whether the text was valid.
    fn finish_lesson(&mut self, saved: &SavedText, played: script::Run) -> bool {
        let Some((timeline, lesson)) = saved.timeline(&played).zip(self.study.lesson.as_ref())
        else {
            return false;
        };
        let has_user_input = saved.value("changed") != Some("false");
        self.run.user.proposal_count = saved.number("proposals").unwrap_or(0);
        // Replaying the inputs would lose the other branches, and block the page in a long run.
        let is_continuation = has_user_input && timeline.names() == self.run.timeline.names();
        if (is_continuation || !timeline.branches().is_empty())
            && timeline.origin() == self.run.timeline.origin()
            && lesson.has_cards_on(&timeline)
        {
            self.run.timeline = timeline;
            self.player().on_timeline_changed();
            self.restore_record(saved);
            self.read_choices(**saved);
            return true;
        }
        let (is_built_in, solution_shown) =
            (lesson.custom_files.is_none(), lesson.task.solution_shown);
        // The worked solution's inputs count as user input, because the lesson's own run lacks them
        // too.
        self.player().replay(&timeline, has_user_input || solution_shown);
        // If the lesson's script has changed so that the replay differs, open the saved run without
        // the lesson.
        let is_other_run = is_built_in && has_user_input && self.lab() != timeline.lab();
        if is_other_run {
            return self.restore(saved, Some(played));
        }
        self.read_choices(**saved);
        true
    }
}
