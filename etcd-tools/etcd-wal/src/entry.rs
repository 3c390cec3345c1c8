//! Decodes the payload of a log entry, and describes it in a short notation such as
//! `put key=value`.
use crate::defect::Defect;
use crate::protobuf::Fields;
use bilingual::escape_controls;
use raft_core::NodeId;
use std::fmt::Write;

// Longer keys and values are truncated.
const MAX_KEY_CHARS: usize = 256;
const MAX_VALUE_CHARS: usize = 64;

// The field numbers of etcd's `InternalRaftRequest`.
const V2_REQUEST: u64 = 2;
const RANGE: u64 = 3;
const PUT: u64 = 4;
const DELETE_RANGE: u64 = 5;
const TXN: u64 = 6;
const COMPACTION: u64 = 7;
const LEASE_GRANT: u64 = 8;
const LEASE_REVOKE: u64 = 9;
const ALARM: u64 = 10;
const LEASE_CHECKPOINT: u64 = 11;
const HEADER: u64 = 100;
const FIRST_AUTH_REQUEST: u64 = 1000;
const CLUSTER_VERSION_SET: u64 = 1300;
const CLUSTER_MEMBER_ATTR_SET: u64 = 1301;
const DOWNGRADE_INFO_SET: u64 = 1302;

/// The start of the description of an entry whose type or request is not known.
pub(crate) const UNKNOWN_REQUEST: &str = "unknown request";

/// The start of the description of an entry that sets the cluster version.
pub(crate) const VERSION: &str = "version ";

/// The v2 key that holds the cluster version.
pub(crate) const V2_VERSION_KEY: &str = "/0/version";

/// Transactions that are nested more deeply are not described, which bounds the recursion.
const MAX_TXN_DEPTH: u32 = 16;

/// A `RequestOp` within a transaction has the same operations as an `InternalRaftRequest`, with
/// field numbers that are lower by this much.
const REQUEST_OP_FIELD_OFFSET: u64 = 2;

// The field numbers of a `TxnRequest`.
const TXN_SUCCESS: u64 = 2;
const TXN_FAILURE: u64 = 3;

// The field numbers of a request to the v2 API.
const V2_METHOD: u64 = 2;
const V2_PATH: u64 = 3;
const V2_VALUE: u64 = 4;

/// How much of a request its description shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Detail {
    #[default]
    Keys,
    KeysAndValues,
}

/// The ID and the name of a member.
pub(crate) type MemberName = (NodeId, String);

/// Appends the description of a normal entry to `text`, or nothing for a no-op entry. Returns the
/// member name that the request publishes, if any.
pub(crate) fn describe_request(
    data: &[u8],
    detail: Detail,
    text: &mut String,
) -> Result<Option<MemberName>, Defect> {
    let request = Fields::parse(data).ok_or(Defect::InvalidRequest)?;
    let start = text.len();
    let member_name = if let Some(request) = v2_request(request) {
        describe_v2_request(request, detail, text)
    } else {
        describe_operations(request, 0, detail, text);
        let attributes = request.message(CLUSTER_MEMBER_ATTR_SET);
        let name = escape_controls(&String::from_utf8_lossy(attributes.message(2).bytes(1)));
        Some((attributes.number(1), name)).filter(|(id, _)| *id != 0)
    };
    if let Some((_, name)) = &member_name {
        let _ = write!(text, "name {name}");
    }
    if text.len() == start && !data.is_empty() {
        *text += UNKNOWN_REQUEST;
        if let Some((field, _)) = request.filter(|(field, _)| *field != HEADER).last() {
            let _ = write!(text, " {field}");
        }
    }
    Ok(member_name)
}

/// Returns the v2 request that an entry holds, directly or within an `InternalRaftRequest`.
fn v2_request(request: Fields<'_>) -> Option<Fields<'_>> {
    let has_method = |request: &Fields<'_>| {
        let method = request.bytes(V2_METHOD);
        !method.is_empty() && method.iter().all(u8::is_ascii_uppercase)
    };
    Some(request)
        .filter(has_method)
        .or_else(|| Some(request.message(V2_REQUEST)).filter(has_method))
}

/// Appends the description of a v2 request to `text`. If the request publishes a member's name,
/// returns that name instead.
fn describe_v2_request(
    request: Fields<'_>,
    detail: Detail,
    text: &mut String,
) -> Option<MemberName> {
    let (path, value) = (request.bytes(V2_PATH), request.bytes(V2_VALUE));
    let key = String::from_utf8_lossy(path);
    let member_name = member_name_from_v2_key(&key, &String::from_utf8_lossy(value));
    if member_name.is_some() {
        return member_name;
    }
    if key == V2_VERSION_KEY {
        *text += VERSION;
        push_key(text, value);
        return None;
    }
    let method = request.bytes(V2_METHOD).iter();
    text.extend(method.map(|letter| char::from(letter.to_ascii_lowercase())));
    if !path.is_empty() {
        text.push(' ');
        push_key(text, path);
    }
    if !value.is_empty() {
        push_value(text, value, detail);
    }
    None
}

/// Returns the member name in `value` if `key` is the v2 key `/0/members/ID/attributes`.
pub(crate) fn member_name_from_v2_key(key: &str, value: &str) -> Option<MemberName> {
    let id = key.strip_prefix("/0/members/")?;
    let id = id.strip_suffix("/attributes")?;
    Some((u64::from_str_radix(id, 16).ok()?, json_name_field(value)?))
}

