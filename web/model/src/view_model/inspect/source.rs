//! The source pane: a function with the lines that ran.

mod branches;
mod collapse;
pub mod excerpt;
pub mod figure;
pub mod follow;
mod lines;
pub mod picture;
pub mod sentence;
pub mod syntax;
#[cfg(test)]
mod tests;
mod values;

pub use collapse::SkippedRangeVm;
pub use lines::{BranchVm, LineVm, PieceVm};
pub use values::ValueVm;

use super::calls::empty_note;
use crate::action::{Action, Code};
use crate::i18n::{args, keys};
use crate::store::run::playback::Playback;
use crate::store::run::selection::SourceView;
use crate::view_model::Scene;
use causes::calls::{
    Channel, Cursor, FunctionText, SourceTarget, StepCalls, call_name, is_host_function, port_of,
};
use etcd_map::catalogue::{self, GoFunction};
use lines::Listing;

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
    /// Whether branches that did not run link to example runs, so the table of examples must be
    /// loaded.
    pub has_examples: bool,
    /// The name, the label and the action of each button that leads back from an example.
    pub ways_back: Vec<(&'static str, String, Action)>,
    pub body: Body,
    pub skipped_ranges: Vec<SkippedRangeVm>,
    /// The label and the action of the link in the header. It opens `raft-core`'s port of a
    /// function of the simulated application, or the other end of a channel.
    pub related: Option<(String, Action)>,
    /// Describes the line at the cursor, for screen readers.
    pub announcement: String,
}

/// The content of the source pane below its header.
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
        has_examples: scene.offers.page.has_branch_examples,
        ways_back: branches::ways_back(scene),
        ..function(scene, playback, view)
    }
}

fn function(scene: Scene, playback: &Playback, view: &SourceView) -> SourceVm {
    let Some((step, subject)) = playback.shown_calls(scene.run).zip(playback.subject(scene.run))
    else {
        let body = Body::Note(empty_note(scene, playback).unwrap_or_default());
        return SourceVm { body, ..SourceVm::default() };
    };
    match subject {
        SourceTarget::Call(index) => call(scene, &step, step.calls.opening(index), view),
        SourceTarget::Line(cursor) => call(scene, &step, cursor, view),
        SourceTarget::Function(name) => {
            let lines = FunctionText::named(name).map(lines::unexecuted);
            SourceVm { body: lines.map_or(Body::Missing, Body::Lines), ..frame(scene, name) }
        }
    }
}

/// Builds the header of the function with this name.
fn frame(scene: Scene, name: &'static str) -> SourceVm {
    let text = FunctionText::named(name);
    let is_part = catalogue::PARTS.iter().any(|it| it.name == name);
    SourceVm {
        go_name: (!is_part).then_some(name),
        title: text.map_or(name, |text| text.name),
        file: text.map_or("", |text| text.file),
        is_host: is_host_function(name),
        go_link: catalogue::find(name).map(go_link),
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

fn go_link(function: &GoFunction) -> (String, String) {
    // The directory is left out, so that the function's name fits beside the link. Only
    // raftexample's raft.go needs it, because the library has a file of that name too.
    let file = match function.file.rsplit_once('/') {
        Some((_, name)) if name != "raft.go" => name,
        _ => function.file,
    };
    (format!("{file}:{}", function.line), function.url())
}
