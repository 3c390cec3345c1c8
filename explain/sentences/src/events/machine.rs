//! Describes events of a node's process and disk, such as crashes, pauses and restarts.
use super::EventDescription;
use cluster::event::MachineEvent;
use cluster::view::HostStage;
use i18n::Locale;
use i18n::keys::{self, Key};

/// Describes a process or disk event. The numbers are [weights](EventDescription::weight).
pub(super) fn describe(locale: Locale, event: &MachineEvent) -> EventDescription {
    let build = |weight, key: Key, args| EventDescription::new(locale, weight, key, args);
    match event {
        MachineEvent::Panicked { node, reason } => {
            build(96, keys::MACHINE_PANICKED, node_args![node; reason])
        }
        MachineEvent::Crashed { node, outbox_lost: count, .. } => match count {
            0 => build(95, keys::EVENT_CRASHED, node_args![node]),
            _ => build(95, keys::EVENT_CRASHED_OUTBOX, node_args![node; count]),
        },
        MachineEvent::Restarted { node, term, commit, last } => {
            let is_empty = (*term, *last) == (0, 0);
            let key = if is_empty { keys::EVENT_STARTED_EMPTY } else { keys::EVENT_RESTARTED };
            build(95, key, node_args![node; term, commit, last])
                .with_field("Term", term)
                .with_field("Commit", commit)
                .with_field("Last", last)
                .with_source("5.2, Figure 2", "RawNode::new")
        }
        MachineEvent::TornTailCut { node } => {
            build(93, keys::MACHINE_TORN_TAIL_CUT, node_args![node])
        }
        MachineEvent::CrashArmed { node, stage, on } => {
            let key = if *on { keys::MACHINE_CRASH_ARMED } else { keys::MACHINE_CRASH_DISARMED };
            build(91, key, node_args![node; stage = locale.get(stage_action(*stage))])
        }
        MachineEvent::ProcessPaused { node } => build(94, keys::MACHINE_PAUSED, node_args![node]),
        MachineEvent::ProcessResumed { node, waiting } => {
            build(94, keys::MACHINE_RESUMED, node_args![node; count = waiting])
        }
        MachineEvent::DiskLost { node } => build(96, keys::MACHINE_DISK_LOST, node_args![node]),
        MachineEvent::DiskStalled { node, on } => {
            if *on {
                build(94, keys::MACHINE_DISK_STALLED, node_args![node])
            } else {
                build(94, keys::MACHINE_DISK_ANSWERS, node_args![node])
            }
        }
        MachineEvent::NodeAdded { node } => build(92, keys::MACHINE_NODE_ADDED, node_args![node]),
    }
}

/// Returns the phrase for what a host does in a stage. Short labels such as "WAL" are ambiguous.
fn stage_action(stage: HostStage) -> Key {
    match stage {
        HostStage::TakeReady => keys::MACHINE_STAGE_TAKE_READY,
        HostStage::SnapSave => keys::MACHINE_STAGE_SNAP_SAVE,
        HostStage::SnapMark => keys::MACHINE_STAGE_SNAP_MARK,
        HostStage::WalSave => keys::MACHINE_STAGE_WAL_SAVE,
        HostStage::WalSync => keys::MACHINE_STAGE_WAL_SYNC,
        HostStage::SnapInstall => keys::MACHINE_STAGE_SNAP_INSTALL,
        HostStage::StorageAppend => keys::MACHINE_STAGE_STORAGE_APPEND,
        HostStage::Send => keys::MACHINE_STAGE_SEND,
        HostStage::Apply => keys::MACHINE_STAGE_APPLY,
        HostStage::SnapTake => keys::MACHINE_STAGE_SNAP_TAKE,
        HostStage::SnapRecord => keys::MACHINE_STAGE_SNAP_RECORD,
        HostStage::Compact => keys::MACHINE_STAGE_COMPACT,
        HostStage::Respond => keys::MACHINE_STAGE_RESPOND,
        HostStage::Advance => keys::MACHINE_STAGE_ADVANCE,
    }
}
