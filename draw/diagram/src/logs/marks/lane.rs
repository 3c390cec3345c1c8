//! Draws a lane: first the marks that have fixed places, and then the texts that can be shortened,
//! moved or omitted.
use super::backoff;
use super::captions;
use super::client;
use super::count_line;
use super::head;
use super::log;
use super::placed::Placed;
use super::strip;
use super::thin;
use super::variables;
use crate::content::style::RoleStyle;
use crate::geometry::{Point, Rect};
use crate::logs::content::picture::Picture;
use crate::logs::content::screen_reader;
use crate::logs::layout::Layout;
use crate::logs::vm::{Ground, HeadVm, LaneVm};
use crate::marks::canvas::Canvas;
use crate::storage::marks as places;
use i18n::{args, keys};

/// The height at the top of a lane that is reserved for its border.
const BORDER_HEIGHT: i32 = 2;

pub(super) fn draw(picture: &Picture, layout: &Layout, row: usize) -> Canvas {
    let placed =
        Placed { picture, layout, lane: &picture.lanes[row], rows: &layout.lanes[row].rows };
    let height = placed.rows.height;
    let mut canvas = Canvas::new(layout.side_x(), height);
    canvas.reserve(Rect::new(0, 0, layout.words.gutter, height));
    canvas.reserve(Rect::new(0, 0, layout.side_x(), BORDER_HEIGHT));
    if let Some(line) = &placed.lane.thin {
        thin::draw(&mut canvas, placed, line);
        captions::draw(&mut canvas, placed);
        return canvas;
    }
    strip::draw(&mut canvas, placed);
    head::draw(&mut canvas, placed);
    match &placed.lane.places {
        Some(rows) => places::draw(&mut canvas, placed, rows),
        None => log::draw(&mut canvas, placed),
    }
    variables::draw(&mut canvas, placed);
    backoff::draw(&mut canvas, placed);
    client::draw_in_lane(&mut canvas, placed);
    head::draw_status(&mut canvas, placed);
    captions::draw(&mut canvas, placed);
    if layout.words.is_dense || layout.words.is_boxed {
        strip::draw_loose_words(&mut canvas, placed);
    }
    if layout.has_count_in_lane {
        count_line::draw_in_lane(&mut canvas, placed);
    }
    strip::draw_owner(&mut canvas, placed);
    log::draw_emptiness(&mut canvas, placed);
    canvas
}

pub(super) fn vm(picture: &Picture, layout: &Layout, row: usize, canvas: Canvas) -> LaneVm {
    let (lane, place) = (&picture.lanes[row], &layout.lanes[row]);
    let ground = if lane.is_tinted {
        Ground::Tinted
    } else if lane.is_shaded || lane.head.style == RoleStyle::Down {
        Ground::Shaded
    } else {
        Ground::Plain
    };
    let head = HeadVm {
        node: lane.node,
        role: lane.head.style,
        disc: Point::new(layout.words.disc_x, place.rows.disc),
        area: Rect::new(0, 0, layout.side_x(), place.rows.height),
        ground,
        is_selected: lane.is_selected,
        is_thin: lane.thin.is_some(),
        title: match &lane.thin {
            Some(line) if line.opens => line.title(picture.locale),
            _ => picture.locale.format(keys::PICTURE_HEAD_TITLE, args![node = lane.node]),
        },
        summary: screen_reader::summary(picture, lane),
    };
    LaneVm { top: place.top, head, drawing: canvas.finish(layout.scale) }
}
