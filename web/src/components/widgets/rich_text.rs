//! Renders text with its emphasis, values, keyboard keys and languages.

use model::i18n::Locale;
use model::view_model::learn::lesson::Inline;
use model::view_model::rich_text::Segment;
use std::ops::Range;
use yew::prelude::*;

/// Renders each segment as plain text, `<b>`, `<code>` or `<kbd>`.
pub(crate) fn rich_text(segments: &[Segment]) -> Html {
    let segment = |segment: &Segment| match segment {
        Segment::Plain(text) => unbroken_numbers(text),
        Segment::Strong(text) => html! { <b>{ text.clone() }</b> },
        Segment::Code(text) => html! { <code>{ text.clone() }</code> },
        Segment::Key(text) => html! { <kbd>{ text.clone() }</kbd> },
    };
    segments.iter().map(segment).collect()
}

/// Keeps a number on the line of the word that names it, as in "entry 6".
fn unbroken_numbers(text: &str) -> Html {
    let (mut parts, mut rest) = (Vec::new(), text);
    while let Some(range) = named_number(rest) {
        let (before, named) = (&rest[..range.start], &rest[range.clone()]);
        parts.push(html! { <>{ before }<span class="unbroken">{ named }</span></> });
        rest = &rest[range.end..];
    }
    if parts.is_empty() {
        text.into()
    } else {
        html! { <>{ for parts }{ rest }</> }
    }
}

fn named_number(text: &str) -> Option<Range<usize>> {
    const NAMES: [&str; 7] = ["entry", "entries", "index", "term", "条目", "索引", "任期"];
    text.match_indices(' ').find_map(|(space, _)| {
        let name = NAMES.iter().find(|name| text[..space].ends_with(**name))?;
        let digits = text[space + 1..].bytes().take_while(u8::is_ascii_digit).count();
        (digits > 0).then(|| space - name.len()..space + 1 + digits)
    })
}

/// Renders a text that can quote an error. Errors are in English, so a Chinese page marks them
/// with `lang` for screen readers.
pub(crate) fn with_languages(locale: Locale, text: &str) -> Html {
    if locale == Locale::EN {
        return text.into();
    }
    let (mut parts, mut rest) = (Vec::new(), text);
    while let Some((before, phrase, after)) = english_phrase(rest) {
        parts.push(html! { <>{ before }<span lang="en">{ phrase }</span></> });
        rest = after;
    }
    html! { <>{ for parts }{ rest }</> }
}

/// Splits a text around its first run of several words without Chinese. A single word is a name.
fn english_phrase(text: &str) -> Option<(&str, &str, &str)> {
    /// The blocks of Chinese characters and their punctuation begin here.
    const FIRST_CJK: char = '\u{2e80}';
    let mut runs = text.split(|it| it >= FIRST_CJK).map(str::trim);
    let phrase = runs.find(|run| run.contains(' '))?;
    let (before, after) = text.split_once(phrase)?;
    Some((before, phrase, after))
}

/// Renders a span, and its plain text with `plain`.
pub(crate) fn styled(span: &Inline, plain: fn(&str) -> Html) -> Html {
    match span {
        Inline::Text(text) => plain(text),
        Inline::Emphasis(text) => html! { <em>{ text.clone() }</em> },
        Inline::Strong(text) => {
            // Every second part is a code span.
            let spans = [Inline::Text, Inline::Code];
            let mut parts = Vec::new();
            for (at, part) in text.split('`').enumerate() {
                parts.push(styled(&spans[at % 2](part.to_owned()), plain));
            }
            html! { <strong>{ parts }</strong> }
        }
        Inline::Code(text) => html! { <code>{ text.clone() }</code> },
        Inline::Link { text, to } => {
            html! { <a href={to.clone()} target="_blank" rel="noreferrer">{ text.clone() }</a> }
        }
    }
}
