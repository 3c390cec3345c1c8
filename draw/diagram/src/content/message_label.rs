//! The label of the narrated message: its type, its route, its fields and its outcome.
use super::entries::{NO_OP, change_label};
use super::labels::caret_names;
use super::labels::{self, range};
use super::message_look::MessageStyle;
use crate::context::Context;
use crate::context::run::progress_of;
use crate::context::traffic::MessageState;
use crate::context::traffic::Transit;
use crate::request::inspected::Target;
use crate::request::layers::Layer;
use causes::evidence::Effect;
use cluster::event::{Event, LossReason, NetworkEvent};
use cluster::view::{MessageView, NodeView};
use i18n::{Depth, Locale, args, keys};
use raft_core::{EntryId, MessageType, NodeId, ProbeStrategy, ProgressState, StateType};

/// A label does not quote a command that is longer than this.
const MAX_QUOTED_CHARS: usize = 11;

pub(crate) struct MessageLabel {
    /// The messages that the label stands for, starting with the narrated one.
    pub ids: Vec<u64>,
    pub from: NodeId,
    pub to: NodeId,
    pub style: MessageStyle,
    /// Alternative texts, most informative first.
    pub wordings: Vec<String>,
}

impl MessageLabel {
    pub(crate) fn new(context: &Context, transits: &[Transit]) -> Option<Self> {
        let transit = transits.iter().find(|it| it.is_narrated)?;
        let message = transit.message;
        let copies = broadcast(context, transit, transits);
        let receiver = if copies.is_some() {
            context.text(keys::PICTURE_FLIGHT_ALL)
        } else {
            labels::node(message.to)
        };
        let name = name(context, message);
        let route = format!("{} → {receiver}", labels::node(message.from));
        let effect = effect(context, transit);
        let outcome =
            outcome(context, transit, effect).map(|it| format!(" · {it}")).unwrap_or_default();
        let fields = fields(context, message);
        let with_route = |route: &str| wordings(context, [&name, route, &outcome], fields.clone());
        let mut wordings = with_route(&route);
        if let Some(link) = link(context, message) {
            wordings.insert(0, with_route(&format!("{route} ({link})")).remove(0));
        }
        let style = match effect {
            Some(Effect::Rejected) => MessageStyle::Rejected,
            _ => MessageStyle::of(message, transit.state),
        };
        let ids = copies.unwrap_or_else(|| vec![message.id.0]);
        Some(MessageLabel { ids, from: message.from, to: message.to, style, wordings })
    }
}

/// Returns whether the card's text names a field that occurs in `fields`, such as `Index 3`.
fn is_named(context: &Context, fields: &str) -> bool {
    fields.split(' ').any(|word| context.subject.message_fields.contains(&word))
}

/// Returns ever shorter texts for a label. They drop the fields from the end, then the route, and
/// then the outcome. Fields that the card names are kept even after the message's name is dropped.
fn wordings(
    context: &Context,
    [name, route, outcome]: [&str; 3],
    mut fields: Vec<String>,
) -> Vec<String> {
    let labelled = |name: &str, fields: &[String]| match fields {
        [] => name.to_owned(),
        _ => context.fill(keys::WORD_LABELLED, args![name, text = fields.join(", ")]),
    };
    let title = format!("{name} {route}");
    let mut wordings = vec![labelled(&title, &fields) + outcome];
    while let Some(last) = fields.iter().rposition(|it| !is_named(context, it)) {
        fields.remove(last);
        wordings.push(labelled(&title, &fields) + outcome);
    }
    wordings.extend([labelled(name, &fields) + outcome, labelled(name, &fields)]);
    if !fields.is_empty() {
        wordings.extend([fields.join(", "), name.to_owned()]);
    }
    wordings
}

/// Returns the name of a message's type. etcd acknowledges a snapshot with a `MsgAppResp`, which
/// the Paper view calls a response to InstallSnapshot.
fn name(context: &Context, message: &MessageView) -> String {
    let name_of = |kind| labels::message_name(context.locale, context.look.depth, kind);
    if !context.is_etcd_view() && acknowledges_snapshot(context, message) {
        return context.fill(keys::MESSAGES_RESPONSE, args![name = name_of(MessageType::MsgSnap)]);
    }
    name_of(message.kind)
}

fn acknowledges_snapshot(context: &Context, message: &MessageView) -> bool {
    let snapshot = context.run.node(message.from).map(|sender| sender.log.snapshot.0);
    context.run.traffic.after_snapshots.contains(&message.id) && snapshot == Some(message.index)
}

