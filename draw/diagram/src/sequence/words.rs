//! The words at an arrow of the sequence diagram: the fields that matter, and the effect.
use crate::content::labels::caret_names;
use crate::content::labels::{self, Depth};
use crate::content::message_label::effect_text;
use causes::evidence::{Delivery, Effect};
use cluster::event::{Event, LogEvent, NetworkEvent};
use cluster::view::MessageView;
use i18n::{Locale, args, keys};
use raft_core::{MessageType, ProbeStrategy};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct MessageWords {
    pub(crate) name: String,
    /// Most important first.
    pub(crate) fields: Vec<String>,
    pub(crate) effect: Option<String>,
    pub(crate) is_rejection: bool,
    /// Whether its receiver has rejected it.
    pub(crate) is_rejected: bool,
}

impl MessageWords {
    pub fn new(locale: Locale, depth: Depth, message: &MessageView, probe: ProbeStrategy) -> Self {
        MessageWords {
            name: labels::message_name(locale, depth, message.kind),
            fields: fields(locale, depth, message, probe),
            is_rejection: message.reject,
            ..MessageWords::default()
        }
    }

    /// Adds the effect of the message's delivery, which is among `events`.
    pub fn add_effect(
        &mut self,
        locale: Locale,
        depth: Depth,
        delivery: &Delivery,
        events: &[Event],
    ) {
        let delivered = |event: &Event| match event {
            Event::Network(NetworkEvent::Delivered { message }) => Some(message.id),
            _ => None,
        };
        let later =
            events.iter().skip_while(|it| delivered(it) != Some(delivery.message.id)).skip(1);
        let of_repair = later
            .take_while(|it| delivered(it).is_none())
            .find_map(|it| repair_text(locale, depth, it));
        let effect = delivery.effect.filter(|it| *it != Effect::NothingNew);
        self.effect =
            of_repair.or_else(|| Some(effect_text(locale, depth, &delivery.message, effect?)));
        self.is_rejected = effect == Some(Effect::Rejected);
    }
}

/// Words a step of a repair as the log diagram does.
fn repair_text(locale: Locale, depth: Depth, event: &Event) -> Option<String> {
    let Event::Log(event) = event else {
        return None;
    };
    Some(match *event {
        LogEvent::AppRejected { index, follower_term: None, .. } => {
            locale.format(keys::PICTURE_REJECT_LACKS, args![index])
        }
        LogEvent::AppRejected { follower_term: Some(own), leader_term: leader, .. } => {
            locale.format(keys::PICTURE_REJECT_TERM, args![own, leader])
        }
        LogEvent::RejectHandled { next_before, next_after, stale: false, .. }
            if next_after != next_before =>
        {
            format!("{} {next_before} → {next_after}", caret_names(depth)[1])
        }
        LogEvent::Truncated { ref removed, .. } => {
            let entries = labels::entries(locale, removed.first()?.index, removed.last()?.index);
            locale.format(keys::PICTURE_EFFECT_REPLACED, args![entries])
        }
        _ => return None,
    })
}

fn fields(
    locale: Locale,
    depth: Depth,
    message: &MessageView,
    probe: ProbeStrategy,
) -> Vec<String> {
    let is_etcd = depth == Depth::Etcd;
    let field = |etcd: &str, paper: &str, value: u64| {
        format!("{} {value}", if is_etcd { etcd } else { paper })
    };
    let text = |key| locale.get(key).into_owned();
    let MessageView { index, log_term, reject, reject_hint, .. } = *message;
    match message.kind {
        MessageType::MsgApp => {
            let carried = match message.entries {
                Some((first, last)) => labels::entries(locale, first, last),
                None => field("Commit", "leaderCommit", message.commit),
            };
            vec![
                carried,
                field("Index", "prevLogIndex", index),
                field("LogTerm", "prevLogTerm", log_term),
            ]
        }
        MessageType::MsgAppResp if reject => {
            let hint = field("RejectHint", &text(keys::WORD_HINT), reject_hint);
            let mut fields = vec![text(keys::PICTURE_FLIGHT_REJECTED)];
            match probe {
                ProbeStrategy::Decrement => {}
                _ if log_term == 0 => fields.push(hint),
                _ if is_etcd => fields.extend([hint, format!("LogTerm {log_term}")]),
                _ => fields.push(locale.format(
                    keys::PICTURE_HOPS_TERM_HINT,
                    args![index = reject_hint, term = log_term],
                )),
            }
            fields
        }
        MessageType::MsgAppResp | MessageType::MsgReadIndexResp if is_etcd => {
            vec![format!("Index {index}")]
        }
        MessageType::MsgVote | MessageType::MsgPreVote => vec![
            field("Term", "term", message.term),
            field("Index", "lastLogIndex", index),
            field("LogTerm", "lastLogTerm", log_term),
        ],
        MessageType::MsgVoteResp | MessageType::MsgPreVoteResp => {
            vec![text(if reject {
                keys::PICTURE_FLIGHT_DENIED
            } else {
                keys::PICTURE_FLIGHT_GRANTED
            })]
        }
        _ => {
            let snapshot = message.text.message().snapshot.iter();
            snapshot.map(|it| field("Index", "lastIncludedIndex", it.id().index)).collect()
        }
    }
}
