//! The picture beside the source: the logs or the inside of the node, and the switch between them.

use crate::action::Code;
use crate::i18n::{args, keys};
use crate::store::base::prefs::Depth;
use crate::store::inspector::follow::followed_stop;
use crate::store::run::playback::Playback;
use crate::store::run::selection::SourcePicture;
use crate::store::run::selection::calls::SelectedCall;
use crate::store::screen::Screen;
use crate::view_model::labels::Choice;
use crate::view_model::{Scene, labels};
use causes::calls::{Channel, is_host_call};
use causes::follow::Happening;
use causes::function;
use cluster::event::{Event, NetworkEvent};
use raft_core::NodeId;
use raft_core::calls::Value;
use sorting::SortWithKey;

/// Returns the selected call if the source is open and the call's node has an inside to draw.
fn call_with_inside(scene: Scene, screen: Screen, playback: &Playback) -> Option<SelectedCall> {
    screen.source_layout()?;
    if scene.depth == Depth::Paper || !scene.lab().is_interactive() {
        return None;
    }
    playback.selected_call(scene.run)
}

/// Returns the node whose inside is beside the source, or `None` if the logs are.
pub(crate) fn opened_node(scene: Scene, screen: Screen, playback: &Playback) -> Option<NodeId> {
    let selected = call_with_inside(scene, screen, playback)?;
    let is_inside = match screen.chosen_source_picture() {
        Some(picture) => picture == SourcePicture::Inside,
        None => is_about_inside(scene, &selected),
    };
    is_inside.then_some(selected.call().node)
}

/// The inside suits the application, the Ready and a restart. Follow also keeps it while the entry
/// only moves from one queue to the next.
fn is_about_inside(scene: Scene, selected: &SelectedCall) -> bool {
    use Happening::{BackedOff, Conflict, Counted, Hinted, LogChecked, PreviousMatches, Rejected};
    if let Some(following) = followed_stop(scene.run) {
        let compares_logs = matches!(
            following.journey.stops[following.at].happening,
            PreviousMatches { .. }
                | Rejected(_)
                | Hinted(_)
                | BackedOff(_)
                | Conflict(_)
                | Counted(_)
                | LogChecked(..)
        );
        return !compares_logs;
    }
    let calls = &selected.step.calls;
    let root = &calls[calls.root(selected.index)];
    is_host_call(selected.call())
        || root.name() == function::startRaft
        || matches!(Channel::of(root), Some(Channel::Ready | Channel::Advance))
}

/// Returns the two choices of the switch, or none if only the logs can be drawn.
pub fn switch(scene: Scene, screen: Screen, playback: &Playback) -> Vec<Choice> {
    let Some(selected) = call_with_inside(scene, screen, playback) else { return Vec::new() };
    let is_inside = opened_node(scene, screen, playback).is_some();
    let inside = scene.fill(keys::INSIDE_TITLE, args![node = labels::node(selected.call().node)]);
    let choice = |label, picture, selected| Choice {
        label,
        selected,
        action: Code::ShowPicture(picture).into(),
    };
    vec![
        choice(scene.text(keys::APP_LOGS), SourcePicture::Logs, !is_inside),
        choice(inside, SourcePicture::Inside, is_inside),
    ]
}

/// Returns the nodes that acted, exchanged messages or were counted in the shown step. The acting
/// node comes first, then the nodes at which Follow stops. If no node is involved, returns all.
pub(crate) fn involved_nodes(scene: Scene, playback: &Playback) -> Vec<NodeId> {
    let mut involved = vec![scene.run.timeline.summary_at(scene.position()).node];
    let step = playback.shown_calls(scene.run).filter(|step| step.position == scene.position());
    for call in step.iter().flat_map(|step| step.calls.iter()) {
        involved.push(call.node);
        // It reads the `Match` of every member.
        if call.name() == function::raft::maybeCommit {
            let leader = scene.run.node(call.node);
            involved.extend(leader.iter().flat_map(|it| &it.progress).map(|it| it.follower));
        }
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
    shown.sort_with_key(|id| (*id != involved[0], !is_followed(*id)));
    if shown.is_empty() { others } else { shown }
}
