//! The entries and fields (such as `committed` or `Match`) that the diagram highlights because the
//! selected call read or changed them, or because they are selected in the inspector.

use crate::action::Hover;
use crate::store::base::prefs::{Depth, Tab};
use crate::store::run::playback::Playback;
use crate::store::run::selection::Selection;
use crate::store::screen::Screen;
use crate::view_model::Scene;
use crate::view_model::inspect::node_tree;
use crate::view_model::inspect::source::syntax::{self, TokenKind};
use causes::calls::{AtCall, Calls, FunctionText, is_method_of_progress};
use causes::why::{Variable, Watch};
use diagram::request::inspected::{Inspected, Target};
use etcd_map::fields;
use raft_core::calls::{Call, Value};
use raft_core::{EntryId, Index, Message, NONE, NodeId};

/// The fields that the diagram can highlight, each with its name in the Rust source.
const MARKERS: [(Target, &str); 7] = [
    (Target::Storage, "storage"),
    (Target::Unstable, "unstable"),
    (Target::Committed, "committed"),
    (Target::Applied, "applied"),
    (Target::Match, "matched"),
    (Target::Next, "next"),
    (Target::Inflights, "inflights"),
];

/// The source files that implement one of those fields. Their methods work on the field without
/// naming it.
const MARKER_FILES: [(Target, &str); 3] = [
    (Target::Storage, "memory.rs"),
    (Target::Unstable, "unstable.rs"),
    (Target::Inflights, "inflights.rs"),
];

/// Returns the highlights for the open tab. Outside a lesson, a call is highlighted only while its
/// row is hovered or focused. A lesson also highlights the selected call, but in the Paper view
/// only if that call was chosen and is not just the default.
pub(crate) fn of_open_tab(
    scene: Scene,
    screen: Screen,
    playback: &Playback,
    selection: &Selection,
) -> Inspected {
    if let Some(answer) = screen.answer() {
        return for_watch(answer.watch).unwrap_or_default();
    }
    if screen.tab() == Tab::Node && screen.shows_tabs() {
        return for_field(scene, screen, selection).unwrap_or_default();
    }
    let is_passing = playback.is_between_stops() || playback.is_playing_freely(scene.run);
    if !screen.shows_calls() || is_passing {
        return Inspected::default();
    }
    let selected = || playback.selected_call(scene.run);
    let index = match selection.hovered {
        Some(Hover::Call(row)) => row.or_else(|| Some(selected()?.index)),
        _ if screen.in_lesson() => {
            selected().filter(|it| it.is_chosen || scene.depth == Depth::Etcd).map(|it| it.index)
        }
        _ => None,
    };
    index
        .and_then(|index| for_call(scene, &scene.run.step_calls().calls, index))
        .unwrap_or_default()
}

/// Returns the highlight for the field that the current card names, if any.
pub(super) fn of_card(scene: Scene, screen: Screen, selection: &Selection) -> Inspected {
    match screen.card_field() {
        Some(_) => for_field(scene, screen, selection).unwrap_or_default(),
        None => Inspected::default(),
    }
}

/// Returns the highlight for the field or the entry that the Why panel explains.
fn for_watch(watch: Watch) -> Option<Inspected> {
    let target = match watch.variable {
        Variable::Entry(index) => Target::Entries(index, index),
        Variable::Committed => Target::Committed,
        Variable::Applied | Variable::LastApplied => Target::Applied,
        Variable::Match(_) => Target::Match,
        Variable::Next(_) => Target::Next,
        Variable::State(_) => Target::State,
        Variable::Role | Variable::Term => return None,
    };
    Some(Inspected(vec![(watch.follower().unwrap_or(watch.node), target)]))
}

/// Returns the highlight for the field selected in the Node tab, if the diagram shows that field.
fn for_field(scene: Scene, screen: Screen, selection: &Selection) -> Option<Inspected> {
    let (node, field) = node_tree::selected_field(scene, screen, selection)?;
    let Some(target) = field.target else {
        return for_watch(Watch { node, variable: node_tree::variable(&field)? });
    };
    Some(Inspected(vec![match target {
        fields::Target::Committed => (node, Target::Committed),
        fields::Target::Applied => (node, Target::Applied),
        fields::Target::Unstable => (node, Target::Unstable),
        fields::Target::Storage => (node, Target::Storage),
        fields::Target::Entries(first, last) => (node, Target::Entries(first, last)),
        fields::Target::Match(follower) => (follower, Target::Match),
        fields::Target::Next(follower) => (follower, Target::Next),
        fields::Target::Inflights(follower) => (follower, Target::Inflights),
    }]))
}

