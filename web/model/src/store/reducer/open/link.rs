//! Opens the run in a link.

use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::lines::Lines;
use crate::store::base::notice::NoticeKind;
use crate::store::run::RunState;
use crate::store::run::setup::{Setup, Source};
use crate::store::run::stored::StoredRun;
use crate::store::run::undo::record::RunRecord;
use crate::store::screen::state::ScreenState;
use course::challenge;
use course::link::Link;
use script::ScriptError;

/// Maximum number of characters of a link's engine version that a notice quotes.
const MAX_ENGINE_CHARS: usize = 20;
/// Maximum number of characters of a link's challenge ID that a notice quotes.
const MAX_CHALLENGE_ID_CHARS: usize = 60;

impl Store {
    /// Opens the run in a link at the link's position, without its choices. Shows notices if the
    /// run diverges, comes from another engine version, or is a challenge result. If it cannot be
    /// played, shows a notice and keeps the current run.
    pub(in crate::store) fn open_link(&mut self, link: &Link) {
        let text = ScreenState::lines_of(link);
        let lines = Lines(&text);
        // The link only adds to the run that the other options name.
        if link.script.is_empty() && ScreenState::is_in(lines) {
            return self.read_record(lines);
        }
        let (run, divergence) = match play(link, lines) {
            Ok(played) => played,
            Err(error) => {
                let args = vec![("why", error.to_string())];
                return self.view.notices.report(NoticeKind::InvalidLink, keys::NOTICE_LINK, args);
            }
        };
        self.replace_with(run);
        self.selection.diagram = None;
        // Without this flag, stepping or presenting would jump back to the first caption.
        self.run.user.has_moved = link.position.is_some() && self.run.has_captions();
        if divergence.is_none() {
            self.read_record(lines);
        }
        self.report_link(link, divergence);
    }

    fn read_record(&mut self, lines: Lines) {
        if RunRecord::is_in(lines) {
            self.run.set_record(RunRecord::read(lines, self.run.setup.seed));
        }
    }

    fn report_link(&mut self, link: &Link, divergence: Option<ScriptError>) {
        self.report_earlier_version();
        if let Some(error) = divergence {
            let args = vec![("why", error.to_string())];
            self.view.notices.inform(keys::NOTICE_LINK_DEPARTS, args);
        }
        if !link.is_current_engine() {
            let engine = link.engine.chars().take(MAX_ENGINE_CHARS).collect();
            self.view.notices.report(
                NoticeKind::LinkFromOtherEngine,
                keys::NOTICE_LINK_ENGINE,
                vec![("engine", engine)],
            );
        }
        if let Some(id) = challenge::challenge_id(link) {
            let id = id.chars().take(MAX_CHALLENGE_ID_CHARS).collect();
            self.view.notices.inform(keys::NOTICE_LINK_RESULT, vec![("id", id)]);
        }
    }
}

/// Returns the run of a link, and the first command that no longer applies.
fn play(link: &Link, lines: Lines) -> Result<(RunState, Option<ScriptError>), ScriptError> {
    let stored = StoredRun::read(lines, link.script.clone(), link.position, &str::to_owned);
    if let Some(stored) = stored
        && let Ok(played) = script::play(&link.script, &Default::default())
    {
        let (timeline, divergence) = (played.timeline.clone(), played.departures.first().cloned());
        return Ok((stored.open(played, timeline), divergence));
    }
    let mut setup = Setup::of_script(Source::Custom(link.script.clone()));
    let mut divergence = None;
    let mut timeline = setup.start().or_else(|_| {
        let run = link.open().map_err(|mut errors| errors.swap_remove(0))?;
        divergence = run.departures.into_iter().next();
        setup.source = Source::Custom(script::write(&run.timeline));
        setup.start()
    })?;
    timeline.play_to(link.position.unwrap_or(timeline.len()));
    let divergence = divergence.or_else(|| setup.notes.divergence.clone());
    Ok((RunState::new(setup, timeline), divergence))
}
