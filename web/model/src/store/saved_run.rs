//! Serializes and restores a run, so that it survives a reload, a tab crash or being replaced.
//!
//! The text has header lines for the source, settings, position, lesson and other branches, then a
//! blank line, then the current branch as a script.
mod branches;
mod predict;
#[cfg(test)]
mod tests;

use super::effect::Effect;
use super::lesson::{Answer, GoalResult, Lesson, LessonFiles};
use super::notice::Offer;
use super::path::PathPosition;
use super::run::RunState;
use super::setup::{NODE_COUNTS, ScriptDraft, Setup, Source, is_built_in_scenario};
use super::storage::{Digest, NotSaved, SaveProblem};
use super::{Store, thumbnail};
use crate::action::{Run, Study};
use crate::i18n::keys;
use crate::store::player::Player;
use crate::store::{StudyState, ViewState};
use activity::{Attempt, ResultLink};
use cluster::SimulatorVersion;
use course::lesson::Kind;
use script::{self, OpenOptions};
use std::cell::Cell;
use std::fmt::Write;
use std::rc::Rc;
use timeline::{INPUT_LIMIT, Timeline};

/// The first line of the text, which names the format and its version.
const HEADER: &str = "raftglass-work 1";
/// Maximum size of the text. Browsers store about five million characters per origin.
const MAX_BYTES: usize = 4 << 20;

/// Replaces the newlines in a lesson file or a draft, so that it fits on one header line.
const LINE_END: &str = "\u{1}";

/// What has become of the attempts to save a run.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct SaveState {
    /// Identifies the saved run that this run continues.
    pub saved_as: Cell<Option<Digest>>,
    /// The failure that the user has been told about, so that the next save does not repeat it.
    pub reported: Cell<Option<SaveProblem>>,
}

/// A serialized run that is about to be written to browser storage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunToSave {
    /// Shared with the run, which might have moved to the undo history before it is saved.
    pub state: Rc<SaveState>,
    /// `None` if the run is too long.
    pub text: Option<String>,
}

/// A serialized run that was read from browser storage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedRun {
    /// The name under which the run is stored.
    pub name: String,
    /// The run's age, if known.
    pub age_minutes: Option<u64>,
    pub text: String,
}

/// The parts of the store that are saved.
pub struct Work<'a> {
    pub(super) run: &'a RunState,
    pub(super) study: &'a StudyState,
    pub(super) view: &'a ViewState,
}

