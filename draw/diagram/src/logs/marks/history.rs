//! The clients' history at the bottom of the pane: a bar for each request, on an axis of events.
use crate::content::style::Tone;
use crate::geometry::{Point, Rect};
use crate::logs::content::history::{History, HistoryRequest};
use crate::logs::content::picture::Picture;
use crate::logs::layout::Layout;
use crate::logs::layout::history::{HEADING_HEIGHT, HistoryRows};
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Text, ink, ink_of};
use crate::marks::symbol::Symbol;
use font::Font;
use i18n::{Key, Locale, keys};
use sorting::SortWithKey;

/// The x coordinates of a client's icon (its centre), of its name, and of the node that it asks.
const CLIENT_X: i32 = 20;
const NAME_X: i32 = 37;
const ASKS_X: i32 = 53;
/// The minimum and maximum width to the left of the axis, and the width to its right.
const AXIS_LEFT: (i32, i32) = (112, 250);
const AXIS_RIGHT: i32 = 70;
/// The space between a bar and its text.
const GAP: i32 = 8;
/// Half the height of the stroke at the end of a bar.
const END_REACH: i32 = 4;
const COPY_HEIGHT: i32 = 20;

struct Chart<'a> {
    history: &'a History,
    rows: HistoryRows,
    locale: Locale,
    /// The ends of the axis.
    left: i32,
    right: i32,
    canvas: Canvas,
}

pub(super) fn draw(picture: &Picture, layout: &Layout) -> Option<Canvas> {
    let (history, rows) = (picture.history.as_ref()?, layout.history?);
    let mut chart = Chart {
        history,
        rows,
        locale: picture.locale,
        left: (layout.width * 3 / 10).clamp(AXIS_LEFT.0, AXIS_LEFT.1),
        right: layout.width - AXIS_RIGHT,
        canvas: Canvas::new(layout.width, rows.height()),
    };
    let border = [0, layout.width].map(|x| Point::new(x, 0));
    chart.canvas.add(Group::new(Role::Border, 0).line("lane-border", border.to_vec()));
    chart.draw_heading();
    for (row, request) in history.requests.iter().enumerate() {
        chart.draw_request(row, request);
    }
    chart.draw_witness();
    chart.draw_copy();
    Some(chart.canvas)
}

/// Adds a request's bar between two x coordinates. Its right end is marked only if the request has
/// a response.
pub(super) fn with_bar(
    group: Group,
    (start, end): (i32, i32),
    y: i32,
    ending: Option<Tone>,
) -> Group {
    let class = match ending {
        None => "request-bar is-open",
        Some(Tone::Bad) => "request-bar is-stale",
        Some(_) => "request-bar",
    };
    let stroke = |x| vec![Point::new(x, y - END_REACH), Point::new(x, y + END_REACH)];
    let group = group
        .line(class, vec![Point::new(start, y), Point::new(end, y)])
        .line(class, stroke(start));
    match ending {
        None => group,
        Some(Tone::Bad) => group.symbol(class, Symbol::Cross, Point::new(end, y)),
        Some(_) => group.line(class, stroke(end)),
    }
}

pub(super) fn with_point(group: Group, at: Point) -> Group {
    group.circle("history__point", at, END_REACH)
}

