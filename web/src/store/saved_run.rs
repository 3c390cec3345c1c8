//! A run as a text, which survives a reload, a crash of the tab and being replaced: its origin, settings, position and lesson, and the run
//! itself as a script. Branches are not included.
#[cfg(test)]
mod tests;

use super::Store;
use super::effect::Effect;
use super::lesson::{Files, Reached};
use super::path::Plan;
use super::run::RunState;
use super::setup::{NODES, Setup, Source, is_builtin};
use super::thumbnail;
use crate::action::{Run, Study};
use course::lesson::Kind;
use script::{self, OpenOptions};
use std::fmt::Write;
use timeline::{INPUT_LIMIT, Timeline};

/// First line of the text: format and version.
const HEAD: &str = "raftglass-work 1";
/// Upper limit for the text, bytes: browsers keep about five million characters of a page.
const MAX_BYTES: usize = 4 << 20;

/// Stands for the line ends of a file, which is written as one line.
const LINE_END: &str = "\u{1}";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunToSave {
    /// Its number on this page.
    pub number: u32,
    /// The saved run that it replaces.
    pub from: Option<String>,
    pub text: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedRun {
    /// Its name in the storage.
    pub name: String,
    /// Age in minutes, if it is known.
    pub minutes: Option<u64>,
    pub text: String,
}

impl Store {
    /// What a reload needs; `None` if the page would open the same way without it.
    pub fn to_resume(&self) -> Option<String> {
        let run = &self.run;
        let differs = run.touched || run.is_given || self.view.presentation.presenting;
        differs.then(|| self.to_text()).flatten()
    }

    /// The run as a text; `None` if it is too long to be kept.
    pub fn to_text(&self) -> Option<String> {
        let timeline = &self.run.timeline;
        let setup = &self.run.setup;
        let source = match &setup.source {
            Source::BuiltIn(id) => id.as_str(),
            Source::Own(_) => "",
        };
        let mut text = format!("{HEAD}\n");
        let _ = writeln!(
            text,
            "source {source}\nnodes {}\nseed {}\nprobe {}\nstart {}\nposition {}\ntouched {}\nchanged {}\npresenting {}\npicture {}",
            setup.nodes,
            setup.seed,
            setup.probe,
            setup.start,
            timeline.position(),
            self.run.touched,
            self.run.changed,
            self.view.presentation.presenting,
            thumbnail::rows(timeline.lab()).join(" ")
        );
        let plan = match &self.study.lesson {
            Some(lesson) => lesson.plan.as_ref(),
            None => self.run.part_of_path.and(self.study.plan.as_ref()),
        };
        if let Some(plan) = plan {
            let _ = writeln!(text, "path {} {}", plan.at, plan.path);
        }
        if let Some(lesson) = &self.study.lesson {
            let _ = writeln!(
                text,
                "lesson {}\ncard {}\nhints {}",
                lesson.id,
                lesson.place().name,
                lesson.hints
            );
            if let Some(files) = &lesson.own_files {
                let texts = files.texts.iter().map(|(tag, text)| (&**tag, text));
                for (name, file) in texts.chain([(files.kind.script(), &files.script)]) {
                    let _ = writeln!(text, "file {name} {}", file.replace('\n', LINE_END));
                }
            }
            for (name, given, _) in lesson.answers() {
                let _ = writeln!(text, "answer {name} {given}");
            }
            for name in &lesson.shown_answers {
                let _ = writeln!(text, "shown {name}");
            }
            if let Some(reached) = &lesson.reached {
                let link = reached.link.as_deref().unwrap_or_default();
                let _ = writeln!(text, "reached {} {link}", reached.inputs);
            }
        }
        let _ = write!(text, "\n{}", self.run_text());
        (text.len() <= MAX_BYTES).then_some(text)
    }

    /// Saves a run that a person changed. Of a lesson only the progress is saved.
    pub fn save_run(&mut self) {
        let is_relevant = self.run.changed && self.study.lesson.is_none();
        if let Some(text) = self.to_text().filter(|_| is_relevant) {
            self.effect(Effect::SaveRun(RunToSave {
                number: self.run.number,
                from: self.run.from.clone(),
                text,
            }));
        }
    }

    /// Restores what this page showed before it was reloaded. Returns whether the text was valid.
    pub fn resume(&mut self, text: &str) -> bool {
        let Some(saved) = SavedText::parse(text) else {
            return false;
        };
        // Drops pending fetches of the options, whose results would be replaced anyway. The author of a lesson may have changed it.
        let mut fetches = std::mem::take(&mut self.effects).into_iter();
        let is_source = |effect: &Effect| {
            matches!(effect, Effect::FetchSource(address)
                if saved.value("lesson").is_some_and(|id| address.trim_end_matches('/').ends_with(id)))
        };
        let source = fetches.find(is_source);
        let pending = std::mem::take(&mut self.pending);
        self.view.presentation.presenting |= saved.value("presenting") == Some("true");
        let path = saved.value("path").and_then(|value| value.split_once(' '));
        self.study.plan = path.and_then(|(at, path)| {
            Some(Plan {
                path: path.to_owned(),
                at: at.parse().ok()?,
                card: None,
            })
        });
        if let Some(lesson) = saved.value("lesson") {
            let pending = pending.unwrap_or_default();
            self.pending = Some(super::PendingStart {
                saved: Some(text.to_owned()),
                ..pending
            });
            match (source, saved.files(lesson)) {
                (Some(source), Some(_)) => {
                    self.effect(source);
                }
                (None, Some(files)) => self.apply(Study::Start(Box::new(files)).into()),
                (_, None) => self.apply(Study::Open(lesson.to_owned()).into()),
            }
            return true;
        }
        let changed = saved.value("changed") == Some("true");
        // The saved script lacks the remarks of its author.
        if let Some(plan) = self.study.plan.clone().filter(|_| !changed) {
            self.return_to_step(&plan.path, plan.at, saved.number("position").unwrap_or(0));
            return true;
        }
        if !self.restore(&saved) {
            return false;
        }
        if changed {
            let anew = match &self.run.setup.source {
                Source::BuiltIn(id) => Run::Load(id.clone()),
                Source::Own(_) => Run::Fresh,
            };
            let anew = ("notice.anew", anew.into());
            self.view.notices.offer("notice.restored", Vec::new(), anew);
        }
        true
    }

    pub(super) fn reopen(&mut self, name: &str) -> bool {
        let run = self.saved_runs.iter().find(|run| run.name == name).cloned();
        let opened = run.is_some_and(|run| {
            SavedText::parse(&run.text).is_some_and(|saved| self.restore(&saved))
        });
        if !opened {
            return self.notify("notice.not_kept", Vec::new());
        }
        self.run.from = Some(name.to_owned());
        self.view.dialog = None;
        true
    }

    fn restore(&mut self, saved: &SavedText) -> bool {
        let Some((mut setup, timeline)) = saved.setup().zip(saved.timeline()) else {
            return false;
        };
        // The scenario's notes come from playing it.
        let start = setup.start;
        let _ = setup.start();
        setup.start = start;
        let mut run = RunState::new(setup, timeline);
        run.update_notes_until();
        run.touched = saved.value("touched") != Some("false");
        run.is_given = true;
        run.changed = saved.value("changed") != Some("false");
        self.run.touched = true;
        self.switch_run(run);
        true
    }

    /// Restores the lesson: its card, its answers, and the learner's actions.
    pub(super) fn resume_lesson(&mut self, text: &str) {
        let Some((saved, lesson)) = SavedText::parse(text).zip(self.study.lesson.as_mut()) else {
            return;
        };
        let exists = |name: &str| lesson.places.iter().any(|place| place.name == name);
        let answers = saved
            .values("answer")
            .filter_map(|line| line.split_once(' '));
        let answers: Vec<_> = answers.filter(|(name, _)| exists(name)).collect();
        let card = saved.value("card").and_then(|name| lesson.card_named(name));
        for (name, given) in answers {
            lesson.take_answer(name, given);
        }
        lesson
            .shown_answers
            .extend(saved.values("shown").map(str::to_owned));
        lesson.hints = saved.number("hints").unwrap_or(0);
        if let Some((inputs, link)) = saved.value("reached").and_then(|line| line.split_once(' ')) {
            lesson.reached = inputs.parse().ok().map(|inputs| Reached {
                inputs,
                link: (!link.is_empty()).then(|| link.to_owned()),
            });
        }
        self.show_card(card.unwrap_or(0));
        if let Some(timeline) = saved.timeline() {
            self.replay(&timeline, saved.value("changed") != Some("false"));
        }
    }

    /// Replays the inputs that a person gave another run after the common start, and goes to its position.
    fn replay(&mut self, other: &Timeline, is_changed: bool) {
        let timeline = &mut self.run.timeline;
        let inputs = other.inputs();
        let shared = inputs.common_prefix(timeline.inputs());
        if shared < inputs.len() && is_changed {
            timeline.seek(shared);
            for input in (shared..inputs.len()).filter_map(|at| inputs.get(at)) {
                if timeline.push(input).is_err() {
                    break;
                }
            }
            self.run.changed = true;
        }
        self.run.timeline.seek(other.position());
        self.timeline_changed();
    }
}

/// A parsed text: header lines and script.
pub struct SavedText<'a> {
    head: &'a str,
    script: &'a str,
}

