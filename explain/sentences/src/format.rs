//! Formats the values that many sentences contain, such as node names, index ranges and times.
use cluster::view::HostStage;
use i18n::Locale;
use i18n::args;
use i18n::keys;
use raft_core::{MessageType, ProgressState};
use sorting::SortWithKey;

pub use i18n::Depth;

/// A labelled value that is shown with an event or a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    /// The label, which is etcd's name for the value if etcd has one.
    pub name: String,
    /// The formatted value.
    pub value: String,
}

impl Field {
    /// Creates a field from a label and any displayable value.
    pub fn new(name: impl Into<String>, value: impl ToString) -> Self {
        Field { name: name.into(), value: value.to_string() }
    }
}

/// Formats a node id: `n1`.
pub fn node(id: u64) -> String {
    format!("n{id}")
}

/// Formats a node id like [`node`], but id 0 (no node) as a dash.
pub fn node_or_none(id: u64) -> String {
    if id == 0 { "–".to_owned() } else { node(id) }
}

/// Formats a list of node ids with the language's separator: `n1, n2, n3`.
pub fn nodes(locale: Locale, ids: &[u64]) -> String {
    let names: Vec<String> = ids.iter().copied().map(node).collect();
    names.join(&locale.get(keys::WORD_LIST))
}

/// Names the links among some directions, in order: `n1→n2`, or `n1⇄n2` if both are there. Every
/// count of links is the number of these names.
pub fn links(directions: &[(u64, u64)]) -> Vec<String> {
    let name = |&(from, to): &(u64, u64)| {
        if directions.contains(&(to, from)) {
            (from < to).then(|| format!("n{from}⇄n{to}"))
        } else {
            Some(format!("n{from}→n{to}"))
        }
    };
    let mut sorted = directions.to_vec();
    sorted.sort_with_key(|it| *it);
    sorted.dedup();
    sorted.iter().filter_map(name).collect()
}

/// Formats an inclusive range of log indexes: `entry 5` or `entries 5–7`.
pub fn entries(locale: Locale, first: u64, last: u64) -> String {
    if first == last {
        locale.format(keys::WORD_ENTRY, args![index = first])
    } else {
        locale.format(keys::WORD_ENTRIES, args![first = first, last = last])
    }
}

/// Formats an inclusive range of numbers: `5` or `5–7`.
pub fn range(range: (u64, u64)) -> String {
    if range.0 == range.1 { range.0.to_string() } else { format!("{}–{}", range.0, range.1) }
}

/// Returns the name of a message type. The Paper view uses the paper's name where there is one,
/// which is the same for a request and its response.
pub fn message(depth: Depth, kind: MessageType) -> String {
    match (depth, kind) {
        (Depth::Paper, MessageType::MsgApp | MessageType::MsgAppResp) => "AppendEntries".to_owned(),
        (Depth::Paper, MessageType::MsgVote | MessageType::MsgVoteResp) => "RequestVote".to_owned(),
        (Depth::Paper, MessageType::MsgHeartbeat | MessageType::MsgHeartbeatResp) => {
            "Heartbeat".to_owned()
        }
        (Depth::Paper, MessageType::MsgSnap) => "InstallSnapshot".to_owned(),
        _ => format!("{kind:?}"),
    }
}

/// etcd's names of the fields that event descriptions mention, each with the paper's name.
const FIELD_NAMES: [(&str, &str); 3] =
    [("Progress.Match", "matchIndex"), ("Progress.Next", "nextIndex"), ("RejectHint", "hint")];

/// Replaces etcd's names of message types and fields in `text` with their names at `depth`.
pub fn rename_message_types(depth: Depth, text: &str) -> String {
    // Longer names come first, because `MsgAppResp` starts with `MsgApp`.
    let kinds = [
        MessageType::MsgAppResp,
        MessageType::MsgApp,
        MessageType::MsgVoteResp,
        MessageType::MsgVote,
        MessageType::MsgHeartbeatResp,
        MessageType::MsgHeartbeat,
        MessageType::MsgSnap,
    ];
    let mut text = text.to_owned();
    if depth == Depth::Paper {
        for (etcd, paper) in FIELD_NAMES {
            text = text.replace(etcd, paper);
        }
    }
    kinds
        .into_iter()
        .fold(text, |text, kind| text.replace(&format!("{kind:?}"), &message(depth, kind)))
}

/// Returns an event's sentence with the names at `depth`. Unlike [`rename_message_types`], it calls
/// a response a response in the Paper view, where it has the same name as its request.
pub fn event_text(locale: Locale, depth: Depth, text: &str) -> String {
    let mut text = text.to_owned();
    if depth == Depth::Paper {
        for request in ["MsgApp", "MsgVote", "MsgHeartbeat"] {
            let response = locale.format(keys::EVENT_RESPONSE, args![kind = request]);
            // Chinese has a space after a Latin name, but not after a Chinese word.
            if !response.is_ascii() {
                text = text.replace(&format!("{request}Resp "), &response);
            }
            text = text.replace(&format!("{request}Resp"), &response);
        }
    }
    rename_message_types(depth, &text)
}

/// Returns the short label of a host stage.
pub fn stage(stage: HostStage) -> &'static str {
    match stage {
        HostStage::TakeReady => "Ready",
        HostStage::WalSave => "WAL",
        HostStage::WalSync => "fsync",
        HostStage::StorageAppend => "storage",
        HostStage::Send => "send",
        HostStage::Apply => "apply",
        HostStage::Advance => "Advance",
        HostStage::SnapSave => "file",
        HostStage::SnapMark => "WAL",
        HostStage::SnapInstall => "install",
        HostStage::SnapTake => "snapshot",
        HostStage::SnapRecord => "WAL",
        HostStage::Compact => "compact",
        HostStage::Respond => "respond",
    }
}

/// Formats a virtual time given in milliseconds: `1.250 s`.
pub fn time(ms: u64) -> String {
    format!("{}.{:03} s", ms / 1000, ms % 1000)
}

/// Returns etcd's name for the state of a `Progress`.
pub fn progress_state(state: ProgressState) -> &'static str {
    match state {
        ProgressState::Probe => "Probe",
        ProgressState::Replicate => "Replicate",
        ProgressState::Snapshot => "Snapshot",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn message_names_follow_the_level_of_detail() {
        let text = "MsgAppResp from n1, MsgPreVote from n2";
        assert_eq!(rename_message_types(Depth::Etcd, text), text);
        assert_eq!(
            rename_message_types(Depth::Paper, text),
            "AppendEntries from n1, MsgPreVote from n2"
        );
    }

    #[test]
    fn the_paper_view_tells_a_response_from_its_request() {
        let text = "n5 receives MsgVoteResp from n4.";
        assert_eq!(event_text(Locale::EN, Depth::Etcd, text), text);
        assert_eq!(
            event_text(Locale::EN, Depth::Paper, text),
            "n5 receives RequestVote response from n4."
        );
        let chinese = Locale::from_tag("zh").expect("there is a Chinese locale");
        assert_eq!(
            event_text(chinese, Depth::Paper, "MsgAppResp 被暂扣，MsgApp 被放行。"),
            "AppendEntries 响应被暂扣，AppendEntries 被放行。"
        );
    }
}
