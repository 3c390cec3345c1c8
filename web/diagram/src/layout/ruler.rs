//! The lines of the ruler. A narrow pane has up to three kinds of line above its indexes.
use super::arrangement::{Arrangement, CellSize, LaneForm};
use crate::content::demand::{Demand, Mode};

const INDEXES_HEIGHT: i32 = 22;
const NARROW_INDEXES_HEIGHT: i32 = 18;
const LABEL_HEIGHT: i32 = 16;
const LINE_HEIGHT: i32 = 14;

/// The centre line of each line.
#[derive(Clone, Debug, Default)]
pub(crate) struct Ruler {
    pub height: i32,
    /// The label of the narrated message.
    pub label: Option<i32>,
    /// The key to the numbers in cells, and the client.
    pub key: Option<i32>,
    /// The counts that have no place in the side.
    pub counts: Vec<i32>,
    pub indexes: i32,
}

impl Ruler {
    pub(super) fn new(demand: &Demand, arrangement: Arrangement, sides: usize) -> Self {
        let mut ruler = Ruler::default();
        if arrangement.lane != LaneForm::Narrow {
            ruler.indexes = ruler.add_line(INDEXES_HEIGHT);
            ruler.key = Some(ruler.indexes);
            return ruler;
        }
        let is_free_play = demand.mode == Mode::FreePlay;
        if is_free_play {
            ruler.label = Some(ruler.add_line(LABEL_HEIGHT));
        }
        if is_free_play || arrangement.cell != CellSize::Full || demand.has_client {
            ruler.key = Some(ruler.add_line(LINE_HEIGHT) + 1);
        }
        if sides == 0 {
            for _ in 0..demand.side.count_lines {
                let line = ruler.add_line(LINE_HEIGHT) + 1;
                ruler.counts.push(line);
            }
        }
        ruler.indexes = ruler.add_line(NARROW_INDEXES_HEIGHT);
        ruler
    }

    fn add_line(&mut self, height: i32) -> i32 {
        self.height += height;
        self.height - height / 2
    }
}
