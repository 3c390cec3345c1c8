//! What the marker of a message says, at each of its sizes.

use super::Layout;
use super::entry_text::{NO_OP, change_label};
use super::marker::{MarkerVm, Shape, bold_width};
use crate::carets::caret_names;
use crate::context::DiagramContext;
use crate::labels::{self, range};
use crate::transit::{MessageState, Transit};
use analysis::evidence::Effect;
use cluster::view::{MessageView, NodeView};
use i18n::{args, keys};
use raft_core::{MessageType, ProbeStrategy, ProgressState, StateType};

/// A marker does not quote a longer value.
const MAX_QUOTED_CHARS: usize = 11;

/// The words for one message.
pub(super) struct Wording {
    shape: Shape,
    name: String,
    /// The sender and the receiver.
    route: String,
    /// What a delivered message has done, or that the message is held or lost.
    outcome: Option<String>,
    /// The fields that explain the message, most important first.
    fields: Vec<String>,
    /// What the message carries, in a few characters.
    payload: Option<String>,
    font: i32,
}

impl Wording {
    pub(super) fn new(layout: &Layout, transit: &Transit) -> Self {
        let (context, message) = (layout.context, transit.message);
        let (fields, payload) = match message.kind {
            MessageType::MsgApp => append(context, message),
            MessageType::MsgAppResp => append_response(context, message),
            MessageType::MsgVote | MessageType::MsgPreVote => vote_request(context, message),
            MessageType::MsgVoteResp | MessageType::MsgPreVoteResp => {
                let keys = [keys::PICTURE_FLIGHT_GRANTED, keys::PICTURE_FLIGHT_DENIED];
                let result = context.text(keys[usize::from(message.reject)]);
                (vec![signed(message, &result)], Some(signed(message, &labels::node(message.to))))
            }
            MessageType::MsgProp => {
                let value = only_value(context, message);
                (Vec::from_iter(value.clone()), value)
            }
            MessageType::MsgSnap => snapshot(context, message),
            MessageType::MsgHeartbeat => (vec![commit(context, message)], None),
            MessageType::MsgReadIndexResp => (vec![format!("Index {}", message.index)], None),
            _ => (Vec::new(), None),
        };
        let outcome = match transit.state {
            MessageState::Held => Some(context.text(keys::PICTURE_FLIGHT_HELD)),
            MessageState::Lost(_) => Some(context.text(keys::PICTURE_FLIGHT_LOST)),
            MessageState::InFlight | MessageState::Delivered => outcome(context, transit),
        };
        Wording {
            shape: Shape::of(message),
            name: labels::message_name(context.locale, context.depth, message.kind),
            route: format!("n{}→n{}", message.from, message.to),
            outcome,
            fields,
            payload,
            font: layout.geometry.font,
        }
    }

    /// Returns the full labels that are at most `width` wide, with fewer fields in each.
    pub(super) fn full(&self, width: i32) -> Vec<MarkerVm> {
        let room = width - self.font * 2 / 3 - 2 * self.shape.slant(width);
        let wrapped = |text: &String| wrap(text, room, self.font);
        let title = format!("{} {}", self.name, self.route);
        let marker = |count: usize| {
            let texts = [&title].into_iter().chain(&self.fields[..count]).chain(&self.outcome);
            MarkerVm::new(self.shape, texts.flat_map(wrapped).collect(), self.font)
        };
        let counts = (self.fields.len().min(1)..=self.fields.len()).rev();
        counts.map(marker).filter(|it| it.size.width <= width).collect()
    }

    /// Returns the marker with only the payload, if the message has one.
    pub(super) fn short(&self) -> Option<MarkerVm> {
        self.payload.clone().map(|payload| MarkerVm::new(self.shape, vec![payload], self.font))
    }

    /// Returns the full label on one line, followed by shorter ones. All of them name both ends.
    pub(super) fn one_line(&self) -> Vec<String> {
        let title = format!("{} {}", self.name, self.route);
        let outcome = self.outcome.as_ref().map(|it| format!(" · {it}")).unwrap_or_default();
        let with_fields = |count| format!("{title}: {}{outcome}", self.fields[..count].join(", "));
        let mut texts = Vec::from_iter((1..=self.fields.len()).rev().map(with_fields));
        let payload = self.payload.as_ref();
        texts.extend(payload.map(|it| format!("{title}: {it}{outcome}")));
        texts.push(format!("{title}{outcome}"));
        texts.extend(payload.map(|it| format!("{title}: {it}")));
        texts.push(title);
        texts.extend(payload.map(|it| format!("{}: {it}", self.route)));
        texts.push(self.route.clone());
        texts
    }
}

