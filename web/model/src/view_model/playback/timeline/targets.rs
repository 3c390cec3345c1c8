//! Finds the message under the pointer in the sequence diagram. All messages share a few SVG paths,
//! so they cannot have click handlers of their own.
use super::TimelineVm;
use crate::action::Select;
use diagram::Rect;

/// How far from a message's line a click still selects the message, in pixels.
const REACH: f64 = 6.0;

/// The line and the label of a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MessageTarget {
    pub id: u64,
    /// The position of the step that sent the message.
    pub sent: usize,
    pub start: (i32, i32),
    pub end: (i32, i32),
    pub label: Option<Rect>,
}

impl MessageTarget {
    /// Returns the SVG path of the line.
    pub(super) fn path(&self) -> String {
        format!("M{} {}L{} {}", self.start.0, self.start.1, self.end.0, self.end.1)
    }

    /// Returns the distance of a point from the line. A point on the label gives -1, so that the
    /// label takes precedence over every line.
    fn distance(&self, x: i32, y: i32) -> f64 {
        let covers = |label: Rect| {
            (label.x..label.right()).contains(&x) && (label.y..label.bottom()).contains(&y)
        };
        if self.label.is_some_and(covers) {
            return -1.0;
        }
        let from_start =
            |(x, y): (i32, i32)| (f64::from(x - self.start.0), f64::from(y - self.start.1));
        let ((x, y), (dx, dy)) = (from_start((x, y)), from_start(self.end));
        let along = ((x * dx + y * dy) / (dx * dx + dy * dy).max(1.0)).clamp(0.0, 1.0);
        (x - along * dx).hypot(y - along * dy)
    }
}

impl TimelineVm {
    /// Returns the action that selects the message at this point, if there is one.
    pub fn select_message_at(&self, x: i32, y: i32) -> Option<Select> {
        let targets = self.drawing.message_targets.iter();
        let visible = targets.filter(|target| target.sent <= self.end);
        let (target, _) = visible
            .map(|target| (target, target.distance(x, y)))
            .filter(|(_, distance)| *distance <= REACH)
            .min_by(|a, b| a.1.total_cmp(&b.1))?;
        Some(Select::SentMessage { id: target.id, sent: target.sent })
    }
}

#[cfg(test)]
mod tests {
    use super::super::timeline;
    use crate::action::{Select, View};
    use crate::store::Store;

    #[test]
    fn only_the_sequence_diagram_has_clickable_messages() {
        let mut store = Store::fresh();
        assert!(
            timeline(
                store.scene(),
                &store.playback,
                &store.selection,
                &store.study,
                &store.view,
                1200.0,
                76.0
            )
            .drawing
            .message_targets
            .is_empty()
        );
        store.reduce(View::ToggleTallTimeline);
        let vm = timeline(
            store.scene(),
            &store.playback,
            &store.selection,
            &store.study,
            &store.view,
            1200.0,
            320.0,
        );
        let mut targets = vm.drawing.message_targets.iter();
        let (target, label) = targets
            .find_map(|target| Some((target, target.label?)))
            .expect("a message has a label");
        let select = Select::SentMessage { id: target.id, sent: target.sent };
        assert_eq!(vm.select_message_at(label.x + 2, label.y + 2), Some(select.clone()));
        assert_eq!(vm.select_message_at(0, 0), None);
        store.reduce(select);
        assert!(
            timeline(
                store.scene(),
                &store.playback,
                &store.selection,
                &store.study,
                &store.view,
                1200.0,
                320.0
            )
            .selected_line
            .is_some()
        );
    }
}
