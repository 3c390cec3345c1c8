//! Converts text to HTML. Text from the user's files must never become an element.

pub(crate) use bilingual::html::escape;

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
