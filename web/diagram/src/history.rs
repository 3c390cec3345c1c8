//! The clients' history under the lanes: a bar for each request, in the order of the events.

use crate::client::{request_label, response_texts};
use crate::context::DiagramContext;
use crate::label::{Align, LabelStyle, LabelVm, Line, shortenings};
use crate::{Layout, PaneSize, Point, Rect, labels};
use analysis::evidence::{Bar, History};
use cluster::event::UnknownReason;
use cluster::input::{ReadMode, Request};
use cluster::observe::escape_control_chars;
use cluster::view::{RequestOutcome, RequestView};
use i18n::{args, keys};
use std::sync::Arc;

const HEADING_HEIGHT: i32 = 18;
/// The least and the most height of a request's row.
const ROW_HEIGHTS: (i32, i32) = (27, 48);
/// The height of the row with the single copy of the data, and of its boxes.
const COPY_HEIGHTS: (i32, i32) = (28, 20);
const WITNESS_HEIGHT: i32 = 18;
/// The history takes at most this part of the pane, in percent, unless its rows need more.
const MAX_SHARE: i32 = 42;
/// The centre of a client, and the left edges of its name and of the node that it asks.
const CLIENT_X: i32 = 20;
const NAME_X: i32 = 36;
const ASKS_X: i32 = 54;
/// The least and the most width to the left of the axis, and the width to its right.
const AXIS_LEFT: (i32, i32) = (112, 250);
const AXIS_RIGHT: i32 = 64;
/// The space between a bar and its labels.
const GAP: i32 = 6;

/// The history, relative to the foot of the pane.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct HistoryVm {
    pub requests: Vec<RequestBarVm>,
    /// The values that a single copy of the data has in turn.
    pub copies: Vec<Rect>,
    /// Dotted lines, each from a point down to a y coordinate.
    pub guides: Vec<(Point, i32)>,
    pub labels: Vec<LabelVm>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RequestBarVm {
    /// The centre of the client, which is on the bar's line.
    pub client: Point,
    pub start: i32,
    pub end: i32,
    pub ending: BarEnding,
    /// The x coordinate of the linearization point.
    pub point: Option<i32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BarEnding {
    /// The client has no response.
    Open,
    Ended,
    Stale,
}

/// Returns the least height of a history, and the height that it would take of `pane`.
pub(super) fn heights(context: &DiagramContext, history: &History, pane: PaneSize) -> (i32, i32) {
    let height = |row: i32| {
        HEADING_HEIGHT + history.bars.len() as i32 * row + verdict_height(context, history)
    };
    (height(ROW_HEIGHTS.0), height(ROW_HEIGHTS.1).min(pane.height as i32 * MAX_SHARE / 100))
}

/// Returns the height under the bars, for the single copy or for the label of a witness.
fn verdict_height(context: &DiagramContext, history: &History) -> i32 {
    match history.copy[..] {
        _ if !context.shows_verdicts() => GAP,
        [] => WITNESS_HEIGHT,
        _ => COPY_HEIGHTS.0,
    }
}

struct Drawing<'l> {
    context: &'l DiagramContext<'l>,
    history: &'l History,
    font: i32,
    width: i32,
    /// The ends of the axis.
    left: i32,
    right: i32,
    row_height: i32,
    vm: HistoryVm,
}

pub(super) fn history(layout: &Layout) -> Option<HistoryVm> {
    let (context, geometry) = (layout.context, layout.geometry);
    let history = context.evidence.history.as_ref()?;
    let (width, rows) = (geometry.lane_width(), history.bars.len().max(1) as i32);
    let mut drawing = Drawing {
        context,
        history,
        font: geometry.font,
        width,
        left: (width * 3 / 10).clamp(AXIS_LEFT.0, AXIS_LEFT.1),
        right: width - AXIS_RIGHT,
        row_height: (geometry.foot_height - HEADING_HEIGHT - verdict_height(context, history))
            / rows,
        vm: HistoryVm::default(),
    };
    drawing.add_heading();
    (0..history.bars.len()).for_each(|row| drawing.add_request(row));
    if context.shows_verdicts() {
        drawing.add_witness();
        drawing.add_copy();
    }
    Some(drawing.vm)
}

