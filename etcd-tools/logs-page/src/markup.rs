//! Converts text to HTML. Text from the user's files must never become an element.

/// Escapes text for use in elements and attributes.
pub(crate) fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            _ => escaped.push(character),
        }
    }
    escaped
}

/// Escapes text, and converts `**names**` to bold and `` `commands` `` to code.
pub(crate) fn to_html(sentence: &str) -> String {
    let bold = wrap_delimited(&escape(sentence), "**", "b");
    wrap_delimited(&bold, "`", "code")
}

/// Escapes text and removes its `**` and `` ` `` delimiters, for use where elements are not
/// allowed.
pub(crate) fn to_plain_html(sentence: &str) -> String {
    escape(&sentence.replace("**", "").replace('`', ""))
}

/// Replaces each pair of `delimiter`s with an `element` around the text between them.
fn wrap_delimited(text: &str, delimiter: &str, element: &str) -> String {
    let mut result = String::new();
    for (at, part) in text.split(delimiter).enumerate() {
        match at % 2 {
            0 => result.push_str(part),
            _ => result += &format!("<{element}>{part}</{element}>"),
        }
    }
    result
}
