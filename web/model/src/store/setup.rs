//! Starts runs from a built-in scenario or a custom script, with a node count, seed and probe
//! strategy.
#[cfg(test)]
mod tests;

use super::Store;
use super::effect::Effect;
use super::lesson_progress::is_progress_file;
use super::notice::{self, NoticeKind, Offer};
use super::run::RunState;
use super::scripts;
use crate::action::{FileError, FileErrorKind, Panel, Run};
use crate::i18n::keys;
use crate::tenths::Tenths;
use course::challenge;
use course::link::Link;
use raft_core::ProbeStrategy;
use script::library::{DEFAULT_NODES, DEFAULT_SEED, FIRST_LIGHT, STALE_TAIL};
use script::{self, Caption, OpenOptions, ScriptError};
use std::rc::Rc;
use timeline::lab::Lab;
use timeline::{Inputs, Timeline};

/// The ID of the scenario that embeds open with, and that the option `nodes` applies to.
pub const DEFAULT_SCENARIO: &str = FIRST_LIGHT;
/// The ID of the scenario that the page opens with if its URL has no parameters.
pub const START_SCENARIO: &str = STALE_TAIL;
/// The cluster sizes that the user can choose.
pub const NODE_COUNTS: std::ops::RangeInclusive<u64> = 1..=9;
/// Maximum size of a script.
pub const MAX_SCRIPT_BYTES: usize = 1 << 20;
/// Maximum size of a trace.
pub const MAX_TRACE_BYTES: usize = 64 << 20;
/// Maximum number of steps played when a trace is opened, so that the timeline can show its
/// duration.
const INITIAL_TRACE_STEPS: usize = 20_000;
/// Maximum number of characters of a link's engine version that a notice quotes.
const MAX_ENGINE_CHARS: usize = 20;
/// Maximum number of characters of a link's challenge ID that a notice quotes.
const MAX_CHALLENGE_ID_CHARS: usize = 60;

/// Where the script of a run comes from.
#[derive(Clone, Debug, PartialEq)]
pub enum Source {
    /// The ID of a built-in scenario.
    BuiltIn(String),
    /// The text of a script or trace from a lesson, a link or the user.
    Custom(String),
}

/// Everything needed to start a run again.
#[derive(Clone, Debug, PartialEq)]
pub struct Setup {
    pub source: Source,
    /// The number of nodes. Only the default scenario uses it.
    pub nodes: u64,
    pub seed: u64,
    pub probe: ProbeStrategy,
    /// Whether the script's own seed and probe strategy apply, as they do in a lesson.
    pub uses_script_seed: bool,
    /// The position at which the run opened. The steps before it set the scene.
    pub start_position: usize,
    /// The captions and commands of the scenario.
    pub notes: Rc<ScenarioNotes>,
    /// The last position to which `notes` apply: the end of the scenario, or the point at which
    /// this run branched off from it.
    pub notes_valid_until: usize,
}

/// The captions and commands of a scenario, by position. An etcd test script has none.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ScenarioNotes {
    /// The source text of the script.
    pub text: String,
    /// The comments that precede commands, in order.
    pub captions: Vec<Caption>,
    /// The one-based line and the starting position of each command, in order.
    pub commands: Vec<(usize, usize)>,
    /// The inputs that the scenario produced. Empty for a trace, which has no notes.
    pub inputs: Inputs,
    /// The first command that failed and was skipped.
    pub divergence: Option<ScriptError>,
}

impl ScenarioNotes {
    /// Returns the line number and text of the last command that started before `position`.
    pub fn command_at(&self, position: usize) -> Option<(usize, &str)> {
        let after = self.commands.partition_point(|(_, at)| *at < position);
        let (line, _) = self.commands.get(after.checked_sub(1)?)?;
        let text = self.text.lines().nth(line.checked_sub(1)?)?;
        Some((*line, text))
    }

