//! Serializes and reads a run, so that it survives a reload, a tab crash or being replaced.
//!
//! The text has header lines for the source, settings, position, lesson and other branches, then a
//! blank line, then the current branch as a script.
mod branches;
mod predict;
#[cfg(test)]
mod tests;

use super::{NotSaved, thumbnail};
use crate::store::base::saving::{Digest, SaveState};
use crate::store::base::scenarios::{NODE_COUNTS, is_built_in_scenario};
use crate::store::run::RunState;
use crate::store::run::setup::{Setup, Source, simulator_version};
use crate::store::screen::view::ViewState;
use crate::store::study::StudyState;
use crate::store::study::lesson::{Answer, Lesson, LessonFiles};
use cluster::SimulatorVersion;
use course::lesson::Kind;
use std::fmt::Write;
use std::rc::Rc;
use timeline::{INPUT_LIMIT, Timeline};

/// The first line of the text, which names the format and its version.
const HEADER: &str = "raftglass-work 1";
/// Maximum size of the text. Browsers store about five million characters per origin.
const MAX_BYTES: usize = 4 << 20;

/// Replaces the newlines in a lesson file or a script, so that it fits on one header line.
pub(in crate::store) const LINE_END: &str = "\u{1}";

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
#[derive(Clone, Copy)]
pub struct Work<'a> {
    pub(in crate::store) run: &'a RunState,
    pub(in crate::store) study: &'a StudyState,
    pub(in crate::store) view: &'a ViewState,
    /// Whether a saved run is still being replayed to restore it.
    pub(in crate::store) is_restoring: bool,
}

impl Work<'_> {
    /// Returns whether the tab has something that the user would miss after a reload, apart from
    /// the position.
    pub(super) fn is_worth_keeping(&self) -> bool {
        self.has_user_work() || self.run.origin.is_user_script || self.view.script.is_edited
    }

    /// Returns whether the user has applied an input, or answered a question of a practice set.
    fn has_user_work(&self) -> bool {
        let practice = self.study.practice.as_ref();
        self.run.user.has_input || practice.is_some_and(|it| !it.link.answers.is_empty())
    }

    /// Serializes the run and the edited script for restoring them after a reload. Returns `None`
    /// if the app would open in the same state anyway.
    ///
    /// # Errors
    /// Fails if the text would exceed [`MAX_BYTES`].
    pub(in crate::store) fn text_for_reload(&self) -> Result<Option<String>, NotSaved> {
        if !(self.is_worth_keeping()
            || self.run.user.has_moved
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
        (text.len() <= MAX_BYTES).then_some(Some(text)).ok_or(NotSaved)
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
            self.run.user.has_moved,
            self.run.user.has_input,
            self.view.presentation.presenting,
            timeline.lab().version() as u64,
            thumbnail::rows(timeline.lab()).join(" ")
        );
        let _ = writeln!(text, "proposals {}", self.run.user.proposal_count);
        if let Some(own) = self.study.own_slide {
            let _ = writeln!(text, "slide {}", own.index);
        }
        let position_on_path = match &self.study.lesson {
            Some(lesson) => lesson.path_position.as_ref(),
            None => self.run.origin.path_span.and(self.study.path_position.as_ref()),
        };
        if let Some(position_on_path) = position_on_path {
            let _ =
                writeln!(text, "path {} {}", position_on_path.step_index, position_on_path.path);
        }
        if let Some(lesson) = &self.study.lesson {
            self.write_lesson(lesson, &mut text);
        }
        predict::write(self, &mut text);
        if timeline.lab().is_interactive() {
            branches::write(timeline, &mut text);
        }
        // Save the original script too, because it has the captions of the other branches.
        if source.is_empty() && self.run.has_captions() {
            let original = script::without_aliases(&setup.notes.text);
            let _ = writeln!(text, "captioned {}", original.replace('\n', LINE_END));
        }
        let _ = write!(text, "\n{}", self.run.to_bare_script());
        (text.len() <= MAX_BYTES).then_some(text)
    }

    /// Appends the header lines of the open lesson.
    fn write_lesson(&self, lesson: &Lesson, text: &mut String) {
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
        if lesson.task.solution_shown {
            text.push_str("solution shown\n");
        }
        if let Some(reached) = &lesson.task.result {
            let link = reached.link.as_deref().unwrap_or_default();
            let _ = writeln!(text, "reached {} {link}", reached.inputs);
        }
    }

    /// Returns the run for the list of saved runs, if the user has worked in it. Lessons are
    /// excluded, because their progress is saved instead.
    pub(in crate::store) fn run_to_save(&self) -> Option<RunToSave> {
        (self.has_user_work() && self.study.lesson.is_none())
            .then(|| RunToSave { state: self.run.save_state.clone(), text: self.serialize_run() })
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
    pub(in crate::store) fn values(
        &self,
        name: &'a str,
    ) -> impl Iterator<Item = &'a str> + use<'a> {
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
    pub(in crate::store) fn version(&self) -> SimulatorVersion {
        simulator_version(self.number("simulator").unwrap_or(1))
    }

    /// Returns the script, pinned to the simulator version that recorded it.
    pub(in crate::store) fn script(&self) -> String {
        script::pin_to_version(self.script, self.version())
    }

    /// Returns the script from which the run was started, if that has captions.
    fn captioned_script(&self) -> Option<String> {
        let script = self.value("captioned")?.replace(LINE_END, "\n");
        Some(script::pin_to_version(&script, self.version()))
    }

    /// Returns the saved files of a custom lesson, or `None` if the text has none.
    pub(in crate::store) fn files(&self, id: &str) -> Option<LessonFiles> {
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
    pub(in crate::store) fn setup(&self) -> Option<Setup> {
        let source = match self.value("source")?.trim() {
            "" => Source::Custom(self.captioned_script().unwrap_or_else(|| self.script())),
            id if is_built_in_scenario(id) => Source::BuiltIn(id.to_owned()),
            _ => return None,
        };
        let nodes = self.number("nodes")?;
        let mut setup = Setup::new(source, nodes, self.number("seed")?, self.number("probe")?);
        setup.start_position = self.number("start")?;
        NODE_COUNTS.contains(&nodes).then_some(setup)
    }

    /// Adds the other branches to the run of the saved script, and seeks to the saved position.
    pub(in crate::store) fn timeline(&self, played: &script::Run) -> Option<Timeline> {
        let position: usize = self.number("position")?;
        if position > INPUT_LIMIT {
            return None;
        }
        let mut timeline = played.timeline.clone();
        branches::restore(self, &mut timeline)?;
        timeline.play_to(position);
        Some(timeline)
    }
}
