//! Draws the Backoff diagram: the leader's log, and below it one follower's log for each strategy.
mod log;
mod row;
mod ruler;

use super::content::{Probes, ProbesContext};
use super::layout::{Columns, LINE, MARGIN, ProbesLayout};
use crate::content::labels;
use crate::content::palette::Palette;
use crate::content::style::RoleStyle;
use crate::geometry::{PaneSize, Point, Rect};
use crate::logs::layout::arrangement::{Arrangement, CellSize, Folding, LaneForm};
use crate::logs::marks::backoff::{SIGN_RADIUS, with_check_mark, with_cross};
use crate::logs::marks::head::disc;
use crate::logs::vm::{DiagramVm, Ground, HeadVm, LaneVm};
use crate::marks::canvas::Canvas;
use crate::marks::drawing::AnimationTiming;
use crate::marks::mark::{Group, Role, Text, ink};
use crate::marks::symbol::Symbol;
use crate::request::look::Look;
use font::Font;
use i18n::{args, keys};
use raft_core::NodeId;
use std::rc::Rc;

/// The font of the indexes and of the word after a count.
const LARGE: Font = Font { size: 14, is_bold: false };
const DISC_RADIUS: i32 = 14;
/// The space between two texts on one line.
const WORD_GAP: i32 = 12;

/// A backoff with its layout.
struct Placed<'a> {
    probes: Probes<'a>,
    layout: &'a ProbesLayout,
    columns: Columns,
    palette: Palette,
}

pub(crate) fn draw(context: &ProbesContext, look: &Look, size: PaneSize) -> DiagramVm {
    let layout = &ProbesLayout::new(size);
    let (mut lanes, mut spans) = (Vec::new(), Vec::new());
    let ruler = match &context.shown {
        Ok(probes) => {
            let (columns, palette) = (layout.columns(probes.backoff), probes.palette());
            let placed = Placed { probes: *probes, layout, columns, palette };
            lanes = placed.lanes(context.selected).map(Rc::new).into();
            spans.clone_from(&placed.columns.spans);
            ruler::with_indexes(context, &placed)
        }
        Err(none) => ruler::without_backoff(context, layout, none),
    };
    let height = lanes.iter().map(|lane| lane.drawing.height).sum();
    DiagramVm {
        look: look.clone(),
        composition: None,
        arrangement: Arrangement {
            lane: if layout.is_wide { LaneForm::Low } else { LaneForm::Narrow },
            cell: CellSize::Small,
            widening: 0,
            has_deleted_row: false,
            folding: Folding::Inessential,
            scrolls: layout.scrolls,
        },
        scale: layout.scale,
        ruler: Rc::new(ruler.finish(layout.scale)),
        legend_link: None,
        overlay: Rc::new(Canvas::new(layout.width, height).finish(layout.scale)),
        rings: Vec::new(),
        hovered_column: None,
        history: None,
        messages: Rc::default(),
        text: Rc::new(context.text(&spans)),
        label: context.locale.get(keys::PROBES_LABEL).into_owned(),
        scrolls: layout.scrolls && !lanes.is_empty(),
        lanes,
        subjects: Vec::new(),
        timing: AnimationTiming::default(),
        network: None,
    }
}