impl Chart<'_> {
    fn x(&self, slot: usize) -> i32 {
        self.left + (self.right - self.left) * slot as i32 / self.history.slots.max(1) as i32
    }

    fn group(&self) -> Group {
        Group::new(Role::History, self.canvas.next_id(Role::History))
    }

    fn word(&self, key: Key) -> String {
        self.locale.get(key).into_owned()
    }

    /// Writes the first of `texts` for which there is room.
    fn write(&mut self, ink: &'static str, texts: impl IntoIterator<Item = Text>) {
        if let Some(text) = self.canvas.first_free(texts) {
            self.canvas.add(self.group().text(ink, text));
        }
    }

    fn draw_heading(&mut self) {
        let at = |x| Point::new(x, HEADING_HEIGHT / 2 + 1);
        let axis = format!("{} →", self.word(keys::PICTURE_HISTORY_AXIS));
        self.write(ink::SOFT, [Text::start(axis, Font::PLAIN, at(self.left))]);
        self.write(
            ink::STRONG,
            [Text::start(self.word(keys::REQUESTS_TITLE), Font::BOLD, at(GAP))],
        );
    }

    fn draw_request(&mut self, row: usize, request: &HistoryRequest) {
        let y = self.rows.bar_y(row);
        let (start, end) = (self.x(request.start), request.end.map_or(self.right, |it| self.x(it)));
        let mut group = self.group().symbol("laptop", Symbol::Laptop, Point::new(CLIENT_X, y));
        group = with_bar(group, (start, end), y, request.end.map(|_| request.tone));
        if let Some(slot) = request.point {
            group = with_point(group, Point::new(self.x(slot), y));
        }
        self.canvas.add(group);
        self.write(ink::STRONG, [Text::start(&request.client, Font::BOLD, Point::new(NAME_X, y))]);
        let asks =
            request.asks.iter().map(|it| Text::start(it, Font::PLAIN, Point::new(ASKS_X, y)));
        self.write(ink::SOFT, asks);

        let above = |x| Point::new(x, y - END_REACH - 8);
        let name = &request.request;
        self.write(
            ink::STRONG,
            [Text::start(name, Font::BOLD, above(start)), Text::end(name, Font::BOLD, above(end))],
        );
        let results = request.result.iter();
        if request.end.is_some() {
            let after = |it| Text::start(it, Font::BOLD, Point::new(end + GAP, y));
            let before = |it| Text::end(it, Font::BOLD, Point::new(start - GAP, y));
            let mut texts = Vec::from_iter(results.flat_map(|it| [after(it), before(it)]));
            // Prefer a position that no dotted line crosses. Otherwise the result would seem to
            // apply both before and after that line.
            texts.sort_with_key(|text| self.is_on_guide(row, text.area));
            self.write(ink_of(request.tone), texts);
        } else {
            self.write(ink::SOFT, results.map(|it| Text::end(it, Font::PLAIN, above(end))));
        }
    }

    /// Returns whether `area` is crossed by the dotted line that runs down from the linearization
    /// point of a request above `row`.
    fn is_on_guide(&self, row: usize, area: Rect) -> bool {
        let mut points = self.history.requests[..row].iter().filter_map(|it| it.point);
        points.any(|slot| (area.x..area.right()).contains(&self.x(slot)))
    }

    /// Marks the response after which a stale read should have seen a newer value.
    fn draw_witness(&mut self) {
        let history = self.history;
        let Some((row, words)) = &history.witness else {
            return;
        };
        let x = history.requests[*row].end.map_or(self.right, |slot| self.x(slot));
        let y = self.verdict_top() + COPY_HEIGHT / 2;
        self.draw_guide(Point::new(x, self.rows.bar_y(*row) + END_REACH), y + END_REACH);
        let before = Text::end(words, Font::BOLD, Point::new(x - GAP / 2, y));
        self.write(
            ink::STRONG,
            [before, Text::start(words, Font::BOLD, Point::new(x + GAP / 2, y))],
        );
    }

    fn verdict_top(&self) -> i32 {
        self.rows.verdict_top() + 2
    }

    /// Draws the successive values that a single, unreplicated copy of the data would have.
    fn draw_copy(&mut self) {
        let (history, top) = (self.history, self.verdict_top());
        if history.copy.is_empty() {
            return;
        }
        for (at, (slot, value)) in history.copy.iter().enumerate() {
            let (x, end) =
                (self.x(*slot), history.copy.get(at + 1).map_or(self.right, |it| self.x(it.0)));
            let area = Rect::new(x, top, end - x, COPY_HEIGHT);
            let group = self.group().rect("machine__box", area, 6);
            let text = Text::centred(value, Font::BOLD, area.centre());
            self.canvas.add(if area.contains(text.area) {
                group.text(ink::COMMITTED, text)
            } else {
                group
            });
        }
        let at = Point::new(NAME_X, top + COPY_HEIGHT / 2);
        let titles = [keys::PICTURE_HISTORY_COPY, keys::PICTURE_HISTORY_COPY_SHORT];
        self.write(ink::SOFT, titles.map(|key| Text::start(self.word(key), Font::PLAIN, at)));
        for (row, request) in history.requests.iter().enumerate() {
            if let Some(slot) = request.point {
                self.draw_guide(Point::new(self.x(slot), self.rows.bar_y(row) + END_REACH), top);
            }
        }
    }

    /// Draws a dotted line downwards, which is interrupted wherever it would meet another mark.
    fn draw_guide(&mut self, from: Point, bottom: i32) {
        let is_free =
            |y: &i32| !self.canvas.is_taken(Rect::around(Point::new(from.x, *y), 2, END_REACH));
        let free = Vec::from_iter((from.y..bottom).filter(is_free));
        let runs = free.chunk_by(|above, below| above + 1 == *below).filter(|run| run.len() > 2);
        let group = runs.fold(self.group(), |group, run| {
            let ends = [run[0], run[run.len() - 1]].map(|y| Point::new(from.x, y));
            group.line("history__guide", ends.to_vec())
        });
        self.canvas.add(group);
    }
}
