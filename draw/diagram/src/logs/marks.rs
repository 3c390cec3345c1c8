//! Draws a [`Picture`] in a [`Layout`], as groups of marks with known bounding boxes.
//!
//! Shapes and values have fixed places, which the layout has reserved. Every other text is written
//! only where its [`canvas::Canvas`] is free.
pub(crate) mod backoff;
mod backoff_captions;
mod captions;
pub(crate) mod cell;
mod client;
mod count_line;
pub(crate) mod head;
mod history;
mod lane;
pub mod legend;
pub(crate) mod log;
pub(crate) mod placed;
mod ruler;
mod side;
mod strip;
mod thin;
pub(crate) mod traffic;
mod variables;

use super::content::lane::Lane;
use super::content::picture::Picture;
use super::content::screen_reader;
use super::layout::Layout;
use super::vm::DiagramVm;
use crate::content::side::Panel;
use crate::geometry::{Point, Rect};
use crate::marks::canvas::Canvas;
use crate::marks::drawing::AnimationTiming;
use crate::marks::mark::{Group, Role};
use crate::request::composition::Composition;
use crate::request::layers::Layer;
use std::rc::Rc;

/// The width of one stroke of the zigzag line between two sides of a partition, and its height.
const ZIGZAG: (usize, i32) = (4, 2);

pub(crate) fn draw(picture: &Picture, layout: &Layout) -> DiagramVm {
    let canvases =
        Vec::from_iter((0..picture.lanes.len()).map(|row| lane::draw(picture, layout, row)));
    let mut overlay = Canvas::new(layout.width, layout.lanes_height());
    let tracks = if picture.has_gutter() { traffic::tracks(picture, layout) } else { Vec::new() };
    traffic::draw_cuts(&mut overlay, picture, layout);
    traffic::draw_routes(&mut overlay, picture, layout, &tracks);
    let label_end = traffic::draw_border_label(&mut overlay, picture, layout, &tracks, &canvases);
    for row in 1..picture.lanes.len() {
        let label_end = label_end.filter(|(border, _)| *border == row);
        overlay.add(border(picture, layout, row, label_end.map(|(_, x)| x)));
    }
    side::draw(&mut overlay, picture, layout);

    let mut ruler = ruler::draw(picture, layout);
    if canvases.iter().any(|canvas| canvas.has_wordless(Role::Snapshot)) {
        ruler::draw_snapshot_key(&mut ruler, picture, layout);
    }

    let lanes = canvases.into_iter().enumerate();
    let mut vm = DiagramVm {
        composition: None,
        look: picture.choices().clone(),
        arrangement: layout.arrangement,
        scale: layout.scale,
        legend_link: ruler::legend_link(picture, layout),
        ruler: Rc::new(ruler.finish(layout.scale)),
        lanes: lanes.map(|(row, canvas)| Rc::new(lane::vm(picture, layout, row, canvas))).collect(),
        overlay: Rc::new(overlay.finish(layout.scale)),
        rings: (0..picture.lanes.len())
            .filter_map(|row| head::ring(picture, layout, row))
            .collect(),
        hovered_column: hovered_column(picture, layout),
        history: history::draw(picture, layout).map(|it| Rc::new(it.finish(layout.scale))),
        messages: Rc::new(traffic::markers(picture, layout, tracks)),
        text: Rc::new(screen_reader::text(picture, &layout.columns.spans())),
        label: picture.locale.get(i18n::keys::PICTURE_LOGS_LABEL).into_owned(),
        scrolls: layout.scrolls,
        subjects: picture.subjects.clone(),
        timing: AnimationTiming::default(),
        network: None,
    };
    vm.composition = Some(composition(picture, layout, &vm));
    vm
}

fn composition(picture: &Picture, layout: &Layout, vm: &DiagramVm) -> Composition {
    let drawings = vm.lanes.iter().map(|lane| &lane.drawing).chain([&*vm.ruler]);
    let has = |role| drawings.clone().flat_map(|it| &it.groups).any(|group| group.role == role);
    let places = [
        (Layer::Commands, layout.columns.cell.size.has_command()),
        (Layer::Evidence, layout.arrangement.has_deleted_row),
        (Layer::Ready, has(Role::Ready)),
        (Layer::Clients, has(Role::Client)),
        (Layer::Traffic, picture.has_every_message()),
        // Without a side panel, a count can be a line of text.
        (Layer::Voters, has(Role::Result)),
    ];
    let placed = places.into_iter().filter_map(|(layer, is_placed)| is_placed.then_some(layer));
    let thin = picture.lanes.iter().filter(|lane| lane.thin.is_some()).flat_map(Lane::members);
    Composition {
        thin: thin.map(|lane| lane.node).collect(),
        folds: layout.columns.folds().to_vec(),
        placed: placed.chain(picture.panels_in(layout.sides).iter().map(Panel::layer)).collect(),
    }
}

/// Returns the upper border of a lane. It starts after the gutter or, if a message's label is on
/// the border, after that label.
fn border(picture: &Picture, layout: &Layout, row: usize, label_end: Option<i32>) -> Group {
    let (start, end) = (label_end.unwrap_or(layout.words.gutter), layout.side_x());
    let y = layout.lanes[row].top;
    if !picture.lanes[row].starts_side {
        let points = vec![Point::new(start, y), Point::new(end, y)];
        return Group::new(Role::Border, row as u64).line("lane-border", points);
    }
    let corners = (start..=end).step_by(ZIGZAG.0).zip([y, y + ZIGZAG.1].into_iter().cycle());
    let points = corners.map(|(x, y)| Point::new(x, y)).collect();
    Group::new(Role::Partition, row as u64).line("partition-border", points)
}

fn hovered_column(picture: &Picture, layout: &Layout) -> Option<Rect> {
    let (index, columns) = (picture.hovered_index?, &layout.columns);
    if index > columns.last || columns.fold_at(index).is_some() {
        return None;
    }
    Some(Rect::new(columns.left(index), 0, columns.cell.width, layout.lanes_height()).grown(2, 0))
}
