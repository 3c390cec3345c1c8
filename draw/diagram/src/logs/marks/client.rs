//! A client: under its node in a tall lane, and otherwise in the ruler.
use super::placed::Placed;
use crate::content::client::Client;
use crate::content::style::Tone;
use crate::geometry::Point;
use crate::logs::layout::rows::TEXT_LINE;
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Text, ink, ink_of};
use crate::marks::symbol::Symbol;
use font::Font;

/// The distance from the centre of the laptop icon to the text after it.
const LAPTOP_REACH: i32 = 16;
/// How far the first line of text is above the centre of the laptop icon.
const FIRST_LINE_RISE: i32 = 5;
/// Two lines of Chinese would touch at the usual distance.
const LINE_PITCH: i32 = TEXT_LINE + 1;

fn laptop(client: &Client, at: Point) -> Group {
    Group::new(Role::Client, 0).title(&client.description).symbol("laptop", Symbol::Laptop, at)
}

fn with_result(group: Group, client: &Client, result: Text) -> Group {
    if client.is_lit { group.lit_text(result) } else { group.text(ink_of(client.tone), result) }
}

/// Draws the client under its node, with an arrow for the request and, once the node has responded,
/// an arrow for the response.
pub(super) fn draw_in_lane(canvas: &mut Canvas, placed: Placed) {
    let (Some(client), Some(y)) = (&placed.lane.client, placed.rows.foot) else {
        return;
    };
    let words = &placed.layout.words;
    let (x, top, bottom) = (words.disc_x, placed.rows.disc + words.disc_radius + 5, y - 10);
    let arrow = |group: Group, class, from: Point, tip: Point| {
        let degrees = if tip.y < from.y { -90 } else { 90 };
        let shaft_end = Point::new(tip.x, tip.y - 3 * (tip.y - from.y).signum());
        group.line(class, vec![from, shaft_end]).arrowhead(class, tip, degrees)
    };
    let offset = if client.has_response { 4 } else { 0 };
    let mut group = laptop(client, Point::new(x, y));
    group = arrow(
        group,
        "exchange__request",
        Point::new(x - offset, bottom),
        Point::new(x - offset, top),
    );
    if client.has_response {
        let class =
            if client.tone == Tone::Bad { "exchange__failure" } else { "exchange__response" };
        group = arrow(group, class, Point::new(x + offset, top), Point::new(x + offset, bottom));
    }
    let first_y = y - FIRST_LINE_RISE;
    // The Ready line shares this row and starts at the first column, so the text must end there.
    let end = if placed.lane.ready.is_empty() { placed.layout.side_x() } else { words.log_x } - 4;
    let line = |wordings: &[String], font, y| {
        let texts = wordings.iter().map(|it| Text::start(it, font, Point::new(words.head_x, y)));
        canvas.first_free(texts.filter(|text| text.area.right() <= end))
    };
    if let Some(sent) = line(&client.sent, Font::PLAIN, first_y) {
        group = group.text(ink::SOFT, sent);
    }
    if let Some(result) = line(&client.result, Font::BOLD, first_y + LINE_PITCH) {
        group = with_result(group, client, result);
    }
    canvas.add(group);
}

/// Returns the client on one line from `start`, in the longest wording that fits.
pub(super) fn on_one_line(canvas: &Canvas, client: &Client, start: Point) -> Option<Group> {
    let laptop_at = Point::new(start.x + LAPTOP_REACH - 4, start.y - 1);
    let at = Point::new(laptop_at.x + LAPTOP_REACH, start.y);
    for result in &client.result {
        for sent in &client.sent_to {
            let sent = Text::start(sent, Font::PLAIN, at);
            let result = Text::start(result, Font::BOLD, Point::new(sent.area.right() + 4, at.y));
            let mut line = sent.area;
            line.width = result.area.right() + 4 - line.x;
            if canvas.is_free(line) && !canvas.is_taken(Symbol::Laptop.area(laptop_at)) {
                let group = laptop(client, laptop_at).text(ink::SOFT, sent);
                return Some(with_result(group, client, result));
            }
        }
    }
    None
}
