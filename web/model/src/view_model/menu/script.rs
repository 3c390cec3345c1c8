//! The output of the running script next to etcd's expected output, and the panel that opens a
//! script.
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::store::base::scenarios::DEFAULT_SCENARIO;
use crate::store::run::setup::Source;
use crate::store::screen::script_draft::ScriptDraft;
use crate::store::screen::view::ViewState;
use crate::view_model::Scene;
use ::script::{Caption, ScriptError};
use cluster::event::{Event, LabEvent};
use cluster::input::Input;
use timeline::Timeline;
use timeline::lab::Lab;

/// Number of lines shown around an error.
const CONTEXT_LINES: usize = 2;
/// Maximum length of a shown line.
const MAX_CHARS: usize = 160;

/// The most recent command of a script or scenario, with its output.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OutputVm {
    /// The line of the command, such as `line 12`.
    pub location: String,
    pub command: String,
    /// The comment above the command.
    pub caption: String,
    /// The simulator's output; `None` while the command is running.
    pub actual: Option<String>,
    /// The output that the etcd test script expects, if it differs from `actual`.
    pub expected: Option<String>,
    /// At the end of an etcd test script, whether all outputs have matched, with a text.
    pub verdict: Option<(bool, String)>,
}

/// The panel in which the user edits and opens a script.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ScriptPanelVm {
    pub text: String,
    /// Why the script cannot be opened.
    pub problem: Option<String>,
    /// The lines around the error.
    pub lines: Vec<SourceLineVm>,
    /// The URL that opens the text as a puzzle, if it looks like logs rather than a script.
    pub puzzle_url: Option<String>,
    /// The URL that opens the text on this site, if the text is a link from Share.
    pub link_url: Option<String>,
    /// Whether a file or a run has replaced a text that the user typed.
    pub can_restore: bool,
}

/// A line of a script near an error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SourceLineVm {
    /// The line number, counted from 1.
    pub number: usize,
    pub text: String,
    pub has_error: bool,
}

/// Returns the most recent command of the script or scenario that is playing, with its caption and
/// output. Returns `None` for a trace, for the default scenario and past the end of a scenario.
pub fn output(scene: Scene) -> Option<OutputVm> {
    if scene.lab().is_interactive() {
        return scenario_output(scene);
    }
    etcd_output(scene, &scene.run.timeline)
}

/// Returns the command of an etcd test script to which the current step belongs, and its output if
/// the step finished it.
fn etcd_output(scene: Scene, timeline: &Timeline) -> Option<OutputVm> {
    let Lab::Interaction(interaction) = timeline.lab() else {
        return None;
    };
    let mut output = OutputVm::default();
    match timeline.last_input() {
        None => return Some(output),
        Some(Input::Next) => {}
        // A change of the probe strategy belongs to no command.
        Some(_) => {
            let mut earlier = timeline.clone();
            while earlier.last_input().is_some_and(|it| it != Input::Next) && earlier.back() {}
            return etcd_output(scene, &earlier);
        }
    }
    let mut command = interaction.current();
    for event in timeline.events() {
        if let Event::Lab(LabEvent::ScriptOutput { line, actual, expected, matches }) = event {
            command = interaction.script().directives().find(|it| it.line == *line);
            output.actual = Some(actual.to_string());
            output.expected = (!matches).then(|| expected.to_string());
        }
    }
    let command = command?;
    output.location = scene.fill(keys::SCRIPT_LINE, args![line = command.line]);
    output.command = command.text.to_string();
    output.caption = command.caption.to_string();
    output.verdict = interaction.is_finished().then(|| match interaction.differences() {
        0 => (true, scene.text(keys::SCRIPT_ALL_MATCH)),
        count => (false, scene.fill(keys::SCRIPT_SOME_DIFFER, args![count])),
    });
    Some(output)
}

/// Returns the caption of the step that the narration is about.
pub fn narrated_caption(store: &Store) -> Option<String> {
    if store.screen().narrated_backoff(&store.playback).is_some() {
        return None;
    }
    caption(store.scene(), store.playback.narrated_position(&store.run))
}

