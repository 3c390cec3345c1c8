//! Describes events of messages and links.
use super::Sentence;
use crate::args;
use crate::texts::Locale;
use crate::words::{Field, node, range};
use cluster::event::{LossReason, NetworkEvent};
use cluster::input::LinkSettings;
use cluster::view::MessageView;

pub(super) fn sentence(locale: Locale, event: &NetworkEvent) -> Sentence {
    let say = |weight, key: &str, args| Sentence::of(locale, weight, key, args);
    let message = |weight, key: &str, message: &MessageView| {
        let MessageView { from, to, .. } = message;
        let ms = match event {
            NetworkEvent::Delayed { ms, .. } => *ms,
            _ => 0,
        };
        let args = about![from, to; kind = format!("{:?}", message.kind), ms];
        say(weight, key, args).fields(message_fields(message))
    };
    match event {
        NetworkEvent::Sent { message: it } => message(20, "event.sent", it).from("", "Raft::send"),
        NetworkEvent::Delivered { message: it } => {
            message(35, "event.delivered", it).from("", "RawNode::step")
        }
        NetworkEvent::Lost {
            message: it,
            reason,
        } => message(58, lost(*reason), it),
        NetworkEvent::Queued { message: it } => message(36, "machine.queued", it),
        NetworkEvent::Held { message: it } => message(87, "event.held", it),
        NetworkEvent::Released { message: it } => message(85, "event.released", it),
        NetworkEvent::Delayed { message: it, .. } => message(87, "event.delayed", it),
        NetworkEvent::Duplicated {
            message: it,
            chance,
            ..
        } => match chance {
            true => message(57, "event.duplicated_chance", it),
            false => message(87, "event.duplicated", it),
        },
        NetworkEvent::LinkCut { from, to } => say(91, "event.link_cut", about![from, to]),
        NetworkEvent::LinkRestored { from, to } => say(91, "event.link_restored", about![from, to]),
        NetworkEvent::LinkHeld { from, to, on } => {
            let key = if *on {
                "event.link_held"
            } else {
                "event.link_released"
            };
            say(91, key, about![from, to])
        }
        NetworkEvent::LinkSet { link, settings } => {
            let what = link_settings(locale, settings);
            match link {
                None => say(91, "event.links_set", about![; what]),
                Some((from, to)) => say(91, "event.link_set", about![from, to; what]),
            }
        }
        NetworkEvent::Partitioned { groups } => {
            let names = |group: &Vec<u64>| {
                let names: Vec<_> = group.iter().map(|id| node(*id)).collect();
                format!("{{{}}}", names.join(", "))
            };
            let groups: Vec<_> = groups.iter().map(names).collect();
            say(
                92,
                "event.partitioned",
                about![; groups = groups.join(" | ")],
            )
        }
        NetworkEvent::Isolated { node } => say(92, "event.isolated", about![node]),
        NetworkEvent::Healed => say(92, "event.healed", Vec::new()),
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

fn lost(reason: LossReason) -> &'static str {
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
fn link_settings(locale: Locale, settings: &LinkSettings) -> String {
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
