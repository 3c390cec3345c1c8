//! One strategy's row in the Backoff diagram: its name, the follower's log with the probes, the
//! latest hint, and the count of rejections.
use super::{LARGE, Line, Placed};
use crate::backoff::content::{Row, StrategyKeys, skipped};
use crate::backoff::layout::{LINE, MARGIN, RowLines};
use crate::content::labels;
use crate::geometry::{Point, Rect};
use crate::logs::marks::backoff::{SIGN_RADIUS, with_check_mark, with_cross};
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Shape, Text, ink};
use crate::marks::symbol::Symbol;
use font::Font;
use i18n::{args, keys};
use raft_core::Index;

/// The font of the number of rejections in a wide diagram.
const COUNT: Font = Font { size: 26, is_bold: true };
/// The greatest distance from the cells to the control points of an arc.
const MAX_ARC_PULL: i32 = 24;
const HINT_RADIUS: i32 = 4;

struct RowPainter<'a> {
    canvas: &'a mut Canvas,
    placed: &'a Placed<'a>,
    row: &'a Row<'a>,
    number: usize,
    lines: RowLines,
}

pub(super) fn draw(canvas: &mut Canvas, placed: &Placed, row: &Row, number: usize) {
    let lines = placed.layout.row(number);
    let cells = lines.cells;
    let mut painter = RowPainter { canvas, placed, row, number, lines };
    painter.draw_ground();
    placed.draw_log(painter.canvas, &placed.probes.backoff.follower_log, cells, number);
    painter.draw_count();
    painter.draw_names();
    painter.draw_moves();
    painter.draw_checks();
    painter.draw_caption();
}

/// Adds the line below entries that no probe checks.
pub(super) fn with_skip(group: Group, (from, to): (i32, i32), y: i32) -> Group {
    group.line("probes__skip", vec![Point::new(from, y), Point::new(to, y)])
}

/// Adds the dot on the entry that a hint names.
pub(super) fn with_hint(group: Group, at: Point) -> Group {
    group.circle("probes__hint", at, HINT_RADIUS)
}

