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

use crate::Locale;
use crate::keys::{self, Key};
use bilingual::template::is_chinese;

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

/// How the value of a placeholder in backticks is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueKind {
    /// Data, such as `x=1`. It is shown unchanged, as code.
    Literal,
    /// Words that describe an entry without data, such as "the no-op entry". They are shown as
    /// plain text, and capitalized at the start of a sentence.
    Phrase,
}

/// Returns the language's separator between two sentences.
pub fn space(locale: Locale) -> Segment {
    Segment::Plain(locale.get(keys::WORD_SPACE).into_owned())
}

/// Concatenates sentences with the language's separator between them.
pub fn join_sentences(locale: Locale, sentences: impl Iterator<Item = RichText>) -> RichText {
    let mut segments = RichText::new();
    for sentence in sentences.filter(|sentence| !sentence.is_empty()) {
        if !segments.is_empty() {
            segments.push(space(locale));
        }
        segments.extend(sentence);
    }
    segments
}

/// Parses the markup in the text of `key` and fills in its placeholders from `args`.
///
/// `kind_of` returns the kind of the value for a placeholder name. It is called for placeholders
/// in backticks.
pub fn render(
    locale: Locale,
    parts: OptionalParts,
    key: Key,
    args: &[(&str, String)],
    kind_of: &dyn Fn(&str) -> ValueKind,
) -> RichText {
    render_template(locale, parts, &locale.get(key), args, kind_of)
}

/// Like [`render`], but takes the text itself instead of its key.
pub fn render_template(
    locale: Locale,
    parts: OptionalParts,
    template: &str,
    args: &[(&str, String)],
    kind_of: &dyn Fn(&str) -> ValueKind,
) -> RichText {
    let mut segments = Vec::new();
    let mut rest = template;
    while let Some(at) = rest.find(['*', '`', '[', '‹', '«']) {
        let (before, marked) = rest.split_at(at);
        push_plain(&mut segments, locale.fill_text(before, args));
        let (open, close): (&str, &str) = match marked.chars().next() {
            Some('*') => ("**", "**"),
            Some('`') => ("`", "`"),
            Some('[') => ("[", "]"),
            Some('«') => ("«", "»"),
            _ => ("‹", "›"),
        };
        let inner = marked.strip_prefix(open).unwrap_or_default();
        let (inner, mut after) = inner.split_once(close).unwrap_or((inner, ""));
        let mut filled = locale.fill_text(inner, args);
        match open {
            "**" => {
                // A full-width quotation mark has its own space.
                if let Some(Segment::Plain(text)) = segments.last_mut()
                    && filled.starts_with('“')
                    && text.strip_suffix(' ').is_some_and(|it| it.ends_with(is_chinese))
                {
                    text.pop();
                }
                segments.push(Segment::Strong(filled));
            }
            "`" if placeholder_name(inner).map(kind_of) == Some(ValueKind::Phrase) => {
                if segments.is_empty() {
                    capitalize(&mut filled);
                }
                // Chinese puts spaces around code, but not between two Chinese words.
                let is_wide = |c: char| !c.is_ascii();
                let so_far = plain(&segments);
                if let Some(Segment::Plain(text)) = segments.last_mut()
                    && so_far.strip_suffix(' ').is_some_and(|it| it.ends_with(is_wide))
                    && filled.starts_with(is_wide)
                {
                    text.pop();
                }
                if let Some(next) = after.strip_prefix(' ')
                    && next.starts_with(is_wide)
                    && filled.ends_with(is_wide)
                {
                    after = next;
                }
                push_plain(&mut segments, filled);
            }
            "`" => segments.push(Segment::Code(filled)),
            "[" => segments.push(Segment::Key(filled)),
            "«" if parts.guarantees => push_plain(&mut segments, filled),
            "‹" if parts.details => push_plain(&mut segments, filled),
            // The omitted part separated a number or a name from the next Chinese word.
            _ if after.starts_with(char::is_alphabetic)
                && after.starts_with(is_chinese)
                && plain(&segments).ends_with(|c: char| c.is_ascii_alphanumeric()) =>
            {
                push_plain(&mut segments, " ".to_owned());
            }
            _ => {}
        }
        rest = after;
    }
    push_plain(&mut segments, locale.fill_text(rest, args));
    segments
}

/// Removes the spaces between Chinese words and the placeholder `name`, if its value `phrase` is
/// Chinese at that end. Templates have these spaces because the value can also be a Latin name.
pub fn close_up(template: &str, name: &str, phrase: &str) -> String {
    let placeholder = format!("%{{{name}}}");
    let Some((mut before, mut after)) = template.split_once(&placeholder) else {
        return template.to_owned();
    };
    if phrase.starts_with(is_chinese) && before.trim_end().ends_with(is_chinese) {
        before = before.trim_end();
    }
    if phrase.ends_with(is_chinese) && after.trim_start().starts_with(is_chinese) {
        after = after.trim_start();
    }
    format!("{before}{placeholder}{}", close_up(after, name, phrase))
}

/// Appends `text` as a plain segment unless it is empty.
fn push_plain(segments: &mut RichText, text: String) {
    if !text.is_empty() {
        segments.push(Segment::Plain(text));
    }
}

/// Returns `name` if `text` is exactly one placeholder, `%{name}`.
fn placeholder_name(text: &str) -> Option<&str> {
    text.strip_circumfix("%{", '}')
}

/// Converts the first character to upper case if it is an ASCII letter.
fn capitalize(text: &mut str) {
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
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
        let segments =
            render(Locale::EN, OptionalParts::default(), keys::TOLD_TAKES, args, &|_| {
                ValueKind::Literal
            });
        assert_eq!(segments[0], Segment::Strong("n1".to_owned()));
        assert!(segments.contains(&Segment::Code("**x**=[1]".to_owned())), "{segments:?}");
        assert_eq!(plain(&segments), "n1 appends **x**=[1] to its log as entry 2.");
    }

    #[test]
    fn a_chinese_phrase_has_no_spaces_next_to_chinese_words() {
        let text = |template, value: &str, kind| {
            let (parts, args) = (OptionalParts::default(), args![value = value]);
            plain(&render_template(Locale::EN, parts, template, args, &|_| kind))
        };
        let sends = "把 `%{value}` 发给 n2";
        assert_eq!(text(sends, "空条目", ValueKind::Phrase), "把空条目发给 n2");
        assert_eq!(text(sends, "条目 2", ValueKind::Phrase), "把条目 2 发给 n2");
        assert_eq!(text(sends, "值", ValueKind::Literal), "把 值 发给 n2");
        assert_eq!(text("n1 `%{value}`", "空条目", ValueKind::Phrase), "n1 空条目");
    }

    #[test]
    fn the_kind_of_a_value_decides_its_style_whatever_its_text() {
        let first_segment = |kind| {
            let args = args![value = "the change", have = 2, all = 3];
            let parts = OptionalParts::default();
            render(Locale::EN, parts, keys::TOLD_UNDER_WAY, args, &|_| kind).remove(0)
        };
        assert_eq!(first_segment(ValueKind::Literal), Segment::Code("the change".to_owned()));
        assert_eq!(first_segment(ValueKind::Phrase), Segment::Plain("The change".to_owned()));
    }
}
