//! Compares the drawing with raft's own fields and with the events of random runs. The oracle keeps
//! the variables of etcd's `node.run` itself.

use super::*;
use crate::i18n::Locale;
use cluster::Cluster;
use cluster::event::{Event, NetworkEvent, NodeEvent};
use cluster::input::{Input, NetworkInput, NodeInput};
use cluster::prng::Prng;
use cluster::view::HostStage;
use diagram::Font;
use raft_core::{Index, Message, StateType, Storage, is_local_msg_target};
use std::collections::BTreeSet;
use test_support::sweep;

type Span = Option<(Index, Index)>;

/// What the oracle remembers of one process.
#[derive(Clone, Default)]
struct Memory {
    advancec: bool,
    /// `prevHardSt` and `prevSoftSt`, once a Ready has been taken.
    previous: Option<([u64; 3], (NodeId, StateType))>,
    entries: Span,
    committed: Span,
    messages: Vec<Message>,
    steps_on_advance: usize,
    sent: Vec<Message>,
}

fn span(first: Index, last: Index) -> Span {
    (first <= last).then_some((first, last))
}

fn states(cluster: &Cluster, id: NodeId) -> ([u64; 3], (NodeId, StateType)) {
    let raft = cluster.raft(id).unwrap();
    ([raft.term(), raft.vote(), raft.log().committed()], (raft.lead(), raft.state()))
}

impl Memory {
    fn complete(&mut self, stage: HostStage, [before, after]: [&Cluster; 2], id: NodeId) {
        let (Some(old), Some(new)) = (before.raft(id), after.raft(id)) else { return };
        let is_sync = !after.config().async_writes;
        match stage {
            HostStage::TakeReady => {
                let log = old.log();
                self.advancec = is_sync;
                self.previous = Some(states(after, id));
                self.entries = span(log.unstable().offset_in_progress(), log.last_index());
                self.committed = span(log.applying() + 1, new.log().applying());
                self.messages = after.taken_messages(id).cloned().collect();
                let persists = log.unstable().offset() <= log.last_index()
                    || log.unstable().snapshot().is_some();
                let own = old.msgs_after_append().iter().filter(|it| it.to == id).count();
                self.steps_on_advance =
                    own + usize::from(persists) + usize::from(self.committed.is_some());
            }
            HostStage::Send if is_sync => self.sent = self.messages.clone(),
            HostStage::Advance => *self = Memory { previous: self.previous, ..Memory::default() },
            _ => {}
        }
    }

    /// etcd's `HasReady`. Returns `None` before the first Ready, and while a snapshot is unstable.
    fn has_ready(&self, cluster: &Cluster, id: NodeId) -> Option<bool> {
        let raft = cluster.raft(id)?;
        let (log, unstable) = (raft.log(), raft.log().unstable());
        let stable = if cluster.config().async_writes { unstable.offset() - 1 } else { Index::MAX };
        let has_work = self.previous? != states(cluster, id)
            || raft.outgoing().len() + raft.msgs_after_append().len() + raft.read_states().len()
                > 0
            || unstable.offset_in_progress() <= log.last_index()
            || log.applying() < log.committed().min(stable);
        unstable.snapshot().is_none().then_some(has_work)
    }
}

