//! Reads a simulated node: its state, the work of its Ready and its threads, and what a step has
//! done.

use super::Part;
use causes::origin::{completed_stage, sent_messages};
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::rule::Rule;
use cluster::view::{HostStage, HostThread, Internals, MessageFields, NodeView, ReadyView};
use raft_core::{Message, MessageType, NodeId, SoftState, StateType};
use timeline::lab::Lab;

/// A simulated node after a step.
#[derive(Clone)]
pub(super) struct Node<'a> {
    pub lab: &'a Lab,
    pub view: NodeView,
    /// `None` while the node is down.
    pub internals: Option<Internals>,
    /// The Ready that the application has taken.
    pub ready: Option<ReadyView>,
    /// The responses in that Ready's `MsgStorageAppend`, if it has one.
    pub ready_responses: Option<Vec<MessageFields>>,
    /// The responses in each job of the append thread, oldest first.
    pub thread_responses: Vec<Vec<MessageFields>>,
    /// The stages that the node has run in the step. Only a requested snapshot runs several.
    pub completed: Vec<HostStage>,
    /// The messages that it has passed to the network in the step.
    pub sent: Vec<MessageFields>,
    /// Whether the run has reads, so that `readStates` needs a box.
    pub has_reads: bool,
}

/// The work of the Ready loop or of a storage thread.
#[derive(Clone, Copy)]
pub(super) struct Job<'a> {
    /// `None` for the Ready loop.
    pub thread: Option<Part>,
    pub stages: &'a [HostStage],
    /// The number of stages that have run.
    pub done: usize,
}

impl<'a> Node<'a> {
    pub(super) fn read(
        lab: &'a Lab,
        id: NodeId,
        events: &[Event],
        has_reads: bool,
    ) -> Option<Self> {
        let cluster = lab.cluster()?;
        let view = cluster.nodes().into_iter().find(|node| node.id == id)?;
        let internals = lab.internals(id);
        let fields =
            |messages: &[Message]| Vec::from_iter(messages.iter().map(MessageFields::from));
        let mut taken = cluster.taken_messages(id);
        let storage_append = taken.find(|it| it.msg_type == MessageType::MsgStorageAppend);
        let sent = sent_messages(events).filter(|(node, _)| *node == id);
        Some(Node {
            lab,
            view,
            ready: internals
                .as_ref()
                .and_then(|it| it.ready.clone())
                .filter(|it| it.stages_done > 0),
            internals,
            ready_responses: storage_append.map(|it| fields(&it.responses)),
            thread_responses: cluster.append_responses(id).map(fields).collect(),
            completed: completed_stages(events, id),
            sent: sent.map(|(_, message)| message.into()).collect(),
            has_reads,
        })
    }

    /// With asynchronous writes, a Ready has no Advance, so it is gone after its last stage. Keeps
    /// it for the step of that stage, so that its content is seen to leave it.
    pub(super) fn with_ended_ready(mut self, before: &Node) -> Self {
        match self.completed[..] {
            [HostStage::Send] if self.is_async() => {
                self.ready.clone_from(&before.ready);
                self.ready.iter_mut().for_each(|ready| ready.stages_done += 1);
                self.ready_responses.clone_from(&before.ready_responses);
            }
            [HostStage::TakeReady] if self.ready.is_none() => {
                self.ready = before.ready_without_messages();
            }
            _ => {}
        }
        self
    }

    /// Returns the next Ready, given that it is asynchronous and has no messages. It then has
    /// reads, or else only a new SoftState.
    fn ready_without_messages(&self) -> Option<ReadyView> {
        let mut ready = ReadyView::default();
        ready.read_states.clone_from(&self.internals.as_ref()?.read_states);
        if ready.read_states.is_empty() {
            ready.soft_state = Some(SoftState { lead: self.view.lead, state: self.view.role });
        }
        Some(ready)
    }

    pub(super) fn is_async(&self) -> bool {
        self.view.host.is_async()
    }

    pub(super) fn is_server(&self) -> bool {
        self.view.host.is_server()
    }

    /// Returns whether the current Ready, or else the next one, sends before it persists.
    pub(super) fn sends_first(&self) -> bool {
        let stages = self.ready.as_ref().map_or(&[][..], |it| &it.stages);
        let place = |stage| stages.iter().position(|it| *it == stage);
        match place(HostStage::Send).zip(place(HostStage::WalSave)) {
            Some((send, save)) => send < save,
            None if self.is_server() && self.view.role == StateType::Leader => true,
            None => !self.lab.rules().holds(Rule::PersistBeforeSend),
        }
    }

    /// Returns whether raft queues such a message in `msgsAfterAppend`.
    pub(super) fn waits_for_append(&self, kind: MessageType) -> bool {
        causes::route::waits_for_append(self.lab, self.view.id, kind)
    }

    pub(super) fn jobs(&self) -> impl Iterator<Item = Job<'_>> {
        let of_threads = self.view.host.threads.iter().filter_map(|it| {
            let done = it.stages.iter().position(|stage| Some(*stage) == it.stage)?;
            let thread = match it.thread {
                HostThread::Append => Part::AppendThread,
                HostThread::Apply if self.is_server() => Part::Applyc,
                HostThread::Apply => Part::ApplyThread,
            };
            Some(Job { thread: Some(thread), stages: &it.stages, done })
        });
        let of_ready = self.ready.iter().map(|it| Job {
            thread: None,
            stages: &it.stages,
            done: it.stages_done,
        });
        of_threads.chain(of_ready)
    }

    /// Returns whether a job that is not finished yet has run a stage.
    pub(super) fn has_run(&self, stage: HostStage) -> bool {
        self.jobs().any(|job| job.stages[..job.done].contains(&stage))
    }
}

fn completed_stages(events: &[Event], id: NodeId) -> Vec<HostStage> {
    let takes_snapshot = |event: &Event| matches!(event, Event::Log(LogEvent::SnapshotTaken { node, .. }) if *node == id);
    let names_snapshot = |event: &Event| matches!(event, Event::Node(NodeEvent::StageDone { work, .. }) if work.snapshot.is_some());
    let has_snapshot = events.iter().any(|it| takes_snapshot(it) || names_snapshot(it));
    match completed_stage(events) {
        // A newer snapshot can make a planned one unnecessary.
        Some((_, HostStage::SnapTake | HostStage::SnapRecord)) if !has_snapshot => Vec::new(),
        Some((node, stage)) if node == id => vec![stage],
        _ if events.iter().any(takes_snapshot) => {
            vec![HostStage::SnapTake, HostStage::SnapRecord, HostStage::Compact]
        }
        _ => Vec::new(),
    }
}
