//! The rows of the clients' history: a heading, the requests, and a verdict.

pub(crate) const HEADING_HEIGHT: i32 = 20;
const MIN_REQUEST_HEIGHT: i32 = 32;
const VERDICT_HEIGHT: i32 = 28;
/// The distance from the centre of a request's row down to its bar, to leave room for text above.
const BAR_DROP: i32 = 7;

#[derive(Clone, Copy, Debug)]
pub(crate) struct HistoryRows {
    pub(super) requests: i32,
    pub(super) request_height: i32,
}

impl HistoryRows {
    pub(super) fn new(requests: usize) -> Self {
        HistoryRows { requests: requests as i32, request_height: MIN_REQUEST_HEIGHT }
    }

    pub(crate) fn bar_y(self, row: usize) -> i32 {
        HEADING_HEIGHT + row as i32 * self.request_height + self.request_height / 2 + BAR_DROP
    }

    pub(crate) fn verdict_top(self) -> i32 {
        HEADING_HEIGHT + self.requests * self.request_height
    }

    pub(crate) fn height(self) -> i32 {
        self.verdict_top() + VERDICT_HEIGHT
    }
}