impl RowPainter<'_> {
    fn group(&self, role: Role, id: u64) -> Group {
        Group::new(role, id).row(self.number)
    }

    fn line(&self, x: i32, y: i32, role: Role) -> Line {
        Line { row: self.number, ..Line::at(x, y, role) }
    }

    fn draw_ground(&mut self) {
        let (layout, top) = (self.placed.layout, self.lines.top);
        if self.row.is_actual {
            let area = Rect::new(0, top, layout.width, layout.row_height);
            self.canvas.add(self.group(Role::Strip, 0).rect("tint-sample", area, 0));
        }
        let ends = [0, layout.width].map(|x| Point::new(x, top));
        self.canvas.add(self.group(Role::Border, 0).line("lane-border", ends.into()));
    }

    fn draw_names(&mut self) {
        let (probes, cells) = (self.placed.probes, self.lines.cells);
        let node = labels::node(probes.backoff.follower);
        let name = Text::end(node, Font::CELL, Point::new(cells.x - MARGIN, cells.centre().y));
        if name.area.x >= 0 {
            self.canvas.add(self.group(Role::Head, 0).text(ink::SOFT, name));
        }
        let StrategyKeys { name, source, .. } = probes.keys_of(self.row.course.strategy);
        let mut words = vec![(name, Font::CELL, ink::STRONG), (source, Font::PLAIN, ink::SOFT)];
        if self.row.is_actual {
            // On a single line, the source is the first to lack room.
            let at = if self.placed.layout.is_wide { 2 } else { 1 };
            words.insert(at, (keys::PROBES_ACTUAL, Font::BOLD, ink::STRONG));
        }
        let mut line = self.line(MARGIN, self.lines.heading, Role::Heading);
        for (key, font, class) in words {
            line.write(self.canvas, &[probes.fill(key, &[])], font, class);
            if self.placed.layout.is_wide {
                line.at = Point::new(MARGIN, line.at.y + LINE + 1);
            }
        }
    }

    fn draw_count(&mut self) {
        let (layout, count) = (self.placed.layout, self.row.rejections.len());
        let text = |key| self.placed.probes.fill(key, args![count]);
        let group = self.group(Role::Result, 0);
        self.canvas.add(if layout.is_wide {
            let cells = self.lines.cells;
            let at = Point::new(cells.right().midpoint(layout.width), cells.centre().y - 7);
            let below = Point::new(at.x, at.y + 21);
            group
                .text(ink::STRONG, Text::centred(count.to_string(), COUNT, at))
                .text(ink::SOFT, Text::centred(text(keys::PROBES_COUNTED), LARGE, below))
        } else {
            let at = Point::new(layout.width - MARGIN, self.lines.heading);
            group.text(ink::STRONG, Text::end(text(keys::PICTURE_HOPS_TOTAL), Font::CELL, at))
        });
    }

    /// Draws an arc for each move of `Next` to another column, and the caret of `Next`.
    fn draw_moves(&mut self) {
        let (columns, top) = (&self.placed.columns, self.lines.cells.y);
        let pull = MAX_ARC_PULL.min(top - self.lines.top);
        let pull = if self.placed.layout.is_wide { pull } else { LINE - 1 };
        let last = columns.centre(self.row.latest.next);
        for rejection in self.row.rejections {
            let [from, to] = [rejection.index + 1, rejection.next].map(|it| columns.centre(it));
            if from == to {
                continue;
            }
            // The last arc ends beside the caret.
            let (end, y) = if to == last { (to + 8, top - 8) } else { (to + 3, top - 4) };
            let bend = ((from - end) / 4).min(MAX_ARC_PULL);
            let controls = [
                (from - 1, top - 2),
                (from - bend, top - pull),
                (end + bend, top - pull),
                (end, y),
            ];
            let arc = Shape::Curve(controls.map(|(x, y)| Point::new(x, y)));
            let group = self.group(Role::Backoff, rejection.index).with("backoff__arc", arc);
            self.canvas.add(group.arrowhead("backoff__tip", Point::new(end - 1, y + 1), 135));
        }
        let at = Point::new(last, top - SIGN_RADIUS);
        self.canvas.add(self.group(Role::Caret, 0).symbol("caret--next", Symbol::Caret, at));
    }

    /// Marks the checked entries, the skipped ones, and the one in the latest hint.
    fn draw_checks(&mut self) {
        let (row, columns, cells) = (self.row, &self.placed.columns, self.lines.cells);
        let accepted =
            (row.has_ended && !row.course.needs_snapshot).then(|| row.course.last_index());
        let skips = Vec::from_iter(row.rejections.iter().filter_map(|it| skipped(*it)));
        for (column, &(first, last)) in columns.spans.iter().enumerate() {
            let area = columns.area(column, cells);
            let has = |index: Index| (first..=last).contains(&index);
            let rejections = row.rejections.iter().filter(|it| has(it.index)).count();
            if rejections > 0 || accepted.is_some_and(has) {
                self.draw_check(first, area, rejections);
            } else if skips.iter().any(|(from, to)| *from <= first && last <= *to) {
                let group = self.group(Role::Search, first);
                self.canvas.add(with_skip(group, (area.x, area.right()), self.lines.signs));
            }
            if row.latest.hint.index().is_some_and(has) {
                let corner = Point::new(area.x + 1, area.y - 1);
                self.canvas.add(with_hint(self.group(Role::Hint, first), corner));
            }
        }
    }

    /// Outlines a checked cell, and puts a cross or a check mark below it. The cross of a fold has
    /// the number of its rejections.
    fn draw_check(&mut self, index: Index, area: Rect, rejections: usize) {
        let class = if rejections > 0 { "probes__rejected" } else { "probes__accepted" };
        let log = &self.placed.probes.backoff.follower_log;
        // Compacted entries have no cells of their own.
        if index > log.compacted {
            let variant = if index > log.last { "is-missing" } else { "" };
            self.canvas.add(self.group(Role::Outline, index).variant(variant).rect(class, area, 5));
        }
        let (group, y) = (self.group(Role::Check, index), self.lines.signs);
        let at = Point::new(area.centre().x, y);
        self.canvas.add(match rejections {
            0 => with_check_mark(group, at, SIGN_RADIUS),
            1 => with_cross(group, at),
            _ => {
                let start = Point::new(area.x + 2 * SIGN_RADIUS + 3, y - 1);
                let count = Text::start(rejections.to_string(), Font::CELL, start);
                with_cross(group, Point::new(area.x + SIGN_RADIUS, y)).text(ink::BAD, count)
            }
        });
    }

    /// Writes the latest hint, and what the leader has made of it.
    fn draw_caption(&mut self) {
        let (probes, latest, is_wide) =
            (self.placed.probes, self.row.latest, self.placed.layout.is_wide);
        let x = if is_wide { self.lines.cells.x } else { MARGIN };
        let (plain, bold) = if is_wide { (LARGE, Font::CELL) } else { (Font::PLAIN, Font::BOLD) };
        let mut line = self.line(x, self.lines.caption, Role::Caption);
        line.write(self.canvas, &[probes.hint(latest.hint)], plain, ink::STRONG);
        line.write(self.canvas, &[probes.next_move(latest)], bold, ink::BAD);
        line.write(self.canvas, &probes.consequences(self.row), plain, ink::SOFT);
    }
}