    /// Returns the caption of the command that led to `position`. At position 0, returns the
    /// caption of the whole scenario.
    pub fn caption_at(&self, position: usize) -> Option<&Caption> {
        let first_line = self.commands.first().map_or(usize::MAX, |(line, _)| *line);
        let after = self
            .captions
            .partition_point(|caption| caption.position < position);
        let latest = self.captions.get(after.saturating_sub(1))?;
        let is_scenario_caption = latest.line < first_line;
        (is_scenario_caption == (position == 0)).then_some(latest)
    }

    /// Returns the starting position of the first command after `position`.
    pub fn next_command(&self, position: usize) -> Option<usize> {
        let starts = self.commands.iter().map(|(_, at)| *at);
        starts.filter(|at| *at > position).min()
    }

    /// Returns the position of the first caption, or 0 if there is none.
    pub fn first_caption_position(&self) -> usize {
        self.captions.first().map_or(0, |caption| caption.position)
    }

    /// Returns the starting position of the last command before `position`.
    pub fn previous_command(&self, position: usize) -> Option<usize> {
        let starts = self.commands.iter().map(|(_, at)| *at);
        starts.filter(|at| *at < position).max()
    }
}

/// The contents of the script panel.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ScriptDraft {
    pub text: String,
    /// The error from the last attempt to open the text.
    pub error: Option<ScriptError>,
    /// Whether the user has typed in the text, which then exists nowhere else.
    pub is_edited: bool,
}

impl ScriptDraft {
    pub(super) fn edited(text: String) -> Self {
        ScriptDraft {
            is_edited: !text.is_empty(),
            text,
            error: None,
        }
    }
}

impl Setup {
    /// Creates a setup that has not been started and so has no notes yet.
    pub fn new(source: Source, nodes: u64, seed: u64, probe: ProbeStrategy) -> Self {
        Setup {
            source,
            nodes,
            seed,
            probe,
            uses_script_seed: false,
            start_position: 0,
            notes: Rc::default(),
            notes_valid_until: 0,
        }
    }

    /// Plays the script and returns its timeline. Also stores the notes and the opening position in
    /// `self`, and the script's seed and probe strategy if `uses_script_seed` is set. A trace is
    /// played for at most [`INITIAL_TRACE_STEPS`] and rewound to position 0.
    pub(super) fn start(&mut self) -> Result<Timeline, ScriptError> {
        let (source, nodes) = match &self.source {
            Source::BuiltIn(id) => (
                scripts::get(id),
                (id == DEFAULT_SCENARIO).then_some(self.nodes),
            ),
            Source::Custom(text) => (text.clone(), None),
        };
        let options = OpenOptions {
            probe: (!self.uses_script_seed).then_some(self.probe),
            seed: (!self.uses_script_seed).then_some(self.seed),
            nodes,
        };
        let mut run =
            script::play(&source, &options).map_err(|mut errors| errors.swap_remove(0))?;
        if run.timeline.lab().recording().is_some() {
            while run.timeline.len() < INITIAL_TRACE_STEPS && run.timeline.step() {}
            run.timeline.seek(0);
        }
        self.start_position = run.timeline.position();
        let inputs = match run.timeline.lab().recording() {
            Some(_) => Inputs::default(),
            None => run.timeline.inputs().clone(),
        };
        self.notes_valid_until = inputs.len();
        self.notes = Rc::new(ScenarioNotes {
            text: source,
            captions: run.captions,
            commands: run.commands,
            inputs,
            divergence: run.departures.into_iter().next(),
        });
        if let (true, Lab::Cluster(cluster)) = (self.uses_script_seed, run.timeline.lab()) {
            self.seed = cluster.config().seed;
            self.probe = cluster.config().probe;
        }
        Ok(run.timeline)
    }
}

/// Returns the maximum size in bytes for this text, depending on whether it is a trace or a script.
fn size_limit(text: &str) -> usize {
    if trace::is_trace(text) {
        MAX_TRACE_BYTES
    } else {
        MAX_SCRIPT_BYTES
    }
}

