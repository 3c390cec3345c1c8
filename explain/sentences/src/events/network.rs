//! Describes events of messages and links.
use super::EventDescription;
use crate::format::{Field, node, range};
use cluster::event::{LossReason, NetworkEvent};
use cluster::input::LinkSettings;
use cluster::view::MessageView;
use i18n::Locale;
use i18n::args;
use i18n::keys::{self, Key};

/// Describes a network event. The numbers are [weights](EventDescription::weight).
pub(super) fn describe(locale: Locale, event: &NetworkEvent) -> EventDescription {
    let build = |weight, key: Key, args| EventDescription::new(locale, weight, key, args);
    let message = |weight, key: Key, message: &MessageView| {
        let MessageView { from, to, .. } = message;
        let ms = match event {
            NetworkEvent::Delayed { ms, .. } => *ms,
            _ => 0,
        };
        let args = node_args![from, to; kind = format!("{:?}", message.kind), ms];
        build(weight, key, args).with_fields(message_fields(message))
    };
    match event {
        NetworkEvent::Sent { message: view } => {
            message(20, keys::EVENT_SENT, view).with_source("", "Raft::send")
        }
        NetworkEvent::Delivered { message: view } => {
            message(35, keys::EVENT_DELIVERED, view).with_source("", "RawNode::step")
        }
        NetworkEvent::Lost { message: view, reason } => message(58, loss_key(*reason), view),
        NetworkEvent::Queued { message: view } => message(36, keys::MACHINE_QUEUED, view),
        NetworkEvent::Held { message: view } => message(87, keys::EVENT_HELD, view),
        NetworkEvent::Released { message: view } => message(85, keys::EVENT_RELEASED, view),
        NetworkEvent::Delayed { message: view, .. } => message(87, keys::EVENT_DELAYED, view),
        NetworkEvent::Duplicated { message: view, chance, .. } => {
            if *chance {
                message(57, keys::EVENT_DUPLICATED_CHANCE, view)
            } else {
                message(87, keys::EVENT_DUPLICATED, view)
            }
        }
        NetworkEvent::LinkCut { from, to } => build(91, keys::EVENT_LINK_CUT, node_args![from, to]),
        NetworkEvent::LinkRestored { from, to } => {
            build(91, keys::EVENT_LINK_RESTORED, node_args![from, to])
        }
        NetworkEvent::LinkHeld { from, to, on } => {
            let key = if *on { keys::EVENT_LINK_HELD } else { keys::EVENT_LINK_RELEASED };
            build(91, key, node_args![from, to])
        }
        NetworkEvent::LinkSet { link, settings } => {
            let what = format_link_settings(locale, settings);
            match link {
                None => build(91, keys::EVENT_LINKS_SET, node_args![; what]),
                Some((from, to)) => build(91, keys::EVENT_LINK_SET, node_args![from, to; what]),
            }
        }
        NetworkEvent::Partitioned { groups } => {
            let names = |group: &Vec<u64>| {
                let names: Vec<_> = group.iter().map(|id| node(*id)).collect();
                format!("{{{}}}", names.join(", "))
            };
            let groups: Vec<_> = groups.iter().map(names).collect();
            build(92, keys::EVENT_PARTITIONED, node_args![; groups = groups.join(" | ")])
        }
        NetworkEvent::Isolated { node } => build(92, keys::EVENT_ISOLATED, node_args![node]),
        NetworkEvent::Healed => build(92, keys::EVENT_HEALED, Vec::new()),
    }
}

/// Returns the fields of a message that are worth showing, under etcd's names.
pub fn message_fields(message: &MessageView) -> Vec<Field> {
    let mut fields = vec![Field::new("Term", message.term)];
    if message.index > 0 || message.log_term > 0 {
        fields.push(Field::new("Index", message.index));
        fields.push(Field::new("LogTerm", message.log_term));
    }
    fields.extend(
        message.entries.map(|covered| Field::new("Entries", format!("[{}]", range(covered)))),
    );
    if message.commit > 0 {
        fields.push(Field::new("Commit", message.commit));
    }
    if message.reject {
        fields.push(Field::new("Reject", "true"));
        fields.push(Field::new("RejectHint", message.reject_hint));
    }
    fields
}

/// Returns the key of the sentence about a message that is lost for `reason`.
fn loss_key(reason: LossReason) -> Key {
    match reason {
        LossReason::Cut => keys::EVENT_LOST_CUT,
        LossReason::Down => keys::EVENT_LOST_DOWN,
        LossReason::Dropped => keys::EVENT_LOST_DROPPED,
        LossReason::QueueFull => keys::MACHINE_LOST_QUEUE_FULL,
        LossReason::Chance => keys::EVENT_LOST_CHANCE,
        LossReason::Unrecorded => keys::EVENT_LOST_UNTOLD,
    }
}

/// Lists the link settings that are set, separated by commas.
fn format_link_settings(locale: Locale, settings: &LinkSettings) -> String {
    let share = |key, rate| locale.format(key, args![share = cluster::units::percent(rate)]);
    let delay = |ms| locale.format(keys::EVENT_PART_DELAY, args![ms = crate::format::range(ms)]);
    let order = |reorders| {
        if reorders {
            locale.get(keys::EVENT_PART_REORDERS).into_owned()
        } else {
            locale.get(keys::EVENT_PART_IN_ORDER).into_owned()
        }
    };
    let parts = [
        settings.delay_ms.map(delay),
        settings.loss.map(|loss| share(keys::EVENT_PART_LOSS, loss)),
        settings.duplication.map(|some| share(keys::EVENT_PART_DUPLICATION, some)),
        settings.reorder.map(order),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(", ")
}