/// Returns the entries in a call's arguments and result, and the drawn fields that its lines use.
fn for_call(scene: Scene, calls: &Calls, index: usize) -> Option<Inspected> {
    let (call, mut inspected) = (calls.get(index)?, Inspected::default());
    let peer = calls.peer(index);
    // The indexes that a `Progress` works with refer to the follower's log.
    let log = if is_method_of_progress(call) { peer.unwrap_or(call.node) } else { call.node };
    let last_index = scene.run.node(log).map_or(0, |node| node.log.last);
    for value in call.arguments().chain(call.result()) {
        add_entries(&mut inspected, log, last_index, value);
    }
    for target in markers(call) {
        match (target, peer) {
            (Target::Match | Target::Next | Target::Inflights, peer) => {
                // A leader's own `Progress` is not drawn.
                let follower = peer.filter(|peer| *peer != call.node);
                inspected.add(follower.unwrap_or(NONE), target);
            }
            _ => inspected.add(call.node, target),
        }
    }
    Some(inspected)
}

/// Returns the entries in a call's arguments and result, for the logs as that call finds them. The
/// entries of a `MsgApp` are outlined in its sender's log, if that still has them.
pub(super) fn at_call(calls: &Calls, index: usize, at_call: &AtCall) -> Inspected {
    let (call, mut inspected) = (&calls[index], Inspected::default());
    let own = match calls.peer(index) {
        Some(follower) if is_method_of_progress(call) => follower,
        _ => call.node,
    };
    let has = |node, id: EntryId| {
        let entry = at_call.node(node).and_then(|it| it.entries(id.index..=id.index).pop());
        entry.is_some_and(|it| it.term == id.term)
    };
    let last_index = |node| at_call.node(node).map_or(0, |it| it.view.log.last);
    let message = calls.handled_message(index);
    // A call that changes the log can discard the entries that it finds at these indexes.
    let is_changing = at_call.node(own).is_some_and(|it| at_call.left.appended_since(it).is_some());
    for value in call.arguments() {
        let is_from_sender = |it: &&Message| match value {
            Value::EntryId(id) => has(it.from, *id),
            Value::Entries(_) | Value::Message(_) => {
                it.entries.last().is_some_and(|last| has(it.from, last.id()))
            }
            _ => false,
        };
        if let Some(sender) = message.filter(is_from_sender).map(|it| it.from) {
            add_entries(&mut inspected, sender, last_index(sender), value);
        }
        if is_changing || !matches!(value, Value::Entries(_)) || message.is_none() {
            add_entries(&mut inspected, own, last_index(own), value);
        }
    }
    // At one of its lines, the call has no result yet.
    if let Some(result) = call.result().filter(|_| at_call.reached.is_none()) {
        add_entries(&mut inspected, own, last_index(own), result);
    }
    // Compacted entries have no cells to outline.
    inspected.0.retain(|(node, target)| {
        let first_index = at_call.node(*node).map_or(0, |it| it.view.log.first);
        matches!(target, Target::Entries(first, _) if *first >= first_index)
    });
    inspected
}

/// Highlights the entries that a value refers to. Those after `last_index` are left out,
/// because an outline around an empty slot would look like an entry.
fn add_entries(inspected: &mut Inspected, node: NodeId, last_index: Index, value: &Value) {
    let (first, last) = match value {
        Value::Index(index) => (*index, *index),
        Value::EntryId(id) | Value::Snapshot(id) => (id.index, id.index),
        Value::Entries(range) => (*range.start(), *range.end()),
        Value::Message(message) => (message.index, message.index + message.entries.len() as u64),
        Value::Tuple(values) | Value::List(values) => {
            return values.iter().for_each(|it| add_entries(inspected, node, last_index, it));
        }
        Value::Struct(fields) => {
            let ranges = fields.iter().filter(|(_, it)| matches!(it, Value::Entries(_)));
            return ranges.for_each(|(_, it)| add_entries(inspected, node, last_index, it));
        }
        _ => return,
    };
    let last = last.min(last_index);
    let covers = |(from, to): (Index, Index)| from <= first && last <= to;
    // Index 0 is not an entry. Proposed entries have no index yet, so their range also starts at 0.
    if (1..=last).contains(&first) && !inspected.entries(node).any(covers) {
        inspected.add(node, Target::Entries(first, last));
    }
}

/// Returns the drawn fields that appear in the lines that ran, and the field on which the call is a
/// method.
fn markers(call: &Call) -> Vec<Target> {
    let mut fields = Vec::new();
    let lines = FunctionText::for_call(call).into_iter().flat_map(FunctionText::lines);
    for (_, line) in lines.filter(|(number, _)| call.ran(*number)) {
        let tokens = syntax::tokens(line);
        let is_field =
            |pair: &&[(TokenKind, &str)]| pair[0].1.ends_with('.') && pair[1].0 == TokenKind::Plain;
        fields.extend(tokens.windows(2).filter(is_field).map(|pair| pair[1].1));
    }
    let is_in_file = |(_, file): &&(Target, &str)| call.function.file.ends_with(file);
    let own = MARKER_FILES.iter().filter(is_in_file).map(|(target, _)| *target);
    let named = MARKERS.iter().filter(|(_, field)| fields.contains(field));
    own.chain(named.map(|(target, _)| *target)).collect()
}
