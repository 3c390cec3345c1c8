//! Detects the legacy encoding of a class list. Excel saves CSV in the code page of the system.
use super::{Warning, quote, records, western};
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, WINDOWS_1252};

/// Returns the most likely encoding, unless the file is Unicode or binary.
pub(super) fn detect_legacy(bytes: &[u8]) -> Option<&'static Encoding> {
    if bytes.contains(&0) || Encoding::for_bom(bytes).is_some() || str::from_utf8(bytes).is_ok() {
        return None;
    }
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    let guess = detector.guess(None, Utf8Detection::Deny);
    // A few accents are too little evidence for the detector, which turns Hélène into Hélčne.
    let [text, guessed] = [WINDOWS_1252, guess].map(|it| it.decode_without_bom_handling(bytes).0);
    let is_misspelled = guess.is_single_byte() && western::is_misspelled(&text, &guessed);
    Some(if is_misspelled || western::is_garbled(&text) { guess } else { WINDOWS_1252 })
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
