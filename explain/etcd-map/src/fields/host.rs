//! The fields of a `Ready`, and the stages in which the host handles it.
use super::builder::{Tree, node_name};
use super::{Kind, Status};
use cluster::view::HostStage::{
    self, Advance, Apply, Respond, Send, StorageAppend, TakeReady, WalSave, WalSync,
};
use cluster::view::{HostThread, Internals, MessageFields, MessageView, NodeView, ReadyView};
use raft_core::StateType;
use timeline::lab::Lab;

// The stages that each loop lists even if its current work skips them, so that rows stay in place.
/// The stages of the main loop with synchronous writes.
pub const SYNC_STAGES: &[HostStage] =
    &[TakeReady, WalSave, WalSync, StorageAppend, Send, Apply, Advance];
const SERVER_STAGES: &[HostStage] = &[TakeReady, WalSave, WalSync, StorageAppend, Send, Advance];
const SERVER_LEADER_STAGES: &[HostStage] =
    &[TakeReady, Send, WalSave, WalSync, StorageAppend, Advance];
const ASYNC_STAGES: &[HostStage] = &[TakeReady, Send];
const APPEND_STAGES: &[HostStage] = &[WalSave, WalSync, StorageAppend, Respond];
const APPLY_STAGES: &[HostStage] = &[Apply, Respond];

/// Returns the name of the call that performs a stage in etcd's raftexample.
pub fn stage_name(stage: HostStage) -> &'static str {
    match stage {
        TakeReady => "Ready",
        HostStage::SnapSave => "saveSnap",
        HostStage::SnapMark | HostStage::SnapRecord => "wal.SaveSnapshot",
        WalSave => "wal.Save",
        WalSync => "fsync",
        HostStage::SnapInstall => "raftStorage.ApplySnapshot",
        StorageAppend => "raftStorage.Append",
        Send => "transport.Send",
        Apply => "publishEntries",
        HostStage::SnapTake => "maybeTriggerSnapshot",
        HostStage::Compact => "raftStorage.Compact",
        Respond => "Responses",
        Advance => "Advance",
    }
}

/// Adds `Ready`. If there is none, its fields are empty.
pub(super) fn ready(tree: &mut Tree, ready: Option<&ReadyView>) {
    let status = match ready {
        None => Status::Idle,
        Some(ready) if ready.stages_done == 0 => Status::NotTaken,
        Some(_) => Status::Taken,
    };
    let empty = ReadyView::default();
    let ready = ready.unwrap_or(&empty);
    let row = tree.structure("Ready", "", &mut |tree| {
        let soft_state = ready.soft_state.map_or_else(
            || "nil".to_owned(),
            |soft| format!("Lead {}, {}", node_name(soft.lead), soft.state),
        );
        tree.field("SoftState", &soft_state);
        tree.hard_state("HardState", ready.hard_state);
        tree.read_states("ReadStates", &ready.read_states);
        tree.range("Entries", ready.entries);
        tree.snapshot("Snapshot", ready.snapshot);
        tree.range("CommittedEntries", ready.committed_entries);
        tree.messages("Messages", &ready.messages);
        tree.field("MustSync", &ready.must_sync);
    });
    row.status(status).expanded();
}

/// Adds the host's loop and its storage threads. An etcd test script has queues but no stages.
pub(super) fn ready_loop(tree: &mut Tree, lab: &Lab, node: &NodeView, internals: &Internals) {
    let host = &node.host;
    let ready = internals.ready.as_ref();
    let (needed, done) = ready.map_or((&[][..], 0), |ready| (&ready.stages, ready.stages_done));
    let next = ready.map(|_| needed.get(done).copied().unwrap_or(TakeReady));
    let threads = [
        (HostThread::Append, "appendThread", APPEND_STAGES, &internals.append_queue),
        (HostThread::Apply, "applyThread", APPLY_STAGES, &internals.apply_queue),
    ];
    let row = tree.structure("host", "", &mut |tree| {
        if !lab.is_script() {
            stages(tree, usual_stages(node), needed, done);
        }
        for (thread, name, usual, queue) in threads {
            let view = host.threads.iter().find(|view| view.thread == thread);
            if view.is_none() && queue.is_empty() {
                continue;
            }
            let row = tree.field(name, &"").summary().expanded();
            if let Some(view) = view.filter(|_| !node.paused) {
                row.status(view.stage.map_or(Status::Idle, Status::NextStage));
            }
            tree.children("host", &mut |tree| {
                let usual = if host.is_server() {
                    tree.range("applyc", internals.applyc.entries);
                    &[Apply]
                } else {
                    tree.messages("queue", queue);
                    usual
                };
                if let Some(view) = view {
                    let done = view.stages.iter().position(|at| Some(*at) == view.stage);
                    stages(tree, usual, &view.stages, done.unwrap_or(0));
                }
            });
        }
        tree.messages("stepsOnAdvance", &internals.steps_on_advance);
        tree.messages("outbox", &message_fields(&host.outbox));
        if node.paused {
            tree.messages("inbox", &message_fields(&host.inbox)).expanded();
        }
    });
    row.status(next.map_or(Status::Idle, Status::NextStage));
    // The loop of a simulated node is drawn above the tree.
    if lab.is_script() {
        row.expanded();
    }
}

fn usual_stages(node: &NodeView) -> &'static [HostStage] {
    if node.host.is_async() {
        ASYNC_STAGES
    } else if !node.host.is_server() {
        SYNC_STAGES
    } else if node.role == StateType::Leader {
        SERVER_LEADER_STAGES
    } else {
        SERVER_STAGES
    }
}

fn message_fields(messages: &[MessageView]) -> Vec<MessageFields> {
    messages.iter().map(MessageFields::from).collect()
}

/// Adds the `needed` stages in the order in which they run, of which the first `done` have run, and
/// the other `usual` stages at their usual places.
fn stages(tree: &mut Tree, usual: &[HostStage], needed: &[HostStage], done: usize) {
    let mut listed = needed.to_vec();
    let place = |stage: &HostStage| usual.iter().position(|it| it == stage);
    for stage in usual.iter().filter(|stage| !needed.contains(stage)) {
        let is_earlier = |other: &HostStage| match place(other) {
            Some(at) => Some(at) < place(stage),
            None => other < stage,
        };
        let after = listed.iter().rposition(is_earlier);
        listed.insert(after.map_or(0, |at| at + 1), *stage);
    }
    for stage in listed {
        let status = match needed.iter().position(|other| *other == stage) {
            None => Status::Skipped,
            Some(at) if at < done => Status::Done,
            Some(at) if at == done => Status::Next,
            Some(_) => Status::Pending,
        };
        let row = tree.field(&format!("{stage:?}"), &"").status(status);
        (row.name, row.kind) = (stage_name(stage).to_owned(), Kind::Stage(stage));
    }
}
