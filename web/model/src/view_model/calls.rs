//! The Calls tab: the tree of functions that ran in the step.

mod short_tree;
mod stages;
#[cfg(test)]
mod tests;
pub(crate) mod values;

pub use stages::StageRowVm;

use super::{Scene, labels};
use crate::action::{Action, Code, Table};
use crate::i18n::{args, keys};
use crate::store::playback::Playback;
use analysis::calls::{Channel, Cursor, StepCalls, Subject, call_name, is_stand_in};
use analysis::tables;
use raft_core::NONE;
use values::value_text;

/// The maximum number of calls in the full tree. A step with more calls is shown in pages.
const MAX_ROWS: usize = 200;
/// The name of the root row.
pub(crate) const ROOT: &str = "node.run";

/// How much of a step's calls the tab shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TreeSize {
    /// The main call with its surroundings, and a button that opens the source.
    #[default]
    Summary,
    /// The selected call with its surroundings, above the source.
    Short,
    /// Every call, beside the source.
    Full,
}

/// The content of the Calls tab.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CallsVm {
    pub size: TreeSize,
    /// Says why there are no calls, or that the rows are not all calls of the current step.
    pub note: Option<String>,
    pub rows: Vec<CallRowVm>,
    /// The stages of the Ready loop, which replace the rows if only simulator code ran.
    pub stages: Vec<StageRowVm>,
    pub button: Option<SourceButtonVm>,
}

/// The button that opens the source.
#[derive(Clone, Debug, PartialEq)]
pub struct SourceButtonVm {
    pub label: String,
    /// The name that follows the label, or empty.
    pub function: &'static str,
    pub action: Action,
}

/// A call in the tree, or the row `node.run` above the outermost calls.
#[derive(Clone, Debug, PartialEq)]
pub struct CallRowVm {
    /// The index among the calls of the step. `None` for a root row.
    pub call: Option<usize>,
    pub depth: usize,
    /// The node's name and term in the first row of each node's calls.
    pub node: Option<(String, u64)>,
    pub name: String,
    /// Whether this is part of a longer function in etcd, and therefore has a Rust name.
    pub is_part: bool,
    pub is_stand_in: bool,
    /// The arguments in parentheses, or empty.
    pub arguments: String,
    pub result: Option<String>,
    /// The main change that the call made, such as `Next 6 → 3`.
    pub change: Option<String>,
    pub channels: Vec<ChannelVm>,
    pub explanation: Option<&'static str>,
    pub is_selected: bool,
    /// Opens the source.
    pub action: Action,
}

/// A channel of `node.run`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChannelVm {
    pub channel: Channel,
    /// Whether this is the case of the `select` that ran.
    pub is_taken: bool,
    pub is_nil: bool,
}

impl CallsVm {
    pub fn is_empty(&self) -> bool {
        self.rows.is_empty() && self.stages.is_empty()
    }
}

/// Builds the Calls tab.
pub fn calls(scene: Scene, playback: &Playback, size: TreeSize) -> CallsVm {
    let mut vm = CallsVm {
        size,
        ..CallsVm::default()
    };
    let step = playback
        .shown_calls(scene.run)
        .filter(|_| !playback.is_playing_freely(scene.run));
    let Some((step, subject)) = step.zip(playback.subject(scene.run)) else {
        vm.note = empty_note(scene, playback);
        return vm;
    };
    let tree = Tree {
        scene,
        step: &step,
        subject,
    };
    if size == TreeSize::Full {
        let listed = Vec::from_iter(step.calls.listed());
        let place = listed
            .partition_point(|at| *at < tree.anchor())
            .min(listed.len().saturating_sub(1));
        let start = place / MAX_ROWS * MAX_ROWS;
        let page = &listed[start..listed.len().min(start + MAX_ROWS)];
        let (first, last, count) = (start + 1, start + page.len(), listed.len());
        vm.note =
            (count > MAX_ROWS).then(|| scene.fill(keys::CALLS_PAGE, args![first, last, count]));
        vm.rows = tree.full(page);
    } else {
        if size == TreeSize::Summary && matches!(subject, Subject::Root(_)) {
            vm.stages = stages::rows(scene, &step);
        }
        if vm.stages.is_empty() {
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
        // The step that is being animated ends in a moment.
        () => return None,
    };
    Some(scene.text(key))
}

/// Returns the channels of the node that made an outermost call, as they were before the step.
pub(crate) fn channels(step: &StepCalls, outermost: usize) -> Vec<ChannelVm> {
    let taken = Channel::for_call(&step.calls, outermost);
    let states =
        (step.before.iter()).flat_map(|lab| Channel::states(lab, step.calls[outermost].node));
    let mut channels = Vec::from_iter(states.map(|(channel, is_nil)| ChannelVm {
        channel,
        is_taken: taken == Some(channel),
        is_nil,
    }));
    // A node that is not a member has no `propc`, but it can still be sent a proposal.
    if let Some(channel) = taken.filter(|_| !channels.iter().any(|it| it.is_taken)) {
        channels.insert(
            0,
            ChannelVm {
                channel,
                is_taken: true,
                is_nil: false,
            },
        );
    }
    channels
}

/// Builds the rows of one step.
struct Tree<'a> {
    scene: Scene<'a>,
    step: &'a StepCalls,
    subject: Subject,
}

