//! The drawing of a node's inside: what raft holds, the Ready that the application has taken, and
//! where the parts of that Ready go.

mod arrows;
mod contents;
mod marks;
mod node;
mod parts;
mod places;
mod replay;
mod shown;
#[cfg(test)]
mod tests;
mod words;

pub use arrows::{Arrow, ArrowVm};
pub use parts::{Part, Status};
pub use words::{CellVm, LineVm};

use super::source::picture::opened_node;
use crate::action::{Action, Code, Direction, Select};
use crate::i18n::{args, keys};
use crate::store::base::prefs::Depth;
use crate::store::inspector::follow::followed_stop;
use crate::store::run::playback::Playback;
use crate::store::screen::Screen;
use crate::typed::shorten;
use crate::view_model::{Scene, labels};
use causes::calls::{Calls, Interval};
use causes::function;
use cluster::HostKind;
use cluster::event::BlockReason;
use cluster::input::{Input, NodeInput, Request};
use node::Node;
use raft_core::NodeId;

/// The number of characters of a blocked proposal that fit into the note.
const MAX_PROPOSAL_CHARS: usize = 12;
use replay::Replay;
use shown::{Shown, ShownBox};

#[derive(Clone, Debug, PartialEq)]
pub struct InsideVm {
    pub node: String,
    pub role: String,
    /// The function that handles a Ready.
    pub loop_name: &'static str,
    pub is_up: bool,
    pub is_ready_taken: bool,
    /// Says what a crash loses.
    pub caption: Option<String>,
    pub boxes: Vec<BoxVm>,
    pub arrows: Vec<ArrowVm>,
    /// Says why the node cannot work as usual.
    pub note: Option<String>,
    /// The text for screen readers, apart from that of the boxes.
    pub description: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct BoxVm {
    pub part: Part,
    /// The place of a stage in the order of the loop.
    pub number: Option<usize>,
    pub title: String,
    /// A second line of the title.
    pub subtitle: Option<&'static str>,
    pub line: LineVm,
    pub status: Status,
    pub has_changed: bool,
    /// The title, the unabridged content and the status.
    pub description: String,
    pub action: Option<Action>,
}

/// What a click on a box does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Click {
    Nothing,
    SelectsField,
    /// Only a stage has a function.
    OpensFunction,
}

/// Draws the node of the Node tab.
pub fn of_inspected_node(
    scene: Scene,
    screen: Screen,
    playback: &Playback,
    click: Click,
) -> Option<InsideVm> {
    inside(scene, playback, screen.watched_node(playback)?, click)
}

/// Returns the drawing if the current card is about the loop.
pub(crate) fn of_card(scene: Scene, screen: Screen, playback: &Playback) -> Option<InsideVm> {
    if !screen.card_shows_inside() {
        return None;
    }
    of_inspected_node(scene, screen, playback, Click::Nothing)
}

/// Returns the drawing if it takes the place of the logs: on a card about the loop, or beside the
/// source.
pub fn in_place_of_logs(scene: Scene, screen: Screen, playback: &Playback) -> Option<InsideVm> {
    if screen.source_layout().is_none() {
        return of_card(scene, screen, playback);
    }
    let click = if screen.horizon().is_some() { Click::Nothing } else { Click::OpensFunction };
    beside_source(scene, playback, opened_node(scene, screen, playback)?, click)
}

/// Draws a node after the current step. Returns `None` in the Paper view, and for a run without a
/// simulated application.
pub(crate) fn inside(
    scene: Scene,
    playback: &Playback,
    id: NodeId,
    click: Click,
) -> Option<InsideVm> {
    during(scene, playback, id, click, &|_| None)
}

/// Like [`inside`], at the call that the source view shows. That has its own sentence, so the
/// drawing has no caption and no note.
pub(super) fn beside_source(
    scene: Scene,
    playback: &Playback,
    id: NodeId,
    click: Click,
) -> Option<InsideVm> {
    let vm = during(scene, playback, id, click, &|calls| match followed_stop(scene.run) {
        Some(following) => following.journey.stops[following.at].interval(calls),
        None => calls.interval(playback.subject(scene.run)?),
    })?;
    Some(InsideVm { caption: None, note: None, ..vm })
}

