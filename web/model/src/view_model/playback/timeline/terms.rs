//! Labels the segments of the timeline's lanes with their terms, so that a term can be identified
//! without its colour.
use super::LaneVm;
use diagram::style::RoleStyle;
use diagram::{Font, Rect};

/// The font size of a label, which is also its height.
const FONT_SIZE: i32 = 12;
/// The space before a label.
const GAP: i32 = 4;
/// How far above its lane a label is in the sequence diagram, to be clear of the fault markers.
const RAISE: i32 = 12;

/// A term, such as `t4`.
#[derive(Clone, Debug, PartialEq)]
pub struct TermLabelVm {
    pub text: String,
    pub left: i32,
    right: i32,
    /// The vertical centre.
    pub y: i32,
}

impl TermLabelVm {
    pub(super) fn area(&self) -> Rect {
        Rect::new(self.left, self.y - FONT_SIZE / 2, self.right - self.left, FONT_SIZE)
    }
}

/// Labels each lane's terms where they fit. The small timeline has room only for the terms in which
/// a node is the leader.
pub(super) fn labels(lanes: &[LaneVm], is_tall: bool) -> Vec<TermLabelVm> {
    let mut labels: Vec<TermLabelVm> = Vec::new();
    for lane in lanes {
        let y = if is_tall { lane.y - RAISE } else { lane.y };
        let mut labelled_term = 0;
        for band in lane.bands.iter().filter(|it| is_tall || it.role == RoleStyle::Leader) {
            let text = format!("t{}", band.term);
            let width = Font { size: FONT_SIZE, is_bold: true }.width(&text);
            let mut left = band.left + GAP;
            for other in labels.iter().filter(|it| (it.y - y).abs() < FONT_SIZE + GAP) {
                if left < other.right + GAP && other.left < left + width + GAP {
                    left = other.right + GAP;
                }
            }
            let right = left + width;
            if band.term != labelled_term && right <= band.right {
                labelled_term = band.term;
                labels.push(TermLabelVm { text, left, right, y });
            }
        }
    }
    labels
}

#[cfg(test)]
mod tests {
    use super::super::{TimelineOptions, from_timeline};
    use crate::store::Store;

    #[test]
    fn the_small_timeline_labels_leaders_and_the_sequence_diagram_labels_every_node() {
        let store = Store::with_scenario("two-leaders");
        let texts = |tall, height| {
            let options = TimelineOptions { tall, zoom: -3, ..TimelineOptions::default() };
            let vm = from_timeline(&store.run.timeline, (4_000, height), store.locale(), options);
            Vec::from_iter(vm.drawing.term_labels.iter().map(|it| it.text.clone()))
        };
        let mut leaders = texts(false, 76);
        leaders.sort_unstable();
        assert_eq!(leaders, ["t1", "t2"]);
        let first_term = texts(true, 300).into_iter().filter(|text| text == "t1");
        assert_eq!(first_term.count(), store.lab().nodes().len());
    }
}
