//! Describes events of messages and links.
use super::EventDescription;
use crate::args;
use crate::format::{Field, node, range};
use crate::i18n::Locale;
use cluster::event::{LossReason, NetworkEvent};
use cluster::input::LinkSettings;
use cluster::view::MessageView;

pub(super) fn describe(locale: Locale, event: &NetworkEvent) -> EventDescription {
    let build = |weight, key: &str, args| EventDescription::new(locale, weight, key, args);
    let message = |weight, key: &str, message: &MessageView| {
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
            message(20, "event.sent", view).with_source("", "Raft::send")
        }
        NetworkEvent::Delivered { message: view } => {
            message(35, "event.delivered", view).with_source("", "RawNode::step")
        }
        NetworkEvent::Lost {
            message: view,
            reason,
        } => message(58, loss_key(*reason), view),
        NetworkEvent::Queued { message: view } => message(36, "machine.queued", view),
        NetworkEvent::Held { message: view } => message(87, "event.held", view),
        NetworkEvent::Released { message: view } => message(85, "event.released", view),
        NetworkEvent::Delayed { message: view, .. } => message(87, "event.delayed", view),
        NetworkEvent::Duplicated {
            message: view,
            chance,
            ..
        } => match chance {
            true => message(57, "event.duplicated_chance", view),
            false => message(87, "event.duplicated", view),
        },
        NetworkEvent::LinkCut { from, to } => build(91, "event.link_cut", node_args![from, to]),
        NetworkEvent::LinkRestored { from, to } => {
            build(91, "event.link_restored", node_args![from, to])
        }
        NetworkEvent::LinkHeld { from, to, on } => {
            let key = if *on {
                "event.link_held"
            } else {
                "event.link_released"
            };
            build(91, key, node_args![from, to])
        }
        NetworkEvent::LinkSet { link, settings } => {
            let what = format_link_settings(locale, settings);
            match link {
                None => build(91, "event.links_set", node_args![; what]),
                Some((from, to)) => build(91, "event.link_set", node_args![from, to; what]),
            }
        }
        NetworkEvent::Partitioned { groups } => {
            let names = |group: &Vec<u64>| {
                let names: Vec<_> = group.iter().map(|id| node(*id)).collect();
                format!("{{{}}}", names.join(", "))
            };
            let groups: Vec<_> = groups.iter().map(names).collect();
            build(
                92,
                "event.partitioned",
                node_args![; groups = groups.join(" | ")],
            )
        }
        NetworkEvent::Isolated { node } => build(92, "event.isolated", node_args![node]),
        NetworkEvent::Healed => build(92, "event.healed", Vec::new()),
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
        message
            .entries
            .map(|covered| Field::new("Entries", range(covered))),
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

fn loss_key(reason: LossReason) -> &'static str {
    match reason {
        LossReason::Cut => "event.lost_cut",
        LossReason::Down => "event.lost_down",
        LossReason::Dropped => "event.lost_dropped",
        LossReason::QueueFull => "machine.lost_queue_full",
        LossReason::Chance => "event.lost_chance",
        LossReason::Unrecorded => "event.lost_untold",
    }
}

/// Lists the link settings that are set, separated by commas.
fn format_link_settings(locale: Locale, settings: &LinkSettings) -> String {
    let share = |key, share: u16| locale.fill(key, args![share]);
    let delay = |(low, high): (u64, u64)| locale.fill("event.part_delay", args![low, high]);
    let order = |reorders| match reorders {
        true => locale.text("event.part_reorders").into_owned(),
        false => locale.text("event.part_in_order").into_owned(),
    };
    let parts = [
        settings.delay_ms.map(delay),
        settings.loss.map(|loss| share("event.part_loss", loss)),
        settings
            .duplication
            .map(|some| share("event.part_duplication", some)),
        settings.reorder.map(order),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(", ")
}
