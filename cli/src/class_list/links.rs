//! Finds links in text, including those that a mail program wrapped or redirected.
use activity::{ResultLink, url};
use course::link::LINK_LIMIT;
use std::ops::Range;

/// How the `#` of a link is written.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Encoding {
    Plain,
    /// The link is a query parameter of a redirect, such as Outlook's Safe Links.
    Percent,
    /// Proofpoint's URL Defense writes `*` for `#`, and ends the link with `__;`.
    Proofpoint,
}

const HASHES: [(&str, Encoding); 4] = [
    ("#", Encoding::Plain),
    ("%23", Encoding::Percent),
    ("%2523", Encoding::Percent),
    ("*", Encoding::Proofpoint),
];

/// How the `?` of a practice link is written.
const QUESTION_MARKS: [(&str, Encoding); 3] =
    [("?", Encoding::Plain), ("%3F", Encoding::Percent), ("%253F", Encoding::Percent)];

/// A line of this many link characters is part of a link, because no name is such a long word.
const MIN_WRAPPED_LINE: usize = 40;

/// The most lines that one link is joined from: the longest link, wrapped at 60 columns.
const MAX_WRAPPED_LINES: usize = LINK_LIMIT / 60;

/// A link in a text.
#[derive(Clone, Debug)]
pub(super) struct Found {
    /// The position of the whole URL.
    pub range: Range<usize>,
    /// The decoded fragment with its `#`, or the query of a practice link with its `?`.
    pub fragment: String,
}

/// Returns all results, exercises and practice sets in `text`. Each ends at the first
/// character that cannot be part of it.
pub(super) fn find(text: &str) -> Vec<Found> {
    let mut found: Vec<Found> = Vec::new();
    for (at, _) in text.match_indices(['#', '%', '*', '?']) {
        let from = found.last().map_or(0, |last| last.range.end);
        if at >= from
            && let Some((fragment, length)) =
                read_fragment(&text[at..]).or_else(|| read_practice_query(&text[at..]))
        {
            let range = from + url_start(&text[from..at])..at + length;
            found.push(Found { range, fragment });
        }
    }
    found
}

/// Returns `text` with a space in place of each link.
pub(super) fn remove(text: &str) -> String {
    let mut rest = text.to_owned();
    for link in find(text).into_iter().rev() {
        rest.replace_range(link.range, " ");
    }
    rest
}

/// Reads the fragment at the start of `text`. Also returns the length of the rest of its URL.
fn read_fragment(text: &str) -> Option<(String, usize)> {
    let (rest, encoding) =
        HASHES.iter().find_map(|(hash, encoding)| Some((text.strip_prefix(hash)?, *encoding)))?;
    let is_exercise = rest.starts_with("exercise=") || rest.starts_with("exercise%");
    let (start, punctuation) = if is_exercise {
        (0, "&=")
    } else {
        let version = rest.strip_prefix('r')?;
        let body = version.trim_start_matches(|c: char| c.is_ascii_digit());
        let body = body.strip_prefix('.').filter(|_| body.len() < version.len())?;
        (rest.len() - body.len(), "-_")
    };
    // In a redirect, a plain `&` starts the next parameter of the redirect itself.
    let is_encoded = encoding == Encoding::Percent && !rest.starts_with("exercise=");
    let punctuation = if is_encoded { "%-_" } else { punctuation };
    let is_part = |c: char| c.is_ascii_alphanumeric() || punctuation.contains(c);
    let after = rest[start..].trim_start_matches(is_part);
    let mut body = &rest[..rest.len() - after.len()];
    if after.starts_with("://") {
        let before_next_link = body.strip_suffix("https").or(body.strip_suffix("http"));
        body = before_next_link.unwrap_or(body);
    }
    let mut after = &rest[body.len()..];
    if encoding == Encoding::Proofpoint {
        body = body.strip_suffix("__").unwrap_or(body);
        after = after.trim_start_matches('_');
        after = after.strip_prefix(';')?.trim_start_matches(is_url_char);
    } else if after.starts_with('&') {
        after = after.trim_start_matches(is_url_char);
    }
    let mut fragment = format!("#{body}");
    if is_encoded {
        let decoded = url::decode(&url::decode(&fragment));
        fragment = decoded.trim_end_matches(['.', ',', ')']).to_owned();
    }
    // `-` and `_` can end a link, but they can also be punctuation after it. The link of a run
    // can still parse with one character too many, but never with one too few.
    let is_answered_exercise = || is_exercise && is_complete(&fragment);
    if fragment.ends_with(['-', '_']) && !is_answered_exercise() {
        let mut shorter = (1..=2).filter_map(|cut| fragment.get(..fragment.len() - cut));
        if let Some(length) = shorter.find(|it| is_complete(it)).map(str::len) {
            fragment.truncate(length);
        }
    }
    Some((fragment, text.len() - after.len()))
}

