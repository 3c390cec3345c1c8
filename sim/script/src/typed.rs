//! Reads a key or a value as the person who typed it meant it.

const EQUALS_SIGNS: [char; 2] = ['=', '＝'];
const SEMICOLONS: [char; 2] = [';', '；'];
const QUOTES: [(char, char); 4] = [('"', '"'), ('\'', '\''), ('“', '”'), ('‘', '’')];

/// Returns the key of a write, and its value if it has one. `x＝1`, `x="1"` and `x=1;` all mean
/// `x=1`. Whatever is inside quotes stays as it is.
pub fn typed_write(text: &str) -> (&str, Option<&str>) {
    match text.split_once(EQUALS_SIGNS) {
        Some((key, value)) => (key, Some(typed_value(value))),
        None => (typed_value(text), None),
    }
}

/// Returns a value without a final semicolon, and without the quotes around it.
pub(super) fn typed_value(text: &str) -> &str {
    let text = text.strip_suffix(SEMICOLONS).unwrap_or(text);
    let unquoted = QUOTES.into_iter().find_map(|(open, close)| {
        let inner = text.strip_circumfix(open, close)?;
        (!inner.contains(close)).then_some(inner)
    });
    unquoted.unwrap_or(text)
}

/// Returns whether `text` means itself both as a value and as a write.
pub(super) fn is_literal(text: &str) -> bool {
    let (key, value) = typed_write(text);
    let written = text.split_once('=').map_or((text, None), |(key, value)| (key, Some(value)));
    typed_value(text) == text && (key, value) == written
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn punctuation_around_a_value_is_not_part_of_it() {
        for text in ["x=1", "x＝1", "x=\"1\"", "x='1'", "x＝“1”", "x=1;", "x='1'；"] {
            assert_eq!(typed_write(text), ("x", Some("1")), "{text}");
            assert_eq!(is_literal(text), text == "x=1", "{text}");
        }
        for (text, value) in [("x='1;'", "1;"), ("x=it's", "it's"), ("x='a'+'b'", "'a'+'b'")] {
            assert_eq!(typed_write(text), ("x", Some(value)));
        }
    }
}