/// Returns the IDs of a message and its copies, if the same message travels to every other node.
fn broadcast(context: &Context, transit: &Transit, all: &[Transit]) -> Option<Vec<u64>> {
    let content = |it: &Transit| {
        let MessageView { kind, from, term, index, log_term, commit, entries, sent_ms, .. } =
            *it.message;
        (it.state, kind, from, term, index, log_term, commit, entries, sent_ms)
    };
    let copies = Vec::from_iter(all.iter().filter(|it| content(it) == content(transit)));
    let has_copy = |node: &NodeView| {
        node.id == transit.message.from || copies.iter().any(|it| it.message.to == node.id)
    };
    let is_broadcast = copies.len() > 1
        && transit.state == MessageState::InFlight
        && context.selection.message.is_none()
        && context.run.nodes.iter().all(has_copy);
    is_broadcast.then(|| copies.iter().map(|it| it.message.id.0).collect())
}

/// Returns the fields that explain a message, most important first.
fn fields(context: &Context, message: &MessageView) -> Vec<String> {
    match message.kind {
        MessageType::MsgApp => append(context, message),
        MessageType::MsgAppResp => append_response(context, message),
        MessageType::MsgVote | MessageType::MsgPreVote => vote_request(context, message),
        MessageType::MsgVoteResp | MessageType::MsgPreVoteResp => {
            let keys = [keys::PICTURE_FLIGHT_GRANTED, keys::PICTURE_FLIGHT_DENIED];
            vec![context.text(keys[usize::from(message.reject)])]
        }
        MessageType::MsgProp => Vec::from_iter(only_value(context.locale, message)),
        MessageType::MsgSnap => Vec::from_iter(snapshot(context, message)),
        MessageType::MsgHeartbeat if context.shows(Layer::Committed) => {
            vec![commit(context, message)]
        }
        MessageType::MsgReadIndexResp => vec![format!("Index {}", message.index)],
        _ => Vec::new(),
    }
}

/// Describes the message's link if its delay differs from the cluster's. The text belongs beside
/// the route, because among the fields it would seem to explain their values.
fn link(context: &Context, message: &MessageView) -> Option<String> {
    let ms = context.run.traffic.own_delay_ms(message.from, message.to)?;
    // Say nothing if the message was sent before the link's delay changed, which shows in a travel
    // time that is closer to the usual delay.
    let (taken, usual) =
        (message.due_ms.saturating_sub(message.sent_ms), context.run.traffic.mean_delay_ms);
    if taken.abs_diff(usual) < taken.abs_diff(ms) {
        return None;
    }
    let is_slow = ms > usual;
    let key = if is_slow { keys::PICTURE_LINK_SLOW } else { keys::PICTURE_LINK_FAST };
    Some(context.fill(key, args![ms]))
}

fn append(context: &Context, message: &MessageView) -> Vec<String> {
    let carried = match (message.entries, only_value(context.locale, message)) {
        (Some((first, last)), Some(value)) => {
            format!("{} ({value})", labels::entries(context.locale, first, last))
        }
        (Some((first, last)), None) => labels::entries(context.locale, first, last),
        (None, _) => {
            context.fill(keys::PICTURE_FLIGHT_NO_ENTRIES, args![commit = commit(context, message)])
        }
    };
    let previous = format!(
        "{} {}, {} {}",
        by_view(context, "Index", "prevLogIndex"),
        message.index,
        by_view(context, "LogTerm", "prevLogTerm"),
        message.log_term
    );
    // For a probe, the previous entry matters more than the new entries, so it comes first.
    let mut fields = match (is_probe(context, message), context.is_etcd_view()) {
        (true, _) => vec![previous, carried],
        (false, true) => vec![carried, previous],
        (false, false) if is_named(context, &previous) => vec![carried, previous],
        (false, false) => vec![carried],
    };
    let is_news = context.run.node(message.to).is_some_and(|it| it.log.committed < message.commit);
    let names_commit =
        context.is_etcd_view() || context.highlights.named.has(message.to, Target::Committed);
    if message.entries.is_some() && names_commit && is_news {
        fields.push(commit(context, message));
    }
    fields
}

