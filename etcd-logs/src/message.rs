//! Parses etcd's log messages into events and identity information.
mod raft;
mod scanner;
mod server;
mod server_legacy;
mod trace;

use crate::event::{ConnectionError, EventKind, Failure};
use crate::json::{self, Value};
use crate::time::parse_go_duration;
use memchr::memmem;
use std::borrow::Cow;

/// The maximum length of a quote, in characters.
const MAX_QUOTE_CHARS: usize = 240;

/// An etcd log message without its envelope.
#[derive(Clone, Copy)]
pub(crate) struct Message<'a> {
    pub text: &'a [u8],
    pub fields: Fields<'a>,
    /// Whether the message was logged at a level that makes the process exit.
    pub fatal: bool,
    /// Whether another program might have written the message. If so, it is accepted only if it
    /// contains a member id.
    pub foreign: bool,
    /// Whether the text is an event of a TLA+ trace.
    pub trace: bool,
}

impl<'a> Message<'a> {
    /// Represents an irrelevant etcd line.
    pub const EMPTY: Self = Self::bare(b"", false);

    /// Creates a message without fields.
    pub const fn bare(text: &'a [u8], fatal: bool) -> Self {
        Self {
            text,
            fields: Fields::None,
            fatal,
            foreign: false,
            trace: false,
        }
    }
}

/// The structured fields that accompany a message.
#[derive(Clone, Copy)]
pub(crate) enum Fields<'a> {
    None,
    Json(&'a [u8]),
    /// Fields of the form `[key=value] [key="value"]`, as TiKV's PD writes them.
    Brackets(&'a [u8]),
}

impl<'a> Fields<'a> {
    /// Returns the unescaped value of a field.
    pub fn text(self, key: &str) -> Option<Cow<'a, [u8]>> {
        match self {
            Self::None => None,
            Self::Json(object) => json::find(object, key)
                .or_else(|| {
                    // Some log shippers move the fields into a nested object.
                    let mut values = json::Pairs::new(object).map(|(_, value)| value.raw());
                    values.find_map(|value| json::find(value, key))
                })
                .map(Value::text),
            Self::Brackets(fields) => {
                let start = memmem::find(fields, format!("[{key}=").as_bytes())?;
                let rest = &fields[start + key.len() + 2..];
                let quoted = rest.strip_prefix(b"\"");
                let end = if quoted.is_some() { b'"' } else { b']' };
                let rest = quoted.unwrap_or(rest);
                Some(Cow::Borrowed(&rest[..memchr::memchr(end, rest)?]))
            }
        }
    }

    /// Parses a field as a hexadecimal member or cluster id.
    fn id(self, key: &str) -> Option<u64> {
        scanner::parse_id(&self.text(key)?)
    }

    /// Parses a field as a Go duration, and returns it in microseconds.
    fn micros(self, key: &str) -> Option<i64> {
        parse_go_duration(&self.text(key)?)
    }

    fn number(self, key: &str) -> Option<u64> {
        scanner::Scanner(&self.text(key)?).final_number()
    }
}

/// A member's timer settings in microseconds, and its pre-vote setting. `None` means not logged.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Timers {
    pub heartbeat: Option<i64>,
    pub election: Option<i64>,
    pub pre_vote: Option<bool>,
}

impl Timers {
    /// Overwrites the settings that a later line provides.
    pub fn update(&mut self, later: Self) {
        self.heartbeat = later.heartbeat.or(self.heartbeat);
        self.election = later.election.or(self.election);
        self.pre_vote = later.pre_vote.or(self.pre_vote);
    }
}

