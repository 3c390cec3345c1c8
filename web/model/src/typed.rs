//! Reads numbers as users type them, and shortens typed text for display.
use std::str::FromStr;

/// The full-width forms of the printable ASCII characters, which a Chinese input method produces.
const FULL_WIDTH: std::ops::RangeInclusive<char> = '！'..='～';

/// Keeps at most `max_chars` characters, and adds an ellipsis if the text was longer.
pub(crate) fn shorten(text: &str, max_chars: usize) -> String {
    match text.char_indices().nth(max_chars) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// Replaces full-width characters with their ASCII forms, and removes the surrounding spaces.
pub(crate) fn normalize(text: &str) -> String {
    let offset = u32::from(*FULL_WIDTH.start()) - u32::from('!');
    let narrow = |wide: char| {
        FULL_WIDTH.contains(&wide).then(|| char::from_u32(u32::from(wide) - offset)).flatten()
    };
    text.trim().chars().map(|character| narrow(character).unwrap_or(character)).collect()
}

/// Parses a percentage such as `20`, `20%`, `0.5` or `0,5` into a rate per thousand.
pub(crate) fn parse_percent(text: &str) -> Option<u64> {
    let number = text.strip_suffix('%').unwrap_or(text).trim_end();
    let (whole, decimals) = number.split_once(['.', ',', '。']).unwrap_or((number, ""));
    let tenths = decimals.strip_suffix('0').unwrap_or(decimals);
    if tenths.len() > 1 || whole.is_empty() && decimals.is_empty() {
        return None;
    }
    format!("{whole}{tenths:0<1}").parse().ok().filter(|rate| *rate <= 1_000)
}

/// Parses the text of a field.
pub(crate) fn parse<T: FromStr>(text: &str) -> Option<T> {
    normalize(text).parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn full_width_digits_and_spaces_are_read() {
        assert_eq!(parse("\u{3000}３５ "), Some(35));
        assert_eq!(normalize("１．．２0"), "1..20");
        assert_eq!(parse::<u64>("三"), None);
    }
}
