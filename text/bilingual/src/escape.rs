//! Makes text from an untrusted file safe to display.

/// Replaces control characters, line separators and bidirectional controls with escapes such as
/// `\u{1b}`. A terminal would interpret the originals, or they would reorder the text around them.
///
/// ```
/// let name = "节点\x1b[2J\u{9b}\u{202e}\n";
/// assert_eq!(bilingual::escape_controls(name), r"节点\u{1b}[2J\u{9b}\u{202e}\u{a}");
/// ```
pub fn escape_controls(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        let changes_layout = matches!(
            character,
            '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}'
        );
        if character.is_control() || changes_layout {
            escaped.extend(character.escape_unicode());
        } else {
            escaped.push(character);
        }
    }
    escaped
}
