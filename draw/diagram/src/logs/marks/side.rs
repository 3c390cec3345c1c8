//! The side panels. They add no height: a heading extends down from the ruler, and a result is at
//! the bottom of the last lane.
use super::backoff::with_check_mark;
use super::placed::Placed;
use crate::content::counts::{CountColumn, Voter};
use crate::content::side::{Machine, Panel, TimerBar, TimerColumn};
use crate::content::style::Tone;
use crate::geometry::{Point, Rect};
use crate::logs::content::picture::Picture;
use crate::logs::layout::rows::TEXT_LINE;
use crate::logs::layout::{Layout, SIDE_WIDTH};
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Text, ink, ink_of};
use font::Font;
use i18n::{Locale, keys};
use raft_core::NodeId;

/// The maximum width of a text.
const TEXT_WIDTH: i32 = SIDE_WIDTH - 4;
/// The width of a state machine, of the longest timer and of the line above a result.
const SHAPE_WIDTH: i32 = 80;
const HEADING_LINES: usize = 3;
/// The height of a result, including the line above it.
const RESULT_HEIGHT: i32 = 31;
/// The minimum space between a node's vote or timer and the heading or the result.
const GAP: i32 = 2;
/// How far a node's vote or timer extends above and below its centre line.
const PART_REACH: i32 = TEXT_LINE;
pub(super) const CHECK_RADIUS: i32 = 9;
const MIN_MACHINE_HEIGHT: i32 = 32;
const THIN_MACHINE_HEIGHT: i32 = 20;

/// Iterates over the panels that have room, each with the number of its first column.
fn placed_panels<'a>(
    picture: &'a Picture,
    layout: &Layout,
) -> impl Iterator<Item = (usize, &'a Panel)> {
    picture.panels_in(layout.sides).iter().scan(0, |next, panel| {
        let first = *next;
        *next += panel.column_count();
        Some((first, panel))
    })
}

fn column_centre(layout: &Layout, column: usize) -> i32 {
    layout.side_x() + layout.side_width * column as i32 + layout.side_width / 2
}

/// Wraps `texts` to a column's width, in at most `most` lines. A text that does not fit completely
/// is skipped. The first text has `first_font`.
fn fitting_lines(texts: &[String], first_font: Font, most: usize) -> Vec<(String, Font)> {
    let fonts = std::iter::once(first_font).chain(std::iter::repeat(Font::PLAIN));
    let mut lines = Vec::new();
    for (text, font) in texts.iter().zip(fonts) {
        let wrapped = font.wrap(text, TEXT_WIDTH);
        let is_too_wide = wrapped.iter().any(|line| font.width(line) > TEXT_WIDTH);
        if !is_too_wide && lines.len() + wrapped.len() <= most {
            lines.extend(wrapped.into_iter().map(|line| (line, font)));
        }
    }
    lines
}

/// Adds centred lines from `first` downwards. Bold ones have `bold_ink`.
fn with_lines(
    group: Group,
    lines: Vec<(String, Font)>,
    first: Point,
    bold_ink: &'static str,
) -> Group {
    (0..).zip(lines).fold(group, |group, (line, (words, font))| {
        let text = Text::centred(words, font, Point::new(first.x, first.y + line * TEXT_LINE));
        group.text(if font.is_bold { bold_ink } else { ink::SOFT }, text)
    })
}

/// Returns the ends of a short horizontal rule.
fn rule(centre: Point) -> Vec<Point> {
    [-1, 1].map(|side| Point::new(centre.x + side * SHAPE_WIDTH / 2, centre.y)).to_vec()
}

/// Returns the distance from the top of the ruler to the top of the first node's vote or timer.
fn first_part_top(layout: &Layout) -> i32 {
    let cells_y = layout.lanes.first().map_or(0, |it| it.rows.cells + it.rows.cell_height / 2);
    layout.ruler.height + cells_y - PART_REACH
}

pub(super) fn draw_headings(canvas: &mut Canvas, picture: &Picture, layout: &Layout) {
    if layout.sides > 0 {
        let ends = [0, layout.ruler.height].map(|y| Point::new(layout.side_x(), y));
        canvas.add(Group::new(Role::Border, 1).line("side-border", ends.to_vec()));
    }
    for (first, panel) in placed_panels(picture, layout) {
        let machine = [picture.locale.get(keys::PICTURE_MACHINE).into_owned()];
        let headings = match panel {
            Panel::Counts(columns) => {
                columns.iter().map(|it| (&it.heading[..], Font::BOLD)).collect()
            }
            Panel::Timers(timers) => vec![(&timers.heading[..], Font::BOLD)],
            Panel::Machines(_) => vec![(&machine[..], Font::PLAIN)],
        };
        for (column, (texts, font)) in (first..).zip(headings) {
            let at = Point::new(column_centre(layout, column), layout.ruler.indexes);
            let lines = fitting_lines(texts, font, HEADING_LINES);
            // The heading needs a background, because the lanes scroll under it.
            let bottom = at.y + TEXT_LINE * (lines.len() as i32 - 1) + TEXT_LINE / 2 + 1;
            let area = Rect::new(at.x - SIDE_WIDTH / 2 + 1, 0, SIDE_WIDTH - 1, bottom);
            let mut group =
                Group::new(Role::Heading, column as u64).rect("side-heading__ground", area, 0);
            // Underline the heading if the first node's text is so close that it would seem to
            // continue the heading.
            if lines.len() == HEADING_LINES && first_part_top(layout) < bottom + TEXT_LINE / 2 {
                group = group.line("side-rule", rule(Point::new(at.x, bottom)));
            }
            canvas.add(with_lines(group, lines, at, ink::STRONG));
        }
    }
}

