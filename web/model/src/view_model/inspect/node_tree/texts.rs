//! The translated texts of the Node tab: statuses, the names that are not identifiers, and notes.
use crate::i18n::{Key, args, keys};
use crate::store::base::prefs::Depth;
use crate::view_model::{Scene, labels};
use cluster::view::{HostStage, NodeView};
use etcd_map::fields::{Field, Status, Value, stage_name};

/// Returns the name of a field, translated if it is not an identifier from the source.
pub(super) fn name(scene: Scene, field: &Field) -> String {
    let key = match field.explanation.as_str() {
        "host" => keys::NODE_LOOP,
        "host.appendThread" => keys::NODE_THREAD_APPEND,
        "host.applyThread" => keys::NODE_THREAD_APPLY,
        // The keys in the key-value store have the same `explanation` as the store, so check the
        // depth.
        "kvStore" | "History" if field.depth == 0 => keys::NODE_STATE_MACHINE,
        _ => return field.name.clone(),
    };
    scene.text(key)
}

pub(super) fn value(scene: Scene, value: &Value) -> String {
    let status = match value {
        Value::Code(code) => return code.clone(),
        Value::Status(status) => *status,
    };
    let key = match status {
        Status::Idle => keys::FOLD_IDLE,
        Status::NotTaken => keys::NODE_NOT_TAKEN,
        Status::Taken => keys::NODE_TAKEN,
        Status::Done => keys::NODE_STAGE_DONE,
        Status::JustRan => keys::NODE_STAGE_JUST_RAN,
        Status::Next => keys::NODE_STAGE_NEXT,
        Status::Pending => keys::NODE_STAGE_PENDING,
        Status::Skipped => keys::NODE_STAGE_SKIPPED,
        Status::Written => keys::NODE_WRITTEN,
        Status::Fsynced => keys::NODE_FSYNCED,
        Status::Torn => keys::NODE_TORN,
        Status::LoadedAtRestart => keys::NODE_LOADED_AT_RESTART,
        Status::Unsynced(0) => keys::NODE_ALL_FSYNCED,
        Status::Unsynced(count) => return scene.fill(keys::NODE_UNSYNCED, args![count]),
        Status::Omitted(count) => return scene.fill(keys::NODE_OMITTED, args![count]),
        Status::NextStage(stage) => {
            return scene.fill(keys::NODE_NEXT_STAGE, args![stage = stage_name(stage)]);
        }
        Status::CommitLost { before, after } => {
            return scene.fill(keys::NODE_COMMIT_LOST, args![before, after]);
        }
    };
    scene.text(key)
}

/// Returns the sentence that says why the tree lacks some of its usual parts, if it does.
pub(super) fn note(scene: Scene, node: &NodeView) -> Option<String> {
    let lab = scene.lab();
    let key = if lab.recording().is_some() {
        keys::NODE_NOTE_TRACE
    } else if !node.up {
        keys::NODE_NOTE_DOWN
    } else if lab.is_script() && scene.depth == Depth::Etcd {
        keys::NODE_NOTE_SCRIPT
    } else {
        return None;
    };
    Some(scene.fill(key, args![node = labels::node(node.id)]))
}

/// Returns the locale key that describes the next stage of a node's host, or why it is stopped.
pub(super) fn host_state_key(node: &NodeView) -> Key {
    let host = &node.host;
    let of_threads = || host.threads.iter().find_map(|thread| thread.stage);
    match host.stage.or_else(of_threads) {
        _ if !node.up => keys::FOLD_DOWN,
        _ if node.paused => keys::FOLD_PAUSED,
        _ if host.disk_stalled => keys::FOLD_STALLED,
        None => keys::FOLD_IDLE,
        Some(HostStage::TakeReady) => keys::FOLD_READY,
        Some(HostStage::WalSave) => keys::FOLD_WRITE,
        Some(HostStage::WalSync) => keys::FOLD_FSYNC,
        Some(HostStage::StorageAppend) => keys::FOLD_APPEND,
        Some(HostStage::Send) => keys::FOLD_SEND,
        Some(HostStage::Apply) => keys::FOLD_APPLY,
        Some(HostStage::Advance | HostStage::Respond) => keys::FOLD_FINISH,
        Some(_) => keys::FOLD_SNAPSHOT,
    }
}