impl Work<'_> {
    /// Returns whether the tab has something that the user would miss after a reload, apart from
    /// the position.
    pub(super) fn is_worth_keeping(&self) -> bool {
        self.has_user_work() || self.run.is_user_script || self.view.script.is_edited
    }

    /// Returns whether the user has applied an input, or answered a question of a practice set.
    fn has_user_work(&self) -> bool {
        let practice = self.run.practice.as_ref();
        self.run.has_user_input || practice.is_some_and(|it| !it.link.answers.is_empty())
    }

    /// Serializes the run and the edited script for restoring them after a reload. Returns `None`
    /// if the app would open in the same state anyway.
    ///
    /// # Errors
    /// Fails if the text would exceed [`MAX_BYTES`].
    pub(super) fn text_for_reload(&self) -> Result<Option<String>, NotSaved> {
        if !(self.is_worth_keeping()
            || self.run.has_user_moved
            || self.view.presentation.presenting)
        {
            return Ok(None);
        }
        let mut header = format!("{HEADER}\n");
        if let Some(Digest(digest)) = self.run.save_state.saved_as.get() {
            let _ = writeln!(header, "saved-as {digest}");
        }
        if self.view.script.is_edited {
            let draft = self.view.script.text.replace('\n', LINE_END);
            let _ = writeln!(header, "draft {draft}");
        }
        let run = self.serialize_run().ok_or(NotSaved)?;
        let text = header + &run[HEADER.len() + 1..];
        (text.len() <= MAX_BYTES)
            .then_some(Some(text))
            .ok_or(NotSaved)
    }

    /// Serializes the run. Returns `None` if the text would exceed [`MAX_BYTES`].
    pub(crate) fn serialize_run(&self) -> Option<String> {
        let timeline = &self.run.timeline;
        let setup = &self.run.setup;
        let source = match &setup.source {
            Source::BuiltIn(id) => id.as_str(),
            Source::Custom(_) => "",
        };
        let mut text = format!("{HEADER}\n");
        let _ = writeln!(
            text,
            "source {source}\nnodes {}\nseed {}\nprobe {}\nstart {}\nposition {}\ntouched {}\nchanged {}\npresenting {}\nsimulator {}\npicture {}",
            setup.nodes,
            setup.seed,
            setup.probe,
            setup.start_position,
            timeline.position(),
            self.run.has_user_moved,
            self.run.has_user_input,
            self.view.presentation.presenting,
            timeline.lab().version() as u64,
            thumbnail::rows(timeline.lab()).join(" ")
        );
        let position_on_path = match &self.study.lesson {
            Some(lesson) => lesson.path_position.as_ref(),
            None => self.run.path_span.and(self.study.path_position.as_ref()),
        };
        if let Some(position_on_path) = position_on_path {
            let _ = writeln!(
                text,
                "path {} {}",
                position_on_path.step_index, position_on_path.path
            );
        }
        if let Some(lesson) = &self.study.lesson {
            let _ = writeln!(
                text,
                "lesson {}\ncard {}\nhints {}",
                lesson.id,
                lesson.anchor().name,
                lesson.hints_shown
            );
            if let Some(files) = &lesson.custom_files {
                let texts = files.texts.iter().map(|(tag, text)| (&**tag, text));
                let script = script::without_aliases(&files.script);
                for (name, file) in texts.chain([(files.kind.script(), &script)]) {
                    let _ = writeln!(text, "file {name} {}", file.replace('\n', LINE_END));
                }
            }
            for Answer { card, given, .. } in lesson.answers() {
                let _ = writeln!(text, "answer {card} {given}");
            }
            if let Some(attempt) = self.study.current_attempt() {
                let _ = writeln!(text, "attempt {}", attempt.to_link().view);
            }
            for node in &lesson.picked_nodes {
                let _ = writeln!(text, "picked {node}");
            }
            if !lesson.typed_answer.is_empty() {
                let _ = writeln!(text, "typed {}", lesson.typed_answer);
            }
            for name in &lesson.revealed_answers {
                let _ = writeln!(text, "shown {name}");
            }
            if lesson.solution_shown {
                text.push_str("solution shown\n");
            }
            if let Some(reached) = &lesson.goal_result {
                let link = reached.link.as_deref().unwrap_or_default();
                let _ = writeln!(text, "reached {} {link}", reached.inputs);
            }
        }
        predict::write(self, &mut text);
        if timeline.lab().is_interactive() {
            branches::write(timeline, &mut text);
        }
        let _ = write!(text, "\n{}", self.run.to_script());
        (text.len() <= MAX_BYTES).then_some(text)
    }

    /// Returns the run for the list of saved runs, if the user has worked in it. Lessons are
    /// excluded, because their progress is saved instead.
    pub(super) fn run_to_save(&self) -> Option<RunToSave> {
        (self.has_user_work() && self.study.lesson.is_none()).then(|| RunToSave {
            state: self.run.save_state.clone(),
            text: self.serialize_run(),
        })
    }
}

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
        if let Some(draft) = saved.value("draft") {
            self.view.script = ScriptDraft::edited(draft.replace(LINE_END, "\n"));
        }
        self.view.presentation.presenting |= saved.value("presenting") == Some("true");
        let path = saved.value("path").and_then(|value| value.split_once(' '));
        self.study.path_position = path.and_then(|(at, path)| {
            Some(PathPosition {
                path: path.to_owned(),
                step_index: at.parse().ok()?,
                card: None,
            })
        });
        if let Some(lesson) = saved.value("lesson") {
            let pending = pending.unwrap_or_default();
            let attempt = saved.value("attempt").and_then(Attempt::from_fields);
            self.pending = Some(super::PendingStart {
                saved_text: Some(text.to_owned()),
                state: attempt.map(|attempt| ResultLink::Attempt(attempt, None)),
                version: saved.version(),
                ..pending
            });
            match (source, saved.files(lesson)) {
                (Some(source), Some(_)) => {
                    self.queue_effect(source);
                }
                (None, Some(files)) => self.apply(Study::Start(Box::new(files)).into()),
                (_, None) => self.apply(Study::Open(lesson.to_owned()).into()),
            }
            return true;
        }
        let changed = saved.value("changed") == Some("true");
        // Fetch the path's script again, because the saved script lacks its captions.
        if let Some(position_on_path) = self.study.path_position.clone().filter(|_| !changed) {
            self.return_to_step(
                &position_on_path.path,
                position_on_path.step_index,
                saved.number("position").unwrap_or(0),
            );
            if let Some(pending) = &mut self.pending {
                pending.version = saved.version();
            }
            return true;
        }
        if !self.restore(&saved) {
            return false;
        }
        // Earlier releases stored the same text for the tab and in the saved runs.
        let saved_as = saved.number("saved-as").map(Digest);
        let is_listed = self.saved_runs.iter().any(|run| run.text == text);
        let saved_as = saved_as.or(is_listed.then(|| Digest::new(text)));
        self.run.save_state.saved_as.set(saved_as);
        if changed {
            let restart = match &self.run.setup.source {
                Source::BuiltIn(id) => Run::LoadScenario(id.clone()),
                Source::Custom(_) => Run::Reset,
            };
            let restart = Offer::new(keys::NOTICE_START_OVER, restart);
            self.view
                .notices
                .show_offer(keys::NOTICE_RESTORED, Vec::new(), restart);
        }
        true
    }

    /// Pins a fetched script to the simulator version of the saved run that it continues.
    pub(super) fn pin_to_saved_version(&self, script: String) -> String {
        match &self.pending {
            Some(pending) => script::pin_to_version(&script, pending.version),
            None => script,
        }
    }

    /// Opens the saved run with this name and closes the open panel. The next save replaces that
    /// saved run. Shows a notice if it cannot be restored.
    pub(super) fn reopen(&mut self, name: &str) -> bool {
        let run = self.saved_runs.iter().find(|run| run.name == name).cloned();
        let opened =
            run.filter(|run| SavedText::parse(&run.text).is_some_and(|saved| self.restore(&saved)));
        let Some(opened) = opened else {
            return self.notify(keys::NOTICE_NOT_KEPT, Vec::new());
        };
        let digest = Digest::new(&opened.text);
        self.run.save_state.saved_as.set(Some(digest));
        self.view.panel = None;
        true
    }

    /// Replaces the current run with a saved one, and keeps the old run for undo. Returns whether
    /// the saved text was valid.
    fn restore(&mut self, saved: &SavedText) -> bool {
        if let Some(practice) = saved.practice() {
            self.open_practice(practice);
            self.restore_question(saved);
            return true;
        }
        let Some((mut setup, timeline)) = saved.setup().zip(saved.timeline()) else {
            return false;
        };
        // Play the original scenario to recover its captions and commands.
        let start = setup.start_position;
        let _ = setup.start();
        setup.start_position = start;
        let mut run = RunState::new(setup, timeline);
        run.update_notes_validity();
        run.has_user_moved = saved.value("touched") != Some("false");
        run.is_user_script = true;
        run.has_user_input = saved.value("changed") != Some("false");
        self.run.has_user_moved = true;
        self.switch_run(run);
        self.restore_question(saved);
        true
    }

    /// Restores the card, the answers and the learner's inputs of the lesson that has just started.
    pub(super) fn resume_lesson(&mut self, text: &str) {
        let Some((saved, lesson)) = SavedText::parse(text).zip(self.study.lesson.as_mut()) else {
            return;
        };
        let exists = |name: &str| lesson.anchors.iter().any(|anchor| anchor.name == name);
        let answers = saved
            .values("answer")
            .filter_map(|line| line.split_once(' '));
        let answers: Vec<_> = answers.filter(|(name, _)| exists(name)).collect();
        let card = saved.value("card").and_then(|name| lesson.find_card(name));
        for (name, given) in answers {
            lesson.record_answer(name, given);
        }
        lesson
            .revealed_answers
            .extend(saved.values("shown").map(str::to_owned));
        lesson.hints_shown = saved.number("hints").unwrap_or(0);
        let solution_shown = saved.value("solution") == Some("shown");
        lesson.solution_shown = solution_shown;
        if let Some((inputs, link)) = saved.value("reached").and_then(|line| line.split_once(' ')) {
            lesson.goal_result = inputs.parse().ok().map(|inputs| GoalResult {
                inputs,
                link: (!link.is_empty()).then(|| link.to_owned()),
            });
        }
        let is_built_in = lesson.custom_files.is_none();
        self.show_card(card.unwrap_or(0));
        if let Some(lesson) = &mut self.study.lesson {
            let picked = saved.values("picked").filter_map(|node| node.parse().ok());
            lesson.picked_nodes = picked.collect();
            lesson.typed_answer = saved.value("typed").unwrap_or_default().to_owned();
        }
        let Some(timeline) = saved.timeline() else {
            return;
        };
        let has_user_input = saved.value("changed") != Some("false");
        let has_cards = |lesson: &Lesson| lesson.has_cards_on(&timeline);
        if !timeline.branches().is_empty()
            && timeline.origin() == self.run.timeline.origin()
            && self.study.lesson.as_ref().is_some_and(has_cards)
        {
            self.run.timeline = timeline;
            self.run.has_user_input = has_user_input;
            return self.player().on_timeline_changed();
        }
        // The solution's inputs are not part of the lesson's run either.
        self.player()
            .replay(&timeline, has_user_input || solution_shown);
        // The lesson now starts from a different cluster, so the run is restored on its own.
        if is_built_in && has_user_input && self.lab() != timeline.lab() {
            self.restore(&saved);
        }
    }
}

