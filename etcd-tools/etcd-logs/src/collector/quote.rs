//! Keeps the messages that findings show verbatim, and checks whether etcd wrote a fatal one.
use super::Collector;
use crate::envelope::{CUT_MARK, Context};
use crate::event::{EventKind, LineLocation};
use crate::message::{Message, Parsed, extract_quote, identifies_etcd};
use bilingual::escape_controls;

/// The maximum number of quotes to keep, which bounds memory use.
const MAX_QUOTES: usize = 10_000;

/// How many lines after a fatal message are searched for a stack frame of etcd.
pub(super) const STACK_TRACE_LINES: u32 = 40;

/// A log message that is shown verbatim: why a process exited, or why a certificate was rejected.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Quote {
    pub text: String,
    /// The etcd version that wrote the message, or empty if it is unknown.
    pub version: String,
    /// Whether the line, its stack trace or an earlier line shows that the process is etcd.
    pub is_etcd_exit: bool,
    /// Whether the rejected certificate might be a client's instead of a peer's.
    pub may_be_client: bool,
}

impl Collector {
    /// Keeps the message of the current line if a finding may want to show it.
    pub(super) fn add_quote(
        &mut self,
        source: u32,
        message: &Message,
        context: &Context,
        parsed: &Parsed,
    ) {
        let is_exit = matches!(parsed, Parsed::Local(EventKind::ProcessFailed(_)));
        let may_be_client = matches!(parsed, Parsed::PeerOrClientRejected);
        let is_rejection = matches!(parsed, Parsed::Local(kind) if kind.is_certificate_error());
        if !(is_exit || may_be_client || is_rejection) || self.quotes.len() >= MAX_QUOTES {
            return;
        }
        let source = &self.sources[source as usize];
        let version = String::from_utf8_lossy(&source.version);
        let quote = Quote {
            text: extract_quote(message),
            version: escape_controls(&version),
            is_etcd_exit: is_exit && source.etcd_process == Some(context.process),
            may_be_client,
        };
        if is_exit {
            self.complete_cut_quotes(&quote.text);
            self.unidentified_exit = Some((self.location, *context));
        }
        self.quotes.insert(self.location, quote);
    }

    /// Completes the recent quotes that were cut off within `reason`. After etcd has logged a
    /// panic, Go prints the reason again on a shorter line.
    fn complete_cut_quotes(&mut self, reason: &str) {
        let reason = reason.split(" [recovered").next().unwrap_or(reason);
        if reason.ends_with(CUT_MARK) {
            return;
        }
        let first = LineLocation {
            line: self.location.line.saturating_sub(STACK_TRACE_LINES),
            offset: 0,
            ..self.location
        };
        for (_, Quote { text, .. }) in self.quotes.range_mut(first..) {
            let Some(kept) = text.strip_suffix(CUT_MARK) else {
                continue;
            };
            // The reason is either the message or the error after it.
            let after_colons = kept.match_indices(": ").map(|(at, colon)| at + colon.len());
            let mut starts = std::iter::once(0).chain(after_colons);
            if let Some(start) = starts.find(|start| reason.starts_with(&kept[*start..])) {
                text.replace_range(start.., reason);
            }
        }
    }

    /// Checks whether the current line shows that a recent fatal message came from etcd. Any Go
    /// program can panic, and many log in the same JSON format.
    pub(crate) fn identify_exit(&mut self, line: &[u8]) {
        let Some((exit, context)) = self.unidentified_exit else {
            return;
        };
        let LineLocation { file, line: number, .. } = self.location;
        if file != exit.file || number.saturating_sub(exit.line) > STACK_TRACE_LINES {
            self.unidentified_exit = None;
        } else if identifies_etcd(line)
            && let Some(quote) = self.quotes.get_mut(&exit)
        {
            quote.is_etcd_exit = true;
            self.mark_as_etcd(&context);
            self.unidentified_exit = None;
        }
    }
}
