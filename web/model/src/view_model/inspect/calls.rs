//! The Calls tab: the tree of functions that ran in the step.

mod short_tree;
#[cfg(test)]
mod tests;
pub(crate) mod values;

use super::inside::{Click, InsideVm, inside};
use crate::action::{Action, Code, Table};
use crate::i18n::{Key, args, keys};
use crate::store::run::playback::Playback;
use crate::view_model::{Scene, labels};
use causes::calls::{Calls, Channel, Cursor, SourceTarget, StepCalls, call_name, is_host_function};
use causes::origin::{Item, completed_stage};
use causes::{function, tables};
use raft_core::NONE;
use raft_core::calls::{Call, Value};
use values::value_text;

/// The maximum number of calls in the full tree. A step with more calls is shown in pages.
const MAX_ROWS: usize = 200;

/// How much of a step's calls the tab shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TreeSize {
    /// The main call with its callers and siblings, and a button that opens the source.
    #[default]
    Summary,
    /// The selected call with its callers and siblings, shown above the source.
    Short,
    /// Every call, beside the source.
    Full,
}

/// The content of the Calls tab.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CallsVm {
    pub size: TreeSize,
    /// Says why there are no calls, which page of calls is shown, or that the calls are from
    /// playback's last stop.
    pub note: Option<String>,
    pub rows: Vec<CallRowVm>,
    /// The drawing of the node, which replaces the rows if only the host's functions ran.
    pub inside: Option<InsideVm>,
    pub button: Option<SourceButtonVm>,
}

/// The button that opens the source.
#[derive(Clone, Debug, PartialEq)]
pub struct SourceButtonVm {
    pub label: String,
    /// The function name that is shown after the label, or empty.
    pub function: &'static str,
    pub action: Action,
}

/// A call in the tree. The outermost call of each goroutine is a root.
#[derive(Clone, Debug, PartialEq)]
pub struct CallRowVm {
    /// The index among the calls of the step.
    pub call: usize,
    pub depth: usize,
    /// The node's name and term. Only a root has them.
    pub node: Option<(String, u64)>,
    pub name: String,
    /// Whether this Rust function is only a part of a longer function in etcd, and therefore has no
    /// Go name.
    pub is_part: bool,
    /// Whether this is a root in the simulator's version of `node.go` or raftexample.
    pub is_host: bool,
    /// The arguments in parentheses, or empty.
    pub arguments: String,
    pub result: Option<String>,
    /// The main change that the call made, such as `Next 6 → 3`.
    pub change: Option<String>,
    /// For a root, the name of the Go channel from which its goroutine received the work.
    pub channel: Option<&'static str>,
    pub explanation: Option<&'static str>,
    pub is_selected: bool,
    /// Opens the source.
    pub action: Action,
}

impl CallsVm {
    pub fn is_empty(&self) -> bool {
        self.rows.is_empty() && self.inside.is_none()
    }
}

/// Builds the Calls tab.
pub fn calls(scene: Scene, playback: &Playback, size: TreeSize) -> CallsVm {
    let mut vm = CallsVm { size, ..CallsVm::default() };
    let step = playback.shown_calls(scene.run).filter(|_| !playback.is_playing_freely(scene.run));
    let Some((step, subject)) = step.zip(playback.subject(scene.run)) else {
        vm.note = empty_note(scene, playback);
        return vm;
    };
    let tree = Tree { scene, step: &step, subject };
    if size == TreeSize::Full {
        let listed = step.calls.in_tree_order(step.calls.listed());
        let place = listed.iter().position(|at| *at == tree.anchor()).unwrap_or(0);
        let start = place / MAX_ROWS * MAX_ROWS;
        let page = &listed[start..listed.len().min(start + MAX_ROWS)];
        let (first, last, count) = (start + 1, start + page.len(), listed.len());
        vm.note =
            (count > MAX_ROWS).then(|| scene.fill(keys::CALLS_PAGE, args![first, last, count]));
        vm.rows = tree.full(page);
    } else {
        if size == TreeSize::Summary
            && step.is_host_only()
            && step.position == scene.position()
            && let Some((node, _)) = completed_stage(scene.run.timeline.events())
        {
            vm.inside = inside(scene, playback, node, Click::OpensFunction);
        }
        if vm.inside.is_none() {
            vm.rows = short_tree::rows(&tree);
        }
    }
    vm.button = (size == TreeSize::Summary).then(|| tree.button(&vm));
    if playback.is_between_stops() && playback.is_playing_on() {
        vm.note = Some(scene.text(keys::CALLS_LAST_STOP));
    }
    vm
}

