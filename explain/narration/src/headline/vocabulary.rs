//! Names messages and fields in the vocabulary of the view: etcd's or the paper's.

use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::{self, Args, Fact, typed_args};
use crate::format::{self, Depth};
use crate::step_context::StepContext;
use i18n::keys::*;
use raft_core::{MessageType, StateType};

/// The facts for names, each with etcd's name and the paper's.
const NAMES: [(Fact, &str, &str); 5] = [
    (fact::append, "MsgApp", "AppendEntries"),
    (fact::timeout_now, "MsgTimeoutNow", "TimeoutNow"),
    (fact::index_name, "Index", "prevLogIndex"),
    (fact::term_name, "LogTerm", "prevLogTerm"),
    (fact::commit_name, "Commit", "leaderCommit"),
];

/// Starts a draft whose sentences can use the facts of [`NAMES`], the names of a `Progress`, and
/// `hint_name`.
pub(super) fn draft(step: &StepContext, headline: Key, args: &Args) -> Draft {
    let is_etcd = step.depth == Depth::Etcd;
    let mut draft = Draft::new(headline, args);
    for (fact, etcd, paper) in NAMES {
        let name = if is_etcd { etcd } else { paper };
        draft.args.push(fact.with(name));
    }
    let [match_name, next_name] = step.progress_names();
    draft.args.extend_from_slice(typed_args![match_name, next_name]);
    // Figure 2 has no hint, so the Paper view uses the plain word.
    let hint = match step.depth {
        Depth::Etcd => Arg::literal("RejectHint"),
        Depth::Paper => Arg::Localized(WORD_HINT),
    };
    draft.args.push(fact::hint_name.with(hint));
    draft
}

/// Returns the name of a message type. The Paper view uses a plain noun if neither the paper nor
/// the dissertation names the type.
pub(super) fn message_name(step: &StepContext, kind: MessageType) -> Arg {
    match kind {
        _ if step.depth == Depth::Etcd => Arg::Text(format::message(step.depth, kind)),
        MessageType::MsgApp | MessageType::MsgVote | MessageType::MsgSnap => {
            Arg::Text(format::message(step.depth, kind))
        }
        MessageType::MsgPreVote => Arg::literal("PreVote"),
        MessageType::MsgTimeoutNow => Arg::literal("TimeoutNow"),
        MessageType::MsgProp => Arg::Localized(TOLD_MESSAGE_VALUE),
        MessageType::MsgHeartbeat => Arg::Localized(TOLD_MESSAGE_HEARTBEAT),
        MessageType::MsgReadIndex => Arg::Localized(TOLD_MESSAGE_READ),
        kind if kind.is_response() => Arg::Localized(TOLD_MESSAGE_ANSWER),
        _ => Arg::Localized(TOLD_MESSAGE_ORDER),
    }
}

/// Returns the noun for what a vote request or response of this type is about: a vote or a
/// pre-vote.
pub(super) fn ballot(kind: MessageType) -> Arg {
    Arg::Localized(match kind {
        MessageType::MsgPreVote | MessageType::MsgPreVoteResp => WORD_PRE_VOTE,
        _ => WORD_VOTE,
    })
}

/// Returns the name of a role with its article, such as "a follower".
pub(super) fn role_phrase(role: StateType) -> Key {
    match role {
        StateType::Follower => WORD_A_FOLLOWER,
        StateType::PreCandidate => WORD_A_PRE_CANDIDATE,
        StateType::Candidate => WORD_A_CANDIDATE,
        StateType::Leader => WORD_A_LEADER,
    }
}