fn during(
    scene: Scene,
    playback: &Playback,
    id: NodeId,
    click: Click,
    interval: &dyn Fn(&Calls) -> Option<Interval>,
) -> Option<InsideVm> {
    if scene.depth == Depth::Paper {
        return None;
    }
    let has_reads = has_reads(scene);
    let node = Node::read(scene.lab(), id, scene.run.timeline.events(), has_reads)?;
    // Steps that pass quickly have no recording. Their highlights would only flicker.
    let step = playback.shown_calls(scene.run).filter(|step| step.position == scene.position());
    let before =
        step.as_ref().and_then(|step| Node::read(step.before.as_ref()?, id, &[], has_reads));
    let Some((step, before)) = step.as_ref().zip(before.as_ref()) else {
        return Some(draw(scene, &Shown::at_rest(&node), click));
    };
    let replay = Replay { calls: &step.calls, before, after: &node.with_ended_ready(before) };
    Some(draw(scene, &Shown::of(&replay, interval(&step.calls).as_ref()), click))
}

/// Returns whether a client reads anywhere in the run.
fn has_reads(scene: Scene) -> bool {
    let mut inputs = scene.run.timeline.inputs().interventions();
    inputs.any(|(_, it)| {
        matches!(it, Input::Node(_, NodeInput::Ask { request: Request::Get { .. } }))
    })
}

fn draw(scene: Scene, shown: &Shown, click: Click) -> InsideVm {
    let node = shown.node;
    let boxes = shown.boxes.iter().map(|ShownBox { part, content, earlier, has_changed }| {
        let (part, has_changed, status) = (*part, *has_changed, part.status(node));
        let title = words::title(scene, part, content);
        let wordings = words::wordings(scene, content, earlier);
        BoxVm {
            part,
            number: part.number(node),
            subtitle: words::subtitle(part, content),
            line: words::line(content, &wordings),
            description: words::description(scene, &title, wordings.first(), status, has_changed),
            title,
            status,
            has_changed,
            action: action(part, node, click),
        }
    });
    let arrows = arrows::of(scene, node, shown.role.lead, &shown.moved);
    let name = labels::node(node.view.id);
    InsideVm {
        description: arrows::description(scene, &name, &arrows),
        note: note(scene, node),
        node: name,
        role: labels::role(scene.locale, shown.role),
        loop_name: loop_name(node),
        is_up: node.view.up,
        is_ready_taken: node.ready.is_some(),
        caption: Some(scene.text(keys::INSIDE_MEMORY)),
        boxes: boxes.collect(),
        arrows,
    }
}

fn loop_name(node: &Node) -> &'static str {
    match node.lab.cluster().map(|it| it.config().host) {
        Some(HostKind::EtcdServer) => function::raftNode::start.as_str(),
        _ => function::serveChannels.as_str(),
    }
}

fn action(part: Part, node: &Node, click: Click) -> Option<Action> {
    match click {
        Click::Nothing => None,
        Click::SelectsField => Some(Select::Field(Some(part.field(node).to_owned())).into()),
        Click::OpensFunction => {
            let current = *node.completed.first()?;
            if part.stages(node).contains(&current) {
                return Some(Code::OpenStage { stage: current, direction: None }.into());
            }
            let (stage, is_done) = *part.planned_stages(node).first()?;
            let direction = if is_done { Direction::Previous } else { Direction::Next };
            Some(Code::OpenStage { stage, direction: Some(direction) }.into())
        }
    }
}

fn note(scene: Scene, node: &Node) -> Option<String> {
    let key = if !node.view.up {
        keys::NODE_NOTE_DOWN
    } else if node.view.paused {
        keys::INSIDE_PAUSED
    } else if node.view.host.blocked_proposals > 0 {
        return blocked_note(scene, node);
    } else if parts::of(node).iter().any(|part| part.status(node) == Status::Stalled) {
        keys::INSIDE_STALLED
    } else {
        match node.view.host.nil_propc? {
            _ if !node.lab.version().blocks_proposals() => keys::INSIDE_NIL_IGNORED,
            BlockReason::Removed => keys::INSIDE_REMOVED,
            _ => keys::INSIDE_NO_LEADER,
        }
    };
    Some(scene.fill(key, args![node = labels::node(node.view.id)]))
}

/// Names the oldest proposal that waits for `propc`, and counts the others.
fn blocked_note(scene: Scene, node: &Node) -> Option<String> {
    let oldest = node.lab.cluster()?.blocked_proposals(node.view.id).next()?;
    let value = shorten(&oldest.to_string(), MAX_PROPOSAL_CHARS);
    let proposals = match node.view.host.blocked_proposals - 1 {
        0 => value,
        more => scene.fill(keys::INSIDE_AND_MORE, args![value, more]),
    };
    let key = match node.view.host.nil_propc {
        Some(BlockReason::Removed) => keys::INSIDE_BLOCKED_REMOVED,
        Some(_) => keys::INSIDE_BLOCKED,
        None => keys::INSIDE_BLOCKED_NEXT,
    };
    Some(scene.fill(key, args![node = labels::node(node.view.id), proposals]))
}
