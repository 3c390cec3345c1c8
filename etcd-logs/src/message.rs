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
pub(crate) use fatal::identifies_etcd;
pub(crate) use server::parse_author;
pub(crate) use tls::PEER_REJECTED;
pub(crate) use types::{Fields, Intervention, Message, Parsed, Timers, Writer};

use crate::event::EventKind;
use errors::classify_failure;

/// Parses a message. Returns `None` if it is not recognized.
pub(crate) fn parse<'a>(message: &Message<'a>) -> Option<Parsed<'a>> {
    if message.trace {
        return trace::parse(message.text);
    }
    if let Some((id, kind)) = raft::parse(message.text) {
        return Some(Parsed::ById(id, kind));
    }
    if message.writer == Writer::OtherProgram {
        return None;
    }
    let failed = || Parsed::Local(EventKind::ProcessFailed(classify_failure(message)));
    let parsed = server::parse(message)
        .or_else(|| server_legacy::parse(message.text))
        .or_else(|| fatal::is_fatal_message(message.text).then(failed));
    if message.writer == Writer::Unknown {
        return parsed.filter(Parsed::is_specific_to_etcd);
    }
    parsed.or_else(|| message.fatal.then(failed))
}
