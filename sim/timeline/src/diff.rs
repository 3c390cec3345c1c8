//! Compares two runs.
use crate::timeline::Timeline;
use cluster::event::Event;

/// The first difference between two runs.
#[derive(Clone, Debug, PartialEq)]
pub struct FirstDifference {
    /// The first position at which the simulator states or the events of the step differ.
    pub position: usize,
    /// The events of that step in the left run. The list is empty at position 0.
    pub left: Vec<Event>,
    /// The events of that step in the right run. The list is empty at position 0.
    pub right: Vec<Event>,
}

/// Returns the first difference between the current branches of two timelines, or `None` if they
/// are equal or one is a prefix of the other.
///
/// Runs with the same initial state are equal for as long as their inputs are, so the comparison
/// skips the common prefix of the inputs.
pub fn first_difference(left: &Timeline, right: &Timeline) -> Option<FirstDifference> {
    let (mut left, mut right) = (left.clone(), right.clone());
    left.seek(0);
    right.seek(0);
    if left.lab() == right.lab() {
        let common = left.inputs().common_prefix(right.inputs());
        let end = left.len().min(right.len());
        left.seek(common);
        right.seek(common);
        while left.events() == right.events() && left.lab() == right.lab() {
            if left.position() == end {
                return None;
            }
            left.step();
            right.step();
        }
    }
    Some(FirstDifference {
        position: left.position(),
        left: left.events().to_vec(),
        right: right.events().to_vec(),
    })
}
