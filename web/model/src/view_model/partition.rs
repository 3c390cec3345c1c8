//! The partition editor: the two sides, the direction, and the links that it would cut.
use super::labels::{self, Choice};
use crate::action::{Panel, Select};
use crate::i18n::{args, keys};
use crate::store::run::partition::{PartitionDraft, Side};
use crate::store::screen::Screen;
use crate::view_model::Scene;
use diagram::DiagramVm;

/// The content of the partition editor.
#[derive(Clone, Debug, PartialEq)]
pub struct PartitionVm {
    pub sides: [SideVm; 2],
    /// Both ways, or only from side A to side B.
    pub directions: Vec<Choice>,
    /// A sentence that says which links would be cut, and which nodes are unaffected.
    pub effect: String,
    /// The label of the button that cuts the links.
    pub button: String,
}

/// One side of the partition, with a toggle for each node.
#[derive(Clone, Debug, PartialEq)]
pub struct SideVm {
    pub letter: char,
    pub label: String,
    pub nodes: Vec<Choice>,
}

/// The preview of the partition, which is drawn beside the logs.
#[derive(Clone, Debug, PartialEq)]
pub struct PreviewVm {
    /// A mark for each node that is assigned to a side of the partition, from top to bottom.
    pub marks: Vec<MarkVm>,
    /// Whether both sides have a node, so that some link would be cut.
    pub has_cut: bool,
}

/// The mark that shows which side of the partition a node is on.
#[derive(Clone, Debug, PartialEq)]
pub struct MarkVm {
    /// The centre of the node's lane, in pixels from the top of the logs.
    pub y: i32,
    pub letter: char,
    /// Whether the cut stops messages to this node.
    pub is_receiver: bool,
}

/// Builds the preview. Returns `None` unless the editor is open with a draft that is not applied.
pub fn preview(screen: Screen, draft: &PartitionDraft, logs: &DiagramVm) -> Option<PreviewVm> {
    if draft.is_applied
        || screen.panel() != Some(Panel::Network)
        || !screen.offers.actions.has_panels
    {
        return None;
    }
    let mut marks = Vec::new();
    for lane in &logs.lanes {
        marks.extend(draft.side_of(lane.head.node).map(|side| {
            MarkVm {
                y: logs
                    .scale
                    .to_hundredths_of_pixel(logs.ruler.height + lane.top + lane.drawing.height / 2)
                    / 100,
                letter: letter(side),
                is_receiver: side == Side::B || !draft.is_one_way,
            }
        }));
    }
    let has_cut = marks.iter().any(|mark| mark.letter != marks[0].letter);
    Some(PreviewVm { marks, has_cut })
}

fn letter(side: Side) -> char {
    match side {
        Side::A => 'A',
        Side::B => 'B',
    }
}

/// Builds the partition editor.
pub(super) fn partition(scene: Scene, draft: &PartitionDraft) -> PartitionVm {
    let side = |side| {
        let letter = letter(side);
        let toggle = |id| Choice {
            label: labels::node(id),
            selected: draft.side_of(id) == Some(side),
            action: Select::ToggleSide(id, side).into(),
        };
        let nodes = scene.lab().nodes();
        SideVm {
            letter,
            label: scene.fill(keys::PARTITION_SIDE, args![side = letter]),
            nodes: nodes.iter().map(|node| toggle(node.id)).collect(),
        }
    };
    let direction = |key, is_one_way| Choice {
        label: scene.text(key),
        selected: draft.is_one_way == is_one_way,
        action: Select::OneWay(is_one_way).into(),
    };
    let count = draft.cuts(scene.run).len();
    PartitionVm {
        sides: [Side::A, Side::B].map(side),
        directions: vec![
            direction(keys::PARTITION_BOTH_WAYS, false),
            direction(keys::PARTITION_ONE_WAY, true),
        ],
        effect: effect(scene, draft),
        button: scene.fill(keys::PARTITION_APPLY, args![count]),
    }
}

fn effect(scene: Scene, draft: &PartitionDraft) -> String {
    let [a, b, neither] = [Some(Side::A), Some(Side::B), None]
        .map(|side| labels::nodes(scene.locale, &draft.nodes_on(side, scene.run)));
    if draft.cuts(scene.run).is_empty() {
        return scene.text(keys::NOTICE_ONE_SIDE);
    }
    let key = if draft.is_one_way {
        keys::PARTITION_CUTS_ONE_WAY
    } else {
        keys::PARTITION_CUTS_BOTH_WAYS
    };
    let cuts = scene.fill(key, args![a, b]);
    if draft.nodes_on(None, scene.run).is_empty() {
        return cuts;
    }
    scene.fill(keys::PARTITION_UNAFFECTED, args![cuts, nodes = neither])
}
