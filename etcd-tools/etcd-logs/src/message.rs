//! Parses etcd's log messages into events and identity information.
mod errors;
mod fatal;
mod raft;
mod scanner;
mod server;
mod server_legacy;
mod tls;
mod trace;
mod types;

pub(crate) use errors::{contains, extract_quote};
pub(crate) use fatal::{identifies_etcd, is_bind_error, is_server_code, is_service_failure};
pub(crate) use server::{is_incoming_mismatch, parse_author};
pub(crate) use tls::PEER_REJECTED;
pub(crate) use types::{Fields, Intervention, Message, Parsed, Timers, Writer};

use crate::event::EventKind;
use errors::classify_failure;

/// Parses a message. Returns `None` if it is not recognized.
pub(crate) fn parse<'a>(message: &Message<'a>) -> Option<Parsed<'a>> {
    if message.trace {
        return trace::parse(message.text);
    }
    let parsed = parse_text(message);
    // The level decides, whatever the text says. A removal is a more specific kind of exit.
    let is_failure = message.fatal
        && message.writer == Writer::Etcd
        && parsed != Some(Parsed::Local(EventKind::Removed));
    is_failure.then(|| failure(message)).or(parsed)
}

/// Parses a message without regard to its level.
fn parse_text<'a>(message: &Message<'a>) -> Option<Parsed<'a>> {
    if let Some((id, kind)) = raft::parse(message.text) {
        return Some(Parsed::ById(id, kind));
    }
    if message.writer == Writer::OtherProgram {
        return None;
    }
    let parsed = server::parse(message)
        .or_else(|| server_legacy::parse(message.text))
        .or_else(|| fatal::is_fatal_message(message.text).then(|| failure(message)))?;
    (message.writer == Writer::Etcd || parsed.is_specific_to_etcd()).then_some(parsed)
}

fn failure(message: &Message) -> Parsed<'static> {
    Parsed::Local(EventKind::ProcessFailed(classify_failure(message)))
}