/// Returns why a step shows no calls.
pub(crate) fn empty_note(scene: Scene, playback: &Playback) -> Option<String> {
    let key = match () {
        () if scene.lab().recording().is_some() => keys::CALLS_TRACE,
        () if playback.is_playing_freely(scene.run) => keys::CALLS_PLAYING,
        () if !playback.is_between_stops() => keys::CALLS_NONE,
        () if playback.is_playing_on() => keys::CALLS_PLAYING,
        // No note is needed, because the animation of this single step is about to end.
        () => return None,
    };
    Some(scene.text(key))
}

/// Builds the rows of one step.
struct Tree<'a> {
    scene: Scene<'a>,
    step: &'a StepCalls,
    subject: SourceTarget,
}

impl Tree<'_> {
    /// Returns the index of the call whose row represents the selection. A lookup has no row, so
    /// its caller represents it.
    fn anchor(&self) -> usize {
        let calls = &self.step.calls;
        match self.subject {
            SourceTarget::Call(call) | SourceTarget::Line(Cursor { call, .. }) => {
                let caller = calls.callers(call).next();
                caller.filter(|_| calls[call].details().is_lookup()).unwrap_or(call)
            }
            SourceTarget::Function(_) => 0,
        }
    }

    fn is_selected(&self, index: usize) -> bool {
        matches!(self.subject, SourceTarget::Call(_) | SourceTarget::Line(_))
            && index == self.anchor()
    }

    fn open(&self, subject: SourceTarget) -> Action {
        let position = self.step.position;
        Code::Open { position, subject }.into()
    }

    fn button(&self, vm: &CallsVm) -> SourceButtonVm {
        let (key, function, action) = if vm.inside.is_none() {
            let selected = vm.rows.iter().find(|row| row.is_selected);
            let call = &self.step.calls[selected.map_or(self.anchor(), |row| row.call)];
            (keys::SOURCE_SHOW, call_name(call), self.open(self.subject))
        } else {
            let key = origin_key(self.scene, self.step);
            (key, "", Code::OpenOrigin.into())
        };
        SourceButtonVm { label: self.scene.text(key), function, action }
    }

    fn full(&self, page: &[usize]) -> Vec<CallRowVm> {
        let calls = &self.step.calls;
        let row = |&index: &usize| {
            let mut row = self.row(index, calls.callers_in_goroutine(index).count());
            if repeats_message(calls, index, calls.callers_in_goroutine(index)) {
                row.arguments.clear();
            }
            row
        };
        page.iter().map(row).collect()
    }

    fn node_label(&self, index: usize) -> Option<(String, u64)> {
        let node = self.step.calls[index].node;
        let views = self.scene.lab().node_summaries();
        let term = views.iter().find(|view| view.id == node).map_or(0, |view| view.term);
        (node != NONE).then(|| (labels::node(node), term))
    }

    fn row(&self, index: usize, depth: usize) -> CallRowVm {
        let call = &self.step.calls[index];
        let name = call_name(call);
        // `node.run` shows no arguments or result, because its channel and its callees already say
        // what it did.
        let described = (call.name() != function::node::run).then_some(call);
        CallRowVm {
            call: index,
            depth,
            node: (depth == 0).then(|| self.node_label(index)).flatten(),
            name: name.to_owned(),
            is_part: call.function.etcd.is_empty(),
            is_host: depth == 0 && is_host_function(name),
            arguments: in_parentheses(described.map(values::arguments).unwrap_or_default()),
            result: described.and_then(Call::result).map(value_text),
            change: None,
            channel: Channel::of(call).map(Channel::name),
            explanation: tables::get(Table::Functions, self.scene.locale, name),
            is_selected: self.is_selected(index),
            action: self.open(SourceTarget::Call(index)),
        }
    }
}

/// Returns whether a call only passes on a message that one of `callers` shows already.
fn repeats_message(calls: &Calls, index: usize, mut callers: impl Iterator<Item = usize>) -> bool {
    let first = calls[index].arguments().next();
    matches!(first, Some(Value::Message(_)))
        && callers.any(|at| calls[at].arguments().next() == first)
}

fn in_parentheses(list: String) -> String {
    if list.is_empty() { list } else { format!("({list})") }
}

/// Returns the label of the button that opens the call that created the stage's work, such as the
/// `send` that queued a message.
fn origin_key(scene: Scene, step: &StepCalls) -> Key {
    let events = scene.run.timeline.events();
    match step.before.as_ref().and_then(|before| Item::first_of_stage(before, events)) {
        Some(Item::Message(..)) => keys::SOURCE_SHOW_SEND,
        Some(Item::Entry(_)) => keys::SOURCE_SHOW_APPEND,
        Some(Item::Committed(_)) => keys::SOURCE_SHOW_COMMIT,
        Some(Item::Snapshot) => keys::SOURCE_SHOW_RESTORE,
        Some(Item::HardState) | None => keys::SOURCE_SHOW_READY,
    }
}
