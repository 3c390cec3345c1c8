//! A thin line: a name, a role, the terms of the log and the bars.
use super::cell::durability_class;
use super::log;
use super::placed::Placed;
use crate::geometry::Point;
use crate::logs::content::lane::Thin;
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Shape, Target, Text, ink};
use crate::marks::symbol::Symbol;
use font::Font;

/// The distances from the gutter to the chevron that expands the thin line, and to the node's name.
const INDENTS: (i32, i32) = (8, 17);
const WORD_GAP: i32 = 6;
/// The greatest distance from the gutter to the end of `Match`.
const MATCH_END: i32 = 300;

/// Draws the thin line that stands for one or several folded nodes: its log, names and `Match`.
pub(super) fn draw(canvas: &mut Canvas, placed: Placed, thin: &Thin) {
    draw_log(canvas, placed);
    let (words, y) = (&placed.layout.words, placed.rows.role);
    let end = if placed.is_narrow() { placed.layout.side_x() } else { words.log_x } - WORD_GAP;
    let sign = Point::new(words.gutter + INDENTS.0, y);
    let mut node = Group::new(Role::Node, 0);
    if thin.opens {
        node = node.symbol("thin__sign", Symbol::Chevron, sign);
    }
    let name = Text::start(&thin.name, Font::BOLD, Point::new(words.gutter + INDENTS.1, y));
    if name.area.right() > end {
        return canvas.add(node);
    }
    let at = Point::new(name.area.right() + WORD_GAP, y);
    canvas.add(node.text(ink::STRONG, name));

    let mut role_end = end;
    if let Some(matched) = &thin.matched {
        let right = end.min(words.gutter + MATCH_END);
        let text = Text::end(matched, Font::PLAIN, Point::new(right, y));
        if at.x <= text.area.x {
            role_end = text.area.x - WORD_GAP;
            let group = Group::new(Role::Progress, 2);
            canvas.add(if thin.is_match_lit {
                group.lit_text(text)
            } else {
                group.text(ink::SOFT, text)
            });
        }
    }
    let mut roles = thin.wordings.iter().map(|it| Text::start(it, Font::PLAIN, at));
    if let Some(role) = roles.find(|text| text.area.right() <= role_end) {
        canvas.add(Group::new(Role::Head, 0).text(ink::SOFT, role));
    }
}

fn draw_log(canvas: &mut Canvas, placed: Placed) {
    let (picture, lane, top) = (placed.picture, placed.lane, placed.rows.cells);
    for group in log::stand_ins(canvas, placed, lane.snapshot.as_ref(), lane.log, top) {
        canvas.add(group);
    }
    for span in placed.layout.columns.unfolded(lane.log) {
        for entry in picture.entries(lane, span) {
            let area = log::cells_area(placed, (entry.index, entry.index), top);
            let term = Text::centred(entry.term.to_string(), Font::BOLD, area.centre());
            // Unless a question asks for an index, a click on a cell expands the thin line.
            let target = picture.asks_index.then_some(Target::Answer(entry.index));
            let cell = Group::new(Role::Cell, entry.index)
                .variant(durability_class(&entry))
                .hue(picture.palette.hue(entry.term))
                .title(&entry.title)
                .target(target)
                .with(
                    "cell__box is-flat",
                    Shape::Rect { area, radius: 4, is_hatched: entry.is_hatched },
                );
            canvas.add(cell.text("cell__term", term));
        }
    }
    log::draw_bars(canvas, placed);
}
