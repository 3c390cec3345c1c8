//! Parses etcd's log messages into events and identity information.
mod errors;
mod raft;
mod scanner;
mod server;
mod server_legacy;
mod trace;
mod types;

pub(crate) use errors::extract_quote;
pub(crate) use types::{Fields, Intervention, Message, Parsed, Timers};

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
    if message.foreign {
        return None;
    }
    let failed = || Parsed::Local(EventKind::ProcessFailed(classify_failure(message)));
    server::parse(message)
        .or_else(|| server_legacy::parse(message.text))
        .or_else(|| message.fatal.then(failed))
}
