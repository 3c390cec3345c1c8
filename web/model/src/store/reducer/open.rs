//! Opens a run from a scenario, a script, a dropped file or a link, in place of the current run.
mod activities;
mod earlier_version;
mod link;
mod new_cluster;
mod prepared;
#[cfg(test)]
mod tests;

use crate::action::{FileError, FileErrorKind, Panel, Run, View};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::notice;
use crate::store::base::notice::{NoticeKind, NoticeText};
use crate::store::base::options::example_options;
use crate::store::base::prefs::Depth;
use crate::store::base::scenarios::{
    DEFAULT_SCENARIO, START_SCENARIO, TRANSITIONS_SCENARIO, is_built_in_scenario,
};
use crate::store::effect::Effect;
use crate::store::run::RunState;
use crate::store::run::setup::{MAX_SCRIPT_BYTES, MAX_TRACE_BYTES, Setup, Source};
use crate::store::storage::backup::is_export;
use crate::store::storage::saved_script;
use crate::store::study::OpenActivity;
use crate::tenths::Tenths;
use activity::ResultLink;
use course::link::Link;
use script::library::{DEFAULT_NODES, DEFAULT_SEED};
use script::{self, ScriptError};
use std::rc::Rc;
use timeline::Timeline;

/// The number of a script's warnings that a notice quotes.
const MAX_WARNINGS: usize = 3;

impl Store {
    pub(super) fn reduce_run(&mut self, run: Run) {
        // These can replace the typed script before the next autosave.
        if matches!(run, Run::CopyRunToScript | Run::RestoreScriptText | Run::ScriptLoaded { .. }) {
            self.effects.extend(saved_script::to_save(&self.view.script).map(Effect::SavePrevious));
        }
        match run {
            Run::LoadScenario(id) if is_built_in_scenario(&id) => {
                self.view.panel = None;
                self.restart(&|setup| setup.source = Source::BuiltIn(id.clone()));
            }
            Run::OpenScenario(id) if is_built_in_scenario(&id) => self.open_at_first_mark(&id),
            Run::TurnRuleOn => self.turn_rule_on(),
            Run::LoadScenario(id) | Run::OpenScenario(id) => self.view.notices.report(
                NoticeKind::UnknownScenario,
                keys::NOTICE_UNKNOWN_SCENARIO,
                vec![("id", id)],
            ),
            Run::WatchTransitions => self.watch_transitions(),
            Run::LetItRun => self.let_it_run(),
            Run::SetNodes(nodes) => self.set_nodes(nodes),
            Run::NewCluster(hosts) => self.set_hosts(hosts),
            Run::SetSeed(seed) => self.set_seed(seed),
            Run::SeedText(text) => self.set_seed_from_text(text.trim()),
            Run::SetProbe(probe) => self.set_probe(probe),
            Run::Reset => {
                self.view.close_panel_for_new_run();
                self.reset();
            }
            Run::StartOver => self.start_over(),
            Run::ReplayInCurrentVersion => self.replay_in_current_version(),
            Run::ReturnToOpening => self.return_to_opening(),
            Run::UndoInRun => self.undo_in_run(),
            Run::Undo => self.undo(),
            Run::Redo => self.redo(),
            Run::Fork => {
                self.player().fork();
            }
            Run::SavedWorkLoaded { runs, progress, has_items } => {
                self.study.has_stored_items = has_items;
                self.study.take_stored_progress(progress);
                self.saved_runs = runs;
            }
            Run::SaveProblem(problem) => problem.show(&mut self.view.notices),
            Run::Reopen(name) => self.reopen(&name),
            Run::ContinueRestore => self.continue_restore(),
            Run::ContinueHistory => self.run.continue_history(self.screen().depth()),
            Run::CancelRestore => self.cancel_restore(),
            Run::SwitchBranch(branch) => self.player().switch_branch(branch),
            Run::OpenScript => {
                self.open_script();
                self.run.origin.is_user_script = true;
            }
            Run::ScriptText(text) => self.view.script.edit(text),
            Run::CopyRunToScript => self.view.script.replace(self.run.to_script()),
            Run::RestoreScriptText => self.view.script.restore(),
            Run::ScriptLoaded { text, open_now } if !open_now && is_export(&text) => {
                self.import_work(&text);
            }
            Run::ScriptLoaded { text, open_now } => self.on_script_loaded(text, open_now),
            Run::ImportWork(text) => self.import_work(&text),
            Run::FileUnreadable(error) => self.report_file_error(error),
            Run::OpenSource(url) => self.effects.push(Effect::FetchSource(url)),
            Run::SourceMissing(url) => {
                self.finish_fetch();
                let args = vec![("address", url)];
                self.view.notices.report(NoticeKind::MissingSource, keys::NOTICE_NO_SOURCE, args)
            }
            Run::ImpossibleLogs { logs, reason } => self.run.on_impossible_logs(logs, reason),
            Run::CompareStrategies => self.compare_strategies(),
            Run::CompareBranch(branch) => self.run.compare_branch(branch),
            Run::CompareSetting(change) => {
                self.player().pause_here();
                self.run.compare_setting(change, self.screen().depth());
            }
            Run::ContinueComparison => self.run.panels.comparison.continue_replay(),
            Run::OpenCompared => self.open_compared(),
        }
    }

