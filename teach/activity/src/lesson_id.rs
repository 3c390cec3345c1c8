//! The ID of a custom lesson that has no directory name to go by.
//!
//! The ID is the title followed by a checksum of the script, such as `week-2-3fa2c1`. The title
//! makes it readable, and the checksum lets the grader find the lesson under any directory name.
use course::lesson;

/// The most characters that an ID takes from the title.
const TITLE_LIMIT: usize = 40;

/// Returns the ID for a script and its texts, each of which has a language tag.
pub fn derive(script: &str, texts: &[(String, String)]) -> String {
    // The order of the texts is that in which the files were dropped, so it must not matter.
    let text = texts.iter().min_by_key(|(tag, _)| (tag != "en", tag));
    let text = text.and_then(|(tag, source)| lesson::read(&format!("{tag}.md"), source).ok());
    let title = text.map(|text| text.title).unwrap_or_default();
    let title = String::from_iter(title.chars().take(TITLE_LIMIT)).to_ascii_lowercase();
    let words = title.split(|c: char| !c.is_alphanumeric());
    let words = Vec::from_iter(words.filter(|word| !word.is_empty()));
    let name = if words.is_empty() { "lesson".to_owned() } else { words.join("-") };
    name + &suffix(script)
}

/// Returns whether `id` was derived from this script, whatever the title was.
pub fn is_derived_from(id: &str, script: &str) -> bool {
    id.ends_with(&suffix(script))
}

/// Folds 32-bit FNV-1a into six digits. It ignores the kind and the amount of white space, which
/// editors and version control change. Stored IDs depend on it, so it must stay as it is.
fn suffix(script: &str) -> String {
    let words = script.split_whitespace();
    let bytes = words.flat_map(|word| word.bytes().chain(*b" "));
    let hash = bytes
        .fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    format!("-{:06x}", (hash >> 24) ^ (hash & 0xff_ffff))
}
