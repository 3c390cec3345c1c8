//! The stages of a node's host: the main loop, and the storage threads of asynchronous writes.
use crate::action::{Action, Time};
use crate::i18n::args;
use crate::store::Store;
use crate::view_model::words;
use cluster::input::{Input, NodeInput};
use cluster::view::{HostStage, HostThread, NodeView, ThreadView};

/// The stages of a Ready without snapshots. They are always drawn, so that the row does not jump.
const USUAL: [HostStage; 7] = [
    HostStage::TakeReady,
    HostStage::WalSave,
    HostStage::WalSync,
    HostStage::StorageAppend,
    HostStage::Send,
    HostStage::Apply,
    HostStage::Advance,
];

#[derive(Clone, Debug, PartialEq)]
pub struct RowVm {
    /// The thread; empty for the main loop.
    pub title: String,
    /// The queued work, or empty.
    pub queue: String,
    pub stages: Vec<StageVm>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct StageVm {
    pub name: String,
    /// In etcd's words.
    pub label: &'static str,
    pub progress: StageProgress,
    /// The tooltip.
    pub title: String,
    /// `None` while a script decides.
    pub action: Option<Action>,
    /// Whether the process will crash after it.
    pub armed: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageProgress {
    /// Not needed for the current Ready, or the host is idle.
    Unused,
    Done,
    Now,
    Later,
}

pub(super) fn rows(store: &Store, view: &NodeView) -> Vec<RowVm> {
    let host = &view.host;
    let asynchronous = !host.threads.is_empty();
    let stages = HostStage::ALL.into_iter().filter(|stage| {
        let is_needed = host.stages.contains(stage);
        is_needed || (USUAL.contains(stage) && !(asynchronous && is_of_thread(*stage)))
    });
    let main = RowVm {
        title: String::new(),
        queue: String::new(),
        stages: stages
            .map(|stage| stage_vm(store, view, stage, host.stage, &host.stages))
            .collect(),
    };
    let threads = host.threads.iter().map(|thread| row(store, view, thread));
    std::iter::once(main).chain(threads).collect()
}

fn is_of_thread(stage: HostStage) -> bool {
    !matches!(
        stage,
        HostStage::TakeReady | HostStage::Send | HostStage::Advance
    )
}

fn row(store: &Store, view: &NodeView, thread: &ThreadView) -> RowVm {
    let key = match thread.thread {
        HostThread::Append => "node.thread_append",
        HostThread::Apply => "node.thread_apply",
    };
    let waiting: Vec<String> = thread
        .queue
        .iter()
        .skip(1)
        .map(|range| range.map_or_else(|| "–".to_owned(), words::range))
        .collect();
    RowVm {
        title: store.text(key),
        queue: if waiting.is_empty() {
            String::new()
        } else {
            let list = waiting.join(&store.text("word.list"));
            store.fill("node.thread_queue", args![list])
        },
        stages: thread
            .stages
            .iter()
            .map(|stage| stage_vm(store, view, *stage, thread.stage, &thread.stages))
            .collect(),
    }
}

fn stage_vm(
    store: &Store,
    view: &NodeView,
    stage: HostStage,
    now: Option<HostStage>,
    needed: &[HostStage],
) -> StageVm {
    let progress = match now {
        None => StageProgress::Unused,
        _ if !needed.contains(&stage) => StageProgress::Unused,
        Some(next) if stage == next => StageProgress::Now,
        Some(next) if stage < next => StageProgress::Done,
        Some(_) => StageProgress::Later,
    };
    let label = words::stage(stage);
    let node = words::node(view.id);
    let (key, action) = if store.view.crash_mode {
        let input = Input::Node(view.id, NodeInput::CrashAfter { stage });
        ("node.stage_crash", Action::from(input))
    } else {
        ("node.stage_run", Action::Time(Time::RunTo(view.id, stage)))
    };
    StageVm {
        name: format!("stage-{stage:?}"),
        label,
        progress,
        title: store.fill(key, args![node, stage = label]),
        action: store.may_act().then_some(action),
        armed: view.host.crash_after == Some(stage),
    }
}