fn append_response(context: &Context, message: &MessageView) -> Vec<String> {
    if only_carries_term(&context.run.nodes, message) {
        return vec![context.fill(keys::PICTURE_FLIGHT_TERM_ONLY, args![term = message.term])];
    }
    let mut fields = Vec::new();
    if message.reject {
        let hint = EntryId { index: message.reject_hint, term: message.log_term };
        fields.push(context.text(keys::PICTURE_FLIGHT_REJECTED));
        fields.extend(hint_wording(context, context.run.probe, hint));
    } else {
        fields.push(context.text(keys::PICTURE_FLIGHT_ACCEPTED));
        if context.is_etcd_view() {
            fields.push(format!("Index {}", message.index));
        }
    }
    fields
}

fn vote_request(context: &Context, message: &MessageView) -> Vec<String> {
    let mut fields = vec![format!("{} {}", by_view(context, "Term", "term"), message.term)];
    if context.is_etcd_view() {
        fields.push(format!("Index {}, LogTerm {}", message.index, message.log_term));
    } else if message.index > 0 {
        fields.push(format!("lastLogIndex {}", message.index));
        fields.push(format!("lastLogTerm {}", message.log_term));
    }
    fields
}

fn snapshot(context: &Context, message: &MessageView) -> Option<String> {
    let id = message.text.message().snapshot.as_ref()?.id();
    Some(if context.is_etcd_view() {
        format!("Index {}, Term {}", id.index, id.term)
    } else {
        context.fill(keys::PICTURE_FLIGHT_SNAPSHOT, args![index = id.index])
    })
}

fn commit(context: &Context, message: &MessageView) -> String {
    format!("{} {}", by_view(context, "Commit", "leaderCommit"), message.commit)
}

/// Returns the effect of a delivered message, unless a question is open.
pub(crate) fn effect(context: &Context, transit: &Transit) -> Option<Effect> {
    if transit.state != MessageState::Delivered || !context.disclosure.verdicts {
        return None;
    }
    let mut deliveries = context.run.evidence.message.iter().chain(&context.run.deliveries);
    deliveries.find(|it| it.message.id == transit.message.id)?.effect
}

/// Says that a message is held or lost, or what effect it had. A new `Match` or `Next` is left out,
/// because the strip already shows it and it would displace the fields that explain it.
fn outcome(context: &Context, transit: &Transit, effect: Option<Effect>) -> Option<String> {
    if let Some(disturbance) = disturbance(context, transit.message) {
        return Some(disturbance);
    }
    let node = labels::node(transit.message.to);
    let key = match (transit.state, effect) {
        (MessageState::Held, _) => keys::PICTURE_FLIGHT_HELD,
        (MessageState::Lost(LossReason::Down), _) => keys::PICTURE_FLIGHT_LOST_DOWN,
        (MessageState::Lost(_), _) => keys::PICTURE_FLIGHT_LOST,
        (MessageState::Delivered, None) if context.narrated.is_step => keys::PICTURE_FLIGHT_ARRIVED,
        (_, None | Some(Effect::BackedOff(_) | Effect::MatchRaised(_))) => return None,
        (_, Some(effect)) => {
            return Some(effect_text(context.locale, context.look.depth, transit.message, effect));
        }
    };
    Some(context.fill(key, args![node]))
}

/// Says that this step has delayed, duplicated or queued a message, which its marker does not show.
fn disturbance(context: &Context, own: &MessageView) -> Option<String> {
    context.run.events.iter().find_map(|event| match event {
        Event::Network(NetworkEvent::Delayed { message, ms }) if message.id == own.id => {
            Some(context.fill(keys::PICTURE_FLIGHT_DELAYED, args![ms]))
        }
        Event::Network(NetworkEvent::Queued { message }) if message.id == own.id => {
            let is_paused = context.run.node(own.to).is_some_and(|node| node.paused);
            let key =
                if is_paused { keys::PICTURE_EFFECT_QUEUED } else { keys::PICTURE_EFFECT_BLOCKED };
            Some(context.fill(key, args![node = labels::node(own.to)]))
        }
        Event::Network(NetworkEvent::Duplicated { message, of, .. })
            if [message.id, *of].contains(&own.id) =>
        {
            Some(context.text(keys::PICTURE_FLIGHT_DUPLICATED))
        }
        _ => None,
    })
}

