//! A count for which there is no side panel.
use super::placed::Placed;
use crate::content::counts::CountColumn;
use crate::content::labels;
use crate::content::style::Tone;
use crate::geometry::Point;
use crate::logs::content::lane::Lane;
use crate::logs::content::picture::Picture;
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Text, ink_of};
use font::Font;
use i18n::{args, keys};

/// Writes the count in the unused row of a lane without a strip, preferably in that of the node
/// that counts.
pub(super) fn draw_in_lane(canvas: &mut Canvas, placed: Placed) {
    let picture = placed.picture;
    let (Some(column), Some(strip)) = (first_count(picture), &placed.rows.strip) else {
        return;
    };
    if host(picture, column).is_some_and(|lane| lane.node == placed.lane.node) {
        draw(canvas, picture, column, strip.words[0]);
    }
}

/// Writes the count in the ruler if no lane has room for it, as when the focus has only followers.
pub(super) fn draw_in_ruler(canvas: &mut Canvas, picture: &Picture, at: Point) {
    if let Some(column) = first_count(picture).filter(|it| host(picture, it).is_none()) {
        draw(canvas, picture, column, at);
    }
}

fn first_count<'a>(picture: &'a Picture) -> Option<&'a CountColumn> {
    picture.side.first()?.counts().first()
}

fn host<'a>(picture: &'a Picture, column: &CountColumn) -> Option<&'a Lane> {
    let owner = column.decision.and_then(|it| it.owner()).map(|(node, _)| node);
    let has_room = |lane: &&Lane| lane.progress.is_none() && lane.thin.is_none();
    picture.lanes.iter().filter(has_room).min_by_key(|lane| Some(lane.node) != owner)
}

/// Writes a count on one line: what it counts, the counted nodes, and the result.
pub(super) fn draw(canvas: &mut Canvas, picture: &Picture, column: &CountColumn, at: Point) {
    let locale = picture.locale;
    let marked = column.marked();
    let nodes = if marked.is_empty() {
        locale.get(keys::PICTURE_VALUE_NONE).into_owned()
    } else {
        labels::nodes(locale, &marked)
    };
    let results = column.verdict.as_ref().map_or(&[][..], |it| &it.lines);
    let line = |(heading_lines, result_lines): (usize, usize)| {
        let name = column.heading[..heading_lines.min(column.heading.len())].join(" ");
        let mut line = locale.format(keys::WORD_LABELLED, args![name, text = nodes]);
        if !results.is_empty() {
            let results = &results[..result_lines.min(results.len())];
            line += &format!(" · {}", results.join(&locale.get(keys::SPOKEN_COMMA)));
        }
        Text::start(line, Font::BOLD, at)
    };
    if let Some(text) = canvas.first_free([(3, 2), (3, 1), (2, 1), (1, 1)].map(line)) {
        let tone = column.verdict.as_ref().map_or(Tone::Neutral, |it| it.tone);
        let group =
            Group::new(Role::Result, canvas.next_id(Role::Result)).title(&column.description);
        canvas.add(group.text(ink_of(tone), text));
    }
}
