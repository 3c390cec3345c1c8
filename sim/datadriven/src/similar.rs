//! Suggestions for misspelled words.

/// Maximum length in characters of a word for which a suggestion is made.
const MAX_LENGTH: usize = 40;

/// Returns the `known` word with the smallest edit distance to `written`, if any is close enough.
pub fn similar<'a>(written: &str, mut known: impl Iterator<Item = &'a str>) -> Option<String> {
    nearest(written, &mut known)
}

/// Implements [`closest_match`] without generics, so that it is compiled only once.
fn nearest(written: &str, known: &mut dyn Iterator<Item = &str>) -> Option<String> {
    let letters: Vec<char> = written.chars().take(MAX_LENGTH + 1).collect();
    if letters.len() > MAX_LENGTH {
        return None;
    }
    // Allow one edit per three letters, but never enough edits to replace the whole word.
    let allowed = (letters.len() / 3)
        .clamp(1, 3)
        .min(letters.len().saturating_sub(1));
    let near = known.map(|word| (distance(&letters, word), word));
    let best = near.filter(|(far, _)| *far <= allowed).min()?;
    Some(best.1.to_string())
}

/// Returns the Levenshtein distance between two words.
fn distance(written: &[char], word: &str) -> usize {
    let mut row: Vec<usize> = (0..=written.len()).collect();
    for (line, letter) in word.chars().enumerate() {
        let mut corner = row[0];
        row[0] = line + 1;
        for (at, other) in written.iter().enumerate() {
            let replaced = corner + usize::from(letter != *other);
            corner = row[at + 1];
            row[at + 1] = replaced.min(corner + 1).min(row[at] + 1);
        }
    }
    row[written.len()]
}
