//! Converts the punctuation of word processors and Chinese input methods to ASCII.

/// The distance from an ASCII character to its full-width form in Unicode.
const FULL_WIDTH_OFFSET: u32 = 0xfee0;

/// Replaces typographic and full-width characters with their ASCII equivalents. Text inside quotes
/// is left unchanged.
pub fn normalize_punctuation(text: &str) -> String {
    let mut normalized = String::with_capacity(text.len());
    // `quote` is the character that opened the current quoted text.
    let (mut quote, mut escaped) = (None, false);
    for c in text.chars() {
        let is_quote = "\"“”„＂".contains(c);
        match quote {
            Some(_) if std::mem::take(&mut escaped) => normalized.push(c),
            Some('"') | None if c == '"' => {
                quote = quote.xor(Some(c));
                normalized.push(c);
            }
            Some(open) if open != '"' && is_quote => {
                quote = None;
                normalized.push('"');
            }
            Some(_) => {
                escaped = c == '\\';
                normalized.push(c);
            }
            None if is_quote => {
                quote = Some(c);
                normalized.push('"');
            }
            None => match c {
                '→' => normalized.push_str("->"),
                '≥' => normalized.push_str(">="),
                '≤' => normalized.push_str("<="),
                '≠' => normalized.push_str("!="),
                '–' | '—' | '−' => normalized.push('-'),
                '、' => normalized.push(','),
                '\u{200b}' => {}
                // Unicode lists the full-width forms in ASCII order.
                '！'..='～' => {
                    normalized.extend(char::from_u32(u32::from(c) - FULL_WIDTH_OFFSET))
                }
                _ => normalized.push(c),
            },
        }
    }
    normalized
}

#[cfg(test)]
mod tests {
    use super::normalize_punctuation;

    #[test]
    fn typographic_punctuation_becomes_ascii_outside_quotes() {
        let cases = [
            ("partition （1，2） （3）", "partition (1,2) (3)"),
            ("cut 1→3", "cut 1->3"),
            ("put 1 name=“Ada （L.）” for–x", "put 1 name=\"Ada （L.）\" for-x"),
            (r#"put 1 x="“a” \" b，" y＝1"#, r#"put 1 x="“a” \" b，" y=1"#),
            ("expect commit(1) ≥ 5", "expect commit(1) >= 5"),
        ];
        for (written, expected) in cases {
            assert_eq!(normalize_punctuation(written), expected);
        }
    }
}
