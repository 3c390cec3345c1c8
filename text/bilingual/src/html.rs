//! Escapes text for HTML and SVG, for all pages and exported images.

/// Escapes text for use in an element or a double-quoted attribute.
///
/// Control characters are kept. XML forbids most of them, so an SVG file needs `xml_text`.
pub fn escape(text: &str) -> String {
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

/// The start of the Unicode block that has a visible symbol for each control character.
const CONTROL_PICTURES: u32 = 0x2400;

/// Escapes text for XML. Control characters, which XML forbids, are replaced with visible symbols.
pub fn xml_text(text: &str) -> String {
    let visible = text.chars().filter_map(|c| match c {
        '\0'..='\x1f' => char::from_u32(CONTROL_PICTURES + c as u32),
        '\u{7f}'..='\u{9f}' | '\u{fffe}' | '\u{ffff}' => Some(char::REPLACEMENT_CHARACTER),
        c => Some(c),
    });
    escape(&String::from_iter(visible))
}

#[cfg(test)]
mod tests {
    use super::escape;

    #[test]
    fn text_cannot_end_an_attribute_or_start_an_element_or_an_entity() {
        assert_eq!(escape("\"><b>&lt;\n节点"), "&quot;&gt;&lt;b&gt;&amp;lt;\n节点");
    }
}