/// Reads the query of a practice link at the start of `text`. Also returns the length of the rest
/// of its URL.
fn read_practice_query(text: &str) -> Option<(String, usize)> {
    let (rest, encoding) = strip_question_mark(text)?;
    // In a redirect, a plain `&` starts the next parameter of the redirect itself.
    let punctuation = match encoding {
        Encoding::Percent => "%,-_",
        _ => "%,-_&=",
    };
    let is_end = |&(at, c): &(usize, char)| {
        let is_part = c.is_ascii_alphanumeric() || punctuation.contains(c);
        let starts_link = ["https://", "http://"].map(|scheme| rest[at..].starts_with(scheme));
        !is_part || starts_link.contains(&true) || strip_question_mark(&rest[at..]).is_some()
    };
    let end = rest.char_indices().find(is_end);
    let (body, mut after) = rest.split_at(end.map_or(rest.len(), |(at, _)| at));
    // The rest of a redirect, or Proofpoint's signature after `__;`, is not the student's name.
    if body.ends_with("__") || after.starts_with('&') {
        after = after.trim_start_matches(';');
        after = after.trim_start_matches(is_url_char);
    }
    let decoded = url::decode(&url::decode(body));
    let query = format!("?{}", decoded.trim_end_matches([',', '.', ')', '_']));
    let is_practice =
        url::parameter(&query[1..], "practice").is_some() && !query.contains(char::is_control);
    is_practice.then_some((query, text.len() - after.len()))
}

fn strip_question_mark(text: &str) -> Option<(&str, Encoding)> {
    QUESTION_MARKS.iter().find_map(|(mark, encoding)| Some((text.strip_prefix(mark)?, *encoding)))
}

pub(super) fn is_url_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || "-_.~:/?@!$&+=%".contains(c)
}

/// Returns the start of the URL whose part before the fragment ends `text`.
pub(super) fn url_start(text: &str) -> usize {
    let start = text.trim_end_matches(is_url_char).len();
    let url = &text[start..];
    let schemes = ["https://", "http://", "file://"].iter();
    match schemes.filter_map(|scheme| url.find(scheme)).min() {
        Some(scheme) => start + scheme,
        None if url.contains(['/', '?', '%']) || url.ends_with(".html") => start,
        None => text.len(),
    }
}

pub(super) fn is_complete(fragment: &str) -> bool {
    ResultLink::parse(fragment).is_ok_and(|link| link.is_whole())
}

/// Returns the indexes of the links that do not repeat another. HTML and mail often have a link
/// twice, as the target and as its text, and the text can be shortened.
pub(super) fn distinct(found: &[Found]) -> Vec<usize> {
    let mut sorted = Vec::from_iter(0..found.len());
    sorted.sort_by_key(|&at| (&found[at].fragment, std::cmp::Reverse(at)));
    let is_repeated = |rank: usize| {
        let fragment = &found[sorted[rank]].fragment;
        sorted.get(rank + 1).is_some_and(|&next| found[next].fragment.starts_with(fragment))
    };
    let kept = (0..sorted.len()).filter(|&rank| !is_repeated(rank));
    let mut kept = Vec::from_iter(kept.map(|rank| sorted[rank]));
    kept.sort_unstable();
    kept
}

