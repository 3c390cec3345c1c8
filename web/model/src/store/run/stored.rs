//! A run as links and saved runs keep it: its inputs, its position, and how it was started.

use super::RunState;
use super::setup::{Setup, Source};
use crate::i18n::Locale;
use crate::store::base::lines::{LineWriter, Lines};
use crate::store::base::scenarios::{NODE_COUNTS, is_built_in_scenario};
use std::rc::Rc;
use timeline::{INPUT_LIMIT, Timeline};

#[derive(Clone)]
pub(in crate::store) struct StoredRun {
    /// The current branch, including the user's actions.
    pub script: String,
    /// `None` stands for the end.
    pub position: Option<usize>,
    /// It has no notes. A custom source is the script that the user has opened, or else `script`.
    pub setup: Setup,
    /// The number of inputs that come from the source and not from the user, if that is known.
    scripted: Option<usize>,
    /// See [`ScenarioNotes::caption_places`](super::setup::ScenarioNotes::caption_places).
    caption_places: Vec<(usize, usize)>,
}

impl RunState {
    /// Returns the run for this browser, with the whole script that the user has opened. That has
    /// the captions of the other branches.
    pub(in crate::store) fn to_saved(&self) -> StoredRun {
        let script = self.to_bare_script();
        let mut stored = self.to_stored(script, Some(self.position()));
        if self.has_captions() {
            let notes = &self.setup.notes;
            stored.setup.source = self.setup.source.clone();
            stored.scripted = Some(notes.inputs.len());
            stored.caption_places.clone_from(&notes.caption_places);
        }
        stored
    }

    /// Returns the run for somebody else, with nothing of the other branches.
    pub(in crate::store) fn to_shared(&self, locale: Locale) -> StoredRun {
        let position = (!self.awaits_presentation()).then(|| self.position());
        let mut stored = self.to_stored(self.to_short_script(locale), position);
        if self.has_captions() && matches!(self.setup.source, Source::Custom(_)) {
            let captions = self.placed_captions();
            let captions = captions.filter(|(at, it)| self.caption_of_mark(*at) != Some(it));
            stored.caption_places = captions.map(|(at, caption)| (caption.position, at)).collect();
        }
        stored
    }

    fn to_stored(&self, script: String, position: Option<usize>) -> StoredRun {
        let Setup { ref source, nodes, seed, probe, start_position, notes_valid_until, .. } =
            self.setup;
        let source = match source {
            Source::BuiltIn(_) => source.clone(),
            Source::Custom(_) => Source::Custom(script.clone()),
        };
        let setup = Setup { start_position, ..Setup::new(source, nodes, seed, probe) };
        let scripted = Some(notes_valid_until);
        StoredRun { script, position, setup, scripted, caption_places: Vec::new() }
    }
}

impl StoredRun {
    /// Writes everything but the script and the position, which have their own places.
    pub(in crate::store) fn write(&self, lines: &mut LineWriter) {
        let Setup { source, nodes, seed, probe, start_position, .. } = &self.setup;
        match source {
            Source::BuiltIn(id) => lines.value("source", id),
            Source::Custom(original) => {
                lines.value("source", &"");
                if *original != self.script {
                    lines.value("captioned", original);
                }
            }
        }
        lines.value("nodes", nodes);
        lines.value("seed", seed);
        lines.value("probe", probe);
        lines.value("start", start_position);
        lines.numbers("scripted", self.scripted.map(|it| it as u64).as_slice());
        let places = self.caption_places.iter().flat_map(|(start, at)| [*start as u64, *at as u64]);
        lines.numbers("caption-places", &Vec::from_iter(places));
    }

    /// Returns `None` if a line is missing or invalid. `pin` gives a script the simulator version
    /// that has recorded the run.
    pub(in crate::store) fn read(
        lines: Lines,
        script: String,
        position: Option<usize>,
        pin: &dyn Fn(&str) -> String,
    ) -> Option<Self> {
        let source = match (lines.value("source")?.trim(), lines.text("captioned")) {
            (id, _) if is_built_in_scenario(id) => Source::BuiltIn(id.to_owned()),
            (_, Some(original)) => Source::Custom(pin(&original)),
            (_, None) => Source::Custom(script.clone()),
        };
        let nodes = lines.number("nodes").filter(|nodes| NODE_COUNTS.contains(nodes))?;
        let mut setup = Setup::new(source, nodes, lines.number("seed")?, lines.number("probe")?);
        setup.start_position = lines.number("start")?;
        let places = lines.numbers("caption-places");
        let places = places.as_chunks().0.iter().map(|&[start, at]| (start as usize, at as usize));
        let (scripted, caption_places) = (lines.number("scripted"), places.collect());
        Some(StoredRun { script, position, setup, scripted, caption_places })
    }

    /// Builds the run. `played` is the result of the script, and `timeline` is its timeline with
    /// any other branches.
    pub(in crate::store) fn open(self, played: script::Run, mut timeline: Timeline) -> RunState {
        let StoredRun { script, position, mut setup, scripted, caption_places } = self;
        let start_position = setup.start_position;
        // The source has the captions and the commands. An etcd test script gets its probe strategy
        // only from the setup.
        let is_script = setup.source == Source::Custom(script.clone());
        let source =
            (!is_script || timeline.lab().is_script()).then(|| setup.start().ok()).flatten();
        match source {
            Some(started) if timeline.lab().is_script() => timeline = started,
            Some(_) => {}
            None => {
                setup.source = Source::Custom(script.clone());
                setup.keep_notes(script, played);
            }
        }
        if matches!(setup.source, Source::Custom(_)) {
            let notes = Rc::make_mut(&mut setup.notes);
            notes.caption_places = caption_places;
            notes.inputs.truncate(scripted.unwrap_or(usize::MAX));
        }
        setup.start_position = start_position.min(INPUT_LIMIT);
        timeline.play_to(position.unwrap_or(timeline.len()));
        let mut run = RunState::new(setup, timeline);
        run.update_notes_validity();
        run
    }
}
