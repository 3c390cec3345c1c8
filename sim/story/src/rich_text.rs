//! Parses the markup in locale texts.
//!
//! | Markup | Meaning |
//! |---|---|
//! | `**n1**` | the subject of the sentence |
//! | `` `x=1` `` | a value |
//! | `[Space]` | a keyboard key |
//! | `‹…›` | details that only the etcd view shows |
//! | `«…»` | guarantees that only hold for unmodified Raft |
//!
//! Markup is parsed before placeholders are filled, so that values are never mistaken for it.

use crate::i18n::Locale;
use crate::keys::{self, Key};

#[allow(deprecated)]
pub use crate::compat::{Piece, Prose, Shown, prose};

/// A run of text with one style.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Segment {
    /// Text without a style.
    Plain(String),
    /// The subject of the sentence.
    Strong(String),
    /// A value as the user typed it.
    Code(String),
    /// The name of a keyboard key.
    Key(String),
}

/// A text as a sequence of styled segments.
pub type RichText = Vec<Segment>;

/// Selects which optional parts of a text are shown.
#[derive(Clone, Copy, Debug, Default)]
pub struct OptionalParts {
    /// Whether to show `‹details›`, which only the etcd view does.
    pub details: bool,
    /// Whether to show `«guarantees»`, which only hold for unmodified Raft.
    pub guarantees: bool,
}

/// Returns the language's separator between two sentences.
pub fn space(locale: Locale) -> Segment {
    Segment::Plain(locale.get(keys::WORD_SPACE).into_owned())
}

/// Concatenates sentences with the language's separator between them.
pub(crate) fn join_sentences(
    locale: Locale,
    sentences: impl Iterator<Item = RichText>,
) -> RichText {
    let mut segments = RichText::new();
    for sentence in sentences {
        if !segments.is_empty() {
            segments.push(space(locale));
        }
        segments.extend(sentence);
    }
    segments
}

/// Parses the markup in the text of `key` and fills in its placeholders from `args`.
pub fn render(locale: Locale, parts: OptionalParts, key: Key, args: &[(&str, String)]) -> RichText {
    render_template(locale, parts, &locale.get(key), args)
}

/// Parses the markup in `template` and fills in its placeholders from `args`.
pub(crate) fn render_template(
    locale: Locale,
    parts: OptionalParts,
    template: &str,
    args: &[(&str, String)],
) -> RichText {
    let mut segments = Vec::new();
    let mut rest = template;
    while let Some(at) = rest.find(['*', '`', '[', '‹', '«']) {
        let (before, marked) = rest.split_at(at);
        segments.push(Segment::Plain(locale.fill_text(before, args)));
        let (open, close): (&str, &str) = match marked.chars().next() {
            Some('*') => ("**", "**"),
            Some('`') => ("`", "`"),
            Some('[') => ("[", "]"),
            Some('«') => ("«", "»"),
            _ => ("‹", "›"),
        };
        let inner = marked.strip_prefix(open).unwrap_or_default();
        let (inner, after) = inner.split_once(close).unwrap_or((inner, ""));
        let filled = locale.fill_text(inner, args);
        let is_first = segments
            .iter()
            .all(|segment| *segment == Segment::Plain(String::new()));
        match open {
            "**" => segments.push(Segment::Strong(filled)),
            "`" => segments.push(value(locale, filled, is_first)),
            "[" => segments.push(Segment::Key(filled)),
            "«" if parts.guarantees => segments.push(Segment::Plain(filled)),
            "‹" if parts.details => segments.push(Segment::Plain(filled)),
            _ => {}
        }
        rest = after;
    }
    segments.push(Segment::Plain(locale.fill_text(rest, args)));
    segments.retain(|segment| *segment != Segment::Plain(String::new()));
    segments
}

/// A value as typed, or the words for an entry without one.
fn value(locale: Locale, text: String, is_first: bool) -> Segment {
    let is_words = |key: &Key| text.contains(&*locale.get(*key));
    match [keys::TOLD_THE_EMPTY, keys::TOLD_THE_CHANGE]
        .iter()
        .any(is_words)
    {
        true if is_first => {
            let mut text = text;
            if let Some(first) = text.get_mut(..1) {
                first.make_ascii_uppercase();
            }
            Segment::Plain(text)
        }
        true => Segment::Plain(text),
        false => Segment::Code(text),
    }
}

/// Concatenates the segments without their styles.
pub fn plain(segments: &[Segment]) -> String {
    let text = |segment: &Segment| match segment {
        Segment::Plain(text) | Segment::Strong(text) | Segment::Code(text) | Segment::Key(text) => {
            text.clone()
        }
    };
    segments.iter().map(text).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::args;

    #[test]
    fn markup_in_a_text_is_parsed_and_in_a_value_is_not() {
        let args = args![node = "n1", value = "**x**=[1]", index = 2];
        let segments = render(Locale::EN, OptionalParts::default(), keys::TOLD_TAKES, args);
        assert_eq!(segments[0], Segment::Strong("n1".to_owned()));
        assert!(
            segments.contains(&Segment::Code("**x**=[1]".to_owned())),
            "{segments:?}"
        );
        assert_eq!(plain(&segments), "n1 takes **x**=[1] as entry 2.");
    }
}
