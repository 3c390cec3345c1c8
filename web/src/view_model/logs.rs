//! The logs: one lane for each node under a common ruler of indexes, as plain values in pixels. `components::logs` draws them.

mod beliefs;
mod columns;
mod dots;
mod flights;
mod frame;
mod lane;
mod outcome;
mod speech;
#[cfg(test)]
mod tests;
mod vm;

pub use frame::{CellText, Frame, GAP};
pub use vm::*;

use super::legend;
use super::moment::Moment;
use super::ring::groups;
use crate::store::Store;
use crate::store::layout::Size;
use cluster::view::NodeView;
use columns::{Columns, MIN_COLUMNS};
use raft_core::Index;
use std::rc::Rc;

/// How long a message takes to its place at most, real ms.
const FLIGHT_MS: f64 = 420.0;
/// The same in virtual time: less than half of the way of a usual message.
const FLIGHT_VIRTUAL_MS: f64 = 18.0;

impl Tempo {
    pub fn of(store: &Store) -> Self {
        let flight_ms = match store.pace() {
            _ if store.playback.reduced_motion => 0.0,
            None if store.playback.sought == Some(store.position()) => 0.0,
            None => FLIGHT_MS,
            Some(pace) => FLIGHT_MS.min(FLIGHT_VIRTUAL_MS / pace),
        };
        Tempo {
            position: store.position(),
            now_ms: store.lab().now_ms(),
            flight_ms: flight_ms as u32,
        }
    }
}

pub fn logs(store: &Store, size: Size) -> LogsVm {
    LogsVm {
        tempo: Tempo::of(store),
        ..of_moment(&Moment::of(store), size)
    }
}

pub fn of_moment(moment: &Moment, size: Size) -> LogsVm {
    let (nodes, cut) = by_side(moment);
    let count = (nodes.len(), usize::from(cut.is_some()));
    let letters = longest_value(moment);
    let zooms = match (moment.big, moment.presenting) {
        (true, _) if size.width >= 420.0 => (120, 200),
        (_, true) => (100, 200),
        _ => (100, 140),
    };
    // The back row needs large letters more than room for entries to come.
    let spare = if moment.presenting { 2 } else { 0 };
    let wanted = columns::end(moment).max(MIN_COLUMNS - spare) as i32 * frame::MAX_COLUMN;
    let frame = Frame::new(size, count, moment.is_deep(), wanted, zooms);
    let columns = Columns::choose(moment, frame.width, frame.widths(letters));
    let frame = frame.for_columns(columns.cell);
    let picture = flights::Picture {
        moment,
        nodes: &nodes,
        cut,
        columns: &columns,
        frame: &frame,
    };
    let flights = Rc::new(flights::flights(&picture));
    let lanes = nodes
        .iter()
        .map(|node| Rc::new(lane::lane(moment, node, &columns, &frame)));
    let lanes: Vec<Rc<LaneVm>> = lanes.collect();
    LogsVm {
        marks: Rc::new(legend::present(moment, &lanes, &flights, size.width as i32)),
        cut: cut.map(|at| (at, moment.text("picture.logs.cut"))),
        scrolls: frame.height_of(count) > size.height as i32 * 100 / frame.zoom,
        table: Rc::new(speech::table(moment.locale, &lanes)),
        ruler: Rc::new(lane::ruler(moment, &columns)),
        lanes,
        label: moment.text("picture.logs.label"),
        flights,
        tempo: Tempo::default(),
        frame,
    }
}

/// Logs up to this length are searched for their longest value.
const SHORT: Index = 16;

/// The number of letters of the longest value; 0 if a log is long.
fn longest_value(moment: &Moment) -> usize {
    if moment.nodes.iter().any(|node| node.log.last > SHORT) {
        return 0;
    }
    let nodes = moment.nodes.iter();
    let cells = nodes.flat_map(|node| moment.entries.cells(node.id, 1..=node.log.last));
    let letters = cells.map(|cell| lane::value_of(&cell).chars().count());
    letters.max().unwrap_or(0)
}

/// The nodes in order of id. In a network of two sides, one side after the other, with the lane at which the second begins.
fn by_side<'m>(moment: &'m Moment) -> (Vec<&'m NodeView>, Option<usize>) {
    let sides = groups(moment);
    match &sides[..] {
        [first, second] => {
            let order = first.iter().chain(second);
            let nodes = order.filter_map(|position| moment.nodes.get(*position));
            (nodes.collect(), Some(first.len()))
        }
        _ => (moment.nodes.iter().collect(), None),
    }
}
