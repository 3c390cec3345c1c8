//! Makes the control characters in names, paths and keys visible, so that they cannot act on a
//! terminal or reorder the surrounding text.

/// The Unicode picture of NUL. Those of the other C0 controls follow in order.
const FIRST_CONTROL_PICTURE: u32 = 0x2400;

/// Returns `text` with its control characters escaped.
pub(crate) fn escape(text: &str) -> String {
    let mut escaped = String::new();
    push_escaped(&mut escaped, text);
    escaped
}

/// Appends `text` to `output`. C0 controls become pictures such as `␛`, and other invisible
/// controls become escapes such as `\u{9b}`.
pub(crate) fn push_escaped(output: &mut String, text: &str) {
    if text.bytes().all(|byte| matches!(byte, b' '..=b'~')) {
        *output += text;
        return;
    }
    for c in text.chars() {
        match c {
            '\0'..='\x1f' => output.extend(char::from_u32(FIRST_CONTROL_PICTURE + u32::from(c))),
            '\x7f'..='\u{9f}'
            | '\u{61c}'
            | '\u{200e}'
            | '\u{200f}'
            | '\u{2028}'..='\u{202e}'
            | '\u{2066}'..='\u{2069}' => output.extend(c.escape_unicode()),
            _ => output.push(c),
        }
    }
}
