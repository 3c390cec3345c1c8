//! Compares the drawing with raft's own fields and with the events of random runs. The oracle keeps
//! the variables of etcd's `node.run` itself.

use super::*;
use crate::i18n::Locale;
use crate::view_model::inspect::inside::words::{TEXT_WIDTH, WIDE_TEXT_WIDTH};
use cluster::Cluster;
use cluster::event::{Event, NetworkEvent, NodeEvent};
use cluster::input::{Input, NetworkInput, NodeInput, ReadMode, Request};
use cluster::prng::Prng;
use cluster::view::{HostStage, NodeView};
use diagram::Font;
use raft_core::{
    ConfChangeV2, Index, LOCAL_APPEND_THREAD, Message, StateType, Storage, conf_changes_from_str,
};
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
    /// The responses in the Ready's `MsgStorageAppend`.
    responses: Vec<Message>,
    steps_on_advance: usize,
    sent: Vec<Message>,
    snapshot: Option<Index>,
    reads: Vec<Index>,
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
                let waiting = old.msgs_after_append().iter().filter(|it| is_sync && it.to != id);
                self.messages = old.outgoing().iter().chain(waiting).cloned().collect();
                let job = after.taken_messages(id).find(|it| it.to == LOCAL_APPEND_THREAD);
                self.responses = job.map_or(Vec::new(), |it| it.responses.to_vec());
                let is_new = !log.unstable().snapshot_in_progress();
                self.snapshot =
                    log.unstable().snapshot().and_then(|it| is_new.then_some(it.metadata.index));
                self.reads = old.read_states().iter().map(|it| it.index).collect();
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
    match (text.split(' ').next().unwrap().parse(), text.split_once(" +")) {
        (Ok(count), _) => count,
        (_, Some((_, others))) => 1 + others.parse::<usize>().unwrap(),
        _ if text == "–" => 0,
        _ => text.split(',').count(),
    }
}

fn shows_messages(text: &str, messages: &[Message]) -> bool {
    let name = text.split([' ', '→']).find(|it| it.starts_with(char::is_uppercase));
    let has_type = |it: &Message| name.is_none_or(|name| it.msg_type.to_string().ends_with(name));
    let named = if text.contains('+') { &messages[..1] } else { messages };
    let receivers = Vec::from_iter(messages.iter().map(|it| it.to));
    shown_count(text) == messages.len()
        && named.iter().all(has_type)
        && text.split_once('→').is_none_or(|(_, named)| numbers(named) == receivers)
}

/// The entries come first. The report to raft is named only if no other response waits.
fn shows_append(text: &str, entries: Span, all: &[Message]) -> bool {
    let is_report = |it: &&Message| it.msg_type == raft_core::MessageType::MsgStorageAppendResp;
    let others = Vec::from_iter(all.iter().filter(|it| !is_report(it)).cloned());
    let responses = if others.is_empty() { all } else { &others };
    if entries.is_none() {
        return shows_messages(text, responses);
    }
    let (range, rest) = text.split_once(" + ").unwrap_or((text, ""));
    shown_span(&LineVm { cells: Vec::new(), text: range.to_owned() }) == entries
        && (rest.is_empty() || shows_messages(rest, responses))
}

fn shows_reads(text: &str, indexes: &[Index]) -> bool {
    if text.starts_with("Index") {
        numbers(text) == indexes
    } else {
        shown_count(text) == indexes.len()
    }
}

fn shows_jobs(vm: &BoxVm, count: usize) -> bool {
    vm.subtitle.is_some() == (count > 0) && numbers(&vm.title).iter().all(|it| *it == count as u64)
}

fn is_true_tracker(text: &str, cluster: &Cluster, id: NodeId) -> bool {
    let (raft, shown) = (cluster.raft(id).unwrap(), numbers(text));
    if raft.state() != StateType::Leader {
        let internals = cluster.internals(id).unwrap();
        let votes = internals.tracker.votes().iter();
        let granted = Vec::from_iter(votes.filter(|vote| *vote.1).map(|vote| *vote.0));
        return if text.contains(':') { shown == granted } else { shown == [granted.len() as u64] };
    }
    let rows = cluster.nodes().swap_remove(id as usize - 1).progress;
    if text.contains('*') {
        rows.iter().all(|row| shown == [row.matched])
    } else {
        shown.chunks(2).all(|it| rows.iter().any(|row| [row.follower, row.matched] == it))
    }
}

