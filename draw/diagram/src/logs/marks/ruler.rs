//! The ruler: the indexes, the folded ranges, and the texts that do not fit in a lane.
use super::client;
use super::count_line;
use super::side;
use super::traffic;
use crate::content::labels;
use crate::content::side::Panel;
use crate::geometry::{Point, Rect};
use crate::logs::content::picture::Picture;
use crate::logs::layout::Layout;
use crate::logs::layout::arrangement::CellSize;
use crate::logs::layout::words::STRIP_GAP;
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Target, Text, ink};
use crate::request::highlights::Highlight;
use crate::request::layers::Layers;
use font::{DIGIT_WIDTH, Font};
use i18n::{args, keys};
use raft_core::Index;

/// The distance from the left edge of the pane to the ruler's texts.
const MARGIN: i32 = 6;
/// The width of the snapshot icon in `draw_snapshot_key`, with the space after it.
const SIGN_WIDTH: i32 = 17;
/// The height of an index's or a range's click target.
const TARGET_HEIGHT: i32 = 16;
const LEGEND_LINK_WIDTH: i32 = 48;
/// The further width of that link while it counts the hidden layers.
const HIDDEN_COUNT_WIDTH: i32 = 24;

pub(super) fn draw(picture: &Picture, layout: &Layout) -> Canvas {
    let (ruler, end) = (&layout.ruler, layout.side_x());
    let mut canvas = Canvas::new(layout.width, ruler.height);
    let bottom = [0, end].map(|x| Point::new(x, ruler.height - 1)).to_vec();
    canvas.add(Group::new(Role::Border, 0).line("lane-border", bottom));
    canvas.reserve(Rect::new(end, 0, layout.width - end, ruler.height));
    side::draw_headings(&mut canvas, picture, layout);
    draw_folds(&mut canvas, picture, layout);
    draw_indexes(&mut canvas, picture, layout);
    if let Some(y) = ruler.label {
        let label_end = traffic::draw_ruler_label(&mut canvas, picture, Point::new(MARGIN, y), end);
        if layout.has_count_in_lane {
            count_line::draw_in_ruler(&mut canvas, picture, Point::new(label_end + MARGIN, y));
        }
    }
    draw_keys_and_client(&mut canvas, picture, layout);
    for (column, y) in picture.side.iter().flat_map(Panel::counts).zip(&ruler.counts) {
        count_line::draw(&mut canvas, picture, column, Point::new(MARGIN, *y));
    }
    canvas
}

/// Returns the area of the link to the legend, which starts the line of the keys.
pub(super) fn legend_link(picture: &Picture, layout: &Layout) -> Option<Rect> {
    let top = layout.ruler.key? - TARGET_HEIGHT / 2;
    let has_count = picture.choices().hidden != Layers::NONE;
    let width = LEGEND_LINK_WIDTH + if has_count { HIDDEN_COUNT_WIDTH } else { 0 };
    picture.has_legend_link.then(|| Rect::new(MARGIN, top, width, TARGET_HEIGHT))
}

fn draw_folds(canvas: &mut Canvas, picture: &Picture, layout: &Layout) {
    let columns = &layout.columns;
    for &(first, last) in columns.folds() {
        let at = Point::new(columns.centre(first), layout.ruler.indexes);
        let text = Text::centred(labels::range((first, last)), Font::PLAIN, at);
        let action = picture.locale.format(keys::PICTURE_LOGS_EXPAND, args![first, last]);
        let group = Group::new(Role::Fold, first)
            .title(&format!("{}: {action}", text.words))
            .target(Some(Target::Expand(first, last)));
        let area = Rect::around(at, (text.area.width + 1) / 2, TARGET_HEIGHT / 2);
        canvas.add(group.rect("hit-area", area, 4).text(ink::FAINT, text));
    }
}

