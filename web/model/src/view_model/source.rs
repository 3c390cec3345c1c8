//! The source pane: a function with the lines that ran.

pub mod branches;
mod collapse;
pub mod excerpt;
pub mod follow;
mod lines;
pub mod syntax;
#[cfg(test)]
mod tests;
mod values;

pub use collapse::SkippedRangeVm;
pub use lines::{LineVm, PieceVm};
pub use values::ValueVm;

use super::calls::empty_note;
use super::{Scene, labels};
use crate::action::{Action, Code, Table};
use crate::i18n::{args, keys};
use crate::store::inspector::follow::followed_stop;
use crate::store::run::playback::Playback;
use crate::store::run::selection::SourceView;
use analysis::calls::{
    Channel, Cursor, FunctionText, SourceTarget, StepCalls, call_name, is_host_function, is_staged,
    port_of,
};
use analysis::tables;
use cluster::event::{Event, NetworkEvent};
use inspector::catalogue::{self, GoFunction};
use lines::Listing;
use raft_core::NodeId;
use raft_core::calls::Value;

/// A collapsible range of lines ends once it is this long, so that the pane can collapse only a
/// part of a long branch.
const RANGE_LINES: usize = 7;

/// The content of the source pane.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SourceVm {
    /// etcd's name for the function. `None` if the Rust function is only a part of a Go function.
    pub go_name: Option<&'static str>,
    /// The qualified Rust name, such as `Raft::step`.
    pub title: &'static str,
    /// The path of the Rust file, or empty.
    pub file: &'static str,
    pub is_host: bool,
    /// The label of the link that shows or hides the folded lines, if there are any.
    pub folds: Option<String>,
    /// The label and the URL of the link to the Go source.
    pub go_link: Option<(String, String)>,
    /// Says why Follow has stopped here.
    pub stop: Option<follow::StopVm>,
    /// Whether branches that did not run link to example runs, so the table of examples must be
    /// loaded.
    pub has_examples: bool,
    /// If the run was opened as an example, the sentence that says so.
    pub example: Option<String>,
    /// The label of the button that returns to the search's example.
    pub return_to_found: Option<String>,
    pub body: Body,
    pub skipped_ranges: Vec<SkippedRangeVm>,
    pub footer: String,
    /// The label and the action of the link after the footer. It opens `raft-core`'s port of a
    /// function of the simulated application, or the other end of a channel.
    pub related: Option<(String, Action)>,
    /// Describes the line at the cursor, for screen readers.
    pub announcement: String,
}

/// The content of the source pane between its header and its footer.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Body {
    /// The lines of a function. The first one is its signature.
    Lines(Vec<LineVm>),
    /// Says why there is no call to show.
    Note(String),
    /// The source has not been fetched yet.
    #[default]
    Missing,
}

/// Builds the source pane.
pub fn source(scene: Scene, playback: &Playback, view: &SourceView) -> SourceVm {
    SourceVm {
        stop: follow::stop(scene),
        has_examples: scene.offers.page.has_branch_examples,
        example: branches::example_note(scene),
        return_to_found: branches::return_label(scene),
        ..function(scene, playback, view)
    }
}

fn function(scene: Scene, playback: &Playback, view: &SourceView) -> SourceVm {
    let Some((step, subject)) = playback.shown_calls(scene.run).zip(playback.subject(scene.run))
    else {
        let body = Body::Note(empty_note(scene, playback).unwrap_or_default());
        return SourceVm { body, ..SourceVm::default() };
    };
    let mut vm = match subject {
        SourceTarget::Call(index) => call(scene, &step, step.calls.opening(index), view),
        SourceTarget::Line(cursor) => call(scene, &step, cursor, view),
        SourceTarget::Function(name) => {
            let mut vm = frame(scene, name);
            vm.body = FunctionText::named(name)
                .map_or(Body::Missing, |text| Body::Lines(lines::unexecuted(text)));
            vm.footer = join(scene, &scene.text(keys::SOURCE_NOT_RUN), &vm.footer);
            vm
        }
    };
    if step.position != scene.position() && playback.is_playing_on() {
        vm.footer = scene.text(keys::CALLS_LAST_STOP);
    }
    vm
}

/// Builds the header and the footer of the function with this name.
fn frame(scene: Scene, name: &'static str) -> SourceVm {
    let text = FunctionText::named(name);
    let mut footer =
        tables::get(Table::Functions, scene.locale, name).unwrap_or_default().to_owned();
    let is_part = catalogue::PARTS.iter().any(|it| it.name == name);
    if is_host_function(name) && !is_part {
        let version = scene.fill(keys::SOURCE_VERSION_OF, args![name]);
        footer = join(scene, &version, &footer);
    }
    SourceVm {
        go_name: (!is_part).then_some(name),
        title: text.map_or(name, |text| text.name),
        file: text.map_or("", |text| text.file),
        is_host: is_host_function(name),
        go_link: catalogue::find(name).map(go_link),
        footer,
        related: port_of(name).map(|name| {
            let (position, subject) = (scene.position(), SourceTarget::Function(name));
            (scene.fill(keys::SOURCE_PORT, args![name]), Code::Open { position, subject }.into())
        }),
        announcement: name.to_owned(),
        ..SourceVm::default()
    }
}

