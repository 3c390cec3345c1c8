//! Keeps the messages that findings show verbatim, and checks whether etcd wrote a fatal one.
use super::Collector;
use crate::event::{EventKind, LineLocation};
use crate::message::{Message, Parsed, extract_quote, identifies_etcd};
use etcd_text::escape_controls;

/// The maximum number of quotes to keep, which bounds memory use.
const MAX_QUOTES: usize = 10_000;

/// How many lines after a fatal message are searched for a stack frame of etcd.
const STACK_TRACE_LINES: u32 = 40;

/// A log message that is shown verbatim: why a process exited, or why a certificate was rejected.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Quote {
    pub text: String,
    /// The etcd version that wrote the message, or empty if it is unknown.
    pub version: String,
    /// Whether the line or its stack trace shows that the program that exited is etcd.
    pub is_etcd_exit: bool,
    /// Whether the rejected certificate might be a client's instead of a peer's.
    pub may_be_client: bool,
}

impl Collector {
    /// Keeps the message of the current line if a finding may want to show it.
    pub(super) fn add_quote(&mut self, source: u32, message: &Message, parsed: &Parsed) {
        let is_exit = matches!(parsed, Parsed::Local(EventKind::ProcessFailed(_)));
        let may_be_client = matches!(parsed, Parsed::PeerOrClientRejected);
        let is_rejection = matches!(parsed, Parsed::Local(kind) if kind.is_certificate_error());
        if !(is_exit || may_be_client || is_rejection) || self.quotes.len() >= MAX_QUOTES {
            return;
        }
        let version = String::from_utf8_lossy(&self.sources[source as usize].version);
        let quote = Quote {
            text: extract_quote(message),
            version: escape_controls(&version),
            is_etcd_exit: false,
            may_be_client,
        };
        self.quotes.insert(self.location, quote);
        if is_exit {
            self.unidentified_exit = Some(self.location);
        }
    }

    /// Checks whether the current line shows that a recent fatal message came from etcd. Any Go
    /// program can panic, and many log in the same JSON format.
    pub(crate) fn identify_exit(&mut self, line: &[u8]) {
        let Some(exit) = self.unidentified_exit else {
            return;
        };
        let LineLocation {
            file, line: number, ..
        } = self.location;
        if file != exit.file || number.saturating_sub(exit.line) > STACK_TRACE_LINES {
            self.unidentified_exit = None;
        } else if identifies_etcd(line)
            && let Some(quote) = self.quotes.get_mut(&exit)
        {
            quote.is_etcd_exit = true;
            self.unidentified_exit = None;
        }
    }
}
