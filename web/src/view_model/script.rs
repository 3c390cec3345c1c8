//! Scripts: the one being played with its output next to etcd's recording, and the panel that opens one.
use crate::i18n::args;
use crate::store::Store;
use crate::store::setup::{OPENING, ScriptDraft, Source};
use ::script::{Caption, ScriptError};
use cluster::event::{Event, LabEvent};

/// Number of lines shown around an error.
const CONTEXT: usize = 2;
/// Maximum length of a shown line.
const MAX_CHARS: usize = 160;

/// The last command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OutputVm {
    /// `line 12`.
    pub place: String,
    pub command: String,
    /// The comment before it.
    pub caption: String,
    /// Our output; `None` while the command runs.
    pub actual: Option<String>,
    /// The recorded output of etcd, if it differs.
    pub expected: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptDialogVm {
    pub text: String,
    pub problem: Option<String>,
    /// The lines around the error: number, text, whether it is the line with the error.
    pub lines: Vec<(usize, String, bool)>,
}

/// The last command of the script or scenario that is played.
pub fn output(store: &Store) -> Option<OutputVm> {
    if store.lab().is_open() {
        return scenario(store);
    }
    if !store.lab().is_script() {
        return None;
    }
    let mut output = OutputVm::default();
    for event in store.run.recent.events.iter().flat_map(|(_, step)| step) {
        match event {
            Event::Lab(LabEvent::ScriptCommand {
                line,
                text,
                caption,
            }) => {
                output.place = store.fill("script.line", args![line = line]);
                output.command = text.to_string();
                output.caption = caption.to_string();
                output.actual = None;
                output.expected = None;
            }
            Event::Lab(LabEvent::ScriptOutput {
                actual,
                expected,
                matches,
                ..
            }) => {
                output.actual = Some(actual.to_string());
                output.expected = (!matches).then(|| expected.to_string());
            }
            _ => {}
        }
    }
    Some(output)
}

/// What the author of the script or scenario says about the current position, at its first stop; about all of it while a scenario stands where
/// it opened.
pub fn caption(store: &Store) -> Option<String> {
    let caption = output(store)?.caption;
    let notes = &store.run.setup.notes;
    if store.is_to_be_told() {
        return notes.caption_at(0).map(|caption| text_of(store, caption));
    }
    let position = store.position();
    let begin = notes.caption_at(position);
    let begin = begin.map_or(position, |caption| caption.position);
    let mut told = store.run.stops.iter();
    let is_new = !told.any(|stop| begin < *stop && *stop < position);
    (is_new && !caption.is_empty()).then_some(caption)
}

/// The command and caption of a scenario at the current position. Not for the opening, which has no captions, and not beyond the end of the
/// scenario.
fn scenario(store: &Store) -> Option<OutputVm> {
    let (setup, position) = (&store.run.setup, store.position());
    if position > setup.notes_until || setup.source == Source::BuiltIn(OPENING.to_owned()) {
        return None;
    }
    let (line, command) = setup.notes.command_at(position).unwrap_or((0, ""));
    let caption = setup.notes.caption_at(position);
    Some(OutputVm {
        place: if line > 0 {
            store.fill("script.line", args![line = line])
        } else {
            String::new()
        },
        command: command.to_owned(),
        caption: caption.map_or_else(String::new, |caption| text_of(store, caption)),
        ..OutputVm::default()
    })
}

fn text_of(store: &Store, caption: &Caption) -> String {
    let text = caption.text_in(store.locale().tag());
    text.replace('\n', " ")
}

pub fn dialog(store: &Store) -> ScriptDialogVm {
    let ScriptDraft { text, problem } = &store.view.script;
    let problem = problem.as_ref();
    ScriptDialogVm {
        text: text.clone(),
        lines: problem.map_or_else(Vec::new, |problem| around(text, problem.line())),
        problem: problem.map(|problem| message(store, problem)),
    }
}

fn message(store: &Store, problem: &ScriptError) -> String {
    let (line, column) = (problem.line(), problem.column().unwrap_or(0));
    let key = match (line, column) {
        (0, _) => "script.problem",
        (_, 0) => "script.problem_line",
        _ => "script.problem_column",
    };
    let args = args![line, column, message = problem.reason()];
    store.fill(key, args)
}

fn around(text: &str, wrong: usize) -> Vec<(usize, String, bool)> {
    let short = |line: &str| line.chars().take(MAX_CHARS).collect();
    (1..)
        .zip(text.lines())
        .filter(|(number, _)| wrong.abs_diff(*number) <= CONTEXT && wrong > 0)
        .map(|(number, line)| (number, short(line), number == wrong))
        .collect()
}
