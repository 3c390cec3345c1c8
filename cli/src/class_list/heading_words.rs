//! Reduces a heading to its words, so that headings can be compared.

use unicode_normalization::UnicodeNormalization;

/// The characters of all known headings that have two forms. The lists have the simplified ones.
const TRADITIONAL: &str = "學號郵電戶稱鏈連結線饋評語確時間記後";

const SIMPLIFIED: &str = "学号邮电户称链连结线馈评语确时间记后";

/// Returns the words of a heading in lower case, separated by single spaces. Digits are dropped,
/// because forms number their questions.
pub(super) fn words(cell: &str) -> String {
    let cell = String::from_iter(cell.nfc().map(simplified));
    let words = cell.split(|c: char| !c.is_alphabetic());
    let words = Vec::from_iter(words.filter(|word| !word.is_empty()));
    words.join(" ").to_lowercase()
}

fn simplified(c: char) -> char {
    if c.is_ascii() {
        return c;
    }
    let mut pairs = TRADITIONAL.chars().zip(SIMPLIFIED.chars());
    pairs.find(|(traditional, _)| *traditional == c).map_or(c, |(_, simplified)| simplified)
}