fn is_true_hard_state(text: &str, memory: &Memory) -> bool {
    let ([term, vote, commit], _) = memory.previous.unwrap();
    let fields = [
        format!("Term {term}"),
        format!("Vote {}", narration::format::node_or_none(vote)),
        format!("Commit {commit}"),
    ];
    text == "–" || text.split(", ").all(|it| fields.contains(&it.to_owned()))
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
        [index] if text.contains("snapshot") => has_file(index),
        [] if text.contains("snapshot") => !host.snapshots.is_empty(),
        [last] if text.starts_with("written") => last == host.wal_last && !is_synced,
        [commit] => commit > host.synced_hard_state.2 && commit <= states(cluster, id).0[2],
        _ if text.ends_with("written") || text.starts_with("not") => !is_synced,
        _ => cluster.synced_entry(id, 1).is_none(),
    }
}

fn is_true_file(text: &str, cluster: &Cluster, view: &NodeView) -> bool {
    let in_use = cluster.internals(view.id).unwrap().storage.snapshot.index;
    let index = numbers(text).pop().unwrap_or(0);
    let exists = view.host.snapshots.iter().any(|file| file.index == index);
    index >= in_use && (exists || index == 0)
}

fn is_true_applyc(line: &LineVm, view: &NodeView) -> bool {
    let (log, shown) = (view.log, shown_span(line));
    if line.text.starts_with("snap") {
        return numbers(&line.text)[0] > log.machine;
    }
    // A restored snapshot moves `applying` before it is on `applyc`.
    let has_restored = log.first > log.machine + 1;
    shown == span(log.machine + 1, log.applying)
        || has_restored && shown.is_none_or(|(first, _)| first == log.machine + 1)
}

fn is_true(vm: &BoxVm, cluster: &Cluster, id: NodeId, memory: &Memory, events: &[Event]) -> bool {
    let (text, shown) = (vm.line.text.as_str(), shown_span(&vm.line));
    let Some(raft) = cluster.raft(id) else {
        let snapshot = cluster.replay(id).map_or(0, |it| it.snapshot.index);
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
            Part::ConfirmedReads => {
                shows_reads(text, &Vec::from_iter(raft.read_states().iter().map(|it| it.index)))
            }
            Part::StepsOnAdvance => shown_count(text) == memory.steps_on_advance,
            Part::HardState => is_true_hard_state(text, memory),
            Part::Entries => shown == memory.entries,
            Part::Vote => {
                let known = [raft.term(), raft.vote()];
                !numbers(text).is_empty() && known.starts_with(&numbers(text))
            }
            Part::Tracker => is_true_tracker(text, cluster, id),
            Part::SoftState => text == cluster::view::role_name(memory.previous.unwrap().1.1),
            Part::Snapshot => numbers(text) == [memory.snapshot.unwrap()],
            Part::ReadStates => shows_reads(text, &memory.reads),
            Part::Messages => shows_messages(text, &memory.messages),
            Part::StorageAppend => shows_append(text, memory.entries, &memory.responses),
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
            Part::AppendThread => {
                let waiting = Vec::from_iter(cluster.append_responses(id).flatten().cloned());
                let queue = &view.host.threads[0].queue;
                let spans = Vec::from_iter(queue.iter().flatten());
                let entries = spans.last().map(|last| (spans.iter().min().unwrap().0, last.1));
                shows_jobs(vm, queue.len()) && shows_append(text, entries, &waiting)
            }
            Part::ApplyThread => {
                let is_waiting = |(first, last)| log.applied() < first && last <= log.applying();
                shows_jobs(vm, view.host.threads[1].queue.len()) && shown.is_none_or(is_waiting)
            }
            Part::Applyc => is_true_applyc(&vm.line, view),
            Part::SnapshotFile => is_true_file(text, cluster, view),
        }
}

fn check_channels(vm: &InsideVm, cluster: &Cluster, id: NodeId, memory: &Memory) {
    for arrow in &vm.arrows {
        let is_nil = match arrow.name {
            "propc" => {
                let raft = cluster.raft(id).unwrap();
                // Whether a node was removed, and when, depends on its past.
                let is_member = raft.trk().progress().contains(id);
                (raft.lead() == 0 || is_member).then_some(raft.lead() == 0)
            }
            // The step has used the channel, whatever it is afterwards.
            _ if arrow.is_bold => Some(false),
            "readyc" if memory.advancec => Some(true),
            "readyc" => memory.has_ready(cluster, id).map(|has_ready| !has_ready),
            "advancec" => Some(!memory.advancec),
            _ => Some(false),
        };
        assert!(is_nil.is_none_or(|it| it == arrow.is_nil), "{arrow:?} {vm:?}");
    }
}

