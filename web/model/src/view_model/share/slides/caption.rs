//! Breaks a caption into lines, because SVG text does not wrap.
use super::paragraph::{LineStyle, Paragraph, SpanStyle};
use super::{SIDE_MARGIN, SLIDE};
use diagram::Point;

/// Pairs of font sizes for the headline and the note, in the order in which they are tried. The
/// last two pairs are for text that a lecturer has written, which can be far longer than a card's
/// text.
const FONTS: [(i32, i32); 8] =
    [(30, 24), (30, 22), (30, 20), (26, 18), (22, 16), (18, 14), (16, 11), (14, 9)];
const MIN_CODE_FONT: i32 = 12;
/// The space above the first line and below the last.
const PADDING: i32 = 8;
const PARAGRAPH_GAP: i32 = 4;
/// The gap between paragraphs in a column beside the diagram. It is larger, because short lines
/// make the end of a paragraph harder to see.
const COLUMN_PARAGRAPH_GAP: i32 = 12;
/// The estimated widths of characters, in hundredths of the font size. The estimates are high,
/// because an office program substitutes its own font.
const NARROW_WIDTH: i32 = 56;
const CAPITAL_WIDTH: i32 = 76;
const WIDE_WIDTH: i32 = 100;
/// Chinese punctuation that must not start a line.
const CLOSING: &str = "，。、；：！？）”";

/// A line of a caption.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CaptionLineVm {
    pub text: String,
    /// The same text in styled parts.
    pub spans: Vec<(SpanStyle, String)>,
    /// The distance from the left edge of the caption.
    pub indent: i32,
    /// The distance from the top of the picture.
    pub baseline: i32,
    pub font: i32,
    pub style: LineStyle,
}

pub(super) struct Caption {
    pub lines: Vec<CaptionLineVm>,
    /// The height that the text needs beyond its room.
    pub overflow: i32,
}

/// Lays out the text from `corner` in the largest fonts that fit above `bottom`, or else in the
/// smallest.
pub(super) fn lay_out(text: &[Paragraph], corner: Point, bottom: i32) -> Caption {
    let width = (SLIDE.width - 2.0 * SIDE_MARGIN) as i32 - corner.x;
    let gap = if corner.x > 0 { COLUMN_PARAGRAPH_GAP } else { PARAGRAPH_GAP };
    let (mut lines, mut overflow) = (Vec::new(), 0);
    for (headline_font, note_font) in FONTS {
        lines.clear();
        let mut top = corner.y + PADDING;
        for paragraph in text {
            let font = match paragraph.style {
                LineStyle::Title => 2 * headline_font,
                LineStyle::Headline => headline_font,
                LineStyle::Note | LineStyle::Strong => note_font,
                LineStyle::Code => note_font.min(code_font(&paragraph.text, width)),
            };
            top = add_lines(&mut lines, paragraph, font, width, top);
            top += if paragraph.is_item { PARAGRAPH_GAP } else { gap };
        }
        overflow = lines.last().map_or(0, |last| (last.baseline + PADDING - bottom).max(0));
        if overflow == 0 {
            break;
        }
    }
    Caption { lines, overflow }
}

/// Adds the lines of a paragraph that starts at y = `top`, and returns the y at which it ends.
fn add_lines(
    lines: &mut Vec<CaptionLineVm>,
    paragraph: &Paragraph,
    font: i32,
    width: i32,
    mut top: i32,
) -> i32 {
    let (style, mut indent, mut end) = (paragraph.style, paragraph.depth * font, 0);
    let hanging_indent = indent + if paragraph.is_item { font * 3 / 4 } else { 0 };
    let max_width = (width - hanging_indent) * 100 / font;
    for line in paragraph.text.lines().flat_map(|line| wrap(line, max_width)) {
        let text = if style == LineStyle::Code { line } else { line.trim_ascii().to_owned() };
        let start = end + paragraph.text[end..].find(&text).unwrap_or(0);
        end = start + text.len();
        let spans = paragraph.spans_in(start..end);
        lines.push(CaptionLineVm { text, spans, indent, baseline: top + font, font, style });
        top += font * 5 / 4;
        indent = hanging_indent;
    }
    top
}

/// Returns the largest font size at which no line of `code` wraps, but at least `MIN_CODE_FONT`.
fn code_font(code: &str, width: i32) -> i32 {
    let longest = code.lines().map(|line| line.chars().count()).fold(1, usize::max);
    (width * 100 / CAPITAL_WIDTH / longest as i32).max(MIN_CODE_FONT)
}

/// Wraps a line after a space or before a Chinese character. A word is split only if it is longer
/// than a line. `max_width` is in hundredths of the font size.
fn wrap(text: &str, max_width: i32) -> Vec<String> {
    if text.trim().is_empty() {
        return vec![String::new()];
    }
    let is_wide = |c: char| c >= '\u{2e80}';
    let width = |c: char| match c {
        'M' | 'W' | 'm' | 'w' | '@' | '%' => WIDE_WIDTH,
        _ if c.is_ascii_uppercase() || c.is_ascii_digit() => CAPITAL_WIDTH,
        _ if c.is_ascii() => NARROW_WIDTH,
        _ => WIDE_WIDTH,
    };
    let mut lines = Vec::new();
    let (mut line, mut last_break) = (String::new(), 0);
    for c in text.chars() {
        if line.ends_with(char::is_whitespace) || (is_wide(c) && !CLOSING.contains(c)) {
            last_break = line.len();
        }
        if line.chars().chain([c]).map(width).sum::<i32>() > max_width {
            let at = Some(std::mem::take(&mut last_break)).filter(|at| *at > 0);
            let rest = line.split_off(at.unwrap_or(line.len()));
            lines.push(std::mem::replace(&mut line, rest));
        }
        line.push(c);
    }
    lines.push(line);
    let trimmed = lines.iter().map(|line| line.trim_end().to_owned());
    trimmed.filter(|line| !line.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lay_out(headline: &str, note: &str) -> Vec<CaptionLineVm> {
        let text = [
            Paragraph::new(LineStyle::Headline, headline.to_owned()),
            Paragraph::new(LineStyle::Note, note.to_owned()),
        ];
        super::lay_out(&text, Point::new(0, 604), 720).lines
    }

    #[test]
    fn a_long_caption_wraps_without_losing_text_or_splitting_a_word() {
        for (sentence, separator) in [("n3 rejects the entries. ", " "), ("跟随者拒绝了条目。", "")]
        {
            let text = sentence.repeat(8);
            let lines = Vec::from_iter(lay_out(&text, "").into_iter().map(|line| line.text));
            assert!(lines.len() > 1);
            assert_eq!(lines.join(separator), text.trim());
        }
    }

    #[test]
    fn a_line_of_the_widest_letters_stays_on_the_slide() {
        for line in lay_out(&format!("n1 appends k={} to its log.", "W".repeat(40)), "") {
            let ems = line.text.chars().map(|c| if c == 'W' { 1.0 } else { 0.5 }).sum::<f64>();
            assert!(ems * f64::from(line.font) <= SLIDE.width - 2.0 * SIDE_MARGIN, "{line:?}");
        }
    }
}