pub(super) fn draw(canvas: &mut Canvas, picture: &Picture, layout: &Layout) {
    if layout.sides > 0 {
        let ends = [0, layout.lanes_height()].map(|y| Point::new(layout.side_x(), y));
        canvas.add(Group::new(Role::Border, 0).line("side-border", ends.to_vec()));
    }
    for (first, panel) in placed_panels(picture, layout) {
        let side = Column { picture, layout, number: first };
        match panel {
            Panel::Counts(columns) => {
                for (number, count) in (first..).zip(columns) {
                    Column { number, ..side }.draw_count(canvas, count);
                }
            }
            Panel::Timers(timers) => side.draw_timers(canvas, timers),
            Panel::Machines(machines) => side.draw_machines(canvas, machines),
        }
    }
}

#[derive(Clone, Copy)]
struct Column<'a> {
    picture: &'a Picture<'a>,
    layout: &'a Layout,
    number: usize,
}

impl Column<'_> {
    /// Returns the point in this column that is level with a node's cells, if the node has a lane.
    fn beside_cells(self, node: NodeId) -> Option<Point> {
        let lane = &self.layout.lanes[self.picture.row_of(node)?];
        let y = lane.top + lane.rows.cells + lane.rows.cell_height / 2;
        Some(Point::new(column_centre(self.layout, self.number), y))
    }

    /// Like [`Self::beside_cells`], but clear of the heading and of the result.
    fn place(self, node: NodeId) -> Option<Point> {
        let (at, ruler) = (self.beside_cells(node)?, &self.layout.ruler);
        let heading_end =
            ruler.indexes + TEXT_LINE * HEADING_LINES as i32 - TEXT_LINE / 2 - ruler.height;
        let result_top = self.layout.lanes_height() - RESULT_HEIGHT;
        let reach = PART_REACH + GAP;
        Some(Point { y: at.y.min(result_top - reach).max(heading_end + reach), ..at })
    }

    /// Returns a group ID that is unique for this node and this column.
    fn id(self, node: NodeId) -> u64 {
        let row = self.picture.row_of(node).unwrap_or(0);
        (self.number * self.picture.lanes.len() + row) as u64
    }

    fn draw_count(self, canvas: &mut Canvas, count: &CountColumn) {
        for (node, voter) in &count.voters {
            if let Some(at) = self.place(*node) {
                let group = Group::new(Role::Voter, self.id(*node)).title(&count.description);
                canvas.add(with_voter(group, voter, at));
            }
        }
        if let Some(verdict) = &count.verdict {
            let (x, top) = (
                column_centre(self.layout, self.number),
                self.layout.lanes_height() - RESULT_HEIGHT,
            );
            let group = Group::new(Role::Result, self.number as u64)
                .line("side-rule", rule(Point::new(x, top)));
            let lines = fitting_lines(&verdict.lines, Font::BOLD, 2);
            canvas.add(with_lines(group, lines, Point::new(x, top + 9), ink_of(verdict.tone)));
        }
    }

    fn draw_timers(self, canvas: &mut Canvas, column: &TimerColumn) {
        for timer in &column.timers {
            if let Some(at) = self.place(timer.node) {
                canvas.add(timer_group(self.id(timer.node), timer, column, at));
            }
        }
    }

    fn draw_machines(self, canvas: &mut Canvas, machines: &[Machine]) {
        for (lane, place) in self.picture.lanes.iter().zip(&self.layout.lanes) {
            let machine = machines.iter().find(|machine| machine.node == lane.node);
            let Some((machine, at)) = machine.zip(self.beside_cells(lane.node)) else { continue };
            let (height, most_lines) = match lane.thin {
                Some(_) => (THIN_MACHINE_HEIGHT, 1),
                None => (place.rows.cell_height.max(MIN_MACHINE_HEIGHT), 2),
            };
            let variant = if machine.is_lost {
                "is-lost"
            } else if machine.is_lit {
                "is-changed"
            } else {
                ""
            };
            let mut group = Group::new(Role::Machine, self.id(machine.node))
                .variant(variant)
                .title(&machine.description)
                .rect("machine__box", Rect::around(at, SHAPE_WIDTH / 2, height / 2), 8);
            if self.picture.names_emptiness() && machine.values.is_empty() && !machine.is_lost {
                let word = self.picture.locale.get(keys::PICTURE_MACHINE_EMPTY);
                group = group.text(ink::SOFT, Text::centred(word, Font::PLAIN, at));
            }
            let lines = machine_lines(machine, self.picture.locale, most_lines);
            let first_y = at.y - TEXT_LINE * (lines.len() as i32 - 1).max(0) / 2 - 1;
            for (line, words) in (0..).zip(lines) {
                let text =
                    Text::centred(words, Font::PLAIN, Point::new(at.x, first_y + line * TEXT_LINE));
                group = group.text(if machine.is_lit { ink::STRONG } else { ink::COMMITTED }, text);
            }
            canvas.add(group);
        }
    }
}

