//! Parses the markup in locale texts.
//!
//! The markup is `**subject**`,
//! `` `value` ``, `[key]`, `‹details›` for the etcd view only, and `«guarantees»` for unmodified
//! Raft only. It is parsed before placeholders are filled, so that values are never mistaken for
//! markup.

use crate::texts::Locale;

/// A run of text with one style.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Piece {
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
pub type Prose = Vec<Piece>;

/// Selects which optional parts of a text are shown.
#[derive(Clone, Copy, Debug, Default)]
pub struct Shown {
    /// Whether to show `‹details›`, which only the etcd view does.
    pub details: bool,
    /// Whether to show `«guarantees»`, which only hold for unmodified Raft.
    pub guarantees: bool,
}

/// Returns the language's separator between two sentences.
pub fn space(locale: Locale) -> Piece {
    Piece::Plain(locale.text("word.space").into_owned())
}

/// The text of a key with its placeholders filled in.
pub fn prose(locale: Locale, shown: Shown, key: &str, args: &[(&str, String)]) -> Prose {
    let text = locale.text(key);
    let mut pieces = Vec::new();
    let mut rest = &*text;
    while let Some(at) = rest.find(['*', '`', '[', '‹', '«']) {
        let (before, marked) = rest.split_at(at);
        pieces.push(Piece::Plain(locale.fill_text(before, args)));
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
        let is_first = pieces
            .iter()
            .all(|piece| *piece == Piece::Plain(String::new()));
        match open {
            "**" => pieces.push(Piece::Strong(filled)),
            "`" => pieces.push(value(locale, filled, is_first)),
            "[" => pieces.push(Piece::Key(filled)),
            "«" if shown.guarantees => pieces.push(Piece::Plain(filled)),
            "‹" if shown.details => pieces.push(Piece::Plain(filled)),
            _ => {}
        }
        rest = after;
    }
    pieces.push(Piece::Plain(locale.fill_text(rest, args)));
    pieces.retain(|piece| *piece != Piece::Plain(String::new()));
    pieces
}

/// A value as typed, or the words for an entry without one.
fn value(locale: Locale, text: String, is_first: bool) -> Piece {
    let is_words = |key: &&str| text.contains(&*locale.text(key));
    match ["told.the_empty", "told.the_change"].iter().any(is_words) {
        true if is_first => {
            let mut text = text;
            if let Some(first) = text.get_mut(..1) {
                first.make_ascii_uppercase();
            }
            Piece::Plain(text)
        }
        true => Piece::Plain(text),
        false => Piece::Code(text),
    }
}

/// Concatenates the segments without their styles.
pub fn plain(pieces: &[Piece]) -> String {
    let text = |piece: &Piece| match piece {
        Piece::Plain(text) | Piece::Strong(text) | Piece::Code(text) | Piece::Key(text) => {
            text.clone()
        }
    };
    pieces.iter().map(text).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::args;

    #[test]
    fn markup_in_a_text_is_parsed_and_in_a_value_is_not() {
        let args = args![node = "n1", value = "**x**=[1]", index = 2];
        let pieces = prose(Locale::EN, Shown::default(), "told.takes", args);
        assert_eq!(pieces[0], Piece::Strong("n1".to_owned()));
        assert!(
            pieces.contains(&Piece::Code("**x**=[1]".to_owned())),
            "{pieces:?}"
        );
        assert_eq!(plain(&pieces), "n1 takes **x**=[1] as entry 2.");
    }
}
