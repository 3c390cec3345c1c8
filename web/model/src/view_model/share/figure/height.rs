//! The height of a figure's iframe. A host page cannot ask a file for it, so it is computed from
//! the sizes in `static/figure.css`.

use super::{FigureVm, MIN_WIDE_WIDTH, StopVm};
use crate::view_model::inspect::source::figure::CodeVm;
use diagram::Font;

/// The narrowest figure, in CSS pixels.
const MIN_WIDTH: i32 = 360;
/// The border and the paddings on both sides of a text.
const AROUND_TEXT: i32 = 34;
/// The border, the paddings and the controls, in the wide and in the narrow layout.
const AROUND_STOPS: [i32; 2] = [84, 112];
/// The padding and the border of the code.
const AROUND_CODE: i32 = 17;
/// The font and the line height of a headline, and of the other sentences.
const HEADLINE: (Font, i32) = (Font { size: 16, is_bold: true }, 22);
const NOTE: (Font, i32) = (Font { size: 14, is_bold: false }, 20);
/// The width of a character of the code in tenths of a pixel, and its line height.
const CODE: (i32, i32) = (72, 18);
/// The least space between a line of code and its values, in characters.
const VALUES_GAP: usize = 3;

/// Returns the height that shows all of a figure at every width.
pub(super) fn of_frame([wide, narrow]: [&FigureVm; 2], caption: &str) -> i32 {
    let height = |figure: &FigureVm, width: i32, around: i32| {
        let room = width - AROUND_TEXT;
        let stops = figure.stops.iter().map(|stop| of_stop(stop, room)).max().unwrap_or(0);
        let notes = [caption, figure.warning.as_deref().unwrap_or_default()];
        around + stops + notes.map(|note| of_text(note, NOTE, room)).iter().sum::<i32>()
    };
    let wide = height(wide, MIN_WIDE_WIDTH as i32, AROUND_STOPS[0]);
    wide.max(height(narrow, MIN_WIDTH, AROUND_STOPS[1]))
}

fn of_stop(stop: &StopVm, room: i32) -> i32 {
    let code = stop.code.as_ref().map_or(0, |code| of_code(code, room));
    let words = of_text(&stop.headline, HEADLINE, room) + of_text(&stop.reason, NOTE, room);
    stop.picture.size().1 + code + words
}

/// Chinese has no spaces, so a "word" can be longer than a line.
fn of_text(text: &str, (font, line_height): (Font, i32), room: i32) -> i32 {
    let lines = font.wrap(text, room).into_iter().map(|line| 1 + (font.width(&line) - 1) / room);
    lines.sum::<i32>() * line_height
}

/// The values follow their code, or else take the next lines.
fn of_code(code: &CodeVm, room: i32) -> i32 {
    let per_line = (room * 10 / CODE.0) as usize;
    let of_line = |indentation: usize, code: &str, values: &str| {
        if indentation + length(code) + VALUES_GAP + length(values) <= per_line {
            return 1;
        }
        lines(code, per_line.saturating_sub(indentation)) + lines(values, per_line)
    };
    let link = code.go_link.as_ref().map_or("", |(label, _)| label);
    let head = of_line(0, &format!("{} {}", code.name, code.origin), link);
    let body = code.lines.iter().map(|it| of_line(it.indentation.len(), &it.code, &it.values));
    AROUND_CODE + (head + body.sum::<usize>()) as i32 * CODE.1
}

/// Returns the width of a monospaced text in characters. Those of other fonts can take two.
fn length(text: &str) -> usize {
    text.chars().map(|it| if it.is_ascii() { 1 } else { 2 }).sum()
}

/// Returns the number of lines of a monospaced text, which breaks at its spaces.
fn lines(text: &str, per_line: usize) -> usize {
    let (per_line, mut lines, mut used) = (per_line.max(1), 0, usize::MAX);
    for word in text.split_whitespace().map(length) {
        if used.saturating_add(1 + word) <= per_line {
            used += 1 + word;
        } else {
            (lines, used) = (lines + word.div_ceil(per_line), (word - 1) % per_line + 1);
        }
    }
    lines
}
