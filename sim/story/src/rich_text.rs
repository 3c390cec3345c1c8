//! Parses the markup in locale texts.
//!
//! The markup is `**subject**`,
//! `` `value` ``, `[key]`, `‹details›` for the etcd view only, and `«guarantees»` for unmodified
//! Raft only. It is parsed before placeholders are filled, so that values are never mistaken for
//! markup.

use crate::i18n::Locale;

#[allow(deprecated)]
pub use crate::compat::{Piece, Prose, Shown};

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
    Segment::Plain(locale.text("word.space").into_owned())
}

/// The text of a key with its placeholders filled in.
pub fn prose(locale: Locale, parts: OptionalParts, key: &str, args: &[(&str, String)]) -> RichText {
    let text = locale.text(key);
    let mut segments = Vec::new();
    let mut rest = &*text;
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
    let is_words = |key: &&str| text.contains(&*locale.text(key));
    match ["told.the_empty", "told.the_change"].iter().any(is_words) {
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
        let segments = prose(Locale::EN, OptionalParts::default(), "told.takes", args);
        assert_eq!(segments[0], Segment::Strong("n1".to_owned()));
        assert!(
            segments.contains(&Segment::Code("**x**=[1]".to_owned())),
            "{segments:?}"
        );
        assert_eq!(plain(&segments), "n1 takes **x**=[1] as entry 2.");
    }
}
