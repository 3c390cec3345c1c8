//! Turns a slide's text into the paragraphs of a picture.
use activity::lecture::markdown::{TextBlock, visible_text};
use course::lesson::Inline;
use std::ops::Range;

/// A text that starts on a line of its own.
pub(super) struct Paragraph {
    pub style: LineStyle,
    pub text: String,
    /// The number of list items that the paragraph is nested in.
    pub depth: i32,
    /// Whether the text starts with a bullet or a number.
    pub is_item: bool,
    /// The style of each part of the text, with its range of bytes.
    spans: Vec<(SpanStyle, Range<usize>)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpanStyle {
    Plain,
    Emphasis,
    Strong,
    Code,
    Link,
}

impl Paragraph {
    pub(super) fn new(style: LineStyle, text: String) -> Self {
        let spans = vec![(SpanStyle::Plain, 0..text.len())];
        Paragraph { style, text, depth: 0, is_item: false, spans }
    }

    pub(super) fn all_of(blocks: &[TextBlock], style: LineStyle) -> Vec<Self> {
        let mut all = Vec::new();
        for block in blocks {
            match block {
                TextBlock::Paragraph(spans) => all.push(Self::styled(style, String::new(), spans)),
                TextBlock::Code(code) => all.push(Self::new(LineStyle::Code, code.clone())),
                TextBlock::List { start, items } => {
                    for (at, item) in items.iter().enumerate() {
                        let bullet = format!("{} ", item.sign.unwrap_or('•'));
                        let marker = start.map_or(bullet, |it| format!("{}. ", it + at));
                        all.push(Self::styled(style, marker, &item.spans));
                        for nested in Self::all_of(&item.nested, style) {
                            all.push(Paragraph { depth: nested.depth + 1, ..nested });
                        }
                    }
                }
            }
        }
        all
    }

    fn styled(style: LineStyle, marker: String, spans: &[Inline]) -> Self {
        let mut paragraph = Paragraph { is_item: !marker.is_empty(), ..Self::new(style, marker) };
        for span in spans {
            let style = match span {
                Inline::Text(_) => SpanStyle::Plain,
                Inline::Emphasis(_) => SpanStyle::Emphasis,
                Inline::Strong(_) => SpanStyle::Strong,
                Inline::Code(_) => SpanStyle::Code,
                Inline::Link { .. } => SpanStyle::Link,
            };
            let start = paragraph.text.len();
            paragraph.text += &visible_text(span);
            paragraph.spans.push((style, start..paragraph.text.len()));
        }
        paragraph
    }

    /// Returns the styled parts of a range of the text.
    pub(super) fn spans_in(&self, line: Range<usize>) -> Vec<(SpanStyle, String)> {
        let part = |(style, span): &(SpanStyle, Range<usize>)| {
            let shared = span.start.max(line.start)..span.end.min(line.end);
            (!shared.is_empty()).then(|| (*style, self.text[shared].to_owned()))
        };
        self.spans.iter().filter_map(part).collect()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineStyle {
    /// The heading of a title slide.
    Title,
    Headline,
    Note,
    /// A note in bold type.
    Strong,
    /// A note in a monospaced font, whose spaces matter.
    Code,
}
