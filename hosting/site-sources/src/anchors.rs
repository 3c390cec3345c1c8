//! The anchors that GitHub gives to headings, so that a link works there and in the site's manual.

/// Returns the anchor of a heading, given those of the headings before it on the same page.
pub fn anchor(heading: &str, earlier: &[String]) -> String {
    let is_kept = |it: &char| it.is_alphanumeric() || " -_".contains(*it);
    let plain = String::from_iter(heading.to_lowercase().chars().filter(is_kept)).replace(' ', "-");
    let numbered = (1..=earlier.len()).map(|number| format!("{plain}-{number}"));
    let mut candidates = std::iter::once(plain.clone()).chain(numbered);
    candidates.find(|it| !earlier.contains(it)).unwrap_or(plain.clone())
}
