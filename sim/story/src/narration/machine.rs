//! Describes events of a node's process and disk, such as crashes, pauses and restarts.
use super::EventDescription;
use crate::format::stage as stage_name;
use crate::i18n::Locale;
use cluster::event::MachineEvent;

pub(super) fn describe(locale: Locale, event: &MachineEvent) -> EventDescription {
    let build = |weight, key: &str, args| EventDescription::new(locale, weight, key, args);
    match event {
        MachineEvent::Panicked { node, reason } => {
            build(96, "machine.panicked", node_args![node; reason])
        }
        MachineEvent::Crashed {
            node,
            outbox_lost: count,
            ..
        } => match count {
            0 => build(95, "event.crashed", node_args![node]),
            _ => build(95, "event.crashed_outbox", node_args![node; count]),
        },
        MachineEvent::Restarted {
            node,
            term,
            commit,
            last,
        } => build(95, "event.restarted", node_args![node; term, commit, last])
            .with_field("Term", term)
            .with_field("Commit", commit)
            .with_field("Last", last)
            .with_source("5.2, Figure 2", "RawNode::new"),
        MachineEvent::TornTailCut { node } => build(93, "machine.torn_tail_cut", node_args![node]),
        MachineEvent::CrashArmed { node, stage, on } => {
            let key = match on {
                true => "machine.crash_armed",
                false => "machine.crash_disarmed",
            };
            build(91, key, node_args![node; stage = stage_name(*stage)])
        }
        MachineEvent::ProcessPaused { node } => build(94, "machine.paused", node_args![node]),
        MachineEvent::ProcessResumed { node, waiting } => {
            build(94, "machine.resumed", node_args![node; count = waiting])
        }
        MachineEvent::DiskLost { node } => build(96, "machine.disk_lost", node_args![node]),
        MachineEvent::DiskStalled { node, on } => match on {
            true => build(94, "machine.disk_stalled", node_args![node]),
            false => build(94, "machine.disk_answers", node_args![node]),
        },
        MachineEvent::NodeAdded { node } => build(92, "machine.node_added", node_args![node]),
    }
}