/// Draws the indexes, or only every n-th if the columns are too narrow. For a question that asks
/// for an index, they continue past the end of the logs as far as there is room.
fn draw_indexes(canvas: &mut Canvas, picture: &Picture, layout: &Layout) {
    let (columns, y) = (&layout.columns, layout.ruler.indexes);
    let pitch = columns.cell.pitch;
    let label_width = columns.last.to_string().len() as i32 * DIGIT_WIDTH + 4;
    let stride = ((label_width + pitch - 1) / pitch) as Index;
    let free_columns = ((layout.side_x() - columns.left(columns.last + 1)) / pitch).max(0) as Index;
    let past_end = if picture.has_index_question() { free_columns } else { 0 };
    let spans = columns.unfolded((1, columns.last)).into_iter();
    for index in spans.chain([(columns.last + 1, columns.last + past_end)]).flat_map(|(a, b)| a..=b)
    {
        let past_last = columns.left(index) + columns.cell.width / 2;
        let at =
            Point::new(if index <= columns.last { columns.centre(index) } else { past_last }, y);
        let answer = picture.answers.iter().find(|it| it.0 == index).map(|it| it.1);
        let font = if answer.is_some() { Font::BOLD } else { Font::PLAIN };
        let text = Text::centred(index.to_string(), font, at);
        let is_between_folds =
            [index - 1, index + 1].iter().all(|it| columns.fold_at(*it).is_some());
        let is_printed = index.is_multiple_of(stride) || is_between_folds;
        if !is_printed || !canvas.is_free(text.area.grown(-1, 0)) {
            continue;
        }
        let mut group = Group::new(Role::Index, index);
        if picture.asks_index {
            // The column after the last entry can be narrower than a cell.
            let reach = (columns.cell.width / 2).min(layout.side_x() - at.x);
            let area = Rect::around(at, reach.max(text.area.width / 2 + 1), TARGET_HEIGHT / 2);
            group = group.target(Some(Target::Answer(index))).rect("hit-area", area, 4);
        }
        canvas.add(match answer {
            Some(Highlight::Incorrect) => group.text("ink-bad is-wrong", text),
            Some(_) => group.lit_text(text),
            None => group.text(ink::FAINT, text),
        });
    }
    let gap = if layout.is_narrow() { 3 } else { STRIP_GAP };
    let name = picture.locale.get(keys::PICTURE_LOGS_INDEX);
    let name = Text::end(name, Font::PLAIN, Point::new(columns.x - gap, y));
    if columns.last > 0 && canvas.is_free(name.area) {
        canvas.add(Group::new(Role::Key, 0).text(ink::FAINT, name));
    }
}

/// Draws whose `Progress` the strips show, what the numbers in the cells are, and the client. A key
/// is left out if the client needs its room.
fn draw_keys_and_client(canvas: &mut Canvas, picture: &Picture, layout: &Layout) {
    let (ruler, columns) = (&layout.ruler, &layout.columns);
    let link = legend_link(picture, layout);
    let has_titles = layout.lanes.iter().flat_map(|it| &it.rows.strip).any(|it| it.owner.is_some());
    let mut wordings = Vec::new();
    if let (Some(key), false) = (&picture.progress_key, has_titles) {
        wordings.push((3, key.clone()));
    }
    if columns.cell.size != CellSize::Full && columns.last_entry > 0 {
        wordings.push((1, picture.locale.get(keys::PICTURE_LOGS_NO_COMMANDS).into_owned()));
    }
    // Where the client can start: at the start of the line, or after one of the keys.
    let mut starts = vec![link.map_or(MARGIN, |it| it.right() + 2 * MARGIN)];
    let mut texts = Vec::new();
    for ((id, words), y) in wordings.into_iter().zip(ruler.key.into_iter().cycle()) {
        let text = Text::start(words, Font::PLAIN, Point::new(starts[starts.len() - 1], y));
        starts.push(text.area.right() + 2 * MARGIN);
        texts.push((id, text));
    }
    if ruler.client != ruler.key {
        starts = vec![MARGIN];
    }
    let lanes =
        picture.lanes.iter().zip(&layout.lanes).filter(|(_, place)| place.rows.foot.is_none());
    let latest = lanes.filter_map(|(lane, _)| lane.client.as_ref()).max_by_key(|it| it.called);
    let client_at = |x: &i32| client::on_one_line(canvas, latest?, Point::new(*x, ruler.client?));
    if let Some(client) = starts.iter().rev().find_map(client_at) {
        canvas.add(client);
    }
    for (id, text) in texts {
        if text.area.right() <= layout.side_x() && !canvas.is_taken(text.area) {
            canvas.add(Group::new(Role::Key, id).text(ink::FAINT, text));
        }
    }
    link.into_iter().for_each(|area| canvas.reserve(area));
}

/// Adds a legend for the block of compacted entries, for when the block is too narrow for its text.
pub(super) fn draw_snapshot_key(canvas: &mut Canvas, picture: &Picture, layout: &Layout) {
    let words = picture.locale.get(keys::PICTURE_LOGS_COMPACTED_SHORT);
    let y = layout.ruler.key.unwrap_or(layout.ruler.indexes);
    // Put the legend at one end of the ruler, because beside an index it would seem to describe it.
    let is_corner_free = layout.columns.cell.size == CellSize::Full;
    let x = if is_corner_free && !picture.has_legend_link { 2 * MARGIN } else { layout.side_x() };
    let mut place = Text::start(&*words, Font::PLAIN, Point::new(x, y));
    place.area.width += SIGN_WIDTH;
    if let Some(Text { area, .. }) = canvas.nearest_free(place, MARGIN) {
        let sample = Rect::around(Point::new(area.x + MARGIN, y), 5, 5);
        let group = Group::new(Role::Key, 2).rect("snapshot__box", sample, 2);
        let text = Text::start(words, Font::PLAIN, Point::new(area.x + SIGN_WIDTH, y));
        canvas.add(group.text(ink::FAINT, text));
    }
}
