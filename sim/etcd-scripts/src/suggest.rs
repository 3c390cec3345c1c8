//! Suggestions for misspelled words.

/// Maximum length in characters of a word for which a suggestion is made.
const MAX_LENGTH: usize = 40;

/// Returns the `known` word with the smallest edit distance to `written`, if any is close enough.
pub fn closest_match<'a>(written: &str, known: impl Iterator<Item = &'a str>) -> Option<String> {
    let length = written.chars().take(MAX_LENGTH + 1).count();
    if length > MAX_LENGTH {
        return None;
    }
    // Allow one edit per three letters, but never enough edits to replace the whole word.
    let max_distance = (length / 3).clamp(1, 3).min(length.saturating_sub(1));
    let candidates = known.map(|word| (strsim::levenshtein(written, word), word));
    let (_, best) = candidates.filter(|(distance, _)| *distance <= max_distance).min()?;
    Some(best.to_string())
}

/// Returns `text`, followed by a "did you mean" hint if there is a `similar` word.
pub fn suggest(text: &str, similar: Option<&str>) -> String {
    match similar {
        Some(similar) => format!("{text} (did you mean `{similar}`?)"),
        None => text.to_string(),
    }
}