fn numbers(text: &str) -> Vec<u64> {
    text.split(|c: char| !c.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
}

fn shown_span(line: &LineVm) -> Span {
    let indexes = match line.text.split_once('+') {
        _ if !line.cells.is_empty() => line.cells.iter().map(|cell| cell.index).collect(),
        Some((_, entries)) => numbers(entries),
        None if line.text.starts_with("snap") => Vec::new(),
        None => numbers(&line.text),
    };
    Some((*indexes.first()?, *indexes.last()?))
}

fn shown_count(text: &str) -> usize {
    match text.split(' ').next().unwrap().parse() {
        Ok(count) => count,
        _ if text == "–" => 0,
        _ => text.split(',').count(),
    }
}

fn shows_messages(text: &str, messages: &[Message]) -> bool {
    let name = text.split([' ', '→']).find(|it| it.starts_with(char::is_uppercase));
    let has_type = |it: &Message| name.is_none_or(|name| it.msg_type.to_string().ends_with(name));
    let receivers = Vec::from_iter(messages.iter().map(|it| it.to));
    let is_local = !messages.is_empty() && messages.iter().all(|it| it.to == it.from);
    // Equal messages to the node itself are named once.
    let counts = if is_local { 1..=messages.len() } else { messages.len()..=messages.len() };
    counts.contains(&shown_count(text))
        && messages.iter().all(has_type)
        && text.split_once('→').is_none_or(|(_, named)| numbers(named) == receivers)
}

fn is_true_wal(text: &str, cluster: &Cluster, id: NodeId) -> bool {
    let host = &cluster.nodes()[id as usize - 1].host;
    let is_synced = host.wal_records.iter().all(|(_, is_synced)| *is_synced);
    let has_file = |index| host.snapshots.iter().any(|file| file.index == index);
    match numbers(text)[..] {
        [last] if text.starts_with("fsynced") => {
            let is_durable = cluster.synced_entry(id, last).is_some() || has_file(last);
            is_durable && cluster.synced_entry(id, last + 1).is_none()
        }
        [index] if text.starts_with("snapshot") => has_file(index),
        [last] if text.starts_with("written") => last == host.wal_last && !is_synced,
        [commit] => commit > host.synced_hard_state.2 && commit <= states(cluster, id).0[2],
        _ if text.ends_with("written") || text.starts_with("not") => !is_synced,
        _ => cluster.synced_entry(id, 1).is_none(),
    }
}

fn is_true(vm: &BoxVm, cluster: &Cluster, id: NodeId, memory: &Memory, events: &[Event]) -> bool {
    let (text, shown) = (vm.line.text.as_str(), shown_span(&vm.line));
    let Some(raft) = cluster.raft(id) else {
        let snapshot = cluster.replay(id).unwrap().snapshot.index;
        return match vm.part {
            Part::Wal => is_true_wal(text, cluster, id),
            part => part == Part::SnapshotFile && numbers(text).pop().unwrap_or(0) == snapshot,
        };
    };
    let (log, storage, is_async) =
        (raft.log(), raft.log().storage(), cluster.config().async_writes);
    let view = &cluster.nodes()[id as usize - 1];
    let term = |index| if vm.part == Part::Storage { storage.term(index) } else { log.term(index) };
    let has_true_cells = vm.line.cells.iter().all(|cell| term(cell.index) == Ok(cell.term));
    let is_job = |it: &&Message| is_local_msg_target(it.to);
    has_true_cells
        && match vm.part {
            Part::Indexes => {
                [numbers(&vm.title), numbers(text)] == [[log.committed()], [log.applied()]]
            }
            Part::Unstable => {
                shown == span(log.unstable().offset(), log.last_index())
                    && text.starts_with("snap") == log.unstable().snapshot().is_some()
            }
            Part::Msgs => shows_messages(text, raft.outgoing()),
            Part::MsgsAfterAppend => shows_messages(text, raft.msgs_after_append()),
            Part::ToApply => {
                let waiting = Vec::from_iter(
                    (log.first_index()..=log.committed()).filter(|it| *it > log.applying()),
                );
                shown == waiting.first().copied().zip(waiting.last().copied())
            }
            Part::StepsOnAdvance if text.contains("ack") || text.contains("vote") => {
                shown_count(text) <= memory.steps_on_advance
            }
            Part::StepsOnAdvance => shown_count(text) == memory.steps_on_advance,
            Part::HardState => {
                let ([term, vote, commit], _) = memory.previous.unwrap();
                let fields = [
                    format!("Term {term}"),
                    format!("Vote {}", story::format::node_or_none(vote)),
                    format!("Commit {commit}"),
                ];
                text == "–" || text.split(", ").all(|it| fields.contains(&it.to_owned()))
            }
            Part::Entries => shown == memory.entries,
            Part::Messages if is_async => {
                shown_count(text) >= memory.messages.iter().filter(is_job).count()
                    && shown_count(text) <= memory.messages.len()
            }
            Part::Messages => shows_messages(text, &memory.messages),
            Part::CommittedEntries => shown == memory.committed,
            Part::Wal => is_true_wal(text, cluster, id),
            Part::Storage => {
                shown == span(storage.first_index().unwrap(), storage.last_index().unwrap())
            }
            Part::Transport if is_async => {
                let is_sent = |it: &&Event| matches!(it, Event::Network(NetworkEvent::Sent { .. }));
                shown_count(text) == events.iter().filter(is_sent).count()
            }
            Part::Transport => shows_messages(text, &memory.sent),
            Part::StateMachine => match text.strip_prefix("x=") {
                Some(value) => cluster.value(id, "x").as_deref() == Some(value),
                None => numbers(text).pop().unwrap_or(0) == view.log.machine,
            },
            Part::Advance => !is_async,
            Part::AppendThread => shown_count(text) == view.host.threads[0].queue.len(),
            Part::ApplyThread => shown_count(text) == view.host.threads[1].queue.len(),
            Part::SnapshotFile => false,
        }
}

fn check_channels(vm: &InsideVm, cluster: &Cluster, id: NodeId, memory: &Memory) {
    for arrow in &vm.arrows {
        let is_nil = match arrow.name {
            "propc" => Some(cluster.raft(id).unwrap().lead() == NONE),
            "readyc" if memory.advancec => Some(true),
            "readyc" => memory.has_ready(cluster, id).map(|has_ready| !has_ready),
            "advancec" => Some(!memory.advancec),
            _ => Some(false),
        };
        assert!(is_nil.is_none_or(|it| it == arrow.is_nil), "{arrow:?} {vm:#?}");
    }
}

fn check_fit(vm: &InsideVm) {
    for BoxVm { title, line, number, .. } in &vm.boxes {
        // A stage also has its number and its check mark beside the title.
        let title_room = if number.is_some() { TEXT_WIDTH - 32 } else { TEXT_WIDTH };
        assert!(Font::PLAIN.width(title) <= title_room, "{title}");
        assert!(line.text != "…" && Font::BOLD.width(&line.text) <= TEXT_WIDTH, "{title} {line:?}");
    }
}

fn random_inputs(rng: &mut Prng, nodes: u64, leader: Option<NodeId>) -> Vec<Input> {
    let node = 1 + rng.below(nodes);
    let write = |value| {
        Input::Node(
            leader.unwrap_or(node),
            NodeInput::Propose { data: format!("x={value}").into() },
        )
    };
    vec![match rng.below(600) {
        0 => return (1..=40).map(write).collect(),
        1..14 => write(node),
        14..17 => Input::Node(node, NodeInput::Crash),
        17..26 => Input::Node(node, NodeInput::Restart),
        26..38 => Input::Node(node, NodeInput::StallDisk { on: rng.below(4) == 0 }),
        38 | 39 => Input::Node(node, NodeInput::Campaign),
        40 | 41 => Input::Network(NetworkInput::Isolate { node }),
        42..46 => Input::Network(NetworkInput::Heal),
        _ => Input::Next,
    }]
}

/// Checks a random run, and returns the titles and the statuses that it has drawn.
fn check_run(seed: u64, nodes: u64, is_async: bool) -> BTreeSet<String> {
    let settings = format!("nodes={nodes} seed={seed} async-writes={is_async} snapshots=5/0");
    let mut store = at_end(&format!("cluster {settings}\ncampaign 1"));
    let (mut rng, mut seen) = (Prng::stream(seed, 0), BTreeSet::new());
    let mut memories = vec![Memory::default(); nodes as usize + 1];
    for _ in 0..sweep::size(2_000) {
        for input in random_inputs(&mut rng, nodes, store.run.leader()) {
            let before = store.lab().cluster().unwrap().clone();
            if store.run.timeline.push(input).is_err() {
                continue;
            }
            let (cluster, events) = (store.lab().cluster().unwrap(), store.run.timeline.events());
            let mut id = 1 + rng.below(nodes);
            for event in events {
                if let Event::Node(NodeEvent::StageDone { node, stage, .. }) = *event {
                    memories[node as usize].complete(stage, [&before, cluster], node);
                    id = node;
                }
            }
            for down in (1..=nodes).filter(|id| cluster.raft(*id).is_none()) {
                memories[down as usize] = Memory::default();
            }
            let (node, memory) =
                (Node::read(store.lab(), id, events).unwrap(), &memories[id as usize]);
            let [vm, chinese] = [Locale::EN, Locale::ZH]
                .map(|locale| draw(Scene { locale, ..store.scene() }, &node, None, Click::Nothing));
            check_fit(&vm);
            check_fit(&chinese);
            check_channels(&vm, cluster, id, memory);
            assert!(is_async || vm.is_ready_taken == memory.advancec);
            for part in vm.boxes {
                assert!(
                    is_true(&part, cluster, id, memory, events),
                    "{settings}, n{id} at {}: {part:?}",
                    store.position()
                );
                seen.extend([part.title, format!("{:?}", part.status)]);
            }
        }
    }
    seen
}

#[test]
fn every_box_and_every_nil_channel_agrees_with_the_node() {
    let cases = (1..).zip([(3, false), (3, true), (5, false), (5, true), (9, false), (9, true)]);
    let seen = sweep::map(cases, |(seed, (nodes, is_async))| check_run(seed, nodes, is_async));
    if sweep::is_full() {
        for rare in ["Snapshot", "snapshot file", "Stalled", "Append thread"] {
            assert!(seen.iter().any(|it| it.contains(rare)), "{rare}");
        }
    }
}