impl Tree<'_> {
    /// Returns the listed call that the selection belongs to.
    fn anchor(&self) -> usize {
        let calls = &self.step.calls;
        match self.subject {
            Subject::Root(call) => call,
            Subject::Call(call) | Subject::Line(Cursor { call, .. }) => {
                let caller = calls.callers(call).next();
                caller
                    .filter(|_| calls[call].details().is_lookup())
                    .unwrap_or(call)
            }
            Subject::Function(_) => 0,
        }
    }

    fn is_selected(&self, index: usize) -> bool {
        matches!(self.subject, Subject::Call(_) | Subject::Line(_)) && index == self.anchor()
    }

    fn open(&self, subject: Subject) -> Action {
        let position = self.step.position;
        Code::Open { position, subject }.into()
    }

    fn button(&self, vm: &CallsVm) -> SourceButtonVm {
        let (key, function, action) = match self.subject {
            Subject::Root(_) if !vm.stages.is_empty() => (
                stages::origin_key(self.scene, self.step),
                "",
                Code::OpenOrigin.into(),
            ),
            Subject::Root(_) => (keys::SOURCE_SHOW, ROOT, self.open(self.subject)),
            _ => {
                let selected = vm
                    .rows
                    .iter()
                    .find_map(|row| row.call.filter(|_| row.is_selected));
                let name = call_name(&self.step.calls[selected.unwrap_or(self.anchor())]);
                (keys::SOURCE_SHOW, name, self.open(self.subject))
            }
        };
        SourceButtonVm {
            label: self.scene.text(key),
            function,
            action,
        }
    }

    /// Returns a row for each call, with a root row whenever the node or the case changes.
    fn full(&self, page: &[usize]) -> Vec<CallRowVm> {
        let calls = &self.step.calls;
        let (mut rows, mut group, mut message) = (Vec::new(), None, None);
        for &index in page {
            let call = &calls[index];
            let outermost = calls.callers(index).last().unwrap_or(index);
            let own_group = (calls[outermost].node, Channel::for_call(calls, outermost));
            let starts_group = group.replace(own_group) != Some(own_group);
            let mut row = self.row(
                index,
                call.depth + usize::from(self.is_under_root(outermost)),
            );
            if starts_group && self.step.has_root() {
                rows.push(self.root_row(outermost));
            } else if starts_group {
                row.node = self.node_label(index);
            }
            // `Step` passes its message down unchanged, so only `Step` shows it.
            let first = call.arguments().next();
            if call.function.etcd == "Step" {
                message = first;
            } else if first.is_some() && first == message {
                row.arguments.clear();
            }
            rows.push(row);
        }
        rows
    }

    /// Returns whether `node.run` would make an outermost call. The application makes the others.
    fn is_under_root(&self, outermost: usize) -> bool {
        self.step.has_root() && Channel::for_call(&self.step.calls, outermost).is_some()
    }

    fn node_label(&self, index: usize) -> Option<(String, u64)> {
        let node = self.step.calls[index].node;
        let views = self.scene.lab().node_summaries();
        let term = views
            .iter()
            .find(|view| view.id == node)
            .map_or(0, |view| view.term);
        (node != NONE).then(|| (labels::node(node), term))
    }

    fn root_row(&self, outermost: usize) -> CallRowVm {
        CallRowVm {
            call: None,
            depth: 0,
            node: self.node_label(outermost),
            name: ROOT.to_owned(),
            is_part: false,
            is_stand_in: false,
            arguments: String::new(),
            result: None,
            change: None,
            channels: channels(self.step, outermost),
            explanation: None,
            is_selected: self.subject == Subject::Root(outermost),
            action: self.open(Subject::Root(outermost)),
        }
    }

    fn row(&self, index: usize, depth: usize) -> CallRowVm {
        let (calls, call) = (&self.step.calls, &self.step.calls[index]);
        let name = call_name(call);
        // A case that a stage of the application triggers has no root row of its own.
        let case =
            Channel::for_call(calls, index).filter(|_| call.depth > 0 && self.step.has_root());
        CallRowVm {
            call: Some(index),
            depth,
            node: None,
            name: name.to_owned(),
            is_part: call.function.etcd.is_empty(),
            is_stand_in: is_stand_in(name),
            arguments: in_parentheses(values::arguments(call)),
            result: call.result().map(value_text),
            change: None,
            channels: Vec::from_iter(case.map(|channel| ChannelVm {
                channel,
                is_taken: true,
                is_nil: false,
            })),
            explanation: tables::get(Table::Functions, self.scene.locale, name),
            is_selected: self.is_selected(index),
            action: self.open(Subject::Call(index)),
        }
    }
}

fn in_parentheses(list: String) -> String {
    if list.is_empty() {
        list
    } else {
        format!("({list})")
    }
}