fn call(scene: Scene, step: &StepCalls, cursor: Cursor, view: &SourceView) -> SourceVm {
    let call = &step.calls[cursor.call];
    let name = call_name(call);
    let mut vm = frame(scene, name);
    let Some(text) = FunctionText::for_call(call) else {
        return vm;
    };
    if let Some((channel, line)) = Channel::of(call).zip(step.calls.calling_line(cursor.call)) {
        let (position, subject) = (step.position, SourceTarget::Line(line));
        let label = scene.fill(keys::SOURCE_OTHER_END, args![channel = channel.name()]);
        vm.related = Some((label, Code::Open { position, subject }.into()));
    }
    if is_staged(call.name()) {
        vm.footer = join(scene, &vm.footer, &scene.text(keys::SOURCE_ONE_STAGE));
    }
    let listing = Listing::new(scene.locale, step, cursor, text);
    let (mut lines, count) = (listing.lines(view.shows_folds), listing.folded_count());
    if scene.offers.page.has_branch_examples {
        branches::add_offers(scene, call, &mut lines);
    }
    let key = if view.shows_folds { keys::SOURCE_HIDE_FOLDS } else { keys::SOURCE_SHOW_FOLDS };
    vm.folds = (count > 0).then(|| scene.fill(key, args![count]));
    if !view.shows_folds {
        vm.skipped_ranges = collapse::ranges(scene.locale, call, &lines, RANGE_LINES);
    }
    if let Some(current) = lines.iter().find(|line| line.is_cursor) {
        let (line, code) = (current.number, current.text());
        vm.announcement = scene.fill(keys::SOURCE_AT, args![name, line, code]);
    }
    vm.body = Body::Lines(lines);
    vm
}

fn join(scene: Scene, sentence: &str, next: &str) -> String {
    [sentence, &scene.text(keys::WORD_SPACE), next].concat()
}

fn go_link(function: &GoFunction) -> (String, String) {
    // The directory is left out, so that the function's name fits beside the link. Only
    // raftexample's raft.go needs it, because the library has a file of that name too.
    let file = match function.file.rsplit_once('/') {
        Some((_, name)) if name != "raft.go" => name,
        _ => function.file,
    };
    (format!("{file}:{}", function.line), function.url())
}

/// Returns the nodes that acted or exchanged messages in the shown step. The acting node comes
/// first, then the nodes at which Follow stops. If no node is involved, returns all nodes.
pub fn involved_nodes(scene: Scene, playback: &Playback) -> Vec<NodeId> {
    let mut involved = vec![scene.run.timeline.summary_at(scene.position()).node];
    let step = playback.shown_calls(scene.run).filter(|step| step.position == scene.position());
    for call in step.iter().flat_map(|step| step.calls.iter()) {
        involved.push(call.node);
        if let Some(Value::Message(message)) = call.arguments().next() {
            involved.extend([message.from, message.to]);
        }
    }
    for event in scene.run.timeline.events() {
        if let Event::Network(NetworkEvent::Sent { message }) = event {
            involved.extend([message.from, message.to]);
        }
    }
    let all = scene.lab().node_summaries().into_iter().map(|node| node.id);
    let (mut shown, others): (Vec<_>, Vec<_>) = all.partition(|id| involved.contains(id));
    let stops = followed_stop(scene.run).map_or(&[][..], |it| &it.journey.stops);
    let is_followed = |id| stops.iter().any(|stop| stop.node == id);
    shown.sort_by_cached_key(|id| (*id != involved[0], !is_followed(*id)));
    if shown.is_empty() { others } else { shown }
}

/// Returns the line under the compact diagram beside the source. It names the nodes that the
/// diagram omits.
pub fn diagram_caption(scene: Scene, playback: &Playback) -> String {
    let involved = involved_nodes(scene, playback);
    let all = scene.lab().node_summaries().into_iter().map(|node| node.id);
    let others = Vec::from_iter(all.filter(|id| !involved.contains(id)));
    let key = match others.len() {
        0 => keys::SOURCE_AFTER_STEP,
        1 => keys::SOURCE_AFTER_STEP_OTHER,
        _ => keys::SOURCE_AFTER_STEP_OTHERS,
    };
    scene.fill(key, args![nodes = labels::nodes(scene.locale, &others)])
}