impl Drawing<'_> {
    fn x(&self, slot: usize) -> i32 {
        self.left + (self.right - self.left) * slot as i32 / self.history.slots.max(1) as i32
    }

    /// Returns the line of the bar in `row`, which has its label above it.
    fn y(&self, row: usize) -> i32 {
        HEADING_HEIGHT + row as i32 * self.row_height + (self.row_height + self.font) / 2
    }

    /// Adds a label between two x coordinates, and returns its right edge.
    fn add(
        &mut self,
        (left, right): (i32, i32),
        y: i32,
        style: LabelStyle,
        texts: &[String],
        align: Align,
    ) -> i32 {
        let label =
            Line { left, right, y, font: self.font, gap: 0 }.first_fitting(style, texts, align);
        let end = label.as_ref().map_or(left, |it| it.extent.right());
        self.vm.labels.extend(label);
        end
    }

    fn add_heading(&mut self) {
        let (context, y) = (self.context, HEADING_HEIGHT / 2 + 1);
        let title = [context.text(keys::REQUESTS_TITLE)];
        self.add((GAP, self.left), y, LabelStyle::Strong, &title, Align::Start);
        let axis = [format!("{} →", context.text(keys::PICTURE_HISTORY_AXIS))];
        self.add((self.left, self.width), y, LabelStyle::Caption, &axis, Align::Start);
    }

    fn add_request(&mut self, row: usize) {
        let (context, bar, y) = (self.context, &self.history.bars[row], self.y(row));
        let is_judged = context.shows_verdicts();
        let (start, end) = (self.x(bar.start), bar.end.map_or(self.right, |slot| self.x(slot)));
        let ending = match bar.end {
            None => BarEnding::Open,
            Some(_) if is_judged && bar.is_stale() => BarEnding::Stale,
            Some(_) => BarEnding::Ended,
        };
        let point = bar.point.filter(|_| is_judged).map(|slot| self.x(slot));
        let client = Point { x: CLIENT_X, y };
        self.vm.requests.push(RequestBarVm { client, start, end, ending, point });

        self.add((NAME_X, ASKS_X), y, LabelStyle::Strong, &[client_name(row)], Align::Start);
        let asks = asks_texts(context, &bar.request);
        self.add((ASKS_X, self.left - GAP), y, LabelStyle::Caption, &asks, Align::Start);
        let (above, request) = (y - self.font / 2 - GAP, shortenings(&request_text(context, bar)));
        let taken =
            self.add((start, self.width), above, LabelStyle::Strong, &request, Align::Start);
        let result = result_texts(context, bar);
        let style = match ending {
            BarEnding::Open => {
                self.add(
                    (taken + GAP, self.right),
                    above,
                    LabelStyle::Caption,
                    &result,
                    Align::End,
                );
                return;
            }
            BarEnding::Stale => LabelStyle::Rejection,
            BarEnding::Ended if is_judged && is_answered(&bar.request) => LabelStyle::Correct,
            BarEnding::Ended => LabelStyle::Strong,
        };
        self.add((end + GAP, self.width), y, style, &result, Align::Start);
    }

    /// Marks the response after which a stale read should have seen a newer value.
    fn add_witness(&mut self) {
        let Some((witness, text)) =
            self.history.witness.as_ref().zip(witness_text(self.context, self.history))
        else {
            return;
        };
        let (x, y) = (self.vm.requests[witness.bar].end, self.y(self.history.bars.len() - 1));
        let y = y + self.font + 2;
        self.vm.guides.push((Point { x, y: self.y(witness.bar) }, y + self.font / 2));
        self.add((GAP, x - GAP / 2), y, LabelStyle::Strong, &[text], Align::End);
    }

    fn add_copy(&mut self) {
        let (history, height) = (self.history, COPY_HEIGHTS.1);
        let Some(key) = history.bars.first().filter(|_| !history.copy.is_empty()).map(key) else {
            return;
        };
        let top = HEADING_HEIGHT + history.bars.len() as i32 * self.row_height + GAP / 2;
        let (y, title) =
            (top + height / 2, [keys::PICTURE_HISTORY_COPY, keys::PICTURE_HISTORY_COPY_SHORT]);
        let title = title.map(|key| self.context.text(key));
        self.add((NAME_X, self.left - GAP), y, LabelStyle::Caption, &title, Align::Start);
        for (at, (slot, value)) in history.copy.iter().enumerate() {
            let (x, end) =
                (self.x(*slot), history.copy.get(at + 1).map_or(self.right, |it| self.x(it.0)));
            self.vm.copies.push(Rect { x, y: top, width: end - x, height });
            let texts = shortenings(&format!("{key}={}", value_text(self.context, value.as_ref())));
            self.add((x, end), y, LabelStyle::Correct, &texts, Align::Centre);
        }
        let points =
            self.vm.requests.iter().filter_map(|it| Some(Point { x: it.point?, y: it.client.y }));
        self.vm.guides.extend(points.map(|point| (point, top)));
    }
}