/// The information in a recognized message.
#[derive(Debug, PartialEq)]
pub(crate) enum Parsed<'a> {
    /// An event of the member with this id.
    ById(u64, EventKind),
    /// An event of the member that wrote this log.
    Local(EventKind),
    /// The identity of the member that wrote this log.
    Identity {
        id: Option<u64>,
        name: Option<Cow<'a, [u8]>>,
        cluster: Option<u64>,
    },
    /// A process started with these settings. Missing settings are empty.
    ProcessStarted {
        name: Cow<'a, [u8]>,
        /// The `--initial-cluster` list: `name=url,name=url`.
        members: Cow<'a, [u8]>,
        /// Whether this is the temporary etcd that k3s starts to inspect its data directory.
        temporary: bool,
        timers: Timers,
        version: Cow<'a, [u8]>,
    },
    /// The `--initial-cluster` list: `name=url,name=url`.
    Members(Cow<'a, [u8]>),
    /// The timer settings of the member that wrote this log.
    Timers(Timers),
    /// The process of the member with this name was asked to stop.
    StopRequested(Cow<'a, [u8]>),
    /// The id and peer URL of a member.
    Address(u64, Cow<'a, [u8]>),
    /// An etcd message that is recognized but irrelevant.
    Irrelevant,
}

impl Parsed<'_> {
    /// Returns a process start for a line that provides only the member name.
    fn process_started_with_name(name: &[u8]) -> Self {
        Self::ProcessStarted {
            name: Cow::Owned(name.to_vec()),
            members: Cow::Borrowed(b""),
            temporary: false,
            timers: Timers::default(),
            version: Cow::Borrowed(b""),
        }
    }
}

/// Parses a message. Returns `None` if it is not recognized.
pub(crate) fn parse<'a>(message: &Message<'a>) -> Option<Parsed<'a>> {
    if message.trace {
        return trace::parse(message.text);
    }
    if let Some((id, kind)) = raft::parse(message.text) {
        return Some(Parsed::ById(id, kind));
    }
    if message.foreign {
        return None;
    }
    let failed = || Parsed::Local(EventKind::ProcessFailed(classify_failure(message)));
    server::parse(message)
        .or_else(|| server_legacy::parse(message.text))
        .or_else(|| message.fatal.then(failed))
}

/// Returns the text to quote for a message: the message followed by its error. For a certificate
/// error, returns only the reason for the rejection.
pub(crate) fn extract_quote(message: &Message) -> String {
    let error = message.fields.text("error").unwrap_or_default();
    let text = match message.fields {
        // zap's console format has tab-separated columns: source location, message and fields.
        Fields::None => message
            .text
            .rsplit(|byte| *byte == b'\t')
            .find(|column| !column.starts_with(b"{")),
        _ => None,
    };
    let mut quote_text = String::from_utf8_lossy(text.unwrap_or(message.text)).into_owned();
    if !error.is_empty() {
        quote_text = quote_text + ": " + &String::from_utf8_lossy(&error);
    }
    if let Some((_, reason)) = quote_text.rsplit_once("x509: ") {
        quote_text = reason.trim_end_matches([')', '"']).to_owned();
    }
    // Elide long values in braces, because the text after them is more informative.
    while let Some((start, end)) = quote_text
        .find('{')
        .zip(quote_text.rfind('}'))
        .filter(|(start, end)| start + 40 < *end)
    {
        quote_text.replace_range(start..=end, "…");
    }
    let is_long = quote_text.chars().count() > MAX_QUOTE_CHARS;
    let quote_text: String = quote_text.chars().take(MAX_QUOTE_CHARS).collect();
    quote_text.trim().to_owned() + if is_long { "…" } else { "" }
}

/// Classifies why a process exited, based on its final message.
fn classify_failure(message: &Message) -> Failure {
    const PHRASES: [(&str, Failure); 14] = [
        ("out of memory", Failure::OutOfMemory),
        ("no space left on device", Failure::DiskFull),
        ("address already in use", Failure::AddressInUse),
        ("is out of range", Failure::Damaged),
        ("crc mismatch", Failure::Damaged),
        ("snapshot file not found", Failure::Damaged),
        (
            "failed to recover v3 backend from snapshot",
            Failure::Damaged,
        ),
        ("unexpected EOF", Failure::Damaged),
        ("invalid database", Failure::Damaged),
        ("freepages:", Failure::Damaged),
        ("checksum error", Failure::Damaged),
        ("error validating peerURLs", Failure::Membership),
        ("has already been bootstrapped", Failure::Membership),
        ("member count is unequal", Failure::Membership),
    ];
    let error = message.fields.text("error").unwrap_or_default();
    let mentions = |phrase| contains(message.text, phrase) || contains(&error, phrase);
    let known = PHRASES.iter().find(|(phrase, _)| mentions(phrase));
    known.map_or(Failure::Other, |(_, failure)| *failure)
}

fn contains(text: &[u8], phrase: &str) -> bool {
    memmem::find(text, phrase.as_bytes()).is_some()
}

fn classify_connection_error(error: &[u8]) -> ConnectionError {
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
