//! Quotes bytes as Go's `%q` verb does.

use std::fmt::Write as _;

/// Formats bytes as a Go string literal, escaping every character that is not printable.
pub fn quote(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len() + 2);
    text.push('"');
    for chunk in bytes.utf8_chunks() {
        chunk.valid().chars().for_each(|c| push_char(&mut text, c));
        for byte in chunk.invalid() {
            let _ = write!(text, "\\x{byte:02x}");
        }
    }
    text.push('"');
    text
}

/// Appends `c` to `text`, escaped if Go would escape it.
fn push_char(text: &mut String, c: char) {
    match c {
        '"' => text.push_str("\\\""),
        '\\' => text.push_str("\\\\"),
        '\x07' => text.push_str("\\a"),
        '\x08' => text.push_str("\\b"),
        '\x0c' => text.push_str("\\f"),
        '\n' => text.push_str("\\n"),
        '\r' => text.push_str("\\r"),
        '\t' => text.push_str("\\t"),
        '\x0b' => text.push_str("\\v"),
        ' '..='~' => text.push(c),
        '\0'..='\x7f' => drop(write!(text, "\\x{:02x}", c as u32)),
        c if is_print(c) => text.push(c),
        '\u{80}'..='\u{ffff}' => drop(write!(text, "\\u{:04x}", c as u32)),
        c => drop(write!(text, "\\U{:08x}", c as u32)),
    }
}

/// Returns whether Go's `unicode.IsPrint` accepts `c`. `escape_debug` has the same table, but also
/// escapes combining marks and invisible letters.
fn is_print(c: char) -> bool {
    c.escape_debug().len() == 1 || c.is_alphabetic() || is_combining_mark(c)
}

fn is_combining_mark(c: char) -> bool {
    let is_spacing = matches!(
        u32::from(c),
        0x1715 | 0x1734 | 0x1b44 | 0x1baa | 0x1bf2..=0x1bf3 | 0x302e..=0x302f | 0xa953 | 0xa9c0
            | 0x111c0 | 0x11235 | 0x1134d | 0x113cf | 0x116b6 | 0x1193d | 0x11f41
            | 0x1d165..=0x1d166 | 0x1d16d..=0x1d172
    );
    is_spacing || is_case_ignorable(c) && !is_format(c)
}

/// This property covers the marks that take no space. The standard library exposes it only through
/// the final sigma, which may follow its word across such characters.
fn is_case_ignorable(c: char) -> bool {
    String::from_iter(['A', c, 'Σ'])
        .to_lowercase()
        .ends_with('ς')
}

/// Returns whether `c` has Unicode's general category Cf.
fn is_format(c: char) -> bool {
    matches!(
        u32::from(c),
        0xad | 0x600..=0x605 | 0x61c | 0x6dd | 0x70f | 0x890..=0x891 | 0x8e2 | 0x180e
            | 0x200b..=0x200f | 0x202a..=0x202e | 0x2060..=0x206f | 0xfeff | 0xfff9..=0xfffb
            | 0x110bd | 0x110cd | 0x13430..=0x1343f | 0x1bca0..=0x1bca3 | 0x1d173..=0x1d17a
            | 0xe0001..=0xe007f
    )
}

#[cfg(test)]
mod tests {
    use super::quote;

    #[test]
    fn quoting_matches_go() {
        let cases: [(&[u8], &str); 9] = [
            (b"", r#""""#),
            (b"plain 1", r#""plain 1""#),
            (b"\"\\", r#""\"\\""#),
            (b"\n\t\x07\x00\x7f", r#""\n\t\a\x00\x7f""#),
            ("grüße ∞ 日本".as_bytes(), "\"grüße ∞ 日本\""),
            ("e\u{301}".as_bytes(), "\"e\u{301}\""),
            (
                "\u{fe0f}\u{3164}\u{ad}\u{378}".as_bytes(),
                "\"\u{fe0f}\u{3164}\\u00ad\\u0378\"",
            ),
            (
                "\u{a0}\u{200b}\u{feff}\u{e0001}".as_bytes(),
                r#""\u00a0\u200b\ufeff\U000e0001""#,
            ),
            (b"a\xff\xe2\x82b", r#""a\xff\xe2\x82b""#),
        ];
        for (bytes, expected) in cases {
            assert_eq!(quote(bytes), expected);
        }
    }
}
