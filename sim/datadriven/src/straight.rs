//! Converts the punctuation of word processors and Chinese input methods to ASCII.

/// Replaces typographic and full-width characters with their ASCII equivalents. Text inside quotes
/// is left unchanged.
pub fn straight(text: &str) -> String {
    let mut straight = String::with_capacity(text.len());
    // `quote` is the character that opened the current quoted text.
    let (mut quote, mut escaped) = (None, false);
    for c in text.chars() {
        let is_quote = "\"“”„＂".contains(c);
        match quote {
            Some(_) if std::mem::take(&mut escaped) => straight.push(c),
            Some('"') | None if c == '"' => {
                quote = quote.xor(Some(c));
                straight.push(c);
            }
            Some(open) if open != '"' && is_quote => {
                quote = None;
                straight.push('"');
            }
            Some(_) => {
                escaped = c == '\\';
                straight.push(c);
            }
            None if is_quote => {
                quote = Some(c);
                straight.push('"');
            }
            None => match c {
                '→' => straight.push_str("->"),
                '≥' => straight.push_str(">="),
                '≤' => straight.push_str("<="),
                '≠' => straight.push_str("!="),
                '–' | '—' | '−' => straight.push('-'),
                '、' => straight.push(','),
                '\u{200b}' => {}
                // Unicode lists the full-width forms in ASCII order.
                '！'..='～' => straight.extend(char::from_u32(u32::from(c) - 0xfee0)),
                _ => straight.push(c),
            },
        }
    }
    straight
}

#[cfg(test)]
mod tests {
    use super::straight;

    #[test]
    fn marks_of_other_keyboards_become_ascii_outside_of_quotes() {
        let cases = [
            ("partition （1，2） （3）", "partition (1,2) (3)"),
            ("cut 1→3", "cut 1->3"),
            (
                "put 1 name=“Ada （L.）” for–x",
                "put 1 name=\"Ada （L.）\" for-x",
            ),
            (
                r#"put 1 x="“a” \" b，" y＝1"#,
                r#"put 1 x="“a” \" b，" y=1"#,
            ),
            ("expect commit(1) ≥ 5", "expect commit(1) >= 5"),
        ];
        for (written, meant) in cases {
            assert_eq!(straight(written), meant);
        }
    }
}