pub fn is_built_in_scenario(id: &str) -> bool {
    script::library::ALL.contains(&id)
}

impl Store {
    pub(super) fn reduce_run(&mut self, run: Run) -> bool {
        match run {
            Run::LoadScenario(id) if is_built_in_scenario(&id) => {
                self.view.panel = None;
                self.restart(&|setup| setup.source = Source::BuiltIn(id.clone()))
            }
            Run::LoadScenario(id) => self.notify_error(
                NoticeKind::UnknownScenario,
                keys::NOTICE_UNKNOWN_SCENARIO,
                vec![("id", id)],
            ),
            Run::SetNodes(nodes) => self.restart(&|setup| {
                setup.source = Source::BuiltIn(DEFAULT_SCENARIO.to_owned());
                setup.nodes = nodes.clamp(*NODE_COUNTS.start(), *NODE_COUNTS.end());
            }),
            Run::SetSeed(seed) => self.restart(&|setup| setup.seed = seed),
            Run::SeedText(text) => self.set_seed_from_text(text.trim()),
            Run::SetProbe(probe) => self.restart(&|setup| setup.probe = probe),
            Run::Reset => self.reset(),
            Run::Undo => self.undo(),
            Run::Redo => self.redo(),
            Run::Fork => self.fork(),
            Run::SavedWorkLoaded(runs, mut progress) => {
                progress.merge(&self.study.lesson_progress);
                self.study.lesson_progress = progress;
                self.saved_runs = runs;
                true
            }
            Run::SaveProblem(problem) => {
                problem.show(&mut self.view.notices);
                true
            }
            Run::Reopen(name) => self.reopen(&name),
            Run::SwitchBranch(branch) => self.switch_branch(branch),
            Run::OpenScript => {
                let changed = self.open_script();
                self.run.is_user_script = true;
                changed
            }
            Run::ScriptText(text) => {
                self.view.script = ScriptDraft::edited(text);
                true
            }
            Run::CopyRunToScript => self.set_script_draft(self.run_text()),
            Run::ScriptLoaded { text, open_now } if !open_now && is_progress_file(&text) => {
                self.import_progress(&text)
            }
            Run::ScriptLoaded { text, open_now } => self.on_script_loaded(text, open_now),
            Run::FileUnreadable(error) => self.report_file_error(error),
            Run::OpenSource(url) => self.queue_effect(Effect::FetchSource(url)),
            Run::SourceMissing(url) => {
                self.finish_fetch();
                let args = vec![("address", url)];
                self.notify_error(NoticeKind::MissingSource, keys::NOTICE_NO_SOURCE, args)
            }
            Run::ImpossibleLogs { logs, reason } => self.on_impossible_logs(logs, reason),
            Run::CompareStrategies => self.compare_strategies(),
            Run::CompareBranch(branch) => self.compare_branch(branch),
        }
    }

    /// Starts a run with default settings: that of the start page if the app is the whole page, and
    /// otherwise the default scenario.
    fn reset(&mut self) -> bool {
        let is_page = self.view.is_standalone && !self.view.embed.is_embedded;
        let id = if is_page {
            START_SCENARIO
        } else {
            DEFAULT_SCENARIO
        };
        self.restart(&|setup| {
            let source = Source::BuiltIn(id.to_owned());
            *setup = Setup::new(source, DEFAULT_NODES, DEFAULT_SEED, Default::default());
        })
    }

    /// Closes the open panel, ends the pending fetch, and shows the notice that explains why a
    /// dropped or chosen file could not be opened.
    fn report_file_error(&mut self, error: FileError) -> bool {
        // Close the library, which would hide the notice.
        self.view.panel = None;
        self.finish_fetch();
        let key = match error.kind {
            FileErrorKind::TooLarge => keys::NOTICE_FILE_LONG,
            FileErrorKind::NotText => keys::NOTICE_FILE,
            FileErrorKind::LegacyEncoding => keys::NOTICE_FILE_ENCODING,
            FileErrorKind::EtcdWal => keys::NOTICE_FILE_ETCD,
            FileErrorKind::NoFile => keys::NOTICE_FILE_NONE,
        };
        let limit = (MAX_TRACE_BYTES >> 20).to_string();
        self.notify_error(
            NoticeKind::UnreadableFile,
            key,
            vec![("name", error.name), ("limit", limit)],
        )
    }

