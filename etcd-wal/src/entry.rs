//! Decodes the payload of a log entry, and describes it in a short notation such as
//! `put key=value`.
use crate::defect::Defect;
use crate::protobuf::Fields;
use raft_core::NodeId;
use raft_core::raftpb::{ConfChange, ConfChangeType};
use std::fmt::Write;

// Longer keys and values are truncated.
const MAX_KEY_CHARS: usize = 256;
const MAX_VALUE_CHARS: usize = 64;

// The field numbers of etcd's `InternalRaftRequest`.
const PUT: u64 = 4;
const DELETE_RANGE: u64 = 5;
const TXN: u64 = 6;
const COMPACTION: u64 = 7;
const LEASE_GRANT: u64 = 8;
const LEASE_REVOKE: u64 = 9;
const ALARM: u64 = 10;
const LEASE_CHECKPOINT: u64 = 11;
const FIRST_AUTH_REQUEST: u64 = 1000;
const CLUSTER_VERSION_SET: u64 = 1300;
const CLUSTER_MEMBER_ATTR_SET: u64 = 1301;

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

/// Decodes a membership change, and the member's name if the change includes it.
pub(crate) fn decode_conf_change(data: &[u8]) -> Result<(ConfChange, Option<MemberName>), Defect> {
    let change = ConfChange::decode(data);
    let change = change.map_err(|error| Defect::InvalidConfChange(error.to_string()))?;
    let member = String::from_utf8_lossy(change.context.as_slice());
    let name = json_name_field(&member).map(|name| (change.node_id, name));
    Ok((change, name))
}

/// Describes a membership change that concerns the member called `name`.
pub(crate) fn describe_conf_change(change_type: ConfChangeType, name: &str) -> String {
    let operation = match change_type {
        ConfChangeType::ConfChangeAddNode => "add voter",
        ConfChangeType::ConfChangeAddLearnerNode => "add learner",
        ConfChangeType::ConfChangeRemoveNode => "remove",
        ConfChangeType::ConfChangeUpdateNode => "update",
    };
    format!("{operation} {name}")
}

/// Appends the description of a normal entry to `text`, or nothing for a no-op entry. Returns the
/// member name that the request publishes, if any.
pub(crate) fn describe_request(
    data: &[u8],
    detail: Detail,
    text: &mut String,
) -> Result<Option<MemberName>, Defect> {
    let request = Fields::parse(data).ok_or(Defect::InvalidRequest)?;
    let member_name = if request.bytes(V2_PATH).starts_with(b"/") {
        describe_v2_request(request, text)
    } else {
        describe_operations(request, 0, detail, text);
        let attributes = request.message(CLUSTER_MEMBER_ATTR_SET);
        let name = String::from_utf8_lossy(attributes.message(2).bytes(1)).into_owned();
        Some((attributes.number(1), name)).filter(|(id, _)| *id != 0)
    };
    if let Some((_, name)) = &member_name {
        let _ = write!(text, "name {name}");
    }
    Ok(member_name)
}

/// Appends the description of a v2 request to `text`. If the request publishes a member's name,
/// returns that name instead.
fn describe_v2_request(request: Fields<'_>, text: &mut String) -> Option<MemberName> {
    let path = String::from_utf8_lossy(request.bytes(V2_PATH));
    let value = request.bytes(V2_VALUE);
    let member_name = member_name_from_v2_key(&path, &String::from_utf8_lossy(value));
    if member_name.is_none() {
        let method = String::from_utf8_lossy(request.bytes(V2_METHOD)).to_lowercase();
        *text += &match &*path {
            "/0/version" => "version ".to_owned(),
            path => format!("{method} {path} "),
        };
        push_printable(text, value, MAX_KEY_CHARS);
    }
    member_name
}

/// Returns the member name in `value` if `key` is the v2 key `/0/members/ID/attributes`.
pub(crate) fn member_name_from_v2_key(key: &str, value: &str) -> Option<MemberName> {
    let id = key.strip_prefix("/0/members/")?;
    let id = id.strip_suffix("/attributes")?;
    Some((u64::from_str_radix(id, 16).ok()?, json_name_field(value)?))
}

/// Returns the first `name` field in `json`, unless it is empty.
fn json_name_field(json: &str) -> Option<String> {
    let (_, rest) = json.split_once("\"name\":\"")?;
    let name = rest.split('"').next();
    name.filter(|name| !name.is_empty()).map(str::to_owned)
}

/// Appends the operations of an `InternalRaftRequest` or a `RequestOp` to `text`, separated by
/// commas. `field_offset` is added to each field number.
fn describe_operations(request: Fields<'_>, field_offset: u64, detail: Detail, text: &mut String) {
    let start = text.len();
    for (field, value) in request {
        let operation = Fields::parse(value.bytes()).unwrap_or_default();
        let field = field + field_offset;
        let is_described =
            matches!(field, PUT..=LEASE_CHECKPOINT | FIRST_AUTH_REQUEST..=CLUSTER_VERSION_SET);
        if text.len() > start && is_described {
            *text += ", ";
        }
        match field {
            PUT => {
                *text += "put ";
                push_printable(text, operation.bytes(1), MAX_KEY_CHARS);
                if detail == Detail::KeysAndValues {
                    text.push('=');
                    push_printable(text, operation.bytes(2), MAX_VALUE_CHARS);
                }
            }
            DELETE_RANGE => describe_delete(operation.bytes(1), operation.bytes(2), text),
            TXN => describe_txn(operation, detail, text),
            COMPACTION => *text += &format!("compact {}", operation.number(1)),
            LEASE_GRANT => *text += &format!("grant lease {:x}", operation.number(2)),
            LEASE_REVOKE => *text += &format!("revoke lease {:x}", operation.number(1)),
            ALARM => describe_alarm(operation, text),
            LEASE_CHECKPOINT => *text += "lease checkpoint",
            FIRST_AUTH_REQUEST..CLUSTER_VERSION_SET => *text += "auth",
            CLUSTER_VERSION_SET => {
                *text += "version ";
                push_printable(text, operation.bytes(1), MAX_KEY_CHARS);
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
    push_printable(text, key, MAX_KEY_CHARS);
    if !range_end.is_empty() {
        *text += "..";
    }
    if !is_unbounded {
        push_printable(text, range_end, MAX_KEY_CHARS);
    }
}

/// Appends both branches of a transaction, because the log does not record which one was taken.
fn describe_txn(txn: Fields<'_>, detail: Detail, text: &mut String) {
    *text += "txn";
    for (branch, prefix) in [(TXN_SUCCESS, " "), (TXN_FAILURE, " else ")] {
        let mut operations = String::new();
        for operation in txn.repeated(branch) {
            let operation = Fields::parse(operation.bytes()).unwrap_or_default();
            let start = operations.len();
            describe_operations(operation, REQUEST_OP_FIELD_OFFSET, detail, &mut operations);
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

/// Appends `bytes` as text, truncated to `max_chars`. For binary data, appends only the size.
fn push_printable(text: &mut String, bytes: &[u8], max_chars: usize) {
    match std::str::from_utf8(bytes) {
        Ok(string) if !bytes.iter().any(u8::is_ascii_control) => {
            match string.char_indices().nth(max_chars) {
                Some((end, _)) => text.extend([&string[..end], "…"]),
                None => *text += string,
            }
        }
        _ => *text += &format!("({} bytes)", bytes.len()),
    }
}