/// Returns the caption that is shown with the step at `position`. That of the whole scenario is
/// shown at its start, and where it opens.
pub(crate) fn caption(scene: Scene, position: usize) -> Option<String> {
    let run = scene.run;
    if run.can_start_tour() {
        output(scene)?;
        return introduction(scene);
    }
    if position == 0 || run.lab().is_script() {
        return Some(output(scene)?.caption).filter(|caption| !caption.is_empty());
    }
    Some(caption_text(scene, run.caption_at(position)?))
}

/// Returns the caption of the whole scenario.
pub(crate) fn introduction(scene: Scene) -> Option<String> {
    Some(caption_text(scene, scene.run.setup.notes.caption_at(0)?))
}

/// Returns the caption that describes the mark at `position`.
pub(crate) fn caption_of_mark(scene: Scene, position: usize) -> Option<String> {
    let is_default = scene.run.setup.source == Source::BuiltIn(DEFAULT_SCENARIO.to_owned());
    let caption = scene.run.caption_of_mark(position).filter(|_| !is_default)?;
    Some(caption_text(scene, caption))
}

/// Returns the command and caption of a scenario at the current position. Returns `None` past the
/// end of the scenario and for the default scenario, which has no captions.
fn scenario_output(scene: Scene) -> Option<OutputVm> {
    let (setup, position) = (&scene.run.setup, scene.position());
    if position > setup.notes_valid_until
        || setup.source == Source::BuiltIn(DEFAULT_SCENARIO.to_owned())
    {
        return None;
    }
    let (line, command) = setup.notes.command_at(position).unwrap_or((0, ""));
    let caption = setup.notes.caption_at(position);
    Some(OutputVm {
        location: if line > 0 {
            scene.fill(keys::SCRIPT_LINE, args![line = line])
        } else {
            String::new()
        },
        command: command.to_owned(),
        caption: caption.map_or_else(String::new, |caption| caption_text(scene, caption)),
        ..OutputVm::default()
    })
}

fn caption_text(scene: Scene, caption: &Caption) -> String {
    let text = caption.text_in(scene.locale.tag());
    text.replace('\n', " ")
}

/// Builds the script panel.
pub fn panel(scene: Scene, view: &ViewState) -> ScriptPanelVm {
    let ScriptDraft { text, error, .. } = &view.script;
    let (error, can_restore) = (error.as_ref(), view.script.can_restore());
    if let Some(link) = view.script.link() {
        let link_url = on_this_site(link, &view.app_url);
        return ScriptPanelVm {
            text: text.clone(),
            problem: link_url.is_none().then(|| scene.text(keys::SCRIPT_EMPTY_LINK)),
            link_url,
            can_restore,
            ..ScriptPanelVm::default()
        };
    }
    ScriptPanelVm {
        text: text.clone(),
        puzzle_url: super::puzzle::draft_url(scene, view),
        link_url: None,
        can_restore,
        lines: error.map_or_else(Vec::new, |error| lines_around(text, error.line)),
        problem: error.map(|error| describe_error(scene, error)),
    }
}

/// Moves a link to the site of `app_url`, so that pasted text never leads to another host. Returns
/// `None` if the link has neither a query nor a fragment.
fn on_this_site(link: &str, app_url: &str) -> Option<String> {
    let (page, parameters) = link.split_at(link.find(['?', '#'])?);
    let site = app_url.trim_end_matches(|c| c != '/');
    let page = if page.ends_with("puzzle.html") { &format!("{site}puzzle.html") } else { app_url };
    (parameters.len() > 1).then(|| format!("{page}{parameters}"))
}

fn describe_error(scene: Scene, error: &ScriptError) -> String {
    let (line, column) = (error.line, error.column.unwrap_or(0));
    let key = match (line, column) {
        (0, _) => keys::SCRIPT_PROBLEM,
        (_, 0) => keys::SCRIPT_PROBLEM_LINE,
        _ => keys::SCRIPT_PROBLEM_COLUMN,
    };
    let args = args![line, column, message = error.reason];
    scene.fill(key, args)
}