fn with_voter(group: Group, voter: &Voter, at: Point) -> Group {
    match voter {
        Voter::Counted => with_check_mark(group, at, CHECK_RADIUS),
        Voter::Example => group.circle("example__disc", at, CHECK_RADIUS),
        Voter::Shared(words) => {
            let mark = Point::new(at.x - SHAPE_WIDTH / 2 + CHECK_RADIUS, at.y);
            let text = Text::start(words, Font::BOLD, Point::new(mark.x + CHECK_RADIUS + 6, at.y));
            with_check_mark(group, mark, CHECK_RADIUS).lit_text(text)
        }
        Voter::Words(words, tone) => {
            let lines = fitting_lines(std::slice::from_ref(words), Font::PLAIN, 2);
            let ink = if *tone == Tone::Bad { ink::BAD } else { ink::SOFT };
            let first_y = at.y - TEXT_LINE * (lines.len() as i32 - 1).max(0) / 2;
            (0..).zip(lines).fold(group, |group, (line, (words, font))| {
                group.text(
                    ink,
                    Text::centred(words, font, Point::new(at.x, first_y + line * TEXT_LINE)),
                )
            })
        }
    }
}

/// Draws a node's timer at the end of its lane, for a picture that has no room for their column.
/// The bars of all lanes start at the same x, so that they can be compared.
pub(super) fn draw_timer_in_lane(canvas: &mut Canvas, placed: Placed, column: &TimerColumn) {
    let Some(timer) = column.timers.iter().find(|it| it.node == placed.lane.node) else { return };
    let x = placed.layout.side_x() - SIDE_WIDTH / 2;
    let places = (PART_REACH..placed.rows.height).map(|y| Point::new(x, y));
    let free = places.filter(|at| canvas.is_free(Rect::around(*at, SHAPE_WIDTH / 2, PART_REACH)));
    if let Some(at) = free.min_by_key(|at| (at.y - placed.cells_y()).abs()) {
        canvas.add(timer_group(0, timer, column, at));
    }
}

/// Returns a timer's bar above its timeout, around `at`.
fn timer_group(id: u64, timer: &TimerBar, column: &TimerColumn, at: Point) -> Group {
    let width = (SHAPE_WIDTH as u64 * timer.timeout_ms / column.longest_ms) as i32;
    let area = Rect::new(at.x - SHAPE_WIDTH / 2, at.y - 10, width, 8);
    let group = with_timer_bar(Group::new(Role::Timer, id), timer, area);
    let font = if timer.has_expired { Font::BOLD } else { Font::PLAIN };
    let text = Text::start(format!("{} ms", timer.timeout_ms), font, Point::new(area.x, at.y + 7));
    match timer.has_expired {
        _ if text.area.width > SHAPE_WIDTH => group,
        true => group.lit_text(text),
        false => group.text(ink::SOFT, text),
    }
}

/// Adds an election timer's bar. Its length shows the timeout, and its fill the elapsed time.
pub(super) fn with_timer_bar(group: Group, timer: &TimerBar, area: Rect) -> Group {
    let elapsed = Rect { width: area.width * timer.elapsed_percent.min(100) / 100, ..area };
    let end = [area.y - 2, area.bottom() + 2].map(|y| Point::new(area.right(), y));
    group
        .variant(if timer.has_expired { "has-expired" } else { "" })
        .rect("timer", area, 2)
        .rect("timer__elapsed", elapsed, 2)
        .line("timer__end", end.to_vec())
}

/// Returns up to `most` lines with as many of a state machine's values as fit.
fn machine_lines(machine: &Machine, locale: Locale, most: usize) -> Vec<String> {
    let room = SHAPE_WIDTH - 10;
    let fits = |lines: &Vec<String>| {
        lines.len() <= most && lines.iter().all(|it| Font::PLAIN.width(it) <= room)
    };
    let packed = |count: usize| {
        let mut lines: Vec<String> = Vec::new();
        for item in machine.items(count, locale) {
            match lines.last_mut() {
                Some(line) if Font::PLAIN.width(&format!("{line}  {item}")) <= room => {
                    *line += &format!("  {item}");
                }
                _ => lines.push(item),
            }
        }
        lines
    };
    (0..=machine.values.len()).rev().map(packed).find(fits).unwrap_or_default()
}