impl<'a> SavedText<'a> {
    /// `None` if the text has another format.
    pub fn parse(text: &'a str) -> Option<Self> {
        if text.len() > MAX_BYTES {
            return None;
        }
        let (head, script) = text.split_once("\n\n")?;
        let head = head.strip_prefix(HEAD)?.strip_prefix('\n')?;
        Some(SavedText { head, script })
    }

    fn values(&self, name: &'a str) -> impl Iterator<Item = &'a str> {
        let lines = self.head.lines().filter_map(|line| line.split_once(' '));
        lines.filter_map(move |(key, value)| (key == name).then_some(value))
    }

    /// The value of a header line.
    pub fn value(&self, name: &'a str) -> Option<&'a str> {
        self.values(name).next()
    }

    /// The value of a header line as a number.
    pub fn number<T: std::str::FromStr>(&self, name: &'a str) -> Option<T> {
        self.value(name)?.trim().parse().ok()
    }

    /// The files of a lesson that does not come with the page.
    fn files(&self, id: &str) -> Option<Files> {
        let files = self.values("file").filter_map(|line| line.split_once(' '));
        let files = files.map(|(name, text)| (name.to_owned(), text.replace(LINE_END, "\n")));
        let mut texts: Vec<_> = files.collect();
        let (name, script) = texts.pop()?;
        let mut kinds = [Kind::Lesson, Kind::Challenge].into_iter();
        Some(Files {
            is_built_in: false,
            id: id.to_owned(),
            kind: kinds.find(|kind| kind.script() == name)?,
            script,
            texts,
        })
    }

    fn setup(&self) -> Option<Setup> {
        let source = match self.value("source")?.trim() {
            "" => Source::Own(self.script.to_owned()),
            id if is_builtin(id) => Source::BuiltIn(id.to_owned()),
            _ => return None,
        };
        let nodes = self.number("nodes")?;
        let mut setup = Setup::new(source, nodes, self.number("seed")?, self.number("probe")?);
        setup.start = self.number("start")?;
        NODES.contains(&nodes).then_some(setup)
    }

    fn timeline(&self) -> Option<Timeline> {
        let position: usize = self.number("position")?;
        if position > INPUT_LIMIT {
            return None;
        }
        let run = script::play(self.script, &OpenOptions::default()).ok()?;
        let mut timeline = run.timeline;
        timeline.reach(position);
        Some(timeline)
    }
}