    /// Undo returns to the run that it was compared with.
    fn open_compared(&mut self) {
        if let Some((change, Ok(variation))) = &self.run.panels.comparison.setting {
            let (change, script) = (*change, script::write(&variation.run));
            self.run.user.has_moved = true;
            self.open_link(&Link { script, ..Link::default() });
            self.run.origin.is_user_script = true;
            self.run.origin.telling.changed_setting = Some(change);
        }
    }

    /// Starts a run with default settings: the start page's scenario if the app fills the page, and
    /// otherwise the default scenario.
    pub(super) fn reset(&mut self) {
        let is_page = self.offers().page.resets_to_start_page;
        let id = if is_page { START_SCENARIO } else { DEFAULT_SCENARIO };
        self.restart(&|setup| {
            let source = Source::BuiltIn(id.to_owned());
            *setup = Setup::new(source, DEFAULT_NODES, DEFAULT_SEED, Default::default());
        });
    }

    /// Plays the run's script again. A lesson returns to its first card, and a practice set to its
    /// first question.
    fn start_over(&mut self) {
        self.view.panel = None;
        if self.study.lesson.is_some() {
            return self.lessons().show_card(0);
        }
        if self.study.practice.is_some() {
            return self.start_again();
        }
        let (mut setup, opening) = (self.run.setup.clone(), self.run.setup.start_position);
        let Ok(mut timeline) = setup.start() else {
            return self.reset();
        };
        // A restored run's script includes the user's actions, so go back to where the run opened.
        if opening < timeline.position() {
            timeline.seek(opening);
            timeline.branch_off();
            setup.start_position = opening;
        }
        let is_user_script = self.run.origin.is_user_script;
        self.replace_run(setup, timeline);
        self.run.origin.is_user_script = is_user_script;
        self.run.update_notes_validity();
    }

    /// Closes the open panel, ends the pending fetch, and shows the notice that explains why a
    /// dropped or chosen file could not be opened.
    fn report_file_error(&mut self, error: FileError) {
        // Close the library, which would hide the notice.
        self.view.panel = None;
        self.finish_fetch();
        let key = match error.kind {
            FileErrorKind::TooLarge => keys::NOTICE_FILE_LONG,
            FileErrorKind::ScriptTooLarge => keys::NOTICE_SCRIPT_LONG,
            FileErrorKind::TooMany => keys::NOTICE_FILE_MANY,
            FileErrorKind::Unreadable => keys::NOTICE_FILE_UNREADABLE,
            FileErrorKind::Empty => keys::NOTICE_FILE_EMPTY,
            FileErrorKind::NotText => keys::NOTICE_FILE,
            FileErrorKind::NotUtf8 => keys::NOTICE_FILE_ENCODING,
            FileErrorKind::EtcdWal => keys::NOTICE_FILE_ETCD,
            FileErrorKind::DoubleExtension => keys::NOTICE_FILE_EXTENSION,
            FileErrorKind::NoFile => keys::NOTICE_FILE_NONE,
        };
        let is_script = error.kind == FileErrorKind::ScriptTooLarge;
        let limit = if is_script { MAX_SCRIPT_BYTES } else { MAX_TRACE_BYTES };
        self.view.notices.report(
            NoticeKind::UnreadableFile,
            key,
            vec![("name", error.name), ("limit", (limit >> 20).to_string())],
        );
    }

