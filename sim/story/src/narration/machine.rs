//! Describes events of a node's process and disk, such as crashes, pauses and restarts.
use super::Sentence;
use crate::texts::Locale;
use crate::words::stage as stage_name;
use cluster::event::MachineEvent;

pub(super) fn sentence(locale: Locale, event: &MachineEvent) -> Sentence {
    let say = |weight, key: &str, args| Sentence::of(locale, weight, key, args);
    match event {
        MachineEvent::Panicked { node, reason } => {
            say(96, "machine.panicked", about![node; reason])
        }
        MachineEvent::Crashed {
            node,
            outbox_lost: count,
            ..
        } => match count {
            0 => say(95, "event.crashed", about![node]),
            _ => say(95, "event.crashed_outbox", about![node; count]),
        },
        MachineEvent::Restarted {
            node,
            term,
            commit,
            last,
        } => say(95, "event.restarted", about![node; term, commit, last])
            .field("Term", term)
            .field("Commit", commit)
            .field("Last", last)
            .from("5.2, Figure 2", "RawNode::new"),
        MachineEvent::TornTailCut { node } => say(93, "machine.torn_tail_cut", about![node]),
        MachineEvent::CrashArmed { node, stage, on } => {
            let key = match on {
                true => "machine.crash_armed",
                false => "machine.crash_disarmed",
            };
            say(91, key, about![node; stage = stage_name(*stage)])
        }
        MachineEvent::ProcessPaused { node } => say(94, "machine.paused", about![node]),
        MachineEvent::ProcessResumed { node, waiting } => {
            say(94, "machine.resumed", about![node; count = waiting])
        }
        MachineEvent::DiskLost { node } => say(96, "machine.disk_lost", about![node]),
        MachineEvent::DiskStalled { node, on } => match on {
            true => say(94, "machine.disk_stalled", about![node]),
            false => say(94, "machine.disk_answers", about![node]),
        },
        MachineEvent::NodeAdded { node } => say(92, "machine.node_added", about![node]),
    }
}