/// Names the clients A, B, C in the order of their calls.
fn client_name(row: usize) -> String {
    String::from_iter(('A'..='Z').nth(row))
}

fn key(bar: &Bar) -> String {
    escape_control_chars(bar.request.request.key().clone()).to_string()
}

/// Beside the values of the single copy, a write needs a verb.
fn request_text(context: &DiagramContext, bar: &Bar) -> String {
    let request = request_label(&bar.request);
    match bar.request.request {
        Request::Put { .. } => context.fill(keys::PICTURE_HISTORY_SET, args![request]),
        Request::Get { .. } => context.fill(keys::PICTURE_HISTORY_READ, args![key = key(bar)]),
        _ => request,
    }
}

fn value_text(context: &DiagramContext, value: Option<&Arc<str>>) -> String {
    let text = value.map(|value| escape_control_chars(value.clone()).to_string());
    text.unwrap_or_else(|| context.text(keys::REQUESTS_NO_VALUE))
}

fn is_answered(request: &RequestView) -> bool {
    request.ending.as_ref().is_some_and(|it| matches!(it.outcome, RequestOutcome::Answered { .. }))
}

/// The kind of a read can be the reason for its result, so an open question does not name it.
fn asks_texts(context: &DiagramContext, request: &RequestView) -> Vec<String> {
    let node = labels::node(request.node);
    let asks = context.fill(keys::PICTURE_HISTORY_ASKS, args![node = node]);
    let mode = match request.request {
        Request::Get { mode: ReadMode::Local, .. } => Some(keys::PICTURE_HISTORY_LOCAL),
        Request::Get { mode: ReadMode::Lease, .. } => Some(keys::PICTURE_HISTORY_LEASE),
        _ => None,
    };
    let with_mode =
        mode.filter(|_| context.shows_verdicts()).map(|key| context.fill(key, args![node = node]));
    with_mode.into_iter().chain([asks, node]).collect()
}

fn result_texts(context: &DiagramContext, bar: &Bar) -> Vec<String> {
    let node = labels::node(bar.request.node);
    let key = match bar.request.ending.as_ref().map(|ending| &ending.outcome) {
        None => keys::PICTURE_HISTORY_OPEN,
        Some(RequestOutcome::Unknown { reason: UnknownReason::Crashed }) => {
            keys::PICTURE_HISTORY_CRASHED
        }
        Some(RequestOutcome::Unknown { reason: UnknownReason::TimedOut }) => {
            keys::PICTURE_HISTORY_TIMED_OUT
        }
        Some(_) => return response_texts(context, &bar.request).unwrap_or_default(),
    };
    vec![context.fill(key, args![node]), context.text(keys::PICTURE_CLIENT_UNKNOWN), "?".to_owned()]
}

fn witness_text(context: &DiagramContext, history: &History) -> Option<String> {
    let witness = history.witness.as_ref()?;
    let (key, value) =
        (key(&history.bars[witness.bar]), value_text(context, witness.value.as_ref()));
    Some(context.fill(keys::PICTURE_HISTORY_BY_NOW, args![key, value]))
}

/// Lists the calls, the responses and the points in their order, for screen readers.
pub(super) fn describe(context: &DiagramContext) -> Vec<String> {
    let Some(history) = &context.evidence.history else {
        return Vec::new();
    };
    let mut events = Vec::new();
    for (row, bar) in history.bars.iter().enumerate() {
        let (client, node) = (client_name(row), labels::node(bar.request.node));
        let (request, result) = (request_text(context, bar), result_texts(context, bar).remove(0));
        let args = args![client, node, request, result];
        events.push((bar.start, context.fill(keys::SPOKEN_HISTORY_CALL, args)));
        let mut end = context.fill(keys::SPOKEN_HISTORY_RESULT, args);
        let is_witness =
            context.shows_verdicts() && history.witness.as_ref().is_some_and(|it| it.bar == row);
        if let Some(text) = witness_text(context, history).filter(|_| is_witness) {
            end = format!("{end} {}", context.sentence(&[text]));
        }
        events.push((bar.end.unwrap_or(history.slots), end));
        let point = bar.point.filter(|_| context.shows_verdicts());
        events.extend(point.map(|slot| (slot, context.fill(keys::SPOKEN_HISTORY_POINT, args))));
    }
    events.sort_by_key(|(slot, _)| *slot);
    events.into_iter().map(|(_, sentence)| sentence).collect()
}
