//! The drawing of a node's inside: what raft holds, the Ready that the application has taken, and
//! where the parts of that Ready go.

mod arrows;
mod contents;
mod parts;
#[cfg(test)]
mod tests;
mod words;

pub use arrows::{Arrow, ArrowVm};
pub use parts::{Part, Status};
pub use words::{CELL_GAP, CellVm, LineVm, TEXT_WIDTH, cell_label};

use super::{Scene, labels};
use crate::action::{Action, Code, Direction, Select};
use crate::i18n::{args, keys};
use crate::store::base::prefs::Depth;
use crate::store::run::playback::Playback;
use crate::store::screen::Screen;
use analysis::calls::{Channel, StepCalls, is_host_call};
use contents::{Content, Node};
use raft_core::{NONE, NodeId};

#[derive(Clone, Debug, PartialEq)]
pub struct InsideVm {
    pub node: String,
    pub role: String,
    pub is_up: bool,
    pub is_ready_taken: bool,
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
pub(super) fn of_card(scene: Scene, screen: Screen, playback: &Playback) -> Option<InsideVm> {
    if !screen.card_shows_inside() {
        return None;
    }
    of_inspected_node(scene, screen, playback, Click::Nothing)
}

/// Returns the drawing if it takes the place of the logs: on a card about the loop, and beside the
/// source of a call that belongs to the loop.
pub fn in_place_of_logs(scene: Scene, screen: Screen, playback: &Playback) -> Option<InsideVm> {
    if let Some(drawing) = of_card(scene, screen, playback) {
        return Some(drawing);
    }
    screen.source_layout()?;
    let selected = playback.selected_call(scene.run)?;
    let calls = &selected.step.calls;
    let channel = Channel::of(&calls[calls.root(selected.index)]);
    let is_about_ready = matches!(channel, Some(Channel::Ready | Channel::Advance));
    if !is_about_ready && !is_host_call(selected.call()) {
        return None;
    }
    let click = if screen.horizon().is_some() { Click::Nothing } else { Click::OpensFunction };
    inside(scene, playback, selected.call().node, click)
}

/// Draws a node. Returns `None` in the Paper view, and for a run without a simulated application.
pub(super) fn inside(
    scene: Scene,
    playback: &Playback,
    id: NodeId,
    click: Click,
) -> Option<InsideVm> {
    if scene.depth == Depth::Paper {
        return None;
    }
    let node = Node::read(scene.lab(), id, scene.run.timeline.events())?;
    // Steps that pass quickly have no recording. Their highlights would only flicker.
    let step = playback.shown_calls(scene.run).filter(|step| step.position == scene.position());
    Some(draw(scene, &node, step.as_deref(), click))
}

fn draw(scene: Scene, node: &Node, step: Option<&StepCalls>, click: Click) -> InsideVm {
    let before = step.and_then(|step| Node::read(step.before.as_ref()?, node.view.id, &[]));
    let boxes = parts::of(node).into_iter().map(|part| {
        let (content, status) = (node.content(part), part.status(node));
        let title = words::title(scene, part, &content);
        let wordings = words::wordings(scene, node, &content);
        let has_changed = before.as_ref().is_some_and(|before| has_changed(part, before, node));
        BoxVm {
            part,
            number: part.number(node),
            line: words::line(&content, &wordings),
            description: words::description(scene, &title, wordings.first(), status, has_changed),
            title,
            status,
            has_changed,
            action: action(part, node, click),
        }
    });
    let arrows = arrows::of(scene, node, step.zip(before.as_ref()));
    let name = labels::node(node.view.id);
    InsideVm {
        description: arrows::description(scene, &name, &arrows),
        note: note(scene, node),
        node: name,
        role: labels::role(scene.locale, &node.view),
        is_up: node.view.up,
        is_ready_taken: node.taken_ready().is_some(),
        boxes: boxes.collect(),
        arrows,
    }
}

fn has_changed(part: Part, before: &Node, node: &Node) -> bool {
    let (old, new) = (before.content(part), node.content(part));
    let has_run = node.completed.is_some_and(|stage| part.stages().contains(&stage));
    match part {
        // These say what the current Ready has done, so their words also change when it ends.
        Part::Wal | Part::Advance => has_run,
        // The entries leave at Advance, and no other box shows that.
        Part::Unstable | Part::StepsOnAdvance => old != new && before.view.up,
        // The content of an emptied queue is highlighted where it has arrived.
        _ => new != Content::Empty && (has_run || old != new),
    }
}

fn action(part: Part, node: &Node, click: Click) -> Option<Action> {
    match click {
        Click::Nothing => None,
        Click::SelectsField => Some(Select::Field(Some(part.field(node).to_owned())).into()),
        Click::OpensFunction => {
            let current = node.completed?;
            if part.stages().contains(&current) {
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
    } else if parts::of(node).iter().any(|part| part.status(node) == Status::Stalled) {
        keys::INSIDE_STALLED
    } else if node.view.lead == NONE {
        keys::INSIDE_NO_LEADER
    } else if !node.is_member() {
        keys::INSIDE_NO_MEMBER
    } else {
        return None;
    };
    Some(scene.fill(key, args![node = labels::node(node.view.id)]))
}
