//! Finds a URL that opens a lesson, a challenge or a path, and so contains no result.
use super::links::{Found, is_url_char, url_start};
use std::ops::Range;

/// The parameters that say what a URL opens.
const SUBJECTS: [&str; 3] = ["lesson=", "path=", "src="];

/// A URL from an assignment, or from the address bar of a student who is working on it.
#[derive(Clone, Debug)]
pub(crate) struct PageUrl {
    /// The position of the URL in the text in which it was found.
    pub(super) range: Range<usize>,
    url: String,
}

impl PageUrl {
    /// Returns each such URL in `text` that is not the start of one of the `links` in it.
    pub(super) fn find_all(text: &str, links: &[Found]) -> Vec<Self> {
        let urls =
            std::iter::successors(Self::find(text), |last| Self::find_after(text, last.range.end));
        let is_link =
            |url: &Self| links.iter().any(|link| link.range.contains(&(url.range.end - 1)));
        urls.filter(|url| !is_link(url)).collect()
    }

    /// Returns the first such URL in `text`.
    pub(super) fn find(text: &str) -> Option<Self> {
        Self::find_after(text, 0)
    }

    fn find_after(text: &str, start: usize) -> Option<Self> {
        let starts_subject = |at: &usize| SUBJECTS.iter().any(|it| text[at + 1..].starts_with(it));
        let mut separators = text[start..].match_indices(['?', '&']).map(|(at, _)| start + at);
        let at = separators.find(starts_subject)?;
        // Only a path has commas. Elsewhere, they separate cells.
        let is_path = text[at + 1..].starts_with("path=");
        let after = text[at..].trim_start_matches(|c| is_url_char(c) || is_path && c == ',');
        let range = url_start(&text[..at])..text.len() - after.len();
        let url = text[range.clone()].trim_end_matches(',').to_owned();
        Some(Self { range, url })
    }

    /// Returns the decoded value of a query parameter.
    pub(crate) fn parameter(&self, name: &str) -> Option<String> {
        let (_, query) = self.url.split_once('?')?;
        activity::url::parameter(query, name)
    }
}
