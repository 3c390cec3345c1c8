//! Finds the keyboard hints in a card's text, such as ` (P)`, so that touch screens and slides can
//! omit them.
use activity::lecture::markdown::TextBlock;
use course::lesson::{Block, Inline};

/// The keys that can appear in a hint.
const KEYS: [&str; 16] =
    ["C", "H", "L", "M", "N", "P", "Q", "R", "S", "T", "W", "X", "←", "→", "Space", "空格键"];
const BRACKETS: [(&str, &str); 2] = [(" (", ")"), ("（", "）")];

/// Splits a text into parts, each with whether it is a hint such as ` (P)`.
pub fn split_key_hints(mut text: &str) -> Vec<(&str, bool)> {
    let mut parts = Vec::new();
    while let Some((start, end)) = first_hint(text) {
        parts.extend([(&text[..start], false), (&text[start..end], true)]);
        text = &text[end..];
    }
    parts.push((text, false));
    parts.retain(|(part, _)| !part.is_empty());
    parts
}

/// Returns the text of a card as a slide shows it.
pub(crate) fn slide_blocks(blocks: &[Block]) -> Vec<TextBlock> {
    let convert = |span: &Inline| match span {
        Inline::Text(text) => Inline::Text(without_key_hints(text)),
        Inline::Strong(text) => Inline::Strong(without_key_hints(text)),
        _ => span.clone(),
    };
    blocks.iter().map(|block| TextBlock::of_card(block, convert)).collect()
}

fn without_key_hints(text: &str) -> String {
    let parts = split_key_hints(text).into_iter();
    parts.filter(|(_, is_hint)| !is_hint).map(|(part, _)| part).collect()
}

fn first_hint(text: &str) -> Option<(usize, usize)> {
    let first_in = |(open, close): (&str, &str)| {
        text.match_indices(open).find_map(|(start, _)| {
            let (key, _) = text[start + open.len()..].split_once(close)?;
            KEYS.contains(&key).then(|| (start, start + open.len() + key.len() + close.len()))
        })
    };
    BRACKETS.into_iter().filter_map(first_in).min()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_keys_in_parentheses_are_removed_as_hints() {
        assert_eq!(
            without_key_hints(" (P) and play (Space) a no-op (∅) (2)"),
            " and play a no-op (∅) (2)"
        );
        assert_eq!(without_key_hints("（P）和播放（空格键）（任期 2）"), "和播放（任期 2）");
    }
}