/// Breaks a text into lines of at most `width`: after its commas and colons if it has any, and
/// otherwise between its words.
fn wrap(text: &str, width: i32, font: i32) -> Vec<String> {
    const PUNCTUATION: [char; 3] = [',', ':', '：'];
    let breaks = if text.contains(PUNCTUATION) { &PUNCTUATION[..] } else { &[' '] };
    let mut lines: Vec<String> = Vec::new();
    for part in text.split_inclusive(breaks) {
        match lines.last_mut() {
            Some(line) if bold_width(format!("{line}{part}").trim(), font) <= width => {
                *line += part
            }
            _ => lines.push(part.to_owned()),
        }
    }
    lines.iter().map(|line| line.trim().trim_end_matches(',').to_owned()).collect()
}

/// The fields of a message, and its payload.
type Content = (Vec<String>, Option<String>);

fn append(context: &DiagramContext, message: &MessageView) -> Content {
    let value = only_value(context, message);
    let (carried, payload) = match message.entries {
        Some((first, last)) => {
            let entries = labels::entries(context.locale, first, last);
            let quoted = value.as_ref().map(|value| format!("{entries}: {value}"));
            (quoted.unwrap_or(entries), value.or(Some(range((first, last)))))
        }
        None => {
            let commit = commit(context, message);
            let payload = raises_commit(context, message)
                .then(|| context.fill(keys::PICTURE_FLIGHT_COMMIT, args![index = message.commit]));
            (context.fill(keys::PICTURE_FLIGHT_NO_ENTRIES, args![commit]), payload)
        }
    };
    let previous = format!(
        "{} {}, {} {}",
        by_view(context, "Index", "prevLogIndex"),
        message.index,
        by_view(context, "LogTerm", "prevLogTerm"),
        message.log_term
    );
    // What a probe checks matters more than what it carries.
    let mut fields = match (is_probe(context, message), context.is_etcd_view()) {
        (true, _) => vec![previous, carried],
        (false, true) => vec![carried, previous],
        (false, false) => vec![carried],
    };
    let is_news = |node: &NodeView| node.id == message.to && node.log.committed < message.commit;
    if message.entries.is_some() && context.is_etcd_view() && context.nodes.iter().any(is_news) {
        fields.push(commit(context, message));
    }
    (fields, payload)
}

fn append_response(context: &DiagramContext, message: &MessageView) -> Content {
    if only_carries_term(context, message) {
        return (
            vec![context.fill(keys::PICTURE_FLIGHT_TERM_ONLY, args![term = message.term])],
            None,
        );
    }
    let (hint, index) = (message.reject_hint, message.index);
    let result = |key| signed(message, &context.text(key));
    let numbered = |number: u64| Some(signed(message, &number.to_string()));
    match (context.is_etcd_view(), message.reject) {
        (true, true) => {
            let fields = [format!("✗ RejectHint {hint}"), format!("LogTerm {}", message.log_term)];
            (fields.into(), numbered(hint))
        }
        (true, false) => (vec![format!("✓ Index {index}")], numbered(index)),
        (false, true) => {
            let with_term = args![index = hint, term = message.log_term];
            let hint = match context.probe {
                // A leader that goes back by one index ignores the hint.
                ProbeStrategy::Decrement => None,
                ProbeStrategy::TermHint if message.log_term > 0 => {
                    Some(context.fill(keys::PICTURE_HOPS_TERM_HINT, with_term))
                }
                _ => Some(context.fill(keys::PICTURE_FLIGHT_HINT, args![hint])),
            };
            ([result(keys::PICTURE_FLIGHT_REJECTED)].into_iter().chain(hint).collect(), None)
        }
        (false, false) => (vec![result(keys::PICTURE_FLIGHT_ACCEPTED)], Some("✓".to_owned())),
    }
}

fn vote_request(context: &DiagramContext, message: &MessageView) -> Content {
    let mut fields = vec![format!("{} {}", by_view(context, "Term", "term"), message.term)];
    if context.is_etcd_view() {
        fields.push(format!("Index {}, LogTerm {}", message.index, message.log_term));
    } else if message.index > 0 {
        fields.push(format!("lastLogIndex {}, lastLogTerm {}", message.index, message.log_term));
    }
    (fields, Some(format!("{}?", labels::node(message.from))))
}

fn snapshot(context: &DiagramContext, message: &MessageView) -> Content {
    let Some(id) = message.text.message().snapshot.as_ref().map(|it| it.id()) else {
        return (Vec::new(), None);
    };
    let field = if context.is_etcd_view() {
        format!("Index {}, Term {}", id.index, id.term)
    } else {
        labels::entries(context.locale, 1, id.index)
    };
    (vec![field], Some(range((1, id.index))))
}