/// Joins the lines of each wrapped link. Empty lines replace the joined lines, so that the other
/// lines keep their numbers.
pub(super) fn unwrap_lines(text: &str) -> String {
    let lines = Vec::from_iter(text.lines());
    let (mut unwrapped, mut next) = (String::new(), 0);
    while let Some(line) = lines.get(next) {
        let (mut line, first) = ((*line).to_owned(), next);
        next += 1;
        while let count @ 1.. = continuation_lines(&line, &lines[next..]) {
            for piece in &lines[next..next + count] {
                line.truncate(without_soft_break(&line, piece).len());
                line += unquote(piece);
            }
            next += count;
            if next - first > MAX_WRAPPED_LINES {
                break;
            }
        }
        unwrapped += &line;
        unwrapped += &"\n".repeat(next - first);
    }
    unwrapped
}

/// Removes the indentation and the `>` marks of a quoted line.
fn unquote(line: &str) -> &str {
    line.trim_start_matches(['>', ' ', '\t']).trim_end()
}

/// Removes trailing spaces, and the `=` with which a mail's source continues a challenge result.
fn without_soft_break<'a>(line: &'a str, next: &str) -> &'a str {
    let line = line.trim_end();
    let mentions = |word| line.contains(word) || next.contains(word);
    let has_parameters = mentions("exercise") || mentions("practice");
    line.strip_suffix('=').filter(|_| !has_parameters).unwrap_or(line)
}

/// Returns how many of the `following` lines continue a link that starts in `line`.
fn continuation_lines(line: &str, following: &[&str]) -> usize {
    let line = line.trim_end();
    // Only a practice link has commas. Elsewhere, they separate a link from a name.
    let start = [line, following.first().map_or("", |next| unquote(next))].concat();
    let is_practice = start.contains("practice=");
    let is_part = |c: char| is_url_char(c) || "#*".contains(c) || (is_practice && c == ',');
    let mut url = line[line.trim_end_matches(is_part).len()..].to_owned();
    let fragment = |url: &str| find(url).pop().map(|link| link.fragment);
    let own = fragment(&url);
    if own.is_none() && !url.contains("://") {
        return 0;
    }
    let is_bracketed = line[..line.len() - url.len()].ends_with('<');
    let was_complete = own.as_deref().is_some_and(is_complete);
    let mut long_lines = 0;
    for (at, next) in following.iter().take(MAX_WRAPPED_LINES).enumerate() {
        let next = unquote(next);
        let after = next.trim_start_matches(is_part);
        let piece = &next[..next.len() - after.len()];
        let has_link = own.is_some() && !find(piece).is_empty();
        if piece.is_empty() || piece.contains("://") || has_link || url.len() > 2 * LINK_LIMIT {
            break;
        }
        if is_bracketed && after.starts_with('>') {
            return at + 1;
        }
        if was_complete && !is_bracketed {
            // Only the parameters of a redirect can follow a complete link.
            let is_parameter = url.contains('%') && piece.contains(['%', '=']) && after.is_empty();
            return usize::from(is_parameter);
        }
        url.truncate(without_soft_break(&url, piece).len());
        url += piece;
        if !is_bracketed && fragment(&url).is_some_and(|fragment| is_complete(&fragment)) {
            return at + 1;
        }
        if !after.is_empty() {
            break;
        }
        if long_lines == at && piece.len() >= MIN_WRAPPED_LINE && !piece.contains('@') {
            long_lines += 1;
        }
    }
    // The link is damaged, but its long lines should not be reported as students.
    long_lines
}
