//! The partition editor: the two sides, the direction, and the links that it would cut.
use crate::action::Select;
use crate::i18n::{args, keys};
use crate::store::run::faults::partition::{PartitionDraft, Side};
use crate::view_model::Scene;
use crate::view_model::labels;
use crate::view_model::labels::Choice;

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

/// Builds the partition editor.
pub fn partition(scene: Scene, draft: &PartitionDraft) -> PartitionVm {
    let side = |side: Side| {
        let letter = side.letter();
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
    let count = narration::format::links(&draft.cuts(scene.run)).len();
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