fn commit(context: &DiagramContext, message: &MessageView) -> String {
    format!("{} {}", by_view(context, "Commit", "leaderCommit"), message.commit)
}

/// Puts the sign of a response's result before a text.
fn signed(message: &MessageView, text: &str) -> String {
    format!("{} {text}", if message.reject { "✗" } else { "✓" })
}

/// Returns whether an append without entries has a higher commit index than its receiver.
pub(super) fn raises_commit(context: &DiagramContext, message: &MessageView) -> bool {
    let commit = message.commit.min(message.index);
    Shape::of(message) == Shape::Dash
        && context.nodes.iter().any(|it| it.id == message.to && it.log.committed < commit)
}

/// Says what a delivered message has done, or only that it has arrived.
pub(super) fn outcome(context: &DiagramContext, transit: &Transit) -> Option<String> {
    if transit.state != MessageState::Delivered {
        return None;
    }
    let mut deliveries = context.evidence.message.iter().chain(&context.deliveries);
    let effect = deliveries.find(|it| it.message.id == transit.message.id).and_then(|it| it.effect);
    let Some(effect) = effect.filter(|_| context.shows_verdicts()) else {
        return Some(context.text(keys::PICTURE_FLIGHT_ARRIVED));
    };
    let [matched, next] = caret_names(context);
    let text = |key| context.text(key);
    Some(match effect {
        Effect::OldTerm => text(keys::PICTURE_EFFECT_OLD_TERM),
        Effect::LeaderIsActive => text(keys::PICTURE_EFFECT_HAS_LEADER),
        Effect::StaleRejection => text(keys::PICTURE_EFFECT_OUTDATED),
        Effect::NothingNew => text(keys::PICTURE_EFFECT_NOTHING_NEW),
        Effect::Rejected => text(keys::PICTURE_FLIGHT_REJECTED),
        Effect::Elected => text(keys::PICTURE_COUNT_ELECTED),
        Effect::VoteGranted => text(keys::PICTURE_FLIGHT_GRANTED),
        Effect::VoteDenied => text(keys::PICTURE_FLIGHT_DENIED),
        Effect::VoteCounted => text(keys::PICTURE_EFFECT_COUNTED),
        Effect::SnapshotRestored => text(keys::PICTURE_EFFECT_RESTORED),
        Effect::Appended(first, last) => {
            context.fill(keys::PICTURE_EFFECT_APPENDED, args![range = range((first, last))])
        }
        Effect::Committed(index) => context.fill(keys::PICTURE_EFFECT_COMMITTED, args![index]),
        Effect::NewTerm(term) => context.fill(keys::PICTURE_EFFECT_NEW_TERM, args![term]),
        Effect::BackedOff(index) => format!("{next} → {index}"),
        Effect::MatchRaised(index) => format!("{matched} → {index}"),
    })
}

fn by_view(context: &DiagramContext, etcd: &'static str, paper: &'static str) -> &'static str {
    if context.is_etcd_view() { etcd } else { paper }
}

/// Returns whether an append comes from a leader that is probing its receiver.
fn is_probe(context: &DiagramContext, message: &MessageView) -> bool {
    let leader = context.nodes.iter().find(|node| node.id == message.from);
    let progress = leader.and_then(|leader| DiagramContext::progress_of(leader, message.to));
    progress.is_some_and(|progress| progress.state == ProgressState::Probe)
}

/// Returns whether a `MsgAppResp` acknowledges nothing and only tells a stale leader about a higher
/// term. An accepted empty append at index 0 has the same fields, but its response goes to the
/// leader of the message's term.
fn only_carries_term(context: &DiagramContext, message: &MessageView) -> bool {
    let is_for_leader = context.nodes.iter().any(|node| {
        (node.id, node.role, node.term) == (message.to, StateType::Leader, message.term)
    });
    message.index == 0 && !message.reject && !is_for_leader
}

/// Returns the value of a message's only entry, if it is short enough to quote.
fn only_value(context: &DiagramContext, message: &MessageView) -> Option<String> {
    let [raw] = &message.text.message().entries[..] else { return None };
    let entry = message.text.entries().pop()?;
    let value = match raw.conf_change() {
        Ok(Some(change)) => change_label(context.locale, &change),
        _ if entry.text.is_empty() => NO_OP.to_owned(),
        _ => entry.text.to_string(),
    };
    (value.chars().count() <= MAX_QUOTED_CHARS && !value.contains('\n')).then_some(value)
}
