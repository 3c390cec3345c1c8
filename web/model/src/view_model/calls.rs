//! The Calls tab: the tree of functions that ran in the step, and the source of the selected call.

pub mod source;
pub mod syntax;
#[cfg(test)]
mod tests;
mod values;

use super::inspected::Inspected;
use super::{inspector_texts, labels};
use crate::action::Table;
use crate::i18n::{args, keys};
use crate::store::calls::{SelectedCall, StepCalls, call_name};
use crate::store::playback::Playback;
use crate::store::view::ViewState;
use crate::view_model::Scene;
use inspector::catalogue;
use raft_core::calls::{Call, NoteKind, Value};
use source::{FunctionText, SourceVm};
use std::rc::Rc;
use values::value_text;

/// The maximum number of rows in the tree. A step with more calls is shown in pages.
const MAX_ROWS: usize = 200;
/// Shorter argument names, such as `n` and `id`, say too little to be shown in the tree.
const MIN_NAME_CHARS: usize = 4;

/// The content of the Calls tab.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CallsVm {
    /// Whether the run is a trace, in which there are no calls to move between.
    pub is_trace: bool,
    /// Says why there are no calls, or that the rows are not all calls of the current step.
    pub note: Option<String>,
    /// The first call of each earlier step, oldest first. `None` while the list is closed.
    pub earlier: Option<Vec<CallRowVm>>,
    pub rows: Vec<CallRowVm>,
    pub selected: Option<Rc<SelectedCallVm>>,
}

/// A call in the tree.
#[derive(Clone, Debug, PartialEq)]
pub struct CallRowVm {
    /// The position of the step.
    pub position: usize,
    /// The index among the calls of the step.
    pub index: usize,
    pub depth: usize,
    /// The node's name in the first row of each node's calls, and otherwise empty.
    pub node: String,
    pub name: &'static str,
    /// Whether this is part of a longer function in etcd, and therefore has a Rust name.
    pub is_part: bool,
    /// The arguments in parentheses, or empty.
    pub arguments: String,
    pub result: Option<String>,
    pub explanation: Option<&'static str>,
    pub is_selected: bool,
}

/// The details of the selected call.
#[derive(Clone, Debug, PartialEq)]
pub struct SelectedCallVm {
    /// The label and the URL of the link to the Go source.
    pub link: Option<(String, String)>,
    pub explanation: Option<&'static str>,
    /// Names what the call highlights in the diagram.
    pub highlights: Option<String>,
    /// `None` until the source has been fetched.
    pub source: Option<SourceVm>,
}

/// Builds the Calls tab.
pub fn calls(scene: Scene, playback: &Playback, view: &ViewState) -> CallsVm {
    if scene.lab().recording().is_some() {
        return CallsVm {
            is_trace: true,
            note: Some(scene.text(keys::CALLS_TRACE)),
            ..CallsVm::default()
        };
    }
    let selected = playback.selected_call(scene.run);
    let earlier = view.shows_earlier_calls.then(|| {
        // The list would change in every frame.
        let steps = if playback.is_between_stops() {
            &[]
        } else {
            scene.run.earlier_calls(view.prefs.stop)
        };
        steps.iter().map(|step| earlier_row(scene, step)).collect()
    });
    CallsVm {
        is_trace: false,
        note: note(scene, playback, selected.as_ref()),
        earlier,
        rows: selected
            .as_ref()
            .map_or_else(Vec::new, |it| rows(scene, it)),
        selected: selected.map(|it| Rc::new(details(scene, &it))),
    }
}

fn note(scene: Scene, playback: &Playback, selected: Option<&SelectedCall>) -> Option<String> {
    if playback.is_between_stops() && playback.is_playing_on() {
        return Some(scene.text(match selected {
            Some(_) => keys::CALLS_LAST_STOP,
            None => keys::CALLS_PLAYING,
        }));
    }
    let Some(selected) = selected else {
        return (!playback.is_between_stops()).then(|| scene.text(keys::CALLS_NONE));
    };
    let (page, count) = (page(selected), selected.step.calls.len());
    let (first, last) = (page.start + 1, page.end);
    (count > MAX_ROWS).then(|| scene.fill(keys::CALLS_PAGE, args![first, last, count]))
}

/// Returns the indexes of the calls on the page of the selected call.
fn page(selected: &SelectedCall) -> std::ops::Range<usize> {
    let start = selected.index / MAX_ROWS * MAX_ROWS;
    start..selected.step.calls.len().min(start + MAX_ROWS)
}

fn rows(scene: Scene, selected: &SelectedCall) -> Vec<CallRowVm> {
    let (step, mut node, mut message) = (&selected.step, None, None);
    let row = |index: usize| {
        let call = &step.calls[index];
        let mut row = row(scene, step, index);
        row.is_selected = index == selected.index;
        if node.replace(call.node) == Some(call.node) {
            row.node.clear();
        }
        // `Step` passes its message down unchanged, so only `Step` shows it.
        let first = call.arguments().next();
        if call.function.etcd == "Step" {
            message = first;
        } else if first.is_some() && first == message {
            row.arguments.clear();
        }
        row
    };
    page(selected).map(row).collect()
}

/// Returns the row that stands for an earlier step: its first call, or the stage of a Ready.
fn earlier_row(scene: Scene, step: &StepCalls) -> CallRowVm {
    let is_stage = step.calls.len() > 1 && step.calls[0].function.etcd == "serveChannels";
    CallRowVm {
        depth: 0,
        ..row(scene, step, usize::from(is_stage))
    }
}

fn row(scene: Scene, step: &StepCalls, index: usize) -> CallRowVm {
    let call = &step.calls[index];
    let name = call_name(call);
    CallRowVm {
        position: step.position,
        index,
        depth: call.depth,
        node: if call.node == raft_core::NONE {
            String::new()
        } else {
            labels::node(call.node)
        },
        name,
        is_part: call.function.etcd.is_empty(),
        arguments: arguments(call),
        result: call.result().map(value_text),
        explanation: inspector_texts::get(Table::Functions, scene.locale, name),
        is_selected: false,
    }
}

/// Formats the arguments of a call. Numbers and booleans get their names from the source.
fn arguments(call: &Call) -> String {
    let source = FunctionText::for_call(call);
    let notes = call.notes.iter();
    let arguments = notes.take_while(|note| note.kind == NoteKind::Argument);
    let texts = arguments.map(|note| {
        let is_bare = matches!(
            note.value,
            Value::Bool(_) | Value::Number(_) | Value::Index(_) | Value::Term(_)
        );
        let (name, value) = (
            source.map_or("", |it| it.place(note)),
            value_text(&note.value),
        );
        if is_bare && name.len() >= MIN_NAME_CHARS && !value.starts_with(name) {
            format!("{name} {value}")
        } else {
            value
        }
    });
    match Vec::from_iter(texts).join(", ") {
        list if list.is_empty() => list,
        list => format!("({list})"),
    }
}

fn details(scene: Scene, selected: &SelectedCall) -> SelectedCallVm {
    let name = call_name(selected.call());
    let targets = Inspected::for_call(scene, selected).describe(scene.locale);
    SelectedCallVm {
        link: catalogue::find(name).map(|go| {
            // The directory is left out, so that the function's name fits beside the link.
            let file = go.file.rsplit('/').next().unwrap_or_default();
            (format!("{file}:{}", go.line), go.url())
        }),
        explanation: inspector_texts::get(Table::Functions, scene.locale, name),
        highlights: (!targets.is_empty()).then(|| scene.fill(keys::CALLS_USES, args![targets])),
        source: source::source(selected.call()),
    }
}
