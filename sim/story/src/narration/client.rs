//! Describes client requests and their outcomes.
use super::EventDescription;
use crate::format::Field;
use crate::i18n::Locale;
use cluster::event::{ClientEvent, RetryReason, UnknownReason};
use cluster::kv::Reply;
use cluster::view::Stale;

pub(super) fn describe(locale: Locale, event: &ClientEvent) -> EventDescription {
    let (weight, key) = match event {
        ClientEvent::RequestSent { .. } => (85, "event.request_sent"),
        ClientEvent::RequestRetried { reason, .. } => match reason {
            RetryReason::Dropped => (87, "event.request_retried_dropped"),
            RetryReason::TimedOut => (87, "event.request_retried_timeout"),
            RetryReason::Crashed => (87, "event.request_retried_crash"),
        },
        ClientEvent::RequestAnswered { stale: None, .. } => (89, "event.request_answered"),
        ClientEvent::RequestAnswered { .. } => (89, "event.request_stale"),
        ClientEvent::RequestFailed { .. } => (89, "event.request_failed"),
        ClientEvent::RequestUnknown { reason, .. } => match reason {
            UnknownReason::TimedOut => (89, "event.request_unknown_timeout"),
            UnknownReason::Crashed => (89, "event.request_unknown_crash"),
        },
    };
    let (ClientEvent::RequestSent {
        request,
        node,
        text,
    }
    | ClientEvent::RequestRetried {
        request,
        node,
        text,
        ..
    }
    | ClientEvent::RequestAnswered {
        request,
        node,
        text,
        ..
    }
    | ClientEvent::RequestFailed {
        request,
        node,
        text,
    }
    | ClientEvent::RequestUnknown {
        request,
        node,
        text,
        ..
    }) = event;
    let mut args = node_args![node; text, request = request.0];
    let mut fields = Vec::new();
    if let ClientEvent::RequestAnswered {
        reply,
        index,
        stale,
        ..
    } = event
    {
        args.extend(node_args![; reply = reply_text(locale, reply), index]);
        fields.push(Field::new("Index", index));
        if let Some(Stale { newest, committed }) = stale {
            let newest = reply_text(locale, &Reply::Value(newest.clone()));
            args.extend(node_args![; newest, committed]);
            fields.push(Field::new("Commit", committed));
        }
    }
    let description = EventDescription::new(locale, weight, key, args);
    description.with_fields(fields).with_source("8", "")
}

/// Formats the state machine's reply to a request: the value that was read, or a short phrase.
pub fn reply_text(locale: Locale, reply: &Reply) -> String {
    let key = match reply {
        Reply::Value(Some(value)) => return value.to_string(),
        Reply::Value(None) => "reply.none",
        Reply::Put => "reply.put",
        Reply::Deleted { existed: true } => "reply.deleted",
        Reply::Deleted { existed: false } => "reply.not_there",
        Reply::Swapped { swapped: true } => "reply.swapped",
        Reply::Swapped { swapped: false } => "reply.not_swapped",
    };
    locale.text(key).into_owned()
}
