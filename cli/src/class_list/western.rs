//! Says whether a text could be in a Western language. In the wrong code page it has symbols inside
//! its words, or accents where no Western language has them.

/// The non-ASCII characters, other than letters, that can touch a word of a Western language.
const PUNCTUATION: &str = "‘’‚“”„«»´–—…¡¿°€\u{a0}\u{ad}";

/// The most non-ASCII characters in a row in a Western word, as in the Icelandic `þýða`.
const MAX_RUN: usize = 3;

const VOWELS: &str = "aeiouáéíóúý";

/// Whether some word cannot be Western, such as `Pawe³` or `Èâàí`.
pub(super) fn is_garbled(text: &str) -> bool {
    let is_boundary = |c: char| c.is_whitespace() || (c.is_ascii() && !c.is_alphabetic());
    let is_symbol = |c: char| !c.is_alphabetic() && !PUNCTUATION.contains(c);
    text.split(is_boundary).any(|word| {
        let mut runs = word.split(|c: char| c.is_ascii());
        (word.chars().count() > 1 && word.contains(is_symbol))
            || runs.any(|run| run.chars().count() > MAX_RUN)
    })
}

/// Whether more than a third of the letters that `other` reads differently are misplaced, as in
/// `Dvoøák`. One unusual name does not outvote a class. Both texts have a character for each byte.
pub(super) fn is_misspelled(text: &str, other: &str) -> bool {
    let letters = Vec::from_iter(text.to_lowercase().chars());
    let is_icelandic = is_icelandic(text);
    let (mut disputed, mut misplaced) = (0, 0);
    for (at, _) in text.chars().zip(other.chars()).enumerate().filter(|(_, (a, b))| a != b) {
        let next = letters.get(at + 1).copied().filter(|it| it.is_alphabetic());
        disputed += 1;
        misplaced += usize::from(!can_precede(letters[at], next, is_icelandic));
    }
    3 * misplaced > disputed
}

/// Whether at least a third of the lines with `þ`, `ð` or `ý` also have another Icelandic letter.
/// Turkish has `ş`, `ğ` and `ı` at the same bytes, and no acute accents.
fn is_icelandic(text: &str) -> bool {
    let text = text.to_lowercase();
    let disputed =
        Vec::from_iter(text.split(['\n', '\r']).filter(|it| it.contains(['þ', 'ð', 'ý'])));
    let accented = disputed.iter().filter(|line| line.contains(['á', 'í', 'ó', 'ú'])).count();
    3 * accented >= disputed.len()
}

/// Whether a letter is usual before the `next` one, which is `None` at the end of a word.
fn can_precede(letter: char, next: Option<char>, is_icelandic: bool) -> bool {
    let precedes = |letters: &str| next.is_some_and(|next| letters.contains(next));
    match letter {
        'ì' | 'ò' | 'ù' | 'ª' | 'º' => next.is_none(),
        'è' | 'ê' => !precedes(VOWELS) && !precedes("k"),
        'ø' => !precedes("aiáí"),
        'ñ' => precedes(VOWELS),
        'ç' => next.is_none() || precedes(VOWELS) || precedes("ãõö"),
        'ã' => precedes("eo"),
        'õ' => precedes("e"),
        'œ' => precedes("biu"),
        'û' => precedes("lmrt"),
        'æ' => next.is_some(),
        'ð' => is_icelandic || precedes("mnru"),
        'þ' | 'ý' => is_icelandic,
        _ => true,
    }
}
