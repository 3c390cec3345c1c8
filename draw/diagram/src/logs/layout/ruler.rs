//! The lines of the ruler. With narrow lanes or a focus, it has lines of text above the indexes.
use super::arrangement::{Arrangement, CellSize, LaneForm};
use crate::demand::Demand;

const INDEXES_HEIGHT: i32 = 22;
const LOW_INDEXES_HEIGHT: i32 = 18;
const LABEL_HEIGHT: i32 = 16;
const CLIENT_HEIGHT: i32 = 16;
const LINE_HEIGHT: i32 = 14;

/// The ruler's height, and the y coordinate of the centre of each of its lines.
#[derive(Clone, Debug, Default)]
pub(crate) struct Ruler {
    pub height: i32,
    /// The label of the narrated message.
    pub label: Option<i32>,
    /// The hint that explains the numbers in the cells.
    pub key: Option<i32>,
    /// A client that does not fit in its lane. In free play it shares a line with `key`.
    pub client: Option<i32>,
    /// One line for each count, if there is no room for a side panel.
    pub counts: Vec<i32>,
    pub indexes: i32,
}

impl Ruler {
    pub(super) fn new(demand: &Demand, arrangement: Arrangement, sides: usize) -> Self {
        let mut ruler = Ruler::default();
        let is_steady = !demand.rules.is_tight;
        let is_narrow = arrangement.lane == LaneForm::Narrow;
        if demand.rules.is_focused || is_steady && is_narrow {
            ruler.label = Some(ruler.add_line(LABEL_HEIGHT));
        }
        if !is_narrow {
            let height = if demand.rules.is_focused { LOW_INDEXES_HEIGHT } else { INDEXES_HEIGHT };
            ruler.indexes = ruler.add_line(height);
            ruler.key = Some(ruler.indexes);
            ruler.client = ruler.key;
            return ruler;
        }
        if is_steady || arrangement.cell != CellSize::Full {
            ruler.key = Some(ruler.add_line(LINE_HEIGHT) + 1);
        }
        if is_steady {
            ruler.client = ruler.key;
        } else if demand.has_client {
            ruler.client = Some(ruler.add_line(CLIENT_HEIGHT) + 1);
        }
        if sides == 0 {
            for _ in 0..demand.side.count_lines {
                let line = ruler.add_line(LINE_HEIGHT) + 1;
                ruler.counts.push(line);
            }
        }
        ruler.indexes = ruler.add_line(LOW_INDEXES_HEIGHT);
        ruler
    }

    fn add_line(&mut self, height: i32) -> i32 {
        self.height += height;
        self.height - height / 2
    }
}