    /// Puts a loaded script or trace into the script panel's text and ends the pending fetch. Opens
    /// it as a new run if `open_now` is set or it is a trace. Otherwise, or if it has an error,
    /// shows the script panel. The error is in a notice instead if the trace is too long for the
    /// panel, or in an embed, which has no panels. An oversized text only shows a notice.
    fn on_script_loaded(&mut self, text: String, open_now: bool) {
        if self.reject_if_too_big(&text) {
            self.finish_fetch();
            return;
        }
        // A dropped trace always opens at once, because traces are not edited.
        let is_dropped = !open_now && trace::is_trace(&text);
        let open_now = open_now || is_dropped;
        if !open_now && !self.offers().panels.reachable.has(Panel::Script) {
            self.finish_fetch();
            return self.view.notices.inform(keys::NOTICE_NO_SCRIPT_PANEL, Vec::new());
        }
        // The browser takes a minute to lay out a long trace in the panel's text box.
        let fits_panel = text.len() <= MAX_SCRIPT_BYTES;
        let previous = self.view.script.clone();
        self.view.script.replace(text);
        if open_now {
            self.open_script();
            self.run.origin.is_user_script = is_dropped;
        }
        let error = self.view.script.error.clone();
        // The panel stays closed if the script has opened, so it can keep what the user has typed.
        // That text has no other copy.
        if !fits_panel || open_now && previous.is_edited && error.is_none() {
            self.view.script = previous;
        }
        if let Some(error) = &error
            && (!fits_panel || self.offers().page.reports_script_errors)
        {
            let args = vec![("why", error.to_string())];
            self.finish_fetch();
            return self.view.notices.report(
                NoticeKind::StartFailed,
                keys::NOTICE_CANNOT_START,
                args,
            );
        }
        if !open_now || error.is_some() {
            self.view.show_panel(Panel::Script, self.offers().panels);
        }
        self.finish_fetch();
    }

    /// Shows a notice and returns `true` if the text exceeds its size limit.
    fn reject_if_too_big(&mut self, text: &str) -> bool {
        let megabytes = |bytes: usize| {
            let tenths = bytes as f64 / f64::from(1 << 20) * 10.0;
            Tenths(tenths.ceil() / 10.0).to_string()
        };
        let (size, limit) = (text.len(), size_limit(text));
        let args = vec![("size", megabytes(size)), ("limit", megabytes(limit))];
        if size > limit {
            self.view.notices.report(NoticeKind::StartFailed, keys::NOTICE_TOO_BIG, args);
        }
        size > limit
    }

    /// Replaces the run with an example from the etcd map. This can be undone.
    pub(super) fn open_example(&mut self, query: &str) {
        let options = example_options(query);
        match &options.link {
            Some(link) => self.open_link(link),
            None => {
                let RunState { setup, timeline, .. } = RunState::open(&options);
                self.replace_run(setup, timeline);
            }
        }
        self.run.user.has_moved = true;
        if let Some(start) = &options.start {
            self.seek_to_start(start);
        }
        self.open_inspection(options.inspection);
    }

    /// Replaces the run with the scenario of all transitions, and plays it. This can be undone.
    fn watch_transitions(&mut self) {
        self.open_example(&format!("scenario={TRANSITIONS_SCENARIO}&tab=progress"));
        self.reduce_view(View::Depth(Depth::Etcd));
        self.player().play_marks();
    }

    /// Restarts with the typed seed, or shows a notice if it is not a number.
    fn set_seed_from_text(&mut self, text: &str) {
        match crate::typed::parse(text) {
            Some(seed) => self.reduce_run(Run::SetSeed(seed)),
            None => {
                let shown = notice::excerpt(text);
                self.view.notices.report(
                    NoticeKind::InvalidOption,
                    keys::OPTION_SEED,
                    vec![("value", shown), ("used", self.run.setup.seed.to_string())],
                )
            }
        }
    }

    /// Starts a new run from the current setup with `change` applied. The setup's seed and probe
    /// strategy override the script's. Returns whether the run has started.
    fn restart(&mut self, change: &dyn Fn(&mut Setup)) -> bool {
        let mut setup = self.run.setup.clone();
        change(&mut setup);
        self.start(Setup { uses_script_seed: false, ..setup })
    }

    /// Starts a new run, and returns whether it has. If the script fails, shows a notice and keeps
    /// the current run.
    fn start(&mut self, mut setup: Setup) -> bool {
        match setup.start() {
            Ok(timeline) => {
                self.replace_run(setup, timeline);
                true
            }
            Err(error) => {
                let args = vec![("why", error.to_string())];
                self.view.notices.report(NoticeKind::StartFailed, keys::NOTICE_CANNOT_START, args);
                false
            }
        }
    }