impl Player<'_> {
    /// Seeks to the position of `other`. If `has_user_input` is set, first replays the inputs of
    /// `other` from where the two runs diverge. Otherwise a position after that point means
    /// nothing in this run, which then stays where it is.
    pub(super) fn replay(&mut self, other: &Timeline, has_user_input: bool) {
        let timeline = &mut self.run.timeline;
        let inputs = other.inputs();
        let shared = inputs.common_prefix(timeline.inputs());
        if shared < inputs.len() && has_user_input {
            timeline.seek(shared);
            for input in (shared..inputs.len()).filter_map(|at| inputs.get(at)) {
                if timeline.push(input).is_err() {
                    break;
                }
            }
            self.run.has_user_input = true;
        } else if other.position() > shared && shared < timeline.len() {
            return;
        }
        self.run.timeline.seek(other.position());
        self.on_timeline_changed();
    }
}

/// The text of a saved run, split into its header lines and its script.
pub struct SavedText<'a> {
    header: &'a str,
    script: &'a str,
}

impl<'a> SavedText<'a> {
    /// Splits the text. Returns `None` if it is too long or not in this format.
    pub fn parse(text: &'a str) -> Option<Self> {
        if text.len() > MAX_BYTES {
            return None;
        }
        let (header, script) = text.split_once("\n\n")?;
        let header = header.strip_prefix(HEADER)?.strip_prefix('\n')?;
        Some(SavedText { header, script })
    }