/// A Ready always has some content, and each of its rarer parts has a box.
fn check_ready(vm: &InsideVm, memory: &Memory) {
    use Part::*;
    let is_filled = |part| {
        let is_empty = |line: &LineVm| line.cells.is_empty() && line.text == "–";
        vm.boxes.iter().any(|it| it.part == part && !is_empty(&it.line))
    };
    let usual = [SoftState, HardState, Entries, Messages, StorageAppend, CommittedEntries];
    // The leader's acknowledgement to itself can be all that a Ready is taken for.
    let rare = [Snapshot, ReadStates, StepsOnAdvance];
    assert!(usual.into_iter().chain(rare).any(is_filled), "{vm:?}");
    assert_eq!(is_filled(ReadStates), !memory.reads.is_empty());
    assert_eq!(is_filled(Snapshot), memory.snapshot.is_some());
}

fn check_fit(vm: &InsideVm) {
    let caption = vm.caption.as_ref().unwrap();
    assert!(Font::PLAIN.width(caption) <= 3 * WIDE_TEXT_WIDTH + 30, "{caption}");
    for BoxVm { part, title, line, number, .. } in &vm.boxes {
        let title_room = match part {
            Part::StorageAppend => WIDE_TEXT_WIDTH,
            // A stage also has its number and its check mark beside the title.
            _ if number.is_some() => TEXT_WIDTH - 32,
            _ => TEXT_WIDTH,
        };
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
        46..52 => {
            let request = Request::Get { key: "x".into(), mode: ReadMode::Index };
            Input::Node(node, NodeInput::Ask { request })
        }
        52 => {
            let change = format!("{}{nodes}", if rng.below(2) == 0 { "l" } else { "v" });
            let changes = conf_changes_from_str(&change).unwrap();
            let change = ConfChangeV2 { changes, ..ConfChangeV2::default() };
            Input::Node(leader.unwrap_or(node), NodeInput::ProposeConfChange { change })
        }
        53 => Input::Node(node, NodeInput::TakeSnapshot),
        _ => Input::Next,
    }]
}

/// Checks a random run, and returns the arrows, the titles and the statuses that it has drawn.
fn check_run(seed: u64, nodes: u64, host: &str) -> BTreeSet<String> {
    let is_async = host.contains("async-writes");
    let settings = format!("nodes={nodes} seed={seed} {host} snapshots=5/0");
    let mut store = at_end(&format!("cluster {settings}\ncampaign 1"));
    let (mut rng, mut seen) = (Prng::stream(sweep::first_seed() + seed, 0), BTreeSet::new());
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
            let memory = &memories[id as usize];
            let [vm, chinese] = [Locale::EN, Locale::ZH].map(|locale| {
                let scene = Scene { locale, ..store.scene() };
                inside(scene, &store.playback, id, Click::Nothing).unwrap()
            });
            let step = marks::Step { id, before: &before, after: cluster, events };
            if let Err(error) = step.check_highlights(&vm).and(step.check_arrows(&vm)) {
                panic!("{settings}, n{id} at {}: {error} {events:?}", store.position());
            }
            if vm.is_ready_taken {
                check_ready(&vm, memory);
            }
            seen.extend(vm.arrows.iter().map(|it| format!("{:?}", it.arrow)));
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
fn every_box_arrow_and_highlight_agrees_with_the_node() {
    let cases = (1..).zip([
        (3, ""),
        (3, "async-writes=true"),
        (5, "bootstrap=true"),
        (5, "async-writes=true group-commit=true"),
        (9, ""),
        (9, "async-writes=true"),
        (3, "host=etcdserver bootstrap=true"),
        (5, "host=etcdserver"),
    ]);
    let seen = sweep::map(cases, |(seed, (nodes, host))| check_run(seed, nodes, host));
    if sweep::has_known_coverage() {
        for rare in [
            "Snapshot",
            "snapshot file",
            "Stalled",
            "Append thread",
            "ReadStates",
            "readStates",
            "SoftState",
            "Confc",
            "ReplayWal",
            "Flow(AppendThread, Transport)",
        ] {
            assert!(seen.iter().any(|it| it.contains(rare)), "{rare}");
        }
    }
}
