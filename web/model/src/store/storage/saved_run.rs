//! Serializes and reads a run, so that it survives a reload, a tab crash or being replaced.
//!
//! The text has header lines for the state of the screen, the lesson and the other branches, then a
//! blank line, then the current branch as a script.
mod branches;
pub(in crate::store) mod fields;
mod predict;
#[cfg(test)]
mod tests;

use super::{NotSaved, thumbnail};
use crate::store::base::digest::Digest;
use crate::store::base::lines::{LINE_END, LineWriter, Lines};
use crate::store::base::saving::SaveState;
use crate::store::run::RunState;
use crate::store::run::client::ClientState;
use crate::store::run::playback::Playback;
use crate::store::run::setup::simulator_version;
use crate::store::run::stored::StoredRun;
use crate::store::screen::Screen;
use crate::store::screen::view::ViewState;
use crate::store::study::StudyState;
use crate::store::study::lesson::{Answer, Lesson, LessonFiles};
use cluster::SimulatorVersion;
use course::lesson::Kind;
use std::fmt::Write;
use std::ops::Deref;
use std::rc::Rc;
use timeline::{INPUT_LIMIT, Timeline};

/// The first line of the text, which names the format and its version.
const HEADER: &str = "raftglass-work 1";
/// Maximum size of the text. Browsers store about five million characters per origin.
pub(super) const MAX_BYTES: usize = 4 << 20;
/// Maximum size of the previous runs that a reload keeps for Undo. They are written with each save.
const MAX_PREVIOUS_BYTES: usize = 256 << 10;
/// Replaces the newlines in a previous run, whose own lines can contain [`LINE_END`].
const PREVIOUS_LINE_END: &str = "\u{2}";

/// A serialized run or a typed script that is about to be written to browser storage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunToSave {
    /// Shared with the run, which might have moved to the undo history before it is saved.
    pub state: Rc<SaveState>,
    /// `None` if the run is too long.
    pub text: Option<String>,
}

/// A serialized run or a typed script that was read from browser storage.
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
    pub(in crate::store) client: &'a ClientState,
    pub(in crate::store) study: &'a StudyState,
    pub(in crate::store) view: &'a ViewState,
    pub(in crate::store) screen: Screen<'a>,
    pub(in crate::store) playback: &'a Playback,
    /// The texts of the runs that Undo can return to, oldest first.
    pub(in crate::store) previous_runs: &'a [Option<String>],
    /// Whether a saved run is still being replayed to restore it.
    pub(in crate::store) is_restoring: bool,
}