/// Returns the first `name` field in `json`, unless it is empty.
pub(crate) fn json_name_field(json: &str) -> Option<String> {
    let (_, rest) = json.split_once("\"name\":\"")?;
    let name = rest.split('"').next();
    name.filter(|name| !name.is_empty()).map(escape_controls)
}

/// Appends the operations of an `InternalRaftRequest` or a `RequestOp` to `text`, separated by
/// commas. `depth` is the number of transactions around `request`.
fn describe_operations(request: Fields<'_>, depth: u32, detail: Detail, text: &mut String) {
    let start = text.len();
    let field_offset = if depth > 0 { REQUEST_OP_FIELD_OFFSET } else { 0 };
    for (field, value) in request {
        let operation = Fields::parse(value.bytes()).unwrap_or_default();
        let field = field + field_offset;
        let is_described = matches!(
            field,
            PUT..=LEASE_CHECKPOINT | FIRST_AUTH_REQUEST..=CLUSTER_VERSION_SET | DOWNGRADE_INFO_SET
        );
        if text.len() > start && is_described {
            *text += ", ";
        }
        match field {
            RANGE if depth == 0 => {
                *text += "get ";
                push_key(text, operation.bytes(1));
            }
            PUT => {
                *text += "put ";
                push_key(text, operation.bytes(1));
                push_value(text, operation.bytes(2), detail);
            }
            DELETE_RANGE => describe_delete(operation.bytes(1), operation.bytes(2), text),
            TXN if depth >= MAX_TXN_DEPTH => *text += "txn …",
            TXN => describe_txn(operation, depth, detail, text),
            COMPACTION => *text += &format!("compact {}", operation.number(1)),
            LEASE_GRANT => *text += &format!("grant lease {:x}", operation.number(2)),
            LEASE_REVOKE => *text += &format!("revoke lease {:x}", operation.number(1)),
            ALARM => describe_alarm(operation, text),
            LEASE_CHECKPOINT => *text += "lease checkpoint",
            // Authentication requests hold passwords and tokens, so no part of them is shown.
            FIRST_AUTH_REQUEST..CLUSTER_VERSION_SET => *text += "auth",
            CLUSTER_VERSION_SET => {
                *text += VERSION;
                push_key(text, operation.bytes(1));
            }
            DOWNGRADE_INFO_SET if operation.number(1) == 0 => *text += "cancel downgrade",
            DOWNGRADE_INFO_SET => {
                *text += "enable downgrade to ";
                push_key(text, operation.bytes(2));
            }
            _ => {}
        }
    }
}

fn describe_delete(key: &[u8], range_end: &[u8], text: &mut String) {
    // A zero byte is the lowest key. As the end of a range, it means that there is no upper bound.
    let is_unbounded = range_end == [0];
    if key == [0] && is_unbounded {
        *text += "delete all keys";
        return;
    }
    *text += "delete ";
    push_key(text, key);
    if !range_end.is_empty() {
        *text += "..";
    }
    if !is_unbounded {
        push_key(text, range_end);
    }
}

/// Appends both branches of a transaction, because the log does not record which one was taken.
fn describe_txn(txn: Fields<'_>, depth: u32, detail: Detail, text: &mut String) {
    *text += "txn";
    for (branch, prefix) in [(TXN_SUCCESS, " "), (TXN_FAILURE, " else ")] {
        let mut operations = String::new();
        for operation in txn.repeated(branch) {
            let operation = Fields::parse(operation.bytes()).unwrap_or_default();
            let start = operations.len();
            describe_operations(operation, depth + 1, detail, &mut operations);
            if start > 0 && operations.len() > start {
                operations.insert_str(start, ", ");
            }
        }
        if !operations.is_empty() {
            *text += prefix;
            *text += &operations;
        }
    }
}

fn describe_alarm(request: Fields<'_>, text: &mut String) {
    let (action, alarm_type) = (request.number(1), request.number(3));
    *text += match action {
        0 => "ask for alarms",
        1 => "raise alarm",
        2 => "clear alarm",
        _ => "alarm",
    };
    *text += match alarm_type {
        1 => " NOSPACE",
        2 => " CORRUPT",
        _ => "",
    };
}

fn push_key(text: &mut String, key: &[u8]) {
    push_printable(text, key, MAX_KEY_CHARS, |_| true);
}

/// Appends `=value` if `detail` includes values. This is the only function that shows a value.
fn push_value(text: &mut String, value: &[u8], detail: Detail) {
    if detail == Detail::KeysAndValues {
        text.push('=');
        push_printable(text, value, MAX_VALUE_CHARS, |value| {
            !value.iter().any(u8::is_ascii_control)
        });
    }
}

/// Appends `bytes` as escaped text, truncated to `max_chars`. Appends only the size if they are
/// not UTF-8 or if `is_text` rejects them.
fn push_printable(text: &mut String, bytes: &[u8], max_chars: usize, is_text: fn(&[u8]) -> bool) {
    match std::str::from_utf8(bytes) {
        Ok(string) if is_text(bytes) => match string.char_indices().nth(max_chars) {
            Some((end, _)) => {
                push_escaped(text, &string[..end]);
                text.push('…');
            }
            None => push_escaped(text, string),
        },
        _ => *text += &format!("({} bytes)", bytes.len()),
    }
}

/// Appends `string` with its control characters escaped. Plain ASCII needs no allocation, which
/// matters for millions of keys.
fn push_escaped(text: &mut String, string: &str) {
    if string.bytes().all(|byte| matches!(byte, b' '..=b'~')) {
        *text += string;
    } else {
        *text += &escape_controls(string);
    }
}