pub(crate) fn effect_text(
    locale: Locale,
    depth: Depth,
    message: &MessageView,
    effect: Effect,
) -> String {
    let [matched, next] = caret_names(depth);
    let text = |key| locale.get(key).into_owned();
    match effect {
        Effect::OldTerm => text(keys::PICTURE_EFFECT_OLD_TERM),
        Effect::LeaderIsActive => text(keys::PICTURE_EFFECT_HAS_LEADER),
        Effect::StaleRejection => text(keys::PICTURE_EFFECT_OUTDATED),
        Effect::NothingNew => text(keys::PICTURE_EFFECT_NOTHING_NEW),
        Effect::BelowCommit(index) => {
            let node = labels::node(message.to);
            locale.format(keys::PICTURE_EFFECT_BELOW_COMMIT, args![node, index])
        }
        Effect::Rejected => text(keys::PICTURE_FLIGHT_REJECTED),
        Effect::NeedsSnapshot => locale
            .format(keys::PICTURE_EFFECT_NEEDS_SNAPSHOT, args![node = labels::node(message.to)]),
        Effect::Elected => text(keys::PICTURE_COUNT_ELECTED),
        Effect::Campaigns => text(keys::PICTURE_EFFECT_CAMPAIGNS),
        Effect::VoteGranted => text(keys::PICTURE_FLIGHT_GRANTED),
        Effect::VoteDenied => text(keys::PICTURE_FLIGHT_DENIED),
        Effect::VoteCounted if message.reject => text(keys::PICTURE_EFFECT_RECORDED),
        Effect::VoteCounted => text(keys::PICTURE_EFFECT_COUNTED),
        Effect::SnapshotRestored => text(keys::PICTURE_EFFECT_RESTORED),
        Effect::Appended(first, last) => {
            locale.format(keys::PICTURE_EFFECT_APPENDED, args![range = range((first, last))])
        }
        Effect::Committed(index) => locale.format(keys::PICTURE_EFFECT_COMMITTED, args![index]),
        Effect::NewTerm(term) => locale.format(keys::PICTURE_EFFECT_NEW_TERM, args![term]),
        Effect::BackedOff(index) => format!("{next} → {index}"),
        Effect::MatchRaised(index) => format!("{matched} → {index}"),
    }
}

fn by_view(context: &Context, etcd: &'static str, paper: &'static str) -> &'static str {
    if context.is_etcd_view() { etcd } else { paper }
}

/// Returns whether an append comes from a leader that is probing its receiver.
fn is_probe(context: &Context, message: &MessageView) -> bool {
    let leader = context.run.nodes.iter().find(|node| node.id == message.from);
    let progress = leader.and_then(|leader| progress_of(leader, message.to));
    progress.is_some_and(|progress| progress.state == ProgressState::Probe)
}

/// Returns whether a `MsgAppResp` acknowledges nothing and only tells a stale leader about a higher
/// term. An accepted empty append at index 0 has the same fields, but its response goes to the
/// leader of the message's term.
pub(crate) fn only_carries_term(nodes: &[NodeView], message: &MessageView) -> bool {
    let is_for_leader = nodes.iter().any(|node| {
        (node.id, node.role, node.term) == (message.to, StateType::Leader, message.term)
    });
    message.index == 0 && !message.reject && !is_for_leader
}

/// Returns the value of a message's only entry, if it is short enough to quote.
pub(crate) fn only_value(locale: Locale, message: &MessageView) -> Option<String> {
    let [raw] = &message.text.message().entries[..] else { return None };
    let entry = message.text.entries().pop()?;
    let value = match raw.conf_change() {
        Ok(Some(change)) => change_label(locale, &change),
        _ if entry.text.is_empty() => NO_OP.to_owned(),
        _ => entry.text.to_string(),
    };
    (value.chars().count() <= MAX_QUOTED_CHARS && !value.contains('\n')).then_some(value)
}

/// Returns the text for a rejection's hint, or `None` if the probe strategy ignores hints.
pub(crate) fn hint_wording(
    context: &Context,
    strategy: ProbeStrategy,
    EntryId { index, term }: EntryId,
) -> Option<String> {
    Some(match strategy {
        ProbeStrategy::Decrement => return None,
        ProbeStrategy::LastIndex if context.is_etcd_view() => format!("RejectHint {index}"),
        _ if context.is_etcd_view() => format!("RejectHint {index}, LogTerm {term}"),
        ProbeStrategy::TermHint if term > 0 => {
            context.fill(keys::PICTURE_HOPS_TERM_HINT, args![index, term])
        }
        _ => context.fill(keys::PICTURE_HOPS_LAST_INDEX, args![index]),
    })
}