impl Work<'_> {
    /// Returns whether the tab has something that the user would miss after a reload, apart from
    /// the position.
    pub(super) fn is_worth_keeping(&self) -> bool {
        self.has_user_work() || self.run.origin.is_user_script || self.view.script.is_edited
    }

    /// Returns whether the user has applied an input, typed into a field, or answered a question
    /// of a practice set.
    fn has_user_work(&self) -> bool {
        let practice = self.study.practice.as_ref();
        let user = &self.run.user;
        user.has_input && !user.is_received
            || self.has_typed_text()
            || practice.is_some_and(|it| !it.link.answers.is_empty())
    }

    /// Serializes the run and the edited script for restoring them after a reload. Returns `None`
    /// if the app would open in the same state anyway.
    ///
    /// # Errors
    /// Fails if the text would exceed [`MAX_BYTES`].
    pub(in crate::store) fn text_for_reload(&self) -> Result<Option<String>, NotSaved> {
        if !(self.is_worth_keeping()
            || self.run.user.has_moved
            || self.screen.choices(self.playback) != self.view.opening_choices
            || self.previous_runs.last().is_some_and(Option::is_some)
            || self.view.presentation.presenting)
        {
            return Ok(None);
        }
        let mut header = format!("{HEADER}\n");
        if let Some(Digest(digest)) = self.run.save_state.saved_as.get() {
            let _ = writeln!(header, "saved-as {digest}");
        }
        let _ = writeln!(header, "locale {}", self.view.prefs.locale.tag());
        if self.run.origin.is_in_url {
            header.push_str("in-url true\n");
        }
        if self.view.script.is_edited {
            let draft = self.view.script.text.replace('\n', LINE_END);
            let _ = writeln!(header, "draft {draft}");
        }
        self.write_previous_runs(&mut header);
        let run = self.serialize_run().ok_or(NotSaved)?;
        let text = header + &run[HEADER.len() + 1..];
        (text.len() <= MAX_BYTES).then_some(Some(text)).ok_or(NotSaved)
    }

    /// Appends the runs that Undo reaches in a row, newest first, as far as they fit.
    fn write_previous_runs(&self, header: &mut String) {
        let mut bytes = 0;
        for text in self.previous_runs.iter().rev().map_while(Option::as_ref) {
            bytes += text.len();
            if bytes > MAX_PREVIOUS_BYTES {
                return;
            }
            let _ = writeln!(header, "previous {}", text.replace('\n', PREVIOUS_LINE_END));
        }
    }

    /// Serializes the run. Returns `None` if the text would exceed [`MAX_BYTES`].
    pub(crate) fn serialize_run(&self) -> Option<String> {
        let timeline = &self.run.timeline;
        let state = self.screen.state_to_save(self.playback);
        let mut lines = LineWriter::default();
        state.write(&mut lines);
        lines.value("position", &timeline.position());
        lines.value("simulator", &(timeline.lab().version() as u64));
        lines.value("presenting", &self.view.presentation.presenting);
        lines.value("picture", &thumbnail::rows(timeline.lab()).join(" "));
        fields::write(self, &mut lines);
        let mut text = format!("{HEADER}\n{}", lines.finish());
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
        let _ = write!(text, "\n{}", state.run?.script);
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
        if lesson.pending_card.is_some() {
            text.push_str("turning true\n");
        }
        if let Some(files) = &lesson.custom_files {
            let texts = files.texts.iter().map(|(tag, text)| (&**tag, text));
            for (name, file) in texts.chain([(files.kind.script(), &files.script)]) {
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
pub(crate) struct SavedText<'a> {
    header: Lines<'a>,
    script: &'a str,
}

impl<'a> Deref for SavedText<'a> {
    type Target = Lines<'a>;

    fn deref(&self) -> &Lines<'a> {
        &self.header
    }
}

impl<'a> SavedText<'a> {
    /// Splits the text. Returns `None` if it is too long or not in this format.
    pub(crate) fn parse(text: &'a str) -> Option<Self> {
        if text.len() > MAX_BYTES {
            return None;
        }
        let (header, script) = text.split_once("\n\n")?;
        let header = Lines(header.strip_prefix(HEADER)?.strip_prefix('\n')?);
        Some(SavedText { header, script })
    }

    /// Returns the simulator version that recorded the run. The first releases did not save it.
    pub(in crate::store) fn version(&self) -> SimulatorVersion {
        simulator_version(self.number("simulator").unwrap_or(1))
    }

    /// Returns the script, pinned to the simulator version that recorded it.
    pub(crate) fn script(&self) -> String {
        script::pin_to_version(self.script, self.version())
    }

    /// Returns the texts of the runs that Undo can return to, oldest first.
    pub(in crate::store) fn previous_runs(&self) -> impl Iterator<Item = String> {
        let newest_first = Vec::from_iter(self.values("previous"));
        newest_first.into_iter().rev().map(|text| text.replace(PREVIOUS_LINE_END, "\n"))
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

    /// Returns `None` if a header line is missing or invalid.
    pub(in crate::store) fn run(&self) -> Option<StoredRun> {
        let pin = |script: &str| script::pin_to_version(script, self.version());
        StoredRun::read(self.header, self.script(), Some(self.number("position")?), &pin)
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