    fn set_script_draft(&mut self, text: String) -> bool {
        self.view.script = ScriptDraft {
            text,
            ..ScriptDraft::default()
        };
        true
    }

    /// Puts a loaded script or trace into the script panel's text and ends the pending fetch. Opens
    /// it as a new run if `open_now` is set or it is a trace. Otherwise, or if it has an error,
    /// shows the script panel. An embed has no panels, so it shows the error in a notice. An
    /// oversized text only shows a notice.
    fn on_script_loaded(&mut self, text: String, open_now: bool) -> bool {
        if self.reject_if_too_big(&text) {
            self.finish_fetch();
            return true;
        }
        // A dropped trace always opens at once, because traces are not edited.
        let is_dropped = !open_now && trace::is_trace(&text);
        let open_now = open_now || is_dropped;
        self.set_script_draft(text);
        if open_now {
            self.open_script();
            self.run.is_user_script = is_dropped;
        }
        if let (Some(error), true) = (&self.view.script.error, self.view.embed.is_embedded) {
            let args = vec![("why", error.to_string())];
            self.finish_fetch();
            return self.notify_error(NoticeKind::StartFailed, keys::NOTICE_CANNOT_START, args);
        }
        if !open_now || self.view.script.error.is_some() {
            self.view.show_panel(Panel::Script);
        }
        self.finish_fetch();
        true
    }

    /// Shows a notice and returns `true` if the text exceeds its size limit.
    fn reject_if_too_big(&mut self, text: &str) -> bool {
        let megabytes = |bytes: usize| {
            let tenths = bytes as f64 / f64::from(1 << 20) * 10.0;
            Tenths(tenths.ceil() / 10.0).to_string()
        };
        let (size, limit) = (text.len(), size_limit(text));
        let args = vec![("size", megabytes(size)), ("limit", megabytes(limit))];
        size > limit && self.notify_error(NoticeKind::StartFailed, keys::NOTICE_TOO_BIG, args)
    }

    /// Opens the run in a link at the link's position. Shows notices if the run diverges, comes
    /// from another engine version, or is a challenge result. If it cannot be played, shows a
    /// notice and keeps the current run.
    pub(super) fn open_link(&mut self, link: &Link) {
        let mut opened = Setup {
            source: Source::Custom(link.script.clone()),
            uses_script_seed: true,
            ..self.run.setup.clone()
        };
        let mut divergence = None;
        let started = opened.start().or_else(|_| {
            let run = link.open().map_err(|mut errors| errors.swap_remove(0))?;
            divergence = run.departures.into_iter().next();
            opened.source = Source::Custom(script::write(&run.timeline));
            opened.start()
        });
        match started {
            Ok(timeline) => {
                divergence = divergence.or_else(|| opened.notes.divergence.clone());
                let end = timeline.len();
                self.replace_run(opened, timeline);
                self.run.timeline.play_to(link.position.unwrap_or(end));
                self.select_leader();
                self.show_position();
            }
            Err(error) => {
                self.notify_error(
                    NoticeKind::InvalidLink,
                    keys::NOTICE_LINK,
                    vec![("why", error.to_string())],
                );
                return;
            }
        }
        if let Some(error) = divergence {
            let args = vec![("why", error.to_string())];
            self.notify(keys::NOTICE_LINK_DEPARTS, args);
        }
        if !link.is_current_engine() {
            let engine = link.engine.chars().take(MAX_ENGINE_CHARS).collect();
            self.notify_error(
                NoticeKind::LinkFromOtherEngine,
                keys::NOTICE_LINK_ENGINE,
                vec![("engine", engine)],
            );
        }
        if let Some(id) = challenge::challenge_id(link) {
            let id = id.chars().take(MAX_CHALLENGE_ID_CHARS).collect();
            self.notify(keys::NOTICE_LINK_RESULT, vec![("id", id)]);
        }
    }

