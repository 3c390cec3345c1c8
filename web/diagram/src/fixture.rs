//! Test fixtures: real runs at known positions, and fake logs that are too long for a real run.
pub mod moves;
pub mod oracle;
pub mod overlaps;
pub mod reading;

use crate::context::{DiagramContext, EntrySource};
use cluster::event::Event;
use cluster::input::{Input, NodeInput};
use cluster::view::{Durability, EntryView};
use raft_core::{Index, NodeId, ProbeStrategy};
use script::{self, OpenOptions, library};
use std::cell::Cell;
use std::ops::RangeInclusive;
use timeline::{Stop, Timeline};

/// Returns a cluster that has just elected a leader.
pub fn elected_cluster(nodes: u64) -> Timeline {
    script::fresh_cluster(nodes, 7, ProbeStrategy::TermHint).expect("the opening scenario runs")
}

/// Returns the cluster of the paper's Figure 7, just after n1 is elected.
pub fn figure_7() -> Timeline {
    let source = library::source("figure-7").expect("figure 7 is built in");
    let mut run = script::open(source, &OpenOptions::default()).expect("figure 7 runs");
    run.seek(run.named("elected").expect("the election has a mark"));
    run
}

/// Returns the id of the current leader.
pub fn leader(run: &Timeline) -> NodeId {
    DiagramContext::of_run(run).run.leaders().first().expect("there is a leader").id
}

pub fn push_input(run: &mut Timeline, input: Input) {
    run.push(input).expect("the input applies");
}

pub fn propose(run: &mut Timeline, node: NodeId, data: &str) {
    let data = data.into();
    push_input(run, Input::Node(node, NodeInput::Propose { data }));
}

/// Returns a three-node cluster whose leader has just received a proposal, and the leader's id.
pub fn cluster_with_proposal(data: &str) -> (Timeline, NodeId) {
    let mut run = elected_cluster(3);
    let node = leader(&run);
    propose(&mut run, node, data);
    (run, node)
}

/// Steps until an event satisfies `predicate`. Panics if none does.
pub fn step_until_event(run: &mut Timeline, predicate: impl Fn(&Event) -> bool) {
    for _ in 0..2_000 {
        assert!(run.step_until(Stop::Input), "the run has another step");
        if run.events().iter().any(&predicate) {
            return;
        }
    }
    panic!("no such event in 2,000 steps");
}

/// Fake long logs that count how many of their entries are read.
pub struct LongLogs {
    run: Timeline,
    pub entries_read: Cell<usize>,
}

const LONG_LOG_LAST_INDEX: Index = 100_000;

pub fn long_logs() -> LongLogs {
    LongLogs { run: elected_cluster(3), entries_read: Cell::new(0) }
}

impl EntrySource for LongLogs {
    fn in_range(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<EntryView> {
        let from = (*range.start()).max(1);
        let to = (*range.end()).min(LONG_LOG_LAST_INDEX);
        let entries: Vec<EntryView> = (from..=to).map(|index| long_entry(node, index)).collect();
        self.entries_read.set(self.entries_read.get() + entries.len());
        entries
    }
}

/// Returns an entry of the fake logs. n2 differs from the other nodes from index 60,000 on.
fn long_entry(node: NodeId, index: Index) -> EntryView {
    let term = match index {
        60_000.. if node == 2 => 3,
        60_000.. => 4 + index / 80_000,
        _ => index / 25_000 + 1,
    };
    EntryView {
        index,
        term,
        durability: Durability::Stored,
        text: "x=1".into(),
        conf_change: false,
    }
}

/// Returns a context in which three nodes have the long logs.
pub fn long_logs_context(logs: &LongLogs) -> DiagramContext<'_> {
    let mut context = DiagramContext::of_run(&logs.run);
    (context.run.entries, context.run.events) = (logs, &[]);
    context.run.recent.committed = 59_990;
    context.run.evidence = Default::default();
    for node in &mut context.run.nodes {
        let log = &mut node.log;
        (log.last, log.unstable_offset) = (LONG_LOG_LAST_INDEX, LONG_LOG_LAST_INDEX + 1);
        log.last_term = long_entry(node.id, LONG_LOG_LAST_INDEX).term;
        (log.committed, log.applying, log.applied) = (59_990, 59_980, 59_980);
        for progress in &mut node.progress {
            (progress.matched, progress.next) =
                (41_000 + progress.follower, LONG_LOG_LAST_INDEX + 1);
        }
    }
    context
}