/// Returns the lines near `error_line`, or none if the error has no line (0).
fn lines_around(text: &str, error_line: usize) -> Vec<SourceLineVm> {
    let truncated = |line: &str| line.chars().take(MAX_CHARS).collect();
    (1..)
        .zip(text.lines())
        .filter(|(number, _)| error_line.abs_diff(*number) <= CONTEXT_LINES && error_line > 0)
        .map(|(number, line)| SourceLineVm {
            number,
            text: truncated(line),
            has_error: number == error_line,
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::Time;
    use cluster::input::Setting;
    use raft_core::ProbeStrategy;

    fn opened() -> Store {
        let mut store = Store::fresh();
        store.open_script_text(include_str!("../../../../../sim/tests/testdata/election.txt"));
        store
    }

    #[test]
    fn a_pasted_link_opens_on_this_site_or_says_why_not() {
        let mut store = Store::fresh();
        store.view.app_url = "https://here.example/raft/index.html".to_owned();
        let mut paste = |text: &str| {
            store.reduce(crate::action::Run::ScriptText(text.to_owned()));
            let vm = panel(store.scene(), &store.view);
            assert_eq!(vm.puzzle_url, None, "{text}");
            assert_ne!(vm.link_url.is_some(), vm.problem.is_some(), "{text}");
            Some(vm.link_url?.strip_prefix("https://here.example/raft/")?.to_owned())
        };
        for (pasted, opened) in [
            (
                "http://127.0.0.1:8080/?scenario=figure-8&step=9\n",
                "index.html?scenario=figure-8&step=9",
            ),
            ("https://there.example/?path=01:a#l1.AB", "index.html?path=01:a#l1.AB"),
            (" #r1.AB-12", "index.html#r1.AB-12"),
            ("https://there.example/puzzle.html#exercise=7", "puzzle.html#exercise=7"),
        ] {
            assert_eq!(paste(pasted).as_deref(), Some(opened));
        }
        assert_eq!(paste("http://127.0.0.1:8080/"), None);
    }

    #[test]
    fn a_jump_in_an_etcd_script_shows_the_command_of_that_step() {
        let mut store = opened();
        let (mut expected, mut command) = (Vec::new(), String::new());
        while store.run.timeline.step() {
            let mut result = None;
            for event in store.run.timeline.events() {
                match event {
                    Event::Lab(LabEvent::ScriptCommand { text, .. }) => command = text.to_string(),
                    Event::Lab(LabEvent::ScriptOutput { actual, .. }) => {
                        result = Some(actual.to_string());
                    }
                    _ => {}
                }
            }
            expected.push((store.position(), command.clone(), result));
        }
        assert!(expected.iter().any(|(.., result)| result.is_none()));
        for (position, command, result) in expected {
            store.reduce(Time::Seek(0));
            assert_eq!(output(store.scene()), Some(OutputVm::default()));
            store.reduce(Time::Seek(position));
            let shown = output(store.scene()).expect("a script is played");
            assert_eq!((shown.command, shown.actual), (command, result));
        }
    }

    #[test]
    fn the_end_of_an_etcd_script_says_whether_every_output_has_matched() {
        let script = include_str!("../../../../../sim/tests/testdata/election.txt");
        let changed = script.replacen("became leader", "became follower", 1);
        for (text, has_matched) in [(script, true), (&changed, false)] {
            let mut store = Store::fresh();
            store.open_script_text(text);
            assert_eq!(output(store.scene()).unwrap().verdict, None);
            while store.run.timeline.step() {}
            assert_eq!(output(store.scene()).unwrap().verdict.unwrap().0, has_matched);
        }
    }

    #[test]
    fn changing_the_probe_strategy_keeps_the_command() {
        let mut store = opened();
        store.reduce(Time::Step);
        let before = output(store.scene());
        let change = Input::Set(Setting::Probe(ProbeStrategy::ALL[0]));
        assert_eq!(store.run.timeline.push(change), Ok(()));
        assert_eq!(output(store.scene()), before);
    }

    #[test]
    fn a_link_opens_with_brackets_and_without_its_scheme() {
        let mut store = Store::fresh();
        for text in
            ["<https://a.example/?nodes=5>", "a.example/raft/?nodes=5", "localhost:80?nodes=5"]
        {
            store.open_script_text(text);
            let vm = panel(store.scene(), &store.view);
            assert!(
                vm.link_url.unwrap().ends_with("?nodes=5") && vm.puzzle_url.is_none(),
                "{text}"
            );
        }
    }
}