    /// Restarts with the typed seed, or shows a notice if it is not a number.
    fn set_seed_from_text(&mut self, text: &str) -> bool {
        match text.parse() {
            Ok(seed) => self.reduce_run(Run::SetSeed(seed)),
            Err(_) => {
                let shown = notice::excerpt(text);
                self.notify_error(
                    NoticeKind::InvalidOption,
                    keys::OPTION_SEED,
                    vec![("value", shown), ("used", self.run.setup.seed.to_string())],
                )
            }
        }
    }

    /// Starts a new run from the current setup with `change` applied. The setup's seed and probe
    /// strategy override the script's. If the script fails, shows a notice and keeps the current
    /// run.
    fn restart(&mut self, change: &dyn Fn(&mut Setup)) -> bool {
        let mut setup = self.run.setup.clone();
        change(&mut setup);
        setup.uses_script_seed = false;
        match setup.start() {
            Ok(timeline) => self.replace_run(setup, timeline),
            Err(error) => self.notify_error(
                NoticeKind::StartFailed,
                keys::NOTICE_CANNOT_START,
                vec![("why", error.to_string())],
            ),
        }
    }

    /// Switches to a new run and closes the lesson. If the user had moved in the old run, and it
    /// was neither a lesson nor a path step, shows a notice with an Undo button.
    pub(super) fn replace_run(&mut self, setup: Setup, timeline: Timeline) -> bool {
        // Do not offer to return to the run of a lesson or a path step.
        let is_free_run = self.study.lesson.is_none() && self.run.path_span.is_none();
        let had_user_moved = self.run.has_user_moved && is_free_run;
        self.switch_run(RunState::new(setup, timeline));
        if had_user_moved {
            let undo = Offer::new(keys::NOTICE_UNDO, Run::Undo);
            self.view
                .notices
                .show_offer(keys::NOTICE_NEW_RUN, Vec::new(), undo);
        }
        true
    }

    /// Opens the text in the script panel as a new run and closes the panel. If the script fails,
    /// records its error instead. An oversized text only shows a notice.
    fn open_script(&mut self) -> bool {
        let text = self.view.script.text.clone();
        if self.reject_if_too_big(&text) {
            return true;
        }
        // Keep a seed that the script names, because its message and stage numbers only fit that
        // run.
        let names_seed = |line: &str| line.starts_with("cluster ") && line.contains(" seed=");
        // A path step also keeps its own seed, so that it does not depend on the previous step.
        let is_step = self.pending.as_ref().is_some_and(|it| it.is_path_script);
        let mut setup = Setup {
            uses_script_seed: is_step || text.lines().any(names_seed),
            source: Source::Custom(self.pin_to_saved_version(text)),
            ..self.run.setup.clone()
        };
        match setup.start() {
            Ok(timeline) => {
                self.view.panel = None;
                self.replace_run(setup, timeline)
            }
            Err(error) => {
                self.view.script.error = Some(error);
                true
            }
        }
    }

    /// Returns the run as a script. For an etcd test script or a trace, returns the original text.
    pub fn run_text(&self) -> String {
        if self.lab().is_interactive() {
            script::write(&self.run.timeline)
        } else {
            self.run.setup.notes.text.clone()
        }
    }

    /// Switches to the branch with this index. The switch can be undone.
    fn switch_branch(&mut self, branch: usize) -> bool {
        if branch >= self.run.timeline.branches().len() {
            return false;
        }
        self.pause();
        let before = self.cursor();
        self.run.timeline.switch(branch);
        self.record_undo(before);
        self.on_timeline_changed();
        true
    }
}
