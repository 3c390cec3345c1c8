//! The fields of each message type, with etcd's name, the paper's name and an explanation.
use super::labels::{self, Depth, index_list, node};
use cluster::view::MessageView;
use i18n::{Key, Locale, keys};
use raft_core::MessageType;

/// One field of a message.
#[derive(Clone, Debug, PartialEq)]
pub struct FieldVm {
    /// The name in the current view.
    pub name: &'static str,
    /// The name in the other view. Empty if it is the same, or if there is none.
    pub other_name: String,
    pub value: String,
    /// A sentence that explains the field.
    pub help: String,
}

/// Collects the fields of one message in the vocabulary of one view.
struct Fields {
    locale: Locale,
    depth: Depth,
    list: Vec<FieldVm>,
}

impl Fields {
    fn push(&mut self, name: &'static str, other_name: &str, value: String, help: Key) {
        let is_same = name.eq_ignore_ascii_case(other_name);
        self.list.push(FieldVm {
            name,
            other_name: if is_same { "" } else { other_name }.to_owned(),
            value,
            help: self.locale.get(help).into_owned(),
        });
    }

    /// Adds a field that both etcd and the paper have.
    fn shared(&mut self, etcd: &'static str, paper: &'static str, value: impl ToString, help: Key) {
        match self.depth {
            Depth::Etcd => self.push(etcd, paper, value.to_string(), help),
            Depth::Paper => self.push(paper, etcd, value.to_string(), help),
        }
    }

    /// Adds a field that the paper does not have.
    fn etcd_only(&mut self, name: &'static str, value: u64, help: Key) {
        let note = match self.depth {
            Depth::Etcd => "".into(),
            Depth::Paper => self.locale.get(keys::MESSAGES_ETCD_ONLY),
        };
        self.push(name, &note, value.to_string(), help);
    }

    /// Adds `Reject`. The paper has the opposite flag, so each view has its own explanation.
    fn result(&mut self, paper: &'static str, reject: bool, etcd_help: Key, paper_help: Key) {
        match self.depth {
            Depth::Etcd => self.push("Reject", &format!("!{paper}"), reject.to_string(), etcd_help),
            Depth::Paper => self.push(paper, "!Reject", (!reject).to_string(), paper_help),
        }
    }

    /// Adds the fields that all message types have.
    fn header(&mut self, message: &MessageView) {
        let other_depth = match self.depth {
            Depth::Etcd => Depth::Paper,
            Depth::Paper => Depth::Etcd,
        };
        let kind = labels::message_name(self.locale, self.depth, message.kind);
        let other = Some(labels::message_name(self.locale, other_depth, message.kind))
            .filter(|other| *other != kind);
        self.push("Type", &other.unwrap_or_default(), kind, keys::MESSAGE_FIELD_TYPE);
        let route = format!("{}, {}", node(message.from), node(message.to));
        self.push("From, To", "", route, keys::MESSAGE_FIELD_ROUTE);
        let help = match message.kind {
            MessageType::MsgPreVote | MessageType::MsgPreVoteResp => {
                keys::MESSAGE_FIELD_PRE_VOTE_TERM
            }
            _ => keys::MESSAGE_FIELD_TERM,
        };
        // A forwarded request has no term.
        if message.term > 0 {
            self.shared("Term", "term", message.term, help);
        }
    }

    fn append_response(&mut self, message: &MessageView) {
        let paper_help = if message.index == 0 && !message.reject {
            keys::MESSAGE_FIELD_APPEND_NOTHING
        } else {
            keys::MESSAGE_FIELD_APPEND_SUCCESS
        };
        self.result("success", message.reject, keys::MESSAGE_FIELD_APPEND_RESULT, paper_help);
        if message.reject {
            self.etcd_only("Index", message.index, keys::MESSAGE_FIELD_REJECTED_INDEX);
            self.etcd_only("RejectHint", message.reject_hint, keys::MESSAGE_FIELD_HINT);
            self.etcd_only("LogTerm", message.log_term, keys::MESSAGE_FIELD_HINT_TERM);
        } else {
            self.etcd_only("Index", message.index, keys::MESSAGE_FIELD_ACKED_INDEX);
        }
    }
}

/// Lists the fields that the type of `message` uses, including those that are zero.
pub fn fields(locale: Locale, depth: Depth, message: &MessageView) -> Vec<FieldVm> {
    let mut fields = Fields { locale, depth, list: Vec::new() };
    fields.header(message);
    let MessageView { index, log_term, commit, .. } = *message;
    match message.kind {
        MessageType::MsgApp => {
            fields.shared("Index", "prevLogIndex", index, keys::MESSAGE_FIELD_PREV_INDEX);
            fields.shared("LogTerm", "prevLogTerm", log_term, keys::MESSAGE_FIELD_PREV_TERM);
            fields.shared(
                "Entries",
                "entries",
                index_list(message.entries),
                keys::MESSAGE_FIELD_ENTRIES,
            );
            fields.shared("Commit", "leaderCommit", commit, keys::MESSAGE_FIELD_COMMIT);
        }
        MessageType::MsgAppResp => fields.append_response(message),
        MessageType::MsgVote | MessageType::MsgPreVote => {
            fields.shared("Index", "lastLogIndex", index, keys::MESSAGE_FIELD_LAST_INDEX);
            fields.shared("LogTerm", "lastLogTerm", log_term, keys::MESSAGE_FIELD_LAST_TERM);
        }
        MessageType::MsgVoteResp | MessageType::MsgPreVoteResp => {
            fields.result(
                "voteGranted",
                message.reject,
                keys::MESSAGE_FIELD_VOTE_RESULT,
                keys::MESSAGE_FIELD_VOTE_GRANTED,
            );
        }
        MessageType::MsgHeartbeat => {
            fields.shared("Commit", "leaderCommit", commit, keys::MESSAGE_FIELD_HEARTBEAT_COMMIT);
        }
        MessageType::MsgReadIndexResp => {
            fields.etcd_only("Index", index, keys::MESSAGE_FIELD_READ_INDEX);
        }
        _ => {}
    }
    fields.list
}