    /// Returns the values of all header lines with this name.
    fn values(&self, name: &'a str) -> impl Iterator<Item = &'a str> + use<'a> {
        let lines = self.header.lines().filter_map(|line| line.split_once(' '));
        lines.filter_map(move |(key, value)| (key == name).then_some(value))
    }

    /// Returns the value of the first header line with this name.
    pub fn value(&self, name: &'a str) -> Option<&'a str> {
        self.values(name).next()
    }

    /// Parses the value of the first header line with this name.
    pub fn number<T: std::str::FromStr>(&self, name: &'a str) -> Option<T> {
        self.value(name)?.trim().parse().ok()
    }

    /// Returns the simulator version that recorded the run. The first releases did not save it.
    fn version(&self) -> SimulatorVersion {
        match self.value("simulator") {
            None | Some("1") => SimulatorVersion::V1,
            Some("2") => SimulatorVersion::V2,
            Some(_) => SimulatorVersion::V3,
        }
    }

    /// Returns the script, pinned to the simulator version that recorded it.
    fn script(&self) -> String {
        script::pin_to_version(self.script, self.version())
    }

    /// Returns the saved files of a custom lesson, or `None` if the text has none.
    fn files(&self, id: &str) -> Option<LessonFiles> {
        let files = self.values("file").filter_map(|line| line.split_once(' '));
        let files = files.map(|(name, text)| (name.to_owned(), text.replace(LINE_END, "\n")));
        let mut texts: Vec<_> = files.collect();
        let (name, script) = texts.pop()?;
        let mut kinds = [Kind::Lesson, Kind::Challenge].into_iter();
        Some(LessonFiles {
            is_built_in: false,
            id: id.to_owned(),
            kind: kinds.find(|kind| kind.script() == name)?,
            script,
            texts,
        })
    }

    /// Returns how the run was started, or `None` if a header line is missing or invalid.
    fn setup(&self) -> Option<Setup> {
        let source = match self.value("source")?.trim() {
            "" => Source::Custom(self.script()),
            id if is_built_in_scenario(id) => Source::BuiltIn(id.to_owned()),
            _ => return None,
        };
        let nodes = self.number("nodes")?;
        let mut setup = Setup::new(source, nodes, self.number("seed")?, self.number("probe")?);
        setup.start_position = self.number("start")?;
        NODE_COUNTS.contains(&nodes).then_some(setup)
    }

    /// Plays the saved script, adds the other branches and seeks to the saved position.
    fn timeline(&self) -> Option<Timeline> {
        let position: usize = self.number("position")?;
        if position > INPUT_LIMIT {
            return None;
        }
        let run = script::play(&self.script(), &OpenOptions::default()).ok()?;
        let mut timeline = run.timeline;
        branches::restore(self, &mut timeline)?;
        timeline.play_to(position);
        Some(timeline)
    }
}
