//! Describes client requests and their outcomes.
use super::EventDescription;
use crate::arg::shorten;
use crate::format::Field;
use cluster::event::{ClientEvent, RetryReason, UnknownReason};
use cluster::kv::Reply;
use cluster::view::Stale;
use i18n::Locale;
use i18n::keys::{self, Key};

/// Describes a client event. The numbers are [weights](EventDescription::weight).
pub(super) fn describe(locale: Locale, event: &ClientEvent) -> EventDescription {
    let (weight, key) = match event {
        ClientEvent::RequestSent { .. } => (85, keys::EVENT_REQUEST_SENT),
        ClientEvent::RequestRetried { reason, .. } => match reason {
            RetryReason::Dropped => (87, keys::EVENT_REQUEST_RETRIED_DROPPED),
            RetryReason::TimedOut => (87, keys::EVENT_REQUEST_RETRIED_TIMEOUT),
            RetryReason::Crashed => (87, keys::EVENT_REQUEST_RETRIED_CRASH),
        },
        ClientEvent::RequestAnswered { stale: None, .. } => (89, keys::EVENT_REQUEST_ANSWERED),
        ClientEvent::RequestAnswered { .. } => (89, keys::EVENT_REQUEST_STALE),
        ClientEvent::RequestFailed { .. } => (89, keys::EVENT_REQUEST_FAILED),
        ClientEvent::RequestUnknown { reason, .. } => match reason {
            UnknownReason::TimedOut => (89, keys::EVENT_REQUEST_UNKNOWN_TIMEOUT),
            UnknownReason::Crashed => (89, keys::EVENT_REQUEST_UNKNOWN_CRASH),
        },
    };
    let (ClientEvent::RequestSent { request, node, text }
    | ClientEvent::RequestRetried { request, node, text, .. }
    | ClientEvent::RequestAnswered { request, node, text, .. }
    | ClientEvent::RequestFailed { request, node, text }
    | ClientEvent::RequestUnknown { request, node, text, .. }) = event;
    let text = short_request_text(locale, text);
    let mut args = node_args![node; text, request = request.0];
    let mut fields = Vec::new();
    if let ClientEvent::RequestAnswered { reply, index, stale, .. } = event {
        args.extend(node_args![; reply = short_reply_text(locale, reply), index]);
        fields.push(Field::new("Index", index));
        if let Some(Stale { newest, committed }) = stale {
            let newest = short_reply_text(locale, &Reply::Value(newest.clone()));
            args.extend(node_args![; newest, committed]);
            fields.push(Field::new("Commit", committed));
        }
    }
    let description = EventDescription::new(locale, weight, key, args);
    description.with_fields(fields).with_source("8", "")
}

/// Rewrites the text of a request for a reader. A read is described in words. A write keeps its
/// text, because that is also the label of its entry in the diagram.
pub fn request_text(locale: Locale, text: &str) -> String {
    match parse_read(text) {
        Some((phrase, key)) => locale.format(phrase, i18n::args![key]),
        None => text.to_owned(),
    }
}

/// Returns the phrase for a read's mode and the key that it reads, or `None` for a write. Events
/// carry a request only as text, such as `get x read=index`.
pub(crate) fn parse_read(text: &str) -> Option<(Key, &str)> {
    let (command, mode) = text.strip_prefix("get ")?.rsplit_once('=')?;
    let phrase = match mode {
        "index" => keys::READ_INDEX,
        "lease" => keys::READ_LEASE,
        "local" => keys::READ_LOCAL,
        _ => return None,
    };
    Some((phrase, command.strip_suffix(" read")?))
}

/// Formats the state machine's reply to a request: the value that was read, or a short phrase.
pub fn reply_text(locale: Locale, reply: &Reply) -> String {
    let key = match reply {
        Reply::Value(Some(value)) => return value.to_string(),
        Reply::Value(None) => keys::REPLY_NONE,
        Reply::Put => keys::REPLY_PUT,
        Reply::Deleted { existed: true } => keys::REPLY_DELETED,
        Reply::Deleted { existed: false } => keys::REPLY_NOT_THERE,
        Reply::Swapped { swapped: true } => keys::REPLY_SWAPPED,
        Reply::Swapped { swapped: false } => keys::REPLY_NOT_SWAPPED,
    };
    locale.get(key).into_owned()
}

/// Like [`request_text`], but short enough for a sentence.
pub(crate) fn short_request_text(locale: Locale, text: &str) -> String {
    match parse_read(text) {
        Some((phrase, key)) => locale.format(phrase, i18n::args![key = shorten(key)]),
        None => shorten(text),
    }
}

/// Like [`reply_text`], but short enough for a sentence.
pub(crate) fn short_reply_text(locale: Locale, reply: &Reply) -> String {
    match reply {
        Reply::Value(Some(value)) => shorten(value),
        _ => reply_text(locale, reply),
    }
}
