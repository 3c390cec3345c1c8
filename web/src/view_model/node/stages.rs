//! The stages of a node's host: the main loop, and the storage threads of asynchronous writes.
use crate::action::{Action, Time};
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::view_model::labels;
use cluster::input::{Input, NodeInput};
use cluster::view::{HostStage, HostThread, NodeView, ThreadView};

/// The stages of a `Ready` without a snapshot. They are always drawn, so that the row stays stable.
const COMMON_STAGES: [HostStage; 7] = [
    HostStage::TakeReady,
    HostStage::WalSave,
    HostStage::WalSync,
    HostStage::StorageAppend,
    HostStage::Send,
    HostStage::Apply,
    HostStage::Advance,
];

/// The stages of one thread.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ThreadRowVm {
    /// The name of the thread; empty for the main loop.
    pub title: String,
    /// The queued work, or empty.
    pub queue: String,
    pub stages: Vec<StageVm>,
}

/// One stage of handling a `Ready`.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct StageVm {
    pub name: String,
    /// The name of the stage in etcd's terms.
    pub label: &'static str,
    pub progress: StageProgress,
    /// The tooltip.
    pub title: String,
    /// The action of a click; `None` if the run accepts no input.
    pub action: Option<Action>,
    /// Whether the process will crash after this stage.
    pub crashes_after: bool,
}

/// The status of a stage within the current `Ready`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StageProgress {
    /// The current `Ready` does not need this stage, or the host is idle.
    Unused,
    Done,
    Current,
    Pending,
}

/// Returns a row for the host's main loop, followed by one for each storage thread.
pub(super) fn thread_rows(store: &Store, view: &NodeView) -> Vec<ThreadRowVm> {
    let host = &view.host;
    let asynchronous = !host.threads.is_empty();
    let stages = HostStage::ALL.into_iter().filter(|stage| {
        let is_needed = host.stages.contains(stage);
        is_needed
            || (COMMON_STAGES.contains(stage) && !(asynchronous && runs_on_storage_thread(*stage)))
    });
    let main = ThreadRowVm {
        title: String::new(),
        queue: String::new(),
        stages: stages
            .map(|stage| stage_vm(store, view, stage, host.stage, &host.stages))
            .collect(),
    };
    let threads = host
        .threads
        .iter()
        .map(|thread| thread_row(store, view, thread));
    std::iter::once(main).chain(threads).collect()
}

/// Returns whether a storage thread performs this stage when writes are asynchronous.
fn runs_on_storage_thread(stage: HostStage) -> bool {
    !matches!(
        stage,
        HostStage::TakeReady | HostStage::Send | HostStage::Advance
    )
}

/// Builds the row of a storage thread. Its queue omits the write that is in progress.
fn thread_row(store: &Store, view: &NodeView, thread: &ThreadView) -> ThreadRowVm {
    let key = match thread.thread {
        HostThread::Append => keys::NODE_THREAD_APPEND,
        HostThread::Apply => keys::NODE_THREAD_APPLY,
    };
    let waiting: Vec<String> = thread
        .queue
        .iter()
        .skip(1)
        .map(|range| range.map_or_else(|| "–".to_owned(), labels::range))
        .collect();
    ThreadRowVm {
        title: store.text(key),
        queue: if waiting.is_empty() {
            String::new()
        } else {
            let list = waiting.join(&store.text(keys::WORD_LIST));
            store.fill(keys::NODE_THREAD_QUEUE, args![list])
        },
        stages: thread
            .stages
            .iter()
            .map(|stage| stage_vm(store, view, *stage, thread.stage, &thread.stages))
            .collect(),
    }
}

/// Builds one stage of a thread. `current` is the stage that the thread runs next, or `None` if it
/// is idle, and `needed` lists the stages of its current work.
fn stage_vm(
    store: &Store,
    view: &NodeView,
    stage: HostStage,
    current: Option<HostStage>,
    needed: &[HostStage],
) -> StageVm {
    let progress = match current {
        None => StageProgress::Unused,
        _ if !needed.contains(&stage) => StageProgress::Unused,
        Some(next) if stage == next => StageProgress::Current,
        Some(next) if stage < next => StageProgress::Done,
        Some(_) => StageProgress::Pending,
    };
    let label = labels::stage(stage);
    let node = labels::node(view.id);
    let (key, action) = if store.view.crash_mode {
        let input = Input::Node(view.id, NodeInput::CrashAfter { stage });
        (keys::NODE_STAGE_CRASH, Action::from(input))
    } else {
        (
            keys::NODE_STAGE_RUN,
            Action::Time(Time::RunToStage {
                node: view.id,
                stage,
            }),
        )
    };
    StageVm {
        name: format!("stage-{stage:?}"),
        label,
        progress,
        title: store.fill(key, args![node, stage = label]),
        action: store.accepts_input().then_some(action),
        crashes_after: view.host.crash_after == Some(stage),
    }
}
