//! Detects the legacy encoding of a class list. Excel saves CSV in the code page of the system.
use super::{Warning, quote, records};
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, WINDOWS_1252};

/// The non-ASCII characters, other than letters, that can touch a word of a Western language.
const WESTERN_PUNCTUATION: &str = "‘’‚“”„«»´–—…¡¿°€\u{a0}\u{ad}";

/// The most non-ASCII characters in a row in a Western word, as in the Icelandic `þýða`.
const MAX_WESTERN_RUN: usize = 3;

/// Returns the most likely encoding, unless the file is Unicode or binary.
pub(super) fn detect_legacy(bytes: &[u8]) -> Option<&'static Encoding> {
    if bytes.contains(&0) || Encoding::for_bom(bytes).is_some() || str::from_utf8(bytes).is_ok() {
        return None;
    }
    // A few accents are too little evidence for the detector, which turns Hélène into Hélčne.
    let (western, _) = WINDOWS_1252.decode_without_bom_handling(bytes);
    if !western.split(is_word_boundary).any(is_garbled) {
        return Some(WINDOWS_1252);
    }
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    Some(detector.guess(None, Utf8Detection::Deny))
}

fn is_word_boundary(c: char) -> bool {
    c.is_whitespace() || (c.is_ascii() && !c.is_alphabetic())
}

/// Whether a word cannot be Western, such as `Pawe³` or `Èâàí`.
fn is_garbled(word: &str) -> bool {
    let is_symbol = |c: char| !c.is_alphabetic() && !WESTERN_PUNCTUATION.contains(c);
    let mut runs = word.split(|c: char| c.is_ascii());
    (word.chars().count() > 1 && word.contains(is_symbol))
        || runs.any(|run| run.chars().count() > MAX_WESTERN_RUN)
}

/// Quotes the first cell that depends on the encoding, so that the lecturer can check the guess.
pub(super) fn warning(text: &str, encoding: &'static Encoding) -> Option<Warning> {
    let (line, content) = (1..).zip(text.lines()).find(|(_, it)| !it.is_ascii())?;
    let mut cells = content.split(records::DELIMITERS);
    let example = quote(cells.find(|cell| !cell.is_ascii())?);
    let name = encoding.name().replace("windows", "Windows");
    let text = format!(
        "the file is not UTF-8, so it was read as {name}; if {example} or any name is misspelled, \
         save the file as UTF-8"
    );
    Some(Warning { line, text })
}