impl Placed<'_> {
    fn lanes(&self, selected: Option<NodeId>) -> [LaneVm; 2] {
        let (backoff, layout) = (self.probes.backoff, self.layout);
        let lane = |node: NodeId, role, role_key, top, canvas: Canvas| {
            let drawing = canvas.finish(layout.scale);
            let args = args![role = self.probes.locale.get(role_key), term = backoff.term, node];
            let head = HeadVm {
                node,
                role,
                disc: self.disc_centre(),
                area: Rect::new(0, 0, drawing.width, drawing.height),
                ground: Ground::Plain,
                is_selected: selected == Some(node),
                is_thin: false,
                title: String::new(),
                summary: self.probes.locale.format(keys::PICTURE_LANE_SENTENCE, args),
            };
            LaneVm { top, head, drawing }
        };
        let top = layout.leader_height;
        [
            lane(backoff.leader, RoleStyle::Leader, keys::ROLE_LEADER, 0, self.leader()),
            lane(backoff.follower, RoleStyle::Follower, keys::ROLE_FOLLOWER, top, self.follower()),
        ]
    }

    fn disc_centre(&self) -> Point {
        let x = if self.layout.is_wide { MARGIN } else { MARGIN / 2 } + DISC_RADIUS;
        Point::new(x, self.layout.leader_height / 2)
    }

    fn leader(&self) -> Canvas {
        let (backoff, layout, centre) = (self.probes.backoff, self.layout, self.disc_centre());
        let mut canvas = Canvas::new(layout.width, layout.leader_height);
        let hue = self.palette.hue(backoff.term);
        let node = disc(RoleStyle::Leader, hue, centre, DISC_RADIUS, false);
        let names = [labels::node(backoff.leader), backoff.leader.to_string()];
        let mut names = names.into_iter().map(|name| Text::centred(name, Font::CELL, centre));
        canvas.add(match names.find(|name| name.area.width <= 2 * DISC_RADIUS - 4) {
            Some(name) => node.text("badge__label", name),
            None => node,
        });
        self.draw_log(&mut canvas, &backoff.leader_log, layout.leader_cells(), 0);
        if layout.is_wide {
            let mut line = Line::at(centre.x + DISC_RADIUS + MARGIN, centre.y, Role::Head);
            let role = self.probes.fill(keys::ROLE_LEADER, &[]);
            line.write(&mut canvas, &[role], Font::CELL, ink::STRONG);
            let term = self.probes.fill(keys::PICTURE_HEAD_TERM, args![term = backoff.term]);
            line.write(&mut canvas, &[term], Font::PLAIN, ink::SOFT);
        }
        canvas
    }

    fn follower(&self) -> Canvas {
        let mut canvas = Canvas::new(self.layout.width, self.layout.follower_height());
        for (number, row) in self.probes.rows().enumerate() {
            row::draw(&mut canvas, self, &row, number);
        }
        self.draw_key(&mut canvas);
        canvas
    }

    /// Explains the caret and the signs below the rows.
    fn draw_key(&self, canvas: &mut Canvas) {
        let y = 4 * self.layout.row_height + LINE / 2 + 2;
        let mut line = Line::at(MARGIN, y, Role::Key);
        let keys = [
            keys::PROBES_KEY_NEXT,
            keys::PROBES_KEY_REJECTED,
            keys::PROBES_KEY_ACCEPTED,
            keys::PROBES_KEY_SKIPPED,
            keys::PROBES_KEY_HINT,
        ];
        for key in keys {
            if key == keys::PROBES_KEY_REJECTED && !self.layout.is_wide {
                line = Line::at(MARGIN, y + LINE, Role::Key);
            }
            let at = Point::new(line.at.x + SIGN_RADIUS, line.at.y);
            line.at.x += 2 * SIGN_RADIUS + 4;
            if !line.write(canvas, &[self.probes.fill(key, &[])], Font::PLAIN, ink::SOFT) {
                return;
            }
            let sample = Group::new(Role::Key, canvas.next_id(Role::Key));
            canvas.add(match key {
                keys::PROBES_KEY_NEXT => sample.symbol("caret--next", Symbol::Caret, at),
                keys::PROBES_KEY_REJECTED => with_cross(sample, at),
                keys::PROBES_KEY_ACCEPTED => with_check_mark(sample, at, SIGN_RADIUS),
                keys::PROBES_KEY_SKIPPED => {
                    row::with_skip(sample, (at.x - SIGN_RADIUS, at.x + SIGN_RADIUS), at.y)
                }
                _ => row::with_hint(sample, at),
            });
        }
    }
}

/// A line that is written from left to right.
struct Line {
    at: Point,
    role: Role,
    /// The strategy's row that the line is in.
    row: usize,
}

impl Line {
    fn at(x: i32, y: i32, role: Role) -> Self {
        Line { at: Point::new(x, y), role, row: 0 }
    }

    /// Writes the first of `wordings` for which there is room. Returns whether there was one.
    fn write(
        &mut self,
        canvas: &mut Canvas,
        wordings: &[String],
        font: Font,
        class: &'static str,
    ) -> bool {
        let texts = wordings.iter().map(|words| Text::start(words, font, self.at));
        let Some(text) = canvas.first_free(texts) else {
            return false;
        };
        self.at.x = text.area.right() + WORD_GAP;
        let group = Group::new(self.role, canvas.next_id(self.role)).row(self.row);
        canvas.add(group.text(class, text));
        true
    }
}