    /// Switches to a new run and closes the lesson.
    pub(super) fn replace_run(&mut self, setup: Setup, timeline: Timeline) {
        self.replace_with(RunState::new(setup, timeline));
    }

    fn replace_with(&mut self, mut run: RunState) {
        // The next run of a lesson, a path or a lecture is no news.
        let is_free_run = self.study.lesson.is_none()
            && self.run.origin.path_span.is_none()
            && self.study.own_slide.is_none();
        run.origin.replaces_users_run = self.run.user.has_moved && is_free_run;
        self.switch_run(run, OpenActivity::default());
    }

    /// Only the options of the page that fetches a script can change its run. They do not if it
    /// names a seed, because its message and stage numbers then fit only that run.
    fn setup_of_script(&self, script: String) -> Setup {
        let (seed, probe) = self.pending.as_ref().map_or((None, None), |it| (it.seed, it.probe));
        let is_open = (seed.is_some() || probe.is_some()) && !script::names_seed(&script);
        let mut setup = Setup::of_script(Source::Custom(script));
        if is_open {
            // This reads the script's own values, for the option that is not given.
            drop(setup.start());
            (setup.seed, setup.probe) = (seed.unwrap_or(setup.seed), probe.unwrap_or(setup.probe));
            setup.uses_script_seed = false;
        }
        setup
    }

    /// Shows the first warnings about the run's script. The readers of an embed cannot change it.
    fn report_warnings(&mut self) {
        if !self.offers().panels.reachable.has(Panel::Script) {
            return;
        }
        let warnings = &self.run.setup.notes.warnings;
        let mut texts = Vec::from_iter(warnings.iter().take(MAX_WARNINGS).map(|warning| {
            NoticeText::info(keys::NOTICE_SCRIPT_WARNING, vec![("why", warning.to_string())])
        }));
        if warnings.len() > MAX_WARNINGS {
            let args = vec![("count", (warnings.len() - MAX_WARNINGS).to_string())];
            texts.push(NoticeText::info(keys::NOTICE_MORE_WARNINGS, args));
        }
        self.view.notices.show_combined(texts);
    }

    /// Opens the text in the script panel as a new run and closes the panel. If the script fails,
    /// records its error instead. An oversized text only shows a notice.
    fn open_script(&mut self) {
        let text = self.view.script.text.clone();
        if self.reject_if_too_big(&text) {
            return;
        }
        if Link::parse(&text).is_ok_and(|link| self.open_activity_link(ResultLink::from(&link))) {
            return;
        }
        let is_step = self.pending.as_ref().is_some_and(|it| it.is_path_script);
        let script = self.pin_to_saved_version(text);
        let mut setup = self.setup_of_script(script.clone());
        let started = setup.start().or_else(|error| {
            let (pinned, run) = script::play_as_written_earlier(&script).ok_or(error)?;
            setup = self.setup_of_script(pinned);
            let timeline = setup.start()?;
            // These include the line that fails under today's simulator.
            Rc::make_mut(&mut setup.notes).warnings = run.remarks;
            Ok::<_, ScriptError>(timeline)
        });
        match started {
            Ok(timeline) => {
                self.view.close_panel_for_new_run();
                let has_ignored_questions = setup.notes.has_questions && !is_step;
                self.replace_run(setup, timeline);
                if self.run.setup.notes.diagram.is_some() || is_step {
                    self.selection.diagram = self.run.setup.notes.diagram.clone();
                }
                // The clicker presents these marks, instead of returning to an earlier lesson.
                if !is_step && self.run.awaits_presentation() {
                    self.study.path_position = None;
                }
                if has_ignored_questions {
                    // An embed's first step or its host page would otherwise remove it unread.
                    self.view.notices.show_until_dismissed(keys::PREDICT_IGNORED_ASKS, None);
                }
                if !is_step {
                    self.report_warnings();
                    self.report_earlier_version();
                }
            }
            Err(error) => {
                let pasted = &self.view.script.text;
                if course::lesson::read("en.md", pasted).is_ok_and(|it| !it.cards.is_empty()) {
                    self.view.notices.inform(keys::NOTICE_LESSON_TEXT, Vec::new());
                }
                self.view.script.error = Some(error);
            }
        }
    }
}

/// Returns the maximum size in bytes for this text, depending on whether it is a trace or a script.
fn size_limit(text: &str) -> usize {
    if trace::is_trace(text) { MAX_TRACE_BYTES } else { MAX_SCRIPT_BYTES }
}
