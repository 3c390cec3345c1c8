//! Classifies and quotes the error text in messages.
use super::types::{Fields, Message};
use crate::event::{ConnectionError, Failure};
use bilingual::escape_controls;
use memchr::memmem;

/// A longer value in braces is elided from a quote.
const MAX_BRACED_BYTES: usize = 40;

/// The maximum length of a quote, in characters.
const MAX_QUOTE_CHARS: usize = 240;

/// Returns the text to quote for a message: the message followed by its error. For a certificate
/// error, returns only the reason for the rejection. Long text is shortened with `…`.
pub(crate) fn extract_quote(message: &Message) -> String {
    let (text, fields) = match message.fields {
        Fields::None => split_console_columns(message.text),
        fields => (message.text, fields),
    };
    let error = fields.reason();
    let mut quote = String::from_utf8_lossy(text).into_owned();
    if !error.is_empty() {
        quote = quote + ": " + &String::from_utf8_lossy(&error);
    }
    // capnslog quotes the error of a rejected connection, between the address and the server name.
    if let Some((_, rest)) = quote.split_once(" (error \"")
        && let Some((reason, _)) = rest.split_once("\", ServerName ")
    {
        quote = reason.replace("\\\"", "\"");
    }
    if let Some((_, reason)) = quote.rsplit_once("x509: ") {
        quote = reason.trim_end_matches([')', '"']).to_owned();
    }
    // Elide long values in braces, because the text after them is more informative.
    while let Some((start, end)) =
        quote.find('{').zip(quote.rfind('}')).filter(|(start, end)| start + MAX_BRACED_BYTES < *end)
    {
        quote.replace_range(start..=end, "…");
    }
    let is_long = quote.chars().count() > MAX_QUOTE_CHARS;
    let quote: String = quote.chars().take(MAX_QUOTE_CHARS).collect();
    escape_controls(&quote.trim().replace(['\n', '\t'], " ")) + if is_long { "…" } else { "" }
}

/// Returns the message and the fields of a line in zap's console format, whose columns are the
/// source location, the message and the fields. Pasting often turns the tabs into spaces.
fn split_console_columns(text: &[u8]) -> (&[u8], Fields<'_>) {
    let mut starts = memmem::find_iter(text, b"{\"");
    let start = starts.find(|at| text[..*at].last().is_some_and(u8::is_ascii_whitespace));
    let (columns, object) = text.split_at(start.unwrap_or(text.len()));
    let message = columns.trim_ascii().rsplit(|byte| *byte == b'\t').next();
    (message.unwrap_or(columns), Fields::Json(object))
}

/// Classifies why a process exited, based on its final message.
pub(super) fn classify_failure(message: &Message) -> Failure {
    const PHRASES: [(&str, Failure); 27] = [
        ("out of memory", Failure::OutOfMemory),
        ("no space left on device", Failure::DiskFull),
        ("address already in use", Failure::AddressInUse),
        ("is out of range", Failure::Damaged),
        ("crc mismatch", Failure::Damaged),
        ("snapshot file not found", Failure::Damaged),
        ("failed to recover v3 backend from snapshot", Failure::Damaged),
        ("snapshot file doesn't exist", Failure::Damaged),
        ("of the backend is missing", Failure::Damaged),
        ("does not match with snapshot", Failure::Damaged),
        ("wal: file not found", Failure::Damaged),
        ("wal: snapshot not found", Failure::Damaged),
        ("wal: snapshot mismatch", Failure::Damaged),
        ("wal: conflicting metadata", Failure::Damaged),
        ("wal: slice bounds out of range", Failure::Damaged),
        ("max entry size limit exceeded", Failure::Damaged),
        ("Page expected to be", Failure::Damaged),
        ("invalid page type", Failure::Damaged),
        ("invalid freelist page", Failure::Damaged),
        // A peer's response can end early too, which says nothing about this member's files.
        ("cannot fetch cluster info", Failure::Other),
        ("unexpected EOF", Failure::Damaged),
        ("invalid database", Failure::Damaged),
        ("freepages:", Failure::Damaged),
        ("checksum error", Failure::Damaged),
        ("error validating peerURLs", Failure::Membership),
        ("has already been bootstrapped", Failure::Membership),
        ("member count is unequal", Failure::Membership),
    ];
    let error = message.fields.reason();
    let mentions = |phrase| contains(message.text, phrase) || contains(&error, phrase);
    let known = PHRASES.iter().find(|(phrase, _)| mentions(phrase));
    known.map_or(Failure::Other, |(_, failure)| *failure)
}

/// Returns whether `phrase` occurs in `text`.
pub(crate) fn contains(text: &[u8], phrase: &str) -> bool {
    memmem::find(text, phrase.as_bytes()).is_some()
}

/// Classifies the text of a connection error by the first listed phrase that it contains.
pub(super) fn classify_connection_error(error: &[u8]) -> ConnectionError {
    const PHRASES: [(&str, ConnectionError); 14] = [
        ("context canceled", ConnectionError::ShuttingDown),
        ("failed to find local node", ConnectionError::Closed),
        ("i/o timeout", ConnectionError::TimedOut),
        ("deadline exceeded", ConnectionError::TimedOut),
        ("unexpected EOF", ConnectionError::Broken),
        ("connection reset", ConnectionError::Broken),
        ("broken pipe", ConnectionError::Broken),
        ("connection refused", ConnectionError::Refused),
        ("no route to host", ConnectionError::NoRoute),
        ("network is unreachable", ConnectionError::NoRoute),
        ("no such host", ConnectionError::NoRoute),
        ("x509", ConnectionError::Certificate),
        ("tls:", ConnectionError::Certificate),
        ("EOF", ConnectionError::Closed),
    ];
    let known = PHRASES.iter().find(|(phrase, _)| contains(error, phrase));
    known.map_or(ConnectionError::Other, |(_, kind)| *kind)
}
